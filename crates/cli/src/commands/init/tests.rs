//! Tests `kflare init` against the in-memory Cloudflare, with scripted answers.

use std::collections::VecDeque;

use clap::Parser as _;
use expect_test::expect;
use harness::world::{ACCOUNT_ID, Options, World};
use sandbox::cloudflare::{Permission as Granted, Switches, Token};
use serde_json::json;

use super::*;
use crate::command_line::{Cli, Command};
use crate::commands::plan::tests::clusters::{STANDBY, beside_serving_cluster};
use crate::commands::plan::tests::in_world;
use crate::output::dialogue::Parser;

/// A user with these answers. Without any, there is no terminal.
struct Script {
    answers: VecDeque<&'static str>,
    has_terminal: bool,
    printed: String,
}

impl Script {
    fn answer(&mut self, question: &str, refusal: &str) -> anyhow::Result<&'static str> {
        anyhow::ensure!(self.has_terminal, "{refusal}");
        Ok(self.answers.pop_front().unwrap_or_else(|| panic!("no answer to {question:?}")))
    }
}

impl Dialogue for Script {
    fn print(&mut self, text: &str) -> anyhow::Result<()> {
        self.printed += text;
        Ok(())
    }

    fn say(&mut self, paragraph: &str) -> anyhow::Result<()> {
        self.print(&format!("{paragraph}\n"))
    }

    fn can_ask(&self) -> bool {
        self.has_terminal
    }

    fn select(&mut self, question: &str, options: &[String], refusal: &str) -> anyhow::Result<usize> {
        let answer = self.answer(question, refusal)?;
        Ok(options.iter().position(|option| option.contains(answer)).unwrap())
    }

    fn text(&mut self, question: &str, _: &str, parse: Parser, refusal: &str) -> anyhow::Result<String> {
        Ok(parse(self.answer(question, refusal)?).unwrap())
    }

    fn secret(&mut self, question: &str, refusal: &str) -> anyhow::Result<String> {
        self.answer(question, refusal).map(str::to_owned)
    }
}

const SECRET: &str = harness::world::TOKEN;

