//! Remembers the setting Always Use HTTPS of the zones in which a route asks for HTTPS, and warns those routes.

use std::collections::{BTreeMap, BTreeSet};

use model::dns::zone::{Zone, zone_of};

use super::Index;
use super::view::RoutingView;
use crate::types::https::AlwaysHttps;
use crate::types::{Exposed, Notice, RouteState, Wakes};

/// The IDs of those `zones` in which a route asks for HTTPS.
pub(crate) fn zones_asked_for<'z>(view: &RoutingView, zones: &'z [Zone]) -> BTreeSet<&'z str> {
    let hosts =
        view.exposed.iter().flat_map(|routed| &routed.exposed.https).flat_map(|request| &request.hosts);
    hosts.filter_map(|host| Some(zone_of(host, zones)?.id.as_str())).collect()
}

impl Index {
    /// Reads the settings again, because they may have changed.
    pub fn recheck_https(&mut self, wakes: &mut Wakes) {
        let accounts = self.memory.https.by_account.iter().filter(|(_, zones)| !zones.is_empty());
        for account in Vec::from_iter(accounts.map(|(account, _)| account.clone())) {
            self.wake_zones(&account, wakes);
            self.memory.https.due.insert(account);
        }
    }

    /// Whether a route asks for HTTPS in a zone whose setting has not been read.
    pub(super) fn lacks_https_setting(&self, account: &str, view: &RoutingView, zones: &[Zone]) -> bool {
        zones_asked_for(view, zones).into_iter().any(|zone| self.memory.https.get(account, zone).is_none())
    }

    /// The Warnings for a route that asks for HTTPS. A host gets none while the read of its zone is still to come.
    pub(crate) fn https_notices(&self, account: Option<&str>, route: &Exposed) -> Vec<Notice> {
        let Some(request) = &route.https else { return Vec::new() };
        if route.standing != RouteState::Served {
            return Vec::new();
        }
        let account = account.unwrap_or_default();
        let (zones, is_listed) = (self.zone_names(account), self.memory.zones.contains_key(account));
        let mut by_setting: BTreeMap<AlwaysHttps, Vec<String>> = BTreeMap::new();
        for host in &request.hosts {
            let setting = match zone_of(host, &zones) {
                Some(zone) => self.memory.https.get(account, &zone.id),
                None => (is_listed || self.is_preview()).then_some(AlwaysHttps::Unknown),
            };
            if let Some(setting) = setting {
                by_setting.entry(setting).or_default().push(host.clone());
            }
        }
        by_setting.into_iter().filter_map(|(setting, hosts)| request.notice(hosts, setting)).collect()
    }
}
