//! Says what an edit changes for visitors, by following each host before and after it.

mod backends;
mod baseline;
mod change;
mod effects;
mod mentions;
mod people;
mod place;
mod renames;
mod visit;

use std::collections::BTreeSet;

use kinds::hooks::access_application::split;
use model::MemberId;
use model::dns::host::matches_pattern;
use model::finding::Entry;
use routing::index::TunnelSource;

use self::backends::Backends;
pub use self::baseline::split_by_cause;
pub use self::change::{
    BackendChange, Direction, Effect, NAMED_USERS, PersonChange, Question, Unjudged, VisitorChange,
    VisitorsView,
};
use self::effects::{Difference, OfHost, differences};
pub(super) use self::place::UNNAMED;
use self::place::{Place, with_paths};
use self::renames::FormerHosts;
pub use self::visit::Moment;
use self::visit::{Gets, Visit, Visits};
use crate::live::planned::{Resolution, lost_domain};
use crate::services::Service;
use crate::{address, worker};

/// A dry run, with the moments at its start and at its end.
#[derive(Clone, Copy)]
pub struct Edit<'e> {
    /// Its start.
    pub before: Moment<'e>,
    /// Its end.
    pub after: Moment<'e>,
    /// The resources whose objects it has changed.
    pub written: &'e BTreeSet<MemberId>,
    /// The policies and groups that it has updated, each with its ID.
    pub policies: &'e [(MemberId, String)],
    /// Whether it knows the default tunnel. Otherwise it has not written that tunnel's rules, and its hosts are left out.
    pub has_default_tunnel: bool,
}

impl<'e> Edit<'e> {
    /// Follows all hosts.
    #[must_use]
    pub fn view(self) -> VisitorsView {
        let moments = [self.before, self.after];
        // A host that was made in the dashboard may have an alias, a tunnel or a login that changes.
        let hosts = BTreeSet::from_iter(
            moments.iter().flat_map(|moment| moment.facts.names().chain(moment.live.proxied_hosts())),
        );
        let protected =
            self.policies.iter().map(|(member, id)| (member.clone(), self.protected_by(id, &hosts)));
        let mut view = VisitorsView { protected: protected.collect(), ..VisitorsView::default() };
        let (mut former_hosts, mut backends) = (FormerHosts::new(self.before), Backends::default());
        for host in &hosts {
            if self.has_default_tunnel || !moments.iter().any(|moment| uses_default_tunnel(*moment, host)) {
                self.add_host(host, &mut former_hosts, &mut backends, &mut view);
            }
        }
        view.backends = backends.changes();
        view.people = people::changes(moments, &hosts, &view);
        view.changes.extend(self.before.live.lost_mail(self.after.live).map(VisitorChange::of_mail));
        view.changes.sort();
        view.unjudged.sort();
        view.unjudged.dedup();
        view
    }

