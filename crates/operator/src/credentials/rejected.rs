//! Limits retries after Cloudflare rejects an API token. For each token and kind, only one resource (the probe)
//! retries. The others (the followers) wait and are requeued when the token is accepted again.
//!
//! The probe role rotates from unit to unit, because a token may have gained access to one zone but not another. This
//! module only assigns the roles. The queue and its routing decide when to retry and which other events requeue the
//! resources.
//!
//! # Guarantees
//! - Followers always have a probe. If the probe stops retrying, a follower replaces it.
//! - An entry is removed with its last member.

use std::collections::{BTreeMap, BTreeSet};

use model::{CredId, MemberId};

/// The evidence from one reconcile about a member's API token.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TokenVerdict {
    /// Cloudflare rejected the token.
    Refused,
    /// Cloudflare accepted the token, even if the request failed for another reason.
    Accepted,
    /// There is no conclusive response yet, and the member will retry on its own.
    Open,
    /// There is no evidence and the member will not retry, for example because it is paused or its spec is invalid.
    Nothing,
}

#[derive(Debug)]
struct Waiting {
    probe: MemberId,
    followers: BTreeSet<MemberId>,
    tries: u64,
}

/// The members that are waiting for each rejected token, by token and kind.
#[derive(Debug, Default)]
pub struct RejectedTokens {
    waiting: BTreeMap<(CredId, &'static str), Waiting>,
}

impl RejectedTokens {
    /// Records that a member's token was rejected. Returns the number of attempts so far if the member is the probe, or
    /// `None` if it is a follower.
    pub fn refused(&mut self, member: &MemberId, cred: &CredId) -> Option<u64> {
        let first = || Waiting { probe: member.clone(), followers: BTreeSet::new(), tries: 0 };
        let waiting = self.waiting.entry((cred.clone(), member.kind)).or_insert_with(first);
        if waiting.probe != *member {
            waiting.followers.insert(member.clone());
            return None;
        }
        waiting.tries += 1;
        Some(waiting.tries)
    }

    /// Hands the probe role to the next follower that satisfies `may`, in round-robin order, and returns it. Returns
    /// `None` if there is no such follower, in which case the probe stays the same.
    pub fn rotate_probe(
        &mut self,
        member: &MemberId,
        cred: &CredId,
        may: impl Fn(&MemberId) -> bool,
    ) -> Option<MemberId> {
        let waiting = self.waiting.get_mut(&(cred.clone(), member.kind))?;
        let (before, after): (Vec<&MemberId>, Vec<&MemberId>) =
            waiting.followers.iter().partition(|other| *other < member);
        let next = after.into_iter().chain(before).find(|other| may(other))?.clone();
        waiting.followers.remove(&next);
        waiting.followers.insert(std::mem::replace(&mut waiting.probe, next.clone()));
        Some(next)
    }

    /// Records that a member's token was accepted. If the member was waiting for that token, returns the other waiting
    /// members so that they can be requeued.
    pub fn accepted(&mut self, member: &MemberId, cred: &CredId) -> BTreeSet<MemberId> {
        let place = (cred.clone(), member.kind);
        let takes_part = |waiting: &Waiting| waiting.probe == *member || waiting.followers.contains(member);
        if !self.waiting.get(&place).is_some_and(takes_part) {
            return BTreeSet::new();
        }
        let mut woken = BTreeSet::new();
        if let Some(waiting) = self.waiting.remove(&place) {
            woken.extend(waiting.followers);
            woken.insert(waiting.probe);
        }
        woken.remove(member);
        woken
    }

    /// Removes a member from the entries of all tokens except `but_for`. Returns the followers that replace it as the
    /// probe.
    pub fn leave(&mut self, member: &MemberId, but_for: Option<&CredId>) -> BTreeSet<MemberId> {
        let mut woken = BTreeSet::new();
        self.waiting.retain(|(cred, kind), waiting| {
            if *kind != member.kind || Some(cred) == but_for {
                return true;
            }
            waiting.followers.remove(member);
            if waiting.probe != *member {
                return true;
            }
            let Some(next) = waiting.followers.pop_first() else { return false };
            woken.insert(next.clone());
            waiting.probe = next;
            true
        });
        woken
    }
}

#[cfg(test)]
mod tests {
    use kinds::Key;

    use super::*;

    fn record(name: &str) -> MemberId {
        MemberId { kind: "DNSRecord", key: Key::new("default", name) }
    }

    fn cred(name: &str) -> CredId {
        CredId::new(&Key::new("default", name), "token")
    }

    fn refusals() -> RejectedTokens {
        let mut refusals = RejectedTokens::default();
        assert_eq!(refusals.refused(&record("a"), &cred("one")), Some(1));
        assert_eq!(refusals.refused(&record("b"), &cred("one")), None);
        assert_eq!(refusals.refused(&record("c"), &cred("one")), None);
        refusals
    }

    #[test]
    fn all_follow_when_the_token_of_one_of_them_is_taken() {
        for taken in ["a", "b"] {
            let mut refusals = refusals();
            let mut others = BTreeSet::from([record("a"), record("b"), record("c")]);
            others.remove(&record(taken));
            assert_eq!(refusals.accepted(&record(taken), &cred("one")), others);
            assert!(refusals.waiting.is_empty());
        }
    }

    #[test]
    fn they_take_turns_in_order_and_around() {
        let mut refusals = refusals();
        let may = |other: &MemberId| *other != record("b");
        assert_eq!(refusals.rotate_probe(&record("a"), &cred("one"), may), Some(record("c")));
        assert_eq!(refusals.refused(&record("a"), &cred("one")), None, "it follows now");
        assert_eq!(refusals.refused(&record("c"), &cred("one")), Some(2));
        assert_eq!(refusals.rotate_probe(&record("c"), &cred("one"), may), Some(record("a")));
        assert_eq!(refusals.rotate_probe(&record("a"), &cred("one"), |_| false), None, "nobody else may");
        assert_eq!(refusals.refused(&record("a"), &cred("one")), Some(3));
        assert_eq!(refusals.accepted(&record("a"), &cred("one")), BTreeSet::from([record("b"), record("c")]));
    }

    #[test]
    fn one_that_was_never_refused_wakes_nobody() {
        let mut refusals = refusals();
        assert!(refusals.accepted(&record("other"), &cred("one")).is_empty());
        assert_eq!(refusals.refused(&record("a"), &cred("one")), Some(2));
    }

    #[test]
    fn another_tries_when_the_one_that_tried_asks_no_more() {
        let mut refusals = refusals();
        assert_eq!(refusals.leave(&record("a"), None), BTreeSet::from([record("b")]));
        assert_eq!(refusals.refused(&record("a"), &cred("one")), None, "it follows now");
        assert_eq!(refusals.leave(&record("c"), None), BTreeSet::new());
        assert_eq!(refusals.leave(&record("b"), None), BTreeSet::from([record("a")]));
        assert_eq!(refusals.leave(&record("a"), None), BTreeSet::new());
        assert!(refusals.waiting.is_empty());
    }

    #[test]
    fn whoever_turns_to_another_credential_leaves_the_first() {
        let mut refusals = refusals();
        assert_eq!(refusals.leave(&record("a"), Some(&cred("two"))), BTreeSet::from([record("b")]));
        assert_eq!(refusals.refused(&record("a"), &cred("two")), Some(1));
        assert_eq!(refusals.waiting.len(), 2);
    }
}
