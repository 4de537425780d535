//! Turns a figure that was measured with the shipped build into the limit that guards it against a regression.
//!
//! Limits that follow from a formula or from a promise in the manual, such as "no write at rest", have no margin.

use std::time::Duration;

/// Peak memory varies by a tenth from run to run, and counts of calls depend a little on how requests are batched.
const PERCENT: u64 = 20;
/// The least margin, in MiB or in calls. A fifth of a small figure would be less than its noise.
const LEAST: u64 = 4;
/// Machines differ far more in speed than in anything else.
const TIME_FACTOR: u64 = 3;
/// A ratio of two times is as noisy as the shorter of them.
const RATIO_FACTOR: f64 = 1.5;

/// The limit for a number of calls.
pub(super) const fn calls(measured: u64) -> u64 {
    let margin = measured * PERCENT / 100;
    measured + if margin > LEAST { margin } else { LEAST }
}

/// The limit in KiB for memory or a file that was measured in MiB.
pub(super) const fn size(measured_mib: u64) -> u64 {
    calls(measured_mib) * 1024
}

/// The limit for a time that was measured in milliseconds.
pub(super) const fn time(measured_ms: u64) -> Duration {
    Duration::from_millis(measured_ms * TIME_FACTOR)
}

/// The limit for how many times more a larger workload costs.
pub(super) const fn ratio(measured: f64) -> f64 {
    measured * RATIO_FACTOR
}