    fn add_host(
        self,
        host: &'e str,
        former_hosts: &mut FormerHosts<'e>,
        backends: &mut Backends,
        view: &mut VisitorsView,
    ) {
        if self.keeps_custom_hostname(host) {
            return view.retained.push(host.to_owned());
        }
        let (old, of_host) = (Visits::new(self.before, host), self.of_host(host));
        let new = Visits::new(self.after, host).compared_with(&old);
        let (mut changes, mut noticed) = (Vec::new(), BTreeSet::new());
        let (mut failing, mut is_retained) = (0, false);
        let places = &old.places() | &new.places();
        for place in &places {
            let Some(was) = old.at(place, None) else { continue };
            let Some(will) = self.visit_after(&new, host, place, &was) else { continue };
            backends.add(host, place, &was, &will);
            is_retained |= of_host.is_dropped
                && [was.gets, will.gets] == [Gets::Answer; 2]
                && was.server.is_wildcard == will.server.is_wildcard;
            // A list or a copy publishes another controller's route just as a change of its class does.
            let is_moved_in = was.server.object != will.server.object
                && (was.server.url.is_none() && self.before.has_foreign_route(host)
                    || former_hosts.was_private(host, place, &will.server));
            let mut differences = differences(&was, &will, &of_host, is_moved_in);
            // A closed path takes all that starts like it. Those paths return to their login when it is published.
            if was.entry == Entry::Nobody && place.is_beside() {
                differences.retain(|difference| !matches!(difference, Difference::Effect(Effect::New, _)));
            }
            if !differences.is_empty() || was.gets == Gets::Answer && was.entry != Entry::Nobody {
                noticed.insert(place);
            } else if [Gets::Answer, Gets::Error].contains(&was.gets) {
                failing += 1;
            }
            for difference in differences {
                let (effect, mut message) = match difference {
                    Difference::Effect(effect, message) => (effect, message),
                    Difference::Unjudged(question, message) => {
                        view.unjudged.push(Unjudged { question, host: host.to_owned(), message });
                        continue;
                    }
                };
                if effect == Effect::Withdrawn && self.closes_address(host, &was, &will) {
                    continue;
                }
                let former_host = self.former_host(effect, host, place, &will, former_hosts);
                if let Some((former, route)) = former_host.as_ref().zip(will.server.object.as_ref()) {
                    message = format!("{route} had a login at {former}, but here, {message}");
                }
                let change = VisitorChange {
                    effect,
                    host: host.to_owned(),
                    path: None,
                    entry_before: was.entry,
                    entry_after: will.entry,
                    message,
                    former_host,
                    server: will.server.object.clone(),
                    paths: vec![place.pattern()],
                    is_listed: self.after.lists(host),
                    is_mail: false,
                };
                changes.push((place, change));
            }
        }
        if is_retained && changes.is_empty() {
            view.retained.push(host.to_owned());
        }
        view.changes.extend(with_paths(changes, &noticed, failing));
    }

    /// Follows a request after the edit, also on a way that Cloudflare keeps without a manifest.
    fn visit_after(self, new: &Visits<'_>, host: &'e str, place: &Place, was: &Visit) -> Option<Visit> {
        let mut will = new.at(place, was.server.object.as_ref())?;
        let has_lost_worker = will.gets == Gets::Answer && was.server.is_worker && !will.server.is_worker;
        if (will.gets == Gets::Unknown || has_lost_worker) && self.keeps_its_way(host, place, was) {
            (will.gets, will.server.is_worker) = (Gets::Answer, was.server.is_worker);
        }
        Some(will)
    }

    /// Closing an address of a site leaves its other hosts as they are, but a login there has users who notice.
    fn closes_address(self, host: &str, was: &Visit, will: &Visit) -> bool {
        self.before.facts.is_site_address(host) && (was.entry == Entry::Public || will.gets != Gets::Answer)
    }

