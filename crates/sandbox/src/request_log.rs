//! An ordered log of the requests that a simulated API received.
//!
//! Tests use it to assert on API calls and to check that two runs with the same seed send the same requests. It stores
//! no headers and no secrets. Its size is bounded: old entries are dropped, but the counters still include them.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::{Arc, Mutex, PoisonError};

use jiff::Timestamp;
use serde_json::Value;

use crate::fault::Fault;

/// Lines kept; a run of 10,000 objects makes about 60,000 requests, and a test wants to see all of them.
const LINES_MAX: usize = 200_000;

/// Routes that are counted apart; a world has some hundred. What is beyond is counted together.
const ROUTES_MAX: usize = 2_000;

/// Method and route of what is counted together; it counts as a write.
const OTHER: &str = "OTHER";
const OTHERS: &str = "/{other}";

/// Characters of a path that are kept: the longest that a client of ours sends, and lines without end are no use.
const PATH_MAX: usize = 16 * 1_024;

/// Places of empty values that are kept. The kinds have a few dozen, and other clients can send any number.
const EMPTY_VALUES_MAX: usize = 1_000;

/// Returns true if a request counts as a write. `path` is a path without its query, or a route.
///
/// A query of a D1 database is a POST, but counts as a read whatever its statement is.
#[must_use]
pub fn is_write(method: &str, path: &str) -> bool {
    let is_query = method == "POST" && path.contains("/d1/database/") && path.ends_with("/query");
    !is_query && !matches!(method, "GET" | "HEAD" | "WATCH")
}

/// One answered (or unanswered) request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// When it arrived.
    pub at: Timestamp,
    /// `GET`, `POST`, …; `WATCH` for a Kubernetes watch.
    pub method: String,
    /// The route with placeholders, for counting: `/zones/{zone_id}/dns_records`.
    pub route: String,
    /// The path and query as they came.
    pub path: String,
    /// The status that was answered; 0 when the request was never answered.
    pub status: u16,
    /// SHA-256 prefix (16 hex digits) of the request body, empty without one: enough to compare two runs
    /// byte for byte and never a secret.
    pub body: String,
    /// Who asked, where the world can tell (a token's id, a user agent); empty otherwise.
    pub who: String,
    /// Whose rate limit it counts against: a user's tokens share one; empty where nobody is counted.
    pub subject: String,
    /// What was armed for it, whether or not that means anything to such a request.
    pub fault: Option<Fault>,
}

impl Line {
    /// Returns true if the request [counts as a write](is_write).
    #[must_use]
    pub fn is_write(&self) -> bool {
        is_write(&self.method, &self.route)
    }
}

#[derive(Debug, Default)]
struct Inner {
    lines: VecDeque<Line>,
    counts: BTreeMap<(String, String), u64>,
    empty_values: BTreeSet<String>,
    /// What the path of a request contains that is only counted, and that count.
    apart: Option<(String, u64)>,
}

/// Adds the JSON pointer of each null and each empty string, list and object. A `*` stands for every index of a list.
fn find_empty(value: &Value, pointer: &str, found: &mut BTreeSet<String>) {
    match value {
        Value::Array(items) if !items.is_empty() => {
            items.iter().for_each(|item| find_empty(item, &format!("{pointer}/*"), found));
        }
        Value::Object(members) if !members.is_empty() => {
            members.iter().for_each(|(name, it)| find_empty(it, &format!("{pointer}/{name}"), found));
        }
        Value::String(text) if !text.is_empty() => {}
        Value::Bool(_) | Value::Number(_) => {}
        _ if pointer.is_empty() || found.len() >= EMPTY_VALUES_MAX => {}
        _ => _ = found.insert(pointer.to_owned()),
    }
}

/// The log of one world. Clones share it.
#[derive(Clone, Debug, Default)]
pub struct RequestLog(Arc<Mutex<Inner>>);

