//! Builds the file of `--report`, which users publish.
//!
//! No list of patterns can find every name that an error message may quote. The report therefore keeps only words that
//! kflare's own tables contain, and has no headers, no queries and no objects but the test's.

use std::collections::BTreeSet;

use cf_api::error::ApiError;
use serde_json::{Value, json};

use super::case::{TEMPLATES, Target};
use super::guard::Exchange;
use super::outcome::Outcome;

/// The words of paths and error messages that the tables lack.
const COMMON_WORDS: &str = "accounts zones rulesets phases entrypoint tokens verify invalid malformed unexpected \
    unsupported unknown internal unavailable unauthorized forbidden authentication entitled exceeded failed expected parse \
    parsing validation bad did could wrote although affect finish revert interrupted tested reached fewer operator null \
    timed lost had export exported manifest applying";

/// The digits of a number that is kept. Error codes are listed separately, and a longer number may be an ID.
const DIGITS_MAX: usize = 5;

pub(super) fn render(outcome: &Outcome, target: &Target) -> Value {
    let (redactor, mut report) = (Redactor::new(target), outcome.json());
    report["kflare"] = json!(env!("KFLARE_BUILD_VERSION"));
    for member in ["error", "left"] {
        report[member] = redactor.value(&report[member]);
    }
    for (at, row) in outcome.kinds.iter().enumerate() {
        report["kinds"][at]["message"] = redactor.value(&json!(row.message));
        if row.has_failed() {
            report["kinds"][at]["exchanges"] =
                row.exchanges.iter().map(|(step, it)| redactor.exchange(step, it)).collect();
        }
    }
    report
}

struct Redactor {
    words: BTreeSet<String>,
    /// The names of this run, each with its placeholder.
    names: [(String, &'static str); 3],
}

impl Redactor {
    fn new(target: &Target) -> Self {
        let tables = format!("{:?} {}", kinds::KINDS, kinds::CRDS.concat());
        let plain =
            tables.split(is_separator).map(trimmed).filter(|it| !it.contains(['.', '@', ':']) && !is_id(it));
        let own = [TEMPLATES, COMMON_WORDS].into_iter().flat_map(|it| it.split(is_separator)).map(trimmed);
        let words: BTreeSet<String> = plain.chain(own).map(str::to_lowercase).collect();
        Self { words, names: ["{name}", "{list}", "{zone}"].map(|it| (target.fill(it), it)) }
    }

    fn exchange(&self, step: &str, exchange: &Exchange) -> Value {
        let Exchange { request, status, error, objects } = exchange;
        json!({
            "step": step,
            "request": format!("{} {}", request.method(), self.text(request.uri().path())),
            "body": self.value(&exchange.body()),
            "status": status,
            "codes": error.as_ref().map(ApiError::codes),
            "error": error.as_ref().map(|it| self.text(&it.text())),
            "objects": self.value(&json!(objects)),
        })
    }

    fn value(&self, value: &Value) -> Value {
        match value {
            Value::String(text) => self.text(text).into(),
            Value::Number(number) if number.to_string().len() > DIGITS_MAX => json!("*"),
            Value::Array(items) => items.iter().map(|it| self.value(it)).collect(),
            Value::Object(members) => {
                // A field that kflare does not know yet is a likely cause of a failure.
                let is_field =
                    |name: &str| name.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'_');
                let name = |name: &str| if is_field(name) { name.to_owned() } else { self.text(name) };
                members.iter().map(|(key, value)| (name(key), self.value(value))).collect()
            }
            _ => value.clone(),
        }
    }

    fn text(&self, text: &str) -> String {
        let piece = |piece: &str| {
            let word = trimmed(piece.trim_end_matches(is_separator));
            self.word(word) + &piece[word.len()..]
        };
        text.split_inclusive(is_separator).map(piece).collect()
    }

    fn word(&self, word: &str) -> String {
        let template = self.names.iter().fold(word.to_owned(), |word, (name, it)| word.replace(name, it));
        let is_own = template != word && TEMPLATES.contains(&template);
        let is_number = word.len() <= DIGITS_MAX && word.bytes().all(|byte| byte.is_ascii_digit());
        if is_own || is_number || self.words.contains(&word.to_lowercase()) {
            template
        } else {
            "*".to_owned()
        }
    }
}

/// A hostname, an address or a token counts as one word.
fn is_separator(character: char) -> bool {
    character.is_ascii() && !character.is_ascii_alphanumeric() && !"-_.@:+".contains(character)
}

fn trimmed(word: &str) -> &str {
    word.trim_end_matches(['.', ':'])
}

/// The tables quote some IDs as examples.
fn is_id(word: &str) -> bool {
    word.bytes().filter(u8::is_ascii_digit).count() > DIGITS_MAX
}
