//! Tests the warnings about a live Deployment.

use routing::connector::{ConnectorSettings, Replicas, maintenance_warnings, normalization_warning};
use serde_json::Value;

use super::harness::{Cluster, flags};

fn deployment(tag: &str, settings: ConnectorSettings) -> Value {
    let image = Some(format!("cloudflare/cloudflared:{tag}"));
    Cluster::is_in_sync(&ConnectorSettings { image, ..settings }).deployment().clone()
}

#[test]
fn one_replica_and_an_image_of_over_a_year_get_a_warning() {
    let warnings = |tag, replicas| {
        let deployment =
            deployment(tag, ConnectorSettings { replicas: Replicas::Fixed(replicas), ..flags() });
        maintenance_warnings(&deployment, "2027-03-15T00:00:00Z".parse().unwrap()).concat()
    };
    assert_eq!(warnings("2026.3.0", 2), "");
    assert_eq!(warnings("latest", 2), "");
    assert!(warnings("2026.2.1", 2).contains("no longer supports"));
    assert!(warnings("2027.2.0", 1).contains("node drain"));
}

#[test]
fn pods_that_normalize_paths_get_a_warning() {
    let warning = |tag, settings| normalization_warning(&deployment(tag, settings)).unwrap_or_default();
    let unpinned = || ConnectorSettings { serves_routes: false, ..flags() };
    let overridden =
        ConnectorSettings { extra_args: vec!["--disable-path-normalization=false".to_owned()], ..flags() };
    assert_eq!(warning("2027.2.0", flags()), "");
    assert_eq!(warning("2026.11.2", unpinned()), "");
    assert!(warning("2027.2.0", unpinned()).contains("rollout restart"));
    assert!(warning("2026.11.2", overridden).contains("remove --disable-path-normalization"));
    assert!(warning("2026.8.1-arm64", flags()).contains("a current version"));
    assert_eq!(warning("2026.8.2", flags()), "");
}
