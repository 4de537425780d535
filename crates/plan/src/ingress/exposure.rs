//! Resolves one Ingress into the hosts and paths that it exposes, and the origin URL of each.
//!
//! An invalid path or a missing Service affects only that path. If the desired state cannot be determined, for example
//! because an annotation is invalid or a Service lookup failed, the Ingress is held: its existing rules are kept.

use std::collections::BTreeSet;
use std::fmt;

use jiff::Timestamp;
use kinds::{Key, names};
use serde_json::Value;

use super::annotations::{self, IngressOptions, OriginSettings, retains};
use super::backend::{Resolved, Services, UNAVAILABLE, Unavailable, resolve};
use super::notice::Notice;
use super::objects::{Backend, Ingress, Metadata, PathEntry};
use super::path::{Compiles, Path, PathError};
use super::record::tunnel_target;
use super::{foreign, host};

/// The inputs of [`expose`] other than the Ingress itself.
#[derive(Clone, Copy)]
pub struct ExposureContext<'a> {
    /// The Services that Ingresses reference.
    pub services: &'a Services,
    /// The cluster's DNS domain, usually `cluster.local`.
    pub cluster_domain: &'a str,
    /// Checks whether cloudflared accepts a regular expression.
    pub compiles: Compiles<'a>,
}

/// The Ingress that owns a rule or host. Sorts oldest first, because the oldest Ingress wins a conflict.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Owner {
    /// The creation time of the Ingress.
    pub created: Timestamp,
    /// The namespace and name of the Ingress.
    pub key: Key,
}

/// Determines whether the rules and DNS records of an Ingress are applied, deleted or left unchanged.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum IngressState {
    /// Its rules and records are applied.
    Served,
    /// It is being deleted or has left this tunnel, so its rules and records are removed.
    Going,
    /// Its existing rules and records are left unchanged.
    Held(HoldReason),
}

/// The reason why the rules and records of an Ingress are left unchanged.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HoldReason {
    /// It is annotated with `kflare.dev/paused: "true"`.
    Paused,
    /// It has an invalid annotation.
    BadAnnotation,
    /// It cannot be parsed, so even its hosts are unknown.
    Unreadable,
    /// Its IngressClass or one of its Services could not be read, or its class currently resolves to no tunnel.
    LookupFailed,
    /// It does not have kflare's finalizer yet, so its deletion could be missed.
    MissingFinalizer,
}

/// One host and path of an Ingress, with the origin that serves it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Exposure {
    /// The host. `None` matches every host.
    pub host: Option<String>,
    /// The path as declared in the Ingress.
    pub path: Path,
    /// The regular expression for the tunnel rule's `path`. `None` matches every path.
    pub expression: Option<String>,
    /// The origin URL, or [`UNAVAILABLE`].
    pub service: String,
    /// The rule's `originRequest` settings.
    pub origin: OriginSettings,
}

/// The origin for requests that match no other rule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DefaultBackend {
    /// The origin URL, or [`UNAVAILABLE`].
    pub service: String,
    /// The rule's `originRequest` settings.
    pub origin: OriginSettings,
}

/// The result of resolving one path of an Ingress.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PathOutcome {
    /// The path is routed to this URL.
    Leads(String),
    /// The path returns 503.
    Unavailable(Unavailable),
    /// The path is invalid and gets no rule.
    Refused(PathError),
    /// The Service lookup failed, so the existing rule is kept.
    Unknown(String),
}

/// One path of an Ingress and its outcome.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PathReport {
    /// The host as written in the manifest.
    pub host: String,
    /// The path as written in the manifest.
    pub path: String,
    /// The result of resolving the path.
    pub outcome: PathOutcome,
}

/// The origin hostnames of an Ingress. Used to attribute a live rule that points outside the cluster to that Ingress.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ExternalTargets {
    /// The hostnames that its Services resolve to, including the targets of ExternalName Services.
    Names(BTreeSet<String>),
    /// Not all of its Services could be read.
    Unknown,
}

