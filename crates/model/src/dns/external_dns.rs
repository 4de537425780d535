//! Reads and names the TXT records with which external-dns, or a DNSPublisher, marks a record as its own.

use std::collections::BTreeMap;

use kinds::hooks::external_dns::{HERITAGE, TYPES};
use serde::Deserialize;

use super::record::LiveRecord;
use crate::RouteKey;

/// Stands for the record's type in a prefix or suffix.
const TYPE: &str = "%{record_type}";

/// An ownership TXT record.
#[derive(Clone, Copy, Debug)]
pub struct OwnershipTxt<'r> {
    pub record: &'r LiveRecord,
    pub owner: &'r str,
    /// The object that the record was made for, as `source/namespace/name`.
    pub resource: &'r str,
}

impl<'r> OwnershipTxt<'r> {
    pub(crate) fn read(record: &'r LiveRecord) -> Option<Self> {
        let labels = || record.content.trim_matches('"').split(',');
        let label = |name| labels().find_map(|it| it.strip_prefix(name)).unwrap_or_default();
        (record.kind == "TXT" && labels().any(|it| it == HERITAGE)).then(|| Self {
            record,
            owner: label("external-dns/owner="),
            resource: label("external-dns/resource="),
        })
    }

    pub fn namespace(&self) -> &'r str {
        self.resource.split('/').nth(1).unwrap_or_default()
    }
}

/// The word for a kind in a [`OwnershipTxt::resource`].
pub fn source_name(kind: &str) -> String {
    if kind == "DNSEndpoint" { "crd".to_owned() } else { kind.to_ascii_lowercase() }
}

/// The [`OwnershipTxt::resource`] of an object.
pub fn resource(key: &RouteKey) -> String {
    format!("{}/{key}", source_name(key.kind))
}

/// The settings of one owner's TXT records.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(rename_all = "camelCase", default, deny_unknown_fields)]
pub struct TxtRegistry {
    #[serde(rename = "ownerID")]
    pub owner: String,
    prefix: String,
    suffix: String,
    wildcard_replacement: String,
}

impl TxtRegistry {
    /// Whether a host would share its TXT record with the wildcard beside it.
    pub fn is_ambiguous(&self, host: &str) -> bool {
        host.split('.').next().is_some_and(|label| label.eq_ignore_ascii_case(&self.wildcard_replacement))
    }

    /// The content of a TXT record. external-dns finds the record to delete by this exact text, with its quotes.
    pub fn content(&self, resource: &str) -> String {
        format!("\"{HERITAGE},external-dns/owner={},external-dns/resource={resource}\"", self.owner)
    }

    /// The name of the TXT record for a host's records of one type. Without a type, it is the name before version 0.12.
    pub fn name(&self, host: &str, kind: &str) -> String {
        let (label, rest) = host.split_once('.').unwrap_or((host, ""));
        let label = if label == "*" && !self.wildcard_replacement.is_empty() {
            &self.wildcard_replacement
        } else {
            label
        };
        let [prefix, suffix] = [&self.prefix, &self.suffix].map(|affix| affix.replace(TYPE, kind));
        let has_type = kind.is_empty() || self.prefix.contains(TYPE) || self.suffix.contains(TYPE);
        let typed = if has_type { String::new() } else { format!("{kind}-") };
        format!("{prefix}{typed}{label}{suffix}.{rest}").to_ascii_lowercase()
    }

    /// The inverse of [`Self::name`]: the hosts whose records of this type could have a TXT record with this name.
    pub fn hosts(&self, name: &str, kind: &str) -> Vec<String> {
        // A stand-in for the first label shows what surrounds it. No DNS name has a space.
        let pattern = self.name(" .", kind);
        let Some((before, after)) = pattern.split_once(' ') else { return Vec::new() };
        let Some(name) = name.strip_prefix(before) else { return Vec::new() };
        let mut hosts = Vec::new();
        for (end, _) in name.match_indices(after) {
            let (label, rest) = (&name[..end], &name[end + after.len()..]);
            if !label.is_empty() && !label.contains('.') {
                let label = if label.eq_ignore_ascii_case(&self.wildcard_replacement) { "*" } else { label };
                hosts.push(format!("{label}.{rest}"));
            }
        }
        hosts
    }

    /// The TXT records for a host's records of one type, the deciding one first. `all` has a zone's TXT records by name.
    pub(crate) fn find<'r>(
        &self,
        all: &BTreeMap<&str, Vec<OwnershipTxt<'r>>>,
        host: &str,
        kind: &str,
    ) -> Vec<OwnershipTxt<'r>> {
        // The old name of the host `a-www` is the new name for the A records of `www`.
        let is_typed = host.split_once('-').is_some_and(|(word, _)| TYPES.contains(&word));
        let old = (["A", "CNAME"].contains(&kind) && !is_typed).then_some("");
        let named = |kind| {
            let mut txts = all.get(&*self.name(host, kind)).cloned().unwrap_or_default();
            txts.sort_by_key(|it| it.owner == self.owner);
            txts
        };
        [kind].into_iter().chain(old).flat_map(named).collect()
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn names_are_those_of_external_dns() {
        for (settings, host, kind, name) in [
            (json!({}), "app.example.com", "A", "a-app.example.com"),
            (json!({}), "example.com", "AAAA", "aaaa-example.com"),
            (json!({"prefix": "k8s."}), "app.example.com", "CNAME", "k8s.cname-app.example.com"),
            (json!({"prefix": "K8s."}), "app.example.com", "", "k8s.app.example.com"),
            (json!({"prefix": "k8s.%{record_type}-"}), "app.example.com", "A", "k8s.a-app.example.com"),
            (json!({"prefix": "k8s-%{record_type}."}), "example.com", "MX", "k8s-mx.example.com"),
            (json!({"suffix": "-txt"}), "a.b.example.com", "A", "a-a-txt.b.example.com"),
            (json!({"wildcardReplacement": "any"}), "*.example.com", "A", "a-any.example.com"),
        ] {
            let registry: TxtRegistry = serde_json::from_value(settings).unwrap();
            assert_eq!(registry.name(host, kind), name);
            assert_eq!(registry.hosts(name, kind), [host]);
        }
    }
}
