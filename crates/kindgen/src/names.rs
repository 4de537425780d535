//! Converts the text of a kind table: reflows its prose, and derives Cloudflare's names from those of fields.

/// The paragraphs of a text as one line each: tables break lines where it suits their reader.
pub(crate) fn paragraphs(text: &str) -> String {
    let joined = |paragraph: &str| {
        let is_table = paragraph.starts_with('|');
        paragraph.lines().map(str::trim).collect::<Vec<_>>().join(if is_table { "\n" } else { " " })
    };
    text.trim().split("\n\n").map(joined).collect::<Vec<_>>().join("\n\n")
}

/// Like [`paragraphs`], for `kubectl explain`, which shows no Markdown. A link becomes its text and the path of its page.
pub(crate) fn plain_text(text: &str) -> String {
    let text = paragraphs(text);
    let (mut plain, mut rest) = (String::new(), text.as_str());
    while let Some((before, after)) = rest.split_once("](")
        && let Some((before, label)) = before.rsplit_once('[')
        && let Some((target, after)) = after.split_once(')')
    {
        let page = match target.strip_prefix("../") {
            Some(guide) => format!("docs/{guide}"),
            None if target.contains("://") => target.to_owned(),
            None => format!("docs/reference/{target}"),
        };
        plain += &format!("{before}{label} ({page})");
        rest = after;
    }
    plain + rest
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

    #[test]
    fn a_link_becomes_its_text_and_a_path() {
        assert_eq!(
            plain_text("[a\nb](../a.md#c) or [d](d.md)."),
            "a b (docs/a.md#c) or d (docs/reference/d.md)."
        );
    }
}
