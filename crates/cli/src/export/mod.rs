//! Reads the objects of a Cloudflare account, a zone file or the flags of external-dns, and converts them to manifests.

pub mod arguments;
pub(crate) mod convert;
pub(crate) mod coverage;
pub mod external_dns;
pub(crate) mod foreign;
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
