//! Defines what a source resolves a route into: the hosts and paths that it exposes, and the origin URL of each.
//!
//! An invalid path or a missing Service affects only that path. If the desired state cannot be determined, for example
//! because an annotation is invalid or a Service lookup failed, the route is held: its existing rules are kept.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::sync::Arc;

use kinds::{Key, Reason, names};
use model::RouteKey;
use model::dns::host::covers;
use model::dns::tunnel_target;
use model::finding::Scope;
use model::path::Compiles;

use super::backend::{Origin, Permission, Services};
use super::https::HttpsRequest;
use super::marks::MarkRules;
use super::notice::{Notice, Severity};
use super::options::{OptOut, Options, OriginSettings};
use super::path_report::PathReport;
use super::restrictions::{Restrictions, Ungranted};
use super::route_identity::RouteIdentity;
use super::served_path::Exposure;
use super::token_check::Access;
use crate::connector::ConnectorConfig;

/// The inputs for resolving a route, other than the route itself.
#[derive(Clone, Copy)]
pub struct ExposureContext<'a> {
    /// The Services that routes reference.
    pub services: &'a Services,
    /// The cluster's DNS domain, usually `cluster.local`.
    pub cluster_domain: &'a str,
    /// Checks whether cloudflared accepts a regular expression.
    pub compiles: Compiles<'a>,
    /// Says whether the ExternalName Services of a namespace may lead to a name.
    pub may_reach: &'a dyn Fn(&str, &str) -> Permission,
    /// The settings of cloudflared, if kflare runs it.
    pub connector: Option<&'a ConnectorConfig>,
}

/// Determines whether the rules and DNS records of a route are applied, deleted or left unchanged.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RouteState {
    /// Its rules and records are applied.
    Served,
    /// It is being deleted or has left this tunnel, so its rules and records are removed.
    Going,
    /// Its existing rules and records are left unchanged.
    Held(HoldReason),
}

/// The reason why the rules and records of a route are left unchanged.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HoldReason {
    /// It is annotated with `kflare.dev/paused: "true"`, or is only observed.
    Paused,
    /// It has an invalid annotation.
    BadAnnotation,
    /// It cannot be parsed, so even its hosts are unknown.
    Unreadable,
    /// Its class or one of its Services could not be read, or its tunnel or application is not usable yet.
    LookupFailed,
    /// It does not have kflare's finalizer yet, so its deletion could be missed.
    MissingFinalizer,
    /// It stands for the routes of a namespace that is not watched.
    Unwatched,
}

/// Where the live rules of a held route can lead, besides its [`ExternalTargets`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Reach {
    /// The Services of its namespace.
    Namespace,
    /// Also these Services. An empty name stands for all of a namespace.
    Granted(Vec<Key>),
    /// One address, which may have changed.
    Address,
}

/// The origin for requests that match no other rule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DefaultBackend {
    /// The origin URL, or [`UNAVAILABLE`](super::backend::UNAVAILABLE).
    pub service: String,
    /// The rule's `originRequest` settings.
    pub origin: Arc<OriginSettings>,
}

/// The origin hostnames of a route. Used to attribute a live rule that points outside the cluster to that route.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ExternalTargets {
    /// The hostnames that its Services resolve to, including the targets of ExternalName Services.
    Names(Vec<String>),
    /// Not all of its Services could be read.
    Unknown,
}

