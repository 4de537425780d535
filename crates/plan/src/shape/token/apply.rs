//! Chooses the next step for a resource that is not being deleted: store a new token, revoke old ones, make one, or update it.

use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;
use std::time::Duration;

use cf_api::request::Method;
use ipnet::IpNet;
use jiff::{SignedDuration, Timestamp};
use kinds::json::{as_items, as_text, items, put, text};
use kinds::{Reason, names};
use serde_json::{Value, json};

use super::name;
use super::observe::{self, find, tokens};
use super::revoke::{self, is_usable, time};
use super::rights::{self, Right, Scope};
use super::secret::{self, Receipt, Stored, overlap};
use crate::limits;
use crate::model::request::request;
use crate::model::{
    Adoption, ApplyTask, CreateIntent, FieldDiff, Hold, Intent, Member, Observed, OneTimeSecret, Proof, Step,
    Write, at_seconds, ensure_update_applied, is_placeholder_id, policy, remove, unusable_id,
};
use crate::ownership::fingerprint::digest;
use crate::ownership::{clear_create_intent, issued_secret, only_copy, prepare, read_only};
use crate::shape::renewal::duration;

/// The field under which plans and logs show that a token replaces another.
pub(super) const REPLACED: &str = "previousToken";
const ALLOWED_IPS: &str = "/condition/request_ip/in";

/// What the spec asks of a token, besides its name and expiry.
struct Wanted {
    policies: Value,
    addresses: Vec<String>,
    endpoint: Option<String>,
}

fn invalid(message: String) -> Hold {
    Hold::new(Reason::InvalidSpec, message)
}

pub(super) fn requested(member: &Member) -> u64 {
    member.object.spec["rotation"]["request"].as_u64().unwrap_or_default()
}

fn lifetime(member: &Member) -> Option<SignedDuration> {
    duration(member.object.spec_str("/duration")?)
}

/// Returns when a token that was made at this time expires, in the whole seconds that Cloudflare stores.
fn expiry(member: &Member, issued: Timestamp) -> Option<Timestamp> {
    let ends = [lifetime(member).map(|it| issued + it), time(&member.object.spec["expiresOn"])];
    at_seconds(ends.into_iter().flatten().min()?).parse().ok()
}

/// Returns when the token must be replaced, if a new one would live longer.
fn renewal(member: &Member, receipt: &Receipt) -> Option<Timestamp> {
    let lifetime = lifetime(member)?;
    let end = receipt.issued + lifetime;
    time(&member.object.spec["expiresOn"])
        .is_none_or(|last| end < last)
        .then(|| end - lifetime / limits::RENEWAL_SHARE)
}

fn ensure_valid(member: &Member, now: Timestamp) -> Result<(), Hold> {
    let object = &member.object;
    revoke::ensure_not_retained(member)?;
    if policy::forbids_writes(object.annotation(names::MANAGEMENT_POLICY)) {
        let message = format!("a token cannot be observed; remove annotation {}", names::MANAGEMENT_POLICY);
        return Err(Hold::new(Reason::InvalidManagementPolicy, message));
    }
    if policy::adoption(object)? == Adoption::Adopt {
        let message = "a token is never adopted; remove the adoption annotations to get a new one";
        return Err(Hold::new(Reason::InvalidAdoptionPolicy, message));
    }
    if lifetime(member).is_some_and(|it| it.unsigned_abs() < limits::RENEWED_LIFETIME_MIN) {
        return Err(invalid("spec.duration: is too short to renew; set it to 10m or more".to_owned()));
    }
    if object.spec.get("expiresOn").is_some_and(|end| time(end).is_none_or(|end| end <= now)) {
        return Err(invalid("spec.expiresOn: has passed, so there is no token; set a later time".to_owned()));
    }
    rights::ensure_granted(member, expiry(member, now), now)
}

fn network(text: &str) -> Option<String> {
    let network = text.parse::<IpNet>().ok().or_else(|| text.parse::<IpAddr>().ok().map(IpNet::from))?;
    Some(network.trunc().to_string())
}

