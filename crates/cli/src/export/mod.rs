//! Reads the objects of a Cloudflare account, a zone file, the flags of external-dns or the configuration of cloudflared,
//! and converts them to manifests.

pub mod arguments;
pub(crate) mod changed;
pub mod cloudflared;
pub(crate) mod convert;
pub(crate) mod coverage;
mod details;
pub mod external_dns;
pub(crate) mod foreign;
pub(crate) mod in_cluster;
pub(crate) mod names;
pub(crate) mod object;
pub mod page_rules;
pub(crate) mod read;
pub(crate) mod settings;
pub(crate) mod single;
mod url_pattern;
pub(crate) mod verify;
pub(crate) mod yaml;
pub(crate) mod zone_file;

/// The result of converting another tool's configuration.
#[derive(Debug)]
pub struct Converted {
    /// The manifests, as YAML.
    pub manifests: String,
    /// What was left out, and what to do next.
    pub summary: String,
}
