//! Helpers for reading one field of an untrusted JSON object, shared by the hooks of all kinds.

use serde_json::Value;

use crate::json::present;

/// Largest float accepted as an integer. Up to 2^53, a float represents every integer exactly.
const WHOLE_FLOAT_MAX: f64 = 9_007_199_254_740_992.0;

/// Parses a non-negative integer written as `10`, `10.0` or `"10"`. Cloudflare accepts CAA flags as strings and returns
/// them as numbers, and JSON does not distinguish 10 from 10.0.
pub(super) fn count(value: &Value) -> Option<u64> {
    match value {
        Value::Number(number) => number.as_u64().or_else(|| {
            let float = number.as_f64()?;
            (float.fract() == 0.0 && (0.0..=WHOLE_FLOAT_MAX).contains(&float)).then_some(float as u64)
        }),
        Value::String(digits) => digits.parse().ok(),
        _ => None,
    }
}

/// Normalizes a numeric field for comparison. Returns `unset` if the field is absent. An unparsable value is returned
/// unchanged, so that it never equals a valid number.
pub(super) fn number(object: &Value, member: &str, unset: u64) -> Value {
    present(object, member)
        .map_or_else(|| Value::from(unset), |value| count(value).map_or_else(|| value.clone(), Value::from))
}

/// Formats a value for use in a key: strings without quotes, everything else as JSON.
pub(super) fn rendered(value: Option<&Value>) -> String {
    match value {
        None | Some(Value::Null) => String::new(),
        Some(Value::String(text)) => text.clone(),
        Some(other) => other.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_count_is_read_however_it_is_written() {
        for (value, expected) in [
            (json!(10), Some(10)),
            (json!(10.0), Some(10)),
            (json!("10"), Some(10)),
            (json!(10.5), None),
            (json!(-1), None),
            (json!(-1.0), None),
            (json!(1e300), None),
            (json!("ten"), None),
            (json!(""), None),
            (json!(true), None),
            (json!([10]), None),
        ] {
            assert_eq!(count(&value), expected, "{value}");
        }
    }

    #[test]
    fn what_is_no_number_stays_as_it_is() {
        assert_eq!(number(&json!({}), "ttl", 1), json!(1));
        assert_eq!(number(&json!({ "ttl": null }), "ttl", 1), json!(1));
        assert_eq!(number(&json!({ "ttl": "soon" }), "ttl", 1), json!("soon"));
        assert_eq!(number(&json!(["ttl"]), "ttl", 1), json!(1));
    }
}
