//! Converts a failed Cloudflare request into a [`Hold`]: a condition reason and a message that explains the fix.
//!
//! Scheduling the retries for a rejected token is left to the `operator` crate.

use std::fmt::Write as _;

use cf_api::error::{ApiError, Class};
use kinds::Reason;
use kinds::table::{Call, Endpoint, ErrorRule, Field, ParentRead, Permission, Permissions, Traits};

use crate::act::{Part, Write};
use crate::hold::{Detail, Hold, NEXT_TRY};
use crate::message::NEEDS_PERMISSION;
use crate::{Credential, Member, ReadFault, limits};

/// Describes a failed request for an error message.
struct FailedCall<'w> {
    /// The type of request, if the kind's error rules apply to it.
    call: Option<Call>,
    /// The attempted action, worded to follow "cannot".
    doing: &'w str,
    /// The token permission that the request requires.
    needs: Option<Permission>,
    /// An additional fix to suggest to the user.
    advice: Option<&'w str>,
}

/// Builds the hold for a failed read.
pub fn hold_from_fault(member: &Member, fault: &ReadFault, doing: &str) -> Hold {
    let needs = Some(member.kind.permissions.read);
    let is_doubted = matches!(fault, ReadFault::Api(error) if error.doubts_identifier());
    let suggested_fix = suggested_fix();
    let advice = (member.object.is_deleting() && is_doubted).then_some(suggested_fix.as_str());
    // Cloudflare answers a wrong ID as it answers a missing permission.
    let is_refused = matches!(fault, ReadFault::Api(error) if error.may_lack_permission());
    let wrong_id = "the ID in the spec may also be wrong, which `kflare check` tests";
    let advice = advice.or((member.kind.identity.spec.is_some() && is_refused).then_some(wrong_id));
    from_fault(member, fault, &FailedCall { call: Some(Call::Read), doing, needs, advice })
}

/// Builds the hold for the failed read of a field that has its own endpoint and permission.
pub fn hold_from_own_read(member: &Member, fault: &ReadFault, field: &Field) -> Hold {
    let (doing, needs) = (&format!("read the {}", field.name), field.own_call.map(|call| call.permission));
    from_fault(member, fault, &FailedCall { call: Some(Call::Read), doing, needs, advice: None })
}

/// Builds the hold for a failed read or write of the settings that `what` names.
pub fn hold_from_setting(member: &Member, fault: &ReadFault, call: Call, what: &str, at: &Endpoint) -> Hold {
    let doing = &format!("{} {what}", if call == Call::Read { "read" } else { "change" });
    from_fault(
        member,
        fault,
        &FailedCall { call: Some(call), doing, needs: Some(at.permission), advice: None },
    )
}

/// Builds the hold for the failed read of a parent's document. The token still works for the objects themselves.
pub fn hold_from_parent_read(member: &Member, fault: &ReadFault, read: ParentRead) -> Hold {
    let tried =
        FailedCall { call: Some(Call::Read), doing: read.doing, needs: Some(read.permission), advice: None };
    from_fault(member, fault, &tried).without(Detail::TokenRejected)
}

/// Builds the hold for the failed read of the DNS records that are in the way of an object.
pub fn hold_from_record_read(member: &Member, fault: &ReadFault, records: &kinds::Kind) -> Hold {
    let (doing, needs) = ("read the DNS records to replace", records.permissions.change);
    from_fault(member, fault, &FailedCall { call: None, doing, needs, advice: None })
        .without(Detail::TokenRejected)
}

/// Builds the hold for the failed read of objects of another kind, on which a write depends.
pub fn hold_from_other_read(member: &Member, fault: &ReadFault, other: &kinds::Kind) -> Hold {
    let (doing, needs) =
        (&format!("read the {} that it depends on", other.plural), Some(other.permissions.read));
    from_fault(member, fault, &FailedCall { call: None, doing, needs, advice: None })
        .without(Detail::TokenRejected)
}

/// Builds the hold for a failed token verification, which requires no permission.
pub fn hold_from_verifying(member: &Member, fault: &ReadFault) -> Hold {
    let tried = FailedCall { call: None, doing: "verify the token", needs: None, advice: None };
    from_fault(member, fault, &tried)
}