/// The result of resolving one route: its state, hosts, paths and notices.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Exposed {
    /// The identity and age of the route.
    pub route: RouteIdentity,
    /// Whether its rules and records are applied, deleted or left unchanged.
    pub standing: RouteState,
    /// The hosts that it has paths or a default backend for. `None` if the route cannot be parsed.
    pub hosts: Option<BTreeSet<String>>,
    /// The options from its annotations. `None` if they are invalid or the route cannot be parsed.
    pub options: Option<Options>,
    /// Whether its CNAME records are kept when it is deleted.
    pub retains: bool,
    /// The hostnames of its origins.
    pub outside: ExternalTargets,
    /// The outcome of each path, in manifest order.
    pub paths: Vec<PathReport>,
    /// The notices to publish as Events on the route.
    pub notices: Vec<Notice>,
    /// Whether it uses a different tunnel from the one being planned.
    pub is_elsewhere: bool,
    /// Whether it is an Ingress of a published class. It stays its controller's, and so has no finalizer and no address.
    pub is_published: bool,
    pub exposures: Vec<Exposure>,
    /// The hosts that it names without paths or a default backend.
    pub skipped_hosts: BTreeSet<String>,
    /// The hosts that it names but may not use.
    pub denied_hosts: BTreeSet<String>,
    /// The hosts that it may have had until it was detached. They are removed without delay or handover.
    pub(crate) withdrawn_hosts: BTreeSet<String>,
    /// The hosts of HTTPRoutes whose new Gateway has not appeared, or not accepted them, yet. Their removal waits briefly.
    pub(crate) awaited_hosts: BTreeSet<String>,
    /// While it is held, it keeps only the rules that these hosts cover. `None` keeps all.
    pub(crate) allowed_hosts: Option<Vec<Option<String>>>,
    /// For a published Gateway, the oldest HTTPRoute of each host.
    pub(crate) claimants: BTreeMap<String, RouteIdentity>,
    /// The hosts of other listeners, whose requests must not reach its wildcards.
    pub(crate) isolated_hosts: BTreeSet<String>,
    /// The hosts whose existing DNS records it may replace, even without an adoption policy.
    pub(crate) adopted_hosts: BTreeSet<String>,
    /// The hosts that need no DNS record: those of customers, and of a published Gateway's routes that ask for none.
    pub(crate) without_dns: BTreeMap<String, OptOut>,
    /// Set for a published Gateway.
    pub(crate) mark_rules: Option<Box<MarkRules>>,
    /// The hosts, or all for `None`, whose paths return 503 unless the tunnel already serves them, each with its Warning.
    pub withheld: Vec<(Option<String>, Option<Notice>)>,
    /// Whether it has got another controller's restriction since kflare started, which also closes the paths that are served.
    pub(crate) has_added_restriction: bool,
    /// The URLs of the origins that may not speak the protocol that cloudflared uses, each with the advice.
    pub doubts: BTreeMap<String, String>,
    pub https: Option<Box<HttpsRequest>>,
    pub restrictions: Option<Box<Restrictions>>,
    pub(crate) reach: Reach,
    pub access: Option<Box<Access>>,
    /// Its candidate for the tunnel's last rule: a rule that matches every request, or its default backend if it names
    /// no host.
    pub(crate) catch_all: Option<Box<DefaultBackend>>,
    /// The service of its default backend if it names hosts. Earlier versions made that the tunnel's last rule.
    pub(crate) host_default: Option<String>,
    /// The address in its status.
    pub address: Option<String>,
    /// While it is held, the live rules that are known to be its own or another's.
    pub(crate) known_rules: Option<Arc<KnownRules>>,
}

impl Exposed {
    /// Whether it asks for a DNS record for one of its hosts. That is assumed while its annotations are invalid.
    #[must_use]
    pub fn wants_record(&self, host: &str) -> bool {
        self.options.as_ref().is_none_or(|options| options.manages_dns)
            && !self.without_dns.contains_key(host)
    }

    /// Whether a CustomHostname brings the requests for one of its hosts.
    pub(crate) fn is_customers(&self, host: &str) -> bool {
        self.without_dns.get(host) == Some(&OptOut::Customer)
    }

    /// Whether it may replace the DNS records that one of its hosts has.
    pub(crate) fn adopts(&self, host: &str) -> bool {
        self.options.as_ref().is_some_and(|options| options.adopts) || self.adopted_hosts.contains(host)
    }

    /// The host of each of its paths that needs a login.
    pub(crate) fn protected_hosts(&self) -> impl Iterator<Item = &str> {
        self.exposures.iter().filter(|path| path.is_protected).filter_map(|path| path.host.as_deref())
    }

    /// A route of which only the metadata is known.
    pub(crate) fn unknown(route: RouteIdentity, standing: RouteState) -> Self {
        Self {
            route,
            standing,
            hosts: None,
            options: None,
            retains: false,
            outside: ExternalTargets::Unknown,
            paths: Vec::new(),
            notices: Vec::new(),
            is_elsewhere: false,
            is_published: false,
            exposures: Vec::new(),
            skipped_hosts: BTreeSet::new(),
            denied_hosts: BTreeSet::new(),
            withdrawn_hosts: BTreeSet::new(),
            awaited_hosts: BTreeSet::new(),
            allowed_hosts: None,
            claimants: BTreeMap::new(),
            isolated_hosts: BTreeSet::new(),
            adopted_hosts: BTreeSet::new(),
            without_dns: BTreeMap::new(),
            mark_rules: None,
            withheld: Vec::new(),
            has_added_restriction: false,
            doubts: BTreeMap::new(),
            https: None,
            restrictions: None,
            reach: Reach::Namespace,
            access: None,
            catch_all: None,
            host_default: None,
            address: None,
            known_rules: None,
        }
    }

