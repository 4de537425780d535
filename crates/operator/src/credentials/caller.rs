//! Lets a command read Cloudflare with its caller's own token, where the caller may not read the operator's.
//!
//! Only a forbidden Secret is replaced. A missing or malformed one stops the operator too, which the command must show.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, PoisonError};

use cf_api::token::{Secret, TokenError};
use futures::future::BoxFuture;
use kinds::Key;
use kinds::names::TOKEN_VARIABLE;
use model::message::listed;

/// Reads the account with this ID, and returns why that failed.
pub type AccountRead = Box<dyn Fn(Secret, String) -> BoxFuture<'static, Result<(), String>> + Send + Sync>;

/// The token of a command's caller, who may have none. Clones share what was replaced.
#[derive(Clone, Default)]
pub struct CallerToken {
    token: Option<Result<Secret, TokenError>>,
    /// Whether it has replaced the token of the default tunnel.
    pub has_default_tunnel: bool,
    replaced: Arc<Mutex<BTreeSet<Key>>>,
    /// The outcome of reading each account with the token, by the account's ID.
    accounts: Arc<tokio::sync::Mutex<BTreeMap<String, Result<(), String>>>>,
}

impl CallerToken {
    /// A malformed token is an error only once it is needed, because other tools use the same variable.
    #[must_use]
    pub fn new(token: Option<&str>) -> Self {
        Self { token: token.map(|token| Secret::parse(token.as_bytes())), ..Self::default() }
    }

    /// Whether this is the caller's token.
    #[must_use]
    pub fn is(&self, other: &Secret) -> bool {
        matches!(&self.token, Some(Ok(token)) if token == other)
    }

    /// Records that the token is used in place of a Secret's.
    pub fn replace(&self, secret: &Key) {
        self.replaced.lock().unwrap_or_else(PoisonError::into_inner).insert(secret.clone());
    }

    /// Says which Secrets the token has replaced so far, if any.
    #[must_use]
    pub fn note(&self) -> Option<String> {
        let replaced = self.replaced.lock().unwrap_or_else(PoisonError::into_inner);
        let secrets = Vec::from_iter(replaced.iter().map(|key| format!("Secret {key}")));
        (!secrets.is_empty())
            .then(|| format!("you may not read {}, so {TOKEN_VARIABLE} is used instead", listed(&secrets)))
    }

    /// Returns the token to use for an account whose Secret is forbidden, or the advice for the error.
    ///
    /// The account is read first. Cloudflare shows a token of another account empty lists, which would look like absent objects.
    pub(super) async fn for_account(
        &self,
        secret: &Key,
        account: &str,
        read: &AccountRead,
    ) -> Result<Secret, String> {
        let token = match &self.token {
            None => return Err(format!("set {TOKEN_VARIABLE} to a token that may read the account")),
            Some(Err(error)) => return Err(format!("{TOKEN_VARIABLE} cannot replace it, because {error}")),
            Some(Ok(token)) => token,
        };
        let mut accounts = self.accounts.lock().await;
        let outcome = match accounts.get(account) {
            Some(outcome) => outcome.clone(),
            None => read(token.clone(), account.to_owned()).await,
        };
        accounts.insert(account.to_owned(), outcome.clone());
        outcome.map_err(|why| {
            format!(
                "{TOKEN_VARIABLE} cannot replace it without \"Account Settings: Read\" on that account: {why}"
            )
        })?;
        self.replace(secret);
        Ok(token.clone())
    }
}
