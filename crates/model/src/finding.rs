//! Defines [`Finding`], the typed meaning of a Warning, and [`Remark`], that of a resource's message, so that no verdict
//! depends on a text.

use kinds::hooks::domain_name::is_below;
use kinds::json::as_text;
use kinds::{Reason, Resource, names};
use serde::{Deserialize, Serialize};

use crate::limits::FINDING_HOSTS_MAX;
use crate::path::Path;

/// A step on the way of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Step {
    /// The zone of the host.
    Zone,
    /// Its DNS records.
    #[expect(clippy::upper_case_acronyms, reason = "traces show the name of the variant")]
    DNS,
    /// A load balancer, which answers in place of the DNS records.
    Balancer,
    /// One of its pools.
    Pool,
    /// The cluster that serves the host, if others hold it too.
    Cluster,
    /// The login.
    Access,
    /// A Worker route.
    Worker,
    /// The tunnel, with its rules as a whole.
    Tunnel,
    /// The tunnel's cloudflared.
    Connector,
    /// The object that asks for the tunnel's rule.
    Route,
    /// The Service behind that rule.
    Service,
    /// A backend outside the cluster.
    Origin,
}

/// Who may enter, from the most open to the most closed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Entry {
    /// Everyone, without a login.
    Public,
    /// Everyone who logs in, for which any mail address is enough.
    Anybody,
    /// A fact is missing, so it may be any of the others.
    Unknown,
    /// Only those whom a policy names.
    Login,
    /// No one.
    Nobody,
}

/// Which hosts of a route a finding is about.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Scope {
    /// All of them.
    All,
    /// These.
    Hosts(Vec<String>),
    /// Those in the zone with this name.
    Zone(String),
}

impl Scope {
    /// The scope of a rule with this host. One without a host does not affect the hosts that its route names.
    #[must_use]
    pub fn host(host: &str) -> Self {
        Self::Hosts(vec![if host.is_empty() { "*" } else { host }.to_owned()])
    }

    /// The hosts that it lists by name.
    #[must_use]
    pub fn named(&self) -> &[String] {
        match self {
            Self::Hosts(hosts) => hosts,
            Self::All | Self::Zone(_) => &[],
        }
    }

    /// Whether it includes a host of its route.
    #[must_use]
    pub fn includes(&self, host: &str) -> bool {
        match self {
            Self::All => true,
            Self::Hosts(hosts) => hosts.iter().any(|named| named == host),
            Self::Zone(zone) => is_below(host, zone),
        }
    }
}

/// What a finding means for visitors.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Impact {
    /// Nothing that the user must fix.
    Advice,
    /// Another cluster serves the host, and this one is its standby.
    Elsewhere,
    /// Changes are not applied, but that takes no host down.
    Waits,
    /// Changes are not applied, so a route that has never been served is down.
    Unapplied,
    /// The zone waits for its name servers. That is an error, except in the sandbox.
    ZonePending,
    /// Visitors get an error, or cannot find the host.
    Error,
}

/// Whether a Warning with this reason says that a write for a route has not been made.
pub const fn is_unwritten(reason: Reason) -> bool {
    matches!(reason, Reason::CloudflareSyncFailed | Reason::Paused)
}

/// What a Warning about a route means. Its Event stores this as JSON in the annotation `kflare.dev/finding`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Finding {
    /// The hosts that it is about.
    pub scope: Scope,
    /// Where on their way it applies.
    pub step: Step,
    /// The cause, for metrics. It is the Event's reason, unless that only names the state of a standby or the host check.
    #[serde(with = "reason_name")]
    pub reason: Reason,
    /// What it means for visitors.
    #[serde(rename = "outcome")]
    pub impact: Impact,
    /// Who may enter, if that is not what the manifests ask for.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub entry: Option<Entry>,
    /// The hosts that have no record or no rule yet. They are down, whatever `impact` says of the others.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub unserved: Vec<String>,
    /// The hosts that another cluster serves through the tunnel for which this one waits. The wait does not take them down.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub elsewhere: Vec<String>,
    /// The start of the paths that it is about, unless it is about all.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub path: Option<String>,
    /// The name of the tunnel in which the host check has found it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tunnel: Option<String>,
    /// Whether the host check has found it. Its end then ends no equal Warning of a reconcile.
    #[serde(default, rename = "hostCheck", skip_serializing_if = "std::ops::Not::not")]
    pub is_of_host_check: bool,
    /// Whether the route waits for an object that it refers to. Its Event is Normal at first, because an apply has no order.
    #[serde(default, rename = "awaitsReference", skip_serializing_if = "std::ops::Not::not")]
    pub awaits_reference: bool,
}

