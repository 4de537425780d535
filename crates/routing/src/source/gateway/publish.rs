//! Puts another controller's Gateway behind a tunnel, with one rule for each host of its accepted routes.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};
use std::net::{IpAddr, Ipv6Addr};

use kinds::json::as_items;
use kinds::names::gateway::{ADOPT_HOSTS, ANNOTATIONS, CONTROLLER_PREFIX, ORIGIN_SERVICE, PUBLISH_THROUGH};
use kinds::names::routing::DISABLE_DNS_MANAGEMENT;
use kinds::{Key, Reason, Resource};
use model::dns::host::{self, covering, covers};
use model::finding::Scope;
use model::path::{Path, PathKind};
use serde_json::Value;

use super::attach::{
    Attachment, Listener, attach, attachments, gateway_of, has_hostnames, parents, possible_hosts,
};
use super::class::{self, Mode};
use super::objects::{GATEWAY, GATEWAY_CLASS, LISTENER_SET, text};
use super::publishers::PublishedHosts;
use super::{GATEWAYS, ROUTES, access, filter, native, opt_out, rules};
use crate::source::interface::Inputs;
use crate::source::{Topology, annotations, proxy};
use crate::types::https::{HttpsCause, HttpsRequest};
use crate::types::notice::Severity::{Advisory, Blocking};
use crate::types::{
    Assignment, Exposed, Exposure, ExposureContext, ExternalTargets, HoldReason, Notice, OptOut, Origin,
    OriginSettings, PathOutcome, PathReport, Reach, RouteState, SERVICE, Selection, UNAVAILABLE, Watched,
};

/// The classes or the origin Service of a Gateway.
pub(super) fn references(gateway: &Resource, of: Watched) -> BTreeSet<Key> {
    let classes = [gateway.spec["gatewayClassName"].as_str(), gateway.annotation(PUBLISH_THROUGH)];
    let classes = classes
        .into_iter()
        .flatten()
        .filter(|_| of.kind == GATEWAY_CLASS.kind)
        .map(|name| Key::new("", name));
    let service = gateway.annotation(ORIGIN_SERVICE).filter(|_| of.kind == SERVICE.kind);
    classes.chain(service.map(|name| Key::new(&gateway.metadata.namespace, name))).collect()
}

/// A native Gateway has no hosts of its own.
pub(super) fn select(gateway: &Resource, topology: &Topology) -> Vec<Assignment> {
    match class::mode(gateway, topology) {
        Mode::Native => Vec::new(),
        Mode::Published => vec![class::select(gateway, topology).into()],
        Mode::Foreign => vec![Selection::Foreign.into()],
    }
}

/// The parent references in a route's status for which the Gateway's controller has set `Accepted` to this value. Any
/// generation counts, so that an edit causes no gap.
pub(super) fn verdicts<'r>(
    route: &'r Resource,
    gateway: &Resource,
    status: &str,
    topology: &Topology,
) -> Vec<&'r Value> {
    let controller = class::own_class(gateway, topology).map(class::controller);
    let is_it = |entry: &&Value| {
        let by = text(entry, "controllerName", "");
        // The class is missing while its controller is being reinstalled.
        controller.map_or(!by.starts_with(CONTROLLER_PREFIX), |controller| controller == by)
            && gateway_of(route, &entry["parentRef"]) == Some(gateway.key())
            && as_items(&entry["conditions"])
                .iter()
                .any(|one| one["type"] == "Accepted" && one["status"] == status)
    };
    as_items(&route.status["parents"]).iter().filter(is_it).map(|entry| &entry["parentRef"]).collect()
}

