//! Reflows the prose of a kind table.

/// The paragraphs of a text as one line each: tables break lines where it suits their reader.
pub(crate) fn paragraphs(text: &str) -> String {
    let joined = |paragraph: &str| paragraph.lines().map(str::trim).collect::<Vec<_>>().join(" ");
    text.trim().split("\n\n").map(joined).collect::<Vec<_>>().join("\n\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paragraphs_lose_their_line_breaks_only() {
        assert_eq!(paragraphs("one\ntwo\n\nthree\n"), "one two\n\nthree");
    }
}
