//! Defines the requests that are compared before and after an edit, and names them as a user would.

use std::collections::{BTreeMap, BTreeSet};

use kinds::cloudflared::PathExpression;
use model::path::Path;

use super::change::{Effect, VisitorChange};

/// Ends a path that stands for those that only start like it. No manifest is likely to name such a path.
pub(crate) const UNNAMED: char = '~';

/// One path, or all paths below it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Place {
    pub(super) start: String,
    pub(super) is_exact: bool,
    /// Set if it is one of the paths that stand for a regular expression.
    example_of: Option<Expression>,
}

/// The names of a regular expression.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Expression {
    /// For people.
    text: String,
    /// For the gate, whose lists have no regular expressions.
    pattern: String,
}

impl Place {
    pub(super) fn new(start: &str, is_exact: bool) -> Self {
        Self { start: start.to_owned(), is_exact, example_of: None }
    }

    /// Returns paths that stand for a regular expression which starts here. One that is plain text needs none.
    pub(super) fn examples(&self, expression: &str) -> Vec<Self> {
        let (path, start) = (Path::of_expression(Some(expression)), self.start.trim_end_matches(UNNAMED));
        if path.address() == Some(start) && !path.text.ends_with('/') {
            return Vec::new();
        }
        let examples = PathExpression::examples(expression);
        let parent = format!("{}/", start.trim_end_matches('/'));
        let is_below = examples.iter().all(|example| example == start || example.starts_with(&parent));
        let names = Expression {
            text: match path.text.strip_prefix('^') {
                _ if examples.iter().any(|example| example == start) => start.to_owned(),
                Some(text) if text.starts_with('/') => text.to_owned(),
                None if path.text.starts_with('/') => path.text.clone(),
                _ => format!("/({})", path.text),
            },
            pattern: if is_below { self.pattern() } else { format!("{start}*") },
        };
        let place = |start| Self { start, is_exact: true, example_of: Some(names.clone()) };
        examples.into_iter().map(place).collect()
    }

    /// Its start, as a user would write it.
    pub(super) fn pattern(&self) -> String {
        match (&self.example_of, self.start.strip_suffix(UNNAMED)) {
            (Some(expression), _) => expression.pattern.clone(),
            (None, Some(start)) if start.ends_with('/') => start.to_owned(),
            (None, Some(start)) => format!("{start}*"),
            (None, None) => self.start.clone(),
        }
    }

    /// The path of one of its requests.
    pub(super) fn sample(&self) -> String {
        if self.is_exact || self.start.ends_with(UNNAMED) {
            self.start.clone()
        } else {
            format!("{}/{UNNAMED}", self.start.trim_end_matches('/'))
        }
    }

    /// Whether it stands for the paths that only start like another, as `/apis` does beside `/api`.
    pub(super) fn is_beside(&self) -> bool {
        self.example_of.is_none()
            && self.start.strip_suffix(UNNAMED).is_some_and(|start| !start.ends_with('/'))
    }

    /// Whether it stands for the paths that nothing else names.
    fn is_root(&self) -> bool {
        self.sample() == format!("/{UNNAMED}")
    }

    /// Its name among the `alike` places that have the same change. The name of another one may say it already.
    fn name(&self, alike: &BTreeSet<&Self>, noticed: &BTreeSet<&Self>) -> Option<String> {
        if let Some(expression) = &self.example_of {
            return Some(expression.text.clone());
        }
        let (twin, start) = (Self::new(&self.start, !self.is_exact), self.start.trim_end_matches(UNNAMED));
        let plain = Self::new(start, false);
        match (self.is_exact, alike.contains(&twin)) {
            _ if self.is_beside() && noticed.contains(&plain) && !alike.contains(&plain) => {
                Some(self.pattern())
            }
            (true, true) => None,
            (false, false) if noticed.contains(&twin) => Some(format!("{}/*", start.trim_end_matches('/'))),
            _ => Some(start.to_owned()),
        }
    }
}

/// Gives each change its path, or merges those that all `noticed` places of their host share. The host has that many other
/// places, which are `failing` already.
pub(super) fn with_paths(
    changes: Vec<(&Place, VisitorChange)>,
    noticed: &BTreeSet<&Place>,
    failing: usize,
) -> Vec<VisitorChange> {
    let mut groups = BTreeMap::<_, Vec<_>>::new();
    for (place, change) in changes {
        groups.entry((change.effect, change.message.clone())).or_default().push((place, change));
    }
    let mut all = Vec::new();
    for ((effect, _), group) in groups {
        let places = BTreeSet::from_iter(group.iter().map(|(place, _)| *place));
        let is_whole_host = places.len() == noticed.len()
            && match effect {
                Effect::Down | Effect::Withdrawn => true,
                // A host that serves only a webhook is not public as a whole.
                Effect::Public | Effect::NewPublic => {
                    failing == 0 && places.iter().any(|place| place.is_root())
                }
                Effect::AdmitsMore | Effect::OtherNamespace | Effect::GetsLogin | Effect::New => failing == 0,
            };
        let mut by_path = BTreeMap::<_, Vec<_>>::new();
        for (place, change) in group {
            if is_whole_host {
                by_path.entry(None).or_default().push(change);
            } else if let Some(name) = place.name(&places, noticed) {
                by_path.entry(Some(name)).or_default().push(change);
            }
        }
        for (path, changes) in by_path {
            let paths = BTreeSet::from_iter(changes.iter().flat_map(|change| change.paths.clone()));
            // The gate needs the most open one.
            let most_open = changes.into_iter().min_by_key(|change| change.entry_after);
            all.extend(most_open.map(|change| VisitorChange {
                path,
                paths: Vec::from_iter(paths),
                ..change
            }));
        }
    }
    all
}
