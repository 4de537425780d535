//! Formats the fields of a created or changed Cloudflare object for the text output of a plan.

use kinds::Kind;
use kinds::hooks::external_dns::HERITAGE;
use plan::FieldDiff;
use plan::audit::{Action, ChangeRecord};
use serde_json::Value;

use super::difference::{self, value};
use crate::output::terminal::harmless;

/// The field of an upload whose difference holds only the entries that differ, like that of a separate set.
const BINDINGS: &str = "bindings";

/// Returns one line per field of a new object: those in the request body, and then `more`.
pub(super) fn created(kind: Option<&Kind>, body: &Value, more: &[FieldDiff]) -> Vec<String> {
    let mut lines = Vec::new();
    let (whole, mut body) = (body, body.clone());
    for field in kind.map_or(&[][..], |kind| kind.fields) {
        let top = field.wire.split('/').nth(1).unwrap_or_default();
        // A reference is sent as the plain name, which has its own field.
        let is_repeated = kind.and_then(Kind::named_reference).is_some_and(|it| it.field == field.name);
        if let Some(given) = whole.pointer(field.wire).filter(|_| !is_repeated) {
            lines.push(format!("{}: {}", field.name, value(given)));
            body.as_object_mut().and_then(|members| members.remove(top));
        }
    }
    if body.as_object().is_none_or(|members| !members.is_empty()) {
        flatten(&mut lines, "", &body);
    }
    for diff in more {
        match is_set(kind, diff) {
            true => lines.extend(difference::of_set(diff)),
            false => lines.push(format!("{}: {}", diff.field, value(&diff.to))),
        }
    }
    lines.into_iter().map(|line| format!("  {line}")).collect()
}

/// Formats the write of a DNSPublisher, for example `+ A www.example.com: 192.0.2.1, proxied`.
pub(super) fn record(change: &ChangeRecord, body: &Value) -> String {
    let (sign, details) = match change.action {
        _ if change.fields.text.contains(HERITAGE) && change.action != Action::Update => {
            (if body.is_null() { '-' } else { '+' }, " (ownership)".to_owned())
        }
        Action::Create => {
            let proxied = if body["proxied"] == true { ", proxied" } else { "" };
            (
                '+',
                format!(
                    ": {}{proxied}",
                    body["content"].as_str().map_or_else(|| body["data"].to_string(), str::to_owned)
                ),
            )
        }
        Action::Update => ('~', format!(": {}", change.fields.text)),
        Action::Delete => {
            let content = change
                .fields
                .text
                .split("; ")
                .find_map(|it| it.strip_prefix("content: ")?.strip_suffix(" -> null"));
            ('-', content.map(|it| format!(": {}", it.trim_matches('"'))).unwrap_or_default())
        }
    };
    format!("{sign} {} {}{details}", change.object_type, change.object)
}

/// Formats a changed field, for example `ttl: 120 -> 300`. A list gets one line per entry that differs.
pub(super) fn changed(kind: Option<&Kind>, diff: &FieldDiff) -> Vec<String> {
    if is_set(kind, diff) {
        difference::of_set(diff)
    } else if kind.is_some_and(|kind| kind.traits().has_settings) {
        members(diff.field, &diff.from, &diff.to)
    } else {
        difference::lines(diff.field, &diff.from, &diff.to)
    }
}

/// Returns one line for each member of a setting that differs.
fn members(path: &str, from: &Value, to: &Value) -> Vec<String> {
    match to {
        _ if from == to => Vec::new(),
        Value::Object(all) => {
            all.iter().flat_map(|(name, to)| members(&format!("{path}.{name}"), &from[name], to)).collect()
        }
        _ => difference::lines(path, from, to),
    }
}

fn is_set(kind: Option<&Kind>, diff: &FieldDiff) -> bool {
    kind.is_some_and(|kind| match kind.field(diff.field) {
        Some(field) => field.is_separate_set(),
        None => kind.traits().has_bindings && diff.field == BINDINGS,
    })
}

/// Appends one line per field of a request body, for example `data.port: 5060`.
fn flatten(lines: &mut Vec<String>, path: &str, body: &Value) {
    match body {
        Value::Object(members) if !members.is_empty() => {
            for (name, member) in members {
                let path = if path.is_empty() { name.clone() } else { format!("{path}.{name}") };
                flatten(lines, &path, member);
            }
        }
        other => lines.push(format!("{}: {}", harmless(path), value(other))),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_setting_shows_only_the_members_that_change() {
        let [from, to] =
            [3600, 600].map(|ttl| json!({ "multi_provider": false, "soa": { "retry": 2400, "ttl": ttl } }));
        let lines = changed(kinds::kind("ZoneSettings"), &FieldDiff { field: "dns", from, to });
        assert_eq!(lines, ["dns.soa.ttl: 3600 -> 600"]);
    }
}
