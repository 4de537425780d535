//! Derives from the kind tables the least token permissions that manifests need.
//!
//! These must be exactly the permissions that kflare's calls need. The promise `permissions` tests that for every kind.

use std::collections::{BTreeMap, BTreeSet};

use kinds::json::as_items;
use kinds::names::routing::{APPLICATION_KIND, GROUP_KIND, POLICY_KIND, POOL_KIND, RECORD_KIND, TUNNEL_KIND};
use kinds::table::{GrantedOn, Permission, Permissions};
use kinds::{Key, Kind, Resource, names};
use model::Adoption;
use model::message::listed;
use model::policy::{adoption, forbids_writes};
use model::resources::account_kind;
use resources::shape::inventory::children;
use routing::source::gateway::objects::{GATEWAY, GATEWAY_CLASS, HTTP_ROUTE};
use routing::source::ingress::{INGRESS, INGRESS_CLASS};
use routing::source::{RouteSource, Topology};
use routing::types::Selection;
use serde_json::{Value, json};

use super::report::FORMAT_VERSION;
use super::{Resources, ZONE, ancestors, parameters, parent, traffic, zone_of};
use crate::cloudflare::is_in_zone;
use crate::cloudflare::token_form::TokenForm;
use crate::cluster::installation::OperatorArguments;
use crate::cluster::snapshot::{selection, targets};
use crate::manifest::left_out::{Unreadable, UnservedRoutes, rendered_releases};
use crate::manifest::usage::{DEFAULT_CLASS, Usage};
use crate::manifest::{Admission, Manifest, encrypted, validation};
use crate::output::{Cell, TableStyle, harmless, table};

const ACCOUNT: &str = "the account";
const ALL_ZONES: &str = "all zones";
const HOST_ZONES: &str = "the zones of the hosts";
const PLANS: &str = "a job that only plans";
const DEFAULT_TUNNEL: &str = "the default tunnel";
const WITH_ACCOUNT: &str =
    "if a CloudflareAccount has this token too, as after `kflare init`, add Account Settings: Read";

