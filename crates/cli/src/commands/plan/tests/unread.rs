//! Tests that no command calls anything unchanged, absent or safe that it could not read.
//!
//! A [`Sweep`] runs a command to find the API routes that it reads. It then runs it again for each route, with every request
//! to that route failing, and requires that the output quotes the failure.

use std::collections::BTreeMap;
use std::sync::Mutex;

use bytes::Bytes;
use http::{Request, Response, Uri};
use kinds::names;
use kube::client::Body;
use lab::budget;
use sandbox::fault::{Fault, Target};
use serde_json::json;
use tower::util::BoxCloneSyncService;
use tower::{BoxError, ServiceExt};

use super::*;
use crate::commands::export::tests::unread::{EMPTY_ZONE, every_kind};

/// The quick test sweeps one in this many kinds, because each takes over a second.
const QUICK_KINDS_STEP: usize = 10;
/// The quick test fails at most this many routes of each API for one command, because each takes a whole run of it.
const QUICK_ROUTES_MAX: usize = 12;

/// The message of every injected error.
const FAILURE: &str = "injected failure";

/// The HTTP status and the code of an error from Cloudflare.
type Error = (u16, i64);

/// The rate limit of one product. The general one would also fail all later requests.
pub(crate) const RATE_LIMITED: Error = (429, 20_429);
pub(crate) const FORBIDDEN: Error = (403, 10_000);
const UNAVAILABLE: Error = (503, 20_503);

/// The paths of Kubernetes on which no result depends. The version only tells the sandbox from a cluster, and if the discovery
/// of Gateway API fails, its kinds are listed anyway.
const HINTS: [&str; 2] = ["/version", "/apis/gateway.networking.k8s.io/v1"];

/// The runs in which the token lacks a permission that no manifest needs, which is not worth a warning. Any other failure of
/// these routes must be named.
const UNNEEDED: [&str; 4] = [
    // A load balancer in place of an unproxied record. Without it, the host's login counts as bypassed, which is the safe side.
    "plan --delete DNSRecord: 403 after 0 for /zones/{zone_id}/load_balancers",
    // The rules of another cluster's tunnel, to which a pool leads.
    "check: 403 after 3 for /accounts/{account_id}/cfd_tunnel/{tunnel_id}/configurations",
    // The records of a host that only has a login.
    "plan new AccessApplication: 403 after 0 for /zones/{zone_id}/dns_records",
    // The default tunnel, which no published host uses.
    "plan new DNSPublisher: 403 after 0 for /accounts/{account_id}/cfd_tunnel name",
];

/// The requests of one run, and those that fail.
#[derive(Default)]
struct Outage {
    failing: BTreeSet<String>,
    /// How many of the failing requests still succeed first.
    spared: usize,
    sent: Vec<Uri>,
}

#[derive(Clone, Default)]
struct SharedOutage(Arc<Mutex<Outage>>);

impl SharedOutage {
    fn of(requests: &[Uri], spared: usize) -> Self {
        let failing = requests.iter().map(Uri::to_string).collect();
        Self(Arc::new(Mutex::new(Outage { failing, spared, sent: Vec::new() })))
    }

    fn hits(&self, uri: &Uri) -> bool {
        let mut outage = self.0.lock().unwrap();
        outage.sent.push(uri.clone());
        if !outage.failing.contains(&uri.to_string()) {
            return false;
        }
        let is_spared = outage.spared > 0;
        outage.spared = outage.spared.saturating_sub(1);
        !is_spared
    }

    fn sent(&self) -> Vec<Uri> {
        self.0.lock().unwrap().sent.clone()
    }

    fn cloudflare(&self, world: &World, (status, code): Error) -> Transport {
        let (outage, inner) = (self.clone(), world.ways().1);
        BoxCloneSyncService::new(tower::service_fn(move |request: Request<Bytes>| {
            let (fails, inner) = (outage.hits(request.uri()), inner.clone());
            async move {
                if !fails {
                    return inner.oneshot(request).await;
                }
                let body = json!({ "success": false, "errors": [{ "code": code, "message": FAILURE }] });
                let response = Response::builder().status(status).header("content-type", "application/json");
                Ok(response.body(Bytes::from(body.to_string())).unwrap())
            }
        }))
    }

