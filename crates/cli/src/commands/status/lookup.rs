//! Tells a wrong cluster and an unknown host from an empty result.

use trace::Facts;

use crate::cluster::Snapshot;

pub(super) const NO_KFLARE: &str = "found no operator, no CRD of kflare and no host; if this is the wrong cluster, choose another with --context";

pub(super) fn lacks_kflare(snapshot: &Snapshot, facts: &Facts) -> bool {
    snapshot.installation.deployment.is_none()
        && !snapshot.installation.is_elsewhere
        && snapshot.missing.len() == kinds::KINDS.len()
        && facts.names().next().is_none()
}

pub(super) fn unknown_host(host: &str, facts: &Facts) -> anyhow::Error {
    let advice = kinds::spelling::nearest(host, facts.names())
        .map_or("`kflare status` lists all hosts".to_owned(), |name| format!("did you mean {name}?"));
    anyhow::anyhow!(
        "no Ingress, route, address record, load balancer, custom domain or private route names {host}; {advice}"
    )
}
