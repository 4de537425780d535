//! Chooses the owner ID and the tunnel. An environment gets neither of another by accident, and a rebuild finds its own.

use std::collections::BTreeSet;

use anyhow::bail;
use kinds::json::as_text;
use kinds::names::routing::TUNNEL_KIND;
use model::listed;
use model::registry::Cluster;
use operator::reader::Reader;

use super::InitArguments;
use super::account::Account;
use super::arguments::tunnel_name;
use super::existing_tunnel::{self, is_connected};
use crate::flags::owner_id;
use crate::output::dialogue::Dialogue;

/// What the new cluster is to its owner ID.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Purpose {
    /// The first.
    New,
    /// It replaces one that is gone.
    Rebuild,
    /// It runs beside another, with a tunnel of its own.
    Beside,
}

pub(super) struct Names {
    pub(super) owner: String,
    pub(super) tunnel: String,
    pub(super) purpose: Purpose,
}

/// A tunnel through which an owner serves routes.
struct Tunnel<'a> {
    name: &'a str,
    is_connected: bool,
    /// Whether it has a Tunnel resource, which a default tunnel rarely has.
    has_resource: bool,
}

impl Account {
    fn owners(&self) -> Vec<String> {
        let owners = self.registry.clusters.iter().map(|cluster| cluster.owner.clone());
        Vec::from_iter(BTreeSet::from_iter(owners))
    }

    fn tunnels_of(&self, owner: &str) -> Vec<Tunnel<'_>> {
        let registry = &self.registry;
        let clusters = || registry.clusters.iter().filter(|cluster| cluster.owner == owner);
        let mut tunnels = Vec::new();
        for tunnel in &self.tunnels {
            let id = as_text(&tunnel["id"]);
            if !clusters().any(|cluster| registry.has_tunnel(cluster, id)) {
                continue;
            }
            let object = kinds::kind(TUNNEL_KIND).map(|kind| registry.object(kind, "", id));
            let has_resource = |cluster: &Cluster| {
                cluster.entries.iter().any(|entry| Some(entry.object) == object && !entry.is_route)
            };
            tunnels.push(Tunnel {
                name: as_text(&tunnel["name"]),
                is_connected: is_connected(tunnel),
                has_resource: clusters().any(has_resource),
            });
        }
        tunnels
    }
}

pub(super) async fn choose(
    arguments: &InitArguments,
    account: &Account,
    reader: &Reader,
    dialogue: &mut impl Dialogue,
) -> anyhow::Result<Names> {
    list_owners(account, dialogue)?;
    let (owner, mut purpose) = choose_owner(arguments, account, dialogue)?;
    let (given, own) = (arguments.cloudflare_tunnel_name.as_deref(), account.tunnels_of(&owner));
    let lost = match purpose {
        Purpose::Rebuild => choose_lost_tunnel(given, &own, dialogue)?,
        Purpose::New | Purpose::Beside => None,
    };
    if let Some(tunnel) = lost {
        dialogue.say(&format!("Tunnel: {tunnel}, which is down. The rebuilt cluster takes it over."))?;
        return Ok(Names { owner, tunnel, purpose });
    }
    let connected = own.iter().filter(|tunnel| tunnel.is_connected);
    let connected = Vec::from_iter(connected.map(|tunnel| tunnel.name.to_owned()));
    // --reuse with a new tunnel is also how a standby is added, and the other cluster may be down just now.
    let adds_tunnel = arguments.reuse && given.is_some() && !own.is_empty();
    if !connected.is_empty() || adds_tunnel {
        purpose = Purpose::Beside;
    }
    let tunnel = match given {
        Some(given) if !connected.iter().any(|name| name == given) => given.to_owned(),
        _ if purpose == Purpose::Beside => {
            let problem = match connected.as_slice() {
                [] => "each cluster needs a tunnel of its own".to_owned(),
                _ => format!("a running cluster of {owner} is connected to tunnel {}", listed(&connected)),
            };
            let refusal = format!(
                "{problem}; pass --cloudflare-tunnel-name with an unused name, or for a rebuild, stop the old cluster first"
            );
            if given.is_some() || !dialogue.can_ask() {
                bail!("{refusal}");
            }
            dialogue.say(&format!("This cluster gets a new tunnel, because {problem}."))?;
            if !connected.is_empty() {
                dialogue.say("To rebuild with the old tunnel, press Ctrl-C, stop the old cluster, and try again in a few minutes.")?;
            }
            dialogue.text(
                "Name of the new tunnel:",
                "One that the account does not use",
                tunnel_name,
                &refusal,
            )?
        }
        _ => owner.clone(),
    };
    match account.tunnel(&tunnel) {
        Some(existing) => {
            existing_tunnel::reuse(existing, arguments.reuse, (account, reader), dialogue).await?;
            dialogue.say(&format!("Tunnel: {tunnel}, which is unused. This cluster takes it over."))?;
        }
        None => dialogue.say(&format!("Tunnel: {tunnel}, which kflare will create"))?,
    }
    Ok(Names { owner, tunnel, purpose })
}

