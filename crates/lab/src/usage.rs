//! Measures the CPU time and memory use of a process, on Linux only.

use std::time::Duration;

use operator::telemetry::usage::TICK;
pub use operator::telemetry::usage::{Usage, of};

/// Returns the CPU time of all children that this process has waited for, or zero if the system does not tell.
#[must_use]
pub fn children_cpu() -> Duration {
    let stat = std::fs::read_to_string("/proc/self/stat").unwrap_or_default();
    // `cutime` and `cstime`, counted from the end of the program's name, which may contain spaces.
    let fields = stat.rsplit(')').next().unwrap_or_default().split_whitespace().skip(13).take(2);
    TICK * fields.filter_map(|ticks| ticks.parse::<u32>().ok()).sum::<u32>()
}

/// Resets the peak memory of a process to its current use. If that fails, the peak still counts from the start.
pub fn reset_peak(id: u32) {
    let _ = std::fs::write(format!("/proc/{id}/clear_refs"), "5");
}
