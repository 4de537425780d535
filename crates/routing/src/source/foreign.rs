//! Recognizes the annotations of other ingress controllers, which charts often set by default.
//!
//! kflare reads ingress-nginx's annotations for regular expressions, canaries and HTTPS backends. It does not implement the others,
//! and warns about those that restrict access, change routing or ask for more than Cloudflare allows. Those that only tune a
//! proxy are ignored. Under an unknown prefix, only names that plainly mean authentication or a list of addresses count.

use std::collections::BTreeMap;
use std::fmt;

use kinds::names::{ACCESS, LOGIN, ingress as key};
use kinds::resource::Meta;

use super::snippet;
use crate::types::Options;

/// The annotation prefixes of ingress-nginx. Old versions used the second, as do Traefik 1 and HAProxy.
const NGINX: [&str; 2] = ["nginx.ingress.kubernetes.io/", "ingress.kubernetes.io/"];

/// The annotation prefixes of other controllers.
const OTHERS: [&str; 14] = [
    "k8s.apisix.apache.org/",
    "ingress.pomerium.io/",
    "appgw.ingress.kubernetes.io/",
    "traefik.ingress.kubernetes.io/",
    "traefik.frontend.",
    "traefik.backend.",
    "haproxy.org/",
    "haproxy.com/",
    "haproxy-ingress.github.io/",
    "haproxy.router.openshift.io/",
    "nginx.org/",
    "nginx.com/",
    "konghq.com/",
    "alb.ingress.kubernetes.io/",
];

/// The annotations whose names do not say what they do, with their whole keys. ngrok's name other objects, and Skipper's hold code.
const OPAQUE: [(&str, Feature); 6] = [
    ("k8s.ngrok.com/traffic-policy", Feature::Middleware),
    ("k8s.ngrok.com/modules", Feature::Middleware),
    ("ngrok.com/traffic-policy", Feature::Middleware),
    ("zalando.org/skipper-filter", Feature::Filters),
    ("zalando.org/skipper-predicate", Feature::Filters),
    ("zalando.org/skipper-routes", Feature::Filters),
];

/// The parts of Skipper's filters and predicates that keep visitors out.
const RESTRICTING_FILTERS: [&str; 8] =
    ["auth", "oidc", "jwt", "webhook(", "source(", "sourcefromlast(", "clientip(", "status(40"];

/// The words of a name under an unknown prefix that plainly mean each feature. `-` stands for any separator.
const PLAIN_WORDS: [(Feature, &str); 2] = [
    (
        Feature::Authentication,
        "auth authn authentication basicauth forwardauth htpasswd oauth oauth2 oidc jwt saml sso",
    ),
    (
        Feature::SourceAddresses,
        "whitelist allowlist allow-list blacklist blocklist denylist deny-list greylist ip-policy ip-policies ip-restriction \
         allowed-ips allowed-cidrs source-range source-ranges",
    ),
];

/// The words with which such a name turns the feature off, or applies it to something other than visitors.
const OTHER_MEANINGS: &str =
    "no skip disable disabled cors origin origins limit ratelimit checksum contact owner team docs";

/// The parts of the prefixes of tools that serve no requests. Their names often mention a login, as in `checksum/oauth-secret`.
const NOT_CONTROLLERS: [&str; 9] = [
    "checksum",
    "kflare",
    "strrl.dev",
    "argoproj.io",
    "gethomepage.dev",
    "hashicorp.com",
    "cert-manager.io",
    "uptime",
    "monitor",
];

const USE_REGEX: &str = "use-regex";
const REWRITE_TARGET: &str = "rewrite-target";
const CANARY: &str = "canary";

/// The largest request that Cloudflare accepts on the Free and Pro plans.
const UPLOAD_MEGABYTES_MAX: u64 = 100;

/// How long Cloudflare waits for a response before it answers with error 524.
const RESPONSE_SECONDS_MAX: u64 = 125;

/// The values that switch a feature off.
const OFF: [&str; 5] = ["", "false", "off", "no", "disabled"];

