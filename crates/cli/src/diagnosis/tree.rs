//! Arranges the resources below their parents, as the kind tables define them, and folds the healthy ones into counts.

use std::collections::BTreeMap;

use kinds::names::routing::TUNNEL_KIND;
use kinds::{Key, Resource};
use model::resources::{account_kind, zone_kind};
use routing::index::TunnelSource;
use trace::{Facts, Health, State, connector_link, own_health, tunnel_link, zone_health};

use super::report::Node;
use crate::cluster::snapshot::Snapshot;

/// The resources by parent. Those whose parent is missing are roots.
type Children<'s> = BTreeMap<Option<(&'static str, Key)>, Vec<(&'static str, &'s Resource)>>;

pub(crate) fn of(snapshot: &Snapshot, facts: &Facts) -> Vec<Node> {
    let mut children = Children::new();
    for kind in kinds::KINDS {
        for resource in snapshot.all(kind.name) {
            let parent = kind.parent().and_then(|it| Some((it.kind, it.targets(resource).next()?.1)));
            let parent = parent.filter(|(kind, key)| snapshot.get(kind, key).is_some());
            children.entry(parent).or_default().push((kind.name, resource));
        }
    }
    let why = "it has no available Pod, so every status may be outdated; run `kflare check`";
    let stopped = snapshot.stopped_operator().map(|name| leaf("Operator", name, State::Broken.because(why)));
    let mut roots = Vec::from_iter(stopped);
    roots.extend(grouped(nodes(snapshot, facts, &children, None)));
    let name = tunnel_link(facts, &TunnelSource::Default).name;
    let mut default = leaf(TUNNEL_KIND, name, State::Unchecked.because(""));
    let is_used = add_connector(facts, &mut default, &TunnelSource::Default);
    roots.extend((is_used || snapshot.routing().is_some_and(|it| it.flags.is_some())).then_some(default));
    roots
}

fn leaf(kind: &'static str, name: String, health: Health) -> Node {
    Node { kind, names: vec![name], health, healthy: BTreeMap::new(), children: Vec::new() }
}

fn is_always_shown(kind: &str) -> bool {
    [account_kind(), zone_kind(), TUNNEL_KIND].contains(&kind)
}

fn nodes(
    snapshot: &Snapshot,
    facts: &Facts,
    children: &Children<'_>,
    parent: Option<(&'static str, Key)>,
) -> Vec<Node> {
    let node = |&(kind, resource): &(&'static str, &Resource)| {
        let health = if kind == zone_kind() {
            zone_health(resource, snapshot.is_sandbox)
        } else {
            own_health(resource)
        };
        let mut node = leaf(kind, resource.key().to_string(), health);
        for child in nodes(snapshot, facts, children, Some((kind, resource.key()))) {
            if child.health.state == State::Ok && child.children.is_empty() && !is_always_shown(child.kind) {
                for (kind, count) in child.healthy.into_iter().chain([(child.kind, 1)]) {
                    *node.healthy.entry(kind).or_default() += count;
                }
            } else {
                node.children.push(child);
            }
        }
        node.children = grouped(node.children);
        if kind == TUNNEL_KIND {
            add_connector(facts, &mut node, &TunnelSource::Tunnel(resource.key()));
        }
        node
    };
    children.get(&parent).into_iter().flatten().map(node).collect()
}

/// Merges the leaves that have the same kind and problem.
fn grouped(mut nodes: Vec<Node>) -> Vec<Node> {
    let is_leaf = |it: &Node| it.children.is_empty() && it.healthy.is_empty() && !is_always_shown(it.kind);
    nodes.sort_by(|a, b| (a.kind, &a.health).cmp(&(b.kind, &b.health)));
    nodes.dedup_by(|next, first| {
        let is_same =
            is_leaf(next) && is_leaf(first) && (next.kind, &next.health) == (first.kind, &first.health);
        if is_same {
            first.names.append(&mut next.names);
        }
        is_same
    });
    nodes
}

/// Returns whether the tunnel has hosts. Without any, a missing connector breaks nothing.
fn add_connector(facts: &Facts, tunnel: &mut Node, source: &TunnelSource) -> bool {
    let count = facts.hosts_through(source);
    if tunnel.health.message.is_empty() {
        tunnel.health.message = format!("{count} host{}", if count == 1 { "" } else { "s" });
    }
    let link = connector_link(facts, source);
    let health = if count == 0 { link.health.at_most_warning("") } else { link.health };
    tunnel.children.push(leaf("Connector", link.name, health));
    count > 0
}
