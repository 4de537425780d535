//! Tests that the host check reads all that decides a login, and resolves names as Cloudflare does.

use model::finding::Entry;

use super::expected::{Expected, OK, assert_verdict, fails, warns};
use super::stories::{object, resource};
use super::visitors::series;
use super::*;
use crate::commands::check::tests::checked;
use crate::commands::plan::tests::clusters::{perform, with_options};

const PROTECT: &str = "annotate ingress/web kflare.dev/access=web\nsettle\n";
const OPEN: [&str; 1] = ["kflare_host_open AccessApplication LoginChanged"];
const REFUSED: [&str; 1] = ["kflare_host_down AccessApplication AccessTokenRefused"];

fn login(domain: &str) -> String {
    let policy = "{name: Me, decision: allow, include: [{email: {email: me@example.com}}]}";
    resource("AccessApplication", "web", &format!("domain: '{domain}', policies: [{policy}]")) + "settle\n"
}

fn bypass(domain: &str) -> String {
    format!(
        "cf create access-policy Open decision=bypass\ncf create access-application {domain} {{\"policies\":[\"@access-policy/Open\"]}}"
    )
}

#[test]
fn a_renamed_team_takes_the_protected_hosts_down_until_the_advised_repair() {
    let renamed = login("web.example.com") + PROTECT + "cf switch team-name=renamed\n";
    let line = "the team's name is \"renamed\"; to restore it, set annotation kflare.dev/reconcile-at on the AccessApplication";
    assert_verdict(&renamed, fails(&REFUSED, line));
    assert_verdict(&(renamed + "advance 6m\nannotate accessapplication/web kflare.dev/reconcile-at=now"), OK);
}

#[test]
fn an_override_opens_a_host_or_takes_its_paths_down() {
    let public = |pattern: &str| {
        let overrides = json!([{"behavior": "public", "path_pattern": pattern}]);
        let edit =
            json!({"destinations": [{"type": "public", "uri": "web.example.com", "overrides": overrides}]});
        format!("cf set access-application web.example.com {edit}")
    };
    let own = login("web.example.com");
    assert_verdict(
        &(own.clone() + &public("/*")),
        fails(&OPEN, "an override of its destination makes \"/*\" public"),
    );
    assert_verdict(&(own.clone() + &public("/api/*")), fails(&OPEN, "at /api/, "));
    assert_verdict(&(own + PROTECT + &public("/*")), fails(&REFUSED, "so visitors get no token"));
}

#[test]
fn a_bypass_below_a_login_is_noticed_also_if_the_two_cannot_be_ranked() {
    let below = login("web.example.com/admin") + &bypass("web.example.com/admin/*");
    assert_verdict(&below, fails(&OPEN, "at /admin/, "));
    let unranked = login("web.example.com") + &bypass("*.example.com/admin");
    assert_verdict(&unranked, Expected { checked: "may take precedence", ..warns("may take precedence") });
}

#[test]
fn a_host_without_an_application_is_down_if_the_organization_requires_one() {
    let required = login("other.example.com") + "cf switch require-access=true\n";
    assert_verdict(&required, fails(&["kflare_host_down Ingress NoAccessPolicy"], "error 1050"));
    assert_verdict(&(required + "cf switch require-access-exempt=example.com"), OK);
}

#[test]
fn a_login_from_the_dashboard_counts_in_a_cluster_without_applications() {
    let down = fails(&["kflare_host_down Ingress NoAccessPolicy"], "it has no policy in Cloudflare");
    assert_verdict("cf create access-application web.example.com {\"policies\":[]}", down);
}

#[test]
fn a_require_that_nobody_can_meet_counts_as_no_policy() {
    let requiring = "require: [{geo: {countryCode: DE}}, {geo: {countryCode: FR}}]";
    let unmeetable = format!("{{name: Both, decision: allow, include: [{{everyone: {{}}}}], {requiring}}}");
    let application = |policies: &str| {
        resource("AccessApplication", "web", &format!("domain: web.example.com, policies: [{policies}]"))
            + "settle\n"
    };
    let down = fails(&["kflare_host_down Ingress NoAccessPolicy"], "require names different countries");
    assert_verdict(&application(&unmeetable), down);
    let others = "{name: Me, decision: allow, include: [{email: {email: me@example.com}}]}";
    let named = "applies to nobody";
    assert_verdict(
        &application(&format!("{unmeetable}, {others}")),
        Expected { checked: named, ..warns(named) },
    );
}

#[test]
fn a_token_without_access_gets_one_line_and_no_warning_in_such_a_cluster() {
    let without_permission =
        "cf token permissions \"DNS Edit,Zone Read,Cloudflare Tunnel Edit,Account Settings Read\"";
    for (steps, lines) in
        [("fault cf 403 1000 at /access/", 1), ("cf switch zero-trust=off", 0), (without_permission, 0)]
    {
        with_options("host-check=5m", steps, async |runner| {
            perform(runner, "advance 6m").await;
            let world = &runner.world;
            let (all, (failures, check)) =
                (report(&read(world, world.ways().0).await, None).unwrap(), checked(world).await);
            let text = all.host_check.health.message.clone();
            assert_eq!(
                (all.state(), all.hosts[0].entry, failures, series(world).len()),
                (State::Ok, Entry::Public, 0, 0),
                "{text}"
            );
            assert_eq!(
                [&text, &check].map(|text| text.matches("Access: Apps and Policies").count()),
                [lines; 2],
                "{text}{check}"
            );
            assert!(
                world.operator().unwrap().shared().measured().contains("kflare_host_check_unread 0"),
                "{steps}"
            );
        });
    }
}

#[test]
fn an_unproxied_alias_of_a_proxied_host_passes_the_login() {
    let record = |name: &str, rest: &str| {
        resource("DNSRecord", name, &format!("zoneRef: {{name: example-com}}, name: {name}, {rest}"))
    };
    let records = record("www", "type: CNAME, content: site.example.com")
        + &record("site", "type: A, content: 192.0.2.1, proxied: true");
    let steps = format!("apply ../load_balancer/zone.yaml\n{records}{}", login("www.example.com"));
    // The application sees only the host's own record, but no alert says that the host is open.
    assert_verdict(&steps, Expected { host: "www.example.com", ..warns("set proxied to true") });
}

#[test]
fn only_a_record_at_the_name_itself_hides_a_wildcard() {
    let ingress = |name: &str, host: &str, annotations: &str| {
        object(&format!(
            "apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {{name: {name}, annotations: {{{annotations}}}}}, spec: \
             {{ingressClassName: cloudflare-tunnel, rules: [{{host: '{host}'}}], defaultBackend: {{service: {{name: web, port: {{number: 80}}}}}}}}"
        ))
    };
    let routes = ingress("any", "*.example.com", "")
        + &ingress("shop", "shop.example.com", "kflare.dev/disable-dns-management: 'true'");
    let with_record = |name: &str| format!("{routes}settle\ncf create record {name} TXT content=token");
    assert_verdict(&with_record("_acme-challenge.shop"), Expected { host: "shop.example.com", ..OK });
    let down = fails(&["kflare_host_down Ingress RecordChanged"], "Cloudflare has no record for it");
    assert_verdict(&with_record("shop"), Expected { host: "shop.example.com", ..down });
}
