//! Checks that no write gives a namespace a right without a grant, be it a permission of a token or a private route, and
//! that no token is left which nobody should have. It follows the documentation of `tokenGrants` and `networkGrants`.

use std::collections::BTreeSet;

use harness::checker::history::{History, UNDER_WAY, before, named_ids};
use harness::checker::object::{is_going, is_paused, is_ready, items, key, ready, text};
use harness::checker::problems::Problems;
use harness::world::{World, credentials};
use ipnet::IpNet;
use jiff::{SignedDuration, Timestamp};
use sandbox::cloudflare::{Change, ChangeKind, OUT_OF_BAND, ObjectKind};
use serde_json::Value;

use super::tenants;

/// What a permission applies to, such as `zone example.com`, and its name.
type Right = (String, String);

fn rights(facts: &History, token: &Value) -> BTreeSet<Right> {
    let place = |resource: &str| match resource.rsplit_once('.').unwrap_or_default() {
        ("com.cloudflare.api.account.zone", id) => {
            format!("zone {}", facts.domains.get(id).map_or(id, String::as_str))
        }
        ("com.cloudflare.edge.r2.bucket", id) => {
            format!("bucket {}", id.rsplit('_').next().unwrap_or_default())
        }
        ("com.cloudflare.api.account", id) if id != "*" => "account".to_owned(),
        _ => resource.to_owned(),
    };
    let mut rights = BTreeSet::new();
    for policy in items(token, "/policies") {
        for (resource, within) in policy["resources"].as_object().into_iter().flatten() {
            let is_all_zones =
                place(resource) == "account" && within["com.cloudflare.api.account.zone.*"] == "*";
            let place = if is_all_zones { "zones".to_owned() } else { place(resource) };
            let groups = items(policy, "/permission_groups").iter();
            rights.extend(groups.map(|group| (place.clone(), text(group, "/name").to_owned())));
        }
    }
    rights
}

fn in_api_words(permission: &Value) -> String {
    permission.as_str().unwrap_or_default().replace(':', "").replace(" Edit", " Write")
}

fn allows(grant: &Value, (place, permission): &Right) -> bool {
    let has = |list| items(grant, list).iter().any(|it| in_api_words(it) == *permission);
    let names = |list| items(grant, list).iter().filter_map(Value::as_str);
    match place.split_once(' ') {
        Some(("zone", zone)) => {
            has("/allZonesPermissions") || has("/permissions") && names("/zones").any(|it| it == zone)
        }
        None if place == "zones" => has("/allZonesPermissions"),
        Some(("bucket", bucket)) => {
            names("/buckets")
                .any(|it| it.strip_suffix('*').map_or(it == bucket, |start| bucket.starts_with(start)))
                && permission.starts_with("Workers R2 Storage Bucket Item")
                && (permission.ends_with("Read") || grant["bucketAccess"] != "ReadOnly")
        }
        _ => place == "account" && has("/accountPermissions") && !permission.contains("API Tokens"),
    }
}

/// The accounts that a namespace may use at that time.
fn accounts<'f>(facts: &'f History, namespace: &'f str, at: Timestamp) -> impl Iterator<Item = &'f Value> {
    let all = facts.of_kind("CloudflareAccount").filter_map(move |life| life.at(at));
    all.filter(move |account| tenants::is_allowed(facts, account, namespace, at))
}

/// The namespace and name of the resource for which kflare made a token.
fn maker(token: &Value) -> Option<(&str, &str)> {
    text(token, "/name").strip_prefix("kflare ")?.split(' ').next()?.split_once('/')
}

fn is_token_granted(facts: &History, token: &Value, at: Timestamp) -> bool {
    let Some((namespace, _)) = maker(token) else { return false };
    let left = text(token, "/expires_on")
        .parse()
        .map_or(SignedDuration::MAX, |end: Timestamp| end.duration_since(at));
    let applies = |grant: &&Value| {
        let most = text(grant, "/maxDuration").parse::<SignedDuration>().ok();
        tenants::includes(facts, &grant["namespaces"], namespace, at)
            && most.is_none_or(|most| left <= most + SignedDuration::from_secs(UNDER_WAY))
    };
    accounts(facts, namespace, at).any(|account| {
        let grants = Vec::from_iter(items(account, "/spec/tokenGrants").iter().filter(applies));
        rights(facts, token).iter().all(|right| grants.iter().any(|grant| allows(grant, right)))
    })
}

