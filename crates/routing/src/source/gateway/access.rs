//! Decides which application protects a route, and each host of a published Gateway.
//!
//! A published host has one rule, so one application protects all of it. The namespace of its oldest route chooses that
//! application. Any other protected route that the host's requests can reach has only its own paths closed.

use std::collections::{BTreeMap, BTreeSet};

use kinds::Resource;
use kinds::json::as_items;
use kinds::names::{ACCESS, LOGIN};
use model::dns::host::covering;
use model::finding::Scope;
use model::path::{Path, PathKind, covers};
use serde_json::Value;

use super::attach::{Listener, attachments};
use super::objects::{GATEWAY_CLASS, text};
use super::{ROUTES, publish, rules};
use crate::source::access::{declared, has_inherited, is_created_for, is_pending, of_classes, resolve};
use crate::source::interface::Inputs;
use crate::source::{Topology, login};
use crate::types::access::{unmet_warning, warning};
use crate::types::login::LoginRequest;
use crate::types::{Access, Exposed, Exposure, Required, Requirement, RouteIdentity};

/// A route's own application wins over its Gateway's, and a class only requires that there is one.
pub(super) fn of_route(route: &Resource, gateways: &[&Resource], topology: &Topology) -> Option<Requirement> {
    let classes = gateways.iter().flat_map(|one| publish::references(one, GATEWAY_CLASS));
    declared(route)
        .or_else(|| gateways.iter().find_map(|gateway| of_gateway(gateway)))
        .or_else(|| of_classes(GATEWAY_CLASS, classes, topology))
}

fn of_gateway(gateway: &Resource) -> Option<Requirement> {
    match declared(gateway)? {
        Ok(Required::Login(_)) => Some(Err(format!(
            "annotation {LOGIN} does not work on Gateway {}; set it on each HTTPRoute, or use annotation {ACCESS}",
            gateway.key()
        ))),
        requirement => Some(requirement),
    }
}

/// A route on one listener of a published Gateway.
struct Route<'g> {
    identity: RouteIdentity,
    listener: Listener<'g>,
    requirement: Option<Requirement>,
    login: Option<LoginRequest>,
    is_accepted: bool,
    /// Each path, and whether its match has no other condition.
    paths: Vec<(Path, bool)>,
}

/// Groups the routes by host. One that is not accepted yet, or is being deleted, may be served all the same.
fn routes<'g>(gateway: &'g Resource, inputs: &Inputs<'_>) -> BTreeMap<Option<String>, Vec<Route<'g>>> {
    let mut all: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for route in inputs.children.of(gateway.key()) {
        let rules = as_items(&route.spec["rules"]);
        let has_backends = rules.iter().any(|rule| !as_items(&rule["backendRefs"]).is_empty());
        let requirement = declared(&route).or_else(|| of_gateway(gateway).filter(|_| has_backends));
        let is_accepted =
            !route.is_deleting() && !publish::verdicts(&route, gateway, "True", inputs.topology).is_empty();
        let path = |one: &Value| {
            let path = rules::path(
                one["path"]["type"].as_str(),
                text(&one["path"], "value", "/"),
                inputs.around.compiles,
            );
            let is_plain =
                path.is_ok() && ["headers", "queryParams", "method"].iter().all(|field| one[field].is_null());
            (path.unwrap_or_else(|_| Path::new(PathKind::Prefix, "/")), is_plain)
        };
        let matches = rules.iter().map(|rule| as_items(&rule["matches"]));
        let paths: Vec<_> = matches
            .flat_map(|all| all.iter().chain(all.is_empty().then_some(&Value::Null)))
            .map(path)
            .collect();
        let mut last = None;
        for one in attachments(&route, gateway, inputs.topology) {
            let (identity, requirement, paths) =
                (ROUTES.identity_of(&route), requirement.clone(), paths.clone());
            let login = one
                .host
                .as_ref()
                .and_then(|host| login::request(&route.metadata, &identity, host, last.as_ref()));
            last = login.clone().or(last);
            all.entry(one.host).or_default().push(Route {
                login,
                identity,
                listener: one.listener,
                requirement,
                is_accepted,
                paths,
            });
        }
    }
    all.values_mut().for_each(|routes| routes.sort_by(|one, other| one.identity.cmp(&other.identity)));
    all
}

