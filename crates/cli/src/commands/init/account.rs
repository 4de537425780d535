//! Finds the token's account, checks the token against it, and reads its ownership registry.

use std::collections::BTreeMap;

use anyhow::{anyhow, bail};
use cf_api::token::Secret;
use kinds::json::as_text;
use kinds::table::Paging;
use model::registry::{Identity, Registry};
use model::{ReadFault, listed, unexpected_response};
use operator::reader::{Reader, is_temporary};
use operator::registry::Opened;
use operator::{Config, Transport};
use serde_json::Value;

use super::InitArguments;
use crate::cloudflare::described;
use crate::cloudflare::first_token::{self, Login, Probe, ZONES_READ_MAX, get};
use crate::output::dialogue::Dialogue;

/// An account for which the token is enough.
pub(super) struct Account {
    /// It has the account's ID and the zone, and no cluster if kflare is new to the account.
    pub(super) registry: Registry,
    pub(super) tunnels: Vec<Value>,
    pub(super) login: Login,
}

impl Account {
    pub(super) async fn find(
        arguments: &InitArguments,
        (token, reader): (Secret, &Reader),
        transport: &Transport,
        config: &Config,
        dialogue: &mut impl Dialogue,
    ) -> anyhow::Result<Self> {
        let mut zones = all_zones(reader).await?;
        let id = choose_account(arguments.account_id.as_deref(), &zones, dialogue)?;
        zones.retain(|zone| zone["account"]["id"] == id);
        // The probe reads only the first zones.
        zones.sort_by_key(|zone| zone["name"].as_str() != arguments.registry_zone.as_deref());
        if !zones.iter().any(is_active) {
            bail!(
                "no zone is active yet, so no host would work; point the name servers of {} at Cloudflare, or give the \
                 token an active zone",
                listed(&names(&zones))
            );
        }
        let Probe { missing, login, tunnels } = first_token::probe(reader, &id, &zones)
            .await
            .map_err(|fault| unread("check the token", &fault))?;
        if !missing.is_empty() {
            bail!(
                "the token needs {}; edit it in the dashboard, and run this command again",
                first_token::joined(&missing)
            );
        }
        match &login {
            Login::Possible(methods) if methods.is_empty() => dialogue.say("Login methods: none")?,
            Login::Possible(methods) => dialogue.say(&format!("Login methods: {}", listed(methods)))?,
            Login::NoZeroTrust | Login::Missing(_) => {}
        }
        let zone = choose_zone(arguments.registry_zone.as_deref(), reader, &zones, dialogue).await?;
        let Opened { registry, .. } =
            Opened::read(transport, config, Identity::default(), (id, zone), vec![token]).await;
        if let Some(error) = registry.read_error() {
            bail!("{error}");
        }
        Ok(Self { registry, tunnels, login })
    }

    /// Warns if a tunnel other than this cluster's may belong to a cluster that the registry does not show. A token that is
    /// narrowed to some zones does not show that others exist.
    pub(super) fn warn_of_hidden_registry(
        &self,
        own_tunnel: &str,
        dialogue: &mut impl Dialogue,
    ) -> anyhow::Result<()> {
        if self.registry.clusters.is_empty() && self.tunnels.iter().any(|tunnel| tunnel["name"] != own_tunnel)
        {
            dialogue.say(
                "Warning: the account has tunnels, but the token's zones have no ownership registry. If another cluster \
                 runs kflare, stop, and add the zone of its registryZone to the token.",
            )?;
        }
        Ok(())
    }
}

pub(super) fn unread(doing: &str, fault: &ReadFault) -> anyhow::Error {
    let advice = if is_temporary(fault) { "; try again" } else { "" };
    anyhow!("cannot {doing}: {}{advice}", described(fault))
}

fn is_active(zone: &Value) -> bool {
    zone["status"] == "active"
}

fn names<'z>(zones: impl IntoIterator<Item = &'z Value>) -> Vec<String> {
    zones.into_iter().map(|zone| as_text(&zone["name"]).to_owned()).collect()
}

/// Lists the zones of all accounts. Unlike the list of accounts, that works with every sort of token.
async fn all_zones(reader: &Reader) -> anyhow::Result<Vec<Value>> {
    let paging = kinds::kind(model::resources::zone_kind()).and_then(|kind| kind.routes.list);
    let list = async { reader.list(&get("/zones", &[])?, paging.ok_or_else(unexpected_response)?).await };
    match list.await {
        Ok(zones) if zones.is_empty() => bail!(
            "the token sees no zone; add your domain to Cloudflare, and give the token {}",
            first_token::ZONE
        ),
        Ok(zones) => Ok(zones.iter().collect()),
        Err(fault) if is_temporary(&fault) => Err(unread("list the zones", &fault)),
        Err(fault) => bail!(
            "Cloudflare refused the token; check that it is an active API token, and has {} ({})",
            first_token::ZONE,
            described(&fault)
        ),
    }
}

