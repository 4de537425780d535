//! Fuzzes the model of cloudflared: Go regular expressions, service URLs, hostnames and whole configurations.
//!
//! The input is a configuration as JSON, or five lines: a hostname, a service, two expressions and a request path.

use kinds::cloudflared::{Configuration, PathExpression, check_hostname, check_service, is_beside_connector};
use serde_json::{Value, json};

use crate::wording::is_fit;

/// The longest error, whatever it quotes.
const ERROR_CHARACTERS: usize = 1_000;
/// The longest request path. Matching takes time in proportion to it, times the size of the expression.
const PATH_BYTES_MAX: usize = 128;

pub(crate) fn run(input: &[u8]) {
    if let Ok(config) = serde_json::from_slice::<Value>(input) {
        is_valid(&config);
        return;
    }
    let mut lines = input.splitn(5, |byte| *byte == b'\n');
    let [host, service, one, other] =
        [(); 4].map(|()| String::from_utf8_lossy(lines.next().unwrap_or_default()));
    let path = lines.next().unwrap_or_default();
    check_rule(&host, &service, &one);
    check_alternatives(&one, &other, &path[..path.len().min(PATH_BYTES_MAX)]);
}

fn is_valid(config: &Value) -> bool {
    Configuration::read(config).inspect_err(|error| is_fit(&error.to_string(), ERROR_CHARACTERS)).is_ok()
}

/// Callers check the parts of a rule one by one, and rely on the configuration being valid if they all are.
fn check_rule(host: &str, service: &str, path: &str) {
    let rule = json!({ "hostname": host, "service": service, "path": path });
    let is_catch_all = matches!(host, "" | "*") && path.is_empty();
    let are_parts_valid =
        check_hostname(host).is_ok() && check_service(service).is_ok() && PathExpression::parse(path).is_ok();
    let config = json!({ "ingress": [rule, { "service": "http_status:404" }] });
    assert_eq!(is_valid(&config), are_parts_valid && !is_catch_all, "{config}");
    let _ = (is_beside_connector(service), Configuration::host_of_url(service));
}

/// An alternation matches exactly if one of its parts does.
fn check_alternatives(one: &str, other: &str, path: &[u8]) {
    let matches = |expression: &str| PathExpression::parse(expression).ok().map(|it| it.matches(path));
    let both = format!("(?:{one})|(?:{other})");
    // An open `\Q` would quote the closing parenthesis.
    if let (Some(first), Some(second), Some(either)) = (matches(one), matches(other), matches(&both))
        && !both.contains(r"\Q")
    {
        assert_eq!(either, first || second, "{both:?} on {path:?}");
    }
}
