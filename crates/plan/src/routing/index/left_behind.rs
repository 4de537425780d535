//! Closes a path that another controller's route restricts, if a shorter path of a served route would publish it. That happens when
//! only one Ingress of a host is moved.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kinds::Reason;
use kinds::cloudflared::PathExpression;
use kinds::names::{LOGIN, PUBLIC};

use super::Index;
use super::view::RoutingView;
use crate::RouteKey;
use crate::model::finding::{Finding, Scope};
use crate::routing::model::{
    Exposed, Exposure, Matching, Notice, OriginSettings, Path, PathKind, Severity, UNAVAILABLE, covering,
};
use crate::routing::source::{DeclaredPath, restriction};

/// A path of a route that kflare does not serve, and that has this annotation to keep visitors out.
struct Restricted {
    route: RouteKey,
    annotation: String,
    host: String,
    path: DeclaredPath,
}

impl Index {
    pub(super) fn close_restricted_paths(&self, view: &mut RoutingView) {
        let restricted = self.restricted_paths(view);
        if restricted.is_empty() {
            return;
        }
        let mut by_host = BTreeMap::<&str, Vec<(usize, &Exposure)>>::new();
        for (position, routed) in view.exposed.iter().enumerate() {
            for exposure in routed.exposed.served() {
                let Some(host) = exposure.host.as_deref() else { continue };
                by_host.entry(host).or_default().push((position, exposure));
            }
        }
        let mut closing = Vec::new();
        for one in &restricted {
            // The rules of a host come before those of its wildcards.
            let mut of_hosts = covering(&one.host).filter_map(|host| by_host.get(host.as_str()));
            let takers = of_hosts.find_map(|served| takers(&one.path, served)).unwrap_or_default();
            if let Some((position, exposure)) = takers.iter().find(|(_, it)| publishes(it, &one.path)) {
                closing.push((*position, exposure.host.clone(), one));
            }
        }
        for (position, host, restricted) in closing {
            close(Arc::make_mut(&mut view.exposed[position].exposed), host, restricted);
        }
    }

    /// Only the routes that share a Service with one of kflare's are parsed.
    fn restricted_paths(&self, view: &RoutingView) -> Vec<Restricted> {
        let rows = Vec::from_iter(self.routes().filter(|(.., row)| row.was_restricted));
        if rows.is_empty() {
            return Vec::new();
        }
        let prepared = view.exposed.iter().filter(|routed| routed.is_prepared());
        let own = BTreeSet::from_iter(prepared.map(|routed| &routed.exposed.route.key));
        let own_rows = own.iter().filter_map(|key| self.row(key.kind, &key.key()));
        let services = BTreeSet::from_iter(own_rows.flat_map(|row| &row.services));
        let mut restricted = Vec::new();
        for (from, key, row) in rows {
            let route = from.key(key.clone());
            if own.contains(&route) || !row.services.iter().any(|service| services.contains(service)) {
                continue;
            }
            let object = row.object();
            let Some(annotation) = restriction::keys(&object.metadata).first().copied() else { continue };
            for (host, paths) in (from.declared_paths)(&object) {
                restricted.extend(paths.into_iter().map(|path| Restricted {
                    route: route.clone(),
                    annotation: annotation.to_owned(),
                    host: host.to_owned(),
                    path,
                }));
            }
        }
        restricted
    }
}

/// Returns the longest served paths that may match the requests for a restricted one. The list is empty if a served route names
/// this very path, because that route is meant to get them.
fn takers<'e>(
    restricted: &DeclaredPath,
    served: &[(usize, &'e Exposure)],
) -> Option<Vec<(usize, &'e Exposure)>> {
    let request = match restricted.kind {
        PathKind::Exact => restricted.start.clone(),
        PathKind::Prefix | PathKind::Expression => format!("{}/", restricted.start.trim_end_matches('/')),
    };
    let mut by_length = BTreeMap::<_, Vec<_>>::new();
    for &(position, exposure) in served {
        let path = DeclaredPath::new(&exposure.path.text, exposure.path.kind, Vec::new());
        if path.covers(&request) || path.kind == PathKind::Expression && request.starts_with(&path.start) {
            if path.text == restricted.text || path.is_same_path(restricted) {
                return Some(Vec::new());
            }
            by_length.entry((path.start.len(), !exposure.is_default)).or_default().push((position, exposure));
        }
    }
    by_length.into_values().next_back()
}

/// Whether a served path lets anyone reach a Service of the restricted one.
fn publishes(exposure: &Exposure, restricted: &DeclaredPath) -> bool {
    let mut origins =
        restricted.services.iter().map(|(key, _)| format!("//{}.{}.svc.", key.name, key.namespace));
    !exposure.is_protected && origins.any(|origin| exposure.service.contains(&origin))
}

fn close(exposed: &mut Exposed, host: Option<String>, restricted: &Restricted) {
    let Restricted { route, annotation, path: DeclaredPath { text, start, kind, .. }, .. } = restricted;
    let compiles =
        |expression: &str| PathExpression::parse(expression).map(drop).map_err(|error| error.to_string());
    let mut path = Path::new(*kind, text);
    let mut expression = path.expression();
    if expression.as_deref().is_some_and(|expression| compiles(expression).is_err()) {
        let (covering, valid) = Path::covering_invalid(text, Matching::Start, &compiles);
        (path, expression) = (covering, Some(valid));
    }
    let scope = host.as_deref().map_or(Scope::All, Scope::host);
    let finding = Finding { path: Some(start.clone()), ..Finding::new(Reason::AccessNotReady, scope) };
    let closed = Exposure::new(host, path, UNAVAILABLE.to_owned(), OriginSettings::none());
    // As for a dropped rule, `..` and `//` must not lead around it.
    let closed = Exposure { expression, is_dropped: true, ..closed };
    if exposed.exposures.contains(&closed) {
        return;
    }
    exposed.exposures.push(closed);
    let text = format!(
        "path {text:?} returns 503, because {kind} {route} restricts it with annotation {annotation}, which kflare cannot enforce; \
         move that {kind} too and give it annotation {LOGIN}, or set its annotation {PUBLIC} to \"true\" if anyone may reach the path",
        kind = route.kind
    );
    let notice = Notice::OfSource(Severity::Blocking, finding.reason, text, Box::new(finding));
    exposed.restrictions.get_or_insert_default().closed_paths.push(notice);
}
