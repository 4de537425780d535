//! The flags for deletion and adoption that `kflare run`, `plan` and `check` share.

use clap::builder::BoolishValueParser;
use clap::{ArgAction, Args};
use plan::model::settings::Settings;

/// The flags that say what a deletion waits for, and what a resource may use or adopt.
#[derive(Args, Debug)]
pub struct OwnershipArguments {
    /// Make a deletion wait if it would destroy more than the resource's own object
    ///
    /// Examples are a zone with unmanaged records, and a database that a Worker binds or another resource asks for. The
    /// annotation kflare.dev/deletion-policy: delete ends the wait for one resource.
    #[arg(long, hide_short_help = true, env = "DELETION_GUARDS", value_name = "BOOL", action = ArgAction::Set, num_args = 0..=1, default_value = "true", default_missing_value = "true", value_parser = BoolishValueParser::new())]
    pub deletion_guards: bool,

    /// Make a deletion wait if applying the manifest again would not undo it
    ///
    /// This covers stored data, such as a database's tables, and keys and IDs that others rely on. The annotation
    /// kflare.dev/deletion-policy ends the wait for one resource. It also turns on --deletion-guards.
    #[arg(long, hide_short_help = true, env = "PROTECT_DATA", value_name = "BOOL", action = ArgAction::Set, num_args = 0..=1, default_value = "false", default_missing_value = "true", value_parser = BoolishValueParser::new())]
    pub protect_data: bool,

    /// Let --protect-data also wait for an ID that kflare replaces by itself
    ///
    /// With false, it does not wait for a Tunnel whose cloudflared kflare runs, nor for an AccessApplication without
    /// private destinations that a route names. The deletion guards still apply to both.
    #[arg(long, hide_short_help = true, env = "PROTECT_MANAGED_IDS", value_name = "BOOL", action = ArgAction::Set, num_args = 0..=1, default_value = "true", default_missing_value = "true", value_parser = BoolishValueParser::new())]
    pub protect_managed_ids: bool,

    /// Let every namespace that may use an account use that account's Zones
    ///
    /// Such a namespace needs no entry in a Zone's spec.allowedReferences, because it could adopt the zone itself. A
    /// tenant still needs one.
    #[arg(long, hide_short_help = true, env = "SHARE_ZONES", value_name = "BOOL", action = ArgAction::Set, num_args = 0..=1, default_value = "false", default_missing_value = "true", value_parser = BoolishValueParser::new())]
    pub share_zones: bool,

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
        Settings {
            skips_deletion_guards: !(self.deletion_guards || self.protect_data),
            protects_data: self.protect_data,
            skips_managed_ids: !self.protect_managed_ids,
            shares_zones: self.share_zones,
            adopts_identical: self.adopt_identical,
            ..Settings::default()
        }
    }
}
