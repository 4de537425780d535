//! Tests that the gate passes only what it has judged, and has a way through for each intended change.

use clap::Parser;
use serde_json::json;

use super::clusters::with_options;
use super::settings::deployment;
use super::visitors::{
    HOST, ME, RULE, application, configuration, ingress, object, policy, record, resource, serve, tunnel,
    tunnel_record,
};
use super::*;
use crate::command_line::{Cli, Command};
use crate::tests::denying;

pub(super) const CLASS: &str = "cloudflare-tunnel";
const WEB: &str = include_str!("../../../../../../scenarios/ingress/web.yaml");
const N8N: &str = include_str!("../../../../../../deploy/recipes/n8n.yaml");
const N8N_PATHS: &str =
    "n8n.example.com/webhook\nn8n.example.com/webhook-waiting # for forms, too\nn8n.example.com/form*\n";

type IsDenied = fn(&str) -> bool;

/// Runs `test` in a cluster that has the operator's Deployment, and serves these manifests.
pub(super) fn installed(manifests: &str, test: impl AsyncFnOnce(&mut World)) {
    with_options("gateway=on", "apply ../load_balancer/zone.yaml", async |runner| {
        let operator = deployment(&[]).to_string();
        serve(&mut runner.world, &format!("{operator}\n{manifests}")).await;
        runner.world.crash();
        Box::pin(test(&mut runner.world)).await;
    });
}

/// The result of the example workflow's gate.
pub(super) struct Verdict {
    pub(super) passes: bool,
    pub(super) text: String,
}

impl Verdict {
    #[track_caller]
    pub(super) fn passes(&self, says: &[&str]) {
        assert!(self.passes && says.iter().all(|part| self.text.contains(part)), "{}", self.text);
    }

    #[track_caller]
    pub(super) fn fails(&self, says: &[&str]) {
        assert!(!self.passes && says.iter().all(|part| self.text.contains(part)), "{}", self.text);
    }
}

async fn gate_as(client: kube::Client, world: &World, flags: &[&str], manifests: &str) -> Verdict {
    let own = ["kflare", "plan", "--fail-on", "down, public, new-public, withdrawn", "--fail-on-data-loss"];
    let Command::Plan(arguments) = Cli::try_parse_from(own.iter().chain(flags)).unwrap().command else {
        panic!("{flags:?}")
    };
    let manifests = manifest::parse("a.yaml", manifests).unwrap();
    let cluster = inventory(&manifests, client, String::new(), &ProgressHandle::default()).await.unwrap();
    let findings =
        Box::pin(planned_with(&arguments, manifests, Some(&cluster), world.ways().1)).await.unwrap();
    let passes = exit_code(&findings) != ExitCode::from(BLOCKED);
    Verdict { passes, text: text::changes(&findings, Style::default()) }
}

pub(super) async fn gate(world: &World, flags: &[&str], manifests: &str) -> Verdict {
    gate_as(world.ways().0, world, flags, manifests).await
}

fn store() -> String {
    resource("KVNamespace", "carts", "title: carts")
}

pub(super) fn annotate(world: &World, kind: &str, name: &str, key: &str, value: &str) {
    let namespace = (kind != "CloudflareAccount").then_some("default");
    world
        .kubernetes
        .patch(kind, namespace, name, json!({"metadata": {"annotations": {key: value}}}))
        .unwrap();
}

