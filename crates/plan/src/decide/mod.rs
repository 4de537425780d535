//! Compares desired with observed state and chooses the next writes.
//!
//! [`lifecycle::step`] decides for one resource, such as an edited DNSRecord. [`stage::decide`] groups the steps of all
//! resources in a unit into requests.

pub mod account;
pub mod adoption;
pub(crate) mod api_error;
pub(crate) mod batch;
pub mod deletion;
pub mod difference;
pub mod guards;
pub(crate) mod identical;
pub mod lifecycle;
pub mod patches;
pub mod quota;
pub(crate) mod read_only;
pub(crate) mod rename;
pub mod stage;
pub(crate) mod update;
