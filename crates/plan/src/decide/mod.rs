//! Compares desired with observed state and chooses the next writes.
//!
//! [`lifecycle::step`] decides for one resource, such as an edited DNSRecord. [`stage::decide`] groups the steps of all
//! resources in a unit into requests.

pub mod account;
pub mod deletion;
pub mod guards;
pub(crate) mod held_deletion;
pub mod lifecycle;
pub mod stage;
pub mod teardown;
