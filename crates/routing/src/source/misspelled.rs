//! Makes misspelled or misplaced protective annotations of a route take effect.

use kinds::names::DELETION_POLICY;
use kinds::resource::Meta;
use model::protective::{self, Attempt, YES, entries, letters, name_of, resembles};

use super::access;
use crate::types::protection::{apply, warn};
use crate::types::sources::key;

/// The protective annotations that only routes have, each with its protective value and the names that users give it.
/// Any file protects as a CA.
const SETTINGS: [(&str, Option<&str>, &[&str]); 4] = [
    (key::DISABLE_DNS_MANAGEMENT, Some("true"), &["disablednsmanagement", "disabledns"]),
    (key::PROXY_SSL_VERIFY, Some("on"), &["proxysslverify", "sslverify", "tlsverify"]),
    (key::NO_TLS_VERIFY, Some("false"), &["notlsverify"]),
    (key::CA_POOL, None, &["capool"]),
];

/// Corrects the mistakes in a route's own metadata.
pub(super) fn correct(metadata: &mut Meta, deletion_guards: bool) {
    access::note_mistake(metadata);
    // An invalid value of the deletion policy already holds the route.
    let is_invalid = |one: &Attempt| one.field == "annotation" && one.key == DELETION_POLICY;
    let attempts: Vec<Attempt> = protective::attempts(metadata).filter(|one| !is_invalid(one)).collect();
    for attempt in attempts.iter().filter(|attempt| attempt.field == "annotation") {
        metadata.annotations.remove(&attempt.key);
    }
    attempts.iter().for_each(|attempt| apply(metadata, attempt, attempt.protection, deletion_guards));
    let written = metadata.clone();
    for (field, wrong, value) in entries(&written) {
        let is_known = field == "annotation" && key::is_annotation(wrong);
        let Some((right, meant)) = setting(wrong, value).filter(|_| !is_known) else { continue };
        if field == "annotation" {
            metadata.annotations.remove(wrong);
        }
        warn(
            metadata,
            format!(
                "{field} {wrong}: {value:?} is misspelled or misplaced; replace it with annotation {right}: {meant:?}, or remove it"
            ),
        );
        let exclusive = [key::PROXY_SSL_VERIFY, key::NO_TLS_VERIFY];
        let is_set = |key: &&'static str| key::forms(metadata, key).next().is_some();
        if is_set(&right) || exclusive.contains(&right) && exclusive.iter().any(is_set) {
            continue;
        }
        metadata.annotations.insert(right.to_owned(), meant.to_owned());
        if right == key::DISABLE_DNS_MANAGEMENT {
            // A guess must not delete the CNAMEs that exist.
            metadata.annotations.insert(DELETION_POLICY.to_owned(), "retain".to_owned());
        }
    }
}

/// The annotation and value that a key and value ask for, if they protect.
fn setting<'v>(key: &str, value: &'v str) -> Option<(&'static str, &'v str)> {
    let ((name, _), word) = (name_of(key)?, letters(value));
    // The first letter tells `enable` from `disable`, and `tls-verify` from `no-tls-verify`.
    let is_like = |one: &&str| one.get(..1) == name.get(..1) && resembles(&name, &[one]);
    let (right, meant, _) = SETTINGS.into_iter().find(|(.., names)| names.iter().any(is_like))?;
    let protects = match meant {
        Some("false") => ["false", "no", "off", "0"].contains(&word.as_str()),
        Some(_) => YES.contains(&word.as_str()),
        None => value.starts_with('/'),
    };
    protects.then_some((right, meant.unwrap_or(value)))
}
