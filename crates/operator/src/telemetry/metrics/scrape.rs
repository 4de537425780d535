//! Metrics that are computed for each scrape: resources by readiness, hosts that are down, rate limits by account, and
//! the process's use of CPU and memory.
//!
//! Each scrape builds its own registry, so a series that no longer applies is simply not exported again.

use std::collections::BTreeMap;
use std::sync::Arc;

use jiff::Timestamp;
use model::CredId;
use prometheus_client::encoding::EncodeLabelSet;
use prometheus_client::metrics::counter::ConstCounter;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::{ConstGauge, Gauge};
use prometheus_client::registry::Registry;
use resources::decide::account::TOKEN_EXPIRES_AT;

use super::hosts::{HostCheckGauges, HostGauges};
use super::rate_limit::Account;
use super::{Metrics, encode, gauge_value};
use crate::cache::Cache;
use crate::cache::census::Readiness;
use crate::telemetry::usage;

/// The part of the operator's state that a scrape reports.
#[derive(Debug, Default)]
pub struct Scrape {
    /// The number of resources by kind and readiness.
    pub resources: BTreeMap<(&'static str, Readiness), usize>,
    /// The name of each CloudflareAccount, and where its token is stored.
    pub accounts: Vec<(String, CredId)>,
    /// The name of each CloudflareAccount whose token expires, and the Unix time at which it does.
    pub expiries: Vec<(String, i64)>,
    /// The state of the hosts.
    pub hosts: Arc<HostGauges>,
    /// The number of hosts and private routes that this cluster serves in place of a peer with a higher priority.
    pub hosts_on_standby: usize,
    /// The state of the host check, if it is on.
    pub host_check: Option<HostCheckGauges>,
    /// The pools and health checks that have a result, with that result.
    pub health: Vec<(model::MemberId, bool)>,
}

impl Scrape {
    /// Summarizes the cached resources.
    #[must_use]
    pub fn of(cache: &Cache) -> Self {
        let (mut accounts, mut expiries) = (Vec::new(), Vec::new());
        for (account, cred) in cache.account_tokens() {
            let expiry = account.status_str(TOKEN_EXPIRES_AT).and_then(|time| time.parse::<Timestamp>().ok());
            expiries.extend(expiry.map(|time| (account.metadata.name.clone(), time.as_second())));
            accounts.push((account.metadata.name, cred));
        }
        Self { resources: cache.census(), accounts, expiries, health: cache.health(), ..Self::default() }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, EncodeLabelSet)]
struct Resources {
    kind: &'static str,
    ready: &'static str,
    reason: &'static str,
}

impl Metrics {
    /// Encodes all metrics in the Prometheus text format.
    #[must_use]
    pub fn scrape(&self, scrape: &Scrape) -> String {
        let mut registry = Registry::default();
        let resources = Family::<Resources, Gauge>::default();
        for (&(kind, readiness), &count) in &scrape.resources {
            let label = Resources { kind, ready: readiness.status(), reason: readiness.reason() };
            resources.get_or_create(&label).set(gauge_value(count));
        }
        registry.register(
            "kflare_resources",
            "Resources by status and reason of the Ready condition",
            resources,
        );
        super::hosts::register(&mut registry, &scrape.hosts.problems);
        registry.register(
            "kflare_hosts_on_standby",
            "Hosts that this cluster serves although a peer with a higher priority holds them",
            ConstGauge::new(gauge_value(scrape.hosts_on_standby)),
        );
        scrape.host_check.iter().for_each(|gauges| gauges.register(&mut registry));
        super::hosts::register_health(&mut registry, &scrape.health);
        self.rate_limit.register(&mut registry, &scrape.accounts);
        let expiries = Family::<Account, Gauge>::default();
        for (account, time) in &scrape.expiries {
            expiries.get_or_create(&Account { account: account.clone() }).set(*time);
        }
        let help = "Unix time at which the account's API token expires";
        registry.register("kflare_account_token_expiry_timestamp_seconds", help, expiries);
        if let Some(usage) = usage::of(std::process::id()) {
            let cpu = ConstCounter::new(usage.cpu.as_secs_f64());
            registry.register("process_cpu_seconds", "User and system CPU time", cpu);
            let memory = ConstGauge::new(gauge_value(usage.now * 1024));
            registry.register("process_resident_memory_bytes", "Resident memory", memory);
        }
        let mut text = self.text();
        encode(&mut text, &registry);
        text.push_str(&scrape.hosts.up);
        text
    }
}