#[test]
fn a_public_path_excuses_nothing_else_of_its_host() {
    installed(&object("v1", "Service", "n8n", "ports: [{port: 5678}]"), async |world| {
        gate(world, &[], N8N).await.fails(&["strangers would reach n8n.example.com/form, "]);
        let one =
            gate(world, &["--allow-public", "n8n.example.com/webhook,n8n.example.com/form*"], N8N).await;
        one.fails(&["strangers would reach n8n.example.com/webhook-waiting;"]);
        gate(world, &["--allow-public", N8N_PATHS], N8N).await.passes(&[]);
        world.start();
        serve(world, N8N).await;
        world.crash();
        let opened = N8N.replace("kflare.dev/login: \"you@example.com\"", "kflare.dev/public: \"true\"");
        gate(world, &["--allow-public", N8N_PATHS], &opened).await.fails(&["--fail-on public"]);
        gate(world, &["--allow-public", "n8n.example.com"], &opened).await.passes(&[]);
        let unasked = N8N.replace("kflare.dev/login: \"you@example.com\"", "example.com/team: a");
        let dropped = gate(world, &["--allow-public", N8N_PATHS], &unasked).await;
        dropped.fails(&["no route would ask for the login of n8n.example.com any more"]);
        let silent = N8N.replace("kflare.dev/public: \"true\"", "example.com/team: a");
        let locked = gate(world, &["--allow-public", N8N_PATHS], &silent).await;
        locked.fails(&["--fail-on down: callers of ", "n8n.example.com/webhook"]);
        gate(world, &[], &silent).await.passes(&["gets a login"]);
        // A host that has nothing but this path.
        let hook = ingress(CLASS, "web", "").replace("path: /,", "path: /hook,");
        gate(world, &[], &hook).await.fails(&["strangers would reach shop.example.com/hook;"]);
        gate(world, &["--allow-public", "shop.example.com/hook/"], &hook).await.passes(&[]);
        gate(world, &["--allow-public", "shop.example.com/ho"], &hook).await.fails(&[]);
    });
}

#[test]
fn a_host_vanishes_only_if_the_list_names_it() {
    let route = ingress(CLASS, "web", "");
    let mail = record("mx", "type: MX, content: mail.example.org, priority: 10")
        + &resource("DNSRecord", "dkim", "name: s1._domainkey, type: CNAME, content: s1.example.org");
    installed(&(route.clone() + &mail), async |world| {
        let dropped = gate(world, &["--delete", "--allow-public", HOST], &route).await;
        dropped.fails(&["--fail-on withdrawn: shop.example.com would no longer be served"]);
        gate(world, &["--delete", "--allow-withdrawn", "- a.example.com\n- shop.example.com\n"], &route)
            .await
            .passes(&[]);
        gate(world, &["--delete"], &mail).await.fails(&["mail to mx.example.com would no longer arrive"]);
        gate(world, &["--delete", "--allow-withdrawn", "mx.example.com"], &mail)
            .await
            .passes(&["2 resources to delete"]);
        let broken = ingress(CLASS, "typo", "");
        gate(world, &["--allow-withdrawn", HOST], &broken).await.fails(&["--fail-on down"]);
    });
}

#[test]
fn a_deletion_that_was_confirmed_in_the_cluster_is_no_loss() {
    installed(&store(), async |world| {
        let flags = ["--delete", "--protect-data=false"];
        gate(world, &flags, &store())
            .await
            .fails(&["if you mean it, first apply kflare.dev/deletion-policy: delete"]);
        let confirmed =
            store().replace("name: carts", "name: carts, annotations: {kflare.dev/deletion-policy: delete}");
        gate(world, &flags, &confirmed).await.fails(&["destroys data"]);
        gate(world, &[], &confirmed).await.passes(&[]);
        apply(world, &confirmed);
        gate(world, &flags, &store()).await.passes(&["1 resource to delete"]);
    });
}

#[test]
fn an_empty_store_is_no_loss_although_the_token_cannot_see_its_workers() {
    installed(&store(), async |world| {
        let permissions = ["Account Settings Read", "Zone Read", "DNS Read", "Workers KV Storage Read"];
        let token = sandbox::cloudflare::Token::all(harness::world::ACCOUNT_ID);
        world.cloudflare.set_token(
            harness::world::TOKEN,
            token.with_permissions(permissions.map(|name| name.parse().unwrap())),
        );
        gate(world, &["--delete"], &store()).await.passes(&["1 resource to delete", "Not checked"]);
        world.cloudflare.set_object("kv", "carts", &json!({"keys": 3})).unwrap();
        gate(world, &["--delete"], &store()).await.fails(&[]);
    });
}

