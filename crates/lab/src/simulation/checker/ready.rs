//! Checks that Cloudflare matches the spec of every Ready resource. The sandbox interprets the spec, independently of
//! the planner.

use std::collections::BTreeSet;

use harness::checker::history::History;
use harness::checker::object::{is_paused, is_ready, items, key, path, serves, text};
use harness::world::World;
use kinds::names::routing::PUBLISHER_KIND;
use sandbox::cloudflare::{Change, OUT_OF_BAND};
use serde_json::{Map, Value, json};

use super::known_limits;
use super::oracle::{Oracle, Subject};

/// What every record has, set in the spec or not.
const ALWAYS: [&str; 7] = ["name", "type", "content", "data", "priority", "ttl", "proxied"];
/// What is Cloudflare's own business unless the spec names it.
pub(super) const OPTIONAL: [&str; 3] = ["comment", "tags", "settings"];

/// Resources that are Ready although Cloudflare, or their parent, is not as they say.
pub(super) fn lies(world: &World, facts: &History) -> Vec<String> {
    let live = &world.cloudflare.objects();
    let mut broken = Vec::new();
    for (kind, object) in world.resources() {
        if !is_ready(&object) {
            continue;
        }
        let paused = is_paused(&object);
        let found = match kind {
            // Nobody looked at it since it was paused.
            _ if paused => None,
            _ if object["status"]["observedGeneration"] != object["metadata"]["generation"] => {
                Some("it is Ready for a generation that nobody looked at".to_owned())
            }
            // It is Ready whatever becomes of its hosts, which have checkers of their own.
            PUBLISHER_KIND => None,
            _ => match Oracle::of(kind) {
                Some(oracle) => oracle.mismatch(&Subject { world, facts, live, kind, object: &object }),
                None => Some("its kind has no oracle".to_owned()),
            },
        };
        let found = found.filter(|lie| !known_limits::missed_a_revert(world, facts, &object, lie));
        let (namespace, name) = key(&object);
        broken.extend(found.map(|what| format!("{kind} {namespace}/{name} is Ready, but {what}")));
    }
    broken
}

pub(super) fn record_mismatches(subject: &Subject<'_>) -> Option<String> {
    let Subject { world, facts, live, object, .. } = *subject;
    let (namespace, _) = key(object);
    let zone = world.kubernetes.get("Zone", Some(&namespace), text(object, "/spec/zoneRef/name"));
    let zone = zone.filter(serves).ok_or("its Zone is not Ready");
    let zone_id = match zone {
        Ok(zone) => text(&zone, "/status/cloudflareMetadata/zoneID").to_owned(),
        Err(why) => return Some(why.to_owned()),
    };
    if text(object, "/status/zoneID") != zone_id {
        return Some(format!("its status names zone {}, not {zone_id}", object["status"]["zoneID"]));
    }
    let id = text(object, "/status/recordID");
    let Some(record) = live.iter().find(|record| record.id == id).map(|record| &record.json) else {
        return Some(format!("record {id:?} does not exist"));
    };
    let spec = &object["spec"];
    let wanted = match world.cloudflare.judge_record(&zone_id, Some(id), &body(spec)) {
        Ok(wanted) => wanted,
        // It stays when its NS goes; only a new one would be refused.
        Err(_) if spec["type"] == "DS" => return None,
        Err(errors) => return Some(format!("Cloudflare would refuse it: {errors}")),
    };
    let is_set = |field: &&&str| path(spec, &format!("/{field}")).is_some();
    let compared = ALWAYS.iter().chain(OPTIONAL.iter().filter(is_set));
    // Quotes around TXT content do not change what the record answers.
    let unquoted = |record: &Value| text(record, "/content").replace("\" \"", "").replace('"', "");
    let is_quoted =
        |field: &str| spec["type"] == "TXT" && field == "content" && unquoted(record) == unquoted(&wanted);
    let mut differing = compared.filter(|field| wanted[**field] != record[**field] && !is_quoted(field));
    if let Some(field) = differing.next() {
        return Some(format!("its {field} is {} in Cloudflare, not {}", record[*field], wanted[*field]));
    }
    dropped(facts, object, record)
}

/// The body of a record as a spec names it; names, hosts and texts as they are written there.
pub(super) fn body(spec: &Value) -> Value {
    let mut body = Map::new();
    for field in ["name", "type", "content", "data", "priority", "ttl", "proxied", "comment", "tags"] {
        if let Some(value) = path(spec, &format!("/{field}")) {
            body.insert(field.to_owned(), value.clone());
        }
    }
    if let Some(settings) = path(spec, "/settings") {
        let wire = [("ipv4Only", "ipv4_only"), ("ipv6Only", "ipv6_only"), ("flattenCname", "flatten_cname")];
        let set = wire.into_iter().map(|(name, wire)| (wire.to_owned(), json!(settings[name] == true)));
        body.insert("settings".to_owned(), Value::Object(set.collect()));
    }
    Value::Object(body)
}

