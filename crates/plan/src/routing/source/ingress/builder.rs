//! Builds an [`ExposedIngress`] from the rules, default backend and annotations of one Ingress.

use std::collections::BTreeSet;

use kinds::names::{MANAGEMENT_POLICY, PAUSED};

use super::annotations::{self, AnnotationError, IngressOptions, OriginSettings, path_syntax, retains};
use super::objects::{Backend, Ingress, PathEntry, Rule};
use super::{foreign, protection};
use crate::routing::backend::{Resolved, UNAVAILABLE, resolve};
use crate::routing::exposure::{
    DefaultBackend, ExposedIngress, Exposure, ExposureContext, ExternalTargets, HoldReason, IngressState,
    PathOutcome, PathReport,
};
use crate::routing::host;
use crate::routing::notice::Notice;
use crate::routing::observation::is_frozen;
use crate::routing::path::{Path, PathError, Syntax, matches_all};

/// Builds an [`ExposedIngress`] one rule at a time.
pub(crate) struct ExposureBuilder<'a> {
    ingress: &'a Ingress,
    around: &'a ExposureContext<'a>,
    options: IngressOptions,
    syntax: Syntax,
    unknown: Option<String>,
    exposed: ExposedIngress,
}

impl<'a> ExposureBuilder<'a> {
    pub(crate) fn new(ingress: &'a Ingress, around: &'a ExposureContext<'a>) -> Self {
        let metadata = &ingress.metadata;
        let options = IngressOptions::of(metadata).and_then(|options| {
            match (&options.origin.ca_pool, around.connector) {
                (Some(file), Some(connector)) if !connector.may_have_file(file) => {
                    Err(AnnotationError::UnmountedCaPool(file.clone()))
                }
                _ => Ok(options),
            }
        });
        let retains = retains(metadata);
        let standing = match &options {
            _ if is_frozen(|key| metadata.annotation(key)) => IngressState::Held(HoldReason::Paused),
            _ if metadata.is_going() && retains.is_ok() => IngressState::Going,
            Err(_) => IngressState::Held(HoldReason::BadAnnotation),
            Ok(_) => IngressState::Served,
        };
        let mistakes = metadata.annotations.iter().filter(|(key, _)| key.starts_with(protection::WARNING));
        let mut notices: Vec<Notice> = mistakes.map(|(_, text)| Notice::Misplaced(text.clone())).collect();
        if metadata.is_going() && standing == IngressState::Held(HoldReason::Paused) {
            let is_paused = metadata.annotation(PAUSED) == Some("true");
            let key = if is_paused { PAUSED } else { MANAGEMENT_POLICY };
            notices.push(Notice::DeletionFrozen(format!("annotation {key}")));
        }
        if ingress.has_tls() && standing == IngressState::Served {
            notices.push(Notice::TlsIgnored);
        }
        if let (Err(error), IngressState::Held(HoldReason::BadAnnotation)) = (&options, &standing) {
            notices.push(Notice::BadAnnotation(error.clone()));
        }
        let exposed = ExposedIngress {
            hosts: Some(BTreeSet::new()),
            options: options.clone().ok(),
            retains: retains == Ok(true),
            outside: ExternalTargets::Names(BTreeSet::new()),
            notices,
            ..ExposedIngress::unknown(metadata, standing)
        };
        // With invalid annotations the origin settings are unknown, but the declared hosts and paths are still needed.
        let options = options.unwrap_or_else(|_| IngressOptions::plain());
        Self { ingress, around, options, syntax: path_syntax(metadata), unknown: None, exposed }
    }