impl RequestLog {
    /// Adds a line and counts it under (method, route).
    pub fn push(&self, mut line: Line) {
        if let Some((end, _)) = line.path.char_indices().nth(PATH_MAX) {
            line.path.truncate(end);
        }
        let mut inner = self.lock();
        if let Some((fragment, count)) = &mut inner.apart
            && line.path.contains(fragment.as_str())
        {
            *count += 1;
            return;
        }
        let mut counted = (line.method.clone(), line.route.clone());
        if inner.counts.len() >= ROUTES_MAX && !inner.counts.contains_key(&counted) {
            counted = (OTHER.to_owned(), OTHERS.to_owned());
        }
        *inner.counts.entry(counted).or_default() += 1;
        if inner.lines.len() == LINES_MAX {
            inner.lines.pop_front();
        }
        inner.lines.push_back(line);
    }

    /// Notes where the JSON of a request body has empty values. In a multipart body, each JSON part is a line.
    pub(crate) fn note_empty_values(&self, body: &[u8]) {
        let lines = body.split(|byte| *byte == b'\n').filter(|line| line.starts_with(b"{"));
        for json in lines.filter_map(|line| serde_json::from_slice::<Value>(line).ok()) {
            find_empty(&json, "", &mut self.lock().empty_values);
        }
    }

    /// Returns the JSON pointers of the empty values in the requests since the last call.
    #[must_use]
    pub fn take_empty_values(&self) -> BTreeSet<String> {
        std::mem::take(&mut self.lock().empty_values)
    }

    /// All lines that are still held, oldest first.
    #[must_use]
    pub fn lines(&self) -> Vec<Line> {
        self.lock().lines.iter().cloned().collect()
    }

    /// Requests so far by (method, route), since the start or the last [`RequestLog::reset`].
    #[must_use]
    pub fn counts(&self) -> BTreeMap<(String, String), u64> {
        self.lock().counts.clone()
    }

    /// Requests so far that [count as a write](is_write).
    #[must_use]
    pub fn writes(&self) -> u64 {
        let inner = self.lock();
        inner.counts.iter().filter(|((method, route), _)| is_write(method, route)).map(|(_, n)| n).sum()
    }

    /// Requests so far, reads and writes.
    #[must_use]
    pub fn total(&self) -> u64 {
        self.lock().counts.values().sum()
    }

    /// From now on, leaves out the requests whose path contains this text, and counts them in [`RequestLog::apart`].
    pub fn set_apart(&self, fragment: &str) {
        self.lock().apart = Some((fragment.to_owned(), 0));
    }

    /// The requests that were left out. A reset keeps this count.
    #[must_use]
    pub fn apart(&self) -> u64 {
        self.lock().apart.as_ref().map_or(0, |(_, count)| *count)
    }

    /// Forgets lines and counts.
    pub fn reset(&self) {
        let mut inner = self.lock();
        *inner = Inner { apart: inner.apart.take(), ..Inner::default() };
    }

    fn lock(&self) -> std::sync::MutexGuard<'_, Inner> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn line(method: &str, path: &str) -> Line {
        let text = str::to_owned;
        let at = Timestamp::UNIX_EPOCH;
        let (body, who, subject) = Default::default();
        let (method, path, route) = (text(method), text(path), text(path));
        Line { at, method, route, path, status: 404, body, who, subject, fault: None }
    }

    #[test]
    fn empty_values_are_found_at_any_depth_and_in_a_multipart_body() {
        let log = RequestLog::default();
        log.note_empty_values(br#"{"a": "", "b": {"c": {}}, "d": [{"e": []}], "f": false, "g": 0}"#);
        log.note_empty_values(b"--x\r\n\r\n{\"h\": null}\r\n--x--");
        assert_eq!(Vec::from_iter(log.take_empty_values()), ["/a", "/b/c", "/d/*/e", "/h"]);
        assert!(log.take_empty_values().is_empty());
    }

    #[test]
    fn routes_that_clients_make_up_are_counted_together_and_long_paths_cut() {
        let log = RequestLog::default();
        for n in 0..2 * ROUTES_MAX {
            log.push(line(&format!("M{n}"), &format!("/x{n}")));
        }
        log.push(line("GET", &"y".repeat(2 * PATH_MAX)));
        assert_eq!(log.counts().len(), ROUTES_MAX + 1);
        assert_eq!(log.total(), 2 * ROUTES_MAX as u64 + 1);
        assert_eq!(log.lines().last().map(|line| line.path.len()), Some(PATH_MAX));
    }
}
