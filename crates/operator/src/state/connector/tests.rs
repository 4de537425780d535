//! Tests which changes to a connector object alter its watch fingerprint, and that warnings are published only once.

use super::*;

fn meta(value: serde_json::Value) -> ObjectMeta {
    serde_json::from_value(value).unwrap()
}

fn deployment(generation: i64, manager: &str, subresource: &str, time: &str) -> ObjectMeta {
    meta(json!({
        "uid": "u",
        "generation": generation,
        "resourceVersion": time,
        "labels": { "a": "b" },
        "managedFields": [
            { "manager": "kflare", "operation": "Apply", "fieldsV1": { "f:spec": {} } },
            { "manager": manager, "operation": "Update", "subresource": subresource, "time": time,
              "fieldsV1": { "f:spec": { "f:replicas": {} } } },
        ],
    }))
}

#[test]
fn a_status_is_no_news_and_what_is_decided_on_is() {
    let print = |meta: &ObjectMeta| print(Target::Deployment, meta);
    let (early, late) = ("2026-01-01T00:00:00Z", "2026-01-01T00:00:09Z");
    let before = deployment(1, "kube-controller-manager", "status", early);
    assert_eq!(print(&before), print(&deployment(1, "kube-controller-manager", "status", late)));
    assert_eq!(print(&before), print(&deployment(1, "another", "status", late)), "a status of anybody");
    assert_ne!(print(&before), print(&deployment(2, "kube-controller-manager", "status", early)), "its spec");
    assert_ne!(print(&before), print(&deployment(1, "scaler", "scale", early)), "who has the replicas");
    let changed = |change: fn(&mut ObjectMeta)| {
        let mut meta = before.clone();
        change(&mut meta);
        print(&meta)
    };
    for print in [
        changed(|meta| meta.labels = None),
        changed(|meta| meta.annotations = Some([("a".to_owned(), "b".to_owned())].into())),
        changed(|meta| meta.uid = Some("another".to_owned())),
        changed(|meta| meta.owner_references = Some(Vec::new())),
    ] {
        assert_ne!(print, super::print(Target::Deployment, &before));
    }
}

#[test]
fn every_version_of_a_secret_is_news() {
    let version =
        |version: &str| print(Target::Secret, &meta(json!({ "uid": "u", "resourceVersion": version })));
    assert_eq!(version("1"), version("1"));
    assert_ne!(version("1"), version("2"));
}

#[test]
fn an_object_of_a_connector_leads_to_its_tunnel_by_its_name() {
    let mut fingerprints = Fingerprints::default();
    let labelled = meta(json!({ "uid": "u", "labels": { names::TUNNEL_LABEL: "an-id" } }));
    let mut wrote = |whose: WatchScope, name: &str| {
        let of = ConnectorWatch { target: Target::Deployment, whose };
        fingerprints.wrote(of, Key::new("apps", name), &labelled, Duration::ZERO);
        (
            fingerprints.tunnels_of("an-id", |_| true).pop_first(),
            fingerprints.tunnels_of("another-id", |_| true).pop_first(),
        )
    };
    assert_eq!(wrote(WatchScope::Flags, "web-cloudflared"), (None, None));
    assert_eq!(wrote(WatchScope::Tunnels, "another"), (None, None));
    assert_eq!(wrote(WatchScope::Tunnels, "web-cloudflared"), (Some(Key::new("apps", "web")), None));
}

#[test]
fn what_is_in_the_way_is_told_once_until_it_is_gone() {
    let mut fingerprints = Fingerprints::default();
    let told = |note: &str| Some((Reason::ConnectorConflict, note.to_owned()));
    assert!(fingerprints.is_news("a", told("x")));
    assert!(!fingerprints.is_news("a", told("x")));
    assert!(fingerprints.is_news("a", told("y")), "something else is in the way");
    assert!(fingerprints.is_news("b", told("y")), "of another tunnel");
    assert!(!fingerprints.is_news("a", None));
    assert!(fingerprints.is_news("a", told("y")), "it came again");
}
