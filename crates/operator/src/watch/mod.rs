//! Watches Kubernetes objects and feeds their changes into the caches.

pub(crate) mod endpoints;
pub mod gateways;
pub mod informer;
pub mod missing_crd;
pub(crate) mod pace;
pub(crate) mod sources;
pub mod timeout;
pub mod token_file;
