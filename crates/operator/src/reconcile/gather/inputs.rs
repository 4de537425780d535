//! Reads the ConfigMaps and Secrets whose data a reconcile needs, such as a Worker's code. The watches hold
//! metadata only, and nothing but a DNSPublisher's list of records is kept after the reconcile.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use futures::StreamExt;
use k8s_openapi::api::core::v1::{ConfigMap, Secret};
use kinds::Key;
use kinds::names::TOKEN_PROTECTION_FINALIZER;
use kinds::table::{Lifecycle, Source};
use kinds::upload::Data;
use kube::{Api, Client};
use model::{Credential, Lookup, Member, MemberId, Snapshot};
use routing::publisher::ConfigMaps;

use crate::cache::object::{meta, token_place};
use crate::limits::MAX_CONCURRENT_SECRET_READS;
use crate::reconcile::send::is_forbidden;
use crate::state::{Shared, State};

/// Adds the inputs of each member to the snapshot, reading each object once. Call it after the tokens have been read.
/// Returns the Secrets that the API server has forbidden to read.
pub async fn inputs(snapshot: &mut Snapshot, client: &Client, shared: &Shared) -> BTreeSet<Key> {
    let wanted: BTreeSet<(Source, Key)> = snapshot.members.values().flat_map(needed).collect();
    let read = |(source, key): (Source, Key)| async move {
        let read = read_current(client, shared, source, &key).await;
        ((source, key), read)
    };
    let found: BTreeMap<(Source, Key), InputRead> =
        futures::stream::iter(wanted).map(read).buffered(MAX_CONCURRENT_SECRET_READS).collect().await;
    let data = |source, key: &Key| {
        found.get(&(source, key.clone())).map(|read| read.data.clone()).unwrap_or_default()
    };
    for member in snapshot.members.values_mut() {
        if member.kind.lifecycle == Lifecycle::Publishing {
            let config_maps = ConfigMaps::parse(&member.object, |key| data(Source::ConfigMap, key));
            shared.lock().cache.sources.config_maps.insert(member.object.key(), config_maps);
            continue;
        }
        for (source, key) in needed(member) {
            member.stored.inputs.insert((source, key.name.to_string()), data(source, &key));
        }
        member.stored.token_keys = token_keys(member, shared);
    }
    let forbidden =
        found.into_iter().filter(|((source, _), read)| *source == Source::Secret && read.is_forbidden);
    forbidden.map(|((_, key), _)| key).collect()
}

/// Returns the keys of Secrets that the member selects and that hold one of kflare's API tokens.
fn token_keys(member: &Member, shared: &Shared) -> Vec<(Key, String)> {
    let mut found = Vec::new();
    for input in member.kind.inputs.iter().filter(|input| input.source == Source::Secret) {
        for (place, secret) in input.targets(&member.object) {
            let read = member.stored.inputs.get(&(Source::Secret, secret.name.to_string()));
            let data = read.and_then(Lookup::found).map(Arc::as_ref);
            for (_, entry) in input.required_keys(&member.object, &place) {
                if holds_token(&shared.lock(), &secret, entry, data) {
                    found.push((secret.clone(), entry.to_owned()));
                }
            }
        }
    }
    found
}

fn holds_token(state: &State, secret: &Key, entry: &str, data: Option<&Data>) -> bool {
    let token_of = |user: &MemberId| {
        let reference = kinds::kind(user.kind)?.secret?;
        token_place(&reference, state.cache.get(user.kind, &user.key).found()?)
    };
    let places = state.cache.users_of_secret(secret).filter_map(token_of);
    let named = Vec::from_iter(places.filter(|(key, _)| key == secret).map(|(_, name)| name));
    if named.iter().any(|name| name == entry) {
        return true;
    }
    let Some(data) = data else { return false };
    // An account that this operator does not watch may use any of the keys.
    let is_protected = data.metadata.finalizers.iter().any(|name| name == TOKEN_PROTECTION_FINALIZER);
    // The flags have the token, but not the name of its Secret.
    let is_of_flags = (state.flag_credentials().zip(data.entries.get(entry)))
        .is_some_and(|((_, token), value)| token.expose() == value.trim_ascii());
    is_protected && named.is_empty() || is_of_flags
}

/// The outcome of reading a ConfigMap or Secret.
struct InputRead {
    data: Lookup<Arc<Data>>,
    is_forbidden: bool,
}

impl InputRead {
    fn unknown(why: &str) -> Self {
        Self { data: Lookup::Unknown(why.to_owned()), is_forbidden: false }
    }
}

/// Returns the objects to read for a member. One that is paused or waiting for a reference has no token, and needs none.
/// A publisher always needs them, because they decide which namespace owns a host.
fn needed(member: &Member) -> Vec<(Source, Key)> {
    // A member that is being deleted needs them too, because its edits are applied while the deletion waits.
    let is_active = matches!(member.token.credential, Credential::Usable(_));
    if !is_active && member.kind.lifecycle != Lifecycle::Publishing {
        return Vec::new();
    }
    let inputs = member.kind.inputs.iter();
    inputs.flat_map(|input| input.targets(&member.object).map(|(_, key)| (input.source, key))).collect()
}

async fn read_current(client: &Client, shared: &Shared, source: Source, key: &Key) -> InputRead {
    if shared.lock().cache.scope.for_routing().excludes(&key.namespace) {
        return InputRead::unknown("--watch-namespaces does not list its namespace");
    }
    let read = fetch(client, source, key).await;
    match &read.data {
        // Uploading what a lagging proxy or cache returned would roll the object back until its next change.
        Lookup::Found(data)
            if shared.lock().cache.is_superseded(source, key, &data.metadata.resource_version) =>
        {
            InputRead::unknown("it has changed since the version that was read")
        }
        _ => read,
    }
}

/// Reads one ConfigMap or Secret.
pub async fn read_input(client: &Client, source: Source, key: &Key) -> Lookup<Arc<Data>> {
    fetch(client, source, key).await.data
}

async fn fetch(client: &Client, source: Source, key: &Key) -> InputRead {
    let (client, namespace, name) = (client.clone(), &key.namespace, &key.name);
    let found = match source {
        Source::ConfigMap => {
            Api::namespaced(client, namespace).get_opt(name).await.map(|it| it.map(of_config_map))
        }
        Source::Secret => Api::namespaced(client, namespace).get_opt(name).await.map(|it| it.map(of_secret)),
    };
    let is_forbidden = found.as_ref().is_err_and(is_forbidden);
    let data = match found {
        Ok(Some(data)) => Lookup::Found(Arc::new(data)),
        Ok(None) => Lookup::Missing,
        // Pass on only the API server's message, because a decoding error could quote Secret data.
        Err(kube::Error::Api(status)) => Lookup::Unknown(status.message.clone()),
        Err(_) => Lookup::Unknown("no valid response from the Kubernetes API server".to_owned()),
    };
    InputRead { data, is_forbidden }
}

fn of_config_map(object: ConfigMap) -> Data {
    let texts = object.data.into_iter().flatten().map(|(key, text)| (key, text.into_bytes().into()));
    let binaries = object.binary_data.into_iter().flatten().map(|(key, bytes)| (key, bytes.0.into()));
    Data { metadata: meta(object.metadata), entries: texts.chain(binaries).collect(), assumed: None }
}

fn of_secret(object: Secret) -> Data {
    let entries = object.data.into_iter().flatten().map(|(key, bytes)| (key, bytes.0.into()));
    Data { metadata: meta(object.metadata), entries: entries.collect(), assumed: None }
}