/// The attachments of a route that the Gateway's controller has accepted.
fn accepted<'g>(route: &Resource, gateway: &'g Resource, topology: &Topology) -> Vec<Attachment<'g>> {
    let [yes, no] = ["True", "False"].map(|status| verdicts(route, gateway, status, topology));
    let has = |all: &[&Value], own: &Value| {
        all.iter().any(|one| ["sectionName", "port"].iter().all(|field| one[field] == own[field]))
    };
    let its =
        parents(route).filter(|(key, _)| *key == gateway.key() && !route.is_deleting() && !yes.is_empty());
    let its = its.filter(|(_, one)| has(&yes, one) || !has(&no, one));
    its.flat_map(|(_, one)| attach(route, one, gateway, topology).unwrap_or_default()).collect()
}

/// The hosts that a route publishes. It does not inherit a listener's wildcard, because some controllers serve all
/// Gateways of a port together, so that a wildcard would expose the hosts of internal ones.
pub(super) fn hosts<'g>(
    route: &Resource,
    gateway: &'g Resource,
    topology: &Topology,
) -> Vec<(String, Listener<'g>)> {
    if filter::admits(gateway, route) { unfiltered_hosts(route, gateway, topology) } else { Vec::new() }
}

fn unfiltered_hosts<'g>(
    route: &Resource,
    gateway: &'g Resource,
    topology: &Topology,
) -> Vec<(String, Listener<'g>)> {
    let all = accepted(route, gateway, topology).into_iter().filter(|one| !one.is_shadowed(gateway));
    let all = all.filter_map(|one| Some((one.host?, one.listener)));
    all.filter(|(host, _)| has_hostnames(route) || !host::is_wildcard(host)).collect()
}

/// Returns the listener of each published host, and notes its route and the hosts that are not published.
fn listeners<'g>(
    exposed: &mut Exposed,
    gateway: &'g Resource,
    inputs: &Inputs<'_>,
) -> BTreeMap<String, Listener<'g>> {
    let Inputs { topology, children, .. } = inputs;
    let (mut listeners, mut opt_outs) = (BTreeMap::new(), Vec::new());
    let mut published = PublishedHosts::new(gateway, inputs);
    if let Err(why) = filter::of(gateway) {
        exposed.notices.push(Notice::Invalid(why));
        if exposed.standing == RouteState::Served {
            exposed.standing = RouteState::Held(HoldReason::BadAnnotation);
        }
    }
    for route in children.of(gateway.key()) {
        let (its, identity) = (hosts(&route, gateway, topology), ROUTES.identity_of(&route));
        if its.is_empty()
            && (!filter::admits(gateway, &route) || attachments(&route, gateway, topology).is_empty())
        {
            exposed.withdrawn_hosts.extend(possible_hosts(&route, [gateway]));
        } else if its.is_empty()
            && !route.is_deleting()
            && verdicts(&route, gateway, "False", topology).is_empty()
        {
            exposed.awaited_hosts.extend(possible_hosts(&route, [gateway]));
        }
        for (host, listener) in its {
            if exposed.claimants.get(&host).is_none_or(|other| identity < *other) {
                exposed.claimants.insert(host.clone(), identity.clone());
            }
            opt_outs.extend(
                opt_out::of(&route).map(|(how, key)| (host.clone(), route.key(), how, key.to_owned())),
            );
            published.add(&route, &host);
            let best = listeners.entry(host).or_insert(listener);
            *best = std::cmp::min_by_key(*best, listener, |one| !one.is_https());
        }
    }
    for (host, route, how, key) in opt_outs {
        let holder = &exposed.claimant(&host).key.namespace;
        let effect = match how {
            _ if route.namespace != *holder => {
                format!("has no effect on host {host:?}, which belongs to namespace {holder}")
            }
            OptOut::Foreign => format!(
                "keeps host {host:?} from getting a DNS record, but one that exists stays; set {DISABLE_DNS_MANAGEMENT} to \
                 \"true\" to remove it, or to \"false\" to publish the host"
            ),
            OptOut::Own | OptOut::Customer => String::new(),
        };
        let scope = Scope::host(&host);
        if route.namespace == *holder {
            exposed.without_dns.entry(host).and_modify(|other| *other = how.max(*other)).or_insert(how);
        }
        if !effect.is_empty() {
            exposed.notice_about(
                scope,
                Advisory,
                Reason::RouteNotPublished,
                format!("annotation {key} of HTTPRoute {route} {effect}"),
            );
        }
    }
    published.restrict(exposed);
    listeners
}

