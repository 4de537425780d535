//! The routing part of a plan: selects the tunnels, rules, URLs and Events to show, and decides whether a route is
//! blocked. The `text` and `json` submodules render it.

mod baseline;
pub(crate) mod json;
pub(crate) mod text;
mod urls;

use std::collections::{BTreeMap, BTreeSet};

use model::placeholder::is_placeholder_id;
use model::{Act, RouteKey, Write};
use operator::preview::PredictedFacts;
use routing::index::preview::{LiveState, Routes, TunnelRoutes};
use routing::source::gateway::preview::UNKNOWN_ADDRESS;
use routing::source::ingress::INGRESS;
use routing::types::{Exposed, Notice, UNAVAILABLE};
use serde_json::Value;

pub(crate) use self::baseline::{ANYWAY, Anyway};
use super::counts::Counts;
use crate::manifest::Location;

/// The dry-run result for routes, and the selection of it to show.
#[derive(Debug, Default)]
pub(crate) struct RoutingPlan {
    pub(crate) routes: Routes,
    /// What the trace of a URL knows.
    pub(crate) facts: PredictedFacts,
    /// The routes that the manifests affect, each with the location of the manifest.
    pub(crate) named: BTreeMap<RouteKey, Location>,
    /// Whether to show all routes.
    pub(crate) all: bool,
    /// The URLs given with `--url`.
    pub(crate) urls: Vec<String>,
    /// Whether a cluster was read, so that all routes are known.
    pub(crate) has_cluster: bool,
    /// What happens without the manifests too.
    pub(crate) anyway: Anyway,
}

/// The result of comparing a desired rule with the tunnel's current rules.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Difference {
    /// The tunnel already has the rule.
    Unchanged,
    /// The rule would be added.
    New,
    /// The current rules were not read, or kflare does not manage them.
    Unknown,
}

impl RoutingPlan {
    /// Whether there is nothing to show.
    pub(crate) fn is_empty(&self) -> bool {
        self.tunnels().next().is_none()
            && self.routes.zones.values().flatten().all(|host| host.writes.is_empty())
            && self.told().next().is_none()
            && self.unread().is_empty()
            && self.urls.is_empty()
    }

    /// Whether an object of Gateway API is selected or served.
    pub(crate) fn has_gateways(&self) -> bool {
        let exposed = self.routes.tunnels.iter().flat_map(|tunnel| &tunnel.exposed).map(|one| &one.route.key);
        exposed.chain(self.named.keys()).any(|key| key.kind != INGRESS.kind)
    }

    pub(crate) fn is_shown(&self, key: &RouteKey) -> bool {
        self.all || self.named.contains_key(key)
    }

    /// The tunnels to show: those that serve a selected route or URL, and those whose rules change. With `all`, this
    /// includes a tunnel that would be created although no route uses it yet.
    pub(crate) fn tunnels(&self) -> impl Iterator<Item = &TunnelRoutes> {
        let is_open = self.named.is_empty() && self.urls.is_empty();
        let reached = self.tunnels_of_urls();
        self.routes.tunnels.iter().filter(move |tunnel| {
            let is_shown = |one: &Exposed| is_open || self.is_shown(&one.route.key);
            let is_asked_for =
                tunnel.exposed.iter().any(|one| is_shown(one)) || reached.contains(&tunnel.tunnel.id);
            let is_made = self.all
                && is_placeholder_id(&tunnel.tunnel.id)
                && matches!(tunnel.live, LiveState::Known(_));
            is_asked_for || is_made || self.changes(tunnel)
        })
    }

    /// The Events that each selected route would get, and those of any that a change to its application closes.
    pub(crate) fn told(&self) -> impl Iterator<Item = (&RouteKey, &Vec<Notice>)> {
        let closed = self.routes.tunnels.iter().flat_map(|tunnel| {
            tunnel.rules.iter().zip(differences(tunnel)).filter(|(rule, difference)| {
                rule.is_protected && rule.service == UNAVAILABLE && *difference == Difference::New
            })
        });
        let closed: BTreeSet<&RouteKey> = closed.filter_map(|(rule, _)| rule.route()).collect();
        self.routes
            .notices
            .iter()
            .filter(move |(key, told)| (self.is_shown(key) || closed.contains(key)) && !told.is_empty())
    }

