//! Recognizes attempts to retain, observe or pause something that are misspelled or misplaced. The API server accepts
//! any annotation or label, so such a mistake would otherwise show only once the object is lost.

use std::collections::BTreeMap;
use std::fmt;

use kinds::names;
use kinds::resource::Meta;

/// A word may have one typo for this many letters. More would confuse `adoption-policy` with `deletion-policy`.
const LETTERS_PER_TYPO: usize = 4;

/// Marks a Namespace's annotations among its labels. No label or selector can contain a space.
const ANNOTATION: &str = "annotation ";

/// Values that turn a switch on.
pub const YES: [&str; 6] = ["true", "yes", "y", "on", "1", "enabled"];

/// Values that turn a switch off.
const NO: [&str; 6] = ["false", "no", "off", "0", "disabled", "never"];

/// Values of a policy that ask for no protection.
const PERMISSIVE: [&str; 5] = ["", "delete", "manage", "adopt", "adoptorcreate"];

/// What a protective annotation prevents.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Protection {
    /// The deletion of the Cloudflare object.
    Retain,
    /// Every write to Cloudflare.
    Observe,
    /// Every reconcile.
    Pause,
}

impl Protection {
    /// The annotation and the value that ask for it.
    #[must_use]
    pub const fn form(self) -> (&'static str, &'static str) {
        match self {
            Self::Retain => (names::DELETION_POLICY, "retain"),
            Self::Observe => (names::MANAGEMENT_POLICY, "observe"),
            Self::Pause => (names::PAUSED, "true"),
        }
    }

    /// The names that users give the policy, and their words for the protection, including those of similar tools.
    const fn vocabulary(self) -> (&'static [&'static str], &'static [&'static str]) {
        match self {
            Self::Retain => (
                &["deletionpolicy", "deletepolicy", "reclaimpolicy"],
                &[
                    "retain",
                    "keep",
                    "orphan",
                    "abandon",
                    "protect",
                    "protected",
                    "deletionprotection",
                    "preventdestroy",
                ],
            ),
            Self::Observe => {
                (&["managementpolicy", "managepolicy"], &["observe", "observeonly", "readonly", "dryrun"])
            }
            Self::Pause => (&[], &["paused", "pause", "suspend", "suspended"]),
        }
    }

    /// Whether a key's name and a value, both reduced to their letters, ask for this protection.
    fn is_meant(self, name: &str, value: &str, has_prefix: bool) -> bool {
        let (policies, words) = self.vocabulary();
        let is_on = || YES.contains(&value) || resembles(value, &["true"]);
        if !has_prefix {
            return resembles(name, policies) && resembles(value, words)
                || self == Self::Pause && name == "paused" && is_on();
        }
        let has = |parts: &[&str]| parts.iter().any(|part| name.contains(part));
        let prevents = self == Self::Retain && has(&["delet", "destroy", "prune"]);
        let is_negated = name.starts_with("no") || has(&["not", "dont", "never", "prevent", "skip", "block"]);
        if resembles(name, words)
            || words.iter().any(|word| name.starts_with(word)) && has(&["delet"])
            || prevents && is_negated
        {
            // An empty `paused` is how a template turns it off.
            return is_on() || resembles(value, words) || value.is_empty() && self != Self::Pause;
        }
        resembles(name, policies) && !PERMISSIVE.contains(&value)
            || prevents && NO.contains(&value)
            || has(&["pol", "delet", "manag", "mode", "pause"]) && resembles(value, words)
    }
}

/// An annotation or label that was meant to protect, but does not have the right form.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Attempt {
    /// What it asks for.
    pub protection: Protection,
    /// `annotation` or `label`.
    pub field: &'static str,
    /// Its key.
    pub key: String,
    value: String,
    /// The Namespace or account that has it, in place of the resource.
    holder: Option<String>,
}

impl fmt::Display for Attempt {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (Self { field, key, value, .. }, (name, right)) = (self, self.protection.form());
        write!(f, "{field} {key}: {value:?} ")?;
        match &self.holder {
            Some(holder) => write!(f, "does not belong on {holder}; annotate each resource with")?,
            None => write!(f, "is misspelled or misplaced; replace it with annotation")?,
        }
        write!(f, " {name}: {right:?}, or remove it")
    }
}

