//! Decides what a rule becomes if several clusters of one owner use the same tunnel.
//!
//! | This cluster's rule | The live rule | Result |
//! |---|---|---|
//! | An error | Forwards for a peer | It stays, unless this cluster asks for a login that it lacks |
//! | An error | Another error, which a peer holds | It stays |
//! | Forwards | Missing, or an error | It is written, unless it lacks a login that a peer asks for |
//! | Forwards, as a standby | Forwards | It stays, and gets this cluster's login if it has none |
//! | Forwards, as the writer | Forwards | It is written, and keeps a login that a peer asks for |
//!
//! So what one cluster lacks never stops a host that another serves, unless a protected route would become public. `failover`
//! keeps the same rule for clusters with their own tunnels.

use std::collections::BTreeMap;

use kinds::Reason;
use kinds::cloudflared::RequiredToken;
use model::finding::{Finding, Scope};
use model::registry::Cluster;
use serde_json::{Value, json};

use super::attribution::OF_OTHER_CLUSTERS;
use super::live::LiveRule;
use super::order::SortKey;
use super::rule::{Source, TunnelRule};
use crate::types::{Notice, Severity, UNAVAILABLE, forwards};

/// The host and path of a rule.
pub(crate) type Place = (Option<String>, Option<String>);

/// What the peers have to do with one of this cluster's rules.
pub(crate) struct Peers<'r> {
    /// Whether any holds it.
    pub(crate) hold_it: bool,
    /// Why an error may not replace it, such as that a peer has a backend for it.
    pub(crate) served_because: Option<String>,
    /// Why this cluster may not change it, such as that a peer is its writer.
    pub(crate) standby_because: Option<String>,
    /// A peer that asks for a login on it.
    pub(crate) with_login: Option<&'r Cluster>,
}

/// What is written in place of one of this cluster's rules.
pub(crate) struct Override {
    rule: Value,
    /// The Warning for its route.
    pub(crate) notice: Option<Notice>,
}

/// Returns what must be written in place of this cluster's rule, if anything. `wants_login` says whether its route is protected.
pub(crate) fn resolve(
    own: &TunnelRule,
    wants_login: bool,
    live: Option<LiveRule<'_>>,
    peers: &Peers<'_>,
) -> Option<Override> {
    let host = own.host.as_deref().unwrap_or_default();
    let subject = || format!("path {:?} of host {host:?}", own.path.as_deref().unwrap_or("/"));
    let with = |rule: Value, severity, text: String| {
        let text = format!("{} {text}", subject());
        Some(Override {
            rule,
            notice: Some(Notice::of_source(severity, Reason::Standby, Scope::host(host), text)),
        })
    };
    let Some(live) = live.filter(|live| forwards(live.service)) else {
        return match (forwards(&own.service), peers.with_login, live) {
            (true, Some(peer), _) if !own.has_check() => {
                let closed = live.map_or_else(|| closed(own), |live| live.json.clone());
                with(closed, Severity::Blocking, format!("stays closed, because {}", asks_for_login(peer)))
            }
            (false, _, Some(live)) if peers.hold_it => {
                Some(Override { rule: live.json.clone(), notice: None })
            }
            _ => None,
        };
    };
    if !forwards(&own.service) {
        let why = peers.served_because.as_ref().filter(|_| !wants_login || live.has_check())?;
        let text =
            format!("{} keeps its rule although this cluster cannot serve it, because {why}", subject());
        let finding = Box::new(Finding::of_rule_of_peer(host, own.path.as_deref()));
        let notice = Notice::OfSource(Severity::Advisory, Reason::Standby, text, finding);
        return Some(Override { rule: live.json.clone(), notice: Some(notice) });
    }
    if let Some(why) = &peers.standby_because {
        let rule = if own.has_check() && !live.has_check() {
            with_check(live.json.clone(), &own.to_json())
        } else {
            live.json.clone()
        };
        if own.is(&rule) {
            return None;
        }
        let part = if own.service != live.service {
            "backend"
        } else if own.has_check() == LiveRule::read(&rule).has_check() {
            "origin settings"
        } else {
            "login"
        };
        return with(
            rule,
            Severity::Blocking,
            format!("differs from the tunnel's rule in its {part}, but {why}"),
        );
    }
    let peer = peers.with_login.filter(|_| !own.has_check() && live.has_check())?;
    with(
        with_check(own.to_json(), live.json),
        Severity::Blocking,
        format!("keeps its login, because {}", asks_for_login(peer)),
    )
}

fn asks_for_login(peer: &Cluster) -> String {
    format!(
        "cluster {} asks for a login on it; give the route the same annotations in both clusters, or, {}",
        peer.name,
        peer.how_to_forget()
    )
}

