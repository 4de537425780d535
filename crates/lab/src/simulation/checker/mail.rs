//! Checks that no write of kflare's breaks a zone's mail: none gives a name a second policy of a sort, and none replaces the
//! address of an MX record's target by a tunnel or a Worker.

use std::collections::BTreeMap;

use harness::checker::excuses::Excuse;
use harness::checker::history::{History, before, named_ids};
use harness::checker::object::{annotation, text};
use harness::world::World;
use jiff::Timestamp;
use kinds::names::DELETION_POLICY;
use sandbox::cloudflare::{Change, OUT_OF_BAND, ObjectKind};
use serde_json::Value;

/// Seconds between the deletion of an address and the create of the custom domain that it makes room for.
const REPLACED_WITHIN: i64 = 2;

/// The version tag of a TXT record that receivers accept once for each name.
pub(super) fn policy(record: &Value) -> Option<&'static str> {
    let content = text(record, "/content").trim_start_matches('"').to_ascii_lowercase();
    let tag = content.split([' ', ';', '"']).next()?;
    ["v=spf1", "v=dmarc1", "v=dkim1", "v=stsv1", "v=tlsrptv1", "v=bimi1"]
        .into_iter()
        .find(|known| record["type"] == "TXT" && *known == tag)
}

fn is_address(record: &Value) -> bool {
    ["A", "AAAA", "CNAME"].contains(&text(record, "/type"))
}

fn takes_no_mail(record: &Value) -> bool {
    is_address(record)
        && (text(record, "/content").ends_with(".cfargotunnel.com") || record["meta"]["read_only"] == true)
}

/// Whether a DNSRecord asks for a tunnel at the name of a mail server.
pub(super) fn is_refused(spec: &Value, name: &str, zone: &[Value]) -> bool {
    takes_no_mail(spec) && zone.iter().any(|record| record["type"] == "MX" && record["content"] == name)
}

pub(super) fn broken(world: &World) -> Vec<String> {
    let changes = world.cloudflare.history();
    let mut records = changes.iter().flat_map(|change| &change.after);
    if !records.any(|record| record["type"] == "MX" || policy(record).is_some()) {
        return Vec::new();
    }
    let clusters = History::of_each_cluster(world);
    let unseen_since = |write| {
        clusters.iter().filter_map(|(_, facts)| facts.disturbances.unseen_since(write)).min().unwrap_or(write)
    };
    let is_confirmed = |id: &str| {
        let mut versions =
            clusters.iter().flat_map(|(_, facts)| facts.of_kind("DNSRecord")).flat_map(|life| &life.versions);
        versions.any(|version| {
            annotation(&version.object, DELETION_POLICY) == "delete"
                && named_ids("DNSRecord", &version.object).contains(&id)
        })
    };
    broken_by(&changes, unseen_since, is_confirmed)
}

/// `is_confirmed` says whether a user has allowed the deletion of the record with an ID, whatever depends on it.
fn broken_by(
    changes: &[Change],
    unseen_since: impl Fn(Timestamp) -> Timestamp,
    is_confirmed: impl Fn(&str) -> bool,
) -> Vec<String> {
    // The last change of each record, by zone and ID.
    let mut zones: BTreeMap<&str, BTreeMap<&str, &Change>> = BTreeMap::new();
    let mut problems = Vec::new();
    for change in changes.iter().filter(|change| change.object == ObjectKind::DnsRecord) {
        let zone = zones.entry(&change.zone_id).or_default();
        zone.remove(change.id.as_str());
        if let Some(record) = &change.after
            && change.who != OUT_OF_BAND
        {
            let name = text(record, "/name");
            // Nothing tells kflare of what another writer does between its read and its write.
            let has = |is_wanted: &dyn Fn(&Value) -> bool| {
                zone.values().any(|other| {
                    other.after.as_ref().is_some_and(is_wanted)
                        && !Excuse::UnseenMailRecord
                            .covers(other.who != change.who && other.at >= unseen_since(change.at))
                })
            };
            if let Some(sort) = policy(record)
                && change.before.as_ref().and_then(policy) != Some(sort)
                && has(&|other| other["name"] == name && policy(other) == Some(sort))
            {
                problems.push(format!("kflare gave {name} a second {sort} record at {}", change.at));
            }
            let took_mail = |old: &Value| old["name"] == name && is_address(old) && !takes_no_mail(old);
            let made_room = |other: &&Change| {
                other.after.is_none()
                    && other.who == change.who
                    && other.at >= before(change.at, REPLACED_WITHIN)
                    && other.before.as_ref().is_some_and(took_mail)
                    && !is_confirmed(&other.id)
            };
            if takes_no_mail(record)
                && (change.before.as_ref().is_some_and(took_mail) || zone.values().any(made_room))
                && has(&|other| other["type"] == "MX" && other["content"] == name)
            {
                problems.push(format!(
                    "kflare gave the mail server {name} to a tunnel or a Worker at {}",
                    change.at
                ));
            }
        }
        zone.insert(&change.id, change);
    }
    problems
}

#[cfg(test)]
mod tests {
    use harness::checker::excuses::assert_refused;
    use sandbox::cloudflare::ChangeKind;
    use serde_json::json;

    use super::*;

    /// A change of the apex's record with this ID. Each state is its type and content.
    fn change(second: i64, who: &str, id: &str, states: [Option<&str>; 2]) -> Change {
        let [before, after] = states.map(|state| {
            let (kind, content) = state?.split_once(' ')?;
            Some(json!({ "name": "example.com", "type": kind, "content": content }))
        });
        let (at, zone_id) = (Timestamp::from_second(1000 + second).unwrap(), "zone".to_owned());
        let (id, who) = (id.to_owned(), who.to_owned());
        Change {
            at,
            object: ObjectKind::DnsRecord,
            zone_id,
            id,
            kind: ChangeKind::Update,
            who,
            before,
            after,
        }
    }

    fn count(changes: &[Change]) -> usize {
        broken_by(changes, |write| before(write, 3), |_| false).len()
    }

    #[test]
    fn a_second_policy_is_found() {
        let first = change(0, OUT_OF_BAND, "a", [None, Some("TXT \"v=spf1 -all\"")]);
        let second = |second, text| change(second, "token", "b", [None, Some(text)]);
        assert_eq!(count(&[first.clone(), second(60, "TXT v=spf1 mx -all")]), 1);
        assert_refused(&[Excuse::UnseenMailRecord]);
        assert_eq!(count(&[first.clone(), second(1, "TXT v=spf1 mx -all")]), 0);
        assert_eq!(count(&[first, second(60, "TXT verification")]), 0);
    }

    #[test]
    fn a_tunnel_in_place_of_the_mail_server_is_found() {
        let (mx, tunnel) =
            (change(0, OUT_OF_BAND, "m", [None, Some("MX example.com")]), Some("CNAME 1.cfargotunnel.com"));
        let [deleted, created] =
            [change(60, "token", "a", [Some("A 192.0.2.7"), None]), change(60, "token", "c", [None, tunnel])];
        assert_eq!(count(&[mx.clone(), deleted.clone(), created.clone()]), 1);
        assert_eq!(count(&[mx.clone(), change(60, "token", "c", [Some("CNAME mx.example.net"), tunnel])]), 1);
        assert_eq!(count(&[deleted, created.clone()]), 0);
        assert_eq!(count(&[mx, created]), 0);
    }
}
