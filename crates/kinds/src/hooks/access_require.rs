//! Finds the `require` of an Access policy or group that nobody can meet. A user must match all of its rules, but is in only
//! one country, and has one IP address and one email address.

use std::fmt;
use std::net::IpAddr;

use serde_json::Value;

use crate::json::{as_text, items};

/// The rules that name one value of which a user has only one: what they name, and where a spec or Cloudflare has the value.
/// A reference is compared only with other references, because its ID is not known here.
const SINGLE: [(&str, &[&str]); 8] = [
    ("countries", &["/geo/countryCode", "/geo/country_code"]),
    ("email addresses", &["/email/email"]),
    ("email domains", &["/emailDomain/domain", "/email_domain/domain"]),
    ("login methods", &["/loginMethod/id", "/login_method/id"]),
    ("login methods", &["/loginMethod/identityProviderRef/name"]),
    ("service tokens", &["/serviceToken/tokenID", "/service_token/token_id"]),
    ("service tokens", &["/serviceToken/tokenRef/name"]),
    ("client certificates", &["/commonName/commonName", "/common_name/common_name"]),
];

/// Why nobody matches a policy or a group. The text says what the values are, such as "countries".
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unmeetable {
    /// Two rules of `require` exclude each other.
    WithinRequire(&'static str),
    /// Each rule of `include` is excluded by one of `require`.
    AgainstInclude(&'static str),
    /// A rule of `require` is also in `exclude`.
    Excluded,
}

impl fmt::Display for Unmeetable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::WithinRequire(values) => write!(
                f,
                "require names different {values}, and nobody matches them all; to ask for any one of them, include them in \
                 an AccessGroup, and require that group"
            ),
            Self::AgainstInclude(values) => write!(
                f,
                "include and require name different {values}, and nobody matches both; correct one of the two"
            ),
            Self::Excluded => write!(f, "a rule of require is also under exclude; remove one of the two"),
        }
    }
}

/// Judges a spec, or an object of Cloudflare, by its own rules.
#[must_use]
pub fn unmeetable(rules: &Value) -> Option<Unmeetable> {
    let required = items(rules, "require");
    let against = |rule: &Value, others: &[Value]| others.iter().find_map(|other| conflict(rule, other));
    if let Some(values) = required.iter().enumerate().find_map(|(at, rule)| against(rule, &required[..at])) {
        return Some(Unmeetable::WithinRequire(values));
    }
    if required.iter().any(|rule| items(rules, "exclude").contains(rule)) {
        return Some(Unmeetable::Excluded);
    }
    let conflicts: Option<Vec<_>> =
        items(rules, "include").iter().map(|rule| against(rule, required)).collect();
    conflicts?.pop().map(Unmeetable::AgainstInclude)
}

/// Returns the warning for the spec of a policy or a group.
pub(super) fn remark(spec: &Value) -> Option<String> {
    unmeetable(spec).map(|why| format!("it applies to nobody, because {why}"))
}

/// Returns what two rules name, if no user can match both.
fn conflict(first: &Value, second: &Value) -> Option<&'static str> {
    let differ = |first: &str, second: &str| !first.eq_ignore_ascii_case(second);
    for (values, pointers) in SINGLE {
        if let (Some(first), Some(second)) = (value(first, pointers), value(second, pointers))
            && differ(first, second)
        {
            return Some(values);
        }
    }
    if let (Some(first), Some(second)) = (domain(first), domain(second)) {
        return differ(first, second).then_some("email domains");
    }
    let (first, second) = (Range::read(first)?, Range::read(second)?);
    (!first.overlaps(second)).then_some("IP addresses")
}

fn value<'r>(rule: &'r Value, pointers: &[&str]) -> Option<&'r str> {
    let text = pointers.iter().find_map(|pointer| rule.pointer(pointer)?.as_str())?;
    Some(text.trim().trim_start_matches('@'))
}

/// Returns the domain of the email addresses that a rule names.
fn domain(rule: &Value) -> Option<&str> {
    value(rule, &["/email/email", "/emailDomain/domain", "/email_domain/domain"])?.rsplit('@').next()
}

/// A range of IP addresses.
#[derive(Clone, Copy)]
struct Range {
    is_v4: bool,
    /// The address, starting at the highest bit.
    bits: u128,
    prefix: u32,
}

impl Range {
    fn read(rule: &Value) -> Option<Self> {
        let written = as_text(&rule["ip"]["ip"]);
        let (address, prefix) = written.split_once('/').unwrap_or((written, "128"));
        let prefix = prefix.parse().ok()?;
        Some(match address.parse().ok()? {
            IpAddr::V4(address) => {
                Self { is_v4: true, bits: u128::from(address.to_bits()) << (u128::BITS - u32::BITS), prefix }
            }
            IpAddr::V6(address) => Self { is_v4: false, bits: address.to_bits(), prefix },
        })
    }

    fn overlaps(self, other: Self) -> bool {
        let common_bits = (self.bits ^ other.bits).leading_zeros();
        self.is_v4 == other.is_v4 && common_bits >= self.prefix.min(other.prefix)
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn country(code: &str) -> Value {
        json!({ "geo": { "countryCode": code } })
    }

    #[test]
    fn two_required_rules_conflict_only_if_no_user_matches_both() {
        let ip = |range: &str| json!({ "ip": { "ip": range } });
        let email = |address: &str| json!({ "email": { "email": address } });
        let domain = |name: &str| json!({ "email_domain": { "domain": name } });
        let method = |name: &str| json!({ "loginMethod": { "identityProviderRef": { "name": name } } });
        let group = |id: &str| json!({ "group": { "id": id } });
        for (first, second, values) in [
            (country("DE"), country("FR"), Some("countries")),
            (country("DE"), country("de"), None),
            (country("DE"), ip("192.0.2.1"), None),
            (ip("192.0.2.1"), ip("192.0.2.2/32"), Some("IP addresses")),
            (ip("192.0.2.0/24"), ip("2001:db8::/32"), Some("IP addresses")),
            (ip("192.0.2.0/24"), ip("192.0.2.7"), None),
            (ip("192.0.2.7/32"), ip("192.0.2.7"), None),
            (email("a@example.com"), email("b@example.com"), Some("email addresses")),
            (email("a@example.com"), domain("example.net"), Some("email domains")),
            (email("a@example.com"), domain("@Example.com"), None),
            (method("okta"), method("pin"), Some("login methods")),
            (group("a"), group("b"), None),
        ] {
            let rules = json!({ "include": [{ "everyone": {} }], "require": [first, second] });
            assert_eq!(unmeetable(&rules), values.map(Unmeetable::WithinRequire), "{rules}");
        }
    }

    #[test]
    fn a_required_rule_must_fit_one_included_rule_and_no_excluded_one() {
        let judged = |include: Value, exclude: Value| {
            unmeetable(&json!({ "include": include, "require": [country("DE")], "exclude": exclude }))
        };
        assert_eq!(judged(json!([country("FR")]), json!([])), Some(Unmeetable::AgainstInclude("countries")));
        assert_eq!(judged(json!([country("FR"), country("DE")]), json!([country("FR")])), None);
        assert_eq!(judged(json!([{ "everyone": {} }]), json!([country("DE")])), Some(Unmeetable::Excluded));
    }
}
