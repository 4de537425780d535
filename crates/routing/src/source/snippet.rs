//! Finds the directives of a proxy's configuration snippet that can decide who gets in.

/// The starts of the directives that only set headers, rewrite a response, or tune the way to the backend. A condition or a block
/// keeps nobody out by itself either.
const HARMLESS: &str = "more_ add_header add_trailer proxy_ grpc_ fastcgi_ uwsgi_ sub_filter expires gzip client_ keepalive_ \
                        location if error_page access_log error_log http-response";

/// The actions of HAProxy's `http-request` that only set headers.
const HEADER_ACTIONS: [&str; 4] = ["set-header", "add-header", "del-header", "replace-header"];

/// Returns the directives of a snippet in lower case, without those that are known to let every visitor in.
pub(super) fn directives(snippet: &str) -> Vec<String> {
    let (mut all, mut current) = (Vec::new(), String::new());
    let (mut quote, mut is_comment) = (None, false);
    for character in snippet.chars() {
        match (character, quote) {
            // HAProxy ends a directive with its line. So an unbalanced quote hides no more than that line.
            ('\n', _) => {
                (quote, is_comment) = (None, false);
                all.push(std::mem::take(&mut current));
            }
            _ if is_comment => {}
            ('#', None) if current.chars().next_back().is_none_or(char::is_whitespace) => is_comment = true,
            (';' | '{' | '}', None) => all.push(std::mem::take(&mut current)),
            _ => {
                if quote == Some(character) {
                    quote = None;
                } else if quote.is_none() && ['"', '\''].contains(&character) {
                    quote = Some(character);
                }
                current.push(character);
            }
        }
    }
    all.push(current);
    all.retain(|directive| !is_harmless(directive));
    all
}

fn is_harmless(directive: &str) -> bool {
    let mut words = directive.split_whitespace();
    match words.next() {
        None => true,
        Some("http-request") => words.next().is_some_and(|action| HEADER_ACTIONS.contains(&action)),
        // A line that starts with a quote continues the arguments of a directive.
        Some(name) => {
            name.starts_with(['"', '\'']) || HARMLESS.split_whitespace().any(|start| name.starts_with(start))
        }
    }
}