#[test]
fn an_expiry_passes_once_its_age_is_confirmed() {
    let rule = |id: &str, age: u32| {
        format!(
            "{{id: {id}, enabled: true, conditions: {{prefix: {id}/}}, deleteObjectsTransition: {{condition: {{type: Age, maxAge: {age}}}}}}}"
        )
    };
    let bucket = |confirmed: &str, rules: &str| {
        let metadata = format!("logs, annotations: {{kflare.dev/confirm-expiry: '{confirmed}'}}");
        resource("R2Bucket", &metadata, &format!("name: logs, lifecycle: [{rules}]"))
    };
    installed(&bucket("", ""), async |world| {
        let (one, both) = (rule("a", 864_000), format!("{}, {}", rule("a", 864_000), rule("b", 86_400)));
        gate(world, &[], &bucket("", &one)).await.fails(&["set annotation kflare.dev/confirm-expiry"]);
        gate(world, &[], &bucket("864000", &one)).await.passes(&["Cloudflare will delete"]);
        gate(world, &[], &bucket("864000", &both)).await.fails(&["destroys data"]);
    });
}

#[test]
fn a_host_whose_objects_are_retained_stays_published() {
    let worker = resource("WorkerScript", "api", "name: api, script: 'export default { fetch() {} }'");
    let ways = [
        record("shop", "type: A, content: 192.0.2.1, proxied: true"),
        record("shop", "type: A, content: 192.0.2.1"),
        record("shop", "type: CNAME, content: origin.example.org, proxied: true")
            + &policy(ME)
            + &application(),
        tunnel("blue") + &configuration("blue", RULE) + &tunnel_record("shop", "blue"),
        worker.clone()
            + &resource(
                "WorkerCustomDomain",
                "shop",
                "hostname: shop.example.com, workerScriptRef: {name: api}",
            ),
        worker
            + &record("shop", "type: AAAA, content: '100::', proxied: true")
            + &resource("WorkerRoute", "api", "pattern: 'shop.example.com/*', workerScriptRef: {name: api}"),
    ];
    for way in ways {
        let retained =
            way.replace("}, spec: {", ", annotations: {kflare.dev/deletion-policy: retain}}, spec: {");
        installed(&retained, async |world| {
            let verdict = gate(world, &["--delete"], &retained).await;
            verdict.passes(&["0 writes", "shop.example.com", "published without a manifest"]);
            if way.contains(RULE) {
                let service = WEB.split("---").next().unwrap();
                gate(world, &["--delete"], &format!("{service}{retained}")).await.fails(&[HOST]);
            }
        });
    }
}

#[test]
fn a_route_of_another_installation_is_not_judged() {
    let class = |name: &str, controller: &str| {
        object("networking.k8s.io/v1", "IngressClass", name, &format!("controller: {controller}"))
    };
    let mut other = deployment(&["--controller-class=example.com/c"]);
    other["metadata"]["namespace"] = json!("default");
    let classes = class("b", "kflare.dev/team-b")
        + &class("c", "example.com/c")
        + &class("nginx", "k8s.io/ingress-nginx");
    installed(&format!("{classes}---\n{other}\n"), async |world| {
        for class in ["b", "c"] {
            gate(world, &[], &ingress(class, "web", ""))
                .await
                .fails(&["Ingress default/shop", "--operator-namespace"]);
        }
        gate(world, &[], &ingress("nginx", "web", "")).await.passes(&[]);
        apply(world, &ingress("b", "web", ""));
        gate(world, &[], &(ingress("b", "web", "") + &store())).await.passes(&["1 resource to create"]);
        gate(world, &[], &ingress("nginx", "web", "")).await.fails(&["another kflare"]);
        gate(world, &["--delete"], &ingress("b", "web", "")).await.fails(&["another kflare"]);
        gate(world, &[], &WEB.replace("port: 80", "port: 81")).await.fails(&["another kflare"]);
    });
}

#[test]
fn what_the_job_may_not_read_fails_only_the_edits_that_may_affect_a_host() {
    installed("", async |world| {
        let service = WEB.split("---").next().unwrap().replace("name: http", "name: other");
        let gates: [(IsDenied, &str); 3] = [
            (|path| path.ends_with("/ingressclasses"), "ingressclasses"),
            (|path| path.ends_with("/ingresses"), "ingresses"),
            (|path| path.ends_with("/deployments"), "default tunnel"),
        ];
        for (is_denied, says) in gates {
            gate_as(denying(world, is_denied), world, &[], &service).await.fails(&[says]);
            gate_as(denying(world, is_denied), world, &[], &store()).await.passes(&["1 resource to create"]);
        }
    });
}

