//! Knows which Cloudflare accounts are frozen. The rest of the operator asks here.
//!
//! A freeze belongs to the account ID. Several CloudflareAccounts with one ID share tunnels, zones and units, and the default
//! tunnel may use none of them, so the annotation on any one of them freezes everything in that account.

use kinds::Key;
use model::resources::account_kind;
use model::{Member, MemberId};

use super::Cache;
use super::row::Row;

impl Cache {
    /// Returns the first CloudflareAccount that freezes the account with this ID.
    #[must_use]
    pub fn frozen_by(&self, account: &str) -> Option<&Key> {
        self.accounts_with_id(account).find(|(_, row)| row.seen.frozen_account.is_some()).map(|(key, _)| key)
    }

    /// The same for the account of a member.
    pub(crate) fn frozen_for(&self, member: &Member) -> Option<&Key> {
        self.frozen_by(self.external_id(account_kind(), &member.related.account.found()?.key())?)
    }

    /// Whether any account is frozen.
    pub(crate) fn has_frozen_account(&self) -> bool {
        self.accounts().any(|(_, row)| row.seen.frozen_account.is_some())
    }

    /// Returns the CloudflareAccounts with this account ID, and all resources below them.
    pub(crate) fn in_account(&self, account: &str) -> Vec<MemberId> {
        let roots = self.accounts_with_id(account);
        let mut all =
            Vec::from_iter(roots.map(|(key, _)| MemberId { kind: account_kind(), key: key.clone() }));
        let mut visited = 0;
        while let Some(parent) = all.get(visited).cloned() {
            let is_below = |child: &&MemberId| {
                let reference = kinds::kind(child.kind).and_then(|kind| kind.parent());
                reference.is_some_and(|reference| reference.kind == parent.kind)
            };
            all.extend(self.children(parent.kind, &parent.key).filter(is_below).cloned());
            visited += 1;
        }
        all
    }

    fn accounts_with_id(&self, account: &str) -> impl Iterator<Item = (&Key, &Row)> {
        let has_id =
            move |row: &Row| row.external.as_ref().is_some_and(|id| id.eq_ignore_ascii_case(account));
        self.accounts().filter(move |(_, row)| has_id(row))
    }

    fn accounts(&self) -> impl Iterator<Item = (&Key, &Row)> {
        let rows = self.stores.get(account_kind()).into_iter().flat_map(|store| &store.rows);
        rows.map(|(key, row)| (key, &**row))
    }
}
