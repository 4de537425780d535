//! Tests plans beside another cluster of the same owner, and sets up such clusters for the tests of other commands.

use std::path::Path;

use harness::scenario::{Mode, Runner, Script, simulate};

use super::*;

/// A cluster with the chart's defaults, whose tunnel `edge` serves `web.example.com`.
const SERVING: &str = "world owner=prod registry=example.com drift=1h grace=30s ingress=on
    cf create zone example.com status=active
    apply class.yaml web.yaml
    settle
    cf connect tunnel edge
    advance 1m";

/// The steps that add a ready standby with a tunnel of its own.
pub(crate) const STANDBY: &str = "cluster green tunnel=green
    apply class.yaml web.yaml
    settle
    cf connect tunnel green
    advance 3m";

/// Runs `test` after the scenario `steps`, which follow those for a serving cluster.
pub(crate) fn beside_serving_cluster(steps: &str, test: impl AsyncFnOnce(&mut World)) {
    with_runner(steps, async |runner| test(&mut runner.world).await);
}

/// Runs further steps of a scenario.
pub(crate) async fn perform(runner: &mut Runner, steps: &str) {
    for step in &Script::parse("test", Path::new("../../scenarios/ingress"), steps).unwrap().steps {
        runner.step(step).await.unwrap();
    }
}

/// Like [`beside_serving_cluster`], for a test that [performs](perform) further steps.
pub(crate) fn with_runner(steps: &str, test: impl AsyncFnOnce(&mut Runner)) {
    with_options("", steps, test);
}

/// The same, with more options for the scenario's `world`.
pub(crate) fn with_options(options: &str, steps: &str, test: impl AsyncFnOnce(&mut Runner)) {
    let text = format!("{}\n{steps}", SERVING.replacen("world", &format!("world {options}"), 1));
    let script = Script::parse("test", Path::new("../../scenarios/ingress"), &text);
    simulate(async {
        let mut runner = Runner::new(script.unwrap(), Mode::default()).unwrap();
        runner.run().await.unwrap();
        test(&mut runner).await;
    })
    .unwrap();
}

/// The steps that stop the operator and rename its default tunnel in the dashboard.
pub(crate) const RENAMED: &str = "crash\ncf set tunnel edge name=production";

#[test]
fn a_renamed_default_tunnel_is_kept_with_a_warning() {
    beside_serving_cluster(RENAMED, async |world| {
        let findings = ask(world, Ask::apply(include_str!("../../../../../../scenarios/ingress/web.yaml")))
            .await
            .unwrap();
        let text = text::render(&findings, Style { colour: false, verbose: true, columns: None });
        assert!(text.contains("TunnelRenamed") && findings.is_at_rest(), "{text}");
    });
}

/// Returns the text of a plan for the manifests of the scenarios.
async fn plan_text(world: &World, manifests: &str) -> String {
    let findings = ask(world, Ask::apply(manifests)).await.unwrap();
    text::render(&findings, Style { colour: false, verbose: true, columns: None })
}

const WEB: &str = include_str!("../../../../../../scenarios/ingress/web.yaml");

#[test]
fn a_tunnel_with_other_hosts_is_refused_until_the_manifests_name_them() {
    beside_serving_cluster("cluster staging\napply class.yaml\nadvance 1m\ncrash", async |world| {
        let text = plan_text(world, &WEB.replace("web.example.com", "staging.example.com")).await;
        assert!(text.contains("TunnelConfigurationConflict") && text.contains("(web.example.com)"), "{text}");
        assert!(text.contains("kflare clusters forget main-") && text.contains("not applied"), "{text}");
        let text = plan_text(world, WEB).await;
        assert!(!text.contains("TunnelConfigurationConflict"), "{text}");
    });
}