    fn kubernetes(&self, world: &World) -> kube::Client {
        let (outage, inner) = (self.clone(), world.ways().0);
        let service = tower::service_fn(move |request: Request<Body>| {
            let (fails, inner) = (outage.hits(request.uri()), inner.clone());
            async move {
                if !fails {
                    return inner.send(request).await.map_err(BoxError::from);
                }
                let status = json!({ "status": "Failure", "reason": "InternalError", "code": 500, "message": FAILURE });
                Ok(Response::builder().status(500).body(Body::from(status.to_string().into_bytes()))?)
            }
        });
        kube::Client::new(service.boxed(), "default")
    }
}

/// One in how many of these routes is failed.
fn quick_step(routes: usize) -> usize {
    if budget::is_lifted() { 1 } else { routes.div_ceil(QUICK_ROUTES_MAX).max(1) }
}

/// Fails the routes that commands read, and collects those about which they say nothing.
#[derive(Default)]
pub(crate) struct Sweep {
    fails_late: bool,
    /// The routes that need not be failed again.
    skipped: BTreeSet<String>,
    routes: BTreeSet<String>,
    /// The output of each run that hides a failure.
    silent: BTreeMap<String, String>,
}

impl Sweep {
    /// Also lets each route begin to fail at each later request, for a command that reads it for several purposes.
    pub(crate) fn failing_late() -> Self {
        Self { fails_late: true, ..Self::default() }
    }

    /// A deletion that waits for another reason is not called safe either.
    pub(crate) fn names_failure(output: &str) -> bool {
        [
            FAILURE,
            "(the token may not read them)",
            ", it may not read ",
            "not for a login: the token needs",
            "  InUse: ",
        ]
        .iter()
        .any(|words| output.contains(words))
    }

    /// Fails each route of Cloudflare that a command reads. Routes with other query parameters count as different.
    /// The full test uses every error, and the quick one only `error`, the one that the command is most likely to hide.
    pub(crate) async fn cloudflare(
        &mut self,
        world: &World,
        title: &str,
        error: Error,
        mut command: impl AsyncFnMut(Transport) -> anyhow::Result<String>,
    ) {
        let discovery = SharedOutage::default();
        world.cloudflare.log().reset();
        Box::pin(command(discovery.cloudflare(world, error))).await.unwrap();
        let (log, mut routes) = (world.cloudflare.log().lines(), BTreeMap::<_, Vec<_>>::new());
        for uri in discovery.sent() {
            let line =
                log.iter().find(|line| line.path.ends_with(uri.path_and_query().unwrap().as_str())).unwrap();
            let parameters = uri.query().into_iter().flat_map(|query| query.split('&'));
            let names = parameters.filter_map(|parameter| parameter.split('=').next());
            let filters = names.filter(|name| !["page", "per_page", "cursor"].contains(name));
            let route = Vec::from_iter([line.route.as_str()].into_iter().chain(filters)).join(" ");
            routes.entry(route).or_default().push(uri);
        }
        routes.retain(|route, _| !self.skipped.contains(route));
        let errors =
            if budget::is_lifted() { vec![RATE_LIMITED, FORBIDDEN, UNAVAILABLE] } else { vec![error] };
        let step = quick_step(routes.len());
        self.routes.extend(routes.keys().cloned());
        for (route, requests) in routes.into_iter().step_by(step) {
            for error in errors.iter().copied() {
                let late = if self.fails_late { requests.len() } else { 1 };
                // The quick test lets the route fail from its first request, and from its last.
                for spared in (0..late).filter(|spared| budget::is_lifted() || [0, late - 1].contains(spared))
                {
                    let transport = SharedOutage::of(&requests, spared).cloudflare(world, error);
                    let output = Box::pin(command(transport)).await;
                    self.judge(format!("{title}: {} after {spared} for {route}", error.0), output);
                }
            }
        }
    }

    /// Leaves out a route from now on.
    pub(crate) fn skip(&mut self, route: &str) {
        self.skipped.insert(route.to_owned());
    }

