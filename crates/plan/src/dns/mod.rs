//! Contains what the writers of DNS records share: zones, records, ownership TXT records, writes and batches.

mod allowed_namespaces;
pub(crate) mod batches;
pub(crate) mod external_dns;
pub mod host;
pub mod owner_record;
mod plan;
mod recent_writes;
mod record;
mod write;
pub mod zone;
mod zone_info;

pub(crate) use self::allowed_namespaces::AllowedNamespaces;
pub use self::plan::{HostOutcome, HostPlan};
pub(crate) use self::recent_writes::RecentWrites;
pub use self::record::{DesiredRecord, LiveRecord, tunnel_target};
pub(crate) use self::record::{is_address, parse_records};
pub use self::write::RecordWrite;
pub(crate) use self::zone_info::ZoneInfo;
