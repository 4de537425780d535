//! Defines [`Finding`], the typed meaning of a Warning, so that no verdict depends on the text of a message.

use kinds::Reason;
use kinds::hooks::domain_name::is_below;
use serde::{Deserialize, Serialize};

/// A step on the way of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Step {
    /// The zone of the host.
    Zone,
    /// Its DNS records.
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

/// What a Warning about a route means. Its Event stores this as JSON in the annotation `kflare.dev/finding`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Finding {
    /// The hosts that it is about.
    pub scope: Scope,
    /// Where on their way it applies.
    pub step: Step,
    /// The cause, for metrics. It is the Event's reason, unless that only names the state of a standby.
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
