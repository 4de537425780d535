//! Decides whether a writer may have a hostname, and change or delete its DNS records.
//!
//! [`permit`] is the only source of a [`Permit`], and no update or deletion of a record can be built without one.
//!
//! # Precedence
//!
//! Within one owner, a host goes to a DNSRecord, then to a route, then to a custom domain that asks for it, and then to a
//! DNSPublisher. A LoadBalancer leaves the records as they are and answers in their place, so it may share the host of any of
//! them but a custom domain. The host of another owner needs `kflare.dev/take-from`, and then the same order applies. No writer
//! gives a host to a tunnel or a Worker while `neighbours` finds that another record needs its address.
//!
//! A permit only says that no other holder objects. The writer still needs its own proof for each record, such as its
//! ownership TXT record or an adoption policy.

use kinds::Reason;
use kinds::names::{ADOPTION_POLICY, TAKE_FROM};

use crate::registry::{Cluster, Situation};

/// Shows that [`permit`] has allowed a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Permit(());

/// The part of kflare that wants to write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Writer {
    /// A DNSRecord.
    Record,
    /// The Ingresses, HTTPRoutes and Gateways of a host.
    Route,
    /// A WorkerCustomDomain or an R2CustomDomain, for which Cloudflare creates the record.
    CustomDomain,
    /// A DNSPublisher.
    Publisher,
    /// A LoadBalancer, which overrides the records.
    LoadBalancer,
}

/// What a writer wants to do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// Have the host, and create the records that are missing.
    Serve,
    /// Update or replace existing records, in order to serve the host.
    Change,
    /// Point a route's records at the tunnel of a peer or back, or delete them although a peer holds the host. `failover`
    /// decides both.
    Move,
    /// Delete a record of its own that it no longer needs.
    Delete,
    /// Delete its ownership TXT record and leave the host's records, as the deletion policy `retain` does.
    Disown,
}

/// A writer's request, with the consent that its annotations give.
#[derive(Clone, Copy, Debug)]
pub struct PermitRequest<'a> {
    pub writer: Writer,
    pub action: Action,
    pub host: &'a str,
    /// The type of the record that it writes.
    pub kind: &'a str,
    /// Whether it gives the host to a tunnel or a Worker.
    pub is_web_only: bool,
    /// Whether an ownership TXT record shows that the writer has the host already.
    pub has_host: bool,
    /// The writer's namespace, if `--host-ownership` gives each host to one.
    pub namespace: Option<&'a str>,
    /// The value of `kflare.dev/take-from`, if the writer may use that annotation.
    pub take_from: Option<&'a str>,
    /// For a route: the IDs of this cluster's tunnels.
    pub tunnels: Option<&'a [&'a str]>,
}

impl<'a> PermitRequest<'a> {
    /// A request without any consent.
    pub const fn new(writer: Writer, action: Action, host: &'a str, kind: &'a str) -> Self {
        let is_web_only = matches!(writer, Writer::Route | Writer::CustomDomain);
        Self {
            writer,
            action,
            host,
            kind,
            is_web_only,
            has_host: false,
            namespace: None,
            take_from: None,
            tunnels: None,
        }
    }
}

/// Something that holds a host, or one of its records.
#[derive(Clone, Debug, PartialEq)]
pub enum Holder<'a> {
    /// A DNSRecord in this cluster.
    Record,
    /// A route in any cluster, according to its ownership TXT record.
    Route,
    /// A DNSPublisher in this cluster, which publishes `name` for an object in `namespace`. `name` is the host or a
    /// wildcard above it.
    Publisher { name: String, namespace: &'a str },
    /// A Cloudflare product, such as a Worker's custom domain, whose record is read-only.
    Product,
    /// What the registry says about a record's ID. DNSRecords register those.
    RecordEntry(Situation<'a>),
    /// What the registry says about the hostname. Routes and DNSPublishers register those.
    HostEntry(Situation<'a>),
    /// A cluster of another owner that has a LoadBalancer for the host.
    ForeignBalancer(&'a Cluster),
    /// An object of another namespace, as this message from `dns::namespaces` says.
    OtherNamespace(String),
    /// A record that needs the host's address, such as an MX record, as this message from `dns::neighbours` says.
    Dependent(String),
}

/// The answer of [`permit`] if a holder objects.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refusal {
    pub cause: Cause,
    /// The cause and its fix. It calls the host "it".
    pub message: String,
}

/// Why a write is refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cause {
    /// A writer that takes precedence has the host, or another record needs its address.
    Precedence,
    /// A DNSRecord in another cluster has the record.
    RecordElsewhere { is_other_owner: bool },
    /// The host belongs to another namespace.
    OtherNamespace,
    /// The host belongs to another owner.
    OtherOwner,
    /// Another cluster still needs what would be deleted.
    StillNeeded,
    /// A peer that may be lost holds what would be deleted, so the deletion is tried again later.
    MayBeNeeded,
    /// A peer writes the host's records.
    Standby,
    /// The registry cannot be read.
    RegistryUnreadable,
}

impl Refusal {
    /// The reason for a condition or an Event. `conflict` is the writer's own reason for a host that is in use.
    pub const fn reason(&self, conflict: Reason) -> Reason {
        match self.cause {
            Cause::Precedence | Cause::OtherNamespace | Cause::RecordElsewhere { is_other_owner: false } => {
                conflict
            }
            Cause::OtherOwner | Cause::RecordElsewhere { is_other_owner: true } => Reason::OwnerConflict,
            Cause::StillNeeded | Cause::MayBeNeeded => Reason::ObjectKept,
            Cause::Standby => Reason::Standby,
            Cause::RegistryUnreadable => Reason::RegistryUnavailable,
        }
    }

    /// Returns true if it follows from the registry, so that a newer read of that may lift it.
    pub(crate) const fn is_from_registry(&self) -> bool {
        !matches!(self.cause, Cause::Precedence | Cause::OtherNamespace)
    }
}

/// Allows a request unless a holder objects. The first objection is returned.
pub fn permit(request: &PermitRequest<'_>, holders: &[Holder<'_>]) -> Result<Permit, Refusal> {
    for holder in holders {
        check(request, holder)?;
    }
    Ok(Permit(()))
}

