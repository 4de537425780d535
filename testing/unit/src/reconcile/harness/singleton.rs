//! Fakes a Cloudflare document that exists once per parent and is managed by one resource, such as a tunnel's
//! configuration.

use model::{Outcome, ReadFault, ReadResponse, Reply};
use serde_json::{Value, json};

use super::{TUNNEL, World, error};

/// True for the place of such a document.
pub(super) fn is_whole(path: &str) -> bool {
    path.ends_with("/configurations")
}

impl World {
    /// What is at the place, if such a document is.
    pub(super) fn whole(&self, path: &str) -> Option<ReadResponse> {
        is_whole(path).then(|| match self.live.first() {
            Some(live) => ReadResponse::One(live.clone()),
            None => {
                let never = error(404, 1055, "Configuration for tunnel not found");
                ReadResponse::Failed(ReadFault::Api(never))
            }
        })
    }

    /// Cloudflare counts what is written, and keeps nothing of what was there.
    pub(super) fn write_whole(&mut self, body: &Value) -> Outcome {
        let version = self.live.first().and_then(|live| live["version"].as_i64()).unwrap_or_default();
        let written = json!({"tunnel_id": TUNNEL, "version": version + 1, "config": body["config"]});
        self.live = vec![written.clone()];
        if self.lost.iter().any(|word| body.to_string().contains(word)) {
            return Outcome::Unknown(cf_api::error::TransportFailure::Timeout);
        }
        Outcome::Done(Reply::Cloudflare(written))
    }
}
