//! Tests the walks over AccessGroups that include each other.

use super::*;

const KIND: &str = "AccessGroup";

fn group(number: usize) -> MemberId {
    member(KIND, "default", &format!("g{number}"))
}

fn spec(included: &[usize]) -> Value {
    let rule = |number| json!({"group": {"groupRef": {"name": format!("g{number}")}}});
    json!({"accountRef": {"name": "main"}, "include": Vec::from_iter(included.iter().map(rule))})
}

/// Returns a tree with `count` groups, each of which includes those with the given numbers.
fn with_groups(count: usize, included: impl Fn(usize) -> Vec<usize>) -> Tree {
    let mut tree = Tree::new();
    for number in 0..count {
        tree.put(KIND, &object("default", &format!("g{number}"), &spec(&included(number))), Source::Watch);
    }
    tree.woken();
    tree
}

fn cycle(tree: &Tree, number: usize) -> String {
    Vec::from_iter(tree.cache.cycle(&group(number)).iter().map(|key| key.name.to_string())).join(" ")
}

#[test]
fn only_the_groups_in_a_cycle_have_one() {
    // Group 3 connects two cycles, and group 9 does not exist.
    let references: [&[usize]; 7] = [&[1], &[2, 3], &[0, 1], &[4, 9], &[5], &[4], &[6, 0]];
    let mut tree = with_groups(7, |number| references[number].to_vec());
    let cycles = |tree: &Tree| Vec::from_iter((0..7).map(|number| cycle(tree, number)));
    assert_eq!(cycles(&tree), ["g0 g1 g2 g0", "g1 g2 g1", "g2 g1 g2", "", "g4 g5 g4", "g5 g4 g5", "g6 g6"]);
    assert!(tree.cache.are_in_one_cycle(&group(0), &group(2)));
    assert!(!tree.cache.are_in_one_cycle(&group(0), &group(4)));
    tree.change(&group(2), &json!({"spec": spec(&[1])}), false);
    assert_eq!(cycles(&tree)[..2], ["", "g1 g2 g1"]);
    tree.delete(&group(5));
    assert_eq!(cycle(&tree, 4), "");
}

#[test]
fn a_long_cycle_is_found_for_each_of_its_groups_until_it_is_broken() {
    const COUNT: usize = 20_000;
    let mut tree = with_groups(COUNT, |number| vec![(number + 1) % COUNT]);
    assert_eq!(cycle(&tree, 7), "g7 g8");
    assert!((0..COUNT).all(|number| tree.cache.cycle(&group(number)).len() == 2));
    tree.delete(&group(0));
    assert!((0..COUNT).all(|number| tree.cache.cycle(&group(number)).is_empty()));
}

#[test]
fn a_change_wakes_only_the_groups_that_include_it_directly() {
    let mut tree = with_groups(5, |number| vec![number + 1]);
    tree.change(&group(4), &json!({"metadata": {"generation": 2}}), false);
    let woken = tree.woken().join(" ");
    assert!(woken.contains("g3") && !woken.contains("g2"), "{woken}");
}
