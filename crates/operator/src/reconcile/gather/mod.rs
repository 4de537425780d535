//! Builds the snapshot that a reconcile plans from: the resources being reconciled, and their references, accounts,
//! namespaces, dependents, API tokens and claims on Cloudflare objects.
//!
//! Data that cannot be read is recorded as unknown rather than missing, so a failed read never causes a deletion or a
//! duplicate create.

mod access;
mod crd;
mod deletion;
mod inputs;
mod name_claims;
mod route_hosts;
mod view;

use std::collections::{BTreeMap, BTreeSet};

use cf_api::token::Secret;
use futures::StreamExt;
use jiff::Timestamp;
use k8s_openapi::api::core::v1;
use kinds::table::IdFormat;
use kinds::{Key, Kind, Resource, names};
use kube::{Api, Client};
use model::{
    Claim, CreateIntent, CredId, Credential, DeletionState, Lookup, Member, MemberId, Observed, Phase,
    ReadResponse, SecretMetadata, Snapshot, Teardown, UnitKey, context, policy, private_network,
};
use resources::ownership::{issued_secret, protection};
use serde_json::Value;
use tokio::time::Instant;

pub use self::access::{Access, AccessSource, access, place};
pub use self::crd::crd;
pub use self::deletion::{kept_objects, users};
pub use self::inputs::{inputs, read_input};
pub use self::route_hosts::route_hosts;
use self::view::{CacheView, has_foreign_parent};
use crate::cache::{Cache, object};
use crate::credentials::{Credentials, SecretRead, Tokens, kept as kept_as};
use crate::limits::{CHAIN_MAX, MAX_CONCURRENT_SECRET_READS};
use crate::queue::{Due, Slice, triggers};
use crate::state::State;

/// Returns the initial snapshot for a unit, without members.
#[must_use]
pub fn begin(
    state: &mut State,
    slice: &Slice,
    deletion_default: policy::Deletion,
    now: Timestamp,
) -> Snapshot {
    Snapshot {
        unit: slice.unit.clone(),
        members: BTreeMap::new(),
        claims: BTreeMap::new(),
        listing: Observed::Unread,
        phase: Phase::default(),
        complete: slice.complete,
        rival: state.rival(&slice.unit),
        refused: BTreeSet::new(),
        quota_room: None,
        publishers: Vec::new(),
        deletions: DeletionState { began: now, ..DeletionState::default() },
        unanswered: unanswered(&state.cache, &slice.unit),
        memory: state.memory(&slice.unit, now),
        deletion_default,
    }
}

/// Forgets what a pass has read for its own members.
pub fn next_pass(snapshot: &mut Snapshot, now: Timestamp) {
    snapshot.claims.clear();
    snapshot.refused.clear();
    snapshot.listing = Observed::Unread;
    snapshot.deletions = DeletionState { began: now, ..DeletionState::default() };
}

/// Returns the latest creating annotation for each object key. Only this unit's resources count, and none that shares
/// another namespace's Zone, so an annotation cannot block another tenant.
fn unanswered(cache: &Cache, unit: &UnitKey) -> BTreeMap<String, (MemberId, CreateIntent)> {
    let UnitKey::Children { kind, .. } = unit else { return BTreeMap::new() };
    let is_of_unit = |member: &MemberId| {
        member.kind == *kind
            && triggers::unit_of(cache, member) == *unit
            && !has_foreign_parent(cache, member)
    };
    let mut marks: Vec<_> = cache.unanswered().filter(|(member, _)| is_of_unit(member)).collect();
    marks.sort_by_key(|(_, mark)| mark.until);
    marks.into_iter().map(|(member, mark)| (mark.key.clone(), (member.clone(), mark.clone()))).collect()
}

