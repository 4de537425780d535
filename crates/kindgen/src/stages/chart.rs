//! Generates the data that the Helm chart's templates read: the CRDs and the RBAC rules. A new kind therefore needs no
//! edit in the chart.

use super::{File, crd, origin_of_all, rbac};
use crate::project::Project;
use crate::yaml;

const HOME: &str = "deploy/charts/kflare/files/generated";

/// Stands for the operator's namespace in `resourceNames`. The chart replaces it with the namespace of the release.
const NAMESPACE: &str = "RELEASE_NAMESPACE";

pub(super) fn files(project: &Project) -> Vec<File> {
    let crds = project.kinds.iter().map(|kind| File {
        path: format!("{HOME}/crds/{}.json", kind.table.plural),
        text: yaml::json(&crd::definition(project, kind)),
    });
    crds.chain([File { path: format!("{HOME}/rules.yaml"), text: rules(project) }]).collect()
}

fn rules(project: &Project) -> String {
    let (manager, ingress) = (rbac::manager_rules(project), rbac::ingress_rules(project));
    let lists = [
        ("managerCluster", manager.cluster),
        ("managerNamespace", manager.namespaced),
        ("ingressCluster", ingress.cluster),
        ("ingressNamespace", ingress.namespaced),
        ("view", rbac::view_rules(project)),
        ("edit", rbac::edit_rules(project)),
    ];
    let mut text = format!("# {}\n", origin_of_all());
    for (key, mut rules) in lists {
        for rule in &mut rules {
            if rule.resources == ["namespaces"] && rule.names == [project.manager.namespace.as_str()] {
                rule.names = vec![NAMESPACE.to_owned()];
            }
        }
        text.push_str(&rbac::commented(key, &rules));
    }
    text
}
