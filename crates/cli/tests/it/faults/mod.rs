//! Fault injection: every fault at every route, two replicas, restored backups.

mod replicas;
mod requests;
mod sweep;
