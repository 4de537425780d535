//! Checks a right against the grants of the CloudflareAccount.

use jiff::{SignedDuration, Timestamp};
use kinds::json::{as_text, items};
use kinds::permission_names::{self, is_same};
use kinds::{Key, Reason};
use model::limits::TOKEN_CLOCK_SKEW;
use model::{Hold, Member, namespace_lists, parents};
use serde_json::Value;

use super::rights::{self, AskedRight, BUCKET_READ, BUCKET_WRITE, Right, Scope};
use crate::shape::renewal::duration;

/// Parts of the names of the permissions that manage tokens or members, and so lead to every other right.
const NEVER_GRANTED: [&str; 7] =
    ["api tokens", "account settings write", "member", "scim", "sso connector", "oauth", "iam "];

/// Fails unless every right in the spec is granted until `expiry`.
pub(super) fn ensure_granted(member: &Member, expiry: Option<Timestamp>, now: Timestamp) -> Result<(), Hold> {
    let asked = rights::asked(member);
    if asked.is_empty() {
        let message = "spec: a token needs at least one right; set zones, allZonesPermissions, buckets or accountPermissions";
        return Err(Hold::new(Reason::InvalidSpec, message));
    }
    for AskedRight { field, right } in &asked {
        if let Some(why) = refusal(member, right, expiry, now)? {
            return Err(Hold::new(Reason::TokenNotGranted, format!("spec.{field}: {why}")));
        }
    }
    Ok(())
}

/// Says why the member's namespace may not have a right until `expiry`, or for good without one. Fails if that is unknown.
pub(super) fn refusal(
    member: &Member,
    right: &Right,
    expiry: Option<Timestamp>,
    now: Timestamp,
) -> Result<Option<String>, Hold> {
    let account = parents::account(member)?;
    if is_never_granted(right) {
        return Ok(Some(format!("{right} manages tokens or members, which is never granted; remove it")));
    }
    let (namespace, field) = (&member.object.metadata.namespace, rights::route(member).grants);
    let grants = items(&account.spec, field);
    // The longest `maxDuration`, parsed and as it is written.
    let mut longest = None;
    let mut has_invalid_selector = false;
    for grant in grants.iter().filter(|grant| covers(grant, right)) {
        has_invalid_selector |= !namespace_lists::is_valid(&grant["namespaces"]["selector"]);
        if namespace_lists::includes(&grant["namespaces"], namespace, &member.related.namespace)? {
            let Some(limit) = grant["maxDuration"].as_str() else { return Ok(None) };
            longest = longest.max(Some((duration(limit).unwrap_or(SignedDuration::ZERO), limit)));
        }
    }
    if let (Some((limit, _)), Some(expiry)) = (longest, expiry)
        && expiry <= now + limit + TOKEN_CLOCK_SKEW
    {
        return Ok(None);
    }
    let account = account.key();
    if has_invalid_selector {
        // That grant may be meant for this namespace, so the right is neither given nor withdrawn.
        let message = format!(
            "a selector in spec.{field} of CloudflareAccount {account} has an invalid label, operator or list of values; \
             ask its administrator to correct it"
        );
        return Err(Hold::new(Reason::AccountNotReady, message));
    }
    Ok(Some(match longest {
        Some((_, limit)) => format!(
            "CloudflareAccount {account} grants {right} for at most {limit}; set spec.duration to that or less"
        ),
        None => not_granted(member, &account, right),
    }))
}

/// Returns the names of the permissions in all grants of the member's account.
pub(super) fn permissions(member: &Member) -> impl Iterator<Item = &str> {
    let grants = member
        .related
        .account
        .found()
        .into_iter()
        .flat_map(|it| items(&it.spec, rights::route(member).grants));
    grants
        .flat_map(|grant| {
            ["permissions", "allZonesPermissions", "accountPermissions"].map(|it| items(grant, it))
        })
        .flatten()
        .map(as_text)
}

/// Says that no grant has a right, and whether the token or a grant seems to have misspelled its permission.
fn not_granted(member: &Member, account: &Key, right: &Right) -> String {
    let (namespace, field) = (&member.object.metadata.namespace, rights::route(member).grants);
    let asked = right.permission.as_deref().unwrap_or_default();
    if let Some(meant) = permission_names::misspelling_of(asked) {
        return format!(
            "{asked:?} is not granted, and is no permission that kflare knows; did you mean {meant:?}?"
        );
    }
    let is_meant =
        |name: &&str| permission_names::misspelling_of(name).is_some_and(|meant| is_same(&meant, asked));
    let advice = match permissions(member).find(is_meant) {
        Some(wrong) => format!("ask the account's administrator to correct {wrong:?} in"),
        None if right.scope == Scope::AllZones => {
            "name the zones in spec.zones, or ask the account's administrator to add it to allZonesPermissions in"
                .to_owned()
        }
        None => "remove it, or ask the account's administrator to add it to".to_owned(),
    };
    format!(
        "CloudflareAccount {account} does not grant namespace {namespace:?} {right}; {advice} spec.{field}"
    )
}

pub(super) fn is_never_granted(right: &Right) -> bool {
    let name = right.permission.as_deref().map(permission_names::normalized).unwrap_or_default();
    NEVER_GRANTED.iter().any(|part| name.contains(part))
}

/// Returns true if a grant has a right, for whichever namespaces it names.
fn covers(grant: &Value, right: &Right) -> bool {
    let (permission, target) = (right.permission.as_deref(), right.target.as_deref());
    match right.scope {
        Scope::Account => lists(grant, "accountPermissions", permission, is_same),
        Scope::Zone => {
            lists(grant, "permissions", permission, is_same) && lists(grant, "zones", target, str::eq)
                || lists(grant, "allZonesPermissions", permission, is_same)
        }
        Scope::AllZones => lists(grant, "allZonesPermissions", permission, is_same),
        Scope::Bucket => {
            let has_access = match permission {
                None | Some(BUCKET_READ) => true,
                Some(BUCKET_WRITE) => grant["bucketAccess"] != "ReadOnly",
                Some(_) => false,
            };
            has_access && lists(grant, "buckets", target, matches_bucket)
        }
        Scope::Other => false,
    }
}

/// Returns true if a list in a grant has an entry that matches a name. An unknown name matches any entry.
fn lists(grant: &Value, field: &str, name: Option<&str>, matches: fn(&str, &str) -> bool) -> bool {
    items(grant, field).iter().any(|entry| name.is_none_or(|name| matches(as_text(entry), name)))
}

fn matches_bucket(pattern: &str, bucket: &str) -> bool {
    match pattern.strip_suffix('*') {
        Some(prefix) => bucket.starts_with(prefix),
        None => pattern == bucket,
    }
}
