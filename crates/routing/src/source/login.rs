//! Parses the annotation `kflare.dev/login`.

use std::sync::Arc;

use kinds::Key;
use kinds::names::{ACCESS, LOGIN, PUBLIC};
use kinds::resource::Meta;
use model::dns::host::is_dns_name;
use model::limits::{LOGIN_ADDRESSES_MAX, LOGIN_MISTAKES_MAX, LOGIN_POLICIES_MAX, LOST_NAME_BYTES_MAX};
use model::{mail_providers, shortened};

use crate::types::RouteIdentity;
use crate::types::login::{Admitted, LoginRequest};

/// The length of a mail address that SMTP allows.
const ADDRESS_BYTES_MAX: usize = 254;

/// Returns the valid items of a route's annotation, and a message for each mistake.
pub(super) fn parse(route: &Meta) -> Option<(Admitted, Vec<String>)> {
    let value = route.raw_annotation(LOGIN)?.to_ascii_lowercase();
    let mut admitted = Admitted { namespace: route.namespace.clone(), ..Admitted::default() };
    let (mut mistakes, items) = (Vec::new(), items(&value));
    if items.is_empty() {
        mistakes.push(format!("annotation {LOGIN} is empty; list who may enter, as in \"you@example.com\""));
    }
    if route.raw_annotation(ACCESS).is_some() {
        mistakes.push(format!("the route has both annotation {LOGIN} and {ACCESS}; remove one"));
    }
    if route.raw_annotation(PUBLIC) == Some("true") {
        mistakes.push(format!("the route has both annotation {LOGIN} and {PUBLIC}; remove one"));
    }
    mistakes.extend(route.raw_annotation(MISTAKE).map(str::to_owned));
    for item in &items {
        if let Err(problem) = add(&mut admitted, item) {
            mistakes.push(mistake(item, &problem));
        }
    }
    mistakes.truncate(LOGIN_MISTAKES_MAX);
    Some((admitted, mistakes))
}

/// Returns the request of a route for the login of a host. It shares the list with the route's request for `other_host`.
pub(super) fn request(
    metadata: &Meta,
    route: &RouteIdentity,
    host: &str,
    other_host: Option<&LoginRequest>,
) -> Option<LoginRequest> {
    let application = Key::new(&metadata.namespace, host);
    if let Some(other) = other_host {
        return Some(LoginRequest { application, ..other.clone() });
    }
    let (admitted, mistakes) = parse(metadata)?;
    Some(LoginRequest { application, route: route.clone(), admitted: Arc::new(admitted), mistakes })
}

/// Describes an item that does not apply. `problem` has the fix.
pub(crate) fn mistake(item: &str, problem: &str) -> String {
    format!("{:?} in annotation {LOGIN} {problem}", shortened(item, LOST_NAME_BYTES_MAX))
}

/// Splits a value into its items. A space separates too, because YAML can fold a line break into one.
fn items(value: &str) -> Vec<String> {
    let mut items = Vec::new();
    for part in value.split([',', '\n']) {
        let mut words = part.split_whitespace().peekable();
        while let Some(word) = words.next() {
            // Read as two items, `bob @example.com` would admit the whole domain.
            match words.next_if(|next| next.starts_with('@') && !word.contains(['@', '/'])) {
                Some(domain) => items.push(format!("{word} {domain}")),
                None => items.push(word.to_owned()),
            }
        }
    }
    items
}

fn add(admitted: &mut Admitted, item: &str) -> Result<(), String> {
    let Some((name, domain)) = item.split_once('@') else { return add_policy(admitted, item) };
    let is_name_byte = |byte: u8| byte.is_ascii_alphanumeric() || b"!#$%&'+-./=?^_`{|}~".contains(&byte);
    let is_valid = name.bytes().all(is_name_byte)
        && !name.starts_with('\'')
        && is_dns_name(domain)
        && domain.contains('.')
        && item.len() <= ADDRESS_BYTES_MAX;
    if !is_valid {
        return Err(MALFORMED.to_owned());
    }
    if name.is_empty() && mail_providers::find(domain).is_some() {
        return Err(
            "is a public mail domain, at which anybody can get an address; list the addresses instead"
                .to_owned(),
        );
    }
    if admitted.size() == LOGIN_ADDRESSES_MAX {
        return Err(format!(
            "is past the limit of {LOGIN_ADDRESSES_MAX} addresses; use a mail domain or an AccessPolicy"
        ));
    }
    if name.is_empty() {
        admitted.domains.insert(domain.to_owned());
    } else {
        admitted.addresses.insert(item.to_owned());
    }
    Ok(())
}

