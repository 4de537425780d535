//! Tests plans in a cluster whose CRDs or RBAC rules cover only the core kinds.

use expect_test::expect;

use super::output::ZONE;
use super::*;
use crate::cluster::ClusterError;
use crate::cluster::optional::tests::{denying_optional_kinds, uninstall_optional_kinds};

const QUEUE: &str = include_str!("../../../../../../deploy/samples/queue.yaml");

async fn planned(world: &World, client: kube::Client, text: &str) -> Result<Findings, ClusterError> {
    let manifests = manifest::parse("a.yaml", text).unwrap();
    let found = inventory(&manifests, client, "http://x".to_owned(), &ProgressHandle::default()).await?;
    let (intent, urls) = (Intent::Apply, &[][..]);
    let question = PlanRequest {
        manifests,
        intent,
        prune: None,
        all: false,
        namespace: None,
        token: None,
        urls,
        validates_rules: false,
        has_deployment: false,
        is_for_visitors: false,
    };
    let (_, cloudflare, config) = world.ways();
    Ok(find(question, Some(&found), cloudflare, &config, world.clock.now()).await.unwrap())
}

#[test]
fn core_kinds_are_planned_without_the_other_crds() {
    in_world(Options::default(), async |world| {
        uninstall_optional_kinds(world);
        for client in [world.ways().0, denying_optional_kinds(world)] {
            let findings = planned(world, client.clone(), ZONE).await.unwrap();
            assert_eq!((findings.counts().create, findings.notes), (1, Vec::new()));
            let error = planned(world, client, QUEUE).await.unwrap_err();
            assert_eq!(error.to_string(), "the cluster does not serve queues.kflare.dev");
        }
    });
}

#[test]
fn core_kinds_are_planned_without_permission_to_list_the_others() {
    in_world(Options::default(), async |world| {
        let findings = planned(world, denying_optional_kinds(world), ZONE).await.unwrap();
        assert_eq!(findings.counts().create, 1);
        let [note] = &findings.notes[..] else { panic!("{:?}", findings.notes) };
        assert!(note.starts_with("no permission to list ") && note.contains("Queue"), "{note}");
        let error = planned(world, denying_optional_kinds(world), QUEUE).await.unwrap_err();
        expect!["permission denied to read queues.kflare.dev (403: denied)"].assert_eq(&error.to_string());
    });
}
