//! Hooks for R2Bucket. Its CORS and lifecycle rules have the same names in the spec and in Cloudflare.

use jiff::Timestamp;
use serde_json::{Value, json};

use super::derived::{self, derived_hooks};
use super::{hooks, nested};
use crate::export::{Export, Exported};
use crate::generated::r2_bucket::KIND;
use crate::json::{as_items, items, put, text};
use crate::names::CONFIRM_EXPIRY;
use crate::table::{FieldUpdate, Form, Hooks, Parents, SpecError};

const CORS: &str = "cors";
const LIFECYCLE: &str = "lifecycle";
/// The rule of every new bucket. Without it, abandoned uploads are billed forever.
const DEFAULT_RULE: &str = "Default Multipart Abort Rule";
/// The CRD refuses an earlier deletion, because the number is probably meant as days.
const DELETION_SECONDS_MIN: u64 = 3_600;
const HOUR_SECONDS: u64 = 3_600;
const DAY_SECONDS: u64 = 86_400;

pub(crate) static HOOKS: Hooks = hooks! {
    derived_hooks!(KIND);
    conversion { canonical: |it, _| canonical(it), compared, export }
    checks { refused, blocks }
    messages { expires: |_, from, to| expires(from, to), publishes }
};

fn publishes(spec: &Value, written: &Value) -> Option<String> {
    (written["r2Dev"] == true)
        .then(|| format!("The bucket {} becomes public at its r2.dev address.", text(spec, "name")))
}

fn rule_form(list: &str) -> Form {
    match KIND.field(list).map(|field| field.form) {
        Some(Form::List(members)) => Form::Object(members),
        _ => Form::Verbatim,
    }
}

fn canonical(wire: &Value) -> Value {
    let mut bucket = derived::canonical(&KIND, wire);
    bucket[CORS].as_array_mut().into_iter().flatten().for_each(normalize);
    if let Some(rules) = bucket[LIFECYCLE].as_array_mut() {
        for rule in rules.iter_mut() {
            normalize(rule);
            // Cloudflare omits an empty prefix, but requires it in a write.
            let prefix = json!(prefix(rule));
            put(rule, "/conditions/prefix", prefix);
        }
        sort_by_id(rules);
    }
    bucket
}

/// Drops what is empty, such as an unused transition, sorts lists and gives dates one notation.
fn normalize(value: &mut Value) {
    match value {
        Value::Array(items) => {
            items.iter_mut().for_each(normalize);
            nested::sort(items);
        }
        Value::Object(members) => members.retain(|name, member| {
            normalize(member);
            if let Some(date) = time(member).filter(|_| name == "date") {
                *member = json!(date.to_string());
            }
            ![json!(null), json!(""), json!([]), json!({})].contains(member)
        }),
        _ => {}
    }
}

fn time(value: &Value) -> Option<Timestamp> {
    value.as_str()?.parse().ok()
}

fn sort_by_id(rules: &mut [Value]) {
    rules.sort_by(|one, other| text(one, "id").cmp(text(other, "id")));
}

fn prefix(rule: &Value) -> &str {
    text(&rule["conditions"], "prefix")
}

fn deletion(rule: &Value) -> Option<&Value> {
    rule.pointer("/deleteObjectsTransition/condition")
}

fn is_default(rule: &Value) -> bool {
    rule["id"] == DEFAULT_RULE && deletion(rule).is_none() && rule["storageClassTransitions"].is_null()
}

/// Completes the wanted rules with what a write must keep: the default rule, and members that the table lacks.
fn compared(wire: &Value, body: &Value) -> Option<[Value; 2]> {
    let [live, mut wanted] = [wire, body].map(canonical);
    for list in [CORS, LIFECYCLE] {
        let mut unmatched = Vec::from_iter(items(&live, list));
        let rules = wanted[list].as_array_mut()?;
        for rule in rules.iter_mut() {
            if let Some(at) = unmatched.iter().position(|it| it["id"] == rule["id"]) {
                keep_unknown(rule_form(list), rule, unmatched.remove(at));
            }
        }
        if list == LIFECYCLE {
            rules.extend(unmatched.into_iter().filter(|it| is_default(it)).cloned());
            sort_by_id(rules);
        }
    }
    Some([live, wanted])
}

