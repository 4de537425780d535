//! Summarises latency samples as percentiles.

use std::fmt;
use std::time::Duration;

/// With fewer samples the 99th percentile is just their maximum, so it is not printed.
const P99_SAMPLES_MIN: usize = 100;

/// Percentiles by the nearest-rank method.
pub(super) struct Latency {
    samples: usize,
    p50: Duration,
    pub(super) p99: Duration,
    max: Duration,
}

impl Latency {
    pub(super) fn of(mut times: Vec<Duration>) -> Self {
        times.sort();
        let percentile = |percent: usize| {
            let rank = (times.len() * percent).div_ceil(100).max(1);
            times.get(rank - 1).copied().unwrap_or_default()
        };
        Self { samples: times.len(), p50: percentile(50), p99: percentile(99), max: percentile(100) }
    }
}

impl fmt::Display for Latency {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "p50 {}", self.p50.as_millis())?;
        if self.samples >= P99_SAMPLES_MIN {
            write!(f, ", p99 {}", self.p99.as_millis())?;
        }
        write!(f, ", max {} ms of {} samples", self.max.as_millis(), self.samples)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_p99_is_printed_only_when_it_is_not_the_maximum() {
        let up_to = |millis: u64| Latency::of((1..=millis).rev().map(Duration::from_millis).collect());
        assert_eq!(up_to(200).to_string(), "p50 100, p99 198, max 200 ms of 200 samples");
        assert_eq!(up_to(100).to_string(), "p50 50, p99 99, max 100 ms of 100 samples");
        assert_eq!(up_to(99).to_string(), "p50 50, max 99 ms of 99 samples");
    }
}
