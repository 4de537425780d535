//! Reads endpoints from an OpenAPI 3.0 or 3.1 document.
//!
//! Cloudflare's document is large and not entirely valid. It is therefore kept as JSON, and `oas3` parses only the
//! parameters, bodies and schemas that are asked for, so that a fault elsewhere does not matter.

mod repair;
mod shape;

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use anyhow::{Context as _, Result, bail, ensure};
use oas3::spec::{MediaType, Parameter, ParameterIn, RequestBody, Response};
use serde::de::DeserializeOwned;
use serde_json::Value;

pub(super) use self::shape::{JsonType, Shape};

const METHODS: [&str; 5] = ["GET", "POST", "PUT", "PATCH", "DELETE"];
/// The number of similar paths that an error suggests: few enough to read at a glance.
const SUGGESTIONS: usize = 3;
/// The longest chain of `$ref` to a parameter or body. Only a cycle is longer.
const REFERENCES_MAX: usize = 16;
const WHERE_TO_GET: &str = "Cloudflare publishes its document at https://github.com/cloudflare/api-schemas";

/// An OpenAPI document.
pub(super) struct Document {
    root: Value,
}

/// One method of one path.
#[derive(Debug, Default)]
pub(super) struct Endpoint {
    pub(super) query: BTreeMap<String, Shape>,
    /// The names of its header parameters, in lowercase.
    pub(super) headers: BTreeSet<String>,
    /// The JSON request body.
    pub(super) body: Shape,
    /// The successful response, without Cloudflare's envelope.
    pub(super) result: Shape,
}

impl Document {
    pub(super) fn read(file: &Path) -> Result<Self> {
        let name = file.display();
        let text = fs::read_to_string(file)
            .with_context(|| format!("could not read {name}, which must be a UTF-8 file. {WHERE_TO_GET}"))?;
        Self::parse(&text).with_context(|| name.to_string())
    }

    pub(super) fn parse(text: &str) -> Result<Self> {
        let text = text.trim_start_matches('\u{feff}');
        let root: Value = if text.trim_start().starts_with('{') {
            serde_json::from_str(text).context("invalid JSON; if the file is cut short, download it again")?
        } else {
            // The default budget is too small for Cloudflare's document, and `on` and `off` are enum values in it.
            let options = serde_saphyr::options! { budget: None, strict_booleans: true, with_snippet: false };
            serde_saphyr::from_str_with_options(text, options).context("neither JSON nor valid YAML")?
        };
        ensure!(
            root.get("swagger").is_none(),
            "this is Swagger 2.0; convert it to OpenAPI 3. {WHERE_TO_GET}"
        );
        let version = match (&root["openapi"], root["paths"].is_object()) {
            (Value::String(version), true) => version.clone(),
            (Value::Number(version), true) => version.to_string(),
            _ => bail!("not an OpenAPI document: it needs the keys `openapi` and `paths`. {WHERE_TO_GET}"),
        };
        ensure!(version.starts_with("3."), "OpenAPI {version} is not supported; use version 3.0 or 3.1");
        Ok(Self { root })
    }

    fn paths(&self) -> impl Iterator<Item = (&String, &Value)> {
        self.root["paths"].as_object().into_iter().flatten()
    }

