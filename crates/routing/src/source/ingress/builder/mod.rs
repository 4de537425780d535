//! Builds an [`Exposed`] from the rules, default backend and annotations of one Ingress.

mod published;

use std::collections::BTreeSet;
use std::sync::Arc;

use kinds::json::as_items;
use kinds::names::ingress::BACKEND_PROTOCOL;
use kinds::resource::Meta;
use kinds::{Key, Reason, Resource};
use model::dns::host;
use model::finding::Scope;
use model::path::{Matching, Path, matches_all};

pub(super) use self::published::expose_published;
use super::objects::{Backend, IngressRule, PathEntry, ServiceBackend, Spec};
use super::paths::{self, PathError, PathNote, Syntax};
use super::{SOURCE, status};
use crate::source::annotations::{self, matches_anywhere};
use crate::source::{foreign, restriction};
use crate::types::https::{HttpsCause, HttpsRequest};
use crate::types::notice::Severity::{Blocking, Normal};
use crate::types::{
    DefaultBackend, Exposed, Exposure, ExposureContext, ExternalTargets, HoldReason, Notice, Options,
    OriginSettings, PathOutcome, PathReport, Resolved, RouteState, UNAVAILABLE, Unavailable, parse, resolve,
};

/// Resolves an Ingress. One that cannot be parsed is returned as held.
pub fn expose(ingress: &Resource, around: &ExposureContext<'_>) -> Exposed {
    let exposed =
        with_spec(ingress, |spec| ExposureBuilder::new(ingress, spec, around).done(&ingress.metadata));
    Exposed { address: status::address(ingress).map(str::to_owned), ..exposed }
}

fn with_spec(ingress: &Resource, build: impl FnOnce(&Spec) -> Exposed) -> Exposed {
    match parse::spec(ingress) {
        Ok(spec) => build(&spec),
        Err(why) => Exposed {
            notices: vec![Notice::Invalid(why)],
            ..Exposed::unknown(SOURCE.identity_of(ingress), RouteState::Held(HoldReason::Unreadable))
        },
    }
}

/// Builds an [`Exposed`] one rule at a time.
struct ExposureBuilder<'a> {
    spec: &'a Spec,
    around: &'a ExposureContext<'a>,
    options: Options,
    syntax: Syntax,
    unknown: Option<String>,
    exposed: Exposed,
}

impl<'a> ExposureBuilder<'a> {
    fn new(ingress: &Resource, spec: &'a Spec, around: &'a ExposureContext<'a>) -> Self {
        let (mut exposed, options) = annotations::begin(&SOURCE, ingress, around);
        let metadata = &ingress.metadata;
        exposed.route.is_canary = foreign::is_canary(metadata);
        Self { spec, around, options, syntax: path_syntax(metadata), unknown: None, exposed }
    }

    fn done(mut self, metadata: &Meta) -> Exposed {
        for rule in &self.spec.rules {
            self.rule(rule);
        }
        if let Some(backend) = &self.spec.default_backend {
            self.default_backend(backend);
        }
        self.note_https(metadata);
        annotations::warn_of_unknown(&mut self.exposed, metadata, &[]);
        let paths = self.spec.rules.iter().flat_map(|rule| &rule.http).flat_map(|http| &http.paths);
        let paths = Vec::from_iter(paths.map(|entry| entry.path.as_str()));
        if let Some(unenforced) = foreign::unenforced(metadata, &self.options, &paths) {
            self.exposed.notice(Blocking, Reason::AnnotationNotEnforced, unenforced);
        }
        restriction::withhold(&mut self.exposed, metadata);
        self.finish()
    }

    /// Holds the Ingress if one of its Services could not be read.
    fn finish(mut self) -> Exposed {
        if let Some(why) = self.unknown {
            self.exposed.outside = ExternalTargets::Unknown;
            if self.exposed.standing == RouteState::Served {
                self.exposed.standing = RouteState::Held(HoldReason::LookupFailed);
                self.exposed.notices.push(Notice::LookupFailed(why));
            }
        }
        self.exposed
    }

