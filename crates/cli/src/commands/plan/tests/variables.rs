//! Tests that the variables of `kflare run` in the caller's shell never change a result in silence.

use clap::Args;

use super::job::plan_in_shell;
use super::settings::deployment;
use super::*;
use crate::cluster::{OperatorSettings, Search, Secrets};
use crate::flags::operator_flags::read_variables;
use crate::flags::{Overrides, RunArguments};

/// Each variable accepts some of these.
const VALUES: [&str; 8] =
    ["true", "false", "7", "example.com", "shared", "retain", "kflare.dev/other", "not valid!"];

/// Returns the settings, or the error, that a command finds in a shell with one variable. Also returns its summary.
async fn settings(world: &World, (variable, value): (&str, &str)) -> (String, String) {
    let of_run = read_variables(|name| (name == variable).then(|| value.to_owned()));
    let overrides = Overrides { of_run, ..Overrides::default() };
    match OperatorSettings::find((&world.ways().0, ""), Search::Nearest(None), &overrides, Secrets::Read)
        .await
    {
        Ok(found) => (format!("{} {:?} {:?}", found.namespace, found.flags, found.deployment), found.summary),
        Err(error) => (String::new(), format!("{error:#}")),
    }
}

#[test]
fn each_variable_of_run_is_ignored_beside_a_deployment_and_named_without_one() {
    in_world(Options::default(), async |world| {
        let run = RunArguments::augment_args(clap::Command::new("run"));
        let variables = Vec::from_iter(run.get_arguments().filter_map(|flag| flag.get_env()?.to_str()));
        let cases = || variables.iter().flat_map(|variable| VALUES.map(|value| (*variable, value)));
        let (defaults, _) = settings(world, ("", "")).await;
        let mut effective = BTreeSet::new();
        for case in cases() {
            let (found, summary) = settings(world, case).await;
            if found != defaults {
                assert!(summary.contains(case.0), "{case:?}: {summary}");
                effective.insert(case.0);
            }
        }
        assert!(effective.contains("CLUSTER_DOMAIN") && effective.contains("NAMESPACE"), "{effective:?}");

        apply(world, &deployment(&[]).to_string());
        let of_deployment = settings(world, ("", "")).await;
        for case in cases() {
            assert_eq!(settings(world, case).await, of_deployment, "{case:?}");
        }
    });
}

#[test]
fn a_variable_that_selects_one_of_two_operators_is_named() {
    in_world(Options::default(), async |world| {
        let operator = deployment(&[]).to_string();
        apply(world, &operator);
        apply(world, &operator.replace(harness::world::SECRET_NAMESPACE, "default"));
        let (_, summary) = settings(world, ("NAMESPACE", "default")).await;
        assert_eq!(
            summary,
            "the operator is Deployment default/kflare; taken from your environment: NAMESPACE"
        );
    });
}

#[test]
fn the_domain_of_a_script_rewrites_no_rule() {
    in_world(Options { ingress: Some(String::new()), ..Options::default() }, async |world| {
        ingresses::furnish(world);
        apply(world, ingresses::SHOP);
        apply(world, &deployment(&[]).to_string());
        run(world).await;
        let (client, shell) = (world.ways().0, [("CLUSTER_DOMAIN", "example.com"), ("NAMESPACE", "default")]);
        let in_sync = plan_in_shell((&client, world), &shell, "--all", "").await.unwrap();
        assert!(in_sync.is_at_rest(), "{}", text::render(&in_sync, Style::default()));
        let asked =
            plan_in_shell((&client, world), &[], "--all --cluster-domain example.com", "").await.unwrap();
        assert!(asked.has_changes());
    });
}

#[test]
fn an_account_resource_can_be_named_beside_the_credentials_of_the_shell() {
    in_world(Options { ingress: Some(String::new()), ..Options::default() }, async |world| {
        ingresses::furnish(world);
        let shell = [
            ("CLOUDFLARE_API_TOKEN", harness::world::TOKEN),
            ("CLOUDFLARE_ACCOUNT_ID", harness::world::ACCOUNT_ID),
        ];
        let with_account = [shell[0], shell[1], ("CLOUDFLARE_ACCOUNT", "main")];
        let given = format!("--cloudflare-api-token {} --cloudflare-account-id {}", shell[0].1, shell[1].1);
        for has_deployment in [false, true] {
            if has_deployment {
                apply(world, &deployment(&[]).to_string());
            }
            for (variables, flags) in
                [(&shell[..], "--cloudflare-account main"), (&with_account, ""), (&with_account, &given)]
            {
                let flags = format!("--cloudflare-tunnel-name edge {flags}");
                let found = plan_in_shell((&world.ways().0, world), variables, &flags, ingresses::SHOP).await;
                assert!(found.unwrap().has_changes(), "{flags}");
            }
        }
        let both = format!("--cloudflare-tunnel-name edge --cloudflare-account main {given}");
        let error = plan_in_shell((&world.ways().0, world), &[], &both, ingresses::SHOP).await.unwrap_err();
        assert!(error.to_string().contains("unset --cloudflare-api-token (CLOUDFLARE_API_TOKEN)"), "{error}");
    });
}
