//! Finds the credentials in the headers that an object sets, such as a rule's `Authorization` for the origin.

use serde_json::Value;

use crate::upload::HIDDEN;

/// The members of Cloudflare's objects that map the names of headers to their values.
const HEADER_MAPS: [&str; 2] = ["header", "headers"];

/// The words in a header's name that announce a credential.
const WORDS: &str = "auth authentication authorization bearer cookie credential credentials jwt key pass passwd psk signature verify";

/// The words that also count at the end of a longer one, as in `X-AccessToken`.
const ENDINGS: [&str; 6] = ["accesskey", "apikey", "password", "secret", "secretkey", "token"];

/// The beginnings of names that have such a word, or a random value, but no credential.
const HARMLESS: [&str; 6] = ["access-control-", "cache-", "etag", "origin-trial", "set-cookie", "surrogate-"];

/// A shorter value is a switch or a word, such as `true`.
const VALUE_BYTES_MIN: usize = 6;

/// From this length, a value of letters and digits is taken for a key, whatever its header is called.
const RANDOM_BYTES_MIN: usize = 24;

fn is_credential(name: &str, value: &str) -> bool {
    let name = name.to_ascii_lowercase();
    let is_announced = name.split(['-', '_', '.']).any(|word| {
        WORDS.split(' ').any(|known| known == word) || ENDINGS.iter().any(|ending| word.ends_with(ending))
    });
    // Every JSON Web Token begins with `eyJ`.
    let has_scheme = ["Bearer ", "Basic ", "eyJ"].iter().any(|start| value.starts_with(start))
        && !value.contains("realm=");
    let is_random = value.len() >= RANDOM_BYTES_MIN
        && value.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"+/=_-".contains(&byte))
        && value.contains(|letter: char| letter.is_ascii_digit())
        && value.contains(|letter: char| letter.is_ascii_alphabetic());
    value.len() >= VALUE_BYTES_MIN
        && (is_announced || has_scheme || is_random)
        && !HARMLESS.iter().any(|start| name.starts_with(start))
}

/// Whether an expression spells a credential out, instead of copying it from the request.
fn has_credential(name: &str, expression: &str) -> bool {
    let parts = Vec::from_iter(expression.split('"'));
    let (pairs, _) = parts.as_chunks();
    pairs
        .iter()
        .any(|[before, text]| !before.ends_with('[') && !text.ends_with(' ') && is_credential(name, text))
}

/// A credential in a header.
#[derive(Debug, PartialEq, Eq)]
pub struct Found<'v> {
    /// The name of the header.
    pub header: &'v str,
    /// The JSON pointer to the value.
    pub pointer: String,
    /// The value, or the expression that contains it.
    pub value: &'v str,
}

/// Returns the credentials at any depth of an object or a request. `member` is the name under which `value` stands, if any.
#[must_use]
pub fn find<'v>(member: &str, value: &'v Value) -> Vec<Found<'v>> {
    let mut found = Vec::new();
    let mut add = |step: &str, below: Vec<Found<'v>>| {
        found.extend(below.into_iter().map(|inner| {
            let step = step.replace('~', "~0").replace('/', "~1");
            Found { pointer: format!("/{step}{}", inner.pointer), ..inner }
        }));
    };
    match value {
        Value::Object(headers) if HEADER_MAPS.contains(&member) => {
            headers.iter().for_each(|(name, setting)| add(name, in_header(name, setting)));
        }
        Value::Object(members) => members.iter().for_each(|(name, inner)| add(name, find(name, inner))),
        Value::Array(items) => {
            for (position, item) in items.iter().enumerate().filter(|(_, item)| item.is_object()) {
                add(&position.to_string(), find("", item));
            }
        }
        _ => {}
    }
    found
}

/// A rule has an object with a value or an expression, and a monitor has a list of values.
fn in_header<'v>(header: &'v str, setting: &'v Value) -> Vec<Found<'v>> {
    let found = |place: &str, value| Found { header, pointer: format!("/{place}"), value };
    let listed = setting.as_array().into_iter().flatten().enumerate();
    let listed = listed.filter_map(|(position, value)| Some(found(&position.to_string(), value.as_str()?)));
    let fixed = listed.chain(setting["value"].as_str().map(|value| found("value", value)));
    let computed = setting["expression"].as_str().filter(|expression| has_credential(header, expression));
    (fixed.filter(|fixed| is_credential(header, fixed.value)))
        .chain(computed.map(|expression| found("expression", expression)))
        .collect()
}

/// Replaces what [`find`] returns.
pub fn hide(member: &str, value: &mut Value) {
    for pointer in Vec::from_iter(find(member, value).into_iter().map(|found| found.pointer)) {
        if let Some(credential) = value.pointer_mut(&pointer) {
            *credential = HIDDEN.into();
        }
    }
}

/// Hides the credentials in the old and the new value of a field, and marks those that change.
pub fn hide_in_change(field: &str, from: &mut Value, to: &mut Value) {
    let is_changed = |found: &Found<'_>| from.pointer(&found.pointer).is_some_and(|old| old != found.value);
    let changed = Vec::from_iter(find(field, to).into_iter().filter(is_changed).map(|found| found.pointer));
    hide(field, from);
    hide(field, to);
    for pointer in changed {
        if let Some(credential) = to.pointer_mut(&pointer) {
            *credential = "(hidden, changed)".into();
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_credential_is_known_by_its_name_or_its_form() {
        let cases = [
            ("Authorization", "value", "Token hunter2", true),
            ("X-API-Key", "value", "hunter2", true),
            ("CF-Access-Client-Secret", "value", "hunter2", true),
            ("X-Origin-Verify", "value", "hunter2", true),
            ("X-From-Edge", "value", "9f86d081884c7d659a2feaa0c55ad015", true),
            ("X-AccessToken", "value", "hunter2", true),
            ("X-Identity", "value", "eyJhbGciOiJub25lIn0.e30.", true),
            ("X-Upstream", "value", "Bearer hunter2", true),
            ("Authorization", "expression", r#"concat("Bearer ", "hunter2")"#, true),
            (
                "Authorization",
                "expression",
                r#"concat("Bearer ", http.request.cookies["session"][0])"#,
                false,
            ),
            ("X-Auth-Required", "value", "true", false),
            ("X-Author", "value", "Jane Doe", false),
            ("Access-Control-Allow-Headers", "value", "authorization", false),
            ("Surrogate-Key", "value", "products", false),
            ("WWW-Authenticate", "value", "Basic realm=staff", false),
            ("Strict-Transport-Security", "value", "max-age=31536000; includeSubDomains", false),
            ("Referrer-Policy", "value", "strict-origin-when-cross-origin", false),
        ];
        for (name, member, value, expected) in cases {
            let mut rule = json!({ "action_parameters": { "headers": { name: { member: value } } } });
            hide("", &mut rule);
            assert_eq!(
                rule["action_parameters"]["headers"][name][member] == HIDDEN,
                expected,
                "{name}: {value}"
            );
        }
    }

    #[test]
    fn the_headers_of_a_monitor_are_hidden_too() {
        let mut monitor = json!({ "header": { "Host": ["app.example.com"], "X-Token": ["hunter2"] } });
        hide("", &mut monitor);
        assert_eq!(monitor, json!({ "header": { "Host": ["app.example.com"], "X-Token": [HIDDEN] } }));
    }
}
