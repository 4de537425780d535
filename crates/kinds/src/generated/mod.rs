// Generated from kinds/*.toml (sha256 d2121f1023337237194adae9d7e4b85d83901a39cae106867791842dfd8fb5d3) by kindgen, do not edit.
//! The metadata and CRD of every kind.

pub(crate) mod cloudflare_account;
pub(crate) mod d1_database;
pub(crate) mod dns_record;
pub(crate) mod ip_list;
pub(crate) mod kv_namespace;
pub(crate) mod queue;
pub(crate) mod r2_bucket;
pub(crate) mod tunnel;
pub(crate) mod tunnel_configuration;
pub(crate) mod worker_route;
pub(crate) mod worker_script;
pub(crate) mod zone;

use crate::Kind;

/// The metadata of all kinds, parents first.
pub static KINDS: &[&Kind] = &[
    &cloudflare_account::KIND,
    &d1_database::KIND,
    &ip_list::KIND,
    &kv_namespace::KIND,
    &queue::KIND,
    &r2_bucket::KIND,
    &tunnel::KIND,
    &tunnel_configuration::KIND,
    &worker_script::KIND,
    &zone::KIND,
    &dns_record::KIND,
    &worker_route::KIND,
];

/// The CRDs as JSON, in the same order as `KINDS`.
pub static CRDS: &[&str] = &[
    include_str!("crds/cloudflareaccounts.json"),
    include_str!("crds/d1databases.json"),
    include_str!("crds/iplists.json"),
    include_str!("crds/kvnamespaces.json"),
    include_str!("crds/queues.json"),
    include_str!("crds/r2buckets.json"),
    include_str!("crds/tunnels.json"),
    include_str!("crds/tunnelconfigurations.json"),
    include_str!("crds/workerscripts.json"),
    include_str!("crds/zones.json"),
    include_str!("crds/dnsrecords.json"),
    include_str!("crds/workerroutes.json"),
];