/// A feature of another controller. Variants are in the order of the warning, with access restrictions first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Feature {
    Authentication,
    SourceAddresses,
    EntryPoints,
    Firewall,
    RateLimits,
    Middleware,
    Snippets,
    Filters,
    Passthrough,
    BackendProtocol,
    BackendCertificate,
    HostHeader,
    Rewrites,
    Redirects,
    HttpsRedirect,
    Canary,
    Affinity,
    Headers,
    Routing,
    LargeUploads,
    SlowResponses,
}

/// The annotation names of each feature, without their prefix and separated by spaces. A leading or trailing `*`
/// matches any text. The first match counts.
const FEATURES: [(Feature, &str); 20] = [
    (
        Feature::Authentication,
        "auth-* auth.* oauth* basic-auth-* jwt-* satisfy client-ca router.tls.options mutual-authentication policies \
         policy allowed_*",
    ),
    (
        Feature::SourceAddresses,
        "whitelist* allowlist* allow-list blacklist* denylist* deny-list ip_whitelist ip_allowlist inbound-cidrs \
         blocklist* scheme use-private-ip",
    ),
    (Feature::EntryPoints, "router.entrypoints frontend-entry-points entrypoints"),
    (Feature::Firewall, "enable-modsecurity enable-owasp-core-rules modsecurity-snippet waf*"),
    (
        Feature::RateLimits,
        "limit-rps limit-rpm limit-connections rate-limit* global-rate-limit limit-req-rate",
    ),
    (Feature::Middleware, "router.middlewares service.middlewares plugins"),
    (Feature::Snippets, "*-snippet *-snippets config-backend"),
    (Feature::Passthrough, "ssl-passthrough"),
    (
        Feature::BackendProtocol,
        "backend-protocol secure-backends grpc-backend protocol service.serversscheme server-ssl server-proto \
         ssl-services grpc-services",
    ),
    (
        Feature::BackendCertificate,
        "proxy-ssl-secret proxy-ssl-verify secure-verify-ca-secret secure-crt-secret server-ca server-crt \
         service.serverstransport",
    ),
    (Feature::HostHeader, "upstream-vhost set-host"),
    (
        Feature::Rewrites,
        "rewrite-target rewrites path-rewrite request-modifier strip-path x-forwarded-prefix rule-type rule.type \
         proxy-redirect-from proxy-redirect-to proxy-cookie-domain proxy-cookie-path",
    ),
    (Feature::HttpsRedirect, "ssl-redirect force-ssl-redirect redirect-to-https redirect-entry-point"),
    (
        Feature::Redirects,
        "app-root permanent-redirect temporal-redirect from-to-www-redirect request-redirect redirect-* redirect.*",
    ),
    (Feature::Canary, "canary canary-* service-weights blue-green-*"),
    (
        Feature::Affinity,
        "affinity upstream-hash-by service.sticky.cookie cookie-persistence sticky-cookie-services \
         loadbalancer.stickiness",
    ),
    (
        Feature::Headers,
        "enable-cors cors-enable custom-headers custom-request-headers custom-response-headers headers \
         request-set-header response-set-header",
    ),
    (
        Feature::Routing,
        "server-alias* default-backend custom-http-errors error-pages mirror-target mirror-uri router.priority \
         router.pathmatcher route-acl path-type http-header-match* allowed-hosts actions.* conditions.*",
    ),
    (Feature::LargeUploads, "proxy-body-size client-max-body-size"),
    (Feature::SlowResponses, "proxy-read-timeout"),
];

/// The annotations of one Ingress that kflare does not enforce, by feature.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Unenforced(BTreeMap<Feature, Vec<String>>);

/// The starts of the words in the name of a middleware, plugin or TLS option that only tunes a proxy.
const TUNING: &str =
    "redirect https compress gzip header strip rewrite prefix cors buffer retry rate hsts tls modern";

/// The parts of a snippet or a name that may keep visitors out.
const RESTRICTING: [&str; 9] =
    ["auth", "deny", "allow ", "allowlist", "whitelist", "internal", "ssl_verify", "ssl_client", "return 40"];

