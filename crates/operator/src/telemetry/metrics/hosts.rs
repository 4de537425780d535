//! The metrics of the hosts that are up, down, open or without a ready standby, of the host check, and of the health of origins.

use std::collections::{BTreeMap, BTreeSet};

use kinds::Reason;
use model::MemberId;
use prometheus_client::encoding::EncodeLabelSet;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::{ConstGauge, Gauge};
use prometheus_client::registry::Registry;
use trace::{Affected, HostState, Summary};

use super::gauge_value;
use crate::limits::{HOST_SERIES_MAX, HOST_UP_SERIES_MAX};

/// The length of the longest hostname.
const HOST_CHARACTERS_MAX: usize = 253;

/// Prometheus gives the label `namespace` to the operator's own Pod, so the object's labels have a prefix.
#[derive(Clone, Debug, PartialEq, Eq, Hash, EncodeLabelSet)]
struct Labels {
    host: String,
    kind: &'static str,
    object_namespace: String,
    object_name: String,
    reason: &'static str,
}

/// What the metrics say about hosts, until a fact changes.
#[derive(Debug, Default)]
pub struct HostGauges {
    /// Without its list of all hosts.
    pub(super) problems: Summary,
    /// `kflare_host_up` and `kflare_hosts` in the text format. Thousands of series are too many to encode at each scrape.
    pub(super) up: String,
}

impl HostGauges {
    /// Unless the summary `is_complete`, no host is called up or gone. Prometheus would remember that for good.
    #[must_use]
    pub fn new(mut summary: Summary, is_complete: bool) -> Self {
        let all = std::mem::take(&mut summary.all);
        Self { problems: summary, up: if is_complete { encode_up(all) } else { String::new() } }
    }
}

fn encode_up(mut hosts: Vec<HostState>) -> String {
    let (total, each) = ("kflare_hosts", "kflare_host_up");
    let mut text = format!(
        "# HELP {total} Hosts, including those past the limit on series.\n\
         # TYPE {total} gauge\n\
         {total} {}\n\
         # HELP {each} 1 if a path of the host reaches its backend, and 0 if none is known to.\n\
         # TYPE {each} gauge\n",
        hosts.len()
    );
    // A host that works keeps its series, however many others a tenant declares in vain.
    hosts.sort_by_key(|host| !host.is_up);
    for HostState { name, access, is_up } in hosts.iter().take(HOST_UP_SERIES_MAX) {
        let value = if *is_up { "\"} 1\n" } else { "\"} 0\n" };
        text.extend([each, "{host=\"", &plain(name), "\",access=\"", access.name(), value]);
    }
    text.shrink_to_fit();
    text
}

pub(super) fn register(registry: &mut Registry, hosts: &Summary) {
    let each =
        ("kflare_host_down", "1 for a host whose visitors are affected, with the object and the cause");
    let total = ("kflare_hosts_down", "Hosts that are down, including those past the limit on series");
    register_hosts(registry, &hosts.down, each, total);
    let each = (
        "kflare_host_open",
        "1 for a host whose visitors do not pass its login, with the object that asks for one",
    );
    let total =
        ("kflare_hosts_open", "Hosts whose login is bypassed, including those past the limit on series");
    register_hosts(registry, &hosts.open, each, total);
    let each = (
        "kflare_standby_not_ready",
        "1 for a host whose standby could not take over, with the object that asks for it",
    );
    let total = (
        "kflare_standbys_not_ready",
        "Hosts whose standby is not ready, including those past the limit on series",
    );
    register_hosts(registry, &hosts.standbys, each, total);
    let each = (
        "kflare_host_without_endpoints",
        "1 for a host whose Service has no endpoints, as when it is scaled to zero",
    );
    let total = (
        "kflare_hosts_without_endpoints",
        "Hosts whose Service has no endpoints, including those past the limit on series",
    );
    register_hosts(registry, &hosts.without_endpoints, each, total);
    register_tunnels(registry, &hosts.down);
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, EncodeLabelSet)]
struct Tunnel {
    tunnel: String,
}

/// Cloudflare's own quota on tunnels limits these series.
fn register_tunnels(registry: &mut Registry, down: &[Affected]) {
    let series = Family::<Tunnel, Gauge>::default();
    let behind = down.iter().filter(|affected| affected.reason == Reason::TunnelDown);
    // A standby may know that the serving cluster's tunnel is down without knowing its name.
    let hosts = behind.map(|affected| (affected.tunnel.as_deref().unwrap_or("unknown"), &affected.host));
    for (tunnel, _) in BTreeSet::from_iter(hosts) {
        series.get_or_create(&Tunnel { tunnel: plain(tunnel) }).inc();
    }
    registry.register(
        "kflare_tunnel_down",
        "Hosts that are down because this tunnel has no connection",
        series,
    );
}

/// A name can contain anything, and the encoder escapes nothing.
fn plain(name: &str) -> String {
    let is_plain = |c: char| c.is_alphanumeric() || "-_.*:/".contains(c);
    name.chars().take(HOST_CHARACTERS_MAX).map(|c| if is_plain(c) { c } else { '?' }).collect()
}

/// The state of the host check.
#[derive(Clone, Copy, Debug)]
pub struct HostCheckGauges {
    /// The Unix time of the last check that Cloudflare has answered.
    pub answered_at: i64,
    /// The interval in effect.
    pub interval_seconds: u64,
    /// The number of things that the last check could not read.
    pub unread: usize,
}

