//! A textual check of JavaScript for `import` and `export` statements, in place of starting the Worker.
//!
//! It is not a parser. It skips comments and strings, and accepts every other syntax error.

use std::sync::LazyLock;

use regex::Regex;

/// Comments, strings, words and single characters. A quote in a regular expression hides at most the rest of its line.
static TOKEN: LazyLock<Regex> = LazyLock::new(|| {
    let pattern = r#"(?x)
        //[^\n]* | /\*(?s:.*?)\*/
        | "(?:[^"\\\n]|\\.)*" | '(?:[^'\\\n]|\\.)*' | `(?s:[^`\\]|\\.)*`
        | [0-9A-Za-z_$]+ | \\. | \S"#;
    Regex::new(pattern).unwrap_or_else(|error| panic!("the token pattern is invalid: {error}"))
});
/// What can follow `export` in a statement, as opposed to a property called `export`.
const EXPORTED: [&str; 9] = ["default", "const", "let", "var", "function", "class", "async", "{", "*"];
const HANDLERS: [&str; 5] = ["fetch", "scheduled", "queue", "email", "tail"];

/// The statements that make a script an ES module.
#[derive(Debug, Default, PartialEq)]
pub(super) struct Outline<'a> {
    pub(super) has_export: bool,
    /// The specifiers of static imports and re-exports.
    pub(super) imports: Vec<&'a str>,
    /// The event handlers that the script mentions.
    pub(super) handlers: Vec<&'static str>,
}

pub(super) fn outline(source: &str) -> Outline<'_> {
    let mut tokens = vec![""];
    let is_code = |token: &&str| !token.starts_with("//") && !token.starts_with("/*");
    tokens.extend(TOKEN.find_iter(source).map(|token| token.as_str()).filter(is_code));
    let mut outline = Outline::default();
    for window in tokens.windows(3) {
        match *window {
            [".", ..] => {}
            [_, "export", next] if EXPORTED.contains(&next) => outline.has_export = true,
            [_, "import" | "from", next] => outline.imports.extend(unquoted(next)),
            _ => {}
        }
    }
    let is_mentioned = |name: &&str| tokens.iter().any(|token| unquoted(token).unwrap_or(token) == *name);
    outline.handlers = HANDLERS.into_iter().filter(is_mentioned).collect();
    outline
}

fn unquoted(token: &str) -> Option<&str> {
    token.strip_prefix(['"', '\''])?.strip_suffix(['"', '\''])
}

/// The module that a relative import in `importer` names. `None` for other specifiers, such as `node:fs`.
pub(super) fn resolve(importer: &str, specifier: &str) -> Option<String> {
    if !specifier.starts_with("./") && !specifier.starts_with("../") {
        return None;
    }
    let mut path: Vec<&str> = Vec::new();
    for segment in importer.split('/').chain([".."]).chain(specifier.split('/')) {
        match segment {
            "." => {}
            ".." => drop(path.pop()),
            name => path.push(name),
        }
    }
    Some(path.join("/"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn statements_are_found_outside_comments_and_strings() {
        let module = outline(
            "import a from './a.js'; import \"b\"; export { c } from './c.js'; x = /'/;\nexport default { fetch }",
        );
        assert_eq!(
            module,
            Outline { has_export: true, imports: vec!["./a.js", "b", "./c.js"], handlers: vec!["fetch"] }
        );
        let plain = "// export default\n/* import 'a' */ x = `\nexport default` + 'export const'; \
            y = { export: a.export * 2 };";
        assert_eq!(outline(plain), Outline::default());
    }

    #[test]
    fn relative_imports_resolve_against_the_importer() {
        assert_eq!(resolve("src/main.js", "./lib/a.js").as_deref(), Some("src/lib/a.js"));
        assert_eq!(resolve("src/main.js", "../a.js").as_deref(), Some("a.js"));
        assert_eq!(resolve("main.js", "cloudflare:workers"), None);
    }
}
