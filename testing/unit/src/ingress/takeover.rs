//! Tests migration from STRRL's ingress controller, using cluster and Cloudflare states recorded from that controller.
//!
//! kflare must write nothing in those states, except for the intended differences that `WHY` lists.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use expect_test::expect_file;
use kinds::Key;
use model::Lookup;
use model::dns::zone::Zone;
use model::dns::{HostPlan, LiveRecord};
use routing::dns::desired::{TunnelName, desired_hosts};
use routing::dns::{LiveRecords, ZoneScope, plan_zone};
use routing::tunnel::change::{Change, NewConfig, change};
use routing::tunnel::handover::RetainedRules;
use routing::tunnel::rule::TunnelRule;
use routing::tunnel::rules::{assemble, live_rules};
use routing::types::comment::Template;
use routing::types::{Exposed, ExposureContext, Selection, Services};
use serde::Deserialize;
use serde_json::{Value, json};

use super::harness::{compiles, expose, resource, select, service};
use super::zone::{apply, assert_proven};

/// The state of the cluster and of Cloudflare after STRRL's ingress controller had settled.
#[derive(Deserialize)]
struct Situation {
    name: String,
    zones: Vec<String>,
    tunnel: String,
    template: String,
    classes: BTreeMap<String, String>,
    services: Vec<Value>,
    ingresses: Vec<Value>,
    configuration: Option<Value>,
    dns: BTreeMap<String, Vec<Value>>,
}

/// The situations in which kflare writes something, each with the reason. It writes nothing in any other situation.
const WHY: &[(&str, &str)] = &[
    ("annotations-all", "503 for a bad backend, rules kept on a bad annotation, lowercase scheme"),
    ("class-selection+1", "classes and Services that appear later take effect"),
    ("delete-eight-namespaces+1", "released hosts lose their records"),
    ("disable-dns-two-paths", "path types follow the Kubernetes documentation"),
    ("disable-dns-two-paths+1", "path types follow the Kubernetes documentation"),
    ("exact-refused", "path types follow the Kubernetes documentation"),
    ("foreign-a-record-blocks-deletion+2", "a foreign record does not block cleanup"),
    ("headless", "a bad backend returns 503 and its host gets records"),
    ("host-moves+3", "released hosts lose their records"),
    ("implementation-specific", "path types follow the Kubernetes documentation"),
    ("named-port", "a bad backend returns 503 and its host gets records"),
    ("nested-zones-example-first", "the longest matching zone is used"),
    ("odd-ingresses", "default backends are supported"),
    ("ordering", "paths are anchored and sorted longest first"),
    ("service-deleted-later", "a bad backend returns 503"),
    ("service-deleted-later+1", "a bad backend returns 503"),
    ("service-deleted-later+2", "a bad backend returns 503 and its host gets records"),
    ("service-missing-one-path", "a bad backend returns 503"),
    ("service-missing-then-created", "a bad backend returns 503 and its host gets records"),
    ("service-missing-then-created+1", "classes and Services that appear later take effect"),
    ("tunnel-config-404", "a tunnel without a configuration is free to use"),
    ("two-ingresses-one-host+1", "path types follow the Kubernetes documentation"),
    ("two-ingresses-one-host+2", "path types follow the Kubernetes documentation"),
    ("txt-orphan-without-cname", "an unused ownership record is deleted"),
    ("txt-quoted-by-api+1", "ownership records are compared as JSON"),
];

impl Situation {
    fn exposed(&self) -> Vec<Arc<Exposed>> {
        let classes = || {
            self.classes.iter().map(|(name, controller)| (name.as_str(), json!({"controller": controller})))
        };
        let services = self
            .services
            .iter()
            .map(|object| (resource(object).key(), Lookup::Found(service(object).unwrap())));
        let mut services: Services = services.collect();
        // What an Ingress names and nobody made is known not to be there.
        for object in &self.ingresses {
            let namespace = object["metadata"]["namespace"].as_str().unwrap();
            for name in named(object, "/service/name") {
                services.entry(Key::new(namespace, name)).or_insert(Lookup::Missing);
            }
        }
        let around = ExposureContext {
            may_reach: &|_, _| routing::types::Permission::NotNeeded,
            services: &services,
            cluster_domain: "cluster.local",
            connector: None,
            compiles: &compiles,
        };
        let ours =
            self.ingresses.iter().filter(|object| select(object, classes()) == Selection::DefaultTunnel);
        ours.map(|object| expose(object, &around)).collect()
    }

    fn records(&self, zone: &str) -> Vec<LiveRecord> {
        let items = self.dns.get(zone).into_iter().flatten().enumerate();
        items
            .map(|(index, item)| {
                let mut item = item.clone();
                item["id"] = json!(format!("rec{index:02}"));
                LiveRecord::read(&item, false).unwrap()
            })
            .collect()
    }

