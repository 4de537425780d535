//! Records when this process first saw each API token. A new token takes a while to propagate within Cloudflare, so the
//! `resources` crate retries authorization errors for a recently seen token.
//!
//! Only fingerprints and times are stored, never the tokens.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

use cf_api::token::{Fingerprint, Secret};
use tokio::time::Instant;

use crate::limits::TOKENS_SEEN_MAX;

#[derive(Clone, Copy, Debug)]
struct FirstSeen {
    first: Instant,
    last: Instant,
}

/// The tokens that this process has seen. The set is not persisted across restarts.
#[derive(Debug, Default)]
pub struct SeenTokens(Mutex<BTreeMap<Fingerprint, FirstSeen>>);

impl SeenTokens {
    /// Records a use of the token and returns when it was first seen.
    pub fn first(&self, token: &Secret) -> Instant {
        let now = Instant::now();
        // Ignore poisoning: the reconcile that panicked reports the bug, and the times remain valid.
        let mut seen = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let fingerprint = token.fingerprint();
        if seen.len() >= TOKENS_SEEN_MAX && !seen.contains_key(&fingerprint) {
            let longest_ago = seen.iter().min_by_key(|(_, sighting)| sighting.last).map(|(other, _)| *other);
            longest_ago.map(|other| seen.remove(&other));
        }
        let sighting = seen.entry(fingerprint).or_insert(FirstSeen { first: now, last: now });
        sighting.last = now;
        sighting.first
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    fn token(text: &str) -> Secret {
        Secret::parse(text.as_bytes()).unwrap()
    }

    #[tokio::test(start_paused = true)]
    async fn a_token_was_first_seen_when_any_secret_first_held_its_value() {
        let seen_tokens = SeenTokens::default();
        let first = seen_tokens.first(&token("one"));
        tokio::time::advance(Duration::from_secs(60)).await;
        assert_eq!(seen_tokens.first(&token("two")), Instant::now());
        assert_eq!(seen_tokens.first(&token("one")), first, "it is as old as before, wherever it stands now");
    }

    #[tokio::test(start_paused = true)]
    async fn tokens_that_nobody_uses_any_more_make_room() {
        let seen_tokens = SeenTokens::default();
        let used = seen_tokens.first(&token("used"));
        for number in 0..2 * TOKENS_SEEN_MAX {
            tokio::time::advance(Duration::from_secs(1)).await;
            seen_tokens.first(&token(&format!("rotated{number}")));
            assert_eq!(seen_tokens.first(&token("used")), used);
        }
        assert_eq!(seen_tokens.0.lock().unwrap().len(), TOKENS_SEEN_MAX);
    }
}
