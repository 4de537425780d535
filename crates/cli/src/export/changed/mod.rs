//! `kflare export --changed`: builds the merge patches that make the cluster's manifests agree with Cloudflare.
//!
//! A dry run finds the resources that differ (`preview::drift`). Each one's object is read and converted as in any export
//! (`live`), which gives a few candidates for its new spec (`candidates`, `code`). Further dry runs choose the first candidate that
//! leaves nothing to write, so no patch is printed that has not been tried.

mod candidates;
mod code;
mod live;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

use anyhow::anyhow;
use kinds::upload::APPLIED_SECRETS;
use kinds::{Kind, Resource, names};
use kube::Client;
use model::rollback::has_unapplied_edit;
use model::{FieldDiff, MemberId};
use operator::Transport;
use operator::cache::object::difference;
use operator::preview::{Extent, Scope};
use serde_json::{Value, json};

use self::candidates::Candidate;
use self::live::LiveObjects;
use super::verify::Verifier;
use super::{Converted, yaml};
use crate::cloudflare::replay::Replay;
use crate::cluster::Snapshot;
use crate::output::harmless;
use crate::preview::drift::{self, Difference, Drift};

/// The field that a dry run names for a rule which is out of order.
const POSITION: &str = "position";

/// A resource that differs.
struct Changed<'s> {
    kind: &'static Kind,
    resource: &'s Resource,
    /// The candidates that have not been tried, the last one first.
    untried: Vec<Candidate>,
    /// The best one so far.
    chosen: Option<Candidate>,
    /// The fields that differ with it.
    remaining: BTreeSet<&'static str>,
}

/// Returns the patches, and says what they do not cover.
pub(crate) async fn patches(
    client: &Client,
    cloudflare: Transport,
    snapshot: &Snapshot,
) -> anyhow::Result<Converted> {
    let cloudflare = Replay::default().over(cloudflare);
    let drift = Drift::read(client, &cloudflare, snapshot).await;
    let mut lacking =
        Vec::from_iter(drift.others.iter().map(|what| format!("{what}: change or pause what asks for it")));
    let mut live = LiveObjects::new(&cloudflare, snapshot);
    let verifier = Verifier::new(None).map_err(|status| anyhow!(status.message))?;
    let mut all = BTreeMap::new();
    for (member, difference) in with_reordered_phases(&drift, snapshot) {
        let (Some(kind), Some(resource)) = (kinds::kind(member.kind), snapshot.get(member.kind, &member.key))
        else {
            continue;
        };
        let advice = match &difference {
            _ if names::is_login(resource) => {
                format!("; it is the login of a route's annotation {}, so change that", names::LOGIN)
            }
            Difference::Deleted | Difference::Revoked => "; remove its manifest".to_owned(),
            Difference::Blocking(_) => String::new(),
            Difference::Fields(diffs, token) => {
                let proposed = match live.export(kind, resource, token.as_ref()).await {
                    Ok(found) => Ok(candidates::of(client, snapshot, (kind, resource), diffs, &found).await),
                    Err(why) => candidates::of_switches(resource, diffs).map(|only| vec![only]).ok_or(why),
                };
                match proposed {
                    Ok(mut untried) => {
                        untried.retain_mut(|candidate| candidate.admit(kind, resource, &verifier));
                        untried.reverse();
                        let remaining = fields(diffs);
                        all.insert(member, Changed { kind, resource, untried, chosen: None, remaining });
                        continue;
                    }
                    Err(why) => format!("; {why}"),
                }
            }
        };
        lacking.push(format!("{member} {}{advice}", difference.described()));
    }
    while all.values().any(|changed| !changed.untried.is_empty()) {
        try_next(client, &cloudflare, snapshot, &mut all).await;
    }
    let mut manifests = String::new();
    for (member, changed) in &all {
        for document in changed.documents() {
            manifests += &yaml::document(&document).map_err(|why| anyhow!("cannot write {member}: {why}"))?;
        }
        if !changed.remaining.is_empty() {
            let fields = Vec::from_iter(changed.remaining.iter().copied()).join(", ");
            lacking
                .push(format!("{member} differs in Cloudflare in {fields}; `kflare plan --all` shows how"));
        }
    }
    all.retain(|_, changed| !changed.documents().is_empty());
    Ok(Converted { manifests, summary: summary(&all, &lacking, &drift, snapshot) })
}

fn fields(diffs: &[FieldDiff]) -> BTreeSet<&'static str> {
    diffs.iter().map(|diff| diff.field).collect()
}

