//! Detects a record name that was probably meant as a full name in another domain. Cloudflare appends the zone to it.

use serde_json::Value;

use crate::hooks::domain_name::{canonical, in_zone};
use crate::json::text;

/// Top-level domains that are rarely the name of a subdomain. Most others often are, such as `dev`, `app` and `eu`.
const TOP_LEVEL: [&str; 8] = ["com", "org", "net", "edu", "gov", "io", "biz", "xyz"];

/// The labels under which countries register domains, as in `co.uk`.
const SECOND_LEVEL: [&str; 6] = ["co", "com", "org", "net", "gov", "ac"];

/// The length of a country's top-level domain.
const COUNTRY_LENGTH: usize = 2;

/// The longest label that counts as a top-level domain after the zone's own name, as in `example.dev`. Longer ones are
/// more often words such as `staging`.
const SHORT_TOP_LEVEL_MAX: usize = 3;

/// Returns the warning for such a name. A name that ends in the zone gets none, which is the way to confirm it.
pub(super) fn remark(spec: &Value, zone: &str) -> Option<String> {
    let written = text(spec, "name");
    let (name, full) = (canonical(written), in_zone(written, zone).ok()?);
    (name != full && looks_like_domain(&name, zone)).then(|| {
        format!(
            "spec.name is not in the zone {zone}, so the record is named {full}; recreate the DNSRecord with the Zone of \
             that domain in spec.zoneRef, or with the full name in spec.name if it is right"
        )
    })
}

fn looks_like_domain(name: &str, zone: &str) -> bool {
    let mut labels = name.rsplit('.');
    let (Some(last), Some(second)) = (labels.next(), labels.next()) else { return false };
    let is_word = last.bytes().all(|byte| byte.is_ascii_alphabetic());
    is_word
        && !second.starts_with(['_', '*'])
        && (TOP_LEVEL.contains(&last)
            || last.len() == COUNTRY_LENGTH && SECOND_LEVEL.contains(&second) && labels.next().is_some()
            || last.len() <= SHORT_TOP_LEVEL_MAX && zone.split('.').next() == Some(second))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn only_names_that_end_like_another_domain_get_a_warning() {
        let warns = |name: &str| remark(&json!({ "name": name }), "example.com").is_some();
        let others =
            "app.example.org exmaple.com *.shop.NET _dmarc.example.org shop.co.uk www.example.de example.dev";
        for name in others.split(' ') {
            assert!(warns(name), "{name}");
        }
        let own = "@ www net api.staging api.dev api.eu v2.api.us _acme-challenge.www s1._domainkey s1._domainkey.net \
                   *.io _sip._tcp example.org._report._dmarc example.com www.example.com. app.example.org.example.com";
        for name in own.split(' ') {
            assert!(!warns(name), "{name}");
        }
    }
}
