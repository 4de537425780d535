//! Converts planned changes to tunnel rules, DNS records and routes into [`Act`]s.
//!
//! Each `Act` holds the exact API request and the proof that the write is allowed.

use std::collections::BTreeMap;

use cf_api::request::{Method, PathError, Request as Call};
use kinds::names::routing as names;
use kinds::{Key, Resource};
use model::dns::{HostPlan, RecordWrite, tunnel_target};
use model::{Act, CredId, MemberId, Part, Patch, Proof, Request, Target, Verb, Write};
use serde_json::{Map, Value, json};

use crate::index::OwnedTunnel;
use crate::source::RouteSource;
use crate::source::interface::StatusForm;
use crate::tunnel::change::NewConfig;
use crate::types::SourceSettings;

/// The API path for all tunnels of an account.
pub const TUNNELS: &str = "/accounts/{account_id}/cfd_tunnel";
/// The API path for one tunnel, which may be deleted.
pub const TUNNEL: &str = "/accounts/{account_id}/cfd_tunnel/{tunnel_id}";
/// The API path for a tunnel's rules, which can only be replaced as a whole.
pub const CONFIGURATION: &str = "/accounts/{account_id}/cfd_tunnel/{tunnel_id}/configurations";
/// The API path for the cloudflared processes that are connected to a tunnel.
pub const CONNECTIONS: &str = "/accounts/{account_id}/cfd_tunnel/{tunnel_id}/connections";
/// The API path for the token that cloudflared runs with.
pub const TUNNEL_TOKEN: &str = "/accounts/{account_id}/cfd_tunnel/{tunnel_id}/token";
pub(super) const PRIVATE_NETWORKS: &str = "/accounts/{account_id}/teamnet/routes";
pub(super) const PRIVATE_HOSTNAMES: &str = "/accounts/{account_id}/zerotrust/routes/hostname";
/// The API path for all DNS records of a zone.
pub const RECORDS: &str = "/zones/{zone_id}/dns_records";
const RECORD: &str = "/zones/{zone_id}/dns_records/{dns_record_id}";
/// The API path for several writes to DNS records, which succeed or fail together.
pub const BATCH: &str = "/zones/{zone_id}/dns_records/batch";

/// Builds Cloudflare writes for one member, using one API token.
#[derive(Clone, Debug)]
pub struct Writer {
    /// The member that the writes are attributed to.
    pub member: MemberId,
    /// The Cloudflare account ID.
    pub account: String,
    /// The API token to use.
    pub cred: CredId,
}

impl Writer {
    fn call(&self, call: Call, parts: Vec<(Write, Proof)>) -> Act {
        let part = |(write, proof)| Part { member: self.member.clone(), write, why: Vec::new(), proof };
        let parts = parts.into_iter().map(part).collect();
        Act { request: Request::Cloudflare { cred: self.cred.clone(), call }, parts, send_by: None }
    }

    /// Creates a remotely managed tunnel. Cloudflare generates its secret.
    /// Fails if the account ID is not a valid URL path segment.
    pub fn tunnel(&self, name: &str) -> Result<Act, PathError> {
        let body = json!({"name": name, "config_src": "cloudflare"});
        let call = Call::new(Method::Post, TUNNELS, &[&self.account])?.body(body.clone());
        Ok(self.call(call, vec![(Write::Create(body), Proof::NotNeeded)]))
    }

    /// Replaces a tunnel's configuration. Only a preview looks into the body, so it is otherwise encoded at once.
    /// Fails if an ID is not a valid URL path segment.
    pub(crate) fn configuration(
        &self,
        owned: &OwnedTunnel,
        config: &NewConfig<'_, impl serde::Serialize>,
        is_preview: bool,
    ) -> Result<Act, PathError> {
        let tunnel = owned.id();
        let body = BTreeMap::from([("config", config)]);
        let call = Call::new(Method::Put, CONFIGURATION, &[&self.account, tunnel])?;
        let call = match serde_json::to_string(&body) {
            Ok(text) if !is_preview => Call { encoded: Some(text.into()), ..call },
            _ => call.body(json!(body)),
        };
        // Only the request has the rules, and only the version in the response is of use.
        let (call, write) =
            (Call { needed: Some(&["version"]), ..call }, Write::Update(tunnel.to_owned(), Value::Null));
        Ok(self.call(call, vec![(write, Proof::ManagedTunnel(tunnel.to_owned()))]))
    }

