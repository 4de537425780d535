//! Finds each token and what it is used for, and runs its checks.

use std::collections::BTreeSet;

use cf_api::token::Secret;
use kinds::json::as_text;
use kinds::names::routing::{POOL_KIND, RECORD_KIND, TUNNEL_KIND};
use kinds::{Key, Resource};
use model::resources::account_kind;
use model::{Credential, KeptObject, KeptObjects};
use operator::cache::object::token_place;
use operator::credentials::SecretRead;
use operator::reader::is_temporary;
use resources::shape::inventory::children;
use routing::index::TunnelSource;
use routing::types::recorded_tunnels::{RecordedDefault, rename_warning};
use routing::types::{DefaultTunnelAccess, Selection};
use serde_json::Value;

use super::report::{Report, Verdict};
use super::token::{TokenCheck, Uses, not_checked, why};
use super::tunnel_use::{Use, UsedTunnels};
use super::{Check, Resources, ZONE, ancestors, kept, probes, traffic};
use crate::cloudflare::is_in_zone;
use crate::cluster::leader;

const DEFAULT_TUNNEL: &str = "Default tunnel";

/// What a read cannot prove.
const WRITES: &str = "a read does not prove an Edit permission; `kflare selftest` tests writes";

const RESTART: &str = "the operator uses the token that it read at its start, so restart it if the token was replaced since; \
                       with --token-reload-file, that is not needed";

const FORBIDDEN: &str = "the operator's token is not checked, because you may not read its Secret";

/// How the operator finds the default tunnel.
#[derive(Clone, Copy)]
struct DefaultTunnel<'r> {
    name: &'r str,
    /// The annotations of its Lease. `None` if they could not be read.
    lease: Option<&'r Value>,
}

impl<'r> DefaultTunnel<'r> {
    fn recorded_id(self) -> Option<&'r str> {
        match RecordedDefault::of(self.lease?, self.name) {
            RecordedDefault::ForName(id) => Some(id),
            _ => None,
        }
    }

    /// Finds it among Cloudflare's tunnels, and reports a rename.
    fn find<'l>(self, report: &mut Report, live: &'l [Value]) -> Option<&'l Value> {
        let recorded = self.recorded_id().and_then(|id| live.iter().find(|tunnel| tunnel["id"] == id));
        let tunnel = recorded.or_else(|| live.iter().find(|tunnel| tunnel["name"] == self.name));
        match tunnel.map(|tunnel| as_text(&tunnel["name"])) {
            Some(present) if present != self.name => {
                report.add(Verdict::Warning, DEFAULT_TUNNEL, rename_warning(self.name, present));
            }
            None if self.lease.is_none() => {
                let doubt =
                    "cannot read the operator's Lease, which would show whether the tunnel was renamed";
                report.add(Verdict::Skipped, DEFAULT_TUNNEL, doubt);
            }
            _ => {}
        }
        tunnel
    }
}

/// What one token serves.
struct Served<'r> {
    /// The name of its account resource.
    account: Option<&'r str>,
    /// The default tunnel, if that uses this token.
    default_tunnel: Option<DefaultTunnel<'r>>,
    resources: &'r Resources,
    routes: &'r [(Selection, Resource)],
    used: &'r UsedTunnels,
    /// The sandbox serves its zones although they stay pending.
    is_sandbox: bool,
}

impl Check {
    /// Checks the token that the flags give the default tunnel.
    async fn default_token(&self, report: &mut Report, served: Served<'_>, check: &TokenCheck) {
        let (config, routes) = (&self.operator().config, served.routes);
        if check.is_active(report).await && check.has_account(report, None).await {
            served.check(report, check).await;
            let own_zone = config.registry.as_ref().map(|registry| registry.zone.as_str());
            check.ignored_registry(report, routes, own_zone).await;
        }
        if self.operator().deployment.is_some() && config.token_reload_file.is_none() {
            report.add(Verdict::Skipped, DEFAULT_TUNNEL, RESTART);
        }
    }

