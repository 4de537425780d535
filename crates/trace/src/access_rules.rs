//! Reads the rules of an Access policy or group, from a spec or from an object of Cloudflare.

use std::fmt;

use kinds::Key;
use kinds::hooks::access_require::{Unmeetable, unmeetable};
use kinds::json::{as_items, as_text};
use serde_json::Value;

/// The types of identity provider at which anybody can sign up, each with what that takes.
const OPEN_METHODS: [(&str, &str); 7] = [
    ("onetimepin", "a mail address"),
    ("cloudflare", "a Cloudflare account"),
    ("facebook", "a Facebook account"),
    ("github", "a GitHub account"),
    ("google", "a Google account"),
    ("linkedin", "a LinkedIn account"),
    ("yandex", "a Yandex account"),
];

/// Names a resource, or an object in Cloudflare that a resource may stand for.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Reference {
    Resource(Key),
    Id(String),
}

impl Reference {
    pub(super) fn id(&self) -> Option<&str> {
        match self {
            Self::Id(id) => Some(id),
            Self::Resource(_) => None,
        }
    }

    /// Reads an object that has either an `id` or the reference `field`.
    pub(super) fn read(holder: &Value, field: &str, namespace: &str) -> Self {
        match holder[field]["name"].as_str() {
            Some(name) => {
                Self::Resource(Key::new(holder[field]["namespace"].as_str().unwrap_or(namespace), name))
            }
            None => Self::Id(as_text(&holder["id"]).to_owned()),
        }
    }
}

/// Who can log in with an identity provider.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum LoginMethod {
    /// Anybody who has what the text says.
    Open(&'static str),
    /// Only the users of an organization.
    Closed,
}

impl LoginMethod {
    pub(super) const PIN: Self = Self::Open(OPEN_METHODS[0].1);

    /// Reads a spec, or an object of Cloudflare.
    pub(super) fn read(provider: &Value) -> Self {
        let config = &provider["config"];
        let is_restricted =
            config["restrictToAccountMembers"] == true || config["restrict_to_account_members"] == true;
        match OPEN_METHODS.iter().find(|(name, _)| provider["type"] == *name) {
            Some(("cloudflare", _)) if is_restricted => Self::Closed,
            Some((_, needed)) => Self::Open(needed),
            None => Self::Closed,
        }
    }
}

/// The rules that ask the identity provider or another service about a user: their field in a spec and in Cloudflare, what
/// they are called, and the fields that tell them apart.
const CLAIMS: [([&str; 2], &str, &[&str]); 10] = [
    (["emailList", "email_list"], "the email list", &["id"]),
    (["azureAD", "azureAD"], "the Entra ID group", &["id"]),
    (["authContext", "auth_context"], "the Entra ID authentication context", &["id"]),
    (["githubOrganization", "github-organization"], "the GitHub organization", &["name", "team"]),
    (["gsuite", "gsuite"], "the Google Workspace group", &["email"]),
    (["okta", "okta"], "the Okta group", &["name"]),
    (["oidc", "oidc"], "the OIDC claim", &["claimName", "claim_name", "claimValue", "claim_value"]),
    (
        ["saml", "saml"],
        "the SAML attribute",
        &["attributeName", "attribute_name", "attributeValue", "attribute_value"],
    ),
    (["cloudflareAccountMember", "cloudflare_account_member"], "membership of a Cloudflare account", &[]),
    // Its URL may hold a secret.
    (["externalEvaluation", "external_evaluation"], "an external evaluation", &[]),
];

/// The fields of the rules that name a token of a program.
const TOKENS: [&str; 6] = [
    "serviceToken",
    "service_token",
    "anyValidServiceToken",
    "any_valid_service_token",
    "linkedAppToken",
    "linked_app_token",
];