/// Protects the hosts of a published Gateway, each of which has one exposure so far.
pub(super) fn protect_published(
    exposed: &mut Exposed,
    gateway: &Resource,
    listeners: &BTreeMap<String, Listener<'_>>,
    inputs: &Inputs<'_>,
) {
    let default = of_route(&Resource::default(), &[gateway], inputs.topology);
    if default.is_none() && !inputs.children.any_protected(gateway.key()) {
        return;
    }
    let (all, mut access) = (routes(gateway, inputs), Access::default());
    for (host, routes) in &all {
        let protected = routes.iter().filter(|one| one.requirement.is_some());
        let paths: BTreeSet<_> = protected.flat_map(|one| &one.paths).map(|(path, _)| path.clone()).collect();
        access.paths.extend(host.clone().filter(|_| !paths.is_empty()).zip(Some(paths)));
    }
    for (mut whole, (host, listener)) in std::mem::take(&mut exposed.exposures).into_iter().zip(listeners) {
        let named = all.get(&whole.host).map_or(&[][..], Vec::as_slice);
        let is_usable = |one: &Requirement| resolve(one, Some(host), &whole.path, inputs).is_ok();
        let chosen = choose(named, &exposed.claimant(host).key.namespace, is_usable).or(default.clone());
        let (mut warnings, is_open) = (Vec::new(), chosen.as_ref().is_none_or(is_usable));
        let is_created = |requirement: &Requirement| is_created_for(requirement, host, inputs);
        let asking = named.iter().filter(|route| route.requirement.as_ref().is_some_and(is_created));
        access.logins.extend(asking.filter_map(|route| route.login.clone()));
        if let Some(requirement) = &chosen {
            let check = resolve(requirement, Some(host), &whole.path, inputs);
            if check.is_err() && has_inherited(requirement, inputs) {
                access.is_awaited = true;
            } else if let (Err(why), false) =
                (&check, is_pending(requirement, inputs) || is_created(requirement))
            {
                let text = format!("host {host:?} returns 503, because {why}");
                let notice = unmet_warning(requirement, Scope::host(host), text);
                warnings.extend(named.iter().map(|route| (route, notice.clone())));
            }
            access.checks.insert(whole.host.clone(), check.clone().ok());
            whole.protect(check.ok());
        }
        let wildcards = covering(host).filter(|name| name != host).map(Some).chain([None]);
        let wider = wildcards.filter_map(|name| all.get(&name)).flatten().map(|one| (one, false));
        let reachable = named
            .iter()
            .map(|one| (one, true))
            .chain(wider)
            .filter(|(one, _)| one.listener.0["port"] == listener.0["port"]);
        let (apart, served): (Vec<_>, Vec<_>) =
            reachable.partition(|(one, _)| one.requirement.is_some() && one.requirement != chosen);
        let served: Vec<_> = served
            .into_iter()
            .filter_map(|(one, names_host)| (names_host && one.is_accepted).then_some(one))
            .collect();
        let mut closed = Vec::new();
        for (route, names_host) in apart.into_iter().filter(|_| is_open) {
            let paths = route.paths.iter().map(|(path, _)| (route, path));
            let its: Vec<_> =
                paths.filter(|(_, path)| !is_taken(path, (route, names_host), &served)).collect();
            let text = format!(
                "the application of HTTPRoute {} does not protect all of host {host:?}, so its paths return 503, and those that the namespace that has the host also serves are not protected; give it its own hostnames, or set annotation {ACCESS} only on HTTPRoute {}",
                route.identity.key,
                exposed.claimant(host).key
            );
            warnings.extend((!its.is_empty()).then(|| (route, warning(Scope::host(host), text))));
            closed.extend(its);
        }
        let parts = split(&whole, &closed, &served, &exposed.claimant(host).key.namespace);
        exposed.exposures.extend(parts);
        for (route, notice) in warnings.into_iter().filter(|_| !exposed.is_paused()) {
            access
                .notices
                .extend([&route.identity, &exposed.route].map(|to| (to.key.clone(), notice.clone())));
        }
    }
    exposed.access = Some(Box::new(access));
}

