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
