//! Checks that the API server accepts a manifest, and that the operator then finds its object in sync. It uses the
//! operator's own comparison, so a manifest that would change Cloudflare is never written.

use std::collections::BTreeMap;

use jiff::Timestamp;
use kinds::Resource;
use kinds::json::put;
use kinds::table::Parents;
use kinds::upload::Inputs;
use model::Desired;
use sandbox::kubernetes::Status;
use serde_json::{Value, json};

use super::object::Object;
use crate::manifest::{Admission, Location, Manifest};

/// etcd's default limit on a request, and so on a resource.
const RESOURCE_BYTES_MAX: usize = 1536 * 1024;

/// The resources that have passed the check.
pub(super) struct Verifier {
    admission: Admission,
    /// The resources that others can refer to, by kind and name, with the status that they will have.
    resources: BTreeMap<(&'static str, String), Resource>,
}

impl Verifier {
    pub(super) fn new(namespace: Option<&str>) -> Result<Self, Status> {
        let admission = Admission::new(Timestamp::UNIX_EPOCH)?;
        namespace.into_iter().for_each(|namespace| admission.namespace(namespace));
        Ok(Self { admission, resources: BTreeMap::new() })
    }

    pub(super) fn resource(&self, object: &Object) -> Option<&Resource> {
        self.resources.get(&(object.kind().name, object.name.clone()))
    }

    /// Lets others refer to an object that gets no manifest.
    pub(super) fn assume(&mut self, object: &Object) {
        self.remember(object, Resource { spec: object.wire.clone(), ..Resource::default() });
    }

    pub(super) fn forget(&mut self, object: &Object) {
        self.resources.remove(&(object.kind().name, object.name.clone()));
    }

    /// Checks the manifest of an object. For an upload, returns the hash that lets the operator adopt it unchanged.
    pub(super) fn check(
        &mut self,
        object: &Object,
        manifest: &Value,
        inputs: &Inputs,
    ) -> Result<Option<String>, String> {
        let kind = object.kind();
        let resource = Resource { spec: self.admitted(manifest)?, ..Resource::default() };
        let targets =
            kind.references.iter().flat_map(|it| it.targets(&resource).map(move |target| (it.kind, target)));
        let targets: Vec<_> = targets
            .filter_map(|(kind, (at, key))| Some((at, self.resources.get(&(kind, key.name.to_string()))?)))
            .collect();
        let parents: Parents<'_> = targets.iter().map(|(at, target)| (at.as_ref(), *target)).collect();
        let desired = Desired::of(kind, &resource.spec, &parents).map_err(invalid)?;
        let diffs =
            (resources::shape::of(kind).differences)(kind, &resource, &desired, &object.wire, &parents);
        if let Some(diff) = diffs.first() {
            return Err(format!("applying it would change {} from {} to {}", diff.field, diff.from, diff.to));
        }
        let modified =
            kind.content_routes().map(|route| object.wire.pointer(route.modified).and_then(Value::as_str));
        let hash = modified.map(|modified| {
            let upload = (kind.upload_hooks().upload)(&resource.spec, &parents, inputs).map_err(invalid)?;
            Ok::<_, String>(
                upload.exported_hash(modified.ok_or("Cloudflare did not say when it was modified")?),
            )
        });
        let hash = hash.transpose()?;
        self.remember(object, resource);
        Ok(hash)
    }

    /// Returns the spec with its defaults.
    pub(super) fn admitted(&self, object: &Value) -> Result<Value, String> {
        let bytes = object.to_string().len();
        if bytes > RESOURCE_BYTES_MAX {
            return Err(format!(
                "its manifest would have {bytes} bytes, and Kubernetes stores {RESOURCE_BYTES_MAX}"
            ));
        }
        let manifest = Manifest {
            location: Location::PRUNED,
            object: object.clone(),
            text: "".into(),
            warnings: Vec::new(),
        };
        let mut stored = self.admission.check(&manifest).map_err(|error| {
            let complaint = error.complaints().next().unwrap_or_default();
            invalid(complaint.strip_prefix(&format!("{}: ", manifest.title())).unwrap_or(complaint))
        })?;
        Ok(stored["spec"].take())
    }

    fn remember(&mut self, object: &Object, mut resource: Resource) {
        let kind = object.kind();
        if !kind.is_referenced() {
            return;
        }
        for field in kind.status {
            put(
                &mut resource.status,
                field.status,
                object.wire.pointer(field.wire).cloned().unwrap_or_default(),
            );
        }
        if kind.identity.spec.is_none() {
            put(&mut resource.status, kind.identity.status, json!(object.id()));
        }
        self.resources.insert((kind.name, object.name.clone()), resource);
    }
}

fn invalid(problem: impl std::fmt::Display) -> String {
    format!("its manifest would be invalid: {problem}")
}
