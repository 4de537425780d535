//! DNS records in the simulated Cloudflare API: endpoints, validation, normalisation, conflicts and quotas.
//!
//! Zones are implemented in the parent module.

pub(super) mod batch;
pub(super) mod calls;
mod content;
mod data;
pub(super) mod error;
mod fields;
mod filter;
pub(super) mod hang;
pub(super) mod kind;
pub(super) mod list;
mod loc;
mod mail;
pub(super) mod name;
pub(super) mod record;
mod rules;
pub(super) mod scan;
mod shadow;
pub(super) mod store;
mod transaction;
mod txt;
pub(super) mod zone_file;
mod zone_file_text;