    pub(crate) fn done(mut self) -> ExposedIngress {
        for rule in &self.ingress.spec.rules {
            self.rule(rule);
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
        // Every Ingress is held at once, and most have one path.
        self.exposed.exposures.shrink_to_fit();
        self.exposed
    }

    fn rule(&mut self, rule: &Rule) {
        let host = host::read(&rule.host);
        if host.is_none() && !rule.host.is_empty() {
            self.notice(Notice::InvalidHost { host: rule.host.clone() });
            return;
        }
        let paths = rule.http.as_ref().map(|http| http.paths.as_slice());
        if paths.is_none_or(<[_]>::is_empty) && self.ingress.spec.default_backend.is_none() {
            let has_paths = |other: &Rule| other.http.as_ref().is_some_and(|http| !http.paths.is_empty());
            if !self.ingress.spec.rules.iter().any(|other| other.host == rule.host && has_paths(other)) {
                self.notice(Notice::RuleSkipped { host: rule.host.clone() });
            }
            if paths.is_none() {
                self.exposed.skipped_hosts.extend(host);
                return;
            }
        }
        if let (Some(host), Some(hosts)) = (&host, &mut self.exposed.hosts) {
            hosts.insert(host.clone());
        }
        for entry in paths.unwrap_or_default() {
            self.path(&rule.host, host.as_deref(), entry);
        }
    }

    fn path(&mut self, written_host: &str, host: Option<&str>, entry: &PathEntry) {
        let outcome = match Path::read(&entry.path_type, &entry.path, self.syntax, self.around.compiles) {
            Err(why) => {
                let closed = (matches!(why, PathError::Expression(_)) && self.is_http())
                    .then(|| self.close(host, entry));
                let (host, path) = (written_host.to_owned(), entry.path.clone());
                self.notice(Notice::PathRefused { host, path, why: why.clone(), closed });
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
                    self.expose(host, entry, path, service);
                }
                outcome
            }
        };
        let (host, path) = (written_host.to_owned(), entry.path.clone());
        self.exposed.paths.push(PathReport { host, path, outcome });
    }

    fn is_http(&self) -> bool {
        matches!(self.options.scheme.as_str(), "http" | "https")
    }

    /// Answers the requests for an invalid expression with 503. They would otherwise reach the backend of a shorter
    /// path, which may lack this one's authentication. Returns the text that those requests start with.
    fn close(&mut self, host: Option<&str>, entry: &PathEntry) -> String {
        let (path, expression) =
            Path::covering_invalid(&entry.path, self.syntax.matching, self.around.compiles);
        let start = path.text.clone();
        let exposure = Exposure {
            host: host.map(str::to_owned),
            path,
            expression: Some(expression),
            service: UNAVAILABLE.to_owned(),
            origin: OriginSettings::default(),
            is_default: false,
            former: Vec::new(),
        };
        if !self.exposed.exposures.contains(&exposure) {
            self.exposed.exposures.push(exposure);
        }
        start
    }

    fn expose(&mut self, host: Option<&str>, entry: &PathEntry, path: Path, service: String) {
        let expression = if self.is_http() { path.expression() } else { None };
        let origin = self.origin_of(&service);
        if host.is_none() && expression.is_none() {
            // cloudflared accepts a rule that matches every request only as the last one.
            self.exposed.catch_all = Some(DefaultBackend { service, origin });
            return;
        }
        let mut former = Path::former_expressions(&entry.path_type, &entry.path);
        former.retain(|former| Some(former) != expression.as_ref());
        let host = host.map(str::to_owned);
        self.exposed.exposures.push(Exposure {
            host,
            path,
            expression,
            service,
            origin,
            is_default: false,
            former,
        });
    }

    fn default_backend(&mut self, backend: &Backend) {
        let outcome = self.backend(backend);
        let Some(service) = service_of(&outcome) else { return };
        let origin = self.origin_of(&service);
        let is_used = if self.ingress.spec.rules.iter().all(|rule| rule.host.is_empty()) {
            self.exposed.catch_all.get_or_insert(DefaultBackend { service, origin });
            true
        } else {
            let defaults = self.host_defaults(&service, &origin);
            let is_used = !defaults.is_empty();
            self.exposed.exposures.extend(defaults);
            self.exposed.host_default = Some(service);
            is_used
        };
        if let (PathOutcome::Unavailable(why), true) = (outcome, is_used) {
            self.notice(Notice::DefaultUnavailable(why));
        }
    }

    /// One exposure of the default backend for each host whose own paths leave requests unmatched.
    fn host_defaults(&self, service: &str, origin: &OriginSettings) -> Vec<Exposure> {
        let whole = self.exposed.exposures.iter().filter(|one| matches_all(one.expression.as_deref()));
        let whole: BTreeSet<&String> = whole.filter_map(|one| one.host.as_ref()).collect();
        let open = self.exposed.hosts.iter().flatten().filter(|host| !whole.contains(host));
        let exposure = |host: &String| Exposure {
            host: Some(host.clone()),
            path: Path::of_expression(None),
            expression: None,
            service: service.to_owned(),
            origin: origin.clone(),
            is_default: true,
            former: Vec::new(),
        };
        open.map(exposure).collect()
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
