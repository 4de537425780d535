//! Recognises the faults of kflare that `known_cases.md` or the manual lists, and asks for their excuses.

use harness::checker::excuses::Excuse;
use harness::checker::history::{History, Versions, before};
use harness::checker::ingress_model::is_controlled;
use harness::checker::object::{is_going, key, text};
use harness::world::World;
use jiff::Timestamp;
use sandbox::cloudflare::{Change, ChangeKind, OUT_OF_BAND, ObjectKind};
use sandbox::kubernetes::Version;
use serde_json::Value;

use super::oracle::INPUT_NAME;
use super::products::json;
use super::ready::OPTIONAL;

/// If a crash keeps a write out of the status, and its edit is undone before the restart, Cloudflare keeps the
/// optional field or the secret.
pub(super) fn missed_a_revert(world: &World, facts: &History, resource: &Value, lie: &str) -> bool {
    let edited = match lie {
        _ if lie.contains("although the spec dropped it") => last_optional_write(facts, resource),
        _ if lie.contains("secret_text") => undone_secret_edit(world, resource),
        _ => None,
    };
    let is_unrecorded = |(life, edited): (&Versions, Timestamp)| {
        life.between(before(edited, 1), Timestamp::MAX).all(|version| {
            let field = if lie.contains("secret_text") { "appliedSecrets" } else { "appliedFields" };
            version.object["status"][field] == resource["status"][field]
        })
    };
    Excuse::MissedRevert.covers(
        world.has_restarted()
            && facts.lives.get(text(resource, "/metadata/uid")).zip(edited).is_some_and(is_unrecorded),
    )
}

/// The records of a deleted tunnel are cleaned up only through its replacement, unless that has the rules of others.
pub(super) fn tunnel_was_replaced(facts: &History, name: &str, record: &Value) -> bool {
    let mut deletes =
        facts.changes.iter().filter(|it| it.kind == ChangeKind::Delete && it.who == OUT_OF_BAND);
    Excuse::ReplacedTunnel.covers(deletes.any(|it| {
        it.object == ObjectKind::Tunnel
            && json(it)["name"] == name
            && facts.made(text(record, "/id")) <= Some(it.at)
    }))
}

/// [`keeps_finalizer`] for an Ingress that is being deleted.
pub(in crate::simulation) fn cannot_be_deleted(world: &World, owner: &Value) -> bool {
    let class = |name: &str| world.kubernetes.get("IngressClass", None, name);
    owner["kind"] == "Ingress" && !is_controlled(owner, class) && keeps_finalizer(world, owner)
}

/// After a restart, the finalizer on an Ingress of another class may be another installation's, unless it has
/// the address of a tunnel that still exists.
pub(super) fn keeps_finalizer(world: &World, ingress: &Value) -> bool {
    let address = text(ingress, "/status/loadBalancer/ingress/0/hostname");
    let is_deleted =
        |tunnel: &Value| address.starts_with(text(tunnel, "/id")) && !tunnel["deleted_at"].is_null();
    Excuse::OtherClass.covers(
        world.has_restarted()
            && (address.is_empty() && !is_going(ingress)
                || world.cloudflare.tunnels().iter().any(is_deleted)),
    )
}

/// When kflare last changed an optional field of a DNSRecord's record.
fn last_optional_write(facts: &History, resource: &Value) -> Option<Timestamp> {
    let is_it = |write: &&Change| {
        let (old, new) = (write.before.as_ref().unwrap_or(&Value::Null), json(write));
        write.who != OUT_OF_BAND
            && resource["status"]["recordID"] == write.id
            && OPTIONAL.iter().any(|field| old[field] != new[field])
    };
    facts.changes.iter().rfind(is_it).map(|write| write.at)
}

/// When the Secret that resources bind last lost the value that it has again now.
fn undone_secret_edit(world: &World, resource: &Value) -> Option<Timestamp> {
    let mut versions = world.kubernetes.history_of(|kind| kind == "Secret");
    versions.retain(|it| key(&it.object) == (key(resource).0, INPUT_NAME.to_owned()));
    let is_current =
        |it: &Version| versions.last().is_some_and(|now| now.object["data"] == it.object["data"]);
    versions.windows(2).rfind(|pair| is_current(&pair[0]) && !is_current(&pair[1])).map(|pair| pair[1].at)
}
