//! Defines [`Way`], the part of a host's way that all its paths share, and reads the findings that apply to it.

use kinds::Reason;
use model::MemberId;
use model::finding::{Step, is_unwritten};
use routing::index::TunnelSource;

use crate::facts::{Facts, HostFacts};
use crate::link::Link;
use crate::state::{Health, State};
use crate::warnings::Warning;

/// Where the requests for a host go.
#[derive(Clone, Default)]
pub(super) struct Way {
    pub(super) links: Vec<Link>,
    /// Whether they pass through Cloudflare, if that is certain.
    pub(super) is_proxied: Option<bool>,
    /// This cluster's tunnels that get them, or would. Only a load balancer has several.
    pub(super) tunnels: Vec<Through>,
    /// The last link, unless there is a tunnel.
    pub(super) origin: Option<Link>,
    /// The operator's failure to configure the tunnel.
    pub(super) sync: Option<Health>,
    /// The record, load balancer or route that sends them there.
    pub(super) asked_by: Option<MemberId>,
    pub(super) is_balanced: bool,
    /// Whether the host is an address that Cloudflare gives to a site. Without an `origin`, it is closed or not known.
    pub(super) is_site_address: bool,
    /// Whether a CustomHostname brings the requests.
    pub(super) is_of_customer: bool,
    /// Whether a manifest asks for the host to resolve.
    pub(super) asks_for_record: bool,
    /// Whether an edit of the record, the load balancer or a pool has not reached Cloudflare, so that the requests may go elsewhere.
    pub(super) is_outdated: bool,
    /// Whether the record has yet to be written, so that another one may decide where they go.
    pub(super) is_unwritten: bool,
    /// Whether the operator has yet to confirm any record of the host. It may still find a conflict, or no active zone.
    pub(super) is_unconfirmed: bool,
    /// The state of the standby, if it could not take the host over.
    pub(super) standby_problem: Option<String>,
    /// The objects with a mistake that only the way shows, such as a pool that Cloudflare does not support, each with the fix.
    pub(super) advice: Vec<(MemberId, String)>,
}

/// A tunnel on the way of a host.
#[derive(Clone)]
pub(super) struct Through {
    pub(super) tunnel: TunnelSource,
    /// The Host header that cloudflared gets, if it is not the visitor's.
    pub(super) host: Option<String>,
    /// Set if the requests go elsewhere for now.
    pub(super) instead: Option<Instead>,
}

/// What gets the requests in place of a tunnel.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Instead {
    Cluster,
    /// Another cluster's cloudflared for the same tunnel.
    Connector,
    Pool,
}

impl Instead {
    /// A fault on a way that no request takes is only a warning.
    pub(super) fn excuse(self, health: Health) -> Health {
        let is_of_tunnel =
            matches!(health.outage, Some(Reason::TunnelDown | Reason::TunnelNotFound | Reason::RuleChanged));
        health.clone().at_most_warning(match self {
            Self::Connector if is_of_tunnel => return health,
            Self::Connector => "another cluster serves the host: ",
            Self::Cluster => "this standby is not ready, but another cluster serves the host: ",
            Self::Pool => "another pool serves instead: ",
        })
    }
}

impl Through {
    pub(super) const fn only(tunnel: TunnelSource) -> Self {
        Self { tunnel, host: None, instead: None }
    }
}

impl Way {
    /// Whether its host is a wildcard of DNS. That covers all levels of names, but the wildcard of an application only one.
    pub(super) fn has_deeper_names(&self, host: &str) -> bool {
        host.starts_with('*') && !self.is_site_address
    }

    /// The warning for an application or Worker route that requests do not pass.
    pub(super) fn without_proxy(&self) -> Option<Health> {
        let why = "it has no effect, because the record is not proxied; set spec.proxied or the annotation cloudflare-proxied to true";
        (self.is_proxied == Some(false)).then(|| State::Warning.because(why))
    }
}

/// What the operator has reported about the oldest route of a host.
#[derive(Default)]
pub(super) struct Reported<'f> {
    host: &'f str,
    pub(super) warnings: Vec<&'f Warning>,
    pub(super) is_synced: bool,
    was_served: bool,
}

impl<'f> Reported<'f> {
    pub(super) fn of(facts: &'f Facts, host: &'f str, named: &HostFacts) -> Self {
        let Some(route) = named.routes.first().and_then(|route| facts.routes.get(&route.id)) else {
            return Self::default();
        };
        Self {
            host,
            warnings: route.reports.of(host),
            is_synced: route.is_synced,
            was_served: route.was_served,
        }
    }

    pub(super) fn health(&self, warning: &Warning) -> Health {
        warning.health(self.host, self.was_served)
    }

    /// Judges the worst of the Warnings that `applies` selects.
    fn worst(&self, applies: impl Fn(&Warning) -> bool) -> Option<Health> {
        let all = self.warnings.iter().filter(|warning| applies(warning));
        all.map(|warning| self.health(warning)).reduce(|worst, next| worst.or_worse([next]))
    }

    pub(super) fn at(&self, step: Step) -> Option<Health> {
        self.worst(|warning| warning.finding.step == step)
    }

    pub(super) fn with(&self, reason: Reason) -> Option<Health> {
        self.worst(|warning| warning.reason == reason)
    }

    /// Whether another cluster serves the host through the tunnel for which the route waits.
    pub(super) fn is_served_by_other_connector(&self) -> bool {
        self.warnings.iter().any(|warning| warning.finding.elsewhere.iter().any(|host| host == self.host))
    }

    /// Judges the failure to read or write the records of the host's zone.
    pub(super) fn failed_records(&self) -> Option<Health> {
        self.worst(|warning| warning.finding.step == Step::DNS && is_unwritten(warning.reason))
    }
}
