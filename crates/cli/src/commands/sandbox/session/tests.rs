//! Tests the sandbox with manifests, in virtual time.

use harness::scenario::simulate;
use sandbox::cloudflare::Plan;
use serde_json::json;

use super::setup::apply;
use super::*;
use crate::commands::sandbox::summary::{self, Summary};
use crate::commands::sandbox::{inventory, registration};
use crate::manifest::encrypted::tests::encrypted;
use crate::output::table::TableStyle;

fn world() -> World {
    World::new(Options { empty: true, ..Options::default() }).unwrap()
}

/// A user's own account and token, in a namespace that the manifests do not create.
const OWN: &str = "
apiVersion: v1
kind: Secret
metadata: {name: token, namespace: app}
stringData: {TOKEN: a-token-of-my-own}
---
apiVersion: kflare.dev/v1alpha1
kind: CloudflareAccount
metadata: {name: prod}
spec:
  accountID: fedcba9876543210fedcba9876543210
  tokenSecretRef: {name: token, namespace: app, key: TOKEN}
---
apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata: {name: org, namespace: app}
spec: {name: example.org, accountRef: {name: prod}}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: www, namespace: app}
spec: {zoneRef: {name: org}, name: www, type: A, content: 192.0.2.1}
";

#[test]
fn any_manifest_works_as_it_is() {
    let rows = simulate(async {
        let mut world = world();
        let manifests = manifest::parse("own.yaml", OWN).unwrap();
        registration::register(&world.cloudflare, &manifests, Plan::Pro);
        apply(&world, &manifests, &Progress::default()).unwrap();
        world.start();
        world.settle().await;
        assert_eq!(world.cloudflare.zones()[0]["plan"]["legacy_id"], "pro");
        row::all(&world)
    });
    let rows = rows.unwrap();
    assert_eq!(rows.len(), 3);
    assert!(verdict(&rows).is_ok(), "{rows:#?}");
}

#[test]
fn resources_copied_from_a_cluster_become_ready_and_unknown_kinds_are_skipped() {
    let run = async |text: &str| {
        let mut world = world();
        let mut manifests = manifest::parse("own.yaml", text).unwrap();
        let notes = setup::load(&world, &mut manifests, (Plan::Free, true), &Progress::default()).unwrap();
        world.start();
        world.settle().await;
        assert_eq!((row::all(&world).len(), verdict(&row::all(&world)).is_ok()), (3, true), "{text}");
        (notes, Vec::from_iter(world.resources().into_iter().map(|(_, object)| object)))
    };
    simulate(async {
        let autoscaler =
            "---\napiVersion: autoscaling/v2\nkind: HorizontalPodAutoscaler\nmetadata: {name: h}\n";
        let (notes, items) = run(&format!("{OWN}{autoscaler}")).await;
        assert_eq!(notes, ["skipped 1 object of an unrelated kind: HorizontalPodAutoscaler h"]);
        let (notes, _) =
            run(&json!({ "apiVersion": "v1", "kind": "List", "items": items }).to_string()).await;
        assert!(notes[0].starts_with("3 objects were copied from a cluster"), "{notes:?}");
    })
    .unwrap();
}

#[test]
fn the_token_of_the_samples_is_not_to_blame_for_an_account_that_does_not_exist() {
    let condition = simulate(async {
        let mut world = world();
        let mut manifests = manifest::samples().unwrap();
        registration::register(&world.cloudflare, &manifests, Plan::Free);
        registration::replace_placeholder(&mut manifests);
        apply(&world, &manifests, &Progress::default()).unwrap();
        let account = manifests.iter().find(|manifest| manifest.object["kind"] == "CloudflareAccount");
        let mut wrong = account.unwrap().object.clone();
        wrong["metadata"]["name"] = json!("wrong");
        wrong["spec"]["accountID"] = json!("11111111111111111111111111111111");
        world.kubernetes.apply(wrong).unwrap();
        world.start();
        world.settle().await;
        let of =
            |name: &str| world.kubernetes.get("CloudflareAccount", None, name).unwrap()["status"].clone();
        (of("main")["conditions"][0].clone(), of("wrong")["conditions"][0].clone())
    });
    let (right, wrong) = condition.unwrap();
    assert_eq!(right["status"], "True", "{right}");
    assert_eq!(wrong["status"], "False", "{wrong}");
    assert!(!wrong["message"].as_str().unwrap().contains("placeholder"), "{wrong}");
}

