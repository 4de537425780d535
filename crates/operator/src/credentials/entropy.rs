//! Provides the random bytes for secrets that kflare generates, such as tunnel secrets.

use std::fmt;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use k8s_openapi::ByteString;
use serde_json::{Value, json};

use crate::timings::jitter::splitmix;

/// The length of a secret. This is the Cloudflare API's minimum, and as strong as the TLS keys that protect it.
const SECRET_BYTES: usize = 32;

/// The source of random bytes for generated secrets.
#[derive(Clone, Default)]
pub enum Entropy {
    /// The operating system's secure random number generator.
    #[default]
    System,
    /// A seeded generator for reproducible runs. Its output is predictable, so use it only in simulations and tests.
    Seeded(Arc<AtomicU64>),
}

impl Entropy {
    /// Returns a deterministic source with this seed.
    #[must_use]
    pub fn seeded(seed: u64) -> Self {
        Self::Seeded(Arc::new(AtomicU64::new(seed)))
    }

    /// Generates a base64-encoded secret. Returns `None` if the operating system cannot provide random bytes.
    #[must_use]
    pub fn secret(&self) -> Option<Value> {
        let mut bytes = [0; SECRET_BYTES];
        match self {
            Self::System => crate::tls::provider().secure_random.fill(&mut bytes).ok()?,
            Self::Seeded(state) => {
                for word in bytes.chunks_mut(size_of::<u64>()) {
                    word.copy_from_slice(&splitmix(state.fetch_add(1, Ordering::Relaxed)).to_le_bytes());
                }
            }
        }
        Some(json!(ByteString(bytes.to_vec())))
    }
}

impl fmt::Debug for Entropy {
    /// Omits the seed, from which the secrets could be derived.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Entropy")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn secrets_are_32_bytes_and_no_two_are_alike() {
        for entropy in [Entropy::System, Entropy::seeded(7)] {
            let made: Vec<Value> = (0..3).filter_map(|_| entropy.secret()).collect();
            for secret in &made {
                let bytes: ByteString = serde_json::from_value(secret.clone()).unwrap();
                assert_eq!(bytes.0.len(), SECRET_BYTES);
            }
            assert!(made.len() == 3 && made[0] != made[1] && made[1] != made[2] && made[0] != made[2]);
        }
        assert_eq!(Entropy::seeded(7).secret(), Entropy::seeded(7).secret());
        assert_ne!(Entropy::seeded(7).secret(), Entropy::seeded(8).secret());
    }
}
