//! Defines the plan for the DNS records of one host.

use std::fmt;

use kinds::Reason;

use super::permit::{Cause, Refusal};
use super::write::RecordWrite;

/// Why a host cannot be served.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Conflict {
    /// The cause. Unless an adoption is the fix, it names the fix too.
    pub why: String,
    /// Whether an adoption policy would resolve it.
    pub is_adoptable: bool,
}

impl Conflict {
    pub fn adoptable(why: impl Into<String>) -> Self {
        Self { why: why.into(), is_adoptable: true }
    }

    pub fn refused(why: impl Into<String>) -> Self {
        Self { why: why.into(), is_adoptable: false }
    }
}

impl fmt::Display for Conflict {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.why)
    }
}

/// What a host's routes are told about this cluster and its peers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Standby {
    /// The reason of the Event.
    pub reason: Reason,
    /// Its text, which follows the name of the host.
    pub text: String,
    /// What visitors get.
    pub served: Served,
}

impl Standby {
    /// Returns a remark about a host that no other cluster's tunnel serves.
    pub const fn new(reason: Reason, text: String) -> Self {
        Self { reason, text, served: Served::Here }
    }
}

/// Which cluster answers the requests for a host.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Served {
    /// This one.
    Here,
    /// Another one, through its own tunnel.
    Elsewhere,
    /// Another one gets them, but fails for this reason.
    Nowhere(Reason),
}

/// The planned outcome for the DNS records of one host.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HostOutcome {
    /// The records are in sync once the writes are applied.
    Served,
    /// The same, but another tool regards the record as its own, as this warning says.
    Shared(String),
    /// This cluster holds the host, but a peer serves it or writes its records.
    Standby(Standby),
    /// A record that kflare does not manage blocks the host, and is left unchanged.
    Conflict(Conflict),
    /// Cloudflare rejected the writes.
    Rejected {
        /// Its error message.
        why: String,
        /// The zone's limit on records, if that is the cause.
        limit: Option<usize>,
        /// Whether the host has records from an earlier write.
        has_records: bool,
    },
    /// A DNSRecord resource manages the host, so kflare deletes its ownership TXT record.
    Claimed {
        /// Whether the DNSRecord points somewhere other than the tunnel that a route needs.
        is_elsewhere: bool,
    },
    /// The records are left unchanged.
    Frozen,
    /// The host is released, and the records that kflare owns are deleted. A retained host keeps its CNAME.
    LetGo {
        /// Whether the deletion is inferred only from the fact that no known route lists the host.
        is_derived: bool,
    },
    /// The host would be released, but not every route could be read.
    Waiting,
}

/// The plan for one host. Its writes must be applied together.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HostPlan {
    /// The hostname, in lower case.
    pub host: String,
    /// The planned outcome.
    pub outcome: HostOutcome,
    /// The writes to the CNAME and the ownership TXT record.
    pub writes: Vec<RecordWrite>,
    /// Whether the host already has a record that kflare owns.
    pub is_owned: bool,
    /// The refusal because of which the plan lacks writes, if there is one.
    pub refusal: Option<Box<Refusal>>,
}

impl HostPlan {
    /// Whether a newer read of the registry might allow more.
    pub fn is_refused_by_registry(&self) -> bool {
        self.refusal.as_ref().is_some_and(|refusal| refusal.is_from_registry())
    }

    pub fn is_refused_for(&self, cause: Cause) -> bool {
        self.refusal.as_ref().is_some_and(|refusal| refusal.cause == cause)
    }

    /// Whether the plan updates or deletes an existing record.
    pub fn changes_a_record(&self) -> bool {
        self.writes.iter().any(|write| !matches!(write, RecordWrite::Create(_)))
    }

    /// Whether the plan deletes records only because no known route lists the host.
    #[must_use]
    pub fn is_derived(&self) -> bool {
        self.outcome == HostOutcome::LetGo { is_derived: true } && !self.writes.is_empty()
    }
}
