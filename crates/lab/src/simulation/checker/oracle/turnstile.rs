//! The model of TurnstileWidget.

use harness::checker::object::items;
use serde_json::json;

use super::model::{Field, Model, same};

pub(super) const TURNSTILE_WIDGET: Model = Model {
    kind: "TurnstileWidget",
    product: "turnstile",
    path: "/challenges/widgets",
    keys: &["login", "Login", "signup"],
    renames: true,
    fields: &[
        Field { spec: "mode", live: "/mode", values: r#"["managed", "invisible"]"# },
        Field { spec: "clearanceLevel", live: "/clearance_level", values: r#"[null, "interactive"]"# },
    ],
    issued: &[("sitekey", "sitekey"), ("secret", "secret")],
    drift: &["mode=non-interactive", "domains=[]", "name=renamed", "secret=0xThatNoOutputMayEverShow"],
    draw: |draw| json!({ "domains": draw.one_of(&json!([["example.com"], ["localhost", "example.org"]])) }),
    matches: |subject, live| {
        let mut domains = items(subject.object, "/spec/domains").to_vec();
        domains.sort_by_key(ToString::to_string);
        same("domains", &live["domains"], &domains.into())
    },
    ..Model::PLAIN
};
