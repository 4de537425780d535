//! Defines the messages that kflare publishes as Events on a route.
//!
//! The Event reasons include those of STRRL's ingress controller. Notices are plain comparable values, so the caller
//! can skip those that it has already published.

use std::collections::BTreeSet;
use std::sync::Arc;

use kinds::names::routing::GATEWAY_KIND;
use kinds::{Reason, names};
use model::dns::batches::full_zone_text;
use model::dns::{InactiveZone, Served, Standby};
use model::finding::{Finding, Impact, Scope};
use model::{MemberId, RouteKey};

use super::sources::{ANY_ROUTE, ANY_ROUTES};

/// The effect of a source's own notice.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Severity {
    /// It is a `Normal` Event.
    Normal,
    /// It is a Warning, but the route can still be in sync.
    Advisory,
    /// It is a Warning that visitors do not get what the manifest asks for.
    Blocking,
}

/// A message about a route, published as an Event.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Notice {
    /// A remark about the manifest, in the words of its source, and what it means.
    #[error("{2}")]
    OfSource(Severity, Reason, String, Box<Finding>),
    /// The route sets tags, but this zone's plan allows none.
    #[error("annotation {key} is ignored in zone {0:?} because the Free plan allows no tags; remove it, or upgrade the zone", key = names::DNS_TAGS)]
    TagsIgnored(String),
    /// A protective annotation is misspelled or misplaced.
    #[error("{0}")]
    Misplaced(String),
    /// The route cannot be parsed, or has an invalid annotation. The existing rules are kept.
    #[error("{0}; the existing tunnel rules are kept")]
    Invalid(String),
    /// A referenced Service or class could not be read. The existing rules are kept.
    #[error("{0}; the existing tunnel rules are kept until it can be read")]
    LookupFailed(String),
    /// An older route has the same host and path.
    #[error("path {path:?} of host {host:?} is ignored because the older {} {winner} already uses it", .winner.kind)]
    PathConflict {
        /// The host of the rule.
        host: String,
        /// The path of the rule.
        path: String,
        /// The route whose rule is applied.
        winner: RouteKey,
    },
    /// A newer HTTPRoute takes precedence for the same host and path.
    #[error("path {path:?} of host {host:?} is ignored because {} {winner} has it on an HTTPS listener, or in a dropped rule that must deny its requests", .winner.kind)]
    PathOverruled {
        /// The host of the rule.
        host: String,
        /// The path of the rule.
        path: String,
        /// The HTTPRoute whose rule is applied.
        winner: RouteKey,
    },
    /// The route declares the same host and path more than once.
    #[error("path {path:?} of host {host:?} appears more than once in this {kind}; only one entry is used")]
    DuplicatePath {
        /// The kind of the route that gets the notice.
        kind: &'static str,
        /// The host of the rule.
        host: String,
        /// The path of the rule.
        path: String,
        /// Whether the entries have different backends.
        differs: bool,
    },
    /// The route is a canary for a host that another route serves.
    #[error("this canary {kind} gets no requests for host {host:?} because a tunnel cannot split traffic; {} {stable} serves that host", .stable.kind
    )]
    CanaryIgnored {
        /// The kind of the route that gets the notice.
        kind: &'static str,
        /// The host of the rule.
        host: String,
        /// The oldest route for the host that is not a canary.
        stable: RouteKey,
    },
    /// An older Ingress has a different default backend for the same host.
    #[error("the default backend is ignored for host {host:?} because the older {} {winner} already has one", .winner.kind
    )]
    HostDefaultConflict {
        /// The host that both Ingresses name.
        host: String,
        /// The Ingress whose default backend is applied.
        winner: RouteKey,
    },
    /// An older Ingress without hosts also has a default backend.
    #[error("the default backend is ignored because the older {} {winner} already has one", .winner.kind)]
    DefaultConflict {
        /// The Ingress whose default backend is applied.
        winner: RouteKey,
    },
    /// A host is in none of the zones that the API token can access.
    #[error("host {host:?} is not in any zone that the API token can access, so no DNS record is created")]
    NoZone {
        /// The host of the rule.
        host: String,
    },
    /// The host has a DNS record that kflare does not manage.
    #[error(
        "cannot create the DNS record for host {host:?}: {why}; use another host, or, if the record is no longer needed, {}, which replaces it for good",
        how_to_adopt(.kind)
    )]
    DnsConflict {
        /// The kind of the route that gets the notice.
        kind: &'static str,
        /// The host of the rule.
        host: String,
        /// A description of the conflict.
        why: String,
    },
    /// Something else holds the host, and an adoption would not change that.
    #[error("cannot create the DNS record for host {host:?}: {why}")]
    DnsRefused {
        /// The host of the rule.
        host: String,
        /// The holder, and the fix.
        why: String,
    },
    /// Cloudflare rejected the records of the host.
    #[error(
        "Cloudflare rejected the DNS records for host {host:?}; correct the cause and kflare will retry: {why}"
    )]
    DnsRejected {
        /// The host of the rule.
        host: String,
        /// Cloudflare's error message.
        why: String,
    },
    /// Cloudflare rejected a change to the records of a host.
    #[error(
        "host {host:?} is still served, but Cloudflare rejected a change to its DNS records; correct the cause and kflare will retry: {why}"
    )]
    DnsNotChanged {
        /// The host of the rule.
        host: String,
        /// Cloudflare's error message.
        why: String,
    },
    /// The records of these hosts do not fit into their zone.
    #[error("cannot create DNS records for {}: {}", name_hosts(.hosts), full_zone_text(.zone, *.limit))]
    ZoneFull {
        /// As many hosts as fit into one Event.
        hosts: Vec<String>,
        /// The name of their zone.
        zone: String,
        /// The number of records that it may have.
        limit: usize,
    },
    /// A DNSRecord resource manages the host and takes precedence.
    #[error(
        "a DNSRecord points host {host:?} elsewhere; traffic will not reach this {kind} until that DNSRecord points at the tunnel"
    )]
    HostClaimed {
        /// The kind of the route that gets the notice.
        kind: &'static str,
        /// The host of the rule.
        host: String,
    },
    /// Another route keeps the host on another tunnel.
    #[error("the DNS record for host {host:?} points at tunnel {tunnel:?} because {} {winner} uses that host there; it is still served, and moves once no route names that tunnel; until then, this {kind} gets traffic only if it was served there too", .winner.kind
    )]
    HostElsewhere {
        /// The kind of the route that gets the notice.
        kind: &'static str,
        /// The host of the rule.
        host: String,
        /// The route that determines the DNS record.
        winner: RouteKey,
        /// The name of that route's tunnel.
        tunnel: String,
    },
    /// The host is too many levels below its zone for the zone's universal certificate.
    #[error(
        "host {host:?} is more than one level below zone {zone:?}, so the zone's universal certificate does not cover it; add an edge certificate for this host"
    )]
    CertificateDepth {
        /// The host of the rule.
        host: String,
        /// The name of the host's zone.
        zone: String,
    },
    /// The tunnel already has rules, and kflare has not taken ownership of it.
    #[error(
        "cannot configure the tunnel: it has rules that kflare did not create ({0}); use another tunnel, or set --adopt-tunnel-configuration, which deletes all rules that no {ANY_ROUTE} declares, in every tunnel for {ANY_ROUTES}"
    )]
    ForeignRules(String),
    /// The tunnel has hosts that no route here names, so it may be another cluster's.
    #[error(
        "cannot configure the tunnel: it has hosts that no {ANY_ROUTE} here names ({hosts}), which another cluster may serve; give this cluster its own tunnel name, add the missing routes, or set --adopt-tunnel-configuration, which can take those hosts offline{}",
        .forget.as_ref().map(|forget| format!("; {forget}")).unwrap_or_default()
    )]
    TunnelInUse {
        /// The missing hosts.
        hosts: String,
        /// How to forget the cluster that the registry lists for the tunnel, if it lists one.
        forget: Option<String>,
        /// The hosts that routes here name, and that the tunnel serves already.
        served: Arc<BTreeSet<String>>,
    },
    /// A cluster of another owner holds the tunnel.
    #[error(
        "cannot configure the tunnel: {other} holds it; give each owner its own tunnel name, or, {forget}"
    )]
    TunnelOfOwner {
        /// That cluster.
        other: String,
        /// How to forget it.
        forget: String,
    },
    /// A deleted route leaves its rules and records to another cluster.
    #[error("{0}")]
    Kept(String),
    /// Another writer keeps replacing the rules of a tunnel that kflare owns.
    #[error(
        "another writer keeps replacing the tunnel's rules, and kflare keeps restoring them; stop editing them elsewhere, and give each cluster its own tunnel name"
    )]
    RulesOverwritten,
    /// The tunnel with this name was deleted in Cloudflare.
    #[error("tunnel {0:?} was deleted in Cloudflare, so no request arrives until it is created again")]
    TunnelDeleted(String),
    /// Another controller keeps replacing the address in the status.
    #[error(
        "field manager {manager:?} keeps changing the address in the status to {address:?}; if that is another kflare installation, give each its own {flags}"
    )]
    AddressContested {
        /// The field manager of the latest write to the status.
        manager: String,
        /// The address that it wrote.
        address: String,
        /// The flags that tell installations apart.
        flags: &'static str,
    },
    /// The host belongs to another namespace.
    #[error("host {host:?} is not served because it belongs to the namespace of {} {route}; use another host, or ask for this namespace to be added to that {}'s annotation {}", .route.kind, .route.kind,
        names::ALLOWED_NAMESPACES
    )]
    HostNotAllowed {
        /// The host of the rule.
        host: String,
        /// The route that the host belongs to.
        route: RouteKey,
    },
    /// A host was added to a route that is older than the one that already serves it, or a host below it.
    #[error("host {host:?} is not served because this older {kind} would take over from {} {other}; remove the host, or put it into a new {kind} if it is a wildcard", .other.kind)]
    HostAddedTooLate {
        /// The kind of the route that gets the notice.
        kind: &'static str,
        /// The host of the rule.
        host: String,
        /// A route of another namespace that would lose a host.
        other: RouteKey,
    },
    /// A holder in another namespace has the host's record, or answers in its place.
    #[error("host {host:?} gets no DNS record, because {holder} answers for it; use another host")]
    RecordOfOtherNamespace {
        /// The host.
        host: String,
        /// The kind, namespace and name of the holder.
        holder: String,
    },
    /// The host is outside the domains that kflare serves.
    #[error(
        "host {host:?} is not served because it is outside --domain-filter; use another host, or add its domain to the flag"
    )]
    HostFiltered {
        /// The host of the rule.
        host: String,
    },
    /// Another resource, such as a TunnelConfiguration, manages all rules of the tunnel.
    #[error(
        "cannot configure the tunnel: it is managed by {0}; use another tunnel for {ANY_ROUTES}, or delete that resource, which takes its hosts offline"
    )]
    TunnelHeld(MemberId),
    /// The rules cannot be written.
    #[error("{0}")]
    NotWritten(String),
    /// A reconcile of the route's tunnel or zone has failed.
    #[error("{message}; will retry")]
    SyncFailed {
        /// The error.
        message: String,
        /// The name of the zone, if only its records could not be read or written.
        zone: Option<String>,
        /// Whether Cloudflare's rate limit blocks the token until a known time.
        is_rate_limited: bool,
    },
    /// A write to the route's tunnel or zone waits for the end of a freeze.
    #[error("changes to {} wait while the account is frozen", if .zone.is_some() { "DNS records" } else { "the tunnel" })]
    AccountFrozen {
        /// The name of the zone, if the write is one of its records.
        zone: Option<String>,
    },
    /// Cloudflare rejected the deletion of records that kflare manages.
    #[error(
        "Cloudflare rejected the deletion of the DNS records for host {host:?}; kflare will retry, or you can delete them manually: {why}"
    )]
    NotRemoved {
        /// The host of the rule.
        host: String,
        /// Cloudflare's error message.
        why: String,
    },
    /// The deletion of a host's records has not been sent, because another cluster may need them.
    #[error("host {host:?} is still public, because kflare {why}; its deletion waits until then")]
    RemovalWaits {
        /// The host of the rule.
        host: String,
        /// Why the ownership registry cannot be used.
        why: String,
    },
    /// The route is being deleted, but this annotation or flag forbids writes.
    #[error("the deletion waits, and the hosts stay public, because {0} forbids writes; remove it to delete the tunnel rules and DNS records, after setting annotation {key} to \"retain\" if the CNAMEs should stay", key = names::DELETION_POLICY)]
    DeletionFrozen(String),
    /// The route is being deleted or released, but kflare cannot remove what still serves it.
    #[error("the finalizer stays because {0}; to leave everything in Cloudflare instead, set annotation {key} to \"retain\"", key = names::DELETION_POLICY)]
    StillPublic(String),
    /// Cloudflare does not proxy the zone of a host.
    #[error("{}", .0.warning)]
    ZoneInactive(InactiveZone),
    /// This host moves to a tunnel that cannot serve it yet.
    #[error(
        "host {0:?} stays on its previous tunnel, where it is still served, until a cloudflared connects to the new one; start cloudflared, or change the class or the tunnel name back"
    )]
    MoveWaits(String),
    /// A host keeps its login, although no route asks for it any more.
    #[error("{text}")]
    LoginUnasked {
        /// The hostname.
        host: String,
        /// The message.
        text: String,
    },
    /// The route was served, but its class is no longer one that kflare serves. Has its kind and the fields to check.
    #[error(
        "kflare no longer serves this {0}'s class and has removed its tunnel rules and DNS records; if this is unintended, check {1}"
    )]
    Released(&'static str, &'static str),
    /// STRRL's ingress controller is still running in this Deployment.
    #[error("kflare makes no changes while Deployment {0:?} runs STRRL's ingress controller; scale it to 0")]
    Rival(String),
    /// The class of a route of this kind does not resolve to a usable tunnel.
    #[error("cannot serve this {0}, so any existing tunnel rules and DNS records are kept: {1}")]
    NoTunnel(&'static str, String),
    /// The tunnel's connector has no available Pod.
    #[error("{0}")]
    ConnectorUnavailable(String),
    /// A connector of the tunnel is behind its configuration.
    #[error("{0}")]
    ConfigurationNotApplied(String),
    /// The tunnel rules and DNS records of the route are up to date.
    #[error("Tunnel rules and DNS records are up to date")]
    Synced,
}