    /// Notes the hosts that another controller would redirect to HTTPS.
    fn note_https(&mut self, metadata: &Meta) {
        let hosts = self.exposed.hosts.iter().flatten().cloned();
        let has_certificate = |host: &String| {
            self.spec.tls.iter().any(|entry| {
                let names = as_items(&entry["hosts"]);
                names.is_empty() || names.iter().any(|name| host::covers(name.as_str(), host))
            })
        };
        let by = if self.spec.tls.is_empty() { HttpsCause::Redirect } else { HttpsCause::Certificate };
        self.exposed.https = match foreign::redirects_to_https(metadata) {
            Some(true) => HttpsRequest::new(by, hosts),
            Some(false) => None,
            None => HttpsRequest::new(by, hosts.filter(has_certificate)),
        };
    }

    fn rule(&mut self, rule: &IngressRule) {
        let (written, host) = (&rule.host, host::read(&rule.host));
        if host.is_none() && !rule.host.is_empty() {
            let why = "the host must be a DNS name, optionally prefixed with \"*.\"";
            self.exposed.notice_about(
                Scope::host(written),
                Blocking,
                Reason::RuleSkipped,
                format!("the rule for host {written:?} is skipped: {why}"),
            );
            return;
        }
        let paths = rule.http.as_ref().map(|http| http.paths.as_slice());
        if paths.is_none_or(<[_]>::is_empty) && self.spec.default_backend.is_none() {
            let has_paths =
                |other: &IngressRule| other.http.as_ref().is_some_and(|http| !http.paths.is_empty());
            if !self.spec.rules.iter().any(|other| other.host == rule.host && has_paths(other)) {
                let text = "has no paths and is skipped; add http.paths or spec.defaultBackend";
                self.exposed.notice_about(
                    Scope::host(written),
                    Blocking,
                    Reason::RuleSkipped,
                    format!("the rule for host {written:?} {text}"),
                );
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
        let subject = format_args!("path {:?} of host {written_host:?}", entry.path);
        let outcome = match paths::read(&entry.path_type, &entry.path, self.syntax, self.around.compiles) {
            Err(why) => {
                // The origin still identifies the rules from before the mistake.
                self.backend(&entry.backend);
                let mut text = format!("{subject} is skipped: {why}");
                if matches!(why, PathError::Expression(_)) && self.is_http() {
                    let start = self.close(host, entry);
                    text = format!(
                        "{text}; until it is corrected, requests below {start:?} return 503 unless a longer path matches"
                    );
                }
                self.exposed.notice_about(Scope::host(written_host), Blocking, Reason::PathRefused, text);
                PathOutcome::Refused(why.to_string())
            }
            Ok((path, note)) => {
                if let Some(note) = note {
                    let severity = if note == PathNote::StarDropped { Normal } else { Blocking };
                    self.exposed.notice_about(
                        Scope::host(written_host),
                        severity,
                        Reason::PathNoted,
                        format!("{subject} {note}"),
                    );
                }
                let outcome = self.backend(&entry.backend);
                if let PathOutcome::Unavailable(why) = &outcome {
                    self.exposed.notice_about(
                        Scope::host(written_host),
                        Blocking,
                        Reason::BackendUnavailable,
                        format!("{subject} returns 503: {why}"),
                    );
                }
                self.expose(host, entry, path, service_of(&outcome));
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
            expression: Some(expression),
            ..Exposure::new(host.map(str::to_owned), path, UNAVAILABLE.to_owned(), OriginSettings::none())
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
            self.exposed.catch_all = Some(Box::new(DefaultBackend { service, origin }));
            return;
        }
        let mut former = paths::former_expressions(&entry.path_type, &entry.path);
        former.retain(|former| Some(former) != expression.as_ref());
        let host = host.map(str::to_owned);
        self.exposed.exposures.push(Exposure {
            expression,
            former,
            ..Exposure::new(host, path, service, origin)
        });
    }

    fn default_backend(&mut self, backend: &Backend) {
        let outcome = self.backend(backend);
        let service = service_of(&outcome);
        let origin = self.origin_of(&service);
        let mut hosts = BTreeSet::new();
        let is_used = if self.spec.rules.iter().all(|rule| rule.host.is_empty()) {
            self.exposed.catch_all.get_or_insert(Box::new(DefaultBackend { service, origin }));
            true
        } else {
            let defaults = self.host_defaults(&service, &origin);
            let is_used = !defaults.is_empty();
            hosts.extend(defaults.iter().filter_map(|one| one.host.clone()));
            self.exposed.exposures.extend(defaults);
            self.exposed.host_default = Some(service);
            is_used
        };
        if let (PathOutcome::Unavailable(why), true) = (outcome, is_used) {
            for (scope, text) in
                self.exposed.about_hosts(format!("the default backend returns 503: {why}"), &hosts)
            {
                self.exposed.notice_about(scope, Blocking, Reason::BackendUnavailable, text);
            }
        }
    }

    /// One exposure of the default backend for each host whose own paths leave requests unmatched.
    fn host_defaults(&self, service: &str, origin: &Arc<OriginSettings>) -> Vec<Exposure> {
        let whole = self.exposed.exposures.iter().filter(|one| matches_all(one.expression.as_deref()));
        let whole: BTreeSet<&String> = whole.filter_map(|one| one.host.as_ref()).collect();
        let open = self.exposed.hosts.iter().flatten().filter(|host| !whole.contains(host));
        let exposure = |host: &String| Exposure {
            is_default: true,
            ..Exposure::new(Some(host.clone()), Path::of_expression(None), service.to_owned(), origin.clone())
        };
        open.map(exposure).collect()
    }

    fn backend(&mut self, backend: &Backend) -> PathOutcome {
        let Some(service) = &backend.service else { return PathOutcome::Unavailable(Unavailable::NoService) };
        match self.resolve(service) {
            Resolved::Unavailable(why) => PathOutcome::Unavailable(why),
            Resolved::Unknown(why) => {
                self.unknown.get_or_insert_with(|| why.clone());
                PathOutcome::Unknown(why)
            }
            Resolved::Reached(to) => {
                let url = self.exposed.connect(&to, false, &self.options).0;
                let port = format_args!("port {} of Service {:?}", to.port, service.name);
                if to.is_h2c() && !self.options.names_scheme {
                    let text = format!(
                        "{port} has appProtocol {}, but cloudflared cannot speak HTTP/2 without TLS, so requests may return \
                         502; use another port, or, if it also accepts HTTP/1.1, set annotation {BACKEND_PROTOCOL} to \"http\"",
                        to.app_protocol
                    );
                    self.exposed.doubt_protocol(&url, Reason::UnsupportedProtocol, text);
                }
                if to.looks_like_tls && !self.options.names_scheme {
                    let text = format!(
                        "{port} is accessed over plain HTTP; set annotation {BACKEND_PROTOCOL} to \"https\" if it expects TLS, \
                         or else to \"http\""
                    );
                    self.exposed.doubt_protocol(&url, Reason::PlainHTTP, text);
                }
                PathOutcome::Leads(url)
            }
        }
    }

    fn resolve(&self, service: &ServiceBackend) -> Resolved {
        let (key, around) = (Key::new(&self.exposed.route.key.namespace, &service.name), self.around);
        resolve(key, &service.port, around.services, around.cluster_domain, around.may_reach)
    }

    fn origin_of(&self, service: &str) -> Arc<OriginSettings> {
        if service == UNAVAILABLE { OriginSettings::none() } else { self.options.origin.clone() }
    }
}

/// The `service` of the tunnel rule for a backend. One whose lookup failed gets a placeholder so that its path still
/// counts as declared. The Ingress is then held, so the placeholder is not written.
fn service_of(outcome: &PathOutcome) -> String {
    if let PathOutcome::Leads(url) = outcome { url.clone() } else { UNAVAILABLE.to_owned() }
}

/// The syntax of the Ingress's paths. It does not depend on other annotations being valid, because the live rules of
/// an invalid Ingress must still be recognized.
fn path_syntax(metadata: &Meta) -> Syntax {
    let uses_regex = foreign::uses_regex(metadata);
    let matching = match matches_anywhere(metadata) {
        Ok(true) => Matching::Anywhere,
        _ if uses_regex => Matching::StartIgnoringCase,
        _ => Matching::Start,
    };
    Syntax { prefix_is_expression: uses_regex, matching }
}
