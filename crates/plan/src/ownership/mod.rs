//! Establishes which Cloudflare objects and Secrets belong to a resource, so that kflare changes and deletes only those.

pub(crate) mod claim;
pub(crate) mod connector;
pub(crate) mod creating;
pub(crate) mod fingerprint;
pub mod issued_secret;
pub(crate) mod only_copy;
pub(crate) mod patches;
pub mod protection;
pub(crate) mod read_only;
pub(crate) mod registration;
pub(crate) mod sharing;
pub mod successor;
pub(crate) mod synced;
