//! Walks through the manual in virtual time: follows one guide after another in one cluster, deletes each guide's objects, and
//! applies them again. Each `.txt` file in this directory is one walk, and docs/dev/testing.md describes them.

mod pages;
mod reader;
mod walk;

use std::collections::BTreeSet;

use harness::scenario::simulate;

use self::reader::Reader;
use self::walk::Walk;

#[test]
fn every_page_with_manifests_is_in_a_walk() {
    let guides = Walk::all().into_iter().flat_map(|walk| walk.guides);
    let followed = BTreeSet::from_iter(guides.map(|guide| guide.page));
    let with_manifests = pages::all().into_iter().filter(|page| !pages::blocks(page).is_empty());
    assert_eq!(
        BTreeSet::from_iter(with_manifests),
        followed,
        "the pages with manifests, and those in a walk"
    );
}

#[test]
fn the_guides_work_in_one_cluster_and_can_be_undone() {
    let failures = lab::simulation::all(&Walk::all(), |walk| {
        let problems = simulate(Box::pin(problems_of(walk))).unwrap();
        problems.iter().map(|problem| format!("{}: {problem}", walk.setup.name)).collect()
    });
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

async fn problems_of(walk: &Walk) -> Vec<String> {
    let mut reader = Reader::new(walk).await;
    let outcome = async {
        for guide in &walk.guides {
            reader.follow(guide).await?;
        }
        reader.rest().await?;
        for guide in &walk.guides {
            reader.undo(guide).await?;
            reader.follow(guide).await?;
        }
        // This also deletes what the guides share, and the second round meets whatever has stayed in Cloudflare.
        reader.undo_all().await?;
        for guide in &walk.guides {
            reader.follow(guide).await?;
        }
        Ok(())
    };
    match Box::pin(outcome).await {
        Ok(()) => Box::pin(reader.finish()).await,
        Err(problem) => vec![problem],
    }
}
