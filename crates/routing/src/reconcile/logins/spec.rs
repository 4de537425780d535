//! Turns the items of a login annotation into the spec of its application.

use kinds::json::{items, text};
use kinds::names::LOGIN;
use kinds::names::routing::{APPLICATION_KIND, POLICY_KIND};
use kinds::{Key, Resource};
use model::resources::account_kind;
use model::{Lookup, namespace_lists, unresolved};
use serde_json::{Value, json};

use crate::reconcile::UnitContext;
use crate::source::login::mistake;
use crate::types::login::{Admitted, LoginRequest};

/// The fields of an application that its annotation decides.
pub(super) struct Spec {
    pub(super) fields: Value,
    /// What is wrong with the annotation, including the policies that cannot be used.
    pub(super) mistakes: Vec<String>,
    /// Whether all of those are policies that do not exist, and so may be about to be applied.
    pub(super) awaits_policies: bool,
}

/// The policy that an entry of `spec.policies` refers to.
fn reference(entry: &Value, namespace: &str) -> Option<Key> {
    let reference = entry.get("policyRef")?;
    Some(Key::new(reference["namespace"].as_str().unwrap_or(namespace), text(reference, "name")))
}

/// The policies that an application refers to.
fn references(application: &Resource) -> impl Iterator<Item = Key> {
    let entries = items(&application.spec, "policies").iter();
    entries.filter_map(|entry| reference(entry, &application.metadata.namespace))
}

/// Builds the spec. `account` is the ID of the application's Cloudflare account, if that is known.
pub(super) fn of(request: &LoginRequest, account: Option<&str>, cx: &UnitContext<'_>) -> Spec {
    let (LoginRequest { application, admitted, .. }, mut mistakes) = (request, request.mistakes.clone());
    let existing = if admitted.policies.is_empty() && mistakes.is_empty() {
        Lookup::Missing
    } else {
        cx.resources.get(APPLICATION_KIND, application)
    };
    let current = Vec::from_iter(existing.found().into_iter().flat_map(references));
    let (mut denying, mut admitting, mut missing_count) = (Vec::new(), Vec::new(), 0);
    let mut gone = Vec::new();
    for key in &admitted.policies {
        let policy = cx.resources.get(POLICY_KIND, key);
        let denies = policy.found().is_some_and(|policy| policy.spec["decision"] == "deny");
        let used = match policy.found() {
            Some(policy) if policy.spec["decision"] == "bypass" => Err(BYPASSES.to_owned()),
            Some(policy) if current.contains(key) => in_place_of(policy, existing.found(), cx),
            // A deleted policy keeps its object for as long as a login uses it.
            Some(policy) if !policy.is_deleting() || cx.resources.external_id(POLICY_KIND, key).is_some() => {
                ensure_usable(policy, &application.namespace, account, cx)
                    .and_then(|()| in_place_of(policy, existing.found(), cx))
            }
            // The plan was not given the cluster, which may have it.
            None if cx.index.settings().is_partial => Ok(key.clone()),
            // Cloudflare still has the policy, and it may keep somebody out.
            None if current.contains(key) => {
                missing_count += 1;
                gone.push(key);
                Err(format!(
                    "names {POLICY_KIND} {key}, which no longer exists, but stays in the login; create it again, or remove the item"
                ))
            }
            _ => {
                // A name with a dot is more likely a mail domain.
                missing_count += usize::from(!key.name.contains('.'));
                Err(missing(key))
            }
        };
        match used {
            Ok(key) if denies => denying.push(key),
            Ok(key) => admitting.push(key),
            Err(problem) if key.namespace == application.namespace => {
                mistakes.push(mistake(&key.name, &problem))
            }
            Err(problem) => mistakes.push(mistake(&key.to_string(), &problem)),
        }
    }
    // The mistake may be a slip in the name of a policy that keeps people out.
    for key in current.iter().filter(|key| !mistakes.is_empty() && !admitted.policies.contains(*key)) {
        if cx.resources.get(POLICY_KIND, key).found().is_some_and(|policy| policy.spec["decision"] == "deny")
        {
            denying.push(key.clone());
        }
    }
    let policies = entries(admitted, [denying, admitting], &gone, existing.found());
    let awaits_policies = missing_count == mistakes.len();
    Spec { fields: json!({ "domain": application.name, "policies": policies }), mistakes, awaits_policies }
}

