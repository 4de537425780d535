//! Parses and matches the lists of `--allow-public` and `--allow-withdrawn`.

use kinds::hooks::domain_name::matches_pattern;

/// The hosts, or paths of hosts, of one flag value.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Allowed(Vec<Entry>);

#[derive(Clone, Debug, PartialEq, Eq)]
struct Entry {
    host: String,
    /// Empty for the whole host. It has no final slash, and may end in `*`.
    path: String,
}

impl Allowed {
    /// Parses entries that commas, spaces or line breaks separate. As in YAML, `#` starts a comment.
    pub(super) fn parse(text: &str) -> Result<Self, String> {
        let lines = text.lines().map(|line| line.split('#').next().unwrap_or_default());
        let words = lines.flat_map(|line| line.split(|c: char| c == ',' || c.is_whitespace()));
        // The list of a workflow may be empty, end with a comma, or have the dashes of a YAML sequence.
        words.filter(|word| !["", "-"].contains(word)).map(Entry::parse).collect::<Result<_, _>>().map(Self)
    }

    /// Joins the values of a repeated flag.
    pub(super) fn union(lists: &[Self]) -> Self {
        Self(lists.iter().flat_map(|list| list.0.iter().cloned()).collect())
    }

    /// Whether an entry covers a path of a host, with everything below it.
    pub(super) fn covers(&self, host: &str, path: &str) -> bool {
        self.0.iter().any(|entry| matches_pattern(&entry.host, host, '.') && entry.covers(path))
    }

    /// Like [`Self::covers`], without the entries for a whole host.
    pub(super) fn names_path(&self, host: &str, path: &str) -> bool {
        let mut with_path = self.0.iter().filter(|entry| !entry.path.is_empty());
        with_path.any(|entry| matches_pattern(&entry.host, host, '.') && entry.covers(path))
    }
}

impl Entry {
    fn parse(word: &str) -> Result<Self, String> {
        let (host, path) = word.split_at(word.find('/').unwrap_or(word.len()));
        let host = host.trim_end_matches('.').to_ascii_lowercase();
        let path = path.strip_suffix("/*").unwrap_or(path).trim_end_matches('/');
        let is_label = |label: &str| {
            !label.is_empty() && label.chars().all(|c| c.is_ascii_alphanumeric() || "-_*".contains(c))
        };
        if host.contains('.') && host.split('.').all(is_label) && !path.contains('?') {
            return Ok(Self { host, path: path.to_owned() });
        }
        Err(format!(
            "{word:?} is not a hostname such as www.example.com, a wildcard such as *.preview.example.com, or a host with a \
             path such as n8n.example.com/webhook; leave out the scheme and the query"
        ))
    }

    fn covers(&self, path: &str) -> bool {
        match self.path.strip_suffix('*') {
            Some(start) => path.starts_with(start),
            None => {
                path.strip_prefix(&self.path).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
            }
        }
    }
}
