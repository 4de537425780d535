//! Determines what a change to a Gateway API object affects. Most objects belong to other controllers, whose frequent
//! status updates must cause no call to Cloudflare.

use std::collections::BTreeSet;

use kinds::names::DELETION_POLICY;
use kinds::{Key, Resource};

use super::attach::Listener;
use super::class::{self, Mode};
use super::objects::{GATEWAY, GATEWAY_CLASS, HTTP_ROUTE};
use super::{GATEWAYS, native, opt_out, publish};
use crate::source::Topology;
use crate::source::access::declared;
use crate::source::interface::Children;
use crate::types::Watched;

/// The effect of a change on other objects.
#[derive(Debug, Default)]
pub(crate) struct Effect {
    /// Whether the rules of any route may change.
    pub(crate) is_global: bool,
    /// Whether references into the object's namespace may resolve differently.
    pub(crate) is_grant: bool,
    /// The published Gateways whose hosts change.
    pub(crate) hosts: BTreeSet<Key>,
    /// The hosts of a deleted route whose published Gateway retains their CNAMEs.
    pub(crate) retained: Vec<String>,
    /// The Gateways whose status or Warnings may change.
    pub(crate) statuses: BTreeSet<Key>,
}

/// Compares two versions of an object. `is_content` is whether more than its status has changed.
pub(crate) fn effect(
    of: Watched,
    versions: [Option<&Resource>; 2],
    is_content: bool,
    (topology, children): (&Topology, &dyn Children),
) -> Effect {
    let with_mode = |mode| topology.all(GATEWAY).filter(move |one| class::mode(one, topology) == mode);
    let any = |test: &dyn Fn(&Resource) -> bool| versions.into_iter().flatten().any(test);
    let mut effect =
        Effect { statuses: with_mode(Mode::Published).map(Resource::key).collect(), ..Effect::default() };
    if of.kind == HTTP_ROUTE.kind {
        let parents: BTreeSet<Key> =
            versions.into_iter().flatten().flat_map(|route| native::references(route, GATEWAY)).collect();
        let has_other_hosts = |gateway: &&Resource| {
            let [before, after] = versions.map(|route| {
                let all = route.into_iter().flat_map(|route| publish::hosts(route, gateway, topology));
                all.map(|(host, listener)| (host, listener.name(), route.map(|it| dns_inputs(it, topology))))
                    .collect::<BTreeSet<_>>()
            });
            // Beside a protected route, the paths of every route count.
            let has_access = || any(&|one| declared(one).is_some()) || children.any_protected(gateway.key());
            before != after || is_content && parents.contains(&gateway.key()) && has_access()
        };
        effect.hosts = with_mode(Mode::Published).filter(has_other_hosts).map(Resource::key).collect();
        if let Some(route) = versions[0].filter(|_| versions[1].is_none_or(Resource::is_deleting)) {
            let retaining =
                with_mode(Mode::Published).filter(|one| one.annotation(DELETION_POLICY) == Some("retain"));
            effect.retained = retaining
                .flat_map(|one| publish::hosts(route, one, topology))
                .map(|(host, _)| host)
                .collect();
        }
        effect.statuses.extend(parents.into_iter().filter(|_| is_content));
    } else if of.kind == GATEWAY.kind {
        let [before, after] = versions.map(|gateway| gateway.and_then(class::address));
        let is_served = any(&|one| {
            class::mode(one, topology) != Mode::Foreign || GATEWAYS.is_prepared(one, &topology.settings)
        });
        effect.is_global = is_content && is_served;
        let moved = versions[1].filter(|one| before != after && publish::uses_address(one, topology));
        effect.hosts.extend(moved.map(Resource::key));
    } else if of.kind == GATEWAY_CLASS.kind {
        effect.is_global = is_content;
    } else if is_content {
        effect.is_grant = true;
        effect.statuses.extend(with_mode(Mode::Native).map(Resource::key));
    }
    effect
}

/// What decides whether the hosts of a route get records: its opt-out, its opt-in, and the publishers that select it.
fn dns_inputs<'a>(route: &'a Resource, topology: &'a Topology) -> impl Ord + 'a {
    (opt_out::of(route), opt_out::opts_in(route), topology.publishers.selecting(route))
}

/// Whether the labels of a route's Namespace decide if kflare serves it through this Gateway.
pub(crate) fn selects_namespaces(gateway: &Resource, topology: &Topology) -> bool {
    class::mode(gateway, topology) != Mode::Foreign
        && Listener::all(gateway).any(|one| one.namespaces()["from"] == "Selector")
}
