//! Appends Workers, a Pages project and a bucket to a generated scenario, with logins on their domains, and edits of the addresses
//! that Cloudflare gives to them. They come last and use a separate random number stream, so they do not affect the rest of the
//! scenario that a seed generates.

use harness::random::Random;
use harness::world::ACCOUNT_ID;
use kinds::names::routing::{
    APPLICATION_KIND, BUCKET_KIND, PAGES_KIND, POLICY_KIND, RECORD_KIND, WORKER_KIND,
};
use kinds::names::{ADOPTION_POLICY, API_VERSION, DELETION_POLICY};
use sandbox::cloudflare::workers_subdomain;
use serde_json::{Value, json};

use super::objects::apply;
use super::{GeneratedWorld, Generator, Group};

/// Separates this stream from the others.
const SALT: u64 = 0x7369_7465_0000_0001;
/// In how many of 100 worlds there are sites.
const WORLD_CHANCE: usize = 25;
/// The most events that are added.
const EVENTS_MAX: usize = 12;

const DOMAIN: &str = "sites.test";
/// The name of the Worker, and of the resources.
pub(super) const SITE: &str = "handbook";
/// The checkers find claims by an object's ID, which is its name, so the other sites have their own.
const PROJECT: &str = "site-pages";
const BUCKET: &str = "site-files";
/// The name of a Worker that has no resource.
const DEPLOYED: &str = "wrangled";

/// The fields that turn an address on or off, each with its kind.
pub(super) const SWITCHES: [(&str, &str); 3] =
    [(WORKER_KIND, "workersDev"), (WORKER_KIND, "previewsEnabled"), (BUCKET_KIND, "r2Dev")];

/// The first label of each site's host.
const LABELS: [&str; 4] = ["worker", DEPLOYED, "pages", "bucket"];

pub(super) fn add(mut drawn: GeneratedWorld) -> GeneratedWorld {
    let (random, groups) = (Random::new(drawn.seed ^ SALT), vec![Group::Crashes, Group::Faults]);
    let mut base = Generator { random, groups, lines: first_lines(), ..Generator::default() };
    if !base.random.chance(WORLD_CHANCE) {
        return drawn;
    }
    base.draw_faults();
    for label in LABELS {
        let line = login(&mut base.random, label);
        base.line(line);
    }
    base.line("advance 20s");
    for _ in 0..4 + base.random.below(EVENTS_MAX) {
        if base.random.chance(15) {
            base.event();
            continue;
        }
        let line = edit(&mut base.random);
        base.line(line);
        if base.random.chance(50) {
            base.time();
        }
    }
    drawn.lines.extend(base.lines);
    drawn
}

fn first_lines() -> Vec<String> {
    let (account, zone, site) =
        (json!({ "name": "main" }), json!({ "name": "sites" }), json!({ "name": SITE }));
    let adopted =
        json!({ "name": "sites", "namespace": "default", "annotations": { ADOPTION_POLICY: "adopt" } });
    let [worker, deployed, pages, bucket] = LABELS.map(|label| format!("{label}.{DOMAIN}"));
    let target = format!("{PROJECT}.pages.dev");
    let staff = json!([{ "emailDomain": { "domain": "example.com" } }]);
    vec![
        format!("cf create zone {DOMAIN} status=active"),
        format!("cf create worker {DEPLOYED} subdomain.enabled=true"),
        apply(API_VERSION, "Zone", &adopted, &json!({ "accountRef": account, "name": DOMAIN })),
        resource(
            WORKER_KIND,
            SITE,
            &json!({ "accountRef": account, "name": SITE, "script": "export default {}" }),
        ),
        resource(
            PAGES_KIND,
            SITE,
            &json!({ "accountRef": account, "name": PROJECT, "productionBranch": "main" }),
        ),
        resource(
            POLICY_KIND,
            SITE,
            &json!({ "accountRef": account, "name": SITE, "decision": "allow", "include": staff }),
        ),
        resource(BUCKET_KIND, SITE, &json!({ "accountRef": account, "name": BUCKET })),
        resource(
            "WorkerCustomDomain",
            SITE,
            &json!({ "zoneRef": zone, "hostname": worker, "workerScriptRef": site }),
        ),
        resource(
            "WorkerCustomDomain",
            DEPLOYED,
            &json!({ "zoneRef": zone, "hostname": deployed, "workerName": DEPLOYED }),
        ),
        resource("PagesDomain", SITE, &json!({ "projectRef": site, "name": pages })),
        resource(
            RECORD_KIND,
            SITE,
            &json!({ "zoneRef": zone, "name": pages, "type": "CNAME", "content": target, "proxied": true }),
        ),
        resource(
            "R2CustomDomain",
            SITE,
            &json!({ "zoneRef": zone, "bucketRef": site, "domain": bucket, "enabled": true }),
        ),
    ]
}

fn edit(random: &mut Random) -> String {
    let label = LABELS[random.below(LABELS.len())];
    match random.below(10) {
        0..5 => {
            let (kind, field) = SWITCHES[random.below(SWITCHES.len())];
            let value = [json!(true), json!(true), json!(false), Value::Null][random.below(4)].clone();
            format!("patch {}/{SITE} {}", kind.to_lowercase(), json!({ "spec": { field: value } }))
        }
        5..7 => login(random, label),
        7 => format!("delete accessapplication/site-{label}"),
        _ => {
            let (own, previews) = (random.chance(50), random.chance(50));
            format!("cf set worker {DEPLOYED} subdomain.enabled={own} subdomain.previews_enabled={previews}")
        }
    }
}

/// Applies an application for the host of a site, which may also cover some of its addresses, or a path of them.
fn login(random: &mut Random, label: &str) -> String {
    let of_worker = |name: &str| {
        let host = format!("{name}.{}.workers.dev", workers_subdomain(ACCOUNT_ID));
        vec![format!("*-{host}"), host]
    };
    let mut addresses = match label {
        "worker" => of_worker(SITE),
        DEPLOYED => of_worker(DEPLOYED),
        "pages" => vec![format!("{PROJECT}.pages.dev")],
        _ => Vec::new(),
    };
    addresses.retain(|_| random.chance(50));
    let mut path = || if random.chance(20) { "/admin" } else { "" };
    let domain = format!("{label}.{DOMAIN}{}", path());
    let destinations =
        Vec::from_iter(addresses.iter().map(|host| json!({ "uri": format!("{host}{}", path()) })));
    let policies = json!([{ "policyRef": { "name": SITE } }]);
    let spec = json!({ "accountRef": { "name": "main" }, "domain": domain, "destinations": destinations, "policies": policies });
    // Without the annotation, an edit that uncovers an address would wait.
    let annotations = json!({ DELETION_POLICY: "delete" });
    let metadata =
        json!({ "name": format!("site-{label}"), "namespace": "default", "annotations": annotations });
    apply(API_VERSION, APPLICATION_KIND, &metadata, &spec)
}

fn resource(kind: &str, name: &str, spec: &Value) -> String {
    apply(API_VERSION, kind, &json!({ "name": name, "namespace": "default" }), spec)
}