/// The result of resolving one Ingress: its state, hosts, paths and notices.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExposedIngress {
    /// The identity and age of the Ingress.
    pub owner: Owner,
    /// Whether its rules and records are applied, deleted or left unchanged.
    pub standing: IngressState,
    /// The hosts of all its rules that have an `http` section. `None` if the Ingress cannot be parsed.
    pub hosts: Option<BTreeSet<String>>,
    /// The options from its annotations. `None` if they are invalid or the Ingress cannot be parsed.
    pub options: Option<IngressOptions>,
    /// Whether its CNAME records are kept when it is deleted.
    pub retains: bool,
    /// The hostnames of its origins.
    pub outside: ExternalTargets,
    /// The outcome of each path, in manifest order.
    pub paths: Vec<PathReport>,
    /// The notices to publish as Events on the Ingress.
    pub notices: Vec<Notice>,
    /// Whether it uses a different tunnel from the one being planned.
    pub is_elsewhere: bool,
    exposures: Vec<Exposure>,
    default_backend_origin: Option<DefaultBackend>,
    /// The hostname in its status.
    pub(super) address: Option<String>,
}

impl ExposedIngress {
    /// Whether it was last served through the tunnel with this ID. This is read from its status, so it survives a
    /// restart.
    #[must_use]
    pub fn was_served_through(&self, tunnel: &str) -> bool {
        self.address.as_ref().is_some_and(|address| *address == tunnel_target(tunnel))
    }

    /// Whether it was last served through a tunnel other than `tunnel`, even one not yet known to be managed by kflare.
    #[must_use]
    pub fn was_served_elsewhere(&self, tunnel: Option<&str>) -> bool {
        self.address.as_ref().is_some_and(|address| address.ends_with(names::ingress::TUNNEL_DOMAIN))
            && !tunnel.is_some_and(|tunnel| self.was_served_through(tunnel))
    }

    /// The exposures to apply. Empty unless the state is [`IngressState::Served`].
    pub fn served(&self) -> &[Exposure] {
        if self.standing == IngressState::Served { &self.exposures } else { &[] }
    }

    /// The default backend to apply. `None` unless the state is [`IngressState::Served`].
    pub fn served_default_backend(&self) -> Option<&DefaultBackend> {
        self.default_backend_origin.as_ref().filter(|_| self.standing == IngressState::Served)
    }

    /// All exposures that the Ingress declares, regardless of its state.
    pub(super) fn named(&self) -> &[Exposure] {
        &self.exposures
    }

    /// Whether the Ingress declares a default backend, regardless of its state.
    pub(super) const fn declares_default_backend(&self) -> bool {
        self.default_backend_origin.is_some()
    }

    /// Whether its existing rules and records are left unchanged.
    pub const fn is_held(&self) -> bool {
        matches!(self.standing, IngressState::Held(_))
    }

    /// Returns a copy that exposes only the default backend.
    pub(super) fn without_paths(&self) -> Self {
        Self { exposures: Vec::new(), ..self.clone() }
    }

    /// Removes the denied hosts, with their paths and their share of the default backend.
    pub fn without_hosts(&mut self, is_denied: impl Fn(&str) -> bool) {
        let Some(hosts) = &mut self.hosts else { return };
        let before = hosts.len();
        hosts.retain(|host| !is_denied(host));
        if hosts.len() < before && hosts.is_empty() {
            self.default_backend_origin = None;
        }
        self.exposures.retain(|exposure| !exposure.host.as_deref().is_some_and(&is_denied));
    }

    /// Converts the Ingress for planning a tunnel that it does not use. It gets no rules there, and its leftover rules
    /// are not attributed to a held Ingress in the same namespace.
    #[must_use]
    pub fn elsewhere(self) -> Self {
        Self { standing: IngressState::Going, is_elsewhere: true, ..self }
    }

    /// Holds the Ingress until it has kflare's finalizer.
    #[must_use]
    pub fn without_finalizer(mut self) -> Self {
        if self.standing == IngressState::Served {
            self.standing = IngressState::Held(HoldReason::MissingFinalizer);
        }
        self
    }

    /// Holds the Ingress because its IngressClass could not be read.
    #[must_use]
    pub fn without_class(self, why: String) -> Self {
        let is_news = self.standing != IngressState::Held(HoldReason::Paused);
        let mut held = self.without_tunnel();
        held.notices.extend(is_news.then_some(Notice::LookupFailed(why)));
        held
    }

    /// Holds the Ingress because its IngressClass currently resolves to no tunnel.
    #[must_use]
    pub fn without_tunnel(mut self) -> Self {
        if self.standing != IngressState::Held(HoldReason::Paused) {
            self.standing = IngressState::Held(HoldReason::LookupFailed);
        }
        self
    }
}

