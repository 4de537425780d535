//! Contains the table-driven tests of the planner.
//!
//! A typical test describes the Kubernetes and Cloudflare state in YAML and checks the writes that a reconcile plans.
//! It then reconciles the resulting state and checks that nothing is left to do.

mod account;
mod adoption;
mod api_error;
mod crash;
mod harness;
mod ownership;
mod predict;
mod quota;
mod record;
mod rules;
mod sharing;
mod singleton;
mod status;
mod tunnel;
mod tunnel_configuration;
mod tunnel_ref;
mod zone;
