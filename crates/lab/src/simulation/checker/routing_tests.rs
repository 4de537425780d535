//! Plants wrong rules beside the outcomes that the model of routes accepts for routes that compete.

use std::path::Path;

use harness::checker::object::text;
use harness::scenario::{Mode, Runner, Script, simulate};
use serde_json::{Value, json};

use super::unserved;

const HOST: &str = "web.example.com";
const LOGIN: &str = "kflare.dev/login=ann@example.com";

fn ingress(name: &str, path: &str, path_type: &str, service: &str) -> String {
    let backend = json!({ "service": { "name": service, "port": { "number": 80 } } });
    let paths = json!([{ "path": path, "pathType": path_type, "backend": backend }]);
    let spec =
        json!({ "ingressClassName": "tunnel", "rules": [{ "host": HOST, "http": { "paths": paths } }] });
    applied("networking.k8s.io/v1", "Ingress", &json!({ "name": name }), &spec)
}

/// An Ingress that sends a whole host to Traefik.
fn list(host: &str) -> String {
    let backend = json!({ "service": { "name": "traefik", "port": { "number": 80 } } });
    let spec =
        json!({ "ingressClassName": "tunnel", "defaultBackend": backend, "rules": [{ "host": host }] });
    applied("networking.k8s.io/v1", "Ingress", &json!({ "name": "list", "namespace": "proxy" }), &spec)
}

fn route(path: &str, path_type: &str, service: &str) -> String {
    let matches = json!([{ "path": { "type": path_type, "value": path } }]);
    let rules = json!([{ "matches": matches, "backendRefs": [{ "name": service, "port": 80 }] }]);
    let spec = json!({ "parentRefs": [{ "name": "g" }], "hostnames": [HOST], "rules": rules });
    let listeners = json!([{ "name": "http", "protocol": "HTTP", "port": 80 }]);
    let objects = [
        ("GatewayClass", "tunnel", json!({ "controllerName": kinds::names::gateway::CONTROLLER })),
        ("Gateway", "g", json!({ "gatewayClassName": "tunnel", "listeners": listeners })),
        ("HTTPRoute", "web", spec),
    ];
    objects
        .map(|(kind, name, spec)| {
            applied("gateway.networking.k8s.io/v1", kind, &json!({ "name": name }), &spec)
        })
        .concat()
}

fn applied(api_version: &str, kind: &str, metadata: &Value, spec: &Value) -> String {
    format!(
        "apply {}\n",
        json!({ "apiVersion": api_version, "kind": kind, "metadata": metadata, "spec": spec })
    )
}

/// Requires that the model accepts the rules of the operator, and returns what it finds once `plant` has edited each of them.
#[track_caller]
fn found(steps: &str, plant: impl Fn(&mut Value)) -> String {
    let world =
        "world ingress=account gateway=on resources=routing\ncf create zone example.com status=active";
    let steps = format!("{world}\napply base.yaml\n{steps}\nadvance 2m\ncrash");
    let script = Script::parse("test", Path::new("../../scenarios/ingress_controller"), &steps).unwrap();
    let run = async {
        let mut runner = Runner::new(script, Mode { history: true, ..Mode::default() }).unwrap();
        runner.run().await.unwrap();
        assert_eq!(unserved(&runner.world).all(), [""; 0]);
        let (api, tunnel) = (&runner.world.cloudflare, runner.world.cloudflare.tunnels().remove(0));
        let mut config = api.tunnel_configuration(text(&tunnel, "/id")).unwrap()["config"].take();
        config["ingress"].as_array_mut().unwrap().iter_mut().for_each(&plant);
        api.configure_tunnel(text(&tunnel, "/id"), &config).unwrap();
        unserved(&runner.world).all().join("\n")
    };
    simulate(run).unwrap()
}

/// Replaces a text in a field of a rule.
fn replacing(field: &'static str, old: &'static str, new: &'static str) -> impl Fn(&mut Value) {
    move |rule| {
        if let Some(value) = rule[field].as_str() {
            rule[field] = value.replace(old, new).into();
        }
    }
}

