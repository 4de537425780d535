//! Prints the annotation for each Ingress that has paths on another namespace's host only because they are live.

use std::collections::BTreeSet;

use kinds::names::ALLOWED_NAMESPACES;
use routing::types::Unshared;
use trace::declared::Routes;

use super::report::{Report, Verdict};
use crate::cluster::Snapshot;
use crate::diagnosis;
use crate::output::shell::quoted;

pub(super) fn check(report: &mut Report, snapshot: &Snapshot) {
    let all = diagnosis::declared(snapshot).routes.map(Routes::unshared).unwrap_or_default();
    for Unshared { holder, host, guest } in &all {
        // Each command replaces the annotation, so it has the present list and all guests of the holder.
        let object = snapshot.objects.get(&(holder.kind, holder.key()));
        let listed = object.and_then(|object| object.annotation(ALLOWED_NAMESPACES)).unwrap_or_default();
        let mut namespaces =
            BTreeSet::from_iter(listed.split(',').map(str::trim).filter(|name| !name.is_empty()));
        namespaces
            .extend(all.iter().filter(|other| other.holder == *holder).map(|other| &*other.guest.namespace));
        let advice = format!(
            "it keeps its paths on host {host:?}, but a new tunnel or cluster would refuse them, because {kind} {holder} holds \
             that host; to share it, run `kubectl -n {} annotate --overwrite {} {} {ALLOWED_NAMESPACES}={}`, or commit that annotation",
            quoted(&holder.namespace),
            holder.kind.to_ascii_lowercase(),
            quoted(&holder.name),
            quoted(&Vec::from_iter(namespaces).join(",")),
            kind = holder.kind,
        );
        report.add(Verdict::Warning, &guest.member().to_string(), advice);
    }
}
