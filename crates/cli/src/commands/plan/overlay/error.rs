//! Errors from merging manifests over a cluster's objects.

use kinds::listing::abridged;

use crate::cluster::ClusterError;
use crate::manifest::{Location, ValidationError};

/// The maximum number of validation errors to print, so that the first ones do not scroll out of view.
const ERRORS_SHOWN: usize = 20;

/// An error from merging manifests over a cluster's objects.
#[derive(Debug, thiserror::Error)]
pub(in crate::commands::plan) enum OverlayError {
    #[error("{}", listed(.0))]
    Invalid(Vec<ValidationError>),
    #[error(transparent)]
    Cluster(#[from] ClusterError),
    #[error("the in-memory API server rejected kflare's CRDs; please report this as a bug")]
    Crds(#[source] sandbox::kubernetes::Status),
    #[error("{0}: cannot parse the object after applying the manifest: {1}")]
    Unreadable(Location, serde_json::Error),
    #[error("{}{title} has no token: set CLOUDFLARE_API_TOKEN, {advice}", at(.location))]
    NoToken { location: Option<Location>, title: String, advice: String },
}

fn at(location: &Option<Location>) -> String {
    location.as_ref().map(|location| format!("{location}: ")).unwrap_or_default()
}

fn listed(refusals: &[ValidationError]) -> String {
    let lines: Vec<String> = refusals.iter().map(ToString::to_string).collect();
    let all: Vec<&str> = lines.iter().flat_map(|line| line.lines()).collect();
    abridged(all.iter(), ERRORS_SHOWN, "\n")
}