/// The table of precedence. It names every writer, so that a new one does not compile until each pair is decided.
fn check(request: &PermitRequest<'_>, holder: &Holder<'_>) -> Result<(), Refusal> {
    use Writer::{CustomDomain, LoadBalancer, Publisher, Record, Route};
    let is_serving = !matches!(request.action, Action::Delete | Action::Disown);
    let is_taking = is_serving && !request.has_host;
    match (request.writer, holder) {
        (_, Holder::OtherNamespace(message)) if is_taking => refuse(Cause::OtherNamespace, message),
        (_, Holder::Dependent(message)) if request.is_web_only && is_serving => {
            refuse(Cause::Precedence, message)
        }
        (_, Holder::OtherNamespace(_) | Holder::Dependent(_)) => Ok(()),

        // The records stay, and serve again without the load balancer. Between load balancers, their objects' entries decide.
        (LoadBalancer, Holder::Record | Holder::Route | Holder::ForeignBalancer(_)) => Ok(()),
        (LoadBalancer, Holder::HostEntry(Situation::Unknown(why) | Situation::OutOfTouch(why))) => {
            refuse(Cause::RegistryUnreadable, why)
        }
        // A new record would get no requests.
        (Record | Route | CustomDomain | Publisher, Holder::ForeignBalancer(other)) => {
            if !is_taking || request.take_from == Some(&other.owner) {
                return Ok(());
            }
            let message = format!(
                "a LoadBalancer in {other} answers for it; delete that, or, {}",
                other.how_to_give_up()
            );
            refuse(Cause::OtherOwner, message)
        }

        // A DNSRecord comes first. Between DNSRecords, their claims on IDs decide.
        (Record, Holder::Record | Holder::Route | Holder::Publisher { .. } | Holder::Product) => Ok(()),
        (Route | CustomDomain | Publisher, Holder::Record) => refuse(
            Cause::Precedence,
            "a DNSRecord has this name, which takes precedence; remove the host from one of them",
        ),

        // Between routes, the tunnel in the ownership TXT record decides.
        (Route, Holder::Route) => Ok(()),
        (CustomDomain | Publisher, Holder::Route) => refuse(
            Cause::Precedence,
            "a route serves it through a tunnel, which takes precedence; remove it from one of them",
        ),

        // Cloudflare does not let anyone change such a record.
        (Route | CustomDomain | Publisher | LoadBalancer, Holder::Product) => refuse(
            Cause::Precedence,
            "a custom domain or another Cloudflare product has its record; remove it from one of them",
        ),

        // A DNSPublisher comes last, but its host stays with its namespace.
        (Route | CustomDomain | Publisher | LoadBalancer, Holder::Publisher { name, namespace }) => {
            if is_taking && request.namespace.is_some_and(|own| own != *namespace) {
                let message =
                    format!("a DNSPublisher publishes {name} for namespace {namespace}; use another host");
                return refuse(Cause::OtherNamespace, message);
            }
            Ok(())
        }

        // A DNSRecord's own record is judged like the object of any other resource.
        (Record, Holder::RecordEntry(_)) => Ok(()),
        (Route | CustomDomain | Publisher | LoadBalancer, Holder::RecordEntry(situation)) => {
            check_record_entry(request, situation)
        }

        (Record | Route | CustomDomain | Publisher | LoadBalancer, Holder::HostEntry(situation)) => {
            check_host_entry(request, situation)
        }
    }
}

