//! The requests that the fault sweep must hit: those in `routes.txt`, and those that follow from the kind tables.

use std::collections::BTreeSet;
use std::path::PathBuf;

use harness::world::Side;
use kinds::table::{Kind, OwnMethod, Update};

use crate::promises::STOCK_SCENARIOS;

/// The API, the method, and the route as [`shape`] writes it.
pub(super) type Request = (Side, String, String);

pub(super) fn request(method: &str, route: &str) -> Request {
    let is_kubernetes = route.starts_with("/api") || method == "WATCH";
    (if is_kubernetes { Side::Kubernetes } else { Side::Cloudflare }, method.to_owned(), shape(route))
}

/// A route without the names of its placeholders, which differ between the tables and the sandbox.
pub(super) fn shape(route: &str) -> String {
    route.split('/').map(|part| if part.starts_with('{') { "{}" } else { part }).collect::<Vec<_>>().join("/")
}

/// The requests in `routes.txt`.
pub(super) fn listed() -> BTreeSet<Request> {
    let lines = include_str!("routes.txt").lines().filter(|line| !line.starts_with('#'));
    lines.map(|line| line.split_once(' ').unwrap()).map(|(method, route)| request(method, route)).collect()
}

/// The generated scenarios of a kind in which its object is written and read.
pub(super) fn stock_scenarios(kind: &Kind) -> Vec<PathBuf> {
    let wanted = ["lifecycle", "ownership"].map(|promise| format!("{}_{promise}_sample.txt", kind.name));
    STOCK_SCENARIOS.iter().filter(|path| wanted.iter().any(|name| path.ends_with(name))).cloned().collect()
}

pub(super) fn stock_kinds() -> impl Iterator<Item = &'static Kind> {
    kinds::KINDS.iter().copied().filter(|kind| !stock_scenarios(kind).is_empty())
}

/// The requests to both APIs that the table of a namespaced kind describes.
pub(super) fn of_table(kind: &Kind) -> BTreeSet<Request> {
    let routes = &kind.routes;
    let update = match routes.update {
        Update::Never => None,
        Update::Patch | Update::PatchEach | Update::Merge => Some("PATCH"),
        Update::Put => Some("PUT"),
    };
    let (create, updated) = if routes.upsert { ("PUT", routes.collection) } else { ("POST", routes.item) };
    let mut calls = vec![
        routes.list.map(|_| ("GET", routes.collection)),
        (!routes.read_by_list).then_some(("GET", routes.item)),
        Some(kind.content_routes().map_or((create, routes.collection), |upload| ("GET", upload.settings))),
        kind.content_routes().map(|upload| ("GET", upload.build)),
        kind.parent_read.map(|read| ("GET", read.path)),
        // The deletion of a zone looks for these.
        routes.zone.filter(|zone| zone.needs_zone_permission).map(|zone| ("GET", zone.collection)),
        update.map(|method| (method, updated)),
        Some(("DELETE", routes.item)),
    ];
    for call in kind.fields.iter().filter_map(|field| field.own_call) {
        let method = match call.method {
            OwnMethod::Put => "PUT",
            OwnMethod::Post => "POST",
            OwnMethod::Patch => "PATCH",
        };
        match call.entries {
            Some(it) => {
                calls.extend([("POST", it.collection), (method, it.item), ("DELETE", it.item)].map(Some))
            }
            None => calls.push(Some((method, call.path))),
        }
        calls.push(call.read.map(|_| ("GET", call.path)));
        calls.push(call.operation.map(|operation| ("GET", operation.path)));
    }
    let calls = calls.into_iter().flatten().map(|(method, route)| request(method, route));
    calls.chain(to_kubernetes(kind)).collect()
}

/// The Kubernetes requests for the rule kinds, settings and ManagedTransform. Their Cloudflare requests are in `routes.txt`.
pub(super) fn of_rule_kinds() -> BTreeSet<Request> {
    let kinds = kinds::KINDS.iter().filter(|kind| {
        kind.traits().is_ordered || kind.traits().has_settings || kind.name == "ManagedTransform"
    });
    kinds.flat_map(|kind| to_kubernetes(kind)).collect()
}

fn to_kubernetes(kind: &Kind) -> [Request; 3] {
    let api = format!("/apis/{}", kinds::names::API_VERSION);
    let resource = format!("{api}/namespaces/{{}}/{}/{{}}", kind.plural);
    [
        request("GET", &format!("{api}/{}", kind.plural)),
        request("PATCH", &format!("{resource}/status")),
        request("PATCH", &resource),
    ]
}

#[test]
fn every_route_of_a_kind_without_stock_scenarios_is_listed() {
    let listed: BTreeSet<String> = listed().into_iter().map(|(_, _, route)| route).collect();
    let mut missing = Vec::new();
    for kind in kinds::KINDS.iter().filter(|kind| stock_scenarios(kind).is_empty()) {
        let routes = &kind.routes;
        let batch = routes.batch.iter().map(|batch| batch.path);
        let own_calls = kind.fields.iter().filter_map(|field| field.own_call.as_ref()).map(|call| call.path);
        // What users name by its ID is never listed, and the collection of settings is one of their items.
        let collection =
            (!kind.identity.status.is_empty() && !kind.traits().has_settings).then_some(routes.collection);
        let all = collection.into_iter().chain([routes.item]).chain(batch).chain(own_calls);
        missing.extend(all.filter(|route| !route.is_empty() && !listed.contains(&shape(route))));
    }
    assert_eq!(missing, [""; 0]);
}
