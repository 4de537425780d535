//! Finds the tunnels that a spec names. Clusters that share their manifests cannot name each other's tunnels by reference.

use std::borrow::Cow;
use std::sync::OnceLock;

use kinds::json::{as_items, items, text};
use kinds::names::routing::TUNNEL_KIND;
use kinds::{Kind, Reason};
use serde_json::{Value, json};

use crate::hold::Hold;
use crate::limits::POLL_INTERVAL_MIN;
use crate::message::hidden_without_permission;
use crate::{Member, Observed};

const NAME: &str = "tunnelName";

/// The kind of tunnels, if the member's spec names any. Its `collection` is the key of their list in [`Member::details`].
pub fn listed_kind(member: &Member) -> Option<&'static Kind> {
    names(member).next().and_then(|_| kinds::kind(TUNNEL_KIND))
}

/// Returns each name with its place in the spec.
fn names(member: &Member) -> impl Iterator<Item = (String, &str)> {
    let field = member.kind.tunnel_names.unwrap_or_default();
    let all = items(&member.object.spec, field).iter().enumerate();
    all.filter_map(move |(at, item)| Some((format!("{field}[{at}].{NAME}"), item[NAME].as_str()?)))
}

fn tunnels(member: &Member) -> &[Value] {
    listed_kind(member).and_then(|kind| member.detail(kind.routes.collection).seen()).map_or(&[], as_items)
}

/// Returns the account's only living tunnel with this name.
fn find<'t>(tunnels: &'t [Value], name: &str) -> Option<&'t Value> {
    let mut named = tunnels.iter().filter(|tunnel| tunnel["name"] == name && tunnel["deleted_at"].is_null());
    match (named.next(), named.next()) {
        (Some(tunnel), None) => Some(tunnel),
        _ => None,
    }
}

/// Adds the `tunnelID` beside each name whose tunnel is known.
pub(crate) fn resolve<'s>(member: &Member, mut spec: Cow<'s, Value>) -> Cow<'s, Value> {
    let tunnels = tunnels(member);
    if let Some(field) = member.kind.tunnel_names
        && !tunnels.is_empty()
    {
        for item in spec.to_mut()[field].as_array_mut().into_iter().flatten() {
            if let Some(tunnel) = item[NAME].as_str().and_then(|name| find(tunnels, name)) {
                item["tunnelID"] = tunnel["id"].clone();
            }
        }
    }
    spec
}

/// Makes the desired state follow a list that has just arrived. A dry run passes the ID for tunnels that do not exist, because
/// the same manifests may create them.
pub fn listed(member: &mut Member, path: &str, placeholder: Option<&str>) {
    if listed_kind(member).is_none_or(|kind| kind.routes.collection != path) {
        return;
    }
    let assumed = placeholder.into_iter().flat_map(|id| {
        missing(member).map(move |(_, name)| json!({ "id": id, "name": name, "is_assumed": true }))
    });
    let mut assumed = Vec::from_iter(assumed);
    assumed.sort_by_cached_key(Value::to_string);
    assumed.dedup();
    if let Some(Observed::Seen(Value::Array(tunnels), _)) = member.cloudflare.details.get_mut(path) {
        tunnels.extend(assumed);
    }
    member.desired = OnceLock::new();
}

/// Returns the names that need a tunnel and have none. An existing object, or one of its items, can be turned off without it.
fn missing(member: &Member) -> impl Iterator<Item = (String, &str)> {
    let (spec, field) = (&member.object.spec, member.kind.tunnel_names.unwrap_or_default());
    let is_used = move |name: &str| {
        spec["enabled"] != false
            && items(spec, field).iter().any(|item| item[NAME] == name && item["enabled"] != false)
    };
    let needed =
        names(member).filter(move |(_, name)| member.cloudflare.live.seen().is_none() || is_used(name));
    needed.filter(|(_, name)| find(tunnels(member), name).is_none())
}

/// Fails if a name stands for no tunnel. The list must have been read.
pub fn ensure_found(member: &Member) -> Result<(), Hold> {
    let Some((place, name)) = missing(member).next() else { return Ok(()) };
    let hidden =
        if tunnels(member).is_empty() { listed_kind(member).map(hidden_without_permission) } else { None };
    let message = format!(
        "spec.{place}: the account has no tunnel {name:?}; correct the name, or start its cluster{}",
        hidden.unwrap_or_default()
    );
    Err(Hold { retry_after: Some(POLL_INTERVAL_MIN), ..Hold::new(Reason::TunnelNotFound, message) })
}

/// Returns the warning of a dry run about a tunnel that it has assumed.
pub fn remark(member: &Member) -> Option<String> {
    let mut assumed = tunnels(member).iter().filter(|tunnel| tunnel["is_assumed"] == true);
    Some(format!("it waits until the account has a tunnel {:?}", text(assumed.next()?, "name")))
}
