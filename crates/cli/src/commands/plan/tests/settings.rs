//! Tests that a plan takes the operator's settings from its Deployment.

use clap::Parser;
use harness::world::{ACCOUNT_ID, SECRET_NAME, SECRET_NAMESPACE};
use serde_json::json;

use super::ingresses::furnish;
use super::*;
use crate::command_line::{Cli, Command};

const WEB: &str = include_str!("../../../../../../scenarios/ingress/web.yaml");
const ZONE: &str = include_str!("../../../../../../scenarios/dns_record/zone.yaml");
const WWW: &str = include_str!("../../../../../../scenarios/dns_record/www.yaml");

/// The operator's Deployment, with the default tunnel `edge` and these further arguments.
pub(crate) fn deployment(arguments: &[&str]) -> Value {
    let all = manifest::parse("", include_str!("../../../../../../deploy/kustomize/operator.yaml")).unwrap();
    let mut deployment = all.into_iter().find(|it| it.object["kind"] == "Deployment").unwrap().object;
    let container = &mut deployment["spec"]["template"]["spec"]["containers"][0];
    container["args"] =
        json!([&["run", "--cloudflare-tunnel-name=edge", "--dns-comment-template="], arguments].concat());
    container["env"].as_array_mut().unwrap().extend([
        json!({"name": "CLOUDFLARE_ACCOUNT_ID", "value": ACCOUNT_ID}),
        json!({"name": "CLOUDFLARE_API_TOKEN", "valueFrom": {"secretKeyRef": {"name": SECRET_NAME, "key": "CF_API_TOKEN"}}}),
    ]);
    deployment
}

async fn plan_as(client: kube::Client, world: &World, flags: &str, manifests: &str) -> (ExitCode, String) {
    let line = Cli::try_parse_from(format!("kflare plan {flags}").split_whitespace()).unwrap();
    let Command::Plan(arguments) = line.command else { panic!("{flags}") };
    let manifests = manifest::parse("a.yaml", manifests).unwrap();
    let cluster = inventory(&manifests, client, String::new(), &ProgressHandle::default()).await.unwrap();
    let findings =
        Box::pin(planned_with(&arguments, manifests, Some(&cluster), world.ways().1)).await.unwrap();
    let text = match arguments.output {
        Output::Json => json::render(&findings).to_string(),
        _ => text::changes(&findings, Style { verbose: arguments.verbose, ..Style::default() }),
    };
    (exit_code(&findings), text)
}

async fn says(world: &World, flags: &str, manifests: &str, code: u8, parts: &[&str]) {
    let (found, text) = plan_as(world.ways().0, world, flags, manifests).await;
    assert!(found == code.into() && parts.iter().all(|it| text.contains(it)), "{flags}: {found:?} {text}");
}

#[test]
fn the_default_tunnel_needs_no_flag() {
    in_world(Options { ingress: Some(String::new()), ..Options::default() }, async |world| {
        furnish(world);
        apply(world, WEB);
        run(world).await;
        says(world, "--all", "", 2, &["found no Deployment of kflare"]).await;
        apply(world, &deployment(&[]).to_string());
        let found = "the operator is Deployment kflare-system/kflare";
        says(world, "--all --verbose", "", 0, &[found]).await;
        assert_eq!(plan_as(world.ways().0, world, "", WEB).await.1, "No changes.\n");
        let new = WEB.replace("name: web", "name: new").replace("host: ", "host: new-");
        says(world, "", &new, 2, &["new-"]).await;
        says(world, "--domain-filter=example.net", &new, 1, &["HostFiltered"]).await;
        says(
            world,
            "--all --operator-namespace=default",
            "",
            2,
            &["select one with --operator-namespace kflare-system"],
        )
        .await;
        // A token that cannot be read leaves the rules uncompared, which is not "no changes".
        let denied = crate::tests::denying(world, |path| path.contains("secrets"));
        let (code, text) = plan_as(denied, world, "", WEB).await;
        assert!(
            code != ExitCode::SUCCESS && text.contains("the plan lacks some of the operator's settings"),
            "{text}"
        );
    });
}

#[test]
fn a_rule_gets_the_instance_id_of_the_operator() {
    in_world(Options::default(), async |world| {
        apply(world, ZONE);
        run(world).await;
        apply(world, &deployment(&["--instance-id=staging"]).to_string());
        let rule = json!({
            "apiVersion": "kflare.dev/v1alpha1", "kind": "WAFCustomRule", "metadata": {"name": "d", "namespace": "default"},
            "spec": {"zoneRef": {"name": "example-com"}, "action": "block", "expression": "ssl"},
        });
        says(world, "-o json", &rule.to_string(), 2, &["kflare-staging-bd49dbd4f1412392b3d60737d229a9da"])
            .await;
    });
}

#[test]
fn a_flag_overrides_a_setting_from_any_source() {
    in_world(Options::default(), async |world| {
        apply(world, ZONE);
        apply(world, WWW);
        run(world).await;
        let data = json!({"DEFAULT_DELETION_POLICY": "retain"});
        let metadata = json!({"name": "settings", "namespace": SECRET_NAMESPACE});
        apply(
            world,
            &json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": data}).to_string(),
        );
        let mut of_config_map = deployment(&[]);
        let container = &mut of_config_map["spec"]["template"]["spec"]["containers"][0];
        container["env"].as_array_mut().unwrap().retain(|it| it["name"] != "DEFAULT_DELETION_POLICY");
        container["envFrom"] = json!([{"configMapRef": {"name": "settings"}}]);
        for deployment in [deployment(&["--default-deletion-policy=retain"]), of_config_map] {
            apply(world, &deployment.to_string());
            says(world, "--delete", WWW, 2, &["0 writes"]).await;
            says(world, "--delete --default-deletion-policy=delete", WWW, 2, &["1 resource to delete"]).await;
        }
    });
}

#[test]
fn only_manifests_outside_the_scope_widen_it() {
    in_world(Options::default(), async |world| {
        apply(world, ZONE);
        run(world).await;
        apply(world, WWW);
        apply(world, &deployment(&["--watch-namespaces", SECRET_NAMESPACE]).to_string());
        let (_, text) = plan_as(world.ways().0, world, "--all", "").await;
        assert!(
            !text.contains("DNSRecord") && text.contains("limited to the namespaces kflare-system"),
            "{text}"
        );
        says(world, "", WWW, 2, &["+ DNSRecord default/www", "does not watch DNSRecord default/www"]).await;
    });
}

#[test]
fn a_preview_of_tenants_names_a_zone_that_allows_all_namespaces() {
    in_world(Options::default(), async |world| {
        let entry = "allowedReferences: [{hostnames: [example.com], namespaces: {from: All}}]";
        apply(world, &ZONE.replace("spec: {", &format!("spec: {{{entry}, ")));
        run(world).await;
        for (flags, is_named) in [("--all", false), ("--all --trusted-namespaces=default", true)] {
            let (code, text) = plan_as(world.ways().0, world, flags, "").await;
            let has_warning = text.contains("Zone default/example-com lets every namespace use example.com");
            assert_eq!((code, has_warning), (ExitCode::SUCCESS, is_named), "{flags}: {text}");
        }
    });
}
