//! Writes a separate list whose entries are created, updated and deleted one by one, such as a Worker's queue consumers.

use cf_api::request::{Method, Request};
use kinds::table::Field;
use model::{
    Context, Desired, FieldDiff, Hold, Member, Planned, Step, Write, differences, ensure_update_applied,
};
use serde_json::{Value, json};

use super::need::Need;
use super::sub_resource;
use super::update::method_of;
use crate::ownership::claim::proof_of;

pub(super) fn lists(member: &Member) -> impl Iterator<Item = &'static Field> {
    sub_resource::managed(member).filter(|(_, call, _)| call.entries.is_some()).map(|(field, ..)| field)
}

/// Returns the read that [`removal`] waits for.
pub(crate) fn need(member: &Member, external: &str) -> Option<Need> {
    lists(member).next().and_then(|_| sub_resource::need(member, external))
}

/// Plans the write of one entry in a list's difference. Deletes come first.
pub(crate) fn next(
    member: &Member,
    context: &Context<'_>,
    external: &str,
    diff: &FieldDiff,
) -> Option<Planned> {
    let own = member.kind.field(diff.field)?.own_call?;
    let (routes, old, new) = (own.entries?, diff.from.as_array()?, diff.to.as_array()?);
    let request = |method, template: &'static str, entry: &Value| {
        let names = template.split('/').filter_map(|part| part.strip_prefix('{')?.strip_suffix('}'));
        let values = names.map(|name| match name {
            "account" => Some(context.account),
            "parent" => Some(context.parent),
            "id" => Some(external),
            name => entry[name].as_str(),
        });
        Request::new(method, template, &values.collect::<Option<Vec<_>>>()?).ok()
    };
    let update = |entry: &Value| request(method_of(&own), routes.item, entry);
    let (call, from, to) = match old.iter().find(|old| new.iter().all(|new| update(new) != update(old))) {
        Some(dropped) => (request(Method::Delete, routes.item, dropped)?, Some(dropped), None),
        None => {
            let entry = new.first()?;
            let mut body = entry.as_object()?.clone();
            body.retain(|name, _| !routes.read_only.contains(&name.as_str()));
            let call = update(entry).or_else(|| request(Method::Post, routes.collection, entry))?;
            (call.body(body.into()), old.iter().find(|old| update(old) == update(entry)), Some(entry))
        }
    };
    let why = vec![FieldDiff { field: diff.field, from: json!(from.as_slice()), to: json!(to.as_slice()) }];
    let write = Write::Update(external.to_owned(), call.body.clone().unwrap_or_default());
    Some(Planned { write, call, batchable: false, why, proof: proof_of(member, external) })
}

/// Returns the step that deletes an entry of a list that `desired` empties, or without it of any list. Cloudflare rejects
/// the object's deletion while it has entries, and new content that cannot serve them.
pub(crate) fn removal(
    member: &Member,
    context: &Context<'_>,
    external: &str,
    desired: Option<&Desired>,
) -> Result<Option<Step>, Hold> {
    let Some(live) = member.cloudflare.live.seen().filter(|_| lists(member).next().is_some()) else {
        return Ok(None);
    };
    let Some(live) = sub_resource::merged(member, live)? else { return Ok(Some(Step::Reading)) };
    let all = |it: &Field| FieldDiff { field: it.name, from: json!(live.pointer(it.wire)), to: json!([]) };
    let diffs = match desired {
        Some(desired) => differences(member.kind, &member.object, &[], desired, &live, &context.parents),
        None => lists(member).map(all).collect(),
    };
    // A list that keeps entries changes after the upload, which may be rejected.
    let is_emptied = |diff: &&FieldDiff| {
        let wanted = desired.zip(member.kind.field(diff.field));
        wanted.and_then(|(desired, field)| desired.body.pointer(field.wire)?.get(0)).is_none()
    };
    let mut planned =
        diffs.iter().filter(is_emptied).filter_map(|diff| next(member, context, external, diff));
    let Some(delete) = planned.find(|it| it.call.method == Method::Delete) else { return Ok(None) };
    ensure_update_applied(member, &delete.why)?;
    Ok(Some(Step::Cloudflare(context.cred.clone(), vec![delete])))
}
