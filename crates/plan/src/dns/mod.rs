//! Contains what the writers of DNS records share: zones, records, ownership TXT records, writes and batches.

pub(crate) mod batches;
pub(crate) mod external_dns;
pub mod host;
pub mod owner_record;
mod plan;
mod record;
mod write;
pub mod zone;
mod zone_info;

pub use self::plan::{HostOutcome, HostPlan};
pub use self::record::{DesiredRecord, LiveRecord, tunnel_target};
pub(crate) use self::record::{is_address, parse_records};
pub use self::write::RecordWrite;
pub(crate) use self::write::{WriteEffect, reflected_in};
pub(crate) use self::zone_info::ZoneInfo;
