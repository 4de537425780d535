//! Defines the writes to a DNS record.
//!
//! An update or deletion cannot be constructed without a [`Permit`], which shows that no other holder objects, and a
//! [`HostProof`] that the record is the writer's own or adopted.

use std::fmt;

use serde_json::{Map, Value};

use super::permit::Permit;
use super::record::{DesiredRecord, LiveRecord};
use crate::host_proof::{CnameTarget, HostProof, Ownership};

/// One write to a record.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RecordWrite {
    /// Creates a record.
    Create(DesiredRecord),
    /// Updates fields of a record.
    Update {
        /// The record ID.
        id: String,
        /// The record type.
        kind: String,
        /// The record name.
        name: String,
        /// The fields that differ from the live record.
        fields: Map<String, Value>,
        /// The proof that kflare may update the record.
        proof: HostProof,
        /// The permission to update it.
        permit: Permit,
    },
    /// Deletes a record.
    Delete {
        /// The record ID.
        id: String,
        /// The record type.
        kind: String,
        /// The record name.
        name: String,
        /// The proof that kflare may delete the record.
        proof: HostProof,
        /// The permission to delete it.
        permit: Permit,
    },
}

impl RecordWrite {
    pub fn update(permit: Permit, record: &LiveRecord, fields: Map<String, Value>, proof: HostProof) -> Self {
        let (id, kind, name) = (record.id.clone(), record.kind.clone(), record.name.clone());
        Self::Update { id, kind, name, fields, proof, permit }
    }

    pub fn delete(permit: Permit, record: &LiveRecord, proof: HostProof) -> Self {
        let (id, kind, name) = (record.id.clone(), record.kind.clone(), record.name.clone());
        Self::Delete { id, kind, name, proof, permit }
    }

    pub const fn proof(&self) -> Option<&HostProof> {
        match self {
            Self::Create(_) => None,
            Self::Update { proof, .. } | Self::Delete { proof, .. } => Some(proof),
        }
    }

    /// Describes the write to a user.
    pub fn summary(&self) -> String {
        match self {
            Self::Create(wanted) => format!("create {} {}", wanted.kind, wanted.name),
            Self::Update { kind, name, fields, .. } => {
                format!(
                    "change {} of {kind} {name}",
                    Vec::from_iter(fields.keys().map(String::as_str)).join(" and ")
                )
            }
            Self::Delete { kind, name, .. } => format!("delete {kind} {name}"),
        }
    }

    /// The sort key for the order in which Cloudflare executes a batch and reports its results.
    pub const fn batch_order(&self) -> u8 {
        match self {
            Self::Delete { .. } => 0,
            Self::Update { .. } => 1,
            Self::Create(_) => 2,
        }
    }
}

impl fmt::Display for Ownership {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Record(id) => write!(f, "owned through TXT record {id}"),
            Self::LegacyComment => write!(f, "has the comment of STRRL's ingress controller"),
        }
    }
}

impl fmt::Display for HostProof {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Unneeded(ownership, CnameTarget::Ours(id)) => write!(f, "{ownership}, points at {id}"),
            Self::Unneeded(ownership, CnameTarget::Deleted(id)) => {
                write!(f, "{ownership}, points at deleted tunnel {id}")
            }
            Self::Owned(ownership) => ownership.fmt(f),
            Self::OwnerRecord => write!(f, "names a managed tunnel"),
            Self::BetweenClusters => write!(f, "moves between two clusters of this owner"),
            Self::PointsAtManagedTunnel => write!(f, "points at a managed tunnel"),
            Self::Offered => write!(f, "given up by its holder"),
            Self::Adoption(key) => write!(f, "adopted by {key}"),
        }
    }
}

impl fmt::Display for RecordWrite {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Create(wanted) => write!(f, "create {}", wanted.to_json()),
            Self::Update { id, kind, name, fields, proof, .. } => {
                write!(f, "update {id} {kind} {name} {} ({proof})", Value::Object(fields.clone()))
            }
            Self::Delete { id, kind, name, proof, .. } => write!(f, "delete {id} {kind} {name} ({proof})"),
        }
    }
}