fn group_id<'m>(member: &'m Member, field: &str, right: &Right) -> Result<&'m Value, Hold> {
    let asked = right.permission.as_deref().unwrap_or_default();
    let groups = observe::groups(member)
        .iter()
        .filter(|it| as_items(&it[2]).iter().any(|it| it == right.scope.name()));
    let mut matching =
        groups.clone().filter(|it| rights::normalized(as_text(&it[1])) == rights::normalized(asked));
    matching.next().map(|group| &group[0]).ok_or_else(|| {
        let near = kinds::spelling::nearest(asked, groups.map(|it| as_text(&it[1])));
        let fix = near.map_or("use the API's name of a permission group".to_owned(), |it| {
            format!("did you mean {it:?}?")
        });
        invalid(format!("spec.{field}: Cloudflare has no permission {right}; {fix}"))
    })
}

fn zone_id<'m>(member: &'m Member, field: &str, domain: &str) -> Result<&'m str, Hold> {
    let listed =
        observe::zones(member).iter().find(|zone| zone["name"] == domain).map(|zone| text(zone, "id"));
    // In a plan, the zone may be yet to be created.
    let planned = || {
        let place = format!("{field}.zoneRef");
        let zone = member.references.get(place.as_str())?.found()?;
        let reference = member.kind.references.iter().find(|it| it.field.ends_with("zoneRef"))?;
        kinds::kind(reference.kind)?.shown_id(zone).filter(|id| is_placeholder_id(id))
    };
    listed.or_else(planned).ok_or_else(|| {
        let message = format!(
            "spec.{field}: the account's token sees no zone {domain}; correct the name, or give that token Zone: Read on it"
        );
        Hold::new(Reason::ZoneNotFound, message)
    })
}

fn wanted(member: &Member, account: &str) -> Result<Wanted, Hold> {
    let spec = &member.object.spec;
    let buckets =
        (0..items(spec, "buckets").len()).filter_map(|at| rights::referenced(member, "buckets", at));
    let mut jurisdictions =
        BTreeSet::from_iter(buckets.map(|it| it.spec_str("/jurisdiction").unwrap_or("default")));
    let jurisdiction = jurisdictions.pop_first();
    if !jurisdictions.is_empty() {
        let message = "spec.buckets: the jurisdictions differ, and each has its own endpoint; use one APIToken for each";
        return Err(invalid(message.to_owned()));
    }
    let mut groups: BTreeMap<String, BTreeSet<&str>> = BTreeMap::new();
    for (field, right) in rights::asked(member) {
        let target = right.target.as_deref().unwrap_or_default();
        let id = match right.scope {
            Scope::Zone => zone_id(member, &field, target)?.to_owned(),
            Scope::Bucket => format!("{account}_{}_{target}", jurisdiction.unwrap_or_default()),
            Scope::Account | Scope::Other => account.to_owned(),
        };
        let group = as_text(group_id(member, &field, &right)?);
        groups.entry(format!("{}.{id}", right.scope.name())).or_default().insert(group);
    }
    let policy = |(resource, groups): (String, BTreeSet<&str>)| {
        let groups = Vec::from_iter(groups.iter().map(|id| json!({ "id": id })));
        json!({ "effect": "allow", "resources": { resource: "*" }, "permission_groups": groups })
    };
    let address = |it: &Value| {
        network(as_text(it))
            .ok_or_else(|| invalid(format!("spec.allowedIPs: {it} is no address or network; correct it")))
    };
    let addresses: BTreeSet<String> =
        items(spec, "allowedIPs").iter().map(address).collect::<Result<_, _>>()?;
    let endpoint = jurisdiction.map(|it| match it {
        "default" => format!("https://{account}.r2.cloudflarestorage.com"),
        _ => format!("https://{account}.{it}.r2.cloudflarestorage.com"),
    });
    Ok(Wanted {
        policies: groups.into_iter().map(policy).collect(),
        addresses: Vec::from_iter(addresses),
        endpoint,
    })
}

