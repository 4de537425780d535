//! Finds the records, tunnels and rules that another tool owns. If kflare adopted them, the two would overwrite each other.

use std::collections::{BTreeMap, BTreeSet};

use kinds::hooks::external_dns::{self, Claim, Records};
use kinds::hooks::rule::REF_PREFIX;
use kinds::json::text;
use kinds::names::ingress::CONTROLLER;
use model::dns::{owner_record, tunnel_target};
use model::registry;
use serde_json::Value;

use super::object::{Inventory, Object, RECORD, TUNNEL};

/// The members of `meta` that mark a record as belonging to another Cloudflare product, such as Email Routing.
const READ_ONLY: [&str; 3] = ["read_only", "managed_by_apps", "email_routing"];

const EXTERNAL_DNS: &str = "external-dns manages it";
pub(super) const INGRESS: &str = "an Ingress controller manages it";

/// The tunnels that DNS records show to be an Ingress controller's.
#[derive(Default)]
pub(super) struct IngressTunnels {
    names: BTreeSet<String>,
    /// The targets of the controller's CNAMEs. After a rename in the dashboard, only these still lead to the tunnel.
    targets: BTreeSet<String>,
}

impl IngressTunnels {
    /// Reads all records of a zone.
    pub(super) fn of(records: &[Value], zone: &str) -> Self {
        let (mut tunnels, mut hosts) = (Self::default(), BTreeSet::new());
        for record in records {
            tunnels.names.extend(commented_tunnel(record));
            if let Some((host, owner)) =
                owner_record::read(text(record, "name"), text(record, "content"), zone)
            {
                tunnels.names.insert(owner.tunnel);
                hosts.insert(host);
            }
        }
        let owned = records.iter().filter(|record| hosts.contains(text(record, "name")));
        tunnels.targets.extend(owned.map(|record| text(record, "content").to_owned()));
        tunnels
    }

    pub(super) fn includes(&self, tunnel: &Value) -> bool {
        self.names.contains(text(tunnel, "name")) || self.targets.contains(&tunnel_target(text(tunnel, "id")))
    }
}

/// Early versions of STRRL's ingress controller wrote no ownership record, but named the tunnel in the CNAME's comment.
fn commented_tunnel(record: &Value) -> Option<String> {
    let rest = text(record, "comment").strip_prefix("managed by ")?.strip_prefix(CONTROLLER)?;
    Some(rest.strip_prefix(", tunnel [")?.strip_suffix(']')?.to_owned())
}

