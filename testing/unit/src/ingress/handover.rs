//! Tests which old tunnel rules and DNS records are kept while an Ingress host is renamed or moved to another tunnel.

use std::collections::BTreeSet;
use std::sync::Arc;

use expect_test::{Expect, expect};
use routing::dns::desired::{TunnelName, desired_hosts};
use routing::tunnel::handover::{Handover, RetainedRules, RoutedRules, Tunnels, routed_rules};
use routing::tunnel::rules::assemble;
use routing::types::Exposed;

use super::harness::World;

const BEFORE: &str = "{name: apps/web, rules: [{host: a.example.com, paths: [Prefix /api web-a:80]}]}";

fn exposed(ingresses: &str) -> Vec<Arc<Exposed>> {
    World::read(&format!("ingresses: [{ingresses}]")).exposed()
}

fn routes_of(exposed: &[Arc<Exposed>]) -> RoutedRules {
    routed_rules(&assemble(exposed, &[], &RetainedRules::new(), "cluster.local").rules)
}

/// Checks the edit from [`BEFORE`] on tunnel `old` to `ingresses` on tunnel `through`. Nothing may be kept once the
/// handover is complete.
fn check(ingresses: &str, through: &str, expected: &Expect) {
    let (after, tunnel) =
        (exposed(ingresses), TunnelName { id: through.to_owned(), name: through.to_owned() });
    let desired_hosts = desired_hosts(
        &after.iter().map(|one| (&**one, &tunnel)).collect::<Vec<_>>(),
        &BTreeSet::new(),
        &[].into(),
    );
    let all: Vec<_> = after.iter().map(|one| (&**one, Some(&tunnel))).collect();
    let handover = |has_arrived| Handover::new(&all, &desired_hosts, BTreeSet::new(), |_, _| has_arrived);
    let (old, mut new) = (routes_of(&exposed(BEFORE)), routes_of(&after));
    if through == "old" {
        new.extend(old.clone());
    }
    let before = Tunnels::from([("old", Some(&old)), ("new", None)]);
    let mut written = before.clone();
    written.insert(through, Some(&new));

    let waiting = handover(false);
    let staying = waiting.staying("old", &old);
    let required_rules = waiting.required_rules("old", &staying, &before);
    let mut lines = Vec::new();
    for (url @ (host, path), stay) in &staying {
        let room =
            if required_rules.contains_key(url) { "also in a full tunnel" } else { "if there is room" };
        let narrowed: String = stay.narrowed.iter().flatten().map(|path| format!(" as {path}")).collect();
        let path = path.as_deref().unwrap();
        lines.push(format!("{host} {path} stays{narrowed} for {}, {room}\n", stay.until.host));
    }
    for (when, tunnels) in [("before", &before), ("after", &written)] {
        let frozen = waiting.frozen(tunnels, &desired_hosts);
        lines.extend(frozen.iter().map(|host| format!("{when} the new rules, the records of {host} wait\n")));
    }
    expected.assert_eq(&lines.concat());

    let arrived = handover(true);
    assert_eq!(arrived.staying("old", &old), RetainedRules::new());
    assert_eq!(arrived.frozen(&written, &desired_hosts), BTreeSet::new());
}

#[test]
fn a_host_that_moves_keeps_its_rule_also_with_a_wider_path_or_another_service() {
    let stays = expect![[r"
        a.example.com ^/api(/|$) stays for a.example.com, also in a full tunnel
        before the new rules, the records of a.example.com wait
    "]];
    let expression = BEFORE.replace("Prefix", "ImplementationSpecific");
    let mixed =
        BEFORE.replace("/api web-a:80", "/api/v1 web-a:80, ImplementationSpecific /api/v2.* web-a:80");
    for after in
        [BEFORE, &expression, &mixed, &BEFORE.replace("/api", "/"), &BEFORE.replace("web-a", "web-b")]
    {
        check(after, "new", &stays);
    }
}

#[test]
fn an_old_name_keeps_rule_and_records_until_the_new_one_answers() {
    let stays = expect![[r"
        a.example.com ^/api(/|$) stays for b.example.com, if there is room
        before the new rules, the records of a.example.com wait
        after the new rules, the records of a.example.com wait
    "]];
    for through in ["old", "new"] {
        check(&BEFORE.replace("a.example", "b.example"), through, &stays);
    }
}

#[test]
fn of_a_path_that_is_narrowed_while_its_host_moves_only_what_is_wanted_stays() {
    let narrower = BEFORE.replace("Prefix /api web-a:80", "Prefix /api/v1 web-a:80, Exact /api/v2 web-a:80");
    let stays = expect![[r"
        a.example.com ^/api(/|$) stays as ^/api/v1(/|$) as ^/api/v2$ for a.example.com, also in a full tunnel
        before the new rules, the records of a.example.com wait
    "]];
    check(&narrower, "new", &stays);
}

#[test]
fn an_old_name_stays_when_the_same_edit_changes_its_path() {
    let renamed = BEFORE.replace("a.example", "b.example");
    let whole = expect![[r"
        a.example.com ^/api(/|$) stays for b.example.com, if there is room
        before the new rules, the records of a.example.com wait
        after the new rules, the records of a.example.com wait
    "]];
    check(&renamed.replace("/api", "/"), "old", &whole);
    check(&renamed.replace("/api", "/other"), "old", &whole);
    let narrowed = expect![[r"
        a.example.com ^/api(/|$) stays as ^/api/v1(/|$) for b.example.com, if there is room
        before the new rules, the records of a.example.com wait
        after the new rules, the records of a.example.com wait
    "]];
    check(&renamed.replace("/api", "/api/v1"), "old", &narrowed);
}

#[test]
fn what_is_withdrawn_while_its_host_moves_does_not_stay_open() {
    for (from, to) in [("/api", "/other"), ("rules:", "deleting: true, rules:")] {
        check(&BEFORE.replace(from, to), "new", &expect![""]);
    }
}

#[test]
fn another_ingress_keeps_nothing_open_by_naming_its_url_or_its_service() {
    let other = BEFORE.replace("apps/web", "apps/other");
    check(&other.replace("web-a", "web-b"), "new", &expect![""]);
    check(&other.replace("a.example", "b.example"), "old", &expect![""]);
}

#[test]
fn an_edit_that_changes_neither_host_nor_tunnel_waits_for_nothing() {
    for (from, to) in [("/api", "/"), ("/api", "/api/v1"), ("web-a", "web-b")] {
        check(&BEFORE.replace(from, to), "old", &expect![""]);
    }
}
