//! Puts cloudflared's check of the Access token on the exposures of a protected route, or makes them return 503.
//!
//! Cloudflare's edge shows the login only while an application covers the host. The check keeps the backend closed when
//! that application is missing, shadowed or not yet in effect.

use std::collections::BTreeSet;
use std::sync::Arc;

pub use kinds::cloudflared::forwards;
use kinds::hooks::access_application::{covers, split, unprotected_hosts};
use kinds::json::{as_text, items};
use kinds::names::PAUSED;
use kinds::names::routing::APPLICATION_KIND;
use kinds::{Key, Reason, Resource};
use model::awaited;
use model::finding::{Finding, Scope};
use model::path::Path;

use super::backend::UNAVAILABLE;
use super::exposure::Exposed;
use super::login::{Admitted, Created};
use super::notice::{Notice, Severity};
use super::options::OriginSettings;
use super::served_path::Exposure;
use super::token_check::TokenCheck;

/// What must protect a route, or the reason why the route is closed without it.
pub(crate) type Requirement = Result<Required, String>;

/// The application that must protect a route.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Required {
    /// The one with this key.
    Named(Key),
    /// For each host, the one that kflare creates.
    Login(Arc<Admitted>),
}

impl Required {
    pub(crate) fn named(&self) -> Option<&Key> {
        match self {
            Self::Named(key) => Some(key),
            Self::Login(_) => None,
        }
    }

    /// The key of the application of a host.
    pub(crate) fn at(&self, host: &str) -> Key {
        match self {
            Self::Named(key) => key.clone(),
            Self::Login(admitted) => Key::new(&admitted.namespace, host),
        }
    }
}

/// What routing reads of an application. Its Ready condition does not count, so that an outage of Cloudflare's API or a
/// refused edit locks nobody out.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Application {
    pub(crate) account: Option<String>,
    pub(crate) check: Result<TokenCheck, &'static str>,
    domains: Vec<String>,
    has_wildcard: bool,
    /// Whether its spec is about to be reconciled for the first time.
    pub(crate) is_pending: bool,
    /// Its `spec.domain`, as long as its status has no object.
    pub(crate) wanted_domain: Option<String>,
    /// A hash of its spec.
    spec: String,
    /// Whether a predecessor has given it its object, which the status does not show yet.
    pub(crate) has_inherited: bool,
    /// The host patterns that it is expected to protect, but does not yet.
    pub(crate) unprotected: BTreeSet<String>,
    /// The setting through which it admits requests without a token.
    pub(crate) bypass: Option<&'static str>,
    /// Set if it is the application of a route's annotation.
    pub(crate) created: Option<Box<Created>>,
}

impl Application {
    /// `policies` are the resources that it refers to.
    pub(crate) fn of(object: &Resource, account: Option<&str>, policies: &[Resource]) -> Self {
        let mut policies = policies.iter().map(|one| &one.spec).chain(items(&object.spec, "policies"));
        let bypass = match policies.any(|one| one["decision"] == "bypass") {
            true => Some("a policy with the decision bypass; use non_identity, which issues a token"),
            false => (object.spec["optionsPreflightBypass"] == true)
                .then_some("optionsPreflightBypass; use corsHeaders instead"),
        };
        let check = match (object.status_str("/teamName"), object.status_str("/aud")) {
            // An application whose deletion waits still shows its login.
            _ if object.is_deleting() && !object.has_finalizer() => {
                Err("is being deleted; recreate it, or name another")
            }
            (Some(team), Some(aud)) => {
                Ok(TokenCheck { required: true, team_name: team.to_owned(), aud_tag: [aud.to_owned()] })
            }
            _ => Err("is not ready; see its Ready condition"),
        };
        let domains = object.status["cloudflareMetadata"]["domains"].as_array().into_iter().flatten();
        let reported = object.condition().and_then(|ready| ready["observedGeneration"].as_i64());
        let kind = kinds::kind(APPLICATION_KIND);
        let is_unrecorded = !object.is_deleting()
            && kind.is_some_and(|kind| object.status_str(kind.identity.status).is_none());
        let has_label = kind.is_some_and(|kind| kind.external_id(object).is_some());
        Self {
            wanted_domain: is_unrecorded
                .then(|| object.spec_str("/domain"))
                .flatten()
                .map(str::to_ascii_lowercase),
            spec: kinds::hash::short_hash([object.spec.to_string().as_bytes()]),
            has_inherited: is_unrecorded && has_label && object.condition().is_some(),
            account: account.map(str::to_owned),
            check,
            has_wildcard: domains.clone().any(|domain| as_text(domain).contains('*')),
            domains: domains.filter_map(|one| Some(one.as_str()?.to_ascii_lowercase())).collect(),
            is_pending: reported < Some(object.metadata.generation)
                && !object.is_deleting()
                && object.annotation(PAUSED) != Some("true"),
            unprotected: if awaited::is_expected(object) {
                unprotected_hosts(object)
            } else {
                BTreeSet::new()
            },
            bypass,
            created: Created::of(object).map(Box::new),
        }
    }