    pub(super) async fn accounts(
        &self,
        report: &mut Report,
        resources: &Resources,
        routes: &[(Selection, Resource)],
        is_sandbox: bool,
    ) {
        let (config, before) = (&self.operator().config, report.lines.len());
        let default = config.routing.as_ref().and_then(|it| it.flags.as_ref());
        let lease = leader::annotations(&self.client, &self.server, &self.operator().lease).await.ok();
        let kept =
            lease.as_ref().map(|annotations| KeptObjects::of(self.operator().lease.clone(), annotations));
        let (mut checked_accounts, mut existing) = (BTreeSet::new(), Vec::new());
        let default_tunnel = default.map(|flags| DefaultTunnel { name: &flags.name, lease: lease.as_ref() });
        let default_id = default_tunnel.and_then(DefaultTunnel::recorded_id);
        let used = &UsedTunnels::of(&self.snapshot, default_tunnel.map(|tunnel| tunnel.name), default_id);
        let mut default_account = None;
        self.operator().problems.iter().for_each(|it| report.add(Verdict::Failed, DEFAULT_TUNNEL, it));
        match default.map(|it| &it.access) {
            Some(_) if config.caller_token.as_ref().is_some_and(|caller| caller.has_default_tunnel) => {
                report.add(Verdict::Skipped, DEFAULT_TUNNEL, FORBIDDEN);
            }
            Some(DefaultTunnelAccess::Given { account, token }) => {
                let served = Served { account: None, default_tunnel, resources, routes, used, is_sandbox };
                let check = TokenCheck::new(DEFAULT_TUNNEL, account, token.clone(), &self.cloudflare, config);
                self.default_token(report, served, &check).await;
            }
            Some(DefaultTunnelAccess::Account(name)) => default_account = Some(name),
            Some(DefaultTunnelAccess::Unsaid) | None => {}
        }
        for (kind, account) in resources.values() {
            let Some((secret, key)) = kind.secret.and_then(|it| token_place(&it, account)) else { continue };
            let name = &account.metadata.name;
            let (subject, id) =
                (format!("{} {name}", kind.name), kind.external_id(account).unwrap_or_default());
            let default_tunnel = default_account.take_if(|it| *it == name).and(default_tunnel);
            let token = self
                .token(&secret, &key, id)
                .await
                .map_err(|(verdict, why)| report.add(verdict, &subject, why));
            let Ok(token) = token else { continue };
            let check = TokenCheck::new(&subject, id, token, &self.cloudflare, config);
            if check.is_active(report).await && check.has_account(report, Some(kind)).await {
                Served { account: Some(name), default_tunnel, resources, routes, used, is_sandbox }
                    .check(report, &check)
                    .await;
                let is_first = checked_accounts.insert(id);
                // The first token of an account stands in for a CloudflareAccount that is gone.
                let is_own = |object: &&KeptObject| {
                    let is_orphan = !resources.contains_key(&(kind.name, Key::new("", &object.account_ref)));
                    object.account == id && (object.account_ref == **name || is_first && is_orphan)
                };
                let own = Vec::from_iter(kept.iter().flat_map(KeptObjects::iter).filter(is_own));
                let read = async |list: &_| check.objects_of(list).await;
                existing.extend(kept::existing(own, &Vec::from_iter(resources.values()), read).await);
            }
        }
        if !checked_accounts.is_empty() {
            kept::report(report, &existing, kept.as_ref());
        }
        if let Some(name) = default_account {
            let problem =
                format!("CloudflareAccount {name} is not found; create it, or correct cloudflare.accountRef");
            report.add(Verdict::Failed, DEFAULT_TUNNEL, problem);
        }
        if report.lines.len() > before {
            report.add(Verdict::Skipped, "Writes", WRITES);
        } else {
            self.without_tokens(report);
        }
    }

    fn without_tokens(&self, report: &mut Report) {
        if self.snapshot.unread.contains_key(account_kind()) {
            report.add(
                Verdict::Skipped,
                "Tokens",
                "not checked, because the CloudflareAccounts could not be listed",
            );
        } else {
            let advice = "none found; create a CloudflareAccount, or configure the default tunnel";
            report.add(Verdict::Warning, "Tokens", advice);
        }
    }

