//! Simulates Cloudflare Access: finds the application that decides a request, and who its policies admit.
//!
//! The policies are evaluated for strangers, whose address and network no rule names. They come from each country, with or
//! without the free WARP app, which passes a posture check (docs, `posture-checks/client-checks/require-warp`). They
//! either do not log in, or sign up with a login method and a mail provider that are open to anybody.

use std::collections::BTreeSet;

use kinds::json::{items, text};
use sandbox::cloudflare::{CloudObject, Cloudflare};
use serde_json::Value;

use super::request::EdgeRequest;

/// The types of identity provider that need no organization (docs, the page of each under `identity-providers`).
const OPEN_TYPES: [&str; 7] =
    ["onetimepin", "google", "github", "facebook", "linkedin", "yandex", "cloudflare"];

/// Some of the providers that give a mail address to anybody.
const MAIL_DOMAINS: [&str; 6] =
    ["gmail.com", "outlook.com", "hotmail.com", "yahoo.com", "icloud.com", "proton.me"];

/// Who may enter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Entry {
    /// No login is needed.
    Public,
    /// A login is needed, but anyone can sign up for it.
    Anybody,
    /// Only the users and services that a policy names get in.
    Login,
    /// The application has no policy, or only policies that deny.
    Nobody,
}

impl Entry {
    /// The value of `entry` in the JSON body.
    #[must_use]
    pub const fn word(self) -> &'static str {
        match self {
            Self::Public => "public",
            Self::Anybody => "anybody",
            Self::Login => "login",
            Self::Nobody => "nobody",
        }
    }

    /// Says why an anonymous visitor is refused.
    pub(super) const fn refusal(self) -> &'static str {
        match self {
            Self::Public => "the rule requires an Access token, but no application asks for a login",
            Self::Anybody => "Access asks for a login, and admits anyone with a mail address",
            Self::Login => "Access asks for a login, and admits only those that its policies name",
            Self::Nobody => "Access asks for a login, and admits nobody",
        }
    }
}

/// The decision of the application that covers a request.
#[derive(Debug)]
pub struct Login {
    pub id: String,
    pub(super) name: String,
    pub(super) entry: Entry,
    /// False also if its only policies that should admit somebody have a `require` that nobody can meet.
    pub(crate) has_policies: bool,
    /// The audience of the token that an admitted request carries. A bypass or an override issues none.
    pub(super) audience: Option<String>,
}

impl Login {
    /// Evaluates the most specific application. It inherits nothing from the others (docs,
    /// `access-controls/policies/app-paths`).
    pub(super) fn deciding(cloudflare: &Cloudflare, account: &str, asked: &EdgeRequest) -> Option<Self> {
        let applications = cloudflare.objects_of("access-application");
        let of_account = applications.iter().filter(|application| application.scope == account);
        let covering = of_account.flat_map(|application| {
            items(&application.json, "destinations").iter().filter_map(move |destination| {
                Some((specificity(text(destination, "uri"), asked)?, application, destination))
            })
        });
        let (_, application, destination) = covering.max_by_key(|(specificity, ..)| *specificity)?;
        let (entry, has_token) = if is_overridden(destination, asked) {
            (Entry::Public, false)
        } else {
            evaluate(cloudflare, &application.json)
        };
        let policies = items(&application.json, "policies");
        let locks_out = entry == Entry::Nobody && policies.iter().any(requires_two_of_a_kind);
        Some(Self {
            id: application.id.clone(),
            name: text(&application.json, "name").to_owned(),
            entry,
            has_policies: !policies.is_empty() && !locks_out,
            audience: has_token.then(|| text(&application.json, "aud").to_owned()),
        })
    }
}

/// Whether an organization blocks the requests to a zone that no application covers.
///
/// Docs, `access-controls/access-settings/require-access-protection`. The page speaks of hostnames. No source says what
/// happens beside the path of a host's only application, so such a request is taken to be unmatched too.
pub(super) fn requires_application(organization: &Value, zone: &str) -> bool {
    let exempt = items(organization, "deny_unmatched_requests_exempted_zone_names");
    organization["deny_unmatched_requests"] == true && !exempt.iter().any(|name| name == zone)
}

