//! Builds the [`Exposed`] of an Ingress whose class is published. Its paths lead to its controller, which applies its annotations.

use std::sync::Arc;

use kinds::names::ingress::{ALLOW_DOT_SEGMENTS, PATH_MATCH};
use kinds::names::routing::TUNNEL_DOMAIN;
use kinds::{Key, Reason, Resource};
use model::dns::host;
use model::finding::Scope;

use super::super::controller::{Controller, ControllerPath, PathAnnotations};
use super::super::objects::{Backend, IngressRule, PathEntry};
use super::super::published::PublishedClass;
use super::super::status;
use super::{ExposureBuilder, service_of, with_spec};
use crate::source::{annotations, proxy};
use crate::types::https::HttpsCause;
use crate::types::notice::Severity::{Advisory, Blocking};
use crate::types::{
    Behind, Exposed, Exposure, ExposureContext, ExternalTargets, HoldReason, Origin, OriginSettings,
    PathOutcome, PathReport, Reach, Resolved, RouteState, Unavailable, forwards,
};

/// Stands for the origin while the class has a mistake. The Ingress is then held, so its live rules stay, and this is never written.
const EARLIER_ORIGIN: &str = "the earlier origin of its class";

/// What all paths of one Ingress share.
struct Through {
    controller: Controller,
    annotations: PathAnnotations,
    /// The URL and the settings of the controller, or what is wrong with the class.
    origin: Result<(String, Arc<OriginSettings>), String>,
}

/// Resolves an Ingress of this class. It is held if the class has no origin.
pub(crate) fn expose_published(
    ingress: &Resource,
    class: PublishedClass<'_>,
    around: &ExposureContext<'_>,
) -> Exposed {
    // The origin is the administrator's, and what lies beside a published path need not be this namespace's.
    let is_ignored =
        |key: &str| annotations::is_origin_setting(key) || [ALLOW_DOT_SEGMENTS, PATH_MATCH].contains(&key);
    let mut own = Resource { metadata: ingress.metadata.clone(), ..Resource::default() };
    let ignored = Vec::from_iter(own.metadata.annotations.extract_if(.., |key, _| is_ignored(key)));
    let exposed = with_spec(ingress, |spec| {
        let mut builder = ExposureBuilder::new(&own, spec, around);
        builder.exposed.route.is_canary = false;
        let origin = class.origin(around).map(|(to, options)| builder.exposed.connect(&to, false, &options));
        let through = Through {
            controller: class.controller(),
            annotations: PathAnnotations::of(&own.metadata),
            origin,
        };
        for rule in &spec.rules {
            builder.published_rule(rule, &through);
        }
        if spec.rules.is_empty() {
            let text =
                "it is not published, because it has no rule; a default backend is left to the controller";
            builder.exposed.notice(Blocking, Reason::RouteNotPublished, text);
        }
        // The controller's own redirect never applies, because it does not see how the visitor has connected.
        if !spec.tls.is_empty() {
            builder.note_https(&own.metadata);
            builder.exposed.https.iter_mut().for_each(|request| request.by = HttpsCause::Listener);
        }
        annotations::warn_of_unknown(&mut builder.exposed, &own.metadata, &[]);
        let on_ingress = ignored.iter().map(|(key, _)| {
            format!("annotation {key} has no effect, because IngressClass {} decides how its controller is reached; remove it", class.name())
        });
        for text in on_ingress.chain(class.misplaced()) {
            builder.exposed.notice(Advisory, Reason::AnnotationNotEnforced, text);
        }
        if let (Err(why), RouteState::Served) = (through.origin, &builder.exposed.standing) {
            builder.exposed.notice(
                Blocking,
                Reason::LookupFailed,
                format!("{why}; the existing tunnel rules are kept"),
            );
            builder.exposed.standing = RouteState::Held(HoldReason::LookupFailed);
        }
        builder.finish()
    });
    Exposed {
        is_published: true,
        // While it is held, it keeps only the rules of paths that it names, because the controller gives the others away.
        reach: Reach::Address,
        outside: ExternalTargets::Names(Vec::new()),
        // Without kflare's finalizer, the address is its controller's, even if it is that of a tunnel.
        address: status::address(ingress)
            .filter(|address| class.has_left_kflare(ingress) && address.ends_with(TUNNEL_DOMAIN))
            .map(str::to_owned),
        ..exposed
    }
}

