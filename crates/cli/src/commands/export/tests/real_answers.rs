//! Tests exports of what Cloudflare fills in, changes by itself, hides or splits into pages.

use kinds::json::as_text;
use sandbox::cloudflare::{Permission, Token};

use super::coverage::{answering, export_with};
use super::*;
use crate::commands::plan::tests::{apply, planned, run};

fn spec(output: &Output, kind: &str) -> Value {
    output.objects().into_iter().find(|it| it["kind"] == kind).unwrap_or_default()["spec"].take()
}

#[test]
fn own_policies_private_destinations_and_converted_tunnels_are_adopted_without_a_write() {
    in_world(Options::default(), async |world| {
        let group = put(world, "access-group", ACCOUNT_ID, json!({"name": "admins"}));
        let policy = json!({"name": "Admins", "decision": "allow", "include": [{"group": {"id": group}}]});
        let destination = json!({"type": "private", "cidr": "10.1.2.3/32", "port_range": "5432"});
        let application = json!({"name": "Database", "destinations": [destination], "policies": [policy]});
        put(world, "access-application", ACCOUNT_ID, application);
        put(world, "access-identity-provider", ACCOUNT_ID, json!({"type": "cloudflare"}));
        let tunnel = world.cloudflare.put_tunnel(ACCOUNT_ID, &json!({"name": "edge"})).unwrap();
        let rules =
            json!([{"hostname": "a.example.com", "service": "http://a"}, {"service": "http_status:404"}]);
        world.cloudflare.configure_tunnel(&tunnel, &json!({"ingress": rules})).unwrap();
        let output = export(world, "-n default").await.unwrap();
        assert!(!output.summary.contains("Skipped"), "{}", output.summary);
        let application = spec(&output, "AccessApplication");
        assert_eq!(
            application["policies"][0]["include"],
            json!([{"group": {"groupRef": {"name": "admins"}}}])
        );
        assert_eq!(application["destinations"][0]["portRange"], "5432");
        assert_eq!(spec(&output, "TunnelConfiguration")["ingress"][0]["hostname"], "a.example.com");
        apply(world, &output.text());
        run(world).await;
        access::assert_ready(world);
        assert_eq!(world.cloudflare.log().writes(), 0);
    });
}

#[test]
fn an_application_that_only_its_zone_lists_gets_that_scope() {
    in_world(Options::default(), async |world| {
        add_zone(world, "example.com");
        put(world, "access-application", ACCOUNT_ID, json!({"domain": "wiki.example.com"}));
        assert_eq!(spec(&export(world, "").await.unwrap(), "AccessApplication")["zoneRef"], Value::Null);
        let output = export_with(world, json!({format!("{ACCOUNT_ID}/access/apps"): []})).await;
        assert_eq!(
            spec(&output, "AccessApplication")["zoneRef"]["name"],
            "example-com",
            "{}",
            output.summary
        );
    });
}

#[test]
fn what_cloudflare_upgrades_by_itself_is_not_pinned() {
    in_world(Options::default(), async |world| {
        add_zone(world, "example.com");
        let configs = json!({"production": {"build_image_major_version": 2}});
        put(world, "pages-project", ACCOUNT_ID, json!({"name": "site", "deployment_configs": configs}));
        for (mode, expected) in [("auto", json!([null, null])), ("custom", json!(["flexible", "custom"]))] {
            for settings in [json!({"ssl": "flexible"}), json!({"ssl_automatic_mode": mode})] {
                world.cloudflare.set_object("zone-settings", "example.com", &settings).unwrap();
            }
            let output = export(world, "").await.unwrap();
            let settings = spec(&output, "ZoneSettings");
            assert_eq!(json!([settings["ssl"], settings["sslAutomaticMode"]]), expected);
            assert_eq!(spec(&output, "PagesProject")["production"]["buildImageMajorVersion"], Value::Null);
        }
    });
}

#[test]
fn every_page_of_a_projects_domains_is_exported() {
    in_world(Options::default(), async |world| {
        put(world, "pages-project", ACCOUNT_ID, json!({"name": "site"}));
        for number in 0..21 {
            put(world, "pages-domain", ACCOUNT_ID, json!({"name": format!("d{number}.example.net")}));
        }
        assert_eq!(export(world, "").await.unwrap().text().matches("kind: PagesDomain").count(), 21);
    });
}

#[test]
fn an_empty_list_proves_nothing_without_the_permission() {
    in_world(Options::default(), async |world| {
        world
            .cloudflare
            .set_token(TOKEN, Token::all(ACCOUNT_ID).with_permissions([Permission::AccountSettingsEdit]));
        let summary = export(world, "").await.unwrap().summary;
        for kind in ["Tunnel", "AccessApplication", "AccessGroup", "AccessServiceToken"] {
            let mut unread = summary.lines().filter_map(|line| line.split_once(": the token needs"));
            assert!(unread.any(|(kinds, _)| kinds.trim().split(", ").any(|name| name == kind)), "{summary}");
        }
    });
}

