//! Tests how the index derives the managed tunnels, their ownership and their dependents from the caches.

use std::collections::BTreeSet;
use std::sync::Arc;

use cf_api::token::Secret;
use kinds::names::routing::TUNNEL_KIND;
use kinds::{Key, Resource};
use model::resources::account_kind;
use model::{Lookup, Source};
use routing::index::{ConnectorNeed, Index, TunnelSource};
use routing::source::ingress::{INGRESS, INGRESS_CLASS};
use routing::types::sources::SourceSettings;
use routing::types::{DefaultTunnel, DefaultTunnelAccess, RoutingConfig, Watched};
use serde_json::{Value, json};

use super::*;
use crate::cache::Cache;
use crate::queue::Queue;
use crate::state::Shared;
use crate::timings::Timings;

const CONTROLLER: &str = "strrl.dev/cloudflare-tunnel-ingress-controller";

fn config(flags: bool) -> RoutingConfig {
    let token = Secret::parse(b"tokenOfFortyCharactersForTestsAlone00000").unwrap();
    let access = DefaultTunnelAccess::Given { account: "ac".to_owned(), token };
    RoutingConfig {
        sources: SourceSettings {
            ingress_class: "cloudflare-tunnel".to_owned(),
            controller_class: CONTROLLER.to_owned(),
            gateway_controller: None,
        },
        flags: flags.then(|| DefaultTunnel { name: "edge".to_owned(), access }),
        namespace: "kflare-system".to_owned(),
        lease: kinds::names::LEASE,
        observes_only: false,
        cluster_domain: "cluster.local".to_owned(),
        comments: None,
        adopts_configuration: false,
        domains: Default::default(),
        host_ownership: Default::default(),
        trusted: Default::default(),
        connector: None,
    }
}

fn object(value: Value) -> Resource {
    serde_json::from_value(value).unwrap()
}

fn account() -> Resource {
    object(json!({
        "metadata": {"name": "main", "uid": "main", "resourceVersion": "1"},
        "spec": {"accountID": "ac", "tokenSecretRef": {"name": "token", "namespace": "kflare-system"}},
    }))
}

fn tunnel(name: &str, id: &str, taken: bool, version: u64) -> Resource {
    let annotations = if taken { json!({"kflare.dev/tunnel-taken": id}) } else { json!({}) };
    object(json!({
        "metadata": {
            "name": name, "namespace": "edge", "uid": name, "resourceVersion": version.to_string(),
            "annotations": annotations,
        },
        "spec": {"name": name, "accountRef": {"name": "main"}},
        "status": {"tunnelID": id},
    }))
}

fn class(name: &str, tunnel: &str) -> Resource {
    object(json!({
        "metadata": {"name": name, "uid": name, "resourceVersion": "1"},
        "spec": {
            "controller": CONTROLLER,
            "parameters": {"apiGroup": "kflare.dev", "kind": "Tunnel", "name": tunnel, "namespace": "edge"},
        },
    }))
}

fn routing(name: &str, class: &str) -> Resource {
    object(json!({
        "metadata": {
            "name": name, "namespace": "default", "uid": name, "resourceVersion": "1",
            "finalizers": ["strrl.dev/cloudflare-tunnel-ingress-controller-controlled"],
        },
        "spec": {"ingressClassName": class, "rules": []},
    }))
}

/// Builds synced state that contains these objects.
fn shared(flags: bool, tunnels: &[Resource], others: &[(Watched, Resource)]) -> Shared {
    let shared = shared_without_namespaces(flags, tunnels, others);
    shared.lock().finish_namespaces_list(&BTreeSet::new());
    shared
}

fn shared_without_namespaces(flags: bool, tunnels: &[Resource], others: &[(Watched, Resource)]) -> Shared {
    let cache = Cache::new(kinds::KINDS);
    let queue = Queue::new(Timings::default(), 0, None);
    let shared = Shared::new(cache, queue, Some(Index::new(config(flags))), Arc::default());
    let mut state = shared.lock();
    state.take(kinds::kind(account_kind()).unwrap(), &account(), Source::List);
    for one in tunnels {
        state.take(kinds::kind(TUNNEL_KIND).unwrap(), one, Source::List);
    }
    for (of, one) in others {
        state.update_routing_index(|index, wakes| index.take(*of, one.clone(), Source::List, wakes));
    }
    for kind in kinds::KINDS {
        let held = state.cache.all(kind.name).map(|member| member.key).collect();
        state.take_list(kind, &held);
    }
    for of in Watched::all() {
        let held =
            others.iter().filter(|(one, _)| one.kind == of.kind).map(|(_, object)| object.key()).collect();
        state.update_routing_index(|index, wakes| index.take_list(of, &held, wakes));
    }
    drop(state);
    shared
}

