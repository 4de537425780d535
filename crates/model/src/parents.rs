//! Finds the parents of a member, and the account at the end of their chain.

use std::sync::Arc;

use kinds::table::Parents;
use kinds::{Reason, Resource};

use crate::hold::Hold;
use crate::{Lookup, Member};

/// Returns the referenced resources that exist, without any check.
pub fn found_parents(member: &Member) -> Parents<'_> {
    member.related.references.iter().filter_map(|(place, it)| Some((&**place, &**it.found()?))).collect()
}

pub(crate) fn cannot_read(what: &str, lookup: Option<&Lookup<Arc<Resource>>>) -> Hold {
    let why = match lookup {
        Some(Lookup::Unknown(why)) => why.as_str(),
        _ => "it has not been loaded yet",
    };
    Hold::new(Reason::APIError, format!("cannot read {what}: {why}"))
}

pub fn account(member: &Member) -> Result<&Resource, Hold> {
    match &member.related.account {
        Lookup::Found(account) => Ok(account),
        Lookup::Missing => Err(Hold::new(
            Reason::AccountNotFound,
            "the CloudflareAccount does not exist: create it, or correct the reference to it",
        )),
        other => Err(cannot_read("the CloudflareAccount", Some(other))),
    }
}

/// Returns the Cloudflare account ID of a CloudflareAccount.
pub fn account_id(account: &Resource) -> Option<&str> {
    kinds::KINDS.iter().find(|kind| kind.secret.is_some())?.external_id(account)
}