/// A rule of a policy or a group.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Selector {
    Everyone,
    LoginMethod(Box<Reference>),
    Group(Box<Reference>),
    /// A country, or a network that is larger than any one organization's.
    Place,
    MailProvider(&'static str),
    /// The way in which a user has logged in, such as with a second factor.
    Assurance,
    /// Some risk scores. Every new user is unscored, and their own behaviour gives them any other score.
    Risk,
    /// A posture check. kflare cannot read its type, and the free WARP app passes the most common one.
    Device,
    /// It names networks. A stranger is in none, but a request can come from one without any credential.
    Address,
    /// Only programs have one.
    Token,
    Certificate,
    /// Its type is newer than kflare.
    Other,
    /// Something about a user that kflare cannot read, such as a group at the identity provider, as the text calls it.
    Claim(Box<str>),
    /// A mail domain that is not public. It is in lower case, as an address is.
    Domain(Box<str>),
    /// It must sort last, see [`Selectors`].
    Email(Box<str>),
}

impl Selector {
    fn read(rule: &Value, namespace: &str) -> Self {
        let field = |in_spec: &str, in_cloudflare: &str| rule.get(in_spec).or(rule.get(in_cloudflare));
        if let Some(mail) = rule.get("email") {
            Self::Email(as_text(&mail["email"]).trim().to_lowercase().into())
        } else if rule.get("everyone").is_some() {
            Self::Everyone
        } else if let Some(method) = field("loginMethod", "login_method") {
            Self::LoginMethod(Box::new(Reference::read(method, "identityProviderRef", namespace)))
        } else if let Some(group) = rule.get("group") {
            Self::Group(Box::new(Reference::read(group, "groupRef", namespace)))
        } else if rule.get("geo").is_some() || is_public_network(as_text(&rule["ip"]["ip"])) {
            Self::Place
        } else if field("devicePosture", "device_posture").is_some() {
            Self::Device
        } else if rule.get("ip").or(field("ipList", "ip_list")).is_some() {
            Self::Address
        } else if field("authMethod", "auth_method").is_some() {
            Self::Assurance
        } else if field("userRiskScore", "user_risk_score").is_some() {
            Self::Risk
        } else if let Some(mail) = field("emailDomain", "email_domain") {
            let domain = as_text(&mail["domain"]).trim().trim_start_matches('@').to_lowercase();
            let provider = model::mail_providers::find(&domain);
            provider.map_or_else(|| Self::Domain(domain.into()), Self::MailProvider)
        } else if TOKENS.iter().any(|name| rule.get(name).is_some()) {
            Self::Token
        } else if rule.get("certificate").or(field("commonName", "common_name")).is_some() {
            Self::Certificate
        } else {
            claim(rule).map_or(Self::Other, |claim| Self::Claim(claim.into()))
        }
    }

    /// The mail domain that it names.
    pub(super) fn domain(&self) -> Option<&str> {
        match self {
            Self::MailProvider(domain) => Some(domain),
            Self::Domain(domain) => Some(domain),
            _ => None,
        }
    }

    /// Whether it says who somebody is, and not only how or from where they come.
    pub(super) const fn names_people(&self) -> bool {
        matches!(
            self,
            Self::Group(_) | Self::MailProvider(_) | Self::Claim(_) | Self::Domain(_) | Self::Email(_)
        )
    }
}

/// Whether strangers are in a range, such as `0.0.0.0/1` or `2000::/3`. No organization has a shorter prefix than 8.
fn is_public_network(range: &str) -> bool {
    range.rsplit_once('/').is_some_and(|(_, prefix)| prefix.parse::<u8>().is_ok_and(|prefix| prefix < 8))
}

fn claim(rule: &Value) -> Option<String> {
    CLAIMS.iter().find_map(|(names, title, fields)| {
        let claim = names.iter().find_map(|name| rule.get(name))?;
        let values = Vec::from_iter(fields.iter().filter_map(|field| claim[field].as_str())).join(": ");
        Some(if values.is_empty() { (*title).to_owned() } else { format!("{title} {values:?}") })
    })
}

