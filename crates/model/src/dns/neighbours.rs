//! Decides whether a record would break the records that its name already has, or those that depend on it.
//!
//! Cloudflare accepts each of these writes, so nothing else stops them:
//!
//! - a second mail policy of one sort, or an MX record beside a null MX ([`contradiction`]);
//! - a tunnel or a Worker in place of the address that an MX, SRV or NS record leads to ([`Dependents`]).

use std::collections::BTreeMap;

use kinds::hooks::dns_record::coexistence::{is_address, policy};
use kinds::hooks::domain_name::{canonical, is_below};
use kinds::names::routing::TUNNEL_DOMAIN;

use super::host::covering;
use super::record::LiveRecord;

/// The domains of the Cloudflare products that answer only HTTP.
const WEB_ONLY_DOMAINS: [&str; 3] = [TUNNEL_DOMAIN, "pages.dev", "workers.dev"];

/// The ports on which Cloudflare's proxy serves HTTP and HTTPS.
const WEB_PORTS: [u16; 13] = [80, 443, 2052, 2053, 2082, 2083, 2086, 2087, 2095, 2096, 8080, 8443, 8880];

/// The most aliases that are followed. It also ends a circle.
const ALIASES_MAX: usize = 8;

/// Returns true if a record leads to a tunnel or a Worker, which answer only HTTP.
pub fn is_web_only(kind: &str, content: &str) -> bool {
    kind == "CNAME" && WEB_ONLY_DOMAINS.iter().any(|domain| is_below(&canonical(content), domain))
}

/// Says why a name cannot have records of one type with both of these contents.
pub fn contradiction(kind: &str, name: &str, one: &str, other: &str) -> Option<String> {
    if kind == "MX" {
        let is_null = |content: &str| content.rsplit(' ').next() == Some(".");
        let why = "an MX record with the target \".\" refuses all mail, so it must be the name's only one";
        return (is_null(one) != is_null(other)).then(|| why.to_owned());
    }
    let sort = policy(kind, name, one).filter(|sort| policy(kind, name, other) == Some(sort))?;
    Some(only_one(sort))
}

/// Says why a name can have only one policy of this sort.
pub fn only_one(sort: &str) -> String {
    format!("receivers reject the {sort} records of a name that has more than one")
}

/// A record that sends something other than HTTP to the address of a name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Dependent {
    kind: &'static str,
    name: String,
    target: String,
}

impl Dependent {
    /// Returns `None` for any other record.
    pub fn of(kind: &str, name: &str, content: &str) -> Option<Self> {
        let kind = ["MX", "SRV", "NS"].into_iter().find(|known| *known == kind)?;
        // The content of an SRV record ends with its port and its target.
        let mut words = content.split_whitespace().rev();
        let target = canonical(words.next()?);
        let port = words.next().and_then(|port| port.parse().ok());
        if kind == "SRV" && port.is_some_and(|port| WEB_PORTS.contains(&port)) {
            return None;
        }
        Some(Self { kind, name: name.to_owned(), target })
    }

    /// Returns the names that a resolver passes on the way to its address. `answering` returns the name of the record that
    /// answers for a name, which may be a wildcard, with that record's target if it is a CNAME.
    pub fn way(&self, answering: impl Fn(&str) -> Option<(String, Option<String>)>) -> Vec<String> {
        let (mut names, mut next) = (Vec::new(), Some(self.target.clone()));
        for _ in 0..ALIASES_MAX {
            let Some(name) = next else { break };
            let Some((answering_name, target)) = answering(&name) else { break };
            names.extend([name, answering_name]);
            next = target;
        }
        names
    }

    /// Says why a host on its way cannot be a tunnel's or a Worker's, and what to do. It calls the host "it".
    pub fn message(&self, host: &str) -> String {
        let Self { kind, name, target } = self;
        let through = if target == host { String::new() } else { format!(" through {target}") };
        let (traffic, server) = match *kind {
            "MX" => ("mail", "mail server"),
            "NS" => ("DNS queries", "name server"),
            _ => ("its protocol", "server"),
        };
        format!(
            "the {kind} record of {name} leads to it{through}, and {traffic} cannot reach a tunnel or a Worker; give the \
             {server} a name of its own with an unproxied address, and point the {kind} record at that"
        )
    }
}

