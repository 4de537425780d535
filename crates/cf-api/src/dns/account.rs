//! Builds the request that verifies an API token.
//!
//! It uses the `tokens/verify` endpoints, because `/user`, `/memberships` and the account list reject account-owned
//! tokens.

use crate::request::{Method, PathError, Request};

/// The owner of an API token. Each kind has its own verification endpoint.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum TokenKind {
    /// A user-owned token: `cfut_…`. An older token without a prefix probably is one, but may belong to an account.
    User,
    /// An account-owned token: `cfat_…`.
    Account,
}

impl TokenKind {
    /// Determines the kind of a token from its prefix.
    pub fn of(token: &str) -> TokenKind {
        if token.starts_with("cfat_") { TokenKind::Account } else { TokenKind::User }
    }
}

/// Builds the request that checks whether the token is active. Its result is `{id, status, expires_on?}`. `account` is
/// used only for account-owned tokens.
///
/// # Errors
/// [`PathError`] if the account ID is needed and is empty or malformed.
pub fn verify(kind: TokenKind, account: &str) -> Result<Request, PathError> {
    match kind {
        TokenKind::User => Request::new(Method::Get, "/user/tokens/verify", &[]),
        TokenKind::Account => Request::new(Method::Get, "/accounts/{account_id}/tokens/verify", &[account]),
    }
}