impl Finding {
    /// Returns what a Warning with this reason usually means. The code that knows better replaces the step or the impact.
    #[must_use]
    pub const fn new(reason: Reason, scope: Scope) -> Self {
        let (step, impact) = match reason {
            Reason::ZoneNotFound => (Step::Zone, Impact::Error),
            Reason::ZoneNotActive => (Step::Zone, Impact::ZonePending),
            Reason::CertificateNotCovering => (Step::Zone, Impact::Advice),
            Reason::DNSRecordConflict => (Step::DNS, Impact::Error),
            Reason::Standby | Reason::StandbyReady | Reason::StandbyNotReady => {
                (Step::Cluster, Impact::Advice)
            }
            Reason::AccessNotReady => (Step::Access, Impact::Error),
            Reason::AccessTokenRefused => (Step::Access, Impact::Advice),
            Reason::CloudflareSyncFailed
            | Reason::Paused
            | Reason::OwnerConflict
            | Reason::TunnelAlreadyConfigured
            | Reason::TunnelConfigurationConflict => (Step::Tunnel, Impact::Unapplied),
            Reason::TunnelRenamed => (Step::Tunnel, Impact::Advice),
            Reason::ConnectorUnavailable => (Step::Connector, Impact::Error),
            Reason::ConfigurationNotApplied => (Step::Connector, Impact::Advice),
            Reason::HostFiltered | Reason::PathRefused | Reason::RuleSkipped => (Step::Route, Impact::Error),
            Reason::LookupFailed | Reason::NotAccepted | Reason::TransformFailed => {
                (Step::Route, Impact::Unapplied)
            }
            // A host that belongs to another namespace is served for that one, which no tenant may call down.
            Reason::DeletionBlocked | Reason::HostNotAllowed => (Step::Route, Impact::Waits),
            Reason::BackendUnavailable => (Step::Service, Impact::Error),
            _ => (Step::Route, Impact::Advice),
        };
        Self {
            scope,
            step,
            reason,
            impact,
            entry: None,
            unserved: Vec::new(),
            elsewhere: Vec::new(),
            path: None,
            tunnel: None,
            is_of_host_check: false,
            awaits_reference: matches!(reason, Reason::BackendUnavailable),
        }
    }

    /// Returns the finding for a path that is served without the login that its route asks for.
    #[must_use]
    pub fn without_login(scope: Scope) -> Self {
        Self { impact: Impact::Waits, entry: Some(Entry::Public), ..Self::new(Reason::AccessNotReady, scope) }
    }

    /// Returns the finding for a rule of a shared tunnel that stays as a peer has written it, because this cluster's own
    /// would answer with an error. `expression` is the rule's path.
    #[must_use]
    pub fn of_rule_of_peer(host: &str, expression: Option<&str>) -> Self {
        let path =
            Some(format!("/{}", Path::of_expression(expression).literal_start().trim_start_matches('/')));
        Self { impact: Impact::Elsewhere, path, ..Self::new(Reason::Standby, Scope::host(host)) }
    }

    /// Whether it says where a host with a standby is served. Only the newest such state of a host applies.
    #[must_use]
    pub fn is_state_of_standby(&self) -> bool {
        self.step == Step::Cluster && self.reason != Reason::Standby
    }

    /// Returns the value of the annotation, with at most [`FINDING_HOSTS_MAX`] hosts in each list.
    #[must_use]
    pub fn to_annotation(&self) -> String {
        let mut stored = self.clone();
        stored.unserved.truncate(FINDING_HOSTS_MAX);
        stored.elsewhere.truncate(FINDING_HOSTS_MAX);
        if let Scope::Hosts(hosts) = &mut stored.scope {
            hosts.truncate(FINDING_HOSTS_MAX);
        }
        serde_json::to_string(&stored).unwrap_or_default()
    }

