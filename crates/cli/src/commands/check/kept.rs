//! Warns about the objects that kflare has chosen to keep when their Namespace was deleted. Nothing else manages them.

use cf_api::error::Class;
use kinds::names::DELETION_POLICY;
use kinds::{Kind, Resource};
use model::kept_objects::Cause;
use model::limits::KEPT_OBJECTS_MAX;
use model::{KeptObject, KeptObjects, ReadFault};
use resources::shape::inventory::ObjectList;
use serde_json::Value;

use super::report::{Report, Verdict};

/// The subject of the lines in the report.
const SUBJECT: &str = "Kept objects";

/// Returns the kept objects of one account that may still exist, and that no resource has taken.
pub(super) async fn existing<'k>(
    mut open: Vec<&'k KeptObject>,
    resources: &[&(&Kind, Resource)],
    read: impl AsyncFn(&[ObjectList]) -> Result<Vec<Value>, ReadFault>,
) -> Vec<&'k KeptObject> {
    let is_open = |kept: &&KeptObject| {
        let mut own = resources.iter().filter(|(kind, _)| kind.name == kept.kind);
        kept.cause == Cause::NamespaceDeleted
            && !own.any(|(kind, resource)| kind.external_id(resource) == Some(&kept.id))
    };
    open.retain(is_open);
    open.sort_by_key(|kept| (&kept.kind, &kept.parent, &kept.namespace, &kept.name));
    // Neighbours in this order share their list, so each is read once.
    let same_list = |one: &&KeptObject, other: &&KeptObject| {
        (&one.kind, &one.parent, &one.zone, &one.partition)
            == (&other.kind, &other.parent, &other.zone, &other.partition)
    };
    let mut existing = Vec::new();
    for group in open.chunk_by(same_list) {
        let Some(kind) = kinds::kind(&group[0].kind) else { continue };
        let listed = read(&ObjectList::of_kept(kind, group[0])).await;
        for kept in group {
            let may_exist = match &listed {
                Ok(objects) => objects.iter().any(|object| kept.is(kind, object)),
                Err(ReadFault::Api(error)) => error.class() != Class::NotFound,
                Err(ReadFault::Cause(_)) => true,
            };
            if may_exist {
                existing.push(*kept);
            }
        }
    }
    existing
}

/// Adds one line for each object, and then the advice for all.
pub(super) fn report(report: &mut Report, existing: &[&KeptObject], all: Option<&KeptObjects>) {
    let Some(all) = all else {
        report.add(Verdict::Skipped, SUBJECT, "cannot read the operator's Lease, which lists them");
        return;
    };
    for KeptObject { kind, namespace, name, id, at, .. } in existing {
        report.add(
            Verdict::Warning,
            SUBJECT,
            format!("{kind} {namespace}/{name}, {id}, {}", at.strftime("%F")),
        );
    }
    if !existing.is_empty() {
        let has_bucket = existing.iter().any(|kept| kept.kind == "R2Bucket");
        let first = if has_bucket { "; a bucket must be emptied first" } else { "" };
        let advice = format!(
            "{} stayed in Cloudflare when a Namespace was deleted; to get one back, apply its manifest again in that namespace; \
             to destroy it, apply it with {DELETION_POLICY}: delete and then delete it, or delete it in the dashboard{first}",
            existing.len()
        );
        report.add(Verdict::Warning, SUBJECT, advice);
    }
    if all.iter().count() >= KEPT_OBJECTS_MAX {
        let warning = format!(
            "kflare remembers only {KEPT_OBJECTS_MAX}, and has reached that limit, so Cloudflare may have more; look for \
             older ones in the dashboard"
        );
        report.add(Verdict::Warning, SUBJECT, warning);
    }
}
