//! The I/O of a DNSPublisher. `routing::publisher` decides each step, and the usual rounds then report the result.

use kinds::names::routing::RECORD_KIND;
use kinds::{Key, Resource};
use kube::ResourceExt;
use kube::api::ListParams;
use kube::core::ApiResource;
use model::published::Published;
use model::resources::zone_kind;
use model::{Event, Hold, Member, MemberId, Outcome, ReadResponse};
use resources::decide::stage::class_of;
use routing::publisher::{CONFIG_MAP, Memory, Publication, ZoneSync, source_kinds, sources};

use super::{Reconcile, token_verdict};
use crate::cache::object::{api_resource, watched_resource};
use crate::cache::scope::routing_apis;
use crate::limits::KUBERNETES_PAGE;

/// One publisher's reconcile.
struct Run<'r> {
    of: &'r Reconcile<'r>,
    member: &'r Member,
    /// The sources' change counter in the snapshot.
    changes: u64,
    /// Whether Cloudflare has accepted the token.
    is_answered: bool,
    has_written: bool,
}

impl Reconcile<'_> {
    /// Publishes the records of the unit's member, if it is a DNSPublisher.
    pub(super) async fn publish(&mut self) {
        if self.snapshot.members.values().take(1).any(Publication::is_due) {
            self.confirm_awaited().await;
        }
        let Some((id, member)) =
            self.snapshot.members.first_key_value().filter(|(_, it)| Publication::is_due(it))
        else {
            return;
        };
        let (id, shared) = (id.clone(), &self.context.shared);
        let mut memory = shared.lock().publishers.remove(&id).unwrap_or_default();
        let mut run = Run { of: self, member, changes: 0, is_answered: false, has_written: false };
        let mut published = run.all(&mut memory).await.unwrap_or_else(Published::from);
        let Run { is_answered, has_written, .. } = run;
        self.moved |= has_written;
        let asked = published.asked.take();
        if let Some(member) = self.snapshot.members.get_mut(&id) {
            (member.published, member.progress.answered) = (Some(Box::new(published)), is_answered);
        }
        let mut state = shared.lock();
        if state.cache.settings.has_tenants && state.cache.contains(&id) {
            state.set_published_holders(&id, Some(memory.holders()));
        }
        if asked.is_some() && state.cache.contains(&id) {
            state.note_published(&id.key, asked);
        }
        state.publishers.insert(id, memory);
    }
}

