//! Command-line flags and help text of `kflare init`.

use std::path::PathBuf;

use clap::Args;
use clap::builder::BoolishValueParser;

use crate::flags::{owner_id, trimmed, zone};

/// Arguments of `kflare init`.
#[derive(Args, Debug)]
#[command(after_help = EXAMPLES)]
pub struct InitArguments {
    /// Name of this environment, such as production
    #[arg(long, env = "OWNER_ID", value_name = "NAME", value_parser = owner_id)]
    pub owner_id: Option<String>,

    /// Repository of kflare's image, such as registry.example.com/kflare
    ///
    /// It may end in a tag. Without a terminal, it defaults to the chart's, localhost/kflare.
    #[arg(long, env = "KFLARE_IMAGE", value_name = "REPOSITORY", value_parser = image)]
    pub image: Option<String>,

    /// The owner ID exists: this cluster replaces one of that environment, or runs beside it
    ///
    /// It also lets the cluster have a tunnel that exists but has no connection and no rules, as after an uninstall.
    #[arg(long, env = "KFLARE_REUSE", value_parser = BoolishValueParser::new())]
    pub reuse: bool,

    /// File to write. It must not exist
    #[arg(
        long,
        short,
        env = "KFLARE_VALUES_FILE",
        value_name = "FILE",
        default_value = "kflare-values.yaml"
    )]
    pub output: PathBuf,

    /// ID of the Cloudflare account, if the token has zones in several
    #[arg(long, env = "CLOUDFLARE_ACCOUNT_ID", value_name = "ID", value_parser = trimmed)]
    pub account_id: Option<String>,

    /// Zone for the TXT records that list what each environment manages, if the account has no such records yet
    #[arg(long, env = "REGISTRY_ZONE", value_name = "DOMAIN", value_parser = zone)]
    pub registry_zone: Option<String>,

    /// Name of this cluster's tunnel. Defaults to the owner ID, and in a rebuild to the owner's tunnel
    #[arg(long, env = "CLOUDFLARE_TUNNEL_NAME", value_name = "NAME", value_parser = tunnel_name)]
    pub cloudflare_tunnel_name: Option<String>,

    /// Base URL of the Cloudflare API
    #[arg(long, env = "CLOUDFLARE_API_URL", value_name = "URL", default_value = operator::cloudflare::transport::BASE_URL, value_parser = trimmed)]
    pub cloudflare_api_url: String,
}

const EXAMPLES: &str = "\
Checks your API token, finds the account and the zone, and writes values for the Helm chart. It asks for what it cannot
find. It only reads Cloudflare, needs no cluster, and never stores or shows the token.

The token comes from CLOUDFLARE_API_TOKEN. Without that variable, the command prints a link that creates one, and asks for it.

Examples:
  kflare init

  # a second environment, without questions
  kflare init --owner-id staging --image registry.example.com/kflare \\
    -o staging-values.yaml

  # rebuild a cluster whose values are lost
  kflare init --owner-id production --reuse";

/// The repository that the chart defaults to.
pub(super) const DEFAULT_IMAGE: &str = "localhost/kflare";

/// An empty text stands for [`DEFAULT_IMAGE`].
pub(super) fn image(text: &str) -> Result<String, String> {
    let text = text.trim();
    let is_allowed = |letter: char| letter.is_ascii_alphanumeric() || "._-/:@".contains(letter);
    if text.split_once('@').is_some_and(|(_, digest)| !digest.starts_with("sha256:")) {
        Err("only a digest may follow the @; a registry's password belongs in the chart's imagePullSecrets"
            .to_owned())
    } else if text.is_empty() {
        Ok(DEFAULT_IMAGE.to_owned())
    } else if text.starts_with('/') {
        Err("it starts with a slash; if you used $REGISTRY, set that variable".to_owned())
    } else if text.chars().all(is_allowed) && !text.contains("//") && !text.ends_with(['/', ':', '@']) {
        Ok(text.to_owned())
    } else {
        Err("write it like registry.example.com/kflare".to_owned())
    }
}

pub(super) fn tunnel_name(text: &str) -> Result<String, String> {
    let text = text.trim();
    if text.is_empty() || text.chars().any(char::is_control) {
        return Err("use a name such as production-2".to_owned());
    }
    Ok(text.to_owned())
}
