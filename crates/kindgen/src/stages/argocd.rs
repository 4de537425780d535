//! Generates the patch for Argo CD's ConfigMap that adds a health check for every kind.
//!
//! Each kind gets its own key. A wildcard works only inside the key `resource.customizations`, and patching that would
//! replace the checks that the user already has there.

use std::fmt::Write as _;

use super::{File, origin_of_all};
use crate::project::Project;

const HEALTH: &str = include_str!("argocd_health.lua");

const HEAD: &str = "\
# Argo CD health checks for kflare's resources. Merge them into the existing ConfigMap:
#   kubectl -n argocd patch configmap argocd-cm --patch-file deploy/argocd/argocd-cm.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: argocd-cm
data:
";

pub(super) fn files(project: &Project) -> Vec<File> {
    let mut text = format!("# {}\n{HEAD}", origin_of_all());
    for kind in &project.kinds {
        let _ = writeln!(
            text,
            "  resource.customizations.health.{}_{}: |",
            project.manager.group, kind.table.kind
        );
        for line in HEALTH.lines() {
            let _ = writeln!(text, "    {line}");
        }
    }
    vec![File { path: "deploy/argocd/argocd-cm.yaml".to_owned(), text }]
}
