//! Detects annotations that look like kflare's but do not exist. The API server accepts any annotation, so a typo is
//! otherwise silently ignored.

use std::fmt;

/// The number of typos up to which a prefix counts as a misspelling of a known one.
const PREFIX_TYPOS_MAX: usize = 2;

/// The similarity, from 0 to 1, from which the nearest name was probably the intended one.
const SIMILARITY_MIN: f64 = 0.5;

/// An annotation that does not exist, and the most similar one that does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnknownAnnotation {
    key: String,
    nearest: &'static str,
}

impl UnknownAnnotation {
    /// Returns `None` if `key` is one of the `known` annotations, or has an unrelated prefix.
    #[must_use]
    pub fn check(key: &str, known: impl Iterator<Item = &'static str> + Clone) -> Option<Self> {
        if known.clone().any(|known| known == key) || !has_known_prefix(key, known.clone()) {
            return None;
        }
        let nearest = known.max_by(|one, other| similarity(key, one).total_cmp(&similarity(key, other)))?;
        Some(Self { key: key.to_owned(), nearest })
    }
}

/// Whether the prefix of `key` is that of a `known` annotation, or a misspelling of it.
pub fn has_known_prefix(key: &str, known: impl Iterator<Item = &'static str>) -> bool {
    let Some((prefix, _)) = key.split_once('/') else { return false };
    let mut prefixes: Vec<&str> = known.filter_map(|known| Some(known.split_once('/')?.0)).collect();
    prefixes.dedup();
    prefixes.into_iter().any(|known| {
        known.len().abs_diff(prefix.len()) <= PREFIX_TYPOS_MAX
            && strsim::osa_distance(prefix, known) <= PREFIX_TYPOS_MAX
    })
}

/// Compares the names after the prefix. Edit distance finds typos, and shared letter pairs find missing words.
fn similarity(one: &str, other: &str) -> f64 {
    let name = |key: &str| key.rsplit('/').next().unwrap_or(key).to_ascii_lowercase();
    let (one, other) = (name(one), name(other));
    strsim::normalized_damerau_levenshtein(&one, &other).max(strsim::sorensen_dice(&one, &other))
}

impl fmt::Display for UnknownAnnotation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { key, nearest } = self;
        write!(f, "annotation {key} is unknown and has no effect ")?;
        if similarity(key, nearest) >= SIMILARITY_MIN {
            write!(f, "(did you mean {nearest}?)")
        } else {
            write!(f, "(the nearest known annotation is {nearest})")
        }
    }
}
