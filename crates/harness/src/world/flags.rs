//! Defines [`Flags`], the operator flags that a scenario sets with options of `world`.

use std::collections::BTreeSet;
use std::sync::{Arc, LazyLock};
use std::time::Duration;

use model::ResourceSettings;
use operator::Config;
use operator::cloudflare::budgets::Budgets;
use operator::config::RegistryConfig;
use serde_json::json;

use super::fixture::TUNNEL;

/// The kinds that routes and their applications read. Renewing the watches of all others is a third of a small simulation.
static ROUTING_KINDS: LazyLock<Vec<&kinds::Kind>> = LazyLock::new(|| {
    let names = ["CloudflareAccount", "Zone", "DNSRecord", "DNSPublisher", "Tunnel", "TunnelConfiguration"];
    kinds::KINDS
        .iter()
        .copied()
        .filter(|kind| names.contains(&kind.name) || kind.name.starts_with("Access"))
        .collect()
});

/// Flags of `kflare run`. Unlike there, no check is periodic and no deletion has a grace period unless a time is set.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Flags {
    /// The flags that apply to every resource.
    pub settings: ResourceSettings,
    /// `--watch-namespaces`.
    pub watched: BTreeSet<String>,
    /// `--watch-selector`, as one label and its value.
    pub label: Option<(String, String)>,
    /// `--cloudflare-rate-limit`.
    pub rate_limit: Option<u64>,
    /// `--host-check-interval`.
    pub host_check_interval: Option<Duration>,
    /// `--owner-id` and the flags that go with it.
    pub registry: Option<RegistryConfig>,
    /// `--cloudflare-tunnel-name`, if it is not [`TUNNEL`].
    pub tunnel: Option<String>,
    /// In this process, only the kinds that routes read are served, as if the other CRDs were missing.
    pub has_few_kinds: bool,
}

impl Flags {
    /// The name of the default tunnel.
    #[must_use]
    pub fn tunnel(&self) -> &str {
        self.tunnel.as_deref().unwrap_or(TUNNEL)
    }

    /// Configures an operator in this process, whose pauses are scaled by `factor`.
    pub(super) fn apply(&self, config: &mut Config, factor: f64) {
        config.settings = Arc::new(self.scaled(factor));
        config.host_check_interval = self.host_check_interval.map(|interval| interval.mul_f64(factor));
        config.registry.clone_from(&self.registry);
        config.scope.namespaces.clone_from(&self.watched);
        if let Some((key, value)) = &self.label {
            config.scope.selector = json!({ "matchLabels": { key: value } });
        }
        if self.has_few_kinds {
            config.kinds = &ROUTING_KINDS;
        }
        if let Some(limit) = self.rate_limit {
            config.budgets = Arc::new(Budgets::new(limit));
        }
    }

    /// Returns the arguments for a child process, whose pauses are scaled by `factor`.
    pub fn arguments(&self, factor: f64) -> Vec<String> {
        let settings = self.scaled(factor);
        let millis = |duration: Duration| format!("{}ms", duration.as_millis());
        let list = |names: &BTreeSet<String>| Vec::from_iter(names.iter().map(String::as_str)).join(",");
        let flags = [
            ("observe-only", settings.observes_only.to_string()),
            ("deletion-guards", (!settings.skips_deletion_guards).to_string()),
            ("protect-data", (!settings.skips_data_protection).to_string()),
            ("adopt-identical", settings.adopts_identical.to_string()),
            ("instance-id", settings.instance_id.clone()),
            ("rename-grace-period", millis(settings.rename_grace)),
            ("token-check-interval", millis(settings.token_check_interval)),
            ("token-expiry-warning", millis(settings.token_expiry_warning)),
            ("host-check-interval", millis(self.host_check_interval.unwrap_or_default().mul_f64(factor))),
            ("secret-namespaces", list(&settings.secret_namespaces)),
            ("watch-namespaces", list(&self.watched)),
            (
                "watch-selector",
                self.label.as_ref().map(|(key, value)| format!("{key}={value}")).unwrap_or_default(),
            ),
            ("cloudflare-rate-limit", self.rate_limit.unwrap_or(cf_api::limits::OWN_LIMIT).to_string()),
        ];
        let registry = self.registry.iter().flat_map(|it| {
            let name = it.name.clone().map(|name| ("cluster-name", name));
            let priority = (it.priority != 0).then(|| ("cluster-priority", it.priority.to_string()));
            let required = [("owner-id", it.owner.clone()), ("registry-zone", it.zone.clone())];
            required.into_iter().chain(name).chain(priority)
        });
        let failover = self.registry.iter().filter(|it| it.fails_over).map(|_| "--failover".to_owned());
        let trusted = settings
            .trusted
            .is_set()
            .then(|| ("trusted-namespaces", Vec::from_iter(settings.trusted.names()).join(",")));
        flags
            .into_iter()
            .chain(trusted)
            .chain(registry)
            .map(|(name, value)| format!("--{name}={value}"))
            .chain(failover)
            .collect()
    }

    fn scaled(&self, factor: f64) -> ResourceSettings {
        let mut settings = self.settings.clone();
        for duration in [&mut settings.rename_grace, &mut settings.token_check_interval] {
            *duration = duration.mul_f64(factor);
        }
        settings
    }
}
