//! Reduces Cloudflare's responses to facts, one object at a time.

use std::collections::BTreeMap;
use std::net::IpAddr;
use std::sync::Arc;

use cf_api::error::Class;
use kinds::Key;
use kinds::hooks::access_application::split;
use kinds::hooks::domain_name::canonical;
use kinds::json::{as_items, as_text};
use kinds::names::routing::{
    APPLICATION_KIND, BALANCER_KIND, CONFIGURATION_KIND, GROUP_KIND, POLICY_KIND, POOL_KIND, PROVIDER_KIND,
    RECORD_KIND, TUNNEL_KIND,
};
use model::dns::neighbours::Dependent;
use model::finding::{Entry, Step};
use model::{MemberId, ReadFault};
use routing::reconcile::NO_CONFIGURATION;
use serde_json::Value;

use super::reads::LiveRead;
use super::state::{
    JudgedAddress, ListedApplication, Live, Logins, Organization, ReadRecord, Records, Subject, Tunnel,
    TunnelRules, TunnelStatus, Zone, digest,
};
use crate::access_rules::{LoginMethod, Reference, Rules};
use crate::checked::{ACTIVE, Unread};
use crate::facts::{self, ANY, Application, ZoneState, push};
use crate::gate::{Gate, Guard};
use crate::policies::{Admission, Group, Known, Listed, Policies, Policy, admission, session};
use crate::resource::{Balancer, Pool, PoolOrigin, WrittenRule};
use crate::result::Access;
use crate::site::Product;
use crate::state::Health;

/// The types of application that ask the visitors of their addresses for a login. A bookmark has an address too.
const PROTECTING: [&str; 5] = ["", "self_hosted", "ssh", "vnc", "rdp"];

/// The addresses that Cloudflare's documentation gives for a host without an origin.
const PLACEHOLDERS: [&str; 3] = ["100::", "192.0.2.0", "192.0.2.1"];

impl Live {
    /// Takes one object of a response.
    pub fn fold(&mut self, read: &LiveRead, object: &Value) {
        let (parent, id) = (&read.subject.parent, as_text(&object["id"]));
        match read.subject.kind {
            kind if let Some(product) = Product::of(kind) => self.fold_site(product, &read.subject, object),
            RECORD_KIND => match self.records.get_mut(parent) {
                Some(records) => records.add(object),
                None => self.records.entry(parent.clone()).or_default().add(object),
            },
            BALANCER_KIND => self.balancers.entry(parent.clone()).or_default().push(balancer(object)),
            POOL_KIND => {
                let named = (as_text(&object["name"]).to_owned(), pool(object));
                self.pools.entry(parent.clone()).or_default().insert(id.to_owned(), named);
            }
            TUNNEL_KIND => drop(self.tunnels.insert(id.to_owned(), tunnel(parent, object))),
            CONFIGURATION_KIND => self.add_rules(parent, as_items(&object["config"]["ingress"])),
            _ if read.subject.is_organization() => {
                if let Some(logins) = self.logins.get_mut(parent) {
                    logins.organization = Some(organization(object));
                }
            }
            APPLICATION_KIND => self.logins.entry(parent.clone()).or_default().add_application(object),
            POLICY_KIND | GROUP_KIND | PROVIDER_KIND => {
                let Some(logins) = self.logins.get_mut(parent) else { return };
                let (directory, id) = (Arc::make_mut(&mut logins.directory), Reference::Id(id.to_owned()));
                match read.subject.kind {
                    POLICY_KIND => drop(directory.policies.insert(id, Known::in_cloudflare(policy(object)))),
                    GROUP_KIND => drop(directory.groups.insert(id, Known::in_cloudflare(group(object)))),
                    _ => drop(directory.providers.insert(id, LoginMethod::read(object))),
                }
            }
            _ => self.add_zone(&read.subject, object),
        }
    }