    /// Whether a host loses its CustomHostname, but neither its object in Cloudflare nor a rule.
    fn keeps_custom_hostname(self, host: &str) -> bool {
        let rules = |moment: Moment<'e>| {
            let rules = moment.facts.hosts.get(host).into_iter().flat_map(|named| &named.rules);
            rules.map(|rule| (&rule.tunnel, &rule.path, &rule.service, &rule.audiences))
        };
        self.lost_custom_hostname(host).is_some_and(|id| !self.written.contains(id))
            && rules(self.before).eq(rules(self.after))
    }

    /// Returns the CustomHostname that a host loses, unless a record in one of our zones takes its place.
    fn lost_custom_hostname(self, host: &str) -> Option<&'e MemberId> {
        let Moment { facts, live } = self.after;
        let customer = self.before.facts.customer(host)?;
        let asks_for_record = facts.hosts.get(host).is_some_and(|named| named.asks_for_record());
        if facts.customer(host).is_some() || asks_for_record && !live.lacks_zone(host) {
            return None;
        }
        Some(&customer.id)
    }

    /// Returns the host at which the route or the site of a newly public request had a login.
    fn former_host(
        self,
        effect: Effect,
        host: &'e str,
        place: &Place,
        will: &Visit,
        former_hosts: &mut FormerHosts<'e>,
    ) -> Option<String> {
        if effect != Effect::NewPublic || will.server.object.is_none() {
            return None;
        }
        let former = match self.after.facts.site_at(host) {
            Some((site, _)) => former_hosts.of_site(site),
            None => former_hosts.with_login(host, place, &will.server),
        };
        former.map(str::to_owned)
    }

    /// Whether Cloudflare still has all that a request's earlier manifests asked for, and its Service stays. That is so if kflare
    /// keeps the objects of deleted resources.
    fn keeps_its_way(self, host: &'e str, place: &Place, was: &Visit) -> bool {
        let is_deleted = |service| matches!(self.after.facts.backends.service(service), Service::Missing);
        // A trace knows the routes of Workers only from their manifests.
        let mut worker_routes =
            worker::routes(self.before.facts, host).into_iter().flat_map(|route| &route.link.object);
        if was.gets != Gets::Answer
            || worker_routes.any(|route| self.written.contains(route))
            || was.server.service.as_ref().is_some_and(is_deleted)
            || !self.before.live.has_same_record(self.after.live, host)
        {
            return false;
        }
        let with_old_manifests = Moment { facts: self.before.facts, live: self.after.live };
        Visits::new(with_old_manifests, host).at(place, None).is_some_and(|visit| visit.gets == Gets::Answer)
    }

    fn of_host(self, host: &str) -> OfHost<'e> {
        let Self { before, after, .. } = self;
        let resolution = before.live.resolution(host);
        let lost_alias =
            after.live.missing_alias(host).filter(|alias| before.live.missing_alias(host) != Some(alias));
        let outside_alias = if let Resolution::Outside(alias) = resolution { Some(alias) } else { None };
        let failure = match (lost_alias, lost_domain(host, before.facts, after.facts, self.written)) {
            (Some(alias), _) => Some(format!("its alias {alias} loses its record")),
            (None, Some(domain))
                if !domain.has_record
                    && outside_alias.is_some()
                    && after.live.resolution(host) == resolution =>
            {
                Some(format!("{} goes, but its record stays", domain.link.name))
            }
            (None, _) => match self.lost_custom_hostname(host) {
                Some(id) if after.lists(host) => {
                    Some(format!("{id} goes, but a route still asks for the host"))
                }
                _ => None,
            },
        };
        let is_dropped = before.lists(host) && !after.lists(host);
        let has_route =
            |moment: Moment<'_>| moment.facts.hosts.get(host).is_some_and(|named| !named.routes.is_empty());
        let awaits_record =
            has_route(after) && !has_route(before) && before.live.has_same_record(after.live, host);
        let refusal = after.refusal(host).filter(|why| before.refusal(host) != Some(why));
        let has_placeholder = after.live.resolution(host) == Resolution::Placeholder;
        let had_unknown_origin =
            before.facts.customer(host).is_some_and(|customer| !customer.has_declared_origin(before.facts));
        OfHost {
            is_dropped,
            awaits_record,
            had_unknown_origin,
            custom_hostname: after.facts.customer(host).map(|customer| &customer.id),
            has_placeholder,
            outside_alias,
            refusal,
            failure,
        }
    }

    /// Returns the addresses at which a policy or a group decides, with the known `hosts` below each wildcard.
    fn protected_by(self, id: &str, hosts: &BTreeSet<&str>) -> Vec<String> {
        let mut protected = BTreeSet::new();
        for (address, audience) in self.after.live.addresses_using(id) {
            let (pattern, path) = split(address);
            let decides = |host: &str| {
                self.after.live.access_settings(self.after.facts, host).is_some_and(|settings| {
                    let deciding = address::deciding(&settings.addresses, host, path.trim_end_matches('*'));
                    deciding.iter().any(|application| application.audience.as_deref() == audience)
                })
            };
            if pattern.contains('*') {
                let below = hosts.iter().filter(|host| matches_pattern(pattern, host, '.') && decides(host));
                protected.extend(below.map(|host| format!("{host}{path}")));
            }
            protected.insert(address.to_owned());
        }
        protected.into_iter().collect()
    }
}

fn uses_default_tunnel(moment: Moment<'_>, host: &str) -> bool {
    let mut routes = moment.facts.hosts.get(host).into_iter().flat_map(|named| &named.routes);
    routes.any(|route| route.tunnel == TunnelSource::Default)
}