/// Gives each such object its obstacle.
pub(crate) fn mark(inventory: &mut Inventory) {
    let (mut zones, mut records, mut claims) = (BTreeMap::new(), Records::new(), Vec::new());
    let (mut owned, mut tunnels, mut hosts) = (Vec::new(), IngressTunnels::default(), Vec::new());
    for (at, object) in inventory.objects.iter().enumerate().filter(|(_, it)| it.kind().name == RECORD) {
        let (Some(zone), record) = (object.parent, object.canonical()) else { continue };
        if inventory.objects[zone].wire["type"] == "secondary" {
            owned.push((at, "its zone is secondary, so the primary name server manages it"));
        }
        if object.wire["locked"] == true || READ_ONLY.iter().any(|flag| object.wire["meta"][flag] == true) {
            owned.push((at, "it is read-only, because another Cloudflare product manages it"));
        }
        if registry::is_reserved(text(&record, "name")) {
            owned.push((at, "its name is reserved for kflare's ownership registry"));
        }
        if let Some(tunnel) = commented_tunnel(&record) {
            owned.push((at, INGRESS));
            tunnels.names.insert(tunnel);
        }
        let zone = zones.entry(zone).or_insert_with(|| inventory.title(&inventory.objects[zone]));
        let (name, content) =
            (text(&record, "name"), if record["type"] == "TXT" { text(&record, "content") } else { "" });
        if let Some((host, owner)) = owner_record::read(name, content, zone) {
            owned.push((at, INGRESS));
            hosts.push(host);
            tunnels.names.insert(owner.tunnel);
        } else if let Some(claim) = Claim::read(at, name, content, zone) {
            claims.push(claim);
        } else {
            records
                .entry(name.to_owned())
                .or_insert_with(|| Vec::with_capacity(1))
                .push((text(&record, "type").to_ascii_lowercase(), at));
        }
    }
    let cnames = hosts
        .iter()
        .filter_map(|host| records.get(host))
        .flat_map(|it| external_dns::of_types(it, &["cname"]));
    for at in cnames {
        owned.push((at, INGRESS));
        tunnels.targets.insert(text(&inventory.objects[at].wire, "content").to_owned());
    }
    for (at, object) in inventory.objects.iter().enumerate() {
        if object.kind().name == TUNNEL && tunnels.includes(&object.wire) {
            owned.push((at, INGRESS));
        }
    }
    for (at, why) in owned.into_iter().chain(shared_phases(&inventory.objects)) {
        inventory.objects[at].obstacle.get_or_insert_with(|| why.to_owned());
    }
    let zones = Vec::from_iter(zones.into_values());
    claims.sort_by(|one, other| one.owner.cmp(&other.owner));
    for claims in claims.chunk_by(|one, other| one.owner == other.owner) {
        mark_external_dns(inventory, claims, &records, &zones);
    }
}

/// Marks the records of one instance of external-dns, and adds a note for each ownership record that leaves a doubt.
fn mark_external_dns(inventory: &mut Inventory, claims: &[Claim], records: &Records, zones: &[String]) {
    let found = Vec::from_iter(claims.iter().zip(external_dns::owned(claims, records, zones)));
    let credible: BTreeSet<&usize> =
        found.iter().filter(|(claim, _)| claim.is_credible).flat_map(|(_, (owned, _))| owned).collect();
    for (Claim { at, name, owner, is_credible }, (owned, is_certain)) in &found {
        if !*is_credible && !owned.iter().any(|it| credible.contains(it)) {
            continue;
        }
        let what = if owner.is_some() { "is an" } else { "looks like an encrypted" };
        let doubt = match owned.first().map(|it| text(&inventory.objects[*it].wire, "name")) {
            Some(_) if *is_certain && owner.is_some() => None,
            Some(host) => Some(format!("probably for {host}; if not, write a manifest for that record")),
            None => Some(
                "but matches no record; if it stands for an exported one, remove that manifest".to_owned(),
            ),
        };
        inventory.notes.extend(
            doubt.map(|it| format!("the TXT record {name} {what} ownership record of external-dns, {it}")),
        );
        for at in owned.iter().chain((owner.is_some() || !owned.is_empty()).then_some(at)) {
            inventory.objects[*at].obstacle.get_or_insert_with(|| EXTERNAL_DNS.to_owned());
        }
    }
}

/// Returns the rules of each phase that has a rule made by kflare. Cloudflare does not show that rule's priority, so no
/// priority for the others is known to keep the order.
fn shared_phases(objects: &[Object]) -> Vec<(usize, &'static str)> {
    let is_ours = |it: &Object| it.kind().traits().has_ref && text(&it.wire, "ref").starts_with(REF_PREFIX);
    let phase = |it: &Object| it.list.request().map(|(request, _)| request.uri());
    let phases: BTreeSet<_> = objects.iter().filter(|it| is_ours(it)).map(phase).collect();
    let why = |rule| match is_ours(rule) {
        true => "a kflare resource created it",
        false => {
            "its phase has rules that kflare created, so adopt it by hand with a priority that keeps the order"
        }
    };
    let rules = objects
        .iter()
        .enumerate()
        .filter(|(_, it)| it.kind().traits().has_ref && phases.contains(&phase(it)));
    rules.map(|(at, rule)| (at, why(rule))).collect()
}
