//! Builds the requests of Cloudflare's Rulesets API.

use cf_api::request::{Method, Request as Call};
use kinds::json::text;
use model::placeholder::is_placeholder_id;
use model::{Act, Hold, Member, Request, Snapshot, UnitKey, Write, unusable_id};
use serde_json::{Value, json};

/// What differs between the entry points of a zone and those of an account.
#[derive(Debug)]
pub(crate) struct Level {
    pub(super) noun: &'static str,
    /// Cloudflare's `kind` of an entry point.
    kind: &'static str,
    rulesets: &'static str,
    ruleset: &'static str,
    pub(crate) entry_point: &'static str,
}

const ZONE: Level = Level {
    noun: "zone",
    kind: "zone",
    rulesets: "/zones/{parent}/rulesets",
    ruleset: "/zones/{parent}/rulesets/{ruleset}",
    entry_point: "/zones/{parent}/rulesets/phases/{phase}/entrypoint",
};
const ACCOUNT: Level = Level {
    noun: "account",
    kind: "root",
    rulesets: "/accounts/{parent}/rulesets",
    ruleset: "/accounts/{parent}/rulesets/{ruleset}",
    entry_point: "/accounts/{parent}/rulesets/phases/{phase}/entrypoint",
};

pub(crate) fn level(kind: &kinds::Kind) -> &'static Level {
    if kind.routes.collection.starts_with(ACCOUNT.rulesets) { &ACCOUNT } else { &ZONE }
}

/// Returns the action of a failed read, worded to follow "cannot".
pub(super) fn reading(snapshot: &Snapshot) -> String {
    format!("read the {}'s rules", Target::of(snapshot).map_or(&ZONE, |it| it.level).noun)
}

/// The name that the dashboard gives to an entry point.
const ENTRY_POINT_NAME: &str = "default";

/// The name of a rule's position: in the spec, in a request, and in a [`FieldDiff`](crate::FieldDiff).
pub const POSITION: &str = "position";

/// The parent and phase of a unit, and the ID of their entry point if it exists.
#[derive(Clone, Copy, Debug)]
pub(super) struct Target<'s> {
    level: &'static Level,
    pub(super) parent: &'s str,
    phase: &'s str,
    ruleset: Option<&'s str>,
}

impl<'s> Target<'s> {
    /// Returns the target of a snapshot's requests, or `None` if its unit is not a phase.
    pub(super) fn of(snapshot: &'s Snapshot) -> Option<Self> {
        let UnitKey::Phase { kind, zone: parent, phase } = &snapshot.unit else { return None };
        let ruleset = snapshot.phase.entry_point.seen().map(|entry_point| entry_point.id.as_str());
        Some(Self { level: level(kinds::kind(kind)?), parent, phase, ruleset })
    }

    pub(super) fn read(self) -> Result<Call, Hold> {
        call(Method::Get, self.level.entry_point, &[self.parent, self.phase])
    }

    /// Adds a rule. A missing entry point is created together with the rule, because an empty one in the managed phase
    /// would turn off Cloudflare's default protection.
    pub(super) fn create(self, member: &Member, rule: Value) -> Result<Call, Hold> {
        let Some(ruleset) = self.ruleset else {
            let body = json!({"name": ENTRY_POINT_NAME, "kind": self.level.kind, "phase": self.phase, "rules": [rule]});
            return Ok(call(Method::Post, self.level.rulesets, &[self.parent])?.body(body));
        };
        Ok(call(Method::Post, member.kind.routes.collection, &[self.parent, ruleset])?.body(rule))
    }

    /// Builds a request for one rule.
    pub(super) fn rule(self, method: Method, member: &Member, rule: &Value) -> Result<Call, Hold> {
        call(
            method,
            member.kind.routes.item,
            &[self.parent, self.ruleset.unwrap_or_default(), text(rule, "id")],
        )
    }

    pub(super) fn delete_entry_point(self) -> Result<Call, Hold> {
        call(Method::Delete, self.level.ruleset, &[self.parent, self.ruleset.unwrap_or_default()])
    }
}

fn call(method: Method, template: &'static str, ids: &[&str]) -> Result<Call, Hold> {
    Call::new(method, template, ids).map_err(|_| unusable_id(&ids.join("/")))
}

/// Returns a request that makes Cloudflare validate the rule that `act` creates or updates, without storing it. Returns
/// `None` for other acts, and if the zone does not exist yet.
#[must_use]
pub fn validation_request(snapshot: &Snapshot, act: &Act) -> Option<Act> {
    let (Request::Cloudflare { cred, .. }, [part]) = (&act.request, act.parts.as_slice()) else {
        return None;
    };
    let member = snapshot.members.get(&part.member)?;
    let mut target = Target::of(snapshot).filter(|target| !is_placeholder_id(target.parent))?;
    target.ruleset = target.ruleset.filter(|ruleset| !is_placeholder_id(ruleset));
    // The position is left out, because it may name a rule that exists only in the plan.
    let call = match &part.write {
        Write::Create(rule) => target.create(member, rule.clone()).ok()?,
        Write::Update(_, rule) => {
            target.rule(Method::Patch, member, member.cloudflare.live.seen()?).ok()?.body(rule.clone())
        }
        _ => return None,
    };
    let request = Request::Cloudflare { cred: cred.clone(), call: call.query("dry_run", "true") };
    Some(Act { request, parts: act.parts.clone(), send_by: None })
}
