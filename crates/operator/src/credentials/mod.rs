//! Reads Cloudflare API tokens from Kubernetes Secrets when a reconcile needs them.
//!
//! Concurrent reconciles share one read, and its result is discarded after a few seconds, so a rotated token takes
//! effect without a restart. The `resources` crate decides how to handle a missing or malformed token.

pub mod caller;
pub mod entropy;
pub mod first_seen;
pub mod rejected;

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use cf_api::token::{Secret, TokenError};
use futures::FutureExt;
use futures::future::{BoxFuture, Shared};
use kinds::{Key, Resource};
use kube::{Api, Client};
use model::{CredId, Credential, ExistingSecret, Lookup, namespace_owner};
use tokio::task::JoinSet;
use tokio::time::Instant;

use self::caller::{AccountRead, CallerToken};
use self::first_seen::SeenTokens;
use crate::cache::object;
use crate::limits::{SECRET_READ_COALESCE_DELAY, SECRET_READ_REUSE_WINDOW};

/// The API tokens of one reconcile, by Secret and key. They are dropped when the reconcile ends.
pub type Tokens = BTreeMap<CredId, Secret>;

/// Identifies the token given with `--cloudflare-api-token`. A Secret always has a namespace, so none has this ID.
#[must_use]
pub fn flag_token() -> CredId {
    CredId::new(&Key::new("", "flags"), "cloudflare-api-token")
}

/// The parsed content of a Secret.
pub struct Content {
    is_immutable: bool,
    has_namespace_owner: bool,
    /// The Secret's metadata. Spec and status are null.
    pub secret: Resource,
    /// The UIDs in its owner references, except its Namespace's.
    pub owners: Vec<String>,
    /// Each data entry parsed as a token, or the parse error.
    pub entries: BTreeMap<String, Result<Secret, TokenError>>,
    /// The checksum of each value, also of one that is no token.
    pub checksums: BTreeMap<String, String>,
}

/// The result of reading a Secret.
#[derive(Clone)]
pub enum SecretRead {
    /// The Secret exists.
    Found(Arc<Content>),
    /// The Secret does not exist.
    Missing,
    /// The API server does not allow the read, and gave this message.
    Forbidden(String),
    /// The read failed. The message never contains Secret data.
    Unknown(String),
}

impl SecretRead {
    /// Returns only the Secret's metadata.
    #[must_use]
    pub fn metadata(&self) -> Lookup<Resource> {
        match self {
            Self::Found(content) => Lookup::Found(content.secret.clone()),
            Self::Missing => Lookup::Missing,
            Self::Forbidden(why) | Self::Unknown(why) => Lookup::Unknown(why.clone()),
        }
    }
}

/// A pending, running or finished read of a Secret that several callers can await.
#[derive(Clone)]
struct SharedRead {
    /// The earliest time at which the request is sent.
    begins: Instant,
    read: Shared<BoxFuture<'static, SecretRead>>,
}

impl SharedRead {
    /// Returns true if a caller that needs data no older than `asked` can reuse this read. A failed read is not reused,
    /// because a retry may succeed.
    fn serves(&self, asked: Instant) -> bool {
        asked <= self.begins
            && !matches!(self.read.peek(), Some(SecretRead::Forbidden(_) | SecretRead::Unknown(_)))
    }
}

/// Reads Secrets. Callers that were queued before a read of the same Secret started share that read.
pub struct Credentials {
    client: Client,
    timeout: Duration,
    /// When each token was first seen, or `None` if token age is not tracked.
    seen_tokens: Option<SeenTokens>,
    /// The latest read of each Secret, kept for a few seconds.
    recent: Arc<Mutex<BTreeMap<Key, SharedRead>>>,
    /// The tasks that expire entries of `recent`. They are aborted when this struct is dropped.
    expiry_tasks: Mutex<JoinSet<()>>,
    /// Set for a command.
    caller: Option<(CallerToken, AccountRead)>,
}

impl Credentials {
    /// Creates a reader that uses `client`. Without `seen_tokens`, no token counts as new.
    #[must_use]
    pub fn new(client: Client, timeout: Duration, seen_tokens: Option<SeenTokens>) -> Self {
        let (recent, expiry_tasks) = Default::default();
        Self { client, timeout, seen_tokens, recent, expiry_tasks, caller: None }
    }

    /// Uses the caller's token in place of those in forbidden Secrets.
    #[must_use]
    pub(crate) fn with_caller(self, caller: CallerToken, read: AccountRead) -> Self {
        Self { caller: Some((caller, read)), ..self }
    }

    /// The token of the caller, if this reads for a command.
    pub(crate) fn caller(&self) -> Option<&CallerToken> {
        self.caller.as_ref().map(|(caller, _)| caller)
    }

    /// Returns the API token for the account with this ID, given the read of its Secret, or describes why there is none.
    pub async fn token(
        &self,
        (key, entry): (&Key, &str),
        account: &str,
        read: &SecretRead,
    ) -> (Credential, Option<(CredId, Secret)>) {
        let (SecretRead::Forbidden(why), Some((caller, read_account))) = (read, &self.caller) else {
            return credential(key, entry, read);
        };
        match Box::pin(caller.for_account(key, account, read_account)).await {
            Ok(token) => (Credential::Usable(CredId::of_caller()), Some((CredId::of_caller(), token))),
            Err(advice) => (Credential::Unknown(format!("{why}; {advice}")), None),
        }
    }

    /// Reads a Secret, reusing a recent read only if it started no earlier than `asked`.
    pub async fn read(&self, key: &Key, asked: Instant) -> SecretRead {
        let reading = {
            let mut recent = self.recent.lock().unwrap_or_else(PoisonError::into_inner);
            match recent.get(key).filter(|reading| reading.serves(asked)) {
                Some(reading) => reading.clone(),
                None => {
                    let reading = self.begin(key.clone());
                    recent.insert(key.clone(), reading.clone());
                    reading
                }
            }
        };
        reading.read.await
    }

