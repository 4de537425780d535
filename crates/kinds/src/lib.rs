//! Defines kflare's custom resource kinds: their generated descriptions ([`Kind`]) and CRDs, and the hooks that
//! hold kind-specific logic. Also has the well-known names, condition reasons and Cloudflare limits, and a model of how
//! cloudflared validates a tunnel configuration. This crate does no I/O and has no reconcile logic.

pub mod address;
pub mod cloudflared;
pub mod duration;
pub mod export;
pub mod hash;
pub mod hooks;
pub mod json;
pub mod limits;
pub mod listing;
pub mod names;
pub mod permission_names;
pub mod reason;
mod reason_macro;
pub mod resource;
pub mod retry;
pub mod secret_input;
pub mod spec_form;
pub mod spelling;
pub mod table;
pub mod upload;

#[rustfmt::skip]
mod generated;
pub use generated::{CRDS, KINDS};
pub use reason::Reason;
pub use resource::{Key, Resource};
pub use table::Kind;

/// Looks up a kind by the name used in a manifest's `kind:` field.
#[must_use]
pub fn kind(name: &str) -> Option<&'static Kind> {
    KINDS.iter().copied().find(|row| row.name == name)
}
