//! Plans the requests that remove the differences between an object and its spec, split or combined as the kind's API
//! requires.

use cf_api::request::Method;
use kinds::Reason;
use kinds::json::put;
use kinds::table::{FieldUpdate, OwnCall, OwnMethod, Sent, Update};
use kinds::upload::Upload;
use model::difference::{replacement_body, update_body};
use model::member::has_managed;
use model::request::request;
use model::{
    ApplyTask, FieldDiff, Hold, Member, Planned, Proof, Step, Write, awaited, differences,
    ensure_update_applied, kept_members, lag, merge_patch, policy, private_network, remove, request_body,
    secret_input,
};
use serde_json::{Value, json};

use super::{balancing, entries, expiry, failover, neighbours, renewal, rotation, sub_resource};
use crate::ownership::{issued_secret, proof_of, registration, sharing, stored_form};
use crate::shape::{singleton, switches, upload};

/// Returns true if a field's own request is a POST: by default for its first change, and the reverse after Cloudflare
/// rejected that.
pub(crate) fn is_posted(member: &Member, route: &OwnCall, diff: &FieldDiff) -> bool {
    let is_first = serde_json::from_str::<Value>(route.initial).is_ok_and(|initial| initial == diff.from);
    route.first_by_post && is_first != member.progress.update.wrong_method.is_some()
}

pub(super) const fn method_of(route: &OwnCall) -> Method {
    match route.method {
        OwnMethod::Put => Method::Put,
        OwnMethod::Post => Method::Post,
        OwnMethod::Patch => Method::Patch,
    }
}

/// Returns the delay until a standby with secrets is checked again. It is Ready although they cannot be compared, but it must
/// send its own once it is the writer, and report when the writer has rotated one.
pub(super) fn standby_check(member: &Member) -> Option<std::time::Duration> {
    registration::writer(member)?;
    let has_secrets = member.kind.once().is_some()
        || member.upload().is_some_and(|upload| !upload.secrets.is_empty())
        || secret_input::differences(member).next().is_some();
    has_secrets.then_some(model::limits::POLL_INTERVAL_MAX)
}

/// Compares an object that the member owns with its spec, and plans the writes that remove the differences.
pub(crate) fn step(task: &ApplyTask<'_>, live: &Value, external: &str) -> Result<Step, Hold> {
    let ApplyTask { snapshot, id, member, context, desired, .. } = *task;
    let Some(live) = &sub_resource::merged(member, live)? else { return Ok(Step::Reading) };
    let compared = switches::compared(member.kind, desired, live)?;
    let applied = snapshot.memory.applied.get(id).map_or(&[][..], Vec::as_slice);
    let desired =
        &*kept_members::complete(member.kind, &member.object, applied, desired, live, &context.parents);
    let task = &ApplyTask { desired, ..*task };
    let mut diffs = differences(member.kind, &member.object, applied, desired, &compared, &context.parents);
    stored_form::tolerate(member, &mut diffs);
    diffs.retain(|diff| !sub_resource::is_stored_form(member, diff));
    match failover::select(task, &mut diffs) {
        failover::Update::Reading => return Ok(Step::Reading),
        failover::Update::Move(cause) if !diffs.is_empty() => {
            ensure_update_applied(member, &diffs)?;
            let mut planned = updates(task, live, external, diffs)?;
            planned.iter_mut().for_each(|call| call.proof = Proof::Failover(cause.clone()));
            return Ok(Step::Cloudflare(context.cred.clone(), planned));
        }
        failover::Update::Move(_) | failover::Update::Fields => {}
    }
    // Cloudflare does not return secrets, and a standby assumes that the writer has sent the same.
    diffs.extend(secret_input::differences(member).filter(|_| registration::writer(member).is_none()));
    // The other edits come first, because they are applied.
    if diffs.is_empty() {
        secret_input::ensure_as_created(member)?;
    }
    let secret = match member.kind.once() {
        _ if policy::is_observed(member) => Ok(None),
        // The Secret may already be gone with its namespace, and nothing is rotated while a deletion waits.
        _ if member.object.is_deleting() => renewal::step(task, external),
        Some(_) => rotation::step(task, external),
        None => issued_secret::step(member),
    };
    // The Secret comes first, so that an update that keeps failing does not leave it missing or outdated. Its dry run
    // can keep failing too, and the update may disable the credential.
    let is_dry_run = matches!(secret, Ok(Some(Step::Kubernetes(Write::CheckSecret, _))));
    if diffs.is_empty()
        || !is_dry_run
            && !member.object.is_deleting()
            && matches!(secret, Ok(Some(Step::Kubernetes(..) | Step::Cloudflare(..))))
    {
        return Ok(secret?.unwrap_or(Step::Done));
    }
    secret_input::ensure_given(member, &desired.body, &diffs)?;
    if desired.upload.is_none() && !policy::is_observed(member) {
        upload::ensure_may_bind(member, &Upload::default(), live)?;
    }
    sharing::ensure_specs_agree(id, member, &diffs)?;
    if snapshot.deletions.simulated.is_some() {
        secret_input::ensure_changeable(member, &diffs)?;
    }
    ensure_update_applied(member, &diffs)?;
    if let Some(step) = expiry::ensure_confirmed(member, live)? {
        return Ok(step);
    }
    if !policy::is_observed(member) {
        ensure_not_blocked(task, live, &diffs)?;
        neighbours::ensure_nothing_depends(member)?;
        neighbours::ensure_edit_fits(task, live)?;
        lag::ensure_no_write_is_undone(task, &diffs)?;
        private_network::ensure_may_publish(member, &desired.canonical, live)?;
        awaited::ensure_in_place(member, &desired.canonical, live, &context.parents)?;
    }
    if let Some(step) = balancing::before_write(task)? {
        return Ok(step);
    }
    sub_resource::ensure_applied(member, &diffs)?;
    if sub_resource::starts_operation(member, &diffs) {
        sub_resource::await_turn(snapshot, member)?;
    }
    Ok(Step::Cloudflare(context.cred.clone(), updates(task, live, external, diffs)?))
}

