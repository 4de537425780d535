//! Determines when an Ingress or a route may change a Cloudflare object that kflare did not create: a DNS record for one of its
//! hosts, or a tunnel that has no rules yet. The answer is derived from the manifests, independently of the planner.

use harness::checker::gateway_model::refers_to;
use harness::checker::history::{History, UNDER_WAY, before};
use harness::checker::ingress_model::adopts;
use harness::checker::object::{annotation, items, text};
use kinds::names;
use sandbox::cloudflare::{Change, ChangeKind, OUT_OF_BAND, ObjectKind};
use serde_json::Value;

/// Whether a change of a foreign object was asked for by an Ingress within the last seconds.
pub(super) fn asked_for(facts: &History, change: &Change, seconds: i64) -> bool {
    match (change.object, &change.before) {
        _ if is_of_earlier_controller(facts, change) => true,
        (ObjectKind::DnsRecord, Some(_)) if deletes_adopted_cname(facts, change, seconds) => true,
        (ObjectKind::DnsRecord, Some(record)) => {
            let host = text(record, "/name");
            let recent = |kind| {
                let versions = facts
                    .others_of(kind)
                    .flat_map(|life| life.between(before(change.at, seconds), change.at));
                versions.map(|version| &*version.object)
            };
            let asks = |one: &Value| {
                adopts(one)
                    || annotation(one, names::gateway::ADOPT_HOSTS)
                        .split(',')
                        .any(|listed| listed.trim() == host)
                    || is_put_back(facts, change, host)
            };
            let through_gateway = |route| {
                let mut pairs = recent("Gateway")
                    .filter(|gateway| refers_to(route, gateway))
                    .map(|gateway| [route, gateway]);
                pairs.any(|pair| pair.iter().any(|one| names_host(one, host)) && pair.into_iter().any(asks))
            };
            recent("Ingress").any(|one| names_host(one, host) && asks(one))
                || recent("HTTPRoute").any(through_gateway)
        }
        (ObjectKind::TunnelConfiguration, found) => {
            is_empty(found.as_ref()) || was_taken(facts, change) || was_recorded_while_empty(facts, change)
        }
        _ => false,
    }
}

/// Whether the change concerns a host's records or tunnel that an earlier controller has left to this cluster: the CNAME points
/// at a tunnel that the cluster has taken, and the ownership TXT record names that tunnel.
fn is_of_earlier_controller(facts: &History, change: &Change) -> bool {
    let earlier = facts.changes.iter().take_while(|other| other.at <= change.at);
    let created = earlier.filter(|other| other.kind == ChangeKind::Create && other.who == OUT_OF_BAND);
    let created = Vec::from_iter(created.filter_map(|other| other.after.as_ref()));
    let is_taken = |id: &str| {
        let mut versions =
            facts.others_of("Lease").chain(facts.of_kind("Tunnel")).flat_map(|life| &life.versions);
        versions
            .any(|version| version.at <= change.at && annotation(&version.object, names::TUNNEL_TAKEN) == id)
    };
    created.iter().any(|cname| {
        let Some(id) = text(cname, "/content").strip_suffix(".cfargotunnel.com") else { return false };
        let Some(tunnel) = created.iter().find(|tunnel| tunnel["id"] == id) else { return false };
        let name = format!("{}{}", names::ingress::MARK_PREFIX, text(cname, "/name"));
        let names_tunnel = |txt: &Value| {
            text(txt, "/content").replace('\\', "").contains(&format!("\"tunnel\":{}", tunnel["name"]))
        };
        let Some(txt) = created.iter().find(|txt| txt["name"] == name && names_tunnel(txt)) else {
            return false;
        };
        let is_configuration = change.object == ObjectKind::TunnelConfiguration && change.id == id;
        is_taken(id) && (is_configuration || cname["id"] == change.id || txt["id"] == change.id)
    })
}

/// Where a mark of ours stands, a CNAME of others is put back to where the host leads.
fn is_put_back(facts: &History, change: &Change, host: &str) -> bool {
    let mark = format!("{}{host}", names::ingress::MARK_PREFIX);
    let is_mark = |other: &&Change| {
        let record = other.after.as_ref().unwrap_or(&Value::Null);
        other.zone_id == change.zone_id && other.who != OUT_OF_BAND && text(record, "/name") == mark
    };
    change.kind == ChangeKind::Update
        && facts.changes.iter().take_while(|other| other.at <= change.at).any(|one| is_mark(&one))
}

/// Returns true if the change deletes a CNAME that kflare legitimately pointed at the tunnel and that has not changed
/// since, or gives it its earlier target back. One of the two happens when its host goes.
fn deletes_adopted_cname(facts: &History, change: &Change, seconds: i64) -> bool {
    let made_it_ours = |other: &Change| {
        let is_our_edit =
            other.id == change.id && other.kind == ChangeKind::Update && other.who != OUT_OF_BAND;
        is_our_edit && other.after == change.before && asked_for(facts, other, seconds)
    };
    let content = |record: Option<&Value>| record.map(|record| record["content"].clone());
    let is_undone = |other: &Change| {
        other.id == change.id
            && other.at < change.at
            && content(other.before.as_ref()) == content(change.after.as_ref())
    };
    let is_restored = content(change.before.as_ref()) != content(change.after.as_ref())
        && facts.changes.iter().any(is_undone);
    (change.kind == ChangeKind::Delete || is_restored) && facts.changes.iter().any(made_it_ours)
}

/// What was written once, when there were no rules, is ours from then on.
fn was_taken(facts: &History, change: &Change) -> bool {
    let mut earlier = facts.changes.iter().take_while(|other| other.at < change.at);
    earlier.any(|other| other.object == change.object && other.id == change.id && other.who != OUT_OF_BAND)
}

