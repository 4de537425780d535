//! The flags for deletion and adoption that `kflare run`, `plan` and `check` share.

use clap::builder::BoolishValueParser;
use clap::{ArgAction, Args};
use plan::model::settings::Settings;

/// The flags that say what a deletion waits for, and what a resource may adopt.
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
}

impl OwnershipArguments {
    /// Returns the default settings with these flags applied.
    pub(crate) fn settings(&self) -> Settings {
        let protects_data = self.protect_data.unwrap_or(self.deletion_guards);
        Settings {
            skips_deletion_guards: !(self.deletion_guards || protects_data),
            skips_data_protection: !protects_data,
            adopts_identical: self.adopt_identical,
            ..Settings::default()
        }
    }
}
