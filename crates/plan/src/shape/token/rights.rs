//! Reads the rights that a spec asks for and those that a token has, and holds both against the account's grants.

use std::collections::BTreeSet;
use std::fmt;

use jiff::{SignedDuration, Timestamp};
use kinds::hooks::domain_name;
use kinds::json::{as_items, as_text, items, text};
use kinds::table::{Shape, TokenRoute};
use kinds::{Reason, Resource};
use serde_json::Value;

use crate::limits;
use crate::model::{Hold, Member, access};
use crate::shape::renewal::duration;

const BUCKET_READ: &str = "Workers R2 Storage Bucket Item Read";
const BUCKET_WRITE: &str = "Workers R2 Storage Bucket Item Write";

/// Parts of the names of the permissions that manage tokens or members, and so lead to every other right.
const NEVER_GRANTED: [&str; 7] =
    ["api tokens", "account settings write", "member", "scim", "sso connector", "oauth", "iam "];

/// What a permission applies to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Scope {
    Account,
    Zone,
    Bucket,
    /// A wildcard or anything else that no grant can name.
    Other,
}

impl Scope {
    /// Cloudflare's name for the scope. A dot and an ID after it name a resource.
    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::Account => "com.cloudflare.api.account",
            Self::Zone => "com.cloudflare.api.account.zone",
            Self::Bucket => "com.cloudflare.edge.r2.bucket",
            Self::Other => "",
        }
    }

    /// Splits the name of a resource into its scope and its ID.
    pub(super) fn of(resource: &str) -> (Self, &str) {
        let id = |scope: Self| Some((scope, resource.strip_prefix(scope.name())?.strip_prefix('.')?));
        let known = [Self::Zone, Self::Bucket, Self::Account].into_iter().find_map(id);
        known.filter(|(_, id)| !id.contains('*')).unwrap_or((Self::Other, resource))
    }
}

/// One permission on one account, zone or bucket. What Cloudflare did not name is `None`, and is no reason to revoke.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Right {
    pub(super) scope: Scope,
    /// The name of the zone or bucket.
    pub(super) target: Option<String>,
    pub(super) permission: Option<String>,
}

impl fmt::Display for Right {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [permission, target] = [&self.permission, &self.target].map(|it| it.as_deref().unwrap_or("?"));
        match self.scope {
            Scope::Account => write!(f, "{permission} on the account"),
            Scope::Zone => write!(f, "{permission} on zone {target}"),
            Scope::Bucket => write!(f, "{permission} on bucket {target}"),
            Scope::Other => write!(f, "{permission} on {target}"),
        }
    }
}

pub(super) const fn route(member: &Member) -> TokenRoute {
    if let Shape::Token(route) = member.kind.shape { route } else { TokenRoute { groups: "", grants: "" } }
}

/// Gives the dashboard's `DNS: Edit` and the API's `DNS Write` one spelling.
pub(super) fn normalized(permission: &str) -> String {
    let lower = permission.to_lowercase().replace(':', " ");
    Vec::from_iter(lower.split_whitespace().map(|word| if word == "edit" { "write" } else { word })).join(" ")
}

/// Returns the resource that an entry of `zones` or `buckets` refers to.
pub(super) fn referenced<'m>(member: &'m Member, list: &str, at: usize) -> Option<&'m Resource> {
    let place = format!("{list}[{at}].{}Ref", list.trim_end_matches('s'));
    member.references.get(place.as_str())?.found().map(|it| &**it)
}

/// Returns the rights in the spec, each with its field.
pub(super) fn asked(member: &Member) -> Vec<(String, Right)> {
    let (spec, mut rights) = (&member.object.spec, Vec::new());
    let mut add = |field: String, scope, target: &str, permission: &str| {
        let (target, permission) = (Some(target.to_owned()), Some(permission.to_owned()));
        rights.push((field, Right { scope, target, permission }));
    };
    let name = |list, at| referenced(member, list, at).map_or("", |it| text(&it.spec, "name"));
    for (at, zone) in items(spec, "zones").iter().enumerate() {
        let domain = domain_name::canonical(zone["name"].as_str().unwrap_or_else(|| name("zones", at)));
        for permission in items(zone, "permissions") {
            add(format!("zones[{at}]"), Scope::Zone, &domain, as_text(permission));
        }
    }
    for (at, bucket) in items(spec, "buckets").iter().enumerate() {
        let permission = if bucket["access"] == "ReadWrite" { BUCKET_WRITE } else { BUCKET_READ };
        add(format!("buckets[{at}]"), Scope::Bucket, name("buckets", at), permission);
    }
    for permission in items(spec, "accountPermissions") {
        add("accountPermissions".to_owned(), Scope::Account, "", as_text(permission));
    }
    rights
}

/// Returns each resource and permission group that a token's policies allow.
pub(super) fn allowed(token: &Value) -> impl Iterator<Item = (&str, &Value, &Value)> {
    let policies = items(token, "policies").iter().filter(|policy| policy["effect"] == "allow");
    policies.flat_map(|policy| {
        let resources = policy["resources"].as_object().into_iter().flatten();
        resources.flat_map(move |(resource, inner)| {
            items(policy, "permission_groups").iter().map(move |group| (resource.as_str(), inner, group))
        })
    })
}

