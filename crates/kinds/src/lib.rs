//! Says what each of kflare's kinds is: its fields, its routes at Cloudflare, and how a spec becomes a request. It does no I/O,
//! and knows nothing of reconciles.
//!
//! Most of that is data, generated from `kinds/*.toml`. Start with the table of a small kind, such as `kinds/queue.toml`, and with
//! [`Kind`] in [`table`], which is its form in Rust. [`hooks`] has the code for what a table cannot say.
//!
//! [`names`] has every annotation, label and other name that users see, and [`Reason`] every reason of a condition. [`cloudflared`]
//! validates a tunnel's rules as cloudflared does.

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
