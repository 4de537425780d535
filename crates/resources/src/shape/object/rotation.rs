//! Keeps a credential that Cloudflare shows only once usable: takes it from a response, and rotates it on request or if it
//! is lost. `only_copy` writes its Secret, and `renewal` extends its life.

use cf_api::request::Method;
use cf_api::token::Secret;
use kinds::Reason;
use kinds::json::put;
use kinds::names::issued::LAST_REQUEST;
use model::registry::RegistryRequest;
use model::request::request;
use model::{
    ApplyTask, CreateIntent, Event, FieldDiff, Hold, Member, OneTimeSecret, Part, Step, Write, at_seconds,
    ensure_update_applied, limits, policy, unusable_id,
};
use serde_json::{Value, json};

use super::{predict, renewal};
use crate::ownership::{issued_secret, only_copy, proof_of, registration};

/// The field under which plans and logs show a rotation.
const FIELD: &str = "secret";

/// The state of the stored credential.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Stored {
    Current,
    /// Cloudflare has a newer one, after a rotation outside kflare or one whose response was lost.
    Outdated,
    Missing,
}

impl Stored {
    fn of(member: &Member) -> Self {
        let live = member.cloudflare.live.seen().and_then(|live| version(member, live));
        match only_copy::stored(member) {
            None if issued_secret::is_assumed_current(member) => Self::Current,
            None => Self::Missing,
            Some((_, stored)) if stored.version.is_some() && stored.version < live => Self::Outdated,
            Some(_) => Self::Current,
        }
    }

    const fn name(self) -> &'static str {
        match self {
            Self::Current => "current",
            Self::Outdated => "outdated",
            Self::Missing => "missing",
        }
    }
}

fn version(member: &Member, object: &Value) -> Option<u64> {
    object.pointer(member.kind.once()?.version)?.as_u64()
}

fn requested(member: &Member) -> u64 {
    member.object.spec["rotation"]["request"].as_u64().unwrap_or_default()
}

/// Without any record, not even in the registry, the manifest may come from another namespace or cluster, where its request
/// was already served. An outdated Secret may come from an older backup, so it is no record by itself.
fn last_request(member: &Member) -> u64 {
    let stored = only_copy::stored(member).and_then(|(_, stored)| stored.request);
    let recorded = member.object.status[LAST_REQUEST].as_u64();
    let stored = stored.filter(|_| recorded.is_some() || Stored::of(member) == Stored::Current);
    stored.max(recorded).max(registration::rotated_by_peers(member)).unwrap_or_else(|| requested(member))
}

/// Fails while a standby has a request that no cluster has served. The writer may be lost, and the secret may have leaked.
pub(crate) fn ensure_served(member: &Member) -> Result<(), Hold> {
    let Some(writer) = member.kind.once().and_then(|_| registration::writer(member)) else { return Ok(()) };
    if requested(member) <= last_request(member) {
        return Ok(());
    }
    let message = format!(
        "spec.rotation.request {} is not served yet, so the old secret still works; {}",
        requested(member),
        writer.writes("this object")
    );
    Err(Hold::new(Reason::Standby, message))
}

/// Whether this resource once had the credential of an object that kflare created. An ID label alone does not show that:
/// it may have been restored or copied ahead of the Secret.
fn is_lost(member: &Member, stored: Stored) -> bool {
    let Member { kind, object, .. } = member;
    let mut ids = member.stored.kept.values().filter_map(|secret| secret.found()?.id.as_deref());
    let had_another = ids.any(|id| Some(id) != issued_secret::id(member));
    let had_it = stored == Stored::Outdated
        || CreateIntent::of(object).is_some()
        || !had_another && kind.issued.is_some_and(|row| object.status.get(row.status).is_some());
    let is_adopted = member.external_id().is_none_or(|external| policy::adopted_object(object, external));
    // The other cluster may have the current credential, and the two would replace each other's in turn.
    let is_shared = || member.external_id().is_some_and(|external| registration::is_shared(member, external));
    stored != Stored::Current && had_it && !is_adopted && !is_shared()
}

/// Returns the next step for the credential of a member that is not observed.
pub(super) fn step(task: &ApplyTask<'_>, external: &str) -> Result<Option<Step>, Hold> {
    let ApplyTask { snapshot, id, member, .. } = *task;
    let new = snapshot.memory.unstored.get(id).filter(|new| issued_secret::id(member) == Some(&new.id));
    let step = only_copy::step(member, new);
    if registration::writer(member).is_some() {
        if !matches!(step, Ok(None)) {
            return step;
        }
        if requested(member) > last_request(member) && !member.progress.registry.is_fresh {
            return Ok(Some(Step::Registry(RegistryRequest::fresh())));
        }
        return ensure_served(member).map(|()| None);
    }
    let step = match step {
        Ok(None) => rotate(task, external),
        step => step,
    };
    match step {
        Ok(Some(_)) => step,
        // A problem with the Secret must not let the object expire.
        _ => renewal::step(task, external)?.map_or(step, |renewal| Ok(Some(renewal))),
    }
}

