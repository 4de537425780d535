//! Finds the manifests that a resource needs: the samples that it refers to, and the objects that those require.

use serde_json::{Value, json};

use super::values;
use crate::project::{Kind, Project};
use crate::table::{Sample, Scope};

/// A Kubernetes object in a scenario.
#[derive(Clone, Debug)]
pub(super) struct Manifest<'p> {
    /// Its kind, if that is one of kflare's.
    pub(super) kind: Option<&'p Kind>,
    pub(super) object: Value,
}

impl<'p> Manifest<'p> {
    pub(super) fn new(project: &Project, kind: &'p Kind, name: &str, spec: &Value) -> Self {
        let mut metadata = json!({ "name": name });
        if kind.table.scope == Scope::Namespaced {
            metadata["namespace"] = json!("default");
        }
        let version = format!("{}/{}", project.manager.group, project.manager.version);
        let object =
            json!({ "apiVersion": version, "kind": kind.table.kind, "metadata": metadata, "spec": spec });
        Self { kind: Some(kind), object }
    }

    /// `KIND/NAME`, as scenario commands name it.
    pub(super) fn name(&self) -> String {
        let text = |value: &Value| value.as_str().unwrap_or_default().to_lowercase();
        format!("{}/{}", text(&self.object["kind"]), text(&self.object["metadata"]["name"]))
    }

    pub(super) fn apply(&self) -> String {
        format!("apply  {}", self.object)
    }

    /// The command that lets a deletion pass `--protect-data`. It is empty for a kind that loses nothing.
    pub(super) fn confirm_deletion(&self) -> String {
        match self.kind.and_then(|kind| kind.table.loses.as_ref()) {
            Some(_) => format!("annotate {} kflare.dev/deletion-policy=delete", self.name()),
            None => String::new(),
        }
    }
}

/// Everything that must exist before a resource can become Ready.
#[derive(Clone, Debug, Default)]
pub(super) struct Prerequisites<'p> {
    /// The commands that come before the manifests.
    before: Vec<String>,
    /// Each comes after those that it needs.
    pub(super) manifests: Vec<Manifest<'p>>,
    /// The commands that come after the manifests.
    pub(super) after: Vec<String>,
}

impl<'p> Prerequisites<'p> {
    /// Collects the prerequisites of a sample that is applied with each of these specs.
    pub(super) fn of(
        project: &'p Project,
        kind: &'p Kind,
        sample: &Sample,
        specs: &[&Value],
    ) -> Result<Self, String> {
        let mut found = Self::default();
        specs.iter().try_for_each(|spec| found.add_needs(project, kind, sample, spec))?;
        found.after.clone_from(&kind.table.promises.setup);
        Ok(found)
    }

    /// The commands that create all of them, except the manifest with this name.
    pub(super) fn commands(&self, except: &str) -> String {
        let applied = self.manifests.iter().filter(|it| it.name() != except).map(Manifest::apply);
        let mut lines = self.before.clone();
        lines.extend(applied);
        lines.push("advance 10s".to_owned());
        // A command cannot edit a manifest that is left out.
        lines.extend(self.after.iter().filter(|it| except.is_empty() || !it.contains(except)).cloned());
        lines.push("settle".to_owned());
        lines.join("\n")
    }

    fn add_needs(
        &mut self,
        project: &'p Project,
        kind: &'p Kind,
        sample: &Sample,
        spec: &Value,
    ) -> Result<(), String> {
        let named = |name: &str| project.kinds.iter().find(|it| it.table.kind == name);
        let texts = [&sample.requires, &kind.table.promises.requires];
        let required = serde_saphyr::from_multiple::<Value>(
            &Vec::from_iter(texts.into_iter().flatten().cloned()).join("---\n"),
        );
        for object in required.map_err(|error| format!("`requires` is no YAML: {error}; correct it"))? {
            self.push(Manifest { kind: object["kind"].as_str().and_then(named), object });
        }
        for reference in &kind.table.references {
            let Some(target) = named(&reference.kind) else { continue };
            let names = names_at(spec, &reference.field);
            for sample in target.table.samples.iter().filter(|it| names.contains(&it.name.as_str())) {
                self.add_sample(project, target, sample)?;
            }
        }
        for name in &kind.table.promises.needs {
            let target =
                named(name).ok_or_else(|| format!("promises.needs: {name} is no kind; correct it"))?;
            self.add_sample(project, target, values::sample(&target.table)?)?;
        }
        Ok(())
    }

    fn add_sample(&mut self, project: &'p Project, kind: &'p Kind, sample: &Sample) -> Result<(), String> {
        let spec = json!(sample.spec);
        let mut manifest = Manifest::new(project, kind, &sample.name, &spec);
        self.add_needs(project, kind, sample, &spec)?;
        if let Some(command) = &kind.table.promises.existing {
            let policy = format!("{}/adoption-policy", project.manager.group);
            manifest.object["metadata"]["annotations"] = json!({ policy: "adopt" });
            if !self.before.contains(command) {
                self.before.push(command.clone());
            }
        }
        self.push(manifest);
        Ok(())
    }

    fn push(&mut self, manifest: Manifest<'p>) {
        if self.manifests.iter().all(|it| it.name() != manifest.name()) {
            self.manifests.push(manifest);
        }
    }
}

/// Returns the names that a spec has at the path of a reference, such as `bindings[].queueRef`.
pub(super) fn names_at<'s>(spec: &'s Value, path: &str) -> Vec<&'s str> {
    values_at(spec, path).iter().filter_map(|it| it["name"].as_str()).collect()
}

/// Returns the values that a spec has at such a path.
pub(super) fn values_at<'s>(spec: &'s Value, path: &str) -> Vec<&'s Value> {
    let mut places = vec![spec];
    for part in path.split('.') {
        places = match part.strip_suffix("[]") {
            Some(list) => places.iter().filter_map(|it| it[list].as_array()).flatten().collect(),
            None => places.iter().map(|it| &it[part]).collect(),
        };
    }
    places
}
