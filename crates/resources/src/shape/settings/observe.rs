//! Reads the endpoints of the named settings, and keeps the member's document up to date with every response.

use cf_api::error::Class as ErrorClass;
use cf_api::request::Method;
use jiff::Timestamp;
use kinds::hooks::settings::{initial, overlaid};
use kinds::json::put;
use kinds::table::{Call, Endpoint};
use kinds::{Kind, Reason};
use model::hold::Detail;
use model::request::request;
use model::{
    Act, Member, Observed, Outcome, Part, Read, ReadFault, ReadResponse, ReadTarget, Reply, Snapshot, Write,
    context, hold_from_setting, lag, unexpected_response,
};
use serde_json::{Value, json};

use super::guard;
use crate::shape::object;
use crate::shape::reading::is_idle;

pub(super) fn reads(snapshot: &Snapshot) -> Vec<Read> {
    let mut reads = Vec::new();
    for (id, member) in snapshot.members.iter().filter(|(_, member)| !is_idle(snapshot, member)) {
        let Ok(context) = context::for_apply(member) else { continue };
        if crate::shape::singleton::ensure_may_manage(snapshot, member, &context).is_err() {
            continue;
        }
        reads.extend(guard::read(member, &context));
        let named = member.kind.named_settings(&member.object.spec);
        let unread =
            named.iter().map(|(it, _)| it.path).filter(|path| *member.detail(path) == Observed::Unread);
        // The first read goes alone, so that a revoked token costs one call.
        for path in unread.take(if member.cloudflare.details.is_empty() { 1 } else { usize::MAX }) {
            let (cred, members, what) = (context.cred.clone(), vec![id.clone()], ReadTarget::Detail(path));
            let request = request(Method::Get, path, &context, "");
            reads.extend(request.map(|request| Read {
                cred,
                members,
                what,
                request,
                paging: None,
                class: member.class,
            }));
        }
    }
    reads
}

pub(super) fn fold(snapshot: &mut Snapshot, read: &Read, answer: ReadResponse, began: Timestamp) {
    let Some(member) = read.members.first().and_then(|id| snapshot.members.get_mut(id)) else { return };
    let mut endpoints = member.kind.settings().endpoints.iter();
    let Some(endpoint) = endpoints.find(|it| read.what == ReadTarget::Detail(it.path)) else {
        return object::fold::fold(snapshot, read, answer, began);
    };
    let seen = match answer {
        ReadResponse::One(response) if endpoint.accepts(&response) => Observed::Seen(response, began),
        ReadResponse::Failed(ReadFault::Api(error))
            if endpoint.absent_code.is_some_and(|code| error.has_code(code)) =>
        {
            Observed::Seen(json!({}), began)
        }
        ReadResponse::Failed(fault) => Observed::Failed(fault),
        _ => Observed::Failed(unexpected_response()),
    };
    if let Observed::Failed(fault) = &seen {
        let hold = hold_from_setting(member, fault, Call::Read, "the settings", endpoint);
        let is_revoked = matches!(fault, ReadFault::Api(it) if it.class() == ErrorClass::Unauthorized && !it.may_lack_permission());
        if is_revoked || hold.reason == Reason::RateLimited {
            member.progress.hold = Some(hold);
        }
    }
    member.cloudflare.details.insert(endpoint.path, seen);
    assemble(member, began);
}

/// Rebuilds the member's document from the responses. It is as old as the first of them.
fn assemble(member: &mut Member, at: Timestamp) {
    let mut document = json!({});
    for endpoint in member.kind.settings().endpoints {
        member.detail(endpoint.path).seen().into_iter().for_each(|it| endpoint.read(it, &mut document));
    }
    let Ok(context) = context::for_apply(member) else { return };
    put(&mut document, member.kind.identity.wire, json!(context.parent));
    let at = if let Observed::Seen(_, first) = member.cloudflare.live { first } else { at };
    member.cloudflare.live = Observed::Seen(document, at);
}

/// Whether a location in the document belongs to a named setting whose value is unknown.
pub(crate) fn is_unread(member: &Member, wire: &str) -> bool {
    member.kind.endpoint(wire).is_some_and(|endpoint| {
        member.detail(endpoint.path).seen().is_none()
            && member.kind.named_settings(&member.object.spec).iter().any(|(it, _)| it.path == endpoint.path)
    })
}

fn endpoint_of(kind: &Kind, field: &str) -> Option<&'static Endpoint> {
    kind.endpoint(kind.field(field)?.wire)
}

pub(super) fn absorb(snapshot: &mut Snapshot, act: &Act, outcome: Outcome, now: Timestamp) {
    let [part] = act.parts.as_slice() else { return };
    let Some(member) = snapshot.members.get_mut(&part.member) else { return };
    let fields = Vec::from_iter(part.why.iter().map(|diff| diff.field));
    let Some(endpoint) = fields.first().and_then(|field| endpoint_of(member.kind, field)) else { return };
    if matches!(outcome, Outcome::Done(_) | Outcome::Unknown(_)) {
        snapshot.memory.written.insert(part.member.clone(), now);
        lag::record_changes(&mut snapshot.memory, part);
    }
    let fault = match outcome {
        Outcome::Done(Reply::Cloudflare(response)) => {
            let later = member.kind.settings().after.iter().filter(|(_, earlier)| fields.contains(earlier));
            for outdated in later.filter_map(|(field, _)| endpoint_of(member.kind, field)).chain([endpoint]) {
                member.cloudflare.details.remove(outdated.path);
            }
            if endpoint.accepts(&response) {
                member.cloudflare.details.insert(endpoint.path, Observed::Seen(response, now));
            }
            member.progress.update.record(&part.why);
            return assemble(member, now);
        }
        Outcome::Refused(error) if fields.len() > 1 && error.class() == ErrorClass::Invalid => {
            member.progress.settings.is_split = true;
            return;
        }
        Outcome::Refused(error) => ReadFault::Api(error),
        Outcome::NotSent(cause) | Outcome::Unknown(cause) => ReadFault::Cause(cause),
        _ => unexpected_response(),
    };
    let mut hold = hold_from_setting(member, &fault, Call::Update, &fields.join(", "), endpoint);
    if hold.is(Detail::Unexplained)
        && member.detail(endpoint.path).seen().is_some_and(|read| read["editable"] == false)
    {
        hold.message.push_str("; it is fixed on this zone's plan, so remove the field, or change the plan");
    }
    member.progress.settings.failed.extend(fields.into_iter().map(|field| (field, hold.clone())));
}

/// Predicts the response of an endpoint for a new parent.
pub(crate) fn initial_detail(kind: &Kind, path: &str) -> Option<Value> {
    let endpoint = kind.settings().endpoints.iter().find(|it| it.path == path)?;
    let mut document = json!({});
    kind.fields.iter().for_each(|field| put(&mut document, field.wire, initial(field)));
    Some(endpoint.message(document.pointer_mut(endpoint.wire)?.take()))
}

/// Returns the path template of the endpoint that a write changes, and predicts its response afterwards.
pub(crate) fn detail_after(member: &Member, part: &Part) -> Option<(&'static str, Value)> {
    let Write::Update(_, body) = &part.write else { return None };
    let endpoint = endpoint_of(member.kind, part.why.first()?.field)?;
    Some((endpoint.path, overlaid(member.detail(endpoint.path).seen()?, body)))
}