    /// Adds a notice about all its hosts.
    pub(crate) fn notice(&mut self, severity: Severity, reason: Reason, text: impl fmt::Display) {
        self.notice_about(Scope::All, severity, reason, text);
    }

    /// Adds a notice unless it is a duplicate. Notices about rules and paths apply only while the route is served.
    pub(crate) fn notice_about(
        &mut self,
        scope: Scope,
        severity: Severity,
        reason: Reason,
        text: impl fmt::Display,
    ) {
        let notice = Notice::of_source(severity, reason, scope, text.to_string());
        if self.standing == RouteState::Served && !self.notices.contains(&notice) {
            self.notices.push(notice);
        }
    }

    /// Warns that the origin with this URL may not speak the protocol that cloudflared uses.
    pub(crate) fn doubt_protocol(&mut self, url: &str, reason: Reason, text: String) {
        self.notice(Severity::Advisory, reason, &text);
        self.doubts.insert(url.to_owned(), text);
    }

    /// Returns the scopes and texts of a Warning that concerns these of its hosts.
    pub(crate) fn about_hosts(&self, text: String, affected: &BTreeSet<String>) -> Vec<(Scope, String)> {
        if affected.is_empty() || self.hosts.as_ref().is_none_or(|all| all.is_subset(affected)) {
            return vec![(Scope::All, text)];
        }
        affected.iter().map(|host| (Scope::host(host), format!("host {host:?}: {text}"))).collect()
    }

    /// Notes one of its origins, and returns the URL and settings for it. A scheme in `options` overrides `is_https`.
    pub(crate) fn connect(
        &mut self,
        to: &Origin,
        is_https: bool,
        options: &Options,
    ) -> (String, Arc<OriginSettings>) {
        if let ExternalTargets::Names(names) = &mut self.outside
            && !names.contains(&to.host)
        {
            // Nearly every route has one origin, and a vector starts with room for four.
            names.reserve_exact(1);
            names.push(to.host.clone());
        }
        let all = options.origin.clone();
        let (scheme, origin) = match options.scheme.as_str() {
            "" if is_https => ("https", all),
            "" => (
                "http",
                OriginSettings {
                    origin_server_name: None,
                    ca_pool: None,
                    no_tls_verify: None,
                    http2_origin: None,
                    ..Arc::unwrap_or_clone(all)
                }
                .shared(),
            ),
            scheme => (scheme, all),
        };
        let url = format!("{scheme}://{}:{}", to.host, to.port);
        if let Some(ungranted) = &to.ungranted {
            self.restrictions.get_or_insert_default().ungranted.insert(url.clone(), ungranted.clone());
        }
        (url, origin)
    }

    /// Its ExternalName Services that lack a grant.
    pub fn ungranted(&self) -> impl Iterator<Item = &Ungranted> {
        self.restrictions.iter().flat_map(|restrictions| restrictions.ungranted.values())
    }

    /// Whether it was last served through the tunnel with this ID. This is read from its status, so it survives a
    /// restart.
    #[must_use]
    pub fn was_served_through(&self, tunnel: &str) -> bool {
        // Each route asks this of every tunnel, so most are ruled out before their address is built.
        self.address.as_ref().is_some_and(|address| {
            address.get(..tunnel.len()).is_some_and(|id| id.eq_ignore_ascii_case(tunnel))
                && *address == tunnel_target(tunnel)
        })
    }

    /// Whether it was last served through a tunnel other than `tunnel`, even one not yet known to be managed by kflare.
    #[must_use]
    pub fn was_served_elsewhere(&self, tunnel: Option<&str>) -> bool {
        self.address.as_ref().is_some_and(|address| address.ends_with(names::routing::TUNNEL_DOMAIN))
            && !tunnel.is_some_and(|tunnel| self.was_served_through(tunnel))
    }

    /// The exposures to apply. Empty unless the state is [`RouteState::Served`].
    pub fn served(&self) -> &[Exposure] {
        if self.standing == RouteState::Served { &self.exposures } else { &[] }
    }

    /// Its candidate for the tunnel's last rule. `None` unless the state is [`RouteState::Served`].
    pub(crate) fn served_catch_all(&self) -> Option<&DefaultBackend> {
        self.catch_all.as_deref().filter(|_| self.standing == RouteState::Served)
    }

    /// Every host that its rules name, including those that are skipped.
    pub(crate) fn named_hosts(&self) -> impl Iterator<Item = &str> {
        self.hosts.iter().flatten().chain(&self.skipped_hosts).map(String::as_str)
    }

