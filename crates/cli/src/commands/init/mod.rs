//! The `kflare init` command: turns an API token into values for the Helm chart. It only reads Cloudflare.
//!
//! `account` finds the account and the zone of its registry, `names` chooses an owner ID and a tunnel that belong to no other
//! environment, and `values` writes the result.

mod account;
mod arguments;
mod existing_tunnel;
mod names;
#[cfg(test)]
pub(crate) mod tests;
mod values;

use std::fs::{self, OpenOptions};
use std::io::Write;
use std::path::Path;
use std::sync::Arc;

use anyhow::{Context, bail};
use cf_api::token::Secret;
use kinds::table::Permission;
use operator::reader::Reader;
use operator::telemetry::log;
use operator::{Config, Transport};

use self::account::Account;
pub use self::arguments::InitArguments;
use self::values::{Setup, TokenSource};
use crate::cloudflare::calls::Calls;
use crate::cloudflare::{TOKEN, first_token};
use crate::flags::cloudflare_url;
use crate::output::ProgressHandle;
use crate::output::dialogue::{Dialogue, Terminal};

/// Runs the command.
/// Fails, without writing anything, if the token is not enough, or if a name belongs to another environment.
pub(crate) fn execute(arguments: &InitArguments, calls: &Arc<Calls>) -> anyhow::Result<()> {
    log::begin(log::Level::Error, log::Format::Text);
    cloudflare_url::check(&arguments.cloudflare_api_url)?;
    let path = &arguments.output;
    ensure_writable(path)?;
    let token = std::env::var_os(TOKEN).map(|token| token.into_encoded_bytes());
    let transport = calls.transport(&arguments.cloudflare_api_url, ProgressHandle::default())?;
    let config = Config::new(Arc::new(operator::clock::now));
    let runtime = tokio::runtime::Runtime::new().context("cannot start the runtime")?;
    let setup =
        runtime.block_on(Box::pin(prepare(arguments, token.as_deref(), &transport, &config, &mut Terminal)));
    // A lookup in the system's DNS resolver cannot be cancelled, so do not wait for it.
    runtime.shutdown_background();
    calls.check()?;
    let setup = setup?;
    write_new(path, &setup.values()).with_context(|| format!("cannot write {}", path.display()))?;
    Terminal.print(&setup.next_steps(path, Path::new(values::CHART).is_dir()))
}

/// Fails before the first question, so that no answer is lost.
fn ensure_writable(path: &Path) -> anyhow::Result<()> {
    let name = path.display();
    if path == Path::new("-") {
        bail!("-o needs the name of a file, because standard output has the next steps");
    }
    if path.symlink_metadata().is_ok() {
        bail!("{name} exists; install with it, or name another file with -o, such as staging-values.yaml");
    }
    match path.parent() {
        Some(folder) if !folder.as_os_str().is_empty() && !folder.is_dir() => {
            bail!("cannot write {name}: the directory {} does not exist; create it", folder.display())
        }
        _ => Ok(()),
    }
}

fn write_new(path: &Path, text: &str) -> std::io::Result<()> {
    let mut file = OpenOptions::new().write(true).create_new(true).open(path)?;
    // Half a file would block the next run.
    file.write_all(text.as_bytes()).inspect_err(|_| drop(fs::remove_file(path)))
}

/// Finds or asks for each value.
async fn prepare(
    arguments: &InitArguments,
    token: Option<&[u8]>,
    transport: &Transport,
    config: &Config,
    dialogue: &mut impl Dialogue,
) -> anyhow::Result<Setup> {
    let (token, token_source) = match token {
        Some(token) if !token.trim_ascii().is_empty() => {
            (Secret::parse(token).context(TOKEN)?, TokenSource::Variable)
        }
        _ => (ask_for_token(dialogue)?, TokenSource::Prompt),
    };
    let reader = Reader::new(transport.clone(), token.clone(), config).impatient();
    let account = Account::find(arguments, (token, &reader), transport, config, dialogue).await?;
    let names = names::choose(arguments, &account, &reader, dialogue).await?;
    account.warn_of_hidden_registry(&names.tunnel, dialogue)?;
    let image = match &arguments.image {
        Some(image) => image.clone(),
        None if dialogue.can_ask() => {
            let help = format!(
                "Such as registry.example.com/kflare. Leave it empty for {}",
                arguments::DEFAULT_IMAGE
            );
            dialogue.text("Where did you push kflare's image?", &help, arguments::image, "pass --image")?
        }
        None => arguments::DEFAULT_IMAGE.to_owned(),
    };
    Ok(Setup { account, names, image, token_source })
}

fn ask_for_token(dialogue: &mut impl Dialogue) -> anyhow::Result<Secret> {
    dialogue.say(&format!("{TOKEN} is not set. This link fills in Cloudflare's form for a new token:"))?;
    let mut text = format!(
        "\n{}\n\nCheck that the form has these permissions, and add any that it lacks:\n\n",
        first_token::link()
    );
    for Permission { name, on, .. } in first_token::PERMISSIONS {
        let alias = Permission::alias(name).map(|alias| format!(", or {alias}")).unwrap_or_default();
        text += &format!("  {:<9}{name}{alias}\n", on.to_string());
    }
    dialogue.print(&(text + "\n"))?;
    dialogue.say(
        "The link selects all your accounts and zones. Narrow them to those that this cluster may change.",
    )?;
    let token =
        dialogue.secret("API token:", &format!("put the token into {TOKEN}, and run this command again"))?;
    Secret::parse(token.as_bytes()).context("the token that you entered")
}
