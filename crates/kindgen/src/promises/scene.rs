//! The resource that a check is about, with everything that it needs.

use serde_json::{Value, json};

use super::Checklist;
use super::manifests::{Manifest, Prerequisites};
use super::stock::filled;
use super::values::{self, Specs};
use crate::table::{Field, Sample};

/// A resource of the kind under test, with its prerequisites.
pub(super) struct Scene<'p> {
    pub(super) resource: Manifest<'p>,
    pub(super) needs: Prerequisites<'p>,
}

impl<'p> Scene<'p> {
    /// The resource has the first of these specs. The others may be applied later.
    pub(super) fn new(list: &Checklist<'p>, sample: &Sample, specs: &[&Value]) -> Result<Self, String> {
        let resource = Manifest::new(list.project, list.kind, &sample.name, specs[0]);
        Ok(Self { resource, needs: Prerequisites::of(list.project, list.kind, sample, specs)? })
    }

    pub(super) fn usual(list: &Checklist<'p>) -> Result<Self, String> {
        let sample = values::sample(&list.kind.table)?;
        Self::new(list, sample, &[&json!(sample.spec)])
    }

    /// Returns the resource with another spec.
    pub(super) fn with_spec(&self, spec: &Value) -> Manifest<'p> {
        let mut manifest = self.resource.clone();
        manifest.object["spec"] = spec.clone();
        manifest
    }

    /// Fills a template. `words` take precedence over those that all templates have.
    pub(super) fn fill(&self, template: &str, words: &[(&str, String)]) -> String {
        let common = [
            ("init values", include_str!("init_values.in").to_owned()),
            ("confirm", self.resource.confirm_deletion()),
            ("setup", self.needs.commands("")),
            ("resource", self.resource.name()),
            ("apply", self.resource.apply()),
        ];
        filled(template, &[words, &common].concat())
    }
}

/// Returns the scene in which the field at this path is set, and the spec without it.
pub(super) fn field_scene<'p>(list: &Checklist<'p>, path: &[&Field]) -> Result<(Scene<'p>, Value), String> {
    let Specs { with, without } = values::specs(&list.kind.table, path)?;
    let mut scene = Scene::new(list, values::sample(&list.kind.table)?, &[&with, &without])?;
    let name = values::name_of(path);
    let case = list.kind.table.promises.fields.get(&name);
    scene.needs.after.extend(case.into_iter().flat_map(|case| case.setup.clone()));
    // A position names a rule that no resource manages.
    if list.kind.table.is_rule() && name == "position" {
        let mut other = Manifest::new(list.project, list.kind, "other", &without);
        other.object["metadata"]["annotations"] = json!({ "kflare.dev/deletion-policy": "retain" });
        let name = other.name();
        scene.needs.after.push(format!("{}\nsettle\ndelete {name}", other.apply()));
        scene.resource.object["spec"]["position"] = json!({ "before": format!("@rule/{name}") });
    }
    Ok((scene, without))
}