/// Checks a request against the DNSRecords of other clusters.
fn check_record_entry(request: &PermitRequest<'_>, situation: &Situation<'_>) -> Result<(), Refusal> {
    let (other, is_other_owner) = match *situation {
        // The host's entry answers for a registry that cannot be read.
        Situation::Nobody | Situation::ThisCluster | Situation::Unknown(_) | Situation::OutOfTouch(_) => {
            return Ok(());
        }
        // While one cluster replaces another, both may serve the host as long as they agree on the record.
        Situation::MayBeLost(_) | Situation::SameOwner(_) | Situation::Standby(_)
            if request.action == Action::Serve =>
        {
            return Ok(());
        }
        // An earlier release let `take-from` override a DNSRecord, and such a host stays where it is.
        Situation::UsedByOtherOwner(_) if request.has_host && request.action != Action::Delete => {
            return Ok(());
        }
        Situation::MayBeLost(other) | Situation::SameOwner(other) | Situation::Standby(other) => {
            (other, false)
        }
        Situation::UsedByOtherOwner(other) | Situation::OtherOwner(other) => (other, true),
    };
    let message = format!(
        "a DNSRecord in {other} holds it, which takes precedence; remove one of them, or, {}",
        other.how_to_forget()
    );
    refuse(Cause::RecordElsewhere { is_other_owner }, message)
}

/// Checks a request against the routes and DNSPublishers of other clusters.
fn check_host_entry(request: &PermitRequest<'_>, situation: &Situation<'_>) -> Result<(), Refusal> {
    match (situation, request.action) {
        (Situation::Nobody | Situation::ThisCluster, _) => Ok(()),
        // A DNSRecord that is being deleted has no use for advice on taking the host.
        (Situation::OtherOwner(other), Action::Delete) if request.writer == Writer::Record => {
            refuse(Cause::StillNeeded, other.keeps("DNS records stay"))
        }
        // A DNSPublisher whose host was taken still removes its own TXT record.
        (Situation::OtherOwner(_), Action::Disown) if request.writer == Writer::Publisher => Ok(()),
        (Situation::OtherOwner(other), _) => refuse(Cause::OtherOwner, other_owner_message(request, other)),

        (Situation::Standby(writer), Action::Change) => {
            refuse(Cause::Standby, format!("its DNS records differ, but {}", writer.writes("them")))
        }
        (
            Situation::MayBeLost(_)
            | Situation::SameOwner(_)
            | Situation::UsedByOtherOwner(_)
            | Situation::Standby(_),
            Action::Serve | Action::Change | Action::Move,
        ) => Ok(()),
        (Situation::MayBeLost(other), Action::Delete | Action::Disown) => {
            refuse(Cause::MayBeNeeded, other.keeps("DNS records stay"))
        }
        (
            Situation::SameOwner(other) | Situation::UsedByOtherOwner(other) | Situation::Standby(other),
            Action::Delete | Action::Disown,
        ) => refuse(Cause::StillNeeded, other.keeps("DNS records stay")),

        // An outage of the registry stops neither new hosts, nor a failover, nor a deletion that retains. Without a peer, it does
        // not stop changes to a writer's own records either.
        (Situation::Unknown(_) | Situation::OutOfTouch(_), Action::Serve | Action::Move | Action::Disown) => {
            Ok(())
        }
        (Situation::Unknown(_), Action::Change) if request.has_host => Ok(()),
        (Situation::Unknown(why) | Situation::OutOfTouch(why), Action::Change | Action::Delete) => {
            refuse(Cause::RegistryUnreadable, why)
        }
    }
}

fn other_owner_message(request: &PermitRequest<'_>, other: &Cluster) -> String {
    match (request.writer, request.take_from) {
        (Writer::Record, take_from) => other.holds_object(take_from),
        (Writer::Publisher, None) => {
            format!(
                "{other} holds it; to take it, annotate the DNSPublisher with {TAKE_FROM}: {}",
                other.owner
            )
        }
        (Writer::Route, None) => format!(
            "{other} holds it; use another host, or take it with the annotations {TAKE_FROM}: {} and {ADOPTION_POLICY}: adopt, \
             from a namespace that may use the account; {}",
            other.owner,
            other.how_to_give_up()
        ),
        (Writer::Route | Writer::CustomDomain | Writer::Publisher | Writer::LoadBalancer, take_from) => {
            format!("{other} holds it; {}; {}", other.how_to_take(take_from), other.how_to_give_up())
        }
    }
}

fn refuse(cause: Cause, message: impl Into<String>) -> Result<(), Refusal> {
    Err(Refusal { cause, message: message.into() })
}
