//! Writes to an entry point. A write is validated on a copy, so that a refusal or a dry run changes nothing.

use std::collections::BTreeSet;
use std::sync::Arc;

use serde_json::Value;

use super::error::{self, Problems};
use super::phase::Phase;
use super::store::{RuleVersion, Ruleset};
use super::validator::{Target, Validator};
use super::{RULE, RULESET, position};
use crate::cloudflare::envelope::{ApiErrors, NO_CODE};
use crate::cloudflare::plan::Plan;
use crate::cloudflare::products::shape::Shape::{self, Any, NonEmptyText, Object, Text, Where};
use crate::cloudflare::products::shape::{ensure, items, optional, required};
use crate::cloudflare::products::{Context, Outcome, lists, table};
use crate::cloudflare::state::{Ids, World};

const RULES: Shape = Where(&Any, |rules| ensure(rules.is_array(), "it must be an array"));
/// The body that creates a ruleset. Its route checks the kind and the phase.
pub(super) const CREATE: Shape = Object(&[
    required("name", NonEmptyText),
    required("kind", Any),
    required("phase", Any),
    optional("description", Text),
    optional("rules", RULES),
]);
/// The body that replaces a ruleset.
pub(super) const REPLACE: Shape =
    Object(&[optional("name", NonEmptyText), optional("description", Text), optional("rules", RULES)]);

/// A rule before and after a write that creates, changes, moves or deletes it.
type RuleChange = (Option<Arc<RuleVersion>>, Option<Arc<RuleVersion>>);

/// A write that is being validated.
pub(super) struct Draft<'a> {
    world: &'a World,
    context: &'a Context<'a>,
    account: &'a str,
    plan: Plan,
    write: Write,
}

/// A valid write that has not taken effect.
pub(super) struct Write {
    pub(super) ruleset: Ruleset,
    changes: Vec<RuleChange>,
    ids: Ids,
}

impl<'a> Draft<'a> {
    /// Begins the next version of a phase's entry point, or the first if the zone has none.
    pub(super) fn open(world: &'a World, context: &'a Context<'a>, phase: Phase) -> Outcome<Self> {
        let (account, plan) = match (world.zones.get(context.scope), phase.kind()) {
            (Some(zone), "zone") => (zone.account_id.as_str(), zone.plan),
            (None, "root") => (context.scope, Plan::Free),
            _ => {
                return Err(error::bad_request(format!(
                    "the phase {} is not available at this level",
                    phase.name()
                )));
            }
        };
        let mut ids = world.ids.clone();
        let mut ruleset =
            world.tables.rulesets.get(context.scope, phase).cloned().unwrap_or_else(|| Ruleset {
                id: ids.next(),
                name: "default".to_owned(),
                description: String::new(),
                phase,
                version: 0,
                updated: context.now,
                rules: Vec::new(),
            });
        (ruleset.version, ruleset.updated) = (ruleset.version + 1, context.now);
        Ok(Self { world, context, account, plan, write: Write { ruleset, changes: Vec::new(), ids } })
    }