    /// Returns the operator's token for the account with this ID, or the line that says why it is not checked.
    async fn token(&self, secret: &Key, key: &str, account: &str) -> Result<Secret, (Verdict, String)> {
        let secrets =
            operator::reader::credentials(self.client.clone(), &self.cloudflare, &self.operator().config);
        let read = secrets.read(secret, tokio::time::Instant::now()).await;
        let problem = match &read {
            SecretRead::Missing => format!("Secret {secret} does not exist; create it, or correct the spec"),
            SecretRead::Forbidden(_) | SecretRead::Unknown(_) => {
                let (Credential::Unknown(why), _) = secrets.token((secret, key), account, &read).await else {
                    return Err((Verdict::Skipped, FORBIDDEN.to_owned()));
                };
                format!("not checked: cannot read Secret {secret}: {why}")
            }
            SecretRead::Found(content) => match content.entries.get(key) {
                Some(Ok(token)) => return Ok(token.clone()),
                Some(Err(error)) => format!("Secret {secret}: {error}"),
                None => format!("Secret {secret} has no key {key}; add it, or name another key in the spec"),
            },
        };
        Err((Verdict::Failed, problem))
    }
}

impl Served<'_> {
    async fn check(&self, report: &mut Report, token: &TokenCheck) {
        let (mut uses, mut zone_ids, mut tunnels) = (Uses::new(), BTreeSet::new(), Vec::new());
        let mut pools = Vec::new();
        for entry @ (kind, resource) in self.resources.values() {
            let chain = Vec::from_iter(ancestors(self.resources, entry).skip(1));
            let root = chain
                .last()
                .filter(|(kind, it)| kind.secret.is_some() && Some(&*it.metadata.name) == self.account);
            let Some((of, parent)) = root.and(chain.first()) else { continue };
            let (of, parent) = match zone_scope(kind, resource) {
                Some(zone) if let Some((of, zone)) = self.resources.get(&(ZONE, zone.clone())) => (of, zone),
                Some(_) => continue,
                None => (of, parent),
            };
            // A parent that is not in Cloudflare yet has nothing to read.
            let Some(id) = of.shown_id(parent) else { continue };
            let headers = of.headers(parent).map(|(name, value)| (name, value.to_owned())).collect();
            uses.insert((kind.name, id.to_owned()), (format!("{} {}", of.name, parent.key()), headers));
            match (kind.name, kind.shown_id(resource)) {
                (ZONE, Some(id)) => drop(zone_ids.insert(id)),
                (TUNNEL_KIND, Some(id)) => tunnels.push((resource.key(), id)),
                (POOL_KIND, Some(id)) => pools.push((resource.key(), id)),
                _ => {}
            }
        }
        let routes = self.routes.iter().filter(|(via, _)| match via {
            Selection::DefaultTunnel => self.default_tunnel.is_some(),
            Selection::Tunnel(key) => tunnels.iter().any(|(tunnel, _)| tunnel == key),
            _ => false,
        });
        let hosts = Vec::from_iter(routes.flat_map(|(_, route)| {
            let manages_dns = !kinds::names::ingress::disables_dns(&route.metadata);
            traffic::hosts(route).map(move |host| (host, manages_dns))
        }));
        if self.default_tunnel.is_some() || !hosts.is_empty() {
            let account = ("the account".to_owned(), Vec::new());
            uses.extend([ZONE, TUNNEL_KIND].map(|it| ((it, token.account.clone()), account.clone())));
        }
        let mut zones = Vec::new();
        for zone in token.objects_in_use(report, ZONE, &uses).await.unwrap_or_default() {
            let (id, name) = (as_text(&zone["id"]), as_text(&zone["name"]));
            let is_routed = hosts.iter().any(|(host, _)| is_in_zone(host, name));
            let has_records = hosts.iter().any(|(host, manages_dns)| *manages_dns && is_in_zone(host, name));
            uses.extend(has_records.then(|| ((RECORD_KIND, id.to_owned()), (name.to_owned(), Vec::new()))));
            zones.extend(
                (is_routed || zone_ids.contains(id)).then(|| (zone.clone(), is_routed && !self.is_sandbox)),
            );
        }
        token.products(report, &uses).await;
        traffic::zones(report, &token.subject, &zones);
        probes::check(report, token, &pools).await;
        let Some(live) = token.objects_in_use(report, TUNNEL_KIND, &uses).await else { return };
        self.tunnels(report, &live, tunnels);
    }

    /// Checks the default tunnel, and these Tunnels with their IDs, against the account's `live` tunnels.
    fn tunnels(&self, report: &mut Report, live: &[Value], tunnels: Vec<(Key, &str)>) {
        let used_by = |selection: Selection, tunnel: Option<&Value>| match tunnel {
            _ if self.routes.iter().any(|(via, _)| *via == selection) => Use::Routes,
            Some(tunnel) => self.used.of_tunnel(tunnel),
            None => Use::Nothing,
        };
        if let Some(default) = self.default_tunnel {
            let tunnel = default.find(report, live);
            let used_by = used_by(Selection::DefaultTunnel, tunnel);
            traffic::tunnel(report, TunnelSource::Default, DEFAULT_TUNNEL, tunnel, used_by);
        }
        for (key, id) in tunnels {
            let (subject, tunnel) =
                (format!("{TUNNEL_KIND} {key}"), live.iter().find(|tunnel| tunnel["id"] == id));
            let used_by = used_by(Selection::Tunnel(key.clone()), tunnel);
            traffic::tunnel(report, TunnelSource::Tunnel(key), &subject, tunnel, used_by);
        }
    }
}

