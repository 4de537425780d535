//! Applies [`dns::neighbours`](crate::dns::neighbours) to DNSRecords, and keeps a new address off a name that has one which
//! nobody manages.
//!
//! A second mail policy needs no check here, because it has the key of the first.

use std::borrow::Cow;

use kinds::hooks::dns_record::POLICY;
use kinds::hooks::domain_name::canonical;
use kinds::json::text;
use kinds::names::routing::RECORD_KIND;
use kinds::{Reason, names};
use model::dns::is_address;
use model::dns::neighbours::{Dependents, contradiction, is_web_only, only_one};
use model::limits::{POLICY_SHOWN_BYTES_MAX, POLL_INTERVAL_MIN};
use model::{
    Adoption, ApplyTask, Desired, Hold, Member, Snapshot, context, full_key, listed, policy, reading_context,
    secret_content, shortened,
};
use serde_json::Value;

use crate::ownership::registration;

/// Returns what a DNSRecord asks for, and `None` for any other kind.
pub(super) fn desired(member: &Member) -> Option<&Desired> {
    if member.kind.name != RECORD_KIND {
        return None;
    }
    context::desired(member, &reading_context(member).ok()?).ok()
}

pub(super) fn zone_name(member: &Member) -> String {
    let zone = member.kind.parent().and_then(|parent| member.related.references.get(parent.field)?.found());
    canonical(zone.map_or("", |zone| text(&zone.spec, "name")))
}

fn leads_to_web_only(record: &Value) -> bool {
    is_web_only(text(record, "type"), text(record, "content"))
}

/// Whether the member may be about to give up its name's address. Only the zone's whole list shows who needs that.
pub(super) fn needs_list(member: &Member) -> bool {
    if member.object.is_deleting() {
        return member.users.host_successor.is_some();
    }
    !member.cloudflare.live.seen().is_some_and(leads_to_web_only)
        && desired(member).is_some_and(|desired| leads_to_web_only(&desired.canonical))
}

/// Notes why the member's name must keep its address, if it must.
pub(super) fn note_dependent(member: &mut Member, dependents: &Dependents) {
    let name = match member.cloudflare.live.seen() {
        Some(live) => text(live, "name"),
        None => desired(member).map_or("", |desired| text(&desired.canonical, "name")),
    };
    member.progress.dependent =
        dependents.objection(name).map(|why| format!("{name} keeps its address: {why}").into());
}

/// Fails if the member would give a name to a tunnel or a Worker while another record needs its address.
pub(super) fn ensure_nothing_depends(member: &Member) -> Result<(), Hold> {
    match &member.progress.dependent {
        Some(why) if needs_list(member) && !policy::is_observed(member) => {
            Err(Hold { may_clear: true, ..Hold::new(member.kind.identity.conflict, &**why) })
        }
        _ => Ok(()),
    }
}

/// Fails if a new record would share its name with one that it contradicts, or with an address that nobody manages.
pub(super) fn ensure_may_join(task: &ApplyTask<'_>) -> Result<(), Hold> {
    let ApplyTask { snapshot, member, desired, .. } = *task;
    // After the creating annotation, the lookup may show a record that this reconcile has deleted.
    if member.kind.name != RECORD_KIND || member.progress.create.has_begun() {
        return Ok(());
    }
    let [kind, name, content] = ["type", "name", "content"].map(|field| text(&desired.canonical, field));
    let adopt = format!("annotate this resource with {}: adopt to replace it", names::ADOPTION_POLICY);
    let contradicting = member.cloudflare.found.seen().into_iter().flatten().find_map(|other| {
        let why = contradiction(kind, name, content, text(other, "content"))?;
        Some(match snapshot.other_holder(task.id, text(other, "id")) {
            Some(holder) => format!("{why}, and {holder} has another; delete one of the two"),
            None => format!("{why}, and {name} has another; {adopt}"),
        })
    });
    let addresses = unmanaged_addresses(snapshot, member);
    let message = match contradicting {
        Some(message) => message,
        None if addresses.is_empty() => return Ok(()),
        None => {
            let replace = match addresses.len() {
                1 => adopt,
                _ => format!("delete all but one in Cloudflare, and {adopt}"),
            };
            format!(
                "{name} already answers with {}, which no resource manages, so some visitors would still go there; \
                 {replace}; to keep an address, first adopt it with a DNSRecord of its own",
                listed(&addresses)
            )
        }
    };
    let hold = Hold::new(Reason::AlreadyExists, secret_content::hide_in_text(member, message));
    Err(Hold { retry_after: Some(POLL_INTERVAL_MIN), may_clear: true, ..hold })
}

/// Fails if an edit would make the member's record contradict another of its name.
pub(super) fn ensure_edit_fits(task: &ApplyTask<'_>, live: &Value) -> Result<(), Hold> {
    let ApplyTask { member, desired, .. } = *task;
    let [kind, name] = ["type", "name"].map(|field| text(&desired.canonical, field));
    let against = |record: &Value| {
        others(member)
            .find_map(|other| contradiction(kind, name, text(record, "content"), text(other, "content")))
    };
    match (against(live), against(&desired.canonical)) {
        (None, Some(why)) => {
            let hold = Hold::new(Reason::AlreadyExists, format!("{why}; delete the others of {name} first"));
            Err(Hold { retry_after: Some(POLL_INTERVAL_MIN), may_clear: true, ..hold })
        }
        _ => Ok(()),
    }
}