/// Resolves only the hosts of a Gateway, if it is published. Unlike [`expose`], this needs no tunnel.
pub(crate) fn published_hosts(gateway: &Resource, inputs: &Inputs<'_>) -> Option<Exposed> {
    if class::mode(gateway, inputs.topology) != Mode::Published {
        return None;
    }
    let (mut exposed, _) = annotations::begin(&GATEWAYS, gateway, inputs.around);
    let hosts = listeners(&mut exposed, gateway, inputs).into_keys().collect();
    Some(Exposed { hosts: Some(hosts), ..exposed })
}

/// Resolves a published Gateway. It is held if no host has an origin.
pub(super) fn expose(gateway: &Resource, assignment: &Assignment, inputs: &Inputs<'_>) -> Exposed {
    let (mut exposed, options) = annotations::begin(&GATEWAYS, gateway, inputs.around);
    (exposed.reach, exposed.adopted_hosts) = (Reach::Address, native::adopted_hosts(gateway).collect());
    let listeners = listeners(&mut exposed, gateway, inputs);
    if assignment.selection == Selection::Foreign {
        (exposed.withdrawn_hosts, exposed.awaited_hosts) =
            (listeners.keys().cloned().collect(), BTreeSet::new());
    }
    annotations::warn_of_unknown(&mut exposed, &gateway.metadata, ANNOTATIONS);
    for host in exposed.adopted_hosts.clone().into_iter().filter(|host| !listeners.contains_key(host)) {
        let text = format!(
            "annotation {ADOPT_HOSTS} lists {host:?}, which no accepted route names; correct or remove it"
        );
        exposed.notice(Advisory, Reason::AnnotationNotEnforced, text);
    }
    // A paused Gateway recognizes its rules by their origin, even once it has no route.
    let origins = Listener::all(gateway).filter_map(|one| origin(gateway, one, inputs.around).ok());
    exposed.outside = ExternalTargets::Names(origins.map(|to| to.host).collect());
    adopt_only_own_hosts(&mut exposed, &listeners);
    for (host, listener) in &listeners {
        let (outcome, service, origin) = match origin(gateway, *listener, inputs.around) {
            Ok(to) => {
                let (url, origin) = exposed.connect(&to, listener.is_https(), &options);
                let origin = proxy::settings_for(host, &url, origin);
                (PathOutcome::Leads(url.clone()), url, origin)
            }
            Err(why) => {
                exposed.notice(Blocking, Reason::BackendUnavailable, &why);
                (PathOutcome::Unknown(why), UNAVAILABLE.to_owned(), OriginSettings::none())
            }
        };
        exposed.paths.push(PathReport { host: host.clone(), path: "/".to_owned(), outcome });
        exposed.exposures.push(Exposure::new(
            Some(host.clone()),
            Path::new(PathKind::Prefix, "/"),
            service,
            origin,
        ));
    }
    // cloudflared sends plain HTTP to these listeners too, so the Gateway's own redirect never applies.
    let secure = listeners.iter().filter(|(_, listener)| listener.is_https());
    exposed.https = HttpsRequest::new(HttpsCause::Listener, secure.map(|(host, _)| host.clone()));
    let lacks_origin =
        !listeners.is_empty() && exposed.exposures.iter().all(|one| one.service == UNAVAILABLE);
    if lacks_origin && exposed.standing == RouteState::Served && assignment.selection != Selection::Foreign {
        exposed.standing = RouteState::Held(HoldReason::LookupFailed);
    }
    access::protect_published(&mut exposed, gateway, &listeners, inputs);
    Exposed { hosts: Some(listeners.into_keys().collect()), ..exposed }
}

