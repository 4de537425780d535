//! Property tests for the order of rules: the final order and the number of moves are compared with a brute-force search.

use cf_api::error::{ApiError, ApiMessage};
use kinds::hooks::rule::refs;
use kinds::{Key, names};
use model::{Act, Decision, Outcome, ReadResponse, Reply, Request, UnitKey};
use proptest::prelude::*;
use proptest::sample::select;
use resources::{absorb, decide, fold, reads, report};
use serde_json::{Value, json};

use super::harness::{World, ZONE};

const KIND: &str = "WAFCustomRule";
const REJECTED: &str = "(unbalanced";

#[derive(Clone, Copy, Debug, PartialEq)]
enum Role {
    Foreign,
    InSync,
    Edited,
    New,
    Paused,
    /// Its edit is rejected. The edit also gives it another priority, which must have no effect.
    Failing,
    FailingNew,
}

/// A rule and its resource. The name is its number, and rules that exist start in that order.
#[derive(Clone, Copy, Debug)]
struct Rule {
    role: Role,
    priority: i64,
    /// The side of `spec.position`, and the number of the foreign rule that it names.
    position: Option<(&'static str, usize)>,
}

struct Zone {
    world: World,
    live: Vec<Value>,
    version: u64,
    /// The rule and the type of each accepted write.
    writes: Vec<(usize, &'static str)>,
    rejected: usize,
}

fn key(number: usize) -> Key {
    Key::new(["apps", "web"][number % 2], format!("r{number}"))
}

fn number(rule: &Value) -> usize {
    rule["description"].as_str().unwrap().parse().unwrap()
}

fn resource(number: usize, rule: Rule) -> Value {
    let Key { namespace, name } = key(number);
    let mut resource = json!({
        "metadata": {"namespace": namespace, "name": name, "finalizers": [names::FINALIZER]},
        "spec": {
            "zoneRef": {"name": "example-com"}, "action": "block", "enabled": true, "expression": "ssl",
            "description": number.to_string(), "priority": rule.priority,
        },
        "status": {"appliedPriority": rule.priority},
    });
    if let Some((side, anchor)) = rule.position {
        resource["spec"]["position"] = json!({side: format!("foreign{anchor}")});
    }
    match rule.role {
        Role::Edited => resource["spec"]["expression"] = json!("not ssl"),
        Role::Paused => resource["metadata"]["annotations"] = json!({names::PAUSED: "true"}),
        Role::Failing | Role::FailingNew => {
            resource["spec"]["expression"] = json!(REJECTED);
            resource["spec"]["priority"] = json!(3 - rule.priority);
        }
        Role::Foreign | Role::InSync | Role::New => {}
    }
    resource
}

impl Zone {
    fn new(rules: &[Rule]) -> Self {
        let (mut world, mut live) = (World::default(), Vec::new());
        for (number, rule) in rules.iter().enumerate() {
            let [mut reference, _] = refs("", KIND, &key(number));
            match rule.role {
                Role::Foreign => reference = format!("foreign{number}"),
                _ => world.objects.push(resource(number, *rule)),
            }
            if !matches!(rule.role, Role::New | Role::FailingNew) {
                live.push(json!({
                    "id": format!("id{number}"), "ref": reference, "action": "block", "enabled": true,
                    "expression": "ssl", "description": number.to_string(),
                }));
            }
        }
        Self { world, live, version: 1, writes: Vec::new(), rejected: 0 }
    }

    fn entry_point(&self) -> Value {
        json!({"id": "ruleset1", "version": self.version.to_string(), "rules": self.live})
    }

    fn order(&self) -> Vec<usize> {
        self.live.iter().map(number).collect()
    }

