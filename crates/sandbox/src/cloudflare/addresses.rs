//! Names the addresses that Cloudflare gives to Workers and buckets. They depend only on names, so that every run has the same.

/// Characters of the account ID that make its workers.dev subdomain unique.
const SUBDOMAIN_DIGITS: usize = 8;

/// The parameters of the 128-bit FNV-1a hash.
const FNV_OFFSET: u128 = 0x6c62_272e_07bb_0142_62b8_2175_6295_c58d;
const FNV_PRIME: u128 = 0x0100_0000_0000_0000_0000_013b;

/// Returns the subdomain at `workers.dev` of the account with this ID.
#[must_use]
pub fn workers_subdomain(account: &str) -> String {
    format!("sandbox-{}", account.get(..SUBDOMAIN_DIGITS).unwrap_or_default())
}

/// Returns the ID of a bucket, which its `r2.dev` address has. `key` is that of its [`CloudObject`](super::CloudObject).
#[must_use]
pub fn bucket_id(account: &str, key: &str) -> String {
    let bytes = key.bytes().chain(account.bytes());
    let hash = bytes.fold(FNV_OFFSET, |hash, byte| (hash ^ u128::from(byte)).wrapping_mul(FNV_PRIME));
    format!("{hash:032x}")
}
