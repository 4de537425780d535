//! Decides who may write the DNS records of a hostname, and contains what their writers share.
//!
//! DNSRecords, routes, custom domains and DNSPublishers all write such records. Each plans its own writes, because they
//! follow the formats of different programs, but all ask one function for permission:
//!
//! ```text
//! ZoneRecords    a zone's list                      -> its records by host, and its ownership TXT records
//! neighbours     those records                      -> what a new record would break
//! Holders        those + resources + the registry   -> who holds a host
//! permit         a writer's request + the holders   -> a Permit, or a Refusal with its advice
//! RecordWrite    a Permit + a proof of ownership    -> an update or a deletion
//! Leaving        what a former holder has offered   -> its deletions, in the batch of the writer that takes the host
//! Batches        the writes of all hosts            -> the requests
//! ```

pub(crate) mod allowed_namespaces;
pub mod batches;
pub mod external_dns;
mod former_holders;
mod holders;
pub mod host;
pub mod hosts_down;
mod leaving;
pub mod listed_addresses;
pub mod namespaces;
pub mod neighbours;
pub mod owner_record;
pub mod permit;
mod plan;
pub mod published;
pub mod publisher_filters;
mod publishers;
mod recent_writes;
mod record;
mod write;
pub mod zone;
mod zone_info;
mod zone_records;

pub use self::allowed_namespaces::AllowedNamespaces;
pub use self::holders::{Holders, host_entry, host_object, in_registry};
pub use self::leaving::{FormerRecord, replace_former};
pub use self::permit::{Action, Cause, Holder, PermitRequest, Refusal, Writer, permit};
pub use self::plan::{Conflict, HostOutcome, HostPlan, Served, Standby};
pub use self::publishers::{Publishers, list_publishers};
pub use self::recent_writes::RecentWrites;
pub use self::record::{
    DesiredRecord, LiveRecord, collide, is_address, parse_record, parse_records, tunnel_target,
};
pub use self::write::RecordWrite;
pub use self::zone_info::{InactiveZone, ZoneInfo};
pub use self::zone_records::{ZoneRecords, is_reserved_name, is_reserved_text};
