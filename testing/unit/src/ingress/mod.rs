//! Example-based and property tests for planning the tunnel rules and DNS records of Ingresses.

mod annotations;
mod answers;
mod class;
mod default_backends;
mod dns;
mod foreign;
mod handover;
mod harness;
mod hostile;
mod migration;
mod paths;
mod property;
mod record_attributes;
mod rejected;
mod release;
mod retained;
mod rules;
mod takeover;
mod zone;