    /// Takes the outcome of a read, after all its objects.
    pub fn end(&mut self, read: &LiveRead, outcome: Result<(), ReadFault>) {
        let Subject { kind, parent, id, .. } = &read.subject;
        if let Some(product) = Product::of(kind) {
            return self.end_site(product, &read.subject, &outcome);
        }
        let outcome = match (outcome, id) {
            (Err(ReadFault::Api(error)), Some(id))
                if error.class() == Class::NotFound || error.doubts_identifier() =>
            {
                if *kind == TUNNEL_KIND {
                    let status = TunnelStatus::Missing;
                    let tunnel =
                        Tunnel { account: parent.clone(), name: id.clone(), status, is_local: false };
                    self.tunnels.entry(id.clone()).or_insert(tunnel);
                }
                Ok(())
            }
            (Err(ReadFault::Api(error)), None)
                if *kind == CONFIGURATION_KIND && error.has_code(NO_CONFIGURATION) =>
            {
                self.add_rules(parent, &[]);
                Ok(())
            }
            // Such an account has no login.
            (Err(ReadFault::Api(error)), _) if read.is_optional && error.lacks_zero_trust() => Ok(()),
            (outcome, _) => outcome,
        };
        self.asked.insert(read.subject.clone(), outcome.is_ok());
        match (*kind, outcome) {
            // An empty list is known too.
            (RECORD_KIND, Ok(())) => add_empty(&mut self.records, parent),
            (BALANCER_KIND, Ok(())) => add_empty(&mut self.balancers, parent),
            (POOL_KIND, Ok(())) => add_empty(&mut self.pools, parent),
            // A token without the permission gets an empty list too, which only a managed application would reveal.
            (APPLICATION_KIND, Ok(())) if id.is_none() && !read.is_optional => {
                add_empty(&mut self.logins, parent)
            }
            (_, Ok(())) => {}
            (_, Err(fault)) => self.fail(read, &fault),
        }
    }

    /// Judges the applications, once no read is left.
    pub fn finish(&mut self) {
        self.skipped = match (self.skipped.take(), self.skipped_site.take()) {
            (Some(logins), Some(site)) => Some(format!("{logins}; {site}")),
            (logins, site) => logins.or(site),
        };
        let is_known = |account: &String| {
            let of_account = |subject: &&Subject| {
                subject.kind == APPLICATION_KIND && subject.parent == *account && !subject.is_organization()
            };
            self.asked.iter().filter(|(subject, _)| of_account(subject)).all(|(_, is_read)| *is_read)
        };
        self.logins.retain(|account, _| is_known(account));
        for logins in self.logins.values_mut() {
            let listed = std::mem::take(&mut logins.applications);
            if self.is_predicted {
                logins.applications.clone_from(&listed);
            }
            logins.judge(listed);
        }
    }

    fn fail(&mut self, read: &LiveRead, fault: &ReadFault) {
        let Subject { kind, parent, .. } = &read.subject;
        match *kind {
            RECORD_KIND => drop(self.records.remove(parent)),
            BALANCER_KIND => drop(self.balancers.remove(parent)),
            POOL_KIND => drop(self.pools.remove(parent)),
            _ => {}
        }
        self.has_all_zones &= read.unread.step != Step::Zone;
        let permission = match kinds::kind(kind).map(|table| (table.permissions.read, table.parent_read)) {
            Some((_, Some(organization))) if read.subject.is_organization() => organization.permission.reads,
            Some((own, _)) => own.reads,
            None => "",
        };
        let (is_denied, why) = match fault {
            ReadFault::Api(error) if error.may_lack_permission() => {
                (true, format!("the token may lack {permission:?}: {}", error.text()))
            }
            ReadFault::Api(error) => (false, error.text()),
            ReadFault::Cause(cause) => (false, cause.to_string()),
        };
        let unread =
            Unread { message: format!("cannot read {}: {why}", read.unread.message), ..read.unread.clone() };
        // An account that does not use Access may refuse its routes in any way.
        let is_refused = matches!(fault, ReadFault::Api(error) if ![Class::Transient, Class::RateLimited].contains(&error.class()));
        if is_refused && read.is_optional && unread.step == Step::Access {
            self.skipped.get_or_insert(format!("changes in the dashboard may be missed: {}", unread.message));
            return;
        }
        if !is_denied {
            self.interrupted.push(unread.clone());
        }
        if !(is_denied && read.is_optional) {
            self.unread.push(unread);
        }
    }

