//! Parses the `--cloudflared-deployment-config` file, which customizes the cloudflared Deployments.
//!
//! Unknown keys and values of the wrong JSON type are rejected. The API server validates the contents of each value.

use std::collections::BTreeSet;

use kinds::json::as_items;
use kinds::names::connector as key;
use serde_json::{Map, Value};

use super::live::hex;

/// The maximum file size in bytes. Larger content would not fit in a Kubernetes object.
const BYTES_MAX: usize = 1 << 20;

/// The JSON type that a key accepts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Shape {
    Object,
    /// An object whose values are strings.
    Texts,
    List,
    /// A list of objects with distinct names.
    Named,
    /// An object whose `options` are such a list.
    Dns,
    Text,
    Seconds,
    /// An object that maps the keys in [`PROBES`] to probe objects.
    Probes,
}

/// The location in the Deployment where a key's value is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum FieldPath {
    Labels,
    Annotations,
    /// A field of the Pod spec.
    Pod(&'static str),
    /// A field of the container.
    Container(&'static str),
    /// The container's variables, after kflare's own.
    Env,
    /// The ServiceAccount's name.
    ServiceAccount,
    /// One container field per probe.
    Probes,
    /// The Deployment's strategy, which is outside the Pod template.
    Strategy,
}

const GRACE_PERIOD: FieldPath = FieldPath::Pod("terminationGracePeriodSeconds");

const KEYS: &[(&str, Shape, FieldPath)] = &[
    ("resources", Shape::Object, FieldPath::Container("resources")),
    ("securityContext", Shape::Object, FieldPath::Container("securityContext")),
    ("podSecurityContext", Shape::Object, FieldPath::Pod("securityContext")),
    ("podLabels", Shape::Texts, FieldPath::Labels),
    ("podAnnotations", Shape::Texts, FieldPath::Annotations),
    ("nodeSelector", Shape::Texts, FieldPath::Pod("nodeSelector")),
    ("tolerations", Shape::List, FieldPath::Pod("tolerations")),
    ("affinity", Shape::Object, FieldPath::Pod("affinity")),
    ("topologySpreadConstraints", Shape::List, FieldPath::Pod("topologySpreadConstraints")),
    ("priorityClassName", Shape::Text, FieldPath::Pod("priorityClassName")),
    ("probes", Shape::Probes, FieldPath::Probes),
    ("volumes", Shape::List, FieldPath::Pod("volumes")),
    ("volumeMounts", Shape::List, FieldPath::Container("volumeMounts")),
    ("strategy", Shape::Object, FieldPath::Strategy),
    ("env", Shape::Named, FieldPath::Env),
    ("envFrom", Shape::List, FieldPath::Container("envFrom")),
    ("imagePullSecrets", Shape::Named, FieldPath::Pod("imagePullSecrets")),
    ("terminationGracePeriodSeconds", Shape::Seconds, GRACE_PERIOD),
    ("dnsConfig", Shape::Dns, FieldPath::Pod("dnsConfig")),
    ("dnsPolicy", Shape::Text, FieldPath::Pod("dnsPolicy")),
    ("hostAliases", Shape::List, FieldPath::Pod("hostAliases")),
    ("runtimeClassName", Shape::Text, FieldPath::Pod("runtimeClassName")),
    ("serviceAccountName", Shape::Text, FieldPath::ServiceAccount),
];

/// Each probe's key in the file, and the container field that it sets.
const PROBES: [(&str, &str); 3] =
    [("liveness", "livenessProbe"), ("readiness", "readinessProbe"), ("startup", "startupProbe")];

/// A parsed and validated customization file.
#[derive(Clone, Debug, PartialEq)]
pub struct Customization {
    hash: String,
    fields: Vec<(FieldPath, Value)>,
}

/// The reason why a customization file is invalid.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum CustomizationError {
    /// The file is not a single JSON value.
    #[error("the file is not valid JSON: {0}")]
    NotJson(String),
    /// The file is too large to fit in a Deployment.
    #[error("the file exceeds {BYTES_MAX} bytes, the size limit of a Kubernetes object")]
    TooLong,
    /// The top-level value is not an object.
    #[error("the file must contain a JSON object, such as {{\"resources\": {{…}}}}")]
    NotAnObject,
    /// The file has an unsupported key.
    #[error("unknown key {0}; valid keys are {keys}", keys = known())]
    UnknownKey(String),
    /// A key appears twice, compared case-insensitively.
    #[error("duplicate key {0}; remove one")]
    DuplicateKey(String),
    /// `env` has the variable that kflare sets to the tunnel's token.
    #[error("env must not set {}, because kflare sets it to each tunnel's token", key::TOKEN_VARIABLE)]
    TokenVariable,
    /// A value has the wrong type.
    #[error("{key} must be {expected}")]
    WrongType {
        /// The key that has the value.
        key: String,
        /// A description of the expected type.
        expected: &'static str,
    },
}

