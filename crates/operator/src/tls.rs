//! Chooses the cryptography of every TLS connection.

use rustls::crypto::CryptoProvider;

/// The one provider of the process. With two, rustls panics at the first handshake.
#[must_use]
#[expect(
    deprecated,
    reason = "ring has no post-quantum key exchange, but aws-lc-rs takes four times as long to build"
)]
pub fn provider() -> CryptoProvider {
    rustls::crypto::ring::default_provider()
}
