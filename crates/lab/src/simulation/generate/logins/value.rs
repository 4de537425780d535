//! Draws the value of `kflare.dev/login`.

use harness::random::Random;

/// The namespace `apps` has no `staff`, and a tenant may not use `default/board`. The policy `late` comes and goes.
const ITEMS: [&str; 9] = [
    "ann@example.com",
    "ann@example.com",
    "bob@example.com",
    "@example.org",
    "default/staff",
    "default/staff",
    "staff",
    "default/board",
    "default/late",
];

/// A malformed address, a public mail domain, a policy that bypasses, and one that is missing.
pub(super) const MISTAKES: [&str; 4] = ["carl@", "@gmail.com", "default/open", "no-such-policy"];

/// Draws up to three items, and sometimes a mistake or none at all.
pub(super) fn items(random: &mut Random) -> Vec<&'static str> {
    let count = if random.chance(6) { 0 } else { 1 + random.below(3) };
    let mut items = Vec::from_iter((0..count).map(|_| ITEMS[random.below(ITEMS.len())]));
    if random.chance(15) {
        items.insert(random.below(count + 1), MISTAKES[random.below(MISTAKES.len())]);
    }
    items
}

/// Writes the items in one of the ways that must not matter.
pub(super) fn written(items: &[&str], random: &mut Random) -> String {
    match random.below(8) {
        0 => items.join(",").to_uppercase(),
        1 => items.iter().map(|item| format!(" {item},\n")).collect(),
        _ => items.join(", "),
    }
}