/// An optional field that kflare wrote last and that the spec no longer has.
pub(super) fn dropped(facts: &History, object: &Value, record: &Value) -> Option<String> {
    let life = facts.lives.get(text(object, "/metadata/uid"))?;
    let id = text(record, "/id");
    let changes: Vec<&Change> = facts.changes.iter().filter(|change| change.id == id).collect();
    // A CNAME without settings reports the last of these.
    let empty = [Value::Null, json!([]), json!({}), json!({ "flatten_cname": false })];
    let unset = OPTIONAL.iter().filter(|field| path(&object["spec"], &format!("/{field}")).is_none());
    unset
        .filter(|field| !empty.contains(&record[**field]))
        // A record that was taken over from another resource or an Ingress keeps what this spec has never set.
        .filter(|field| life.versions.iter().any(|version| !version.object["spec"][**field].is_null()))
        .find(|field| {
            let wrote = |change: &&&Change| {
                let part = |side: &Option<Value>| {
                    side.as_ref().map(|side| side[**field].clone()).unwrap_or_default()
                };
                part(&change.before) != part(&change.after)
            };
            let records = |it: &Value| items(it, "/status/appliedFields").iter().any(|name| name == **field);
            changes.iter().rfind(wrote).is_some_and(|change| change.who != OUT_OF_BAND)
                && !life.was_edited_since(records)
        })
        .map(|field| format!("its {field} is still {} although the spec dropped it", record[*field]))
}

pub(super) fn tunnel_mismatches(subject: &Subject<'_>) -> Option<String> {
    let Subject { world, object, .. } = *subject;
    let id = text(object, "/status/tunnelID");
    let tunnels = world.cloudflare.tunnels();
    let is_it = |tunnel: &&Value| {
        tunnel["id"] == id && tunnel["deleted_at"].is_null() && tunnel["name"] == object["spec"]["name"]
    };
    let found = tunnels.iter().find(is_it);
    found.is_none().then(|| format!("tunnel {id:?} does not exist"))
}

/// Compares the rules by what they match and where they lead. The origin settings must be the same ones, but Cloudflare
/// stores their durations in another unit.
pub(super) fn configuration_mismatches(subject: &Subject<'_>) -> Option<String> {
    let Some(tunnel) = subject.tunnel().filter(serves) else {
        return Some("its Tunnel is not Ready".to_owned());
    };
    let spec = &subject.object["spec"];
    let live =
        subject.world.cloudflare.tunnel_configuration(text(&tunnel, "/status/tunnelID")).unwrap_or_default();
    let rule = |rule: &Value| {
        let settings = rule["originRequest"].as_object().into_iter().flatten();
        let set: BTreeSet<&String> =
            settings.filter(|(_, value)| **value != false).map(|(name, _)| name).collect();
        format!("{}{}={} {set:?}", text(rule, "/hostname"), text(rule, "/path"), text(rule, "/service"))
    };
    let last = json!({ "service": spec["defaultService"] });
    let wanted: Vec<String> = items(spec, "/ingress").iter().chain([&last]).map(rule).collect();
    let found: Vec<String> = items(&live, "/config/ingress").iter().map(rule).collect();
    (found != wanted).then(|| format!("its rules are {found:?} in Cloudflare, not {wanted:?}"))
}

pub(super) fn zone_mismatches(subject: &Subject<'_>) -> Option<String> {
    let Subject { world, object, .. } = *subject;
    let account = world.kubernetes.get("CloudflareAccount", None, text(object, "/spec/accountRef/name"));
    if !account.as_ref().is_some_and(serves) {
        return Some("its CloudflareAccount is not Ready".to_owned());
    }
    let id = text(object, "/status/cloudflareMetadata/zoneID");
    let zones = world.cloudflare.zones();
    let Some(zone) = zones.iter().find(|zone| zone["id"] == id) else {
        return Some(format!("zone {id:?} does not exist"));
    };
    let wanted_account = account.map(|account| account["spec"]["accountID"].clone()).unwrap_or_default();
    let plan = path(&object["spec"], "/plan");
    let ordered = path(zone, "/plan_pending/legacy_id").unwrap_or(&zone["plan"]["legacy_id"]);
    [
        ("name", &zone["name"], &object["spec"]["name"]),
        ("type", &zone["type"], path(object, "/spec/type").unwrap_or(&zone["type"])),
        ("account", &zone["account"]["id"], &wanted_account),
        ("plan", ordered, plan.unwrap_or(ordered)),
    ]
    .into_iter()
    .find(|(_, has, wants)| has != wants)
    .map(|(what, has, wants)| format!("its {what} is {has} in Cloudflare, not {wants}"))
    .or_else(|| (zone["status"] == "moved").then(|| "the zone has moved".to_owned()))
}
