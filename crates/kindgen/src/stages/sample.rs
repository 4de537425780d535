//! Generates the sample manifests in `deploy/samples`. They can be applied together, in any order, once the account ID
//! and API token are filled in.

use serde_json::{Map, Value, json};

use super::{File, origin};
use crate::project::{Kind, Project};
use crate::table::{Field, Sample, Scope, Secret, Type};
use crate::yaml;

const ORDER: &[&str] = &["apiVersion", "kind", "metadata", "type", "stringData"];
/// Where the namespaced samples go: it is there in every cluster.
const NAMESPACE: &str = "default";

pub(super) fn files(project: &Project) -> Vec<File> {
    let file = |kind: &Kind| {
        let mut samples = kind.table.samples.iter().filter(|sample| !sample.paid).peekable();
        samples.peek()?;
        let documents = samples.flat_map(|sample| documents(project, kind, sample));
        let text = format!("# {}\n{}", origin(kind), documents.collect::<Vec<_>>().join("---\n"));
        Some(File { path: format!("deploy/samples/{}.yaml", kind.stem), text })
    };
    project.kinds.iter().filter_map(file).collect()
}

/// A sample and, before it, the other objects that it needs.
pub(super) fn documents(project: &Project, kind: &Kind, sample: &Sample) -> Vec<String> {
    let mut documents = Vec::new();
    if let (true, Some(secret)) = (sample.secret, &kind.table.secret) {
        documents.extend(token(secret, &sample.spec));
    }
    documents.extend(sample.requires.clone());
    let mut metadata = json!({ "name": sample.name });
    if kind.table.scope == Scope::Namespaced {
        metadata["namespace"] = json!(NAMESPACE);
    }
    let head = json!({
        "apiVersion": format!("{}/{}", project.manager.group, project.manager.version),
        "kind": kind.table.kind,
        "metadata": metadata,
    });
    let spec = indented(&members(&kind.table.spec, &sample.spec));
    documents.push(format!("{}spec:\n{spec}", yaml::ordered(&head, ORDER)));
    documents
}

// Fields in the order of the table, which is the order in which the reference page explains them.
fn members(fields: &[Field], given: &Map<String, Value>) -> String {
    let mut text = String::new();
    for (field, value) in fields.iter().filter_map(|field| Some((field, given.get(&field.name)?))) {
        let inner = field.item.as_deref().map_or(&field.fields, |item| &item.fields);
        let block =
            |value: &Value| Some(indented(&members(inner, value.as_object()?))).filter(|it| !it.is_empty());
        let nested = match value {
            Value::Array(items) => {
                items.iter().map(|item| Some(block(item)?.replacen(' ', "-", 1))).collect()
            }
            _ => block(value).filter(|_| field.type_ == Type::Object),
        };
        text.push_str(&match nested.filter(|nested: &String| !nested.is_empty()) {
            Some(nested) => format!("{}:\n{nested}", field.name),
            None => yaml::document(&json!({ &field.name: value })),
        });
    }
    text
}

fn indented(text: &str) -> String {
    text.lines().flat_map(|line| [if line.is_empty() { "" } else { "  " }, line, "\n"]).collect()
}

fn token(secret: &Secret, spec: &Map<String, Value>) -> [String; 2] {
    let reference = spec.get(&secret.field).cloned().unwrap_or_default();
    let part = |name: &str| reference.get(name).cloned().unwrap_or_default();
    let key = reference.get("key").and_then(Value::as_str).unwrap_or(&secret.default_key).to_owned();
    let mut data = Map::new();
    data.insert(key, json!("replace-with-an-API-token-of-your-account"));
    let namespace =
        json!({ "apiVersion": "v1", "kind": "Namespace", "metadata": { "name": part("namespace") } });
    let secret = json!({
        "apiVersion": "v1",
        "kind": "Secret",
        "metadata": { "name": part("name"), "namespace": part("namespace") },
        "type": "Opaque",
        "stringData": data,
    });
    [yaml::ordered(&namespace, ORDER), yaml::ordered(&secret, ORDER)]
}
