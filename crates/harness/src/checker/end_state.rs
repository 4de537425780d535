//! A snapshot of the Kubernetes resources and Cloudflare objects at the end of a run. IDs, timestamps and versions are
//! removed, so that two runs can be compared.

use std::collections::BTreeMap;

use sandbox::cloudflare::{CloudObject, Cloudflare};
use serde_json::{Value, json};

use super::history::is_of_registry;
use crate::world::{World, credentials, gateway};

/// Lines shown of a difference.
const SHOWN_MAX: usize = 12;

/// Fields that differ from run to run, apart from the times, whose names end in `_on` or `_at`.
/// A repeated write changes a `version` or `deployment_id`, and is harmless.
/// A service token whose secret was lost is rotated once more; what counts is that its Secret works.
const VOLATILE: [&str; 14] = [
    "id",
    "name_servers",
    "creation_date",
    "time_created",
    "last_updated",
    "created",
    "modified",
    "version",
    "deployment_id",
    "connections",
    "lastTransitionTime",
    "client_secret_version",
    "previous_client_secret",
    "accepted_versions",
];

/// A field that is compared as it is. The IDs in it are those of Cloudflare's managed rules, which no run changes.
const VERBATIM: &str = "action_parameters";

/// The lengths of the groups of hexadecimal digits in Cloudflare's forms of IDs.
const ID_FORMS: [&[usize]; 3] = [&[32], &[40], &[8, 4, 4, 4, 12]];

/// The final state of a run, with one line per object.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EndState {
    /// How often each line stands there: Cloudflare may hold two equal objects, and that is what we look for.
    lines: BTreeMap<String, usize>,
}

impl EndState {
    /// Reads it from a world.
    #[must_use]
    pub fn of(world: &World) -> Self {
        let mut lines = BTreeMap::new();
        let mut add = |line: String| *lines.entry(line).or_default() += 1;
        // The ID of a Logpush job is a number, so its form does not tell it from other values.
        let jobs = world.cloudflare.objects_of("logpush-job");
        let without_jobs = |line: String| jobs.iter().fold(line, |line, job| line.replace(&job.id, "<id>"));
        for cluster in world.clusters() {
            of_cluster(cluster, |line| add(format!("{}: {}", cluster.name, without_jobs(line))));
        }
        of_objects(world.cloudflare.objects(), &mut add);
        // Cloudflare remembers deleted tunnels, which shows a duplicate that was cleaned up.
        for tunnel in world.cloudflare.tunnels().iter().filter(|tunnel| tunnel["deleted_at"].is_string()) {
            add(format!("cloudflare deleted tunnel {}", tunnel["name"]));
        }
        Self { lines }
    }

    /// Reads only Cloudflare's objects, in which a cleared field equals one that was never set.
    pub(crate) fn of_values(api: &Cloudflare) -> Self {
        let mut objects = api.objects();
        for token in objects.iter_mut().filter(|object| object.product == "api-token") {
            token.json["expires"] = token.json["expires_on"].is_string().into();
        }
        for token in objects.iter_mut().filter(|object| object.product == "access-service-token") {
            token.json["disabled"] = (token.json["enabled"].take() == false).into();
        }
        // A rule is always sent whole, and `false` may be its whole effect.
        let has_fields = |object: &&mut CloudObject| object.product != "rule";
        objects.iter_mut().filter(has_fields).for_each(|object| drop_unset(&mut object.json));
        let mut lines = BTreeMap::new();
        of_objects(objects, |line| *lines.entry(line).or_default() += 1);
        Self { lines }
    }

