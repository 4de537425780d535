//! The logic that all rule kinds share: the ref that identifies a resource's rule, and the lists that it uses.

mod expression;

use sha2::{Digest, Sha256};

pub(crate) use self::expression::lists;
use crate::Key;

/// The start of the ref of every rule that kflare creates, in this cluster or another.
pub const REF_PREFIX: &str = "kflare-";

/// The number of hash bytes in a ref. The Go kflare uses the same, so its rules are found.
const REF_BYTES: usize = 16;

/// Returns the refs that identify a resource's rule. New rules get the first. The second is derived from the kind in
/// lower case, and is recognized too.
#[must_use]
pub fn refs(kind: &str, key: &Key) -> [String; 2] {
    [kind, &kind.to_lowercase()].map(|kind| {
        let hash = Sha256::digest(format!("{kind}/{}/{}", key.namespace, key.name));
        let digits: String = hash.iter().take(REF_BYTES).map(|byte| format!("{byte:02x}")).collect();
        format!("{REF_PREFIX}{digits}")
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_ref_is_a_hash_of_kind_namespace_and_name() {
        let key = Key::new("default", "block-bots");
        let [written, lower_case] = refs("WAFCustomRule", &key);
        assert_eq!(written, "kflare-d22522b05ec0262cae0c348189ada31a");
        assert_ne!(lower_case, written);
        assert_eq!(lower_case, refs("wafcustomrule", &key)[0]);
    }
}