/// Returns the rights that a token has. `zones` lists the account's zones.
pub(super) fn held(token: &Value, zones: &[Value]) -> BTreeSet<Right> {
    let right = |(resource, inner, group): (&str, &Value, &Value)| {
        let (scope, id) = if inner == "*" { Scope::of(resource) } else { (Scope::Other, resource) };
        let target = match scope {
            Scope::Account => Some(""),
            Scope::Zone => zones.iter().find(|zone| zone["id"] == id).map(|zone| text(zone, "name")),
            // The account and the jurisdiction come first.
            Scope::Bucket => id.splitn(3, '_').nth(2),
            Scope::Other => Some(id),
        };
        Right {
            scope,
            target: target.map(str::to_owned),
            permission: group["name"].as_str().map(str::to_owned),
        }
    };
    allowed(token).map(right).collect()
}

fn is_never_granted(right: &Right) -> bool {
    let name = right.permission.as_deref().map(normalized).unwrap_or_default();
    NEVER_GRANTED.iter().any(|part| name.contains(part))
}

fn covers(grant: &Value, right: &Right) -> bool {
    let lists = |field: &str, value: &Option<String>, is_it: fn(&str, &str) -> bool| {
        items(grant, field).iter().any(|entry| value.as_deref().is_none_or(|it| is_it(as_text(entry), it)))
    };
    let permits = |field| lists(field, &right.permission, |entry, it| normalized(entry) == normalized(it));
    match right.scope {
        Scope::Account => permits("accountPermissions"),
        Scope::Zone => permits("permissions") && lists("zones", &right.target, |entry, it| entry == it),
        Scope::Bucket => {
            let matches = |entry: &str, it: &str| {
                entry.strip_suffix('*').map_or(entry == it, |start| it.starts_with(start))
            };
            let is_within =
                |it: &str| it == BUCKET_READ || it == BUCKET_WRITE && grant["bucketAccess"] != "ReadOnly";
            lists("buckets", &right.target, matches) && right.permission.as_deref().is_none_or(is_within)
        }
        Scope::Other => false,
    }
}

/// Says why the member's namespace may not have a right until `expiry`, or for good without one. Fails if that is unknown.
pub(super) fn objection(
    member: &Member,
    right: &Right,
    expiry: Option<Timestamp>,
    now: Timestamp,
) -> Result<Option<String>, Hold> {
    let account = crate::model::context::account(member)?;
    let (namespace, field) = (&member.object.metadata.namespace, route(member).grants);
    if is_never_granted(right) {
        return Ok(Some(format!("{right} manages tokens or members, which is never granted; remove it")));
    }
    let (mut longest, mut has_typo) = (None, false);
    for grant in as_items(&account.spec[field]).iter().filter(|grant| covers(grant, right)) {
        has_typo |= !access::is_valid(&grant["namespaces"]["selector"]);
        if access::includes(&grant["namespaces"], namespace, &member.namespace)? {
            let Some(most) = grant["maxDuration"].as_str() else { return Ok(None) };
            longest = longest.max(Some((duration(most).unwrap_or(SignedDuration::ZERO), most)));
        }
    }
    let named = as_items(&account.spec[field]).iter().flat_map(|it| items(it, "permissions")).map(as_text);
    let asked = right.permission.as_deref().unwrap_or_default();
    let near = kinds::spelling::nearest(asked, named).filter(|it| normalized(it) != normalized(asked));
    let account = account.key();
    Ok(match longest {
        Some((most, _)) if expiry.is_some_and(|it| it <= now + most + limits::TOKEN_CLOCK_SKEW) => None,
        _ if has_typo => {
            let message = format!(
                "a selector in spec.{field} of CloudflareAccount {account} has an invalid label, operator or list of \
                 values; ask its owner to correct it"
            );
            return Err(Hold::new(Reason::AccountNotReady, message));
        }
        Some((_, most)) => Some(format!(
            "CloudflareAccount {account} grants {right} for at most {most}; set spec.duration to that or less"
        )),
        None => Some(format!(
            "CloudflareAccount {account} does not grant namespace {namespace:?} {right}; {}remove it, or ask the \
             account's owner to add it to spec.{field}",
            near.map(|it| format!("did you mean {it:?}? Otherwise ")).unwrap_or_default()
        )),
    })
}

/// Fails unless every right in the spec is granted.
pub(super) fn ensure_granted(member: &Member, expiry: Option<Timestamp>, now: Timestamp) -> Result<(), Hold> {
    let rights = asked(member);
    if rights.is_empty() {
        let message = "spec: a token needs at least one right; set zones, buckets or accountPermissions";
        return Err(Hold::new(Reason::InvalidSpec, message));
    }
    rights.iter().try_for_each(|(field, right)| match objection(member, right, expiry, now)? {
        Some(why) => Err(Hold::new(Reason::TokenNotGranted, format!("spec.{field}: {why}"))),
        None => Ok(()),
    })
}