/// Replaces the snapshot's members with the cached copies of the due members. Members that do not exist or cannot be
/// read are left out. The unreadable ones are returned with the error, so that they are not treated as deleted.
pub fn from_caches<'d>(
    cache: &Cache,
    snapshot: &mut Snapshot,
    due: impl IntoIterator<Item = (&'d MemberId, &'d Due)>,
) -> BTreeMap<MemberId, String> {
    let mut unknown = BTreeMap::new();
    let mut known = CacheView::new(cache);
    let (mut claiming, default_deletion) = (None, snapshot.deletion_default);
    let members = due.into_iter().filter_map(|(id, due)| {
        let kind = kinds::kind(id.kind)?;
        let object = match cache.get(id.kind, &id.key) {
            Lookup::Found(object) => object,
            Lookup::Missing => return None,
            other => {
                let why = if let Lookup::Unknown(why) = other { why } else { String::new() };
                unknown.insert(id.clone(), why);
                return None;
            }
        };
        claiming = claiming.or(kind.identity.spec.is_none().then_some(kind.name));
        let mut member = Member::new(kind, object, due.class);
        member.is_due = !due.is_joined || !kind.traits().is_ordered;
        known.fill(&mut member);
        cache.sources.fill(&mut member);
        member.related.cycle = cache.cycle(id);
        member.related.awaited = known.awaited(kind);
        if private_network::needs_neighbours(&member) {
            member.related.neighbours = known.all(kind);
        }
        member.related.namesakes = known.namesakes(&member).unwrap_or_default();
        member.related.sharers = known.sharers(&member, default_deletion, kind.external_id(&member.object));
        if kind.secret.is_some() {
            let leftovers = cache.leftover_protections().cloned();
            member.token.secrets.extend(leftovers.map(|key| (key, SecretMetadata::default())));
        }
        Some((id.clone(), member))
    });
    // Inserting one by one, instead of collecting, would leave the B-tree's nodes half empty.
    snapshot.members = members.collect();
    known.fill_successors(&mut snapshot.members);
    add_login_warnings(cache, snapshot);
    if let Some(kind) = claiming {
        let claims = cache.claims(kind, snapshot.members.values().flat_map(named_ids));
        add_claims(cache, snapshot, claims);
    }
    unknown
}

/// Tells each application why it does not keep strangers out, if it does not.
fn add_login_warnings(cache: &Cache, snapshot: &mut Snapshot) {
    if snapshot.members.keys().next().is_some_and(|id| id.kind == names::routing::APPLICATION_KIND) {
        let mut warnings = trace::declared::login_warnings(&cache.facts(), snapshot.members.keys());
        for (id, member) in &mut snapshot.members {
            member.related.login_warning = warnings.remove(id);
        }
    }
}

/// Renews the resources that each member may have to wait for.
pub fn awaited(cache: &Cache, snapshot: &mut Snapshot) {
    let mut known = CacheView::new(cache);
    snapshot.members.values_mut().for_each(|member| member.related.awaited = known.awaited(member.kind));
}

/// Gives each rule that has none yet the list resources that it may have to wait for.
pub fn lists(cache: &Cache, snapshot: &mut Snapshot) {
    if !matches!(snapshot.unit, UnitKey::Phase { .. }) {
        return;
    }
    let mut known = CacheView::new(cache);
    for rule in snapshot.members.values_mut().filter(|rule| rule.related.lists.is_empty()) {
        let mut names = rule.kind.lists(&rule.object);
        names.retain(|name| cache.has_unfilled_list(std::slice::from_ref(name)));
        rule.related.lists = known.lists(&names);
    }
}

/// Adds claims to the snapshot. Existing entries are kept, because they reflect this reconcile's own patches.
fn add_claims(cache: &Cache, snapshot: &mut Snapshot, claims: BTreeMap<String, Vec<Claim>>) {
    // The members of a unit share their parent, so any of them gives the scope.
    let named =
        snapshot.members.values().next().filter(|member| member.kind.identity.format == IdFormat::Name);
    let scope = named.map(|member| (member.kind, cache.scope(member.kind, &member.object)));
    let mut known = CacheView::new(cache);
    for (id, mut claims) in claims {
        claims.retain(|claim| !known.is_refused(&claim.member));
        if let Some((kind, scope)) = &scope {
            claims.retain(|claim| name_claims::counts(cache, kind, claim, &id, scope.as_deref()));
        }
        snapshot.claims.entry(id).or_insert(claims);
    }
}

