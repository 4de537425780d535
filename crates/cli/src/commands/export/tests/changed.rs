//! Tests that edits in Cloudflare are seen and can be kept: after the output of `--changed` is applied, nothing is written.

use std::collections::{BTreeMap, BTreeSet};

use harness::world::SECRET_NAMESPACE;
use kinds::{Key, Kind, names};
use lab::budget;
use operator::cache::object::difference;
use sandbox::cloudflare::{Permission, Token};

use super::fill::SECRET;
use super::unread::every_kind;
use super::*;
use crate::commands::check::tests::checked;
use crate::commands::plan::tests::clusters::{perform, with_options};
use crate::commands::plan::tests::{apply, run};

/// The quick test edits this many fields of each kind.
const QUICK_ROUNDS: usize = 2;

/// The edits that the self-test makes.
const CASES: &str = include_str!("../../selftest/cases.json");

async fn changed(world: &World) -> Converted {
    let (client, cloudflare, config) = world.ways();
    let operator = Installation::new(Key::new(SECRET_NAMESPACE, names::LEASE), config);
    let snapshot = Snapshot::read(&client, "", operator).await.unwrap();
    let writes = world.cloudflare.log().writes();
    let converted = Box::pin(crate::export::changed::patches(&client, cloudflare, &snapshot)).await.unwrap();
    assert_eq!(world.cloudflare.log().writes(), writes);
    converted
}

async fn drift_lines(world: &World) -> String {
    let (_, text) = checked(world).await;
    text.split_inclusive('\n')
        .filter(|line| line.contains("Drift: ") || line.contains("will revert"))
        .collect()
}

/// Applies the output as `kubectl patch --type merge` would. Returns the kinds that it has.
fn keep(world: &World, output: &Converted) -> BTreeSet<String> {
    let patches = if output.manifests.is_empty() {
        Vec::new()
    } else {
        manifest::parse("a.yaml", &output.manifests).unwrap()
    };
    let mut kinds = BTreeSet::new();
    for patch in patches.into_iter().map(|manifest| manifest.object) {
        let text = |pointer| patch.pointer(pointer).and_then(Value::as_str);
        let (kind, name) = (text("/kind").unwrap(), text("/metadata/name").unwrap());
        world.kubernetes.patch(kind, text("/metadata/namespace"), name, patch.clone()).unwrap();
        kinds.insert(kind.to_owned());
    }
    kinds
}

/// Returns edits of a spec: the self-test's, and then one for each switch, choice and free text of its schema.
fn edits(kind: &Kind, spec: &Value) -> Vec<Value> {
    let cases = CASES.replace("{name}", "edited").replace("{zone}", "example.com");
    let mut all = vec![serde_json::from_str::<Value>(&cases).unwrap()[kind.name]["edit"].take()];
    let schema = kind.spec_schema();
    for field in kind.fields.iter().filter(|field| !field.immutable && !field.write_only) {
        let (schema, now) = (&schema["properties"][field.name], &spec[field.name]);
        let value = match schema["enum"].as_array() {
            Some(values) => values.iter().find(|value| *value != now && *value != "under_attack").cloned(),
            None if schema["type"] == "boolean" => Some(json!(*now != true)),
            None => ["comment", "description", "title"].contains(&field.name).then(|| json!("edited")),
        };
        all.extend(value.map(|value| json!({ field.name: value })));
    }
    match kind.name {
        "WorkerRoute" | "WorkerCustomDomain" => all.push(json!({"workerScriptRef": {"name": "old-style"}})),
        "AccessIdentityProvider" | "NotificationWebhook" => all.push(json!({"name": "edited"})),
        "CustomHostname" => all.push(json!({"ssl": {"method": "http"}})),
        "ManagedTransform" => {
            all.push(
                json!({"managedRequestHeaders": [{"id": "add_visitor_location_headers", "enabled": false}]}),
            );
        }
        _ => {}
    }
    all.retain(|edit| edit.as_object().is_some_and(|fields| !fields.is_empty()));
    all
}