/// Builds the hold for a failed read that needs this permission, whatever the member's other reads need.
pub fn hold_from_read_with(
    member: &Member,
    fault: &ReadFault,
    doing: &str,
    needs: Option<Permission>,
) -> Hold {
    from_fault(member, fault, &FailedCall { call: Some(Call::Read), doing, needs, advice: None })
}

/// Builds the hold for a failed read of an object's token, such as a tunnel token. That token lets its holder act as
/// the object, so reading it requires the write permission.
pub fn hold_from_token_read(member: &Member, fault: &ReadFault) -> Hold {
    let needs = member.kind.permissions.change;
    let tried =
        FailedCall { call: None, doing: "read the object's token from Cloudflare", needs, advice: None };
    from_fault(member, fault, &tried)
}

/// Builds the hold for a write that Cloudflare rejected.
pub fn hold_from_rejected_write(
    member: &Member,
    part: &Part,
    error: &ApiError,
    advice: Option<&str>,
) -> Hold {
    let list = part
        .why
        .first()
        .and_then(|diff| member.kind.field(diff.field))
        .filter(|it| it.separate_call().is_some());
    let doing = list.map_or_else(|| doing(member, &part.write), |list| format!("update the {}", list.name));
    let call = call_of(&part.write);
    // Nothing else has the content of a record that was deleted in vain.
    let lost = part
        .why
        .iter()
        .filter(|_| !member.progress.create.displaced.is_empty() && call == Some(Call::Create));
    let doing =
        lost.fold(doing, |doing, record| format!("{doing} after deleting the DNS record {}", record.from));
    from_error(member, error, &FailedCall { call, doing: &doing, needs: needed(member, part), advice })
}

/// Describes a write in a form that follows "cannot".
pub fn doing(member: &Member, write: &Write) -> String {
    let Traits { noun, verbs: [create, update, delete], .. } = member.kind.traits();
    match write {
        Write::Create(_) => format!("{create} the {noun}"),
        Write::Update(..) => format!("{update} the {noun}"),
        Write::Delete(_) => format!("{delete} the {noun}"),
        Write::Move(_) => format!("move the {noun}"),
        _ => write.doing(),
    }
}

/// Returns the type of a write in the kinds' error rules.
pub const fn call_of(write: &Write) -> Option<Call> {
    match write {
        Write::Create(_) => Some(Call::Create),
        Write::Update(..) => Some(Call::Update),
        Write::Delete(_) => Some(Call::Delete),
        _ => None,
    }
}

/// Returns the kind's rule for an error. None applies to a server error, or to a response that is not Cloudflare's.
pub fn error_rule(member: &Member, call: Option<Call>, error: &ApiError) -> Option<&'static ErrorRule> {
    let call = call.filter(|_| !matches!(error.class(), Class::Transient | Class::RateLimited))?;
    member.kind.errors.iter().find(|rule| {
        rule.on.contains(&call)
            && rule.status.is_none_or(|status| status == error.status)
            && rule.code.is_none_or(|code| error.has_code(code))
            && rule.says.is_none_or(|words| error.text().to_lowercase().contains(words))
            && rule.if_set.is_none_or(|field| member.object.spec.get(field).is_some())
    })
}

/// Returns the advice for an object that is either deleted or not visible to the token. Only the user can tell which.
pub fn suggested_fix() -> String {
    let policy = kinds::names::DELETION_POLICY;
    format!(
        "if the object no longer exists, annotate the resource with {policy}: retain to finish the deletion"
    )
}

/// Returns whether the error may be a propagation delay: Cloudflare can answer 403 shortly after a zone or token is
/// created.
pub fn is_transient(member: &Member, error: &ApiError) -> bool {
    member.is_young && (error.class() == Class::Forbidden || error.doubts_identifier())
}

/// Names the CloudflareAccount and the Secret that provide the member's token, for messages.
pub fn credentials(member: &Member) -> String {
    let account =
        member.related.account.found().map(|account| account.metadata.name.clone()).unwrap_or_default();
    let secret = match &member.token.credential {
        Credential::Usable(cred) if *cred == crate::CredId::of_caller() => {
            return format!("CloudflareAccount {account} ({cred})");
        }
        Credential::Usable(cred) => cred.to_string(),
        _ => String::new(),
    };
    let placeholder = if member.token.has_placeholder {
        ", which still holds the placeholder token from the samples: replace it with your Cloudflare API token"
    } else {
        ""
    };
    format!("CloudflareAccount {account} (Secret {secret}{placeholder})")
}

