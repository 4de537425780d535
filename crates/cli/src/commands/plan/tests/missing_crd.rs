//! Tests plans in a cluster that lacks a CRD, or the permission to list a kind.

use super::output::ZONE;
use super::*;
use crate::cluster::ClusterError;
use crate::tests::denying;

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
fn a_kind_without_a_crd_has_no_objects_but_a_forbidden_one_fails_the_plan() {
    in_world(Options::default(), async |world| {
        let denied = denying(world, |path| path.ends_with("/queues"));
        let error = planned(world, denied.clone(), ZONE).await.unwrap_err();
        assert_eq!(error.to_string(), "permission denied to read queues.kflare.dev (403: denied)");
        world.kubernetes.delete("CustomResourceDefinition", None, "queues.kflare.dev").unwrap();
        for client in [world.ways().0, denied] {
            let findings = planned(world, client.clone(), ZONE).await.unwrap();
            assert_eq!((findings.counts().create, findings.notes), (1, Vec::new()));
            let error = planned(world, client, QUEUE).await.unwrap_err();
            assert_eq!(error.to_string(), "the cluster does not serve queues.kflare.dev");
        }
    });
}
