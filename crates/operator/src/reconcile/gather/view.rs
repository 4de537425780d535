//! Fills a member with the cached resources around it: references, account, namespaces, dependents and successor.

use std::collections::BTreeMap;
use std::sync::Arc;

use cf_api::budget::Class;
use kinds::{Key, Kind, Resource};
use model::resources::zone_kind;
use model::{Claim, Deletion, HostZone, Lookup, Member, MemberId, access, grants, holder, namesakes, policy};
use resources::decide::teardown;
use resources::ownership::successor::Successors;

use super::name_claims;
use crate::cache::{Cache, object};
use crate::limits::{CHAIN_MAX, SUGGESTIONS_READ_MAX};

/// Whether a resource has its parent in another namespace.
pub(super) fn has_foreign_parent(cache: &Cache, id: &MemberId) -> bool {
    cache
        .references(id)
        .first()
        .is_some_and(|(_, key)| !key.namespace.is_empty() && key.namespace != id.key.namespace)
}

/// A view of the caches that parses each parent only once, because thousands of records can share one zone.
pub(super) struct CacheView<'c> {
    cache: &'c Cache,
    objects: BTreeMap<(&'static str, Key), Lookup<Arc<Resource>>>,
    meant: BTreeMap<(&'static str, Key), Option<String>>,
    zones: BTreeMap<&'static str, Arc<[HostZone]>>,
    lists: BTreeMap<MemberId, Option<Arc<Member>>>,
    awaited: BTreeMap<&'static str, Arc<[Member]>>,
    all: BTreeMap<&'static str, Arc<[Member]>>,
}

impl<'c> CacheView<'c> {
    pub(super) fn new(cache: &'c Cache) -> Self {
        Self {
            cache,
            objects: BTreeMap::new(),
            meant: BTreeMap::new(),
            zones: BTreeMap::new(),
            lists: BTreeMap::new(),
            awaited: BTreeMap::new(),
            all: BTreeMap::new(),
        }
    }

    /// Returns a cached resource as a member with its references, if it exists.
    pub(super) fn member(&mut self, kind: &'static Kind, key: &Key) -> Option<Member> {
        let Lookup::Found(object) = self.cache.get(kind.name, key) else { return None };
        let mut member = Member::new(kind, object, Class::User);
        self.fill(&mut member);
        Some(member)
    }

    /// Whether a resource references a parent in another namespace that does not admit it.
    pub(super) fn is_refused(&mut self, id: &MemberId) -> bool {
        let kind =
            kinds::kind(id.kind).filter(|kind| kind.hosts.is_some() || has_foreign_parent(self.cache, id));
        kind.and_then(|kind| self.member(kind, &id.key)).is_some_and(|member| access::is_refused(&member))
    }

    fn get(&mut self, kind: &'static str, key: &Key) -> Lookup<Arc<Resource>> {
        let cache = self.cache;
        let entry = self.objects.entry((kind, key.clone()));
        entry.or_insert_with(|| cache.get(kind, key).map(Arc::new)).clone()
    }

    /// Returns the resource that a missing reference names by its `spec.name`, as in `zoneRef: {name: example.com}`.
    fn meant(&mut self, kind: &'static str, missing: &Key) -> Option<String> {
        let cache = self.cache;
        let search = || {
            let neighbours = cache.all(kind).filter(|id| id.key.namespace == missing.namespace);
            let has_name = |id: &MemberId| {
                let resource = cache.get(kind, &id.key);
                let name = resource.found().and_then(|resource| resource.spec_str("/name"));
                name.is_some_and(|name| name.eq_ignore_ascii_case(&missing.name))
            };
            neighbours.take(SUGGESTIONS_READ_MAX).find(has_name).map(|id| id.key.name.to_string())
        };
        self.meant.entry((kind, missing.clone())).or_insert_with(search).clone()
    }

    pub(super) fn fill(&mut self, member: &mut Member) {
        self.fill_without_dependents(member);
        // Only a deletion waits for dependents, and the list is long for a zone with 10,000 records.
        if member.object.is_deleting() {
            self.fill_dependents(member);
        }
    }

    fn fill_without_dependents(&mut self, member: &mut Member) {
        for reference in member.kind.references {
            for (place, key) in reference.targets(&member.object) {
                let named = self.get(reference.kind, &key);
                if reference.same_account
                    && let (Some(kind), Some(named)) = (kinds::kind(reference.kind), named.found())
                {
                    member.related.accounts.insert(place.clone(), self.account(kind, named));
                    // A name, unlike an ID, may be claimed in another account or jurisdiction.
                    if member.kind.traits().has_bindings && kind.name_id(named).is_none() {
                        member
                            .related
                            .bound_claims
                            .extend(self.cache.claims(kind.name, kind.shown_id(named)));
                    }
                }
                // Another namespace's names are not for this one to see.
                let is_own = key.namespace.is_empty() || key.namespace == member.object.metadata.namespace;
                if named == Lookup::Missing && is_own {
                    member
                        .related
                        .meant
                        .extend(self.meant(reference.kind, &key).map(|name| (place.clone(), name)));
                    if reference.kind == zone_kind() {
                        member.related.host_owners.zones = self.zones(reference.kind);
                    }
                }
                if named == Lookup::Missing && member.related.unwatched.is_none() {
                    let target = MemberId { kind: reference.kind, key };
                    member.related.unwatched = self.cache.is_unwatched(&target).then(|| Box::new(target));
                }
                member.related.references.insert(place, named);
            }
        }
        member.related.account = self.account(member.kind, &member.object);
        member.related.frozen_by = self.cache.frozen_for(member).cloned().map(Box::new);
        if member.related.account == Lookup::Missing && member.related.unwatched.is_none() {
            member.related.unwatched = self.unwatched_account(member);
        }
        let namespace = &member.object.metadata.namespace;
        member.related.namespace = if namespace.is_empty() {
            Lookup::Found(BTreeMap::new())
        } else {
            self.cache.namespace_labels(namespace)
        };
        if let Some(namespace) = access::parent_namespace(member) {
            member.related.parent_namespace = self.cache.namespace_labels(namespace);
        }
        member.settings = Arc::clone(&self.cache.settings);
        self.fill_owners(member);
    }

    /// Adds the resources that the spec does not name, but whose consent it needs.
    fn fill_owners(&mut self, member: &mut Member) {
        let cache = self.cache;
        member.related.bound_claims.extend(name_claims::on_parent(cache, member));
        for (kind, id) in grants::used_ids(member) {
            // Anyone can put an ID into a label.
            let claims = cache.claims(kind, [&*id]).into_values().flatten().filter(|claim| claim.recorded);
            if let Some(Lookup::Found(manager)) =
                holder(&Vec::from_iter(claims)).map(|it| self.get(kind, &it.key))
            {
                member.related.managers.insert(id, manager);
            }
        }
        if let Some(hosts) = member.kind.hosts {
            member.related.host_owners.zones = self.zones(hosts.kind);
            if member.kind.traits().uses_lists {
                member.related.lists = self.lists(&member.kind.lists(&member.object));
            }
        }
    }

    /// Returns the Zones that have a say about hostnames.
    fn zones(&mut self, kind: &str) -> Arc<[HostZone]> {
        let (cache, Some(kind)) = (self.cache, kinds::kind(kind)) else { return Arc::default() };
        if let Some(zones) = self.zones.get(kind.name) {
            return Arc::clone(zones);
        }
        let mut zones = Vec::new();
        for id in cache.all(kind.name) {
            let Lookup::Found(object) = cache.get(kind.name, &id.key) else { continue };
            let mut zone = Member::new(kind, object, Class::User);
            // The dependents of a deleted Zone would ask for the Zones again, without end.
            self.fill_without_dependents(&mut zone);
            zones.extend(HostZone::of(zone));
        }
        Arc::clone(self.zones.entry(kind.name).or_insert(zones.into()))
    }

    /// Returns the [`Member::awaited`] for a kind.
    pub(super) fn awaited(&mut self, kind: &Kind) -> Arc<[Member]> {
        let Some(kind) = kind.after.and_then(|(name, _)| kinds::kind(name)) else {
            return Arc::default();
        };
        let all = self.awaited.remove(kind.name).unwrap_or_else(|| {
            self.cache.awaited(kind.name).filter_map(|key| self.member(kind, key)).collect()
        });
        Arc::clone(self.awaited.entry(kind.name).or_insert(all))
    }

    /// Returns all resources of a kind.
    pub(super) fn all(&mut self, kind: &'static Kind) -> Arc<[Member]> {
        let cache = self.cache;
        let all = self.all.remove(kind.name);
        let all =
            all.unwrap_or_else(|| cache.all(kind.name).filter_map(|id| self.member(kind, &id.key)).collect());
        Arc::clone(self.all.entry(kind.name).or_insert(all))
    }

    /// Returns the list resources that have one of these names in Cloudflare.
    pub(super) fn lists(&mut self, names: &[String]) -> Vec<Arc<Member>> {
        let parsed = self.cache.lists_named(names).into_iter().filter_map(|id| {
            let list = self
                .lists
                .remove(&id)
                .unwrap_or_else(|| self.member(kinds::kind(id.kind)?, &id.key).map(Arc::new));
            self.lists.entry(id).or_insert(list).clone()
        });
        parsed.collect()
    }

    /// Whether a resource that refers to a deleted one does not hold it up: it lacks the permission, or the two would wait
    /// for each other.
    fn is_ignored(&mut self, child: &MemberId, deleted: &Member) -> bool {
        let key = deleted.object.key();
        if self.cache.is_going(child)
            && self.cache.are_in_one_cycle(child, &MemberId::new(deleted.kind, key.clone()))
        {
            return true;
        }
        if key.namespace.is_empty() || child.key.namespace == key.namespace {
            return false;
        }
        let (Some(kind), Lookup::Found(object)) =
            (kinds::kind(child.kind), self.cache.get(child.kind, &child.key))
        else {
            return false;
        };
        let mut child = Member::new(kind, object, Class::User);
        // The dependents of a deleted child would lead here again, along every path through the references.
        self.fill_without_dependents(&mut child);
        access::is_refused(&child) || grants::is_refused_by(&child, deleted)
    }

    /// Returns the account of the member's parent, if it is outside the scope.
    fn unwatched_account(&self, member: &Member) -> Option<Box<MemberId>> {
        let reference = member.kind.parent()?;
        let parent = member.related.references.get(reference.field)?.found()?;
        let above = kinds::kind(reference.kind)?.parent()?;
        let account = MemberId { kind: above.kind, key: above.targets(parent).next()?.1 };
        self.cache.is_unwatched(&account).then(|| Box::new(account))
    }

    fn fill_dependents(&mut self, member: &mut Member) {
        let (cache, kind, key) = (self.cache, member.kind.name, member.object.key());
        let blocking =
            |other: &'static Kind| other.references.iter().filter(|it| it.kind == kind && it.blocks_deletion);
        for child in cache.children(kind, &key) {
            let Some(of) = kinds::kind(child.kind).filter(|of| blocking(of).next().is_some()) else {
                member
                    .users
                    .followers
                    .extend(kinds::kind(child.kind).and_then(|of| self.member(of, &child.key)));
                continue;
            };
            if self.is_ignored(child, member) {
                continue;
            }
            member.users.dependents.push(child.to_string());
            let is_going = cache.is_going(child);
            let is_new = cache.created(child) > member.object.metadata.deletion_timestamp;
            // In a Namespace that stays, a deletion can wait for a person forever.
            member.users.has_leaving_users |= is_going
                && (cache.namespaces().get(child.key.namespace.as_str()).is_some_and(teardown::is_torn_down)
                    || cache.get(child.kind, &child.key).found().is_some_and(teardown::is_leaving));
            member.users.new_dependents += usize::from(is_new && !is_going);
            member.users.has_dependent_credential |= of.traits().is_credential;
            if let Some(Lookup::Found(child)) =
                of.traits().has_bindings.then(|| cache.get(of.name, &child.key))
            {
                let is_named =
                    blocking(of).flat_map(|it| it.targets(&child)).any(|(_, target)| target == key);
                member.users.former_dependents += usize::from(!is_named);
            }
        }
    }

    /// Finds the successors of the members that are being deleted, and the other resources that ask for their objects.
    pub(super) fn fill_successors(&mut self, members: &mut BTreeMap<MemberId, Member>) {
        let (cache, mut successors) = (self.cache, Successors::default());
        let may_have_one = |member: &Member| {
            let has_nothing = member.related.account == Lookup::Missing && member.external_id().is_none();
            member.object.is_deleting() && member.kind.parent().is_some() && !has_nothing
        };
        let deleted = || members.values().filter(|member| may_have_one(member));
        let Some(kind) = deleted().next().map(|member| member.kind) else { return };
        let free = cache.unclaiming(kind.name);
        // A successor may have got its label just before a restart.
        let claims = cache.claims(kind.name, deleted().filter_map(|member| kind.external_id(&member.object)));
        let labelled = claims.values().flatten().filter(|claim| !cache.is_going(&claim.member));
        for key in free.cloned().chain(labelled.map(|claim| claim.member.key.clone())) {
            self.member(kind, &key).iter().for_each(|candidate| successors.add(candidate));
        }
        for member in members.values_mut().filter(|member| may_have_one(member)) {
            member.users.successor = successors.of(member);
            (member.users.wanted_by, member.users.wanted_by_unready) = successors.wanting(member);
        }
    }

    /// Returns the other resources that claim these Cloudflare objects, for kinds where several resources may share one
    /// object. Unless the member may delete it, only those whose spec differs from its own can matter.
    pub(super) fn sharers<'i>(
        &mut self,
        member: &Member,
        default_deletion: Deletion,
        externals: impl IntoIterator<Item = &'i str>,
    ) -> BTreeMap<MemberId, Lookup<Member>> {
        let (kind, cache) = (member.kind, self.cache);
        if !kind.is_shared() {
            return BTreeMap::new();
        }
        let claims = cache.claims(kind.name, externals).into_values().flatten();
        let may_delete =
            member.object.is_deleting() && policy::retains_object(member, default_deletion) != Ok(true);
        let (key, spec) = (member.object.key(), object::shared_spec(kind, &member.object));
        let differs = |other: &MemberId| cache.summary(other).is_none_or(|other| other.shared_spec != spec);
        let others = claims.filter(|claim| claim.member.key != key && (may_delete || differs(&claim.member)));
        let sharer = |claim: Claim| {
            let sharer = cache.get(kind.name, &claim.member.key).map(|object| {
                let mut sharer = Member::new(kind, object, member.class);
                self.fill(&mut sharer);
                sharer
            });
            (claim.member, sharer)
        };
        others.map(sharer).collect()
    }

    /// Returns the [`Member::namesakes`].
    pub(super) fn namesakes(&mut self, member: &Member) -> Option<Vec<Member>> {
        let (reference, name) = namesakes::used(member)?;
        let (kind, all) = (kinds::kind(reference.kind)?, self.cache.with_name(reference.kind, name));
        let has_foreign = all.iter().any(|other| other.key.namespace != member.object.metadata.namespace);
        has_foreign.then(|| all.iter().filter_map(|other| self.member(kind, &other.key)).collect())
    }

    /// Follows the parent references up to the CloudflareAccount.
    fn account(&mut self, kind: &'static Kind, object: &Resource) -> Lookup<Arc<Resource>> {
        let parent_of = |kind: &'static Kind, object: &Resource| {
            let reference = kind.parent()?;
            Some((kinds::kind(reference.kind)?, reference.targets(object).next()?.1))
        };
        if kind.secret.is_some() {
            return Lookup::Found(Arc::new(object.clone()));
        }
        let mut above = parent_of(kind, object);
        for _ in 0..CHAIN_MAX {
            let Some((parent, key)) = above else { return Lookup::Missing };
            match self.get(parent.name, &key) {
                Lookup::Found(found) if parent.secret.is_none() => above = parent_of(parent, &found),
                account => return account,
            }
        }
        Lookup::Unknown("the parent references form a cycle".to_owned())
    }
}
