//! Resolves the inputs of a resource's Cloudflare requests: the API token, the account and parent IDs, and the desired
//! body and key.
//!
//! Uses only data that is already in the snapshot. A missing prerequisite, such as a Zone that is not Ready, is
//! returned as a [`Hold`].

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::Arc;

use jiff::Timestamp;
use kinds::json::as_text;
use kinds::table::{Parents, Reference, Routes, SpecError};
use kinds::{Key, Kind, Reason, Resource, names};

use crate::access::{self, allowed};
use crate::act::CredId;
use crate::claims::holder;
use crate::create_intent::CreateIntent;
use crate::desired::{Desired, render_key};
use crate::finding::{Remark, has_remark};
use crate::hold::Hold;
use crate::host_owners::HostZone;
use crate::member::{SYNCED_HASH, has_managed};
use crate::parents::{account, account_id, cannot_read};
use crate::resources::zone_kind;
use crate::snapshot::Snapshot;
use crate::{
    Credential, Lookup, Member, applied_list, followed, grants, hosts, inputs, limits, namesakes, policy,
    rollback, secret_content, secret_input, tunnel_names,
};

/// The values that every Cloudflare request for a member needs.
#[derive(Clone, Debug)]
pub struct Context<'m> {
    /// The API token to use.
    pub cred: &'m CredId,
    /// The Cloudflare account ID.
    pub account: &'m str,
    /// The parent's Cloudflare ID. Empty for a kind that has no parent.
    pub parent: &'m str,
    /// The referenced resources, which are passed to the kind's hooks.
    pub parents: Parents<'m>,
    /// The headers that every request for the member needs.
    pub headers: Vec<(&'static str, &'m str)>,
    /// The kind's routes and the ID of the zone, if the member has chosen one as its scope.
    pub zone: Option<(&'static Routes, &'m str)>,
    /// Why each reference that [keeps its last ID](Reference::keeps_last_id) is missing from `parents`, by its path.
    pub unresolved: BTreeMap<Cow<'static, str>, Hold>,
}

impl<'m> Context<'m> {
    fn new(member: &'m Member, cred: &'m CredId, account: &'m Resource, parents: Parents<'m>) -> Self {
        let (account, parent) = (account_id(account).unwrap_or_default(), parent_id(member.kind, &parents));
        let inherited = member.named_parent().into_iter().flat_map(|(kind, parent)| kind.headers(parent));
        let headers = member.kind.headers(&member.object).chain(inherited).collect();
        let routes = &member.kind.routes;
        let zone = routes.zone.and_then(|zone| {
            let reference = member.kind.references.iter().find(|it| it.field == zone.reference)?;
            Some((routes, external_id(reference, member.related.references.get(zone.reference)?.found()?)?))
        });
        Self { cred, account, parent, parents, headers, zone, unresolved: BTreeMap::new() }
    }
}

/// Indicates whether a member's Cloudflare object can be deleted.
#[derive(Debug)]
pub enum Teardown<'m> {
    /// All prerequisites are met.
    Able(Context<'m>),
    /// The Cloudflare object is left unchanged, because no token can be used for it. Usually the parent resource, which
    /// leads to the token, no longer exists.
    ParentGone,
    /// The deletion must wait.
    Held(Hold),
}

