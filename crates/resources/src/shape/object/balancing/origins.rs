//! Finds the requests that a write would send to a tunnel without their rules, or past their login.

use std::collections::BTreeMap;

use kinds::hooks::access_application::{is_protected_by, missing_login};
use kinds::hooks::domain_name::canonical;
use kinds::hooks::pool_tunnels::{active, host_of, pools_of, tunnel_of};
use kinds::json::{as_items, as_text, items, text};
use kinds::names::routing::{APPLICATION_KIND, CONFIGURATION_KIND, POOL_KIND};
use kinds::table::Balancing;
use model::dns::namespaces::Extent;
use model::placeholder::is_placeholder_id;
use model::{Member, host_claims};
use serde_json::Value;

use super::rules::{OriginRule, for_host, lacks_login, missing_path};
use crate::shape::object::reads::Reads;

/// Lists the load balancers that use a pool.
const POOL_USERS: &str = "/accounts/{account}/load_balancers/pools/{id}/references";

/// An origin that is a tunnel, and gets requests.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct TunnelOrigin {
    tunnel: String,
    /// The `Host` header that replaces the visitor's.
    host: Option<String>,
}

impl TunnelOrigin {
    /// Returns the host by which the tunnel chooses a rule for the visitors of a load balancer.
    fn asked_for<'h>(&'h self, balancer: &'h str) -> &'h str {
        self.host.as_deref().unwrap_or(balancer)
    }
}

/// The tunnels of a host, each with the name of its pool.
#[derive(Default)]
struct Tunnels {
    /// After the write.
    wanted: BTreeMap<TunnelOrigin, String>,
    /// Before it.
    serving: BTreeMap<TunnelOrigin, String>,
}

impl Tunnels {
    fn joining(&self) -> impl Iterator<Item = (&TunnelOrigin, &String)> {
        self.wanted.iter().filter(|(origin, _)| !self.serving.contains_key(*origin))
    }
}

fn tunnel_origins(pool: &Value) -> impl Iterator<Item = (TunnelOrigin, String)> {
    active(pool).filter_map(|origin| {
        let origin = TunnelOrigin { tunnel: tunnel_of(origin)?, host: host_of(origin) };
        Some((origin, text(pool, "name").to_owned()))
    })
}

/// All that [`problem`] needs to know about one write.
#[derive(Default)]
pub(super) struct OriginFacts {
    tunnels: Tunnels,
    /// The first pool that the load balancer names and the account lacks.
    missing_pool: Option<String>,
    unproxied: Option<Unproxied>,
    /// The hosts that get a further tunnel.
    hosts: Vec<JoinedHost>,
}

impl OriginFacts {
    /// Whether the write sends requests to a tunnel, where none got any.
    pub(super) fn has_first_tunnel(&self) -> bool {
        !self.tunnels.wanted.is_empty() && self.tunnels.serving.is_empty()
    }
}

/// A load balancer that is to answer without Cloudflare's proxy.
enum Unproxied {
    /// It does so already.
    Still,
    /// It starts to, for this host. The account has these Access applications.
    Newly { host: String, applications: Vec<Value> },
}

struct JoinedHost {
    name: String,
    /// The rules that its visitors can reach through each origin.
    rules: BTreeMap<TunnelOrigin, Vec<OriginRule>>,
    /// The rules that this cluster's routes ask for, for each of their tunnels.
    own_rules: Vec<Vec<OriginRule>>,
    /// The account's Access applications, if an origin replaces the `Host` header.
    applications: Vec<Value>,
}

/// Reads what is needed to judge the change from `live`, which may be null, to `wanted`.
pub(super) fn read(reads: &mut Reads<'_>, wanted: &Value, live: &Value) -> OriginFacts {
    match reads.member.kind.balancing {
        Some(Balancing::Balancer) => read_for_balancer(reads, wanted, live),
        Some(Balancing::Pool) => read_for_pool(reads, wanted, live),
        None => OriginFacts::default(),
    }
}

fn public_host(balancer: &Value) -> Option<String> {
    if balancer["enabled"] == false { None } else { balancer["name"].as_str().map(canonical) }
}

fn read_for_balancer(reads: &mut Reads<'_>, wanted: &Value, live: &Value) -> OriginFacts {
    let Some(host) = public_host(wanted) else { return OriginFacts::default() };
    let pools = reads.list(POOL_KIND, None);
    let origins_of = |balancer| pools_of(balancer, &pools).flat_map(tunnel_origins).collect();
    let tunnels = Tunnels { wanted: origins_of(wanted), serving: origins_of(live) };
    let mut named = items(wanted, "default_pools").iter().chain([&wanted["fallback_pool"]]);
    let missing_pool = named.find(|id| pools.iter().all(|pool| pool["id"] != **id));
    let mut facts = OriginFacts {
        tunnels,
        missing_pool: missing_pool.map(|id| as_text(id).to_owned()),
        ..OriginFacts::default()
    };
    if wanted["proxied"] == true {
        if facts.missing_pool.is_none() {
            facts.hosts.extend(read_host(reads, host, &facts.tunnels));
        }
    } else if public_host(live).is_some() && live["proxied"] != true {
        facts.unproxied = Some(Unproxied::Still);
    } else {
        let mut applications = Vec::new();
        // A tunnel is reason enough to wait.
        if facts.tunnels.wanted.is_empty() {
            let doing = format!("check that spec.proxied: false bypasses no login of {host}");
            applications = reads.list_if_permitted(APPLICATION_KIND, &doing);
        }
        facts.unproxied = Some(Unproxied::Newly { host, applications });
    }
    facts
}

