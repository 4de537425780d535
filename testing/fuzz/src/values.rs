//! Fuzzes the parsers of single values: flags, names, tokens, quantities, rule expressions, and what kflare stores in
//! annotations and TXT records. Each gets the whole input.

use std::net::Ipv4Addr;

use cf_api::sanitize::one_line;
use cf_api::token::Secret;
use cli::commands::sandbox::edge_host;
use cli::output::terminal::{escaped, harmless};
use kinds::hooks::domain_name;
use kinds::{Resource, duration, names};
use model::dns::owner_record;
use model::registry::Registry;
use model::{CreateIntent, namespace_lists, selector};
use routing::connector::{Customization, quantity};
use routing::publisher::public_address;
use routing::types::comment::{Template, Variables};
use routing::types::domain_filter::{Domain, DomainFilter};
use serde_json::json;

use crate::wording::is_fit;

const ZONE: &str = "example.com";
const HOST: &str = "www.example.com";
/// The length to which comments and messages are cut.
const CHARACTERS_MAX: usize = 100;

pub(crate) fn run(input: &[u8]) {
    let text = &*String::from_utf8_lossy(input);
    check_flags(text);
    check_domain(text);
    check_owner_record(text);
    check_create_intent(text);
    check_lists(text);
    check_registry(text);
    if let Ok(address) = public_address(text, "A") {
        assert!(
            address.parse::<Ipv4Addr>().is_ok_and(|it| !it.is_private() && !it.is_loopback()),
            "{address}"
        );
    }
    if let Some(billionths) = quantity(text) {
        assert_eq!(quantity(&format!("{billionths}n")), Some(billionths));
    }
    if let Some(host) = edge_host(text) {
        assert!(host.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-' | b'_' | b'.')));
        assert_eq!(edge_host(&format!("{}.:80", host.to_ascii_uppercase())), Some(host));
    }
    if let Ok(token) = Secret::parse(input) {
        assert_eq!(token.expose(), text.trim().as_bytes());
    }
    is_fit(&one_line(text, CHARACTERS_MAX), CHARACTERS_MAX);
    is_fit(&harmless(text), usize::MAX);
    is_fit(&escaped(text), usize::MAX);
}

fn check_flags(text: &str) {
    if let Ok(nanoseconds) = duration::nanoseconds(text) {
        assert_eq!(duration::nanoseconds(&format!("{nanoseconds}ns")), Ok(nanoseconds));
    }
    if let Ok(selector) = selector::parse(text) {
        assert!(namespace_lists::is_valid(&selector), "{selector}");
    }
    if let Ok(Some(template)) = Template::read(text) {
        let variables = Variables { tunnel_name: "main", tunnel_id: "1", hostname: HOST };
        assert!(template.render(variables, CHARACTERS_MAX).chars().count() <= CHARACTERS_MAX);
    }
    let _ = Customization::read(text);
}

fn check_domain(text: &str) {
    let canonical = domain_name::canonical(text);
    assert_eq!(domain_name::canonical(&canonical), canonical);
    if let Ok(name) = domain_name::parse(text) {
        assert_eq!(name, canonical);
        assert_eq!(domain_name::parse(&name), Ok(name));
    }
    if let Ok(Some(domain)) = Domain::parse(text) {
        let name = domain_name::canonical(text.trim().trim_start_matches('.'));
        let filter = DomainFilter(vec![domain]);
        assert!(filter.includes(&format!("www.{name}")) && !filter.includes(&format!("www{name}")));
    }
}

/// The text serves as the content of a record, and as the name of a tunnel.
fn check_owner_record(text: &str) {
    for is_hashed in [false, true] {
        let name = owner_record::name(HOST, ZONE, is_hashed);
        let _ = owner_record::read(&name, text, ZONE);
        let content = owner_record::content(&name, HOST, text);
        // Cloudflare may return the content in quotes.
        for content in [json!(content).to_string(), content] {
            let (host, owner) = owner_record::read(&name, &content, ZONE).expect("an ownership record");
            assert_eq!((host.as_str(), owner.tunnel.as_str()), (HOST, text));
        }
    }
}

/// Any editor of the zone can write a registry record. Its parsed content must be safe to display, and must round-trip.
fn check_registry(text: &str) {
    let name = format!("1.other.{}.{ZONE}", names::REGISTRY_LABEL);
    let mut registry = Registry::default();
    (registry.identity.id, registry.identity.owner, registry.identity.name) =
        ("own".into(), "a".into(), "b".into());
    registry.fold([json!({ "id": "1", "name": name, "content": text })].into_iter(), false);
    let other = registry.others().next().expect("a record counts even if it is malformed").clone();
    is_fit(&other.to_string(), 2 * CHARACTERS_MAX);
    let written = registry.changes(&other.entries, usize::MAX);
    registry.fold(written.into_iter().map(|change| change.item), false);
    assert_eq!(registry.own().map(|own| own.entries.clone()).unwrap_or_default(), other.entries);
}

/// Users can edit the creating annotation, so it can hold any key and any time.
fn check_create_intent(text: &str) {
    let read = |value: String| {
        let mut resource = Resource::default();
        resource.metadata.annotations.insert(names::CREATING.to_owned(), value);
        CreateIntent::of(&resource)
    };
    let Some(intent) = read(text.to_owned()) else { return };
    let _ = (intent.parts(&["content", "name", "type"]), intent.send_by());
    let _ = intent.may_have_created(&json!({ "created_on": "2026-01-01T00:00:00Z" }), "/created_on");
    assert_eq!(read(intent.to_string()), Some(intent));
}

/// A rule uses only lists that its expression names outside of string literals.
fn check_lists(text: &str) {
    let kind = kinds::kind("WAFCustomRule").expect("the kind");
    let lists = |expression: &str| {
        kind.lists(&Resource { spec: json!({ "expression": expression }), ..Resource::default() })
    };
    assert!(lists(text).iter().all(|name| text.contains(&format!("${name}"))));
    assert_eq!(lists(&format!("http.host eq {} or ip.src in $office", json!(text))), ["office"]);
}