/// Returns the token permission that a write to Cloudflare requires.
fn needed(member: &Member, part: &Part) -> Option<Permission> {
    let permissions = &member.kind.permissions;
    let own_call = || member.kind.field(part.why.first()?.field)?.own_call;
    match part.write {
        Write::Create(_) => permissions.create,
        Write::Update(..) => own_call().map(|call| call.permission).or(permissions.change),
        Write::Displace(..) => kinds::kind(kinds::names::routing::RECORD_KIND)?.permissions.change,
        _ => permissions.change,
    }
}

fn from_fault(member: &Member, fault: &ReadFault, tried: &FailedCall<'_>) -> Hold {
    match fault {
        ReadFault::Api(error) => from_error(member, error, tried),
        ReadFault::Cause(cause) => Hold::from_cause(cause, tried.doing),
    }
}

fn from_error(member: &Member, error: &ApiError, tried: &FailedCall<'_>) -> Hold {
    if let Some(rule) = error_rule(member, tried.call, error) {
        // The table's advice is to allow replacing the records, and this member has tried that.
        let has_tried = member.progress.create.is_obstructed && rule.reason == Reason::HostnameConflict;
        let advice = if has_tried {
            Some("remove the hostname from whatever else serves it in Cloudflare")
        } else {
            rule.advice
        };
        let advice = advice.map_or_else(String::new, |advice| format!("; {advice}"));
        let message = format!("cannot {}{advice}: {}", tried.doing, error.text());
        return Hold {
            retry_after: rule.recheck,
            detail: Some(Detail::Collision),
            ..Hold::new(rule.reason, message)
        };
    }
    let class = error.class();
    let message = message(member, error, tried);
    let hold = Hold {
        detail: error.blocked_until.is_some().then_some(Detail::RateLimited),
        ..Hold::new(Reason::TerminalError, message)
    };
    match class {
        _ if is_transient(member, error) => Hold { reason: Reason::APIError, ..hold },
        Class::Unauthorized | Class::Forbidden => Hold {
            retry_after: Some(limits::REJECTED_TOKEN_RECHECK),
            detail: Some(Detail::TokenRejected),
            ..hold
        },
        Class::RateLimited => Hold { reason: Reason::RateLimited, retry_after: error.retry_after, ..hold },
        Class::Transient => Hold { reason: Reason::APIError, retry_after: error.retry_after, ..hold },
        Class::AlreadyExists => {
            Hold { reason: Reason::AlreadyExists, detail: Some(Detail::Collision), ..hold }
        }
        Class::NotFound | Class::Invalid => Hold { detail: Some(Detail::Unexplained), ..hold },
    }
}

/// Builds the message: the failed action, the token and its required permission if relevant, any advice, and finally
/// Cloudflare's error text and code.
fn message(member: &Member, error: &ApiError, tried: &FailedCall<'_>) -> String {
    let mut message = format!("cannot {}", tried.doing);
    if matches!(error.class(), Class::Unauthorized | Class::Forbidden) {
        let _ = write!(message, " with the token of {}", credentials(member));
        if let Some(permission) = tried.needs.filter(|_| error.may_lack_permission()) {
            // The operator's token goes on to write, but that of a command's caller never does.
            let is_of_caller = member.token.credential == Credential::Usable(crate::CredId::of_caller());
            let permission = if is_of_caller && tried.call == Some(Call::Read) {
                permission.for_reads()
            } else {
                permission
            };
            let _ =
                write!(message, "{NEEDS_PERMISSION}{}", member.kind.scoped(permission, &member.object.spec));
            let is_write = tried.call.is_some_and(|call| call != Call::Read);
            let Permissions { write, conditional, .. } = member.kind.permissions;
            let further = [
                if is_write { write } else { None },
                conditional.and_then(|needed| needed.of(&member.object.spec)),
            ];
            message.extend(further.into_iter().flatten().map(|also| format!(", and {also}")));
        }
    }
    if is_transient(member, error) {
        let new = "the token, the object or its parent is new and may still be propagating in Cloudflare, so kflare will retry";
        let _ = write!(message, "; {new}");
    }
    if let Some(advice) = tried.advice {
        let _ = write!(message, "; {advice}");
    }
    let _ = write!(message, ": {}", error.text());
    if error.class() == Class::Transient {
        message.push_str(NEXT_TRY);
    }
    message
}
