//! One module for each command. A command uses no other, except that `sandbox` runs `plan` in scenarios.

pub mod check;
pub mod clusters;
pub mod completions;
pub mod crds;
pub mod export;
pub mod init;
pub mod plan;
pub mod run;
pub mod sandbox;
pub mod selftest;
pub mod status;
pub mod uninstall;
