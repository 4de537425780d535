//! Finds in Kubernetes what a registry needs: this cluster's identity, the accounts with their tokens, and what they hold.

use std::collections::BTreeSet;

use cf_api::token::Secret;
use k8s_openapi::api::core::v1::Namespace;
use kinds::Resource;
use kube::Api;
use model::registry::{Holdings, Identity, Registry};
use model::resources::account_kind;
use model::{CredId, MemberId};
use tokio::time::Instant;

use crate::cache::{Cache, object};
use crate::config::RegistryConfig;
use crate::credentials::flag_token;
use crate::reconcile::Context;
use crate::reconcile::gather::{self, AccessSource};
use crate::state::State;

/// Where a token of an account is.
pub(super) enum TokenSource {
    Flag(Secret),
    Account(AccessSource),
}

/// Reads this cluster's identity. Without the operator's namespace, as in a plan without a cluster, it is that of a new one.
pub(crate) async fn identity(client: &kube::Client, config: &RegistryConfig) -> Result<Identity, String> {
    let name = &config.lease.namespace;
    let namespace = Api::<Namespace>::all(client.clone()).get_opt(name).await.map_err(|error| {
        let why = if let kube::Error::Api(status) = &error { &status.message } else { "no valid response" };
        format!("cannot read namespace {name}, which identifies this cluster: {why}")
    })?;
    let metadata = object::meta(namespace.unwrap_or_default().metadata);
    let namespace = Resource { metadata, ..Resource::default() };
    let identity = Identity::new(&config.owner, config.name.as_deref(), &namespace, &config.lease.name);
    Ok(Identity { priority: config.priority, fails_over: config.fails_over, ..identity })
}

/// Returns the zone that one of an account's CloudflareAccounts names in place of `--registry-zone`.
pub(crate) fn zone_of<'r>(accounts: impl IntoIterator<Item = &'r Resource>) -> Option<String> {
    accounts.into_iter().find_map(|account| account.spec_str("/registryZone")).map(str::to_owned)
}

pub(super) fn zone(cache: &Cache, account: &str) -> Option<String> {
    zone_of(&Vec::from_iter(
        accounts(cache, account).filter_map(|it| cache.get(it.kind, &it.key).found().cloned()),
    ))
}

/// Returns true if the status of one of an account's CloudflareAccounts says that this cluster has a peer.
pub(super) fn had_peers(cache: &Cache, account: &str) -> bool {
    accounts(cache, account).any(|it| {
        let found = cache.get(it.kind, &it.key);
        found.found().is_some_and(|account| account.condition_of(kinds::names::HAS_PEERS).is_some())
    })
}

/// Returns the CloudflareAccounts with this account ID.
pub(super) fn accounts<'c>(cache: &'c Cache, id: &'c str) -> impl Iterator<Item = MemberId> + 'c {
    cache.all(account_kind()).filter(move |it| cache.external_id(it.kind, &it.key) == Some(id))
}

pub(super) fn account_ids(state: &State) -> BTreeSet<String> {
    let ids = state.cache.external_ids(account_kind()).into_iter().map(str::to_owned);
    ids.chain(state.flag_credentials().map(|(account, _)| account.clone())).collect()
}

/// Returns what this cluster holds in a registry's account.
pub(super) fn holdings(state: &State, registry: &Registry) -> Holdings {
    let routes = state.routing.as_ref().map_or(Some(BTreeSet::new()), |index| index.route_holders(registry));
    Holdings { routes, ..state.cache.holdings(registry) }
}

/// Returns the tokens that may reach the account with this ID.
pub(super) fn tokens(state: &State, id: &str) -> Vec<TokenSource> {
    let cache = &state.cache;
    let places =
        accounts(cache, id).filter_map(|it| gather::place(cache, kinds::kind(it.kind)?, &it.key).ok());
    let places = places.filter(|place| cache.settings.allows_secrets_in(&place.token.0.namespace));
    let flag = state
        .flag_credentials()
        .filter(|(account, _)| *account == id)
        .map(|(_, token)| TokenSource::Flag(token.clone()));
    flag.into_iter().chain(places.map(TokenSource::Account)).collect()
}

pub(super) async fn token(context: &Context, source: &TokenSource) -> Result<(CredId, Secret), String> {
    match source {
        TokenSource::Flag(token) => Ok((flag_token(), token.clone())),
        TokenSource::Account(place) => {
            let access = gather::access(place.clone(), &context.credentials, Instant::now()).await;
            access.map(|access| (access.cred, access.token)).map_err(|hold| hold.message)
        }
    }
}