#[test]
fn hosts_follow_a_changed_tunnel_name_unless_that_tunnel_has_others() {
    let steps =
        "cluster staging tunnel=staging\napply class.yaml ../clusters/other_host.yaml\nadvance 1m\ncrash";
    let manifests = include_str!("../../../../../../scenarios/clusters/other_host.yaml");
    with_runner(steps, async |runner| {
        perform(runner, "cluster staging tunnel=new").await;
        let text = plan_text(&runner.world, manifests).await;
        assert!(text.contains("Rules of tunnel new") && text.contains("Rules of tunnel staging"), "{text}");
        assert!(!text.contains("Conflict") && !text.contains("does not settle"), "{text}");
        perform(runner, "cluster staging tunnel=edge").await;
        let text = plan_text(&runner.world, manifests).await;
        assert!(text.contains("TunnelConfigurationConflict") && text.contains("(web.example.com)"), "{text}");
    });
}

#[test]
fn the_rules_of_gateways_stay_while_gateway_api_is_off() {
    let steps = "apply ../gateway/base.yaml ../gateway/native.yaml
        patch httproute/web {\"spec\": {\"hostnames\": [\"docs.example.com\"]}}
        advance 2m\ncrash\ncluster main gateway=off";
    with_options("gateway=on", steps, async |runner| {
        let findings = ask(&runner.world, Ask::apply(WEB)).await.unwrap();
        let text = text::render(&findings, Style { colour: false, verbose: true, columns: None });
        assert!(findings.is_at_rest() && text.contains("docs.example.com"), "{text}");
    });
}

#[test]
fn a_narrowed_rule_is_shown_as_kept_for_the_cluster_that_holds_it() {
    beside_serving_cluster("cluster green\napply class.yaml web.yaml\nadvance 3m\ncrash", async |world| {
        let narrowed =
            include_str!("../../../../../../scenarios/ingress/web.yaml").replace("path: /", "path: /public");
        let findings = ask(world, Ask::apply(&narrowed)).await.unwrap();
        let text = text::render(&findings, Style { colour: false, verbose: true, columns: None });
        assert!(text.contains("(kept for cluster main-"), "{text}");
        assert!(!text.lines().any(|line| line.trim_start().starts_with("- ")), "{text}");
    });
}

#[test]
fn a_misspelled_login_moves_no_host_and_its_closed_rule_is_then_in_sync() {
    let misspelled = include_str!("../../../../../../scenarios/ingress/web.yaml")
        .replace("namespace: default", "namespace: default\n  annotations: {kflare.dev/access: wbe}");
    let planned = async |world: &World| {
        let findings = ask(world, Ask::apply(&misspelled)).await.unwrap();
        text::render(&findings, Style { colour: false, verbose: true, columns: None })
    };
    with_runner(&format!("{STANDBY}\ncluster main"), async |runner| {
        let text = planned(&runner.world).await;
        assert!(text.contains("http_status:503") && !text.contains("cfargotunnel.com"), "{text}");
        perform(runner, "annotate ingress/web kflare.dev/access=wbe\nadvance 1m").await;
        let text = planned(&runner.world).await;
        assert!(!text.lines().any(|line| line.trim_start().starts_with("- ")), "{text}");
    });
}

#[test]
fn a_plan_waits_for_one_timeout() {
    for path in [None, Some("dns_records".to_owned())] {
        beside_serving_cluster("crash", async |world| {
            let target = sandbox::fault::Target { path, ..Default::default() };
            world.cloudflare.faults().arm(sandbox::fault::Fault::TimeoutBeforeCommit, target, 0, u32::MAX);
            let ((client, cloudflare, config), handle) = (world.ways(), ProgressHandle::default());
            let cluster = inventory(&[], client, String::new(), &handle).await.unwrap();
            let watched = Arc::new(Calls::default()).watch("", cloudflare, handle);
            let question = PlanRequest {
                manifests: Vec::new(),
                intent: Intent::Apply,
                prune: None,
                all: true,
                namespace: None,
                token: None,
                urls: &[],
                validates_rules: false,
                has_deployment: true,
                is_for_visitors: false,
            };
            let began = tokio::time::Instant::now();
            let findings =
                Box::pin(find(question, Some(&cluster), watched, &config, world.clock.now())).await.unwrap();
            let text = text::render(&findings, Style::default());
            assert!(text.contains("request timed out") && !findings.is_at_rest(), "{text}");
            assert_eq!(began.elapsed().as_secs() / config.timings.cloudflare_request.as_secs(), 1, "{text}");
        });
    }
}
