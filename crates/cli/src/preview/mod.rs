//! Prepares and describes a dry run of the operator, for `kflare plan` and `kflare uninstall`.

pub(crate) mod counts;
pub(crate) mod drift;
pub(crate) mod inventory;
pub(crate) mod leftovers;
pub(crate) mod routes;
pub(crate) mod routing_objects;
