//! Finds the custom lists that a rule's expressions use.

use std::collections::BTreeSet;

use serde_json::Value;

/// Returns the sorted names of the lists in all expressions of a spec. An expression is a field, at any depth, whose
/// name is `expression` or ends in `Expression`.
pub(crate) fn lists(spec: &Value) -> Vec<String> {
    let mut names = BTreeSet::new();
    let mut pending = vec![("", spec)];
    while let Some((field, value)) = pending.pop() {
        match value {
            Value::Object(members) => pending.extend(members.iter().map(|(name, value)| (&**name, value))),
            Value::Array(items) => pending.extend(items.iter().map(|item| ("", item))),
            Value::String(text) if field == "expression" || field.ends_with("Expression") => {
                names.extend(names_in(text));
            }
            _ => {}
        }
    }
    names.into_iter().map(str::to_owned).collect()
}

/// Skips string literals, and Cloudflare's managed lists, whose names contain a dot.
fn names_in(expression: &str) -> Vec<&str> {
    let (mut names, mut rest) = (Vec::new(), expression);
    while let Some(at) = rest.find(['$', '"']) {
        let (before, after) = (&rest[..at], &rest[at + 1..]);
        if rest[at..].starts_with('"') {
            rest = after_string(before, after);
            continue;
        }
        rest = after.trim_start_matches(|c: char| c.is_ascii_alphanumeric() || c == '_' || c == '.');
        let name = &after[..after.len() - rest.len()];
        names.extend((!name.is_empty() && !name.contains('.')).then_some(name));
    }
    names
}

/// Returns what follows a string literal, given the text on both sides of its opening quote. A raw string, `r"..."` or
/// `r#"..."#`, has no escapes.
fn after_string<'t>(before: &str, inside: &'t str) -> &'t str {
    let opening = before.trim_end_matches('#');
    if opening.ends_with('r') {
        let closing = format!("\"{}", &before[opening.len()..]);
        return inside.split_once(&closing).map_or("", |(_, rest)| rest);
    }
    let mut chars = inside.chars();
    while let Some(c) = chars.next() {
        match c {
            '"' => break,
            '\\' => _ = chars.next(),
            _ => {}
        }
    }
    chars.as_str()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn strings_and_managed_lists_are_not_custom_lists() {
        for (expression, expected) in [
            ("(ip.src in $office) or ip.src in $vpn_2", &["office", "vpn_2"][..]),
            (r#"http.host eq "a\"$b" or ip.src in $c"#, &["c"]),
            (r##"http.host matches r#"a"$b\"# or ip.src in $c"##, &["c"]),
            (r#"http.host matches r"é\" or ip.src in $c"#, &["c"]),
            ("ip.src in $cf.open_proxies", &[]),
            (r#"$ "$open"#, &[]),
        ] {
            assert_eq!(names_in(expression), expected, "{expression}");
        }
    }

    #[test]
    fn every_expression_of_a_spec_counts_once() {
        let spec = json!({
            "expression": "ip.src in $b or ip.src in $a",
            "description": "costs $5",
            "ratelimit": { "countingExpression": "ip.src in $a or ip.src in $c" },
            "headers": [{ "expression": "to_string(ip.src in $d)", "value": "$e" }],
        });
        assert_eq!(lists(&spec), ["a", "b", "c", "d"]);
    }
}
