//! Fault injection: every fault at every route, two replicas, restored backups, outages with thousands of objects.

mod load;
mod replicas;
mod requests;
mod sweep;
