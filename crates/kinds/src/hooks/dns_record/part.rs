//! Validates, normalizes and measures one field ("part") of a structured DNS record, such as the port of an SRV record.
//! The `layout` module lists the parts of each record type.

use serde_json::Value;

use super::target::{self, Naming};
use super::{encoding, parameters, text};
use crate::hooks::json_field;
use crate::json;

/// Largest scaled value that is rounded. Floats skip integers beyond 2^53, and no valid value comes close.
const FRACTIONS_MAX: f64 = 9_007_199_254_740_992.0;
/// Maximum length of a character-string in bytes (RFC 1035, 3.3).
const CHARACTER_STRING_BYTES_MAX: usize = 255;
/// Maximum value of one octet.
const OCTET_MAX: u64 = 255;

/// The format of a part's value.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Form {
    /// An integer from 0 to the given maximum.
    Number(u64),
    /// A decimal number that the wire format stores in units of `1 / fractions`.
    Decimal { least: f64, most: f64, fractions: f64 },
    /// One of two letters.
    Direction([&'static str; 2]),
    /// Case-insensitive letters and digits (CAA: RFC 8659, 4.1).
    Tag,
    /// Case-insensitive letters and digits, possibly empty (NAPTR: RFC 3403, 4.1).
    Flags,
    /// A string with its length in one octet; it may be empty.
    CharacterString,
    /// The rest of the record as text, without a length.
    Text,
    /// A host's name or the root.
    Host,
    /// Bytes as hexadecimal digits.
    Hex,
    /// Bytes in Base64.
    Base64,
    /// Parameters of a service binding.
    Parameters,
}

/// One field of a structured record type.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Part {
    /// The field's name in Cloudflare's `data`.
    pub name: &'static str,
    pub(super) form: Form,
    /// An optional part defaults to 0 or the empty string.
    pub(super) is_required: bool,
}

impl Part {
    pub(super) const fn required(name: &'static str, form: Form) -> Self {
        Self { name, form, is_required: true }
    }

    pub(super) const fn optional(name: &'static str, form: Form) -> Self {
        Self { name, form, is_required: false }
    }

    /// Normalizes this part of `data` for comparison. An unparsable number is returned unchanged, so that it never
    /// equals a valid one.
    pub(super) fn canonical(&self, data: &Value) -> Value {
        let text = || json::text(data, self.name);
        match self.form {
            Form::Number(_) => json_field::number(data, self.name, 0),
            Form::Decimal { fractions, .. } => {
                let written = json::present(data, self.name);
                written.map_or_else(|| 0.into(), |value| rounded(value, fractions).unwrap_or(value.clone()))
            }
            Form::Direction(_) | Form::Flags => text::canonical(text()).to_ascii_uppercase().into(),
            Form::Tag => text().to_ascii_lowercase().into(),
            Form::CharacterString | Form::Text => text::canonical(text()).into(),
            Form::Host => target::canonical(text()).into(),
            Form::Hex => encoding::canonical_hex(text()).into(),
            Form::Base64 => encoding::canonical_base64(text()).into(),
            Form::Parameters => parameters::canonical(text()).into(),
        }
    }

    /// Validates this part of the user's `data`. Returns the value to send, or an error message.
    pub(super) fn outgoing(&self, data: &Value, zone: &str) -> Result<Value, String> {
        let Some(written) = json::present(data, self.name) else {
            return if self.is_required { Err(self.missing()) } else { Ok(self.canonical(data)) };
        };
        match self.form {
            Form::Number(most) => json_field::count(written)
                .filter(|number| *number <= most)
                .map(Value::from)
                .ok_or_else(|| format!("must be a number from 0 to {most}")),
            Form::Decimal { least, most, fractions } => decimal(written)
                .filter(|number| (least..=most).contains(number))
                .and_then(|_| rounded(written, fractions))
                .ok_or_else(|| format!("must be a number from {least} to {most}")),
            _ => {
                let text = written.as_str().ok_or("must be a string; put quotes around it")?;
                if text.is_empty() && self.is_required {
                    return Err(self.missing());
                }
                if self.form == Form::Host {
                    return target::outgoing(text, zone, Naming::HostOrRoot).map(Value::from);
                }
                self.problem(text).map_or_else(|| Ok(self.canonical(data)), Err)
            }
        }
    }