    /// Fails each path of Kubernetes that a command reads.
    pub(crate) async fn kubernetes(
        &mut self,
        world: &World,
        title: &str,
        command: impl AsyncFn(kube::Client) -> anyhow::Result<String>,
    ) {
        let discovery = SharedOutage::default();
        Box::pin(command(discovery.kubernetes(world))).await.unwrap();
        let mut routes =
            BTreeMap::from_iter(discovery.sent().into_iter().map(|uri| (uri.path().to_owned(), uri)));
        routes.retain(|route, _| !HINTS.contains(&route.as_str()) && !self.skipped.contains(route));
        self.routes.extend(routes.keys().cloned());
        let step = quick_step(routes.len());
        for (route, uri) in routes.into_iter().step_by(step) {
            let output = Box::pin(command(SharedOutage::of(&[uri], 0).kubernetes(world))).await;
            self.judge(format!("{title}: {route}"), output);
        }
    }

    fn judge(&mut self, run: String, output: anyhow::Result<String>) {
        let output = output.unwrap_or_else(|error| format!("{error:#}"));
        if !Self::names_failure(&output) && !UNNEEDED.contains(&run.as_str()) {
            self.silent.insert(run, output);
        }
    }

    /// Requires that at least this many routes were found, and that no run hid its failure.
    pub(crate) fn finish(self, routes: usize) {
        let silent =
            String::from_iter(self.silent.iter().map(|(run, output)| format!("=== {run}\n{output}\n")));
        assert!(silent.is_empty(), "these runs do not say what they could not read:\n{silent}");
        assert!(self.routes.len() >= routes, "only {} routes: {:#?}", self.routes.len(), self.routes);
    }
}

async fn sweep_plan(sweep: &mut Sweep, world: &World, title: &str, manifests: &str, intent: Intent) {
    let (manifests, (client, _, config)) = (manifest::parse("a.yaml", manifests).unwrap(), world.ways());
    let inventory = inventory(&manifests, client, String::new(), &ProgressHandle::default()).await.unwrap();
    let config = with_ingresses(config, routing_objects::is_asked_for(&manifests));
    let plan = async |transport| {
        let question = PlanRequest {
            manifests: manifests.clone(),
            intent,
            prune: None,
            all: false,
            namespace: None,
            token: None,
            urls: &[],
            validates_rules: false,
            has_deployment: false,
            is_for_visitors: false,
        };
        let findings = find(question, Some(&inventory), transport, &config, world.clock.now()).await?;
        anyhow::Ok(text::changes(&findings, Style::default()))
    };
    let error = if intent == Intent::Delete { FORBIDDEN } else { RATE_LIMITED };
    sweep.cloudflare(world, &format!("plan {title}"), error, plan).await;
}

fn documents<'o>(objects: impl IntoIterator<Item = &'o Value>) -> String {
    objects.into_iter().map(|object| format!("---\n{object}\n")).collect::<Vec<_>>().concat()
}

