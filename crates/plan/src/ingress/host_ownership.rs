//! Decides which namespaces may use a host, for `--host-ownership`.

use std::collections::BTreeMap;

use jiff::Timestamp;

use super::exposure::IngressState;
use super::{ExposedIngress, Notice};
use crate::OwnerKey;

/// Which namespaces may use a host.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum HostOwnership {
    /// Every namespace may add paths to every host.
    #[default]
    Shared,
    /// A host belongs to the namespace of the oldest Ingress that names it, or a wildcard that covers it.
    Namespace,
}

impl HostOwnership {
    /// Removes from each Ingress the hosts that belong to another namespace, with a warning for each. `grants` has the
    /// value of `kflare.dev/allowed-namespaces` for the Ingresses that set it.
    pub(super) fn restrict(self, all: &mut [&mut ExposedIngress], grants: &BTreeMap<OwnerKey, String>) {
        if self == Self::Shared {
            return;
        }
        let mut oldest: BTreeMap<String, (Timestamp, OwnerKey)> = BTreeMap::new();
        let mut granted: BTreeMap<(String, String), Vec<&str>> = BTreeMap::new();
        for exposed in all.iter().filter(|exposed| exposed.standing != IngressState::Going) {
            let claim = (exposed.owner.created, exposed.owner.key.clone());
            for host in exposed.named_hosts() {
                let known = oldest.entry(host.to_owned()).or_insert_with(|| claim.clone());
                *known = claim.clone().min(known.clone());
                if let Some(list) = grants.get(&claim.1) {
                    let of_namespace =
                        granted.entry((host.to_owned(), claim.1.namespace.clone())).or_default();
                    of_namespace.extend(list.split(',').map(str::trim));
                }
            }
        }
        for exposed in all {
            let namespace = exposed.owner.key.namespace.clone();
            exposed.deny_hosts(|host| {
                let (_, owner) = covering(host).filter_map(|name| oldest.get(&name)).min()?;
                let mut allowed =
                    covering(host).filter_map(|name| granted.get(&(name, owner.namespace.clone()))).flatten();
                let is_allowed =
                    owner.namespace == namespace || allowed.any(|one| *one == "*" || *one == namespace);
                (!is_allowed).then(|| Notice::HostNotAllowed { host: host.to_owned(), owner: owner.clone() })
            });
        }
    }
}

/// The host itself, then the wildcards that cover it, most specific first.
pub(super) fn covering(host: &str) -> impl Iterator<Item = String> {
    let above = host.match_indices('.').map(|(dot, _)| format!("*{}", &host[dot..]));
    std::iter::once(host.to_owned()).chain(above)
}

/// The warnings about hosts of other namespaces, each with its Ingress.
pub(super) fn notices(all: &[ExposedIngress]) -> impl Iterator<Item = (OwnerKey, Notice)> {
    all.iter().filter(|one| !one.is_elsewhere).flat_map(|one| {
        let denied = one.notices.iter().filter(|notice| matches!(notice, Notice::HostNotAllowed { .. }));
        denied.map(|notice| (one.owner.key.clone(), notice.clone()))
    })
}
