//! Flags and flag values that several commands accept.

pub(crate) mod cloudflare_url;
pub mod cluster;
pub mod connector;
pub mod controllers;
pub mod deletion_policy;
pub mod duration;
pub(crate) mod ingress;
pub mod log_format;
pub mod manifests;
pub mod metrics;
pub mod overrides;
pub mod ownership;
pub mod registry;
pub mod run;
pub mod scope;
pub mod selector;
pub(crate) mod text;
