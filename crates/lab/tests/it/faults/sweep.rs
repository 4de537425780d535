//! Runs the fault sweep: repeats small lifecycle scenarios with each fault injected at each request.

use std::collections::{BTreeMap, BTreeSet};
use std::convert::Infallible;
use std::path::Path;

use kinds::table::Kind;
use lab::budget;
use lab::simulation::{FaultPlan, FaultSweep, InjectedFault, WATCHES, fault_plan, faults, in_order};
use sandbox::fault::Fault;

use super::requests::{
    Request, listed, of_rule_kinds, of_table, request, shape, stock_kinds, stock_scenarios,
};
use crate::repository::root;

/// The scenarios in `scenarios/faults` that are swept, each with the routes to hit, with or without a method. An empty
/// list means all. Together with the stock scenarios and those of `rule_plans`, they make every request that kflare makes.
const SCENARIOS: [(&str, &[&str]); 15] = [
    ("life.txt", &[]),
    ("tunnel.txt", &TUNNELS),
    ("tunnel_configuration.txt", &CONFIGURATIONS),
    ("ingress.txt", &INGRESSES),
    ("workers.txt", &[]),
    ("triggers.txt", &TRIGGERS),
    ("bucket_rules.txt", &BUCKET_RULES),
    ("service_token.txt", &CREDENTIALS),
    ("api_token.txt", &API_TOKENS),
    ("tunnel_taken.txt", &["PATCH /apis/coordination.k8s.io/v1/namespaces/{namespace}/leases/{name}"]),
    ("account_token.txt", &["/accounts/{account_id}/tokens/verify"]),
    // Nothing older can be shown to who reads but once.
    ("read_again.txt", &READS),
    ("listed_again.txt", &LISTS),
    ("two_replicas.txt", &LEASES),
    ("not_served.txt", &UNSERVED),
];
const TRIGGERS: [&str; 3] = [
    "/accounts/{account_id}/queues/{queue_id}/consumers",
    "/accounts/{account_id}/queues/{queue_id}/consumers/{consumer_id}",
    "/accounts/{account_id}/workers/scripts/{script_name}/subdomain",
];
const BUCKET_RULES: [&str; 3] = [
    "/accounts/{account_id}/r2/buckets/{bucket_name}/domains/managed",
    "/accounts/{account_id}/r2/buckets/{bucket_name}/cors",
    "/accounts/{account_id}/r2/buckets/{bucket_name}/lifecycle",
];
const CREDENTIALS: [&str; 4] = [
    "/accounts/{account_id}/access/service_tokens/{service_token_id}/rotate",
    "/accounts/{account_id}/access/service_tokens/{service_token_id}/refresh",
    "/api/v1/namespaces/{namespace}/secrets",
    "/api/v1/namespaces/{namespace}/secrets/{name}",
];
const API_TOKENS: [&str; 8] = [
    "/apis/kflare.dev/v1alpha1/apitokens",
    "/accounts/{account_id}/tokens",
    "/accounts/{account_id}/tokens/{token_id}",
    "/accounts/{account_id}/tokens/permission_groups",
    "/api/v1/namespaces/{namespace}/secrets",
    "/api/v1/namespaces/{namespace}/secrets/{name}",
    "/apis/kflare.dev/v1alpha1/namespaces/{namespace}/apitokens/{name}",
    "/apis/kflare.dev/v1alpha1/namespaces/{namespace}/apitokens/{name}/status",
];
const TUNNELS: [&str; 8] = [
    "/accounts/{account_id}/cfd_tunnel",
    "/accounts/{account_id}/cfd_tunnel/{tunnel_id}",
    "/accounts/{account_id}/cfd_tunnel/{tunnel_id}/connections",
    "/accounts/{account_id}/cfd_tunnel/{tunnel_id}/token",
    "/api/v1/namespaces/{namespace}/secrets",
    "/api/v1/namespaces/{namespace}/secrets/{name}",
    "/apis/kflare.dev/v1alpha1/namespaces/{namespace}/tunnels/{name}",
    "/apis/kflare.dev/v1alpha1/namespaces/{namespace}/tunnels/{name}/status",
];
const CONFIGURATIONS: [&str; 3] = [
    "/accounts/{account_id}/cfd_tunnel/{tunnel_id}/configurations",
    "/apis/kflare.dev/v1alpha1/namespaces/{namespace}/tunnelconfigurations/{name}",
    "/apis/kflare.dev/v1alpha1/namespaces/{namespace}/tunnelconfigurations/{name}/status",
];
const INGRESSES: [&str; 8] = [
    "/accounts/{account_id}/cfd_tunnel/{tunnel_id}/configurations",
    "/zones/{zone_id}/dns_records/batch",
    "/apis/networking.k8s.io/v1/ingresses",
    "/apis/networking.k8s.io/v1/ingressclasses",
    "/api/v1/services",
    "/apis/networking.k8s.io/v1/namespaces/{namespace}/ingresses/{name}",
    "/apis/networking.k8s.io/v1/namespaces/{namespace}/ingresses/{name}/status",
    "/apis/apps/v1/namespaces/{namespace}/deployments",
];
const READS: [&str; 6] = [
    "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/{name}",
    "/user/tokens/verify",
    "/accounts/{account_id}",
    "/zones",
    "/zones/{zone_id}/dns_records/usage",
    "/zones/{zone_id}/dns_records/{record_id}",
];
const LISTS: [&str; 9] = [
    "/api/v1/configmaps",
    "/api/v1/namespaces",
    "/api/v1/secrets",
    "/apis/kflare.dev/v1alpha1/cloudflareaccounts",
    "/apis/kflare.dev/v1alpha1/tunnels",
    "/apis/kflare.dev/v1alpha1/tunnelconfigurations",
    "/apis/kflare.dev/v1alpha1/zones",
    "/apis/kflare.dev/v1alpha1/dnsrecords",
    "/apis/kflare.dev/v1alpha1/dnspublishers",
];
const LEASES: [&str; 2] = [
    "/apis/coordination.k8s.io/v1/namespaces/{namespace}/leases",
    "/apis/coordination.k8s.io/v1/namespaces/{namespace}/leases/{name}",
];
const UNSERVED: [&str; 7] = [
    "/apis",
    "/apis/kflare.dev/v1alpha1",
    "/apis/kflare.dev/v1alpha1/cloudflareaccounts",
    "/apis/kflare.dev/v1alpha1/tunnels",
    "/apis/kflare.dev/v1alpha1/tunnelconfigurations",
    "/apis/kflare.dev/v1alpha1/zones",
    "/apis/kflare.dev/v1alpha1/dnsrecords",
];
/// The budget of runs with one fault each.
const RUNS_BUDGET: usize = 10;
/// The budget of written scenarios, and of kinds with stock scenarios.
const PLANS_BUDGET: usize = 3;
/// Set to 1, every fault hits every request, which takes some minutes.
const EVERY: &str = "EVERY";
/// Narrows the sweep to the faults with this in their line or route, while one is being fixed.
const ONLY: &str = "ONLY";
/// Of the moments of watches, which are many and alike, so many with each fault.
const WATCH_MOMENTS: usize = 2;

