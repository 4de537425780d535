//! The phases after a mixed scenario. Both owners must stop writing. Then one deletes everything, which must not harm the
//! other.

use harness::checker::problems::Problems;
use harness::checker::visitors;
use harness::world::{ClusterSpec, FIRST_CLUSTER, World};
use kinds::names;
use sandbox::kubernetes::Status;
use serde_json::json;

use super::checker;
use super::generate::SECOND_CLUSTER;
use super::phases::{calm, delete_all, hanging_without_cause, patch_all};
use super::replacement::{converge, written_at_rest};

pub(super) async fn run(world: &mut World, seed: u64) -> Result<Problems, Status> {
    let mut both = [FIRST_CLUSTER, SECOND_CLUSTER].map(ClusterSpec::named);
    both.rotate_left(usize::from(seed.is_multiple_of(2)));
    converge(world, &both).await?;
    let mut problems = Problems::default();
    problems.other.extend(written_at_rest(world).await);
    for cluster in &both {
        world.enter(cluster)?;
        problems.other.extend(checker::lies(world));
    }
    problems.other.extend(Box::pin(visitors::disagreements(world, None)).await);

    patch_all(world, |_| {
        Some(json!({ "metadata": { "annotations": { names::DELETION_POLICY: "delete" } } }))
    });
    delete_all(world);
    calm(world).await;
    problems.other.extend(hanging_without_cause(world));
    problems.append(checker::broken_promises(world));
    problems.safety.extend(checker::taken_records(world));
    problems.safety.extend(checker::foreign_uses(world));
    Ok(problems)
}
