//! Tests the warning about an object that kflare has kept when its Namespace was deleted.

use super::*;
use crate::commands::plan::tests::clusters::{perform, with_runner};

const STORE: &str = r#"
    apply {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "apps"}}
    apply {"apiVersion": "kflare.dev/v1alpha1", "kind": "KVNamespace", "metadata": {"name": "cache", "namespace": "apps"}, "spec": {"accountRef": {"name": "main"}, "title": "cache"}}
    advance 1m
"#;

async fn warns(world: &World) -> bool {
    let (failures, text) = checked(world).await;
    assert_eq!(failures, 0, "{text}");
    text.lines().any(|line| line.starts_with("warn  Kept objects") && line.contains("KVNamespace apps/cache"))
}

#[test]
fn a_kept_object_is_reported_until_it_is_taken_back_or_destroyed() {
    for end in [STORE, "cf delete kv cache"] {
        with_runner(STORE, async |runner| {
            perform(runner, "cf set kv cache keys=1\ndelete namespace/apps\nadvance 4m").await;
            assert!(warns(&runner.world).await);
            perform(runner, end).await;
            assert!(!warns(&runner.world).await, "{end}");
        });
    }
}

#[test]
fn an_object_that_the_user_chose_to_keep_is_not_reported() {
    with_runner(STORE, async |runner| {
        let steps = "cf set kv cache keys=1
            delete kvnamespace/cache -n apps
            advance 1m
            annotate kvnamespace/cache -n apps kflare.dev/deletion-policy=retain
            advance 1m
            expect kept 1";
        perform(runner, steps).await;
        assert!(!warns(&runner.world).await);
    });
}

/// Gives each of so many previews a Namespace and a store with a key, and deletes the Namespaces.
fn deleted_previews(count: usize, annotations: &str) -> String {
    let mut steps = [String::new(), String::new(), String::new()];
    for number in 0..count {
        let name = format!("pr-{number}");
        let store = STORE.replace("advance 1m", "").replace("apps", &name);
        let store = store.replace(r#""title": "cache""#, &format!(r#""title": "{name}""#));
        steps[0] += &store
            .replace(r#""name": "cache""#, &format!(r#""name": "cache", "annotations": {{{annotations}}}"#));
        steps[1] += &format!("cf set kv {name} keys=1\n");
        steps[2] += &format!("delete namespace/{name}\n");
    }
    format!("{}advance 3m\n{}{}advance 8m", steps[0], steps[1], steps[2])
}

#[test]
fn hundreds_of_kept_objects_get_one_line_each_and_the_advice_once() {
    with_runner(&deleted_previews(210, ""), async |runner| {
        perform(runner, "expect cf kv count=210\nexpect kept 200").await;
        let text = report_of(&runner.world).await.render(Page::plain(100));
        assert_eq!(text.lines().filter(|line| line.contains("KVNamespace pr-")).count(), 200, "{text}");
        assert!(text.lines().count() < 240, "{text}");
        for advice in ["200 stayed in Cloudflare", "kflare remembers only 200"] {
            assert_eq!(text.matches(advice).count(), 1, "{text}");
        }
    });
}

#[test]
fn the_advice_for_previews_leaves_no_store_behind() {
    let policy = format!("{}: delete", names::DELETION_POLICY);
    assert!(include_str!("../../../../../../docs/previews.md").contains(&policy));
    with_runner(
        &deleted_previews(2, &format!(r#""{}": "delete""#, names::DELETION_POLICY)),
        async |runner| {
            perform(runner, "expect cf kv count=0\nexpect kept 0").await;
            assert!(!checked(&runner.world).await.1.contains("Kept objects"));
        },
    );
}
