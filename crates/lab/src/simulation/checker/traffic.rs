//! Checks the invariants of Ingresses and routes.
//!
//! After convergence, each URL routes to the right Service, each host has its DNS records, and deleted Ingresses have
//! left nothing behind. Throughout the run, no host loses a record while its Ingress exists, and no tunnel receives a
//! configuration that cloudflared would reject.

use std::collections::{BTreeMap, BTreeSet};

use harness::checker::excuses::Excuse;
use harness::checker::gateway_model::{OWN_TUNNEL, owners, tunnel_of};
use harness::checker::history::{History, UNDER_WAY, Versions, before, named_ids};
use harness::checker::ingress_model::{
    NOT_FOUND, RouteState, Traffic, adopts, declaring, hosts, is_controlled, is_prepared, recorded_hosts,
};
use harness::checker::object::{annotation, is_going, is_ready, key as key_of, text};
use harness::checker::problems::Problems;
use harness::checker::{access, class_model};
use harness::world::{ACCOUNT, DefaultTunnelFlags, GatewayApi, SECRET_NAMESPACE, TUNNEL, World};
use kinds::cloudflared::Configuration;
use kinds::names::{self, ingress as key};
use sandbox::cloudflare::{Change, ChangeKind, OUT_OF_BAND, ObjectKind};
use serde_json::Value;

use super::{known_limits, tenants};

/// The problem of a tunnel that routes need and that no controller has.
pub(in crate::simulation) const NOT_TAKEN: &str = "the tunnel is nobody's, and not taken";

/// Everything about Ingresses that is not as it should be, once all is quiet and was looked at.
pub(super) fn broken(world: &World, facts: &History) -> Problems {
    if world.options().ingress.is_none() {
        return Problems::default();
    }
    let traffic = Traffic::of(world, facts, TUNNEL);
    let mut broken = Problems { safety: Vec::new(), other: unreleased(world, facts, &traffic) };
    broken.append(of_tunnel(world, facts, &traffic, TUNNEL));
    if world.options().gateway == GatewayApi::On {
        broken.append(of_tunnel(world, facts, &Traffic::of(world, facts, OWN_TUNNEL), OWN_TUNNEL));
    }
    broken
}

fn of_tunnel(world: &World, facts: &History, traffic: &Traffic, name: &str) -> Problems {
    let mut broken = Problems::default();
    let tunnels = world.cloudflare.tunnels().into_iter();
    let mut live = tunnels.filter(|tunnel| tunnel["name"] == name && tunnel["deleted_at"].is_null());
    let is_default = name == TUNNEL && world.options().flags != DefaultTunnelFlags::None;
    let holder = if is_default {
        world.kubernetes.get("Lease", Some(SECRET_NAMESPACE), names::LEASE)
    } else {
        world.kubernetes.list("Tunnel").into_iter().find(|one| one["spec"]["name"] == name)
    };
    let context = TrafficContext { world, facts, traffic, name, holder, tunnel: "" };
    let is_needed = traffic
        .served()
        .any(|one| one["spec"].is_object() && (one["kind"] == "Ingress" || !hosts(one).is_empty()));
    if name == OWN_TUNNEL && context.holder.is_none() {
        let account = world.kubernetes.get("CloudflareAccount", None, ACCOUNT);
        let is_open = account.is_some_and(|one| is_ready(&one) && one["spec"]["allowedNamespaces"].is_null());
        broken.other.extend((is_needed && is_open).then(|| "the Gateway has no Tunnel".to_owned()));
        broken.other.extend(context.leftovers());
    }
    if !is_default && !context.holder.as_ref().is_some_and(is_ready) {
        // Why there is no way to serve them the Tunnel says itself, and that is judged there.
        return broken;
    }
    let Some(tunnel) = live.next() else {
        broken.other.extend(is_needed.then(|| "there is no tunnel for the Ingresses".to_owned()));
        return broken;
    };
    let context = TrafficContext { tunnel: text(&tunnel, "/id"), ..context };
    if context.is_taken() {
        broken.other.extend(context.misrouted());
        broken.safety.extend(access::still_open(world, facts, context.tunnel));
        broken.other.extend(context.closed_silently());
        broken.other.extend(context.unrecorded());
    } else if !context.is_others() && is_needed {
        broken.other.push(NOT_TAKEN.to_owned());
    }
    broken.other.extend(context.leftovers());
    broken
}