/// Chooses the application of a host from the routes that name it. That of another namespace counts only once it exists
/// in Cloudflare, which shows that the namespace may use the host.
fn choose(
    named: &[Route<'_>],
    namespace: &str,
    is_usable: impl Fn(&Requirement) -> bool,
) -> Option<Requirement> {
    let protected = || named.iter().filter_map(|one| Some((&one.identity.key, one.requirement.as_ref()?)));
    let own = || protected().filter(|(key, _)| key.namespace == namespace);
    let (first, chosen) = own().next().or_else(|| protected().find(|(_, one)| is_usable(one)))?;
    // Among logins, the oldest decides.
    let are_logins =
        |other: &Requirement| matches!((chosen, other), (Ok(Required::Login(_)), Ok(Required::Login(_))));
    Some(match own().find(|(_, other)| *other != chosen && chosen.is_ok() && !are_logins(other)) {
        Some((second, Ok(_))) => Err(format!(
            "HTTPRoutes {first} and {second} have different applications; give them the same annotation {ACCESS}"
        )),
        Some((_, mistake)) => mistake.clone(),
        None => chosen.clone(),
    })
}

/// Whether the Gateway gives all requests for a route's path to one of the `served` routes, which name the host.
fn is_taken(path: &Path, (route, names_host): (&Route<'_>, bool), served: &[&Route<'_>]) -> bool {
    let is_plain = route.paths.iter().all(|(own, is_plain)| own != path || *is_plain);
    served.iter().any(|other| {
        other.paths.iter().filter(|(_, is_plain)| *is_plain).any(|(its, _)| match names_host {
            true => its == path && is_plain && other.identity < route.identity,
            false => its == path || covers(its.expression().as_deref(), path.expression().as_deref()),
        })
    })
}

/// Splits the exposure of a whole host so that the `closed` paths return 503, but not the longer ones of `served` routes.
/// The paths of the namespace that owns the host are closed only for its own routes.
fn split(
    whole: &Exposure,
    closed: &[(&Route<'_>, &Path)],
    served: &[&Route<'_>],
    namespace: &str,
) -> Vec<Exposure> {
    let is_of_namespace = |route: &Route<'_>| route.identity.key.namespace == namespace;
    let is_by_others = !closed.iter().any(|(route, _)| is_of_namespace(route));
    let served = served
        .iter()
        .filter(|_| !closed.is_empty())
        .flat_map(|one| one.paths.iter().map(move |path| (*one, path)));
    let reserved: BTreeSet<&Path> =
        served.clone().filter(|(one, _)| is_of_namespace(one)).map(|(_, (path, _))| path).collect();
    let closed = closed.iter().filter(|(route, path)| is_of_namespace(route) || !reserved.contains(path));
    let closed: BTreeSet<&Path> = closed.map(|(_, path)| *path).collect();
    let kept = served.filter(|(one, (path, is_plain))| {
        *is_plain && path.kind != PathKind::Expression || is_by_others && is_of_namespace(one)
    });
    let kept = kept.map(|(_, (path, _))| path);
    let paths: BTreeSet<&Path> = kept.chain(closed.iter().copied()).chain([&whole.path]).collect();
    let part = |path: &Path| {
        let mut part = Exposure { path: path.clone(), expression: path.expression(), ..whole.clone() };
        if closed.contains(path) {
            part.protect(None);
        }
        part
    };
    paths.into_iter().map(part).collect()
}