/// Resolves the context for a create or update, or returns the reason why the member must wait.
pub fn for_apply(member: &Member) -> Result<Context<'_>, Hold> {
    access::ensure_watched(member)?;
    rollback::ensure_intact(member)?;
    if !hosts::is_withdrawing(member) {
        access::ensure_granted(member)?;
    }
    let has_object = member.object.status[SYNCED_HASH].is_string()
        && member.recorded_id().is_some()
        && !policy::is_observed(member);
    let mut unresolved = BTreeMap::new();
    let mut tolerate = |reference: &Reference, place: &Cow<'static, str>, hold: Hold| {
        if !(reference.keeps_last_id && has_object) {
            return Err(hold);
        }
        unresolved.entry(place.clone()).or_insert(hold);
        Ok(())
    };
    for (reference, place, hold) in grants::refusals(member) {
        match place {
            Some(place) => tolerate(reference, &place.into(), hold)?,
            None => return Err(hold),
        }
    }
    grants::ensure_no_cycle(member)?;
    let mut parents = Parents::new();
    let given = given(member);
    for (reference, place, key) in &given {
        match resolve(member, reference, place, key) {
            Ok((place, resource)) => drop(parents.insert(place, resource)),
            Err(hold) => tolerate(reference, place, hold)?,
        }
    }
    let account = account(member)?;
    for (reference, place, _) in given.iter().filter(|(reference, ..)| reference.same_account) {
        if parents.contains_key(&**place) {
            leads_to(member, reference, place, account).or_else(|hold| tolerate(reference, place, hold))?;
        }
    }
    parents.retain(|place, _| !unresolved.contains_key(*place));
    applied_list::ensure_admitted(member)?;
    allowed(member, account)?;
    access::ensure_secrets_allowed(member, account)?;
    namesakes::ensure_not_foreign(member, account)?;
    Ok(Context { unresolved, ..Context::new(member, usable(&member.token.credential)?, account, parents) })
}

/// Returns the target of a reference with its path, or the reason why it cannot be used yet.
fn resolve<'m>(
    member: &'m Member,
    reference: &Reference,
    place: &str,
    key: &Key,
) -> Result<(&'m str, &'m Resource), Hold> {
    let (place, resource) = named(member, reference, place, key)?;
    let serves = resource.ready() == Some("True")
        || waits_for_dependents(reference, resource)
        || lacks_only_its_secret(reference, resource)
        || is_tolerated(reference, resource)
        || (member.kind.hooks.tenancy.withdraws)(&member.object.spec)
            && has_managed(member.kind, &member.object)
        || policy::is_observed(member) && resource.has_reason(Reason::DriftDetected);
    if !serves || external_id(reference, resource).is_none() {
        let state = if resource.is_deleting() {
            "is being deleted"
        } else {
            "is not Ready: see its Ready condition for the cause"
        };
        let message = format!("{} {} {state}", reference.kind, resource.key());
        let may_clear = resource.condition_of(names::AWAITING_PRUNE).is_some();
        return Err(Hold { may_clear, ..Hold::new(reference.not_ready, message) });
    }
    ensure_not_taken(member, reference, resource)?;
    Ok((place, resource))
}

/// Whether a referenced resource is being deleted but still has its object. The deletion waits for the resources that refer
/// to it, so they must not wait for it in turn.
fn waits_for_dependents(reference: &Reference, resource: &Resource) -> bool {
    let has_object =
        |kind: &Kind| kind.identity.spec.is_some() || resource.status_str(kind.identity.status).is_some();
    resource.is_deleting()
        && resource.has_finalizer()
        && !resource.has_reason(Reason::AlreadyExists)
        && kinds::kind(reference.kind).is_some_and(has_object)
}

/// Whether a referenced object is in place, although its credential has a problem. That must not hold up a revocation of access.
fn lacks_only_its_secret(reference: &Reference, resource: &Resource) -> bool {
    let Some(kind) = kinds::kind(reference.kind).filter(|_| !resource.is_deleting()) else { return false };
    let inputs = kind.inputs.iter().filter(|input| input.wire.is_some());
    let mut reasons = inputs.flat_map(kinds::table::Input::reasons).chain(
        kind.once().and(kind.issued).into_iter().flat_map(|row| {
            [row.conflict, Reason::TokenDisabled, Reason::Standby, Reason::SecretNamespaceNotAllowed]
        }),
    );
    has_managed(kind, resource) && reasons.any(|reason| resource.has_reason(reason))
}

