//! Tests `kflare check` with the rights and the read-only token of a pull request's job.

use super::super::permissions::Needs;
use super::*;
use crate::commands::plan::tests::job::{READ_ONLY, job_client};
use crate::flags::operator_flags::read_variables;

const WEB: &str = concat!(
    include_str!("../../../../../../scenarios/ingress/class.yaml"),
    "---\n",
    include_str!("../../../../../../scenarios/ingress/web.yaml")
);

fn needs_for_plans(manifests: &str) -> Needs {
    Needs::for_plans(&manifest::parse("a.yaml", manifests).unwrap(), &flags("")).unwrap()
}

/// Returns a token with the permissions that `--permissions --read-only` prints for manifests, and `more`.
pub(crate) fn token_for_plans(manifests: &str, more: &[&str]) -> Token {
    let needs = needs_for_plans(manifests).json();
    let printed = Vec::from_iter(
        needs["permissions"].as_array().unwrap().iter().map(|row| row["name"].as_str().unwrap()),
    );
    assert!(printed.iter().all(|name| name.ends_with(": Read")), "{printed:?}");
    let parsed = |name: &&str| name.replace(": Edit", " Edit").replace(": Read", " Read").parse().unwrap();
    Token::all(ACCOUNT_ID)
        .with_permissions(Vec::<Permission>::from_iter(printed.iter().chain(more).map(parsed)))
}

#[test]
fn the_link_for_plans_selects_only_reads_and_names_what_needs_more() {
    let logpush = include_str!("../../../../../../deploy/samples/logpush_job.yaml");
    let text = needs_for_plans(&format!("{WEB}---\n{logpush}")).render(false);
    let links = Vec::from_iter(text.lines().filter(|line| line.starts_with("https://")));
    assert!(links.len() == 1 && links[0].contains("argotunnel") && !links[0].contains("edit"), "{text}");
    assert!(
        text.contains("even a read of a LogpushJob needs Logs: Edit") && !text.contains("Workers"),
        "{text}"
    );
}

#[test]
fn the_job_skips_the_tokens_of_the_operator_and_still_compares_the_hosts() {
    in_world(Options { ingress: Some(String::new()), ..Options::default() }, async |world| {
        let zone = world.cloudflare.add_zone(ACCOUNT_ID, "example.com", Default::default());
        world.cloudflare.activate_zone(&zone);
        apply(world, WEB);
        apply(world, &deployment(&[]).to_string());
        run(world).await;
        connect(world);
        world.cloudflare.add_token(READ_ONLY, token_for_plans(WEB, &[]));
        let client = job_client(world);
        let check = async |token: &str| {
            let mut arguments = flags("");
            arguments.overrides.of_run =
                read_variables(|name| (name == "CLOUDFLARE_API_TOKEN").then(|| token.to_owned()));
            let operator = Installation::find(&client, "", &arguments, Secrets::Read).await.unwrap();
            let report =
                Check::run(client.clone(), String::new(), (world.ways().1, true), operator, None).await;
            report.unwrap().render(UNWRAPPED)
        };
        let text = check(READ_ONLY).await;
        for subject in ["Default tunnel", "CloudflareAccount main"] {
            assert!(text.contains(&format!("{subject}: the operator's token is not checked")), "{text}");
        }
        assert_eq!(text.matches("so CLOUDFLARE_API_TOKEN is used instead").count(), 1, "{text}");
        // No operator runs in this test.
        let is_expected = |line: &&str| {
            ["Operator:", "Leader:", "cloudflared"].iter().any(|subject| line.contains(subject))
        };
        assert!(
            text.lines().filter(|line| line.starts_with("FAIL")).all(|line| is_expected(&line)),
            "{text}"
        );

        let records = world.cloudflare.records(&zone);
        let record = records.iter().find(|record| record["name"] == "web.example.com").unwrap();
        world.cloudflare.remove_record(&zone, record["id"].as_str().unwrap());
        let text = check(READ_ONLY).await;
        assert!(
            text.lines().any(|line| line.starts_with("FAIL") && line.contains("web.example.com")),
            "{text}"
        );

        let text = check("").await;
        for subject in ["FAIL  Default tunnel", "FAIL  CloudflareAccount main"] {
            let advises = |line: &str| line.starts_with(subject) && line.contains("set CLOUDFLARE_API_TOKEN");
            assert!(text.lines().any(advises), "{text}");
        }
    });
}
