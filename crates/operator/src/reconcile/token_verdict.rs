//! Determines from a reconcile's responses whether Cloudflare accepted or rejected the API token of each resource.
//!
//! A list that several resources share is read with the token of one of them, so its response is evidence for that
//! token only. `credentials::rejected` uses the verdicts to limit retries.

use cf_api::error::{ApiError, Class};
use kinds::Reason;
use model::{
    Act, CredId, Credential, Member, MemberId, NextCheck, Outcome, Read, ReadFault, ReadResponse, Reply,
    Request, Snapshot,
};
use resources::Report;

use crate::credentials::rejected::TokenVerdict;

/// Returns true if the response shows that Cloudflare accepted the token of the read.
pub(crate) fn is_accepted(answer: &ReadResponse) -> bool {
    match answer {
        ReadResponse::One(_) | ReadResponse::Many { .. } => true,
        ReadResponse::Failed(ReadFault::Api(error)) => implies_token_accepted(error),
        ReadResponse::Failed(ReadFault::Cause(_)) => false,
    }
}

/// Records a read with an accepted token on the members that use that token.
pub(crate) fn note_read(snapshot: &mut Snapshot, read: &Read) {
    note(snapshot, &read.members, &read.cred);
}

/// Records the token as accepted on the act's members, if the outcome shows that it was.
pub(crate) fn note_outcome(snapshot: &mut Snapshot, act: &Act, outcome: &Outcome) {
    let Request::Cloudflare { cred, .. } = &act.request else { return };
    let is_accepted = match outcome {
        Outcome::Done(Reply::Cloudflare(_) | Reply::Batch(_)) => true,
        Outcome::Refused(error) => implies_token_accepted(error),
        _ => false,
    };
    if is_accepted {
        note(snapshot, act.parts.iter().map(|part| &part.member), cred);
    }
}

fn note<'m>(snapshot: &mut Snapshot, members: impl IntoIterator<Item = &'m MemberId>, cred: &CredId) {
    for id in members {
        if let Some(member) = snapshot.members.get_mut(id)
            && own_cred(member) == Some(cred)
        {
            member.progress.answered = true;
        }
    }
}

/// Returns true for errors that Cloudflare returns only after it has accepted the token. An invalid ID error does not
/// count, because Cloudflare also returns it when the token cannot access the object.
fn implies_token_accepted(error: &ApiError) -> bool {
    matches!(error.class(), Class::NotFound | Class::AlreadyExists | Class::Invalid)
        && !error.doubts_identifier()
}

/// Returns the ID of the member's token, if it has a usable one.
pub(crate) fn own_cred(member: &Member) -> Option<&CredId> {
    match &member.token.credential {
        Credential::Usable(cred) => Some(cred),
        _ => None,
    }
}

/// Returns the verdict of this reconcile on a member's token.
pub(crate) fn verdict(member: &Member, report: &Report) -> TokenVerdict {
    if report.token_rejected {
        return TokenVerdict::Refused;
    }
    if member.progress.answered {
        return TokenVerdict::Accepted;
    }
    match (report.reason, report.next) {
        // The internal error may be permanent, so another member has to test the token.
        (Some(Reason::InternalError), _) => TokenVerdict::Nothing,
        (_, NextCheck::Fault(_) | NextCheck::Now(_) | NextCheck::Event) => TokenVerdict::Open,
        _ => TokenVerdict::Nothing,
    }
}

#[cfg(test)]
mod tests {
    use std::collections::{BTreeMap, BTreeSet};

    use cf_api::budget::Class as CallClass;
    use cf_api::items::Items;
    use cf_api::request::{Method, Request as Call};
    use jiff::Timestamp;
    use kinds::{Key, Resource};
    use model::{Memory, Observed, ReadTarget, UnitKey};

    use super::*;

    fn cred(name: &str) -> CredId {
        CredId::new(&Key::new("default", name), "token")
    }

    fn id(name: &str) -> MemberId {
        MemberId { kind: "DNSRecord", key: Key::new("default", name) }
    }

    /// Returns a snapshot of two records in one zone that use different tokens.
    fn snapshot() -> Snapshot {
        let member = |token: &str| {
            let mut member =
                Member::new(kinds::kind("DNSRecord").unwrap(), Resource::default(), CallClass::User);
            member.token.credential = Credential::Usable(cred(token));
            member
        };
        Snapshot {
            unit: UnitKey::Children { kind: "DNSRecord", parent: "zone".to_owned() },
            members: BTreeMap::from([(id("a"), member("good")), (id("b"), member("bad"))]),
            claims: BTreeMap::new(),
            listing: Observed::Unread,
            phase: Default::default(),
            complete: true,
            rival: model::observed::Lookup::Missing,
            refused: BTreeSet::new(),
            quota_room: None,
            publishers: Vec::new(),
            deletions: Default::default(),
            unanswered: BTreeMap::new(),
            memory: Memory::default(),
            deletion_default: model::policy::Deletion::default(),
        }
    }

    fn verdict_of(snapshot: &Snapshot, name: &str) -> TokenVerdict {
        let report = Report {
            status: None,
            event: None,
            notice: None,
            reason: None,
            next: NextCheck::Drift,
            token_rejected: false,
            offers_record: false,
            unreported: None,
        };
        verdict(&snapshot.members[&id(name)], &report)
    }

    #[test]
    fn a_list_says_something_of_the_token_that_it_was_read_with_and_of_no_other() {
        let mut snapshot = snapshot();
        let read = Read {
            cred: cred("good"),
            members: vec![id("a"), id("b")],
            what: ReadTarget::List,
            request: Call::new(Method::Get, "/zones/{id}/dns_records", &["zone"]).unwrap(),
            paging: None,
            class: CallClass::User,
        };
        let answer = ReadResponse::Many { items: Items::default(), one_page: true };
        assert!(is_accepted(&answer));
        resources::fold(&mut snapshot, &read, answer, Timestamp::UNIX_EPOCH);
        note_read(&mut snapshot, &read);
        assert!(snapshot.members[&id("b")].progress.listed, "it is shown to both");
        assert_eq!(
            [verdict_of(&snapshot, "a"), verdict_of(&snapshot, "b")],
            [TokenVerdict::Accepted, TokenVerdict::Nothing]
        );
        note_read(&mut snapshot, &Read { cred: cred("bad"), ..read });
        assert_eq!(verdict_of(&snapshot, "b"), TokenVerdict::Accepted);
    }

    #[test]
    fn only_an_answer_from_beyond_the_check_of_the_token_accepts_it() {
        let failed =
            |status| is_accepted(&ReadResponse::Failed(ReadFault::Api(ApiError::new(status, Vec::new()))));
        assert_eq!([401, 403, 429, 500, 502].map(failed), [false; 5]);
        assert_eq!([404, 409, 400].map(failed), [true; 3]);
    }
}
