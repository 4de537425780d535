//! Adds resources of every kind that has a `Model`, and changes to them, to a generated scenario. It uses a separate
//! random number stream, so it does not affect the rest of the scenario that a seed generates.

mod event;

use harness::random::Random;
use serde_json::Value;

use self::event::{EVENTS, Event};
use super::GeneratedWorld;
use super::objects::{Account, Zone};
use super::weave::{Block, weave};
use crate::simulation::checker::{Draw, MODELS, Model, Planned, config_map, secret};

/// Kinds that are drawn together. Each family has a stream of its own, so that a world rarely has them all.
struct Family {
    /// Chosen so that none of the older regression seeds gets these kinds.
    salt: u64,
    /// In how many of 100 worlds they are drawn.
    chance: usize,
    includes: fn(&Model) -> bool,
}

const FAMILIES: [Family; 5] = [
    Family {
        salt: 0x7072_6f64_7563_0131,
        chance: 33,
        includes: |it| {
            !it.kind.starts_with("Access")
                && !is_pages_or_email(it)
                && !it.is_for_organisations()
                && it.kind != "CustomHostname"
        },
    },
    Family { salt: 0x6163_6365_7373_000a, chance: 15, includes: |it| it.kind.starts_with("Access") },
    Family { salt: 0x7061_6765_7300_0029, chance: 12, includes: is_pages_or_email },
    // Workers are drawn here too, because they bind Hyperdrives.
    Family {
        salt: 0x6f72_6761_0008_03c8,
        chance: 12,
        includes: |it| it.is_for_organisations() || it.kind == "WorkerScript",
    },
    Family { salt: 0x7361_6173_0095_7c02, chance: 5, includes: |model| model.kind == "CustomHostname" },
];

fn is_pages_or_email(model: &Model) -> bool {
    model.product.starts_with("pages-") || model.product.starts_with("email-")
}

/// The products whose resources read the ConfigMap or the Secret of their namespace.
const READERS: [&str; 6] = [
    "worker",
    "pages-project",
    "access-identity-provider",
    "notification-webhook",
    "logpush-job",
    "hyperdrive",
];

/// In how many of 100 such worlds a kind has resources, and in how many a type of event can happen.
const KIND_CHANCE: usize = 65;
const EVENT_CHANCE: usize = 45;

/// Events after the first manifests.
const EVENTS_MAX: usize = 20;

/// The state of the generator.
struct Products<'p> {
    random: Random,
    zones: &'p [Zone],
    resources: Vec<Planned>,
    /// The lines of the block that is being drawn.
    lines: Block,
}

/// Adds the kinds to some worlds.
pub(super) fn add(drawn: GeneratedWorld, accounts: &[Account], zones: &[Zone]) -> GeneratedWorld {
    FAMILIES.iter().fold(drawn, |drawn, family| add_family(drawn, family, accounts, zones))
}

fn add_family(
    mut drawn: GeneratedWorld,
    family: &Family,
    accounts: &[Account],
    zones: &[Zone],
) -> GeneratedWorld {
    let mut random = Random::new(drawn.seed ^ family.salt);
    if !random.chance(family.chance) {
        return drawn;
    }
    for switch in [" cf.route-lag=10s", " cf.list-operations-exclusive=on"] {
        drawn.world.push_str(if random.chance(25) { switch } else { "" });
    }
    if MODELS.iter().any(|model| model.kind == "IPList" && (family.includes)(model)) {
        // Most zones here are Free, and their account could have only one list.
        drawn.world.push_str(" cf.list-quota=1000");
    }
    let mut events: Vec<Event> = EVENTS.iter().copied().filter(|_| random.chance(EVENT_CHANCE)).collect();
    events.push(event::edit);
    let mut products = Products { random, zones, resources: Vec::new(), lines: Vec::new() };
    for model in MODELS.iter().filter(|model| (family.includes)(model)) {
        if products.random.chance(KIND_CHANCE) {
            products.draw_resources(model, accounts);
        }
    }
    if products.resources.is_empty() {
        return drawn;
    }
    let manifests = products.manifests();
    let blocks = (0..3 + products.random.below(EVENTS_MAX)).map(|_| products.event(&events)).collect();
    weave(&mut products.random, &mut drawn.lines, manifests, blocks);
    drawn
}

