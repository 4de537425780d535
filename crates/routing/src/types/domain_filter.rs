//! Limits routing to some domains, as `--domain-filter` does in external-dns.

use kinds::hooks::domain_name::{self, is_below};
use model::dns::host::is_dns_name;

use super::exposure::Exposed;
use super::notice::Notice;

/// The domains that kflare may serve. Without any, it serves all.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DomainFilter(pub Vec<Domain>);

/// One entry of a [`DomainFilter`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Domain {
    /// The name in lower case and punycode.
    name: String,
    /// Whether it was written with a leading dot, which matches only subdomains.
    excludes_apex: bool,
}

impl Domain {
    /// Parses an entry. An empty one is `None`, so that an empty environment variable sets no filter.
    ///
    /// # Errors
    /// Returns a message if the entry is not a domain name.
    pub fn parse(entry: &str) -> Result<Option<Self>, String> {
        let (entry, rest) = (entry.trim(), entry.trim().strip_prefix('.'));
        if entry.is_empty() {
            return Ok(None);
        }
        let name = domain_name::parse(rest.unwrap_or(entry)).map_err(|error| error.to_string())?;
        if !is_dns_name(&name) {
            return Err(
                "expected a domain such as example.com, or .example.com for its subdomains only".to_owned()
            );
        }
        Ok(Some(Self { name, excludes_apex: rest.is_some() }))
    }
}

impl DomainFilter {
    /// Whether a host may be served. A wildcard may if everything that it covers may.
    #[must_use]
    pub fn includes(&self, host: &str) -> bool {
        let holds =
            |domain: &Domain| is_below(host, &domain.name) && !(domain.excludes_apex && host == domain.name);
        self.0.is_empty() || self.0.iter().any(holds)
    }

    /// Removes the hosts that may not be served from a route, with a warning for each.
    pub(crate) fn restrict(&self, exposed: &mut Exposed) {
        if !self.0.is_empty() {
            exposed.deny_hosts(|host, _| {
                (!self.includes(host)).then(|| Notice::HostFiltered { host: host.to_owned() })
            });
            // Its DNS record may remain, so it must not fall through to another namespace's rule without a host.
            exposed.skipped_hosts.extend(exposed.denied_hosts.iter().cloned());
        }
    }

    /// Whether a zone can hold a host that may be served.
    #[must_use]
    pub fn overlaps(&self, zone: &str) -> bool {
        self.includes(zone) || self.0.iter().any(|domain| is_below(&domain.name, zone))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_domain_includes_its_subdomains_and_a_leading_dot_excludes_the_domain_itself() {
        let entries = ["Example.com.", " .dev.example.org", "", "müller.example"];
        let filter =
            DomainFilter(entries.into_iter().filter_map(|entry| Domain::parse(entry).unwrap()).collect());
        assert!(
            ["*.example.com", "https://example.com", "a..b"]
                .into_iter()
                .all(|entry| Domain::parse(entry).is_err())
        );
        let inside = [
            "example.com",
            "*.example.com",
            "a.dev.example.org",
            "*.dev.example.org",
            "xn--mller-kva.example",
        ];
        let outside = ["myexample.com", "dev.example.org", "*.example.org", "example.com.example.net"];
        assert_eq!(
            (inside.map(|host| filter.includes(host)), outside.map(|host| filter.includes(host))),
            ([true; 5], [false; 4])
        );
        let zones = [
            "example.com",
            "sub.example.com",
            "example.org",
            "dev.example.org",
            "www.example.org",
            "example.net",
        ];
        assert_eq!(zones.map(|zone| filter.overlaps(zone)), [true, true, true, true, false, false]);
        assert!(DomainFilter::default().includes("example.net"));
    }
}
