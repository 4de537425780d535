//! Adds the kinds that manage a zone's settings, and changes to them, to a generated scenario. It uses a separate
//! random number stream, so it does not affect the rest of the scenario that a seed generates.

use harness::random::Random;
use kinds::names;
use serde_json::{Value, json};

use super::GeneratedWorld;
use super::objects::Zone;
use super::weave::{Block, weave};
use crate::simulation::checker::{INBOX, SETTINGS_MODELS, SettingsModel};

/// Separates this stream from the others. With this value, none of the older regression seeds gets settings.
const SALT: u64 = 0x7365_7474_6900_0076;
/// In how many of 100 worlds there are settings.
const WORLD_CHANCE: usize = 15;
/// The fields that only half of those worlds have, and the stream that chooses these worlds. With this value, none of the
/// older regression seeds gets them.
const RARE_FIELDS: [&str; 3] = ["/tieredCache", "/smartTieredCache", "/argoSmartRouting"];
const RARE_SALT: u64 = 0x7469_6572_7300_0dc0;
/// Events after the first manifests.
const EVENTS_MAX: usize = 16;

struct Planned<'z> {
    model: &'static SettingsModel,
    name: &'static str,
    zone: &'z Zone,
    has_rare_fields: bool,
}

pub(super) fn add(mut drawn: GeneratedWorld, zones: &[Zone]) -> GeneratedWorld {
    let random = &mut Random::new(drawn.seed ^ SALT);
    if !random.chance(WORLD_CHANCE) {
        return drawn;
    }
    let has_rare_fields = Random::new(drawn.seed ^ RARE_SALT).chance(50);
    let mut resources = Vec::new();
    for model in SETTINGS_MODELS {
        resources.push(Planned { model, name: "one", zone: &zones[0], has_rare_fields });
        if random.chance(35) {
            let zone = &zones[random.below(zones.len())];
            resources.push(Planned { model, name: "another", zone, has_rare_fields });
        }
    }
    let mut manifests: Vec<Block> = resources.iter().map(|it| vec![it.apply(random)]).collect();
    if random.chance(80) {
        // Most events should find a zone.
        manifests.push(vec![format!("apply {}", zones[0].manifest()), "advance 90s".to_owned()]);
    }
    let events =
        (0..4 + random.below(EVENTS_MAX)).map(|_| resources[random.below(resources.len())].event(random));
    let events = events.collect();
    weave(random, &mut drawn.lines, manifests, events);
    drawn
}

fn pick(random: &mut Random, words: &[&str]) -> String {
    words[random.below(words.len())].to_owned()
}

impl Planned<'_> {
    /// Applies a new spec.
    fn apply(&self, random: &mut Random) -> String {
        let mut spec = json!({ "zoneRef": { "name": self.zone.object } });
        for (place, _, values) in self.model.fields {
            let values: Vec<Value> = serde_json::from_str(values).unwrap_or_default();
            if (self.has_rare_fields || !RARE_FIELDS.contains(place)) && random.chance(45) {
                *place.split('/').skip(1).fold(&mut spec, |it, name| &mut it[name]) =
                    values[random.below(values.len())].clone();
            }
        }
        let (kind, metadata) =
            (self.model.kind, json!({ "name": self.name, "namespace": self.zone.namespace }));
        let manifest =
            json!({ "apiVersion": names::API_VERSION, "kind": kind, "metadata": metadata, "spec": spec });
        format!("apply {manifest}")
    }

    fn event(&self, random: &mut Random) -> Block {
        let (SettingsModel { kind, product, path, drift, .. }, domain) = (self.model, self.zone.domain);
        let it = format!("{kind}/{} -n {}", self.name, self.zone.namespace);
        let (edit, time) =
            (self.apply(random), pick(random, &["settle", "advance 100ms", "advance 2s", "advance 90s"]));
        let fault = pick(random, &["504", "500", "403", "reset-after-commit", "late-commit", "stale-read"]);
        match random.below(14) {
            0 => vec![format!("delete {it}"), time],
            1 => vec![format!("annotate {it} {}{}", names::PAUSED, pick(random, &["=true", "-"]))],
            2 => vec![format!(r#"patch {it} {{"metadata": {{"labels": null, "finalizers": null}}}}"#)],
            3 => vec![format!("fault cf {fault} at {path} after {}", random.below(3)), edit, time],
            4 => vec!["crash at cf write 1".to_owned(), edit, time, "start".to_owned()],
            5 => vec![format!("cf create email-address {INBOX}")],
            6 => vec![
                format!("cf set email-routing {domain} enabled=false"),
                format!("cf create record {domain} MX content=mx.inbox.example priority=5 comment=theirs"),
            ],
            7 | 8 => vec![format!("cf set {product} {domain} {}", pick(random, drift)), time],
            9 | 10 => vec![format!("cf set {product} {domain} {}", pick(random, drift)), edit, time],
            _ => vec![edit, time],
        }
    }
}
