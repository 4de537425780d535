//! Validates the CORS and lifecycle rules of a bucket, and gives them the form in which R2 returns them.

use jiff::Timestamp;
use serde_json::{Value, json};

use super::shape::Shape::{self, Array, Bool, Integer, List, Object, Text, TextThat, Where, Word};
use super::shape::{ensure, items, optional, required};

const SECONDS: Shape = Integer(0, i64::MAX);
const ALLOWED: Shape = Object(&[
    required("methods", List(&Word(&["GET", "PUT", "POST", "DELETE", "HEAD"]))),
    required("origins", List(&Text)),
    optional("headers", Array(&Text)),
]);
const CORS: Shape = Array(&Object(&[
    required("allowed", ALLOWED),
    optional("id", Text),
    optional("exposeHeaders", Array(&Text)),
    optional("maxAgeSeconds", SECONDS),
]));
const CONDITION: Shape = Where(
    &Object(&[
        required("type", Word(&["Age", "Date"])),
        optional("maxAge", SECONDS),
        optional("date", TextThat(|it| it.parse::<Timestamp>().is_ok())),
    ]),
    |it| ensure(!it[if it["type"] == "Age" { "maxAge" } else { "date" }].is_null(), "it lacks its value"),
);
const TRANSITION: Shape = Object(&[optional("condition", CONDITION)]);
const MOVE: Shape =
    Object(&[required("condition", CONDITION), required("storageClass", Word(&["InfrequentAccess"]))]);
const LIFECYCLE: Shape = Array(&Object(&[
    required("id", Text),
    required("enabled", Bool),
    required("conditions", Object(&[optional("prefix", Text)])),
    optional("abortMultipartUploadsTransition", TRANSITION),
    optional("deleteObjectsTransition", TRANSITION),
    optional("storageClassTransitions", Array(&MOVE)),
]));

/// The lifecycle rule of a new bucket.
pub(super) fn default_rule() -> Value {
    json!({ "id": "Default Multipart Abort Rule", "enabled": true, "conditions": {},
        "abortMultipartUploadsTransition": { "condition": { "type": "Age", "maxAge": 604_800 } } })
}

pub(super) fn cors(rules: &Value) -> Option<Vec<Value>> {
    CORS.accepts(rules).then(|| items(rules).iter().map(stored).collect())
}

/// Clients cannot rely on the order of these rules, so they come back in an unlikely one.
pub(super) fn lifecycle(rules: &Value) -> Option<Vec<Value>> {
    let mut all: Vec<Value> = items(rules).iter().map(stored).collect();
    all.sort_by(|one, other| other["id"].as_str().cmp(&one["id"].as_str()));
    (LIFECYCLE.accepts(rules) && all.windows(2).all(|pair| pair[0]["id"] != pair[1]["id"])).then_some(all)
}

/// Empty strings and lists are dropped, and dates get milliseconds.
fn stored(value: &Value) -> Value {
    let member = |(name, value): (&String, &Value)| {
        let date = value.as_str().filter(|_| name == "date").and_then(|it| it.parse::<Timestamp>().ok());
        (name.clone(), date.map_or_else(|| stored(value), |date| json!(format!("{date:.3}"))))
    };
    match value {
        Value::Array(items) => items.iter().map(stored).collect(),
        Value::Object(members) => {
            members.iter().filter(|(_, it)| **it != "" && **it != json!([])).map(member).collect()
        }
        other => other.clone(),
    }
}
