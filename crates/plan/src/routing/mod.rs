//! Computes the tunnel rules and DNS records that serve Kubernetes objects through a Cloudflare Tunnel.
//!
//! An *owner* is an object that declares hosts, and its *class* chooses the tunnel. Only their [`source`] knows their
//! kinds and fields. Comments in the shared modules use Ingress and IngressClass as the example.
//!
//! All functions are pure. [`index`] holds what the controller knows, and [`reconcile`] decides each read and write from
//! it. Start there to follow an Ingress edit. They are built from these steps:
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

pub mod dns;
pub mod index;
pub mod model;
pub mod reconcile;
pub mod source;
pub mod tunnel;
