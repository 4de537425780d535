//! Tests `kflare status` and `kflare check --visit` for a user who may read one namespace, as with the role `edit`.

use harness::edge::BesideApi;
use kube::client::Body;
use operator::cloudflare::transport::in_process;
use tower::BoxError;

use super::*;
use crate::commands::plan::tests::clusters::{perform, with_options};
use crate::commands::status::tests::{overview_of, traced};

/// The rights of `edit` that the commands can use. They include no kind of the cluster, and none of Gateway API.
const SHOP: &str = r#"
    apply {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}}
    apply {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "Role", "metadata": {"name": "edit", "namespace": "shop"}, "rules": [{"apiGroups": ["", "apps", "discovery.k8s.io", "events.k8s.io", "networking.k8s.io", "coordination.k8s.io", "kflare.dev"], "resources": ["*"], "verbs": ["get", "list"]}]}
    apply {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "RoleBinding", "metadata": {"name": "edit", "namespace": "shop"}, "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "Role", "name": "edit"}, "subjects": [{"kind": "User", "name": "dev"}]}
    apply {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "web", "namespace": "shop"}, "spec": {"clusterIP": "10.0.0.11", "ports": [{"port": 80}]}}
"#;

fn ingress(name: &str, service: &str, annotations: &serde_json::Value) -> String {
    let backend = json!({"service": {"name": service, "port": {"number": 80}}});
    let paths = json!([{"path": "/", "pathType": "Prefix", "backend": backend}]);
    let rules = json!([{"host": format!("{name}.example.com"), "http": {"paths": paths}}]);
    let ingress = json!({
        "apiVersion": "networking.k8s.io/v1", "kind": "Ingress",
        "metadata": {"name": name, "namespace": "shop", "annotations": annotations},
        "spec": {"ingressClassName": "cloudflare-tunnel", "rules": rules},
    });
    format!("apply {ingress}\n")
}

fn in_shop(test: impl AsyncFnOnce(&mut harness::scenario::Runner)) {
    let login = json!({"kflare.dev/login": "ada@example.com"});
    let routes = [
        ingress("shop", "web", &json!({})),
        ingress("admin", "web", &login),
        ingress("gone", "gone", &json!({})),
    ];
    with_options("gateway=on", &format!("{SHOP}{}advance 2m", routes.concat()), test);
}

/// Returns the user's client and the operator that it finds, with this namespace in the kubeconfig's context.
async fn connect_as_user(world: &World, context: &str, arguments: &str) -> (Client, Box<Installation>) {
    let inner = world.ways().0;
    let service = tower::service_fn(move |mut request: http::Request<Body>| {
        let inner = inner.clone();
        request.headers_mut().insert("impersonate-user", http::HeaderValue::from_static("dev"));
        async move { inner.send(request).await.map_err(BoxError::from) }
    });
    let client = Client::new(service, context);
    let operator = Installation::find(&client, "", &flags(arguments), Secrets::Read).await.unwrap();
    (client, operator)
}

async fn snapshot(world: &World, context: &str, arguments: &str) -> Snapshot {
    let (client, operator) = connect_as_user(world, context, arguments).await;
    Snapshot::read(&client, "", operator).await.unwrap().with_health(&client, "").await.unwrap()
}

async fn visited(world: &World, context: &str, hosts: &[&str]) -> String {
    let (kubernetes, operator) = connect_as_user(world, context, "").await;
    let client =
        visit::Client::of_sandbox(in_process(BesideApi::new(&world.kubernetes, &world.cloudflare), ""));
    let hosts = hosts.iter().map(ToString::to_string).collect();
    let visits = Visits { client, hosts, progress: ProgressHandle::default() };
    let report =
        Check::run(kubernetes, String::new(), (world.ways().1, true), operator, Some(visits)).await.unwrap();
    let text = report.render(UNWRAPPED).replace(", cf-ray 0000000000000000-SANDBOX", "");
    text.split_once('\n').unwrap().1.to_owned()
}

