//! Generates the kustomize configuration that lists every spec field with the name of another Kubernetes object, so that
//! name prefixes and generated names reach it.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use super::{File, origin_of_all};
use crate::project::{Kind, Project};
use crate::table::{Field, Table};

const HEAD: &str = "\
# Copy this file beside your kustomization.yaml, and list it there under `configurations`.
# Give a DNSPublisher the `metadata.namespace` of its ConfigMaps, or kustomize does not update their names in it.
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

/// The objects that a spec can follow without `[[inputs]]`, by the name of the field that refers to one.
const FOLLOWED: [(&str, &str); 3] = [
    ("gatewayRef", "Gateway\n    group: gateway.networking.k8s.io"),
    ("ingressRef", "Ingress\n    group: networking.k8s.io"),
    ("serviceRef", "Service\n    version: v1"),
];

/// Returns each field that the file lists for a table, after the lines that select its target.
fn listed(table: &Table, group: &str) -> Vec<(String, String)> {
    let resources =
        table.references.iter().map(|it| (format!("{}\n    group: {group}", it.kind), it.field.clone()));
    let inputs = table.inputs.iter().map(|it| (format!("{:?}\n    version: v1", it.kind), it.field.clone()));
    let token = table.secret.iter().map(|it| ("Secret\n    version: v1".to_owned(), it.field.clone()));
    let mut listed = Vec::from_iter(resources.chain(inputs).chain(token));
    for field in reference_fields(&table.spec, "") {
        let followed = FOLLOWED.iter().find(|(name, _)| field.rsplit('.').next() == Some(name));
        if let Some((_, target)) = followed.filter(|_| listed.iter().all(|(_, known)| *known != field)) {
            listed.push(((*target).to_owned(), field));
        }
    }
    listed
}

/// Returns the paths of the fields, at any depth, that look like a reference: `...Ref`, with a `name`.
fn reference_fields(fields: &[Field], prefix: &str) -> Vec<String> {
    let mut found = Vec::new();
    for field in fields {
        let (inner, path) = match &field.item {
            Some(item) => (&item.fields, format!("{prefix}{}[]", field.name)),
            None => (&field.fields, format!("{prefix}{}", field.name)),
        };
        found.extend(reference_fields(inner, &format!("{path}.")));
        if field.name.trim_end_matches('s').ends_with("Ref") && inner.iter().any(|it| it.name == "name") {
            found.push(path);
        }
    }
    found
}

/// Returns the references of a kind that the file lacks. A Secret that kflare issues is in no kustomization.
pub(crate) fn unlisted_references(kind: &Kind) -> Vec<String> {
    let (table, listed) = (&kind.table, listed(&kind.table, ""));
    let mut fields = reference_fields(&table.spec, "");
    fields.retain(|field| listed.iter().all(|(_, known)| known != field));
    fields.retain(|field| table.issued.as_ref().is_none_or(|issued| issued.field != *field));
    fields
}

pub(super) fn files(project: &Project) -> Vec<File> {
    let group = &project.manager.group;
    let mut targets: BTreeMap<String, String> = BTreeMap::new();
    for table in project.kinds.iter().map(|kind| &kind.table) {
        for (target, field) in listed(table, group) {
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
    let mut text = format!("# {}\n{HEAD}", origin_of_all());
    for (target, fields) in targets {
        let _ = write!(text, "  - kind: {target}\n    fieldSpecs:\n{fields}");
    }
    vec![File { path: "deploy/kustomize/name-references.yaml".to_owned(), text }]
}