fn is_empty(configuration: Option<&Value>) -> bool {
    let rules = configuration.and_then(|found| found.pointer("/config/ingress")?.as_array());
    rules.is_none_or(|rules| rules.len() <= 1)
}

/// A tunnel that has no rules is taken by an annotation alone, without a write to Cloudflare. Rules may appear between
/// kflare's read and that annotation.
fn was_recorded_while_empty(facts: &History, change: &Change) -> bool {
    let versions = facts.others_of("Lease").chain(facts.of_kind("Tunnel")).flat_map(|life| &life.versions);
    let recorded = versions.filter(|version| annotation(&version.object, names::TUNNEL_TAKEN) == change.id);
    let Some(taken) = recorded.map(|version| version.at).min().filter(|at| *at <= change.at) else {
        return false;
    };
    let of_tunnel = || facts.changes.iter().filter(|other| other.id == change.id);
    let was_empty = |at| {
        let last = of_tunnel().rfind(|other| other.object == change.object && other.at <= at);
        facts.made(&change.id) <= Some(at) && is_empty(last.and_then(|last| last.after.as_ref()))
    };
    let read = before(taken, UNDER_WAY);
    of_tunnel().map(|other| other.at).filter(|at| (read..=taken).contains(at)).chain([read]).any(was_empty)
}

fn names_host(object: &Value, host: &str) -> bool {
    [("/spec/rules", "/host"), ("/spec/hostnames", ""), ("/spec/listeners", "/hostname")].iter().any(
        |(list, field)| items(object, list).iter().any(|item| text(item, field).eq_ignore_ascii_case(host)),
    )
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use harness::checker::excuses::{Excuse, assert_refused};
    use harness::scenario::{Mode, Runner, Script, simulate};
    use serde_json::json;

    use super::super::{promises, unserved};
    use super::*;

    const RULES: &str = r#"config="{\"ingress\":[{\"hostname\":\"theirs.example.com\",\"service\":\"http://a\"},{\"service\":\"http_status:404\"}]}""#;

    /// Records the tunnel as taken after `steps`, which makes the operator replace its rules.
    async fn take_after(steps: &str) -> Vec<String> {
        let text = format!("world ingress=on stopped\napply class.yaml\napply web.yaml\n{steps}");
        let script = Script::parse("test", Path::new("../../scenarios/ingress"), &text).unwrap();
        let mut runner = Runner::new(script, Mode { history: true, ..Mode::default() }).unwrap();
        runner.run().await.unwrap();
        let world = &mut runner.world;
        let id = world.cloudflare.tunnels()[0]["id"].clone();
        let metadata = json!({ "namespace": names::SECRET_NAMESPACE, "name": names::LEASE, "annotations": { names::TUNNEL_TAKEN: id } });
        let lease = json!({ "apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": metadata });
        world.kubernetes.apply(lease).unwrap();
        world.start();
        world.settle().await;
        let live = world.cloudflare.tunnel_configuration(id.as_str().unwrap()).unwrap();
        assert!(!live.to_string().contains("theirs"), "the rules were not replaced: {live}");
        promises(world)
    }

    /// A forged ownership record makes the operator replace a CNAME that no Gateway has asked for.
    #[test]
    fn replacing_the_record_of_a_route_is_wrongful_unless_its_host_is_listed() {
        let found = |listed: &str| {
            let text = format!(
                r#"world gateway=on stopped
                cf create zone example.com status=active
                cf create record web CNAME content=example.net
                cf create record _ctic_managed.web TXT content="{{\"controller\":\"{}\",\"tunnel\":\"edge\"}}" "comment=managed by kflare, tunnel [edge]"
                apply base.yaml native.yaml
                annotate gateway/public kflare.dev/adopt-hosts={listed}.example.com
                start
                settle"#,
                names::ingress::CONTROLLER
            );
            let script = Script::parse("test", Path::new("../../scenarios/gateway"), &text).unwrap();
            simulate(async {
                let mut runner = Runner::new(script, Mode { history: true, ..Mode::default() }).unwrap();
                runner.run().await.unwrap();
                promises(&runner.world)
                    .iter()
                    .filter(|one| one.contains("a foreign object was touched"))
                    .count()
            })
            .unwrap()
        };
        assert_eq!([found("other"), found("web")], [1, 0]);
    }

    #[test]
    fn a_finalizer_that_stays_after_a_restart_is_found_while_the_tunnel_exists() {
        let text = r#"world ingress=on
            apply class.yaml web.yaml
            crash
            start
            settle
            crash
            patch ingress/web {"spec": {"ingressClassName": "other"}}"#;
        let script = Script::parse("test", Path::new("../../scenarios/ingress"), text).unwrap();
        let found = simulate(async {
            let mut runner = Runner::new(script, Mode { history: true, ..Mode::default() }).unwrap();
            runner.run().await.unwrap();
            unserved(&runner.world).all().concat()
        });
        assert!(found.unwrap().contains("Ingress web is not let go"));
        assert_refused(&[Excuse::OtherClass, Excuse::BrokenClass]);
    }

    #[test]
    fn taking_a_tunnel_is_wrongful_unless_it_was_empty_just_before() {
        let filled =
            format!("cf create tunnel edge config_src=cloudflare\nadvance 1m\ncf set tunnel edge {RULES}");
        assert_eq!(simulate(take_after(&filled)).unwrap(), [""; 0]);
        for steps in
            [format!("{filled}\nadvance 5m"), format!("cf create tunnel edge config_src=cloudflare {RULES}")]
        {
            let found = simulate(take_after(&steps)).unwrap();
            assert!(found.concat().contains("a foreign object was touched"), "{steps}: {found:?}");
        }
    }
}