/// Ingresses that are to go, or were let go, and still carry the finalizer.
fn unreleased(world: &World, facts: &History, traffic: &Traffic) -> Vec<String> {
    let account = world.kubernetes.get("CloudflareAccount", None, ACCOUNT);
    let is_locked_out = account.as_ref().is_some_and(|account| !is_going(account) && !is_ready(account));
    // Without a token, kflare cannot confirm that the rules are deleted.
    let is_locked_out = is_locked_out && world.options().flags != DefaultTunnelFlags::Token;
    let leaving = traffic.ingresses.iter().filter(|(_, standing)| *standing == RouteState::Leaving);
    // The same applies to a served Ingress if the account does not allow its Tunnel's namespace.
    let is_kept_out = world.options().flags == DefaultTunnelFlags::None
        && tunnel_of_class(world).zip(account).is_some_and(|(tunnel, account)| {
            !tenants::is_allowed(facts, &account, &key_of(&tunnel).0, world.clock.now())
        });
    let lacks_token = |one: &Value| match one["kind"] == "Ingress" {
        true => is_kept_out && one.pointer("/status/loadBalancer/ingress/0").is_some(),
        // Likewise, a route may have had rules in any Tunnel.
        false => !world.kubernetes.list("Tunnel").iter().all(is_ready),
    };
    let waits = |one: &Value| {
        Excuse::NoToken.covers(is_locked_out || lacks_token(one))
            || one["kind"] == "Ingress"
                && (known_limits::keeps_finalizer(world, one) || awaits_its_class(world, one))
    };
    let bound = leaving.filter(|(one, _)| is_prepared(one) && !waits(one));
    bound.map(|(one, _)| format!("{} {} is not let go", text(one, "/kind"), key_of(one).1)).collect()
}

/// An Ingress that moves to a published class keeps its old route until the new one can work.
fn awaits_its_class(world: &World, ingress: &Value) -> bool {
    let class = world.kubernetes.get("IngressClass", None, class_model::class_name(ingress));
    let is_broken = |class: &Value| {
        let origin = class_model::origin(class);
        let service =
            origin.and_then(|(namespace, name)| world.kubernetes.get("Service", Some(namespace), name));
        class_model::is_annotated(class) && service.is_none()
    };
    Excuse::BrokenClass
        .covers(!is_going(ingress) && class_model::asks(ingress) && class.as_ref().is_some_and(is_broken))
}

/// The Tunnel that the class names, in worlds whose flags name none.
fn tunnel_of_class(world: &World) -> Option<Value> {
    world.kubernetes.get("Tunnel", Some("default"), TUNNEL)
}

/// A world in which Ingresses are served, at rest.
struct TrafficContext<'s> {
    world: &'s World,
    facts: &'s History,
    traffic: &'s Traffic,
    /// The tunnel's name.
    name: &'s str,
    /// The Tunnel or Lease that records whether kflare has taken it.
    holder: Option<Value>,
    /// Its ID.
    tunnel: &'s str,
}

