//! The format of `contents`: the reads that show whether a deletion would destroy anything.

use serde::Deserialize;

/// One place where an object may have what its kind `loses`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Contents {
    /// How it is read.
    #[serde(default)]
    pub read: ContentsRead,
    /// The path template of the read, unless it is that of the object itself.
    pub path: Option<String>,
    /// JSON pointer to the value in a single result.
    #[serde(default)]
    pub at: String,
    /// The words that mean "nothing" there, besides null, false and 0.
    #[serde(default)]
    pub empty: Vec<String>,
    /// Whether Cloudflare omits the value if there is nothing.
    #[serde(default)]
    pub optional: bool,
}

/// The request that reads [`Contents`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ContentsRead {
    /// A GET with a single result.
    #[default]
    Value,
    /// The first page of a list.
    List,
    /// A query for the tables of an SQLite database.
    Tables,
}