const MALFORMED: &str = "is malformed; write an address as you@example.com, a mail domain as @example.com, or an \
                         AccessPolicy as name or namespace/name, and separate them with commas";

fn add_policy(admitted: &mut Admitted, item: &str) -> Result<(), String> {
    let (namespace, name) = item.split_once('/').unwrap_or((&admitted.namespace, item));
    if !is_dns_name(namespace) || namespace.contains('.') || !is_dns_name(name) {
        return Err(MALFORMED.to_owned());
    }
    if admitted.policies.len() == LOGIN_POLICIES_MAX {
        return Err(format!("is past the limit of {LOGIN_POLICIES_MAX} policies; remove some"));
    }
    let key = Key::new(namespace, name);
    admitted.policies.insert(key);
    Ok(())
}

/// Holds the description of a misspelled annotation in kflare's copy of a route. No real key can contain a space.
pub(super) const MISTAKE: &str = "access mistake";

#[cfg(test)]
mod tests {
    use super::*;

    fn parsed(value: &str) -> (Admitted, Vec<String>) {
        let annotations = [(LOGIN.to_owned(), value.to_owned())].into();
        parse(&Meta { namespace: "shop".to_owned(), annotations, ..Meta::default() }).unwrap()
    }

    #[test]
    fn case_spaces_line_breaks_order_and_a_trailing_comma_do_not_matter() {
        let clean = parsed("o'neil+x@example.com,@example.org,default/staff,admins");
        assert_eq!(clean.0.addresses, ["o'neil+x@example.com".to_owned()].into());
        assert_eq!(clean.0.domains, ["example.org".to_owned()].into());
        assert_eq!(clean.0.policies, [Key::new("default", "staff"), Key::new("shop", "admins")].into());
        assert!(clean.1.is_empty());
        for value in [
            " O'Neil+X@Example.COM , @EXAMPLE.org,\tDefault/Staff, shop/admins, admins,",
            "admins\r\n@example.org\r\ndefault/staff\r\no'neil+x@example.com\r\n",
            "o'neil+x@example.com @example.org\u{a0}default/staff admins\n",
        ] {
            assert_eq!(parsed(value), clean, "{value}");
        }
    }

    #[test]
    fn a_mistake_admits_nobody_and_is_named() {
        let malformed = "bob@ bob@example bob@@example.com *@example.com @*.example.com <bob@example.com> \
                         bob@example.com;eve@example.com \"bob@example.com\" mailto:bob@example.com a/b/c /staff * @";
        for item in malformed.split(' ').chain(["bob @example.com", "@gmail.com"]) {
            let (admitted, mistakes) = parsed(item);
            assert_eq!(admitted, parsed("").0, "{item}");
            assert!(mistakes.len() == 1 && mistakes[0].starts_with(&format!("{item:?}")), "{mistakes:?}");
        }
        assert!(parsed(" , ").1[0].contains("is empty"));
        assert_eq!(parsed("bob@example.com staff @example.org").0, parsed("bob@example.com").0);
        assert!(parsed("bob@gmail.com").1.is_empty());
    }

    #[test]
    fn items_past_the_limit_are_refused() {
        let value = Vec::from_iter((0..2000).map(|number| format!("u{number}@example.com"))).join(",");
        let (admitted, mistakes) = parsed(&value);
        assert_eq!((admitted.addresses.len(), mistakes.len()), (LOGIN_ADDRESSES_MAX, LOGIN_MISTAKES_MAX));
    }
}
