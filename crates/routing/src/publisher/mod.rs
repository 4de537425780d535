//! Plans the DNS records of a DNSPublisher, as external-dns does for Cloudflare. Also finds the addresses that
//! DNSRecords follow.
//!
//! ```text
//! sources      watch events                 -> the Kubernetes objects that resources use
//! settings     spec                         -> filters and defaults
//! config_maps  ConfigMaps                   -> lists of records, and default targets
//! endpoints    settings + objects           -> the record sets that each object asks for
//! hidden       filters that match nothing   -> the objects whose records stay
//! tenants      the objects of a zone        -> those that may use each host
//! own_records  live records + the status    -> the records that are the publisher's
//! winners      the objects of one host      -> the record sets that win
//! host         live records + those sets    -> the host's writes, with `record_set` for each type
//! records      all hosts of a zone          -> their plans
//! zone         those plans                  -> the batches that may be sent now
//! publication  all zones                    -> the reads
//! report       their results                -> the Events and the status
//! ```

mod annotations;
mod config_maps;
mod endpoints;
mod gateways;
mod hidden;
mod host;
mod hosts;
mod inputs;
mod listed;
mod live;
mod memory;
mod own_records;
mod public_address;
mod publication;
mod record_set;
mod records;
mod removals;
mod report;
mod settings;
mod source;
pub mod source_kinds;
pub mod sources;
mod targets;
mod tenants;
mod unmatched;
mod winners;
mod zone;

pub use self::config_maps::{CONFIG_MAP, ConfigMaps};
pub use self::endpoints::sources_of;
pub use self::hosts::hosts_of;
pub use self::inputs::ClusterState;
pub use self::memory::Memory;
pub use self::public_address::{is_public, public_address};
pub use self::publication::Publication;
pub use self::settings::validate;
pub use self::source::{RecordSet, Source};
pub use self::sources::Sources;
pub use self::tenants::add_holders;
pub use self::zone::ZoneSync;