/// Limits the adoption policy of a Gateway to the hosts of its own namespace. Another could name any record of the zone.
fn adopt_only_own_hosts(exposed: &mut Exposed, listeners: &BTreeMap<String, Listener<'_>>) {
    if exposed.options.as_mut().is_some_and(|options| std::mem::take(&mut options.adopts)) {
        let is_own = |host: &&String| exposed.claimant(host).key.namespace == exposed.route.key.namespace;
        let own = Vec::from_iter(listeners.keys().filter(is_own).cloned());
        exposed.adopted_hosts.extend(own);
    }
}

/// Whether the address in a Gateway's status is its origin.
pub(super) fn uses_address(gateway: &Resource, topology: &Topology) -> bool {
    class::mode(gateway, topology) == Mode::Published && gateway.annotation(ORIGIN_SERVICE).is_none()
}

fn origin(
    gateway: &Resource,
    listener: Listener<'_>,
    around: &ExposureContext<'_>,
) -> Result<Origin, String> {
    let port = listener.0["port"].as_i64().unwrap_or_default();
    let Some(key) = references(gateway, SERVICE).pop_first() else {
        // A tunnel's address is left from a time when the Gateway was native.
        let address = class::address(gateway).filter(|_| class::tunnel_address(gateway).is_none());
        let host = match address.map(|one| one.trim_end_matches('.').to_ascii_lowercase()) {
            Some(one) if one.parse::<Ipv6Addr>().is_ok() => format!("[{one}]"),
            Some(one) if one.parse::<IpAddr>().is_ok() || host::is_dns_name(&one) => one,
            _ => {
                return Err(format!(
                    "no host is added, because the Gateway has no address in its status; check its controller, or set annotation {ORIGIN_SERVICE} to its Service"
                ));
            }
        };
        return Ok(Origin { host, port, ..Origin::default() });
    };
    proxy::origin(&key, (port, listener.name()), around).map_err(|why| {
        format!(
            "listener {:?} has no origin: {why}; set annotation {ORIGIN_SERVICE} to a Service with port {port}, or with a port of the listener's name",
            listener.name()
        )
    })
}

/// Warns of the routes that the Gateway's controller serves, but that get no rule. kflare does not read ListenerSets, so
/// it names the routes of all that the Gateway allows and that its controller has accepted.
pub(super) fn left_out(gateway: &Resource, Inputs { topology, children, .. }: &Inputs<'_>) -> Vec<Notice> {
    let from = text(&gateway.spec["allowedListeners"]["namespaces"], "from", "None");
    let controller = class::own_class(gateway, topology).map(class::controller);
    let is_unpublished = |route: &Resource| {
        !route.is_deleting() && filter::admits(gateway, route) && hosts(route, gateway, topology).is_empty()
    };
    let on_set = |route: Resource| {
        let entry = as_items(&route.status["parents"]).iter().find(|entry| {
            let parent = &entry["parentRef"];
            text(parent, "kind", "").ends_with(LISTENER_SET)
                && (from != "Same"
                    || gateway.metadata.namespace == text(parent, "namespace", &route.metadata.namespace))
                && controller == entry["controllerName"].as_str()
                && as_items(&entry["conditions"])
                    .iter()
                    .any(|one| one["type"] == "Accepted" && one["status"] == "True")
        })?;
        let why = format!(
            "it is attached to {LISTENER_SET} {}; also attach it to a listener of the Gateway",
            entry["parentRef"]["name"]
        );
        is_unpublished(&route).then(|| (route.key(), why))
    };
    let is_wildcard = |route: &Resource| {
        let has_backends =
            as_items(&route.spec["rules"]).iter().any(|rule| !as_items(&rule["backendRefs"]).is_empty());
        has_backends
            && !has_hostnames(route)
            && is_unpublished(route)
            && !accepted(route, gateway, topology).is_empty()
    };
    let wildcards = children.of(gateway.key()).filter(is_wildcard);
    let wildcards = wildcards.map(|route| {
        (route.key(), "it does not inherit a listener's wildcard; give it hostnames".to_owned())
    });
    let all = (from != "None")
        .then(|| children.on_listener_sets())
        .into_iter()
        .flatten()
        .filter_map(on_set)
        .chain(wildcards);
    let notice = |(route, why)| format!("HTTPRoute {route} is not published, because {why}");
    let is_none_admitted =
        children.of(gateway.key()).map(|route| filter::admits(gateway, &route)).reduce(|any, it| any || it)
            == Some(false);
    let unmatched = is_none_admitted
        .then(|| "no route is published, because the Gateway's filter matches none; correct it".to_owned());
    let mut grpc_routes = children.grpc_routes();
    grpc_routes.retain(|route| {
        filter::admits(gateway, route) && !verdicts(route, gateway, "True", topology).is_empty()
    });
    let of_grpc = |route: &&Resource| {
        format!(
            "GRPCRoute {} is not published, because kflare publishes only the hosts of HTTPRoutes; name its host in an HTTPRoute too",
            route.key()
        )
    };
    all.map(notice)
        .chain(grpc_routes.iter().map(of_grpc))
        .chain(unmatched)
        .map(|text| Notice::of_source(Advisory, Reason::RouteNotPublished, Scope::All, text))
        .collect()
}