#[test]
fn what_email_routing_has_left_behind_is_exported_or_listed() {
    in_world(Options::default(), async |world| {
        let zone = add_zone(world, "example.com");
        add_record(world, &zone, "TXT", "example.com", "v=spf1 include:_spf.mx.cloudflare.net ~all");
        let catch_all = json!({"catch_all": {"enabled": true, "matchers": [{"type": "all"}], "actions": [{"type": "drop"}]}});
        world.cloudflare.set_object("email-routing", "example.com", &catch_all).unwrap();
        let output = export(world, "").await.unwrap();
        assert_eq!(spec(&output, "DNSRecord")["type"], "TXT");
        assert!(output.summary.contains("Email Routing is off"), "{}", output.summary);
    });
}

#[test]
fn a_plan_shows_the_record_that_a_custom_domain_replaces() {
    in_world(Options::default(), async |world| {
        let zone = add_zone(world, "example.com");
        add_record(world, &zone, "CNAME", "app", "old.example.net");
        put(world, "worker", ACCOUNT_ID, json!({"name": "hello"}));
        let domain = json!({
            "apiVersion": "kflare.dev/v1alpha1", "kind": "WorkerCustomDomain",
            "metadata": {"name": "app", "namespace": "default", "annotations": {"kflare.dev/adoption-policy": "adopt-or-create"}},
            "spec": {"zoneRef": {"name": "example-com"}, "hostname": "app.example.com", "workerName": "hello"},
        });
        let zone = export(world, "-n default --kinds Zone --account-ref main").await.unwrap().text();
        let plan = planned(world, &format!("{zone}\n---\n{domain}")).await.to_string();
        assert!(plan.contains("CNAME app.example.com old.example.net"), "{plan}");
    });
}

/// `organisation.json` has the members, nulls and spellings of the responses that cf-terraforming has recorded.
#[test]
fn load_balancers_alerts_and_jobs_as_cloudflare_returns_them_are_adopted_without_a_write() {
    in_world(Options::default(), async |world| {
        let zone = add_zone(world, "example.com");
        let text =
            include_str!("organisation.json").replace("{account}", ACCOUNT_ID).replace("{zone}", &zone);
        let lists: serde_json::Map<String, Value> = serde_json::from_str(&text).unwrap();
        let (mut answers, mut objects) = (json!(lists), Vec::new());
        for (path, object) in
            lists.iter().flat_map(|(path, list)| list.as_array().unwrap().iter().map(move |it| (path, it)))
        {
            answers[format!("{path}/{}", object["id"].to_string().trim_matches('"'))] = object.clone();
            objects.push(object);
        }
        let output = export_with(world, answers.clone()).await;
        assert_eq!(output.documents.len(), objects.len() + 2, "{}", output.summary);
        assert!(!(output.text() + &output.summary).contains("covert"), "{}", output.summary);
        for (name, keys) in output.documents.iter().flat_map(|document| &document.secrets) {
            let start = ["pager", "workers"].into_iter().find(|start| name.starts_with(start));
            let is_named = |it: &&&Value| {
                start.map_or(it["id"] == 7, |start| as_text(&it["name"]).to_lowercase().starts_with(start))
            };
            let object = objects.iter().find(is_named).unwrap();
            let data = json!({ &keys[0]: object.get("url").unwrap_or(&object["destination_conf"]) });
            let secret =
                json!({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name}, "stringData": data});
            apply(world, &secret.to_string());
        }
        apply(world, &output.text());
        let (client, _, config) = world.ways();
        let _operator = operator::Operator::start(client, answering(world, answers), config);
        tokio::time::sleep(std::time::Duration::from_hours(1)).await;
        access::assert_ready(world);
        assert_eq!(world.cloudflare.log().writes(), 0);
    });
}

#[test]
fn the_virtual_network_of_an_origin_is_named_in_the_summary() {
    in_world(Options::default(), async |world| {
        let origin = json!({"name": "a", "address": "10.0.0.1", "virtual_network_id": "f70ff985-a4ef-4643-bbbc-4a0ed4fc8415"});
        put(world, "load-balancer-pool", ACCOUNT_ID, json!({"name": "inside", "origins": [origin]}));
        let summary = export(world, "--kinds LoadBalancerPool").await.unwrap().summary;
        assert!(summary.contains("the virtual_network_id of an origin"), "{summary}");
    });
}