impl fmt::Display for Selector {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Everyone => "everyone",
            Self::LoginMethod(_) => "the login method",
            Self::Group(_) => "a group",
            Self::Place => "the country or network",
            Self::Assurance => "the authentication method",
            Self::Risk => "the risk score",
            Self::Device => "the device",
            Self::Address => "the IP address",
            Self::Token => "a service token",
            Self::Certificate => "a client certificate",
            Self::Other => "a type of rule that kflare does not know",
            Self::Claim(text) | Self::Email(text) => text,
            Self::MailProvider(_) | Self::Domain(_) => {
                return write!(f, "@{}", self.domain().unwrap_or_default());
            }
        })
    }
}

/// One list of rules. It is sorted, so that judging a visitor does not take longer with a thousand addresses.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Selectors(Box<[Selector]>);

impl Selectors {
    fn read(rules: &Value, namespace: &str) -> Self {
        let mut selectors =
            Vec::from_iter(as_items(rules).iter().map(|rule| Selector::read(rule, namespace)));
        selectors.sort();
        selectors.dedup();
        Self(selectors.into())
    }

    pub(super) fn all(&self) -> &[Selector] {
        &self.0
    }

    /// Returns the other rules, and the addresses.
    fn split(&self) -> (&[Selector], &[Selector]) {
        self.0.split_at(self.0.partition_point(|selector| !matches!(selector, Selector::Email(_))))
    }

    /// The rules that decide about a visitor. Of the addresses, that is their own, or else any one: two different ones in
    /// `require` are a contradiction already.
    pub(super) fn deciding<'s>(&'s self, address: &str) -> impl Iterator<Item = &'s Selector> + use<'s> {
        let (others, emails) = self.split();
        let is_before = |email: &Selector| matches!(email, Selector::Email(email) if **email < *address);
        others.iter().chain(emails.get(emails.partition_point(is_before)).or(emails.first()))
    }
}

/// The rules of a policy or a group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Rules {
    pub(super) include: Selectors,
    pub(super) require: Selectors,
    pub(super) exclude: Selectors,
    /// Set if they contradict each other.
    pub(super) unmeetable: Option<Unmeetable>,
}

impl Rules {
    pub(super) fn read(spec: &Value, namespace: &str) -> Self {
        let [include, require, exclude] =
            ["include", "require", "exclude"].map(|list| Selectors::read(&spec[list], namespace));
        Self { include, require, exclude, unmeetable: unmeetable(spec) }
    }

    pub(super) const fn lists(&self) -> [&Selectors; 3] {
        [&self.include, &self.require, &self.exclude]
    }

    pub(super) fn all(&self) -> impl Iterator<Item = &Selector> {
        self.lists().into_iter().flat_map(|list| &list.0)
    }

    fn without_addresses(&self) -> impl Iterator<Item = &Selector> {
        self.lists().into_iter().flat_map(|list| list.split().0)
    }

    pub(super) fn groups(&self) -> impl Iterator<Item = &Reference> {
        self.without_addresses().filter_map(|selector| match selector {
            Selector::Group(group) => Some(&**group),
            _ => None,
        })
    }

    pub(super) fn names_provider(&self) -> bool {
        self.without_addresses().any(|selector| matches!(selector, Selector::LoginMethod(_)))
    }

    pub(super) fn has_exceptions(&self) -> bool {
        !self.exclude.0.is_empty()
    }

    /// Whether it may match a stranger, or can match nobody.
    pub(super) fn may_cause_warning(&self) -> bool {
        use Selector::{Assurance, Device, Everyone, LoginMethod, MailProvider, Place, Risk};
        let is_open = |selector: &Selector| {
            matches!(
                selector,
                Everyone | LoginMethod(_) | Place | MailProvider(_) | Assurance | Risk | Device
            )
        };
        self.unmeetable.is_some()
            || self.groups().next().is_some()
            || self.include.split().0.iter().any(is_open)
    }

    /// Whether it includes or requires a posture check.
    pub(super) fn checks_device(&self) -> bool {
        [&self.include, &self.require].iter().any(|list| list.split().0.contains(&Selector::Device))
    }

    /// Returns the first public mail provider that it includes.
    pub(super) fn mail_provider(&self) -> Option<&'static str> {
        self.include.split().0.iter().find_map(|selector| match selector {
            Selector::MailProvider(domain) => Some(*domain),
            _ => None,
        })
    }
}