fn known() -> String {
    KEYS.iter().map(|(key, ..)| *key).collect::<Vec<_>>().join(", ")
}

/// What provides a file in the cloudflared container.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FileSource<'a> {
    /// A mount or a volume that names its files.
    Listed,
    /// A ConfigMap or Secret, if it has this key.
    Key { kind: &'static str, name: &'a str, key: &'a str },
    /// Something that kflare cannot look into.
    Unknown,
}

impl Customization {
    /// Whether a volume may provide this file in the cloudflared container. A volume that lists its `items` provides
    /// only those.
    pub(super) fn may_mount(&self, file: &str) -> bool {
        let list = |path| self.get(path).map(as_items).unwrap_or_default().iter();
        list(FieldPath::Container("volumeMounts")).any(|mount| {
            let folder = mount["mountPath"].as_str().unwrap_or_default().trim_end_matches('/');
            let Some(name) = file.strip_prefix(folder).and_then(|rest| rest.strip_prefix('/')) else {
                return file == folder && mount["subPath"].is_string();
            };
            let volume = list(FieldPath::Pod("volumes")).find(|volume| volume["name"] == mount["name"]);
            let items = volume.and_then(|volume| {
                volume["configMap"]["items"].as_array().or(volume["secret"]["items"].as_array())
            });
            items.is_none_or(|items| items.iter().any(|item| item["path"] == name))
        })
    }