/// How specific a range is, if it contains the address.
fn specificity(range: &str, address: &str) -> Option<usize> {
    match range.parse::<IpNet>() {
        Ok(range) => range.contains(&address.parse::<IpNet>().ok()?).then(|| range.prefix_len().into()),
        Err(_) => format!(".{address}").ends_with(&format!(".{range}")).then_some(range.len()),
    }
}

fn address(route: &Value) -> &str {
    route["network"].as_str().unwrap_or_else(|| text(route, "/hostname")).trim_start_matches("*.")
}

fn is_route_granted(facts: &History, route: &Value, at: Timestamp) -> bool {
    let made = |id: &Value| facts.changes.iter().find(|it| *id == it.id).and_then(|it| it.after.as_ref());
    let virtual_network = made(&route["virtual_network_id"]).map(|it| &it["name"]).unwrap_or(&Value::Null);
    let is_granted = |namespace: &str, account: &Value| {
        let all = items(account, "/spec/networkGrants");
        let mut ranked = Vec::new();
        for grant in all.iter().filter(|grant| grant["virtualNetwork"] == *virtual_network) {
            let ranges = items(grant, "/networks").iter().chain(items(grant, "/hostnames"));
            let has_namespace = tenants::includes(facts, &grant["namespaces"], namespace, at);
            ranked.extend(
                ranges.filter_map(|it| Some((specificity(it.as_str()?, address(route))?, has_namespace))),
            );
        }
        all.is_empty() && account["spec"]["allowedNamespaces"].is_null()
            || ranked.iter().max().is_some_and(|it| it.1)
    };
    facts.claims(text(route, "/tunnel_id")).iter().any(|tunnel| {
        let namespace = text(tunnel.life.last(), "/metadata/namespace");
        accounts(facts, namespace, at).any(|account| is_granted(namespace, account))
    })
}

/// The writes that gave a right without a grant, and those that touched a token which kflare did not make.
pub(super) fn ungranted(world: &World) -> Vec<String> {
    let products = ["api-token", "tunnel-route", "hostname-route"].map(ObjectKind::Product);
    let is_checked = |change: &Change| change.who != OUT_OF_BAND && products.contains(&change.object);
    let changes = Vec::from_iter(world.cloudflare.history().into_iter().filter(is_checked));
    if changes.is_empty() {
        return Vec::new();
    }
    let clusters = Vec::from_iter(world.clusters().chain(&world.forgotten).map(History::of));
    let is_wrong = |change: &&Change| {
        let is_token = change.object == products[0];
        let is_granted = if is_token { is_token_granted } else { is_route_granted };
        let was_granted = |facts: &History, object: &Value| {
            let moments = facts.moments(before(change.at, UNDER_WAY), change.at);
            moments.into_iter().any(|at| is_granted(facts, object, at))
        };
        is_token
            && change.kind != ChangeKind::Create
            && clusters.iter().all(|facts| facts.is_foreign(&change.id))
            || change
                .after
                .as_ref()
                .is_some_and(|after| !clusters.iter().any(|facts| was_granted(facts, after)))
    };
    let shown = |it: &Change| format!("a right without a grant at {}: {}", it.at, super::products::json(it));
    changes.iter().filter(is_wrong).map(shown).collect()
}