/// Returns `spec.policies`. The first policy that matches decides, so those that deny come first. `gone` has the policies
/// of the `existing` application whose resources are missing.
fn entries(
    admitted: &Admitted,
    [mut denying, mut admitting]: [Vec<Key>; 2],
    gone: &[&Key],
    existing: Option<&Resource>,
) -> Value {
    // Only its place tells whether a missing policy may deny. Those that may stay in their order, behind the others that do.
    let current = existing.map_or(&[][..], |application| items(&application.spec, "policies"));
    let current = Vec::from_iter(current.iter().map(|entry| reference(entry, &admitted.namespace)));
    let is_admitting = |key: &Option<Key>| key.as_ref().is_some_and(|key| admitting.contains(key));
    let denials = current.iter().position(Option::is_none).or_else(|| current.iter().position(is_admitting));
    let (before, after) = current.split_at(denials.unwrap_or(current.len()));
    let undecided = before.iter().flatten().filter(|key| gone.contains(key));
    admitting.extend(after.iter().flatten().filter(|key| gone.contains(key)).cloned());
    for list in [&mut denying, &mut admitting] {
        list.sort();
        list.dedup();
    }
    let addresses = admitted.addresses.iter().map(|address| json!({ "email": { "email": address } }));
    let domains = admitted.domains.iter().map(|domain| json!({ "emailDomain": { "domain": domain } }));
    let include = Vec::from_iter(addresses.chain(domains));
    let own =
        (!include.is_empty()).then(|| json!({ "name": LOGIN, "decision": "allow", "include": include }));
    let refer = |key: &Key| json!({ "policyRef": { "name": key.name, "namespace": key.namespace } });
    denying.iter().chain(undecided).map(refer).chain(own).chain(admitting.iter().map(refer)).collect()
}

/// Returns the policy that the application refers to for a listed one. A reference without an ID would hold up each edit that
/// admits somebody.
fn in_place_of(
    policy: &Resource,
    application: Option<&Resource>,
    cx: &UnitContext<'_>,
) -> Result<Key, String> {
    let key = policy.key();
    if policy.ready() != Some("False") || cx.resources.external_id(POLICY_KIND, &key).is_some() {
        return Ok(key);
    }
    let is_used =
        |former: &Resource| application.into_iter().flat_map(references).any(|used| used == former.key());
    match (former_name(policy, cx), application) {
        // The deleted policy hands its object over once nothing refers to it.
        (Some(former), _) if former.is_deleting() => Ok(key),
        (Some(former), _) if is_used(&former) => Ok(former.key()),
        (_, Some(_)) if policy.spec["decision"] == "deny" => Ok(key),
        (_, Some(application)) if unresolved::has_last_id(application, POLICY_KIND, &key) => Ok(key),
        _ => Err("is a policy that is not Ready; see its Ready condition".to_owned()),
    }
}

/// Returns the policy that still has the object of a renamed one.
fn former_name(renamed: &Resource, cx: &UnitContext<'_>) -> Option<Resource> {
    let neighbours = cx.resources.all(POLICY_KIND).into_iter().filter(|other| {
        other.key.namespace == renamed.metadata.namespace
            && cx.resources.external_id(POLICY_KIND, &other.key).is_some()
    });
    let mut neighbours =
        neighbours.filter_map(|other| cx.resources.get(POLICY_KIND, &other.key).found().cloned());
    neighbours.find(|other| ["name", "decision"].iter().all(|field| other.spec[field] == renamed.spec[field]))
}

const BYPASSES: &str = "is a policy with the decision bypass, which skips the login; remove it, and give a public path a route \
                        that says that it is public";

fn missing(policy: &Key) -> String {
    let hint = if policy.name.contains('.') { ", and write a mail domain with a leading @" } else { "" };
    format!(
        "names {POLICY_KIND} {policy}, which does not exist; create it, or write namespace/name if it is elsewhere{hint}"
    )
}

/// Fails if the application's own reconcile would refuse a new reference to the policy.
fn ensure_usable(
    policy: &Resource,
    namespace: &str,
    account: Option<&str>,
    cx: &UnitContext<'_>,
) -> Result<(), String> {
    let labels =
        cx.index.topology().namespaces.get(namespace).cloned().map_or(Lookup::Missing, Lookup::Found);
    let (grants, is_tenant) =
        (&policy.spec["allowedNamespaces"], cx.index.settings().config.trusted.is_tenant(namespace));
    let is_open = || {
        let own = cx.resources.get(account_kind(), &Key::new("", text(&policy.spec["accountRef"], "name")));
        own.found().is_none_or(|own| {
            namespace_lists::lists(own, namespace, &labels)
                && (grants.is_null() || namespace_lists::has_tenants(own))
        })
    };
    let is_granted = policy.metadata.namespace == namespace
        || namespace_lists::includes(grants, namespace, &labels) == Ok(true)
        || !is_tenant && is_open();
    if !is_granted {
        return Err(format!(
            "is a policy that does not allow namespace {namespace:?}; ask its administrator to add it to spec.allowedNamespaces"
        ));
    }
    match (cx.resources.account_id(POLICY_KIND, &policy.key()), account) {
        (Ok(own), Some(account)) if own != account => {
            Err("is a policy of another Cloudflare account than the tunnel's; name one of that account"
                .to_owned())
        }
        _ => Ok(()),
    }
}
