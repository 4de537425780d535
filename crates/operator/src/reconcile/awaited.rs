//! Makes sure that a write does not overtake a resource that it must wait for. The two kinds have separate watches, so the
//! cache may lack a resource that was applied first.

use kinds::{Kind, Reason, Resource};
use kube::api::ListParams;
use model::{Act, Hold, Lookup, Member, MemberId, Request};

use super::{Reconcile, gather};
use crate::cache::scope::kind_apis;
use crate::cache::{Cache, object};
use crate::limits::{APPLY_TAKES, KUBERNETES_PAGE};

impl Reconcile<'_> {
    /// Whether a stage has a write for a resource that may have to wait for another kind.
    pub(super) fn may_overtake(&self, acts: &[Act]) -> bool {
        let writes = acts.iter().filter(|act| matches!(act.request, Request::Cloudflare { .. }));
        let mut members =
            writes.flat_map(|act| &act.parts).filter_map(|it| self.snapshot.members.get(&it.member));
        members.any(may_wait)
    }

    /// Settings affect a whole zone, so a manifest later in the same apply must count too. This must precede the reads, or a
    /// write would undo what was changed in the dashboard meanwhile.
    pub(super) async fn wait_for_rest_of_apply(&self) {
        let is_affected = |member: &Member| {
            let is_edited = member.object.observed_generation() != Some(member.object.metadata.generation);
            member.kind.traits().has_settings && may_wait(member) && is_edited
        };
        if self.context.effects.overlay().is_none() && self.snapshot.members.values().any(is_affected) {
            tokio::time::sleep(APPLY_TAKES).await;
        }
    }

    /// Gives the members the current resources that they may have to wait for. If the cache is behind, it defers them.
    pub(super) async fn confirm_awaited(&mut self) {
        let Some(member) = self.snapshot.members.values().next() else { return };
        let awaited = member.kind.after.and_then(|(name, _)| kinds::kind(name));
        let is_watched =
            |kind: &&Kind| self.context.shared.lock().cache.kinds().any(|it| it.name == kind.name);
        let Some(awaited) = awaited.filter(is_watched) else { return };
        if self.context.effects.overlay().is_some() {
            return;
        }
        let is_current = self.is_cache_current(awaited).await;
        match is_current {
            Ok(true) => return gather::awaited(&self.context.shared.lock().cache, &mut self.snapshot),
            Ok(false) => tokio::time::sleep(model::limits::CATCH_UP_DELAY).await,
            Err(_) => {}
        }
        for member in self.snapshot.members.values_mut().filter(|member| may_wait(member)) {
            match &is_current {
                Ok(_) => member.progress.deferred = true,
                Err(error) => {
                    let message = format!(
                        "the change waits, because Kubernetes does not list {}: {error}",
                        awaited.plural
                    );
                    member.progress.hold.get_or_insert(Hold::new(Reason::APIError, message));
                }
            }
        }
    }

    /// Whether the cache has the current spec of every resource of a kind.
    async fn is_cache_current(&self, kind: &'static Kind) -> Result<bool, kube::Error> {
        let shared = &self.context.shared;
        let apis = kind_apis(&self.context.sender.kubernetes, kind, &shared.lock().cache.scope.namespaces);
        for api in apis {
            let mut next = Some(ListParams::default().limit(KUBERNETES_PAGE));
            while let Some(params) = next {
                let page = api.list_metadata(&params).await?;
                let cache = &shared.lock().cache;
                for item in page.items {
                    let listed = Resource { metadata: object::meta(item.metadata), ..Resource::default() };
                    if cache.scope.includes(kind, &listed) && !has_spec(cache, kind, &listed) {
                        return Ok(false);
                    }
                }
                next =
                    page.metadata.continue_.filter(|it| !it.is_empty()).map(|it| params.continue_token(&it));
            }
        }
        Ok(true)
    }
}

fn may_wait(member: &Member) -> bool {
    let exposure = &member.kind.hooks.exposure;
    member.kind.after.is_some() && (exposure.may_wait)(&member.object.spec) && !member.object.is_deleting()
}

fn has_spec(cache: &Cache, kind: &'static Kind, listed: &Resource) -> bool {
    let (key, metadata) = (listed.key(), &listed.metadata);
    if cache.version(&MemberId::new(kind, key.clone())) == Some(&metadata.resource_version) {
        return true;
    }
    // Only the status or the metadata may have changed since.
    matches!(cache.get(kind.name, &key), Lookup::Found(cached)
        if cached.metadata.uid == metadata.uid && cached.metadata.generation >= metadata.generation)
}
