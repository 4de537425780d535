//! The model of BulkRedirectList. One of its names is also drawn for IPLists.

use harness::checker::object::{is_ready, items, key, text};
use serde_json::{Value, json};

use super::Subject;
use super::model::{Draw, Model, same};

/// Source URLs, each as Cloudflare stores it and in another notation. Only the first can be in a zone.
const SOURCES: [[&str; 2]; 3] = [
    ["go.example.com/", "Go.Example.com"],
    ["https://old.example/Blog", "HTTPS://old.example./Blog"],
    ["old.example/blog/", "old.example/blog/"],
];

pub(super) const REDIRECT_LIST: Model = Model {
    kind: "BulkRedirectList",
    keys: &["moved", "office"],
    created_with: " kind=redirect",
    drift: &[
        "items=[]",
        r#"{"items": [{"redirect": {"source_url": "old.example/theirs", "target_url": "https://new.example"}}]}"#,
        "description=theirs",
    ],
    draw,
    matches,
    explains: |subject, reason| match reason {
        "NameConflict" => REDIRECT_LIST.at_key(subject).is_some_and(|live| live.json["kind"] != "redirect"),
        "ZoneReferenceNotAllowed" => {
            let mut lists =
                REDIRECT_LIST.at_key(subject).map(|it| &it.json).into_iter().chain([&subject.object["spec"]]);
            lists.any(|list| !foreign_zones(subject, list, is_ready).is_empty())
        }
        _ => false,
    },
    undeletable: |subject, list| {
        let is_used =
            subject.live.iter().any(|it| it.json["action_parameters"]["from_list"]["name"] == list.key);
        (is_used || list.json["in_use"] == true).then_some("ListInUse")
    },
    ..super::ip_list::IP_LIST
};

fn draw(draw: &mut Draw<'_>) -> Value {
    let mut items = Vec::new();
    for notations in SOURCES {
        if draw.random.chance(60) {
            let mut item = draw.one_of(&json!([{}, { "statusCode": 301 }, { "subpathMatching": true }]));
            (item["sourceURL"], item["targetURL"]) =
                (json!(draw.random.pick(&notations)), json!("https://new.example"));
            items.insert(draw.random.below(items.len() + 1), item);
        }
    }
    json!({ "defaults": draw.one_of(&json!([null, { "statusCode": 308 }])), "items": items })
}

/// The Zones that hold a host of the list, unless the resource's namespace has one of them.
fn foreign_zones(subject: &Subject<'_>, list: &Value, admits: fn(&Value) -> bool) -> Vec<Value> {
    let written = list.to_string().to_lowercase();
    subject.foreign_zones(|zone| written.contains(zone), admits)
}

fn matches(subject: &Subject<'_>, live: &Value) -> Result<(), String> {
    let spec = &subject.object["spec"];
    if let Some(zone) = foreign_zones(subject, spec, |_| true).iter().find(|zone| is_ready(zone)) {
        return Err(format!("its host is in the Zone {:?}", key(zone)));
    }
    let wanted = items(spec, "/items").iter().map(|it| {
        let written = text(it, "/sourceURL");
        let status = [it, &spec["defaults"]].iter().find_map(|it| it["statusCode"].as_u64()).unwrap_or(301);
        let source = SOURCES.iter().find(|it| it.contains(&written)).map_or(written, |it| it[0]);
        (source, json!([it["targetURL"], status, it["subpathMatching"] == true]))
    });
    let stored = items(live, "/items").iter().map(|it| &it["redirect"]);
    let stored = stored.map(|it| {
        (text(it, "/source_url"), json!([it["target_url"], it["status_code"], it["subpath_matching"]]))
    });
    same("type", &live["kind"], &json!("redirect"))?;
    if spec["description"].is_null() {
        subject.may_keep("description", live, "/description")?;
    } else {
        same("description", &text(live, "/description").into(), &spec["description"])?;
    }
    same("set of redirects", &stored.collect(), &wanted.collect())
}