#[test]
fn all_samples_become_ready_and_the_inventory_shows_no_secret() {
    simulate(async {
        let mut options = options(1);
        // As in the demo.
        options.operator.rate_limit = Some(0);
        let mut world = World::new(options).unwrap();
        let manifests = setup::samples(true).unwrap();
        registration::register(&world.cloudflare, &manifests, Plan::Free);
        apply(&world, &manifests, &Progress::default()).unwrap();
        world.start();
        let mut watch = Watch::new();
        while watch.outcome().is_none() {
            tokio::time::sleep(POLL_INTERVAL).await;
            watch.poll(&world);
        }
        let kinds = kinds::KINDS.iter().map(|kind| kind.name).chain(gateway::KINDS);
        let absent: Vec<_> = kinds.filter(|kind| watch.rows.iter().all(|row| row.kind != *kind)).collect();
        assert_eq!(absent, ["CustomErrorRule", "LogFieldsRule"], "only these need a paid plan");
        assert_eq!(verdict(&watch.rows).unwrap(), ExitCode::SUCCESS);
        let hosts = summary::hosts(&world);
        let screen =
            Summary { hosts: &hosts, rows: &watch.rows, verdict: "Settled".to_owned(), is_demo: true };
        let lines = screen.lines((80, 21), false);
        assert!(lines.len() <= 21 && lines.iter().all(|line| line.chars().count() < 80), "{lines:#?}");
        assert!(lines[1].contains("behind Access") && lines[lines.len() - 3] == "Settled", "{lines:#?}");
        let all = screen.lines((120, 60), false);
        assert!(
            all.iter().any(|line| line.contains("hello.example.com") && line.contains("Worker ")),
            "{all:#?}"
        );
        let secret = "replace-with-a-random-key";
        assert!(world.cloudflare.objects().iter().any(|object| object.json.to_string().contains(secret)));
        let tables = inventory::tables(&world.cloudflare, TableStyle::default()).join("\n");
        for shown in [tables, inventory::facts(&world.cloudflare).to_string()] {
            assert!(shown.contains("bindings: API_KEY") && !shown.contains(secret), "{shown}");
        }
    })
    .unwrap();
}

/// Returns the notes and the error of `--once` for these manifests.
fn once(text: &str) -> (Vec<String>, Option<String>) {
    let run = simulate(async {
        let mut world = World::new(options(1)).unwrap();
        let mut manifests = manifest::parse("own.yaml", text).unwrap();
        let notes = setup::load(&world, &mut manifests, (Plan::Free, true), &Progress::default()).unwrap();
        world.start();
        world.settle().await;
        (notes, row::all(&world))
    });
    let (notes, rows) = run.unwrap();
    assert!(!rows.is_empty(), "{text}");
    (notes, verdict(&rows).err().map(|error| error.to_string()))
}

/// Returns a Service for each backend of the Ingresses in a text.
fn backends(text: &str) -> String {
    let mut services = std::collections::BTreeSet::new();
    for Manifest { object, .. } in manifest::parse("own.yaml", text).unwrap() {
        let namespace = object["metadata"]["namespace"].as_str().unwrap_or("default");
        for rule in kinds::json::items(&object["spec"], "rules") {
            for path in kinds::json::items(&rule["http"], "paths") {
                let backend = &path["backend"]["service"];
                let metadata = json!({ "name": backend["name"], "namespace": namespace });
                let spec = json!({ "ports": [{ "port": backend["port"]["number"] }] });
                let service =
                    json!({ "apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": spec });
                services.insert(format!("\n---\n{service}"));
            }
        }
    }
    services.into_iter().collect()
}

#[test]
fn the_quick_start_and_each_recipe_pass_with_their_services_alone() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let page = std::fs::read_to_string(root.join("docs/quick-start.md")).unwrap();
    let blocks = page.split("<<EOF\n").skip(1).map(|rest| rest.split("\nEOF\n").next().unwrap());
    let mut texts = vec![Vec::from_iter(blocks).join("\n---\n")];
    for recipe in root.join("deploy/recipes").read_dir().unwrap() {
        texts.push(std::fs::read_to_string(recipe.unwrap().path()).unwrap());
    }
    for text in texts {
        let (notes, error) = once(&(text.clone() + &backends(&text)));
        assert_eq!(error, None, "{text}");
        let supplied = "CloudflareAccount main, Tunnel stand-in, IngressClass cloudflare-tunnel, an active zone for example.com";
        assert!(notes[0].ends_with(supplied), "{notes:?}");
        assert!(once(&text).1.unwrap().contains("BackendUnavailable"), "{text}");
    }
}

