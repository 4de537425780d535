//! `kflare crds`: prints the CustomResourceDefinitions (CRDs) without applying them, or writes their JSON schemas.

use std::fs;
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use anyhow::Context;
use clap::{Args, ValueEnum};
use kinds::names::{API_VERSION, GROUP, VERSION};
use serde_json::{Value, json};

use crate::output::format;

/// The name and text of each file in `deploy/crds`.
const FILES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/crds.rs"));

/// The version of JSON Schema that both yaml-language-server and kubeconform support.
const DRAFT: &str = "http://json-schema.org/draft-07/schema#";

/// The flags of `kflare crds`.
#[derive(Args, Debug)]
#[command(after_help = EXAMPLES)]
pub struct CrdsArguments {
    /// Output format
    #[arg(long, short, env = "KFLARE_OUTPUT", value_name = "FORMAT", default_value = "yaml")]
    pub output: Output,

    /// Write JSON schemas for editors and kubeconform to this directory, instead of printing the CRDs
    #[arg(long, env = "KFLARE_JSON_SCHEMAS", value_name = "DIR")]
    pub json_schemas: Option<PathBuf>,
}

/// The output format of `kflare crds`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Output {
    /// YAML documents
    // `KFLARE_OUTPUT=text` applies to every command, so this one must accept it too.
    #[value(alias = "text")]
    Yaml,
    /// One JSON List
    Json,
}

const EXAMPLES: &str = "\
Examples:
  # install or update the CRDs in the cluster of your current context
  kflare crds | kubectl apply -f -

  # show what an update would change
  kflare crds | kubectl diff -f -

  # write a JSON schema for each kind below schemas/
  kflare crds --json-schemas schemas

Deleting a CRD deletes all resources of that kind. Their Cloudflare objects are kept only if the deletion guards are on
and the operator may get its CRDs.";

/// Prints the CRDs to standard output, or writes their JSON schemas.
/// Fails if standard output or a file cannot be written.
pub fn execute(arguments: &CrdsArguments) -> anyhow::Result<()> {
    if let Some(directory) = &arguments.json_schemas {
        return write_schemas(&directory.join(GROUP));
    }
    let text = match arguments.output {
        Output::Yaml => yaml(),
        Output::Json => format::json(&list()?),
    };
    io::stdout().lock().write_all(text.as_bytes()).context("cannot write to standard output")
}

/// The CRDs as YAML documents, in the order of [`kinds::KINDS`].
fn yaml() -> String {
    let of = |plural: &str| FILES.iter().find(|(name, _)| name.strip_suffix(".yaml") == Some(plural));
    let texts: Vec<&str> = kinds::KINDS.iter().filter_map(|kind| Some(of(kind.plural)?.1)).collect();
    texts.join("---\n")
}

fn list() -> anyhow::Result<Value> {
    let items: Result<Vec<Value>, _> = kinds::CRDS.iter().map(|crd| serde_json::from_str(crd)).collect();
    let items = items.context("a generated CustomResourceDefinition is not JSON: please report this")?;
    Ok(json!({ "apiVersion": "v1", "kind": "List", "items": items }))
}

/// Writes each kind's schema under the name that kubeconform looks for, and one that chooses among them by kind.
fn write_schemas(directory: &Path) -> anyhow::Result<()> {
    fs::create_dir_all(directory).with_context(|| format!("cannot create {}", directory.display()))?;
    let write = |name: &str, mut schema: Value| {
        schema["$schema"] = json!(DRAFT);
        let path = directory.join(name);
        fs::write(&path, format::json(&schema)).with_context(|| format!("cannot write {}", path.display()))
    };
    let mut choices = Vec::new();
    for crd in list()?["items"].as_array().into_iter().flatten() {
        let kind = crd["spec"]["names"]["kind"].as_str().unwrap_or_default();
        let mut schema = crd["spec"]["versions"][0]["schema"]["openAPIV3Schema"].clone();
        to_json_schema(&mut schema);
        schema["properties"]["apiVersion"]["const"] = json!(API_VERSION);
        schema["properties"]["kind"]["const"] = json!(kind);
        let name = format!("{}_{VERSION}.json", kind.to_lowercase());
        write(&name, schema)?;
        let is_kind = json!({ "apiVersion": { "const": API_VERSION }, "kind": { "const": kind } });
        let condition = json!({ "properties": is_kind, "required": ["apiVersion", "kind"] });
        choices.push(json!({ "if": condition, "then": { "$ref": name } }));
    }
    write("all.json", json!({ "allOf": choices }))?;
    crate::output::tell(&format!(
        "Wrote the schemas of {} kinds and all.json to {}.\n",
        choices.len(),
        directory.display()
    ));
    Ok(())
}

/// Translates the extensions of OpenAPI and Kubernetes. Unknown fields become errors, as they are for kubectl.
fn to_json_schema(schema: &mut Value) {
    let Some(node) = schema.as_object_mut() else { return };
    let mut has = |flag: &str| node.remove(flag) == Some(json!(true));
    let [is_nullable, is_int_or_string, is_open] =
        ["nullable", "x-kubernetes-int-or-string", "x-kubernetes-preserve-unknown-fields"].map(&mut has);
    node.retain(|keyword, _| !keyword.starts_with("x-kubernetes-"));
    let mut types = if is_int_or_string {
        vec![json!("integer"), json!("string")]
    } else {
        Vec::from_iter(node.get("type").cloned())
    };
    if is_nullable && !types.is_empty() {
        types.push(json!("null"));
    }
    if types.len() > 1 {
        node.insert("type".to_owned(), types.into());
    }
    if node.contains_key("properties") && !is_open {
        node.insert("additionalProperties".to_owned(), json!(false));
    }
    for (keyword, inner) in node {
        match (keyword.as_str(), inner) {
            ("properties", Value::Object(fields)) => fields.values_mut().for_each(to_json_schema),
            ("items" | "additionalProperties", inner) => to_json_schema(inner),
            _ => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_forms_are_those_of_the_kinds() {
        let yaml: Vec<Value> = serde_saphyr::from_multiple(&yaml()).unwrap();
        assert_eq!(list().unwrap()["items"], Value::Array(yaml));
    }

    #[test]
    fn the_extensions_of_kubernetes_become_json_schema() {
        let mut schema = json!({ "x-kubernetes-validations": [], "properties": {
            "nullable": { "type": "string", "nullable": true },
            "ports": { "items": { "x-kubernetes-int-or-string": true } },
            "free": { "properties": {}, "x-kubernetes-preserve-unknown-fields": true },
        } });
        to_json_schema(&mut schema);
        let expected = json!({ "additionalProperties": false, "properties": {
            "nullable": { "type": ["string", "null"] },
            "ports": { "items": { "type": ["integer", "string"] } },
            "free": { "properties": {} },
        } });
        assert_eq!(schema, expected);
    }
}
