//! Tests what `kflare status` and `kflare check` say about a frozen account and a paused resource.

use super::*;
use crate::commands::check::tests::checked;
use crate::commands::plan::tests::clusters::{perform, with_runner};

const FREEZE: &str = "annotate cloudflareaccount/main kflare.dev/management-policy=observe\nsettle";

fn queues(delay: u32) -> String {
    let apply = |name: &str| {
        let spec =
            serde_json::json!({ "accountRef": { "name": "main" }, "name": name, "deliveryDelay": delay });
        let (version, metadata) = (names::API_VERSION, serde_json::json!({ "name": name }));
        let queue =
            serde_json::json!({ "apiVersion": version, "kind": "Queue", "metadata": metadata, "spec": spec });
        format!("apply {queue}\n")
    };
    ["a", "b", "c"].map(apply).concat() + "settle"
}

/// Returns the overview, the trace of a host, and the output of `kflare check`.
async fn outputs(world: &World) -> [String; 3] {
    let snapshot = read(world, world.ways().0).await;
    let all = report(&snapshot, None).unwrap();
    let [overview, trace] =
        [false, true].map(|is_trace| text::render(&all, is_trace, Page::plain(usize::MAX)));
    [overview, trace, checked(world).await.1]
}

#[test]
fn a_freeze_comes_first_and_what_waits_takes_one_line() {
    with_runner(&queues(1), async |runner| {
        let failures = checked(&runner.world).await.0;
        assert!(outputs(&runner.world).await.iter().all(|output| !output.contains("frozen")));
        perform(runner, &format!("{FREEZE}\n{}", queues(2))).await;
        let [overview, trace, check] = outputs(&runner.world).await;
        for output in [&overview, &trace, &check] {
            let first = output.lines().next().unwrap();
            assert!(
                first.contains("CloudflareAccount main: frozen") && first.contains("failover is off"),
                "{output}"
            );
        }
        for output in [&overview, &check] {
            assert_eq!(output.matches("changes wait while").count(), 1, "{output}");
        }
        assert_eq!(checked(&runner.world).await.0, failures, "{check}");
    });
}

#[test]
fn a_route_that_waits_for_a_freeze_is_down_only_at_its_new_host() {
    let paths = r#"{"paths": [{"path": "/", "pathType": "Prefix", "backend": {"service": {"name": "web", "port": {"number": 80}}}}]}"#;
    let rules =
        ["web", "new"].map(|name| format!(r#"{{"host": "{name}.example.com", "http": {paths}}}"#)).join(",");
    with_runner(
        &format!("{FREEZE}\npatch ingress/web {{\"spec\": {{\"rules\": [{rules}]}}}}\nsettle"),
        async |runner| {
            let snapshot = read(&runner.world, runner.world.ways().0).await;
            let states =
                ["web.example.com", "new.example.com"].map(|host| followed(&snapshot, host, None).state);
            assert_eq!(states, [State::Warning, State::Broken]);
        },
    );
}

#[test]
fn no_command_advises_resuming_without_a_look_at_the_plan() {
    let pause =
        "annotate queue/a kflare.dev/paused=true\nannotate ingress/web kflare.dev/paused=true\nsettle";
    with_runner(&format!("{}\n{pause}", queues(1)), async |runner| {
        for output in outputs(&runner.world).await {
            let lines = Vec::from_iter(output.lines().filter(|line| line.contains("paused")));
            assert!(
                !lines.is_empty() && lines.iter().all(|line| line.contains("kflare plan --all")),
                "{output}"
            );
        }
    });
}
