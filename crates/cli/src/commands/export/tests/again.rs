//! Tests exports of an account that has changed since the last one, or that kflare already manages in part.

use super::*;

#[test]
fn a_name_never_passes_to_another_rule() {
    in_world(Options::default(), async |world| {
        let zone = add_zone(world, "example.com");
        put(world, "rule", &zone, json!({"description": "Block"}));
        assert_eq!(export(world, "").await.unwrap().names()[2], "WAFCustomRule/example-com-block");
        put(world, "rule", &zone, json!({"description": "Block"}));
        let names = export(world, "").await.unwrap().names();
        assert_eq!(names.iter().filter(|it| it.starts_with("WAFCustomRule/example-com-block-")).count(), 2);
    });
}

#[test]
fn names_do_not_depend_on_the_selected_zones() {
    in_world(Options::default(), async |world| {
        add_record(world, &add_zone(world, "example.com"), "A", "au", "192.0.2.1");
        add_record(world, &add_zone(world, "example.com.au"), "A", "@", "192.0.2.1");
        let names = async |flags| export(world, &format!("--account-ref a {flags}")).await.unwrap().names();
        let separate = [names("--zone example.com").await, names("--zone example.com.au").await].concat();
        assert_eq!((separate.len(), separate), (4, names("").await));
    });
}

#[test]
fn a_phase_with_a_rule_of_kflare_is_left_alone() {
    in_world(Options::default(), async |world| {
        let zone = add_zone(world, "example.com");
        put(world, "rule", &zone, json!({"description": "theirs"}));
        put(
            world,
            "rule",
            &zone,
            json!({"description": "ours", "ref": "kflare-0123456789abcdef0123456789abcdef"}),
        );
        put(world, "rule", &add_zone(world, "example.org"), json!({"description": "alone"}));
        let output = export(world, "--account-ref a").await.unwrap();
        assert_eq!(
            output.names(),
            ["Zone/example-com", "Zone/example-org", "WAFCustomRule/example-org-alone"]
        );
        for line in [
            r#""theirs" in example.com: its phase has"#,
            r#""ours" in example.com: a kflare resource created it"#,
        ] {
            assert!(output.summary.contains(line), "{}", output.summary);
        }
        assert!(!output.summary.contains("Could not be read"), "{}", output.summary);
    });
}

#[test]
fn resources_of_the_same_name_get_different_secrets() {
    in_world(Options::default(), async |world| {
        put(
            world,
            "turnstile",
            ACCOUNT_ID,
            json!({"name": "tf", "domains": ["example.com"], "mode": "managed"}),
        );
        put(world, "access-service-token", ACCOUNT_ID, json!({"name": "tf"}));
        let objects = export(world, "").await.unwrap().objects();
        let secrets = objects.iter().filter(|it| it["metadata"]["name"] == "tf");
        let mut secrets =
            Vec::from_iter(secrets.map(|it| it["spec"]["credentialsSecretRef"]["name"].as_str()));
        secrets.sort_unstable();
        assert!(matches!(secrets[..], [None, Some(other)] if other.starts_with("tf-")), "{secrets:?}");
    });
}