    /// What differs, `-` only here and `+` only there; none when nothing does.
    #[must_use]
    pub fn difference(&self, other: &Self) -> Option<String> {
        let lost = |mine: &Self, theirs: &Self, sign: char| -> Vec<String> {
            let lines = mine.lines.iter();
            lines
                .filter(|(line, count)| theirs.lines.get(*line).is_none_or(|other| other < count))
                .map(|(line, count)| format!("  {sign} {count}x {line}"))
                .collect()
        };
        let mut lines = lost(self, other, '-');
        lines.extend(lost(other, self, '+'));
        let more = lines.len().saturating_sub(SHOWN_MAX);
        lines.truncate(SHOWN_MAX);
        if more > 0 {
            lines.push(format!("  and {more} more"));
        }
        if lines.is_empty() { None } else { Some(lines.join("\n")) }
    }
}

fn of_objects(mut objects: Vec<CloudObject>, mut add: impl FnMut(String)) {
    // They have times, and hashes of IDs.
    objects.iter_mut().filter(|it| is_of_registry(&it.json)).for_each(|it| it.json = Value::Null);
    // A token that replaces a lost one has another serial number and value.
    for token in objects.iter_mut().filter(|it| it.product == "api-token") {
        (token.json["name"], token.json["s3_secret"]) = (Value::Null, Value::Null);
    }
    for object in &mut objects {
        keep_targets(&mut object.json);
    }
    sort_filters(&mut objects);
    // Other objects refer to these by ID. Nothing refers to a record, and there can be thousands of them.
    let targets = objects.iter().filter(|object| object.product != "record");
    let mut keys: BTreeMap<&str, &str> = targets.map(|object| (&*object.id, &*object.key)).collect();
    keys.extend(objects.iter().filter_map(|object| Some((object.json["aud"].as_str()?, &*object.key))));
    for CloudObject { product, scope, key, json, .. } in &objects {
        let scope = keys.get(scope.as_str()).copied().unwrap_or(scope);
        // A rule that was created without a ref has its ID as its key.
        add(format!("cloudflare {product} {} in {scope} {}", without_ids(key), steady(json, &keys)));
    }
}

/// The filters of a notification policy are sets. kflare sends their IDs sorted, and so in another order in each run.
fn sort_filters(objects: &mut [CloudObject]) {
    let targets = objects.iter().filter(|object| object.product != "record");
    let keys = BTreeMap::from_iter(targets.map(|object| (object.id.clone(), object.key.clone())));
    for policy in objects.iter_mut().filter(|object| object.product == "notification-policy") {
        let filters = policy.json.get_mut("filters").and_then(Value::as_object_mut).into_iter().flatten();
        for ids in filters.filter_map(|(_, values)| values.as_array_mut()) {
            ids.sort_by_key(|id| keys.get(id.as_str()?));
        }
    }
}

/// Renames the `id` of a policy's recipients and of Hyperdrive bindings. It names their target, and so is not volatile.
fn keep_targets(object: &mut Value) {
    for list in ["/mechanisms/email", "/mechanisms/webhooks", "/mechanisms/pagerduty", "/bindings"] {
        let entries = object.pointer_mut(list).and_then(Value::as_array_mut).into_iter().flatten();
        for entry in entries.filter(|it| list != "/bindings" || it["type"] == "hyperdrive") {
            entry["target"] = entry["id"].take();
        }
    }
}

/// Removes the members that are null, false or empty, which Cloudflare treats like absent ones.
fn drop_unset(value: &mut Value) {
    let unset = [Value::Null, json!(false), json!(""), json!([]), json!({})];
    match value {
        Value::Array(items) => items.iter_mut().for_each(drop_unset),
        Value::Object(members) => {
            members.values_mut().for_each(drop_unset);
            members.retain(|_, it| !unset.contains(it));
        }
        _ => {}
    }
}