impl ExposureBuilder<'_> {
    fn published_rule(&mut self, rule: &IngressRule, through: &Through) {
        let paths = rule.http.as_ref().map_or(&[][..], |http| &http.paths);
        let why = match host::read(&rule.host) {
            None => "only a rule with a hostname is",
            Some(host) if host::is_wildcard(&host) => {
                "a wildcard would publish every host below it; name each host"
            }
            Some(_) if paths.is_empty() => "it has no paths; add http.paths",
            Some(host) => {
                paths.iter().for_each(|entry| self.published_path(&host, entry, through));
                self.exposed.hosts.get_or_insert_default().insert(host);
                return;
            }
        };
        let text = format!("the rule for host {:?} is not published: {why}", rule.host);
        self.exposed.notice_about(Scope::host(&rule.host), Blocking, Reason::RouteNotPublished, text);
    }

    fn published_path(&mut self, host: &str, entry: &PathEntry, through: &Through) {
        let subject = format_args!("path {:?} of host {host:?}", entry.path);
        let declared =
            ControllerPath::new(&entry.path_type, &entry.path, through.annotations, through.controller);
        let outcome = match declared.rule(self.around.compiles) {
            Err(why) => {
                let text = format!("{subject} is skipped: {why}");
                self.exposed.notice_about(Scope::host(host), Blocking, Reason::PathRefused, text);
                PathOutcome::Refused(why.to_string())
            }
            Ok((path, expression)) => {
                let outcome = self.published_backend(&entry.backend, through);
                if let PathOutcome::Unavailable(why) = &outcome {
                    let text = format!("{subject} returns 503: {why}");
                    self.exposed.notice_about(Scope::host(host), Blocking, Reason::BackendUnavailable, text);
                }
                let mut exposure =
                    Exposure::new(Some(host.to_owned()), path, service_of(&outcome), OriginSettings::none());
                exposure.expression = expression;
                if let Some(service) = entry.backend.service.as_ref().filter(|_| forwards(&exposure.service))
                {
                    if let Ok((url, settings)) = &through.origin {
                        exposure.origin = proxy::settings_for(host, url, Arc::clone(settings));
                    }
                    let key = Key::new(&self.exposed.route.key.namespace, &service.name);
                    exposure.behind = Some(Box::new(Behind::Controller(key)));
                }
                self.exposed.exposures.push(exposure);
                outcome
            }
        };
        self.exposed.paths.push(PathReport { host: host.to_owned(), path: entry.path.clone(), outcome });
    }

    /// A path whose own Service is missing is closed, because Traefik would give its requests to another Ingress.
    fn published_backend(&mut self, backend: &Backend, through: &Through) -> PathOutcome {
        let Some(service) = &backend.service else { return PathOutcome::Unavailable(Unavailable::NoService) };
        match self.resolve(service) {
            Resolved::Reached(Origin { ungranted: Some(ungranted), .. }) => {
                PathOutcome::Unavailable(Unavailable::Ungranted(ungranted.to_string()))
            }
            // Unlike cloudflared, a controller finds the Pods of a headless Service.
            Resolved::Reached(_) | Resolved::Unavailable(Unavailable::NamedTargetPort { .. }) => {
                PathOutcome::Leads(through.origin.as_ref().map_or(EARLIER_ORIGIN, |(url, _)| url).to_owned())
            }
            Resolved::Unavailable(why) => PathOutcome::Unavailable(why),
            Resolved::Unknown(why) => {
                self.unknown.get_or_insert_with(|| why.clone());
                PathOutcome::Unknown(why)
            }
        }
    }
}