    fn reconcile(&mut self, is_due: bool) {
        let (kind, now) = (kinds::kind(KIND).unwrap(), self.world.now());
        let mut snapshot = self.world.gather(kind);
        let phase = "http_request_firewall_custom";
        snapshot.unit = UnitKey::Phase { kind: KIND, zone: ZONE.to_owned(), phase };
        snapshot.members.values_mut().for_each(|member| member.is_due = is_due);
        for _ in 0..snapshot.unit.rounds_max() {
            for read in reads(&snapshot) {
                fold(&mut snapshot, &read, ReadResponse::One(self.entry_point()), now);
            }
            let Decision::Stage(acts) = decide(&snapshot, now) else { break };
            for act in acts {
                let outcome = self.send(&act);
                absorb(&mut snapshot, &act, outcome, now);
            }
        }
        for (id, report) in report(&snapshot, now) {
            self.world.tell(&id, &report, &mut String::new());
        }
        self.world.memory = snapshot.memory;
    }

    fn send(&mut self, act: &Act) -> Outcome {
        let Request::Cloudflare { call, .. } = &act.request else { return self.world.send(act) };
        let mut body = call.body.clone().unwrap();
        if body["expression"] == REJECTED {
            self.rejected += 1;
            return Outcome::Refused(ApiError::new(400, vec![ApiMessage::new(20127, "cannot parse")]));
        }
        let position = body.as_object_mut().unwrap().remove("position").unwrap_or_default();
        let find = |live: &[Value], id: &str| live.iter().position(|rule| rule["id"] == id);
        let index = find(&self.live, call.path.rsplit('/').next().unwrap());
        let (mut rule, verb) = match index.map(|index| self.live.remove(index)) {
            Some(old) if body == json!({}) => (old, "move"),
            Some(_) => (body, "update"),
            None => (body, "create"),
        };
        rule["id"] = json!(format!("id{}", number(&rule)));
        let target = match (position["before"].as_str(), position["after"].as_str()) {
            (Some(id), _) => find(&self.live, id).unwrap(),
            (_, Some(id)) => find(&self.live, id).unwrap() + 1,
            _ => index.unwrap_or(self.live.len()),
        };
        assert!(
            position.is_null() || Some(target) != index,
            "Cloudflare rejects a move to the same position"
        );
        self.writes.push((number(&rule), verb));
        self.live.insert(target, rule);
        self.version += 1;
        Outcome::Done(Reply::Cloudflare(self.entry_point()))
    }

