//! Generates the kustomize configuration that lists every spec field with the name of another Kubernetes object, so that
//! name prefixes and generated names reach it.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use super::{File, origin_of_all};
use crate::project::Project;

const HEAD: &str = "\
# Copy this file beside your kustomization.yaml, and list it there under `configurations`.
nameReference:
  # kustomize does not know these references of routes either.
  - {kind: IngressClass, fieldSpecs: [{kind: Ingress, path: spec/ingressClassName}]}
  - {kind: GatewayClass, fieldSpecs: [{kind: Gateway, path: spec/gatewayClassName}]}
  - {kind: Gateway, fieldSpecs: [{kind: HTTPRoute, path: spec/parentRefs/name}]}
  - {kind: Service, version: v1, fieldSpecs: [{kind: HTTPRoute, path: spec/rules/backendRefs/name}]}
";

/// The places where routes and their classes name one of kflare's resources. `GROUP` stands for the API group.
const OTHERS: [(&str, &str); 6] = [
    ("AccessApplication", r"kind: Gateway, path: 'metadata/annotations/GROUP\/access'"),
    ("AccessApplication", r"kind: HTTPRoute, path: 'metadata/annotations/GROUP\/access'"),
    ("AccessApplication", r"kind: Ingress, path: 'metadata/annotations/GROUP\/access'"),
    ("CloudflareAccount", "kind: GatewayClass, path: spec/parametersRef/name"),
    ("Tunnel", "kind: GatewayClass, path: spec/parametersRef/name"),
    ("Tunnel", "kind: IngressClass, path: spec/parameters/name"),
];

pub(super) fn files(project: &Project) -> Vec<File> {
    let group = &project.manager.group;
    let mut targets: BTreeMap<String, String> = BTreeMap::new();
    for table in project.kinds.iter().map(|kind| &kind.table) {
        let resources =
            table.references.iter().map(|it| (format!("{}\n    group: {group}", it.kind), &it.field));
        let inputs = table.inputs.iter().map(|it| (format!("{:?}\n    version: v1", it.kind), &it.field));
        // A Secret that kflare issues is not listed, because no kustomization has it.
        let token = table.secret.iter().map(|it| ("Secret\n    version: v1".to_owned(), &it.field));
        for (target, field) in resources.chain(inputs).chain(token) {
            let path = field.replace("[]", "").replace('.', "/");
            let fields = targets.entry(target).or_default();
            let _ =
                writeln!(fields, "      - {{group: {group}, kind: {}, path: spec/{path}/name}}", table.kind);
        }
    }
    for (kind, field) in OTHERS {
        let fields = targets.entry(format!("{kind}\n    group: {group}")).or_default();
        let _ = writeln!(fields, "      - {{{}}}", field.replace("GROUP", group));
    }
    let mut text = format!("# {}\n{HEAD}", origin_of_all(project));
    for (target, fields) in targets {
        let _ = write!(text, "  - kind: {target}\n    fieldSpecs:\n{fields}");
    }
    vec![File { path: "deploy/kustomize/name-references.yaml".to_owned(), text }]
}
