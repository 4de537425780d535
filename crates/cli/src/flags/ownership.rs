//! The flags for deletion and adoption that `kflare run`, `plan` and `check` share.

use clap::builder::BoolishValueParser;
use clap::{ArgAction, Args};
use model::ResourceSettings;

use super::scope::namespace;

/// The flags that say what a deletion waits for, and which objects are a resource's.
#[derive(Args, Debug)]
pub struct OwnershipArguments {
    /// Make a deletion wait if it would destroy more than the resource's own object
    ///
    /// Examples are a zone with unmanaged records, and a database that a Worker binds or another resource asks for. The
    /// annotation kflare.dev/deletion-policy: delete ends the wait for one resource.
    #[arg(long, hide_short_help = true, env = "DELETION_GUARDS", value_name = "BOOL", action = ArgAction::Set, num_args = 0..=1, default_value = "true", default_missing_value = "true", value_parser = BoolishValueParser::new())]
    pub deletion_guards: bool,

    /// Make a deletion wait while the object has something that no manifest brings back
    ///
    /// Examples are the tables of a database, and a service token that has been used. The annotation
    /// kflare.dev/deletion-policy ends the wait for one resource. Defaults to the value of --deletion-guards, and true
    /// also turns those on.
    #[arg(long, hide_short_help = true, env = "PROTECT_DATA", value_name = "BOOL", action = ArgAction::Set, num_args = 0..=1, default_missing_value = "true", value_parser = BoolishValueParser::new())]
    pub protect_data: Option<bool>,

    /// Adopt existing objects that already equal their spec, without an annotation
    ///
    /// Use it while you rebuild a cluster from its manifests. Such an adoption writes nothing to Cloudflare. Workers
    /// still need the annotation, because their code cannot be compared.
    #[arg(long, hide_short_help = true, env = "ADOPT_IDENTICAL", value_name = "BOOL", action = ArgAction::Set, num_args = 0..=1, default_value = "false", default_missing_value = "true", value_parser = BoolishValueParser::new())]
    pub adopt_identical: bool,

    /// Name of this installation in the refs of its rules, such as staging
    ///
    /// Clusters that share a zone need different IDs if they have rule resources of the same kind, namespace and name. One
    /// of them may have none. A rule keeps the ID with which it was created.
    #[arg(long, hide_short_help = true, env = "INSTANCE_ID", value_name = "ID", value_parser = instance_id)]
    pub instance_id: Option<String>,
}

impl OwnershipArguments {
    /// Returns the default settings with these flags applied.
    pub(crate) fn settings(&self) -> ResourceSettings {
        let protects_data = self.protect_data.unwrap_or(self.deletion_guards);
        ResourceSettings {
            skips_deletion_guards: !(self.deletion_guards || protects_data),
            skips_data_protection: !protects_data,
            adopts_identical: self.adopt_identical,
            instance_id: self.instance_id.clone().unwrap_or_default(),
            ..ResourceSettings::default()
        }
    }
}

/// Parses a DNS label, which has the form of a namespace's name. Empty means no ID.
fn instance_id(text: &str) -> Result<String, String> {
    if text.is_empty() {
        return Ok(String::new());
    }
    namespace(text).map_err(|_| "use at most 63 lower-case letters, digits and inner hyphens".to_owned())
}
