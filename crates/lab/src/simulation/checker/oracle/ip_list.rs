//! The model of IPList.

use std::collections::BTreeMap;
use std::net::IpAddr;

use harness::checker::object::{items, text};
use serde_json::{Value, json};

use super::Subject;
use super::model::{Draw, Model, same};

/// Addresses, each in two notations.
const ADDRESSES: [[&str; 2]; 4] = [
    ["192.0.2.1", "192.0.2.1/32"],
    ["198.51.100.0/24", "198.51.100.0/24"],
    ["2001:db8::/48", "2001:0DB8:0::/48"],
    ["2001:db8:1::1", "2001:db8:1:0:0:0:0:1/128"],
];

pub(super) const IP_LIST: Model = Model {
    kind: "IPList",
    product: "list",
    path: "/rules/lists",
    keys: &["office", "blocked"],
    drift: &[
        "items=[]",
        r#"{"items": [{"ip": "192.0.2.1", "comment": "theirs"}]}"#,
        "description=theirs",
        "in_use=true",
        "in_use=false",
    ],
    draw,
    matches,
    explains: |subject, reason| {
        reason == "NameConflict" && IP_LIST.at_key(subject).is_some_and(|live| live.json["kind"] != "ip")
    },
    undeletable: |subject, list| {
        let mut rules = subject.live.iter().filter(|live| live.product == "rule");
        let is_used = rules.any(|rule| text(&rule.json, "/expression").contains(&format!("${}", list.key)));
        (is_used || list.json["in_use"] == true).then_some("ListInUse")
    },
    ..Model::PLAIN
};

fn draw(draw: &mut Draw<'_>) -> Value {
    let mut items = Vec::new();
    for notations in ADDRESSES {
        if draw.random.chance(50) {
            let mut item = json!({ "ip": draw.random.pick(&notations) });
            if draw.random.chance(30) {
                item["comment"] = draw.one_of(&json!(["", "a", "b"]));
            }
            items.insert(draw.random.below(items.len() + 1), item);
        }
    }
    let description = draw.one_of(&json!([null, "", "Offices"]));
    json!({ "description": description, "items": (!items.is_empty()).then_some(items) })
}

fn matches(subject: &Subject<'_>, live: &Value) -> Result<(), String> {
    let spec = &subject.object["spec"];
    if spec["description"].is_null() {
        subject.may_keep("description", live, "/description")?;
    } else {
        same("description", &text(live, "/description").into(), &spec["description"])?;
    }
    if spec["items"].is_null() {
        return subject.may_keep("items", live, "/items");
    }
    same("set of items", &comments(live), &comments(spec))
}

/// The comments of a list's items, by address and prefix length.
fn comments(list: &Value) -> Value {
    let entry = |item| {
        let written = text(item, "/ip");
        let host = if written.contains(':') { "128" } else { "32" };
        let (address, prefix) = written.split_once('/').unwrap_or((written, host));
        let address =
            address.parse::<IpAddr>().map_or_else(|_| address.to_owned(), |parsed| parsed.to_string());
        (format!("{address}/{prefix}"), text(item, "/comment"))
    };
    json!(items(list, "/items").iter().map(entry).collect::<BTreeMap<_, _>>())
}
