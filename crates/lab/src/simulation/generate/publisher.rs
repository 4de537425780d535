//! Generates small scenarios about a DNSPublisher: Services that come, change and go, DNSRecords that follow them, records
//! of other owners, and the faults and crashes of other seeds.

use harness::random::Random;
use kinds::names::{ADOPTION_POLICY, DELETION_POLICY};
use serde_json::json;

use super::{GeneratedWorld, Generator, Group, SLOW_EVERY};

/// The seeds from this one on are about a DNSPublisher.
pub const FIRST_PUBLISHER_SEED: u64 = 3_000_000_000_000;

/// The most events in a scenario.
const EVENTS_MAX: usize = 30;

/// Three are free. `taken` was published by the external-dns that is replaced, and the last two are others'.
const HOSTS: [&str; 6] = ["h0", "h1", "h2", "taken", "foreign", "theirs"];

const FIRST_LINES: [&str; 7] = [
    "cf create zone example.com status=active",
    "cf create record taken A content=192.0.2.50",
    "cf create record k8s.a-taken TXT content=heritage=external-dns,external-dns/owner=prod,external-dns/resource=service/default/s0",
    "cf create record foreign A content=192.0.2.51",
    "cf create record theirs A content=192.0.2.52",
    "cf create record k8s.a-theirs TXT content=heritage=external-dns,external-dns/owner=staging",
    r#"apply {"apiVersion": "kflare.dev/v1alpha1", "kind": "Zone", "metadata": {"name": "z", "annotations": {"kflare.dev/adoption-policy": "adopt"}}, "spec": {"name": "example.com", "accountRef": {"name": "main"}}}"#,
];

pub(super) fn draw(seed: u64) -> GeneratedWorld {
    let mut base = Generator {
        random: Random::new(seed),
        groups: vec![Group::Crashes, Group::Faults],
        ..Generator::default()
    };
    base.draw_faults();
    // Leases would take most of the time, and a retained record looks like an orphan.
    let is_kept = |word: &&str| !["election=on", "replicas=2", "deletion=retain"].contains(word);
    let mut world = Vec::from_iter(base.world().split(' ').filter(is_kept)).join(" ") + " resources=routing";
    world += if seed % SLOW_EVERY == 1 { " latency=500ms" } else { "" };
    world += if base.random.chance(25) { " owner=prod registry=example.com" } else { "" };
    base.lines.extend(FIRST_LINES.map(str::to_owned));
    let spec = json!({
        "accountRef": { "name": "main" }, "sources": { "services": {} }, "policy": "Sync",
        "registry": { "ownerID": "prod", "prefix": "k8s." }, "proxied": base.random.chance(50),
    });
    base.line(format!("apply {}", json!({ "apiVersion": kinds::names::API_VERSION, "kind": "DNSPublisher", "metadata": { "name": "p" }, "spec": spec })));
    for _ in 0..4 + base.random.below(EVENTS_MAX) {
        match base.random.below(10) {
            0..5 => edit(&mut base),
            5..8 => base.event(),
            _ => base.time(),
        }
    }
    GeneratedWorld { seed, world, lines: base.lines, is_repaired: false }
}

fn edit(base: &mut Generator) {
    let random = &mut base.random;
    let (service, free, address) = (format!("s{}", random.below(3)), HOSTS[random.below(3)], random.below(4));
    let hosts = [(); 2].map(|()| format!("{}.example.com", HOSTS[random.below(HOSTS.len())])).join(",");
    let lines = match random.below(10) {
        0 => vec![format!("delete service/{service}")],
        1 => vec![format!("cf set record {free} A content=192.0.2.99")],
        2 => vec![format!("cf delete record {free} A")],
        3 => vec!["delete dnsrecord/r".to_owned()],
        4 => {
            let spec = json!({ "zoneRef": { "name": "z" }, "name": "h0", "type": "A", "proxied": false, "contentFrom": { "serviceRef": { "name": service } } });
            // The publisher may have made the record first.
            let annotations = json!({ ADOPTION_POLICY: "adopt-or-create", DELETION_POLICY: "delete" });
            vec![format!(
                "apply {}",
                json!({ "apiVersion": kinds::names::API_VERSION, "kind": "DNSRecord", "metadata": { "name": "r", "annotations": annotations }, "spec": spec })
            )]
        }
        _ => {
            let metadata =
                json!({ "name": service, "annotations": { "external-dns.kubernetes.io/hostname": hosts } });
            let spec = json!({ "type": "LoadBalancer", "ports": [{ "port": 80 }] });
            let balancer = if address == 0 {
                json!({ "hostname": "lb.example.net" })
            } else {
                json!({ "ip": format!("203.0.113.{address}") })
            };
            vec![
                format!(
                    "apply {}",
                    json!({ "apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": spec })
                ),
                format!(
                    "patch service/{service} status {}",
                    json!({ "loadBalancer": { "ingress": [balancer] } })
                ),
            ]
        }
    };
    base.lines.extend(lines);
}
