//! Follows the requests of each host through the cluster's objects, for `kflare status` and `kflare check`.
//!
//! `hosts` indexes a snapshot by hostname. `paths` follows a request through `edge`, `access` and `origin`, and `tree`
//! arranges the resources. Whether a problem takes a host down is decided in `plan::model::verdict`.

mod access;
mod aliases;
mod balancer;
mod clusters;
mod edge;
mod health;
mod hosts;
mod origin;
mod paths;
mod private;
mod published;
pub(crate) mod report;
pub(crate) mod tree;
mod unserved;
mod warnings;

pub(crate) use self::hosts::Hosts;
pub(crate) use self::paths::host;
use self::report::{State, Step, Trace};
use crate::cluster::Snapshot;

/// Returns the number of hosts, and each that is down with its first broken link. The connector of a tunnel that
/// `is_connected` works, whatever the cluster says.
pub(crate) fn down_hosts(
    snapshot: &Snapshot,
    is_connected: impl Fn(&str) -> bool,
) -> (usize, Vec<(String, String)>) {
    let (index, mut down) = (Hosts::of(snapshot), Vec::new());
    for mut found in index.names().map(|name| host(&index, name, None)).filter(|it| it.state == State::Broken)
    {
        for Trace { links, .. } in &mut found.paths {
            if links.iter().any(|it| it.step == Step::Tunnel && is_connected(&it.name)) {
                links.retain(|it| it.step != Step::Connector);
            }
        }
        down.extend(found.cause().map(|cause| (found.name, cause)));
    }
    (index.names().count(), down)
}