impl Run<'_> {
    async fn all(&mut self, memory: &mut Memory) -> Result<Published, Hold> {
        let (context, member, time) = (self.of.context, self.member, &self.of.time);
        let mut publication = {
            let state = context.shared.lock();
            self.changes = state.cache.sources.changes;
            Publication::begin(member, state.cluster_state(context.effects.overlay().is_some()))?
        };
        let account = publication.account().to_owned();
        if let Some(read) = publication.zones_read(member, memory) {
            let response = self.read((zone_kind(), &account), &read, &account).await;
            if let Err(failure) = publication.fold_zones(member, memory, &response) {
                let (published, events) = publication.finish_without_zones(memory, failure);
                self.warn(events, memory.has_recovered);
                return Ok(published);
            }
        }
        let mut failure = None;
        for (zone, read) in publication.due(member, memory) {
            let response = self.read((RECORD_KIND, &zone), &read, &account).await;
            let sync = ZoneSync::begin(
                &publication,
                member,
                memory,
                (&zone, response),
                &context.shared.lock().cache,
            );
            let result = match sync {
                Ok(Some(sync)) => self.zone(sync, &zone, &account).await,
                other => other.map(drop),
            };
            failure = failure.or(result.err());
        }
        if let Some(registrar) = &context.registrar
            && let Some(request) =
                publication.deregistration(member, memory, &*registrar.cached(context, &account, time).await)
        {
            registrar.sync(context, &account, &request, time).await;
        }
        let (published, events) = publication.finish(memory, failure);
        self.warn(events, memory.has_recovered);
        Ok(published)
    }

    fn warn(&self, mut events: Vec<(MemberId, Event)>, may_repeat: bool) {
        // An object can have thousands of hosts, so it is parsed only once.
        events.sort_by(|a, b| a.0.cmp(&b.0));
        for events in events.chunk_by(|a, b| a.0 == b.0) {
            if let Some((of, object)) = self.find(events[0].0.kind, &events[0].0.key) {
                events.iter().for_each(|(_, event)| self.of.context.publish(&of, &object, event, may_repeat));
            }
        }
    }

    async fn read(
        &mut self,
        (kind, parent): (&'static str, &str),
        read: &model::Read,
        account: &str,
    ) -> ReadResponse {
        let Reconcile { context, tokens, time, .. } = self.of;
        let response = context.read_at(&(kind, parent.to_owned()), read, account, tokens, time).await;
        self.is_answered |= token_verdict::is_accepted(&response);
        response
    }

    async fn zone(&mut self, mut sync: ZoneSync<'_>, zone: &str, account: &str) -> Result<(), Hold> {
        let Reconcile { context, tokens, time, snapshot, .. } = self.of;
        if let Some(registrar) = &context.registrar {
            let mut registry = registrar.cached(context, account, time).await;
            while let Some(request) = sync.plan(Some(&registry)) {
                registry = registrar.sync(context, account, &request, time).await;
            }
        } else {
            sync.plan(None);
        }
        if sync.delay_removals() && !self.is_cache_current().await.unwrap_or_default() {
            sync.postpone_removals();
        }
        sync.select();
        while let Some(act) = sync.next_act() {
            let (place, class) = ((RECORD_KIND, zone.to_owned()), class_of(snapshot, &act));
            let outcome = context.act_at(&place, &act, account, class, tokens, time).await;
            self.has_written |= matches!(outcome, Outcome::Done(_));
            let changes = sync.absorb(&act, &outcome, context.shared.lock().age());
            context.record(&changes, |kind, key| self.find(kind, key));
            if let Some(overlay) = context.effects.overlay() {
                overlay.predicted(|predicted| {
                    predicted.published.extend(
                        changes
                            .into_iter()
                            .map(|it| (MemberId::new(self.member.kind, self.member.object.key()), it)),
                    )
                });
            }
        }
        if sync.finish()? {
            context.shared.lock().zone_freed(zone);
        }
        Ok(())
    }

    /// Whether an uncached list has no source that the snapshot lacks. `None` if it fails.
    async fn is_cache_current(&self) -> Option<bool> {
        let (shared, client) = (&self.of.context.shared, &self.of.context.sender.kubernetes);
        let namespaces = shared.lock().cache.scope.namespaces.clone();
        let kinds = sources::uses(self.member.kind, &self.member.object)
            .into_iter()
            .filter_map(|it| source_kinds::kind(it.0));
        for (of, api) in Vec::from_iter(
            kinds.flat_map(|of| routing_apis(client, of, &namespaces).into_iter().map(move |it| (of, it))),
        ) {
            let mut next = Some(ListParams::default().limit(KUBERNETES_PAGE));
            while let Some(params) = next {
                let page = api.list_metadata(&params).await.ok()?;
                let state = shared.lock();
                let is_known = |it: &kube::core::PartialObjectMeta<_>| {
                    let key = Key::new(it.namespace().unwrap_or_default(), it.name_any());
                    state.cache.sources.has_seen(of.kind, &key, &it.resource_version().unwrap_or_default())
                };
                if !page.items.iter().all(is_known) {
                    return Some(false);
                }
                next =
                    page.metadata.continue_.filter(|it| !it.is_empty()).map(|it| params.continue_token(&it));
            }
        }
        Some(shared.lock().cache.sources.changes == self.changes)
    }

    /// Returns the source that an Event is about, or else the publisher.
    fn find(&self, kind: &str, key: &Key) -> Option<(ApiResource, Resource)> {
        match source_kinds::kind(kind) {
            None if kind == CONFIG_MAP.kind => {
                let state = self.of.context.shared.lock();
                let config_maps = state.cache.sources.config_maps.get(&self.member.object.key())?;
                Some((watched_resource(CONFIG_MAP), config_maps.object(key)?.clone()))
            }
            Some(of) => {
                Some((watched_resource(of), self.of.context.shared.lock().cache.sources.get(kind, key)?))
            }
            None => Some((api_resource(self.member.kind), self.member.object.clone())),
        }
    }
}
