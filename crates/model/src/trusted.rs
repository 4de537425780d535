//! Defines [`TrustedNamespaces`], which divides a cluster into administrators and tenants.

use std::collections::BTreeSet;

/// The value of `--trusted-namespaces`, with the operator's namespace. Without the flag, it is empty and there is no tenant.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TrustedNamespaces(BTreeSet<String>);

impl TrustedNamespaces {
    /// Takes the listed namespaces, and the operator's own.
    #[must_use]
    pub fn new<'n>(listed: impl IntoIterator<Item = &'n str>, operator: &str) -> Self {
        let mut all: BTreeSet<String> =
            listed.into_iter().filter(|name| !name.is_empty()).map(str::to_owned).collect();
        if !all.is_empty() {
            all.insert(operator.to_owned());
        }
        Self(all)
    }

    /// Whether the flag is set.
    #[must_use]
    pub fn is_set(&self) -> bool {
        !self.0.is_empty()
    }

    /// Whether a namespace gets only its own Services and free hosts.
    #[must_use]
    pub fn is_tenant(&self, namespace: &str) -> bool {
        self.is_set() && !namespace.is_empty() && !self.0.contains(namespace)
    }

    /// The trusted namespaces.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.0.iter().map(String::as_str)
    }
}
