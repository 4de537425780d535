//! Closes a route that relies on another controller to keep visitors out.

use kinds::names::{LOGIN, PUBLIC};
use kinds::resource::Meta;
use model::finding::Scope;

use super::foreign;
use crate::types::{Exposed, warning};

/// The key under which kflare's copy of a route notes that it has got a restriction while this process runs. No real annotation
/// can contain a space.
pub(crate) const ADDED: &str = "added restriction";

/// The annotations with which a route keeps visitors out, unless it says that anyone may enter.
pub(crate) fn keys(route: &Meta) -> Vec<&str> {
    if route.raw_annotation(PUBLIC) == Some("true") { Vec::new() } else { foreign::restrictions(route) }
}

/// Makes the paths of a restricted route return 503. Those that are live stay, unless the restriction was [`ADDED`].
pub(super) fn withhold(exposed: &mut Exposed, route: &Meta) {
    let Some(key) = keys(route).first().copied() else { return };
    let text = format!(
        "requests return 503, because kflare cannot enforce annotation {key}; set annotation {LOGIN} to the people who \
         may enter, or {PUBLIC} to \"true\" if anyone may reach the Service"
    );
    exposed.withheld.push((None, Some(warning(Scope::All, text))));
    exposed.has_added_restriction = route.annotations.contains_key(ADDED);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_directive_that_keeps_visitors_out_restricts() {
        for (snippet, restricts) in [
            (r#"more_set_headers "X-Frame-Options: DENY";"#, false),
            (r#"add_header Content-Security-Policy "default-src 'none'; allow scripts";"#, false),
            ("proxy_ssl_verify off;", false),
            ("proxy_set_header X-Auth-User $remote_user;\r\n# deny all;\r\n", false),
            ("location /internal-docs { proxy_pass http://auth-docs; }", false),
            ("http-request set-header X-Auth 1", false),
            (r#"more_set_headers "X-Frame-Options: DENY"; deny all;"#, true),
            ("location /admin { allow 10.0.0.0/8; }", true),
            ("location /private {\n  internal;\n}", true),
            ("if ($ssl_client_verify != SUCCESS) { return 403; }", true),
            ("add_header X 'it;\nauth_request /check;", true),
            ("ssl_verify_client on;", true),
            ("http-request deny if { path_beg /admin }", true),
        ] {
            let mut route = Meta::default();
            let key = "nginx.ingress.kubernetes.io/configuration-snippet";
            route.annotations.insert(key.to_owned(), snippet.to_owned());
            assert_eq!(!keys(&route).is_empty(), restricts, "{snippet}");
        }
    }

    #[test]
    fn under_an_unknown_prefix_only_plain_names_restrict() {
        for (key, value, restricts) in [
            ("k8s.ngrok.com/traffic-policy", "google", true),
            ("k8s.ngrok.com/modules", "compression,staff", true),
            ("k8s.ngrok.com/modules", "compression", false),
            ("k8s.ngrok.com/ip-policies", "office", true),
            ("zalando.org/skipper-filter", "oauthTokeninfoAnyScope(\"uid\")", true),
            ("zalando.org/skipper-filter", "compress()", false),
            ("zalando.org/skipper-predicate", "ClientIP(\"10.0.0.0/8\")", true),
            ("higress.io/auth-type", "basic", true),
            ("higress.io/whitelist-source-range", "10.0.0.0/8", true),
            ("higress.io/whitelist-source-range", "0.0.0.0/0", false),
            ("bunkerweb.io/USE_AUTH_BASIC", "yes", true),
            ("bunkerweb.io/USE_AUTH_BASIC", "no", false),
            ("bunkerweb.io/www.example.com_REVERSE_PROXY_AUTH_REQUEST", "/login", true),
            ("prometheus.io/scheme", "https", false),
            ("example.com/policy", "gold", false),
            ("example.com/author", "me", false),
            ("example.com/skip-auth", "true", false),
            ("example.com/cors-whitelist", "example.org", false),
            ("checksum/oauth-secret", "c0ffee", false),
            ("cert-manager.io/cluster-issuer", "letsencrypt", false),
        ] {
            let mut route = Meta::default();
            route.annotations.insert(key.to_owned(), value.to_owned());
            assert_eq!(!keys(&route).is_empty(), restricts, "{key}: {value}");
        }
    }
}
