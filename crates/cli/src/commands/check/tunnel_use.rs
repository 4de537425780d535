//! Finds what in the cluster needs a tunnel, because a tunnel that is down is a failure only if something does.

use std::collections::BTreeSet;

use kinds::json::{as_items, as_text};
use kinds::names::routing::{CONFIGURATION_KIND, POOL_KIND, RECORD_KIND, TUNNEL_KIND};
use kinds::{Kind, Resource};
use routing::index::TunnelSource;
use serde_json::Value;

use crate::cluster::Snapshot;
use crate::cluster::snapshot::targets;

/// What sends traffic through a tunnel.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Use {
    /// Ingresses or HTTPRoutes.
    Routes,
    /// Something else does, or may.
    Other,
    Nothing,
}

/// The tunnels that routes and resources refer to.
#[derive(Default)]
pub(super) struct UsedTunnels {
    ids: BTreeSet<String>,
    names: BTreeSet<String>,
    /// Whether something that could use any tunnel is unknown.
    is_partial: bool,
}

impl UsedTunnels {
    /// The default tunnel is known by its name, and after a rename by the ID that the operator has recorded.
    pub(super) fn of(snapshot: &Snapshot, default_name: Option<&str>, default_id: Option<&str>) -> Self {
        let mut used = Self { is_partial: !snapshot.unread.is_empty(), ..Self::default() };
        let mut keys = BTreeSet::new();
        for route in snapshot.view().exposed {
            match route.source {
                // A published Gateway may have no host yet.
                _ if route.exposed.hosts.as_ref().is_some_and(BTreeSet::is_empty)
                    && route.exposed.paths.is_empty() => {}
                Some(TunnelSource::Default | TunnelSource::Previous(_)) => {
                    used.names.extend(default_name.map(str::to_owned));
                    used.ids.extend(default_id.map(str::to_owned));
                }
                Some(TunnelSource::Tunnel(key)) => drop(keys.insert(key)),
                None => used.is_partial = true,
            }
        }
        for kind in kinds::KINDS.iter().filter(|kind| sends_traffic(kind)) {
            for resource in snapshot.all(kind.name) {
                keys.extend(targets(kind.name, resource, TUNNEL_KIND));
                used.names.extend(tunnel_names(kind, resource));
            }
        }
        // Several resources and the default tunnel can stand for one tunnel.
        let tunnels = keys.iter().filter_map(|key| snapshot.get(TUNNEL_KIND, key));
        let ids = tunnels.filter_map(|tunnel| kinds::kind(TUNNEL_KIND)?.shown_id(tunnel));
        used.ids.extend(ids.map(str::to_owned));
        used
    }

    /// Judges one of Cloudflare's tunnels.
    pub(super) fn of_tunnel(&self, tunnel: &Value) -> Use {
        let is_used =
            self.ids.contains(as_text(&tunnel["id"])) || self.names.contains(as_text(&tunnel["name"]));
        if is_used || self.is_partial { Use::Other } else { Use::Nothing }
    }
}

/// A NotificationPolicy also refers to tunnels, but only watches them.
fn sends_traffic(kind: &Kind) -> bool {
    let is_private_route = kind.hooks.tenancy.reach.is_some();
    is_private_route || [CONFIGURATION_KIND, RECORD_KIND, POOL_KIND].contains(&kind.name)
}

fn tunnel_names(kind: &Kind, resource: &Resource) -> Vec<String> {
    let items = kind.tunnel_names.map_or(&[][..], |field| as_items(&resource.spec[field]));
    items.iter().filter_map(|item| item["tunnelName"].as_str()).map(str::to_owned).collect()
}
