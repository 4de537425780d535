//! The operator's Prometheus metrics. Where controller-runtime, the Go kflare or STRRL's ingress controller has a
//! metric, kflare uses the same name, so that existing dashboards and alerts work.
//!
//! Label values come from fixed sets, which keeps cardinality bounded. The exception is `account`, whose series exist
//! only as long as the CloudflareAccount does.

mod calls;
mod hosts;
mod rate_limit;
mod reconciles;
mod routing;
mod scrape;
mod state;

use std::sync::atomic::AtomicU64;

use prometheus_client::encoding::{EncodeLabelSet, prometheus_text};
use prometheus_client::metrics::family::{Family, MetricConstructor};
use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::metrics::histogram::Histogram;
use prometheus_client::registry::Registry;

use self::calls::CallMetrics;
pub use self::hosts::{HostCheckGauges, HostGauges};
pub use self::rate_limit::{Deferral, RateLimitMetrics};
use self::reconciles::ReconcileMetrics;
pub use self::reconciles::{Ended, RunningReconcile};
pub use self::routing::{Operation, RoutingMetrics};
pub use self::scrape::Scrape;
use self::state::StateMetrics;
use crate::limits::METRICS_BYTES;

/// Histogram buckets for reconcile durations, in seconds, taken from controller-runtime.
const RECONCILE_SECONDS: [f64; 16] =
    [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5, 5.0, 10.0, 15.0, 20.0, 30.0, 45.0, 60.0];

#[derive(Clone, Debug, PartialEq, Eq, Hash, EncodeLabelSet)]
struct Name {
    name: &'static str,
}

#[derive(Clone, Debug)]
struct Buckets(fn() -> Histogram);

impl MetricConstructor<Histogram> for Buckets {
    fn new_metric(&self) -> Histogram {
        (self.0)()
    }
}

type Histograms<L> = Family<L, Histogram, Buckets>;
type Seconds = Gauge<f64, AtomicU64>;

fn reconcile_histogram() -> Histogram {
    Histogram::new(RECONCILE_SECONDS)
}

/// Converts a count to the value of a gauge.
fn gauge_value(count: impl TryInto<i64>) -> i64 {
    count.try_into().unwrap_or(i64::MAX)
}

/// Appends the metrics of a registry to `text`. The registry adds `_total` to the names of counters.
fn encode(text: &mut String, registry: &Registry) {
    // Writing to a string cannot fail.
    let _ = prometheus_text::encode(text, registry);
}

/// All metrics of one operator. The methods that record them are in the submodules.
#[derive(Debug)]
pub struct Metrics {
    registry: Registry,
    work: ReconcileMetrics,
    api: CallMetrics,
    state: StateMetrics,
    /// The rate limit metrics of each API token.
    pub rate_limit: RateLimitMetrics,
    /// The routing metrics.
    pub routing: RoutingMetrics,
}

impl Default for Metrics {
    fn default() -> Self {
        let mut metrics = Self {
            registry: Registry::default(),
            work: ReconcileMetrics::default(),
            api: CallMetrics::default(),
            state: StateMetrics::default(),
            rate_limit: RateLimitMetrics::default(),
            routing: RoutingMetrics::default(),
        };
        metrics.work.register(&mut metrics.registry);
        metrics.api.register(&mut metrics.registry);
        metrics.state.register(&mut metrics.registry);
        metrics.routing.register(&mut metrics.registry);
        metrics
    }
}

impl Metrics {
    /// Encodes the recorded metrics in the Prometheus text format. [`Metrics::scrape`] adds those that are computed on
    /// demand.
    #[must_use]
    pub fn text(&self) -> String {
        self.measure_running();
        let mut text = String::with_capacity(METRICS_BYTES);
        encode(&mut text, &self.registry);
        text
    }
}

#[cfg(test)]
mod tests;