fn is_tolerated(reference: &Reference, resource: &Resource) -> bool {
    (reference.tolerates.iter().any(|reason| resource.has_reason(*reason))
        || has_remark(resource, Remark::NotApplied) && !resource.is_deleting())
        && kinds::kind(reference.kind).is_some_and(|kind| has_managed(kind, resource))
}

/// Fails if another namespace manages the object of a referenced resource. One that observed the object earlier stays
/// Ready until its next check, or for as long as it is paused.
fn ensure_not_taken(member: &Member, reference: &Reference, resource: &Resource) -> Result<(), Hold> {
    let manager =
        external_id(reference, resource).and_then(|id| holder(member.related.bound_claims.get(id)?));
    let Some(manager) = manager.filter(|it| it.key.namespace != resource.metadata.namespace) else {
        return Ok(());
    };
    let message = format!(
        "{manager} manages the object of {} {}; remove the reference to it from the spec",
        reference.kind,
        resource.key()
    );
    Err(Hold::new(reference.not_ready, message))
}

/// Resolves the context for a deletion. The parent does not have to be Ready, because it may itself be waiting for this
/// deletion.
#[must_use]
pub fn for_deletion(member: &Member) -> Teardown<'_> {
    if let Err(hold) = rollback::ensure_parents_are_intact(member) {
        return Teardown::Held(hold);
    }
    match access::ensure_parent_grants(member, &member.object.spec) {
        Err(hold) if hold.reason == Reason::ZoneReferenceNotAllowed => return Teardown::ParentGone,
        Err(hold) => return Teardown::Held(hold),
        Ok(()) => {}
    }
    let mut parents = Parents::new();
    for reference in member.kind.references.iter().filter(|reference| reference.parent) {
        match member.related.references.get(reference.field) {
            Some(Lookup::Found(resource)) => {
                if external_id(reference, resource).is_none() {
                    // A parent that never had a Cloudflare object has no children there. A parent that lost its
                    // object's ID will find it again, unless the parent is being deleted.
                    let made = member.kind.external_id(&member.object).is_some()
                        || CreateIntent::of(&member.object).is_some();
                    if made && !resource.is_deleting() {
                        let message =
                            format!("{} {} has no Cloudflare ID yet", reference.kind, resource.key());
                        return Teardown::Held(Hold::new(reference.not_ready, message));
                    }
                    return Teardown::ParentGone;
                }
                parents.insert(reference.field, resource);
            }
            Some(Lookup::Missing) => return Teardown::ParentGone,
            other => return Teardown::Held(unread(reference, other)),
        }
    }
    let account = match &member.related.account {
        Lookup::Found(account) => account,
        Lookup::Missing => return Teardown::ParentGone,
        other => return Teardown::Held(cannot_read("the CloudflareAccount", Some(other))),
    };
    // The name of a token proves whose it is.
    if member.recorded_id().is_none() && !member.kind.traits().is_credential {
        match allowed(member, account) {
            // Outside the allowed namespaces, a label or annotation alone does not prove ownership.
            Err(hold) if hold.reason == Reason::AccountNotAllowed => return Teardown::ParentGone,
            Err(hold) => return Teardown::Held(hold),
            Ok(()) => {}
        }
    }
    match access::ensure_secrets_allowed(member, account).and_then(|()| usable(&member.token.credential)) {
        Ok(cred) => Teardown::Able(Context::new(member, cred, account, parents)),
        Err(hold) => Teardown::Held(hold),
    }
}

/// Flags the members whose object, parent or token is so new that it may not have propagated within Cloudflare yet.
pub fn flag_recent_members(snapshot: &mut Snapshot, now: Timestamp) {
    let spread = limits::PROPAGATION_DELAY;
    for member in snapshot.members.values_mut() {
        member.is_young = member.newest.is_some_and(|newest| newest <= now && now < newest + spread);
    }
}

