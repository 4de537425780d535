//! Warns about the objects that kflare has chosen to keep when their Namespace was deleted. Nothing else manages them.

use cf_api::error::Class;
use kinds::names::DELETION_POLICY;
use kinds::{Kind, Resource};
use plan::model::kept_objects::Cause;
use plan::model::{KeptObject, ReadFault};
use plan::shape::inventory::ObjectList;
use serde_json::Value;

use super::report::{Report, Verdict};

/// The subject of the lines in the report.
pub(super) const SUBJECT: &str = "Kept objects";

/// Reports the kept objects of one account that still exist, and that no resource has taken.
pub(super) async fn check(
    report: &mut Report,
    mut open: Vec<&KeptObject>,
    resources: &[&(&Kind, Resource)],
    read: impl AsyncFn(&[ObjectList]) -> Result<Vec<Value>, ReadFault>,
) {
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
                report.add(Verdict::Warning, SUBJECT, warning(kept));
            }
        }
    }
}

fn warning(KeptObject { kind, namespace, name, id, at, .. }: &KeptObject) -> String {
    let first = if kind == "R2Bucket" { "; a bucket must be emptied first" } else { "" };
    format!(
        "kflare kept the object {id} of {kind} {namespace}/{name} at {at}, when its Namespace was deleted; to get it back, \
         apply the manifest again in that namespace; to destroy it, apply it with {DELETION_POLICY}: delete and then delete \
         it, or delete the object in the dashboard{first}"
    )
}