    fn add_zone(&mut self, subject: &Subject, object: &Value) {
        let (id, name) = (as_text(&object["id"]), canonical(as_text(&object["name"])));
        let zones = self.zones.entry(name.clone()).or_default();
        if let Some(known) = zones.iter_mut().find(|zone| zone.id == id) {
            return known.credentials.extend(subject.credential);
        }
        let state = match object["status"].as_str() {
            _ if object["paused"] == true => ZoneState::Paused,
            None | Some(ACTIVE) => ZoneState::Active,
            Some(status) => ZoneState::Pending {
                status: status.to_owned(),
                name_servers: as_items(&object["name_servers"])
                    .iter()
                    .map(|one| as_text(one).into())
                    .collect(),
            },
        };
        let facts = facts::Zone {
            state,
            is_partial: object["type"] == "partial",
            has_id: true,
            certificates: Vec::new(),
        };
        let (account, credentials) = (subject.parent.clone(), Vec::from_iter(subject.credential));
        zones.push(Zone { id: id.to_owned(), name, account, facts, credentials });
    }

    fn add_rules(&mut self, tunnel: &str, rules: &[Value]) {
        // Without stored rules, such a tunnel has those of a file.
        if rules.is_empty() && self.tunnel(tunnel).is_some_and(|tunnel| tunnel.is_local) {
            return;
        }
        let read = |rule: &Value| {
            let host = as_text(&rule["hostname"]).to_ascii_lowercase();
            let path = rule["path"].as_str().filter(|path| !path.is_empty());
            let host = if host == ANY { "" } else { &host };
            WrittenRule::new(host, path, as_text(&rule["service"]), &rule["originRequest"])
        };
        let mut rules = Vec::from_iter(rules.iter().map(read).enumerate());
        rules.sort_unstable_by(|(_, a), (_, b)| a.host.cmp(&b.host));
        self.rules.insert(tunnel.to_owned(), TunnelRules(rules));
    }
}

fn add_empty<T: Default>(lists: &mut BTreeMap<String, T>, parent: &str) {
    lists.entry(parent.to_owned()).or_default();
}

impl Records {
    fn add(&mut self, object: &Value) {
        let name = canonical(as_text(&object["name"]));
        self.names.insert(digest(name.as_str()));
        let [kind, content] = ["type", "content"].map(|field| as_text(&object[field]));
        self.dependents.extend(Dependent::of(kind, &name, content));
        let target = match kind {
            "NS" => {
                self.delegations.entry(name).or_default().insert(canonical(content));
                return;
            }
            // The target `.` refuses all mail.
            "MX" if content != "." => {
                self.mail.insert(name);
                return;
            }
            "A" | "AAAA" => None,
            "CNAME" => {
                let target = canonical(as_text(&object["content"]));
                Some(self.targets.get(target.as_str()).cloned().unwrap_or_else(|| target.into()))
            }
            _ => return,
        };
        self.targets.extend(target.clone());
        // Cloudflare proxies all addresses of a name if one is proxied.
        let is_proxied = object["proxied"] == true;
        let is_private = as_text(&object["content"]).parse().is_ok_and(is_private);
        let is_placeholder = PLACEHOLDERS.contains(&as_text(&object["content"]));
        let record = self.addresses.entry(name.into()).or_insert(ReadRecord {
            target,
            is_proxied,
            is_private,
            is_placeholder,
        });
        record.is_placeholder &= is_placeholder;
        record.is_proxied |= is_proxied;
        record.is_private &= is_private;
    }
}