/// Warns of excluded routes, and of those on unpublished Gateways, that the same proxy may serve for a published host.
pub(super) fn leaks(gateway: &Resource, Inputs { topology, children, .. }: &Inputs<'_>) -> Vec<Notice> {
    let is_own =
        |one: &Value| as_items(&gateway.status["addresses"]).iter().any(|own| own["value"] == one["value"]);
    let shares_address = |other: &Resource| as_items(&other.status["addresses"]).iter().any(is_own);
    let public = LazyCell::new(|| {
        let all = children.of(gateway.key()).flat_map(|route| hosts(&route, gateway, topology));
        BTreeSet::from_iter(all.map(|(host, _)| host))
    });
    let mut notices = Vec::new();
    for route in children.of(gateway.key()).filter(|route| !filter::admits(gateway, route)) {
        let is_public = |(host, _): &(String, _)| covering(host).any(|name| public.contains(&*name));
        if let Some((host, _)) = unfiltered_hosts(&route, gateway, topology).into_iter().find(is_public) {
            let text = format!(
                "HTTPRoute {} is public at host {host:?} although the Gateway's filter excludes it, because another route publishes that host; give it a host of its own",
                route.key()
            );
            notices.push(Notice::of_source(Advisory, Reason::SharedAddress, Scope::host(&host), text));
        }
    }
    for other in topology
        .all(GATEWAY)
        .filter(|other| other.annotation(PUBLISH_THROUGH).is_none() && shares_address(other))
    {
        for route in children.of(other.key()).filter(|route| accepted(route, gateway, topology).is_empty()) {
            let only_redirects = as_items(&route.spec["rules"])
                .iter()
                .all(|rule| rules::redirects_to_https(as_items(&rule["filters"])));
            let its = accepted(&route, other, topology);
            let overlaps = |host: &&String| {
                its.iter().any(|one| {
                    one.host.as_deref().is_none_or(|own| covers(Some(own), host) || covers(Some(host), own))
                })
            };
            if let Some(host) = public.iter().find(overlaps).filter(|_| !only_redirects) {
                let text = format!(
                    "HTTPRoute {} may be public through host {host:?}, because its unpublished Gateway {} has the same address; use another host, or give that Gateway its own proxy",
                    route.key(),
                    other.key()
                );
                notices.push(Notice::of_source(Advisory, Reason::SharedAddress, Scope::host(host), text));
            }
        }
    }
    notices
}
