//! The fault sweep: every fault at every route.

mod requests;
mod sweep;