fn is_private(address: IpAddr) -> bool {
    match address {
        IpAddr::V4(address) => {
            // 100.64.0.0/10 is for carriers, and for VPNs such as Tailscale.
            let is_shared = matches!(address.octets(), [100, 64..128, ..]);
            address.is_private() || address.is_loopback() || address.is_link_local() || is_shared
        }
        IpAddr::V6(address) => {
            address.is_unique_local() || address.is_loopback() || address.is_unicast_link_local()
        }
    }
}

impl Tunnel {
    pub(super) fn is_missing(&self) -> bool {
        self.status == TunnelStatus::Missing
    }
}

fn tunnel(account: &str, object: &Value) -> Tunnel {
    let status = match as_text(&object["status"]) {
        _ if !object["deleted_at"].is_null() => TunnelStatus::Missing,
        "down" => TunnelStatus::Down,
        "inactive" | "" => TunnelStatus::Inactive,
        _ => TunnelStatus::Connected,
    };
    let is_local = object["config_src"] == "local" || object["remote_config"] == false;
    Tunnel { account: account.to_owned(), name: as_text(&object["name"]).to_owned(), status, is_local }
}

fn balancer(object: &Value) -> Balancer {
    let pool = |id: &Value| Reference::Id(as_text(id).to_owned());
    Balancer {
        host: canonical(as_text(&object["name"])),
        is_serving: object["enabled"] != false,
        enabled: Some(true),
        is_proxied: Some(object["proxied"] == true),
        takes_first: ["", "off"].contains(&as_text(&object["steering_policy"])),
        pools: as_items(&object["default_pools"]).iter().map(pool).collect(),
        fallback: pool(&object["fallback_pool"]),
    }
}

fn pool(object: &Value) -> Pool {
    let is_enabled = |origin: &&Value| origin["enabled"] != false && origin["weight"].as_f64() != Some(0.0);
    let mut origins = Vec::from_iter(as_items(&object["origins"]).iter().filter(is_enabled));
    let has_healthy_origin = origins.iter().any(|origin| origin["healthy"] != false);
    if has_healthy_origin {
        origins.retain(|origin| origin["healthy"] != false);
    }
    let read = |origin: &&Value| {
        let address = canonical(as_text(&origin["address"]));
        let name = if address.parse::<IpAddr>().is_ok() { String::new() } else { address };
        (PoolOrigin::Address(name), origin["header"]["Host"][0].as_str().map(canonical))
    };
    Pool {
        id: object["id"].as_str().map(str::to_owned),
        is_drained: object["enabled"] == false || origins.is_empty(),
        is_healthy: object["healthy"].as_bool(),
        may_have_healthy_origin: has_healthy_origin && object["minimum_origins"].as_u64() > Some(1),
        has_monitor: object["monitor"].is_string(),
        origins: origins.iter().map(read).collect(),
    }
}

fn organization(object: &Value) -> Organization {
    let exempt = as_items(&object["deny_unmatched_requests_exempted_zone_names"]).iter();
    Organization {
        team: as_text(&object["auth_domain"]).split('.').next().unwrap_or_default().to_owned(),
        denies_outside: (object["deny_unmatched_requests"] == true)
            .then(|| exempt.map(|zone| canonical(as_text(zone))).collect()),
    }
}

/// Returns the addresses of an application, each with the patterns of the paths that its overrides make public.
fn addresses(object: &Value) -> BTreeMap<String, Vec<String>> {
    let mut addresses = BTreeMap::<_, Vec<_>>::new();
    for destination in as_items(&object["destinations"]) {
        let Some(uri) = destination["uri"].as_str() else { continue };
        let public = as_items(&destination["overrides"]).iter().filter(|entry| entry["behavior"] == "public");
        let patterns = public.map(|entry| {
            format!("/{}", as_text(&entry["path_pattern"]).trim_start_matches('/').to_ascii_lowercase())
        });
        addresses.entry(uri.to_ascii_lowercase()).or_default().extend(patterns);
    }
    if let Some(domain) = object["domain"].as_str() {
        addresses.entry(domain.to_ascii_lowercase()).or_default();
    }
    addresses
}