/// The words of a name that show a restriction, whatever else it says.
const RESTRICTING_WORDS: [&str; 10] =
    ["sso", "oidc", "jwt", "login", "client", "mtls", "acl", "vpn", "ip", "key"];

/// Returns the annotations that keep some visitors out, or may do so.
pub(super) fn restrictions(metadata: &Meta) -> Vec<&str> {
    let restricts = |(key, value): &(&String, &String)| {
        let value = value.trim().to_ascii_lowercase();
        let may_restrict =
            |text: &str| RESTRICTING.iter().any(|word| text.replace("authorization", "").contains(word));
        let tunes = |name: &str| {
            let mut words = name.split(|c: char| !c.is_ascii_alphanumeric());
            !words.clone().any(|word| RESTRICTING_WORDS.contains(&word))
                && words.any(|word| TUNING.split(' ').any(|it| word.starts_with(it)))
                && !may_restrict(name)
        };
        let is_opaque = key.ends_with("router.tls.options");
        feature_of(key).filter(|feature| !feature.is_off(&value)).is_some_and(|feature| match feature {
            Feature::Authentication if !is_opaque => true,
            Feature::SourceAddresses | Feature::EntryPoints => true,
            Feature::Authentication | Feature::Middleware => !value.split(',').all(tunes),
            Feature::Snippets => snippet::directives(&value).iter().any(|directive| may_restrict(directive)),
            Feature::Filters => {
                let calls = value.replace("authorization", "");
                RESTRICTING_FILTERS.iter().any(|part| calls.contains(part))
            }
            _ => false,
        })
    };
    metadata.annotations.iter().filter(restricts).map(|(key, _)| key.as_str()).collect()
}

/// Whether kflare reads the annotation or may warn about it.
pub(super) fn is_relevant(key: &str) -> bool {
    name_of(key) == Some(USE_REGEX) || feature_of(key).is_some()
}

/// Whether the Ingress asks ingress-nginx to read its paths as regular expressions.
pub(super) fn uses_regex(metadata: &Meta) -> bool {
    is_true(metadata, USE_REGEX)
}

/// The path to which ingress-nginx rewrites the requests.
pub(super) fn rewrite_target(metadata: &Meta) -> Option<&str> {
    nginx(metadata, REWRITE_TARGET).filter(|target| !target.is_empty())
}

/// Whether ingress-nginx would reach the backends with HTTPS.
pub(super) fn has_https_backend(metadata: &Meta) -> bool {
    nginx(metadata, "backend-protocol").is_some_and(|protocol| protocol.trim().eq_ignore_ascii_case("https"))
}

/// The matcher with which Traefik compares an `ImplementationSpecific` path.
pub(super) fn traefik_path_matcher(metadata: &Meta) -> Option<&str> {
    metadata.raw_annotation("traefik.ingress.kubernetes.io/router.pathmatcher")
}

/// Whether the Ingress is meant to get only a share of another Ingress's requests.
pub(super) fn is_canary(metadata: &Meta) -> bool {
    is_true(metadata, CANARY)
}

/// Whether an annotation asks for a redirect to HTTPS. `None` if none says either.
pub(super) fn redirects_to_https(metadata: &Meta) -> Option<bool> {
    let all = metadata.annotations.iter().filter(|(key, _)| feature_of(key) == Some(Feature::HttpsRedirect));
    all.map(|(_, value)| !Feature::HttpsRedirect.is_off(&value.trim().to_ascii_lowercase())).max()
}

