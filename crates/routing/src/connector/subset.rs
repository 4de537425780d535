//! Checks whether a live Kubernetes object contains every field of a desired manifest.
//!
//! The API server adds defaults, drops empty values and normalizes quantities. None of these count as a difference.

use serde_json::Value;

use super::step::Difference;

/// Lists whose elements are matched by key, as in server-side apply, with their key fields.
const KEYED: &[(&str, &[&str])] = &[
    ("containers", &["name"]),
    ("env", &["name"]),
    ("hostAliases", &["ip"]),
    ("imagePullSecrets", &["name"]),
    ("ownerReferences", &["uid"]),
    ("topologySpreadConstraints", &["topologyKey", "whenUnsatisfiable"]),
    ("volumeMounts", &["mountPath"]),
    ("volumes", &["name"]),
];

/// Fields under which any string or number may be a Kubernetes quantity.
const QUANTITIES: [&str; 3] = ["limits", "requests", "sizeLimit"];

/// The maximum number of differences reported for one object.
const DIFFERENCES_MAX: usize = 20;

/// Fields for which `false` differs from unset, so the API server does not omit it.
const UNSET_IS_TRUE: [&str; 3] =
    ["allowPrivilegeEscalation", "automountServiceAccountToken", "enableServiceLinks"];

/// Selects the paths whose differences do not count.
type Ignored<'a> = &'a dyn Fn(&[String]) -> bool;

/// Returns the fields of `built` that are missing or different in `live`.
pub(super) fn differences(built: &Value, live: &Value, ignored: Ignored<'_>) -> Vec<Difference> {
    let mut found = Vec::new();
    compare(built, live, &mut Vec::new(), &mut |path, from, to| {
        if found.len() < DIFFERENCES_MAX && !ignored(path) {
            found.push(Difference::at(path, from, to));
        }
    });
    found
}

fn compare(
    built: &Value,
    live: &Value,
    path: &mut Vec<String>,
    differs: &mut impl FnMut(&[String], &Value, &Value),
) {
    let field = path.last().map_or("", String::as_str);
    match (built, live) {
        (Value::Object(fields), Value::Object(_)) => {
            for (name, value) in fields {
                path.push(name.clone());
                compare(value, &live[name], path, differs);
                path.pop();
            }
        }
        (Value::Array(wanted), Value::Array(there)) => match keys_of(field) {
            Some(keys) => {
                for element in wanted {
                    let is_it = |other: &&Value| keys.iter().all(|key| element[*key] == other[*key]);
                    path.push(element_name(element, keys));
                    compare(element, there.iter().find(is_it).unwrap_or(&Value::Null), path, differs);
                    path.pop();
                }
            }
            None if wanted.len() == there.len() => {
                for (index, (wanted, there)) in wanted.iter().zip(there).enumerate() {
                    path.push(index.to_string());
                    compare(wanted, there, path, differs);
                    path.pop();
                }
            }
            None => differs(path, live, built),
        },
        _ if built == live => {}
        _ if live.is_null() && is_empty(built) && !UNSET_IS_TRUE.contains(&field) => {}
        _ if is_quantity(path) && same_quantity(built, live) => {}
        _ => differs(path, live, built),
    }
}

/// Returns the key fields of a list, or `None` if its elements are matched by position.
pub(super) fn keys_of(list: &str) -> Option<&'static [&'static str]> {
    KEYED.iter().find(|(name, _)| *name == list).map(|(_, keys)| *keys)
}

/// Returns the path segment of an element of a keyed list.
pub(super) fn element_name(element: &Value, keys: &[&str]) -> String {
    keys.iter().map(|key| text(&element[*key])).collect::<Vec<_>>().join(",")
}

/// Returns whether the API server omits this value when it serializes an object.
pub(super) fn is_empty(value: &Value) -> bool {
    match value {
        Value::Null | Value::Bool(false) => true,
        Value::Bool(true) => false,
        Value::Number(number) => number.as_f64() == Some(0.0),
        Value::String(text) => text.is_empty(),
        Value::Array(list) => list.is_empty(),
        Value::Object(fields) => fields.values().all(is_empty),
    }
}

fn is_quantity(path: &[String]) -> bool {
    path.iter().any(|part| QUANTITIES.contains(&part.as_str()))
}

fn same_quantity(a: &Value, b: &Value) -> bool {
    matches!((quantity(&text(a)), quantity(&text(b))), (Some(a), Some(b)) if a == b)
}

fn text(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}

/// Parses a Kubernetes quantity into billionths of its unit.
#[must_use]
pub fn quantity(text: &str) -> Option<i128> {
    let end = text.find(|c: char| !c.is_ascii_digit() && !matches!(c, '.' | '-' | '+')).unwrap_or(text.len());
    let (number, suffix) = text.split_at(end);
    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    let digits: i128 = format!("{whole}{fraction}").parse().ok()?;
    let places = i32::try_from(fraction.len()).ok()?;
    let (binary, decimal) = match suffix {
        "" => (0, 0),
        "n" => (0, -9),
        "u" => (0, -6),
        "m" => (0, -3),
        "k" => (0, 3),
        "M" => (0, 6),
        "G" => (0, 9),
        "T" => (0, 12),
        "P" => (0, 15),
        "E" => (0, 18),
        "Ki" => (1, 0),
        "Mi" => (2, 0),
        "Gi" => (3, 0),
        "Ti" => (4, 0),
        "Pi" => (5, 0),
        "Ei" => (6, 0),
        exponent => (0, exponent.strip_prefix(['e', 'E'])?.parse::<i8>().ok()?.into()),
    };
    let scaled = digits.checked_mul(1024_i128.checked_pow(binary)?)?;
    let power = decimal - places + 9;
    let factor = 10_i128.checked_pow(power.unsigned_abs())?;
    if power >= 0 { scaled.checked_mul(factor) } else { Some(scaled / factor) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quantities_are_equal_however_they_are_written() {
        for (a, b) in [
            ("0.5", "500m"),
            ("1Gi", "1024Mi"),
            ("1", "1000m"),
            ("1e3", "1k"),
            ("+2", "2"),
            ("1.5Gi", "1536Mi"),
            ("0.1E", "100P"),
        ] {
            assert_eq!(quantity(a), quantity(b), "{a} {b}");
            assert!(quantity(a).is_some(), "{a}");
        }
        for (a, b) in [("1G", "1Gi"), ("1", "1m"), ("2", "-2")] {
            assert_ne!(quantity(a), quantity(b), "{a} {b}");
        }
        for text in [
            "",
            "x",
            "1x",
            "--1",
            "1.2.3",
            "1e99",
            "999999999999999999999999999999999999999999",
            "9999999999999999999999999Ei",
        ] {
            assert_eq!(quantity(text), None, "{text}");
        }
    }
}
