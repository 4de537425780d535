//! Converts the text of a kind table: reflows its prose, and derives Cloudflare's names from those of fields.

/// The paragraphs of a text as one line each: tables break lines where it suits their reader.
pub(crate) fn paragraphs(text: &str) -> String {
    let joined = |paragraph: &str| {
        let is_table = paragraph.starts_with('|');
        paragraph.lines().map(str::trim).collect::<Vec<_>>().join(if is_table { "\n" } else { " " })
    };
    text.trim().split("\n\n").map(joined).collect::<Vec<_>>().join("\n\n")
}

/// Converts a camelCase name whose acronyms are at its end, such as `statusCodeTTL`.
pub(crate) fn snake_case(name: &str) -> String {
    let mut snake = String::new();
    let mut follows_capital = true;
    for c in name.chars() {
        if c.is_ascii_uppercase() && !follows_capital {
            snake.push('_');
        }
        follows_capital = c.is_ascii_uppercase();
        snake.push(c.to_ascii_lowercase());
    }
    snake
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_acronym_is_one_word() {
        assert_eq!(
            ["id", "contentType", "statusCodeTTL"].map(snake_case),
            ["id", "content_type", "status_code_ttl"]
        );
    }

    #[test]
    fn paragraphs_lose_their_line_breaks_only() {
        assert_eq!(paragraphs("one\ntwo\n\nthree\n"), "one two\n\nthree");
    }
}