/// Resolves the Ingress in `object`. An Ingress that cannot be parsed is returned as held.
#[must_use]
pub fn expose(object: &Value, around: &ExposureContext<'_>) -> ExposedIngress {
    let address = object.pointer("/status/loadBalancer/ingress/0/hostname");
    let address = address.and_then(Value::as_str).map(str::to_owned);
    match Ingress::read(object) {
        Ok(ingress) => ExposedIngress { address, ..ExposureBuilder::new(&ingress, around).done() },
        Err(error) => {
            let metadata = Metadata::salvage(object);
            ExposedIngress {
                owner: owner(&metadata),
                standing: IngressState::Held(HoldReason::Unreadable),
                hosts: None,
                options: None,
                retains: false,
                outside: ExternalTargets::Unknown,
                paths: Vec::new(),
                notices: vec![Notice::Unreadable(error.to_string())],
                is_elsewhere: false,
                exposures: Vec::new(),
                default_backend_origin: None,
                address,
            }
        }
    }
}

fn owner(metadata: &Metadata) -> Owner {
    Owner { created: metadata.created(), key: metadata.key() }
}

/// Builds an [`ExposedIngress`] one rule at a time.
struct ExposureBuilder<'a> {
    ingress: &'a Ingress,
    around: &'a ExposureContext<'a>,
    options: IngressOptions,
    unknown: Option<String>,
    exposed: ExposedIngress,
}

impl<'a> ExposureBuilder<'a> {
    fn new(ingress: &'a Ingress, around: &'a ExposureContext<'a>) -> Self {
        let metadata = &ingress.metadata;
        let options = IngressOptions::of(metadata);
        let retains = retains(metadata);
        let standing = match &options {
            _ if metadata.annotation(names::PAUSED) == Some("true") => IngressState::Held(HoldReason::Paused),
            _ if metadata.is_going() && retains.is_ok() => IngressState::Going,
            Err(_) => IngressState::Held(HoldReason::BadAnnotation),
            Ok(_) => IngressState::Served,
        };
        let mut notices = Vec::new();
        if ingress.has_tls() && standing == IngressState::Served {
            notices.push(Notice::TlsIgnored);
        }
        if let (Err(error), IngressState::Held(HoldReason::BadAnnotation)) = (&options, &standing) {
            notices.push(Notice::BadAnnotation(error.clone()));
        }
        let exposed = ExposedIngress {
            owner: owner(metadata),
            standing,
            hosts: Some(BTreeSet::new()),
            options: options.clone().ok(),
            retains: retains == Ok(true),
            outside: ExternalTargets::Names(BTreeSet::new()),
            paths: Vec::new(),
            notices,
            is_elsewhere: false,
            exposures: Vec::new(),
            default_backend_origin: None,
            address: None,
        };
        // With invalid annotations the origin settings are unknown, but the declared hosts and paths are still needed.
        let options = options.unwrap_or_else(|_| IngressOptions::plain());
        Self { ingress, around, options, unknown: None, exposed }
    }

    fn done(mut self) -> ExposedIngress {
        for rule in &self.ingress.spec.rules {
            let host = host::read(&rule.host);
            let Some(http) = &rule.http else {
                self.notice(Notice::RuleSkipped { host: rule.host.clone() });
                continue;
            };
            if host.is_none() && !rule.host.is_empty() {
                self.notice(Notice::InvalidHost { host: rule.host.clone() });
                continue;
            }
            if let (Some(host), Some(hosts)) = (&host, &mut self.exposed.hosts) {
                hosts.insert(host.clone());
            }
            for entry in &http.paths {
                self.path(&rule.host, host.as_deref(), entry);
            }
        }
        if let Some(backend) = &self.ingress.spec.default_backend {
            self.default_backend(backend);
        }
        let metadata = &self.ingress.metadata;
        annotations::unknown(metadata).for_each(|unknown| self.notice(Notice::UnknownAnnotation(unknown)));
        if let Some(unenforced) = foreign::unenforced(metadata, &self.options) {
            self.notice(Notice::NotEnforced(unenforced));
        }
        if let Some(why) = self.unknown {
            self.exposed.outside = ExternalTargets::Unknown;
            if self.exposed.standing == IngressState::Served {
                self.exposed.standing = IngressState::Held(HoldReason::LookupFailed);
                self.exposed.notices.push(Notice::LookupFailed(why));
            }
        }
        self.exposed
    }

