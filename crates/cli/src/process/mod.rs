//! The process's environment and signal handling.

pub(crate) mod allocator;
pub(crate) mod environment;
pub(crate) mod signals;