/// Plans to keep, to delete and then to create the resources of each kind. Children come first, so that a parent's deletion
/// reaches its guards, and no other resource reports the failure of a route that several kinds share.
#[test]
fn a_plan_of_any_kind_names_each_route_that_it_could_not_read() {
    in_world(Options::default(), async |world| {
        let (secrets, mut objects) = every_kind(world).await;
        apply(world, &(secrets + &documents(&objects)));
        world.start();
        world.settle().await;
        let mut sweep = Sweep::default();
        for (position, kind) in kinds::KINDS.iter().rev().enumerate() {
            let is_swept = budget::is_lifted() || position % QUICK_KINDS_STEP == 0;
            let mut own = Vec::from_iter(objects.extract_if(.., |object| object["kind"] == kind.name));
            let names = Vec::from_iter(
                own.iter().map(|object| object["metadata"]["name"].as_str().unwrap().to_owned()),
            );
            let annotate = |world: &World, annotations: Value| {
                for name in &names {
                    let patch = json!({ "metadata": { "annotations": annotations } });
                    world.kubernetes.patch(kind.name, Some("default"), name, patch).unwrap();
                }
            };
            // The other zone keeps rules that have no resource, for which its deletion would wait.
            own.retain(|object| kind.name != "Zone" || object["spec"]["name"] == EMPTY_ZONE);
            // Two creates make a batch, which reads the quota.
            own.truncate(2);
            if own.is_empty() {
                assert!(
                    ["CloudflareAccount", "DNSPublisher", "APIToken"].contains(&kind.name),
                    "no {}",
                    kind.name
                );
                continue;
            }
            // Every plan reads these for the parents. The plans of a Zone fail them.
            let of_parents = ["/user/tokens/verify", "/accounts/{account_id}", "/zones/{zone_id}"];
            sweep.skipped = of_parents.into_iter().map(str::to_owned).collect();
            if kind.name == "Zone" {
                sweep.skipped.clear();
            }
            if is_swept {
                sweep_plan(&mut sweep, world, kind.name, &documents(&own), Intent::Apply).await;
            }
            // Only the deletion of an object that kflare has created is guarded.
            annotate(world, json!({ names::ADOPTED: null, names::DELETION_POLICY: null }));
            for name in &names {
                let status = json!({ "status": { "adoptedID": null } });
                world.kubernetes.patch_status(kind.name, Some("default"), name, status).unwrap();
            }
            if is_swept {
                let title = format!("--delete {}", kind.name);
                sweep_plan(&mut sweep, world, &title, &documents(&own), Intent::Delete).await;
            }
            annotate(world, json!({ names::DELETION_POLICY: "delete" }));
            for name in &names {
                world.kubernetes.delete(kind.name, Some("default"), name).unwrap();
            }
            world.settle().await;
            own.iter_mut().for_each(|object| object["metadata"]["annotations"] = json!({}));
            if is_swept && world.kubernetes.list(kind.name).is_empty() {
                sweep_plan(&mut sweep, world, &format!("new {}", kind.name), &documents(&own), Intent::Apply)
                    .await;
            }
        }
        let reached_guards =
            sweep.routes.iter().any(|route| route.contains("/scripts/") && route.ends_with("/settings"));
        sweep.finish(if budget::is_lifted() { 50 } else { 5 });
        assert!(reached_guards || !budget::is_lifted(), "no deletion has read the settings of a Worker");
    });
}

/// Covers what an export lacks: routes, their load balancer, a DNSPublisher and an APIToken.
#[test]
fn a_plan_of_routes_names_each_route_that_it_could_not_read() {
    balancers::in_balanced_world(async |world| {
        let service = publishers::service("mqtt", "@hostname: mqtt.example.com, @target: 192.0.2.1");
        let zone = include_str!("../../../../../../scenarios/load_balancer/zone.yaml");
        let token = format!("{zone}---\n{}", include_str!("../../../../../../deploy/samples/api_token.yaml"));
        let (balancer, publisher) = (balancers::manifests(), format!("{}{service}", publishers::PUBLISHER));
        let web = include_str!("../../../../../../scenarios/ingress/web.yaml");
        let mut sweep = Sweep::default();
        for (title, manifests) in
            [("LoadBalancer", &balancer), ("DNSPublisher", &publisher), ("APIToken", &token)]
        {
            sweep_plan(&mut sweep, world, &format!("new {title}"), manifests, Intent::Apply).await;
            apply(world, manifests);
            run(world).await;
            sweep_plan(&mut sweep, world, title, manifests, Intent::Apply).await;
        }
        sweep_plan(&mut sweep, world, "Ingress", web, Intent::Apply).await;
        sweep_plan(&mut sweep, world, "--delete Ingress", web, Intent::Delete).await;
        let manifests = format!("{web}{service}");
        let plan = async |client| {
            anyhow::Ok(text::changes(&ask_as(client, world, Ask::apply(&manifests)).await?, Style::default()))
        };
        sweep.kubernetes(world, "plan", plan).await;
        sweep.finish(60);
    });
}