/// The classes, Ingresses, Gateways and routes.
type Routing = BTreeMap<(&'static str, Key), Resource>;

#[derive(Default)]
pub(super) struct Needs {
    /// The kinds that need each permission, by token, permission and place.
    needs: BTreeMap<(String, String, String), BTreeSet<&'static str>>,
    notes: BTreeSet<String>,
    /// The CloudflareAccounts that the manifests name.
    accounts: BTreeSet<Key>,
    /// The places that are only known as the zone of a host.
    host_zones: BTreeSet<String>,
    /// The routes and Gateways that need a permission.
    routes: BTreeSet<(&'static str, Key)>,
    /// Whether these are the needs of one token that only plans, for all accounts.
    is_for_plans: bool,
}

impl Needs {
    /// Returns what the operator needs.
    pub(super) fn of(manifests: &[Manifest], operator: &OperatorArguments) -> anyhow::Result<Self> {
        Self::default().with(manifests, operator)
    }

    /// Returns what a plan needs: to read all that the operator reads or writes, the account, and the way of each host.
    pub(super) fn for_plans(manifests: &[Manifest], operator: &OperatorArguments) -> anyhow::Result<Self> {
        let mut needs = Self { is_for_plans: true, ..Self::default() }.with(manifests, operator)?;
        let on_the_way = [ZONE, RECORD_KIND, TUNNEL_KIND, APPLICATION_KIND, POLICY_KIND, GROUP_KIND];
        for kind in on_the_way.into_iter().chain([account_kind()]).filter_map(kinds::kind) {
            needs.add(PLANS, kind.permissions.read, false, ALL_ZONES, "every plan");
        }
        Ok(needs)
    }

    fn with(self, manifests: &[Manifest], operator: &OperatorArguments) -> anyhow::Result<Self> {
        let (config, mut needs) = (operator.ingress.dry_run_config("", false)?, self);
        let usage = Usage::of(manifests, "default", &[], &config.sources);
        let (resources, routing) = read(manifests, &usage, &mut needs.notes)?;
        let is_observed = |it: &Resource| {
            operator.scope.observe_only || forbids_writes(it.annotation(names::MANAGEMENT_POLICY))
        };
        for (id, entry @ (kind, resource)) in &resources {
            let token = token_of(&resources, id);
            if let (root, key) = root_of(&resources, id)
                && root == account_kind()
            {
                needs.accounts.insert(key);
            }
            let named = targets(kind.name, resource, ZONE).pop();
            let unknown = || named.as_ref().map(|key| format!("the zone of Zone {key}"));
            let referenced = || zone_of(&resources, resources.get(&(ZONE, named.clone()?))?);
            let zone = zone_of(&resources, entry).or_else(referenced).map(str::to_owned).or_else(unknown);
            for (permission, writes) in of_resource(kind, resource, is_observed(resource)) {
                let permission = kind.scoped(permission, &resource.spec);
                needs.add(&token, permission, writes, zone.as_deref().unwrap_or(ALL_ZONES), kind.name);
            }
            if let Some(permission) =
                kind.permissions.conditional.and_then(|needed| needed.of(&resource.spec))
            {
                needs.add(&token, permission, false, zone.as_deref().unwrap_or(ALL_ZONES), kind.name);
            }
            if kind.traits().is_credential && !needs.is_for_plans {
                needs.notes.insert(format!("for its {}s, the token of {token} also needs Zone: Read and each permission that it grants", kind.name));
            }
            let absent = ancestors(&resources, entry).last().and_then(parent);
            for above in std::iter::successors(absent.and_then(|it| kinds::kind(it.0)), |it| {
                kinds::kind(it.parent()?.kind)
            }) {
                needs.add(
                    &token,
                    above.permissions.read,
                    false,
                    zone.as_deref().unwrap_or(ALL_ZONES),
                    above.name,
                );
            }
        }
        needs.add_routes((&resources, &routing), &Topology::of(&config, &routing), is_observed, operator);
        let mut unserved = UnservedRoutes::default();
        for manifest in manifests {
            let is_counted = usage.name_of(manifest).is_some_and(|name| needs.routes.contains(&name));
            if !is_counted && let Some(why) = usage.unserved(manifest) {
                unserved.add(manifest.title(), why);
            }
        }
        needs.notes.extend(unserved.notes());
        Ok(needs)
    }

    fn add_routes(
        &mut self,
        (resources, routing): (&Resources, &Routing),
        topology: &Topology,
        is_observed: impl Fn(&Resource) -> bool,
        operator: &OperatorArguments,
    ) {
        let zones = resources.values().filter(|(kind, _)| kind.name == ZONE);
        let zones = Vec::from_iter(zones.filter_map(|(_, zone)| zone.spec_str("/name")));
        for (id, owner) in routing {
            for token in self.tokens_of_route(resources, routing, id, topology) {
                self.routes.insert(id.clone());
                let writes = !is_observed(owner);
                self.add_kind(&token, TUNNEL_KIND, writes, ACCOUNT, id.0);
                for host in traffic::hosts(owner) {
                    let zone = self.zone_of_host(host, &zones);
                    self.add_kind(&token, ZONE, false, &zone, id.0);
                    if !names::ingress::disables_dns(&owner.metadata) {
                        self.add_kind(&token, RECORD_KIND, writes, &zone, id.0);
                    }
                }
                let has_login = owner.annotation(names::LOGIN).is_some();
                if has_login {
                    self.add_login(&token, writes);
                }
                // Only the default tunnel can do without a CloudflareAccount, which is not Ready until it has read the account.
                let has_account = token != DEFAULT_TUNNEL || operator.ingress.cloudflare_account.is_some();
                if (has_login || has_account)
                    && let Some(account) = kinds::kind(account_kind())
                {
                    self.add(&token, account.permissions.read, false, ACCOUNT, account.name);
                }
            }
        }
    }

    /// Returns the place for a host, given the domains of the manifests' Zones.
    fn zone_of_host(&mut self, host: &str, zones: &[&str]) -> String {
        if let Some(zone) = zones.iter().filter(|zone| is_in_zone(host, zone)).max_by_key(|zone| zone.len()) {
            return (*zone).to_owned();
        }
        let place = format!("the zone of {host}");
        self.host_zones.insert(place.clone());
        place
    }

    /// Adds what the application needs that kflare creates for a route.
    fn add_login(&mut self, token: &str, writes: bool) {
        self.add_kind(token, APPLICATION_KIND, writes, ACCOUNT, APPLICATION_KIND);
        if let Some(team_name) = kinds::kind(APPLICATION_KIND).and_then(|kind| kind.parent_read) {
            self.add(token, team_name.permission, false, ACCOUNT, APPLICATION_KIND);
        }
    }

    fn add_kind(&mut self, token: &str, kind: &str, writes: bool, zone: &str, user: &'static str) {
        if let Some(permission) = kinds::kind(kind).and_then(|it| it.permissions.change) {
            self.add(token, permission, writes, zone, user);
        }
    }

    fn add(&mut self, token: &str, permission: Permission, writes: bool, zone: &str, user: &'static str) {
        let place = match permission.on {
            GrantedOn::Zone => zone,
            // The dashboard lists the permission to create zones among those for zones.
            GrantedOn::Account
                if kinds::kind(ZONE).and_then(|it| it.permissions.create) == Some(permission) =>
            {
                ALL_ZONES
            }
            GrantedOn::Account => ACCOUNT,
        };
        let name = if writes && !self.is_for_plans { permission.name } else { permission.reads };
        let token = if self.is_for_plans { PLANS } else { token };
        if self.is_for_plans && !name.ends_with(": Read") {
            self.notes.insert(format!("even a read of a {user} needs {name}, so this token cannot plan one"));
            return;
        }
        self.needs.entry((token.to_owned(), name.to_owned(), place.to_owned())).or_default().insert(user);
    }

    /// Returns the tokens that serve an Ingress, a Gateway or a route.
    fn tokens_of_route(
        &mut self,
        resources: &Resources,
        routing: &Routing,
        id: &(&'static str, Key),
        topology: &Topology,
    ) -> Vec<String> {
        let Some(owner) = routing.get(id) else {
            self.notes
                .insert(format!("{} {} is not in the manifests, and is assumed to be kflare's", id.0, id.1));
            return vec![format!("{} {}", id.0, id.1)];
        };
        if id.0 == INGRESS.kind {
            return self.token_of_ingress(resources, routing, owner.clone(), topology).into_iter().collect();
        }
        if id.0 != GATEWAY.kind {
            let parents = RouteSource::of(id.0).map(|it| (it.references)(owner, GATEWAY)).unwrap_or_default();
            let tokens = |key| self.tokens_of_route(resources, routing, &(GATEWAY.kind, key), topology);
            return parents.into_iter().flat_map(tokens).collect();
        }
        let name = owner.annotation(names::gateway::PUBLISH_THROUGH).or(owner.spec_str("/gatewayClassName"));
        let class = (GATEWAY_CLASS.kind, Key::new("", name.unwrap_or_default()));
        match routing.get(&class) {
            Some(class)
                if class.spec_str("/controllerName") != topology.settings.gateway_controller.as_deref() =>
            {
                Vec::new()
            }
            Some(class) => vec![
                parameters(&class.spec["parametersRef"])
                    .map_or(DEFAULT_TUNNEL.to_owned(), |it| token_of(resources, &it)),
            ],
            None => self.tokens_of_route(resources, routing, &class, topology),
        }
    }

    fn token_of_ingress(
        &mut self,
        resources: &Resources,
        routing: &Routing,
        mut ingress: Resource,
        topology: &Topology,
    ) -> Option<String> {
        let named =
            ingress.spec_str("/ingressClassName").or(ingress.annotation(names::ingress::LEGACY_CLASS));
        let (is_named, mut name) = (named.is_some(), named.unwrap_or_default().to_owned());
        // The API server gives the default class to an Ingress that names none.
        if let Some(class) =
            routing.values().find(|it| !is_named && it.annotation(DEFAULT_CLASS) == Some("true"))
        {
            name.clone_from(&class.metadata.name);
            ingress.spec["ingressClassName"] = json!(name);
        }
        match selection(&ingress, topology) {
            Selection::Tunnel(key) => Some(token_of(resources, &(TUNNEL_KIND, key))),
            Selection::DefaultTunnel => Some(DEFAULT_TUNNEL.to_owned()),
            _ if routing.contains_key(&(INGRESS_CLASS.kind, Key::new("", &name))) => None,
            _ if name == topology.settings.ingress_class => Some(DEFAULT_TUNNEL.to_owned()),
            _ => None,
        }
    }

    /// Returns the places and kinds of each token's permissions. Edit includes Read, and all zones include each.
    fn rows(&self) -> BTreeMap<(&str, &str), [BTreeSet<&str>; 2]> {
        let mut rows: BTreeMap<_, [BTreeSet<&str>; 2]> = BTreeMap::new();
        for (own @ (token, name, place), kinds) in &self.needs {
            let edit = name.replace(": Read", ": Edit");
            let wider = [(&edit, ALL_ZONES), (name, ALL_ZONES), (&edit, place)].into_iter().find_map(
                |(name, place)| self.needs.get_key_value(&(token.clone(), name.clone(), place.to_owned())),
            );
            let (_, name, place) = wider.map_or(own, |(key, _)| key);
            let [places, users] = rows.entry((token.as_str(), name.as_str())).or_default();
            places.insert(place);
            users.extend(kinds);
        }
        rows
    }

    pub(super) fn json(&self) -> Value {
        let rows = self.rows().into_iter().map(
            |((token, name), [on, kinds])| json!({ "token": token, "name": name, "on": on, "kinds": kinds }),
        );
        json!({ "version": FORMAT_VERSION, "permissions": Vec::from_iter(rows), "notes": self.notes })
    }

    /// Returns the needs as a person enters them into the form. The installation of `kflare init` has one token for its
    /// account and its default tunnel, so tokens stay apart only if the manifests name several accounts.
    fn summarized(&self) -> Self {
        let tokens = BTreeSet::from_iter(self.needs.keys().map(|(token, ..)| token.clone()));
        let is_shared = self.accounts.len() <= 1 && tokens.len() > 1;
        let all_tokens = match Vec::from_iter(tokens).as_slice() {
            [first, second] => format!("{first} and {second}"),
            several => listed(several),
        };
        let mut summary = Self { notes: self.notes.clone(), ..Self::default() };
        let reads_account = self.needs.values().any(|kinds| kinds.contains(account_kind()));
        if !reads_account && !self.needs.is_empty() {
            summary.notes.insert(WITH_ACCOUNT.to_owned());
        }
        if is_shared {
            summary.notes.insert("if these have separate tokens, -o json lists what each needs".to_owned());
        }
        for ((token, name, place), kinds) in &self.needs {
            let token = if is_shared { &all_tokens } else { token };
            let place = if self.host_zones.contains(place) { HOST_ZONES } else { place };
            summary.needs.entry((token.clone(), name.clone(), place.to_owned())).or_default().extend(kinds);
        }
        summary
    }

    pub(super) fn render(&self, colour: bool) -> String {
        let summary = self.summarized();
        let (rows, mut parts) = (Vec::from_iter(summary.rows()), Vec::new());
        for rows in rows.chunk_by(|a, b| a.0.0 == b.0.0) {
            let cells = rows.iter().map(|((_, name), lists)| {
                let [places, kinds] = lists.clone().map(|it| Vec::from_iter(it).join(", "));
                let alias = Permission::alias(name).map(|it| format!(" (or {it})")).unwrap_or_default();
                [&*format!("{name}{alias}"), &places, &kinds].map(Cell::from)
            });
            let lines = table::lines(
                ["PERMISSION", "ON", "FOR"],
                &Vec::from_iter(cells),
                TableStyle { columns: None, colour },
            );
            parts.push(format!("The token of {} needs:\n  {}\n", harmless(rows[0].0.0), lines.join("\n  ")));
            parts.push(form(
                rows.iter().flat_map(|((_, name), [places, _])| places.iter().map(|place| (*name, *place))),
            ));
        }
        parts.extend(rows.is_empty().then(|| "These manifests need no permission.\n".to_owned()));
        parts.extend(summary.notes.iter().map(|it| format!("note: {}\n", harmless(it))));
        parts.join("\n")
    }
}

/// Returns the link to a token with these permissions, each of which comes with a place.
fn form<'p>(permissions: impl Iterator<Item = (&'p str, &'p str)>) -> String {
    let on = |(name, place)| (name, if place == ACCOUNT { GrantedOn::Account } else { GrantedOn::Zone });
    let mut permissions = Vec::from_iter(permissions.map(on));
    permissions.dedup();
    // The form has one level for each group and the same zones for all, and Edit includes Read.
    let all = permissions.clone();
    permissions.retain(|(name, on)| match name.strip_suffix(": Read") {
        Some(group) => !all.contains(&(format!("{group}: Edit").as_str(), *on)),
        None => true,
    });
    let TokenForm { url, by_hand } = TokenForm::of(permissions);
    let rest = if by_hand.is_empty() {
        String::new()
    } else {
        format!("It cannot select {}.\n", by_hand.join(", or "))
    };
    format!(
        "This link fills in the token's form. Compare it with the table, and narrow its zones:\n{url}\n{rest}"
    )
}

/// Validates kflare's resources, because a misspelled kind or field would hide its permission. SOPS leaves the names of the
/// fields readable, so an encrypted object still counts.
fn read(
    manifests: &[Manifest],
    usage: &Usage,
    notes: &mut BTreeSet<String>,
) -> anyhow::Result<(Resources, Routing)> {
    let admission =
        Admission::new(operator::clock::now()).map_err(|status| anyhow::anyhow!(status.message))?;
    let (mut resources, mut routing, rendered) =
        (Resources::new(), Routing::new(), rendered_releases(manifests));
    for mut manifest in manifests.iter().cloned() {
        match usage.unreadable(&manifest, &rendered) {
            Some(Unreadable::Encrypted) => {
                notes.insert(format!(
                    "{} may need more, because SOPS has encrypted some of its values",
                    manifest.title()
                ));
            }
            Some(why) => drop(notes.insert(why.sentence(&manifest))),
            None if validation::looks_like_kflare_resource(&manifest)
                || validation::misspelled_builtin(&manifest).is_some() =>
            {
                let name = usage.name_of(&manifest).map(|(_, key)| key.namespace.to_string());
                let namespace = name.unwrap_or_else(|| usage.namespace_of(&manifest).to_owned());
                admission.namespace(&namespace);
                manifest.object["metadata"]["namespace"] = json!(namespace);
                admission.check(&manifest)?;
            }
            None => {}
        }
        encrypted::mask(&mut manifest.object);
        let Some((name, resource)) = usage.read(&manifest) else { continue };
        if let Some(kind) = kinds::kind(name) {
            resources.insert((name, resource.key()), (kind, resource));
        } else if [INGRESS, INGRESS_CLASS, GATEWAY, GATEWAY_CLASS, HTTP_ROUTE]
            .iter()
            .any(|of| of.kind == name)
        {
            routing.insert((name, resource.key()), resource);
        }
    }
    Ok((resources, routing))
}

/// Names a token by its account resource, or by the highest parent that the manifests name.
fn token_of(resources: &Resources, id: &(&'static str, Key)) -> String {
    let (kind, key) = root_of(resources, id);
    format!("{kind} {key}")
}

fn root_of(resources: &Resources, id: &(&'static str, Key)) -> (&'static str, Key) {
    match resources.get(id).and_then(parent) {
        Some(parent) => root_of(resources, &parent),
        None => id.clone(),
    }
}

/// Returns the permissions of one resource, each with whether it is used for writes.
fn of_resource(kind: &'static Kind, resource: &Resource, is_observed: bool) -> Vec<(Permission, bool)> {
    let Permissions { read, create, change, write, .. } = kind.permissions;
    let named = || kind.fields.iter().filter(|it| !resource.spec[it.name].is_null());
    let is_adopted = matches!(adoption(resource), Ok(Adoption::Adopt));
    let deletes =
        !is_observed && resource.annotation(names::DELETION_POLICY).map_or(!is_adopted, |it| it == "delete");
    let mut needs = vec![(read, false)];
    needs.extend(kind.parent_read.map(|it| (it.permission, false)));
    needs.extend(kind.named_settings(&resource.spec).iter().map(|(it, _)| (it.permission, !is_observed)));
    for (field, call) in named().filter_map(|it| Some((it, it.own_call?))) {
        let is_initial =
            serde_json::from_str::<Value>(call.initial).is_ok_and(|it| it == resource.spec[field.name]);
        needs.extend(
            (call.read.is_some() || !(is_observed || is_initial)).then_some((call.permission, !is_observed)),
        );
    }
    if !is_observed {
        // A zone is often adopted only to be referred to.
        let is_only_named = kind.name == ZONE && !deletes && named().all(|it| it.immutable);
        let writes = [create.filter(|_| !is_adopted), change.filter(|_| !is_only_named), write];
        needs.extend(writes.into_iter().flatten().map(|it| (it, true)));
    }
    let consulted = consulted_kinds(kind, resource).filter_map(kinds::kind);
    needs.extend(consulted.map(|it| (it.permissions.read, false)));
    if deletes {
        let users =
            (kind.hooks.deletion.used_in_zones_by)(&Value::Null).into_iter().flat_map(|it| [it, ZONE]);
        let users = users.chain(kind.hooks.exposure.opens.into_iter().flat_map(|_| [RECORD_KIND, ZONE]));
        let guarded = children(kind).filter(|it| it.must_be_read).chain(users.filter_map(kinds::kind));
        needs.extend(guarded.map(|it| (it.permissions.read, false)));
    }
    needs
}

/// Returns the other kinds that are read before a resource's object is written.
fn consulted_kinds(kind: &Kind, resource: &Resource) -> impl Iterator<Item = &'static str> {
    let is_balancer = kind.overrides_records;
    let items = kind.tunnel_names.map_or(&[][..], |field| as_items(&resource.spec[field]));
    // The pools of a load balancer may be outside the manifests, so any of them can have a tunnel.
    let reads_tunnels = is_balancer || items.iter().any(|item| item.get("tunnelName").is_some());
    let all = [
        (RECORD_KIND, is_balancer),
        (POOL_KIND, is_balancer),
        // Also for a proxied one, because nothing else would stop an edit that turns the proxy off in front of a login.
        (APPLICATION_KIND, is_balancer),
        (TUNNEL_KIND, reads_tunnels),
    ];
    all.into_iter().filter_map(|(kind, is_read)| is_read.then_some(kind))
}