    /// Returns what provides a file in the cloudflared container.
    pub(super) fn source_of<'a>(&'a self, file: &'a str) -> FileSource<'a> {
        let list = |path| self.get(path).map(as_items).unwrap_or_default().iter();
        let below = |mount: &'a Value| {
            let rest = file.strip_prefix(mount["mountPath"].as_str()?.trim_end_matches('/'))?;
            Some((if rest.is_empty() { rest } else { rest.strip_prefix('/')? }, mount))
        };
        let innermost =
            list(FieldPath::Container("volumeMounts")).filter_map(below).min_by_key(|(key, _)| key.len());
        let Some((key, mount)) = innermost else { return FileSource::Unknown };
        let volume = list(FieldPath::Pod("volumes"))
            .find(|volume| volume["name"] == mount["name"])
            .unwrap_or_default();
        let (config_map, secret) = (&volume["configMap"], &volume["secret"]);
        match (config_map["name"].as_str(), secret["secretName"].as_str()) {
            _ if key.is_empty() || config_map["items"].is_array() || secret["items"].is_array() => {
                FileSource::Listed
            }
            (Some(name), _) => FileSource::Key { kind: "ConfigMap", name, key },
            (None, Some(name)) => FileSource::Key { kind: "Secret", name, key },
            (None, None) => FileSource::Unknown,
        }
    }

    /// Parses the contents of a customization file.
    ///
    /// # Errors
    /// Returns an error if any part of the file is invalid.
    pub fn read(text: &str) -> Result<Self, CustomizationError> {
        if text.len() > BYTES_MAX {
            return Err(CustomizationError::TooLong);
        }
        let value: Value = serde_json::from_str(text).map_err(|error| {
            CustomizationError::NotJson(format!(
                "line {}: {}",
                error.line(),
                kinds::json::syntax_problem(text, &error)
            ))
        })?;
        let Value::Object(map) = value else { return Err(CustomizationError::NotAnObject) };
        let mut fields = Vec::new();
        for (name, value) in map {
            // Match keys case-insensitively, as the Go JSON decoder in STRRL's ingress controller does.
            let row = KEYS.iter().find(|(key, ..)| key.eq_ignore_ascii_case(&name));
            let (key, shape, at) = *row.ok_or(CustomizationError::UnknownKey(name))?;
            if fields.iter().any(|(other, _)| *other == at) {
                return Err(CustomizationError::DuplicateKey(key.to_owned()));
            }
            if let Some(value) = shape.read(key, value)? {
                fields.push((at, value));
            }
        }
        let customization = Self { hash: hex(text.as_bytes()), fields };
        if customization.env().iter().any(|variable| variable["name"] == key::TOKEN_VARIABLE) {
            return Err(CustomizationError::TokenVariable);
        }
        Ok(customization)
    }

    fn get(&self, path: FieldPath) -> Option<&Value> {
        self.fields.iter().find(|(at, _)| *at == path).map(|(_, value)| value)
    }

    /// Returns the environment variables that the file adds.
    pub(super) fn env(&self) -> &[Value] {
        self.get(FieldPath::Env).map(as_items).unwrap_or_default()
    }

    /// Returns the Pod's grace period in seconds, if the file sets one.
    pub(super) fn grace_seconds(&self) -> Option<u64> {
        self.get(GRACE_PERIOD)?.as_u64()
    }

    /// Returns the hash of the file's contents.
    pub(super) fn hash(&self) -> &str {
        &self.hash
    }

    /// Returns the Deployment strategy, if the file sets one.
    pub(super) fn strategy(&self) -> Option<&Value> {
        self.get(FieldPath::Strategy)
    }

    /// Merges the customization into a Pod template. It replaces existing fields, except kflare's labels,
    /// annotations and variables.
    pub(super) fn write(&self, template: &mut Value) {
        for (at, value) in &self.fields {
            match at {
                FieldPath::Labels => add_missing(&mut template["metadata"]["labels"], value),
                FieldPath::Annotations => add_missing(&mut template["metadata"]["annotations"], value),
                FieldPath::Pod(field) => template["spec"][*field] = value.clone(),
                FieldPath::Container(field) => template["spec"]["containers"][0][*field] = value.clone(),
                FieldPath::Env => {
                    let env = &mut template["spec"]["containers"][0]["env"];
                    *env = Value::Array([as_items(env), as_items(value)].concat());
                }
                FieldPath::ServiceAccount => {
                    template["spec"]["serviceAccountName"] = value.clone();
                    // The API server restores the name from this deprecated field, unless an apply removes both.
                    template["spec"]["serviceAccount"] = value.clone();
                }
                FieldPath::Strategy => {}
                FieldPath::Probes => {
                    for (name, field) in PROBES {
                        if let Some(probe) = value.get(name) {
                            template["spec"]["containers"][0][field] = probe.clone();
                        }
                    }
                }
            }
        }
    }
}

/// Returns the fields of the Pod spec that a file can set.
pub(super) fn pod_fields() -> impl Iterator<Item = &'static str> {
    KEYS.iter().filter_map(|(.., at)| if let FieldPath::Pod(field) = at { Some(*field) } else { None })
}

/// Returns the fields of the container that a file can set.
pub(super) fn container_fields() -> impl Iterator<Item = &'static str> {
    let fields = KEYS
        .iter()
        .filter_map(|(.., at)| if let FieldPath::Container(field) = at { Some(*field) } else { None });
    fields.chain(PROBES.map(|(_, field)| field))
}

