//! Finds paths that an expression matches, so that a command can follow real requests in place of a pattern.

use std::collections::BTreeSet;

use super::ranges::Ranges;
use super::tree::{Node, Tree};

/// An expression with more ways to match has no examples, because a part of them would mislead.
const EXAMPLES_MAX: usize = 16;

/// The longest example.
const BYTES_MAX: usize = 1 << 10;

/// A class with at most this many characters gives each of them.
const SPELLED_OUT_MAX: usize = 4;

/// The character that a path is least likely to have.
const UNLIKELY: char = '~';

/// Returns candidates for each way to match. They ignore assertions, so the caller must try them.
pub(super) fn candidates(tree: &Tree) -> BTreeSet<String> {
    let mut all = BTreeSet::new();
    for text in texts(tree).unwrap_or_default() {
        // An expression without anchors also matches within a longer path.
        all.insert(format!("/{UNLIKELY}{text}"));
        if text.starts_with('/') {
            if !text.ends_with(UNLIKELY) {
                all.insert(format!("{text}{UNLIKELY}"));
                all.insert(format!("{}/{UNLIKELY}", text.trim_end_matches('/')));
            }
            all.insert(text);
        }
    }
    all
}

// Recurses as deep as the tree, whose height is bounded.
fn texts(tree: &Tree) -> Option<BTreeSet<String>> {
    let mut all = BTreeSet::new();
    match &tree.node {
        Node::Empty | Node::Look(_) => all.extend([String::new()]),
        Node::Class(class) => all.extend(characters(class).into_iter().map(String::from)),
        Node::Group(inner) => return texts(inner),
        Node::Concat(items) => {
            all.insert(String::new());
            for item in items {
                let ends = texts(item)?;
                let joined = all.iter().flat_map(|start| ends.iter().map(move |end| format!("{start}{end}")));
                all = bounded(joined.collect())?;
            }
        }
        Node::Alternate(items) => {
            for item in items {
                all.extend(texts(item)?);
            }
        }
        Node::Repeat(inner, min, max) => {
            if *min == 0 {
                all.insert(String::new());
            }
            if *max != Some(0) {
                let times = usize::try_from(*min).ok()?.max(1);
                all.extend(texts(inner)?.iter().map(|text| text.repeat(times)));
            }
        }
    }
    bounded(all)
}

fn bounded(all: BTreeSet<String>) -> Option<BTreeSet<String>> {
    (all.len() <= EXAMPLES_MAX && all.iter().all(|text| text.len() <= BYTES_MAX)).then_some(all)
}

/// Chooses among the characters of a class that a URL's path can have as they are.
fn characters(class: &Ranges) -> Vec<char> {
    let has = |character: char| class.contains(character.into());
    if has(UNLIKELY) {
        return vec![UNLIKELY];
    }
    // A letter that ignores case counts once.
    let is_twin = |character: char| character.is_ascii_uppercase() && has(character.to_ascii_lowercase());
    let plain = "/-._@:+,;=".chars().chain('0'..='9').chain('A'..='Z').chain('a'..='z');
    let mut all = Vec::from_iter(plain.filter(|character| has(*character) && !is_twin(*character)));
    if all.len() > SPELLED_OUT_MAX {
        all.drain(..all.len() - 1);
    }
    all
}

#[cfg(test)]
mod tests {
    use super::super::PathExpression;

    #[test]
    fn each_way_to_match_has_an_example_or_none_has() {
        for (expression, expected) in [
            ("^/api", "/api /api/~ /api~"),
            ("(?i)^/Api$", "/api"),
            ("^/api/v[0-9]+", "/api/v9 /api/v9/~ /api/v9~"),
            ("^(?s:/v[12]/.*)$", "/v1/ /v1/~ /v2/ /v2/~"),
            ("^/(api|auth)(/|$)", "/api /api/ /api/~ /auth /auth/ /auth/~"),
            (r"\.php$", "/~.php"),
            (r"^/a{3}\b$", "/aaa"),
            ("^api", ""),
            ("^/[a-d][a-d][a-d]$", ""),
            ("^/(a{1000})(a{1000})$", ""),
        ] {
            assert_eq!(PathExpression::examples(expression).join(" "), expected, "{expression}");
        }
    }
}