    /// What is written to the configuration and to each zone, one line each.
    fn writes(&self) -> Vec<String> {
        let exposed = self.exposed();
        let live = self.configuration.clone().map_or(Lookup::Missing, Lookup::Found);
        let standing = live.found().map(live_rules).unwrap_or_default().to_vec();
        let assembled = assemble(&exposed, &standing, &RetainedRules::new(), "cluster.local");
        let mut lines = Vec::new();
        if let Change::Put { .. } = change(&live, &assembled.rules) {
            let config = serde_json::json!(NewConfig::new(live.found(), &assembled.rules));
            let wanted: Vec<Value> = assembled.rules.iter().map(TunnelRule::to_json).collect();
            assert_eq!(live_rules(&config), wanted);
            let gone = standing.iter().filter(|rule| !wanted.contains(rule));
            lines.extend(gone.map(|rule| format!("- {rule}")));
            lines.extend(
                wanted.iter().filter(|rule| !standing.contains(rule)).map(|rule| format!("+ {rule}")),
            );
            if lines.is_empty() {
                lines.push("the same rules in another order".to_owned());
            }
        }
        let tunnel = TunnelName { id: self.tunnel.clone(), name: "edge".to_owned() };
        let through: Vec<_> = exposed.iter().map(|one| (&**one, &tunnel)).collect();
        let desired_hosts = desired_hosts(&through, &assembled.kept_hosts, &[].into());
        let zones: Vec<Zone> =
            self.zones.iter().map(|name| Zone { id: name.clone(), name: name.clone() }).collect();
        let comments = Template::read(&self.template).unwrap_or_default();
        for zone in &zones {
            let scope = ZoneScope {
                zone,
                zones: &zones,
                desired_hosts: &desired_hosts,
                tunnels: std::slice::from_ref(&tunnel),
                deleted_tunnels: &BTreeSet::new(),
                comments: comments.as_ref(),
                comment_characters_max: 100,
                hashes_wildcards: false,
            };
            lines.extend(zone_writes(&scope, &self.records(&zone.name)));
        }
        lines
    }
}

fn zone_writes(scope: &ZoneScope<'_>, live: &[LiveRecord]) -> Vec<String> {
    let plans = plan_zone(scope, &LiveRecords::new(scope, live), &Default::default());
    assert_proven_here(live, &plans);
    let again = plan_zone(scope, &LiveRecords::new(scope, &apply(live, &plans)), &Default::default());
    assert!(again.iter().all(|plan| plan.writes.is_empty()), "{again:?}");
    plans.iter().flat_map(|plan| plan.writes.iter().map(ToString::to_string)).collect()
}

/// The tunnel of the recording is none of those that the other tests know.
fn assert_proven_here(live: &[LiveRecord], plans: &[HostPlan]) {
    let known = super::zone::id_of("edge");
    let renamed: Vec<LiveRecord> = live
        .iter()
        .map(|record| LiveRecord { content: record.content.replace(TUNNEL, known), ..record.clone() })
        .collect();
    assert_proven(&renamed, plans);
}

/// The ID that the recorded tunnel had.
const TUNNEL: &str = "88e4dc9f-0e88-5041-8c2a-27aa63981cc2";

/// Every text below this pointer, wherever it stands.
fn named(object: &Value, pointer: &str) -> Vec<String> {
    let own = object.pointer(pointer).and_then(Value::as_str).map(str::to_owned);
    let below: Vec<&Value> = match object {
        Value::Array(items) => items.iter().collect(),
        Value::Object(members) => members.values().collect(),
        _ => Vec::new(),
    };
    own.into_iter().chain(below.into_iter().flat_map(|value| named(value, pointer))).collect()
}

#[test]
fn what_the_old_controller_left_is_written_over_only_where_a_decision_says_so() {
    let data = include_str!("../../testdata/old_controller.json");
    let situations: Vec<Situation> = serde_json::from_str(data).unwrap();
    assert!(situations.len() > 70, "{}", situations.len());
    let mut text = String::new();
    let mut written = BTreeSet::new();
    for situation in &situations {
        let lines = situation.writes();
        if !lines.is_empty() {
            written.insert(situation.name.as_str());
            let why = WHY.iter().find(|(name, _)| *name == situation.name).map_or("?", |(_, why)| why);
            text += &format!("{} ({why})\n", situation.name);
            text.extend(lines.iter().map(|line| format!("  {line}\n")));
        }
    }
    expect_file!["../../testdata/old_controller.writes.txt"].assert_eq(&text.replace(TUNNEL, "<edge>"));
    let explained: BTreeSet<&str> = WHY.iter().map(|(name, _)| *name).collect();
    assert_eq!(written, explained);
}
