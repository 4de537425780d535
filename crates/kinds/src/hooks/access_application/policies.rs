//! The policies of an application: links to reusable ones, and its own, which Cloudflare stores within it.
//!
//! A spec gives an own policy whole, and it is then found by its name. Older specs give only its ID, and leave its rules alone.

use serde_json::{Value, json};

use crate::generated::access_policy::KIND as POLICY;
use crate::hooks::access_narrowing::{self, Effect};
use crate::hooks::access_policy::{self, DURATION};
use crate::hooks::access_rules::{self, LISTS};
use crate::hooks::{derived, rule};
use crate::json::{as_items, items, text};
use crate::names;
use crate::table::{FieldUpdate, Parents, SpecError, invalid};

/// The entry of `status.appliedFields` that allows removing own policies, also once the spec has none left.
const OWN: &str = "policies.own";

fn is_own(policy: &Value) -> bool {
    policy.get("decision").is_some() && policy["reusable"] != true
}

fn id(policy: &Value) -> &Value {
    policy.get("id").unwrap_or(policy)
}

fn in_order(object: &Value) -> Vec<&Value> {
    let mut all = Vec::from_iter(items(object, "policies"));
    all.sort_by_key(|it| it["precedence"].as_i64());
    all
}

/// Whether a spec or a request has a policy only by its ID.
fn is_linked(policy: &Value, wanted: &Value) -> bool {
    items(wanted, "policies").iter().any(|it| !is_own(it) && id(it) == id(policy))
}

pub(super) fn applied(spec: &Value) -> Option<&'static str> {
    items(spec, "policies").iter().any(is_own).then_some(OWN)
}

/// Completes the converted entries of a spec.
pub(super) fn body(entries: &[Value]) -> Result<Value, SpecError> {
    let complete = |(at, entry): (usize, &Value)| {
        let place = format!("policies[{at}]");
        let mut policy = if is_own(entry) && entry.get("id").is_none() {
            access_rules::completed(entry.clone(), &format!("{place}."))?;
            access_policy::with_duration(entry.clone())
        } else if entry.as_object().is_some_and(|it| it.len() > 1) {
            return Err(invalid(
                &place,
                "names a reusable policy, whose settings cannot be changed here; remove them",
            ));
        } else if entry["id"] != "" && entries.iter().take(at).any(|it| it == entry) {
            return Err(invalid(&place, "repeats an earlier policy; remove it"));
        } else {
            json!({ "id": entry["id"] })
        };
        policy["precedence"] = json!(at + 1);
        Ok(policy)
    };
    entries.iter().enumerate().map(complete).collect()
}

/// Returns the ID of each reusable policy, and the normalized form of each other.
pub(super) fn canonical(wire: &Value) -> Value {
    in_order(wire)
        .into_iter()
        .map(|it| if is_own(it) { access_policy::canonical(it) } else { id(it).clone() })
        .collect()
}

/// Like [`canonical`], but with every duration, and with only the ID of a policy that the request gives so.
pub(super) fn compared(object: &Value, body: &Value) -> Value {
    let normalized = |it: &Value| match is_own(it) && !is_linked(it, body) {
        true => access_rules::canonical(&POLICY, it),
        false => id(it).clone(),
    };
    in_order(object).into_iter().map(normalized).collect()
}

/// Pairs each own policy of an object that is not linked with the position of its namesake in a spec or a request.
fn matched<'w>(wanted: &Value, wire: &'w Value) -> Vec<(&'w Value, Option<usize>)> {
    let mut free = Vec::from_iter(items(wanted, "policies").iter().enumerate().filter(|(_, it)| is_own(it)));
    let own = in_order(wire).into_iter().filter(|it| is_own(it) && !is_linked(it, wanted));
    let pair = |policy: &'w Value| {
        let namesake = free.iter().position(|(_, it)| text(it, "name").trim() == text(policy, "name").trim());
        (policy, namesake.map(|at| free.remove(at).0))
    };
    own.map(pair).collect()
}

