//! Adds rules and managed transforms, and changes to them, to a generated scenario. It uses a separate random number
//! stream, so it does not affect the rest of the scenario that a seed generates.

mod event;

use harness::random::Random;
use kinds::names;
use serde_json::{Value, json};

use self::event::{EVENTS, Event};
use super::GeneratedWorld;
use super::objects::Zone;
use super::weave::{Block, weave};
use crate::simulation::checker::{
    LIST, MANAGED_TRANSFORM, RULE_MODELS, RuleModel, TRANSFORMS, UNBALANCED, redirects_manifest, ref_of,
};

/// Separates this stream from the others. With this value, none of the older regression seeds gets rules.
const SALT: u64 = 0x7275_6c65_7300_0034;

/// In how many of 100 worlds there are rules, and in how many of those a type of event can happen.
const WORLD_CHANCE: usize = 30;
const EVENT_CHANCE: usize = 50;

/// The phases of a world and the resources in each. Few phases with several rules make order matter.
const PHASES_MAX: usize = 3;
const RULES_MAX: usize = 6;

/// Events after the first manifests.
const EVENTS_MAX: usize = 24;

/// The beginnings of the refs of foreign rules. The second is that of another cluster's kflare.
const FOREIGN: [&str; 2] = ["theirs-", "kflare-0000000000000000000000000000000"];

/// A resource that the generator has drawn.
struct Planned {
    /// The index of its model in [`RULE_MODELS`]. A ManagedTransform has none.
    phase: Option<usize>,
    domain: &'static str,
    manifest: Value,
}

impl Planned {
    fn is_in_account(&self) -> bool {
        self.phase.is_some_and(|phase| !RULE_MODELS[phase].is_in_zone())
    }

    /// The word of a `cf` command that selects its zone, after a space.
    fn scope(&self) -> String {
        if self.is_in_account() { String::new() } else { format!(" zone={}", self.domain) }
    }
}

/// The state of the generator.
struct Rules {
    random: Random,
    zones: Vec<Zone>,
    resources: Vec<Planned>,
    /// Whether rules use a list, whether they have positions, and whether some are invalid.
    has_list: bool,
    has_positions: bool,
    has_mistakes: bool,
    /// The lines of the block that is being drawn.
    lines: Block,
}

/// Adds the kinds to some worlds.
pub(super) fn add(mut drawn: GeneratedWorld, zones: &[Zone]) -> GeneratedWorld {
    let mut random = Random::new(drawn.seed ^ SALT);
    if !random.chance(WORLD_CHANCE) {
        return drawn;
    }
    drawn.world.push_str(if random.chance(15) { " cf.rule-quota=3" } else { "" });
    let mut events: Vec<Event> = EVENTS.iter().copied().filter(|_| random.chance(EVENT_CHANCE)).collect();
    events.extend([event::edit as Event, event::reprioritise, event::reprioritise]);
    let [has_list, has_positions, has_mistakes] = [30, 35, 50].map(|percent| random.chance(percent));
    let (zones, resources, lines) = (zones.to_vec(), Vec::new(), Vec::new());
    let mut rules = Rules { random, zones, resources, has_list, has_positions, has_mistakes, lines };
    let manifests = rules.manifests();
    let blocks = (0..3 + rules.random.below(EVENTS_MAX)).map(|_| rules.event(&events)).collect();
    weave(&mut rules.random, &mut drawn.lines, manifests, blocks);
    drawn
}

fn list_manifest() -> Value {
    let spec = json!({ "accountRef": { "name": "main" }, "name": LIST, "items": [{ "ip": "192.0.2.7" }] });
    json!({ "apiVersion": names::API_VERSION, "kind": "IPList", "metadata": { "name": "for-rules" }, "spec": spec })
}

impl Rules {
    /// Draws the resources, and returns their manifests in any order.
    fn manifests(&mut self) -> Vec<Block> {
        let mut manifests: Vec<Value> = self.has_list.then(list_manifest).into_iter().collect();
        if self.random.chance(60) {
            let second =
                Zone { object: "second", namespace: "apps", policy: Some("adopt"), ..self.zones[0].clone() };
            manifests.push(second.manifest());
            self.zones.push(second);
        }
        for _ in 0..=self.random.below(PHASES_MAX) {
            // The first three kinds have quotas and conflicts that the others lack.
            let among = if self.random.chance(20) { 3 } else { RULE_MODELS.len() };
            let phase = self.random.below(among);
            let sharing =
                (0..RULE_MODELS.len()).filter(|it| RULE_MODELS[*it].phase == RULE_MODELS[phase].phase);
            for model in sharing.cycle().take(2 + self.random.below(RULES_MAX - 1)) {
                self.draw_resource(Some(model));
            }
        }
        if self.random.chance(50) {
            (0..=self.random.below(2)).for_each(|_| self.draw_resource(None));
        }
        manifests.extend(self.resources.iter().any(Planned::is_in_account).then(redirects_manifest));
        manifests.extend(self.resources.iter().map(|resource| resource.manifest.clone()));
        let mut blocks: Vec<Block> =
            manifests.iter().map(|manifest| vec![format!("apply {manifest}")]).collect();
        for index in 0..self.resources.len() {
            if self.random.chance(if self.has_positions { 80 } else { 20 }) {
                event::create_foreign(self, index);
                blocks.push(std::mem::take(&mut self.lines));
            }
        }
        for last in (1..blocks.len()).rev() {
            blocks.swap(last, self.random.below(last + 1));
        }
        if self.random.chance(80) {
            // A foreign rule can be created only in a zone that exists.
            blocks.insert(0, vec![format!("apply {}", self.zones[0].manifest()), "advance 2s".to_owned()]);
        }
        if self.random.chance(80) {
            // Most events should find rules that exist.
            blocks.push(vec!["advance 90s".to_owned()]);
        }
        blocks
    }