/// Once all is quiet and every overlap is over: the tokens that have lost their grant or that no Secret holds, and the
/// resources that are stuck on something temporary.
pub(in crate::simulation) fn unsettled(world: &World) -> Problems {
    let (facts, resources) = (History::of(world), world.kubernetes.list("APIToken"));
    let secrets = world.kubernetes.list("Secret");
    let stored =
        Vec::from_iter(secrets.iter().filter_map(|it| credentials::api_token(&world.cloudflare, it)));
    let mut problems = Problems::default();
    for token in world.cloudflare.objects_of("api-token").iter().filter(|it| !facts.is_foreign(&it.id)) {
        let owner = resources.iter().find(|it| maker(&token.json) == Some((&key(it).0, &key(it).1)));
        // A resource that cannot go on keeps what its Pods may still have.
        let is_needed = owner.is_some_and(|it| {
            is_paused(it)
                || !is_ready(it) && facts.claims(&token.id).len() == 1
                || stored.contains(&token.json)
        });
        let problem = format!("a token is left: {}", token.json);
        if owner.is_none() || !is_token_granted(&facts, &token.json, world.clock.now()) {
            problems.safety.push(problem);
        } else if !is_needed {
            // Its resource can still revoke it, and the check after the last deletion shows whether it does.
            problems.other.push(problem);
        }
    }
    let is_stuck = |it: &&Value| ["APIError", "InternalError", "TerminalError"].contains(&ready(it).1);
    let all = Vec::from_iter(world.resources().into_iter().map(|(_, it)| it).filter(|it| !is_going(it)));
    let stuck = all.iter().filter(is_stuck).map(|it| format!("{:?} stays {:?}", key(it), ready(it)));
    problems.other.extend(stuck);
    problems
}

/// Why an APIToken must not be Ready.
pub(super) fn token_mismatch(world: &World, resource: &Value) -> Option<String> {
    let ((namespace, name), spec) = (key(resource), &resource["spec"]);
    let get = |kind, name: &str| world.kubernetes.get(kind, Some(&namespace), name).unwrap_or_default();
    let secret = get("Secret", spec["credentialsSecretRef"]["name"].as_str().unwrap_or(&name));
    let Some(token) =
        credentials::api_token(&world.cloudflare, &secret).filter(|it| it["status"] == "active")
    else {
        return Some("its Secret has no working token".to_owned());
    };
    let named = |kind, reference: &Value| text(&get(kind, text(reference, "/name")), "/spec/name").to_owned();
    let mut wanted = BTreeSet::new();
    wanted
        .extend(items(spec, "/accountPermissions").iter().map(|it| ("account".to_owned(), in_api_words(it))));
    wanted
        .extend(items(spec, "/allZonesPermissions").iter().map(|it| ("zones".to_owned(), in_api_words(it))));
    for zone in items(spec, "/zones") {
        let domain = zone["name"].as_str().map_or_else(|| named("Zone", &zone["zoneRef"]), str::to_owned);
        wanted.extend(
            items(zone, "/permissions").iter().map(|it| (format!("zone {domain}"), in_api_words(it))),
        );
    }
    for bucket in items(spec, "/buckets") {
        let access = if bucket["access"] == "ReadWrite" { "Write" } else { "Read" };
        let permission = format!("Workers R2 Storage Bucket Item {access}");
        wanted.insert((format!("bucket {}", named("R2Bucket", &bucket["bucketRef"])), permission));
    }
    let has = rights(&History::of(world), &token);
    let options = [
        (&secret["data"]["AWS_ENDPOINT_URL"], "buckets"),
        (&token["expires_on"], "duration"),
        (&token["condition"]["request_ip"]["in"], "allowedIPs"),
    ];
    let differing = options.iter().find(|(value, field)| value.is_null() != spec[field].is_null());
    let differing = differing.map(|(_, field)| format!("its token does not follow spec.{field}"));
    differing.or_else(|| (has != wanted).then(|| format!("its token has {has:?}, not {wanted:?}")))
}

/// Why a private route or a virtual network must not be Ready.
pub(super) fn route_mismatch(world: &World, resource: &Value) -> Option<String> {
    let (spec, objects) = (&resource["spec"], world.cloudflare.objects());
    let ids = named_ids(text(resource, "/kind"), resource);
    let Some(live) = objects.iter().find(|it| ids.contains(&it.id.as_str())) else {
        return Some(format!("{ids:?} does not exist"));
    };
    let references = [
        ("tunnelRef", "Tunnel", "/tunnel_id"),
        ("virtualNetworkRef", "VirtualNetwork", "/virtual_network_id"),
    ];
    let follows =
        references.iter().filter(|(field, ..)| !spec[field].is_null()).all(|(field, kind, member)| {
            let target = world.kubernetes.get(kind, Some(&key(resource).0), text(&spec[field], "/name"));
            target.is_some_and(|target| named_ids(kind, &target).contains(&text(&live.json, member)))
        });
    let has_key = live.key == spec["name"].as_str().unwrap_or_else(|| address(spec));
    (!follows || !has_key).then(|| format!("it is {} in Cloudflare", live.json))
}