/// Returns the Cloudflare IDs that a resource refers to in its spec, labels, status or adoption annotation.
fn named_ids(member: &Member) -> impl Iterator<Item = &str> {
    let (kind, object) = (member.kind, &member.object);
    let label = kind.identity.label.and_then(|label| object.label(label));
    let status = object.status_str(kind.identity.status);
    let adopted = object.annotation(names::ADOPT_ID);
    let sources = (kind.upload_hooks().takes_from)(&object.spec, &Value::Null);
    [kind.external_id(object), kind.name_id(object), label, status, adopted]
        .into_iter()
        .flatten()
        .chain(sources)
}

/// Adds the claims on the objects in a response. A resource in another namespace may have claimed one, through a second
/// Zone resource for the same zone. Only these IDs are looked up, because a cluster can have many claims.
pub fn claims_of_answer(cache: &Cache, snapshot: &mut Snapshot, answer: &ReadResponse) {
    let Some(kind) = claiming_kind(snapshot) else { return };
    let id = |item: &Value| item.pointer(kind.identity.wire).and_then(Value::as_str).map(str::to_owned);
    let ids: Vec<String> = match answer {
        ReadResponse::One(item) => id(item).into_iter().collect(),
        ReadResponse::Many { items, .. } => items.iter().filter_map(|item| id(&item)).collect(),
        ReadResponse::Failed(_) => return,
    };
    claims_of(cache, snapshot, ids.iter().map(String::as_str));
    let reads_records = kind.brings_record || kind.overrides_records || kind.ignores_left_records;
    if let (true, ReadResponse::Many { items, .. }) = (reads_records, answer) {
        let records = Vec::from_iter(items.iter().filter_map(|item| Some(item["id"].as_str()?.to_owned())));
        let claims = cache.claims(names::routing::RECORD_KIND, records.iter().map(String::as_str));
        snapshot.members.values_mut().for_each(|member| member.related.bound_claims.extend(claims.clone()));
        snapshot.publishers = model::dns::list_publishers(cache);
    }
    if kind.is_shared() {
        let mut known = CacheView::new(cache);
        // Only members that might adopt one of these objects need this. A member being deleted already has its ID.
        for member in snapshot.members.values_mut().filter(|member| !member.object.is_deleting()) {
            let sharers = known.sharers(member, snapshot.deletion_default, ids.iter().map(String::as_str));
            member.related.sharers.extend(sharers);
        }
    }
}

/// Replaces the claims with those on the objects that the members name or have found in the list.
pub fn renew_claims(cache: &Cache, snapshot: &mut Snapshot) {
    let Some(kind) = claiming_kind(snapshot) else { return };
    let found =
        snapshot.members.values().flat_map(|member| member.cloudflare.found.seen().into_iter().flatten());
    let ids = snapshot.members.values().flat_map(named_ids).chain(found.filter_map(|it| kind.id_of(it)));
    let claims = cache.claims(kind.name, ids);
    snapshot.claims.clear();
    add_claims(cache, snapshot, claims);
}

/// Adds the claims on the Cloudflare objects with these IDs.
pub fn claims_of<'i>(cache: &Cache, snapshot: &mut Snapshot, ids: impl IntoIterator<Item = &'i str>) {
    if let Some(kind) = claiming_kind(snapshot) {
        add_claims(cache, snapshot, cache.claims(kind.name, ids));
    }
}

fn claiming_kind(snapshot: &Snapshot) -> Option<&'static Kind> {
    let claiming = |member: &&Member| member.kind.identity.spec.is_none();
    snapshot.members.values().find(claiming).map(|member| member.kind)
}

