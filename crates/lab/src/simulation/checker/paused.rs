//! Checks that kflare makes no Cloudflare writes for a resource that is paused, or whose namespace may not use the
//! account.

use harness::checker::claimants::{TRANSFORMS, settings_holders, transform_holders};
use harness::checker::excuses::Excuse;
use harness::checker::history::{History, UNDER_WAY, Versions, before, named_ids};
use harness::checker::object::{is_paused, items, text};
use jiff::Timestamp;
use sandbox::cloudflare::{Change, ChangeKind, OUT_OF_BAND, ObjectKind};
use serde_json::Value;

use super::oracle::SettingsModel;
use super::{products, rules, tenants};

/// Writes for resources that were all paused, or all kept out, for longer than anything is under way.
pub(super) fn forbidden_writes(facts: &History) -> Vec<String> {
    let mut broken = Vec::new();
    let by_us = facts.changes.iter().filter(|change| change.who != OUT_OF_BAND);
    let by_us = by_us.filter(|change| {
        !matches!(change.object, ObjectKind::Product(_)) || !products::is_cascade(facts, change)
    });
    for change in by_us.filter(|change| !super::traffic::is_of_ingresses(change)) {
        let moments = facts.moments(before(change.at, UNDER_WAY), change.at);
        let lives = responsible_resources(facts, change);
        let all = |is_so: &dyn Fn(&Value, Timestamp) -> bool| {
            let throughout = |life: &&Versions| {
                moments.iter().all(|at| life.at(*at).is_some_and(|object| is_so(object, *at)))
            };
            !lives.is_empty() && lives.iter().all(throughout)
        };
        let complaint = if all(&|object, _| is_paused(object)) {
            "paused"
        } else if all(&|object, at| !may_write(facts, object, at, change))
            && !Excuse::EmptiedList.covers(empties_own_list(facts, change))
        {
            "kept out"
        } else {
            continue;
        };
        let names: Vec<String> = lives.iter().map(|life| life.name()).collect();
        broken.push(format!(
            "{:?} of {} at {}: {complaint} are {}",
            change.kind,
            change.id,
            change.at,
            names.join(", ")
        ));
    }
    broken
}

/// Whether a change only withdraws all redirects, as a list's resource asks. Like a deletion, that needs no permission.
fn empties_own_list(facts: &History, change: &Change) -> bool {
    let asks = |life: &&Versions| {
        life.kind == "BulkRedirectList"
            && life.at(change.at).is_some_and(|it| items(it, "/spec/items").is_empty())
    };
    // A list's history shows no items, and their count only later.
    let states = change.before.as_ref().zip(change.after.as_ref());
    states.is_some_and(|(old, new)| old["num_items"] != 0 && old["description"] == new["description"])
        && responsible_resources(facts, change).iter().all(asks)
}

/// The resources that a change at Cloudflare can have been made for.
fn responsible_resources<'f>(facts: &'f History, change: &Change) -> Vec<&'f Versions> {
    // What a deletion was carried out for may be gone by then: a request may take effect late.
    let exists = |life: &&Versions| {
        life.between(before(change.at, UNDER_WAY), change.at).any(|version| !version.is_last)
    };
    if rules::covers(change.object) {
        // An entry point is created or deleted together with a write to a rule, which is checked.
        let is_transform = change.object == TRANSFORMS;
        let lives =
            if is_transform { transform_holders(facts, change) } else { rules::owners(facts, change) };
        return lives.into_iter().filter(exists).collect();
    }
    if let Some(model) = SettingsModel::of_object(change.object) {
        return settings_holders(facts, model.kind, change).into_iter().filter(exists).collect();
    }
    let model = products::model_of(change);
    let claims =
        model.map_or_else(|| facts.claims(&change.id), |model| products::claims(facts, model, change));
    let in_time = claims.iter().filter(|claim| claim.first.at <= change.at);
    let claiming: Vec<&Versions> = in_time.map(|claim| claim.life).filter(exists).collect();
    if !claiming.is_empty() {
        return claiming;
    }
    if let Some(model) = model {
        return products::wanting(facts, model, change).into_iter().filter(exists).collect();
    }
    if change.object == ObjectKind::Zone {
        let zone = change.after.as_ref().or(change.before.as_ref()).unwrap_or(&Value::Null);
        let is_it = |life: &&Versions| text(life.last(), "/spec/name") == text(zone, "/name");
        return facts.of_kind("Zone").filter(is_it).filter(exists).collect();
    }
    let wanting = facts.place(change).map(|place| facts.wanting(&place, change.at));
    wanting.unwrap_or_default().into_iter().filter(exists).collect()
}

/// Returns true if the resource's namespace may use the account. Deleting an object whose ID is in the resource's
/// status is allowed from any namespace.
fn may_write(facts: &History, object: &Value, at: Timestamp, change: &Change) -> bool {
    let namespace = text(object, "/metadata/namespace");
    let kind = text(object, "/kind");
    // A domain is switched off through its bucket's account.
    let bucket = facts.named("R2Bucket", namespace, text(object, "/spec/bucketRef/name"), at);
    let is_switched_off = [&change.before, &change.after].map(|it| it.as_ref()?["enabled"].as_bool())
        == [Some(true), Some(false)];
    let zone = bucket.filter(|_| is_switched_off).or_else(|| facts.account_holder(object, at));
    let account =
        |zone: &Value| facts.named("CloudflareAccount", "", text(zone, "/spec/accountRef/name"), at);
    // Who is gone forbids nothing.
    let Some(account) = zone.and_then(account) else { return true };
    let cleans_up =
        change.kind == ChangeKind::Delete && named_ids(kind, object).contains(&change.id.as_str());
    // The Ingress controller writes the default tunnel's rules with its own token, whichever Tunnel also names it.
    let is_of_ingresses = kind == "Tunnel" && change.object == ObjectKind::TunnelConfiguration;
    cleans_up || is_of_ingresses || tenants::is_allowed(facts, account, namespace, at)
}
