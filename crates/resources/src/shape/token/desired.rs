//! Translates the spec into the body of a token, and compares a live token with it.

use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;

use ipnet::IpNet;
use jiff::Timestamp;
use kinds::Reason;
use kinds::json::{as_items, as_text, items, put, text};
use kinds::permission_names::nearest_of;
use model::placeholder::is_placeholder_id;
use model::{FieldDiff, Hold, Member};
use serde_json::{Value, json};

use super::lifetime::time;
use super::rights::{self, AskedRight, Right, Scope};
use super::{groups, observe};

const ALLOWED_IPS: &str = "/condition/request_ip/in";

/// The restrictions that the spec has no field for. An update keeps them.
const UNMANAGED: [&str; 2] = ["/not_before", "/condition/request_ip/not_in"];

/// What the spec asks of a token, besides its name and expiry.
pub(super) struct DesiredToken {
    pub(super) policies: Value,
    /// What the policies allow, by name.
    rights: BTreeSet<Right>,
    allowed_ips: BTreeSet<String>,
    /// The S3 endpoint, if the token is for buckets.
    pub(super) endpoint: Option<String>,
}

/// The body of a create or an update, and how it differs from the live token.
pub(super) struct Change {
    pub(super) body: Value,
    pub(super) differences: Vec<FieldDiff>,
}

impl DesiredToken {
    pub(super) fn of(member: &Member, account: &str) -> Result<Self, Hold> {
        let jurisdiction = jurisdiction(member)?;
        let endpoint = jurisdiction.map(|jurisdiction| match jurisdiction {
            "default" => format!("https://{account}.r2.cloudflarestorage.com"),
            _ => format!("https://{account}.{jurisdiction}.r2.cloudflarestorage.com"),
        });
        let policies = policies(member, account, jurisdiction.unwrap_or_default())?;
        let mut allowed_ips = BTreeSet::new();
        for address in items(&member.object.spec, "allowedIPs") {
            let Some(network) = network(address) else {
                return Err(invalid(format!(
                    "spec.allowedIPs: {address} is no address or network; correct it"
                )));
            };
            allowed_ips.insert(network);
        }
        let rights = rights::asked(member).into_iter().map(|asked| asked.right).collect();
        Ok(Self { policies, rights, allowed_ips, endpoint })
    }

    /// Describes a token with the same rights and addresses as a live one.
    pub(super) fn like(member: &Member, live: &Value, endpoint: Option<String>) -> Self {
        let copy = |policy: &Value| {
            let groups = items(policy, "permission_groups").iter().map(|group| json!({ "id": group["id"] }));
            json!({ "effect": policy["effect"], "resources": policy["resources"], "permission_groups": Value::from_iter(groups) })
        };
        Self {
            policies: items(live, "policies").iter().map(copy).collect(),
            rights: rights::held(live, observe::zones(member)),
            allowed_ips: allowed_ips(live),
            endpoint,
        }
    }

    /// Returns the change that brings a `live` token into this state. For a new token, `live` is null.
    pub(super) fn change(
        &self,
        member: &Member,
        live: &Value,
        name: &str,
        expiry: Option<Timestamp>,
    ) -> Change {
        let body = self.body(live, name, expiry);
        let mut differences = Vec::new();
        let mut add = |field, from: Value, to: Value| {
            differences.push(FieldDiff { field, from: if live.is_null() { Value::Null } else { from }, to });
        };
        // Rights are compared by their IDs, and shown by their names.
        if permission_ids(live) != permission_ids(&body) {
            add("rights", shown(&rights::held(live, observe::zones(member))), shown(&self.rights));
        }
        for (field, from, to) in [
            ("name", live["name"].clone(), json!(name)),
            ("allowedIPs", json!(allowed_ips(live)), json!(self.allowed_ips)),
            ("expiresOn", json!(time(&live["expires_on"])), json!(expiry)),
        ] {
            if from != to {
                add(field, from, to);
            }
        }
        Change { body, differences }
    }

    fn body(&self, live: &Value, name: &str, expiry: Option<Timestamp>) -> Value {
        let mut body = json!({ "name": name, "policies": self.policies });
        for pointer in UNMANAGED {
            if let Some(value) =
                live.pointer(pointer).filter(|value| !value.is_null() && **value != json!([]))
            {
                put(&mut body, pointer, value.clone());
            }
        }
        // Cloudflare keeps what an update omits, and an empty address filter may let no request through.
        if !self.allowed_ips.is_empty() {
            put(&mut body, ALLOWED_IPS, json!(self.allowed_ips));
        } else if body.get("condition").is_none() && live.pointer(ALLOWED_IPS).is_some() {
            body["condition"] = Value::Null;
        }
        if expiry.is_some() || !live["expires_on"].is_null() {
            body["expires_on"] = json!(expiry);
        }
        body
    }
}

