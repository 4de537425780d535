//! Defines what a route asks for with `kflare.dev/login`, and what routing reads of the application that results.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};
use std::sync::Arc;

use kinds::hooks::access_application::split;
use kinds::json::{items, text};
use kinds::names::routing::APPLICATION_KIND;
use kinds::names::{BYPASS_ENDING, CREATING, LOGIN_PATHS, LOGIN_ROUTES, is_login, login_host};
use kinds::{Key, Reason, Resource};
use model::RouteKey;
use serde_json::Value;

use super::route_identity::RouteIdentity;

/// The valid items of the annotation. Routes agree if theirs are equal.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Admitted {
    /// The namespace of the route, and so of the application.
    pub(crate) namespace: String,
    pub(crate) addresses: BTreeSet<String>,
    pub(crate) domains: BTreeSet<String>,
    pub(crate) policies: BTreeSet<Key>,
}

impl Admitted {
    /// Reads the items back from the spec of their application.
    pub(crate) fn of(application: &Resource) -> Self {
        let mut admitted = Self { namespace: application.metadata.namespace.clone(), ..Self::default() };
        for policy in items(&application.spec, "policies") {
            let reference = policy.get("policyRef");
            admitted.policies.extend(reference.map(|it| Key::new(text(it, "namespace"), text(it, "name"))));
            for rule in items(policy, "include") {
                admitted.addresses.extend(rule["email"]["email"].as_str().map(str::to_owned));
                admitted.domains.extend(rule["emailDomain"]["domain"].as_str().map(str::to_owned));
            }
        }
        admitted
    }

    /// The number of addresses and mail domains.
    pub(crate) fn size(&self) -> usize {
        self.addresses.len() + self.domains.len()
    }

    /// A hash of who may enter, which does not depend on the namespace.
    pub(crate) fn people(&self) -> u64 {
        BuildHasherDefault::<DefaultHasher>::default().hash_one((
            &self.addresses,
            &self.domains,
            &self.policies,
        ))
    }
}

/// A route's request for the login of one host.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct LoginRequest {
    /// The key of the application, whose name is the host.
    pub(crate) application: Key,
    pub(crate) route: RouteIdentity,
    pub(crate) admitted: Arc<Admitted>,
    /// What is wrong with the annotation, each with its fix.
    pub(crate) mistakes: Vec<String>,
}

/// An application that kflare has created for the annotation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Created {
    /// See [`spec_digest`].
    pub(crate) spec: u64,
    /// See [`Admitted::people`].
    pub(crate) people: u64,
    /// See [`Admitted::size`].
    pub(crate) size: usize,
    pub(crate) edit: LoginEdit,
    /// The entries of [`LOGIN_ROUTES`].
    pub(crate) routes: BTreeSet<String>,
    /// The entries of [`LOGIN_PATHS`], by address.
    pub(crate) stored: BTreeMap<String, StoredPath>,
    /// The paths that its spec has on its host.
    pub(crate) addresses: Vec<String>,
    /// Whether it has, or has had, an object in Cloudflare.
    pub(crate) has_object: bool,
    /// Whether a create may still take effect. Its object is then found by its domain.
    pub(crate) is_creating: bool,
    /// The message of its Ready condition, if that is false. An outage of Cloudflare counts only until it has an audience tag.
    pub(crate) problem: Option<String>,
    pub(crate) is_deleting: bool,
}

impl Created {
    pub(crate) fn of(application: &Resource) -> Option<Self> {
        if !is_login(application) {
            return None;
        }
        let is_outage =
            application.has_reason(Reason::APIError) || application.has_reason(Reason::RateLimited);
        let has_failed =
            application.ready() == Some("False") && !(is_outage && application.status_str("/aud").is_some());
        let problem = application.condition().filter(|ready| has_failed && ready["message"].is_string());
        let routes = application.annotation(LOGIN_ROUTES).into_iter().flat_map(|list| list.split(','));
        let admitted = Admitted::of(application);
        Some(Self {
            spec: spec_digest(&application.spec),
            people: admitted.people(),
            size: admitted.size(),
            edit: LoginEdit::of(application),
            routes: routes.map(str::to_owned).collect(),
            stored: stored_paths(application.annotation(LOGIN_PATHS).unwrap_or_default()),
            addresses: addresses(application),
            is_creating: application.annotation(CREATING).is_some(),
            has_object: kinds::kind(APPLICATION_KIND).is_some_and(|kind| {
                kind.external_id(application).or(application.status_str(kind.identity.status)).is_some()
            }),
            problem: problem.map(|ready| text(ready, "message").to_owned()),
            is_deleting: application.is_deleting(),
        })
    }

