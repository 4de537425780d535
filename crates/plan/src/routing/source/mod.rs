//! The kinds of Kubernetes objects that ask for routes.

pub mod ingress;