/// Runs the command, which must neither write to Cloudflare nor show the token. Returns also what it has printed.
async fn init(world: &World, flags: &str, answers: &[&'static str]) -> (anyhow::Result<Setup>, String) {
    let line = Cli::try_parse_from(format!("kflare init {flags}").split_whitespace()).unwrap();
    let Command::Init(arguments) = line.command else { panic!("{flags}") };
    let mut script = Script {
        answers: answers.iter().copied().collect(),
        has_terminal: !answers.is_empty(),
        printed: String::new(),
    };
    let token = (answers.first() != Some(&SECRET)).then_some(SECRET.as_bytes());
    let ((_, transport, config), writes) = (world.ways(), world.cloudflare.log().writes());
    let setup = Box::pin(prepare(&arguments, token, &transport, &config, &mut script)).await;
    assert_eq!((world.cloudflare.log().writes(), script.answers.len()), (writes, 0), "{}", script.printed);
    let result = match &setup {
        Ok(setup) => setup.values() + &setup.next_steps(&arguments.output, true),
        Err(error) => format!("{error:#}"),
    };
    assert!(!result.contains(SECRET) && !script.printed.contains(SECRET));
    (setup, script.printed)
}

/// Returns the purpose, owner, tunnel and zone, or the refusal.
pub(crate) async fn outcome(world: &World, flags: &str, answers: &[&'static str]) -> String {
    match init(world, flags, answers).await.0 {
        Ok(Setup { names, account, .. }) => {
            format!("{:?} {} {} {}", names.purpose, names.owner, names.tunnel, account.registry.zone)
        }
        Err(error) => format!("{error:#}"),
    }
}

async fn assert_outcomes(world: &World, cases: &[(&str, &[&'static str], &str)]) {
    for (flags, answers, expected) in cases {
        let found = outcome(world, flags, answers).await;
        assert!(found.contains(expected), "{flags} {answers:?}: {found}");
    }
}

fn add_zone(world: &World, account: &str, name: &str) {
    world.cloudflare.activate_zone(&world.cloudflare.add_zone(account, name, Default::default()));
}

/// Gives the token the permissions of the link, except one.
fn grant_all_but(world: &World, group: &str) {
    let names = first_token::PERMISSIONS.iter().map(|permission| permission.name);
    let granted = names.filter(|name| !name.starts_with(group));
    let granted =
        granted.map(|name| name.replace(": Edit", " Edit").replace(": Read", " Read").parse().unwrap());
    world
        .cloudflare
        .set_token(SECRET, Token::all(ACCOUNT_ID).with_permissions(Vec::<Granted>::from_iter(granted)));
}

#[test]
fn a_newcomer_gives_a_token_a_name_and_an_image() {
    in_world(Options::default(), async |world| {
        add_zone(world, ACCOUNT_ID, "example.com");
        grant_all_but(world, "nothing");
        let (setup, printed) =
            init(world, "", &[SECRET, "1e3", "registry.example.com:5000/kflare:0.1.0"]).await;
        let setup = setup.unwrap();
        expect![[r#"
            CLOUDFLARE_API_TOKEN is not set. This link fills in Cloudflare's form for a new token:

            https://dash.cloudflare.com/profile/api-tokens?permissionGroupKeys=%5B%7B%22key%22%3A%22account_settings%22%2C%22type%22%3A%22read%22%7D%2C%7B%22key%22%3A%22argotunnel%22%2C%22type%22%3A%22edit%22%7D%2C%7B%22key%22%3A%22access%22%2C%22type%22%3A%22edit%22%7D%2C%7B%22key%22%3A%22access_acct%22%2C%22type%22%3A%22edit%22%7D%2C%7B%22key%22%3A%22zone%22%2C%22type%22%3A%22read%22%7D%2C%7B%22key%22%3A%22dns%22%2C%22type%22%3A%22edit%22%7D%5D&accountId=*&zoneId=all&name=kflare

            Check that the form has these permissions, and add any that it lacks:

              account  Account Settings: Read
              account  Cloudflare Tunnel: Edit, or Argo Tunnel (Legacy): Edit
              account  Access: Apps and Policies: Edit
              account  Access: Organizations, Identity Providers, and Groups: Edit
              zone     Zone: Read
              zone     DNS: Edit

            The link selects all your accounts and zones. Narrow them to those that this cluster may change.
            Account: Sandbox (0123456789abcdef0123456789abcdef)
            Login methods: none
            Zone of the ownership registry: example.com
            Tunnel: 1e3, which kflare will create
            # Values for kflare's Helm chart. docs/reference/chart-values.md lists all.
            image:
              repository: "registry.example.com:5000/kflare"
              tag: "0.1.0"

            cloudflare:
              accountId: "0123456789abcdef0123456789abcdef"
              # The tunnel for Ingresses. Each cluster needs its own.
              tunnelName: "1e3"
              # The Secret that has the API token.
              secretRef:
                name: "cloudflare-token"
                apiTokenKey: "CF_API_TOKEN"

            # The CloudflareAccount "main", which logins and other resources refer to.
            cloudflareAccount:
              create: true

            # Keep both when you rebuild the cluster. For another environment, do not copy
            # this file, but run `kflare init` again.
            ownerID: "1e3"
            registryZone: "example.com"
        "#]].assert_eq(&(printed + &setup.values()));
        let elsewhere = setup.next_steps(Path::new("a"), false);
        assert!(
            elsewhere.contains("helm install kflare \"${KFLARE_CLONE:?}\"/deploy/charts/kflare "),
            "{elsewhere}"
        );
        let steps = setup.next_steps(Path::new("my values.yaml"), true);
        assert!(
            steps.contains("helm install kflare deploy/charts/kflare ") && !steps.contains("CLONE"),
            "{steps}"
        );
        let commands = ["  read -rs CLOUDFLARE_API_TOKEN", "-f 'my values.yaml'\n"];
        for part in commands.into_iter().chain(["#add-a-login-method", "#publish-the-service"]) {
            assert!(steps.contains(part), "{part}: {steps}");
        }
    });
}

#[test]
fn an_image_has_no_password() {
    assert!(arguments::image("me:hunter2@registry.example.com/kflare").is_err());
    assert!(arguments::image("registry.example.com/kflare:0.1.0@sha256:0123").is_ok());
}

#[test]
fn the_quick_start_has_the_link() {
    assert!(
        include_str!("../../../../../docs/quick-start.md").contains(&first_token::link()),
        "{}",
        first_token::link()
    );
}

#[test]
fn each_missing_permission_is_named_and_only_those_of_a_login_are_optional() {
    in_world(Options::default(), async |world| {
        add_zone(world, ACCOUNT_ID, "example.com");
        for Permission { name, .. } in first_token::PERMISSIONS {
            grant_all_but(world, name);
            let said = match init(world, "--owner-id a", &[]).await.0 {
                Ok(setup) => setup.account.login.obstacle().unwrap_or_default(),
                Err(error) => format!("refused: {error}"),
            };
            assert!(
                said.contains(name) && said.starts_with("refused") != name.starts_with("Access"),
                "{name}: {said}"
            );
        }
        grant_all_but(world, "nothing");
        world.cloudflare.set_switches(Switches { zero_trust_disabled: true, ..world.cloudflare.switches() });
        let steps = init(world, "--owner-id a", &[]).await.0.unwrap().next_steps(Path::new("a"), true);
        assert!(steps.contains("a login will not work"), "{steps}");
    });
}

#[test]
fn what_cannot_be_found_is_asked_for_or_named_with_its_flag() {
    const OTHER: &str = "fedcba9876543210fedcba9876543210";
    in_world(Options::default(), async |world| {
        assert_outcomes(world, &[("--owner-id a", &[], "the token sees no zone")]).await;
        world.cloudflare.add_zone(ACCOUNT_ID, "pending.example", Default::default());
        assert_outcomes(world, &[("--owner-id a", &[], "name servers of pending.example")]).await;
        add_zone(world, ACCOUNT_ID, "example.com");
        assert_outcomes(
            world,
            &[("", &[], "pass --owner-id"), ("--owner-id a --reuse", &[], "leave out --reuse")],
        )
        .await;
        add_zone(world, ACCOUNT_ID, "example.org");
        let cases: [(_, &[_], _); 3] = [
            ("--owner-id a", &[], "pass --registry-zone with one of example.com, example.org"),
            ("--owner-id a --registry-zone exmaple.org", &[], "sees no zone exmaple.org"),
            ("", &["example.org", "a", ""], "New a a example.org"),
        ];
        assert_outcomes(world, &cases).await;
        world.cloudflare.add_account(OTHER, "Other");
        add_zone(world, OTHER, "example.net");
        world
            .cloudflare
            .set_token(SECRET, Token { accounts: sandbox::cloudflare::Scope::All, ..Token::all(ACCOUNT_ID) });
        let cases: [(_, &[_], _); 3] = [
            ("--owner-id a", &[], "pass --account-id"),
            ("--owner-id a --account-id 1", &[], "no zone in the account of --account-id"),
            ("--owner-id a --image a", &["Other"], "New a a example.net"),
        ];
        assert_outcomes(world, &cases).await;
    });
}

#[test]
fn no_environment_gets_the_names_of_a_running_one_by_accident() {
    beside_serving_cluster("", async |world| {
        add_zone(world, ACCOUNT_ID, "aaa.example");
        world.cloudflare.put_tunnel(ACCOUNT_ID, &json!({"name": "legacy"})).unwrap();
        let cases: [(_, &[_], _); 13] = [
            ("--owner-id Prod", &[], "the owner ID prod exists"),
            ("--owner-id staging", &[], "New staging staging example.com"),
            ("--owner-id staging --registry-zone aaa.example", &[], "registry is in example.com"),
            ("--owner-id staging --cloudflare-tunnel-name edge", &[], "already has a tunnel edge"),
            ("--owner-id legacy", &[], "docs/move-cloudflared.md"),
            ("--owner-id prod", &[], "pass --reuse"),
            ("--owner-id prdo --reuse", &[], "use one of prod"),
            ("--owner-id prod --reuse", &[], "connected to tunnel edge"),
            ("--owner-id prod --reuse --cloudflare-tunnel-name edge", &[], "connected to tunnel edge"),
            ("--owner-id prod --reuse --cloudflare-tunnel-name green", &[], "Beside prod green"),
            ("--image a", &["prod", "different", "staging"], "New staging staging"),
            ("--image a", &["prod", "Another cluster", "green"], "Beside prod green"),
            ("--image a", &["prod", "rebuild", "green"], "Beside prod green"),
        ];
        assert_outcomes(world, &cases).await;
    });
}

#[test]
fn a_rebuild_finds_the_tunnel_that_is_down() {
    let lost = "cluster main\ncrash\ncf disconnect tunnel edge";
    beside_serving_cluster(&format!("{STANDBY}\n{lost}"), async |world| {
        let cases: [(_, &[_], _); 4] = [
            ("--owner-id prod --reuse --cloudflare-tunnel-name third", &[], "Beside prod third"),
            ("--owner-id prod --reuse", &[], "Rebuild prod edge example.com"),
            ("--image a", &["prod", "rebuild"], "Rebuild prod edge"),
            ("--image a", &["prod", "Another cluster", "edge"], "already has a tunnel edge"),
        ];
        assert_outcomes(world, &cases).await;
        let (setup, _) = init(world, "--image a", &[SECRET, "prod", "Another cluster", "third"]).await;
        assert!(setup.unwrap().values().contains("\nclusterName: \"third\"\n"));
    });
    beside_serving_cluster(&format!("{STANDBY}\ncf disconnect tunnel green\n{lost}"), async |world| {
        let cases: [(_, &[_], _); 3] = [
            ("--owner-id prod --reuse", &[], "which may be edge or green"),
            ("--owner-id prod --reuse --cloudflare-tunnel-name green", &[], "Rebuild prod green"),
            ("--owner-id prod --reuse --image a", &["green"], "Rebuild prod green"),
        ];
        assert_outcomes(world, &cases).await;
    });
}

#[test]
fn only_an_unused_tunnel_is_offered_for_reuse() {
    in_world(Options::default(), async |world| {
        add_zone(world, ACCOUNT_ID, "example.com");
        let id = world
            .cloudflare
            .put_tunnel(ACCOUNT_ID, &json!({"name": "prod", "config_src": "cloudflare"}))
            .unwrap();
        let cases: [(_, &[_], _); 5] = [
            ("--owner-id prod", &[], "pass --reuse, or delete it in the dashboard"),
            ("--owner-id prod --reuse", &[], "New prod prod"),
            ("--owner-id prod --image a", &["Yes"], "New prod prod"),
            ("--owner-id prod --image a", &["No"], "choose another name"),
            ("--owner-id prdo --reuse", &[], "leave out --reuse"),
        ];
        assert_outcomes(world, &cases).await;
        for (flags, warns) in [("--owner-id prod --reuse", false), ("--owner-id staging", true)] {
            assert_eq!(init(world, flags, &[]).await.1.contains("If another cluster"), warns, "{flags}");
        }
        let unreadable =
            sandbox::fault::Target { path: Some("configurations".to_owned()), ..Default::default() };
        world.cloudflare.faults().arm(sandbox::fault::Fault::Forbidden, unreadable, 0, 1);
        assert_outcomes(world, &[("--owner-id prod --reuse", &[], "cannot read the rules of tunnel prod")])
            .await;
        world.cloudflare.configure_tunnel(&id, &json!({"ingress": [{"service": "http://nas"}]})).unwrap();
        assert_outcomes(
            world,
            &[("--owner-id prod --reuse", &[], "which is down. If nothing needs it, delete it")],
        )
        .await;
        world.cloudflare.connect_tunnel(&id, 4).unwrap();
        assert_outcomes(world, &[("--owner-id prod", &[], "has a tunnel prod; choose another name")]).await;
        world.cloudflare.remove_tunnel(&id);
        assert_outcomes(world, &[("--owner-id prod", &[], "New prod prod")]).await;
    });
}

#[test]
fn an_account_without_an_organization_has_no_zero_trust() {
    in_world(Options::default(), async |world| {
        add_zone(world, ACCOUNT_ID, "example.com");
        let (_, inner, config) = world.ways();
        let transport = Transport::new(tower::service_fn(move |request: http::Request<bytes::Bytes>| {
            let is_organization = request.uri().path().ends_with("/access/organizations");
            let response = tower::ServiceExt::oneshot(inner.clone(), request);
            async move {
                if !is_organization {
                    return response.await;
                }
                let body = json!({"success": false, "errors": [{"code": 12006, "message": "not found"}]});
                Ok(http::Response::builder().status(404).body(body.to_string().into()).unwrap())
            }
        }));
        let reader = Reader::new(transport, Secret::parse(SECRET.as_bytes()).unwrap(), &config);
        let probe = first_token::probe(&reader, ACCOUNT_ID, &world.cloudflare.zones()).await.unwrap();
        assert!(matches!(probe.login, first_token::Login::NoZeroTrust) && probe.missing.is_empty());
    });
}
