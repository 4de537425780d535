//! Defines [`Contents`]: the reads that show whether the deletion of an object would destroy anything.

use serde_json::Value;

/// One place where an object may have something that no manifest brings back.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Contents {
    /// How it is read.
    pub read: ContentsRead,
    /// The path template of the read.
    pub path: &'static str,
    /// JSON pointer to the value in a single result.
    pub at: &'static str,
    /// The words that mean "nothing" there, besides null, false and 0.
    pub empty: &'static [&'static str],
    /// Whether Cloudflare omits the value if there is nothing. Otherwise a missing value proves nothing.
    pub optional: bool,
}

/// The request that reads [`Contents`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ContentsRead {
    /// A GET with a single result.
    Value,
    /// The first page of a list. An item or a cursor is something to lose.
    List,
    /// A query for the tables of an SQLite database.
    Tables,
}

impl Contents {
    /// Whether a single result proves that there is nothing to lose.
    #[must_use]
    pub fn is_empty_in(&self, result: &Value) -> bool {
        match result.pointer(self.at) {
            None => self.optional,
            Some(Value::Null | Value::Bool(false)) => true,
            Some(Value::Number(count)) => count.as_f64() == Some(0.0),
            Some(Value::String(word)) => self.empty.contains(&word.as_str()),
            Some(_) => false,
        }
    }
}
