//! Finds the records, tunnels and rules that another tool owns. If kflare adopted them, the two would overwrite each other.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use std::slice;

use kinds::hooks::rule::REF_PREFIX;
use kinds::names::ingress::CONTROLLER;
use plan::routing::dns::owner_record;
use serde_json::Value;

use super::object::{Inventory, Object, RECORD, TUNNEL};

/// The start of the content of external-dns's ownership records.
const HERITAGE: &str = "heritage=external-dns";

/// The types that external-dns manages by default. An ownership record that names no type covers all of them.
const DEFAULT_TYPES: [&str; 3] = ["A", "AAAA", "CNAME"];

/// The types that external-dns manages on request.
const OTHER_TYPES: [&str; 4] = ["MX", "NS", "SRV", "TXT"];

/// The members of `meta` that mark a record as belonging to another Cloudflare product, such as Email Routing.
const READ_ONLY: [&str; 3] = ["read_only", "email_routing", "managed_by_apps"];

const EXTERNAL_DNS: &str = "external-dns owns it";
pub(super) const INGRESS: &str = "an Ingress controller owns it";

/// The indexes of one zone's records, by name and type.
type Records = BTreeMap<(String, String), Vec<usize>>;

/// Returns the name of the tunnel that a record shows to be an Ingress controller's.
pub(super) fn ingress_tunnel(record: &Value, zone: &str) -> Option<String> {
    let owner = || owner_record::read(text(record, "name"), text(record, "content"), zone);
    commented_tunnel(record).or_else(|| Some(owner()?.1.tunnel))
}

/// Early versions of STRRL's ingress controller wrote no ownership record, but named the tunnel in the CNAME's comment.
fn commented_tunnel(record: &Value) -> Option<String> {
    let rest = text(record, "comment").strip_prefix("managed by ")?.strip_prefix(CONTROLLER)?;
    Some(rest.strip_prefix(", tunnel [")?.strip_suffix(']')?.to_owned())
}

/// Gives each such object its obstacle.
pub(super) fn mark(inventory: &mut Inventory) {
    let mut zones: BTreeMap<usize, Records> = BTreeMap::new();
    let (mut owned, mut tunnels, mut marks) = (Vec::new(), BTreeSet::new(), Vec::new());
    for (at, object) in inventory.objects.iter().enumerate().filter(|(_, it)| it.kind().name == RECORD) {
        let (Some(zone), record) = (object.parent, object.canonical()) else { continue };
        let key = (text(&record, "name").to_owned(), text(&record, "type").to_owned());
        zones.entry(zone).or_default().entry(key).or_default().push(at);
        if object.wire["locked"] == true || READ_ONLY.iter().any(|flag| object.wire["meta"][flag] == true) {
            owned.push((at, "it is read-only, because another Cloudflare product manages it"));
        }
        if let Some(tunnel) = commented_tunnel(&record) {
            owned.push((at, INGRESS));
            tunnels.insert(tunnel);
        }
        if record["type"] == "TXT" {
            marks.push((at, zone, record));
        }
    }
    for (at, zone, record) in marks {
        let (name, content, records) = (text(&record, "name"), text(&record, "content"), &zones[&zone]);
        if let Some((host, owner)) =
            owner_record::read(name, content, &inventory.title(&inventory.objects[zone]))
        {
            owned.extend(find(records, &host, &["CNAME"]).into_iter().chain([at]).map(|at| (at, INGRESS)));
            tunnels.insert(owner.tunnel);
        } else if content.trim_start_matches('"').starts_with(HERITAGE) {
            owned.extend(of_external_dns(records, name).into_iter().chain([at]).map(|at| (at, EXTERNAL_DNS)));
        }
    }
    for (at, object) in inventory.objects.iter().enumerate() {
        if object.kind().name == TUNNEL && tunnels.contains(text(&object.wire, "name")) {
            owned.push((at, INGRESS));
        }
    }
    for (at, why) in owned.into_iter().chain(shared_phases(&inventory.objects)) {
        inventory.objects[at].obstacle.get_or_insert_with(|| why.to_owned());
    }
}

/// Returns the rules of each phase that has a rule made by kflare. Cloudflare does not show that rule's priority, so no
/// priority for the others is known to keep the order.
fn shared_phases(objects: &[Object]) -> Vec<(usize, &'static str)> {
    let is_ours = |it: &Object| it.kind().traits().has_ref && text(&it.wire, "ref").starts_with(REF_PREFIX);
    let phases: BTreeSet<_> =
        objects.iter().filter(|it| is_ours(it)).map(|it| Rc::as_ptr(&it.list)).collect();
    let why = |rule| match is_ours(rule) {
        true => "a kflare resource created it",
        false => {
            "its phase has rules that kflare created, so adopt it by hand with a priority that keeps the order"
        }
    };
    let rules = objects.iter().enumerate().filter(|(_, it)| phases.contains(&Rc::as_ptr(&it.list)));
    rules.map(|(at, rule)| (at, why(rule))).collect()
}

/// Returns the records that an ownership record of external-dns stands for. Its name is their name, after their type and
/// a hyphen since version 0.12, and with a prefix or a suffix of the first label that users choose.
fn of_external_dns(records: &Records, name: &str) -> Vec<usize> {
    let (label, parent) = name.split_once('.').unwrap_or((name, ""));
    let typed = name.match_indices('-').find_map(|(at, _)| {
        let record_type = name[..at].rsplit(['-', '.', '_']).next()?.to_ascii_uppercase();
        let record_type = DEFAULT_TYPES.iter().chain(&OTHER_TYPES).find(|it| **it == record_type)?;
        Some((slice::from_ref(record_type), &name[at + 1..]))
    });
    let untyped = |host: &str| (&DEFAULT_TYPES[..], host.to_owned());
    // The possible readings of the name, most likely first.
    let mut readings = vec![untyped(name)];
    match typed {
        Some((types, host)) => {
            readings.extend([host.to_owned()].into_iter().chain(unsuffixed(host)).map(|host| (types, host)));
        }
        None => readings.extend(label.match_indices('-').map(|(at, _)| untyped(&name[at + 1..]))),
    }
    readings.extend(unsuffixed(name).map(|host| untyped(&host)));
    // A longer prefix than one label would match the apex for every record that no longer exists.
    readings.extend(typed.is_none().then(|| untyped(parent)));
    let mut found = readings.iter().map(|(types, host)| find(records, host, types));
    found.find(|found| !found.is_empty()).unwrap_or_default()
}

/// Returns the name without each possible suffix of its first label, shortest suffix first.
fn unsuffixed(name: &str) -> impl Iterator<Item = String> {
    let (label, parent) = name.split_once('.').unwrap_or((name, ""));
    label.rmatch_indices(['-', '_']).map(move |(at, _)| format!("{}.{parent}", &label[..at]))
}

fn find(records: &Records, name: &str, types: &[&str]) -> Vec<usize> {
    types
        .iter()
        .filter_map(|it| records.get(&(name.to_owned(), (*it).to_owned())))
        .flatten()
        .copied()
        .collect()
}

fn text<'v>(object: &'v Value, member: &str) -> &'v str {
    object[member].as_str().unwrap_or_default()
}
