//! Types that describe one planned Kubernetes write for a cloudflared connector, and the reason for it.

use std::fmt;

use kinds::Key;
use serde_json::Value;

use super::live::TokenHash;

/// The maximum number of characters of a value shown in a difference.
const SHOWN: usize = 80;

/// One of the Kubernetes objects that make up a connector.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Target {
    /// The Secret that holds the tunnel token.
    Secret,
    /// The cloudflared Deployment.
    Deployment,
    /// The PodDisruptionBudget that keeps a node drain from evicting all Pods at once.
    Budget,
}

impl Target {
    /// All targets.
    pub const ALL: [Self; 3] = [Self::Secret, Self::Deployment, Self::Budget];

    /// Returns the Kubernetes kind.
    #[must_use]
    pub const fn kind(self) -> &'static str {
        match self {
            Self::Secret => "Secret",
            Self::Deployment => "Deployment",
            Self::Budget => "PodDisruptionBudget",
        }
    }
}

/// One write to a connector object.
#[derive(Clone, Debug, PartialEq)]
pub enum Step {
    /// Transfer the fields managed by STRRL's ingress controller to kflare's field manager.
    Migrate(Migration),
    /// Apply an object.
    Apply(Apply),
    /// Delete an object.
    Remove(Removal),
}

/// A delete of an object that is known to be managed by kflare.
#[derive(Clone, Debug, PartialEq)]
pub struct Removal {
    /// The object's kind.
    pub target: Target,
    /// The object's namespace and name.
    pub key: Key,
    /// The UID precondition, which protects a recreated object of the same name.
    pub uid: String,
    /// The `resourceVersion` precondition. An object that changed must be read again, as kflare may no longer own it.
    pub resource_version: String,
    /// A human-readable explanation of why kflare may delete the object.
    pub proof: String,
}

/// A merge patch that replaces `metadata.managedFields`.
#[derive(Clone, Debug, PartialEq)]
pub struct Migration {
    /// The object's kind.
    pub target: Target,
    /// The object's namespace and name.
    pub key: Key,
    /// The `resourceVersion` precondition. The patch fails if the object changed after it was read.
    pub resource_version: String,
    /// The new value of `metadata.managedFields`.
    pub managed_fields: Value,
}

/// A server-side apply by kflare's field manager.
#[derive(Clone, Debug, PartialEq)]
pub struct Apply {
    /// The object's kind.
    pub target: Target,
    /// The object's namespace and name.
    pub key: Key,
    /// The manifest to apply, without the token.
    pub object: Value,
    /// For the Secret, the hash of the token that the caller must insert.
    pub token: Option<TokenHash>,
    /// Whether to take over conflicting fields from other managers. Set only for objects known to be managed by kflare.
    pub force: bool,
    /// The fields that differ. Empty if the object does not exist yet.
    pub why: Vec<Difference>,
}

/// A field whose live value differs from the desired value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    /// The dot-separated field path.
    pub path: String,
    /// The live value.
    pub from: String,
    /// The desired value.
    pub to: String,
    /// The parts of `path`, which can contain dots themselves.
    pub(super) segments: Vec<String>,
    /// The other field manager that most likely wrote the live value.
    pub(super) manager: Option<String>,
}

impl Difference {
    pub(super) fn at(path: &[String], from: &Value, to: &Value) -> Self {
        Self {
            path: path.join("."),
            from: shown(from),
            to: shown(to),
            segments: path.to_vec(),
            manager: None,
        }
    }
}

fn shown(value: &Value) -> String {
    let text = match value {
        Value::Null => return "nothing".to_owned(),
        value => value.to_string(),
    };
    match text.char_indices().nth(SHOWN) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text,
    }
}

impl Step {
    /// Returns the connector object that the step writes.
    #[must_use]
    pub const fn target(&self) -> Target {
        match self {
            Self::Migrate(Migration { target, .. })
            | Self::Apply(Apply { target, .. })
            | Self::Remove(Removal { target, .. }) => *target,
        }
    }
}

impl fmt::Display for Target {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.kind())
    }
}

impl fmt::Display for Difference {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {} -> {}", self.path, self.from, self.to)
    }
}

impl fmt::Display for Step {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Migrate(Migration { target, key, .. }) => {
                writeln!(f, "migrate {target} {key}: take over the fields set by STRRL's ingress controller")
            }
            Self::Apply(Apply { target, key, why, force, .. }) => {
                let verb = if *force { "apply" } else { "create" };
                writeln!(f, "{verb} {target} {key}")?;
                why.iter().try_for_each(|difference| writeln!(f, "  {difference}"))
            }
            Self::Remove(Removal { target, key, proof, .. }) => {
                writeln!(f, "delete {target} {key}: {proof}")
            }
        }
    }
}
