//! Tests that AccessGroups that include each other affect only their own namespace.

use super::*;
use crate::commands::check::tests::checked;

/// Returns a resource of the account `main` that is named `name` in Cloudflare too.
fn access(kind: &str, namespace: &str, name: &str, spec: &str) -> String {
    let spec = format!("accountRef: {{name: main}}, name: {name}, {spec}");
    resource(kind, &format!("{name}, namespace: {namespace}"), &spec)
}

fn including(groups: impl Iterator<Item = (usize, &'static str)>) -> String {
    let rule = |(number, namespace)| json!({"group": {"groupRef": {"name": format!("g{number}"), "namespace": namespace}}});
    format!("include: {}", json!(Vec::from_iter(groups.map(rule))))
}

fn namespace(name: &str) -> String {
    format!("---\napiVersion: v1\nkind: Namespace\nmetadata: {{name: {name}}}\n")
}

fn reasons(world: &World) -> Vec<serde_json::Value> {
    let groups = world.kubernetes.list("AccessGroup");
    groups.iter().map(|group| group["status"]["conditions"][0]["reason"].clone()).collect()
}

#[test]
fn groups_that_all_include_each_other_do_not_hold_up_another_namespace() {
    for allowed in [["default", "team"], ["default", "other"]] {
        in_world(options(), async |world| {
            serve_both(world, "").await;
            let allowed = json!({"spec": {"allowedNamespaces": {"names": allowed}}});
            world.kubernetes.patch("CloudflareAccount", None, "main", allowed).unwrap();
            let mut manifests = namespace("team");
            for number in 0..14 {
                let others = (0..14).filter(|other| *other != number).map(|other| (other, "team"));
                manifests += &access("AccessGroup", "team", &format!("g{number}"), &including(others));
            }
            let policy = format!("decision: allow, {}", including([(0, "team")].into_iter()));
            manifests += &access("AccessPolicy", "team", "staff", &policy);
            apply(world, &manifests);
            world.start();
            world.settle().await;
            let application = "domain: wiki.example.com, policies: [{policyRef: {name: staff}}]";
            apply(world, &access("AccessApplication", "team", "wiki", application));
            apply(world, &ingress("new", "origin", 80));
            world.settle().await;

            assert_eq!(reasons(world), ["InvalidSpec"; 14]);
            assert!(
                world
                    .cloudflare
                    .records_anywhere()
                    .iter()
                    .any(|(_, record)| record["name"] == "new.example.com")
            );
            assert!(world.operator().unwrap().shared().measured().contains("kflare_hosts_down"));
            let all = report(&read(world, world.ways().0).await, None).unwrap();
            let host = all.hosts.iter().find(|host| host.name == "new.example.com").unwrap();
            assert_eq!(host.state, State::Ok, "{host:#?}");
        });
    }
}

#[test]
fn check_names_the_end_of_a_long_chain_of_groups() {
    in_world(Options::default(), async |world| {
        for number in 0..30 {
            let next = including([(number + 1, "default")].into_iter());
            apply(world, &access("AccessGroup", "default", &format!("g{number}"), &next));
        }
        run(world).await;
        let (_, text) = checked(world).await;
        assert!(text.contains("AccessGroup default/g29 (blocks 29 more)"), "{text}");
    });
}

#[test]
fn deleted_groups_that_include_each_other_across_namespaces_are_removed() {
    in_world(Options::default(), async |world| {
        let namespace_of = |number: usize| ["default", "team"][number % 2];
        let group = |number: usize, rules: &str| {
            let spec = format!("allowedNamespaces: {{names: [default, team]}}, {rules}");
            access("AccessGroup", namespace_of(number), &format!("g{number}"), &spec)
        };
        apply(world, &namespace("team"));
        (0..40).for_each(|number| apply(world, &group(number, "include: [{everyone: {}}]")));
        run(world).await;
        // The number of paths through these references grows exponentially.
        for number in 0..40 {
            let later = (number + 1..40).take(8).map(|other| (other, namespace_of(other)));
            if number < 39 {
                apply(world, &group(number, &including(later)));
            }
        }
        run(world).await;
        assert_eq!(reasons(world), ["Synced"; 40]);
        for number in 0..40 {
            world
                .kubernetes
                .delete("AccessGroup", Some(namespace_of(number)), &format!("g{number}"))
                .unwrap();
        }
        world.start();
        world.advance(std::time::Duration::from_secs(600)).await;
        assert_eq!(reasons(world), [""; 0]);
    });
}
