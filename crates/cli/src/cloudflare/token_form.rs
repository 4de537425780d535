//! Builds links that fill in the dashboard's form for a new API token.

use kinds::table::GrantedOn;
use serde_json::json;

const FORM: &str = "https://dash.cloudflare.com/profile/api-tokens";

/// The form's key for each group of permissions. Cloudflare documents only some. The others follow the dashboard's labels, and
/// the form drops a key that it does not know, so always print the permissions' names beside a link.
const KEYS: [(&str, &str); 39] = [
    ("Access: Apps and Policies", "access"),
    ("Access: Organizations, Identity Providers, and Groups", "access_acct"),
    ("Access: Service Tokens", "access_service_token"),
    ("Account API Tokens", "account_api_tokens"),
    ("Account Filter Lists", "account_rule_lists"),
    ("Account Rulesets", "account_rulesets"),
    ("Account Settings", "account_settings"),
    ("Billing", "billing"),
    ("Bot Management", "bot_management"),
    ("Cache Rules", "cache_settings"),
    ("Cloudflare Pages", "page"),
    ("Cloudflare Tunnel", "argotunnel"),
    ("Config Rules", "config_settings"),
    ("Custom Error Rules", "custom_errors"),
    ("D1", "d1"),
    ("DNS", "dns"),
    ("Email Routing Addresses", "email_routing_address"),
    ("Email Routing Rules", "email_routing_rule"),
    ("Health Checks", "healthcheck"),
    ("Hyperdrive", "query_cache"),
    ("Load Balancers", "load_balancers"),
    ("Load Balancing: Monitors and Pools", "load_balancing_monitors_and_pools"),
    ("Logs", "logs"),
    ("Managed Headers", "managed_headers"),
    ("Mass URL Redirects", "mass_url_redirects"),
    ("Origin Rules", "origin"),
    ("Queues", "queues"),
    ("SSL and Certificates", "ssl_and_certificates"),
    ("Single Redirect", "dynamic_redirect"),
    ("Transform Rules", "zone_transform_rules"),
    ("Turnstile Sites", "challenge_widgets"),
    ("Workers KV Storage", "workers_kv_storage"),
    ("Workers R2 Storage", "workers_r2"),
    ("Workers Routes", "workers_routes"),
    ("Workers Scripts", "workers_scripts"),
    ("Zone", "zone"),
    ("Zone Settings", "zone_settings"),
    ("Zone WAF", "zone_waf"),
    ("Account Logs", "account_logs"),
];

/// A link to the form.
pub(crate) struct TokenForm<'p> {
    pub(crate) url: String,
    /// The permissions that the link cannot select.
    pub(crate) by_hand: Vec<&'p str>,
}

impl<'p> TokenForm<'p> {
    /// Selects permissions such as `DNS: Edit`, for all accounts and zones of the user.
    pub(crate) fn of(permissions: impl IntoIterator<Item = (&'p str, GrantedOn)>) -> Self {
        let (mut selected, mut by_hand) = (Vec::new(), Vec::new());
        for (name, on) in permissions {
            let (group, level) = name.rsplit_once(": ").unwrap_or((name, ""));
            // The dashboard has two groups of this name.
            let group = if (group, on) == ("Logs", GrantedOn::Account) { "Account Logs" } else { group };
            match KEYS.iter().find(|(known, _)| *known == group) {
                Some((_, key)) => selected.push(json!({ "key": key, "type": level.to_lowercase() })),
                None => by_hand.push(name),
            }
        }
        let keys =
            String::from_iter(url::form_urlencoded::byte_serialize(json!(selected).to_string().as_bytes()));
        Self { url: format!("{FORM}?permissionGroupKeys={keys}&accountId=*&zoneId=all&name=kflare"), by_hand }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn each_permission_of_each_kind_has_a_key_unless_none_is_known() {
        let all = kinds::KINDS.iter().flat_map(|kind| {
            let permissions = kind.permissions;
            [Some(permissions.read), permissions.create, permissions.change]
        });
        let form = TokenForm::of(all.flatten().map(|permission| (permission.name, permission.on)));
        assert_eq!(
            Vec::from_iter(BTreeSet::from_iter(form.by_hand)),
            ["Notifications: Edit", "Response Compression: Edit"]
        );
    }

    #[test]
    fn the_keys_are_encoded_json() {
        let form = TokenForm::of([("DNS: Edit", GrantedOn::Zone), ("Logs: Read", GrantedOn::Account)]);
        let url = url::Url::parse(&form.url).unwrap();
        let (_, keys) = url.query_pairs().next().unwrap();
        assert_eq!(keys, r#"[{"key":"dns","type":"edit"},{"key":"account_logs","type":"read"}]"#);
    }
}
