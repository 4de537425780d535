//! Generates scenarios about the annotation `kflare.dev/login`, and about who gets through a login.

mod edits;
mod paths;
mod people;
mod value;

use harness::random::Random;
use kinds::names::{ACCESS, LOGIN, PUBLIC};

pub use self::paths::FIRST_PATHS_SEED;
use super::classes::FIRST_CLASSES_SEED;
use super::{GeneratedWorld, access, pair};

/// The seeds from this one on are about logins.
pub const FIRST_LOGIN_SEED: u64 = 9_000_000_000_000;

/// A misspelling of the annotation's name.
const MISSPELLED: &str = "kflare.dev/logn";

/// What a seed about logins draws.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::simulation) enum LoginSort {
    /// Routes that work apart from their annotations, which are edited, renamed and moved.
    Edits,
    /// The routes of the seeds about protected routes, with which much else goes wrong.
    Unruly,
    /// A pair of clusters.
    Pair,
    /// Policies and groups, in manifests and in the dashboard.
    People,
    /// Public paths and logins on paths. These seeds have a range of their own.
    Paths,
}

impl LoginSort {
    /// Returns `None` for a seed that is not about logins.
    pub(in crate::simulation) fn of(seed: u64) -> Option<Self> {
        if seed >= FIRST_PATHS_SEED {
            return Some(Self::Paths);
        }
        if seed >= FIRST_CLASSES_SEED {
            return None;
        }
        // Seven has no factor in common with the counts that choose slow worlds and final deletions.
        Some(match seed.checked_sub(FIRST_LOGIN_SEED)? % 7 {
            0..3 => Self::Edits,
            3 => Self::Unruly,
            4 | 5 => Self::Pair,
            _ => Self::People,
        })
    }

    pub(super) fn draw(self, seed: u64) -> GeneratedWorld {
        match self {
            Self::Edits => edits::draw(seed),
            Self::Unruly => with_annotations(access::draw(seed)),
            Self::Pair => pair::draw_annotated(seed),
            Self::People => people::draw(seed),
            Self::Paths => paths::draw(seed),
        }
    }
}

/// Replaces `kflare.dev/access` on the routes of a scenario. Its applications mostly go, and otherwise are in the way.
fn with_annotations(mut drawn: GeneratedWorld) -> GeneratedWorld {
    let mut random = Random::new(!drawn.seed);
    if random.chance(85) {
        drawn.world = drawn.world.replace(" ingress=on", " ingress=account");
    }
    if random.chance(70) {
        drawn.lines.retain(|line| !line.contains(r#""kind":"AccessApplication""#));
    }
    let mut lines = Vec::new();
    for line in drawn.lines {
        if line.contains(r#""kind":"Gateway""#) {
            lines.push(line);
            continue;
        }
        let line = line
            .replace(&format!(r#""{ACCESS}":"login""#), &format!(r#""{LOGIN}":"ann@example.com""#))
            .replace(&format!(r#""{ACCESS}":"second""#), &format!(r#""{LOGIN}":"@example.org""#))
            .replace(&format!(r#""{ACCESS}""#), &format!(r#""{LOGIN}""#))
            .replace(access::MISSPELLED, MISSPELLED);
        let patched = line.strip_prefix("patch ").and_then(|rest| rest.split_once(" {"));
        let unprotected = patched.filter(|(_, patch)| patch.contains(&format!(r#""{LOGIN}":null"#)));
        let opening = unprotected.map(|(route, _)| format!("annotate {route} {PUBLIC}=true"));
        lines.push(line);
        if random.chance(50) {
            lines.extend(opening);
        }
    }
    GeneratedWorld { lines, ..drawn }
}

#[test]
fn the_seeds_about_logins_draw_every_edit() {
    let worlds = Vec::from_iter((FIRST_LOGIN_SEED..).take(200).map(super::draw));
    let edits =
        [MISSPELLED, PUBLIC, "created-for", "HTTPRoute", "trusted=", "crash at", "cluster green", "r0-1"];
    for text in edits.into_iter().chain(value::MISTAKES) {
        assert!(worlds.iter().any(|world| world.has(LOGIN) && world.has(text)), "{text}");
    }
}