#[test]
fn status_traces_the_own_routes_and_calls_the_rest_unknown() {
    in_shop(async |runner| {
        let of_context = snapshot(&runner.world, "shop", "").await;
        let traces = ["shop", "admin", "gone", "web"]
            .map(|name| traced(&of_context, &format!("{name}.example.com")).unwrap());
        expect![[r#"
            shop.example.com/ (protection unknown)
            ?     Zone       zones: cannot read the kind Zone outside your namespace
            ok    DNS        CNAME to the tunnel
            ?     DNS        other records: cannot read the kind PagesDomain outside your namespace
            ?     Access     applications: cannot read the kind AccessApplication outside your namespace
            ?     Worker     routes: cannot read the kind WorkerRoute outside your namespace
            ?     Tunnel     (of the class): cannot read the kind IngressClass outside your namespace
            ?     Connector  cloudflared: cannot read the kind Deployment outside your namespace
            ok    Route      Ingress shop/shop
            -     Service    shop/web:80: the sandbox runs no Pods
            ?     Route      other routes: cannot read the kind Ingress outside your namespace

            The status is incomplete
            ?     you may read only namespace shop: `kflare check --visit HOST` shows what a visitor gets

            admin.example.com/ (protection unknown)
            ?     Zone       zones: cannot read the kind Zone outside your namespace
            ok    DNS        CNAME to the tunnel
            ?     DNS        other records: cannot read the kind PagesDomain outside your namespace
            ?     Access     AccessApplication shop/admin.example.com: cannot read the kind AccessPolicy outside your namespace
                  Admits     ada@example.com
            ?     Worker     routes: cannot read the kind WorkerRoute outside your namespace
            ?     Tunnel     (of the class): cannot read the kind IngressClass outside your namespace
            ?     Connector  cloudflared: cannot read the kind Deployment outside your namespace
            ok    Route      Ingress shop/admin
            -     Service    shop/web:80: the sandbox runs no Pods
            ?     Route      other routes: cannot read the kind Ingress outside your namespace

            The status is incomplete
            ?     you may read only namespace shop: `kflare check --visit HOST` shows what a visitor gets

            gone.example.com/ (protection unknown)
            ?     Zone       zones: cannot read the kind Zone outside your namespace
            -     DNS        CNAME to the tunnel: no recent Event confirms it; `kflare check` asks Cloudflare
            ?     DNS        other records: cannot read the kind PagesDomain outside your namespace
            ?     Access     applications: cannot read the kind AccessApplication outside your namespace
            ?     Worker     routes: cannot read the kind WorkerRoute outside your namespace
            ?     Tunnel     (of the class): cannot read the kind IngressClass outside your namespace
            ?     Connector  cloudflared: cannot read the kind Deployment outside your namespace
            FAIL  Route      Ingress shop/gone: BackendUnavailable: path "/" of host "gone.example.com" returns 503: Service shop/gone does not exist
                  ^ first broken link
            FAIL  Service    unavailable, so visitors get 503: Service shop/gone does not exist; correct the Ingress or the Service
            ?     Route      other routes: cannot read the kind Ingress outside your namespace

            The status is incomplete
            ?     you may read only namespace shop: `kflare check --visit HOST` shows what a visitor gets

            web.example.com/ (protection unknown)
            ?     Zone       zones: cannot read the kind Zone outside your namespace
            ?     DNS        records: cannot read the kind DNSRecord outside your namespace
            ?     Access     applications: cannot read the kind AccessApplication outside your namespace
            ?     Worker     routes: cannot read the kind WorkerRoute outside your namespace
            ?     Route      other routes: cannot read the kind Ingress outside your namespace

            The status is incomplete
            ?     you may read only namespace shop: `kflare check --visit HOST` shows what a visitor gets
        "#]].assert_eq(&traces.join("\n"));
        let of_flag = snapshot(&runner.world, "default", "-n shop").await;
        assert_eq!(traced(&of_flag, "admin.example.com").unwrap(), traces[1]);
        assert!(of_flag.installation.summary.starts_with("you may not list all Deployments"));
    });
}

#[test]
fn the_overview_has_the_own_hosts_and_says_what_it_lacks() {
    in_shop(async |runner| {
        let of_context = snapshot(&runner.world, "shop", "").await;
        expect![[r#"
            Hosts with a warning
            ?     2 hosts: Zone (zones): cannot read the kind Zone outside your namespace
                    protection unknown: admin.example.com, shop.example.com

            Resources
            -     Tunnel (of the class): 3 hosts
            ?     └─ Connector cloudflared: cannot read the kind Deployment outside your namespace
            ok    1 healthy

            Broken hosts
            FAIL  gone.example.com   protection unknown: Route (Ingress shop/gone): BackendUnavailable: path "/" of host "gone.example.com" returns 503: Service shop/gone does not exist

            The status is incomplete
            ?     you may read only namespace shop: `kflare check --visit HOST` shows what a visitor gets

            Trace a host with `kflare status HOST`.
            1 of 3 hosts broken, 2 unknown, 62 kinds not read.
        "#]].assert_eq(&overview_of(&of_context));
    });
}

#[test]
fn a_named_host_of_the_own_namespace_is_visited() {
    in_shop(async |runner| {
        let hosts = ["shop.example.com", "admin.example.com", "gone.example.com", "web.example.com"];
        expect![[r#"
            skip  Installation: not checked, because you may read only namespace shop
            FAIL  Hosts: 1 of 3 down: gone.example.com; Route (Ingress shop/gone): BackendUnavailable: path "/" of host "gone.example.com" returns 503: Service shop/gone does not exist
            FAIL  Visit: web.example.com gets no request: no route that you may read names it; check the name and --namespace
            ok    Visit: https://admin.example.com/: Access stops strangers; nothing behind the login was tested (403)
            FAIL  Visit: https://gone.example.com/: the route lacks its Service or its login, the tunnel has no rules, or the application is unavailable (503)
            ok    Visit: https://shop.example.com/: the request gets in (200)
            warn  Visit: 2 of 4 URLs confirmed, 0 unknown, 2 failed

            3 of 8 checks failed.
        "#]].assert_eq(&visited(&runner.world, "shop", &hosts).await);
        expect![[r#"
            FAIL  Installation: not checked, because you may read only namespace shop; ask for the cluster role view, or test one of your hosts with `kflare check --visit HOST`
            FAIL  Hosts: 1 of 3 down: gone.example.com; `kflare status` has the cause for each
            skip  Visit: 0 of 0 URLs confirmed, 0 unknown; not visited: 3 hosts whose records could not be read

            2 of 4 checks failed.
        "#]].assert_eq(&visited(&runner.world, "shop", &[]).await);

        perform(
            runner,
            "cf delete access-application admin.example.com\ncf create access-application shop.example.com",
        )
        .await;
        expect![[r#"
            skip  Installation: not checked, because you may read only namespace shop
            warn  Visit: https://admin.example.com/: Access did not answer, so the login is not confirmed (403)
            warn  Visit: https://shop.example.com/: Access asks for a login that your namespace does not have; another application covers the host (403)
            warn  Visit: 0 of 2 URLs confirmed, 0 unknown, 2 with a warning

            0 of 5 checks failed.
        "#]].assert_eq(&visited(&runner.world, "shop", &hosts[..2]).await);
    });
}

#[test]
fn without_any_readable_namespace_nothing_is_called_absent() {
    in_shop(async |runner| {
        let snapshot = snapshot(&runner.world, "default", "").await;
        let texts = [
            traced(&snapshot, "shop.example.com").unwrap(),
            overview_of(&snapshot),
            visited(&runner.world, "default", &["shop.example.com"]).await,
        ];
        for text in texts {
            assert!(text.contains(NAME_YOUR_NAMESPACE), "{text}");
            for claim in [
                "no record",
                "no proxied record",
                "No hosts found",
                "none found",
                "none of 0",
                "does not exist",
            ] {
                assert!(!text.contains(claim), "{claim}: {text}");
            }
        }
    });
}
