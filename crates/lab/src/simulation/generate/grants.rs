//! Generates small scenarios about grants: two tenants ask for API tokens and private routes, tamper with their resources and
//! Secrets, and the account's owner grants and withdraws rights. They have the faults and crashes of other seeds.

use harness::random::Random;
use kinds::names::{API_VERSION, DELETION_POLICY, MANAGEMENT_POLICY, PAUSED};
use serde_json::{Value, json};

use super::{GeneratedWorld, Generator, Group, SLOW_EVERY, objects};

/// The seeds from this one on are about grants.
pub const FIRST_GRANTS_SEED: u64 = 4_000_000_000_000;

/// The most events in a scenario.
const EVENTS_MAX: usize = 30;

const TENANTS: [&str; 2] = ["apps", "team"];
const ZONES: [&str; 2] = ["example.com", "example.org"];
const NETWORKS: [&str; 4] = ["10.0.0.0/8", "10.1.0.0/16", "10.1.2.0/24", "192.168.0.0/16"];

pub(super) fn draw(seed: u64) -> GeneratedWorld {
    let groups = vec![Group::Crashes, Group::Faults];
    let mut base = Generator { random: Random::new(seed), groups, ..Generator::default() };
    base.draw_faults();
    // Leases would take most of the time.
    let is_kept = |word: &&str| !["election=on", "replicas=2"].contains(word);
    let mut world = Vec::from_iter(base.world().split(' ').filter(is_kept)).join(" ");
    world += if seed % SLOW_EVERY == 1 { " latency=500ms" } else { "" };
    world += if base.random.chance(25) { " owner=prod registry=example.com" } else { "" };
    base.lines.extend(ZONES.map(|zone| format!("cf create zone {zone} status=active")));
    base.line("cf create api-token foreign");
    let first = grant(&mut base.random);
    base.line(first);
    for tenant in TENANTS {
        let named = json!({ "accountRef": { "name": "main" }, "name": format!("{tenant}-a") });
        base.line(format!("apply {}", objects::namespace_manifest(tenant)));
        base.lines
            .extend(["R2Bucket", "Tunnel", "VirtualNetwork"].map(|kind| apply(kind, tenant, "a", &named)));
    }
    base.line("settle");
    for _ in 0..4 + base.random.below(EVENTS_MAX) {
        match base.random.below(10) {
            0..6 => {
                let line = edit(&mut base.random);
                base.line(line);
            }
            6..8 => base.event(),
            _ => base.time(),
        }
    }
    GeneratedWorld { seed, world, lines: base.lines, is_repaired: false }
}

fn apply(kind: &str, namespace: &str, name: &str, spec: &Value) -> String {
    let metadata = json!({ "namespace": namespace, "name": name });
    format!(
        "apply {}",
        json!({ "apiVersion": API_VERSION, "kind": kind, "metadata": metadata, "spec": spec })
    )
}

fn any(random: &mut Random, values: &Value) -> Value {
    random.pick(values.as_array().map_or(&[], Vec::as_slice)).cloned().unwrap_or_default()
}

/// Replaces all grants of the account.
fn grant(random: &mut Random) -> String {
    let namespaces =
        json!([{ "names": ["apps"] }, { "names": ["team"] }, { "names": TENANTS }, { "from": "All" }]);
    let mut token = || {
        json!({
            "namespaces": any(random, &namespaces),
            "zones": any(random, &json!([["example.com"], ZONES])),
            "permissions": any(random, &json!([["Zone Read"], ["DNS Write", "Zone Read"], ["DNS Write", "Zone Read"]])),
            "buckets": any(random, &json!([["apps-*"], ["*"], ["team-a"]])),
            "bucketAccess": any(random, &json!(["ReadOnly", "ReadWrite", "ReadWrite"])),
            "accountPermissions": ["D1 Read", "Account API Tokens Write"],
        })
    };
    let mut tokens = vec![token(), token()];
    tokens.truncate(random.below(6));
    if let Some(first) = tokens.first_mut().filter(|_| random.chance(20)) {
        first["maxDuration"] = "9000h".into();
    }
    let mut network = |more: (&str, Value)| json!({ "namespaces": any(random, &namespaces), "networks": [any(random, &json!(NETWORKS))], more.0: more.1 });
    let networks = [
        network(("hostnames", json!(["internal"]))),
        network(("hostnames", json!(["a.internal"]))),
        network(("virtualNetwork", json!("apps-a"))),
    ];
    let allowed = any(random, &json!([null, null, null, { "names": TENANTS }, { "names": ["apps"] }]));
    let spec = json!({ "tokenGrants": tokens, "networkGrants": networks, "allowedNamespaces": allowed });
    format!("patch cloudflareaccount/main {}", json!({ "spec": spec }))
}