    /// Reads the annotation. Returns `None` for a value that this release does not know.
    #[must_use]
    pub fn from_annotation(value: &str) -> Option<Self> {
        serde_json::from_str(value).ok()
    }
}

/// What the Ready message of one of kflare's resources means. It is the reason of its condition `Finding`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Remark {
    /// The resource is Ready with a warning.
    Advice,
    /// It is Ready, but its zone is paused in Cloudflare.
    ZonePaused,
    /// It is Ready, but its hostname is disabled in Cloudflare.
    DomainDisabled,
    /// It waits for Cloudflare's rate limit, whether it is Ready or not.
    RateLimited,
    /// A different object is in the way of its own, such as an address record of a CNAME.
    Collision,
    /// It is Ready, but this cluster cannot write the ownership registry of its account.
    RegistryUnwritable,
    /// Its object points at the tunnel of another cluster, and this one could take over. That is no warning.
    StandbyReady,
    /// The same, but this cluster could not take over.
    StandbyNotReady,
    /// Its object points at the tunnel of another cluster, which is down.
    TunnelDown,
    /// Its object works, but Cloudflare has ignored an edit that would not have kept anyone out.
    NotApplied,
    /// Its next write, or its deletion, waits because its account is frozen.
    Frozen,
}

impl Remark {
    const ALL: [Self; 11] = [
        Self::Advice,
        Self::ZonePaused,
        Self::DomainDisabled,
        Self::RateLimited,
        Self::Collision,
        Self::RegistryUnwritable,
        Self::StandbyReady,
        Self::StandbyNotReady,
        Self::TunnelDown,
        Self::NotApplied,
        Self::Frozen,
    ];

    /// The reason of the condition.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Advice => "Advice",
            Self::ZonePaused => "ZonePaused",
            Self::DomainDisabled => "DomainDisabled",
            Self::RateLimited => "RateLimited",
            Self::Collision => "Collision",
            Self::RegistryUnwritable => "RegistryUnwritable",
            Self::StandbyReady => "StandbyReady",
            Self::StandbyNotReady => "StandbyNotReady",
            Self::TunnelDown => "TunnelDown",
            Self::NotApplied => "NotApplied",
            Self::Frozen => "Frozen",
        }
    }
}

/// Reads the condition `Finding`. Its message is only for output. A reason of a later release counts as advice.
#[must_use]
pub fn of_resource(resource: &Resource) -> Option<(Remark, &str)> {
    let condition = resource.condition_of(names::FINDING_CONDITION)?;
    let remark = Remark::ALL.into_iter().find(|remark| condition["reason"] == remark.name());
    Some((remark.unwrap_or(Remark::Advice), as_text(&condition["message"])))
}

/// Whether the condition `Finding` has this reason.
#[must_use]
pub fn has_remark(resource: &Resource, remark: Remark) -> bool {
    of_resource(resource).is_some_and(|(found, _)| found == remark)
}

mod reason_name {
    use kinds::Reason;
    use serde::de::Error;
    use serde::{Deserialize, Deserializer, Serializer};

    #[expect(clippy::trivially_copy_pass_by_ref, reason = "serde prescribes the signature")]
    pub(super) fn serialize<S: Serializer>(reason: &Reason, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(reason.name())
    }

    pub(super) fn deserialize<'d, D: Deserializer<'d>>(deserializer: D) -> Result<Reason, D::Error> {
        Reason::named(&String::deserialize(deserializer)?).ok_or_else(|| D::Error::custom("unknown reason"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_annotation_keeps_its_form() {
        let finding = Finding::without_login(Scope::host("a.example.com"));
        let stored = r#"{"scope":{"hosts":["a.example.com"]},"step":"Access","reason":"AccessNotReady","outcome":"waits","entry":"public"}"#;
        assert_eq!(finding.to_annotation(), stored);
        assert_eq!(Finding::from_annotation(stored), Some(finding));
        assert_eq!(Finding::from_annotation(&stored.replace("waits", "new")), None);
    }

    #[test]
    fn the_largest_annotation_is_accepted_by_the_api_server() {
        let hosts = vec!["a".repeat(253); 5_000];
        let scope = Scope::Hosts(hosts.clone());
        let finding = Finding { unserved: hosts, ..Finding::new(Reason::CloudflareSyncFailed, scope) };
        assert!(finding.to_annotation().len() < 256 * 1_024);
    }
}
