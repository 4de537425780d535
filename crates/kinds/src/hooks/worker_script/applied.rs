//! Tells what kflare set on a Worker from what others did. An upload removes only the former.

use std::collections::BTreeSet;

use serde_json::Value;

use super::bindings::is_secret;
use crate::json::{items, text, without};
pub(super) use crate::upload::APPLIED_SECRETS;
use crate::upload::Existing;

/// Every upload records this field. A status without it comes from a version that recorded none.
const ALWAYS: &str = "script";

pub(super) const DATE: &str = "compatibilityDate";
pub(super) const FLAGS: &str = "compatibilityFlags";
pub(super) const SAMPLING: &str = "observability/samplingPercent";

/// The optional members of typed bindings, each with a location in the spec that sets it.
const OPTIONAL: [(&str, &str); 4] = [
    ("entrypoint", "/service/entrypoint"),
    ("jurisdiction", "/r2BucketRef"),
    ("jurisdiction", "/r2Jurisdiction"),
    ("script_name", "/durableObject/scriptName"),
];

/// Returns the paths of what the spec names, such as `bindings/CACHE`.
pub(super) fn fields(spec: &Value) -> BTreeSet<String> {
    let set = [DATE, FLAGS, SAMPLING].into_iter().filter(|path| spec.pointer(&format!("/{path}")).is_some());
    let mut fields: BTreeSet<String> = set.chain([ALWAYS]).map(str::to_owned).collect();
    fields.extend(super::logs::fields(spec));
    for binding in items(spec, "bindings") {
        add_paths(&mut fields, path_of(binding), &binding["raw"]);
        let set = OPTIONAL.iter().filter(|(_, at)| binding.pointer(at).is_some());
        fields.extend(set.map(|(member, _)| format!("{}/{member}", path_of(binding))));
    }
    for map in items(spec, "modules").iter().filter(|module| module["type"] == "sourceMap") {
        fields.insert(format!("modules/{}", map["name"].as_str().unwrap_or(text(map, "key"))));
    }
    fields
}

fn path_of(binding: &Value) -> String {
    format!("bindings/{}", text(binding, "name"))
}

fn add_paths(fields: &mut BTreeSet<String>, path: String, value: &Value) {
    for (name, member) in value.as_object().into_iter().flatten() {
        add_paths(fields, format!("{path}/{name}"), member);
    }
    fields.insert(path);
}

/// What kflare's last upload set.
pub(super) struct Applied<'a> {
    fields: BTreeSet<&'a str>,
    secrets: &'a Value,
    /// Earlier versions replaced every binding and setting that a spec could name, so all of those are kflare's until
    /// someone else edits the Worker.
    is_everything: bool,
}

impl<'a> Applied<'a> {
    pub(super) fn of(existing: &Existing<'a>) -> Self {
        let fields = existing.resource.applied_fields();
        let is_everything = existing.is_unmodified && !fields.contains(ALWAYS);
        Self { fields, secrets: &existing.resource.status[APPLIED_SECRETS], is_everything }
    }

    pub(super) fn has(&self, path: &str) -> bool {
        self.is_everything || self.fields.contains(path)
    }

    pub(super) fn has_source_map(&self, name: &str) -> bool {
        self.fields.contains(format!("modules/{name}").as_str())
    }

    pub(super) fn has_binding(&self, live: &Value) -> bool {
        match is_secret(live) {
            true => self.secrets.get(text(live, "name")).is_some(),
            false => {
                self.fields.contains(path_of(live).as_str()) || self.is_everything && live["type"] != "assets"
            }
        }
    }

    /// Removes the members of a binding that the spec has dropped.
    pub(super) fn remove_dropped(&self, live: &mut Value, named: &BTreeSet<String>) {
        let prefix = path_of(live);
        for (name, _) in OPTIONAL {
            // A spec can also name a default, which the upload expresses by omitting the member.
            if self.is_everything || named.contains(&format!("{prefix}/{name}")) {
                *live = without(live, &[name]);
            }
        }
        for path in self.fields.iter().filter(|path| !named.contains(**path)) {
            if let Some((outer, name)) = path.strip_prefix(&prefix).and_then(|it| it.rsplit_once('/'))
                && let Some(Value::Object(members)) = live.pointer_mut(outer)
            {
                members.remove(name);
            }
        }
    }
}

/// The status field that describes the uploaded code.
pub(super) const APPLIED_CODE: &str = "appliedCode";