    /// Writes the DNS records of `hosts`. Several writes are sent as one atomic batch. A single write uses its own
    /// endpoint, so that any error is specific to that record. Returns `None` if there is nothing to write.
    /// Fails if an ID is not a valid URL path segment.
    pub fn records<'p>(
        &self,
        zone: &str,
        hosts: impl IntoIterator<Item = &'p HostPlan>,
    ) -> Result<Option<Act>, PathError> {
        let mut writes: Vec<&RecordWrite> = hosts.into_iter().flat_map(|host| &host.writes).collect();
        writes.sort_by_key(|write| write.batch_order());
        let call = match writes.as_slice() {
            [] => return Ok(None),
            [single] => single_call(zone, single)?,
            several => Call {
                needed: Some(&["deletes", "patches", "posts", "id", "type"]),
                ..Call::new(Method::Post, BATCH, &[zone])?.body(batch_body(several))
            },
        };
        Ok(Some(self.call(call, writes.into_iter().map(part_of).collect())))
    }
}

/// Removes the copies of the new records from an act's parts. Only a preview reads them, and they double a batch's memory.
pub(super) fn without_copies(mut act: Act) -> Act {
    for part in &mut act.parts {
        if let Write::Create(record) = &mut part.write {
            record.take();
        }
    }
    act
}

fn single_call(zone: &str, write: &RecordWrite) -> Result<Call, PathError> {
    Ok(match write {
        RecordWrite::Create(wanted) => Call::new(Method::Post, RECORDS, &[zone])?.body(wanted.to_json()),
        RecordWrite::Update { id, fields, .. } => {
            Call::new(Method::Patch, RECORD, &[zone, id])?.body(Value::Object(fields.clone()))
        }
        RecordWrite::Delete { id, .. } => Call::new(Method::Delete, RECORD, &[zone, id])?,
    })
}

fn batch_body(writes: &[&RecordWrite]) -> Value {
    let mut body: Map<String, Value> = Map::new();
    for write in writes {
        let (list, item) = match write {
            RecordWrite::Delete { id, .. } => ("deletes", json!({ "id": id })),
            RecordWrite::Update { id, fields, .. } => {
                let mut fields = fields.clone();
                fields.insert("id".to_owned(), json!(id));
                ("patches", Value::Object(fields))
            }
            RecordWrite::Create(wanted) => ("posts", wanted.to_json()),
        };
        if let Some(items) = body.entry(list).or_insert_with(|| json!([])).as_array_mut() {
            items.push(item);
        }
    }
    Value::Object(body)
}

fn part_of(write: &RecordWrite) -> (Write, Proof) {
    match write {
        RecordWrite::Create(wanted) => (Write::Create(wanted.to_json()), Proof::NotNeeded),
        RecordWrite::Update { id, fields, proof, .. } => {
            (Write::Update(id.clone(), Value::Object(fields.clone())), Proof::Host(proof.clone()))
        }
        RecordWrite::Delete { id, proof, .. } => (Write::Delete(id.clone()), Proof::Host(proof.clone())),
    }
}