/// Each fault once at each route: at its first request, the next fault at its second, and so on, so that every request
/// has its turn.
fn thinned(injected_faults: &[(InjectedFault, String)]) -> Vec<&(InjectedFault, String)> {
    let mut by_route: BTreeMap<_, Vec<&(InjectedFault, String)>> = BTreeMap::new();
    for injected in injected_faults {
        let (InjectedFault { side, method, fault, .. }, route) = injected;
        by_route.entry((*side, method, route, *fault)).or_default().push(injected);
    }
    by_route.into_values().enumerate().flat_map(|(turn, moments)| shown(turn, &moments)).collect()
}

/// Those of the moments with one fault at one route whose turn it is.
fn shown<'g>(turn: usize, moments: &[&'g (InjectedFault, String)]) -> Vec<&'g (InjectedFault, String)> {
    let count = if moments[0].1 == WATCHES { WATCH_MOMENTS.min(moments.len()) } else { 1 };
    let step = moments.len() / count;
    // Only an event can be late, and most of the early moments open a watch.
    let turn = if moments[0].0.fault == Fault::WatchLate { moments.len() - 1 } else { turn };
    (0..count).map(|nth| moments[(turn + nth * step) % moments.len()]).collect()
}

/// A scenario's run without faults, with the faults that can hit the requests that `is_swept` selects.
fn plan(path: &Path, is_swept: impl Fn(&str, &str) -> bool) -> FaultPlan {
    let mut fault_plan = fault_plan(path).unwrap();
    fault_plan.injected_faults.retain(|(injected, route)| is_swept(&injected.method, route));
    fault_plan
}

fn written_plan((scenario, routes): (&str, &[&str])) -> FaultPlan {
    plan(&root().join("scenarios/faults").join(scenario), |method, route| {
        routes.is_empty() || routes.contains(&route) || routes.contains(&format!("{method} {route}").as_str())
    })
}

/// The requests for rules, settings and managed transforms. The other rule kinds add only their own Kubernetes requests.
fn rule_plans() -> [FaultPlan; 4] {
    let (folder, own) = (root().join("scenarios/faults"), of_rule_kinds());
    let is_patch = |method: &str, route: &str| method == "PATCH" && own.contains(&request(method, route));
    let is_call = |route: &str| route.contains("/rulesets") || route.ends_with("/managed_headers");
    [
        plan(&folder.join("rules.txt"), |method, route| is_call(route) || is_patch(method, route)),
        plan(&folder.join("account_rules.txt"), |method, route| is_call(route) || is_patch(method, route)),
        plan(&folder.join("other_rules.txt"), is_patch),
        plan(&folder.join("settings.txt"), |method, route| {
            route.starts_with("/zones/{zone_id}/") || is_patch(method, route)
        }),
    ]
}