/// Lets the operator make each kind's edit, and then takes the edits out of the cluster. They remain as a person's would.
async fn edit_in_cloudflare(world: &mut World, round: usize) -> usize {
    let mut edited = Vec::new();
    for kind in kinds::KINDS.iter().filter(|kind| kind.parent().is_some()) {
        let all = world.kubernetes.list(kind.name);
        // Objects of one kind differ in which edits they accept.
        let Some(before) = all.get(round % all.len().max(1)) else { continue };
        let Some(edit) = edits(kind, &before["spec"]).get(round).cloned() else { continue };
        let name = before["metadata"]["name"].as_str().unwrap();
        if world.kubernetes.patch(kind.name, Some("default"), name, json!({"spec": edit})).is_ok() {
            edited.push((kind, name.to_owned(), before.clone()));
        }
    }
    run(world).await;
    for (kind, name, before) in &edited {
        let after = world
            .kubernetes
            .list(kind.name)
            .into_iter()
            .find(|object| object["metadata"]["name"] == **name)
            .unwrap();
        if let Some(spec) = difference(&after["spec"], &before["spec"]) {
            world.kubernetes.patch(kind.name, Some("default"), name, json!({"spec": spec})).unwrap();
        }
        if kind.content_routes().is_some()
            && let Some(status) = difference(&after["status"], &before["status"])
        {
            world
                .kubernetes
                .patch_status(kind.name, Some("default"), name, json!({"status": status}))
                .unwrap();
        }
    }
    edited.len()
}

#[test]
fn an_edit_of_any_kind_is_kept_without_a_write() {
    in_world(Options::default(), async |world| {
        let (secrets, mut objects) = every_kind(world).await;
        // An export leaves out the default, and kflare does not manage what a spec leaves out.
        for database in objects.iter_mut().filter(|object| object["kind"] == "D1Database") {
            database["spec"]["readReplication"] = json!("disabled");
        }
        for zone in objects.iter_mut().filter(|object| object["kind"] == "Zone") {
            zone["spec"]["type"] = json!("full");
        }
        // An OAuth provider accepts no edit without its secret.
        for provider in objects.iter_mut().filter(|object| object["spec"]["config"]["clientID"].is_string()) {
            provider["spec"]["clientSecretRef"] = json!({"name": "oauth", "key": "secret"});
        }
        apply(world, "{apiVersion: v1, kind: Secret, metadata: {name: oauth}, stringData: {secret: word}}");
        apply(world, &secrets);
        objects.iter().for_each(|object| drop(world.kubernetes.apply(object.clone()).unwrap()));
        run(world).await;
        let unedited = changed(world).await;
        assert_eq!(unedited.summary, "No managed object differs in Cloudflare.\n", "{}", unedited.manifests);
        let mut kept = BTreeSet::new();
        for round in 0..if budget::is_lifted() { usize::MAX } else { QUICK_ROUNDS } {
            if edit_in_cloudflare(world, round).await == 0 && round >= QUICK_ROUNDS {
                break;
            }
            let output = changed(world).await;
            let shown = format!("round {round}:\n{}{}", output.manifests, output.summary);
            assert!(
                !shown.contains(SECRET) && !shown.contains("No patch can") && !shown.contains("Not compared"),
                "{shown}"
            );
            kept.extend(keep(world, &output));
            world.cloudflare.log().reset();
            run(world).await;
            let writes = Vec::from_iter(
                world.cloudflare.log().lines().into_iter().filter(|line| line.method != "GET"),
            );
            assert!(writes.is_empty(), "{writes:#?} after {shown}");
        }
        let exported = BTreeSet::from_iter(
            objects.iter().filter_map(|object| kinds::kind(object["kind"].as_str()?)).map(|kind| kind.name),
        );
        let can_change = |kind: &Kind| kind.fields.iter().any(|field| !field.immutable && !field.write_only);
        let missed = exported
            .into_iter()
            .filter(|name| !kept.contains(*name) && can_change(kinds::kind(name).unwrap()));
        assert_eq!(Vec::from_iter(missed), [""; 0], "no edit of these kinds was kept; add one to `edits`");
    });
}

