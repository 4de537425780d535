//! The oracle of the rule kinds: the content and place of a Ready resource's rule, and the reasons of the others.

use harness::checker::object::{is_paused, is_ready, items, key, path, serves, text};
use harness::scenario::resource_ref;
use serde_json::{Value, json};

use super::Subject;
use super::model::same;
use super::rule_models::{EXCEPTION, RULE_MODELS, RuleModel, Variant};

/// An expression that Cloudflare cannot parse.
pub(in crate::simulation) const UNBALANCED: &str = "(ssl";

/// The name of the list that rules use.
pub(in crate::simulation) const LIST: &str = "rule_ips";

/// A part of Cloudflare's message when a phase is full.
pub(in crate::simulation) const QUOTA_MESSAGE: &str = "maximum number of rules";

/// The problem of a resource whose `spec.position` names no rule.
pub(in crate::simulation) const NO_ANCHOR: &str = "the rule in its position does not exist";

/// The fields that every spec and every rule has, and that a [`Variant`] leaves out.
const COMMON_SPEC: [&str; 8] =
    ["accountRef", "zoneRef", "type", "expression", "enabled", "description", "priority", "position"];
const COMMON_RULE: [&str; 7] =
    ["id", "ref", "version", "last_updated", "expression", "enabled", "description"];

/// The plans, cheapest first.
const PLANS: [&str; 4] = ["free", "pro", "business", "enterprise"];

pub(in crate::simulation) fn ref_of(resource: &Value) -> String {
    let (namespace, name) = key(resource);
    resource_ref(text(resource, "/kind"), &namespace, &name)
}

/// The list that BulkRedirectRules use.
pub(in crate::simulation) fn redirects_manifest() -> Value {
    let items = json!([{ "sourceURL": "old.example/", "targetURL": "https://new.example/" }]);
    let spec = json!({ "accountRef": { "name": "main" }, "name": "rule_urls", "items": items });
    json!({ "apiVersion": kinds::names::API_VERSION, "kind": "BulkRedirectList", "metadata": { "name": "for-rules" }, "spec": spec })
}

fn without(object: &Value, fields: &[&str]) -> Value {
    let members =
        object.as_object().into_iter().flatten().filter(|(name, _)| !fields.contains(&name.as_str()));
    members.map(|(name, value)| (name.clone(), value.clone())).collect()
}

/// A resource with its phase in Cloudflare.
struct Phase<'s> {
    subject: &'s Subject<'s>,
    model: &'static RuleModel,
    variant: &'static Variant,
    zone: String,
    entry_point: &'s Value,
    /// The index of the resource's rule.
    own: Option<usize>,
}

impl<'s> Phase<'s> {
    fn of(subject: &'s Subject<'s>) -> Result<Self, String> {
        let model = RuleModel::of(subject.object).ok_or("its phase has no model")?;
        let spec = without(&subject.object["spec"], &COMMON_SPEC);
        let variant = model.variants.iter().find(|variant| variant.spec() == spec);
        let variant = variant.ok_or_else(|| format!("its model lacks the spec {spec}"))?;
        let zone = subject.scope(model.is_in_zone());
        let mut entry_points =
            subject.live.iter().filter(|live| live.product == "ruleset" && live.scope == zone);
        let entry_point =
            entry_points.find(|live| live.key == model.phase).map_or(&Value::Null, |live| &live.json);
        let own_ref = ref_of(subject.object);
        let own = items(entry_point, "/rules").iter().position(|rule| rule["ref"] == own_ref);
        Ok(Self { subject, model, variant, zone, entry_point, own })
    }

