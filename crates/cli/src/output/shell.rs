//! Writes commands that the user copies into a shell.

use super::terminal::harmless;

/// Quotes a word for a POSIX shell.
pub(crate) fn quoted(word: &str) -> String {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || "_-./:@%+,=".contains(c);
    if !word.is_empty() && word.chars().all(is_plain) {
        return word.to_owned();
    }
    format!("'{}'", harmless(word).replace('\'', r"'\''"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn words_are_quoted_for_a_shell() {
        assert_eq!(quoted("./a-b.yaml"), "./a-b.yaml");
        assert_eq!(quoted("a b"), "'a b'");
        assert_eq!(quoted("it's; rm $x"), r"'it'\''s; rm $x'");
        assert_eq!(quoted(""), "''");
    }
}
