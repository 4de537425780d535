//! Opens the registries for a command such as `kflare clusters`, which has no caches and no reconciles.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use cf_api::token::Secret;
use kinds::Resource;
use kube::Api;
use kube::api::ListParams;
use model::registry::{Cluster, Identity, Registry, UNWRITTEN};
use model::resources::account_kind;
use routing::types::DefaultTunnelAccess;
use serde_json::Value;
use tokio::time::Instant;

use crate::cache::object::{self, Object};
use crate::cloudflare::Cloudflare;
use crate::cloudflare::transport::Transport;
use crate::config::{Config, RegistryConfig};
use crate::credentials::flag_token;
use crate::leader::Lease;
use crate::reader::Reader;
use crate::reconcile::registry::client::Client;
use crate::reconcile::registry::sources;
use crate::timings::deadline::{Parked, ReconcileTimer};

/// The registry of one account, as a command has read it.
pub struct Opened {
    /// [`Registry::read_error`] says whether the read failed.
    pub registry: Registry,
    /// The account's CloudflareAccounts.
    pub accounts: Vec<Resource>,
    /// A read-only client for each of the account's tokens.
    pub readers: Vec<Reader>,
    cloudflare: Cloudflare,
    tokens: Vec<Secret>,
    timeout: Duration,
}

impl Opened {
    /// Reads the registries of the operator's accounts.
    ///
    /// # Errors
    /// Fails if the cluster cannot be read.
    pub async fn all(
        kube: &kube::Client,
        transport: &Transport,
        config: &Config,
        flags: &RegistryConfig,
    ) -> Result<Vec<Self>, String> {
        let identity = sources::identity(kube, flags).await?;
        let mut found: BTreeMap<String, (Vec<Resource>, Vec<Secret>)> = BTreeMap::new();
        let default = config.routing.as_ref().and_then(|it| it.flags.as_ref());
        if let Some(DefaultTunnelAccess::Given { account, token }) = default.map(|it| &it.access) {
            found.entry(account.clone()).or_default().1.push(token.clone());
        }
        let secrets = crate::reader::credentials(kube.clone(), transport, config);
        for kind in config.kinds.iter().filter(|kind| kind.name == account_kind()) {
            let listed = match Api::<Object>::all_with(kube.clone(), &object::api_resource(kind))
                .list(&ListParams::default())
                .await
            {
                Ok(listed) => listed.items,
                // An operator that serves only routes needs neither the CRDs nor rights for them.
                Err(kube::Error::Api(status))
                    if status.code == 404 || status.code == 403 && !found.is_empty() =>
                {
                    continue;
                }
                Err(error) => return Err(format!("cannot list each {}: {error}", kind.name)),
            };
            for account in listed.into_iter().map(Resource::from).filter(|it| config.scope.includes(kind, it))
            {
                let id = kind.external_id(&account).unwrap_or_default();
                let (accounts, tokens) = found.entry(id.to_owned()).or_default();
                if let Some((secret, key)) = kind.secret.and_then(|it| object::token_place(&it, &account)) {
                    let read = secrets.read(&secret, Instant::now()).await;
                    let (_, token) = secrets.token((&secret, &key), id, &read).await;
                    tokens.extend(token.map(|(_, token)| token));
                }
                accounts.push(account);
            }
        }
        let mut all = Vec::new();
        for (account, (accounts, tokens)) in found {
            let zone = sources::zone_of(&accounts).unwrap_or_else(|| flags.zone.clone());
            all.push(Self {
                accounts,
                ..Self::read(transport, config, identity.clone(), (account, zone), tokens).await
            });
        }
        Ok(all)
    }

    /// Reads the registry in an account's zone with the first token that can.
    pub async fn read(
        transport: &Transport,
        config: &Config,
        identity: Identity,
        (account, zone): (String, String),
        tokens: Vec<Secret>,
    ) -> Self {
        let (clock, timeout) = (Arc::clone(&config.clock), config.timings.cloudflare_request);
        let cloudflare =
            Cloudflare::new(transport.clone(), clock, Arc::default(), timeout, Lease::unneeded());
        let registry = Registry { account, zone, identity, now: (config.clock)(), ..Registry::default() };
        let readers =
            tokens.iter().map(|token| Reader::new(transport.clone(), token.clone(), config)).collect();
        let mut opened = Self {
            registry,
            accounts: Vec::new(),
            readers,
            cloudflare,
            tokens,
            timeout: config.reconcile_timeout,
        };
        opened.registry.unread = opened.with_any_token(None).await.err();
        opened
    }

    /// Lists the names of the account's tunnels by their ID. The registry has only hashes, and a token may not see any tunnel.
    pub async fn tunnels(&self) -> BTreeMap<String, String> {
        for token in &self.tokens {
            let time = &ReconcileTimer::start(self.timeout, Parked::default());
            let client = Client { cloudflare: &self.cloudflare, token, cred: &flag_token(), time };
            if let Ok(tunnels) = client.tunnels(&self.registry.account).await {
                let name = |tunnel: Value| {
                    Some((tunnel["id"].as_str()?.to_owned(), tunnel["name"].as_str()?.to_owned()))
                };
                return tunnels.iter().filter_map(name).collect();
            }
        }
        BTreeMap::new()
    }

    /// Deletes a cluster's records.
    ///
    /// # Errors
    /// Fails if no token can do that.
    pub async fn forget(&mut self, cluster: &str) -> Result<(), String> {
        let done = self.with_any_token(Some(cluster)).await;
        done.map_err(|why| format!("{UNWRITTEN} {}: {why}", self.registry.zone))
    }

    /// Reads the registry, and then deletes the records of the cluster with this ID.
    async fn with_any_token(&mut self, forgotten: Option<&str>) -> Result<(), String> {
        let mut result = Err(crate::reconcile::registry::NO_TOKEN.to_owned());
        for token in &self.tokens {
            let time = &ReconcileTimer::start(self.timeout, Parked::default());
            let client = Client { cloudflare: &self.cloudflare, token, cred: &flag_token(), time };
            result = client.read(&mut self.registry, false).await;
            let cluster = self.registry.clusters.iter().find(|it| Some(&*it.id) == forgotten);
            if let (Ok(()), Some(changes)) = (&result, cluster.map(Cluster::removal)) {
                result = client.write(&mut self.registry, &changes).await.map_err(|error| error.why);
            }
            if result.is_ok() {
                break;
            }
        }
        result
    }
}