/// Reads each member's API token and the metadata of the Secrets that the members protect from deletion. Each Secret is
/// read once. Tokens in `known` and tokens of paused members are not read.
pub async fn credentials(
    snapshot: &mut Snapshot,
    cache_of: impl Fn(&Key) -> Vec<MemberId>,
    credentials: &Credentials,
    client: &Client,
    asked: Instant,
    known: &Tokens,
) -> Tokens {
    let mut places = BTreeMap::new();
    let mut protected = BTreeSet::new();
    let mut kept = BTreeSet::new();
    for (id, member) in &mut snapshot.members {
        if policy::is_paused(&member.object) && !member.kind.traits().is_credential {
            continue;
        }
        let place = token_place(member).filter(|place| needs_token(member, place));
        let may_discard = member.object.is_deleting() && member.kind.once().is_none();
        kept.extend(kept_secrets(member).filter(|_| place.is_some() || may_discard));
        places.extend(place.map(|place| (id.clone(), place)));
        if member.kind.secret.is_some() {
            let own = protection::referenced(member).into_iter().chain(protection::recorded(member));
            let all = own.chain(member.token.secrets.keys().cloned());
            protected.extend(all.filter(|secret| member.settings.allows_secrets_in(&secret.namespace)));
        }
    }
    let is_known = |(key, entry): &&(Key, String)| known.contains_key(&CredId::new(key, entry));
    let secrets: BTreeSet<Key> =
        places.values().filter(|place| !is_known(place)).map(|(key, _)| key.clone()).chain(kept).collect();
    let read = |key: Key| async move {
        let read = credentials.read(&key, asked).await;
        (key, read)
    };
    let reads: BTreeMap<Key, SecretRead> =
        futures::stream::iter(secrets).map(read).buffered(MAX_CONCURRENT_SECRET_READS).collect().await;
    let facts = protected_secrets(protected, &reads, credentials, client).await;
    let mut tokens = Tokens::new();
    for (id, member) in &mut snapshot.members {
        if let Some(place) = places.get(id)
            && let Some((found, token)) = credential_at(member, place, credentials, known, &reads).await
        {
            member.token.credential = found;
            member.token.has_placeholder =
                token.as_ref().is_some_and(|(_, token)| token.is(names::TOKEN_PLACEHOLDER));
            tokens.extend(token);
        }
        add_kept_secrets(member, &reads);
        if member.kind.secret.is_none() {
            continue;
        }
        let leftovers: Vec<Key> = member.token.secrets.keys().cloned().collect();
        let own = protection::referenced(member).into_iter().chain(protection::recorded(member));
        for key in own.chain(leftovers) {
            if let Some(secret) = facts.get(&key) {
                let shared = cache_of(&key).iter().any(|other| other != id);
                member.token.secrets.insert(key, SecretMetadata { secret: secret.clone(), shared });
            }
        }
    }
    tokens
}

/// Returns the metadata of the Secrets that accounts protect from deletion.
async fn protected_secrets(
    keys: BTreeSet<Key>,
    reads: &BTreeMap<Key, SecretRead>,
    credentials: &Credentials,
    client: &Client,
) -> BTreeMap<Key, Lookup<Resource>> {
    // A finalizer is all that depends on it, so a command plans none where its caller may not look.
    let forbidden = |why: &str| match credentials.caller() {
        Some(_) => Lookup::Missing,
        None => Lookup::Unknown(why.to_owned()),
    };
    let read = |key: Key| async move {
        // A Secret that was read for its token already includes its metadata.
        let secret = match reads.get(&key) {
            Some(SecretRead::Forbidden(why)) => forbidden(why),
            Some(read) => read.metadata(),
            None => secret_metadata(client, &key, forbidden).await,
        };
        (key, secret)
    };
    futures::stream::iter(keys).map(read).buffered(MAX_CONCURRENT_SECRET_READS).collect().await
}

