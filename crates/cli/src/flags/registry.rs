//! The flags of the ownership registry.

use clap::Args;
use clap::builder::BoolishValueParser;
use kinds::Key;
use kinds::hooks::domain_name;
use model::limits::REGISTRY_NAME_MAX;
use model::registry::{Identity, is_valid_name};
use operator::config::RegistryConfig;

const OWNERSHIP: &str = "Ownership registry";

/// The flags that let ownership outlive a cluster.
#[derive(Args, Debug)]
pub struct RegistryArguments {
    /// Record in DNS which objects this owner holds, such as production
    ///
    /// A cluster that is rebuilt with the same ID gets its objects back, and no cluster deletes what another holds. Use
    /// the same ID in clusters that replace each other, and different IDs in production and staging.
    #[arg(long, hide_short_help = true, help_heading = OWNERSHIP, env = "OWNER_ID", value_name = "ID", requires = "registry_zone", value_parser = owner_id)]
    pub owner_id: Option<String>,

    /// Zone that stores the registry's TXT records, such as example.com
    ///
    /// All clusters that share an account must name the same zone. The token needs Zone: Read and DNS: Edit on it.
    #[arg(long, hide_short_help = true, help_heading = OWNERSHIP, env = "REGISTRY_ZONE", value_name = "ZONE", value_parser = zone)]
    pub registry_zone: Option<String>,

    /// Name of this cluster in the registry and in messages
    ///
    /// Defaults to the day on which the operator's namespace was created. A suffix makes it unique.
    #[arg(long, hide_short_help = true, help_heading = OWNERSHIP, env = "CLUSTER_NAME", value_name = "NAME", value_parser = cluster_name)]
    pub cluster_name: Option<String>,

    /// Rank of this cluster among those with the same owner ID
    ///
    /// Of the clusters that hold an object, the one with the highest priority writes it, and among equals the oldest. If
    /// each cluster has its own tunnel, hosts move to the highest priority once its tunnel has been connected for five minutes.
    #[arg(long, hide_short_help = true, help_heading = OWNERSHIP, env = "CLUSTER_PRIORITY", value_name = "NUMBER", default_value_t = 0, allow_negative_numbers = true)]
    pub cluster_priority: i32,

    /// Move hosts to this cluster's tunnel when the tunnel of another cluster with the same owner ID is down
    ///
    /// That happens after two minutes. kflare neither stops the other cluster nor copies its data.
    #[arg(long, hide_short_help = true, help_heading = OWNERSHIP, env = "FAILOVER", value_parser = BoolishValueParser::new())]
    pub failover: bool,
}

impl RegistryArguments {
    /// Returns the settings, if a zone is named. Their owner is empty without `--owner-id`.
    pub(crate) fn config(&self, lease: Key) -> Option<RegistryConfig> {
        let (owner, name) = (self.owner_id.clone().unwrap_or_default(), self.cluster_name.clone());
        let (priority, fails_over) = (self.cluster_priority, self.failover);
        Some(RegistryConfig { owner, zone: self.registry_zone.clone()?, name, priority, fails_over, lease })
    }
}

fn name(text: &str, most: usize) -> Result<String, String> {
    let text = text.trim();
    match text.len() <= most && is_valid_name(text) {
        true => Ok(text.to_owned()),
        false => Err(format!(
            "use 1 to {most} letters, digits, dots, hyphens and underscores, and begin with a letter or digit"
        )),
    }
}

pub(crate) fn owner_id(text: &str) -> Result<String, String> {
    name(text, REGISTRY_NAME_MAX)
}

pub(crate) fn cluster_name(text: &str) -> Result<String, String> {
    name(text, REGISTRY_NAME_MAX - Identity::SUFFIX - 1)
}

pub(crate) fn zone(text: &str) -> Result<String, String> {
    domain_name::parse(text.trim()).map_err(|error| format!("the name {error}"))
}
