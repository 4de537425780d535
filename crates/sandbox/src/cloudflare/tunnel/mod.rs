//! Cloudflare Tunnel in the simulated API: tunnels, their configurations, their connectors and the endpoints.
//!
//! Traffic through a tunnel is not simulated.

pub(super) mod calls;
pub(super) mod configuration;
mod connector;
mod direct;
mod error;
mod filter;
mod ingress;
mod object;

pub(super) use self::object::{Tunnel, uuid_of};