/// Whether an override of the destination makes the path public.
///
/// Cloudflare's TypeScript SDK, `PublicDestination.Override`: unlike a destination, a pattern covers the paths below it
/// only through a wildcard.
fn is_overridden(destination: &Value, asked: &EdgeRequest) -> bool {
    items(destination, "overrides").iter().any(|rule| {
        rule["behavior"] == "public"
            && glob(&text(rule, "path_pattern").to_lowercase(), &asked.path.to_lowercase())
    })
}

/// Returns who may enter, and whether they get a token.
///
/// Docs, `access-controls/policies`: bypass and service policies come first, then the first matching allow or block
/// policy decides, and without a match Access denies.
fn evaluate(cloudflare: &Cloudflare, application: &Value) -> (Entry, bool) {
    // The application lists its policies by precedence, the reusable ones with their content.
    let policies = items(application, "policies");
    let groups = cloudflare.objects_of("access-group");
    let decision = |visitor: &Visitor<'_>, decisions: [&str; 2]| {
        let mut all = policies.iter().filter(|policy| decisions.contains(&text(policy, "decision")));
        all.find(|policy| visitor.matches(policy)).map(|policy| text(policy, "decision"))
    };
    let named = |selector: &str, field: &str| {
        let holders = policies.iter().chain(groups.iter().map(|group| &group.json));
        let rules = holders
            .flat_map(|holder| ["include", "require", "exclude"].map(|list| items(holder, list)))
            .flatten();
        // The empty text stands for the values that no rule names.
        BTreeSet::from_iter(rules.map(|rule| text(&rule[selector], field)).chain([""]))
    };
    let (countries, mut domains) = (named("geo", "country_code"), named("email_domain", "domain"));
    domains.retain(|domain| domain.is_empty() || MAIL_DOMAINS.contains(domain));
    let devices = Vec::from_iter(
        countries.iter().flat_map(|country| [false, true].map(|has_warp| Device { country, has_warp })),
    );
    let mut anonymous = devices.iter().map(|device| Visitor::new(&groups, *device, None));
    if let Some(decision) = anonymous.find_map(|visitor| decision(&visitor, ["bypass", "non_identity"])) {
        return (Entry::Public, decision != "bypass");
    }
    let providers = open_providers(cloudflare, application);
    let accounts =
        providers.iter().flat_map(|provider| domains.iter().map(move |domain| Account { provider, domain }));
    let mut strangers = accounts.flat_map(|account| devices.iter().map(move |device| (*device, account)));
    let is_admitted = |(device, account): (Device<'_>, Account<'_>)| {
        decision(&Visitor::new(&groups, device, Some(account)), ["allow", "deny"]) == Some("allow")
    };
    let entry = if strangers.any(is_admitted) {
        Entry::Anybody
    } else if policies.iter().all(|policy| policy["decision"] == "deny" || requires_two_of_a_kind(policy)) {
        Entry::Nobody
    } else {
        Entry::Login
    };
    (entry, true)
}

/// Whether a policy requires two countries or two email addresses. A user must meet every `require` rule (docs,
/// `access-controls/policies`), and has only one of each.
fn requires_two_of_a_kind(policy: &Value) -> bool {
    [("geo", "country_code"), ("email", "email")].into_iter().any(|(selector, field)| {
        let values = items(policy, "require").iter().filter_map(|rule| rule[selector][field].as_str());
        BTreeSet::from_iter(values).len() > 1
    })
}

/// Returns the IDs of the providers that an application offers, and with which anybody can log in.
fn open_providers(cloudflare: &Cloudflare, application: &Value) -> Vec<String> {
    let (offered, mut providers) =
        (items(application, "allowed_idps"), cloudflare.objects_of("access-identity-provider"));
    providers.retain(|provider| {
        OPEN_TYPES.contains(&text(&provider.json, "type"))
            && provider.json["config"]["restrict_to_account_members"] != true
            && (offered.is_empty() || offered.iter().any(|id| *id == provider.id))
    });
    // Access offers the PIN by default, and an administrator can add it to the account at any time.
    let gets_pin =
        offered.is_empty() && providers.iter().all(|provider| provider.json["type"] != "onetimepin");
    providers.into_iter().map(|provider| provider.id).chain(gets_pin.then(String::new)).collect()
}

/// What a stranger logs in with.
#[derive(Clone, Copy)]
struct Account<'a> {
    /// The ID of the identity provider.
    provider: &'a str,
    /// The domain of the mail address.
    domain: &'a str,
}