fn sources(shared: &Shared) -> Vec<TunnelSource> {
    let state = shared.lock();
    ["1", "2"].into_iter().filter_map(|id| state.routing.as_ref().unwrap().source_of(id).cloned()).collect()
}

fn user_of(shared: &Shared, tunnel: &str) -> Lookup<String> {
    let state = shared.lock();
    state.routing.as_ref().unwrap().user_of(tunnel, &state.cache)
}

fn of(name: &str) -> TunnelSource {
    TunnelSource::Tunnel(Key::new("edge", name))
}

#[tokio::test(start_paused = true)]
async fn each_tunnel_that_a_class_names_belongs_to_ingresses_and_no_other() {
    let tunnels = [tunnel("one", "1", false, 1), tunnel("two", "2", false, 1)];
    let shared = shared(false, &tunnels, &[(INGRESS_CLASS, class("one", "one"))]);
    assert_eq!(sources(&shared), [of("one")]);
    assert_eq!(
        user_of(&shared, "1"),
        Lookup::Found(
            "HTTPRoutes or Ingresses use Tunnel edge/one, which an IngressClass or GatewayClass references"
                .to_owned()
        )
    );
    assert_eq!(user_of(&shared, "2"), Lookup::Missing);
}

#[tokio::test(start_paused = true)]
async fn tunnels_are_found_also_when_the_namespaces_are_listed_last() {
    let others = [(INGRESS_CLASS, class("one", "one"))];
    let shared = shared_without_namespaces(false, &[tunnel("one", "1", false, 1)], &others);
    assert!(sources(&shared).is_empty());
    assert!(matches!(user_of(&shared, "1"), Lookup::Unknown(_)));
    shared.lock().finish_namespaces_list(&BTreeSet::new());
    assert_eq!(sources(&shared), [of("one")]);
}

#[tokio::test(start_paused = true)]
async fn a_tunnel_that_was_taken_stays_ours_until_the_record_of_it_goes() {
    let shared = shared(false, &[tunnel("one", "1", true, 1)], &[]);
    assert_eq!(sources(&shared), [of("one")], "its rules may still be ours");
    assert!(matches!(user_of(&shared, "1"), Lookup::Found(_)));
    let row = kinds::kind(TUNNEL_KIND).unwrap();
    shared.lock().take(row, &tunnel("one", "1", false, 2), Source::Watch);
    assert!(sources(&shared).is_empty());
    assert_eq!(user_of(&shared, "1"), Lookup::Missing);
}

#[tokio::test(start_paused = true)]
async fn a_record_of_another_tunnel_takes_nothing() {
    let mut one = tunnel("one", "1", true, 1);
    one.status = json!({"tunnelID": "9"});
    let shared = shared(false, &[one], &[(INGRESS_CLASS, class("one", "one"))]);
    let state = shared.lock();
    let need = state.routing.as_ref().unwrap().connector_need("9", &[], true, &state.cache);
    assert!(matches!(need, ConnectorNeed::Untaken), "{need:?}");
}

#[tokio::test(start_paused = true)]
async fn whose_a_tunnel_is_nobody_knows_before_all_was_listed() {
    let cache = Cache::new(kinds::KINDS);
    let index = Index::new(config(false));
    assert!(matches!(index.user_of("1", &cache), Lookup::Unknown(_)));
    let member = MemberId { kind: TUNNEL_KIND, key: Key::new("edge", "one") };
    assert_eq!(
        index.dependents(&member)[0].name,
        "the HTTPRoutes or Ingresses, which have not been listed yet"
    );
}

#[tokio::test(start_paused = true)]
async fn a_tunnel_of_the_flags_name_is_that_of_the_flags() {
    let shared = shared(true, &[tunnel("edge", "1", false, 1)], &[(INGRESS_CLASS, class("one", "edge"))]);
    assert!(sources(&shared).is_empty(), "the Tunnel is not managed a second time");
    assert_eq!(
        user_of(&shared, "1"),
        Lookup::Found("HTTPRoutes or Ingresses use tunnel edge, which is the default tunnel".to_owned())
    );
}

#[tokio::test(start_paused = true)]
async fn a_tunnel_waits_for_its_own_ingresses_alone() {
    let tunnels = [tunnel("one", "1", false, 1), tunnel("two", "2", false, 1)];
    let others = [
        (INGRESS_CLASS, class("one", "one")),
        (INGRESS_CLASS, class("two", "two")),
        (INGRESS, routing("a", "one")),
    ];
    let shared = shared(false, &tunnels, &others);
    let waits = |name: &str| {
        let routes = shared.lock().dependents(&MemberId { kind: TUNNEL_KIND, key: Key::new("edge", name) });
        Vec::from_iter(routes.into_iter().map(|route| route.name))
    };
    assert_eq!(waits("one"), ["Ingress default/a"]);
    assert!(waits("two").is_empty());
}