fn choose_account(
    given: Option<&str>,
    zones: &[Value],
    dialogue: &mut impl Dialogue,
) -> anyhow::Result<String> {
    let accounts = BTreeMap::from_iter(zones.iter().map(|zone| {
        let (id, name) = (as_text(&zone["account"]["id"]), as_text(&zone["account"]["name"]));
        (id, format!("{name} ({id})"))
    }));
    let (ids, titles): (Vec<_>, Vec<_>) = accounts.into_iter().unzip();
    let chosen = match given {
        // The value is not quoted, because it may be a token that was passed by mistake.
        Some(given) => ids.iter().position(|id| *id == given).ok_or_else(|| {
            anyhow!(
                "the token has no zone in the account of --account-id (CLOUDFLARE_ACCOUNT_ID); use one of {}",
                listed(&titles)
            )
        })?,
        None if ids.len() == 1 => 0,
        None => {
            let refusal = format!(
                "the token has several accounts; pass --account-id with one of {}",
                titles.join(", ")
            );
            dialogue.select("Which account?", &titles, &refusal)?
        }
    };
    dialogue.say(&format!("Account: {}", titles[chosen]))?;
    Ok(ids[chosen].to_owned())
}

/// The zones of an account, by what their records show.
#[derive(Default)]
struct Search {
    with_registry: Vec<String>,
    /// The active zones that could get one.
    empty: Vec<String>,
    unreadable: Vec<String>,
}

async fn search(reader: &Reader, zones: &[Value]) -> anyhow::Result<Search> {
    let mut search = Search::default();
    for zone in zones {
        let name = as_text(&zone["name"]).to_owned();
        let list = async {
            let request = get("/zones/{id}/dns_records", &[as_text(&zone["id"])])?;
            reader.list(&request.query("name.endswith", format!("._kflare.{name}")), Paging::Single).await
        };
        match list.await {
            Ok(records) if !records.is_empty() => search.with_registry.push(name),
            Ok(_) if is_active(zone) => search.empty.push(name),
            Ok(_) => {}
            Err(ReadFault::Api(error)) if error.may_lack_permission() => search.unreadable.push(name),
            Err(fault) => return Err(unread(&format!("read the records of {name}"), &fault)),
        }
    }
    Ok(search)
}

/// Returns the zone that has the account's registry, or is to get it. Two registries would not see each other.
async fn choose_zone(
    given: Option<&str>,
    reader: &Reader,
    zones: &[Value],
    dialogue: &mut impl Dialogue,
) -> anyhow::Result<String> {
    let all = names(zones);
    if let Some(given) = given
        && !all.iter().any(|name| name == given)
    {
        bail!(
            "the token sees no zone {given} in the account; set --registry-zone to one of {}",
            listed(&all)
        );
    }
    if zones.len() > ZONES_READ_MAX {
        dialogue.say(&format!(
            "The account has more than {ZONES_READ_MAX} zones, so kflare does not search them. If another cluster runs \
             kflare, use its registryZone."
        ))?;
        return select_zone(given, &all, dialogue);
    }
    let Search { with_registry, empty, unreadable } = search(reader, zones).await?;
    match (given, with_registry.as_slice()) {
        (Some(given), [_, ..]) if !with_registry.iter().any(|zone| zone == given) => bail!(
            "the account's ownership registry is in {}, and one in {given} would not see it; leave out --registry-zone",
            listed(&with_registry)
        ),
        (_, [_, _, ..]) => dialogue.say(&format!(
            "Warning: {} each have an ownership registry. Clusters that use different ones may delete each other's objects.",
            listed(&with_registry)
        ))?,
        (None, []) if !unreadable.is_empty() => {
            let unread = listed(&unreadable);
            let advice = format!(
                "the token may not read the records of {unread}; if another cluster has its registryZone there, give the \
                 token DNS: Edit on it, and otherwise pass --registry-zone with one of {}",
                listed(&empty)
            );
            dialogue.say(&format!("The token may not read the records of {unread}."))?;
            let answers = ["No".to_owned(), "Yes, or I do not know".to_owned()];
            if dialogue.select("Does another cluster have its registryZone there?", &answers, &advice)? != 0 {
                bail!("{advice}");
            }
        }
        _ => {}
    }
    let candidates = if with_registry.is_empty() { empty } else { with_registry };
    if candidates.is_empty() || given.is_some_and(|given| !candidates.iter().any(|zone| zone == given)) {
        bail!(
            "the ownership registry needs an active zone on which the token has DNS: Edit; choose another --registry-zone, or edit the token"
        );
    }
    select_zone(given, &candidates, dialogue)
}

fn select_zone(
    given: Option<&str>,
    zones: &[String],
    dialogue: &mut impl Dialogue,
) -> anyhow::Result<String> {
    let zone = match (given, zones) {
        (Some(given), _) => given,
        (None, [only]) => only,
        (None, _) => {
            let refusal =
                format!("the account has several zones; pass --registry-zone with one of {}", listed(zones));
            dialogue.say("kflare lists what it manages in a few TXT records. All clusters of the account keep them in one zone.")?;
            &zones[dialogue.select("Which zone?", zones, &refusal)?]
        }
    };
    dialogue.say(&format!("Zone of the ownership registry: {zone}"))?;
    Ok(zone.to_owned())
}