fn of_cluster(world: &World, mut add: impl FnMut(String)) {
    for (kind, object) in world.resources() {
        add(format!("{kind} {}", resource(&object)));
    }
    for secret in world.kubernetes.list("Secret") {
        let metadata = &secret["metadata"];
        let finalizers = sorted(&metadata["finalizers"]);
        let state = credentials::state(&world.cloudflare, &secret);
        add(format!(
            "Secret {} {} finalizers {finalizers} credentials={state}",
            metadata["namespace"], metadata["name"]
        ));
    }
    for namespace in world.kubernetes.list("Namespace") {
        let terminating = namespace["metadata"]["deletionTimestamp"].is_string();
        add(format!("Namespace {} terminating={terminating}", namespace["metadata"]["name"]));
    }
    for ingress in world.kubernetes.list("Ingress") {
        add(format!(
            "Ingress {} address={}",
            resource(&ingress),
            ingress["status"]["loadBalancer"].is_object()
        ));
    }
    for object in gateway::KINDS.iter().flat_map(|kind| world.kubernetes.list(kind)) {
        let status = steady(&object["status"], &BTreeMap::new());
        add(format!("{} {} status={status}", object["kind"], resource(&object)));
    }
}

fn resource(object: &Value) -> String {
    let metadata = &object["metadata"];
    let condition = |condition: &Value| {
        let text = |field: &str| condition[field].as_str().unwrap_or_default().to_owned();
        let message = without_ids(&text("message"));
        format!("{}={} {}: {message}", text("type"), text("status"), text("reason"))
    };
    let mut conditions: Vec<String> =
        object["status"]["conditions"].as_array().into_iter().flatten().map(condition).collect();
    // Their order is that in which they first applied, which a crash can change.
    conditions.sort();
    let annotations = metadata["annotations"].as_object().into_iter().flatten();
    // The creating annotation may outlive a rejected create if an earlier process wrote it, because the current process
    // cannot know the outcome of that process's attempts. An expired annotation has no effect, so it is ignored here.
    let ours: BTreeMap<&String, String> = annotations
        .filter(|(key, _)| key.starts_with(kinds::names::GROUP) && *key != kinds::names::CREATING)
        // It has the resource's UID.
        .filter(|(key, _)| *key != kinds::names::SPEC_STAMP)
        .map(|(key, value)| (key, without_ids(value.as_str().unwrap_or_default())))
        .collect();
    let shown = json!({
        "key": format!("{}/{}", metadata["namespace"].as_str().unwrap_or_default(), metadata["name"]),
        "spec": object["spec"],
        "annotations": ours,
        "labels": metadata["labels"].as_object().map(|labels| labels.keys().cloned().collect::<Vec<_>>()),
        "finalizers": sorted(&metadata["finalizers"]),
        "terminating": metadata["deletionTimestamp"].is_string(),
        "observed": object["status"]["observedGeneration"] == metadata["generation"],
        "conditions": conditions,
    });
    shown.to_string()
}

fn sorted(list: &Value) -> Value {
    let mut items = list.as_array().cloned().unwrap_or_default();
    items.sort_by_key(ToString::to_string);
    items.into()
}

/// An object without its volatile fields, and with the key of another object in place of its ID.
fn steady(value: &Value, keys: &BTreeMap<&str, &str>) -> Value {
    let is_volatile = |name: &str| VOLATILE.contains(&name) || name.ends_with("_on") || name.ends_with("_at");
    match value {
        Value::String(text) => without_ids(keys.get(text.as_str()).copied().unwrap_or(text)).into(),
        Value::Array(items) => items.iter().map(|item| steady(item, keys)).collect(),
        Value::Object(fields) => {
            let kept = fields.iter().filter(|(name, _)| !is_volatile(name));
            let shown = |name: &str, field: &Value| match name {
                VERBATIM => field.clone(),
                "verified" => field.is_string().into(),
                _ => steady(field, keys),
            };
            kept.map(|(name, field)| (without_ids(name), shown(name, field))).collect()
        }
        _ => value.clone(),
    }
}