/// Returns the member's desired state, or a hold if no valid request can be built from the spec.
pub fn desired<'m>(member: &'m Member, context: &Context<'_>) -> Result<&'m Desired, Hold> {
    let derive = || {
        let (kind, spec) = (member.kind, &*tunnel_names::resolve(member, followed::spec(member)?));
        let origin = spec
            .get(followed::CONTENT_FROM)
            .map(|from| format!("; the content comes from {from}"))
            .unwrap_or_default();
        let invalid = |mut invalid: SpecError| {
            // The message may quote any part of the value.
            if secret_content::applies(member) && invalid.field.starts_with(followed::CONTENT) {
                invalid.problem =
                    format!("is not valid for type {}; correct the value", as_text(&spec["type"]));
            }
            Hold::new(Reason::InvalidSpec, format!("{invalid}{origin}"))
        };
        let mut desired = Desired::of(kind, spec, &context.parents).map_err(invalid)?;
        if secret_content::applies(member) {
            desired.key = render_key(&secret_content::hide_in_key(member, desired.key_parts.clone()));
            desired.has_assumed_content =
                secret_content::secret(member).is_some_and(|data| data.assumed.is_some());
        }
        if kind.traits().has_opaque_content && !member.is_in_teardown() {
            let built = (kind.upload_hooks().upload)(
                spec,
                &context.parents,
                &inputs::resolve(member, kind.inputs.iter())?,
            );
            desired.upload = Some(Box::new(built.map_err(invalid)?));
        }
        secret_input::values(member)?;
        Ok(desired)
    };
    member.desired.get_or_init(derive).as_ref().map_err(Hold::clone)
}

/// Returns each reference that the spec sets, with its path and its target. A required one is included even if unset.
fn given(member: &Member) -> Vec<(&'static Reference, Cow<'static, str>, Key)> {
    let mut given = Vec::new();
    for reference in member.kind.references {
        let before = given.len();
        given.extend(reference.targets(&member.object).map(|(place, key)| (reference, place, key)));
        if given.len() == before && !reference.optional {
            given.push((reference, reference.field.into(), Key::default()));
        }
    }
    given
}

/// Checks that the referenced resource is in the same Cloudflare account, possibly through another CloudflareAccount.
fn leads_to(member: &Member, reference: &Reference, place: &str, account: &Resource) -> Result<(), Hold> {
    match member.related.accounts.get(place) {
        Some(Lookup::Found(other)) if account_id(other) == account_id(account) => Ok(()),
        Some(Lookup::Found(other)) => Err(Hold::new(
            Reason::AccountMismatch,
            format!(
                "spec.{place} references a {} in CloudflareAccount {}, but this resource belongs to {}: \
                 reference one in the same account",
                reference.kind,
                other.key(),
                account.key()
            ),
        )),
        Some(Lookup::Missing) => Err(Hold::new(
            reference.not_ready,
            format!("the {} referenced by spec.{place} has no CloudflareAccount", reference.kind),
        )),
        other => Err(unread(reference, other)),
    }
}

fn named<'m>(
    member: &'m Member,
    reference: &Reference,
    place: &str,
    key: &Key,
) -> Result<(&'m str, &'m Resource), Hold> {
    match member.related.references.get_key_value(place) {
        Some((place, Lookup::Found(resource))) => Ok((place, resource)),
        Some((_, Lookup::Missing)) => {
            let correct = if reference.immutable {
                format!("correct spec.{place}, which takes deleting this resource and applying it again")
            } else {
                format!("correct spec.{place}")
            };
            let advice = match member.related.meant.get(place) {
                Some(name) => format!("did you mean {name}? If so, {correct}"),
                None if let Some(zone) = zone_elsewhere(member, reference, key) => {
                    use_zone(member, reference, place, key, zone)
                }
                None if reference.kind == names::routing::TUNNEL_KIND => format!(
                    "create it, or {correct}; the default tunnel needs a Tunnel too, with its name in spec.name \
                     and the annotation {}: adopt",
                    names::ADOPTION_POLICY
                ),
                None => format!("create it, or {correct}"),
            };
            Err(Hold::new(reference.not_found, format!("{} {key} does not exist: {advice}", reference.kind)))
        }
        other => Err(unread(reference, other.map(|(_, lookup)| lookup))),
    }
}

