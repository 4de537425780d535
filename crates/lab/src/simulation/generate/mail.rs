//! Appends mail records to a generated scenario, and edits that could break them. They come last and use a separate random
//! number stream, so they do not affect the rest of the scenario that a seed generates.

use harness::random::Random;
use kinds::names::{ADOPTION_POLICY, API_VERSION};
use serde_json::{Value, json};

use super::objects::apply;
use super::{GeneratedWorld, Generator, Group};

/// Separates this stream from the others.
const SALT: u64 = 0x6d61_696c_0000_0001;
/// In how many of 100 worlds a zone has mail records.
const WORLD_CHANCE: usize = 40;
/// The most events that are added.
const EVENTS_MAX: usize = 16;

/// The Zone that the DNSRecords refer to.
const ZONE: &str = "z";

/// The names with a policy, each with two texts of that sort.
const POLICIES: [(&str, [&str; 2]); 2] = [
    ("bounce", ["v=spf1 include:mail.example.net -all", "v=spf1 include:news.example.org ~all"]),
    ("_dmarc.bounce", ["v=DMARC1; p=reject", "v=DMARC1; p=none"]),
];

/// Adds a zone whose mail server a DNSRecord wants for a tunnel. Each edit reaches one or more of these clusters.
pub(super) fn add(drawn: GeneratedWorld, clusters: &[&str]) -> GeneratedWorld {
    let domain = "letters.test";
    let server = format!("post.{domain}");
    let zone = json!({ "accountRef": { "name": "main" }, "name": domain });
    let zone = apply(API_VERSION, "Zone", &metadata(ZONE, Some("adopt")), &zone);
    let mut first = vec![
        format!("cf create zone {domain} status=active"),
        format!("cf create record {server} CNAME content=mx.example.net comment=theirs"),
    ];
    for cluster in clusters {
        first.extend([format!("cluster {cluster}"), zone.clone()]);
    }
    append(drawn, (domain, &server), first, clusters, |_| {
        let spec =
            json!({ "name": server, "type": "CNAME", "content": "0.cfargotunnel.com", "proxied": true });
        vec![record("post", Some("adopt-or-create"), spec)]
    })
}

/// Appends the `first` lines, mail records that lead to `server`, and edits of the policies. `edit_host` draws an edit that may
/// concern the server's name. The clusters must have the Zone of the domain.
pub(super) fn append(
    mut drawn: GeneratedWorld,
    (domain, server): (&str, &str),
    first: Vec<String>,
    clusters: &[&str],
    edit_host: impl Fn(&mut Random) -> Vec<String>,
) -> GeneratedWorld {
    let (random, groups) = (Random::new(drawn.seed ^ SALT), vec![Group::Crashes, Group::Faults]);
    let mut base = Generator { random, groups, lines: first, ..Generator::default() };
    if !base.random.chance(WORLD_CHANCE) {
        return drawn;
    }
    base.draw_faults();
    base.line(format!("cf create record bounce.{domain} MX content={server} priority=10 comment=theirs"));
    for (name, [text, _]) in POLICIES {
        if base.random.chance(60) {
            base.line(format!("cf create record {name}.{domain} TXT \"content={text}\" comment=theirs"));
        }
    }
    base.line("advance 20s");
    for _ in 0..4 + base.random.below(EVENTS_MAX) {
        let cluster = clusters[base.random.below(clusters.len())];
        base.line(format!("cluster {cluster}"));
        let lines = match base.random.below(10) {
            0..4 => vec![edit_policy(&mut base.random, domain)],
            4..8 => edit_host(&mut base.random),
            _ => {
                base.event();
                continue;
            }
        };
        base.lines.extend(lines);
        if base.random.chance(50) {
            base.time();
        }
    }
    drawn.lines.extend(base.lines);
    drawn.lines.push(format!("cluster {}", clusters[0]));
    drawn
}

/// Applies or deletes one of two DNSRecords for a policy.
fn edit_policy(random: &mut Random, domain: &str) -> String {
    let sort = random.below(POLICIES.len());
    let (object, (name, texts)) = (format!("policy-{sort}-{}", random.below(2)), POLICIES[sort]);
    if random.chance(20) {
        return format!("delete dnsrecord/{object}");
    }
    let spec = json!({ "name": format!("{name}.{domain}"), "type": "TXT", "content": texts[random.below(texts.len())] });
    record(&object, random.chance(40).then_some("adopt-or-create"), spec)
}

fn metadata(name: &str, adoption: Option<&str>) -> Value {
    let mut metadata = json!({ "name": name, "namespace": "default" });
    if let Some(policy) = adoption {
        metadata["annotations"] = json!({ ADOPTION_POLICY: policy });
    }
    metadata
}

fn record(object: &str, adoption: Option<&str>, mut spec: Value) -> String {
    spec["zoneRef"] = json!({ "name": ZONE });
    apply(API_VERSION, "DNSRecord", &metadata(object, adoption), &spec)
}
