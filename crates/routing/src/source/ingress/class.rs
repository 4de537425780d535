//! Determines from its class whether kflare serves an Ingress, and through which tunnel.
//!
//! If an IngressClass cannot be read, its Ingresses are neither selected nor released.

use kinds::names::{self, ingress as key};
use kinds::{Key, Resource};
use serde::Deserialize;
use serde_json::Value;

use super::INGRESS_CLASS;
use super::objects::{Spec, references};
use super::published::PublishedClass;
use crate::source::{Topology, access, annotations};
use crate::types::{Objects, Requirement, Selection, SourceSettings, parse};

#[derive(Default, Deserialize)]
#[serde(default)]
struct ClassSpec {
    controller: String,
    parameters: Option<Parameters>,
}

#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct Parameters {
    api_group: String,
    kind: String,
    name: String,
    namespace: String,
}

/// Keeps the spec of an IngressClass, and the annotations and labels that kflare reads.
pub(super) fn prune(class: &mut Resource) {
    annotations::keep_protective(INGRESS_CLASS.kind, &mut class.metadata);
    class.status = Value::Null;
}

/// Selects an Ingress by the legacy class annotation or, if that does not match, by its IngressClass.
pub fn select(ingress: &Resource, classes: &Objects, settings: &SourceSettings) -> Selection {
    let Ok(spec) = parse::spec::<Spec>(ingress) else { return Selection::Unknown(None) };
    if ingress.metadata.annotations.get(key::LEGACY_CLASS) == Some(&settings.ingress_class) {
        return Selection::DefaultTunnel;
    }
    let Some(name) = spec.ingress_class_name else { return Selection::Foreign };
    let class = classes.get(&(INGRESS_CLASS.kind, Key::new("", name)));
    class.map_or(Selection::ClassMissing, |class| select_class(class, Some(settings)))
}

/// Returns the selection for all Ingresses of an IngressClass.
pub(super) fn select_class(class: &Resource, settings: Option<&SourceSettings>) -> Selection {
    let name = &class.metadata.name;
    let spec: ClassSpec = match parse::spec(class) {
        Ok(spec) => spec,
        Err(why) => return Selection::Unknown(Some(format!("IngressClass {name}: {why}"))),
    };
    if settings.is_some_and(|settings| !settings.is_ingress_controller(&spec.controller)) {
        return Selection::Foreign;
    }
    match &spec.parameters {
        // Parameters of other API groups are ignored, as they are by STRRL's ingress controller.
        Some(parameters) if parameters.api_group == names::GROUP => {
            if parameters.kind == names::routing::TUNNEL_KIND
                && !parameters.name.is_empty()
                && !parameters.namespace.is_empty()
            {
                Selection::Tunnel(Key::new(parameters.namespace.clone(), parameters.name.clone()))
            } else {
                Selection::NoTunnel(format!(
                    "spec.parameters of IngressClass {name} must have kind Tunnel, a name and a namespace"
                ))
            }
        }
        _ => Selection::DefaultTunnel,
    }
}

/// Whether an Ingress must be behind Access. The legacy annotation does not get around a class of the same name.
pub(super) fn requirement(
    ingress: &Resource,
    published: Option<PublishedClass<'_>>,
    topology: &Topology,
) -> Option<Requirement> {
    let legacy = ingress.annotation(key::LEGACY_CLASS).map(|name| Key::new("", name));
    let classes = references(ingress, INGRESS_CLASS)
        .into_iter()
        .chain(legacy)
        .chain(published.map(PublishedClass::through));
    access::declared(ingress).or_else(|| access::of_classes(INGRESS_CLASS, classes, topology))
}
