//! Hashes content for the status and for labels.

use sha2::{Digest, Sha256};

/// The number of hexadecimal digits in a short hash. It is only compared with the previous one, so 64 bits suffice.
const SHORT_DIGITS: usize = 16;

/// Returns the SHA-256 of the pieces in hexadecimal. Each is prefixed with its length, so that moving bytes from one
/// piece to the next changes the hash.
pub(crate) fn hash<'p>(pieces: impl IntoIterator<Item = &'p [u8]>) -> String {
    let mut hasher = Sha256::new();
    for piece in pieces {
        hasher.update((piece.len() as u64).to_be_bytes());
        hasher.update(piece);
    }
    hex::encode(hasher.finalize())
}

/// Returns the first 64 bits of that hash.
pub fn short_hash<'p>(pieces: impl IntoIterator<Item = &'p [u8]>) -> String {
    let mut hash = hash(pieces);
    hash.truncate(SHORT_DIGITS);
    hash
}