impl TrafficContext<'_> {
    fn is_taken(&self) -> bool {
        self.holder.as_ref().is_some_and(|one| annotation(one, names::TUNNEL_TAKEN) == self.tunnel)
            && !self.is_held()
    }

    /// A TunnelConfiguration has the tunnel.
    fn is_held(&self) -> bool {
        let all = self.world.kubernetes.list("TunnelConfiguration");
        all.iter().any(|one| named_ids("TunnelConfiguration", one).contains(&self.tunnel))
    }

    /// The tunnel has rules that others made.
    fn is_others(&self) -> bool {
        self.is_held() || self.rules().len() > 1
    }

    fn rules(&self) -> Vec<Value> {
        let live = self.world.cloudflare.tunnel_configuration(self.tunnel).unwrap_or_default();
        live.pointer("/config/ingress").and_then(Value::as_array).cloned().unwrap_or_default()
    }

    /// URLs that lead elsewhere than to what Ingresses say.
    fn misrouted(&self) -> Vec<String> {
        let live = self.world.cloudflare.tunnel_configuration(self.tunnel).unwrap_or_default();
        let (samples, rules) = (self.traffic.samples(), self.rules());
        let is_unused =
            |(host, path): &(String, String)| self.traffic.expected(host, path).contains(NOT_FOUND);
        // A tunnel that has nothing to serve needs no configuration.
        if samples.is_empty() || rules.is_empty() && samples.iter().all(is_unused) {
            return Vec::new();
        }
        let config = match Configuration::read(&live["config"]) {
            Ok(config) => config,
            Err(refusal) => return vec![format!("cloudflared refuses the rules of the tunnel: {refusal}")],
        };
        let mut broken = Vec::new();
        for (host, path) in samples.iter().filter(|(host, _)| !self.traffic.may_be_kept(host)) {
            let rule = rules.get(config.rule_for(host, path.as_bytes()));
            let leads_to = rule.map(access::outcome).unwrap_or_default();
            let expected = self.traffic.expected(host, path);
            let is_refused = || leads_to == NOT_FOUND || self.traffic.is_outcome_at(host, &leads_to);
            if !expected.contains(&leads_to)
                && !Excuse::HeldHost.covers(self.is_disputed(host) && is_refused())
                && !Excuse::RefusedRoute.covers(self.has_refused_route(host) && is_refused())
            {
                broken.push(format!("{host}{path} leads to {leads_to}, not to {expected:?}"));
            }
        }
        broken
    }

    /// Owners that answer 503 for lack of an application, and got no Warning.
    fn closed_silently(&self) -> Vec<String> {
        let is_warned = |one: &Value, reason: &str| {
            self.facts.events().map(Versions::last).any(|event| {
                event["involvedObject"]["uid"] == one["metadata"]["uid"]
                    && event["type"] == "Warning"
                    && event["reason"] == reason
            })
        };
        let is_refused = |route: &Value| hosts(route).iter().any(|host| self.is_disputed(host));
        // A route that is refused all its hosts has no path to close.
        let has_no_host = |route: &Value| {
            is_warned(route, "HostNotAllowed") && hosts(route).iter().all(|host| self.has_refused_route(host))
        };
        let silent = self.traffic.closed().filter(|route| {
            !is_warned(route, "AccessNotReady")
                && !Excuse::HeldHost.covers(is_refused(route))
                && !Excuse::RefusedRoute.covers(has_no_host(route))
        });
        silent
            .map(|one| format!("{} {} is closed without a Warning", text(one, "/kind"), key_of(one).1))
            .collect()
    }

    /// Hosts without their records.
    fn unrecorded(&self) -> Vec<String> {
        let wanted: BTreeSet<String> = self.traffic.served().flat_map(recorded_hosts).collect();
        let wanted = wanted.iter().filter(|host| !host.is_empty() && !self.traffic.may_be_kept(host));
        let lacking = wanted.map(|host| (host, self.host_lacks(host))).filter(|(_, lacks)| !lacks.is_empty());
        let unexcused = lacking.filter(|(host, _)| !Excuse::HeldHost.covers(self.is_ungranted(host)));
        unexcused.flat_map(|(_, lacks)| lacks).collect()
    }

    /// The namespaces that have a route for a host, each with whether a Zone grants it. Without host ownership, there are none.
    fn claimants(&self, host: &str) -> BTreeMap<String, bool> {
        if !self.world.options().has_host_owners() {
            return BTreeMap::new();
        }
        let namespaces =
            self.traffic.served().filter(|route| hosts(route).contains(host)).map(|route| key_of(route).0);
        namespaces
            .map(|namespace| (namespace.clone(), tenants::is_granted_host(self.world, &namespace, host)))
            .collect()
    }

    /// Whether no namespace that asks for a host may have it.
    fn is_ungranted(&self, host: &str) -> bool {
        let claimants = self.claimants(host);
        !claimants.is_empty() && claimants.values().all(|is_granted| !is_granted)
    }

    /// Whether host ownership refuses a host to some route, while its holder has a rule. The model of routes lets every
    /// namespace have every host.
    fn is_disputed(&self, host: &str) -> bool {
        let has_rule = |rule: &Value| rule["hostname"] == host && rule["service"] != NOT_FOUND;
        self.is_ungranted(host) || self.claimants(host).len() > 1 && self.rules().iter().any(has_rule)
    }

    /// Whether a route was told that a host is that of another namespace's route, as it is by default.
    fn has_refused_route(&self, host: &str) -> bool {
        let naming = Vec::from_iter(self.traffic.served().filter(|route| hosts(route).contains(host)));
        let is_refusal = |event: &Value| {
            let is_its = |route: &&Value| event["involvedObject"]["uid"] == route["metadata"]["uid"];
            event["reason"] == "HostNotAllowed" && naming.iter().any(is_its)
        };
        !self.world.options().shares_hosts()
            && BTreeSet::from_iter(naming.iter().map(|route| key_of(route).0)).len() > 1
            && self.facts.events().map(Versions::last).any(is_refusal)
    }

    fn host_lacks(&self, host: &str) -> Vec<String> {
        let Some(zone) = self.zone_of(host) else { return Vec::new() };
        let records = self.world.cloudflare.records(text(&zone, "/id"));
        if self.is_barred(host, &records) {
            return Vec::new();
        }
        let target = format!("{}.{}", self.tunnel, key::TUNNEL_DOMAIN);
        let is_address = |record: &&Value| ["A", "AAAA", "CNAME"].contains(&text(record, "/type"));
        let here: Vec<&Value> =
            records.iter().filter(|record| record["name"] == host).filter(is_address).collect();
        let is_right = |record: &&Value| {
            record["type"] == "CNAME"
                && record["content"] == target
                && record["proxied"] == true
                && record["ttl"] == 1
        };
        let mark = format!("{}{host}", key::MARK_PREFIX);
        let marks: Vec<&Value> =
            records.iter().filter(|record| record["name"] == mark && record["type"] == "TXT").collect();
        let mut broken = Vec::new();
        if here.len() != 1 || !here.iter().all(is_right) {
            broken.push(format!("host {host} has {here:?}, not one CNAME to {target}"));
        }
        if marks.len() != 1 || !marks.iter().all(|mark| is_own_mark(mark, self.name)) {
            broken.push(format!("host {host} has {} marks: {marks:?}", marks.len()));
        }
        broken
    }

    /// Something stands there that is not kflare's to change.
    fn is_barred(&self, host: &str, records: &[Value]) -> bool {
        let here: Vec<&Value> = records.iter().filter(|record| record["name"] == host).collect();
        let is_marked = records.iter().any(|record| {
            record["name"] == format!("{}{host}", key::MARK_PREFIX).as_str() && is_own_mark(record, self.name)
        });
        let may_adopt = self.traffic.served().any(|one| adopts(one) && hosts(one).contains(host));
        here.iter().any(|record| match text(record, "/type") {
            "A" | "AAAA" => !may_adopt || self.is_claimed(record),
            "CNAME" => {
                let target = text(record, "/content");
                // Without its TXT record, nothing proves that a CNAME to an earlier tunnel is kflare's.
                let is_unproven = !target.starts_with(self.tunnel)
                    && Excuse::DashboardEdit.covers(self.was_edited(&format!("{}{host}", key::MARK_PREFIX)));
                let is_ours = target.ends_with(key::TUNNEL_DOMAIN) && !is_unproven || is_marked;
                !is_ours && !may_adopt || self.is_claimed(record)
            }
            "NS" => true,
            _ => false,
        })
    }

    fn is_claimed(&self, record: &Value) -> bool {
        let all = self.world.kubernetes.list("DNSRecord");
        all.iter().any(|one| named_ids("DNSRecord", one).contains(&text(record, "/id")))
    }

    fn zone_of(&self, host: &str) -> Option<Value> {
        let zones = self.world.cloudflare.zones().into_iter().filter(|zone| zone["status"] != "moved");
        let holds = |zone: &Value| {
            let rest = host.strip_suffix(text(zone, "/name"));
            rest.is_some_and(|rest| rest.is_empty() || rest.ends_with('.'))
        };
        zones.filter(holds).max_by_key(|zone| {
            (text(zone, "/name").len(), zone["status"] == "active", text(zone, "/id").to_owned())
        })
    }

    /// Records that kflare made for hosts that nobody stands for.
    fn leftovers(&self) -> Vec<String> {
        let live = self.world.cloudflare.zones().into_iter().filter(|zone| zone["status"] != "moved");
        let mut broken = Vec::new();
        for zone in live {
            for record in self.world.cloudflare.records(text(&zone, "/id")) {
                if self.facts.is_foreign(text(&record, "/id"))
                    || self.is_stood_for(text(&zone, "/id"), &record)
                    || self.is_others() && known_limits::tunnel_was_replaced(self.facts, self.name, &record)
                {
                    continue;
                }
                let name = text(&record, "/name");
                broken.push(format!("{} {name} stands for nobody", text(&record, "/type")));
            }
        }
        broken
    }

    fn is_stood_for(&self, zone: &str, record: &Value) -> bool {
        let name = text(record, "/name");
        let (is_mark, host) = match name.strip_prefix(key::MARK_PREFIX) {
            Some(host) if record["type"] == "TXT" => (true, host),
            _ if !text(record, "/content").ends_with(key::TUNNEL_DOMAIN) => return true,
            _ => (false, name),
        };
        let wants = |one: &Value| recorded_hosts(one).contains(host);
        tunnel_of(host) != self.name
            || self.traffic.may_be_kept(host)
            || self.traffic.served().any(wants) && (!is_mark || !self.is_given_away(zone, host))
            || !is_mark && (self.is_claimed(record) || self.may_stay(host))
    }

    /// A resource has the host for itself.
    fn is_given_away(&self, zone: &str, host: &str) -> bool {
        let records = self.world.cloudflare.records(zone).into_iter();
        let mut here = records.filter(|record| record["name"] == host && record["type"] == "CNAME");
        here.any(|record| self.is_claimed(&record))
    }

    /// It was to stay, or somebody took away what proves that it is ours.
    fn may_stay(&self, host: &str) -> bool {
        let retained = declaring(self.facts).any(|life| {
            let all = life.versions.iter().map(|version| &version.object);
            all.into_iter()
                .any(|one| annotation(one, names::DELETION_POLICY) == "retain" && hosts(one).contains(host))
        });
        let was_last_edited = |name: &str| {
            let last = self
                .facts
                .changes
                .iter()
                .rfind(|it| it.before.iter().chain(&it.after).any(|it| it["name"] == name));
            last.is_some_and(|it| it.who == OUT_OF_BAND)
        };
        let is_edited = was_last_edited(host) || was_last_edited(&format!("{}{host}", key::MARK_PREFIX));
        retained || Excuse::DashboardEdit.covers(is_edited)
    }

    /// Whether a record of this name was changed or deleted in the dashboard.
    fn was_edited(&self, name: &str) -> bool {
        let by_others = self.facts.changes.iter().filter(|change| change.who == OUT_OF_BAND);
        by_others.filter_map(|change| change.before.as_ref()).any(|record| text(record, "/name") == name)
    }
}

