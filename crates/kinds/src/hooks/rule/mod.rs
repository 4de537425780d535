//! The logic that all rule kinds share: the ref that identifies a resource's rule, the lists that it uses, and the
//! hooks, which follow the [`Form`](crate::table::Form) of each field in the kind's table.

mod body;
mod canonical;
mod export;
mod expression;
use sha2::{Digest, Sha256};

pub(crate) use self::body::{body, convert as to_wire};
pub(crate) use self::canonical::canonical;
pub(crate) use self::export::{convert as to_spec, export, title};
pub(crate) use self::expression::lists;
use crate::Key;

/// Builds the [`Hooks`](crate::table::Hooks) of the rule kind in a `static` [`Kind`](crate::Kind).
macro_rules! rule_hooks {
    ($kind:path) => {
        $crate::hooks::hooks! {
            $crate::table::Hooks::NONE;
            conversion {
                body: |spec, _| Ok($crate::hooks::rule::body(&$kind, spec)),
                canonical: |wire, _| $crate::hooks::rule::canonical(&$kind, wire),
                export: $crate::hooks::rule::export,
            }
            messages { title: $crate::hooks::rule::title }
        }
    };
}
pub(crate) use rule_hooks;

/// The start of the ref of every rule that kflare creates, in this cluster or another.
pub const REF_PREFIX: &str = "kflare-";

/// The number of hash bytes in a ref. The Go kflare uses the same, so its rules are found.
const REF_BYTES: usize = 16;

/// Returns the refs that identify a resource's rule in an instance, whose ID may be empty. New rules get the first. The
/// second is derived from the kind in lower case, and is recognized too.
#[must_use]
pub fn refs(instance: &str, kind: &str, key: &Key) -> [String; 2] {
    let separator = if instance.is_empty() { "" } else { "-" };
    [kind, &kind.to_lowercase()].map(|kind| {
        let hash = Sha256::digest(format!("{kind}/{}/{}", key.namespace, key.name));
        let digits = hex::encode(&hash[..REF_BYTES]);
        format!("{REF_PREFIX}{instance}{separator}{digits}")
    })
}

/// The inverse of [`refs`]: returns the ID of the instance in which the resource's rule has this ref.
#[must_use]
pub fn instance_of<'r>(reference: &'r str, kind: &str, key: &Key) -> Option<&'r str> {
    let instance = reference.strip_prefix(REF_PREFIX)?.rsplit_once('-').map_or("", |(instance, _)| instance);
    refs(instance, kind, key).iter().any(|known| known == reference).then_some(instance)
}
