//! Tests `kflare status --user`, and the line that says who is admitted.

use cf_api::token::Secret;
use operator::preview::GivenToken;
use routing::types::DefaultTunnelAccess;
use serde_json::Value;

use super::stories::resource;
use super::*;
use crate::commands::plan::tests::clusters::{perform, with_options};
use crate::commands::status::user::{self, Dashboard, UserReport};

const BOB: &str = "bob@example.com";
const NAMES_BOB: &str = "include: [{email: {email: Bob@example.com}}]";

/// Bob is in a nested group, in an application's own policy, and in a group from the dashboard.
fn team() -> String {
    let host = |name: &str| {
        resource(
            "DNSRecord",
            name,
            &format!("zoneRef: {{name: site}}, name: {name}, type: A, content: 192.0.2.1, proxied: true"),
        )
    };
    let login = |name: &str, domain: &str, policy: &str| {
        resource("AccessApplication", name, &format!("domain: {domain}, policies: [{{{policy}}}]"))
    };
    let in_germany =
        format!("name: Guests, decision: allow, {NAMES_BOB}, require: [{{geo: {{countryCode: DE}}}}]");
    [
        resource("Zone", "site, annotations: {kflare.dev/adoption-policy: adopt}", "name: example.com"),
        resource("AccessGroup", "staff", &format!("name: Staff, {NAMES_BOB}")),
        resource("AccessGroup", "all", "name: All, include: [{group: {groupRef: {name: staff}}}]"),
        resource(
            "AccessPolicy",
            "team",
            "name: Team, decision: allow, include: [{group: {groupRef: {name: all}}}]",
        ),
        login("wiki", "wiki.example.com", "policyRef: {name: team}"),
        login(
            "admin",
            "wiki.example.com/admin",
            "name: Admins, decision: allow, include: [{email: {email: root@example.com}}]",
        ),
        login("crm", "crm.example.com", &in_germany),
        login(
            "hr",
            "hr.example.com",
            "name: HR, decision: allow, include: [{emailDomain: {domain: example.org}}]",
        ),
        ["wiki", "crm", "hr"].map(host).concat(),
        r#"settle
        cf create zone example.net status=active
        cf create record old.example.net A content=192.0.2.1 proxied=true
        cf create access-group Old {"include":[{"email":{"email":"bob@example.com"}}]}
        cf create access-policy Legacy {"decision":"allow","include":[{"group":{"id":"@access-group/Old"}}]}
        cf create access-application old.example.net {"name":"Old","policies":["@access-policy/Legacy"]}
        cf create access-application gone.example.net {"name":"Gone","policies":[]}
        cf create access-application *.example.net {"name":"Others","policies":[]}
        cf create access-application api.team.workers.dev {"name":"API","policies":["@access-policy/Legacy"]}
        "#
        .to_owned(),
    ]
    .concat()
}

async fn asked(world: &World, client: kube::Client, token: Option<&str>, user: &str) -> UserReport {
    let token =
        token.map(|token| GivenToken { token: Secret::parse(token.as_bytes()).unwrap(), account: None });
    let dashboard = Dashboard { clients: (client.clone(), world.ways().1), token };
    let mut snapshot = read(world, client).await;
    // The scenario's operator has the default tunnel's token in a flag, which a command does not get.
    let default_tunnel = snapshot.installation.config.routing.as_mut().unwrap().flags.as_mut().unwrap();
    default_tunnel.access = DefaultTunnelAccess::Unsaid;
    user::report(&snapshot, Some(dashboard), user.to_owned(), None).await.unwrap()
}

fn without_secrets(world: &World) -> kube::Client {
    denying(world, |path| path.contains("secrets"))
}

fn answers(report: &UserReport) -> Value {
    let json = serde_json::to_value(report).unwrap();
    let hosts = json["hosts"].as_array().unwrap().iter();
    hosts.map(|host| (host["name"].as_str().unwrap(), host["answer"].clone())).collect()
}

