//! A shallow check of rule expressions: quotes and brackets must balance. It also finds lists, fields and regular expressions.
//!
//! It is not a parser, so it accepts unknown fields and misplaced operators.

/// What an expression uses that depends on the account or the plan.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct Uses<'a> {
    /// The names of custom lists, without `$`. Cloudflare's managed lists are left out.
    pub(super) lists: Vec<&'a str>,
    pub(super) has_regex: bool,
    /// The words outside strings that have a dot, such as `ip.src`. Addresses are among them.
    pub(super) fields: Vec<&'a str>,
}

/// Returns what the expression uses, or a syntax error in the form of Cloudflare's.
pub(super) fn scan(expression: &str) -> Result<Uses<'_>, String> {
    let mut uses = Uses::default();
    let mut open = Vec::new();
    let mut rest = expression;
    while let Some(first) = rest.chars().next() {
        let error = |problem: &str| syntax_error(expression, rest, problem);
        let after = &rest[first.len_utf8()..];
        rest = match first {
            '"' => after_string(after).ok_or_else(|| error("could not find an ending quote"))?,
            'r' if after.trim_start_matches('#').starts_with('"') => {
                after_raw_string(after).ok_or_else(|| error("could not find the end of the raw string"))?
            }
            '(' | '[' | '{' => {
                open.push((first, rest));
                after
            }
            ')' | ']' | '}' => match (open.pop(), first) {
                (Some(('(', _)), ')') | (Some(('[', _)), ']') | (Some(('{', _)), '}') => after,
                _ => return Err(error("unexpected closing bracket")),
            },
            '$' => {
                let (name, after) = split_word(after);
                uses.lists.extend((!name.starts_with("cf.")).then_some(name));
                after
            }
            _ if is_in_word(first) => {
                let (word, after) = split_word(rest);
                uses.has_regex |= matches!(word, "matches" | "regex_replace");
                uses.fields.extend(word.contains('.').then_some(word));
                after
            }
            _ => {
                uses.has_regex |= first == '~';
                after
            }
        };
    }
    match open.pop() {
        Some((_, rest)) => Err(syntax_error(expression, rest, "this bracket is not closed")),
        None => Ok(uses),
    }
}

fn is_in_word(character: char) -> bool {
    character.is_ascii_alphanumeric() || matches!(character, '_' | '.')
}

fn split_word(text: &str) -> (&str, &str) {
    text.split_at(text.find(|character| !is_in_word(character)).unwrap_or(text.len()))
}

/// `text` begins after the opening quote.
fn after_string(text: &str) -> Option<&str> {
    let mut characters = text.chars();
    loop {
        match characters.next()? {
            '"' => return Some(characters.as_str()),
            '\\' => drop(characters.next()),
            _ => {}
        }
    }
}

/// `text` begins after the `r`.
fn after_raw_string(text: &str) -> Option<&str> {
    let (hashes, content) = text.split_once('"')?;
    content.split_once(&format!("\"{hashes}")).map(|(_, after)| after)
}

/// `rest` is the end of the expression, from the character that is wrong.
fn syntax_error(expression: &str, rest: &str, problem: &str) -> String {
    let before = &expression[..expression.len() - rest.len()];
    let row = before.matches('\n').count();
    let indent = before.rsplit('\n').next().unwrap_or_default().chars().count();
    let line = expression.lines().nth(row).unwrap_or_default();
    format!("Filter parsing error ({}:{}):\n{line}\n{:indent$}^ {problem}\n", row + 1, indent + 1, "")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn strings_hide_brackets_lists_and_operators() {
        for expression in [
            r#"http.user_agent contains "a\"b ( $list matches ~""#,
            r#"http.host eq "ü\\" and (http.request.headers["a"][0] in {"b"})"#,
            r#"http.request.uri.path eq r"\" or http.referer eq"(""#,
            r##"http.request.uri.path eq r#"a"$b("#"##,
            "ip.src in $cf.open_proxies",
        ] {
            let uses = scan(expression).unwrap();
            assert!(uses.lists.is_empty() && !uses.has_regex, "{expression}");
        }
    }

    #[test]
    fn lists_fields_and_regular_expressions_are_found() {
        assert_eq!(scan(r#"ssl and lower(http.host) eq "ip.src""#).unwrap().fields, ["http.host"]);
        assert_eq!(scan("(ip.src in $office_1) or ip.src in $b").unwrap().lists, ["office_1", "b"]);
        for expression in [r#"a matches r"\.json$""#, r#"a ~ "b""#, r#"regex_replace(a, "b", "${1}")"#] {
            assert_eq!(scan(expression), Ok(Uses { has_regex: true, ..Uses::default() }), "{expression}");
        }
    }

    #[test]
    fn an_unbalanced_quote_or_bracket_is_located() {
        for (expression, location) in [
            (r#"a eq "b\""#, "(1:6)"),
            (r##"a eq r#"b""##, "(1:6)"),
            ("a and\n (b", "(2:2)"),
            ("(ü]", "(1:3)"),
            ("a)", "(1:2)"),
        ] {
            let error = scan(expression).unwrap_err();
            assert!(error.contains(location), "{expression}: {error}");
        }
    }
}
