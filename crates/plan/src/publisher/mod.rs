//! Plans the DNS records of a DNSPublisher, as external-dns does for Cloudflare. Also finds the addresses that
//! DNSRecords follow.
//!
//! ```text
//! sources      watch events                 -> the Kubernetes objects that resources use
//! settings     spec                         -> filters and defaults
//! endpoints    settings + objects           -> the record sets that each object asks for
//! hosts        the objects of one host      -> the record sets that win
//! records      live records + those sets    -> the writes, each with its proof of ownership
//! zone         those writes                 -> the batches that may be sent now
//! publication  all zones                    -> the reads
//! report       their results                -> the Events and the status
//! ```

mod endpoints;
mod gateways;
mod hosts;
mod publication;
mod records;
mod report;
mod settings;
pub mod sources;
mod zone;

pub use self::endpoints::{RecordSet, Source, sources_of};
pub use self::hosts::add_owners;
pub use self::publication::{ClusterState, Memory, Publication};
pub use self::settings::validate;
pub use self::sources::Sources;
pub use self::zone::ZoneSync;
