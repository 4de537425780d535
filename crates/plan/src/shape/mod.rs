//! Handles Cloudflare state that is not a plain JSON object: rules, documents that exist once per parent, uploads, and
//! lists with their own endpoint.

pub mod ruleset;
pub(crate) mod singleton;
pub(crate) mod sub_resource;
pub(crate) mod switches;
pub(crate) mod upload;
