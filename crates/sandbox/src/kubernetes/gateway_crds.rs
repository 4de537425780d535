//! Stand-ins for the CRDs of Gateway API, without validation or defaults.

use std::sync::LazyLock;

use serde_json::Value;

/// The CRDs of GatewayClass, Gateway, HTTPRoute and ReferenceGrant.
pub const CRDS_YAML: &str = include_str!("gateway-crds.yaml");

/// The same, parsed.
pub static CRDS: LazyLock<Vec<Value>> =
    LazyLock::new(|| serde_saphyr::from_multiple(CRDS_YAML).unwrap_or_default());
