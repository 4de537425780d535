//! Tests that a plan says which hosts a person loses, gains and keeps.

use expect_test::expect;
use sandbox::fault::{Fault, Target};
use serde_json::json;

use super::audiences::view;
use super::visitors::Edit::{Apply, Delete};
use super::visitors::{HOST, ingress, plan_of, resource, serving};
use super::*;

/// Returns rules for these names at example.com, or for these domains.
fn rules(names: &str) -> String {
    let rule = |name: &str| match name.strip_prefix('@') {
        Some(domain) => format!("{{emailDomain: {{domain: {domain}}}}}"),
        None => format!("{{email: {{email: {name}@example.com}}}}"),
    };
    Vec::from_iter(names.split(' ').map(rule)).join(", ")
}

fn group(names: &str) -> String {
    resource("AccessGroup", "team", &format!("name: Team, include: [{}]", rules(names)))
}

const TEAM: &str = "{name: Team, decision: allow, include: [{group: {groupRef: {name: team}}}]}";

fn own(names: &str) -> String {
    format!("{{name: Own, decision: allow, include: [{}]}}", rules(names))
}

fn login(name: &str, policies: &str) -> String {
    resource("AccessApplication", name, &format!("domain: {name}.example.com, policies: [{policies}]"))
}

fn route(name: &str) -> String {
    let route = ingress("cloudflare-tunnel", "web", &format!("kflare.dev/access: {name}"));
    route.replace(HOST, &format!("{name}.example.com")).replace("name: shop", &format!("name: {name}"))
}

fn host(name: &str, policies: &str) -> String {
    login(name, policies) + &route(name)
}

pub(super) fn add_to_dashboard(world: &World, domain: &str, rule: &Value) {
    let account = world.cloudflare.zones()[0]["account"]["id"].as_str().unwrap().to_owned();
    let policies = json!([{ "name": "Sales", "decision": "allow", "include": [rule] }]);
    let application =
        json!({ "name": domain, "domain": domain, "type": "self_hosted", "policies": policies });
    world.cloudflare.put_object("access-application", &account, &application).unwrap();
}