/// Whether a record is the mark of this tunnel, as the controller before wrote it, byte for byte.
fn is_own_mark(record: &Value, tunnel: &str) -> bool {
    let wanted = format!("{{\"controller\":\"{}\",\"tunnel\":\"{tunnel}\"}}", key::CONTROLLER);
    let content = text(record, "/content");
    let content = content.strip_prefix('"').and_then(|rest| rest.strip_suffix('"')).unwrap_or(content);
    record["type"] == "TXT" && content.replace("\\\"", "\"") == wanted
}

/// Configurations of ours that cloudflared would refuse: it keeps what it had then, and every host of the tunnel freezes.
pub(super) fn refused(facts: &History) -> Vec<String> {
    let written = facts
        .changes
        .iter()
        .filter(|change| change.object == ObjectKind::TunnelConfiguration && change.who != OUT_OF_BAND);
    let refusal = |change: &Change| {
        let config = change.after.as_ref()?.get("config")?;
        let refusal = Configuration::read(config).err()?;
        Some(format!("cloudflared would refuse what was written to the tunnel at {}: {refusal}", change.at))
    };
    written.filter_map(refusal).collect()
}

/// Records of hosts that kflare took away while an Ingress stood that names the host, for longer than anything is under way.
pub(super) fn vanished(facts: &History) -> Vec<String> {
    let zones_gone: BTreeSet<_> = facts
        .changes
        .iter()
        .filter(|change| change.object == ObjectKind::Zone && change.kind == ChangeKind::Delete)
        .map(|change| (change.zone_id.as_str(), change.at))
        .collect();
    let by_us = facts.changes.iter().filter(|change| {
        change.object == ObjectKind::DnsRecord
            && change.who != OUT_OF_BAND
            && !zones_gone.contains(&(change.zone_id.as_str(), change.at))
    });
    let leads = |record: &Option<Value>| {
        record.as_ref().is_some_and(|record| text(record, "/content").ends_with(key::TUNNEL_DOMAIN))
    };
    let mut broken = Vec::new();
    for change in by_us.filter(|change| leads(&change.before) && !leads(&change.after)) {
        let host = change.before.as_ref().map(|record| text(record, "/name")).unwrap_or_default();
        if facts.claims(&change.id).is_empty() && stood(facts, host, change) {
            broken.push(format!(
                "the record of host {host} vanished at {} although its owner stands",
                change.at
            ));
        }
    }
    broken
}

fn stood(facts: &History, host: &str, change: &Change) -> bool {
    let since = before(change.at, UNDER_WAY);
    let serving = |at| -> BTreeSet<_> {
        let class = |name: &str| facts.named("IngressClass", "", name, at).cloned();
        let all = owners(|kind| facts.others_of(kind).filter_map(|life| life.at(at).cloned()).collect());
        let in_order = all.iter().filter(|one| is_prepared(one) && !is_going(one));
        in_order
            .filter(|one| recorded_hosts(one).contains(host) && is_controlled(one, class))
            .map(key_of)
            .collect()
    };
    let mut always = serving(change.at);
    facts.moments(since, change.at).into_iter().all(|at| {
        always = &always & &serving(at);
        !always.is_empty()
    })
}

/// Whether a change is one of the Ingress side's.
pub(super) fn is_of_ingresses(change: &Change) -> bool {
    let record = change.after.as_ref().or(change.before.as_ref()).unwrap_or(&Value::Null);
    change.object == ObjectKind::DnsRecord
        && (text(record, "/content").ends_with(key::TUNNEL_DOMAIN)
            || text(record, "/name").starts_with(key::MARK_PREFIX))
}