/// Fails if the kind holds back the write of a field.
fn ensure_not_blocked(task: &ApplyTask<'_>, wire: &Value, diffs: &[FieldDiff]) -> Result<(), Hold> {
    let (Member { kind, object: resource, .. }, now) = (task.member, task.now);
    // A successor has no ID in its status yet, but knows what its predecessor has written.
    let is_inherited = task.member.recorded_id().is_none() && !resource.applied_fields().is_empty();
    let is_adoption = policy::is_adopted(kind, resource)
        && !is_inherited
        && (!has_managed(kind, resource) || task.member.recorded_id() != kind.id_of(wire));
    let is_edit = expiry::is_edit(task.member, wire);
    let why = diffs.iter().find_map(|FieldDiff { field, from, to }| {
        (kind.hooks.checks.blocks)(&FieldUpdate {
            resource,
            wire,
            field,
            from,
            to,
            is_adoption,
            is_edit,
            now,
        })
    });
    why.map_or(Ok(()), |why| Err(Hold::new(Reason::UpdateBlocked, why)))
}

/// Returns a warning if a hint that counts only at creation has been edited to something that the object is not.
pub(super) fn remark(member: &Member) -> Option<String> {
    member.edited_hints().find_map(|(field, hint)| {
        let outcome = member.cloudflare.live.seen()?.pointer(field.outcome?)?.as_str()?;
        (!outcome.eq_ignore_ascii_case(hint))
            .then(|| format!("spec.{} counts only at creation, so the object stays in {outcome}", field.name))
    })
}

