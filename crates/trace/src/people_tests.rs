//! Tests the answer for an address, on logins as Cloudflare returns them.

use std::sync::Arc;
use std::time::Duration;

use kinds::Key;
use serde_json::{Value, json};

use crate::access_rules::{LoginMethod, Reference, Rules};
use crate::gate::Answer::{self, Depends, No, Yes};
use crate::gate::{Gate, Guard};
use crate::people::People;
use crate::policies::{Directory, Group, Known, Listed, Policies, Policy};
use crate::verdict::Deciding;

const BOB: &str = "bob@example.com";

fn email(address: &str) -> Value {
    json!({ "email": { "email": address } })
}

fn domain(name: &str) -> Value {
    json!({ "email_domain": { "domain": name } })
}

fn group(id: &str) -> Value {
    json!({ "group": { "id": id } })
}

fn everyone() -> Value {
    json!({ "everyone": {} })
}

fn country() -> Value {
    json!({ "geo": { "country_code": "DE" } })
}

fn policy(decision: &str, rule: Value) -> Value {
    json!({ "decision": decision, "include": [rule] })
}

fn with(mut policy: Value, field: &str, value: Value) -> Value {
    policy[field] = value;
    policy
}

fn directory() -> Directory {
    let many = (0..1000).map(|number| email(&format!("user{number}@example.net")));
    let groups = [
        ("staff", json!({ "include": [email("alice@example.com"), email("Bob@Example.com ")] })),
        ("all", json!({ "include": [group("staff"), group("many")] })),
        ("others", json!({ "include": [group("all")], "exclude": [email(BOB)] })),
        ("many", json!({ "include": Vec::from_iter(many) })),
        ("ring", json!({ "include": [group("ring")] })),
        ("edited", json!({ "include": [email("alice@example.com")] })),
    ];
    let known = groups.map(|(id, rules)| {
        let value = Arc::new(Group { title: id.to_owned(), rules: Rules::read(&rules, "") });
        (Reference::Id(id.to_owned()), Known { value, is_in_sync: id != "edited" })
    });
    let providers = [(Reference::Id("okta".to_owned()), LoginMethod::Closed)];
    Directory { groups: known.into(), providers: providers.into(), ..Directory::default() }
}

/// A null stands for a policy that was not read.
fn gate(policies: &[Value]) -> Gate {
    let listed = policies.iter().enumerate().map(|(position, policy)| match policy {
        Value::Null => Listed::Reusable(Reference::Id("gone".to_owned())),
        policy => Listed::Own(Policy::read(format!("policy {position}"), policy, "")),
    });
    Gate {
        application: Key::new("", "app"),
        guard: Guard::Policies,
        policies: Arc::new(Policies { listed: listed.collect(), ..Policies::default() }),
        directory: Arc::new(directory()),
    }
}

fn behind(gates: Vec<Gate>, is_proxied: Option<bool>) -> People {
    let deciding = |gate| Deciding { gate: Arc::new(gate), declared: None, cluster: Arc::default() };
    People::behind(gates.into_iter().map(deciding), is_proxied)
}

fn login(policies: &[Value]) -> People {
    behind(vec![gate(policies)], Some(true))
}

#[track_caller]
fn assert_answer(people: &People, expected: Answer) {
    let verdict = people.admits(" BOB@example.com");
    assert_eq!((verdict.answer, people.answer(BOB)), (expected, expected), "{verdict:?}");
    assert_eq!(verdict.depends_on.is_empty(), expected != Depends, "{verdict:?}");
    assert!(expected != No || verdict.through.is_empty(), "{verdict:?}");
}

