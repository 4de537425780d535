//! Gives `trace` what a command has read, and arranges its results for `kflare status` and `kflare check`.

pub(crate) mod causes;
mod facts;
pub(crate) mod host_check;
pub(crate) mod other_tunnels;
mod published;
pub(crate) mod report;
pub(crate) mod tree;

pub(crate) use self::facts::declared;
