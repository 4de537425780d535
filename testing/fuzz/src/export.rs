//! Fuzzes three conversions of `kflare export`. The input serves as the configuration of cloudflared, and if it is JSON, as
//! a Page Rule and as the workload of external-dns. The text of a Page Rule must stay inside the string literals of an expression.

use cli::commands::sandbox::objects_of;
use cli::export::{Converted, cloudflared, external_dns, page_rules};
use kinds::Resource;
use serde_json::Value;

/// What a converted expression may have outside its literals, besides numbers and punctuation.
const WORDS: [&str; 11] = [
    "and",
    "cf.edge.server_port",
    "eq",
    "http.host",
    "http.request.full_uri",
    "http.request.uri",
    "http.request.uri.path",
    "not",
    "ssl",
    "wildcard",
    "wildcard_replace",
];

pub(crate) fn run(input: &[u8]) {
    if let Ok(converted) = cloudflared::convert(&String::from_utf8_lossy(input), "main", None) {
        assert_eq!(objects_of("tunnel.yaml", &converted.manifests).map(|all| all.len()).ok(), Some(2));
    }
    let Ok(input) = serde_json::from_slice::<Value>(input) else { return };
    for spec in page_rules::specs_of(&input, &mut Vec::new()).unwrap_or_default().values() {
        let expressions = [&spec["expression"], &spec["targetURL"]["expression"]];
        expressions.into_iter().filter_map(Value::as_str).for_each(check_expression);
    }
    let Ok(Converted { manifests: text, .. }) = external_dns::publishers(&[input], "main", None) else {
        return;
    };
    // Only a workload without a name gives a manifest that cannot be read.
    for publisher in objects_of("publisher.yaml", &text).unwrap_or_default() {
        let publisher = Resource { spec: publisher["spec"].clone(), ..Resource::default() };
        assert_eq!(routing::publisher::validate(&publisher), Ok(()), "{text}");
    }
}

fn check_expression(expression: &str) {
    let (mut outside, mut is_quoted, mut characters) = (String::new(), false, expression.chars());
    while let Some(character) = characters.next() {
        match character {
            '"' => is_quoted = !is_quoted,
            '\\' if is_quoted => assert!(matches!(characters.next(), Some('"' | '\\')), "{expression}"),
            _ => outside.extend((!is_quoted).then_some(character)),
        }
    }
    let mut words = outside.split([' ', '(', ')', ',']).filter(|word| !word.is_empty());
    assert!(
        !is_quoted && words.all(|word| WORDS.contains(&word) || word.parse::<u16>().is_ok()),
        "{expression}"
    );
}