const MANIFESTS: &str = r#"
{apiVersion: kflare.dev/v1alpha1, kind: DNSRecord, metadata: {name: www}, spec: {zoneRef: {name: example-com}, name: www, type: A, content: 192.0.2.1, proxied: true}}
---
{apiVersion: v1, kind: Secret, metadata: {name: proof, labels: {kflare.dev/publish-in-dns: "true"}}, stringData: {value: a-secret-proof}}
---
{apiVersion: kflare.dev/v1alpha1, kind: DNSRecord, metadata: {name: proof}, spec: {zoneRef: {name: example-com}, name: proof, type: TXT, contentFrom: {secretKeyRef: {name: proof, key: value}}}}
---
{apiVersion: kflare.dev/v1alpha1, kind: ZoneSettings, metadata: {name: all}, spec: {zoneRef: {name: example-com}, securityLevel: high, minTLSVersion: "1.2"}}
---
{apiVersion: kflare.dev/v1alpha1, kind: WAFCustomRule, metadata: {name: a}, spec: {zoneRef: {name: example-com}, priority: 1, description: a, expression: ssl, action: block}}
---
{apiVersion: kflare.dev/v1alpha1, kind: WorkerScript, metadata: {name: api}, spec: {accountRef: {name: main}, name: api, script: "export default { fetch() {} }", bindings: [{name: KEY, secretKeyRef: {name: proof, key: value}}]}}
"#;

const EDITS: &str = r#"annotate cloudflareaccount/main kflare.dev/management-policy=observe
    settle
    cf set record www content=192.0.2.99
    cf set record proof.example.com TXT content=another-secret-proof
    cf set record web.example.com CNAME proxied=false
    cf set zone-settings example.com {"security_level": "under_attack", "min_tls_version": "1.0"}
    cf set worker api {"content": "export default { fetch() { return hotfix(); } }"}
    cf set rule wafcustomrule/a enabled=false
    patch dnsrecord/www {"spec": {"comment": "applied during the freeze"}}
    advance 2h"#;