/// Returns the requests for `diffs`, or a hold if Cloudflare cannot change a field.
fn updates(
    task: &ApplyTask<'_>,
    live: &Value,
    external: &str,
    diffs: Vec<FieldDiff>,
) -> Result<Vec<Planned>, Hold> {
    let kind = task.member.kind;
    let is_fixed = |diff: &&FieldDiff| kind.field(diff.field).is_some_and(|field| field.sent == Sent::Create);
    if let Some(FieldDiff { field, from, to }) = diffs.iter().find(is_fixed) {
        let message = format!(
            "spec.{field} is {to}, but the existing object has {from}, which Cloudflare cannot change; annotate \
             the resource with {}: retain to keep the object, then recreate it with the object's value, or with another name",
            kinds::names::DELETION_POLICY
        );
        return Err(Hold::new(Reason::AdoptionMismatch, message));
    }
    let own_call = |diff: &FieldDiff| kind.field(diff.field)?.own_call;
    let (mut own, body): (Vec<_>, Vec<_>) = diffs.into_iter().partition(|diff| own_call(diff).is_some());
    // A write repeats the endpoint's other settings, so neighbouring fields that share an endpoint take turns.
    own.dedup_by_key(|diff| own_call(diff).map(|call| call.path));
    let groups: Vec<Vec<FieldDiff>> = match kind.routes.update {
        Update::Never => Vec::new(),
        Update::PatchEach => body.into_iter().map(|diff| vec![diff]).collect(),
        _ if body.is_empty() => Vec::new(),
        Update::Patch | Update::Merge | Update::Put => vec![body],
    };
    let own = own.into_iter().filter_map(|diff| separately(task, live, external, own_call(&diff)?, diff));
    let planned: Vec<Planned> =
        own.chain(groups.into_iter().filter_map(|why| together(task, live, external, why))).collect();
    if planned.is_empty() {
        let message = "the fields that differ from the spec cannot be updated through the Cloudflare API";
        return Err(Hold::new(Reason::TerminalError, message));
    }
    Ok(planned)
}

/// Plans the request for a field that has its own endpoint.
fn separately(
    task: &ApplyTask<'_>,
    live: &Value,
    external: &str,
    route: OwnCall,
    diff: FieldDiff,
) -> Option<Planned> {
    let ApplyTask { member, context, desired, .. } = *task;
    if route.entries.is_some() {
        return entries::next(member, context, external, &diff);
    }
    // The difference of a set holds only some of its entries.
    let set = member.kind.field(diff.field).filter(|field| field.is_separate_set());
    let compared = (member.kind.hooks.conversion.compared)(live, &desired.body);
    let plain = if route.operation.is_some() { &desired.body } else { &desired.canonical };
    let wanted = compared.as_ref().map_or(plain, |[_, wanted]| wanted);
    let value = set.map_or(Some(&diff.to), |field| wanted.pointer(field.wire))?;
    // The endpoint's other settings are repeated, so that they are not reset.
    let mut body = member.detail(route.path).seen().filter(|_| set.is_none()).cloned().unwrap_or_default();
    if let Some((members, read)) = body.as_object_mut().zip(route.read) {
        members.retain(|name, _| !read.read_only.contains(&name.as_str()));
    }
    put(&mut body, route.body, value.clone());
    let method = if is_posted(member, &route, &diff) { Method::Post } else { method_of(&route) };
    let call = if *value == json!([]) && route.read.is_some_and(|read| read.empty_code.is_some()) {
        request(Method::Delete, route.path, context, external)?
    } else {
        request(method, route.path, context, external)?.body(body.clone())
    };
    let write = Write::Update(external.to_owned(), body);
    Some(Planned { write, call, batchable: false, why: vec![diff], proof: proof_of(member, external) })
}

/// Plans one request to the object's own path.
fn together(task: &ApplyTask<'_>, live: &Value, external: &str, why: Vec<FieldDiff>) -> Option<Planned> {
    let ApplyTask { member, context, desired, .. } = *task;
    let (kind, resource) = (member.kind, &member.object);
    let (method, body) = singleton::write(member, desired).unwrap_or_else(|| match kind.routes.update {
        Update::Put => (Method::Put, replacement_body(kind, resource, desired, live, &why)),
        Update::Merge => (Method::Patch, merge_patch::body(member, &desired.body, live, &why)),
        _ => (Method::Patch, update_body(kind, resource, desired, live, &why)),
    });
    let path = if kind.routes.upsert { kind.routes.collection } else { kind.routes.item };
    let mut call = request(method, path, context, external)?;
    let mut sent = body.clone();
    for diff in &why {
        if let Some((field, header)) = kind.field(diff.field).and_then(|it| Some((it, it.update_header?))) {
            call = call.header(header, diff.to.as_str()?);
            remove(&mut sent, field.wire);
        }
    }
    if sent != json!({}) {
        call = call.body(request_body(kind, sent));
    }
    let call = secret_input::attach(member, call, &why);
    let write = Write::Update(external.to_owned(), body);
    Some(Planned { write, call, batchable: method == Method::Patch, why, proof: proof_of(member, external) })
}
