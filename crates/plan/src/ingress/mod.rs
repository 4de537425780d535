//! Computes the tunnel rules and DNS records that serve Kubernetes Ingresses through a Cloudflare Tunnel.
//!
//! All functions are pure. They take Ingresses, Services, IngressClasses and the live state in Cloudflare, and return
//! the writes to perform. The main steps are:
//!
//! ```text
//! select         Ingress + IngressClasses       -> whether it is served, and through which tunnel
//! expose         Ingress + Services             -> its hosts, paths and origins
//! assemble       all Ingresses + live rules     -> the tunnel's ordered rule list
//! change         live configuration + rule list -> the configuration to write
//! desired_hosts  all Ingresses                  -> the desired DNS state of each host
//! Handover       hosts being renamed or moved   -> the old rules and records to keep for now
//! plan_zone      live records + desired hosts   -> the DNS writes, each with its proof of ownership
//! ```

pub mod acts;
pub mod annotations;
pub mod backend;
mod builder;
pub mod class;
pub mod comment;
pub mod desired;
pub mod dns;
pub mod exposure;
mod fallback;
pub mod foreign;
pub mod handover;
mod host;
pub mod mass_removal;
pub mod migration;
pub mod notice;
pub mod objects;
mod order;
pub mod owner_record;
pub mod path;
pub mod record;
mod retained;
pub mod rules;
pub mod zone;

pub use self::class::{Selection, select};
pub use self::exposure::{ExposedIngress, ExposureContext, expose};
pub use self::mass_removal::needs_relist;
pub use self::notice::Notice;
pub use self::rules::{Change, Rule, assemble, change};