#[test]
fn policies_without_a_login_come_first_and_then_the_first_that_matches_decides() {
    let (allow, deny) = (|| policy("allow", email(BOB)), || policy("deny", email(BOB)));
    assert_answer(&login(&[]), No);
    assert_answer(&login(&[allow(), deny()]), Yes);
    assert_answer(&login(&[deny(), allow()]), No);
    assert_answer(&login(&[deny(), policy("bypass", everyone())]), Yes);
    assert_answer(&login(&[deny(), policy("non_identity", country())]), Depends);
    assert_answer(&login(&[policy("deny", country()), allow()]), Depends);
    assert_answer(&login(&[policy("deny", country()), deny(), allow()]), No);
    assert_answer(&login(&[policy("allow", country()), deny(), allow()]), Depends);
    assert_answer(&login(&[policy("allow", country()), allow()]), Yes);
    // Nobody has an address before the login.
    assert_answer(&login(&[policy("bypass", email(BOB))]), No);
    assert_answer(&login(&[policy("non_identity", json!({ "any_valid_service_token": {} }))]), No);
    assert_answer(&login(&[with(allow(), "approval_required", json!(true)), allow()]), Depends);
}

#[test]
fn one_included_all_required_and_no_excluded_rule_must_match() {
    let allow = |rule| policy("allow", rule);
    for (policy, expected) in [
        (allow(domain("@Example.COM")), Yes),
        (allow(domain("ample.com")), No),
        (allow(domain("com")), No),
        (allow(domain("gmail.com")), No),
        (allow(email("bob@example.co")), No),
        (allow(group("all")), Yes),
        (allow(group("others")), No),
        (allow(group("ring")), No),
        (with(allow(everyone()), "require", json!([group("staff"), domain("example.com")])), Yes),
        (with(allow(everyone()), "require", json!([email("alice@example.com")])), No),
        (with(allow(everyone()), "require", json!([email(BOB), email("carol@example.com")])), No),
        (with(allow(email(BOB)), "require", json!([country()])), Depends),
        (with(allow(email(BOB)), "exclude", json!([country()])), Depends),
        (
            with(
                allow(everyone()),
                "exclude",
                json!([email("a@example.com"), email(BOB), email("z@example.com")]),
            ),
            No,
        ),
        (with(allow(everyone()), "exclude", json!([group("others")])), Yes),
        (with(allow(country()), "exclude", json!([group("staff")])), No),
    ] {
        assert_answer(&login(&[policy]), expected);
    }
}

/// A type of rule that is added to the kinds must be classified, or it would be called unknown.
#[test]
fn every_type_of_rule_that_may_match_a_person_gives_depends() {
    let table = include_str!("../../../kinds/shared/access_rules.toml");
    let types = Vec::from_iter(table.split("[[spec.item.fields]]\nname = \"").skip(1));
    assert!(types.len() > 20);
    for entry in types {
        let name = entry.split('"').next().unwrap();
        let words =
            name.chars().map(|c| if c.is_uppercase() { format!("_{}", c.to_lowercase()) } else { c.into() });
        let wire = entry.split_once("\nwire = \"/").filter(|(before, _)| !before.contains("[["));
        let wire =
            wire.map_or_else(|| words.collect(), |(_, rest)| rest.split('"').next().unwrap().to_owned());
        let expected = match name {
            "everyone" => Yes,
            "email" | "emailDomain" | "serviceToken" | "anyValidServiceToken" | "linkedAppToken" => No,
            _ => Depends,
        };
        for field in [name, &wire] {
            let people = login(&[policy("allow", json!({ field: {} }))]);
            assert_answer(&people, expected);
            assert!(!people.admits(BOB).depends_on.concat().contains("does not know"), "{field}");
        }
    }
    assert_answer(&login(&[policy("allow", json!({ "newer": {} }))]), Depends);
}

#[test]
fn what_was_not_read_is_never_no() {
    let (allow, deny) = (|| policy("allow", email(BOB)), || policy("deny", email(BOB)));
    assert_answer(&login(&[deny(), Value::Null]), Depends);
    assert_answer(&login(&[Value::Null, allow()]), Depends);
    assert_answer(&login(&[allow(), Value::Null]), Yes);
    assert_answer(&login(&[policy("allow", group("gone"))]), Depends);
    assert_answer(&login(&[policy("allow", group("edited"))]), Depends);
    assert_answer(&login(&[with(allow(), "exclude", json!([group("gone")]))]), Depends);
    assert_answer(&behind(vec![Gate { guard: Guard::NotInSync, ..gate(&[deny()]) }], Some(true)), Depends);
    assert_answer(&People::unread("a login"), Depends);
    assert_answer(&behind(vec![gate(&[deny()])], None), Depends);
    assert_answer(&behind(vec![gate(&[deny()])], Some(false)), Yes);
    assert_answer(&behind(vec![gate(&[deny()]), gate(&[allow()])], Some(true)), Depends);
    assert_answer(&behind(vec![gate(&[deny()]), gate(&[])], Some(true)), No);
}