/// Gives the own policies of a request their IDs, and the settings that have no field.
pub(super) fn preserve(body: &mut Value, wire: &Value) {
    for (policy, at) in matched(body, wire) {
        if let Some(entry) = at.and_then(|at| body["policies"].get_mut(at)) {
            let precedence = entry["precedence"].take();
            // Only an existing policy has anything to clear.
            LISTS.into_iter().for_each(|list| entry[list] = json!(items(entry, list)));
            derived::preserve(&POLICY, entry, policy);
            (entry["id"], entry["precedence"]) = (policy["id"].clone(), precedence);
        }
    }
}

/// Returns the policies of a request that applies only those changes of `wanted` that let nobody in. `denying` has the IDs of
/// the reusable policies that are known to deny.
pub(super) fn narrowed(wire: &Value, wanted: &Value, denying: &[&str]) -> Value {
    let (entries, own) = (items(wanted, "policies"), matched(wanted, wire));
    // Each entry has its position in `wanted`, if it is there.
    let mut kept = Vec::new();
    for policy in in_order(wire) {
        let admits = matches!(text(policy, "decision"), "allow" | "non_identity" | "bypass");
        let (entry, at) = match own.iter().find(|(other, _)| id(other) == id(policy)) {
            Some((_, at)) => match at.and_then(|at| entries.get(at)) {
                Some(entry) => (access_narrowing::narrowed(policy, entry, Effect::of_policy(policy)), *at),
                None => (access_narrowing::unchanged(policy), None),
            },
            None => (json!({ "id": id(policy) }), entries.iter().position(|entry| id(entry) == id(policy))),
        };
        if at.is_some() || !admits {
            kept.push((entry, at));
        }
    }
    for (at, entry) in entries.iter().enumerate() {
        let denies = entry["decision"] == "deny" || denying.contains(&text(entry, "id"));
        if denies && kept.iter().all(|(_, other)| *other != Some(at)) {
            let next = kept.iter().position(|(_, other)| *other > Some(at)).unwrap_or(kept.len());
            kept.insert(next, (entry.clone(), Some(at)));
        }
    }
    for (at, (entry, _)) in kept.iter_mut().enumerate() {
        entry["precedence"] = json!(at + 1);
    }
    kept.into_iter().map(|(entry, _)| entry).collect()
}

/// Returns the own policies of an object that a spec does not have.
pub(super) fn unlisted<'w>(spec: &Value, wire: &'w Value) -> impl Iterator<Item = &'w Value> + use<'w> {
    matched(spec, wire).into_iter().filter_map(|(policy, at)| at.is_none().then_some(policy))
}

/// Those of them that no manifest brings back. The policy of a route's login annotation is kflare's.
pub(super) fn unmanaged<'w>(spec: &Value, wire: &'w Value) -> impl Iterator<Item = &'w Value> + use<'w> {
    unlisted(spec, wire).filter(|policy| policy["name"] != names::LOGIN)
}

pub(super) fn blocks(&FieldUpdate { resource, wire, is_adoption, .. }: &FieldUpdate<'_>) -> Option<String> {
    let spec = &resource.spec;
    let has_own = applied(spec).is_some() || resource.applied_fields().contains(OWN);
    let manages_own = !is_adoption && (has_own || names::is_login(resource));
    if let Some(policy) = unmanaged(spec, wire).next().filter(|_| !manages_own) {
        return Some(format!(
            "the policy {} exists only within this application, and an update would destroy it; copy it from \
             `kflare export` or add {{id: {}}} to spec.policies to keep it, or delete it in the dashboard",
            policy["name"],
            text(policy, "id")
        ));
    }
    // A renamed policy is a new one, which gets none of the settings that have no field.
    let kept = matched(spec, wire).iter().filter(|(_, at)| at.is_some()).count();
    let adds_one = items(spec, "policies").iter().filter(|it| is_own(it)).count() > kept;
    if let Some(policy) = unlisted(spec, wire).find(|it| adds_one && it["mfa_config"].is_object()) {
        return Some(format!(
            "the policy {} has MFA settings, which a policy with another name would lack; rename or delete it in the dashboard first",
            policy["name"]
        ));
    }
    let dropped = |(policy, at): (&Value, Option<usize>)| {
        let (at, stored) = (at?, settings(policy));
        let mut set =
            POLICY.fields.iter().filter(|it| stored.pointer(it.wire).is_some_and(|value| value != ""));
        Some(format!("policies[{at}].{}", set.find(|it| spec["policies"][at].get(it.name).is_none())?.name))
    };
    let field = matched(spec, wire).into_iter().find_map(dropped);
    let field = field.or_else(|| spec["policies"].is_null().then(|| "policies".to_owned()));
    field.filter(|_| is_adoption).map(|field| access_rules::omitted(&field))
}

