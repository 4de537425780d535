//! Tests deleting an Ingress's namespace, its IngressClass, its Tunnel and the Tunnel's namespace in every order, with
//! and without pauses between the deletions.

use harness::scenario::{Failure, Mode, Runner, Script, simulate};
use lab::budget;
use lab::simulation::all;

use crate::repository::root;

const SCENE: &str = r#"
world ingress=classes connector=on
cf create zone example.com status=active
apply {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "edge"}}
apply {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "apps"}}
apply tunnels.yaml
apply {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "web", "namespace": "apps"}, "spec": {"ports": [{"port": 80}]}}
apply {"apiVersion": "networking.k8s.io/v1", "kind": "Ingress", "metadata": {"name": "a", "namespace": "apps"}, "spec": {"ingressClassName": "one", "rules": [{"host": "a.example.com", "http": {"paths": [{"path": "/", "pathType": "Prefix", "backend": {"service": {"name": "web", "port": {"number": 80}}}}]}}]}}
advance 1m
expect cf record a.example.com CNAME count=1
expect deployment/one-cloudflared -n edge exists
cf connect tunnel one
"#;

/// A finalizer that is left would keep its namespace or its Tunnel.
const END: &str = "
advance 5m
expect deployment/one-cloudflared -n edge gone
expect secret/one-cloudflared -n edge gone
expect poddisruptionbudget/one-cloudflared -n edge gone
expect tunnel/one -n edge gone
expect namespace/apps gone
";

const REMOVED: &str = "
expect cf record a.example.com absent
expect cf record _ctic_managed.a.example.com absent
expect cf tunnel one absent
";

/// A deleted namespace waits only two minutes for the routes of its Tunnel. Applying it again must then restore their hosts.
const KEPT: &str = "
expect cf record a.example.com CNAME content=@tunnel/one
expect kept 1
";

fn orders([one, two, three]: [&str; 3]) -> [[&str; 3]; 6] {
    [
        [one, two, three],
        [one, three, two],
        [two, one, three],
        [two, three, one],
        [three, one, two],
        [three, two, one],
    ]
}

/// Runs a script. The sandbox runs no Pods, so this ends the tunnel's connections once its cloudflared is gone.
async fn play(text: &str) -> Result<(), Box<Failure>> {
    let parse = |text| Script::parse("orders", &root().join("scenarios/ingress"), text).unwrap();
    let mut runner = Runner::new(parse(text), Mode::default()).unwrap();
    let disconnect = parse("cf disconnect tunnel one");
    for step in &parse(text).steps {
        runner.step(step).await?;
        let world = &runner.world;
        let is_connected = world.cloudflare.tunnels().iter().any(|tunnel| tunnel["status"] == "healthy");
        if is_connected && world.kubernetes.get("Deployment", Some("edge"), "one-cloudflared").is_none() {
            runner.step(&disconnect.steps[0]).await?;
        }
    }
    Ok(())
}

/// The budget of scripts.
const SCRIPTS_BUDGET: usize = 5;

#[test]
fn namespace_class_and_tunnel_go_in_any_order_and_leave_no_finalizer_and_no_connector() {
    let mut scripts = Vec::new();
    for (tunnel, last) in [("tunnel/one -n edge", ""), ("namespace/edge", "expect namespace/edge gone")] {
        for order in orders(["namespace/apps", "ingressclass/one", tunnel]) {
            for pause in ["", "advance 100ms\n", "advance 30s\n", "advance 5m\n", "crash\nstart\n"] {
                let deletions: String = order.iter().map(|what| format!("delete {what}\n{pause}")).collect();
                let waits = "advance 30s\n".repeat(12);
                let is_kept = order[0] == "namespace/edge" && pause == "advance 5m\n";
                let objects = if is_kept { KEPT } else { REMOVED };
                scripts.push(format!("{}{deletions}{waits}{END}{objects}{last}", SCENE.trim_start()));
            }
        }
    }
    let failures = all(&budget::sample(&scripts, SCRIPTS_BUDGET), |text| {
        let ran = simulate(play(text));
        ran.unwrap().err().map(|failure| format!("{failure}\n{text}\n")).into_iter().collect()
    });
    assert!(failures.is_empty(), "{} orders fail:\n{}", failures.len(), failures.join("\n"));
}
