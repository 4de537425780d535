//! Flags and flag values that several commands accept.

pub(crate) mod cloudflare_url;
pub mod cluster;
pub mod connector;
pub mod controllers;
pub mod deletion_policy;
pub mod duration;
pub(crate) mod ingress;
pub mod log_format;
pub mod manifests;
pub mod metrics;
pub(crate) mod operator_flags;
pub mod overrides;
pub mod ownership;
pub mod registry;
pub mod run;
pub mod scope;
pub(crate) mod text;

pub(crate) use self::cluster::ClusterArguments;
pub(crate) use self::controllers::{Controller, EnabledControllers};
pub(crate) use self::deletion_policy::DeletionPolicy;
pub(crate) use self::ingress::IngressArguments;
pub(crate) use self::log_format::LogFormat;
pub(crate) use self::manifests::ManifestArguments;
pub(crate) use self::metrics::MetricsEndpoint;
pub(crate) use self::operator_flags::OperatorFlags;
pub(crate) use self::overrides::{Overrides, Values};
pub(crate) use self::ownership::OwnershipArguments;
pub(crate) use self::registry::{RegistryArguments, cluster_name, owner_id, zone};
pub(crate) use self::run::RunArguments;
pub(crate) use self::scope::ScopeArguments;
pub(crate) use self::text::trimmed;
