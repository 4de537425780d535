//! Ingresses and IngressClasses as a source of routes.

pub mod annotations;
pub(crate) mod builder;
pub mod class;
pub mod foreign;
pub mod migration;
pub mod objects;
pub(crate) mod protection;
