//! Tests plans by a user who may read the API token's Secret, but none that kflare generates.

use super::*;

fn sample(kind: &kinds::Kind) -> String {
    let folder = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../../deploy/samples")).unwrap();
    let name = format!("{}.yaml", kind.name.to_lowercase());
    let mut files = folder.map(Result::unwrap);
    let file = files.find(|file| file.file_name().to_string_lossy().replace('_', "") == name).unwrap();
    std::fs::read_to_string(file.path()).unwrap()
}

async fn plan_as_job(world: &World, question: Ask<'_>) -> Findings {
    let client = crate::tests::denying(world, |path| path.contains("/default/secrets/"));
    ask_as(client, world, question).await.unwrap()
}

#[test]
fn a_generated_secret_that_may_not_be_read_is_a_note_for_every_kind() {
    for kind in kinds::KINDS.iter().filter(|kind| kind.issued.is_some()) {
        in_world(Options::default(), async |world| {
            apply(world, output::ZONE);
            run(world).await;
            let manifest = sample(kind);
            let new = plan_as_job(world, Ask::apply(&manifest)).await;
            assert_eq!((new.is_blocked(), new.counts().create), (false, 1), "{}", kind.name);

            apply(world, &manifest);
            run(world).await;
            let unchanged = plan_as_job(world, Ask::apply(&manifest)).await;
            let shown = json::render(&unchanged).to_string();
            assert!(unchanged.is_at_rest() && shown.contains("may not read Secret default/"), "{shown}");

            let deleted = plan_as_job(world, Ask::delete(&manifest)).await;
            let shown = json::render(&deleted);
            // The key of a widget is always protected.
            let waits = kind.name == "TurnstileWidget";
            let expected = (waits, Some(usize::from(!waits)));
            assert_eq!((deleted.is_blocked(), deleted.counts().delete), expected, "{shown}");

            if kind.once().is_some() || kind.traits().is_credential {
                let edited = format!("{manifest}  rotation: {{request: 1}}\n");
                let rotated = plan_as_job(world, Ask::apply(&edited)).await;
                assert!(rotated.has_changes() && !rotated.is_blocked(), "{}", json::render(&rotated));
            }
        });
    }
}