/// The names of a zone whose addresses other records need, each with one of those.
#[derive(Debug, Default)]
pub struct Dependents(BTreeMap<String, Dependent>);

impl Dependents {
    /// A name that has no address, or is a tunnel's or a Worker's already, has nothing to lose and is left out.
    pub fn of(zone: &str, records: &[LiveRecord]) -> Self {
        let all =
            records.iter().filter_map(|record| Dependent::of(&record.kind, &record.name, &record.content));
        let mut all = Vec::from_iter(all.filter(|dependent| is_below(&dependent.target, zone)));
        let mut by_host = BTreeMap::new();
        if all.is_empty() {
            return Self(by_host);
        }
        // The result must not depend on the order of Cloudflare's list. Mail is named first.
        all.sort_by(|a, b| (a.kind, &a.name, &a.target).cmp(&(b.kind, &b.name, &b.target)));
        let mut addresses: BTreeMap<&str, Option<&LiveRecord>> = BTreeMap::new();
        for record in records {
            let address = addresses.entry(&record.name).or_default();
            if is_address(&record.kind) {
                *address = Some(record);
            }
        }
        let answering = |name: &str| covering(name).find_map(|name| addresses.get(name.as_str()).copied())?;
        for dependent in all {
            let way = dependent.way(|name| {
                let record = answering(name)?;
                Some((record.name.clone(), (record.kind == "CNAME").then(|| canonical(&record.content))))
            });
            let last = way.last().and_then(|name| answering(name));
            if last.is_some_and(|last| !last.is_read_only && !is_web_only(&last.kind, &last.content)) {
                for name in way {
                    by_host.entry(name).or_insert_with(|| dependent.clone());
                }
            }
        }
        Self(by_host)
    }

    /// Says why the host must keep its address, if it must.
    pub fn objection(&self, host: &str) -> Option<String> {
        Some(self.0.get(host)?.message(host))
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn needed(lines: &[&str]) -> Vec<String> {
        let record = |line: &&str| {
            let [kind, name, content] = Vec::from_iter(line.splitn(3, ' '))[..] else { panic!("{line}") };
            LiveRecord::read(json!({"id": line, "type": kind, "name": name, "content": content}), false)
                .unwrap()
        };
        Dependents::of("a.com", &Vec::from_iter(lines.iter().map(record))).0.into_keys().collect()
    }

    #[test]
    fn every_name_on_the_way_of_mail_needs_its_address() {
        let (mx, apex) = ("MX a.com Mail.a.com.", "A a.com 192.0.2.7");
        assert_eq!(needed(&["MX a.com a.com", apex, "CNAME www.a.com a.com"]), ["a.com"]);
        assert_eq!(needed(&[mx, "CNAME mail.a.com a.com", apex]), ["a.com", "mail.a.com"]);
        assert_eq!(needed(&[mx, "CNAME mail.a.com mx.b.net", apex]), ["mail.a.com"]);
        assert_eq!(needed(&[mx, "A *.a.com 192.0.2.7"]), ["*.a.com", "mail.a.com"]);
        assert_eq!(needed(&["SRV _sip._tcp.a.com 5 5060 a.com", apex]), ["a.com"]);
    }

    #[test]
    fn a_name_with_nothing_to_lose_is_free() {
        let (mx, apex) = ("MX a.com mail.a.com", "A a.com 192.0.2.7");
        for lines in [
            &[mx, apex][..],
            &[mx, "CNAME mail.a.com 1.cfargotunnel.com"],
            &[mx, "TXT mail.a.com hello", "A *.a.com 192.0.2.7"],
            &["MX a.com mx.b.net", apex],
            &["SRV _matrix._tcp.a.com 5 443 a.com", apex],
        ] {
            assert_eq!(needed(lines), [""; 0], "{lines:?}");
        }
    }
}