/// Adds the entries that `target` does not have yet. The token version annotation is skipped, because kflare sets it
/// later.
pub(super) fn add_missing(target: &mut Value, added: &Value) {
    let (Some(target), Some(added)) = (target.as_object_mut(), added.as_object()) else { return };
    for (name, value) in added {
        if name != key::TOKEN_VERSION && !target.contains_key(name) {
            target.insert(name.clone(), value.clone());
        }
    }
}

impl Shape {
    /// Checks the value's type and strips nulls from it. Returns `None` for a null value, which counts as unset.
    fn read(self, key: &str, value: Value) -> Result<Option<Value>, CustomizationError> {
        let value = without_nulls(value);
        let wrong = |expected| CustomizationError::WrongType { key: key.to_owned(), expected };
        match (self, &value) {
            (_, Value::Null) => return Ok(None),
            (Self::Object, Value::Object(_))
            | (Self::List, Value::Array(_))
            | (Self::Text, Value::String(_)) => {}
            (Self::Texts, Value::Object(texts)) if texts.values().all(Value::is_string) => {}
            (Self::Named, _) if has_distinct_names(&value) => {}
            (Self::Dns, Value::Object(dns)) if dns.get("options").is_none_or(has_distinct_names) => {}
            (Self::Seconds, _) if value.is_u64() => {}
            (Self::Probes, Value::Object(probes)) => return probes_of(probes).map(Some),
            (Self::Object, _) => return Err(wrong("an object")),
            (Self::Texts, _) => return Err(wrong("an object with string values")),
            (Self::List, _) => return Err(wrong("a list")),
            (Self::Named, _) => {
                return Err(wrong(
                    "a list of objects that each have a different name; put quotes around a value that is a number or boolean",
                ));
            }
            (Self::Dns, _) => {
                return Err(wrong(
                    "an object whose options each have a different name; put quotes around a value that is a number",
                ));
            }
            (Self::Seconds, _) => return Err(wrong("a whole number of seconds")),
            (Self::Text, _) => return Err(wrong("a string")),
            (Self::Probes, _) => return Err(wrong("an object with liveness, readiness and startup")),
        }
        Ok(Some(value))
    }
}

/// Whether this is a list of objects with different names. An unquoted `value` is a common mistake in YAML.
fn has_distinct_names(list: &Value) -> bool {
    let mut names = BTreeSet::new();
    let mut is_valid = |entry: &Value| {
        entry["name"].as_str().is_some_and(|name| names.insert(name.to_owned()))
            && entry.get("value").is_none_or(Value::is_string)
    };
    list.as_array().is_some_and(|entries| entries.iter().all(&mut is_valid))
}

fn probes_of(probes: &Map<String, Value>) -> Result<Value, CustomizationError> {
    let mut read = Map::new();
    for (name, probe) in probes {
        let known = PROBES.iter().find(|(key, _)| key.eq_ignore_ascii_case(name));
        let Some((key, _)) = known else {
            return Err(CustomizationError::UnknownKey(format!("probes.{name}")));
        };
        if !probe.is_object() {
            return Err(CustomizationError::WrongType {
                key: format!("probes.{key}"),
                expected: "an object",
            });
        }
        if read.insert((*key).to_owned(), probe.clone()).is_some() {
            return Err(CustomizationError::DuplicateKey(format!("probes.{key}")));
        }
    }
    Ok(Value::Object(read))
}

/// Removes null fields recursively. Applying a null would make kflare the manager of a field that has no value.
fn without_nulls(value: Value) -> Value {
    match value {
        Value::Object(map) => {
            let kept = map.into_iter().filter(|(_, value)| !value.is_null());
            Value::Object(kept.map(|(name, value)| (name, without_nulls(value))).collect())
        }
        Value::Array(list) => Value::Array(list.into_iter().map(without_nulls).collect()),
        value => value,
    }
}
