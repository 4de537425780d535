//! Detects CRDs in the cluster that are older than this version of kflare.
//!
//! The API server silently drops fields that a CRD does not define. If a status field is dropped, kflare writes the
//! same status forever. The check uses the discovery and OpenAPI endpoints, which every authenticated user can read.
//! Extra fields in a newer CRD are fine.

use std::collections::BTreeMap;
use std::fmt;

use kinds::listing::abridged;
use kinds::names;
use kube::Client;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::Value;
use serde_json::value::RawValue;

use super::error::ClusterError;
use super::preflight::{is_kubernetes, timed_request};

/// The maximum number of missing items in a message. A longer list would bury the suggested fix.
const PARTS_SHOWN: usize = 5;

/// The OpenAPI extension that marks an object whose unknown fields are kept.
const PRESERVE_UNKNOWN_FIELDS: &str = "x-kubernetes-preserve-unknown-fields";

/// An installed CRD that lacks something this version of kflare uses.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct OutdatedCrd {
    definition: String,
    /// The missing field paths, enum values and subresources.
    missing: Vec<String>,
}

/// The name of a kind's CRD, such as `zones.kflare.dev`.
pub(crate) fn name(kind: &kinds::Kind) -> String {
    format!("{}.{}", kind.plural, names::GROUP)
}

impl fmt::Display for OutdatedCrd {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} lacks {}", self.definition, abridged(self.missing.iter(), PARTS_SHOWN, ", "))
    }
}

/// Returns the outdated CRDs. Checks that need discovery or OpenAPI data are skipped if the server does not provide it.
pub(crate) async fn outdated(client: &Client, server: &str) -> Vec<OutdatedCrd> {
    compared(client, server).await.0
}

/// Like [`outdated`], and also returns the error if the comparison is incomplete.
pub(crate) async fn compared(client: &Client, server: &str) -> (Vec<OutdatedCrd>, Option<ClusterError>) {
    let resources: Result<Value, _> = try_get(client, server, &format!("/apis/{}", names::API_VERSION)).await;
    let described: Result<Document, _> =
        try_get(client, server, &format!("/openapi/v3/apis/{}", names::API_VERSION)).await;
    let ours = kinds::CRDS.iter().filter_map(|crd| serde_json::from_str::<Value>(crd).ok());
    let check = |crd: Value| {
        let theirs =
            described.as_ref().ok().and_then(|document| document.schema(&crd["spec"]["names"]["kind"]));
        gap(&crd, resources.as_ref().ok(), theirs.as_ref())
    };
    let gaps = ours.filter_map(check).collect();
    (gaps, described.err().or(resources.err()))
}

/// The OpenAPI document of kflare's API group. Parsed as a whole, it would be the operator's peak of memory, so its
/// schemas stay text until one is needed.
#[derive(Deserialize)]
struct Document {
    components: Components,
}

#[derive(Deserialize)]
struct Components {
    schemas: BTreeMap<String, Box<RawValue>>,
}

impl Document {
    fn schema(&self, kind: &Value) -> Option<Value> {
        let is_named = |name: &str| name.rsplit('.').next() == kind.as_str();
        let named = self.components.schemas.iter().filter(|(name, _)| is_named(name));
        named.filter_map(|(_, schema)| serde_json::from_str(schema.get()).ok()).find(|schema: &Value| {
            let kinds = schema["x-kubernetes-group-version-kind"].as_array();
            kinds.into_iter().flatten().any(|name| name["group"] == names::GROUP && name["kind"] == *kind)
        })
    }
}

/// Explains why no CRD was found: they are not installed, they have another API version, or this is not Kubernetes.
pub(crate) async fn absent(client: &Client, server: &str, missing: Vec<String>) -> ClusterError {
    let found: Option<Value> = get(client, server, &format!("/apis/{}", names::GROUP)).await;
    if found.is_none()
        && let Err(cause) = is_kubernetes(client).await
    {
        return ClusterError::NotKubernetes { server: server.to_owned(), cause };
    }
    let group = found.unwrap_or_default();
    let versions = group["versions"].as_array().into_iter().flatten();
    let served: Vec<&str> = versions.filter_map(|version| version["version"].as_str()).collect();
    if served.is_empty() || served.contains(&names::VERSION) {
        ClusterError::MissingCrds(missing)
    } else {
        ClusterError::OtherVersion { served: served.join(", ") }
    }
}

async fn get<T: DeserializeOwned>(client: &Client, server: &str, path: &str) -> Option<T> {
    try_get(client, server, path).await.ok()
}

async fn try_get<T: DeserializeOwned>(client: &Client, server: &str, path: &str) -> Result<T, ClusterError> {
    let found = async {
        client.request(http::Request::get(path).body(Vec::new()).map_err(kube::Error::HttpError)?).await
    };
    timed_request(server, path.to_owned(), found).await.inspect_err(
        |error| tracing::debug!(%error, path, "cannot read the API server's discovery or OpenAPI data"),
    )
}

/// Compares one built-in CRD with the cluster's. Returns `None` if it is up to date, or if it is not installed at all,
/// which the preflight check reports.
fn gap(ours: &Value, resources: Option<&Value>, theirs: Option<&Value>) -> Option<OutdatedCrd> {
    let word = |pointer: &str| ours.pointer(pointer).and_then(Value::as_str).unwrap_or_default();
    let plural = word("/spec/names/plural");
    let mut missing = Vec::new();
    if let Some(resources) = resources.and_then(|list| list["resources"].as_array()) {
        let has = |name: &str| resources.iter().any(|resource| resource["name"] == name);
        if has(plural) && !has(&format!("{plural}/status")) {
            missing.push("the status subresource".to_owned());
        }
    }
    if let Some(theirs) = theirs {
        let ours = &ours["spec"]["versions"][0]["schema"]["openAPIV3Schema"];
        for part in ["spec", "status"] {
            compare(&ours["properties"][part], &theirs["properties"][part], part, &mut missing);
        }
    }
    (!missing.is_empty()).then(|| OutdatedCrd { definition: word("/metadata/name").to_owned(), missing })
}

