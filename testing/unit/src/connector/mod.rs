//! Tests for connector planning. Each case checks the full sequence of steps, or the hold that blocks them.

mod availability;
mod harness;
mod hostile;
mod others;
mod revision;
mod settings;
mod situations;
mod takeover;
mod template;
mod text;
mod tunnel;
mod warnings;