    fn rules(&self) -> &'s [Value] {
        items(self.entry_point, "/rules")
    }

    /// The resources of the phase's kinds, in any zone.
    fn resources(&self) -> Vec<Value> {
        let models = RULE_MODELS.iter().filter(|model| model.phase == self.model.phase);
        models.flat_map(|model| self.subject.world.kubernetes.list(model.kind)).collect()
    }

    /// The resource of each rule in the phase. A foreign rule has none.
    fn owners(&self) -> Vec<Option<Value>> {
        let resources = self.resources();
        let owner = |rule: &Value| resources.iter().find(|resource| rule["ref"] == ref_of(resource)).cloned();
        self.rules().iter().map(owner).collect()
    }

    /// The ref or ID in `spec.position`.
    fn anchor_name(&self) -> Option<&'s Value> {
        let position = path(self.subject.object, "/spec/position")?;
        position.get("before").or(position.get("after"))
    }

    fn anchor(&self) -> Option<usize> {
        let name = self.anchor_name()?;
        self.rules().iter().position(|rule| rule["ref"] == *name || rule["id"] == *name)
    }

    fn check_content(&self, rule: &Value) -> Result<(), String> {
        let spec = &self.subject.object["spec"];
        same("definition", &without(rule, &COMMON_RULE), &self.variant.rule())?;
        same("expression", &rule["expression"], &spec["expression"])?;
        same("enabled", &rule["enabled"], &spec["enabled"])?;
        same("description", &text(rule, "/description").into(), &text(spec, "/description").into())?;
        let mut live = json!({
            "rulesetID": self.entry_point["id"],
            "ruleID": rule["id"],
            "ref": rule["ref"],
            "version": rule["version"],
        });
        if self.model.is_in_zone() {
            live["zoneID"] = json!(self.zone);
        }
        same("metadata", &live, &self.subject.object["status"]["cloudflareMetadata"])
    }

    fn check_place(&self, own: usize) -> Result<(), String> {
        let (resource, owners) = (self.subject.object, self.owners());
        let position = &resource["spec"]["position"];
        let rank = |resource: &Value| {
            let spec = &resource["spec"];
            let keeps_out_of_cache = spec["cache"] == false
                || ["noStore", "noCache", "private"]
                    .iter()
                    .any(|directive| spec[directive]["operation"] == "set");
            let priority = spec["priority"].as_i64().unwrap_or(0);
            (priority, resource["kind"] != EXCEPTION, keeps_out_of_cache, key(resource))
        };
        let is_peer =
            |other: &&Value| is_ready(other) && !is_paused(other) && other["spec"]["position"] == *position;
        if let Some(other) =
            owners[..own].iter().flatten().filter(is_peer).find(|other| rank(other) > rank(resource))
        {
            return Err(format!("its rule comes after that of {:?}", key(other)));
        }
        if position.is_null() {
            return Ok(());
        }
        let anchor = self.anchor().ok_or(NO_ANCHOR)?;
        // Rules that kflare cannot move may lie between, as may those of another cluster, which would move them back.
        let may_be_between = |at: usize| match &owners[at] {
            Some(other) => !is_ready(other) || is_paused(other) || other["spec"]["position"] == *position,
            None => text(&self.rules()[at], "/ref").starts_with("kflare-"),
        };
        let (first, last) = if position["before"].is_null() { (anchor, own) } else { (own, anchor) };
        let is_adjacent = first < last && (first + 1..last).all(may_be_between);
        is_adjacent.then_some(()).ok_or_else(|| format!("its rule is not directly {position}"))
    }

    /// Whether another rule deploys the managed ruleset that the resource names.
    fn has_rival(&self) -> bool {
        let id = &self.subject.object["spec"]["id"];
        let mut others = self.rules().iter().enumerate().filter(|(at, _)| Some(*at) != self.own);
        id.is_string() && others.any(|(_, rule)| rule["action_parameters"]["id"] == *id)
    }

    /// Whether Cloudflare refuses to write the rule.
    fn is_refused(&self, message: &str) -> bool {
        let Subject { world, live, object, .. } = *self.subject;
        // Cloudflare answers for a deleted zone as it does for one that the token may not see.
        let zone = live.iter().find(|live| live.product == "zone" && live.id == self.zone);
        if zone.is_none() && self.model.is_in_zone() {
            return true;
        }
        let level = |plan: &str| PLANS.iter().position(|known| *known == plan).unwrap_or(0);
        let plan = zone.map_or(0, |zone| level(text(&zone.json, "/plan/legacy_id")));
        if message.contains(QUOTA_MESSAGE) {
            let quota = world.cloudflare.switches().rule_quota.or(self.model.quota.get(plan).copied());
            let phases =
                RULE_MODELS.iter().filter(|model| model.kind == self.model.kind).map(|model| model.phase);
            let rules = live.iter().filter(|rule| rule.product == "rule" && rule.scope == self.zone);
            let count = rules.filter(|rule| phases.clone().any(|phase| rule.json["phase"] == phase)).count();
            return self.own.is_none() && quota.is_some_and(|quota| count >= quota);
        }
        let expression = text(object, "/spec/expression");
        let account = zone.map_or(&self.zone, |zone| &zone.scope);
        let lacks =
            |name| !live.iter().any(|it| it.product == "list" && it.scope == *account && it.key == name);
        expression == UNBALANCED
            || expression.contains(LIST) && lacks(LIST)
            || object["spec"]["listName"].as_str().is_some_and(lacks)
            || plan < level(self.variant.0)
    }
}

pub(super) fn mismatch(subject: &Subject<'_>) -> Result<(), String> {
    subject.zone_object().filter(serves).ok_or("its Zone is not Ready")?;
    let phase = Phase::of(subject)?;
    let own = phase.own.ok_or("its rule does not exist")?;
    phase.check_content(&phase.rules()[own])?;
    phase.check_place(own)
}

pub(super) fn explains(subject: &Subject<'_>, reason: &str, message: &str) -> bool {
    let Ok(phase) = Phase::of(subject) else { return false };
    let names_a_resource = |name: &Value| phase.resources().iter().any(|resource| *name == ref_of(resource));
    let redirects = || subject.referenced("BulkRedirectList", &redirects_manifest()["metadata"]);
    match reason {
        "ListNotReady" => redirects().is_some_and(|list| !is_ready(&list) || is_paused(&list)),
        "ReferenceNotAllowed" => !phase.model.is_in_zone() && redirects().is_none(),
        "TerminalError" => phase.is_refused(message),
        "IPListNotReady" => {
            let is_awaited =
                |list: &Value| list["spec"]["name"] == LIST && (!is_ready(list) || is_paused(list));
            let rules = phase.resources();
            let skips = rules.iter().filter(|rule| {
                (rule["spec"]["action"] == "skip" || rule["kind"] == EXCEPTION) && !is_ready(rule)
            });
            skips.chain([subject.object]).any(|rule| text(rule, "/spec/expression").contains(LIST))
                && subject.world.kubernetes.list("IPList").iter().any(is_awaited)
        }
        "RulesetNotDeployed" => {
            subject.kind == EXCEPTION && phase.rules().iter().all(|rule| rule["action"] == "skip")
        }
        "RulesetConflict" => phase.has_rival(),
        "PositionNotFound" => phase.anchor_name().is_some() && phase.anchor().is_none(),
        "InvalidSpec" => phase.anchor_name().is_some_and(names_a_resource),
        _ => false,
    }
}
