//! Cloudflare limits that depend on the zone's plan. The kind tables refer to these functions by name.

/// Maximum number of operations in one DNS record batch: 200 for Free zones and 3,500 for others, according to
/// Cloudflare's documentation. An unknown (empty) plan gets the lower limit, which every plan accepts.
#[must_use]
pub fn dns_batch(plan: &str) -> usize {
    if has_free_limits(plan) { 200 } else { 3_500 }
}

/// The numbers of DNS records that Cloudflare's plans allow in a zone: Free since September 2024, Free before that, and Pro
/// or Business. An Enterprise contract has its own.
pub const DNS_RECORD_QUOTAS: [usize; 3] = [200, 1_000, 3_500];

/// Maximum number of characters in a DNS record comment: 100 for Free zones and 500 for others, according to
/// Cloudflare's documentation. An unknown (empty) plan gets the lower limit.
#[must_use]
pub fn dns_comment(plan: &str) -> usize {
    if has_free_limits(plan) { 100 } else { 500 }
}

/// A zone that a Cloudflare partner manages has its plan's name with the prefix `partners_`.
fn has_free_limits(plan: &str) -> bool {
    matches!(plan, "" | "free" | "partners_free")
}

/// How often health is read. One list serves all pools of an account, and Cloudflare's own alerts are faster anyway.
pub const HEALTH_RECHECK: std::time::Duration = std::time::Duration::from_secs(120);

/// The number of earlier tunnel rules of one hostname that are searched for one that hides a rule. The search is quadratic,
/// and a configuration can have 19,000 rules.
pub(crate) const HIDING_RULES_MAX: usize = 256;

/// The most proofs or errors of a custom hostname that its status shows. A wildcard's certificate has two proofs.
pub(crate) const VALIDATION_ENTRIES_MAX: usize = 8;

/// The most characters of each of their texts. The longest expected ones are a URL with a hostname, and an error of a few sentences.
pub(crate) const VALIDATION_TEXT_MAX: usize = 512;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_unknown_plan_is_as_small_as_free() {
        assert_eq!((dns_batch(""), dns_batch("free"), dns_batch("pro")), (200, 200, 3_500));
    }

    #[test]
    fn a_free_zone_of_a_partner_has_the_free_limits() {
        assert_eq!((dns_batch("partners_free"), dns_comment("partners_free")), (200, 100));
        assert_eq!((dns_batch("partners_pro"), dns_comment("partners_pro")), (3_500, 500));
    }
}
