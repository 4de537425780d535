//! Tracks when this process created a Cloudflare object or first saw an API token. Cloudflare may answer 403 shortly
//! after either, so the `resources` crate uses these times to decide whether to retry that error.

use std::collections::BTreeMap;

use jiff::Timestamp;
use model::{CredId, Credential, MemberId, Snapshot};

use crate::credentials::{Credentials, Tokens};
use crate::state::State;

/// Sets each member's `newest` time: the latest of when its own or a referenced object was created and when its token
/// was first seen. Call this after references and tokens have been resolved.
pub fn note(
    snapshot: &mut Snapshot,
    state: &State,
    credentials: &Credentials,
    tokens: &Tokens,
    now: Timestamp,
) {
    let timings = state.queue.timings();
    let seen = |(cred, token)| {
        let age = timings.age(credentials.token_age(token)?);
        Some((cred, now.checked_sub(age).ok()?))
    };
    let seen: BTreeMap<&CredId, Timestamp> = tokens.iter().filter_map(seen).collect();
    for (id, member) in &mut snapshot.members {
        let named = member.kind.references.iter().flat_map(|reference| {
            reference.targets(&member.object).map(|(_, key)| MemberId { kind: reference.kind, key })
        });
        let founded =
            std::iter::once(id.clone()).chain(named).filter_map(|id| state.parent_created_at(&id, now));
        let token = match &member.token.credential {
            Credential::Usable(cred) => seen.get(cred).copied(),
            _ => None,
        };
        member.newest = founded.chain(token).max();
    }
    model::context::flag_recent_members(snapshot, now);
}