/// Returns the Zone on which a resource needs its permission, in place of the account.
fn zone_scope(kind: &kinds::Kind, resource: &Resource) -> Option<Key> {
    let routes = kind.routes.zone.filter(|zone| zone.needs_zone_permission)?;
    let reference = kind.references.iter().find(|reference| reference.field == routes.reference)?;
    reference.targets(resource).next().map(|(_, key)| key)
}

/// Checks a token without a cluster. No product is in use, so it says whether the token is enough for the quick start.
pub(super) async fn alone(report: &mut Report, mut token: TokenCheck) {
    let seen = if token.account.is_empty() { token.accounts_of_zones().await } else { Ok(Vec::new()) };
    if let Ok([only]) = seen.as_deref() {
        token.account.clone_from(only);
    }
    let is_active = token.is_active(report).await;
    if is_active && let Err(fault) = &seen {
        not_checked(report, "Account", "find it from the token's zones", fault);
    }
    if token.account.is_empty() {
        let advice = "set CLOUDFLARE_ACCOUNT_ID to check the products, or to verify an account API token";
        return report.add(Verdict::Skipped, "Account", advice);
    }
    if !is_active || !token.has_account(report, None).await {
        return;
    }
    let zones = token.objects(ZONE).await;
    let sees_no_zone = zones.as_ref().is_ok_and(Vec::is_empty);
    let zones = zones
        .map_err(|fault| not_checked(report, &token.subject, "list the zones", &fault))
        .unwrap_or_default();
    let mut reads_any = !zones.is_empty();
    let account = kinds::KINDS.iter().copied().find(|kind| kind.secret.is_some());
    // A token that may read no zone still gets an empty list of them.
    for kind in account.into_iter().flat_map(children).filter(|kind| kind.name != ZONE) {
        if reads_any {
            break;
        }
        match token.read(kind, &token.account, &[]).await {
            Ok(()) => reads_any = true,
            Err(fault) if is_temporary(&fault) => {
                let problem = format!("cannot read {}: {}", kind.name, why(&fault));
                return report.add(Verdict::Failed, &token.subject, problem);
            }
            Err(_) => {}
        }
    }
    if !reads_any {
        report.add(
            Verdict::Failed,
            &token.subject,
            "it can read nothing; check the account ID, and the token's permissions",
        );
    } else if sees_no_zone {
        report.add(Verdict::Warning, &token.subject, "it sees no zone; DNS and Ingresses need Zone: Read");
    }
    traffic::zones(report, &token.subject, &Vec::from_iter(zones.iter().map(|zone| (zone.clone(), false))));
    token.first_steps(report, &zones).await;
    report.add(Verdict::Skipped, "Writes", WRITES);
}