/// Returns the attempts in an object's own metadata.
pub fn attempts(metadata: &Meta) -> impl Iterator<Item = Attempt> {
    entries(metadata).flat_map(|entry| recognized(entry, None)).filter(|attempt| {
        let (name, right) = attempt.protection.form();
        // Any value of the management policy but `manage` forbids writes, and is reported with a reason of its own.
        let is_right = attempt.value == right || attempt.protection == Protection::Observe;
        !(attempt.field == "annotation" && attempt.key == name && is_right)
    })
}

/// Returns the first attempt at one protection in an object's own metadata.
#[must_use]
pub fn attempt(metadata: &Meta, protection: Protection) -> Option<Attempt> {
    attempts(metadata).find(|attempt| attempt.protection == protection)
}

/// Returns the attempts on a CloudflareAccount. It can be paused or frozen, but has no object to retain.
pub fn on_account(account: &Meta) -> impl Iterator<Item = Attempt> {
    let all = entries(account).flat_map(|entry| recognized(entry, Some(("account", &account.name))));
    all.filter(|attempt| attempt.protection == Protection::Retain)
}

/// Returns the attempts on a class of this kind, such as an IngressClass.
pub fn on_class(kind: &str, class: &Meta) -> impl Iterator<Item = Attempt> {
    entries(class).flat_map(move |entry| recognized(entry, Some((kind, &class.name))))
}

/// Returns the attempts on a Namespace, given its [`namespace_labels`].
pub fn on_namespace(name: &str, labels: &BTreeMap<String, String>) -> impl Iterator<Item = Attempt> {
    labels.iter().flat_map(move |(key, value)| {
        let (field, key) =
            key.strip_prefix(ANNOTATION).map_or(("label", key.as_str()), |key| ("annotation", key));
        recognized((field, key, value), Some(("Namespace", name)))
    })
}

/// The key of a Namespace's UID among its [`namespace_labels`]. No label can have it.
pub(crate) const NAMESPACE_UID: &str = " uid";

/// Likewise, the key of its deletion timestamp.
pub const NAMESPACE_DELETED: &str = " deleted";

/// Returns all that kflare keeps of a Namespace: its labels, and among them its UID, its deletion timestamp and its protective
/// annotations.
#[must_use]
pub fn namespace_labels(namespace: Meta) -> BTreeMap<String, String> {
    let uid = (!namespace.uid.is_empty()).then(|| (NAMESPACE_UID.to_owned(), namespace.uid));
    let deleted = namespace.deletion_timestamp.map(|time| (NAMESPACE_DELETED.to_owned(), time.to_string()));
    let annotations = namespace.annotations.into_iter();
    let kept = annotations.filter(|(key, value)| !recognized(("annotation", key, value), None).is_empty());
    kept.map(|(key, value)| (format!("{ANNOTATION}{key}"), value))
        .chain(namespace.labels)
        .chain(uid)
        .chain(deleted)
        .collect()
}

pub fn entries(metadata: &Meta) -> impl Iterator<Item = (&'static str, &str, &str)> {
    let fields = [("annotation", &metadata.annotations), ("label", &metadata.labels)].into_iter();
    fields.flat_map(|(field, all)| all.iter().map(move |(key, value)| (field, key.as_str(), value.as_str())))
}