fn list_owners(account: &Account, dialogue: &mut impl Dialogue) -> anyhow::Result<()> {
    for owner in account.owners() {
        let state = |tunnel: &Tunnel<'_>| {
            format!("{} ({})", tunnel.name, if tunnel.is_connected { "connected" } else { "down" })
        };
        let tunnels = Vec::from_iter(account.tunnels_of(&owner).iter().map(state));
        let tunnels =
            if tunnels.is_empty() { "no tunnel".to_owned() } else { format!("tunnel {}", listed(&tunnels)) };
        dialogue.say(&format!("Existing environment: {owner}, with {tunnels}"))?;
    }
    Ok(())
}

fn choose_owner(
    arguments: &InitArguments,
    account: &Account,
    dialogue: &mut impl Dialogue,
) -> anyhow::Result<(String, Purpose)> {
    let (owners, mut given) = (account.owners(), arguments.owner_id.clone());
    loop {
        let owner = match given.take() {
            Some(owner) => owner,
            None => dialogue.text(
                "Name of this environment:",
                "The owner ID, such as production. A rebuilt cluster keeps it",
                owner_id,
                "pass --owner-id with a name for this environment, such as production",
            )?,
        };
        if !owners.contains(&owner)
            && let Some(meant) = owners.iter().find(|known| known.eq_ignore_ascii_case(&owner))
        {
            bail!(
                "the owner ID {meant} exists, and {owner} would be another environment; use {meant}, or a clearly different name"
            );
        }
        let tunnel = account.tunnel(arguments.cloudflare_tunnel_name.as_deref().unwrap_or(&owner));
        match (owners.contains(&owner), arguments.reuse) {
            (false, false) => return Ok((owner, Purpose::New)),
            // An uninstall removes the owner from the registry, and keeps its tunnel.
            (false, true) if tunnel.is_some_and(|tunnel| account.is_abandoned(tunnel)) => {
                return Ok((owner, Purpose::New));
            }
            (false, true) if owners.is_empty() => bail!(
                "--reuse needs an existing owner ID, but zone {} lists none; for a new environment, leave out --reuse",
                account.registry.zone
            ),
            (false, true) => bail!(
                "--reuse needs an existing owner ID, but {owner} does not exist; use one of {}",
                owners.join(", ")
            ),
            (true, true) => return Ok((owner, Purpose::Rebuild)),
            (true, false) => {}
        }
        let answers = [
            ("A different environment: choose another name", None),
            ("A rebuild of it, whose old cluster is gone", Some(Purpose::Rebuild)),
            ("Another cluster of it, which shares its hosts", Some(Purpose::Beside)),
        ];
        let refusal = format!(
            "the owner ID {owner} is in use; choose another --owner-id, or pass --reuse if this cluster rebuilds that \
             environment or runs beside it"
        );
        let options = answers.map(|(option, _)| option.to_owned());
        let chosen =
            dialogue.select(&format!("{owner} exists. What is this cluster?"), &options, &refusal)?;
        if let Some(purpose) = answers[chosen].1 {
            return Ok((owner, purpose));
        }
    }
}

/// Returns the tunnel that a rebuild takes over, if the owner has one that is down.
fn choose_lost_tunnel(
    given: Option<&str>,
    own: &[Tunnel<'_>],
    dialogue: &mut impl Dialogue,
) -> anyhow::Result<Option<String>> {
    let mut down = Vec::from_iter(own.iter().filter(|tunnel| !tunnel.is_connected));
    if let Some(given) = given {
        return Ok(down.iter().any(|tunnel| tunnel.name == given).then(|| given.to_owned()));
    }
    if own.iter().any(|tunnel| !tunnel.has_resource) {
        down.retain(|tunnel| !tunnel.has_resource);
    }
    let names = Vec::from_iter(down.iter().map(|tunnel| tunnel.name.to_owned()));
    match down.as_slice() {
        [] => Ok(None),
        [only] if !only.has_resource => Ok(Some(only.name.to_owned())),
        _ => {
            let refusal = format!(
                "pass --cloudflare-tunnel-name with the default tunnel of the lost cluster, which may be {}, or with an unused name",
                names.join(" or ")
            );
            Ok(Some(
                names[dialogue.select(
                    "Which was the default tunnel of the lost cluster?",
                    &names,
                    &refusal,
                )?]
                .clone(),
            ))
        }
    }
}
