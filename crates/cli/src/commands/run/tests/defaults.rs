//! Holds the defaults together: those of the program, of the chart and the plain manifests that are generated from it, of
//! `kflare plan`, of the demo and of the scenario option `values=init`.

use std::path::Path;

use clap::{CommandFactory, Parser};
use harness::scenario::Script;
use harness::world::Flags;
use model::ResourceSettings;

use crate::cluster::installation::OperatorSettings;
use crate::command_line::{Cli, Command};
use crate::commands::run::config::config;
use crate::commands::sandbox::session;
use crate::flags::{Overrides, RunArguments};
use crate::manifest;

/// The variables that the plain manifests may set to another value than the program's, and why.
const EXCUSES: [(&str, &str); 4] = [
    ("CLOUDFLARED_DEPLOYMENT_CONFIG", "names a file that only the Pod has"),
    ("CONTROLLER_DEPLOYMENT_NAME", "names the Deployment"),
    ("MAX_CONCURRENT_RECONCILES", "the chart's value is that of the Go kflare"),
    ("METRICS_SECURE", "needs the roles that the manifests grant"),
];

fn parse(flags: &[&str]) -> Box<RunArguments> {
    match Cli::try_parse_from([&["kflare", "run"], flags].concat()).unwrap().command {
        Command::Run(arguments) => arguments,
        _ => panic!("{flags:?}"),
    }
}

/// Returns all that the flags decide, as text.
fn meaning(flags: &[&str]) -> String {
    let mut arguments = parse(flags);
    let settings = arguments.ownership.settings();
    arguments.ownership.protect_data = None;
    format!("{arguments:?} {settings:?}")
}

#[test]
fn the_plain_manifests_set_no_other_value_than_the_program() {
    let all = manifest::parse("", include_str!("../../../../../../deploy/kustomize/operator.yaml")).unwrap();
    let deployment = all.iter().find(|manifest| manifest.object["kind"] == "Deployment").unwrap();
    let variables = deployment.object["spec"]["template"]["spec"]["containers"][0]["env"].as_array().unwrap();
    let command = Cli::command();
    let run = command.find_subcommand("run").unwrap();
    let mut different = Vec::new();
    for variable in variables {
        let (Some(name), Some(value)) = (variable["name"].as_str(), variable["value"].as_str()) else {
            continue;
        };
        let flag =
            run.get_arguments().find(|flag| flag.get_env().is_some_and(|env| env == name)).expect(name);
        if meaning(&[&format!("--{}={value}", flag.get_long().unwrap())]) != meaning(&[]) {
            different.push(name);
        }
    }
    assert_eq!(different, EXCUSES.map(|(name, _)| name));
}

#[test]
fn the_demo_and_the_scenario_option_have_the_defaults_of_the_program() {
    let arguments = parse(&[]);
    let program = config(&arguments, "kflare-system").unwrap();
    let scenario = Script::parse("init.txt", Path::new(""), "world values=init").unwrap().setup;
    let demo = session::options(1);
    for (flags, drift) in [(&scenario.operator, scenario.drift), (&demo.operator, demo.drift_interval)] {
        let Flags { settings, rate_limit, host_check_interval, .. } = flags;
        // The sandbox keeps its Events.
        assert_eq!(ResourceSettings { events_expire: true, ..settings.clone() }, *program.settings);
        assert_eq!(
            (drift, *host_check_interval),
            (program.drift_check_interval, program.host_check_interval)
        );
        assert_eq!(*rate_limit, Some(arguments.cloudflare_rate_limit));
    }
    assert_eq!(demo.ingress, Some(arguments.ingress.dns_comment_template));
}

#[test]
fn a_plan_without_an_operator_has_the_defaults_of_the_program() {
    let assumed = OperatorSettings::of_flags(None, &Overrides::default(), "").unwrap();
    assert_eq!(format!("{:?}", assumed.flags), format!("{:?}", parse(&[])));
}

#[test]
fn data_is_protected_unless_the_guards_are_off() {
    for (flags, has_guards, protects_data) in [
        (&[][..], true, true),
        (&["--deletion-guards=false"], false, false),
        (&["--protect-data=false"], true, false),
        (&["--deletion-guards=false", "--protect-data"], true, true),
    ] {
        let settings = parse(flags).ownership.settings();
        let found = (!settings.skips_deletion_guards, !settings.skips_data_protection);
        assert_eq!(found, (has_guards, protects_data), "{flags:?}");
    }
}