#[test]
fn a_login_without_a_host_is_listed_too() {
    let saas = r#"cf create access-application {"name":"Payroll","type":"saas","policies":["@access-policy/Legacy"]}"#;
    with_options("", &format!("{}{saas}\n", team()), async |runner| {
        let world = &runner.world;
        for (user, is_listed) in [(BOB, true), ("eve@example.com", false)] {
            let report = asked(world, without_secrets(world), Some(harness::world::TOKEN), user).await;
            let text = report.render(Page::plain(140));
            assert_eq!(text.contains(r#"application "Payroll" in the dashboard"#), is_listed, "{text}");
        }
    });
}

#[test]
fn a_person_is_found_in_the_cluster_and_in_the_dashboard() {
    with_options("", &team(), async |runner| {
        let world = &runner.world;
        let report = asked(world, without_secrets(world), Some(harness::world::TOKEN), BOB).await;
        expect![[r#"
            Logins that admit bob@example.com
            yes    api.team.workers.dev    application "API" in the dashboard: the group "Old" in its policy "Legacy"
            maybe  crm.example.com         AccessApplication default/crm: its policy "Guests"
                                           depends on the country or network
            yes    old.example.net         application "Old" in the dashboard: the group "Old" in its policy "Legacy"
            yes    wiki.example.com/       AccessApplication default/wiki: AccessGroup default/staff in AccessPolicy default/team
            no     wiki.example.com/admin  no policy admits the address

            ok     Dashboard: read with CLOUDFLARE_API_TOKEN
            bob@example.com can enter 3 of 7 hosts behind a login, and may enter 1 more. Public at some or all paths: 1 host.
        "#]].assert_eq(&report.render(Page::plain(140)));
        assert_eq!(report.exit_code(), 0);
        let json = serde_json::to_value(&report).unwrap();
        expect![[r#"{"answer":"depends","name":"crm.example.com","paths":[{"answer":"depends","dependsOn":["the country or network"],"path":"/","through":[{"application":"AccessApplication default/crm","group":null,"policy":"its policy \"Guests\"","rule":"bob@example.com"}]}]}"#]].assert_eq(&json["hosts"][1].to_string());
        assert_eq!(
            (&json["denied"], &json["public"]),
            (&json!(["*.example.net", "gone.example.net", "hr.example.com"]), &json!(["web.example.com"]))
        );

        assert_eq!(answers(&asked(world, world.ways().0, None, BOB).await), answers(&report));
        let stranger = asked(world, world.ways().0, None, "eve@example.net").await;
        assert!(!answers(&stranger).to_string().contains("example"), "{stranger:?}");
    });
}

#[test]
fn without_a_working_token_it_says_what_it_cannot_see() {
    with_options("", &team(), async |runner| {
        let world = &runner.world;
        let of_cluster = json!({"crm.example.com": "depends", "wiki.example.com": "yes"});
        for (token, exit_code, line) in
            [(None, 0, "cannot see the logins"), (Some("wrong"), 1, "not fully read")]
        {
            let report = asked(world, without_secrets(world), token, BOB).await;
            let text = report.render(Page::plain(usize::MAX));
            assert!(text.contains(line) && text.contains("AccessGroup default/staff"), "{text}");
            assert_eq!((answers(&report), report.exit_code()), (of_cluster.clone(), exit_code), "{text}");
        }
    });
}

#[test]
fn a_removal_that_has_not_reached_cloudflare_is_not_called_no() {
    let others =
        resource("AccessGroup", "staff", "name: Staff, include: [{email: {email: alice@example.com}}]");
    with_options("", &team(), async |runner| {
        perform(runner, &format!("annotate accessgroup/staff kflare.dev/paused=true\n{others}settle")).await;
        let world = &runner.world;
        assert_eq!(
            answers(&asked(world, without_secrets(world), None, BOB).await)["wiki.example.com"],
            "depends"
        );
        assert_eq!(answers(&asked(world, world.ways().0, None, BOB).await)["wiki.example.com"], "yes");
        let no_groups = denying(world, |path| path.contains("secrets") || path.ends_with("accessgroups"));
        let report = asked(world, no_groups, None, BOB).await;
        assert_eq!((&answers(&report)["wiki.example.com"], report.exit_code()), (&json!("depends"), 1));

        perform(runner, "annotate accessgroup/staff kflare.dev/paused=false\nsettle").await;
        let world = &runner.world;
        assert_eq!(
            answers(&asked(world, without_secrets(world), None, BOB).await).get("wiki.example.com"),
            None
        );
    });
}

#[test]
fn a_host_says_who_is_admitted_and_the_metrics_do_not() {
    let markup = "name: Odd, decision: allow, include: [{email: {email: '</script>@example.com'}}]";
    let odd = resource(
        "AccessApplication",
        "odd",
        &format!("domain: hr.example.com/odd, policies: [{{{markup}}}]"),
    );
    with_options("host-check=5m", &(team() + &odd + "advance 6m"), async |runner| {
        let snapshot = read(&runner.world, without_secrets(&runner.world)).await;
        for (url, line) in [
            ("wiki.example.com", "Admits     bob@example.com\n"),
            ("crm.example.com", "Admits     with conditions bob@example.com\n"),
            ("hr.example.com", "Admits     @example.org\n"),
        ] {
            let text = traced(&snapshot, url).unwrap();
            assert!(text.contains(line), "{text}");
        }
        assert!(!traced(&snapshot, "web.example.com").unwrap().contains("Admits"));
        let page = html::render(&report(&snapshot, None).unwrap()).unwrap();
        assert!(page.contains(r#""admits":"\u003c/script>@example.com""#) && !page.contains("</script>@"));
        assert!(!runner.world.operator().unwrap().shared().measured().contains("@example"));
    });
}

#[test]
fn a_malformed_address_is_an_error() {
    assert_eq!(arguments::address(" Bob+x@Example.com ").unwrap(), "bob+x@example.com");
    for text in [
        "",
        "bob",
        "@example.com",
        "bob@",
        "bob@example",
        "bob@example..com",
        "bob@example.com,",
        "a@b.com,c@d.com",
        "Bob <bob@example.com>",
        "mailto:bob@example.com",
    ] {
        assert!(arguments::address(text).unwrap_err().to_string().contains("one email address"), "{text}");
    }
}