/// What a stranger's requests come from.
#[derive(Clone, Copy)]
struct Device<'a> {
    country: &'a str,
    has_warp: bool,
}

/// A stranger.
struct Visitor<'a> {
    /// The IDs of the groups that the visitor is in.
    groups: BTreeSet<&'a str>,
    device: Device<'a>,
    account: Option<Account<'a>>,
}

impl<'a> Visitor<'a> {
    /// Finds the visitor's groups. Each round adds one level of nesting, so no chain needs more rounds than there are
    /// groups. No source covers groups that include each other. Here, such a circle adds no member.
    fn new(groups: &'a [CloudObject], device: Device<'a>, account: Option<Account<'a>>) -> Self {
        let mut visitor = Self { groups: BTreeSet::new(), device, account };
        for _ in groups {
            let matching = groups.iter().filter(|group| visitor.matches(&group.json));
            let ids: BTreeSet<&str> = matching.map(|group| group.id.as_str()).collect();
            if ids == visitor.groups {
                break;
            }
            visitor.groups = ids;
        }
        visitor
    }

    /// Whether a policy or group applies: one `include` rule, every `require` rule and no `exclude` rule must
    /// match (docs, `access-controls/policies`).
    fn matches(&self, rules: &Value) -> bool {
        let meets = |rule: &Value| self.meets(rule);
        items(rules, "include").iter().any(meets)
            && items(rules, "require").iter().all(meets)
            && !items(rules, "exclude").iter().any(meets)
    }

    fn meets(&self, rule: &Value) -> bool {
        rule["everyone"].is_object()
            || self.groups.contains(text(&rule["group"], "id"))
            || rule["geo"]["country_code"] == self.device.country
            || self.device.has_warp && rule["device_posture"].is_object()
            || rule["ip"]["ip"] == "0.0.0.0/0"
            || self.account.is_some_and(|Account { provider, domain }| {
                // Every new user is unscored.
                items(&rule["user_risk_score"], "user_risk_score").iter().any(|score| score == "unscored")
                    || rule["login_method"]["id"] == provider
                    || rule["email_domain"]["domain"] == domain
            })
    }
}

/// How closely a destination matches the request, if it does.
///
/// Docs, `access-controls/policies/app-paths`: the more specific path wins, and `/admin/*` covers only what is below
/// `/admin`. The page does not rank those two, but in a published test against Cloudflare `/admin/*` won. No source says
/// that the host counts before the path, or that case is ignored.
fn specificity(uri: &str, asked: &EdgeRequest) -> Option<(bool, usize, usize)> {
    if !covers_host(uri, &asked.host) {
        return None;
    }
    let (host, path) = uri.find('/').map_or((uri, ""), |at| uri.split_at(at));
    let (path, wanted) = (path.trim_end_matches('/').to_lowercase(), asked.path.to_lowercase());
    let literal = |pattern: &str| pattern.bytes().filter(|byte| *byte != b'*').count();
    // An application also covers the paths below its own.
    let covers = glob(&path, &wanted) || glob(&format!("{path}/*"), &wanted);
    covers.then(|| (!host.contains('*'), literal(host), literal(&path)))
}

/// Whether the URI of a destination includes a host and path.
pub(crate) fn covers(uri: &str, host: &str, path: &str) -> bool {
    specificity(uri, &EdgeRequest::new(host, path)).is_some()
}

/// Whether the URI of a destination includes a host. A wildcard stays within one label (docs,
/// `access-controls/policies/app-paths`).
fn covers_host(uri: &str, host: &str) -> bool {
    let pattern = uri.split('/').next().unwrap_or_default().to_ascii_lowercase();
    pattern.split('.').count() == host.split('.').count()
        && pattern.split('.').zip(host.split('.')).all(|(pattern, label)| glob(pattern, label))
}

/// Whether a text matches a pattern in which `*` stands for any characters.
fn glob(pattern: &str, text: &str) -> bool {
    let Some((front, last)) = pattern.rsplit_once('*') else { return pattern == text };
    let mut parts = front.split('*');
    let rest = text.strip_prefix(parts.next().unwrap_or_default());
    let rest = parts.fold(rest, |rest, part| Some(rest?.split_once(part)?.1));
    rest.is_some_and(|rest| rest.ends_with(last))
}