/// Names one host or several in a message.
pub(crate) fn name_hosts(hosts: &[String]) -> String {
    format!("{} {:?}", if hosts.len() == 1 { "host" } else { "hosts" }, hosts.join(" "))
}

/// On a Gateway, the adoption policy would also replace the records of all other HTTPRoutes.
fn how_to_adopt(kind: &str) -> String {
    match kind == GATEWAY_KIND {
        true => format!("add the host to annotation {}", names::gateway::ADOPT_HOSTS),
        false => format!("set annotation {} to \"adopt\"", names::ADOPTION_POLICY),
    }
}

impl Notice {
    /// Returns a source's remark whose meaning follows from its reason.
    pub fn of_source(severity: Severity, reason: Reason, scope: Scope, text: String) -> Self {
        Self::OfSource(severity, reason, text, Box::new(Finding::new(reason, scope)))
    }

    /// Tells a host's routes about this cluster and its peers.
    pub(crate) fn of_standby(host: &str, Standby { reason, text, served }: &Standby) -> Self {
        let severity = match reason {
            Reason::StandbyReady | Reason::HostMoved => Severity::Normal,
            _ => Severity::Advisory,
        };
        let (cause, impact) = match served {
            Served::Here => (*reason, Impact::Advice),
            Served::Elsewhere => (*reason, Impact::Elsewhere),
            Served::Nowhere(cause) => (*cause, Impact::Error),
        };
        let finding = Finding { reason: cause, impact, ..Finding::new(*reason, Scope::host(host)) };
        Self::OfSource(severity, *reason, format!("host {host:?} {text}"), Box::new(finding))
    }