#[test]
fn the_sandbox_supplies_an_adopted_zone_and_the_charts_gateway_class() {
    let adopting = "
apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata: {name: shop, annotations: {kflare.dev/adoption-policy: adopt}}
spec: {name: example.co.uk, accountRef: {name: main}}
";
    let (notes, error) = once(adopting);
    assert!(
        error.is_none() && notes[0].ends_with("main, an active zone for example.co.uk"),
        "{notes:?} {error:?}"
    );
    assert!(once(&adopting.replace("name: main", "name: mian")).1.unwrap().contains("AccountNotFound"));

    let (notes, _) = once(&adopting.replace("kflare.dev/adoption-policy: adopt", ""));
    assert!(notes[1].starts_with("if your account already has example.co.uk"), "{notes:?}");

    let recipe = include_str!("../../../../../../deploy/recipes/home-assistant.yaml");
    let site = recipe.to_owned() + &backends(recipe);
    for mistake in [format!("{adopting}---\n{site}"), site.replace("example.com", "duckdns.org")] {
        assert!(once(&mistake).1.unwrap().contains("ZoneNotFound"), "{mistake}");
    }
    let mut legacy = manifest::parse("own.yaml", recipe).unwrap().remove(0).object;
    legacy["metadata"]["annotations"] = json!({ "kubernetes.io/ingress.class": "cloudflare-tunnel" });
    legacy["spec"]["ingressClassName"].take();
    assert!(once(&legacy.to_string()).1.unwrap().contains("BackendUnavailable"));

    let sample = include_str!("../../../../../../deploy/samples/gateway/gateway.yaml");
    let (notes, error) = once(sample.split_once("---").unwrap().1);
    assert!(error.is_none() && notes[0].contains("GatewayClass cloudflare-tunnel"), "{notes:?} {error:?}");
    let misspelled = sample.split_once("---").unwrap().1.replace("cloudflare-tunnel", "cloudflare-tunel");
    assert!(once(&misspelled).1.unwrap().contains("did you mean cloudflare-tunnel?"));
    for (parent, is_mistake) in
        [("name: wbe", true), ("{name: web, namespace: edge}", true), ("name: of-another-team", false)]
    {
        let (_, error) =
            once(&sample.split_once("---").unwrap().1.replace("- name: web", &format!("- {parent}")));
        assert_eq!(
            error.map(|it| it.contains("did you mean default/web?")),
            is_mistake.then_some(true),
            "{parent}"
        );
    }
}

#[test]
fn only_manifests_whose_hosts_would_work_pass() {
    let ingress =
        include_str!("../../../../../../deploy/samples/ingress.yaml").replace("example.com", "example.org");
    let ingress = format!("---\n{}", ingress.replace("name: main", "name: prod"));
    let service = "---\napiVersion: v1\nkind: Service\nmetadata: {name: lb, namespace: app}\nspec: {type: LoadBalancer, ports: [{port: 80}]}\n";
    for (text, error) in [
        (OWN.replace("content: 192.0.2.1", "contentFrom: {publicIP: {}}") + &ingress, None),
        (OWN.replace("content: 192.0.2.1", "contentFrom: {serviceRef: {name: lb}}") + service, None),
        (OWN.replace("name: www, type", "name: shop, type") + &ingress, Some("default/shop: Ready=False")),
        (OWN.to_owned() + &ingress.replace("number: 80", "number: 81"), Some("BackendUnavailable")),
        (
            OWN.to_owned() + &ingress.replace("Name: cloudflare-tunnel", "Name: cloudflare-tunel"),
            Some("did you mean"),
        ),
        (OWN.to_owned() + &ingress.replace("shop.example.org", "shop.exmaple.org"), Some("ZoneNotFound")),
    ] {
        let (_, found) = once(&text);
        assert!(
            found.is_some() == error.is_some() && found.iter().zip(error).all(|(a, b)| a.contains(b)),
            "{found:?}"
        );
    }
}

#[test]
fn what_is_refused_is_named_with_its_place() {
    let text = format!("{OWN}---\napiVersion: v1\nkind: Sekret\nmetadata: {{name: x}}\n");
    let text = text.replace("content: 192.0.2.1", "content: 192.0.2.1, tll: 300");
    let refused = simulate(async {
        apply(&world(), &manifest::parse("own.yaml", &text).unwrap(), &Progress::default())
    });
    let refused = refused.unwrap().unwrap_err().to_string();
    let lines: Vec<_> = refused.lines().collect();
    assert_eq!(lines.len(), 2, "{refused}");
    assert_eq!(
        lines[0],
        "own.yaml: document 4 (line 22): DNSRecord app/www: unknown field spec.tll; did you mean ttl?"
    );
    assert_eq!(lines[1], "own.yaml: document 5 (line 25): unknown kind Sekret in v1; did you mean Secret?");
}

