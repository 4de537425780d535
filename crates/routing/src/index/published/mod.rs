//! Holds the Ingresses of a published class against the others that their controller may serve: which hosts are refused, and
//! which paths stay closed. Also notes the hosts that such an Ingress gives up, because it has no finalizer to show that.

mod closed_paths;
mod holders;
mod lost_class;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kinds::{Key, Reason, Resource};
use model::RouteKey;
use model::finding::{Finding, Impact, Scope};

pub(super) use self::closed_paths::starting_with;
use self::closed_paths::{Neighbour, PublishedPath};
use crate::index::Index;
use crate::index::memory::FormerHosts;
use crate::index::store::Row;
use crate::index::view::RoutingView;
use crate::source::annotations::may_retain;
use crate::source::ingress::{HostRule, INGRESS, INGRESS_CLASS, PublishedClass, SOURCE};
use crate::source::{Outline, RouteSource};
use crate::tunnel::host_ownership::SharedHosts;
use crate::types::{Exposed, Exposure, Notice, RouteState, Selection, Severity, Watched};

/// The rules of all Ingresses for each host that a published one names.
type Rules<'i> = BTreeMap<&'i str, Vec<(&'i Outline, &'i HostRule)>>;

/// A published Ingress in a view.
struct Published<'i> {
    position: usize,
    outline: &'i Outline,
    class: PublishedClass<'i>,
}