    /// Checks what holds for every phase: fixed rules are untouched, content is right, and nothing is repeated.
    fn check_content(&mut self, rules: &[Rule]) {
        for (number, rule) in rules.iter().enumerate() {
            let verbs: Vec<&str> = self.writes.iter().filter(|it| it.0 == number).map(|it| it.1).collect();
            match rule.role {
                Role::Foreign | Role::Paused | Role::FailingNew => {
                    assert_eq!(verbs, [""; 0], "rule {number}")
                }
                Role::InSync | Role::Failing => assert!(verbs.is_empty() || verbs == ["move"], "{verbs:?}"),
                Role::Edited => assert_eq!(verbs, ["update"]),
                Role::New => assert_eq!(verbs, ["create"]),
            }
        }
        let failing =
            rules.iter().filter(|rule| matches!(rule.role, Role::Failing | Role::FailingNew)).count();
        let reasons = self.world.objects.iter().map(|object| &object["status"]["conditions"][0]["reason"]);
        let unready: Vec<_> = reasons.filter(|reason| *reason != "Synced" && *reason != "Paused").collect();
        assert_eq!(unready, vec!["TerminalError"; failing]);
        let writes = self.writes.len();
        self.reconcile(false);
        assert_eq!((self.writes.len(), self.rejected), (writes, failing));
    }
}

fn rank(rules: &[Rule], number: usize) -> (i64, Key) {
    (rules[number].priority, key(number))
}

/// Returns the fewest rules in sync that must move, and with that the fewest failing ones, by trying every subset.
fn fewest_moves(rules: &[Rule]) -> (usize, usize) {
    let is_counted = |number: &usize| matches!(rules[*number].role, Role::InSync | Role::Failing);
    let moves = |subset: u32| {
        let (staying, moving): (Vec<usize>, Vec<usize>) =
            (0..rules.len()).filter(is_counted).partition(|number| subset >> number & 1 == 1);
        let in_sync = moving.iter().filter(|number| rules[**number].role == Role::InSync).count();
        staying.is_sorted_by_key(|number| rank(rules, *number)).then_some((in_sync, moving.len() - in_sync))
    };
    (0..1 << rules.len()).filter_map(moves).min().unwrap()
}

fn rules(roles: &'static [Role]) -> impl Strategy<Value = Vec<Rule>> {
    let rule = (select(roles), 0..4_i64).prop_map(|(role, priority)| Rule { role, priority, position: None });
    prop::collection::vec(rule, 1..10)
}

/// Rules of which some have a position next to one of the foreign rules.
fn positioned_rules() -> impl Strategy<Value = Vec<Rule>> {
    let rules = rules(&[Role::Foreign, Role::Foreign, Role::InSync, Role::InSync, Role::Edited, Role::New]);
    let position = prop::option::of((select(&["before", "after"][..]), 0..3_usize));
    (rules, prop::collection::vec(position, 10)).prop_map(|(mut rules, positions)| {
        let foreign: Vec<usize> = (0..rules.len()).filter(|at| rules[*at].role == Role::Foreign).collect();
        for (rule, position) in rules.iter_mut().zip(positions).filter(|(it, _)| it.role != Role::Foreign) {
            rule.position = position.and_then(|(side, anchor)| Some((side, *foreign.get(anchor)?)));
        }
        rules
    })
}

#[test]
fn a_moved_rule_stays_when_another_becomes_adjacent() {
    let plain = Rule { role: Role::InSync, priority: 0, position: None };
    let foreign = Rule { role: Role::Foreign, ..plain };
    let before = |anchor, priority| Rule { priority, position: Some(("before", anchor)), ..plain };
    let rules = [before(6, 0), plain, foreign, plain, before(6, 3), before(2, 0), foreign];
    let mut zone = Zone::new(&rules);
    zone.reconcile(true);
    assert_eq!(zone.order(), [1, 5, 2, 3, 0, 4, 6]);
    zone.check_content(&rules);
}

proptest! {

    #[test]
    fn rules_are_ordered_by_priority_with_the_fewest_moves(rules in rules(&[
        Role::Foreign, Role::InSync, Role::InSync, Role::InSync, Role::InSync, Role::Edited, Role::New, Role::Paused,
        Role::Failing, Role::FailingNew,
    ])) {
        let mut zone = Zone::new(&rules);
        zone.reconcile(true);
        let has = |number: usize, roles: &[Role]| roles.contains(&rules[number].role);
        let mut ordered = zone.order();
        ordered.retain(|number| !has(*number, &[Role::Foreign, Role::Paused]));
        prop_assert!(ordered.is_sorted_by_key(|number| rank(&rules, *number)), "{:?}", zone.order());
        let moves = |role| zone.writes.iter().filter(|(number, _)| has(*number, &[role])).count();
        let (in_sync, failing) = fewest_moves(&rules);
        prop_assert_eq!(moves(Role::InSync), in_sync);
        // An edited rule that is written before a rejection is known may end up on the wrong side of the failing rule.
        if !(0..rules.len()).any(|number| has(number, &[Role::Edited])) {
            prop_assert_eq!(moves(Role::Failing), failing);
        }
        zone.check_content(&rules);
    }

    #[test]
    fn rules_with_a_position_are_next_to_their_foreign_rule(rules in positioned_rules()) {
        let mut zone = Zone::new(&rules);
        zone.reconcile(true);
        let order = zone.order();
        let group = |position| {
            let is_in = |number: &usize| rules[*number].role != Role::Foreign && rules[*number].position == position;
            let mut group: Vec<usize> = (0..rules.len()).filter(is_in).collect();
            group.sort_by_key(|number| rank(&rules, *number));
            group
        };
        for anchor in (0..rules.len()).filter(|number| rules[*number].role == Role::Foreign) {
            let run = [group(Some(("before", anchor))), vec![anchor], group(Some(("after", anchor)))].concat();
            prop_assert!(order.windows(run.len()).any(|window| window == run), "{run:?} in {order:?}");
        }
        let others = group(None);
        prop_assert_eq!(order.into_iter().filter(|number| others.contains(number)).collect::<Vec<_>>(), others);
        zone.check_content(&rules);
    }
}
