//! Keeps the [`login_mark`]s of a tunnel's rules. They are taken off when the rules are read and put on when those are written,
//! so that nothing in between has to know them.

use std::collections::BTreeSet;

use model::failover::login_mark;
use serde_json::Value;

use crate::reconcile::registration::TunnelRegistry;
use crate::tunnel::live::LiveRule;
use crate::tunnel::rule::{Source, TunnelRule};
use crate::tunnel::shared::Place;

#[derive(Default)]
pub(super) struct LoginMarks {
    /// The places whose live rules have the mark.
    live: BTreeSet<Place>,
    /// The places that have a login. `None` without a registry, because no other cluster could then take a host.
    logins: Option<BTreeSet<Place>>,
}

impl LoginMarks {
    pub(super) fn take_from(rules: &mut [Value]) -> Self {
        let mut live = BTreeSet::new();
        for json in rules.iter_mut().filter(|rule| login_mark::is_marked(rule)) {
            let rule = LiveRule::read(json);
            live.insert((rule.host.map(str::to_owned), rule.path.map(str::to_owned)));
            login_mark::remove(json);
        }
        Self { live, logins: None }
    }

    /// Sets the places at which this cluster asks for a login. The marks of peers and of kept `rules` stay.
    pub(super) fn set_logins(
        &mut self,
        mut logins: BTreeSet<Place>,
        rules: &[TunnelRule],
        registry: &TunnelRegistry<'_>,
    ) {
        for rule in rules.iter().filter(|rule| login_mark::is_failure(&rule.service)) {
            let place = rule.place();
            if self.live.contains(&place)
                && (matches!(rule.source, Source::Kept(_)) || rule.is_of_other_cluster())
            {
                logins.insert(place);
            }
        }
        logins.extend(self.live.iter().filter(|place| registry.has_login_of_peer(place)).cloned());
        self.logins = Some(logins);
    }

    pub(super) fn is_needed(&self, rule: &TunnelRule) -> bool {
        login_mark::is_failure(&rule.service)
            && !rule.has_check()
            && self.logins.as_ref().is_some_and(|logins| logins.contains(&rule.place()))
    }

    /// Whether rules that otherwise equal the live ones must be written.
    pub(super) fn differ(&self, rules: &[TunnelRule]) -> bool {
        let needed = rules.iter().filter(|rule| self.is_needed(rule)).map(TunnelRule::place);
        self.logins.is_some() && BTreeSet::from_iter(needed) != self.live
    }

    /// Returns a rule as it is written.
    pub(super) fn json(&self, rule: &TunnelRule) -> Value {
        let mut json = rule.to_json();
        if self.is_needed(rule) {
            login_mark::add(&mut json);
        }
        json
    }
}
