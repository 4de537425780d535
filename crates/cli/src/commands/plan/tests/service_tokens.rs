//! Tests the plans for a secret that Cloudflare shows only once.

use super::*;

fn token(request: u8) -> String {
    format!(
        "apiVersion: kflare.dev/v1alpha1\nkind: AccessServiceToken\nmetadata: {{name: ci}}\n\
         spec: {{accountRef: {{name: main}}, name: ci, rotation: {{request: {request}}}}}\n"
    )
}

#[test]
fn a_plan_announces_each_rotation_and_shows_no_secret() {
    in_world(Options::default(), async |world| {
        let mut shown = String::new();
        for (request, is_lost) in [(1, false), (2, false), (2, true), (2, false)] {
            if is_lost {
                world.kubernetes.delete("Secret", None, "ci").unwrap();
            }
            let findings = ask(world, Ask::apply(&token(request))).await.unwrap();
            shown += &text::changes(&findings, Style::default());
            assert!(!json::render(&findings).to_string().contains("ThatNoOutputMayEverShow"));
            let before = world.cloudflare.log().writes();
            apply(world, &token(request));
            run(world).await;
            assert_eq!(world.cloudflare.log().writes() - before, findings.counts().calls as u64, "{shown}");
        }
        expect_test::expect![[r#"
            + AccessServiceToken default/ci is created (a.yaml:1)
                name: ci
                will write its credentials to Secret default/ci

            Plan: 1 resource to create. 1 write to Cloudflare.
            ~ AccessServiceToken default/ci changes (a.yaml:1)
                secret: current -> rotated; the previous one works for 24h
                will write its credentials to Secret default/ci

            Plan: 1 resource to change. 1 write to Cloudflare.
            ~ AccessServiceToken default/ci changes (a.yaml:1) (also without these manifests)
                secret: missing -> rotated; the previous one works for 24h
                will write its credentials to Secret default/ci

            Plan: 1 change that is due anyway. 1 write to Cloudflare.
            No changes.
        "#]]
        .assert_eq(&shown);
    });
}
