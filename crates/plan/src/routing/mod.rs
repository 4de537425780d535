//! Computes the tunnel rules and DNS records that serve Kubernetes objects through a Cloudflare Tunnel.
//!
//! A *route* is any object that declares hosts: an Ingress, an HTTPRoute or a published Gateway. Its *class*,
//! an IngressClass or a GatewayClass, chooses the tunnel. Only their [`source`] knows their kinds and fields.
//!
//! All functions are pure. [`index`] holds the state of routing, and [`reconcile`] decides each read and write from
//! it. Start there to follow an edit to a route. They are built from these steps:
//!
//! ```text
//! select         route + classes                -> whether it is served, and through which tunnel
//! expose         route + Services               -> its hosts, paths and origins
//! assemble       all routes + live rules        -> the tunnel's ordered rule list
//! change         live configuration + rule list -> the configuration to write
//! desired_hosts  all routes                     -> the desired DNS state of each host
//! Handover       hosts being renamed or moved   -> the old rules and records to keep for now
//! plan_zone      live records + desired hosts   -> the DNS writes, each with its proof of ownership
//! ```

pub mod dns;
pub mod index;
pub mod model;
pub mod reconcile;
pub mod source;
pub mod tunnel;