    /// Drops the recent read of a Secret that kflare has written since.
    pub fn forget(&self, key: &Key) {
        self.recent.lock().unwrap_or_else(PoisonError::into_inner).remove(key);
    }

    /// Returns how long ago this process first saw a token, or `None` if token age is not tracked.
    #[must_use]
    pub fn token_age(&self, token: &Secret) -> Option<Duration> {
        Some(self.seen_tokens.as_ref()?.first(token).elapsed())
    }

    fn begin(&self, key: Key) -> SharedRead {
        let (client, timeout) = (self.client.clone(), self.timeout);
        let begins = Instant::now() + SECRET_READ_COALESCE_DELAY;
        self.expire_later(key.clone());
        let read = async move {
            tokio::time::sleep_until(begins).await;
            let read = tokio::time::timeout(timeout, fetch(&client, &key)).await;
            read.unwrap_or_else(|_| SecretRead::Unknown("request timed out".to_owned()))
        };
        SharedRead { begins, read: read.boxed().shared() }
    }

    /// Schedules the removal of a new read from `recent` once it is too old to be reused.
    fn expire_later(&self, key: Key) {
        let recent = Arc::clone(&self.recent);
        let mut expiry_tasks = self.expiry_tasks.lock().unwrap_or_else(PoisonError::into_inner);
        while expiry_tasks.try_join_next().is_some() {}
        expiry_tasks.spawn(async move {
            tokio::time::sleep(SECRET_READ_COALESCE_DELAY + SECRET_READ_REUSE_WINDOW).await;
            let mut recent = recent.lock().unwrap_or_else(PoisonError::into_inner);
            if recent.get(&key).is_some_and(|reading| reading.begins.elapsed() >= SECRET_READ_REUSE_WINDOW) {
                recent.remove(&key);
            }
        });
    }
}

async fn fetch(client: &Client, key: &Key) -> SecretRead {
    let api: Api<k8s_openapi::api::core::v1::Secret> = Api::namespaced(client.clone(), &key.namespace);
    match api.get_opt(&key.name).await {
        Ok(Some(secret)) => {
            let is_immutable = secret.immutable == Some(true);
            let entries = secret.data.unwrap_or_default();
            let checksums = entries
                .iter()
                .map(|(name, value)| (name.clone(), ExistingSecret::checksum(&value.0)))
                .collect();
            let entries = entries.into_iter().map(|(name, value)| (name, Secret::parse(&value.0))).collect();
            let (namespaces, others): (Vec<_>, Vec<_>) = secret
                .metadata
                .owner_references
                .iter()
                .flatten()
                .partition(|it| it.kind == namespace_owner::KIND);
            let has_namespace_owner = !namespaces.is_empty();
            let owners = others.into_iter().map(|owner| owner.uid.clone()).collect();
            let secret = Resource { metadata: object::meta(secret.metadata), ..Resource::default() };
            SecretRead::Found(Arc::new(Content {
                secret,
                owners,
                entries,
                checksums,
                is_immutable,
                has_namespace_owner,
            }))
        }
        Ok(None) => SecretRead::Missing,
        // Pass on only the API server's message, because a decoding error could quote Secret data.
        Err(kube::Error::Api(status)) if status.code == http::StatusCode::FORBIDDEN => {
            SecretRead::Forbidden(status.message.clone())
        }
        Err(kube::Error::Api(status)) => SecretRead::Unknown(status.message.clone()),
        Err(_) => SecretRead::Unknown("no valid response from the Kubernetes API server".to_owned()),
    }
}

/// Interprets the read of a Secret that kflare manages for a resource.
#[must_use]
pub fn kept(issued: &kinds::table::IssuedSecret, read: &SecretRead) -> Lookup<ExistingSecret> {
    match read {
        SecretRead::Missing => Lookup::Missing,
        SecretRead::Forbidden(why) | SecretRead::Unknown(why) => Lookup::Unknown(why.clone()),
        SecretRead::Found(content) => Lookup::Found(ExistingSecret {
            secret: content.secret.clone(),
            owners: content.owners.clone(),
            has_namespace_owner: content.has_namespace_owner,
            is_immutable: content.is_immutable,
            checksums: content.checksums.clone(),
            value: content.entries.get(issued.key).and_then(|value| value.as_ref().ok()).cloned(),
            id: issued
                .id_key
                .and_then(|key| content.entries.get(key)?.as_ref().ok())
                .map(|id| String::from_utf8_lossy(id.expose()).into_owned()),
        }),
    }
}

/// Extracts the API token at data key `entry` from the read of Secret `key`, or describes why there is none.
fn credential(key: &Key, entry: &str, read: &SecretRead) -> (Credential, Option<(CredId, Secret)>) {
    let entries = match read {
        SecretRead::Missing => return (Credential::SecretMissing(key.clone()), None),
        SecretRead::Forbidden(why) | SecretRead::Unknown(why) => {
            return (Credential::Unknown(why.clone()), None);
        }
        SecretRead::Found(content) => &content.entries,
    };
    match entries.get(entry) {
        None | Some(Err(TokenError::Empty)) => (Credential::KeyMissing(key.clone(), entry.to_owned()), None),
        Some(Err(error)) => (Credential::Malformed(key.clone(), error.to_string()), None),
        Some(Ok(token)) => {
            let id = CredId::new(key, entry);
            (Credential::Usable(id.clone()), Some((id, token.clone())))
        }
    }
}

#[cfg(test)]
mod tests;