/// Of several policies that a name already has, keeps only the one with the member's text, if there is one.
pub(super) fn prefer_equal_policy(task: &ApplyTask<'_>, candidates: &mut Cow<'_, [Value]>) {
    let ApplyTask { member, context, desired, .. } = *task;
    let is_equal = |record: &Value| {
        (member.kind.hooks.conversion.canonical)(record, &context.parents)["content"]
            == desired.canonical["content"]
    };
    if desired.key_parts.contains_key(POLICY) && candidates.iter().any(is_equal) {
        candidates.to_mut().retain(is_equal);
    }
}

/// The other records with the member's name and type.
fn others(member: &Member) -> impl Iterator<Item = &Value> {
    let own = member.cloudflare.live.seen().and_then(|live| member.kind.id_of(live));
    member
        .cloudflare
        .found
        .seen()
        .into_iter()
        .flatten()
        .filter(move |record| member.kind.id_of(record) != own)
}

/// The addresses beside the member's that neither a resource, another cluster, a DNSPublisher nor external-dns holds.
fn unmanaged_addresses(snapshot: &Snapshot, member: &Member) -> Vec<String> {
    let is_unmanaged = |record: &&Value| {
        let id = text(record, "id");
        matches!(text(record, "type"), "A" | "AAAA")
            && (snapshot.other_holder(&member.id(), id).is_none()
                || snapshot.deletions.former_holders.retained.contains(id))
            && !member.progress.rivals.contains_key(id)
            && !registration::is_registered(member, id)
    };
    others(member).filter(is_unmanaged).map(|record| text(record, "content").to_owned()).collect()
}

/// Returns the warning for a record that exists beside one which would keep it from being created.
pub(super) fn remark(snapshot: &Snapshot, member: &Member) -> Option<String> {
    if member.kind.name != RECORD_KIND {
        return None;
    }
    let own = member.cloudflare.live.seen()?;
    let [kind, name, content] = ["type", "name", "content"].map(|field| text(own, field));
    let contradicting = others(member).find_map(|other| {
        let why = contradiction(kind, name, content, text(other, "content"))?;
        let other = match snapshot.other_holder(&member.id(), text(other, "id")) {
            // Its content may come from a Secret.
            Some(holder) => format!("that of {holder}"),
            None => shown(member, other),
        };
        Some(format!("{why}, and there is also {other}; merge the two, and delete one"))
    });
    let addresses = unmanaged_addresses(snapshot, member);
    contradicting.or_else(|| {
        let message = format!(
            "the name also answers with {}, which no resource of this cluster manages; if that address is outdated, \
             delete its record in Cloudflare",
            addresses.join(", ")
        );
        (!addresses.is_empty()).then(|| secret_content::hide_in_text(member, message))
    })
}

/// Adds to the refusal of a record what its advice would cost.
pub(super) fn explain(task: &ApplyTask<'_>, hold: Hold) -> Hold {
    let ApplyTask { snapshot, member, context, desired, .. } = *task;
    let is_conflict = [Reason::AlreadyExists, member.kind.identity.conflict].contains(&hold.reason);
    if member.kind.name != RECORD_KIND || !is_conflict {
        return hold;
    }
    let has_key = |record: &Value| full_key(member, record, &context.parents) == desired.key;
    let existing = others(member).find(|record| has_key(record));
    let exists = existing.is_some();
    let [kind, name] = ["type", "name"].map(|field| text(&desired.canonical, field));
    let server = if is_address(kind) { snapshot.deletions.former_holders.server(name) } else { None };
    let message = match (desired.key_parts.get(POLICY), server) {
        (Some(sort), _) => {
            format!(
                "{}; {}",
                only_one(sort),
                policy_advice(task, existing).unwrap_or_else(|| format!("merge the two: {}", hold.message))
            )
        }
        (None, Some(server))
            if hold.reason == Reason::AlreadyExists && member.cloudflare.live.seen().is_none() =>
        {
            let advice = match policy::adoption(&member.object) {
                Ok(Adoption::Never) if exists => {
                    format!("annotate it with {}: adopt", names::ADOPTION_POLICY)
                }
                _ if exists => hold.message,
                _ => format!("remove the host from {server}"),
            };
            format!(
                "{server} serves {name}, and loses it to this DNSRecord once that is written; to keep the host there, delete \
                 this DNSRecord; to take it: {advice}"
            )
        }
        _ => hold.message,
    };
    Hold { message, ..hold }
}

/// Shows the policy that a name already has, and says how to get one record out of the two.
fn policy_advice(task: &ApplyTask<'_>, existing: Option<&Value>) -> Option<String> {
    let ApplyTask { snapshot, id, member, .. } = *task;
    let existing = existing?;
    let advice = match snapshot.other_holder(id, text(existing, "id")) {
        Some(holder) => {
            return Some(format!("{holder} already has one; merge the two there, and delete this resource"));
        }
        None if member.cloudflare.live.seen().is_some() => {
            "merge the two into this spec, and delete the other record".to_owned()
        }
        None => format!(
            "merge the two into this spec if you need both, and annotate this resource with {}: adopt to replace it",
            names::ADOPTION_POLICY
        ),
    };
    Some(format!("there is already {}; {advice}", shown(member, existing)))
}

fn shown(member: &Member, record: &Value) -> String {
    let title = secret_content::title_of_other(member, member.kind, record);
    shortened(&secret_content::hide_in_text(member, title), POLICY_SHOWN_BYTES_MAX)
}