/// Adds or removes kflare's finalizer on a route. Returns `None` if no change is needed.
pub(crate) fn finalizer(
    source: &RouteSource,
    route: &Resource,
    wanted: bool,
    settings: &SourceSettings,
) -> Option<Act> {
    let own = (source.finalizer)(settings);
    if source.is_prepared(route, settings) == wanted {
        return None;
    }
    let mut finalizers = route.metadata.finalizers.clone();
    finalizers.retain(|name| name != own);
    finalizers.extend(wanted.then(|| own.to_owned()));
    let write = if wanted { Write::Prepare } else { Write::Release };
    let body = json!({ "metadata": { "finalizers": finalizers } });
    Some(patch(source, route, Target::Route(source.route.kind), write, body))
}

/// Shows in a route's status whether the tunnel serves it. Returns `None` if no change is needed.
pub(crate) fn address(source: &RouteSource, route: &Resource, tunnel: &str, leads: bool) -> Option<Act> {
    let StatusForm::Address(with_address) = source.status else { return None };
    Some(status(source, route, &with_address(route, &tunnel_target(tunnel), leads)?))
}

/// Writes these fields of a route's status.
pub(crate) fn status(source: &RouteSource, route: &Resource, fields: &Value) -> Act {
    patch(source, route, Target::RouteStatus(source.route.kind), Write::Claim, json!({ "status": fields }))
}

/// Creates the Tunnel resource of a Gateway, which has the same namespace and name. A manifest without a spec is a patch.
pub(crate) fn create_tunnel(gateway: &MemberId, manifest: Value) -> Act {
    let verb = if manifest["spec"].is_null() { Verb::Patch } else { Verb::Create };
    let patch = Patch::merge(Target::Kind(names::TUNNEL_KIND), gateway.key.clone(), manifest);
    kubernetes(gateway, Write::Prepare, Patch { verb, ..patch })
}

/// Creates, changes or deletes the AccessApplication of a login.
pub(super) fn write_application(member: &MemberId, verb: Verb, key: Key, body: Value) -> Act {
    let patch = Patch::merge(Target::Kind(names::APPLICATION_KIND), key, body);
    kubernetes(member, Write::Prepare, Patch { verb, ..patch })
}

/// Sets or removes an annotation on a Tunnel. The patch includes the UID, so it fails if the Tunnel has been recreated.
#[must_use]
pub fn annotate_tunnel(member: &MemberId, object: &Resource, (key, value): (&str, Option<&str>)) -> Act {
    let body = json!({ "metadata": { "uid": object.metadata.uid, "annotations": { key: value } } });
    let write = if value.is_some() { Write::Claim } else { Write::UpdateAnnotations };
    kubernetes(member, write, Patch::merge(Target::Kind(names::TUNNEL_KIND), object.key(), body))
}

/// Sets or removes an annotation on kflare's Lease, which is created unless it `exists`.
#[must_use]
pub fn annotate_lease(
    member: &MemberId,
    lease: Key,
    exists: bool,
    (key, value): (&str, Option<&str>),
) -> Act {
    patch_lease(member, lease, exists, &json!({ key: value }))
}

/// The same for several annotations, given as a merge patch.
pub(super) fn patch_lease(member: &MemberId, lease: Key, exists: bool, annotations: &Value) -> Act {
    let body = json!({ "metadata": { "name": lease.name, "annotations": annotations } });
    let verb = if exists { Verb::Patch } else { Verb::Create };
    kubernetes(member, Write::Claim, Patch { verb, ..Patch::merge(Target::Lease, lease, body) })
}

/// The patch includes the `resourceVersion`, so it fails if `route` is stale.
fn patch(source: &RouteSource, route: &Resource, target: Target, write: Write, mut body: Value) -> Act {
    body["metadata"]["uid"] = json!(route.metadata.uid);
    body["metadata"]["resourceVersion"] = json!(route.metadata.resource_version);
    kubernetes(&source.member(&route.key()), write, Patch::merge(target, route.key(), body))
}

fn kubernetes(member: &MemberId, write: Write, patch: Patch) -> Act {
    let part = Part { member: member.clone(), write, why: Vec::new(), proof: Proof::NotNeeded };
    Act { request: Request::Kubernetes(patch), parts: vec![part], send_by: None }
}