    fn missing(&self) -> String {
        match self.form {
            Form::Number(most) => format!("is missing; write a number from 0 to {most}"),
            Form::Direction([one, other]) => format!("is missing; write {one} or {other}"),
            Form::Host => "is missing; set a hostname, or \".\" for none".to_owned(),
            _ => "is missing; set it to a string".to_owned(),
        }
    }

    // Returns an error message if a string value is invalid.
    fn problem(&self, written: &str) -> Option<String> {
        let is_alphanumeric = |text: &str| text.bytes().all(|byte| byte.is_ascii_alphanumeric());
        let plain = text::canonical(written);
        match self.form {
            Form::Direction([one, other]) => (!plain.eq_ignore_ascii_case(one)
                && !plain.eq_ignore_ascii_case(other))
            .then(|| format!("is neither {one} nor {other}; write one of these letters")),
            Form::Tag => (!is_alphanumeric(written)).then(|| {
                "must contain only letters and digits, such as issue, issuewild or iodef".to_owned()
            }),
            Form::Flags => (!is_alphanumeric(&plain))
                .then(|| "must contain only letters and digits, such as S, A, U or P".to_owned()),
            Form::CharacterString if plain.len() > CHARACTER_STRING_BYTES_MAX => Some(format!(
                "has {} bytes, but the limit is {CHARACTER_STRING_BYTES_MAX} (RFC 1035); shorten it",
                plain.len()
            )),
            // Backslashes are allowed as backreferences (RFC 3402, 3.2). Quotes are never needed.
            Form::CharacterString => plain
                .contains(|character: char| character.is_control() || character == '"')
                .then(|| "contains a quote or a control character; remove it".to_owned()),
            // The quotes in a zone file are not part of the value, and neither a CA name nor a URI contains any.
            Form::Text => plain
                .contains(|character: char| character.is_control() || matches!(character, '"' | '\\'))
                .then(|| "contains a quote, a backslash or a control character; remove it".to_owned()),
            Form::Hex => encoding::hex_problem(written).map(str::to_owned),
            Form::Base64 => encoding::base64_problem(written).map(str::to_owned),
            Form::Parameters => parameters::problem(written),
            Form::Number(_) | Form::Decimal { .. } | Form::Host => None,
        }
    }

    /// Formats this part of a normalized `data` for the record's key. A string that other parts follow is quoted, so
    /// that its spaces cannot be mistaken for separators.
    pub(super) fn rendered(&self, data: &Value) -> String {
        let value = json_field::rendered(data.get(self.name));
        match self.form {
            Form::Flags | Form::CharacterString => Value::from(value).to_string(),
            _ => value,
        }
    }

    /// A lower bound on the part's size in wire format. Parameters count as 0, because their size depends on their
    /// keys. Cloudflare reports oversized parameters itself (error 9015).
    pub(super) fn wire_bytes(&self, data: &Value) -> usize {
        let length = json::text(data, self.name).len();
        match self.form {
            Form::Number(most) => {
                if most > OCTET_MAX {
                    2
                } else {
                    1
                }
            }
            Form::Tag | Form::Flags | Form::CharacterString => length + 1,
            Form::Text => length,
            Form::Host => length + 1,
            Form::Hex => encoding::hex_bytes(length),
            Form::Base64 => encoding::base64_bytes(json::text(data, self.name)),
            Form::Decimal { .. } | Form::Direction(_) | Form::Parameters => 0,
        }
    }
}

impl Form {
    pub(super) fn is_number(self) -> bool {
        matches!(self, Self::Number(_) | Self::Decimal { .. })
    }

    /// Whether the part takes one word of a line; others take a quoted string or the rest.
    pub(super) fn is_word(self) -> bool {
        self.is_number() || matches!(self, Self::Direction(_) | Self::Tag | Self::Host)
    }
}

// A finite number, however it is written.
fn decimal(value: &Value) -> Option<f64> {
    let number = match value {
        Value::Number(number) => number.as_f64(),
        Value::String(digits) => digits.parse().ok(),
        _ => None,
    };
    number.filter(|number| number.is_finite())
}

// Rounds to the precision of the wire format: 12.300 and "12.3" both become 12.3.
fn rounded(value: &Value, fractions: f64) -> Option<Value> {
    let kept = (decimal(value)? * fractions).round();
    if kept.abs() > FRACTIONS_MAX {
        return None;
    }
    let number = kept / fractions;
    Some(if number.fract() == 0.0 { Value::from(number as i64) } else { Value::from(number) })
}
