//! The fuzz targets. Each takes arbitrary bytes and panics if an invariant is violated.
//!
//! Inputs come from libFuzzer (see `main.rs`) and from the committed corpus, which every test run replays.

mod cloudflare;
mod cloudflared;
mod dns;
mod envelope;
mod exchange;
mod export;
mod gateway;
mod hooks;
mod ingress;
mod kubernetes;
mod manifest;
mod publisher;
mod scenario;
mod selector;
mod values;
mod wording;
mod zone_file;

use std::path::PathBuf;

/// Something that takes what others write.
#[derive(Clone, Copy, Debug)]
pub struct Target {
    /// Its name on the command line, and that of its folder of the corpus.
    pub name: &'static str,
    /// Panics when a promise is broken.
    pub run: fn(&[u8]),
}

/// All of them.
pub const TARGETS: &[Target] = &[
    Target { name: "envelope", run: envelope::run },
    Target { name: "dns", run: dns::run },
    Target { name: "hooks", run: hooks::run },
    Target { name: "zone_file", run: zone_file::run },
    Target { name: "cloudflared", run: cloudflared::run },
    Target { name: "ingress", run: ingress::run },
    Target { name: "gateway", run: gateway::run },
    Target { name: "publisher", run: publisher::run },
    Target { name: "export", run: export::run },
    Target { name: "values", run: values::run },
    Target { name: "scenario", run: scenario::run },
    Target { name: "manifest", run: manifest::run },
    Target { name: "selector", run: selector::run },
    Target { name: "kubernetes", run: kubernetes::run },
    Target { name: "cloudflare", run: cloudflare::run },
];

/// The target of this name.
#[must_use]
pub fn target(name: &str) -> Option<Target> {
    TARGETS.iter().find(|target| target.name == name).copied()
}

/// Where a target's inputs are that are worth trying again.
#[must_use]
pub fn corpus(target: Target) -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("corpus").join(target.name)
}