fn add_kept_secrets(member: &mut Member, reads: &BTreeMap<Key, SecretRead>) {
    let Some(row) = member.kind.issued else { return };
    let found = kept_secrets(member).filter_map(|key| Some((key.clone(), kept_as(&row, reads.get(&key)?))));
    member.stored.kept = found.collect();
    let is_forbidden = |key: &&Key| matches!(reads.get(key), Some(SecretRead::Forbidden(_)));
    member.stored.forbidden_secrets = member.stored.kept.keys().filter(is_forbidden).cloned().collect();
}

/// Returns the Secrets that kflare manages for a member: the desired one and any recorded under an earlier name.
fn kept_secrets(member: &Member) -> impl Iterator<Item = Key> + use<> {
    let Member { kind, object, settings, .. } = member;
    // The Secret goes with its resource, also if the object stays.
    let is_managed = match object.is_deleting() && kind.once().is_none() {
        true => !settings.observes_only && settings.allows_secrets_in(&object.metadata.namespace),
        false => !policy::is_observed(member),
    };
    issued_secret::wanted(member)
        .into_iter()
        .chain(issued_secret::recorded(member))
        .filter(move |_| is_managed)
}

/// Looks up the token at a Secret key, first in the known tokens and then in the Secrets just read.
async fn credential_at(
    member: &Member,
    (key, entry): &(Key, String),
    credentials: &Credentials,
    known: &Tokens,
    reads: &BTreeMap<Key, SecretRead>,
) -> Option<(Credential, Option<(CredId, Secret)>)> {
    let cred = CredId::new(key, entry);
    if let Some(token) = known.get(&cred) {
        return Some((Credential::Usable(cred.clone()), Some((cred, token.clone()))));
    }
    let account = model::access::account_of(member).unwrap_or_default();
    Some(credentials.token((key, entry), account, reads.get(key)?).await)
}

/// Returns the latest time at which a member of the slice was queued. A read that starts after it is fresh enough for
/// every member.
#[must_use]
pub fn asked(slice: &Slice) -> Instant {
    slice.members.values().map(|due| due.asked).max().unwrap_or_else(Instant::now)
}

/// Returns the Secret and key that hold the token of the member's CloudflareAccount.
fn token_place(member: &Member) -> Option<(Key, String)> {
    let account = member.related.account.found()?;
    let mut kind = member.kind;
    for _ in 0..CHAIN_MAX {
        if let Some(reference) = &kind.secret {
            return object::token_place(reference, account);
        }
        kind = kinds::kind(kind.parent()?.kind)?;
    }
    None
}

/// Returns true if the member would use its token. This avoids reading the Secret every minute for a member that is
/// waiting for its parent or whose namespace is not allowed.
fn needs_token(member: &mut Member, (key, entry): &(Key, String)) -> bool {
    member.token.credential = Credential::Usable(CredId::new(key, entry));
    let needs_token = if member.object.is_deleting() || member.kind.traits().is_credential {
        matches!(context::for_deletion(member), Teardown::Able(_))
    } else {
        context::for_apply(member).is_ok()
    };
    member.token.credential = Credential::Unread;
    needs_token
}

async fn secret_metadata(
    client: &Client,
    key: &Key,
    forbidden: impl Fn(&str) -> Lookup<Resource>,
) -> Lookup<Resource> {
    let api: Api<v1::Secret> = Api::namespaced(client.clone(), &key.namespace);
    match api.get_metadata_opt(&key.name).await {
        Ok(Some(secret)) => {
            let metadata = object::meta(secret.metadata);
            Lookup::Found(Resource { metadata, ..Resource::default() })
        }
        Ok(None) => Lookup::Missing,
        Err(kube::Error::Api(status)) if status.code == http::StatusCode::FORBIDDEN => {
            forbidden(&status.message)
        }
        Err(kube::Error::Api(status)) => Lookup::Unknown(status.message.clone()),
        Err(_) => Lookup::Unknown("no valid response from the Kubernetes API server".to_owned()),
    }
}

#[cfg(test)]
mod tests;
