//! Remembers that the operator has seen a registry which it does not use, so that its accounts can say so.

use model::resources::account_kind;

use super::State;

impl State {
    /// Stores the warning about one list of records, or that it has none.
    pub(crate) fn note_ignored_registry(&mut self, account: &str, list: String, warning: Option<String>) {
        let before = self.ignored_registry(account).map(str::to_owned);
        let key = (account.to_owned(), list);
        match warning.filter(|_| !self.cache.settings.observes_only) {
            Some(warning) => self.ignored_registries.insert(key, warning),
            None => self.ignored_registries.remove(&key),
        };
        let warning = self.ignored_registry(account);
        if warning == before.as_deref() {
            return;
        }
        if let Some(warning) = warning {
            tracing::warn!("{warning}");
        }
        let accounts = self.cache.all(account_kind());
        self.wake_all(
            accounts.filter(|it| self.cache.external_id(it.kind, &it.key) == Some(account)).collect(),
        );
    }

    /// Returns the warning for the account with this ID.
    pub(crate) fn ignored_registry(&self, account: &str) -> Option<&str> {
        self.ignored_registries.iter().find(|((id, _), _)| id == account).map(|(_, warning)| warning.as_str())
    }
}