/// Returns the annotations that ask for something that neither kflare nor its own `options` provide, for an Ingress with these
/// `paths`.
pub(super) fn unenforced(metadata: &Meta, options: &Options, paths: &[&str]) -> Option<Unenforced> {
    let has_login = [LOGIN, ACCESS].iter().any(|key| metadata.raw_annotation(key).is_some());
    let mut found: BTreeMap<Feature, Vec<String>> = BTreeMap::new();
    for (key, value) in &metadata.annotations {
        let Some(feature) = feature_of(key) else { continue };
        let is_idle = match feature {
            Feature::Canary => {
                name_of(key).is_some_and(|name| name.starts_with(CANARY)) && !is_canary(metadata)
            }
            // The zone may redirect, so that has a Warning of its own.
            Feature::HttpsRedirect => true,
            // The login replaces it, and it must still be there if the Ingress returns to its controller.
            Feature::Authentication => has_login,
            // ingress-nginx does not rewrite a path to itself.
            Feature::Rewrites => {
                name_of(key) == Some(REWRITE_TARGET) && paths.iter().all(|path| path == value)
            }
            _ => false,
        };
        if !is_idle && !feature.is_satisfied(&value.trim().to_ascii_lowercase(), options) {
            found.entry(feature).or_default().push(key.clone());
        }
    }
    (!found.is_empty()).then_some(Unenforced(found))
}

fn nginx<'m>(metadata: &'m Meta, name: &str) -> Option<&'m str> {
    NGINX.iter().find_map(|prefix| metadata.raw_annotation(&format!("{prefix}{name}")))
}

/// Parses a boolean as ingress-nginx does.
fn is_true(metadata: &Meta, name: &str) -> bool {
    matches!(nginx(metadata, name), Some("true" | "True" | "TRUE" | "t" | "T" | "1"))
}

fn name_of(key: &str) -> Option<&str> {
    NGINX.iter().chain(&OTHERS).find_map(|prefix| key.strip_prefix(prefix))
}

fn feature_of(key: &str) -> Option<Feature> {
    let Some(name) = name_of(key).map(str::to_ascii_lowercase) else {
        return feature_under_unknown_prefix(key);
    };
    let matches = |pattern: &str| match (pattern.strip_prefix('*'), pattern.strip_suffix('*')) {
        (Some(end), _) => name.ends_with(end),
        (_, Some(start)) => name.starts_with(start),
        _ => name == pattern,
    };
    FEATURES.iter().find(|(_, names)| names.split(' ').any(matches)).map(|(feature, _)| *feature)
}

fn feature_under_unknown_prefix(key: &str) -> Option<Feature> {
    if let Some((_, feature)) = OPAQUE.iter().find(|(known, _)| *known == key) {
        return Some(*feature);
    }
    let (prefix, name) = key.split_once('/')?;
    if NOT_CONTROLLERS.iter().any(|part| prefix.contains(part)) {
        return None;
    }
    let name = format!("-{}-", name.to_ascii_lowercase().replace(['_', '.'], "-"));
    let has_any = |words: &str| words.split(' ').any(|word| name.contains(&format!("-{word}-")));
    if has_any(OTHER_MEANINGS) {
        return None;
    }
    PLAIN_WORDS.iter().find(|(_, words)| has_any(words)).map(|(feature, _)| *feature)
}

/// Parses a number with one of these units, each of which comes with its factor.
fn quantity(value: &str, units: &[(&str, u64)]) -> Option<u64> {
    let digits = value.trim_end_matches(char::is_alphabetic);
    let (_, factor) = units.iter().find(|(unit, _)| *unit == &value[digits.len()..])?;
    Some(digits.parse::<u64>().ok()?.saturating_mul(*factor))
}

impl Feature {
    /// Whether an annotation with this lowercase value asks for nothing.
    fn is_off(self, value: &str) -> bool {
        match (self, value) {
            (
                Self::SourceAddresses,
                "internet-facing" | "0.0.0.0/0" | "0.0.0.0/0,::/0" | "0.0.0.0/0, ::/0",
            )
            | (Self::Authentication, "none") => true,
            _ if OFF.contains(&value) => true,
            // These are the conventional names of Traefik's public ports. Any other may be a private one.
            (Self::EntryPoints, _) => {
                value.split(',').all(|name| matches!(name.trim(), "web" | "websecure" | "http" | "https"))
            }
            _ => false,
        }
    }