    fn draw_resource(&mut self, phase: Option<usize>) {
        // Most resources share the first domain, so that they meet in its phases.
        let is_anywhere = self.random.chance(15);
        let zones: Vec<&Zone> =
            self.zones.iter().filter(|zone| is_anywhere || zone.domain == self.zones[0].domain).collect();
        let zone = zones[self.random.below(zones.len())];
        // The letter makes the order of names differ from the order of creation.
        let name = format!("{}{}", ["a", "m", "z"][self.random.below(3)], self.resources.len());
        let mut manifest = json!({
            "apiVersion": names::API_VERSION,
            "kind": phase.map_or(MANAGED_TRANSFORM, |phase| RULE_MODELS[phase].kind),
            "metadata": { "name": name, "namespace": zone.namespace },
            "spec": { "zoneRef": { "name": zone.object } },
        });
        if phase.is_none() && self.random.chance(35) {
            manifest["metadata"]["annotations"] = json!({ names::ADOPTION_POLICY: "adopt-or-create" });
        }
        self.resources.push(Planned { phase, domain: zone.domain, manifest });
        self.draw_spec(self.resources.len() - 1);
    }

    fn draw_spec(&mut self, index: usize) {
        let mut spec = match self.resources[index].phase {
            Some(phase) => self.rule_spec(phase),
            None => self.transform_spec(),
        };
        let resource = &mut self.resources[index];
        if resource.is_in_account() {
            spec["accountRef"] = json!({ "name": "main" });
        } else {
            spec["zoneRef"] = resource.manifest["spec"]["zoneRef"].take();
        }
        resource.manifest["spec"] = spec;
    }

    fn rule_spec(&mut self, phase: usize) -> Value {
        let RuleModel { kind, of_type, variants, .. } = RULE_MODELS[phase];
        let mut spec = variants[self.random.below(variants.len())].spec();
        spec["expression"] = match self.random.below(8) {
            0 if self.has_mistakes => UNBALANCED.into(),
            1..=3 if self.has_list => format!("ip.src in ${LIST}").into(),
            _ => self.one_of(json!(["true", "not ssl", r#"http.user_agent contains "a\"b""#])),
        };
        let expression = spec["expression"].as_str().unwrap_or_default();
        // A rate limit can match these fields only from the Business plan on, which no zone here has.
        if kind == "RateLimitRule"
            && ["ip.src", "http.user_agent"].iter().any(|field| expression.starts_with(field))
        {
            spec["expression"] = r#"http.request.uri.path contains "a\"b""#.into();
        }
        spec["type"] = json!(of_type);
        spec["priority"] = self.priority();
        spec["enabled"] = self.one_of(json!([null, null, true, false]));
        spec["description"] = self.one_of(json!([null, "", "Ours"]));
        if self.has_positions && self.random.chance(40) {
            spec["position"] = self.position(phase, 10);
        }
        spec.as_object_mut().into_iter().for_each(|fields| fields.retain(|_, value| !value.is_null()));
        spec
    }

    fn transform_spec(&mut self) -> Value {
        let mut spec = json!({ "managedRequestHeaders": [], "managedResponseHeaders": [] });
        let (first, is_wrong) =
            (self.random.below(TRANSFORMS.len()), self.has_mistakes && self.random.chance(15));
        let unknown = is_wrong.then_some(("managedRequestHeaders", "add_nothing"));
        for (index, (field, id)) in TRANSFORMS.into_iter().chain(unknown).enumerate() {
            let is_listed = index == first || index == TRANSFORMS.len() || self.random.chance(40);
            if let Some(list) = spec[field].as_array_mut().filter(|_| is_listed) {
                list.push(json!({ "id": id, "enabled": self.random.chance(70) }));
            }
        }
        spec
    }

    /// The values are few, so that rules tie.
    fn priority(&mut self) -> Value {
        self.one_of(json!([null, -5, 0, 10, 10, 20, 30]))
    }

    fn foreign_ref(&mut self, phase: usize) -> String {
        format!("{}{phase}", FOREIGN[usize::from(self.random.chance(25))])
    }

    /// A position beside a foreign rule or, in `ours` of 100 cases, beside that of a resource.
    fn position(&mut self, phase: usize, ours: usize) -> Value {
        let near: Vec<&Planned> = self.resources.iter().filter(|other| other.phase == Some(phase)).collect();
        let own = self.random.pick(&near).map(|other| ref_of(&other.manifest));
        let anchor = own.filter(|_| self.random.chance(ours)).unwrap_or_else(|| self.foreign_ref(phase));
        json!({ self.pick(&["before", "after"]): anchor })
    }

    fn event(&mut self, events: &[Event]) -> Block {
        let index = self.random.below(self.resources.len());
        if let Some(event) = self.random.pick(events) {
            event(self, index);
        }
        if self.random.chance(55) {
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

    /// One element of a JSON array.
    fn one_of(&mut self, mut values: Value) -> Value {
        let index = self.random.below(values.as_array().map_or(0, Vec::len));
        values[index].take()
    }
}
