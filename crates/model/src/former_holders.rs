//! Defines what a writer of DNS records knows about the records that others in this cluster give up or have left behind.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use jiff::Timestamp;
use kinds::Resource;

use crate::published::PublishedHost;
use crate::route_key::RouteKey;
use crate::unit::MemberId;

/// The records that deleted DNSRecords and routes have offered to the next writer of their hosts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Leaving {
    /// The IDs of the records of DNSRecords.
    pub records: BTreeSet<String>,
    /// The hosts of routes, each with the ID of its tunnel.
    pub route_hosts: BTreeMap<String, String>,
}

/// What a resource needs to know about the other writers of records in this cluster.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct FormerHolders {
    /// What deleted DNSRecords and routes have offered.
    pub leaving: Leaving,
    /// The IDs of the records that stay although their DNSRecords are being deleted.
    pub retained: BTreeSet<String>,
    /// The route that has each host.
    pub routes: BTreeMap<String, RouteKey>,
    /// The DNSPublishers, each with what its objects ask for, if that is known.
    pub publishers: Vec<(Resource, Option<Arc<[PublishedHost]>>)>,
    /// The IDs of the CNAMEs of deleted DNSRecords, and the hosts that publishers have given up, as far as this process has seen.
    pub left_behind: BTreeSet<String>,
}

/// A resource or an object that asks for an address record which it does not have yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HostRequest {
    /// Who asks.
    pub member: MemberId,
    /// The full name.
    pub host: String,
    /// Whether it reports that another record is in its way.
    pub is_blocked: bool,
}

/// The request for the name of a deleted DNSRecord, and since when that has waited for it.
pub type HostSuccessor = Box<(HostRequest, Timestamp)>;