    /// Whether visitors already get what an annotation with this lowercase value asks for.
    fn is_satisfied(self, value: &str, options: &Options) -> bool {
        let (origin, is_https) = (&options.origin, options.scheme == "https");
        self.is_off(value)
            || match (self, value) {
                (Self::BackendProtocol, "http" | "auto_http" | "h1") => true,
                (Self::BackendProtocol, "grpc" | "grpcs" | "h2" | "h2c") => origin.http2_origin == Some(true),
                (Self::BackendProtocol, _) => is_https,
                (Self::BackendCertificate, "on") => origin.no_tls_verify == Some(false),
                (Self::HostHeader, _) => origin.http_host_header.is_some(),
                (Self::Rewrites | Self::Routing, "pathprefix") => true,
                // To nginx, a size of 0 means no limit.
                (Self::LargeUploads, _) => {
                    quantity(value, &[("", 1), ("k", 1 << 10), ("m", 1 << 20), ("g", 1 << 30)])
                        .is_none_or(|bytes| (1..=UPLOAD_MEGABYTES_MAX << 20).contains(&bytes))
                }
                (Self::SlowResponses, _) => quantity(value, &[("", 1), ("s", 1), ("m", 60), ("h", 3_600)])
                    .is_none_or(|seconds| seconds <= RESPONSE_SECONDS_MAX),
                _ => false,
            }
    }

    const fn name(self) -> &'static str {
        match self {
            Self::Authentication => "authentication",
            Self::SourceAddresses => "IP address restrictions",
            Self::EntryPoints => "entry point restrictions",
            Self::Firewall => "the web application firewall",
            Self::RateLimits => "rate limits",
            Self::Middleware => "middleware",
            Self::Snippets => "configuration snippets",
            Self::Filters => "filters and predicates",
            Self::Passthrough => "TLS passthrough",
            Self::BackendProtocol => "the backend protocol",
            Self::BackendCertificate => "backend certificates",
            Self::HostHeader => "the Host header",
            Self::Rewrites => "rewrites",
            Self::Redirects => "redirects",
            Self::HttpsRedirect => "the redirect to HTTPS",
            Self::Canary => "traffic splitting",
            Self::Affinity => "session affinity",
            Self::Headers => "CORS and custom headers",
            Self::Routing => "custom routing",
            Self::LargeUploads => "the upload size",
            Self::SlowResponses => "the response timeout",
        }
    }

    /// The equivalent in kflare or Cloudflare, if there is a direct one.
    fn replacement(self) -> Option<String> {
        match self {
            Self::Passthrough => Some(format!("replace it with {}: https", key::BACKEND_PROTOCOL)),
            Self::BackendProtocol => Some(format!(
                "set {} to \"https\"; Cloudflare does not support gRPC on the public hosts of a tunnel",
                key::BACKEND_PROTOCOL
            )),
            Self::BackendCertificate => Some(format!("set {} to verify the backend", key::CA_POOL)),
            Self::HostHeader => Some(format!("set {}", key::HTTP_HOST_HEADER)),
            Self::LargeUploads => {
                Some(format!("Cloudflare refuses more than {UPLOAD_MEGABYTES_MAX} MB on Free and Pro"))
            }
            Self::SlowResponses => {
                Some(format!("Cloudflare gives up after {RESPONSE_SECONDS_MAX} s, with error 524"))
            }
            _ => None,
        }
    }
}

impl fmt::Display for Unenforced {
    /// The features and the advice come before the annotation keys, because a long Event is truncated.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let feature = |feature: &Feature| match feature.replacement() {
            Some(replacement) => format!("{} ({replacement})", feature.name()),
            None => feature.name().to_owned(),
        };
        let features: Vec<String> = self.0.keys().map(feature).collect();
        let keys: Vec<&str> = self.0.values().flatten().map(String::as_str).collect();
        // No ingress controller can lift a limit of Cloudflare.
        let is_limit = |feature: &Feature| matches!(feature, Feature::LargeUploads | Feature::SlowResponses);
        let advice = if self.0.keys().all(is_limit) {
            "remove these annotations if the limits are enough"
        } else {
            "publish the IngressClass of the controller that implements them, or remove them if you can do without"
        };
        write!(f, "not enforced: {}; {advice}: {}", features.join(", "), keys.join(", "))
    }
}
