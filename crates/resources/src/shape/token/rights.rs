//! Reads the rights that a spec asks for, and those that a token has.

use std::collections::BTreeSet;
use std::fmt;

use kinds::Resource;
use kinds::hooks::domain_name;
use kinds::json::{as_text, items, text};
use kinds::table::{Shape, TokenRoute};
use model::Member;
use serde_json::{Value, json};

pub(super) const BUCKET_READ: &str = "Workers R2 Storage Bucket Item Read";
pub(super) const BUCKET_WRITE: &str = "Workers R2 Storage Bucket Item Write";

/// What a permission applies to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Scope {
    Account,
    Zone,
    /// Every zone of the account, including those added later.
    AllZones,
    Bucket,
    /// Any other wildcard, or anything else that no grant can name.
    Other,
}

impl Scope {
    /// Cloudflare's name for the scope. A dot and an ID after it name a resource.
    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::Account => "com.cloudflare.api.account",
            Self::Zone | Self::AllZones => "com.cloudflare.api.account.zone",
            Self::Bucket => "com.cloudflare.edge.r2.bucket",
            Self::Other => "",
        }
    }

    /// What a policy with this scope selects within its resource. The resource of `AllZones` is the account.
    pub(super) fn extent(self) -> Value {
        if self == Self::AllZones { json!({ format!("{}.*", self.name()): "*" }) } else { json!("*") }
    }

    /// Splits the name of a resource into its scope and its ID.
    pub(super) fn of(resource: &str) -> (Self, &str) {
        // The account comes last, because its name is a prefix of the zone's.
        for scope in [Self::Zone, Self::Bucket, Self::Account] {
            if let Some(id) = resource.strip_prefix(scope.name()).and_then(|rest| rest.strip_prefix('.')) {
                return if id.contains('*') { (Self::Other, resource) } else { (scope, id) };
            }
        }
        (Self::Other, resource)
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

impl Right {
    pub(super) fn has_target_of(&self, other: &Self) -> bool {
        self.scope == other.scope && self.target == other.target
    }
}

impl fmt::Display for Right {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let permission = self.permission.as_deref().unwrap_or("?");
        let target = self.target.as_deref().unwrap_or("?");
        match self.scope {
            Scope::Account => write!(f, "{permission} on the account"),
            Scope::Zone => write!(f, "{permission} on zone {target}"),
            Scope::AllZones => write!(f, "{permission} on all zones"),
            Scope::Bucket => write!(f, "{permission} on bucket {target}"),
            Scope::Other => write!(f, "{permission} on {target}"),
        }
    }
}

pub(super) const fn route(member: &Member) -> TokenRoute {
    if let Shape::Token(route) = member.kind.shape { route } else { TokenRoute { groups: "", grants: "" } }
}

/// Returns the resource that an entry of `zones` or `buckets` refers to.
pub(super) fn referenced<'m>(member: &'m Member, list: &str, index: usize) -> Option<&'m Resource> {
    let field = format!("{list}[{index}].{}Ref", list.trim_end_matches('s'));
    Some(member.related.references.get(field.as_str())?.found()?)
}

/// A right in the spec.
pub(super) struct AskedRight {
    /// The field that asks for it, for messages.
    pub(super) field: String,
    pub(super) right: Right,
}

/// Returns the rights in the spec.
pub(super) fn asked(member: &Member) -> Vec<AskedRight> {
    let spec = &member.object.spec;
    let mut rights = Vec::new();
    let mut add = |field: String, scope, target: &str, permission: &str| {
        let right = Right { scope, target: Some(target.to_owned()), permission: Some(permission.to_owned()) };
        rights.push(AskedRight { field, right });
    };
    let referenced_name =
        |list, index| referenced(member, list, index).map_or("", |resource| text(&resource.spec, "name"));
    for (index, zone) in items(spec, "zones").iter().enumerate() {
        let domain =
            domain_name::canonical(zone["name"].as_str().unwrap_or_else(|| referenced_name("zones", index)));
        for permission in items(zone, "permissions") {
            add(format!("zones[{index}]"), Scope::Zone, &domain, as_text(permission));
        }
    }
    for permission in items(spec, "allZonesPermissions") {
        add("allZonesPermissions".to_owned(), Scope::AllZones, "", as_text(permission));
    }
    for (index, bucket) in items(spec, "buckets").iter().enumerate() {
        let permission = if bucket["access"] == "ReadWrite" { BUCKET_WRITE } else { BUCKET_READ };
        add(format!("buckets[{index}]"), Scope::Bucket, referenced_name("buckets", index), permission);
    }
    for permission in items(spec, "accountPermissions") {
        add("accountPermissions".to_owned(), Scope::Account, "", as_text(permission));
    }
    rights
}

/// One permission group that a token's policy allows on one resource.
pub(super) struct Permission<'t> {
    pub(super) resource: &'t str,
    /// `"*"` for the resource itself, or an object that selects resources within it.
    pub(super) extent: &'t Value,
    pub(super) group: &'t Value,
}

/// Returns everything that a token's policies allow.
pub(super) fn permissions(token: &Value) -> Vec<Permission<'_>> {
    let mut permissions = Vec::new();
    for policy in items(token, "policies").iter().filter(|policy| policy["effect"] == "allow") {
        for (resource, extent) in policy["resources"].as_object().into_iter().flatten() {
            for group in items(policy, "permission_groups") {
                permissions.push(Permission { resource, extent, group });
            }
        }
    }
    permissions
}

/// Returns the rights that a token has. `zones` lists the account's zones.
pub(super) fn held(token: &Value, zones: &[Value]) -> BTreeSet<Right> {
    let mut rights = BTreeSet::new();
    for Permission { resource, extent, group } in permissions(token) {
        let (scope, id) = match Scope::of(resource) {
            (scope, id) if *extent == scope.extent() => (scope, id),
            (Scope::Account, id) if *extent == Scope::AllZones.extent() => (Scope::AllZones, id),
            _ => (Scope::Other, resource),
        };
        let target = match scope {
            Scope::Account | Scope::AllZones => Some(""),
            Scope::Zone => zones.iter().find(|zone| zone["id"] == id).map(|zone| text(zone, "name")),
            // The ID of a bucket is ACCOUNT_JURISDICTION_NAME.
            Scope::Bucket => id.splitn(3, '_').nth(2),
            Scope::Other => Some(id),
        };
        let permission = group["name"].as_str().map(str::to_owned);
        rights.insert(Right { scope, target: target.map(str::to_owned), permission });
    }
    rights
}