#[test]
fn what_is_not_ready_is_listed_with_its_reason() {
    let rows = simulate(async {
        let mut world = world();
        let orphan = OWN.split("---").last().unwrap_or_default();
        apply(&world, &manifest::parse("own.yaml", orphan).unwrap(), &Progress::default()).unwrap();
        world.start();
        world.settle().await;
        row::all(&world)
    });
    let error = verdict(&rows.unwrap()).unwrap_err().to_string();
    assert_eq!(
        error,
        "1 of 1 objects are not Ready:\nDNSRecord app/www: Ready=False ZoneNotFound: Zone app/org does not exist: \
         create it, or correct spec.zoneRef, which takes deleting this resource and applying it again"
    );
}

#[test]
fn the_samples_become_ready_with_encrypted_secrets() {
    let mut text = String::new();
    for Manifest { object, .. } in manifest::samples().unwrap() {
        let is_secret = object["kind"] == "Secret";
        text += &format!("---\n{}\n", if is_secret { encrypted(object, &["/stringData"]) } else { object });
    }
    let unready = simulate(async {
        let mut world = World::new(options(1)).unwrap();
        let mut manifests = manifest::parse("own.yaml", &text).unwrap();
        let notes = setup::load(&world, &mut manifests, (Plan::Free, true), &Progress::default()).unwrap();
        assert!(notes.iter().any(|note| note.ends_with("the sandbox makes up its values")), "{notes:?}");
        assert!(!json!(world.kubernetes.list("Secret")).to_string().contains("AES256"));
        world.start();
        world.settle().await;
        let has_input = |row: &Row| kinds::kind(row.kind).is_some_and(|kind| !kind.inputs.is_empty());
        Vec::from_iter(row::all(&world).into_iter().filter(|row| has_input(row) && !row.is_ready()))
    });
    assert_eq!(unready.unwrap(), []);
}

#[test]
fn only_what_kflare_needs_stops_the_sandbox_and_a_route_that_is_left_out_is_named() {
    let load = |text: &str| {
        let mut manifests = manifest::parse("own.yaml", text).unwrap();
        let loaded = simulate(async {
            let world = World::new(options(1)).unwrap();
            setup::load(&world, &mut manifests, (Plan::Free, true), &Progress::default())
        });
        loaded.unwrap().map(|notes| notes.join("\n")).map_err(|error| error.to_string())
    };
    let route = "{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: app}, \
                 spec: {parentRefs: [{name: web, namespace: edge}], hostnames: [app.example.com]}}";
    let secret =
        json!({ "apiVersion": "v1", "kind": "Secret", "metadata": { "name": "a" }, "data": { "a": "%" } });
    for (text, says) in [
        (route.to_owned(), "HTTPRoute app is left out, because Gateway edge/web was not found; if kflare"),
        (secret.to_string(), "skipped an invalid object that kflare does not need"),
        (
            encrypted(secret, &["/data"]).to_string(),
            "did not read 1 object that SOPS has encrypted: Secret a",
        ),
    ] {
        let notes = load(&text).unwrap();
        assert!(notes.contains(says), "{notes}");
    }
    let record = manifest::parse("", OWN).unwrap().pop().unwrap().object;
    let error = load(&encrypted(record, &["/spec/content"]).to_string()).unwrap_err();
    assert!(error.contains("DNSRecord app/www is left out, because SOPS has encrypted it"), "{error}");
    assert!(load(&OWN.replace("stringData", "data")).unwrap_err().contains("is not base64"));
}

/// The time is virtual, so it counts only what the commands wait for.
#[test]
fn the_commands_that_the_demo_suggests_wait_for_nothing() {
    use crate::commands::{check, status};

    let ran = simulate(async {
        let (mut manifests, mut options) = (setup::samples(true).unwrap(), options(1));
        manifests.extend(configure_demo(&mut options).unwrap());
        let mut world = World::starting_at(operator::clock::now(), options).unwrap();
        setup::load(&world, &mut manifests, (Plan::Free, true), &Progress::begin("")).unwrap();
        world.start();
        for _ in 0..3 {
            world.advance(Duration::from_secs(20)).await;
            Connectors::default().follow(&world);
        }
        let since = Instant::now();
        let hosts = status::tests::overview_of(&status::tests::read(&world, world.ways().0).await);
        let (_, checked) = check::tests::checked_as_deployed(&world).await;
        assert!(
            hosts.contains("shop.example.com") && checked.contains("the token is active"),
            "{hosts}{checked}"
        );
        assert!(since.elapsed() < Duration::from_secs(1), "{:?}", since.elapsed());
    });
    ran.unwrap();
}