/// Returns an application as it acts at the paths of an override.
fn overridden(application: &Application, pattern: &str) -> Arc<Application> {
    let why = format!("an override of its destination makes {pattern:?} public");
    let admission = Some(Admission {
        entry: Entry::Public,
        access: Access::Public,
        why,
        is_open: false,
        unmeetable: None,
    });
    let gate = Arc::new(Gate { guard: Guard::Overridden, ..Gate::clone(&application.gate) });
    Arc::new(Application { admission, gate, has_policy: true, ..application.clone() })
}

fn policy(object: &Value) -> Policy {
    Policy::read(format!("its policy {:?}", as_text(&object["name"])), object, "")
}

fn group(object: &Value) -> Group {
    Group { title: format!("the group {:?}", as_text(&object["name"])), rules: Rules::read(object, "") }
}

impl Logins {
    fn add_application(&mut self, object: &Value) {
        let protects = PROTECTING.contains(&as_text(&object["type"]));
        let mut entries = Vec::from_iter(as_items(&object["policies"]));
        entries.sort_by_key(|entry| entry["precedence"].as_u64());
        let mut policies = Vec::new();
        for entry in entries {
            let has_rules = entry.get("decision").is_some();
            policies.push(match entry.as_str().or(entry["id"].as_str()) {
                Some(id) if entry["reusable"] == true || !has_rules => {
                    let id = Reference::Id(id.to_owned());
                    let known = has_rules.then(|| (id.clone(), Known::in_cloudflare(policy(entry))));
                    Arc::make_mut(&mut self.directory).policies.extend(known);
                    Listed::Reusable(id)
                }
                _ => Listed::Own(policy(entry)),
            });
        }
        let providers = as_items(&object["allowed_idps"]).iter().map(|id| Reference::Id(as_text(id).into()));
        let application = ListedApplication {
            name: as_text(&object["name"]).to_owned(),
            addresses: if protects { addresses(object) } else { BTreeMap::new() },
            audience: object["aud"].as_str().map(str::to_owned),
            policies: Arc::new(Policies {
                listed: policies,
                providers: providers.collect(),
                session: session(object),
                are_from_route: false,
            }),
        };
        self.applications.insert(as_text(&object["id"]).to_owned(), application);
    }

    fn judge(&mut self, applications: BTreeMap<String, ListedApplication>) {
        for listed in applications.into_values() {
            let application = Arc::new(Application {
                id: MemberId { kind: APPLICATION_KIND, key: Key::new("", &listed.name) },
                health: Health::OK,
                audience: listed.audience,
                admission: Some(admission(&listed.policies, &self.directory)),
                gate: Arc::new(Gate {
                    application: Key::new("", &listed.name),
                    guard: Guard::Policies,
                    policies: Arc::clone(&listed.policies),
                    directory: Arc::clone(&self.directory),
                }),
                intended: None,
                has_policy: !listed.policies.listed.is_empty(),
                has_own_policy: listed.policies.listed.iter().any(|policy| matches!(policy, Listed::Own(_))),
                // Only a manifest can be advised.
                is_open_on_purpose: true,
            });
            if listed.addresses.is_empty() && application.has_policy {
                self.without_host.push(Arc::clone(&application));
            }
            for (text, patterns) in listed.addresses {
                let host = split(&text).0;
                let all =
                    self.by_host.entry(if host.contains('*') { ANY } else { host }.to_owned()).or_default();
                let overrides =
                    patterns.into_iter().map(|pattern| (pattern.clone(), overridden(&application, &pattern)));
                push(
                    all,
                    JudgedAddress {
                        text,
                        application: Arc::clone(&application),
                        overrides: overrides.collect(),
                    },
                );
            }
        }
    }
}
