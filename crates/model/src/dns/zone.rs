//! Finds the Cloudflare zone of a hostname: the zone whose name is its longest suffix on a label boundary.

use kinds::hooks::domain_name::is_below;

/// A zone that the API token can access.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Zone {
    /// The zone ID in Cloudflare.
    pub id: String,
    /// The zone name, in lower case.
    pub name: String,
}

/// The zone that a host's records belong to. Of several zones with one name, the last is used.
#[must_use]
pub fn zone_of<'z>(host: &str, zones: &'z [Zone]) -> Option<&'z Zone> {
    let holds = |zone: &&Zone| is_below(host, &zone.name);
    zones.iter().filter(holds).max_by_key(|zone| zone.name.len())
}

/// Whether the host is too deep for the zone's universal certificate, which covers the apex and one subdomain level.
#[must_use]
pub fn is_deeper_than_certificate(host: &str, zone: &str) -> bool {
    is_below(host, zone) && host.matches('.').count() > zone.matches('.').count() + 1
}

#[cfg(test)]
mod tests {
    use super::*;

    fn zones(names: &[&str]) -> Vec<Zone> {
        names.iter().map(|name| Zone { id: format!("id-{name}"), name: (*name).to_owned() }).collect()
    }

    #[test]
    fn a_zone_ends_at_a_label_and_the_longest_one_counts() {
        for order in [
            ["example.com", "dev.example.com", "myexample.com"],
            ["myexample.com", "dev.example.com", "example.com"],
        ] {
            let zones = zones(&order);
            let of = |host| zone_of(host, &zones).map(|zone| zone.name.as_str());
            assert_eq!(of("test.myexample.com"), Some("myexample.com"));
            assert_eq!(of("app.dev.example.com"), Some("dev.example.com"));
            assert_eq!(of("dev.example.com"), Some("dev.example.com"));
            assert_eq!(of("*.dev.example.com"), Some("dev.example.com"));
            assert_eq!(of("*.example.com"), Some("example.com"));
            assert_eq!(of("example.com"), Some("example.com"));
            assert_eq!(of("paperless.example.usa"), None);
            assert_eq!(of("com"), None);
        }
        assert_eq!(zone_of("example.com", &zones(&[""])), None);
    }

    #[test]
    fn certificates_reach_one_level() {
        let deep =
            ["test.dev.example.com", "*.dev.example.com", "dev.example.com", "*.example.com", "example.com"];
        assert_eq!(
            deep.map(|host| is_deeper_than_certificate(host, "example.com")),
            [true, true, false, false, false]
        );
    }
}
