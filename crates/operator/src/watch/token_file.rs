//! Follows the file in which the kubelet keeps the default tunnel's token current. That needs no right to read Secrets.

use std::path::PathBuf;
use std::sync::Arc;

use cf_api::token::Secret;

use crate::limits::TOKEN_FILE_INTERVAL;
use crate::state::Shared;
use crate::timings::Timings;

/// Replaces the token whenever the file has another.
pub async fn watch(file: PathBuf, shared: Arc<Shared>, timings: Timings) {
    let mut last = None;
    loop {
        let token = std::fs::read(&file).map_err(|error| error.to_string());
        let token = token.and_then(|bytes| Secret::parse(&bytes).map_err(|error| error.to_string()));
        let seen = Some(token.as_ref().map(Secret::fingerprint).map_err(String::clone));
        if seen != last {
            last = seen;
            match token {
                Ok(token) => replace(&shared, token),
                Err(why) => {
                    tracing::warn!(file = %file.display(), why, "cannot reload the token, so the last one stays in use")
                }
            }
        }
        tokio::time::sleep(timings.pause(TOKEN_FILE_INTERVAL)).await;
    }
}

fn replace(shared: &Shared, token: Secret) {
    let (mut state, mut is_new) = (shared.lock(), false);
    state.update_routing_index(|index, wakes| is_new = index.replace_default_token(token, wakes));
    if is_new {
        tracing::info!("the default tunnel has a new API token");
        state.wake_registry();
        shared.notify();
    }
}