impl HostCheckGauges {
    pub(super) fn register(&self, registry: &mut Registry) {
        for (name, help, value) in [
            (
                "kflare_host_check_timestamp_seconds",
                "Unix time of the last host check that Cloudflare answered",
                self.answered_at,
            ),
            (
                "kflare_host_check_interval_seconds",
                "Time between host checks",
                gauge_value(self.interval_seconds),
            ),
            (
                "kflare_host_check_unread",
                "Things that the last host check could not read",
                gauge_value(self.unread),
            ),
        ] {
            registry.register(name, help, ConstGauge::new(value));
        }
    }
}

/// Registers a series for `each` host, and their `total`. Both are a name and a help text.
fn register_hosts(registry: &mut Registry, hosts: &[Affected], each: (&str, &str), total: (&str, &str)) {
    let series = Family::<Labels, Gauge>::default();
    for Affected { object, host, reason, .. } in shown(hosts) {
        let labels = Labels {
            host: plain(host),
            kind: object.kind,
            object_namespace: object.key.namespace.to_string(),
            object_name: object.key.name.to_string(),
            reason: reason.name(),
        };
        series.get_or_create(&labels).set(1);
    }
    registry.register(each.0, each.1, series);
    registry.register(total.0, total.1, ConstGauge::new(gauge_value(hosts.len())));
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, EncodeLabelSet)]
struct Object {
    kind: &'static str,
    object_namespace: String,
    object_name: String,
}

/// Cloudflare's own quotas on pools and health checks limit these series.
pub(super) fn register_health(registry: &mut Registry, health: &[(MemberId, bool)]) {
    let series = Family::<Object, Gauge>::default();
    for (MemberId { kind, key }, is_healthy) in health {
        let labels =
            Object { kind, object_namespace: key.namespace.to_string(), object_name: key.name.to_string() };
        series.get_or_create(&labels).set((*is_healthy).into());
    }
    registry.register(
        "kflare_origin_healthy",
        "1 if Cloudflare's probes find a pool or a server healthy, and 0 if not",
        series,
    );
}

/// Chooses the hosts that get a series. Namespaces take turns, and so do the objects in each, so that none hides another.
fn shown(down: &[Affected]) -> Vec<&Affected> {
    let by_object = in_turns(down.iter(), |it| &it.object);
    let mut all = in_turns(by_object.into_iter(), |it| &it.object.key.namespace);
    all.truncate(HOST_SERIES_MAX);
    all
}

/// Returns the first host of each group, then the second of each, and so on.
fn in_turns<'h, G: Ord>(
    hosts: impl Iterator<Item = &'h Affected>,
    group: impl Fn(&'h Affected) -> G,
) -> Vec<&'h Affected> {
    let (mut counts, mut ranked) = (BTreeMap::<G, usize>::new(), Vec::new());
    for host in hosts {
        let count = counts.entry(group(host)).or_default();
        *count += 1;
        ranked.push((*count, host));
    }
    ranked.sort_by_key(|(rank, _)| *rank);
    ranked.into_iter().map(|(_, host)| host).collect()
}

#[cfg(test)]
mod tests {
    use kinds::Key;
    use trace::Access;

    use super::*;

    #[test]
    fn past_the_limit_the_hosts_that_are_up_keep_their_series() {
        let host = |name: String, is_up: bool| HostState { name, access: Access::Public, is_up };
        let broken = (0..HOST_UP_SERIES_MAX).map(|n| host(format!("a{n}.example.com"), false));
        let text = encode_up(broken.chain([host("z\"}.example.com".to_owned(), true)]).collect());
        assert_eq!(text.lines().filter(|line| line.contains("{host=")).count(), HOST_UP_SERIES_MAX);
        assert!(text.contains("\nkflare_host_up{host=\"z??.example.com\",access=\"public\"} 1\n"));
        assert!(text.contains(&format!("\nkflare_hosts {}\n", HOST_UP_SERIES_MAX + 1)));
    }

    #[test]
    fn the_label_access_has_the_values_of_the_json_output() {
        for access in [Access::Public, Access::Partial, Access::Protected, Access::Private, Access::Unknown] {
            assert_eq!(serde_json::json!(access), access.name());
        }
    }

    fn down(namespace: &str, name: &str, host: &str) -> Affected {
        let object = MemberId { kind: "Ingress", key: Key::new(namespace, name) };
        Affected {
            object,
            host: host.to_owned(),
            reason: Reason::BackendUnavailable,
            message: String::new(),
            tunnel: None,
        }
    }

    #[test]
    fn a_namespace_with_many_hosts_hides_no_other_and_the_total_is_true() {
        let many = (0..2 * HOST_SERIES_MAX).map(|n| down("a", &format!("i{n}"), "a.example.com"));
        let all = Vec::from_iter(many.chain([down("z", "shop", "x\"} 1\nevil{a=\"")]));
        let (mut registry, mut text) = (Registry::default(), String::new());
        register(&mut registry, &Summary { down: all.clone(), ..Summary::default() });
        super::super::encode(&mut text, &registry);
        assert_eq!(text.lines().filter(|it| it.contains("{host=")).count(), HOST_SERIES_MAX);
        assert!(
            text.contains(
                r#"{host="x???1?evil?a??",kind="Ingress",object_namespace="z",object_name="shop","#
            )
        );
        assert!(text.contains(&format!("\nkflare_hosts_down {}\n", all.len())));
    }
}
