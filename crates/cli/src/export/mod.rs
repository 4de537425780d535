//! Reads the objects of a Cloudflare account, a zone file or the flags of external-dns, and converts them to manifests.

pub mod arguments;
pub(crate) mod convert;
pub(crate) mod coverage;
pub(crate) mod external_dns;
pub(crate) mod foreign;
pub(crate) mod names;
pub(crate) mod object;
pub(crate) mod read;
pub(crate) mod settings;
pub(crate) mod single;
pub(crate) mod verify;
pub(crate) mod yaml;
pub(crate) mod zone_file;