pub(super) fn step(task: &ApplyTask<'_>) -> Result<Step, Hold> {
    let ApplyTask { snapshot, id, member, context, now, .. } = *task;
    ensure_valid(member, now)?;
    if observe::need(member).is_some() {
        return Ok(Step::Reading);
    }
    observe::ensure_complete(snapshot, member)?;
    observe::ensure_names_are_known(member)?;
    let wanted = wanted(member, context.account)?;
    if policy::is_observed(member) {
        let newest = tokens(member).iter().max_by_key(|token| time(&token["issued_on"]));
        let token = newest.ok_or_else(|| read_only::not_found(member, &member.object.key().to_string()))?;
        return update(task, &wanted, token, text(token, "name"), time(&token["expires_on"]));
    }
    secret::ensure_read(member)?;
    let own =
        |id: &str| find(member, id).filter(|it| name::serial(member, it).is_some() && is_usable(it, now));
    if let Some(new) = snapshot.memory.unstored.get(id).filter(|new| own(&new.id).is_some()) {
        return Ok(
            secret::store(member, &receipt(member, new, wanted, now), &new.value)?.unwrap_or(Step::Done)
        );
    }
    let stored = secret::stored(member);
    let current = stored.as_ref().and_then(|stored| Some((stored, own(&stored.receipt.id)?)));
    if let Some(step) = revoke::step(snapshot, member, current.map(|(it, _)| it.receipt.id.as_str()), now) {
        return Ok(step);
    }
    let replaced = match current {
        Some((it, _)) if requested(member) > it.receipt.request => Some("current"),
        Some((it, _)) if renewal(member, &it.receipt).is_some_and(|due| due <= now) => Some("expiring"),
        Some((stored, token)) => return maintain(task, &wanted, stored, token),
        None => (stored.is_some() || member.recorded_id().is_some()).then_some("former"),
    };
    create(task, &wanted, replaced)
}

/// Returns the working token that clients have, according to the Secret or else the status.
fn in_use(member: &Member, now: Timestamp) -> Option<String> {
    let ids = secret::stored(member)
        .map(|it| it.receipt.id)
        .into_iter()
        .chain(member.recorded_id().map(str::to_owned));
    ids.into_iter().find(|id| find(member, id).is_some_and(|token| is_usable(token, now)))
}

fn receipt(member: &Member, new: &OneTimeSecret, wanted: Wanted, now: Timestamp) -> Receipt {
    // The token may have waited for its Secret, and its expiry tells when it was made.
    let expires = find(member, &new.id).and_then(|token| time(&token["expires_on"]));
    let made = expires.filter(|it| Some(*it) != time(&member.object.spec["expiresOn"])).zip(lifetime(member));
    Receipt {
        id: new.id.clone(),
        check: secret::check(&new.value),
        issued: made.map_or(now, |(expires, lifetime)| now.min(expires - lifetime)),
        request: new.request.unwrap_or_default(),
        endpoint: wanted.endpoint,
        previous: in_use(member, now).map(|id| (id, now)),
    }
}

fn create(task: &ApplyTask<'_>, wanted: &Wanted, replaced: Option<&str>) -> Result<Step, Hold> {
    let ApplyTask { member, context, now, .. } = *task;
    if member.progress.create.done {
        return Err(Hold::new(Reason::APIError, "the new token is not usable; check the operator's clock"));
    }
    if let Some(check) = only_copy::check(member)? {
        return Ok(check);
    }
    if !member.progress.create.has_begun() {
        let intent = CreateIntent::for_create(member.object.key().to_string(), digest(&wanted.policies), now);
        return Ok(prepare(member, vec![(names::CREATING, intent.to_string().into())], None));
    }
    let serial =
        tokens(member).iter().filter_map(|token| name::serial(member, token)).max().unwrap_or_default();
    let name = name::of(member, serial.saturating_add(1));
    let (body, mut why) = request_for(member, wanted, &Value::Null, &name, expiry(member, now));
    why.retain(|diff| diff.field != "name");
    why.extend(replaced.map(|state| {
        let overlaps =
            in_use(member, now).is_some() && duration(overlap(member)).is_some_and(|it| !it.is_zero());
        let to = if overlaps { format!("works for another {}", overlap(member)) } else { "ends".to_owned() };
        FieldDiff { field: REPLACED, from: state.into(), to: to.into() }
    }));
    let call = request(Method::Post, member.kind.routes.collection, context, "");
    let call = call.ok_or_else(|| unusable_id(context.parent))?.body(body);
    let shown = json!({ "name": member.kind.title(&json!({ "name": name })) });
    Ok(Step::call(context, Write::Create(shown), call, why, Proof::NotNeeded))
}