    /// Whether the application lists a route of its namespace.
    pub(crate) fn lists(&self, route: &RouteKey) -> bool {
        self.routes.contains(&route_entry(route))
    }
}

/// The key of the application that opens the public paths of a login's host.
pub(crate) fn bypass_of(login: &Key) -> Key {
    Key::new(&login.namespace, format!("{}{BYPASS_ENDING}", login.name))
}

fn addresses(application: &Resource) -> Vec<String> {
    let (host, domain) = (login_host(&application.metadata.name), text(&application.spec, "domain"));
    let further = items(&application.spec, "destinations").iter().map(|destination| text(destination, "uri"));
    let all = [domain].into_iter().chain(further).map(split);
    all.filter(|(own, _)| *own == host).map(|(_, path)| path.to_owned()).collect()
}

/// What a login remembers of an address.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum StoredPath {
    /// It is protected, and leads to this Service.
    Protected(String),
    /// Its route is gone, and it has kept its login because a public route of this Service would serve it.
    Kept(String),
    /// It is public beside a public `/`, in the route with this [`route_entry`].
    Public(String),
}

/// Starts the value of a public address in [`LOGIN_PATHS`].
const PUBLIC_IN: &str = "public:";
/// Starts that of a kept one.
const KEPT_FOR: &str = "kept:";

fn stored_paths(annotation: &str) -> BTreeMap<String, StoredPath> {
    let read = |value: &str| match (value.strip_prefix(PUBLIC_IN), value.strip_prefix(KEPT_FOR)) {
        (Some(route), _) => StoredPath::Public(route.to_owned()),
        (_, Some(service)) => StoredPath::Kept(service.to_owned()),
        (None, None) => StoredPath::Protected(value.to_owned()),
    };
    let entries = annotation.split(',').filter_map(|entry| entry.split_once('='));
    entries.map(|(path, value)| (path.trim_end_matches('/').to_owned(), read(value))).collect()
}

/// The value of [`LOGIN_PATHS`], unless it would be empty.
pub(crate) fn path_entries(stored: &BTreeMap<String, StoredPath>) -> Option<String> {
    let entries = stored.iter().map(|(address, path)| {
        let address = if address.is_empty() { "/" } else { address };
        match path {
            StoredPath::Protected(service) => format!("{address}={service}"),
            StoredPath::Kept(service) => format!("{address}={KEPT_FOR}{service}"),
            StoredPath::Public(route) => format!("{address}={PUBLIC_IN}{route}"),
        }
    });
    (!stored.is_empty()).then(|| Vec::from_iter(entries).join(","))
}

/// The entry of a route in [`LOGIN_ROUTES`].
pub(crate) fn route_entry(route: &RouteKey) -> String {
    format!("{}/{}", route.kind, route.name)
}

/// Hashes the part of a spec that says who may enter.
pub(crate) fn spec_digest(spec: &Value) -> u64 {
    BuildHasherDefault::<DefaultHasher>::default().hash_one(&spec["policies"])
}

/// Whether Cloudflare has the latest spec of an application.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum LoginEdit {
    Applied,
    /// Its write is still to come, or has failed.
    Unapplied,
    /// It waits for a freeze or a pause, as this message of its condition says.
    Paused(String),
}

impl LoginEdit {
    fn of(application: &Resource) -> Self {
        let is_observed = application.observed_generation() == Some(application.metadata.generation);
        match application.condition() {
            Some(ready)
                if !is_observed && !application.is_deleting() && application.has_reason(Reason::Paused) =>
            {
                Self::Paused(text(ready, "message").to_owned())
            }
            _ if is_observed && application.ready() == Some("True") => Self::Applied,
            _ => Self::Unapplied,
        }
    }
}
