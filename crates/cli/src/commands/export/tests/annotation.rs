//! Tests that an export leaves out the applications of the annotation `kflare.dev/login`.

use super::*;
use crate::commands::plan::tests::clusters::{perform, with_runner};

const OWN: &str = r#"apply {"apiVersion":"kflare.dev/v1alpha1","kind":"AccessApplication","metadata":{"name":"own.example.com"},"spec":{"accountRef":{"name":"main"},"domain":"own.example.com"}}"#;

#[test]
fn the_cluster_or_the_registry_names_the_application_of_an_annotation() {
    let steps = format!("{OWN}\n{}", crate::commands::uninstall::tests::logins::PROTECTED);
    with_runner(&steps, async |runner| {
        let applications = async |world: &World, flags, has_cluster| {
            let names = export_beside(world, flags, has_cluster).await.unwrap().names();
            Vec::from_iter(names.into_iter().filter(|name| name.starts_with("AccessApplication/")))
        };
        for (flags, has_cluster) in [("", true), ("", false), ("--kinds AccessApplication", false)] {
            let found = applications(&runner.world, flags, has_cluster).await;
            assert_eq!(found, ["AccessApplication/own-example-com"], "{flags} {has_cluster}");
        }
        assert!(export(&runner.world, "").await.unwrap().summary.contains("kflare.dev/login"));

        // Without its label, the application is the user's.
        let steps = r#"patch accessapplication/web.example.com {"metadata":{"labels":{"kflare.dev/created-for":null}}}
            advance 10m"#;
        perform(runner, steps).await;
        assert_eq!(applications(&runner.world, "", false).await.len(), 2);
    });
}