fn rotate(task: &ApplyTask<'_>, external: &str) -> Result<Option<Step>, Hold> {
    let ApplyTask { member, context, now, .. } = *task;
    let stored = Stored::of(member);
    let is_due = requested(member) > last_request(member) || is_lost(member, stored);
    let Some((row, once)) = member.kind.issued.zip(member.kind.once()).filter(|_| is_due) else {
        return Ok(None);
    };
    if let Some(check) = only_copy::check(member)? {
        return Ok(Some(check));
    }
    let overlap = member.object.spec_str("/rotation/overlap").unwrap_or(limits::ROTATION_OVERLAP);
    // Cloudflare refuses an overlap for a secret that has leaked.
    let has_leaked = member.cloudflare.live.seen().is_some_and(member.kind.hooks.checks.has_leaked);
    let to = match stored {
        _ if has_leaked => "rotated; the leaked one ends at once".to_owned(),
        Stored::Outdated => "rotated again; the outdated one may stop working at once".to_owned(),
        _ => format!("rotated; the previous one works for {overlap}"),
    };
    let why = vec![FieldDiff { field: FIELD, from: stored.name().into(), to: to.into() }];
    ensure_update_applied(member, &why)?;
    let mut body = json!({});
    if !has_leaked {
        put(&mut body, once.overlap, at_seconds(now + renewal::duration(overlap).unwrap_or_default()).into());
    }
    let call = request(Method::Post, row.path, context, external).ok_or_else(|| unusable_id(external))?;
    let write = Write::Update(external.to_owned(), body.clone());
    Ok(Some(Step::call(context, write, call.body(body), why, proof_of(member, external))))
}

fn rotation_in(part: &Part) -> Option<&FieldDiff> {
    part.why.first().filter(|diff| diff.field == FIELD)
}

fn returns_secret(part: &Part) -> bool {
    matches!(part.write, Write::Create(_)) || rotation_in(part).is_some()
}

/// Removes any credential from the result of a write, and returns it if it cannot be read again.
pub(super) fn take(member: &mut Member, part: &Part, result: &mut Value) -> Option<OneTimeSecret> {
    let value = issued_secret::take(member, result);
    let once = member.kind.once().filter(|_| returns_secret(part))?;
    let mut version = version(member, result);
    if let Some((diff, live)) = rotation_in(part).zip(member.cloudflare.live.seen()) {
        version = version.or(self::version(member, live).map(|it| it.saturating_add(1)));
        // The response to a rotation has only a part of the object.
        let partial = std::mem::replace(result, live.clone());
        predict::replace(result, &partial);
        let (stored, outcome) = (Stored::of(member), diff.to.as_str().unwrap_or_default());
        let note = format!("the {} secret was {outcome}; restart the Pods that read it", stored.name());
        let normal = stored != Stored::Outdated;
        member.progress.secret.event =
            Some(Box::new(Event { normal, reason: Reason::SecretRotated, note, finding: None }));
    } else {
        version = version.or(Some(1));
    }
    let value = value.and_then(|value| Secret::parse(value.as_str()?.as_bytes()).ok());
    let id = result.pointer(once.id).and_then(Value::as_str).map(str::to_owned);
    Some(OneTimeSecret {
        id: id?,
        value: value?,
        version,
        request: Some(requested(member).max(last_request(member))),
    })
}

/// Adds placeholders for the credential to the predicted result of a write.
pub(super) fn predict(member: &Member, part: &Part, result: &mut Value, placeholder: &str) {
    let Some((row, once)) = member.kind.issued.zip(member.kind.once()) else { return };
    if let Some(name) = row.member.filter(|_| returns_secret(part)) {
        put(result, &format!("/{name}"), placeholder.into());
    }
    if matches!(part.write, Write::Create(_)) {
        put(result, once.id, placeholder.into());
    }
    if renewal::is_renewal(part) {
        put(result, once.expires, Value::Null);
    }
}

/// Records the request in the status too, so that deleting the Secret does not repeat it.
pub(super) fn record(member: &Member, status: &mut Value) {
    if member.kind.once().is_some() {
        // The status field has 32 bits, and a peer's entry may have more.
        status[LAST_REQUEST] = i32::try_from(last_request(member)).unwrap_or(i32::MAX).into();
    }
}

/// Says how to get a usable Secret, if a member that is in sync has none.
pub(super) fn remark(member: &Member) -> Option<String> {
    let (row, key) = (member.kind.once().and(member.kind.issued)?, issued_secret::wanted(member)?);
    if policy::is_observed(member) {
        return Some(
            "it gets no Secret until it is managed and you then raise spec.rotation.request".to_owned(),
        );
    }
    let stored = Stored::of(member);
    if let Some(writer) = registration::writer(member) {
        let name = &writer.name;
        return match stored {
            Stored::Current => None,
            Stored::Outdated | Stored::Missing => Some(format!(
                "the credentials in Secret {key} are {}, and Cloudflare shows them only once: copy that Secret from cluster \
                 {name}, which rotates them",
                stored.name()
            )),
        };
    }
    (stored != Stored::Current).then(|| {
        let restore = match registration::other_manager(member) {
            Some(peer) => format!("copy that Secret from cluster {}, which holds this token too", peer.name),
            None => {
                format!(
                    "create that Secret anew with the keys {} and {}",
                    row.id_key.unwrap_or_default(),
                    row.key
                )
            }
        };
        format!(
            "the credentials in Secret {key} are {}, and Cloudflare shows them only once: {restore}, or set \
             spec.rotation.request to {} to replace the secret that clients use now",
            stored.name(),
            last_request(member).saturating_add(1)
        )
    })
}