impl Index {
    fn published<'i>(&'i self, view: &RoutingView) -> Vec<Published<'i>> {
        let routes = view.exposed.iter().enumerate().filter(|(_, routed)| routed.exposed.is_published);
        let published = routes.filter_map(|(position, routed)| {
            let outline = self.row(INGRESS.kind, &routed.exposed.route.key.key())?.outline();
            Some(Published {
                position,
                outline,
                class: PublishedClass::named(&outline.class, self.topology())?,
            })
        });
        published.collect()
    }

    fn rules_of_hosts<'i>(&'i self, published: &[Published<'i>]) -> Rules<'i> {
        let hosts = published.iter().flat_map(|ingress| &ingress.outline.rules);
        let mut rules = Rules::from_iter(hosts.map(|rule| (rule.host.as_str(), Vec::new())));
        if rules.is_empty() {
            return rules;
        }
        for outline in self.rows(INGRESS).map(|(_, row)| row.outline()) {
            for rule in &outline.rules {
                if let Some(of_host) = rules.get_mut(rule.host.as_str()) {
                    of_host.push((outline, rule));
                }
            }
        }
        rules
    }

    /// Removes from each published Ingress the hosts that its controller serves for another namespace, and those that a list
    /// sends to that controller as a whole. Returns the hosts that several namespaces name there.
    pub(super) fn refuse_published_hosts(&self, view: &mut RoutingView) -> SharedHosts {
        let published = self.published(view);
        let rules = self.rules_of_hosts(&published);
        let mut refusals = BTreeMap::<usize, BTreeMap<&str, Notice>>::new();
        let mut contests = BTreeMap::new();
        for Published { position, outline, class } in &published {
            for host in outline.rules.iter().map(|rule| rule.host.as_str()) {
                let Some(of_host) = rules.get(host).filter(|of_host| of_host.len() > 1) else { continue };
                let contest = contests.entry((host, class.name())).or_insert_with(|| {
                    let rivals = of_host.iter().map(|(outline, _)| *outline);
                    self.contest(host, rivals.filter(|outline| class.may_serve(&outline.class)).collect())
                });
                let contest = if view.customer_hosts.contains_key(host) { None } else { contest.as_ref() };
                let refusal = contest
                    .and_then(|contest| contest.refusal(host, outline))
                    .or_else(|| self.listed_host(*class, host, of_host, view));
                if let Some(refusal) = refusal {
                    refusals.entry(*position).or_default().insert(host, refusal);
                }
            }
        }
        for (position, refusals) in refusals {
            Arc::make_mut(&mut view.exposed[position].exposed)
                .deny_hosts(|host, _| refusals.get(host).cloned());
        }
        let shared = contests
            .into_iter()
            .filter_map(|((host, _), contest)| Some((host.to_owned(), contest?.shared())));
        shared.collect()
    }

    /// Whether a route sends a host to its default backend, by a rule without paths.
    pub(super) fn lists(&self, route: &Exposed, host: &str) -> bool {
        let key = &route.route.key;
        let has_rule =
            |row: &Row| row.outline().rules.iter().any(|rule| rule.host == host && rule.has_no_paths());
        route.host_default.is_some()
            && route.hosts.as_ref().is_some_and(|hosts| hosts.contains(host))
            && key.kind == INGRESS.kind
            && self.row(key.kind, &key.key()).is_some_and(has_rule)
    }

    /// Returns the Warning for a host that an Ingress of kflare's class lists for the controller of `class`.
    fn listed_host(
        &self,
        class: PublishedClass<'_>,
        host: &str,
        of_host: &[(&Outline, &HostRule)],
        view: &RoutingView,
    ) -> Option<Notice> {
        let service = class.origin_service()?;
        let is_list = |list: &&RouteKey| {
            let mut routes = view.exposed.iter().map(|routed| &routed.exposed);
            self.row(list.kind, &list.key()).is_some_and(|row| row.services.contains(&service))
                && routes.any(|route| {
                    route.route.key == **list
                        && route.standing != RouteState::Going
                        && self.lists(route, host)
                })
        };
        let without_paths = of_host.iter().filter(|(_, rule)| rule.has_no_paths());
        let list = without_paths.map(|(outline, _)| &outline.route.key).find(is_list)?;
        let text = format!(
            "host {host:?} is not published through IngressClass {}, because Ingress {list} sends all of it to the \
             controller; remove the host there",
            class.name()
        );
        let finding =
            Finding { impact: Impact::Advice, ..Finding::new(Reason::HostNotAllowed, Scope::host(host)) };
        Some(Notice::OfSource(Severity::Advisory, Reason::HostNotAllowed, text, Box::new(finding)))
    }

    /// Closes the paths that a controller would give to an Ingress that is not published, and extends those that have a login.
    pub(super) fn close_unpublished_paths(&self, view: &mut RoutingView) {
        let published = self.published(view);
        let rules = self.rules_of_hosts(&published);
        let mut by_host = BTreeMap::<&str, Vec<(&Published<'_>, &HostRule)>>::new();
        for ingress in &published {
            let route = &view.exposed[ingress.position].exposed;
            for rule in &ingress.outline.rules {
                if route.hosts.as_ref().is_some_and(|hosts| hosts.contains(&rule.host)) {
                    by_host.entry(&rule.host).or_default().push((ingress, rule));
                }
            }
        }
        // An Ingress that has its host to itself has nothing to close, and one login for all its paths.
        for (host, own) in by_host.iter().filter(|(host, _)| rules[*host].len() > 1) {
            let mut neighbours = Vec::new();
            let keys = BTreeSet::from_iter(own.iter().map(|(ingress, _)| &ingress.outline.route.key));
            let classes =
                BTreeMap::from_iter(own.iter().map(|(ingress, _)| (ingress.class.name(), ingress.class)));
            for (outline, rule) in
                rules[host].iter().filter(|(outline, _)| !keys.contains(&outline.route.key))
            {
                if let Some(class) = classes.values().find(|class| class.may_serve(&outline.class)) {
                    let paths = outline.paths(rule, class.controller());
                    neighbours.extend(paths.into_iter().map(|path| Neighbour { outline, path }));
                }
            }
            let mut paths = Vec::new();
            for (Published { position, outline, class }, rule) in own {
                let route = &view.exposed[*position].exposed;
                for path in outline.paths(rule, class.controller()) {
                    match PublishedPath::find(*position, route, outline, host, path) {
                        Some(published) => paths.push(published),
                        // The controller serves a path that kflare has refused.
                        None => neighbours.push(Neighbour { outline, path }),
                    }
                }
            }
            for (position, exposure) in closed_paths::additions(&paths, &neighbours) {
                Arc::make_mut(&mut view.exposed[position].exposed).put(exposure);
            }
        }
    }

    /// Whether the controller of a published class may serve a cached Ingress, so that its edits can change the rules.
    pub(super) fn is_behind_published_class(&self, of: Watched, row: &Row) -> bool {
        of.kind == INGRESS.kind
            && (self.awaits_lost_class()
                || PublishedClass::all(self.topology()).any(|class| class.may_serve(&row.outline().class)))
    }

    /// Whether an IngressClass has changed since the initial lists completed.
    pub(crate) fn has_class_changed_since_start(&self) -> bool {
        self.rows(INGRESS_CLASS).any(|(_, row)| row.changed > self.watched.first)
    }

    /// The published class of a route, whether or not the route asks to be published.
    pub(super) fn published_class(&self, from: &RouteSource, route: &Resource) -> Option<PublishedClass<'_>> {
        if from.route.kind == INGRESS.kind { PublishedClass::of(route, self.topology()) } else { None }
    }

    /// The Services of the controllers whose classes are published.
    pub(super) fn origin_services(&self) -> impl Iterator<Item = Key> {
        PublishedClass::all(self.topology()).filter_map(PublishedClass::origin_service)
    }

    /// Notes that a version of a route has been replaced or deleted. If it was published, its rules go without a delay, because
    /// the controller already gives its paths to another Ingress.
    pub(super) fn withdraw(&mut self, of: Watched, key: &Key, before: &Row) {
        if !self.is_behind_published_class(of, before) {
            return;
        }
        self.note_late_hosts(key, before);
        let (ingress, since) = (before.object(), self.watched.changes + 1);
        if PublishedClass::publishing(&ingress, self.topology()).is_none() {
            return;
        }
        let hosts = || before.outline().rules.iter().map(|rule| rule.host.clone());
        let is_deleted = self.row(of.kind, key).is_none_or(|row| row.is_deleting);
        if is_deleted && may_retain(&ingress.metadata) {
            self.memory.retained.extend(hosts().map(|host| (host, since)));
        }
        let former = self.memory.former_hosts.entry(SOURCE.key(key.clone()));
        let former = former.or_insert(FormerHosts { hosts: BTreeSet::new(), since });
        former.hosts.extend(hosts());
        former.since = since;
    }

    /// Whether an Ingress has just moved from a published class to one that selects a tunnel.
    pub(super) fn has_left_published_class(&self, route: &RouteKey, selection: &Selection) -> bool {
        matches!(selection, Selection::DefaultTunnel | Selection::Tunnel(_))
            && self.memory.former_hosts.contains_key(route)
    }

    /// The hosts that published Ingresses may have given up since the rules were last in sync.
    pub(super) fn former_hosts(&self) -> impl Iterator<Item = &String> {
        self.memory.former_hosts.values().flat_map(|former| &former.hosts)
    }

    /// Forgets those whose rules are gone from every tunnel.
    pub(crate) fn forget_former_hosts(&mut self) {
        let tunnels = self.memory.served.values().filter(|tunnel| tunnel.ours().is_some());
        let synced = tunnels.map(|tunnel| tunnel.rules.at).min().unwrap_or(Some(u64::MAX));
        self.memory.former_hosts.retain(|_, former| synced < Some(former.since));
    }

    /// Says for each published class why none of its Ingresses can be published, if that is so.
    pub(super) fn class_problems(&self) -> Vec<(String, String)> {
        self.with_inputs(std::iter::empty(), |inputs| {
            let classes = PublishedClass::all(inputs.topology);
            classes
                .filter_map(|class| Some((class.name().to_owned(), class.problem(inputs.around)?)))
                .collect()
        })
    }
}

impl Exposed {
    /// Adds a path, or replaces the one that matches the same requests.
    pub(super) fn put(&mut self, new: Exposure) {
        let is_same = |old: &&mut Exposure| {
            (&old.host, &old.expression) == (&new.host, &new.expression) && !old.is_default
        };
        match self.exposures.iter_mut().find(is_same) {
            Some(old) => *old = new,
            None => self.exposures.push(new),
        }
    }
}