fn keep_unknown(form: Form, wanted: &mut Value, live: &Value) {
    let (Form::Object(known), Value::Object(wanted)) = (form, wanted) else { return };
    for (name, value) in live.as_object().into_iter().flatten() {
        match known.iter().find(|member| member.name == name) {
            Some(member) => {
                wanted.get_mut(name).into_iter().for_each(|it| keep_unknown(member.form, it, value))
            }
            None => drop(wanted.insert(name.clone(), value.clone())),
        }
    }
}

fn unknown_field(list: &str, rule: &Value) -> Option<SpecError> {
    nested::ensure_convertible(rule_form(list), rule, &format!("{list}[id={}]", rule["id"])).err()
}

fn refused(bucket: &Value, _: &Parents<'_>) -> Option<SpecError> {
    items(bucket, LIFECYCLE).iter().find_map(|rule| unknown_field(LIFECYCLE, rule))
}

/// Returns the rules that delete objects, each with its condition.
fn deleting(rules: &Value) -> impl Iterator<Item = (&Value, &Value)> {
    let enabled = rules.as_array().into_iter().flatten().filter(|rule| rule["enabled"] == true);
    enabled.filter_map(|rule| Some((rule, deletion(rule)?)))
}

/// Returns the ages after which a rule deletes, moves or aborts anything.
fn ages(rule: &Value) -> impl Iterator<Item = u64> {
    let others = [&rule["deleteObjectsTransition"], &rule["abortMultipartUploadsTransition"]];
    let all = items(rule, "storageClassTransitions").iter().chain(others).filter(|_| rule["enabled"] == true);
    all.filter_map(|it| it["condition"]["maxAge"].as_u64())
}

/// Why a lifecycle rule is probably a mistake.
struct Doubt {
    /// The value of the annotation that confirms it.
    confirmation: String,
    problem: String,
}

/// Holds back a rule that is probably a mistake, unless it is confirmed or Cloudflare already has it.
fn blocks(update: &FieldUpdate<'_>) -> Option<String> {
    as_items(update.to).iter().find_map(|rule| {
        let mut doubts =
            odd_ages(update, rule).chain(past_date(update, rule)).chain(whole_bucket(update, rule));
        let Doubt { confirmation, problem } =
            doubts.find(|doubt| !update.resource.confirms_expiry(&doubt.confirmation))?;
        Some(format!(
            "spec.lifecycle rule {} is not written: {problem}; if you mean it, annotate the R2Bucket with \
             {CONFIRM_EXPIRY}: {confirmation:?}",
            rule["id"]
        ))
    })
}

/// Whether a number of seconds is probably meant as days.
fn is_odd(age: u64) -> bool {
    age < DAY_SECONDS && !age.is_multiple_of(HOUR_SECONDS)
}

fn has_passed(condition: &Value, now: Timestamp) -> bool {
    time(&condition["date"]).is_some_and(|date| date <= now)
}

fn odd_ages(update: &FieldUpdate<'_>, rule: &Value) -> impl Iterator<Item = Doubt> {
    let is_new = |age: u64| !as_items(update.from).iter().flat_map(ages).any(|old| old == age);
    ages(rule).filter(move |age| is_odd(*age) && is_new(*age)).map(|age| Doubt {
        confirmation: age.to_string(),
        problem: format!("maxAge {age} counts seconds; write {} for {age} days", age * DAY_SECONDS),
    })
}

fn past_date(update: &FieldUpdate<'_>, rule: &Value) -> Option<Doubt> {
    let condition = deletion(rule)?;
    let problem = "its date has passed, so it would delete all existing and future objects that it matches; correct the \
                   date, or use an age";
    (has_passed(condition, update.now) && !expires(update.from, &json!([rule])).is_empty())
        .then(|| Doubt { confirmation: text(condition, "date").to_owned(), problem: problem.to_owned() })
}