/// Appends to `missing` the field paths and enum values that the built-in schema has and the cluster's schema lacks.
fn compare(ours: &Value, theirs: &Value, path: &str, missing: &mut Vec<String>) {
    if theirs[PRESERVE_UNKNOWN_FIELDS] == true {
        return;
    }
    if theirs.is_null() {
        missing.push(path.to_owned());
        return;
    }
    if !ours["items"].is_null() {
        compare(&ours["items"], &theirs["items"], path, missing);
    }
    if let (Some(ours), Some(theirs)) = (ours["enum"].as_array(), theirs["enum"].as_array()) {
        let unknown = ours.iter().filter(|value| !theirs.contains(value));
        missing.extend(unknown.map(|value| format!("{path}: {}", value.as_str().unwrap_or_default())));
    }
    for (name, field) in ours["properties"].as_object().into_iter().flatten() {
        compare(field, &theirs["properties"][name], &format!("{path}.{name}"), missing);
    }
}

#[cfg(test)]
mod tests {
    use harness::scenario::simulate;
    use harness::world::{Options, World};
    use serde_json::json;

    use super::*;

    /// Installs the CRDs after applying `change` to each, and returns the results of both checks.
    fn of_cluster(change: fn(&mut Value)) -> (Vec<OutdatedCrd>, ClusterError) {
        let looked = simulate(async {
            let empty = sandbox::kubernetes::ApiServer::new(
                sandbox::clock::Clock::starting_at(jiff::Timestamp::UNIX_EPOCH),
                1,
            );
            let mut crds: Vec<Value> =
                kinds::CRDS.iter().map(|crd| serde_json::from_str(crd).unwrap()).collect();
            crds.iter_mut().for_each(change);
            empty.install_crds(&crds).unwrap();
            let client = Client::new(empty.service(), "default");
            (
                outdated(&client, "http://x").await,
                absent(&client, "http://x", vec!["zones.kflare.dev".to_owned()]).await,
            )
        });
        looked.unwrap()
    }

    fn version(crd: &mut Value) -> &mut Value {
        &mut crd["spec"]["versions"][0]
    }

    fn properties<'c>(crd: &'c mut Value, part: &str) -> &'c mut serde_json::Map<String, Value> {
        let schema = &mut version(crd)["schema"]["openAPIV3Schema"];
        schema["properties"][part]["properties"].as_object_mut().unwrap()
    }

    #[test]
    fn the_definitions_of_this_kflare_lack_nothing() {
        let looked = simulate(async {
            let world = World::new(Options { empty: true, ..Options::default() }).unwrap();
            outdated(&world.ways().0, "http://x").await
        });
        assert_eq!(looked.unwrap(), []);
    }

    #[test]
    fn a_field_of_the_spec_that_is_missing_is_named() {
        let (outdated, _) = of_cluster(|crd| {
            if crd["spec"]["names"]["kind"] == "DNSRecord" {
                properties(crd, "spec").remove("tags");
            }
        });
        let said: Vec<String> = outdated.iter().map(ToString::to_string).collect();
        assert_eq!(said, ["dnsrecords.kflare.dev lacks spec.tags"]);
    }

    #[test]
    fn a_status_that_cannot_be_kept_is_named() {
        let (outdated, _) = of_cluster(|crd| {
            if crd["spec"]["names"]["kind"] == "DNSRecord" {
                properties(crd, "status").remove("appliedFields");
            }
            if crd["spec"]["names"]["kind"] == "Zone" {
                version(crd)["subresources"] = json!({});
            }
        });
        let said: Vec<String> = outdated.iter().map(ToString::to_string).collect();
        assert_eq!(
            said,
            [
                "zones.kflare.dev lacks the status subresource",
                "dnsrecords.kflare.dev lacks status.appliedFields"
            ]
        );
    }

    #[test]
    fn another_version_is_told_from_none() {
        let (_, error) = of_cluster(|crd| version(crd)["name"] = json!("v1beta1"));
        assert!(matches!(&error, ClusterError::OtherVersion { served } if served == "v1beta1"), "{error}");
        let (_, error) = of_cluster(|_| {});
        assert!(matches!(error, ClusterError::MissingCrds(_)), "{error}");
    }

    #[test]
    fn values_and_items_are_compared_and_what_is_free_is_not() {
        let compared = |ours: Value, theirs: Value| {
            let mut missing = Vec::new();
            compare(&ours, &theirs, "spec", &mut missing);
            missing
        };
        let ours =
            json!({"properties": {"a": {"enum": ["A", "B"]}, "l": {"items": {"properties": {"x": {}}}}}});
        let theirs =
            json!({"properties": {"a": {"enum": ["A"]}, "l": {"items": {"properties": {}}}, "new": {}}});
        assert_eq!(compared(ours.clone(), theirs), ["spec.a: B", "spec.l.x"]);
        assert_eq!(compared(ours.clone(), json!({ PRESERVE_UNKNOWN_FIELDS: true })), [""; 0]);
        let gap =
            OutdatedCrd { definition: "d".to_owned(), missing: (1..=7).map(|n| n.to_string()).collect() };
        assert_eq!(gap.to_string(), "d lacks 1, 2, 3, 4, 5 and 2 more");
    }
}