    /// Notes for the selected Ingresses that kflare does not serve. `why` gives the reason.
    pub(crate) fn skipped_notes(
        &self,
        why: impl Fn(&kinds::Key) -> Option<String>,
    ) -> impl Iterator<Item = String> {
        self.routes.foreign.iter().filter(|key| self.named.contains_key(key)).map(move |key| {
            match why(&key.key()) {
                Some(why) => format!("kflare does not publish Ingress {key}, because {why}"),
                None => format!("kflare does not publish Ingress {key}: it gets no rules, and any that kflare created are removed"),
            }
        })
    }

    /// Whether a selected route is blocked, a tunnel's rules are invalid, or Cloudflare could not be read.
    pub(crate) fn is_blocked(&self) -> bool {
        self.held() > 0 || self.has_failure()
    }

    /// Whether a tunnel's rules are invalid, or Cloudflare could not be read.
    pub(crate) fn has_failure(&self) -> bool {
        self.tunnels().any(|tunnel| refusal(tunnel).is_some()) || !self.unread().is_empty()
    }

    /// Whether a selected route is blocked in a way that it is not without the manifests.
    pub(crate) fn has_new_blocker(&self) -> bool {
        self.told()
            .any(|(key, told)| told.iter().any(Notice::blocks_sync) && !self.anyway.routes.contains(key))
    }

    /// The errors from reading tunnels and zones in Cloudflare.
    pub(crate) fn unread(&self) -> BTreeSet<&String> {
        let live = self.routes.tunnels.iter().filter_map(|tunnel| match &tunnel.live {
            LiveState::Unread(why) => Some(why),
            LiveState::Unasked | LiveState::Known(_) => None,
        });
        live.chain(&self.routes.unread).collect()
    }

    /// The number of selected routes that are wholly or partly blocked.
    pub(crate) fn held(&self) -> usize {
        self.told().filter(|(_, told)| told.iter().any(Notice::blocks_sync)).count()
    }

    /// Adds the writes for routes, and the blocked routes, to the summary.
    pub(crate) fn count(&self, acts: &[Act], counts: &mut Counts) {
        counts.held += self.held();
        for part in acts.iter().filter(|act| is_for_routes(act)).flat_map(|act| &act.parts) {
            match &part.write {
                Write::Create(_) => counts.create += 1,
                Write::Update(..) => counts.change += 1,
                Write::Delete(_) => counts.delete = counts.delete.map(|count| count + 1),
                Write::Prepare | Write::Claim | Write::UpdateAnnotations if self.has_cluster => {
                    counts.mark += 1
                }
                _ => {}
            }
        }
    }

    /// The current rules that would be removed. Empty without a cluster, because not all routes are known then.
    pub(crate) fn removed<'t>(&self, tunnel: &'t TunnelRoutes) -> Vec<&'t Value> {
        let LiveState::Known(live) = &tunnel.live else { return Vec::new() };
        if !self.has_cluster || tunnel.is_others {
            return Vec::new();
        }
        let wanted = BTreeSet::from_iter(wanted_forms(tunnel));
        live.iter().filter(|rule| !wanted.contains(&comparable(rule))).collect()
    }

    /// Whether rules would be added to the tunnel, removed from it or reordered.
    pub(crate) fn changes(&self, tunnel: &TunnelRoutes) -> bool {
        tunnel.rules.len() > 1 && differences(tunnel).contains(&Difference::New)
            || !self.removed(tunnel).is_empty()
            || is_reordered(tunnel)
    }

    /// Whether the rules of any tunnel change.
    pub(crate) fn changes_rules(&self) -> bool {
        self.routes.tunnels.iter().any(|tunnel| self.changes(tunnel))
    }
}