/// The text with every Cloudflare ID as `<id>`.
fn without_ids(text: &str) -> String {
    let is_in_id = |letter: char| matches!(letter, '0'..='9' | 'a'..='f' | '-');
    let shown = |piece: &'_ str| {
        let word = piece.trim_end_matches(|letter| !is_in_id(letter));
        let is_id = ID_FORMS.iter().any(|form| word.split('-').map(str::len).eq(form.iter().copied()));
        if is_id { piece.replacen(word, "<id>", 1) } else { piece.to_owned() }
    };
    text.split_inclusive(|letter| !is_in_id(letter)).map(shown).collect()
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use super::*;
    use crate::scenario::{Mode, Runner, Script, simulate};

    #[test]
    fn ids_do_not_count() {
        let id = "0123456789abcdef0123456789abcdef";
        let tunnel = "to 0a1b2c3d-0a1b-4c2d-8a1b-0a1b2c3d4e5f.cfargotunnel.com, x";
        assert_eq!(without_ids(tunnel), "to <id>.cfargotunnel.com, x");
        assert_eq!(without_ids(&format!("a {id}, bad dé {id}")), "a <id>, bad dé <id>");
    }

    /// The Free Managed Ruleset.
    const FREE: &str = "77454fe2d30c4220b5701f6fdfb893ba";

    fn end_of(seed: u64, more: &str) -> EndState {
        let text = format!(
            r#"world stopped cf.tunnel-names-repeat=on
            advance {seed}m
            cf create zone example.com
            cf create tunnel edge
            cf create kv one
            cf create kv two
            cf create r2 assets
            cf create d1 orders
            cf create queue jobs
            cf create list office
            cf create email-address ada@example.net
            cf create email-address owner@example.net
            cf create access-application example.com
            cf create access-service-token ci
            cf create logpush-job requests
            cf create notification-policy outage
            cf create worker api {{"bindings": [{{"type": "kv_namespace", "name": "KV", "namespace_id": "@kv/one"}}]}}
            cf create worker-route example.com/* script=api
            cf set zone example.com plan=enterprise
            cf create rule wafcustomrule/first
            cf create rule second
            cf create rule {{"expression": "ssl"}}
            cf create rule managed phase=http_request_firewall_managed action=execute action_parameters.id={FREE}
            cf create managed-transforms example.com {{"enabled": ["add_security_headers"]}}
            advance 1h
            {more}"#
        );
        let script = Script::parse("t.txt", Path::new(""), &text).unwrap();
        let run = async {
            let mut runner = Runner::new(script, Mode { seed, ..Mode::default() }).unwrap();
            runner.run().await.unwrap();
            EndState::of(&runner.world)
        };
        simulate(run).unwrap()
    }

    #[test]
    fn every_product_counts_but_ids_times_and_repeated_writes_do_not() {
        let expected = end_of(1, "");
        let repeated = "cf set worker api\ncf set list office\ncf set rule second enabled=false\n\
                        cf set rule second enabled=true";
        assert_eq!(expected.difference(&end_of(2, repeated)), None);
        for line in [
            "cf create tunnel edge",
            "cf create kv three",
            "cf set logpush-job requests enabled=true",
            r#"cf set notification-policy outage {"mechanisms": {"email": [{"id": "ada@example.net"}]}}"#,
            "cf set email-address ada@example.net verified=true",
            "cf create access-service-token ci",
            "cf create r2 eu/assets",
            "cf delete d1 orders",
            "cf set queue jobs settings.delivery_delay=1",
            r#"cf set list office {"items": [{"ip": "192.0.2.1"}]}"#,
            r#"cf set worker api {"bindings": [{"type": "kv_namespace", "name": "KV", "namespace_id": "@kv/two"}]}"#,
            "cf set worker api secrets.KEY=x",
            "cf set worker-route example.com/* script=null",
            "cf set rule second position.before=wafcustomrule/first",
            "cf set rule second enabled=false",
            "cf set rule managed action_parameters.id=efb7b8c949ac4650a09736fc376e9aee",
            "cf create ruleset http_ratelimit",
            r#"cf set managed-transforms example.com {"enabled": ["remove_x-powered-by_header"]}"#,
        ] {
            assert!(expected.difference(&end_of(1, line)).is_some(), "{line}");
        }
    }
}