fn token(random: &mut Random) -> Value {
    let permissions = any(random, &json!([["Zone Read"], ["DNS Write", "Zone Read"], ["DNS: Edit"]]));
    let zone = json!({ "name": any(random, &json!(["example.com", "example.com", "example.org"])), "permissions": permissions });
    let bucket =
        json!({ "bucketRef": { "name": "a" }, "access": any(random, &json!(["ReadOnly", "ReadWrite"])) });
    let rights =
        json!([{ "zones": [zone] }, { "buckets": [bucket] }, { "zones": [zone], "buckets": [bucket] }]);
    let mut spec = any(random, &rights);
    spec["accountRef"] = json!({ "name": "main" });
    spec["rotation"] =
        json!({ "request": random.below(3), "overlap": any(random, &json!(["0s", "30s", "10m"])) });
    let options = json!([
        {}, {}, { "duration": "8760h" }, { "duration": "8000h" }, { "allowedIPs": ["192.0.2.1"] }, { "allowedIPs": ["nonsense"] },
        { "accountPermissions": ["D1 Read"] }, { "accountPermissions": ["Account API Tokens Write"] },
        { "credentialsSecretRef": { "name": "shared" } },
    ]);
    for (field, value) in any(random, &options).as_object().into_iter().flatten() {
        spec[field] = value.clone();
    }
    spec
}

fn edit(random: &mut Random) -> String {
    let (tenant, number) = (TENANTS[random.below(2)], random.below(2));
    let (name, tunnel) = (format!("t{number}"), json!({ "name": "a" }));
    let (word, live) =
        (format!("apitoken/{name} -n {tenant}"), format!("api-token \"kflare {tenant}/{name}\""));
    let annotations = [(PAUSED, "true"), (DELETION_POLICY, "retain"), (MANAGEMENT_POLICY, "observe")];
    let (annotation, value) = annotations[random.below(annotations.len())];
    let network = random.below(NETWORKS.len());
    match random.below(20) {
        0..3 => grant(random),
        3 => format!("delete {word}"),
        4 => format!("delete secret/{name} -n {tenant}"),
        5 => format!(
            "annotate {word} {annotation}{}",
            if random.chance(70) { format!("={value}") } else { "-".to_owned() }
        ),
        6 if random.chance(50) => format!("cf delete {live}"),
        6 => format!(
            "cf set {live} {}",
            ["status=disabled", "expires_on=2099-01-01T00:00:00Z"][random.below(2)]
        ),
        7 => format!(r#"patch {word} status {{"cloudflareMetadata": null, "conditions": null}}"#),
        8..11 => {
            let mut spec = json!({ "tunnelRef": tunnel, "network": NETWORKS[network] });
            if number == 1 {
                spec["virtualNetworkRef"] = json!({ "name": "a" });
            }
            apply("TunnelRoute", tenant, &format!("r{network}-{number}"), &spec)
        }
        11 => {
            let hostname = ["*.internal", "x.a.internal"][number];
            apply("TunnelHostnameRoute", tenant, &name, &json!({ "tunnelRef": tunnel, "hostname": hostname }))
        }
        12 => format!("delete tunnelroute/r{network}-{number} -n {tenant}"),
        _ => apply("APIToken", tenant, &name, &token(random)),
    }
}