#[test]
fn a_selector_that_matches_nothing_and_an_unrendered_variable_fail() {
    installed("", async |world| {
        let flags = ["--prune", "-l", "team=shop"];
        gate(world, &flags, &store()).await.fails(&["--selector matches no object and no manifest"]);
        gate(world, &flags, &store().replace("name: carts", "name: carts, labels: {team: shop}"))
            .await
            .passes(&[]);
        let route = ingress(CLASS, "web", "kflare.dev/login: '${ADMINS}'");
        gate(world, &[], &route)
            .await
            .fails(&["cannot judge all hosts: a.yaml:2: ${…} looks like a variable"]);
    });
}

#[test]
fn a_destination_can_move_between_applications_but_not_be_shared() {
    let application = |name: &str, addresses: &str| {
        let policy = format!("{{name: Me, decision: allow, include: [{ME}]}}");
        resource("AccessApplication", name, &format!("{addresses}, policies: [{policy}]"))
    };
    let office = |destination: &str| {
        application("office", &format!("domain: office.example.com, destinations: [{{uri: {destination}}}]"))
    };
    let (old, crm) = (office("web.example.com"), application("crm", "domain: crm.example.com"));
    installed(&(old.clone() + &crm), async |world| {
        let new = application("web", "domain: web.example.com");
        gate(world, &[], &new).await.fails(&["! AccessApplication default/web", "AlreadyExists"]);
        let edited = application("crm", "domain: crm.example.com, destinations: [{uri: web.example.com}]");
        gate(world, &[], &(old + &edited)).await.fails(&["! AccessApplication default/crm", "AlreadyExists"]);
        for taker in [new, edited] {
            gate(world, &[], &(office("wiki.example.com") + &taker)).await.passes(&[]);
        }
    });
}

#[test]
fn a_pages_domain_becomes_public_with_its_record_and_not_with_any_other() {
    let domain = "projectRef: {name: docs}, name: docs.example.com";
    let site = resource("PagesProject", "docs", "name: docs, productionBranch: main")
        + &object(kinds::names::API_VERSION, "PagesDomain", "docs", domain);
    installed(&site, async |world| {
        gate(world, &[], &record("note", "type: TXT, content: hello"))
            .await
            .passes(&["1 resource to create"]);
        let own = record("docs", "type: CNAME, content: docs.pages.dev, proxied: true");
        gate(world, &[], &own).await.fails(&["strangers would reach docs.example.com"]);
    });
}

#[test]
fn a_pages_domain_loses_its_login_but_stays_up_without_the_proxy() {
    let domain = "projectRef: {name: docs}, name: docs.example.com";
    let login =
        format!("domain: docs.example.com, policies: [{{name: Me, decision: allow, include: [{ME}]}}]");
    let cname =
        |proxied| record("docs", &format!("type: CNAME, content: docs.pages.dev, proxied: {proxied}"));
    let site = resource("PagesProject", "docs", "name: docs, productionBranch: main")
        + &object(kinds::names::API_VERSION, "PagesDomain", "docs", domain)
        + &resource("AccessApplication", "docs", &login);
    installed(&(site + &cname(true)), async |world| {
        let verdict = gate(world, &[], &cname(false)).await;
        verdict.fails(&["docs.example.com", "becomes public"]);
        assert!(!verdict.text.contains("goes down"), "{}", verdict.text);
    });
}

#[test]
fn a_paused_custom_domain_that_is_not_attached_fails_no_other_edit() {
    let site = resource("WorkerScript", "api", "name: api, script: 'export default {}'");
    installed(&site, async |world| {
        let spec = json!({
            "hostname": "api.example.com",
            "workerScriptRef": { "name": "api" },
            "zoneRef": { "name": "example-com" },
        });
        let paused = json!({
            "apiVersion": kinds::names::API_VERSION,
            "kind": "WorkerCustomDomain",
            "metadata": { "name": "api", "namespace": "default", "annotations": { kinds::names::PAUSED: "true" } },
            "spec": spec,
        });
        world.kubernetes.apply(paused).unwrap();
        gate(world, &[], &store()).await.passes(&["1 resource to create"]);
    });
}