    fn path(&mut self, written_host: &str, host: Option<&str>, entry: &PathEntry) {
        let outcome = match Path::read(&entry.path_type, &entry.path, self.around.compiles) {
            Err(why) => {
                let (host, path) = (written_host.to_owned(), entry.path.clone());
                self.notice(Notice::PathRefused { host, path, why: why.clone() });
                PathOutcome::Refused(why)
            }
            Ok((path, note)) => {
                if let Some(note) = note {
                    let (host, path) = (written_host.to_owned(), entry.path.clone());
                    self.notice(Notice::PathNote { host, path, note });
                }
                let outcome = self.backend(&entry.backend);
                self.notice_unavailable(written_host, &entry.path, &outcome);
                if let Some(service) = service_of(&outcome) {
                    self.expose(host, path, service);
                }
                outcome
            }
        };
        let (host, path) = (written_host.to_owned(), entry.path.clone());
        self.exposed.paths.push(PathReport { host, path, outcome });
    }

    fn expose(&mut self, host: Option<&str>, path: Path, service: String) {
        let is_http = matches!(self.options.scheme.as_str(), "http" | "https");
        let expression = if is_http { path.expression() } else { None };
        let origin = self.origin_of(&service);
        if host.is_none() && expression.is_none() {
            // A rule that matches every request acts as a default backend. `spec.defaultBackend` is processed later and
            // overrides it.
            self.exposed.default_backend_origin = Some(DefaultBackend { service, origin });
            return;
        }
        let host = host.map(str::to_owned);
        self.exposed.exposures.push(Exposure { host, path, expression, service, origin });
    }

    fn default_backend(&mut self, backend: &Backend) {
        let outcome = self.backend(backend);
        if let PathOutcome::Unavailable(why) = &outcome {
            self.notice(Notice::DefaultUnavailable(why.clone()));
        }
        if let Some(service) = service_of(&outcome) {
            let origin = self.origin_of(&service);
            self.exposed.default_backend_origin = Some(DefaultBackend { service, origin });
        }
    }

    fn backend(&mut self, backend: &Backend) -> PathOutcome {
        let namespace = &self.exposed.owner.key.namespace;
        match resolve(namespace, backend, self.around.services, self.around.cluster_domain) {
            Resolved::Unavailable(why) => PathOutcome::Unavailable(why),
            Resolved::Unknown(why) => {
                self.unknown.get_or_insert_with(|| why.clone());
                PathOutcome::Unknown(why)
            }
            Resolved::Reached { host, port, looks_like_tls } => {
                if looks_like_tls && self.options.scheme == "http" {
                    let service = backend.service.as_ref().map(|service| service.name.clone());
                    self.notice(Notice::PlainHttp { service: service.unwrap_or_default(), port });
                }
                let url = format!("{}://{host}:{port}", self.options.scheme);
                if let ExternalTargets::Names(names) = &mut self.exposed.outside {
                    names.insert(host);
                }
                PathOutcome::Leads(url)
            }
        }
    }

    fn notice_unavailable(&mut self, host: &str, path: &str, outcome: &PathOutcome) {
        if let PathOutcome::Unavailable(why) = outcome {
            let (host, path) = (host.to_owned(), path.to_owned());
            self.notice(Notice::PathUnavailable { host, path, why: why.clone() });
        }
    }

    fn origin_of(&self, service: &str) -> OriginSettings {
        if service == UNAVAILABLE { OriginSettings::default() } else { self.options.origin.clone() }
    }

    /// Adds a notice unless it is a duplicate. Notices about rules and paths apply only while the Ingress is served.
    fn notice(&mut self, notice: Notice) {
        let is_served = self.exposed.standing == IngressState::Served;
        if is_served && !self.exposed.notices.contains(&notice) {
            self.exposed.notices.push(notice);
        }
    }
}

/// The `service` of the tunnel rule for this outcome, or `None` if the path gets no rule. A path whose lookup failed
/// gets a placeholder so that it still counts as declared. The Ingress is then held, so the placeholder is not written.
fn service_of(outcome: &PathOutcome) -> Option<String> {
    match outcome {
        PathOutcome::Leads(url) => Some(url.clone()),
        PathOutcome::Unavailable(_) | PathOutcome::Unknown(_) => Some(UNAVAILABLE.to_owned()),
        PathOutcome::Refused(_) => None,
    }
}

impl fmt::Display for PathOutcome {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Leads(url) => write!(f, "-> {url}"),
            Self::Unavailable(why) => write!(f, "503: {why}"),
            Self::Refused(why) => write!(f, "skipped: {why}"),
            Self::Unknown(why) => write!(f, "unknown, existing rules are kept: {why}"),
        }
    }
}