/// An empty prefix is what a template makes of a value that is not set.
fn whole_bucket(update: &FieldUpdate<'_>, rule: &Value) -> Option<Doubt> {
    if !update.is_edit || !prefix(rule).is_empty() {
        return None;
    }
    let live = &canonical(update.wire)[LIFECYCLE];
    if expires(live, &json!([rule])).is_empty() {
        return None;
    }
    let condition = deletion(rule)?;
    let age = condition["maxAge"].as_u64();
    let value = age.map_or_else(|| text(condition, "date").to_owned(), |age| age.to_string());
    // Such a value has been confirmed for a part of the bucket, and that annotation may still be there.
    let was_confirmed = (age.is_some_and(is_odd) || has_passed(condition, update.now))
        && deleting(live).any(|(_, old)| old == condition);
    Some(Doubt {
        confirmation: if was_confirmed { format!("all:{value}") } else { value },
        problem: format!(
            "its prefix is empty, so Cloudflare would delete every object in the bucket {}; set conditions.prefix",
            due_text(condition)
        ),
    })
}

fn due_text(condition: &Value) -> String {
    match condition["maxAge"].as_u64() {
        Some(DAY_SECONDS) => "once it is 1 day old".to_owned(),
        Some(age) if age % DAY_SECONDS == 0 => format!("once it is {} days old", age / DAY_SECONDS),
        Some(age) => format!("once it is {age} seconds old"),
        None => format!("from {}", text(condition, "date")),
    }
}

/// A rule that only narrows or postpones an earlier deletion loses nothing more.
fn expires(from: &Value, to: &Value) -> Vec<String> {
    let due = |when: &Value| (when["maxAge"].as_u64(), time(&when["date"]));
    let is_new = |(rule, when): &(&Value, &Value)| {
        !deleting(from).any(|(old, then)| {
            prefix(rule).starts_with(prefix(old)) && then["type"] == when["type"] && due(then) <= due(when)
        })
    };
    let describe = |(rule, when): (&Value, &Value)| {
        let place = match prefix(rule) {
            "" => "in the bucket".to_owned(),
            prefix => format!("under {prefix:?}"),
        };
        format!("every object {place} {} (lifecycle rule {})", due_text(when), rule["id"])
    };
    deleting(to).filter(is_new).map(describe).collect()
}

/// Rules that no spec can describe leave their list unmanaged, so that the bucket is still exported.
fn export(wire: &Value, export: &Export<'_>) -> Result<Option<Exported>, String> {
    let mut bucket = canonical(wire);
    for field in KIND.fields {
        let (Some(call), Some(Value::Array(rules))) = (field.own_call, bucket.get_mut(field.name)) else {
            continue;
        };
        let initial: Vec<Value> = serde_json::from_str(call.initial).unwrap_or_default();
        let is_early = |rule| {
            deletion(rule).and_then(|it| it["maxAge"].as_u64()).is_some_and(|age| age < DELETION_SECONDS_MIN)
        };
        let fits = !rules.iter().any(|rule| {
            is_early(rule)
                || text(rule, "id").is_empty() && field.name == LIFECYCLE
                || unknown_field(field.name, rule).is_some()
        });
        rules.retain(|rule| fits && !initial.contains(rule));
    }
    derived::export(&bucket, export)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn rule(prefix: &str, days: u64) -> Value {
        json!({ "id": "a", "enabled": true, "conditions": { "prefix": prefix },
            "deleteObjectsTransition": { "condition": { "type": "Age", "maxAge": days * DAY_SECONDS } } })
    }

    #[test]
    fn only_a_wider_or_earlier_deletion_is_a_loss() {
        let lost = |new| expires(&json!([rule("logs/", 30)]), &json!([new])).len();
        assert_eq!(
            [rule("logs/a", 30), rule("logs/", 60), rule("log", 30), rule("logs/", 7)].map(lost),
            [0, 0, 1, 1]
        );
    }

    #[test]
    fn an_edit_keeps_a_condition_that_the_table_lacks() {
        let mut live = rule("logs/", 30);
        live["conditions"]["suffix"] = json!(".tmp");
        let both = compared(&json!({ LIFECYCLE: [live] }), &json!({ LIFECYCLE: [rule("logs/", 7)] }));
        assert_eq!(both.unwrap()[1][LIFECYCLE][0]["conditions"], live["conditions"]);
    }
}