#[test]
fn a_route_that_has_lost_its_login_may_serve_a_shared_path_only_behind_it() {
    let [old, new] = ["old", "new"].map(|name| {
        format!("{}annotate ingress/{name} {LOGIN}\nadvance 1m\n", ingress(name, "/", "Prefix", "web"))
    });
    let steps = format!("{old}annotate ingress/old kflare.dev/login-\n{new}");
    let open = found(&steps, |rule| drop(rule.as_object_mut().unwrap().remove("originRequest")));
    assert!(open.contains("/ leads to http://web.default.svc.cluster.local:80, not to"), "{open}");
}

#[test]
fn a_refused_route_excuses_only_the_backend_of_the_hosts_holder() {
    let refused = ingress("web", "/admin", "Prefix", "admin");
    for login in [String::new(), format!("annotate ingress/web {LOGIN}")] {
        let steps = format!("{}advance 1m\n{refused}{login}", list(HOST));
        let wrong = found(&steps, replacing("service", "traefik.proxy", "nginx.proxy"));
        assert!(wrong.contains("/admin leads to http://nginx"), "{wrong}");
    }
}

#[test]
fn a_wildcard_is_copied_only_for_a_host_with_a_login() {
    let protected = ingress("web", "/admin", "Prefix", "admin").replace("\"tunnel\"", "\"traefik\"");
    let steps = format!("{}{protected}annotate ingress/web {LOGIN}", list("*.example.com"));
    let left = found(&steps, replacing("hostname", HOST, "other.example.com"));
    assert!(left.contains("other.example.com has a rule, but no Ingress asks for it"), "{left}");
}

#[test]
fn an_httproute_wins_a_tie_and_an_equal_pattern() {
    let pattern = "/v[0-9]+";
    for (path, [of_ingress, of_route]) in
        [("/", ["Prefix", "PathPrefix"]), (pattern, ["ImplementationSpecific", "RegularExpression"])]
    {
        let steps = ingress("web", path, of_ingress, "web") + &route(path, of_route, "admin");
        let wrong = found(&steps, replacing("service", "//admin.", "//web."));
        assert!(wrong.contains("not to {\"http://admin.default"), "{wrong}");
    }
}

/// The operator is stopped before each change, so Cloudflare is left as a faulty one would leave it.
#[test]
fn a_change_that_does_not_reach_cloudflare_is_found() {
    let setup = r#"world gateway=on
        cf create zone example.com
        apply gateway.yaml
        patch gatewayclass/cloudflare-tunnel {"spec": {"parametersRef": null}}
        settle
        crash"#;
    let filtered = json!([{
        "matches": [{ "path": { "type": "PathPrefix", "value": "/" } }],
        "filters": [{ "type": "ExtensionRef" }],
        "backendRefs": [{ "name": "wiki", "port": 80 }],
    }]);
    let mut plain = filtered.clone();
    plain[0]["filters"].take();
    let script = Script::parse("test", Path::new("../../deploy/samples/gateway"), setup).unwrap();
    simulate(async {
        let mut runner = Runner::new(script, Mode { history: true, ..Mode::default() }).unwrap();
        runner.run().await.unwrap();
        let after = |spec: Value| {
            runner.world.kubernetes.patch("HTTPRoute", None, "wiki", json!({ "spec": spec })).unwrap();
            unserved(&runner.world).all().concat()
        };
        assert_eq!(after(json!({ "rules": plain })), "");
        assert!(after(json!({ "rules": filtered })).contains("not to {\"http_status:500"));
        let detached = after(json!({ "parentRefs": [] }));
        for part in [
            "HTTPRoute wiki is not let go",
            "CNAME wiki.example.com stands for nobody",
            "not to {\"http_status:404",
        ] {
            assert!(detached.contains(part), "{detached}");
        }
        let (api, rules) = (&runner.world.cloudflare, json!([{ "service": "http_status:503" }]));
        api.configure_tunnel(text(&api.tunnels()[0], "/id"), &json!({ "ingress": rules })).unwrap();
        assert!(after(json!({})).contains("wiki.example.com/ leads to http_status:503"));
    })
    .unwrap();
}
