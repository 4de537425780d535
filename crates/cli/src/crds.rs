//! `kflare crds`: prints the CustomResourceDefinitions (CRDs) without applying them.

use std::io::{self, Write};

use anyhow::Context;
use clap::{Args, ValueEnum};
use serde_json::{Value, json};

use crate::output::format;

/// The name and text of each file in `deploy/crds`.
const FILES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/crds.rs"));

/// The flags of `kflare crds`.
#[derive(Args, Debug)]
#[command(after_help = EXAMPLES)]
pub struct CrdsArguments {
    /// Output format
    #[arg(long, short, env = "KFLARE_OUTPUT", value_name = "FORMAT", default_value = "yaml")]
    pub output: Output,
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

Deleting a CRD deletes all resources of that kind. Their Cloudflare objects are kept only if the deletion guards are on
and the operator may get its CRDs.";

/// Prints the CRDs to standard output.
///
/// # Errors
/// Fails if standard output cannot be written.
pub fn execute(arguments: &CrdsArguments) -> anyhow::Result<()> {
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_forms_are_those_of_the_kinds() {
        let yaml: Vec<Value> = serde_saphyr::from_multiple(&yaml()).unwrap();
        assert_eq!(list().unwrap()["items"], Value::Array(yaml));
    }
}