fn read_for_pool(reads: &mut Reads<'_>, wanted: &Value, live: &Value) -> OriginFacts {
    let tunnels =
        Tunnels { wanted: tunnel_origins(wanted).collect(), serving: tunnel_origins(live).collect() };
    // A pool that is new, drained or unchanged sends no request anywhere new.
    if live.is_null() || tunnels.joining().next().is_none() {
        return OriginFacts::default();
    }
    let users = reads.get(POOL_USERS, text(live, "id"));
    let balancers = as_items(&users).iter().filter(|user| user["resource_type"] == "load_balancer");
    let names = balancers.map(|balancer| canonical(text(balancer, "resource_name")));
    let hosts = names.filter_map(|host| read_host(reads, host, &tunnels)).collect();
    OriginFacts { tunnels, hosts, ..OriginFacts::default() }
}

/// Returns `None` if no tunnel joins.
fn read_host(reads: &mut Reads<'_>, name: String, tunnels: &Tunnels) -> Option<JoinedHost> {
    tunnels.joining().next()?;
    let mut rules = BTreeMap::new();
    for origin in tunnels.wanted.keys().chain(tunnels.serving.keys()) {
        let configuration = reads.list(CONFIGURATION_KIND, Some(&origin.tunnel)).pop().unwrap_or_default();
        let all = as_items(&configuration["config"]["ingress"]);
        rules.insert(origin.clone(), for_host(all, origin.asked_for(&name)));
    }
    let mut applications = Vec::new();
    if tunnels.joining().any(|(origin, _)| origin.asked_for(&name) != name) {
        let doing = format!("check that {name} has the login of the host that its origins get");
        applications = reads.list_if_permitted(APPLICATION_KIND, &doing);
    }
    let own_rules = reads.own_rules(&name).iter().map(|rules| for_host(rules, &name)).collect();
    Some(JoinedHost { name, rules, own_rules, applications })
}

/// Says why the write must wait. A pool or tunnel that a dry run has only pretended to create is no reason.
pub(super) fn problem(member: &Member, facts: &OriginFacts) -> Option<String> {
    if let Some(id) = &facts.missing_pool
        && !is_placeholder_id(id)
    {
        return Some(format!("the account has no pool {id:?}; correct the ID"));
    }
    let needs_proxy = |pool: &String| {
        format!("pool {pool} has a tunnel, which needs Cloudflare's proxy; set spec.proxied to true")
    };
    match &facts.unproxied {
        Some(Unproxied::Still) => facts.tunnels.joining().next().map(|(_, pool)| needs_proxy(pool)),
        Some(Unproxied::Newly { host, applications }) => {
            if applications.iter().any(|application| is_protected_by(application, host)) {
                return Some(format!(
                    "visitors would not pass the login of {host}; set spec.proxied to true"
                ));
            }
            facts.tunnels.wanted.values().next().map(needs_proxy)
        }
        None => facts.hosts.iter().find_map(|host| {
            let mut existing =
                facts.tunnels.joining().filter(|(origin, _)| !is_placeholder_id(&origin.tunnel));
            existing.find_map(|(origin, pool)| {
                Some(format!(
                    "tunnel {} of pool {pool} {}",
                    origin.tunnel,
                    tunnel_problem(member, host, origin)?
                ))
            })
        }),
    }
}

/// Says why one tunnel may not serve the host. The text follows the tunnel's name.
fn tunnel_problem(member: &Member, joined: &JoinedHost, origin: &TunnelOrigin) -> Option<String> {
    let (host, rules) = (joined.name.as_str(), joined.rules.get(origin)?);
    let asked = origin.asked_for(host);
    if asked != host {
        if let Ok(Some(refusal)) = host_claims::refusal(member, asked, Extent::Name) {
            return Some(format!("would answer for {host} as {asked}, but {}", refusal.message));
        }
        if let Some(application) = missing_login(host, asked, &joined.applications) {
            return Some(format!(
                "would answer for {host} as {asked}, but without its login; add {host} to the Access application \
                 {application:?}, or remove the origin's host"
            ));
        }
    }
    if !rules.iter().any(|rule| rule.serves) {
        return Some(format!("has no rule that serves {asked}; add the route there, or take out the pool"));
    }
    let elsewhere = || joined.own_rules.iter().chain(joined.rules.values());
    if let Some(path) = elsewhere().find_map(|others| missing_path(rules, others)) {
        return Some(format!(
            "has no rule that serves {asked} at {path}; add the route there, or take out the pool"
        ));
    }
    if elsewhere().any(|others| lacks_login(rules, others)) {
        return Some(format!(
            "lacks an Access check that {host} has elsewhere; apply the same routes in its cluster"
        ));
    }
    None
}
