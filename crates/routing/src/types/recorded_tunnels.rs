//! Reads and writes the annotations on kflare's Lease that record the IDs of tunnels without a manifest.
//!
//! Each value is `NAME=ID`, where the name is the one that was asked for. The tunnel may have another one by now.

use kinds::hash::short_hash;
use kinds::names::gateway::RETAINED_TUNNEL_PREFIX;
use kinds::{Key, names};
use serde_json::Value;

/// What the Lease says about the default tunnel for one value of `--cloudflare-tunnel-name`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RecordedDefault<'l> {
    /// kflare has taken no tunnel for this name.
    Nothing,
    /// It has taken the tunnel with this ID for this name.
    ForName(&'l str),
    /// An older release has taken the tunnel with this ID, and did not record for which name.
    WithoutName(&'l str),
}

impl<'l> RecordedDefault<'l> {
    /// Reads the annotations of the Lease.
    #[must_use]
    pub fn of(annotations: &'l Value, name: &str) -> Self {
        let Some(taken) = annotations[names::TUNNEL_TAKEN].as_str() else { return Self::Nothing };
        match parse(&annotations[names::DEFAULT_TUNNEL]) {
            Some((asked, id)) if id == taken && asked == name => Self::ForName(id),
            Some((_, id)) if id == taken => Self::Nothing,
            // After a rollback, an older release may have taken another tunnel.
            _ => Self::WithoutName(taken),
        }
    }
}

/// The warning about a default tunnel that the flags call `asked`, and Cloudflare `present`.
#[must_use]
pub fn rename_warning(asked: &str, present: &str) -> String {
    format!(
        "the default tunnel {asked:?} was renamed to {present:?} in Cloudflare; kflare keeps using it, but a rebuilt cluster \
         would not find it; rename it back, or set --cloudflare-tunnel-name to the new name"
    )
}

/// The value of an annotation that records a tunnel.
pub(crate) fn value(name: &str, id: &str) -> String {
    format!("{name}={id}")
}

fn parse(value: &Value) -> Option<(&str, &str)> {
    value.as_str()?.rsplit_once('=')
}

/// The name that was asked for when the default tunnel with this ID was taken. An older release did not record it.
pub(crate) fn name_of_taken<'l>(annotations: &'l Value, id: &str) -> Option<&'l str> {
    let (name, recorded) = parse(&annotations[names::DEFAULT_TUNNEL])?;
    (recorded == id).then_some(name)
}

/// The key of the annotation for a previous default tunnel.
pub(crate) fn previous_annotation(id: &str) -> String {
    format!("{}{id}", names::PREVIOUS_TUNNEL_PREFIX)
}

/// The names and IDs of the previous default tunnels.
pub(crate) fn previous(annotations: &Value) -> impl Iterator<Item = (&str, &str)> {
    annotations.as_object().into_iter().flatten().filter_map(|(key, value)| {
        let (name, id) = parse(value)?;
        (*key == previous_annotation(id)).then_some((name, id))
    })
}

/// The key of the annotation for a Gateway's tunnel. Its namespace and name can be too long for a key.
pub(crate) fn gateway_annotation(gateway: &Key) -> String {
    format!("{RETAINED_TUNNEL_PREFIX}{}", short_hash([gateway.to_string().as_bytes()]))
}

/// The Gateways whose retained tunnels are recorded, each with the tunnel's ID.
pub(crate) fn of_gateways(annotations: &Value) -> impl Iterator<Item = (Key, &str)> {
    annotations.as_object().into_iter().flatten().filter_map(|(key, value)| {
        let (gateway, id) = parse(value)?;
        let (namespace, name) = gateway.split_once('/')?;
        let gateway = Key::new(namespace, name);
        (*key == gateway_annotation(&gateway)).then_some((gateway, id))
    })
}

/// The ID of the tunnel that an earlier Gateway with this namespace and name has left.
#[must_use]
pub fn of_gateway<'l>(annotations: &'l Value, gateway: &Key) -> Option<&'l str> {
    of_gateways(annotations).find(|(recorded, _)| recorded == gateway).map(|(_, id)| id)
}