/// Brings a token that stays, and its Secret, in line with the spec.
fn maintain(task: &ApplyTask<'_>, wanted: &Wanted, stored: &Stored<'_>, token: &Value) -> Result<Step, Hold> {
    let ApplyTask { member, now, .. } = *task;
    let name = name::of(member, name::serial(member, token).unwrap_or_default());
    // A forged time must not extend the token beyond its grant.
    let step = update(task, wanted, token, &name, expiry(member, stored.receipt.issued.min(now)))?;
    let Some(key) = issued_secret::wanted(member).filter(|_| step == Step::Done) else { return Ok(step) };
    let receipt = Receipt { endpoint: wanted.endpoint.clone(), ..stored.receipt.clone() };
    let written = match (&key, &receipt) == (&stored.key, &stored.receipt) {
        true => issued_secret::former(member, &key)?,
        false => secret::store(member, &receipt, stored.value)?,
    };
    let is_answered = member.progress.create.done && member.progress.create.intent == Intent::First;
    let is_over = |it: CreateIntent| {
        is_answered || matches!(member.found, Observed::Seen(_, began) if it.is_over(began))
    };
    Ok(match written {
        Some(step) => step,
        None if CreateIntent::of(&member.object).is_some_and(is_over) => clear_create_intent(member),
        None if !member.object.has_finalizer() => prepare(member, Vec::new(), None),
        None => Step::Done,
    })
}

fn update(
    task: &ApplyTask<'_>,
    wanted: &Wanted,
    token: &Value,
    name: &str,
    end: Option<Timestamp>,
) -> Result<Step, Hold> {
    let ApplyTask { member, context, .. } = *task;
    let (mut body, why) = request_for(member, wanted, token, name, end);
    if why.is_empty() {
        return Ok(Step::Done);
    }
    ensure_update_applied(member, &why)?;
    body["status"] = "active".into();
    let id = text(token, "id");
    let call = request(Method::Put, member.kind.routes.item, context, id).ok_or_else(|| unusable_id(id))?;
    let (write, proof) = (Write::Update(id.to_owned(), body.clone()), Proof::TokenName(id.to_owned()));
    Ok(Step::call(context, write, call.body(body), why, proof))
}

/// Builds the body that makes `token` as wanted, and names the differences. Restrictions without a field are kept.
fn request_for(
    member: &Member,
    wanted: &Wanted,
    token: &Value,
    name: &str,
    expiry: Option<Timestamp>,
) -> (Value, Vec<FieldDiff>) {
    let mut body = json!({ "name": name, "policies": wanted.policies });
    for pointer in ["/not_before", "/condition/request_ip/not_in"] {
        token
            .pointer(pointer)
            .filter(|it| !it.is_null())
            .into_iter()
            .for_each(|it| put(&mut body, pointer, it.clone()));
    }
    put(&mut body, ALLOWED_IPS, json!(wanted.addresses));
    if wanted.addresses.is_empty() {
        remove(&mut body, ALLOWED_IPS);
    }
    expiry.into_iter().for_each(|it| body["expires_on"] = it.to_string().into());
    let pairs = |token: &Value| {
        BTreeSet::from_iter(
            rights::allowed(token).map(|(on, inner, group)| json!([on, inner, group["id"]]).to_string()),
        )
    };
    let shown = |rights: BTreeSet<Right>| Value::from_iter(rights.iter().map(ToString::to_string));
    let has =
        token.pointer(ALLOWED_IPS).map_or(&[][..], as_items).iter().filter_map(|it| network(as_text(it)));
    let mut why = vec![
        ("name", token["name"].clone(), name.into()),
        ("allowedIPs", json!(BTreeSet::from_iter(has)), json!(wanted.addresses)),
        ("expiresOn", json!(time(&token["expires_on"])), json!(expiry)),
    ];
    why.retain(|(_, from, to)| from != to);
    if pairs(token) != pairs(&body) {
        let asked = rights::asked(member).into_iter().map(|(_, right)| right).collect();
        why.insert(0, ("rights", shown(rights::held(token, observe::zones(member))), shown(asked)));
    }
    let diff =
        |(field, from, to)| FieldDiff { field, from: if token.is_null() { Value::Null } else { from }, to };
    (body, why.into_iter().map(diff).collect())
}

/// Returns the delay until a renewal or a revocation may be due, which must not depend on drift checks.
pub(super) fn next_check(member: &Member, now: Timestamp) -> Option<Duration> {
    let receipt = secret::stored(member)?.receipt;
    let overlap =
        receipt.overlap(member).filter(|(id, _)| find(member, id).is_some()).map(|(_, until)| until);
    let awaits_cluster = member.registry.is_some() && !revoke::foreign(member).is_empty();
    let poll = awaits_cluster.then(|| now + limits::POLL_INTERVAL_MAX);
    let times = [renewal(member, &receipt), overlap, time(&member.object.spec["expiresOn"]), poll];
    let next = times.into_iter().flatten().filter(|it| now < *it).min()?;
    Some((next.duration_since(now).unsigned_abs() + Duration::from_secs(1)).min(limits::RENEWAL_RECHECK_MAX))
}
