//! Arranges the resources below their parents, as the kind tables define them, and folds the healthy ones into counts.

use std::collections::BTreeMap;

use kinds::names::routing::PARAMETERS_KIND;
use kinds::{Key, Resource};
use kube::ResourceExt;
use plan::model::resources::{account_kind, zone_kind};
use plan::routing::index::TunnelSource;

use super::health::own_health;
use super::hosts::{Hosts, Rule};
use super::report::{Health, Node, State};
use super::{edge, origin};
use crate::cluster::snapshot::Snapshot;

/// The resources by parent. Those whose parent is missing are roots.
type Children<'s> = BTreeMap<Option<(&'static str, Key)>, Vec<(&'static str, &'s Resource)>>;

pub(crate) fn of(hosts: &Hosts<'_>) -> Vec<Node> {
    let (snapshot, mut children) = (hosts.snapshot, Children::new());
    for kind in kinds::KINDS {
        for resource in snapshot.all(kind.name) {
            let parent = kind.parent().and_then(|it| Some((it.kind, it.targets(resource).next()?.1)));
            let parent = parent.filter(|(kind, key)| snapshot.get(kind, key).is_some());
            children.entry(parent).or_default().push((kind.name, resource));
        }
    }
    let mut roots = Vec::from_iter(stopped_operator(snapshot));
    roots.extend(grouped(nodes(hosts, &children, None)));
    let name = origin::tunnel(snapshot, &TunnelSource::Default).name;
    let mut default = leaf(PARAMETERS_KIND, name, State::Unchecked.because(""));
    let is_used = add_connector(hosts, &mut default, &TunnelSource::Default);
    roots.extend((is_used || snapshot.routing().is_some_and(|it| it.flags.is_some())).then_some(default));
    roots
}

pub(super) fn stopped_operator(snapshot: &Snapshot) -> Option<Node> {
    let deployment = snapshot.installation.deployment.as_ref().filter(|_| !snapshot.is_sandbox)?;
    let available = deployment.status.as_ref().and_then(|it| it.available_replicas).unwrap_or_default();
    let why = "it has no available Pod, so every status may be outdated; run `kflare check`";
    (available == 0).then(|| leaf("Operator", deployment.name_any(), State::Broken.because(why)))
}

fn leaf(kind: &'static str, name: String, health: Health) -> Node {
    Node { kind, names: vec![name], health, healthy: BTreeMap::new(), children: Vec::new() }
}

fn is_always_shown(kind: &str) -> bool {
    [account_kind(), zone_kind(), PARAMETERS_KIND].contains(&kind)
}

fn nodes(hosts: &Hosts<'_>, children: &Children<'_>, parent: Option<(&'static str, Key)>) -> Vec<Node> {
    let node = |&(kind, resource): &(&'static str, &Resource)| {
        let pending = (kind == zone_kind()).then(|| edge::pending(hosts.snapshot, resource)).flatten();
        let mut node = leaf(kind, resource.key().to_string(), own_health(resource).or_worse(pending));
        for child in nodes(hosts, children, Some((kind, resource.key()))) {
            if child.health.state == State::Ok && child.children.is_empty() && !is_always_shown(child.kind) {
                for (kind, count) in child.healthy.into_iter().chain([(child.kind, 1)]) {
                    *node.healthy.entry(kind).or_default() += count;
                }
            } else {
                node.children.push(child);
            }
        }
        node.children = grouped(node.children);
        if kind == PARAMETERS_KIND {
            add_connector(hosts, &mut node, &TunnelSource::Tunnel(resource.key()));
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
fn add_connector(hosts: &Hosts<'_>, tunnel: &mut Node, source: &TunnelSource) -> bool {
    let uses = |it: &Rule| it.tunnel == *source && it.json["hostname"].is_string();
    let count = hosts.entries.values().filter(|it| it.rules.iter().any(uses)).count();
    if tunnel.health.message.is_empty() {
        tunnel.health.message = format!("{count} host{}", if count == 1 { "" } else { "s" });
    }
    let mut link = origin::connector(hosts.snapshot, source);
    if count == 0 && link.health.state == State::Broken {
        link.health.state = State::Warning;
    }
    tunnel.children.push(leaf("Connector", link.name, link.health));
    count > 0
}
