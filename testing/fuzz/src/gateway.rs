//! Fuzzes Gateway API objects, which are the input as YAML. They must lead to rules that cloudflared accepts, and
//! without a ReferenceGrant no route may reach a Service of another namespace.

use std::collections::BTreeMap;

use cli::commands::sandbox::objects_of;
use kinds::names::gateway::CONTROLLER;
use kinds::{Resource, names};
use model::Source;
use routing::index::{Index, TunnelSource};
use routing::source::gateway::objects::{HTTP_ROUTE, REFERENCE_GRANT};
use routing::types::domain_filter::DomainFilter;
use routing::types::sources::SourceSettings;
use routing::types::{DefaultTunnel, DefaultTunnelAccess, HostOwnership, RoutingConfig, Watched};
use serde_json::{Value, json};

use crate::ingress::{CLUSTER_DOMAIN, check_literal_paths, valid_rules};

/// Each has a Service named `web`.
const NAMESPACES: [&str; 2] = ["apps", "shop"];

pub(crate) fn run(input: &[u8]) {
    rules_of(&String::from_utf8_lossy(input));
}

fn rules_of(text: &str) -> Vec<Value> {
    let mut objects = objects_of("fuzz.yaml", text).unwrap_or_default();
    objects.retain(|it| it["kind"] != "Service");
    let has_grant = objects.iter().any(|name| name["kind"] == REFERENCE_GRANT.kind);
    objects.extend(NAMESPACES.map(|namespace| {
        let metadata = json!({ "name": "web", "namespace": namespace });
        json!({ "kind": "Service", "metadata": metadata, "spec": { "ports": [{ "port": 80 }] } })
    }));
    let exposed = index_of(&objects).view().expect("every kind is listed").through(&TunnelSource::Default);
    for exposed in exposed.iter().filter(|entry| entry.route.key.kind == HTTP_ROUTE.kind) {
        check_literal_paths(exposed);
        for other in NAMESPACES.iter().filter(|name| !has_grant && **name != &*exposed.route.key.namespace) {
            let foreign = format!("://web.{other}.svc.");
            assert!(exposed.served().iter().all(|rule| !rule.service.contains(&foreign)), "{exposed:?}");
        }
    }
    let live = valid_rules(&exposed, &[]);
    assert_eq!(valid_rules(&exposed, &live), live, "a second reconcile changes the rules");
    live
}

fn index_of(objects: &[Value]) -> Index {
    let config = RoutingConfig {
        sources: SourceSettings {
            gateway_controller: Some(CONTROLLER.to_owned()),
            ..SourceSettings::default()
        },
        flags: Some(DefaultTunnel { name: "edge".to_owned(), access: DefaultTunnelAccess::Unsaid }),
        namespace: String::new(),
        lease: names::LEASE,
        observes_only: false,
        cluster_domain: CLUSTER_DOMAIN.to_owned(),
        comments: None,
        adopts_configuration: true,
        domains: DomainFilter(Vec::new()),
        host_ownership: HostOwnership::default(),
        trusted: Default::default(),
        connector: None,
    };
    let (mut index, wakes) = (Index::for_preview(config, true), &mut Vec::new());
    for name in NAMESPACES {
        index.take_namespace(name, Some(&BTreeMap::from([("team".to_owned(), name.to_owned())])), wakes);
    }
    index.namespaces_listed(wakes);
    for of in Watched::all() {
        let of_kind = objects.iter().filter(|it| it["kind"] == of.kind);
        let of_kind: Vec<Resource> = of_kind.flat_map(|it| serde_json::from_value(it.clone())).collect();
        let keys = of_kind.iter().map(Resource::key).collect();
        for mut object in of_kind {
            object.metadata.finalizers.push(CONTROLLER.to_owned());
            index.take(of, object, Source::List, wakes);
        }
        index.take_list(of, &keys, wakes);
    }
    index
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_corpus_reaches_a_service() {
        let rules = super::rules_of(include_str!("../corpus/gateway/paths"));
        assert!(rules.iter().any(|it| it["service"] == "http://web.apps.svc.cluster.local:80"), "{rules:?}");
    }
}
