//! The engine of routes: it decides the tunnel rules, DNS records and logins that serve them. It does no I/O and reads no clock.
//!
//! A *route* is any object that declares hosts: an Ingress, an HTTPRoute or a published Gateway. Its *class*, an IngressClass or a
//! GatewayClass, chooses the tunnel. Only their [`source`] knows their kinds and fields.
//!
//! [`index`] holds the watched objects and earlier results, and [`reconcile`] decides each read and write from it. Start there to
//! follow an edit of a route. Two parts have loops of their own: [`connector`] runs cloudflared, and [`publisher`] writes DNS
//! records without a tunnel.

#![allow(missing_docs, reason = "a comment would often only repeat the name")]

pub mod connector;
pub mod dns;
pub mod index;
pub mod publisher;
pub mod reconcile;
pub mod source;
pub mod tunnel;
pub mod types;
