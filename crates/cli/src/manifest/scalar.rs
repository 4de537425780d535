//! Gives unquoted YAML values the type that kubectl gives them.
//!
//! kubectl follows YAML 1.1, where `on` and `no` are booleans, `0300` is octal and `1_000` is a number.

use serde_json::{Number, Value};

/// The largest float that kubectl sends without an exponent and that fits a 64-bit integer.
const WHOLE_MAX: f64 = i64::MAX as f64;

/// Resolves an unquoted value. Returns `None` for infinity and NaN, which JSON cannot express.
pub(crate) fn resolve(text: &str) -> Option<Value> {
    Some(match text {
        "" | "~" | "null" | "Null" | "NULL" => Value::Null,
        "y" | "Y" | "yes" | "Yes" | "YES" | "true" | "True" | "TRUE" | "on" | "On" | "ON" => {
            Value::Bool(true)
        }
        "n" | "N" | "no" | "No" | "NO" | "false" | "False" | "FALSE" | "off" | "Off" | "OFF" => {
            Value::Bool(false)
        }
        ".nan" | ".NaN" | ".NAN" => return None,
        _ if matches!(text.strip_prefix(['+', '-']).unwrap_or(text), ".inf" | ".Inf" | ".INF") => {
            return None;
        }
        _ => number(text).unwrap_or_else(|| text.into()),
    })
}

fn number(text: &str) -> Option<Value> {
    let digits = match text.chars().next()? {
        '.' => text.to_owned(),
        '0'..='9' | '+' | '-' => text.replace('_', ""),
        _ => return None,
    };
    integer(&digits).or_else(|| {
        // Rust also parses words such as `+inf`.
        let is_decimal = digits.chars().all(|c| c.is_ascii_digit() || "+-.eE".contains(c));
        float(digits.parse().ok().filter(|_| is_decimal)?)
    })
}

fn integer(text: &str) -> Option<Value> {
    let unsigned = text.strip_prefix(['+', '-']).unwrap_or(text).to_ascii_lowercase();
    let prefixed =
        |(prefix, radix)| Some((unsigned.strip_prefix(prefix).filter(|it| !it.is_empty())?, radix));
    let radixes = [("0x", 16), ("0o", 8), ("0b", 2), ("0", 8), ("", 10)];
    let (digits, radix) = radixes.into_iter().find_map(prefixed)?;
    let magnitude = i128::from(u64::from_str_radix(digits, radix).ok().filter(|_| !digits.starts_with('+'))?);
    Number::from_i128(if text.starts_with('-') { -magnitude } else { magnitude }).map(Value::Number)
}

/// Converts a float. kubectl sends `300.0` as `300`, so it is valid where an integer is required.
pub(super) fn float(value: f64) -> Option<Value> {
    if value.fract() == 0.0 && value.abs() < WHOLE_MAX {
        return Some((value as i64).into());
    }
    Number::from_f64(value).map(Value::Number)
}

/// Whether a value looks like a decimal number, but is another one because of its leading zero.
pub(super) fn is_misleading_octal(text: &str, value: &Value) -> bool {
    text.starts_with('0') && value.is_number() && text.parse::<u64>().is_ok_and(|decimal| *value != decimal)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn values_have_the_type_that_kubectl_gives_them() {
        let numbers = [("0300", 192), ("0o17", 15), ("0x1F", 31), ("0b11", 3), ("1_200", 1200), ("+60", 60)];
        for (text, number) in
            numbers.into_iter().chain([("-010", -8), ("090", 90), ("3e2", 300), ("60.", 60), ("0", 0)])
        {
            assert_eq!(resolve(text), Some(json!(number)), "{text}");
        }
        assert_eq!(
            [".5", "y", "Off", "~"].map(resolve),
            [json!(0.5), json!(true), json!(false), json!(null)].map(Some)
        );
        for text in
            ["1:30", "2025-09-01", "192.0.2.1", "yEs", "+inf", "0x", "0x+1", "1e999", "_1", ".", "-", "1e"]
        {
            assert_eq!(resolve(text), Some(json!(text)));
        }
        assert_eq!([".nan", "-.inf"].map(resolve), [None, None]);
    }
}