    /// The object whose namespace and age decide whether it may use a host.
    pub(crate) fn claimant(&self, host: &str) -> &RouteIdentity {
        self.claimants.get(host).unwrap_or(&self.route)
    }

    /// Whether it may keep the rules of a host while it is held. `None` stands for the rules without a host.
    pub(crate) fn may_keep(&self, host: Option<&str>) -> bool {
        let allows = |one: &Option<String>| covers(one.as_deref(), host.unwrap_or_default());
        self.allowed_hosts.as_ref().is_none_or(|all| all.iter().any(allows))
    }

    /// Whether it is served but nothing of it is left to serve.
    pub(crate) fn is_empty(&self) -> bool {
        self.standing == RouteState::Served
            && self.hosts.as_ref().is_some_and(BTreeSet::is_empty)
            && self.exposures.is_empty()
            && self.catch_all.is_none()
    }

    /// All exposures that the route declares, regardless of its state.
    pub fn named(&self) -> &[Exposure] {
        &self.exposures
    }

    /// Whether the route declares a default backend, regardless of its state.
    pub(crate) const fn declares_default_backend(&self) -> bool {
        self.catch_all.is_some() || self.host_default.is_some()
    }

    /// Whether its default backend is this origin.
    pub(crate) fn has_default_backend(&self, service: &str) -> bool {
        self.catch_all.iter().map(|last| &last.service).chain(&self.host_default).any(|one| one == service)
    }

    /// Whether its existing rules and records are left unchanged.
    pub const fn is_held(&self) -> bool {
        matches!(self.standing, RouteState::Held(_))
    }

    /// Whether it must cause no write at all.
    pub(crate) fn is_paused(&self) -> bool {
        self.standing == RouteState::Held(HoldReason::Paused)
    }

    /// Returns a copy that asks for no rules.
    pub(crate) fn without_rules(&self) -> Self {
        Self { exposures: Vec::new(), catch_all: None, host_default: None, ..self.clone() }
    }

    /// Removes the denied hosts, with their paths and their share of the default backend. The default backend does not
    /// become the tunnel's last rule, even if no host is left.
    pub fn without_hosts(&mut self, is_denied: impl Fn(&str) -> bool) {
        for hosts in self.hosts.iter_mut().chain([&mut self.skipped_hosts]) {
            hosts.retain(|host| !is_denied(host));
        }
        self.https.iter_mut().for_each(|request| request.hosts.retain(|host| !is_denied(host)));
        self.exposures.retain(|exposure| !exposure.host.as_deref().is_some_and(&is_denied));
    }

    /// Removes the hosts for which `deny`, given their claimant, returns a warning. A served route gets those warnings.
    pub fn deny_hosts(&mut self, deny: impl Fn(&str, &RouteKey) -> Option<Notice>) {
        let denied: BTreeMap<String, Notice> = self
            .named_hosts()
            .filter_map(|host| Some((host.to_owned(), deny(host, &self.claimant(host).key)?)))
            .collect();
        self.without_hosts(|host| denied.contains_key(host));
        self.paths.retain(|path| !denied.contains_key(&path.host));
        self.denied_hosts.extend(denied.keys().cloned());
        self.notices.extend(denied.into_values().filter(|_| self.standing == RouteState::Served));
    }

    /// Converts the route for planning a tunnel that it does not use. It gets no rules there, and its leftover rules
    /// are not attributed to a held route in the same namespace.
    #[must_use]
    pub fn elsewhere(self) -> Self {
        let access = self.access.filter(|_| self.standing != RouteState::Going);
        Self { standing: RouteState::Going, is_elsewhere: true, access, ..self }
    }

    /// Holds the route until it has kflare's finalizer.
    #[must_use]
    pub fn without_finalizer(mut self) -> Self {
        if self.standing == RouteState::Served {
            self.standing = RouteState::Held(HoldReason::MissingFinalizer);
        }
        self
    }

    /// Holds the route because its class could not be read.
    #[must_use]
    pub fn without_class(self, why: String) -> Self {
        let is_news = !self.is_paused();
        let mut held = self.without_tunnel();
        held.notices.extend(is_news.then_some(Notice::LookupFailed(why)));
        held
    }

    /// Holds the route because its class currently resolves to no tunnel.
    #[must_use]
    pub fn without_tunnel(mut self) -> Self {
        if !self.is_paused() {
            self.standing = RouteState::Held(HoldReason::LookupFailed);
        }
        self
    }
}

/// Whether a rule belongs to a route, by the rule's host, path and service. Other rules are judged by their service.
pub(crate) type KnownRules = BTreeMap<RuleId, bool>;

pub(crate) type RuleId = (Option<String>, Option<String>, String);
