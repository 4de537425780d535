//! Tests how the ingress class determines whether kflare serves an Ingress, and through which tunnel.

use kinds::{Key, names};
use routing::types::Selection;
use routing::types::sources::SourceSettings;
use serde_json::{Value, json};

use super::harness::select;

fn class(controller: &str, parameters: &Value) -> Value {
    json!({"controller": controller, "parameters": parameters})
}

fn classes() -> Vec<(&'static str, Value)> {
    let ours = names::ingress::CONTROLLER;
    let tunnel = |group: &str, name: &str| json!({"apiGroup": group, "kind": "Tunnel", "scope": "Namespace", "namespace": "apps", "name": name});
    vec![
        ("tunnel-too", class(ours, &Value::Null)),
        ("edge", class(ours, &tunnel(names::GROUP, "edge"))),
        ("nameless", class(ours, &tunnel(names::GROUP, ""))),
        ("others-parameters", class(ours, &tunnel("example.com", "x"))),
        ("other", class("example.com/other", &Value::Null)),
        ("malformed", json!({"controller": 1})),
    ]
}

fn selected(annotation: Option<&str>, class: Option<&str>) -> Selection {
    let annotations = annotation.map(|value| json!({(names::ingress::LEGACY_CLASS): value}));
    let object = json!({"metadata": {"annotations": annotations}, "spec": {"ingressClassName": class}});
    select(&object, classes())
}

#[test]
fn an_ingress_is_ours_by_its_annotation_or_by_the_controller_of_its_class() {
    assert_eq!(selected(Some("cloudflare-tunnel"), None), Selection::DefaultTunnel);
    assert_eq!(selected(Some("tunnel-too"), None), Selection::Foreign);
    assert_eq!(selected(None, None), Selection::Foreign);
    assert_eq!(selected(None, Some("tunnel-too")), Selection::DefaultTunnel);
    assert_eq!(selected(None, Some("others-parameters")), Selection::DefaultTunnel);
    assert_eq!(selected(None, Some("edge")), Selection::Tunnel(Key::new("apps", "edge")));
    assert!(matches!(selected(None, Some("nameless")), Selection::NoTunnel(_)));
}

#[test]
fn the_controllers_second_name_counts_only_with_the_default_controller_class() {
    let [default, alias] = [names::ingress::CONTROLLER, names::ingress::CONTROLLER_ALIAS];
    let other = "example.com/other";
    for (flag, expected) in
        [(default, [true, true, false]), (alias, [false, true, false]), (other, [false, false, true])]
    {
        let settings = SourceSettings { controller_class: flag.to_owned(), ..SourceSettings::default() };
        assert_eq!([default, alias, other].map(|it| settings.is_ingress_controller(it)), expected, "{flag}");
    }
}

#[test]
fn of_two_ingresses_of_one_host_only_the_one_of_our_class_is_handled() {
    assert_eq!(selected(None, Some("other")), Selection::Foreign);
    assert_eq!(selected(None, Some("tunnel-too")), Selection::DefaultTunnel);
}

#[test]
fn another_class_or_one_that_is_gone_releases_it() {
    assert_eq!(selected(None, Some("other")), Selection::Foreign);
    assert_eq!(selected(None, Some("gone")), Selection::ClassMissing);
}

#[test]
fn a_class_that_cannot_be_read_releases_nothing() {
    assert!(matches!(selected(None, Some("malformed")), Selection::Unknown(Some(_))));
}
