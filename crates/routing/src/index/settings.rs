//! What routing is told at its start, by the flags or by `kflare plan`. Only a reloaded token changes it.

use std::sync::Arc;
use std::time::Duration;

use model::Deletion;

use crate::types::{KnownRules, RoutingConfig};

/// The settings of routing.
#[derive(Debug)]
pub struct RoutingSettings {
    /// The configuration of the controller.
    pub config: Arc<RoutingConfig>,
    /// The value of `--deletion-guards`.
    pub deletion_guards: bool,
    /// The value of `--default-deletion-policy`.
    pub default_deletion: Deletion,
    /// The value of `--rename-grace-period`.
    pub rename_grace: Duration,
    /// Whether `--owner-id` is set.
    pub has_registry: bool,
    /// Other routes may exist besides the cached ones, as in a preview without a cluster. No rule or record is then
    /// removed merely because no cached route declares it.
    pub is_partial: bool,
    /// In a preview, the rules of the routes as they are without the manifests.
    pub(crate) replaced_rules: Option<Arc<KnownRules>>,
    /// In a preview, whether one of those routes says who may enter.
    pub(crate) replaces_request: bool,
}

impl RoutingSettings {
    pub(super) fn new(config: RoutingConfig) -> Self {
        Self {
            config: Arc::new(config),
            deletion_guards: true,
            default_deletion: Deletion::default(),
            rename_grace: Duration::ZERO,
            has_registry: false,
            is_partial: false,
            replaced_rules: None,
            replaces_request: false,
        }
    }
}