    /// Replaces the description and all rules. A rule that has the ID or ref of an existing one keeps its identity.
    pub(super) fn replace(mut self, shape: &Shape, body: &Value) -> Outcome<Write> {
        let mut problems = Problems::default();
        self.validate(&mut problems, |validator| validator.check(shape, NO_CODE, "", body));
        let ruleset = &mut self.write.ruleset;
        match body["name"].as_str() {
            Some(name) if ruleset.version == 1 => name.clone_into(&mut ruleset.name),
            Some(name) if name != ruleset.name => {
                problems.invalid(NO_CODE, "/name", &body["name"], "the name cannot be changed");
            }
            _ => {}
        }
        if let Some(description) = body["description"].as_str() {
            description.clone_into(&mut ruleset.description);
        }
        // The quota also bounds the work below.
        self.check_quota(items(&body["rules"]).len())?;
        let old = std::mem::take(&mut self.write.ruleset.rules);
        let mut old_indexes = Vec::new();
        for (index, body) in items(&body["rules"]).iter().enumerate() {
            let pointer = format!("/rules/{index}");
            if !body["position"].is_null() {
                problems.plain(NO_CODE, &pointer, r#"invalid JSON: unknown field "position""#);
            }
            let by_id = old.iter().position(|rule| body["id"] == rule.id);
            let found = by_id.or_else(|| old.iter().position(|rule| body["ref"] == rule.reference));
            let rule = self.rule(&mut problems, &pointer, body, found.map(|index| &old[index]));
            self.write.ruleset.rules.push(rule);
            old_indexes.push(found);
        }
        problems.finish()?;
        self.write.changes = changes(&old, &self.write.ruleset.rules, &old_indexes);
        Ok(self.write)
    }

    /// Adds a rule, at the end unless it has a position. Also returns the rule's ID.
    pub(super) fn add_rule(mut self, body: &Value) -> Outcome<(Write, String)> {
        let mut problems = Problems::default();
        let rule = self.rule(&mut problems, "", body, None);
        let count = self.write.ruleset.rules.len();
        let index = self.index(&mut problems, &body["position"]).unwrap_or(count);
        if let Err(error) = self.check_quota(count + 1) {
            problems.push(error);
        }
        problems.finish()?;
        self.write.ruleset.rules.insert(index, rule.clone());
        self.write.changes.push((None, Some(rule.clone())));
        Ok((self.write, rule.id.clone()))
    }

    /// Replaces a rule's definition, moves the rule, or both.
    pub(super) fn edit_rule(mut self, id: &str, body: &Value) -> Outcome<Write> {
        let (old_index, old) = self.take_rule(id)?;
        let mut problems = Problems::default();
        let position = &body["position"];
        let only_moves = !position.is_null() && body.as_object().is_some_and(|members| members.len() == 1);
        let rule = if only_moves { old.clone() } else { self.rule(&mut problems, "", body, Some(&old)) };
        let index = self.index(&mut problems, position);
        let is_strict = self.world.switches.rule_move_in_place_refused && self.context.actor.token.is_some();
        if index == Some(old_index) && is_strict {
            problems.invalid(NO_CODE, "/position", position, "the rule is already in that position");
        }
        problems.finish()?;
        self.write.ruleset.rules.insert(index.unwrap_or(old_index), rule.clone());
        self.write.changes.push((Some(old), Some(rule)));
        Ok(self.write)
    }

    pub(super) fn delete_rule(mut self, id: &str) -> Outcome<Write> {
        let (_, old) = self.take_rule(id)?;
        self.write.changes.push((Some(old), None));
        Ok(self.write)
    }

    fn take_rule(&mut self, id: &str) -> Outcome<(usize, Arc<RuleVersion>)> {
        let index = self.write.ruleset.index_of(id).ok_or_else(|| error::no_rule(id))?;
        Ok((index, self.write.ruleset.rules.remove(index)))
    }

    /// The index that a request's position names, if it has a valid one.
    fn index(&self, problems: &mut Problems, position: &Value) -> Option<usize> {
        if position.is_null() {
            return None;
        }
        position::index(position, &self.write.ruleset.rules).map_err(|error| problems.push(error)).ok()
    }

    /// Runs a validation, and returns its result with the names of the lists that it found.
    fn validate<T>(
        &self,
        problems: &mut Problems,
        run: impl FnOnce(&mut Validator<'_>) -> T,
    ) -> (T, BTreeSet<String>) {
        let list_kind = &|name: &str| lists::kind_of(self.world, self.account, name);
        let mut validator = Validator {
            plan: self.plan,
            problems: std::mem::take(problems),
            expression: Validator::expression,
            target: Target { phase: self.write.ruleset.phase, list_kind, lists: BTreeSet::new() },
        };
        let result = run(&mut validator);
        *problems = validator.problems;
        (result, validator.target.lists)
    }

    /// Validates a new rule, or a replacement for `old`, which must not be among the draft's rules.
    fn rule(
        &mut self,
        problems: &mut Problems,
        pointer: &str,
        body: &Value,
        old: Option<&Arc<RuleVersion>>,
    ) -> Arc<RuleVersion> {
        let (definition, lists) = self.validate(problems, |validator| validator.definition(pointer, body));
        let (sent, ref_pointer) = (body["ref"].as_str(), format!("{pointer}/ref"));
        let (id, reference, version) = match old {
            Some(old) => (old.id.clone(), old.reference.clone(), old.version + 1),
            None => {
                let id = self.write.ids.next();
                (id.clone(), sent.map_or(id, str::to_owned), 1)
            }
        };
        if sent.is_some_and(|sent| sent != reference) {
            problems.invalid(
                error::REF_CHANGED,
                &ref_pointer,
                &body["ref"],
                "a rule's ref cannot be changed",
            );
        }
        let rule = match old.filter(|old| old.definition == definition) {
            Some(old) => old.clone(),
            None => Arc::new(RuleVersion::new(id, reference, version, definition, lists, self.context.now)),
        };
        let others = &self.write.ruleset.rules;
        if others.iter().any(|other| other.reference == rule.reference) {
            let reference = rule.reference.as_str().into();
            problems.invalid(error::DUPLICATE_REF, &ref_pointer, &reference, "another rule has this ref");
        }
        if let Some(id) = rule.deploys().filter(|id| others.iter().any(|other| other.deploys() == Some(id))) {
            let (pointer, reason) =
                (format!("{pointer}/action_parameters/id"), "the zone already deploys it");
            problems.invalid(error::ALREADY_DEPLOYED, &pointer, &id.into(), reason);
        }
        rule
    }

    /// A zone above its quota, as after a downgrade, can still change and delete its rules.
    fn check_quota(&self, count: usize) -> Outcome<()> {
        let phase = self.write.ruleset.phase;
        let quota = self.world.switches.rule_quota.unwrap_or(phase.quota(self.plan));
        let rulesets = self.world.tables.rulesets.in_zone(self.context.scope);
        let sharing = rulesets.filter(|other| phase.shares_quota_with(other.phase));
        let total = count + sharing.map(|other| other.rules.len()).sum::<usize>();
        if total <= quota || count <= self.write.ruleset.rules.len() {
            return Ok(());
        }
        let message = format!(
            "exceeded the maximum number of rules in the phase {}: {total} out of {quota}",
            phase.name()
        );
        Err(ApiErrors::single(400, error::QUOTA, message))
    }
}

/// What a replacement did. `old_indexes` has the index in `old` of each rule in `new`.
fn changes(
    old: &[Arc<RuleVersion>],
    new: &[Arc<RuleVersion>],
    old_indexes: &[Option<usize>],
) -> Vec<RuleChange> {
    let kept: Vec<usize> = old_indexes.iter().flatten().copied().collect();
    let unmoved = position::unmoved(&kept);
    let deleted = old.iter().enumerate().filter(|(index, _)| !kept.contains(index));
    let written = new.iter().zip(old_indexes).filter(|(rule, index)| {
        !index.is_some_and(|index| Arc::ptr_eq(&old[index], rule) && unmoved.contains(&index))
    });
    deleted
        .map(|(_, rule)| (Some(rule.clone()), None))
        .chain(written.map(|(rule, index)| (index.map(|index| old[index].clone()), Some(rule.clone()))))
        .collect()
}

impl Write {
    /// Stores the new version. The history gets an entry for the ruleset only if it is new or has a new description.
    pub(super) fn commit(self, world: &mut World, context: &Context<'_>) {
        let Self { ruleset, changes, ids } = self;
        world.ids = ids;
        let old = world.tables.rulesets.get(context.scope, ruleset.phase);
        if old.is_none_or(|old| old.description != ruleset.description) {
            let before = old.map(Ruleset::json);
            table::record(
                world,
                context,
                RULESET,
                ruleset.id.clone(),
                before.as_ref(),
                Some(&ruleset.json()),
            );
        }
        for change in &changes {
            record_rule(world, context, ruleset.phase, change);
        }
        world.tables.rulesets.insert(context.scope, ruleset);
    }
}

/// Deletes an entry point with its rules.
pub(super) fn delete_ruleset(world: &mut World, context: &Context<'_>, phase: Phase) {
    let Some(ruleset) = world.tables.rulesets.remove(context.scope, phase) else { return };
    for rule in &ruleset.rules {
        record_rule(world, context, phase, &(Some(rule.clone()), None));
    }
    table::record(world, context, RULESET, ruleset.id.clone(), Some(&ruleset.json()), None);
}

fn record_rule(world: &mut World, context: &Context<'_>, phase: Phase, (before, after): &RuleChange) {
    let Some(rule) = before.as_ref().or(after.as_ref()) else { return };
    let view = |rule: &Option<Arc<RuleVersion>>| rule.as_ref().map(|rule| rule.view(phase));
    table::record(world, context, RULE, rule.id.clone(), view(before).as_ref(), view(after).as_ref());
}