fn recognized((field, key, value): (&'static str, &str, &str), holder: Option<(&str, &str)>) -> Vec<Attempt> {
    // This runs many times in each reconcile, so the keys that nearly every resource has are skipped first.
    if key.ends_with("-id")
        || key.contains("kubernetes.io/")
        || [names::CREATING, names::ADOPTED, names::RECONCILE_AT, names::SPEC_STAMP].contains(&key)
        || key == names::DELETION_POLICY && value == "delete"
        || key == names::ADOPTION_POLICY && ["adopt", "adopt-or-create"].contains(&value)
    {
        return Vec::new();
    }
    // Without kflare's prefix, a key on a Namespace is more likely to be another tool's.
    let Some((name, has_prefix)) = name_of(key).filter(|(_, has_prefix)| *has_prefix || holder.is_none())
    else {
        return Vec::new();
    };
    let word = letters(value);
    let all = [Protection::Retain, Protection::Observe, Protection::Pause].into_iter();
    all.filter(|protection| protection.is_meant(&name, &word, has_prefix))
        .map(|protection| {
            let holder = holder.map(|(kind, name)| format!("{kind} {name}"));
            Attempt { protection, field, key: key.to_owned(), value: value.to_owned(), holder }
        })
        .collect()
}

/// Returns the letters of a key's name, and whether it has a prefix. Returns `None` if the prefix is another tool's.
pub fn name_of(key: &str) -> Option<(String, bool)> {
    let Some((prefix, name)) = key.split_once('/') else {
        let all = letters(key);
        let name = all.strip_prefix("kflaredev").or_else(|| all.strip_prefix("kflare"));
        return Some((name.unwrap_or(&all).to_owned(), name.is_some()));
    };
    let is_ours = prefix == names::GROUP
        || resembles(&letters(prefix), &["kflaredev"])
        || prefix.split(['.', '-']).any(|word| resembles(&letters(word), &["kflare", "cloudflare"]));
    is_ours.then(|| (letters(name), true))
}

pub fn letters(text: &str) -> String {
    text.chars().filter(char::is_ascii_alphanumeric).map(|letter| letter.to_ascii_lowercase()).collect()
}

pub fn resembles(text: &str, words: &[&str]) -> bool {
    words.iter().any(|word| {
        let typos = word.len() / LETTERS_PER_TYPO;
        // Each letter that only one of them has takes a typo. That rules out most words, and the distance is slow.
        let has_letters =
            |of: &str, other: &str| of.chars().filter(|letter| !other.contains(*letter)).count() <= typos;
        word.len().abs_diff(text.len()) <= typos
            && has_letters(text, word)
            && has_letters(word, text)
            && (text == *word || strsim::osa_distance(text, word) <= typos)
    })
}

#[cfg(test)]
mod tests {
    use super::Protection::{Observe, Pause, Retain};
    use super::*;

    #[test]
    fn mistakes_are_recognized_and_unrelated_keys_are_not() {
        let table: [(&[Protection], &str); 4] = [
            (
                &[Retain],
                "kflare.dev/deletion-polcy=retain kflare.io/deletion-policy=retain deletion-policy=Retain \
                 kflare.dev/deletionPolicy=Orphan kflare.dev.deletion-policy=retain kflare.dev/retain=true \
                 kflare.dev/deletion-policy=retian kflare.dev/adoption-policy=retain kflare.dev/resource-policy=keep \
                 kflare.dev/retain-on-delete=true kflare.dev/do-not-delete=true kflare.dev/delete=false kflare.dev/retain= \
                 kfalre.dev/delete-policy=never cloudflare-tunnel-ingress-controller.strrl.dev/deletion-policy=retain",
            ),
            (
                &[Observe],
                "kflare.dev/managment-policy=observe kflare.dev/observe-only=true kflare.dev/adoption-policy=observe \
                 kflare/management-policies=Observe",
            ),
            (&[Pause], "kflare.dev/pause=true kflare.dev/paused=True kflare.dev/suspend=yes paused=true"),
            (
                &[],
                "kflare.dev/deletion-policy=retain kflare.dev/management-policy=observe kflare.dev/paused=true \
                 kflare.dev/paused=False kflare.dev/team=observe kflare.dev/deletion-polcy=delete app=keep \
                 kflare.dev/adotion-policy=adopt kflare.dev/managed-by=web kflare.dev/deletion-ticket=OPS-1 \
                 kflare.dev/paused= kflare.dev/prevent-deletion=false kflare.dev/deletion-protection=disabled \
                 helm.sh/resource-policy=keep example.com/deletion-policy=retain crossplane.io/paused=true",
            ),
        ];
        for (meant, entries) in table {
            for (key, value) in entries.split_whitespace().filter_map(|entry| entry.split_once('=')) {
                let metadata = Meta { annotations: [(key.into(), value.into())].into(), ..Meta::default() };
                assert_eq!(
                    Vec::from_iter(attempts(&metadata).map(|it| it.protection)),
                    meant,
                    "{key}={value}"
                );
            }
        }
    }
}
