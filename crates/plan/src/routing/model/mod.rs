//! The data types of routing: hosts, paths, exposures, notices and the configuration.

pub mod access;
pub mod backend;
pub mod comment;
pub mod config;
pub mod domain_filter;
pub mod events;
pub mod exposure;
pub mod host;
pub mod notice;
pub mod options;
pub(crate) mod overlap;
pub(crate) mod parse;
pub mod path;
pub(crate) mod protection;
pub mod record;
pub mod resources;
pub mod sources;
pub mod wakes;
pub mod watched;