fn closed(own: &TunnelRule) -> Value {
    TunnelRule { service: UNAVAILABLE.to_owned(), origin: None, kept: None, ..own.clone() }.to_json()
}

fn with_check(mut rule: Value, protected: &Value) -> Value {
    if !rule["originRequest"].is_object() {
        rule["originRequest"] = json!({});
    }
    rule["originRequest"]["access"] = protected["originRequest"]["access"].clone();
    rule
}

/// How a cluster's list of rules gives way to its peers.
#[derive(Default)]
pub(crate) struct Sharing {
    pub(crate) overrides: BTreeMap<Place, Override>,
    /// The live guards that peers hold.
    pub(crate) guards: Vec<Value>,
    /// Whether a senior peer decides the order of the rules.
    pub(crate) is_junior: bool,
}

impl Sharing {
    /// Applies the overrides to an assembled list. The rules of a host stay as they are `live` if they differ only in the
    /// guards of peers, or in an order that is not this cluster's to decide.
    pub(crate) fn apply(&self, rules: &mut Vec<TunnelRule>, live: &[Value]) {
        for rule in rules.iter_mut().filter(|rule| !self.overrides.is_empty() && !rule.is_of_other_cluster())
        {
            if let Some(Override { rule: json, .. }) = self.overrides.get(&rule.place()) {
                *rule = TunnelRule {
                    is_protected: rule.is_protected,
                    ..TunnelRule::of_live(json, rule.source.clone())
                };
            }
        }
        if !self.is_junior && self.guards.is_empty() {
            return;
        }
        let mut by_host: BTreeMap<SortKey, Vec<TunnelRule>> = BTreeMap::new();
        for rule in rules.drain(..) {
            by_host.entry(SortKey::first(rule.host.as_deref())).or_default().push(rule);
        }
        for of_host in live.chunk_by(|one, other| one["hostname"] == other["hostname"]) {
            let Some(host) = of_host.first().and_then(|rule| LiveRule::read(rule).host) else { continue };
            let own = by_host.entry(SortKey::first(Some(host))).or_default();
            if let Some(same) = self.as_live(own, of_host) {
                *own = same;
            }
        }
        rules.extend(by_host.into_values().flatten());
    }

    /// Returns a host's rules in their live form, unless this cluster must change them.
    fn as_live(&self, own: &[TunnelRule], live: &[Value]) -> Option<Vec<TunnelRule>> {
        let mut unmatched = Vec::from_iter(own);
        let mut rules = Vec::new();
        for json in live {
            match unmatched.iter().position(|rule| rule.is(json)) {
                Some(position) if position == 0 || self.is_junior => {
                    rules.push(unmatched.remove(position).clone())
                }
                None if self.guards.contains(json) => rules.push(TunnelRule::of_live(json, Source::Guard)),
                _ => return None,
            }
        }
        unmatched.is_empty().then_some(rules)
    }
}

/// Puts the rules that stay for other clusters back in their `live` order, which their expressions alone do not determine.
pub(crate) fn restore_order(rules: &mut [TunnelRule], live: &[Value]) {
    let mut positions = BTreeMap::new();
    for (position, rule) in live.iter().map(LiveRule::read).enumerate() {
        positions.insert((rule.host, rule.path), position);
    }
    for of_host in rules.chunk_by_mut(|one, other| one.host == other.host) {
        let mut sorted = Vec::from_iter(of_host.iter().filter(|rule| rule.is_of_other_cluster()).cloned());
        sorted
            .sort_by_cached_key(|rule| positions.get(&(rule.host.as_deref(), rule.path.as_deref())).copied());
        for (slot, rule) in of_host.iter_mut().filter(|rule| rule.is_of_other_cluster()).zip(sorted) {
            *slot = rule;
        }
    }
}

impl TunnelRule {
    fn of_live(json: &Value, source: Source) -> Self {
        let live = LiveRule::read(json);
        Self {
            host: live.host.map(str::to_owned),
            path: live.path.map(str::to_owned),
            service: live.service.to_owned(),
            origin: live.origin.cloned(),
            source,
            is_protected: live.has_check(),
            kept: Some(json.clone()),
        }
    }

    pub(crate) fn place(&self) -> Place {
        (self.host.clone(), self.path.clone())
    }

    /// Whether cloudflared requires an Access token.
    pub(crate) fn has_check(&self) -> bool {
        self.origin.as_ref().and_then(RequiredToken::of).is_some()
    }

    /// Whether the rule stays only for another cluster.
    pub(crate) fn is_of_other_cluster(&self) -> bool {
        self.route().is_some_and(|key| key.name == OF_OTHER_CLUSTERS)
    }
}
