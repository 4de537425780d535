//! Hooks for AccessPolicy: its rules, and a session duration that Cloudflare may fill in.

use serde_json::Value;

use super::derived::derived_hooks;
use super::{access_require, access_rules, hooks};
use crate::export::{Export, Exported};
use crate::generated::access_policy::KIND;
use crate::json::{items, text};
use crate::table::{Hooks, Parents};

pub(super) const DURATION: &str = "session_duration";

/// A policy that is written without a duration gets this one, which takes precedence over its application's.
pub(super) const FILLED_IN: &str = "24h";

/// The hooks for AccessPolicy.
pub static HOOKS: Hooks = hooks! {
    derived_hooks!(KIND);
    conversion {
        body: |spec, parents| access_rules::body(&KIND, spec, parents).map(with_duration),
        canonical: |wire, _| canonical(wire),
        compared: |wire, body| Some([wire, body].map(|it| access_rules::canonical(&KIND, it))),
        export,
    }
    checks { blocks: access_rules::blocks }
    exposure { widens: access_rules::widens }
    messages { remark: |spec, _, parents| access_require::remark(spec).or_else(|| remark(spec, "", parents)) }
};

/// An empty duration stands for that of the application.
pub(super) fn with_duration(mut body: Value) -> Value {
    body[DURATION] = text(&body, DURATION).into();
    body
}

/// Ignores a duration that Cloudflare may have filled in, so that the result of an unanswered create is recognized.
pub(super) fn canonical(wire: &Value) -> Value {
    let mut canonical = access_rules::canonical(&KIND, wire);
    if canonical[DURATION] == FILLED_IN {
        canonical[DURATION] = Value::Null;
    }
    canonical
}

/// Warns of a policy that sends programs to the login page. `prefix` is its path in the spec, with the final dot.
pub(super) fn remark(policy: &Value, prefix: &str, parents: &Parents<'_>) -> Option<String> {
    let has = |rule: &Value, names: &[&str]| names.iter().any(|name| rule.get(name).is_some());
    let is_token = |rule: &Value| has(rule, &["serviceToken", "anyValidServiceToken", "linkedAppToken"]);
    let is_for_programs = |rule: &Value| is_token(rule) || has(rule, &["certificate", "commonName"]);
    let names_programs = |list: &&str| {
        items(policy, list).iter().enumerate().any(|(at, rule)| {
            let group = parents.get(format!("{prefix}{list}[{at}].group.groupRef").as_str());
            is_token(rule)
                || group.is_some_and(|group| items(&group.spec, "include").iter().all(is_for_programs))
        })
    };
    let only_programs = items(policy, "include").iter().all(is_for_programs).then_some("include");
    let list = ["include", "require"].into_iter().find(names_programs).or(only_programs)?;
    (policy["decision"] == "allow").then(|| {
        format!(
            "spec.{prefix}{list} names a service token or certificate, but the decision allow sends its client to the \
             login page; give such rules a policy with the decision non_identity"
        )
    })
}

fn export(wire: &Value, export: &Export<'_>) -> Result<Option<Exported>, String> {
    let mut spec = access_rules::spec(wire, export)?;
    if wire[DURATION] == FILLED_IN {
        spec["sessionDuration"] = FILLED_IN.into();
    }
    Ok(Some(spec.into()))
}