fn allowed_ips(token: &Value) -> BTreeSet<String> {
    token.pointer(ALLOWED_IPS).map_or(&[][..], as_items).iter().filter_map(network).collect()
}

fn invalid(message: impl Into<String>) -> Hold {
    Hold::new(Reason::InvalidSpec, message)
}

/// Returns the jurisdiction of the spec's buckets, if it has any.
fn jurisdiction(member: &Member) -> Result<Option<&str>, Hold> {
    let mut jurisdictions = BTreeSet::new();
    for index in 0..items(&member.object.spec, "buckets").len() {
        if let Some(bucket) = rights::referenced(member, "buckets", index) {
            jurisdictions.insert(bucket.spec_str("/jurisdiction").unwrap_or("default"));
        }
    }
    if jurisdictions.len() > 1 {
        return Err(invalid(
            "spec.buckets: the jurisdictions differ, and each has its own endpoint; use one APIToken for each",
        ));
    }
    Ok(jurisdictions.pop_first())
}

/// Returns one policy for each account, zone or bucket in the spec, and one for all zones.
fn policies(member: &Member, account: &str, jurisdiction: &str) -> Result<Value, Hold> {
    let mut groups_by_resource: BTreeMap<(String, Scope), BTreeSet<&str>> = BTreeMap::new();
    for AskedRight { field, right } in rights::asked(member) {
        let target = right.target.as_deref().unwrap_or_default();
        let (kind, id) = match right.scope {
            Scope::Zone => (Scope::Zone, zone_id(member, &field, target)?.to_owned()),
            Scope::Bucket => (Scope::Bucket, format!("{account}_{jurisdiction}_{target}")),
            Scope::Account | Scope::AllZones | Scope::Other => (Scope::Account, account.to_owned()),
        };
        let group = group_id(member, &field, &right)?;
        groups_by_resource.entry((format!("{}.{id}", kind.name()), right.scope)).or_default().insert(group);
    }
    let mut policies = Vec::new();
    for ((resource, scope), groups) in groups_by_resource {
        let groups = Vec::from_iter(groups.iter().map(|id| json!({ "id": id })));
        let resources = json!({ resource: scope.extent() });
        policies.push(json!({ "effect": "allow", "resources": resources, "permission_groups": groups }));
    }
    Ok(policies.into())
}

/// Returns the ID of the permission group that a right names.
fn group_id<'m>(member: &'m Member, field: &str, right: &Right) -> Result<&'m str, Hold> {
    if let Some(group) = groups::of(member, right) {
        return Ok(text(group, "id"));
    }
    let names = groups::in_scope(member, right.scope).map(|group| text(group, "name"));
    let fix = match nearest_of(right.permission.as_deref().unwrap_or_default(), names) {
        Some(name) => format!("did you mean {name:?}?"),
        None => "use the API's name of a permission group".to_owned(),
    };
    Err(invalid(format!("spec.{field}: Cloudflare has no permission {right}; {fix}")))
}

fn zone_id<'m>(member: &'m Member, field: &str, domain: &str) -> Result<&'m str, Hold> {
    if let Some(zone) = observe::zones(member).iter().find(|zone| zone["name"] == domain) {
        return Ok(text(zone, "id"));
    }
    planned_zone_id(member, field).ok_or_else(|| {
        let message = format!(
            "spec.{field}: the account's token sees no zone {domain}; correct the name, or give that token Zone: Read on it"
        );
        Hold::new(Reason::ZoneNotFound, message)
    })
}

/// In a dry run, returns the placeholder ID of a referenced zone that is yet to be created.
fn planned_zone_id<'m>(member: &'m Member, field: &str) -> Option<&'m str> {
    let zone = member.related.references.get(format!("{field}.zoneRef").as_str())?.found()?;
    observe::zone_kind(member)?.shown_id(zone).filter(|id| is_placeholder_id(id))
}

/// Normalizes an address or a network.
fn network(value: &Value) -> Option<String> {
    let text = as_text(value);
    let network = text.parse::<IpNet>().or_else(|_| text.parse::<IpAddr>().map(IpNet::from)).ok()?;
    Some(network.trunc().to_string())
}

fn permission_ids(token: &Value) -> BTreeSet<String> {
    let permissions = rights::permissions(token).into_iter();
    permissions.map(|one| json!([one.resource, one.extent, one.group["id"]]).to_string()).collect()
}

fn shown(rights: &BTreeSet<Right>) -> Value {
    rights.iter().map(ToString::to_string).collect()
}
