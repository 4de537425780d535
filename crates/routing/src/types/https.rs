//! Defines a route's request for HTTPS. Only the zone's setting Always Use HTTPS can meet it.

use std::collections::{BTreeMap, BTreeSet};

use kinds::Reason;
use model::finding::{Finding, Scope, Step};
use model::message::listed;

use super::notice::{Notice, Severity};

/// The hosts for which a route asks for HTTPS.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HttpsRequest {
    pub hosts: BTreeSet<String>,
    pub by: HttpsCause,
}

/// How a route asks for HTTPS.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HttpsCause {
    /// With `spec.tls`, for which most ingress controllers redirect.
    Certificate,
    /// With an annotation or a filter.
    Redirect,
    /// By being on an HTTPS listener, or with `spec.tls` on a published class. That may only describe the way from cloudflared to
    /// the controller, so it gets no more than advice.
    Listener,
}

/// A zone's setting Always Use HTTPS.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum AlwaysHttps {
    On,
    Off,
    /// The token may not read it, as one with only the permissions for routes.
    Unknown,
}

impl HttpsRequest {
    /// Returns `None` without a host.
    pub(crate) fn new(by: HttpsCause, hosts: impl IntoIterator<Item = String>) -> Option<Box<Self>> {
        let hosts = BTreeSet::from_iter(hosts);
        (!hosts.is_empty()).then(|| Box::new(Self { hosts, by }))
    }

    /// Returns the Warning about those of its `hosts` whose zones have this setting.
    pub(crate) fn notice(&self, hosts: Vec<String>, setting: AlwaysHttps) -> Option<Notice> {
        const FIX: &str = "turn on Always Use HTTPS for the zone, in the dashboard or with a ZoneSettings";
        let subject = if hosts.len() == 1 {
            format!("host {} also answers", hosts[0])
        } else {
            format!("hosts {} also answer", listed(&hosts))
        };
        let mut text = match setting {
            AlwaysHttps::On => return None,
            AlwaysHttps::Off => format!("{subject} plain HTTP; {FIX}"),
            AlwaysHttps::Unknown => format!(
                "{subject} plain HTTP unless the zone redirects, which kflare cannot read; {FIX}, and confirm it with `kflare check --visit`"
            ),
        };
        if self.by == HttpsCause::Certificate {
            text += ". spec.tls is ignored, and clients get Cloudflare's edge certificate";
        }
        let is_fault = setting == AlwaysHttps::Off && self.by != HttpsCause::Listener;
        let reason = if is_fault { Reason::PlainHTTP } else { Reason::TLSIgnored };
        let finding = Finding { step: Step::Zone, ..Finding::new(reason, Scope::Hosts(hosts)) };
        Some(Notice::OfSource(Severity::Advisory, Reason::TLSIgnored, text, Box::new(finding)))
    }
}

/// The settings that have been read.
#[derive(Debug, Default)]
pub(crate) struct HttpsSettings {
    /// By account ID, and then by zone ID.
    pub(crate) by_account: BTreeMap<String, BTreeMap<String, AlwaysHttps>>,
    /// The accounts whose settings are to be read again before the next drift check.
    pub(crate) due: BTreeSet<String>,
}

impl HttpsSettings {
    pub(crate) fn get(&self, account: &str, zone: &str) -> Option<AlwaysHttps> {
        self.by_account.get(account)?.get(zone).copied()
    }
}