    /// The Event's reason.
    #[must_use]
    pub const fn reason(&self) -> Reason {
        match self {
            Self::OfSource(_, reason, ..) => *reason,
            Self::Invalid(_) => Reason::TransformFailed,
            Self::Misplaced(_) => Reason::UnknownAnnotation,
            Self::TagsIgnored(_) => Reason::AnnotationNotEnforced,
            Self::LookupFailed(_) => Reason::LookupFailed,
            Self::PathConflict { .. }
            | Self::PathOverruled { .. }
            | Self::DuplicatePath { .. }
            | Self::CanaryIgnored { .. } => Reason::PathConflict,
            Self::DefaultConflict { .. } | Self::HostDefaultConflict { .. } => Reason::DefaultBackendConflict,
            Self::NoZone { .. } => Reason::ZoneNotFound,
            Self::DnsConflict { .. }
            | Self::DnsRefused { .. }
            | Self::DnsRejected { .. }
            | Self::DnsNotChanged { .. }
            | Self::ZoneFull { .. }
            | Self::HostClaimed { .. }
            | Self::RecordOfOtherNamespace { .. }
            | Self::HostElsewhere { .. } => Reason::DNSRecordConflict,
            Self::CertificateDepth { .. } => Reason::CertificateNotCovering,
            Self::ForeignRules(_) | Self::TunnelInUse { .. } | Self::RulesOverwritten => {
                Reason::TunnelConfigurationConflict
            }
            Self::TunnelOfOwner { .. } => Reason::OwnerConflict,
            Self::Kept(_) => Reason::ObjectKept,
            Self::AccountFrozen { .. } => Reason::Paused,
            Self::AddressContested { .. } => Reason::FieldConflict,
            Self::HostNotAllowed { .. } | Self::HostAddedTooLate { .. } => Reason::HostNotAllowed,
            Self::HostFiltered { .. } => Reason::HostFiltered,
            Self::TunnelHeld(_) => Reason::TunnelAlreadyConfigured,
            Self::Released(..) => Reason::Released,
            Self::DeletionFrozen(_) | Self::StillPublic(_) => Reason::DeletionBlocked,
            Self::ZoneInactive(_) => Reason::ZoneNotActive,
            Self::LoginUnasked { .. } => Reason::AnnotationNotEnforced,
            Self::MoveWaits(_) | Self::ConnectorUnavailable(_) => Reason::ConnectorUnavailable,
            Self::ConfigurationNotApplied(_) => Reason::ConfigurationNotApplied,
            Self::NotWritten(_)
            | Self::SyncFailed { .. }
            | Self::NotRemoved { .. }
            | Self::RemovalWaits { .. }
            | Self::Rival(_)
            | Self::NoTunnel(..)
            | Self::TunnelDeleted(_) => Reason::CloudflareSyncFailed,
            Self::Synced => Reason::CloudflareSynced,
        }
    }

    /// Whether the notice means that visitors do not get what the manifest asks for. Notices that are only a
    /// suspicion, such as a port that may expect TLS, do not.
    #[must_use]
    pub const fn blocks_sync(&self) -> bool {
        !self.is_normal()
            && !matches!(
                self,
                Self::OfSource(Severity::Advisory, ..)
                    | Self::LoginUnasked { .. }
                    | Self::TagsIgnored(_)
                    | Self::RulesOverwritten
                    | Self::ZoneInactive(_)
                    | Self::DuplicatePath { differs: false, .. }
                    | Self::CertificateDepth { .. }
            )
    }

    /// Whether the Event has type `Normal` rather than `Warning`.
    #[must_use]
    pub const fn is_normal(&self) -> bool {
        matches!(self, Self::Synced | Self::Released(..) | Self::OfSource(Severity::Normal, ..))
    }
}
