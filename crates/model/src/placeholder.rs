//! The IDs that a dry run gives to the objects that it would create.

use kinds::Key;

use crate::MemberId;

/// The prefix of every placeholder ID in a dry run. Placeholder IDs contain only RFC 3986 unreserved characters, so URL
/// encoding leaves them unchanged and they can be found in any text.
pub const STAND_IN: &str = "known-after-apply~";

/// Returns true for a placeholder ID from a dry run. No object with such an ID exists.
#[must_use]
pub fn is_placeholder_id(id: &str) -> bool {
    id.starts_with(STAND_IN)
}

/// Separates the parts of a placeholder ID. Kubernetes kinds and names cannot contain this character.
pub const PART: char = '~';

/// Returns a placeholder for the Cloudflare ID or Kubernetes UID of the object that a member creates.
#[must_use]
pub fn placeholder_id(member: &MemberId) -> String {
    let Key { namespace, name } = &member.key;
    format!("{STAND_IN}{}{PART}{namespace}{PART}{name}{PART}", member.kind)
}