#[test]
fn everyone_at_a_closed_provider_is_not_everybody() {
    let at_okta = |rule| {
        let mut gate = gate(&[policy("allow", rule)]);
        Arc::make_mut(&mut gate.policies).providers.push(Reference::Id("okta".to_owned()));
        behind(vec![gate], Some(true))
    };
    assert_answer(&at_okta(everyone()), Depends);
    assert_answer(&at_okta(email(BOB)), Yes);
}

#[test]
fn a_verdict_names_every_way_in_and_what_it_depends_on() {
    let ways = |people: &People| {
        Vec::from_iter(people.admits(BOB).through.iter().map(|grant| format!("{grant}: {}", grant.rule)))
    };
    let required = with(policy("allow", everyone()), "require", json!([group("all")]));
    let people = login(&[required, policy("allow", domain("example.com")), policy("allow", country())]);
    assert_eq!(ways(&people), ["staff in policy 0: bob@example.com", "policy 1: @example.com"]);

    let okta = with(policy("allow", email(BOB)), "require", json!([{ "okta": { "name": "ops" } }]));
    let people =
        login(&[policy("deny", country()), okta, policy("deny", json!({ "ip": { "ip": "192.0.2.1" } }))]);
    assert_eq!(ways(&people), ["policy 1: bob@example.com"]);
    assert_eq!(people.admits(BOB).depends_on, ["the country or network", "the Okta group \"ops\""]);
}

#[test]
fn a_summary_is_cut_short_and_names_those_who_stay_out() {
    let summary = |policies: &[Value]| login(policies).summary();
    let many = summary(&[policy("allow", group("others"))]).unwrap();
    assert!(
        many.starts_with("alice@example.com, user0@example.net, ") && many.ends_with(" and 993 more"),
        "{many}"
    );
    let okta = policy("allow", json!({ "okta": { "name": "ops" } }));
    assert_eq!(
        summary(&[policy("deny", email(BOB)), policy("allow", domain("example.com")), okta]).unwrap(),
        "@example.com; others depend on the Okta group \"ops\"; but not bob@example.com"
    );
    assert_eq!(summary(&[policy("deny", email(BOB))]).unwrap(), "no person");
    assert_eq!(summary(&[policy("bypass", everyone())]), None);
}

#[test]
fn the_longest_session_is_that_of_a_policy_or_else_of_the_application() {
    let lasting = |decision, text: &str| with(policy(decision, email(BOB)), "session_duration", json!(text));
    let hours =
        |policies: &[Value]| login(policies).longest_session().map(|session| session.as_secs() / 3600);
    assert_eq!(hours(&[lasting("allow", "8h"), lasting("allow", "30m"), lasting("deny", "730h")]), Some(8));
    assert_eq!(hours(&[lasting("allow", "8h"), lasting("allow", "")]), Some(24));
    assert_eq!(hours(&[lasting("allow", "8h"), Value::Null]), None);
    let mut short = gate(&[lasting("allow", "")]);
    Arc::make_mut(&mut short.policies).session = Some(Duration::from_hours(1));
    assert_eq!(behind(vec![short], Some(true)).longest_session(), Some(Duration::from_hours(1)));
}

#[test]
fn the_digest_follows_a_nested_group() {
    let before = gate(&[policy("allow", group("all"))]);
    let mut after = before.clone();
    let empty = Group { title: String::new(), rules: Rules::read(&Value::Null, "") };
    let groups = &mut Arc::make_mut(&mut after.directory).groups;
    groups.insert(Reference::Id("staff".to_owned()), Known::in_cloudflare(empty));
    let [same, before, after] =
        [before.clone(), before, after].map(|gate| behind(vec![gate], Some(true)).digest());
    assert!(same == before && before != after);
}
