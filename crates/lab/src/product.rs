//! Finds the kflare binary that benchmarks and runs against real API servers start.

use std::io;
use std::path::{self, PathBuf};

/// The binary that `KFLARE` names. There is no default, because a stale build would be measured without a word.
pub(crate) fn path() -> io::Result<PathBuf> {
    match std::env::var_os("KFLARE") {
        Some(given) if !given.is_empty() => path::absolute(given),
        _ => Err(io::Error::other("set KFLARE to the kflare binary, or use `cargo xtask`, which builds it")),
    }
}
