//! Handles Cloudflare state that is not a plain JSON object: documents that are written as a whole, uploads, and lists
//! with their own endpoint.

pub mod document;
pub(crate) mod singleton;
pub(crate) mod sub_resource;
pub(crate) mod upload;