/// A route's name, after its kind unless it is an Ingress.
pub(crate) fn label(key: &RouteKey) -> String {
    if key.kind == INGRESS.kind { key.to_string() } else { key.member().to_string() }
}

/// A tunnel's display name: that of its Tunnel resource, or else its name in Cloudflare.
pub(crate) fn called(tunnel: &TunnelRoutes) -> String {
    tunnel.object.as_ref().map_or_else(|| tunnel.tunnel.name.clone(), ToString::to_string)
}

/// Names a tunnel within a sentence.
pub(crate) fn tunnel_phrase(tunnel: &TunnelRoutes) -> String {
    let is_new = is_placeholder_id(&tunnel.tunnel.id) && matches!(tunnel.live, LiveState::Known(_));
    match tunnel.tunnel.name.as_str() {
        "" => "the default tunnel".to_owned(),
        name if is_new => format!("the new tunnel {name}"),
        name => format!("the tunnel {name}"),
    }
}

/// The reason why cloudflared would reject the tunnel's rules, if it would.
pub(crate) fn refusal(tunnel: &TunnelRoutes) -> Option<String> {
    tunnel.refusal().filter(|_| !tunnel.exposed.is_empty())
}

/// Compares each desired rule with the tunnel's current rules.
pub(crate) fn differences(tunnel: &TunnelRoutes) -> Vec<Difference> {
    match &tunnel.live {
        LiveState::Known(live) if !tunnel.is_others => {
            let live: BTreeSet<_> = live.iter().map(comparable).collect();
            let compare = |rule| if live.contains(&rule) { Difference::Unchanged } else { Difference::New };
            wanted_forms(tunnel).map(compare).collect()
        }
        _ => vec![Difference::Unknown; tunnel.rules.len()],
    }
}

/// Whether the tunnel has exactly the desired rules, but in another order.
pub(crate) fn is_reordered(tunnel: &TunnelRoutes) -> bool {
    let LiveState::Known(live) = &tunnel.live else { return false };
    let (live, wanted) = (Vec::from_iter(live.iter().map(comparable)), Vec::from_iter(wanted_forms(tunnel)));
    !tunnel.is_others
        && live.iter().zip(&wanted).any(|(one, other)| one != other)
        && BTreeSet::from_iter(live) == BTreeSet::from_iter(wanted)
}

/// Whether a planned write is for routes rather than for one of kflare's custom resources.
pub(crate) fn is_for_routes(act: &Act) -> bool {
    act.parts.iter().any(|part| kinds::kind(part.member.kind).is_none())
}

/// The form in which rules are compared, which treats missing and empty fields alike.
fn comparable(rule: &Value) -> [String; 4] {
    let text = |name: &str| rule[name].as_str().unwrap_or_default().to_owned();
    let origin = match &rule["originRequest"] {
        Value::Null => "{}".to_owned(),
        origin => origin.to_string(),
    };
    [text("hostname"), text("path"), text("service"), origin]
}

fn wanted_forms(tunnel: &TunnelRoutes) -> impl Iterator<Item = [String; 4]> {
    tunnel.rules.iter().map(|rule| comparable(&rule.to_json()))
}

/// Says where a rule's `service` leads. A URL such as `http://web.shop.svc.cluster.local:80` becomes `Service shop/web:80`.
pub(crate) fn backend_name(service: &str) -> String {
    if let Some(status) = kinds::cloudflared::fixed_status(service) {
        return format!("a fixed answer with status {status}");
    }
    let Some((scheme, (host, port))) =
        service.split_once("://").and_then(|(scheme, rest)| Some((scheme, rest.rsplit_once(':')?)))
    else {
        return service.to_owned();
    };
    match (host.split('.').collect::<Vec<_>>().as_slice(), scheme) {
        ([name, namespace, "svc", ..], "http") => format!("Service {namespace}/{name}:{port}"),
        ([name, namespace, "svc", ..], _) => format!("Service {namespace}/{name}:{port} over {scheme}"),
        _ if host == UNKNOWN_ADDRESS => "the address that its Gateway will get".to_owned(),
        _ => service.to_owned(),
    }
}
