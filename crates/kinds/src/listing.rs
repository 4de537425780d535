//! Shortens lists for messages.

use std::fmt::Display;

/// Joins the first `most` items, and counts the others as "and N more".
pub fn abridged(items: impl ExactSizeIterator<Item: Display>, most: usize, separator: &str) -> String {
    let more = items.len().saturating_sub(most);
    let shown = Vec::from_iter(items.take(most).map(|item| item.to_string())).join(separator);
    match (more, separator) {
        (0, _) => shown,
        (_, ", ") => format!("{shown} and {more} more"),
        _ => format!("{shown}{separator}and {more} more"),
    }
}