#[test]
fn an_edit_is_blocked_while_the_token_is_rate_limited() {
    in_world(Options::default(), async |world| {
        let www = include_str!("../../../../../../scenarios/dns_record/www.yaml");
        apply(world, include_str!("../../../../../../scenarios/dns_record/zone.yaml"));
        apply(world, www);
        run(world).await;
        world.cloudflare.faults().arm(Fault::TooManyRequests, Target::default(), 0, u32::MAX);
        let edited = www.replace("192.0.2.1", "192.0.2.2");
        assert_ne!(edited, www);
        let findings = ask(world, Ask::apply(&edited)).await.unwrap();
        assert_eq!(exit_code(&findings), ExitCode::from(BLOCKED));
        expect_test::expect![[r#"
            ? The plan may miss hosts: cannot read the zones: Cloudflare answered HTTP 429, and its rate limit blocks the token until 2026-01-01T00:00:36Z

            ! CloudflareAccount main is blocked (also without these manifests)
                RateLimited: cannot verify the token: Cloudflare answered HTTP 429, and its rate limit blocks the token until 2026-01-01T00:00:06Z
            ! Zone default/example-com is blocked (also without these manifests)
                RateLimited: cannot read the object 8c7654ecfd7b0b623b803e2f4e02ad1c: Cloudflare answered HTTP 429, and its rate limit blocks the token until 2026-01-01T00:00:16Z
            ! DNSRecord default/www is blocked (a.yaml:1)
                RateLimited: cannot list the existing objects: Cloudflare answered HTTP 429, and its rate limit blocks the token until 2026-01-01T00:00:21Z

            Plan: 3 resources are blocked. 0 writes to Cloudflare.
        "#]].assert_eq(&text::changes(&findings, Style::default()));
    });
}

/// Such lists are empty, and not refused, for a token without their permission.
#[test]
fn a_plan_says_when_the_token_may_not_see_what_it_would_create_or_leave_open() {
    use sandbox::cloudflare::{Permission, Token};
    balancers::in_balanced_world(async |world| {
        let login = include_str!("../../../../../../scenarios/clusters/login.yaml");
        apply(world, login);
        run(world).await;
        let permissions = ["Account Settings Read", "Access: Apps and Policies Edit"];
        let permissions = permissions.map(|name| name.parse::<Permission>().unwrap());
        let token = Token::all(harness::world::ACCOUNT_ID).with_permissions(permissions);
        world.cloudflare.set_token(harness::world::TOKEN, token);
        let tunnel = "apiVersion: kflare.dev/v1alpha1\nkind: Tunnel\nmetadata: {name: green}\n\
            spec: {name: green, accountRef: {name: main}}\n";
        let findings = ask(world, Ask::apply(tunnel)).await.unwrap();
        expect_test::expect![[r#"
            Note: the token sees no Tunnel, so the plan assumes that there is none, but it may lack "Cloudflare Tunnel: Read": Authentication error (10000).
            Note: changes in the dashboard may be missed: cannot read the Zero Trust organization: the token may lack "Access: Organizations, Identity Providers, and Groups: Read": Authentication error (10000).
        "#]].assert_eq(&part(&findings, &[Section::Notes]));
        let mut findings = ask(world, Ask::delete(login)).await.unwrap();
        findings.refuse_data_loss();
        assert_eq!(exit_code(&findings), ExitCode::from(CHANGES));
        expect_test::expect![[r#"
            ? The plan may miss hosts: cannot read the zones: the token may lack "Zone: Read": Authentication error (10000)

            ! web.example.com becomes public
                Why      no Access application covers it

            - AccessPolicy default/staff is deleted (a.yaml:1)
                will delete staff from Cloudflare
            - AccessApplication default/web is deleted (a.yaml:10)
                will delete web.example.com from Cloudflare
                Deleting it removes the login from its hostnames, so that only an origin that checks tokens stays closed.
                Not checked: whether this affects any Zone (the token may not read them)
                Not checked: what serves web.example.com (the token sees no zone for it)

            Note: cannot compare AccessApplication default/web with its manifest in the cluster: cannot read the team name with the token of CloudflareAccount main (Secret kflare-system/cloudflare-token/CF_API_TOKEN), which needs the permission "Access: Organizations, Identity Providers, and Groups: Read" on the account: Authentication error (10000).
            Note: changes in the dashboard may be missed: cannot read the Zero Trust organization: the token may lack "Access: Organizations, Identity Providers, and Groups: Read": Authentication error (10000).

            Plan: 1 host becomes public, 2 resources to delete. 2 writes to Cloudflare.
        "#]].assert_eq(&text::changes(&findings, Style::default()));
    });
}