/// Each of a kind's requests is swept in the first of its stock scenarios that makes it.
fn stock_plans(kind: &Kind) -> Vec<FaultPlan> {
    let (mut open, mut plans) = (of_table(kind), Vec::new());
    for path in stock_scenarios(kind) {
        plans.push(plan(&path, |method, route| open.contains(&request(method, route))));
        open = &open - &requests(&plans);
    }
    plans
}

fn run(cases: &[&(&FaultPlan, &(InjectedFault, String))]) -> FaultSweep {
    let mut found = FaultSweep::default();
    let work = |at: u64| {
        let (fault_plan, (injected, route)) = cases[usize::try_from(at).unwrap()];
        fault_plan.run(injected, route).unwrap()
    };
    let told: Result<(), Infallible> = in_order(cases.len() as u64, work, |_, run| {
        found.extend(run);
        Ok(())
    });
    told.unwrap();
    found
}

/// The faults that one of these requests needs, and that are not among the given methods, routes and faults.
fn unmet<'m>(
    met: impl Iterator<Item = (&'m String, &'m String, Fault)>,
    requests: &BTreeSet<Request>,
) -> Vec<String> {
    let met = met.map(|(method, route, fault)| (method.clone(), shape(route), fault));
    let (met, listed): (BTreeSet<_>, _) = (met.collect(), listed());
    let mut unmet = Vec::new();
    for request @ (side, method, route) in requests {
        // A read can only be stale if it is repeated within seconds, which a stock scenario does not arrange.
        let required =
            faults(*side, method).filter(|fault| *fault != Fault::StaleRead || listed.contains(request));
        let missed = required.filter(|fault| !met.contains(&(method.clone(), route.clone(), *fault)));
        unmet.extend(missed.map(|fault| format!("{fault} at {side:?} {method} {route}")));
    }
    unmet
}

/// The requests that the scenarios make.
fn requests(plans: &[FaultPlan]) -> BTreeSet<Request> {
    let injected_faults = plans.iter().flat_map(|fault_plan| &fault_plan.injected_faults);
    injected_faults.map(|(injected, route)| request(&injected.method, route)).collect()
}

/// Plans all scenarios, or within the budget some of them, because each plan takes a whole run.
fn plans(is_complete: bool) -> Vec<FaultPlan> {
    let (most, kinds) = (if is_complete { usize::MAX } else { PLANS_BUDGET }, Vec::from_iter(stock_kinds()));
    let mut plans = Vec::from_iter(budget::sample(&SCENARIOS, most).into_iter().copied().map(written_plan));
    if is_complete {
        plans.extend(rule_plans());
    }
    plans.extend(budget::sample(&kinds, most).into_iter().flat_map(|kind| stock_plans(kind)));
    plans
}

fn known_requests() -> BTreeSet<Request> {
    let mut known = listed();
    known.extend(stock_kinds().flat_map(of_table).chain(of_rule_kinds()));
    known
}

#[test]
fn the_swept_scenarios_make_the_known_requests() {
    let (plans, known) = (plans(budget::is_lifted()), known_requests());
    let made = requests(&plans);
    assert_eq!(&made - &known, BTreeSet::new(), "add these to routes.txt");
    if budget::is_lifted() {
        assert_eq!(&known - &made, BTreeSet::new(), "no swept scenario makes these requests");
        let planned = plans.iter().flat_map(|fault_plan| thinned(&fault_plan.injected_faults));
        let planned = planned.map(|(injected, route)| (&injected.method, route, injected.fault));
        assert_eq!(unmet(planned, &known), [""; 0], "no swept scenario can meet these faults");
    }
}

#[test]
fn every_fault_at_every_request_changes_nothing_in_the_end() {
    let only = std::env::var(ONLY).unwrap_or_default();
    let every = std::env::var(EVERY).is_ok_and(|value| value == "1");
    let (plans, known) = (plans(every || budget::is_lifted() || !only.is_empty()), known_requests());
    let mut cases = Vec::new();
    for fault_plan in &plans {
        let injected_faults = if every {
            fault_plan.injected_faults.iter().collect()
        } else {
            thinned(&fault_plan.injected_faults)
        };
        cases.extend(injected_faults.into_iter().map(|injected| (fault_plan, injected)));
    }
    cases.retain(|(_, (injected, route))| format!("{injected} {route}").contains(&only));
    let found = run(&budget::sample(&cases, if every { usize::MAX } else { RUNS_BUDGET }));
    println!("{} runs of {}", found.runs, cases.len());
    assert!(!found.met.is_empty(), "no fault hit a request");
    let mut failures = found.failures.clone();
    if every || budget::is_lifted() {
        let met = found.met.iter().map(|(_, method, route, fault)| (method, route, *fault));
        failures.extend(
            unmet(met, &known)
                .iter()
                .filter(|it| it.contains(&only))
                .map(|it| format!("never injected: {it}")),
        );
    }
    assert!(failures.is_empty(), "{} of {}:\n{}", failures.len(), found.runs, failures.join("\n"));
}