#[test]
fn a_removed_person_keeps_the_logins_that_the_plan_does_not_touch() {
    let grafana = host("grafana", TEAM).replace("domain:", "sessionDuration: 720h, domain:");
    let manifests = group("ann bob dave") + &host("wiki", TEAM) + &grafana + &host("crm", &own("bob"));
    serving(&manifests, false, async |world| {
        add_to_dashboard(world, "billing.example.com", &json!({ "email": { "email": "Bob@example.com" } }));
        let findings = plan_of(world, &Apply(group("ann carol"))).await;
        expect![[r#"
            - bob@example.com loses grafana.example.com and wiki.example.com, and keeps billing.example.com and crm.example.com
            - dave@example.com loses grafana.example.com and wiki.example.com, and keeps no host
                an open session can last up to 720h, unless you revoke it in the dashboard
            + carol@example.com gains grafana.example.com and wiki.example.com
              AccessGroup default/team changes, and protects grafana.example.com, wiki.example.com
            Plan: 2 users lose access, 1 user gains access, 1 resource to change. 1 write to Cloudflare. (2)
        "#]].assert_eq(&view(&findings));
        let visitors = &json::render(&findings)["visitors"];
        expect![[r#"{"address":"bob@example.com","change":"removed","gains":[],"keeps":["billing.example.com","crm.example.com"],"loses":["grafana.example.com","wiki.example.com"],"mayGain":[],"mayKeep":[]}"#]].assert_eq(&visitors["people"][0].to_string());
        assert_eq!(visitors["sessionSeconds"], 720 * 3600);
        assert!(markdown::render(&findings, false).contains("\n- bob@example.com loses grafana"));

        add_to_dashboard(world, "hr.example.org", &json!({ "geo": { "country_code": "DE" } }));
        expect![[r#"
            - dave@example.com loses grafana.example.com and wiki.example.com, and may keep hr.example.org
                an open session can last up to 720h, unless you revoke it in the dashboard
              AccessGroup default/team changes, and protects grafana.example.com, wiki.example.com
            Plan: 1 user loses access, 1 resource to change. 1 write to Cloudflare. (2)
        "#]]
        .assert_eq(&view(&plan_of(world, &Apply(group("ann bob"))).await));
    });
}

#[test]
fn a_removal_that_changes_nothing_says_so_and_a_move_to_a_policy_does_not() {
    let manifests = group("ann bob") + &host("wiki", &format!("{TEAM}, {}", own("bob @example.org")));
    serving(&manifests, false, async |world| {
        let reusable = format!("name: Guests, decision: allow, include: [{}]", rules("bob @example.org"));
        let moved = resource("AccessPolicy", "guests", &reusable)
            + &login("wiki", &format!("{TEAM}, {{policyRef: {{name: guests}}}}"));
        let deny = own("ann").replace("allow", "deny").replace("Own", "Blocked");
        let mut said = String::new();
        for manifests in [
            group("ann"),
            moved,
            login("wiki", &format!("{TEAM}, {}", own("bob ann"))),
            login("wiki", &format!("{deny}, {TEAM}, {}", own("bob @example.org"))),
            login("wiki", &own("bob @example.org")),
        ] {
            said += &view(&plan_of(world, &Apply(manifests)).await);
        }
        expect![[r#"
            - bob@example.com is removed from a rule, but keeps wiki.example.com
              AccessGroup default/team changes, and protects wiki.example.com
            Plan: 1 resource to change. 1 write to Cloudflare. (2)
            Plan: 1 resource to create, 1 resource to change. 2 writes to Cloudflare. (2)
            - @example.org loses wiki.example.com, and keeps no host
                an open session can last up to 24h, unless you revoke it in the dashboard
            + ann@example.com is added, but gains no host, and keeps wiki.example.com
            Plan: 1 mail domain loses access, 1 resource to change. 1 write to Cloudflare. (2)
            - ann@example.com loses wiki.example.com, and keeps no host
                an open session can last up to 24h, unless you revoke it in the dashboard
            Plan: 1 user loses access, 1 resource to change. 1 write to Cloudflare. (2)
            - ann@example.com loses wiki.example.com, and keeps no host
                an open session can last up to 24h, unless you revoke it in the dashboard
            Plan: 1 user loses access, 1 resource to change. 1 write to Cloudflare. (2)
        "#]]
        .assert_eq(&said);
    });
}

#[test]
fn a_host_that_comes_or_goes_lists_only_the_people_whom_it_names() {
    let wiki = host("wiki", &format!("{TEAM}, {}", own("guest")));
    serving(&(group("ann bob") + &wiki + &host("docs", TEAM)), false, async |world| {
        let admin = login("admin", &own("ann")).replace("admin.example.com", "wiki.example.com/admin");
        let mut said = String::new();
        for edit in [Apply(host("crm", &format!("{TEAM}, {}", own("carol")))), Delete(wiki), Apply(admin)] {
            said += &view(&plan_of(world, &edit).await);
        }
        expect![[r#"
            + crm.example.com is new, behind a login
                Admits   ann@example.com, bob@example.com, carol@example.com
                Goes to  Service default/web:80, through the tunnel edge
                DNS      a new CNAME in example.com
            Plan: 1 new host, 1 resource to create. 3 writes to Cloudflare. (2)
            - wiki.example.com is withdrawn
                Why      no manifest asks for it
                Went to  Service default/web:80, through the tunnel edge
                DNS      its CNAME record in example.com is deleted
            - guest@example.com loses wiki.example.com, and keeps no host
            Plan: 1 host is withdrawn, 1 user loses access, 1 resource to delete. 3 writes to Cloudflare. (2)
            ! wiki.example.com/admin goes down
                Why      Access (AccessApplication default/admin): cloudflared answers 403, because this application does not issue the token that the route requires; give the path its own route, or correct annotation kflare.dev/access or the address of the route's application
            - bob@example.com loses wiki.example.com/admin, and keeps docs.example.com and wiki.example.com
            - guest@example.com loses wiki.example.com/admin, and keeps wiki.example.com
                an open session can last up to 24h, unless you revoke it in the dashboard
            Plan: 1 path goes down, 2 users lose access, 1 resource to create. 1 write to Cloudflare. (2)
        "#]].assert_eq(&said);
    });
}

#[test]
fn a_group_from_the_dashboard_is_read_or_else_may_admit() {
    serving(&host("wiki", &own("ann bob")), false, async |world| {
        let account = world.cloudflare.zones()[0]["account"]["id"].as_str().unwrap().to_owned();
        let sales = json!({ "name": "Sales", "include": [{ "email": { "email": "bob@example.com" } }] });
        let id = world.cloudflare.put_object("access-group", &account, &sales).unwrap();
        add_to_dashboard(world, "crm.example.com", &json!({ "group": { "id": id } }));
        let edit = Apply(login("wiki", &own("ann")));
        let mut said = view(&plan_of(world, &edit).await);
        let groups = Target { path: Some("access/groups".to_owned()), ..Target::default() };
        world.cloudflare.faults().arm(Fault::Forbidden, groups, 0, u32::MAX);
        let findings = plan_of(world, &edit).await;
        // No manifest needs that permission, so it fails no gate.
        assert_eq!(findings.visitors.unread, [""; 0]);
        said += &view(&findings);
        expect![[r#"
            - bob@example.com loses wiki.example.com, and keeps crm.example.com
                an open session can last up to 24h, unless you revoke it in the dashboard
            Plan: 1 user loses access, 1 resource to change. 1 write to Cloudflare. (2)
            - bob@example.com loses wiki.example.com, may keep crm.example.com, and may keep what could not be read
                an open session can last up to 24h, unless you revoke it in the dashboard
            Plan: 1 user loses access, 1 resource to change. 1 write to Cloudflare. (2)
        "#]].assert_eq(&said);
    });
}

#[test]
fn many_people_and_hosts_are_cut_short() {
    let names = Vec::from_iter((0..100).map(|number| format!("user{number:02}"))).join(" ");
    let hosts: String = (0..8).map(|number| login(&format!("h{number}"), TEAM)).collect();
    serving(&(group(&names) + &hosts + &login("crm", &own("user99"))), false, async |world| {
        let findings = plan_of(world, &Apply(group("user00"))).await;
        let said = view(&findings);
        let lines = Vec::from_iter(said.lines().filter(|line| line.starts_with('-')));
        expect![[r#"
            - user99@example.com loses h0.example.com, h1.example.com, h2.example.com, h3.example.com, h4.example.com and 3 more, and keeps crm.example.com
            - user01@example.com loses h0.example.com, h1.example.com, h2.example.com, h3.example.com, h4.example.com and 3 more, and keeps no host
            - and 74 more who are removed (--verbose lists them)"#]].assert_eq(&[lines[0], lines[1], lines[25]].join("\n"));
        assert_eq!(json::render(&findings)["visitors"]["people"][98]["loses"][7], "h7.example.com");
    });
}