fn zone_elsewhere<'m>(member: &'m Member, reference: &Reference, missing: &Key) -> Option<&'m HostZone> {
    if reference.kind != zone_kind() {
        return None;
    }
    hosts::meant_elsewhere(member, &missing.name)
}

/// Says how to use the domain of a Zone in another namespace.
fn use_zone(member: &Member, reference: &Reference, place: &str, missing: &Key, zone: &HostZone) -> String {
    let (kind, key) = (member.kind.name, zone.resource.key());
    let (name, namespace) = (&key.name, &key.namespace);
    let effect = if member.external_id().is_none() { ", which has no object in Cloudflare," } else { "" };
    if reference.grants.is_some() {
        let named = format!("spec.{place}: {{name: {name}, namespace: {namespace}}}");
        let how = if reference.immutable {
            format!("delete this resource{effect} and apply it again with {named}")
        } else {
            format!("set {named}")
        };
        return format!("did you mean Zone {key}? If so, {how}");
    }
    let problem = format!("this {kind} cannot use Zone {key}, which is in another namespace");
    let moving = format!(
        "delete this resource{effect} and apply it again in namespace {namespace} with spec.{place}: {{name: {name}}}"
    );
    // A namespace that only has a grant for some hosts may not adopt the zone.
    if access::is_insider(member, zone.account_resource.as_ref()) != Ok(true) {
        return format!("{problem}; {moving}, or ask that namespace's administrator to");
    }
    format!(
        "{problem}; create a Zone named {} in namespace {} with the same accountRef, spec.name: {} and the annotation {}: \
         adopt, or {moving}",
        missing.name,
        missing.namespace,
        zone.suffix.trim_start_matches('.'),
        names::ADOPTION_POLICY
    )
}

fn unread(reference: &Reference, lookup: Option<&Lookup<Arc<Resource>>>) -> Hold {
    cannot_read(&format!("the {} referenced by spec.{}", reference.kind, reference.field), lookup)
}

fn external_id<'r>(reference: &Reference, resource: &'r Resource) -> Option<&'r str> {
    kinds::kind(reference.kind)?.shown_id(resource)
}

fn parent_id<'m>(kind: &Kind, parents: &Parents<'m>) -> &'m str {
    let of = |reference: &'static Reference| external_id(reference, parents.get(reference.field)?);
    kind.parent().and_then(of).unwrap_or_default()
}

/// Returns the token's ID, or a hold that explains how to provide a usable token.
pub fn usable(credential: &Credential) -> Result<&CredId, Hold> {
    let at = |key: &Key| format!("Secret {key}");
    match credential {
        Credential::Usable(cred) => Ok(cred),
        Credential::SecretMissing(key) => {
            let message = format!(
                "{} with the API token does not exist: create it, or correct tokenSecretRef of the CloudflareAccount",
                at(key)
            );
            Err(Hold::new(Reason::SecretNotFound, message))
        }
        Credential::KeyMissing(key, entry) => Err(Hold::new(
            Reason::TokenKeyMissing,
            format!(
                "{} has no key {entry:?}, or its value is empty: store the API token there, or correct \
                 tokenSecretRef of the CloudflareAccount",
                at(key)
            ),
        )),
        Credential::Malformed(key, why) => Err(Hold::new(
            Reason::InvalidToken,
            format!("{} does not contain a valid API token: {why}", at(key)),
        )),
        Credential::Unread => Err(Hold::new(Reason::APIError, "the token Secret is not loaded yet")),
        Credential::Unknown(why) => {
            Err(Hold::new(Reason::APIError, format!("cannot read the token Secret: {why}")))
        }
    }
}
