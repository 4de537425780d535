//! Converts between a Worker's bindings, whose spec a project shares, and the maps in which Pages keeps each type.

use serde_json::{Value, json};

use super::{CONFIGS, ENVIRONMENTS};
use crate::Resource;
use crate::export::Export;
use crate::hooks::worker_script;
use crate::json::{items, present, put, text, without};
use crate::table::{Parents, SpecError, invalid};
use crate::upload::APPLIED_ENTRIES;

const VARIABLES: &str = "env_vars";
const SECRET: &str = "secret_text";

/// The types that have a spec field: the type, its map, and the name of each member in a Worker and in Pages.
const TYPED: [(&str, &str, &[[&str; 2]]); 6] = [
    ("plain_text", VARIABLES, &[["type", "type"], ["text", "value"]]),
    ("kv_namespace", "kv_namespaces", &[["namespace_id", "namespace_id"]]),
    ("r2_bucket", "r2_buckets", &[["bucket_name", "name"], ["jurisdiction", "jurisdiction"]]),
    ("d1", "d1_databases", &[["database_id", "id"]]),
    ("queue", "queue_producers", &[["queue_name", "name"]]),
    ("service", "services", &[["service", "service"], ["entrypoint", "entrypoint"]]),
];

/// The types of `raw`, and their maps.
const RAW: [(&str, &str); 7] = [
    ("ai", "ai_bindings"),
    ("analytics_engine", "analytics_engine_datasets"),
    ("browser", "browsers"),
    ("durable_object_namespace", "durable_object_namespaces"),
    ("hyperdrive", "hyperdrive_bindings"),
    ("mtls_certificate", "mtls_certificates"),
    ("vectorize", "vectorize_bindings"),
];

/// A variable or binding in Cloudflare's format.
pub(super) struct Binding<'p> {
    pub(super) environment: &'static str,
    map: &'static str,
    name: &'p str,
    value: &'p Value,
}

impl Binding<'_> {
    pub(super) fn pointer(&self) -> String {
        format!("/{CONFIGS}/{}/{}/{}", self.environment, self.map, self.name)
    }

    pub(super) fn is_variable(&self) -> bool {
        self.map == VARIABLES
    }

    fn of_worker(&self) -> Option<Value> {
        let (of_type, _, members) = TYPED.iter().find(|(_, map, _)| *map == self.map)?;
        let mut binding = json!({ "type": of_type });
        for [worker, pages] in *members {
            if let Some(value) = present(self.value, pages).filter(|it| *it != "") {
                binding[worker] = value.clone();
            }
        }
        Some(binding)
    }

    fn raw(&self) -> Option<Value> {
        let (of_type, _) = RAW.iter().find(|(_, map)| *map == self.map)?;
        let mut raw = self.value.clone();
        put(&mut raw, "/type", json!(of_type));
        Some(raw)
    }

    /// Returns its entry in a spec. A secret has none.
    pub(super) fn export(&self, export: &Export<'_>) -> Option<Value> {
        let typed = || worker_script::export::public(&self.of_worker()?, export);
        let mut entry = self.raw().map(|raw| json!({ "raw": raw })).or_else(typed)?;
        entry["name"] = self.name.into();
        Some(entry)
    }
}

/// Returns the variables and bindings of a project or a request.
pub(super) fn all(project: &Value) -> impl Iterator<Item = Binding<'_>> {
    let maps = TYPED.map(|it| it.1).into_iter().chain(RAW.map(|it| it.1));
    maps.flat_map(|map| ENVIRONMENTS.map(|it| (it, map))).flat_map(move |(environment, map)| {
        let entries = project[CONFIGS][environment][map].as_object().into_iter().flatten();
        entries.filter(|(_, it)| it.is_object()).map(move |(name, value)| Binding {
            environment,
            map,
            name,
            value,
        })
    })
}

/// Adds those of one environment to a request. A deletion or a rename has no targets for the references, and needs none.
pub(super) fn add(
    body: &mut Value,
    environment: &'static str,
    spec: &Value,
    parents: &Parents<'_>,
) -> Result<(), SpecError> {
    for (at, entry) in items(&spec[environment], "bindings").iter().enumerate() {
        let place = format!("{environment}.bindings[{at}]");
        let converted = match present(entry, "raw") {
            Some(raw) => Some(of_raw(raw, &place)?),
            None if present(entry, "secretKeyRef").is_some() => Some((VARIABLES, json!({ "type": SECRET }))),
            None => worker_script::bindings::public(entry, parents, &place).and_then(|it| of_typed(&it)),
        };
        if let Some((map, value)) = converted {
            put(
                body,
                &Binding { environment, map, name: text(entry, "name"), value: &value }.pointer(),
                value,
            );
        }
    }
    Ok(())
}

/// An unset member is null, so that an update removes it.
fn of_typed(binding: &Value) -> Option<(&'static str, Value)> {
    let (_, map, members) = TYPED.into_iter().find(|(of_type, ..)| binding["type"] == *of_type)?;
    Some((map, members.iter().map(|[worker, pages]| (*pages, binding[worker].clone())).collect()))
}

fn of_raw(raw: &Value, place: &str) -> Result<(&'static str, Value), SpecError> {
    let unknown =
        || invalid(&format!("{place}.raw.type"), format!("must be one of {}", RAW.map(|it| it.0).join(", ")));
    let (_, map) = RAW.into_iter().find(|(of_type, _)| raw["type"] == *of_type).ok_or_else(unknown)?;
    Ok((map, without(raw, &["type"])))
}

pub(super) fn binds(project: &Value, kind: &str, resource: &Resource, id: &str) -> bool {
    let bindings: Value = all(project).filter_map(|it| it.of_worker()).collect();
    worker_script::bindings::binds(&json!({ "bindings": bindings }), kind, resource, id)
}

/// Returns the secrets that were set outside kflare.
pub(super) fn unmanaged(resource: &Resource, project: &Value) -> Vec<(&'static str, String)> {
    let is_own = |it: &Binding<'_>| {
        items(&resource.status, APPLIED_ENTRIES).contains(&it.pointer().into())
            || items(&resource.spec[it.environment], "bindings").iter().any(|own| own["name"] == it.name)
    };
    let secrets = all(project).filter(|it| it.value["type"] == SECRET && !is_own(it));
    secrets.map(|it| ("secret", format!("{} of {}", it.name, it.environment))).collect()
}

/// Returns the name and type of each `raw` binding that the project does not have yet.
pub(super) fn privileged<'s>(spec: &'s Value, project: &Value) -> Vec<[&'s str; 2]> {
    let entries = ENVIRONMENTS
        .into_iter()
        .flat_map(|it| items(&spec[it], "bindings").iter().map(move |entry| (it, entry)));
    let added = entries.filter_map(|(environment, entry)| {
        let (name, raw) = (text(entry, "name"), present(entry, "raw")?);
        let (map, wanted) = of_raw(raw, "").ok()?;
        (project[CONFIGS][environment][map][name] != wanted).then(|| [name, text(raw, "type")])
    });
    added.collect()
}