#[test]
fn an_incident_is_seen_frozen_and_kept() {
    with_options("", "apply ../load_balancer/zone.yaml", async |runner| {
        apply(&runner.world, MANIFESTS);
        perform(runner, "advance 2m").await;
        assert_eq!(
            drift_lines(&runner.world).await,
            "ok    Drift: no managed object differs in Cloudflare\n"
        );
        perform(runner, EDITS).await;
        runner.world.crash();
        expect_test::expect![[r#"
            warn  DNSRecord default/proof: differs in Cloudflare in content; resuming will revert it
            warn  DNSRecord default/www: differs in Cloudflare in comment, content; resuming will revert it
            warn  WAFCustomRule default/a: differs in Cloudflare in enabled; resuming will revert it
            warn  WorkerScript default/api: differs in Cloudflare in script; resuming will revert it
            warn  ZoneSettings default/all: differs in Cloudflare in minTLSVersion; resuming will revert it
            warn  Drift: Cloudflare differs in the DNS records of the route for web.example.com; resuming will revert it
            warn  Drift: `kflare plan --all` shows the values. To keep them, freeze the account and run `kflare export --changed`, as in docs/incident.md
        "#]].assert_eq(&drift_lines(&runner.world).await);
        let output = changed(&runner.world).await;
        let lines =
            output.manifests.split_inclusive('\n').filter(|line| !line.contains(names::EXPORTED_HASH));
        let shown = String::from_iter(lines) + &output.summary;
        expect_test::expect_file!["changed.txt"].assert_eq(&shown);
        keep(&runner.world, &output);
        runner.world.start();
        let before = BTreeMap::from_iter(
            runner
                .world
                .cloudflare
                .objects()
                .into_iter()
                .map(|object| ((object.product, object.id), object.json)),
        );
        perform(runner, "annotate cloudflareaccount/main kflare.dev/management-policy-\nadvance 2h").await;
        let written = runner
            .world
            .cloudflare
            .objects()
            .into_iter()
            .filter(|object| before.get(&(object.product, object.id.clone())) != Some(&object.json));
        let names = written
            .filter_map(|object| object.json["name"].as_str().map(str::to_owned))
            .filter(|name| !name.contains("_kflare"));
        assert_eq!(
            BTreeSet::from_iter(names),
            ["proof.example.com", "web.example.com"].map(str::to_owned).into()
        );
    });
}

const EMERGENCIES: &str = r#"
{apiVersion: kflare.dev/v1alpha1, kind: Tunnel, metadata: {name: own}, spec: {accountRef: {name: main}, name: own}}
---
{apiVersion: kflare.dev/v1alpha1, kind: DNSRecord, metadata: {name: app}, spec: {zoneRef: {name: example-com}, name: app, type: CNAME, proxied: true, tunnelRef: {name: own}}}
---
{apiVersion: kflare.dev/v1alpha1, kind: ConfigurationRule, metadata: {name: docs}, spec: {zoneRef: {name: example-com}, expression: ssl, bic: true}}
---
"#;

#[test]
fn keeping_edits_loses_no_rotation_hides_no_revocation_and_owns_no_attack_mode() {
    with_options("", "apply ../load_balancer/zone.yaml", async |runner| {
        let token = include_str!("../../../../../../deploy/samples/api_token.yaml");
        let token = token.replace("cloudflare-token", harness::world::SECRET_NAME);
        apply(&runner.world, &format!("{MANIFESTS}---{EMERGENCIES}{token}"));
        let edits = r#"advance 2m
            annotate cloudflareaccount/main kflare.dev/management-policy=observe
            settle
            cf set record app.example.com CNAME content=maintenance.example.net
            cf set rule configurationrule/docs {"action_parameters": {"bic": null, "security_level": "under_attack"}}
            cf set api-token "kflare default/cert-manager" status=disabled
            cf set worker api {"content": "export default { fetch() { return hotfix(); } }"}"#;
        perform(runner, edits).await;
        let output = changed(&runner.world).await;
        let shown = format!("{}{}", output.manifests, output.summary);
        assert!(!shown.contains("under_attack"), "{shown}");
        for part in [
            "content: maintenance.example.net",
            "tunnelRef: null",
            "APIToken default/cert-manager no longer has a working token",
        ] {
            assert!(shown.contains(part), "{part}: {shown}");
        }
        keep(&runner.world, &output);
        let resume = r#"patch secret/proof {"stringData": {"value": "rotated"}}
            annotate cloudflareaccount/main kflare.dev/management-policy-
            advance 2m"#;
        perform(runner, resume).await;
        let worker = runner
            .world
            .cloudflare
            .objects()
            .into_iter()
            .find(|object| object.product == "worker")
            .unwrap()
            .json
            .to_string();
        assert!(worker.contains("rotated") && worker.contains("hotfix"), "{worker}");
    });
}

#[test]
fn an_export_leaves_out_the_default_tunnel_and_links_to_a_token() {
    in_world(Options { ingress: Some(String::new()), ..Options::default() }, async |world| {
        add_zone(world, "example.com");
        world
            .cloudflare
            .put_tunnel(ACCOUNT_ID, &json!({"name": "edge", "config_src": "cloudflare"}))
            .unwrap();
        apply(world, &crate::commands::plan::tests::settings::deployment(&[]).to_string());
        let permissions = ["Zone Read", "DNS Edit", "Cloudflare Tunnel Edit"]
            .map(|name| name.parse::<Permission>().unwrap());
        world.cloudflare.set_token(TOKEN, Token::all(ACCOUNT_ID).with_permissions(permissions));
        let output = export(world, "").await.unwrap();
        assert!(!output.text().contains("kind: Tunnel\n"), "{}", output.text());
        for part in [
            "Tunnel edge: it is kflare's default tunnel",
            "permissionGroupKeys=",
            "AccessApplication, AccessPolicy",
        ] {
            assert!(output.summary.contains(part), "{part}: {}", output.summary);
        }
        assert!(!output.summary.contains("%22edit%22"), "{}", output.summary);
    });
}