/// Returns what an own policy sets.
fn settings(policy: &Value) -> Value {
    let mut settings = access_rules::canonical(&POLICY, policy);
    let unset = [json!(null), json!(false), json!([])];
    settings.as_object_mut().into_iter().for_each(|it| it.retain(|_, value| !unset.contains(value)));
    settings
}

pub(super) fn widens(stored: &Value, wanted: &Value) -> bool {
    let differs = |(stored, wanted): (&Value, &Value)| match is_own(stored) && is_own(wanted) {
        true => POLICY.fields.iter().any(|field| {
            let [has, wants] = [stored, wanted].map(|it| it.pointer(field.wire).unwrap_or(&Value::Null));
            has != wants && access_rules::widens(field.name, has, wants, wanted)
        }),
        false => stored != wanted,
    };
    let [stored, wanted] = [stored, wanted].map(as_items);
    stored.len() != wanted.len() || stored.iter().zip(wanted).any(differs)
}

/// Returns the spec of each policy that a spec has whole or by reference, with its path. Any other is null.
fn specs<'s>(spec: &'s Value, parents: &Parents<'s>) -> Vec<(String, &'s Value)> {
    let of = |(at, entry): (usize, &'s Value)| {
        let policy = parents.get(format!("policies[{at}].policyRef").as_str()).map(|it| &it.spec);
        (format!("policies[{at}]."), policy.or(is_own(entry).then_some(entry)).unwrap_or(&Value::Null))
    };
    items(spec, "policies").iter().enumerate().map(of).collect()
}

/// Access denies every request that no policy admits. A policy that is given by its ID may admit anyone.
pub(super) fn remark(spec: &Value, wire: &Value, parents: &Parents<'_>) -> Option<String> {
    let specs = specs(spec, parents);
    if specs.iter().all(|(_, policy)| policy["decision"] == "deny") {
        return Some(
            "no policy admits anyone, so every request is denied; add an AccessPolicy with the decision allow to \
             spec.policies"
                .to_owned(),
        );
    }
    let outlasts = |(policy, (_, given)): &(&Value, &(String, &Value))| {
        policy["decision"] == "allow"
            && !text(policy, DURATION).is_empty()
            && text(given, "sessionDuration").is_empty()
            && access_rules::lasts_longer(&policy[DURATION], &spec["sessionDuration"])
    };
    if let Some((policy, _)) = in_order(wire).into_iter().zip(&specs).find(outlasts) {
        return Some(format!(
            "a login through the policy {} lasts {}, whatever spec.sessionDuration says; set that policy's \
             sessionDuration to \"\" to follow the application",
            policy["name"],
            text(policy, DURATION)
        ));
    }
    let mut own = specs.iter().zip(items(spec, "policies")).filter(|(_, entry)| is_own(entry));
    own.find_map(|((prefix, _), entry)| access_policy::remark(entry, prefix, parents))
}

/// Whether an own policy has a rule that no spec can express, so that an export gives only its ID.
#[must_use]
pub fn is_opaque(policy: &Value) -> bool {
    let canonical = access_rules::canonical(&POLICY, policy);
    let survives = |list: &str| {
        let convert = |form| rule::to_wire(form, &rule::to_spec(form, &canonical[list], &Value::Null));
        let again = json!({ list: POLICY.field(list).map(|field| convert(field.form)) });
        access_rules::canonical(&POLICY, &again)[list] == canonical[list]
    };
    is_own(policy) && !LISTS.into_iter().all(survives)
}

/// Returns the entries for an export, still in Cloudflare's words.
pub(super) fn exported(wire: &Value) -> Value {
    let entry =
        |it: &Value| if is_own(it) && !is_opaque(it) { settings(it) } else { json!({ "id": id(it) }) };
    in_order(wire).into_iter().map(entry).collect()
}