/// Returns the differences. A rule that has moved adds the others of its phase, because only all priorities give an order.
fn with_reordered_phases(drift: &Drift, snapshot: &Snapshot) -> BTreeMap<MemberId, Difference> {
    let phase = |kind: &'static Kind, resource: &Resource| {
        let (parent_kind, parent) = drift::parent(snapshot, kind, resource)?;
        Some((kind.phase(resource)?, parent_kind.shown_id(parent)?))
    };
    let (mut all, mut reordered) = (drift.resources.clone(), BTreeMap::new());
    for (member, difference) in &drift.resources {
        if let Difference::Fields(diffs, token) = difference
            && let Some(moved) = diffs.iter().find(|diff| diff.field == POSITION)
            && let Some((kind, resource)) =
                kinds::kind(member.kind).zip(snapshot.get(member.kind, &member.key))
        {
            reordered.extend(phase(kind, resource).map(|phase| (phase, (moved, token))));
        }
    }
    for kind in kinds::KINDS.iter().filter(|kind| kind.traits().is_ordered) {
        for rule in
            snapshot.all(kind.name).filter(|rule| kind.shown_id(rule).is_some() && !rule.is_deleting())
        {
            let Some((moved, token)) = phase(kind, rule).and_then(|phase| reordered.get(&phase)) else {
                continue;
            };
            let known = all.entry(MemberId::new(kind, rule.key()));
            if let Difference::Fields(diffs, _) =
                known.or_insert_with(|| Difference::Fields(Vec::new(), (*token).clone()))
            {
                diffs.push((*moved).clone());
            }
        }
    }
    all
}

/// Tries the next candidate of each resource in one dry run, and keeps those that leave fewer differences.
async fn try_next(
    client: &Client,
    cloudflare: &Transport,
    snapshot: &Snapshot,
    all: &mut BTreeMap<MemberId, Changed<'_>>,
) {
    let mut world = drift::world(snapshot, Extent::OwnershipOnly);
    for (kind, resource) in &mut world.objects {
        let changed = all.get(&MemberId::new(kind, resource.key()));
        if let Some(candidate) =
            changed.and_then(|changed| changed.untried.last().or(changed.chosen.as_ref()))
        {
            candidate.apply(resource, &mut world.secrets);
        }
    }
    let after =
        Drift::of(client, cloudflare, snapshot, world, &Scope::Only(all.keys().cloned().collect())).await;
    for (member, changed) in all {
        let Some(candidate) = changed.untried.pop() else { continue };
        let remaining = match after.resources.get(member) {
            _ if after.unread.contains_key(member) => continue,
            None => BTreeSet::new(),
            Some(Difference::Fields(diffs, _)) => fields(diffs),
            Some(Difference::Deleted | Difference::Revoked | Difference::Blocking(_)) => continue,
        };
        if remaining.is_empty() {
            changed.untried.clear();
        }
        if remaining.is_subset(&changed.remaining) && remaining != changed.remaining {
            (changed.chosen, changed.remaining) = (Some(candidate), remaining);
        }
    }
}

impl Changed<'_> {
    /// Returns the patch of the resource, after that of its ConfigMap if its code has changed.
    fn documents(&self) -> Vec<Value> {
        let Some(chosen) = &self.chosen else { return Vec::new() };
        let mut patch = candidates::manifest(self.kind, self.resource);
        if let Some(hash) = &chosen.exported_hash {
            patch["metadata"]["annotations"] = json!({ names::EXPORTED_HASH: hash });
        }
        match difference(&self.resource.spec, &chosen.spec) {
            Some(spec) => patch["spec"] = spec,
            None if chosen.exported_hash.is_none() => return Vec::new(),
            None => {}
        }
        chosen.code.iter().filter_map(code::Code::patch).chain([patch]).collect()
    }
}

fn summary(
    patched: &BTreeMap<MemberId, Changed<'_>>,
    lacking: &[String],
    drift: &Drift,
    snapshot: &Snapshot,
) -> String {
    let waiting = patched.iter().filter(|(_, changed)| has_unapplied_edit(changed.resource));
    let waiting = Vec::from_iter(waiting.map(|(member, _)| member.to_string()));
    let with_secrets =
        patched.iter().filter(|(_, changed)| changed.resource.status[APPLIED_SECRETS].is_object());
    let with_secrets = with_secrets.filter(|(_, changed)| changed.kind.content_routes().is_some());
    let with_secrets = Vec::from_iter(with_secrets.map(|(member, _)| member.to_string()));
    let of_resources = drift.unread.iter().map(|(member, why)| format!("{member}: {why}"));
    let of_kinds = snapshot.unread.values().map(ToString::to_string);
    let unread = Vec::from_iter(of_resources.chain(drift.unread_routes.iter().cloned()).chain(of_kinds));
    let mut out = match patched.len() {
        0 if lacking.is_empty() && unread.is_empty() => {
            "No managed object differs in Cloudflare.\n".to_owned()
        }
        0 => "There is no patch.\n".to_owned(),
        1 => "1 resource has a patch. Copy its fields into your manifest, and apply it.\n".to_owned(),
        count => format!(
            "{count} resources have a patch. Copy their fields into your manifests, and apply them.\n"
        ),
    };
    for (heading, lines) in [
        ("These manifests have a change that still waits, which their patches may undo:", waiting.as_slice()),
        (
            "If you have changed a secret of these in Cloudflare, update its Secret, or the next upload reverts it:",
            &with_secrets,
        ),
        ("No patch can keep these edits:", lacking),
        ("Not compared:", &unread),
    ] {
        if !lines.is_empty() {
            let _ = writeln!(out, "\n{heading}");
            lines.iter().for_each(|line| _ = writeln!(out, "  {}", harmless(line)));
        }
    }
    for note in snapshot.installation.notes() {
        let _ = writeln!(out, "Note: {}.", harmless(&note));
    }
    out
}
