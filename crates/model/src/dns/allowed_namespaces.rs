//! Parses `kflare.dev/allowed-namespaces`, with which the owner of a host shares it.

use std::collections::BTreeSet;

use kinds::Resource;
use kinds::names::ALLOWED_NAMESPACES;

/// The namespaces that may use a host.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct AllowedNamespaces(BTreeSet<String>);

impl AllowedNamespaces {
    /// Reads the annotation, which lists namespaces separated by commas, or has `*` for all.
    pub fn of(object: &Resource) -> Option<Self> {
        let list = object.annotation(ALLOWED_NAMESPACES)?;
        Some(Self(list.split(',').map(|name| name.trim().to_owned()).collect()))
    }

    pub fn includes(&self, namespace: &str) -> bool {
        self.0.contains("*") || self.0.contains(namespace)
    }

    pub fn add(&mut self, namespace: &str) {
        self.0.insert(namespace.to_owned());
    }

    pub fn add_all(&mut self, other: &Self) {
        self.0.extend(other.0.iter().cloned());
    }
}
