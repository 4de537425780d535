//! Knows the names of Cloudflare's permission groups. The API and the dashboard name some of them differently, and both
//! have changed names.

use crate::spelling::nearest;

/// The other names of a group, each with the API's current one.
const ALIASES: [(&str, &str); 13] = [
    ("Account Filter Lists", "Account Rule Lists"),
    ("Argo Tunnel (Legacy)", "Cloudflare Tunnel"),
    ("Argo Tunnel", "Cloudflare Tunnel"),
    ("Bulk URL Redirects", "Mass URL Redirects"),
    ("Cache Rules", "Cache Settings"),
    ("Cloudflare Pages", "Pages"),
    ("Config Rules", "Config Settings"),
    ("Custom Error Rules", "Custom Errors"),
    ("Dynamic Redirect", "Dynamic URL Redirects"),
    ("Origin Rules", "Origin"),
    ("Single Redirect", "Dynamic URL Redirects"),
    // On the account, this is the API's name. The two groups never have the same scope.
    ("Transform Rules", "Zone Transform Rules"),
    ("Turnstile", "Turnstile Sites"),
];

/// Further groups, without their last word. The list is not complete, so it serves only to suggest a name.
const GROUPS: &str = "AI Gateway|Access: Apps and Policies|Access: Audit Logs|Access: Device Posture|\
    Access: Mutual TLS Certificates|Access: Organizations, Identity Providers, and Groups|Access: Service Tokens|\
    Account API Tokens|Account Analytics|Account Rulesets|Account Settings|Account WAF|Analytics|Apps|Billing|Bot Management|\
    Calls|Cloudflare One Connector: cloudflared|Cloudflare One Connectors|Cloudflare One Networks|Custom Pages|D1|DNS|\
    DNS Firewall|DNS View|Email Routing Addresses|Email Routing Rules|Firewall Services|Health Checks|Hyperdrive|IOT|Images|\
    Intel|Load Balancers|Load Balancing: Monitors and Pools|Logs|Managed headers|Notifications|Page Rules|Page Shield|Queues|\
    Radar|Response Compression|SSL and Certificates|Secrets Store|Snippets|Stream|Tag|Vectorize|Waiting Rooms|Workers AI|\
    Workers CI|Workers KV Storage|Workers Observability|Workers R2 Storage|Workers Routes|Workers Scripts|Workers Tail|Zaraz|\
    Zero Trust|Zone|Zone DNS Settings|Zone Settings|Zone WAF";

/// Spells the dashboard's `DNS: Edit` and the API's `DNS Write` alike.
fn spelled(name: &str) -> String {
    let lower = name.to_lowercase().replace(':', " ");
    Vec::from_iter(lower.split_whitespace().map(|word| if word == "edit" { "write" } else { word })).join(" ")
}

/// Gives all names of one permission one spelling.
#[must_use]
pub fn normalized(name: &str) -> String {
    let name = spelled(name);
    let Some((group, access)) = name.rsplit_once(' ') else { return name };
    match ALIASES.iter().find(|(alias, _)| alias.eq_ignore_ascii_case(group)) {
        Some((_, current)) => format!("{} {access}", current.to_lowercase()),
        None => name,
    }
}

/// Whether two names stand for the same permission.
#[must_use]
pub fn is_same(one: &str, other: &str) -> bool {
    normalized(one) == normalized(other)
}

/// Returns the one of these real names that `name` was probably meant to be.
#[must_use]
pub fn nearest_of<'n>(name: &str, real: impl Iterator<Item = &'n str>) -> Option<&'n str> {
    // Some guides write a row of the dashboard as `Zone - DNS - Edit` or `Zone:DNS:Edit`.
    let separator = if name.contains(' ') { " - " } else { ":" };
    let parts = Vec::from_iter(name.split(separator));
    let name = normalized(&parts[parts.len().saturating_sub(2)..].join(" "));
    let real = Vec::from_iter(real.map(|it| (normalized(it), it)));
    let found = nearest(&name, real.iter().map(|(normalized, _)| normalized.as_str()))?;
    real.iter().find(|(normalized, _)| normalized == found).map(|(_, name)| *name)
}

fn well_known() -> Vec<String> {
    let groups = GROUPS.split('|').chain(ALIASES.map(|(_, current)| current));
    let all = groups.flat_map(|group| ["Read", "Write"].map(|it| format!("{group} {it}")));
    all.chain(["Cache Purge".to_owned()]).collect()
}

/// Whether kflare knows a permission by this name. Cloudflare has not just introduced such a name.
#[must_use]
pub fn is_well_known(name: &str) -> bool {
    well_known().iter().any(|known| is_same(known, name))
}

/// Returns the well-known permission that `name` looks like a misspelling of.
#[must_use]
pub fn misspelling_of(name: &str) -> Option<String> {
    let known = well_known();
    let found = nearest_of(name, known.iter().map(String::as_str))?;
    (!is_same(found, name)).then(|| found.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_names_of_the_dashboard_and_former_names_are_those_of_the_api() {
        for (shown, api) in [
            ("DNS: Edit", "DNS Write"),
            ("Single Redirect: Edit", "Dynamic URL Redirects Write"),
            ("Cache Rules: Edit", "Cache Settings Write"),
            ("Argo Tunnel Write", "Cloudflare Tunnel Write"),
            ("Argo Tunnel (Legacy): Read", "Cloudflare Tunnel Read"),
            ("Cloudflare Pages Write", "Pages Write"),
        ] {
            assert!(is_same(shown, api), "{shown}");
        }
        assert!(!is_same("Cache Rules: Read", "Cache Settings Write"));
    }

    #[test]
    fn a_misspelling_gets_the_real_name() {
        for wrong in ["DNS Wirte", "Zone - DNS - Edit", "Zone:DNS:Edit", "DSN: Edit"] {
            assert_eq!(misspelling_of(wrong).as_deref(), Some("DNS Write"), "{wrong}");
        }
        for right in ["DNS: Edit", "Cache Purge", "Magic Transit Write"] {
            assert_eq!(misspelling_of(right), None, "{right}");
        }
    }

    #[test]
    fn every_permission_that_kflare_prints_is_known() {
        for kind in crate::KINDS {
            let permissions = &kind.permissions;
            for permission in
                [permissions.create, permissions.change].into_iter().flatten().chain([permissions.read])
            {
                let mistyped = format!("{}x", normalized(permission.name));
                assert!(
                    misspelling_of(&mistyped).is_some_and(|it| is_same(&it, permission.name)),
                    "{}",
                    permission.name
                );
            }
        }
    }
}