    /// Whether it is a new name for `other`, which is in its namespace and has the object that it asks for.
    pub(crate) fn succeeds(&self, other: &Self) -> bool {
        let has_domain = self.wanted_domain.as_ref().is_some_and(|domain| other.domains.contains(domain));
        has_domain && other.check.is_ok() && (self.account.is_none() || other.account == self.account)
    }

    /// Whether it differs from its predecessor `other` only in its name, so that both admit the same people.
    pub(crate) fn is_copy_of(&self, other: &Self) -> bool {
        self.spec == other.spec && self.succeeds(other)
    }

    /// The host pattern and the path, without a final wildcard, of each address.
    pub(crate) fn addresses(&self) -> impl Iterator<Item = (&str, &str)> {
        let all = self.domains.iter().map(|domain| split(domain));
        all.map(|(host, path)| (host, path.trim_end_matches("/*").trim_end_matches('/')))
    }

    /// The paths of its addresses on exactly this host.
    pub(crate) fn paths_at(&self, host: &str) -> Vec<String> {
        self.addresses().filter(|(own, _)| *own == host).map(|(_, path)| path.to_owned()).collect()
    }

    /// Those, and the paths in its spec if kflare has created it.
    pub(crate) fn paths_or_coming(&self, host: &str) -> Vec<String> {
        let mut paths = self.paths_at(host);
        paths.extend(self.created.iter().flat_map(|created| created.addresses.iter().cloned()));
        paths
    }

    /// Whether it is the bypass that kflare has created for the public paths of a login's host.
    pub(crate) const fn is_bypass_of_login(&self) -> bool {
        self.created.is_some() && self.bypass.is_some()
    }

    /// A quick test that rules out most applications. Every route asks it of all of them.
    pub(crate) fn may_cover(&self, host: &str) -> bool {
        self.has_wildcard
            || host.starts_with('*')
            || self.domains.iter().any(|domain| domain.starts_with(host))
    }

    /// Returns true if it covers the URL with this host and path.
    pub(crate) fn covers_url(&self, host: &str, path: &str) -> bool {
        self.domains.iter().any(|address| covers(address, host, path))
    }

    /// Returns true if it covers everything below a route's path. The path itself may still be uncovered, as `/admin` is by
    /// `/admin/*`. cloudflared refuses that one URL, so the rest need not be closed.
    pub(crate) fn covers_below(&self, host: &str, path: &Path) -> bool {
        self.covers_url(host, &format!("{}/", path.literal_start()))
    }
}

/// Returns the Warning for requests that return 503 because they would lack their login.
pub(crate) fn warning(scope: Scope, text: String) -> Notice {
    Notice::of_source(Severity::Blocking, Reason::AccessNotReady, scope, text)
}

/// Like [`warning`], for a requirement that is not met. If it names an application, that may be about to be applied.
pub(crate) fn unmet_warning(requirement: &Requirement, scope: Scope, text: String) -> Notice {
    warning(scope, text).awaiting(matches!(requirement, Ok(Required::Named(_))))
}

/// Returns the Warning for requests that reach their backend without their login.
pub(crate) fn unprotected_warning(scope: Scope, text: String) -> Notice {
    Notice::OfSource(
        Severity::Blocking,
        Reason::AccessNotReady,
        text,
        Box::new(Finding::without_login(scope)),
    )
}

impl Exposed {
    /// The hosts at which it asks for a login, and returns 503 without one.
    pub fn closed_logins(&self) -> impl Iterator<Item = &str> {
        self.access.iter().flat_map(|access| {
            let hosts = access.logins.iter().map(|request| request.application.name.as_str());
            hosts.filter(|host| access.checks.get(&Some((*host).to_owned())) == Some(&None))
        })
    }
}

impl Exposure {
    /// Adds the check, or closes the path without one. It keeps its place, so that it cannot fall to a broader rule.
    pub(crate) fn protect(&mut self, check: Option<TokenCheck>) {
        self.is_protected = true;
        match check {
            _ if !forwards(&self.service) => {}
            Some(check) => Arc::make_mut(&mut self.origin).access = Some(Box::new(check)),
            None => (self.service, self.origin) = (UNAVAILABLE.to_owned(), OriginSettings::none()),
        }
    }
}