impl Products<'_> {
    /// Draws one or two resources, and sometimes a rival that wants the same key, if possible in another namespace.
    fn draw_resources(&mut self, model: &'static Model, accounts: &[Account]) {
        let (first, count) = (self.random.below(model.keys.len()), 1 + self.random.below(2));
        let has_rival = self.random.chance(25);
        for index in 0..count + usize::from(has_rival) {
            let is_rival = index == count;
            let (namespace, parent) = if model.is_in_zone {
                let main = &self.zones[0];
                let sharing = self.zones.iter().rfind(|zone| zone.domain == main.domain);
                let zone = sharing.filter(|_| is_rival).unwrap_or(main);
                (zone.namespace, zone.object)
            } else {
                let account = self.random.pick(accounts).map_or("main", |account| account.object);
                (if is_rival || self.random.chance(10) { "apps" } else { "default" }, account)
            };
            let policy = match self.random.below(12) {
                0..=2 => Some("adopt-or-create"),
                3 => Some("adopt"),
                _ => None,
            };
            let (name, key) = (format!("{}-{index}", model.product), self.key(model, first + index % count));
            self.resources.push(Planned { model, namespace, name, parent, key, spec: Value::Null, policy });
            self.draw_spec(self.resources.len() - 1);
        }
    }

    fn key(&self, model: &Model, index: usize) -> String {
        model.keys[index % model.keys.len()].replace("{domain}", self.zones[0].domain)
    }

    fn draw_spec(&mut self, index: usize) {
        let resource = &self.resources[index];
        let draw = &mut Draw { random: &mut self.random, resource, others: &self.resources };
        self.resources[index].spec = resource.model.draw_spec(draw);
    }

    /// The first manifests in any order, with the objects that exist in Cloudflare before them.
    fn manifests(&mut self) -> Vec<Block> {
        let mut blocks = Vec::new();
        for resource in &self.resources {
            let exists = self.random.chance(if resource.policy.is_some() { 60 } else { 8 });
            let created = exists.then(|| resource.model.create(&resource.key));
            blocks.push(created.into_iter().chain([format!("apply {}", resource.manifest())]).collect());
        }
        for namespace in self.input_namespaces() {
            let inputs = [config_map(namespace, 0), secret(namespace, 0)];
            blocks.extend(inputs.map(|input| vec![format!("apply {input}")]));
        }
        for last in (1..blocks.len()).rev() {
            blocks.swap(last, self.random.below(last + 1));
        }
        if self.random.chance(60) {
            // Most events should find objects that exist.
            blocks.push(vec!["advance 90s".to_owned()]);
        }
        blocks
    }

    fn input_namespaces(&self) -> Vec<&'static str> {
        let readers = self.resources.iter().filter(|it| READERS.contains(&it.model.product));
        let namespaces: std::collections::BTreeSet<_> = readers.map(|reader| reader.namespace).collect();
        namespaces.into_iter().collect()
    }

    fn event(&mut self, events: &[Event]) -> Block {
        let index = self.random.below(self.resources.len());
        if let Some(event) = self.random.pick(events) {
            event(self, index);
        }
        if self.random.chance(45) {
            self.time();
        }
        std::mem::take(&mut self.lines)
    }

    fn time(&mut self) {
        let time =
            self.pick(&["settle", "settle", "advance 100ms", "advance 2s", "advance 20s", "advance 90s"]);
        self.lines.push(time.to_owned());
    }

    fn pick(&mut self, words: &[&'static str]) -> &'static str {
        self.random.pick(words).copied().unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use harness::scenario::{Command, Mode, Runner, Script, simulate};

    use super::super::draw;
    use super::MODELS;
    use crate::simulation::checker::{MANAGED_TRANSFORM, RULE_MODELS, SETTINGS_MODELS};

    /// A seed ignores a manifest that is rejected, so a mistake in a model would only make the simulation weaker.
    #[test]
    fn every_kind_is_drawn_and_its_manifests_are_valid() {
        let worlds: Vec<_> = (1..=400).map(draw).collect();
        let rules = RULE_MODELS.iter().map(|model| model.kind).chain([MANAGED_TRANSFORM]);
        for kind in
            MODELS.iter().map(|model| model.kind).chain(rules).chain(SETTINGS_MODELS.iter().map(|it| it.kind))
        {
            let member = format!("\"kind\":\"{kind}\"");
            let lines = worlds.iter().flat_map(|world| &world.lines).filter(|line| line.contains(&member));
            let text =
                lines.map(|line| line.replace("\"apps\"", "\"default\"").replace("\"team\"", "\"default\""));
            let text =
                ["world stopped".to_owned()].into_iter().chain(text.take(100)).collect::<Vec<_>>().join("\n");
            let script = Script::parse("t.txt", Path::new(""), &text).unwrap();
            assert!(script.steps.len() > 10, "{kind} is rarely drawn");
            let run = async {
                let world = Runner::new(script.clone(), Mode::default()).unwrap().world;
                for (index, step) in script.steps.into_iter().enumerate() {
                    let Command::ApplyInline(mut object) = step.command else { panic!("{}", step.text) };
                    object["metadata"]["name"] = format!("r{index}").into();
                    world.kubernetes.apply(object).unwrap();
                }
            };
            simulate(run).unwrap();
        }
    }
}