    /// The entries for a path. There can be several, whose parameters have different names.
    fn entries<'d>(&'d self, path: &str) -> impl Iterator<Item = &'d Value> + use<'d> {
        let wanted = anonymous(path);
        self.paths().filter(move |(path, _)| anonymous(path) == wanted).map(|(_, entry)| entry)
    }

    /// The methods that a path has. The names of its parameters do not matter.
    pub(super) fn methods(&self, path: &str) -> Vec<&'static str> {
        let entries: Vec<&Value> = self.entries(path).collect();
        let exists = |method: &&str| entries.iter().any(|entry| entry[method.to_lowercase()].is_object());
        METHODS.into_iter().filter(exists).collect()
    }

    /// The name of the parameter in the path of one object of a collection.
    pub(super) fn item_parameter(&self, collection: &str) -> Option<&str> {
        let wanted = format!("{}/{{}}", anonymous(collection));
        let (path, _) = self.paths().find(|(path, _)| anonymous(path) == wanted)?;
        Some(path.rsplit('/').next()?.trim_matches(['{', '}']))
    }

    /// The paths with a POST that are most similar to `path`.
    pub(super) fn similar_collections(&self, path: &str) -> Vec<&str> {
        let wanted = anonymous(path);
        let noun = wanted.rsplit('/').find(|segment| *segment != "{}").unwrap_or_default();
        let collections = self.paths().filter(|(_, entry)| entry["post"].is_object());
        let mut paths: Vec<&str> = collections.map(|(path, _)| path.as_str()).collect();
        paths.sort_by_cached_key(|path| {
            (!path.contains(noun), strsim::levenshtein(&anonymous(path), &wanted))
        });
        paths.truncate(SUGGESTIONS);
        paths
    }

    pub(super) fn endpoint(&self, method: &str, path: &str) -> Result<Option<Endpoint>> {
        let key = method.to_lowercase();
        let Some(entry) = self.entries(path).find(|entry| entry[&key].is_object()) else { return Ok(None) };
        let endpoint = self.operation(&entry[&key], &entry["parameters"]);
        endpoint.map(Some).with_context(|| format!("could not read {method} {path} in the document"))
    }

    fn operation(&self, operation: &Value, shared_parameters: &Value) -> Result<Endpoint> {
        let mut endpoint = Endpoint::default();
        let parameters = [shared_parameters, &operation["parameters"]];
        for parameter in parameters.into_iter().filter_map(Value::as_array).flatten() {
            let parameter: Parameter = self.typed(parameter).context("a parameter")?;
            match parameter.location {
                ParameterIn::Query => {
                    let shape = parameter.schema.map(|schema| Shape::of(self, &schema)).transpose()?;
                    endpoint.query.insert(parameter.name, shape.unwrap_or_default());
                }
                ParameterIn::Header => _ = endpoint.headers.insert(parameter.name.to_lowercase()),
                ParameterIn::Path | ParameterIn::Cookie => {}
            }
        }
        if let Some(body) = operation.get("requestBody") {
            let body: RequestBody = self.typed(body).context("the request body")?;
            endpoint.body = self.json_content(&body.content)?.completed_from_example();
        }
        let mut responses = operation["responses"].as_object().into_iter().flatten();
        if let Some((_, response)) = responses.find(|(status, _)| status.starts_with('2')) {
            let response: Response = self.typed(response).context("the response")?;
            let mut whole = self.json_content(&response.content)?;
            endpoint.result = whole.properties.remove("result").unwrap_or(whole);
        }
        Ok(endpoint)
    }

    fn json_content(&self, content: &oas3::Map<String, MediaType>) -> Result<Shape> {
        let json = content.iter().find(|(media_type, _)| media_type.contains("json"));
        let schema = json.and_then(|(_, content)| content.schema.as_ref());
        schema.map_or_else(|| Ok(Shape::default()), |schema| Shape::of(self, schema))
    }

    /// Parses a parameter, request body or response, or the one that it refers to.
    fn typed<'d, T: DeserializeOwned>(&'d self, mut value: &'d Value) -> Result<T> {
        for _ in 0..REFERENCES_MAX {
            match value["$ref"].as_str() {
                Some(reference) => value = self.target(reference)?,
                None => return Ok(serde_json::from_value(repair::holder(value))?),
            }
        }
        bail!("{} refers to itself", value["$ref"])
    }

    fn target(&self, reference: &str) -> Result<&Value> {
        let Some(pointer) = reference.strip_prefix('#') else {
            bail!("{reference:?} is in another file; bundle the document into one file");
        };
        self.root
            .pointer(pointer)
            .with_context(|| format!("{reference:?} is referred to, but does not exist"))
    }
}

/// A path without the names of its parameters: `/zones/{}/healthchecks`.
pub(super) fn anonymous(path: &str) -> String {
    let segments = path.split('/').filter(|segment| !segment.is_empty());
    segments.flat_map(|segment| ["/", if segment.starts_with('{') { "{}" } else { segment }]).collect()
}
