//! Prepares a tunnel for use by routes, and queues the reconciles of its zones, rules and connector.
//!
//! The default tunnel is found by name or created here. A Tunnel resource is created by its own reconcile, so this
//! module only starts using it, and releases it once no class references it and its rules and records are
//! removed.

use std::collections::BTreeSet;

use cf_api::items::Items;
use kinds::Key;
use kinds::names::routing::PARAMETERS_KIND;

use super::step::{Flow, end, send};
use super::unit::{Unit, UnitContext};
use super::{Answers, Endpoint, ReconcileError, takeover};
use crate::limits::{POLL_INTERVAL_MAX, READS_MAY_LAG};
use crate::routing::dns::desired::TunnelName;
use crate::routing::index::TunnelSource;
use crate::routing::index::last_sync::TunnelOwnership;
use crate::routing::tunnel::audit::creation;
use crate::{NextCheck, Outcome, Reply};

pub(super) struct Tunnel {
    source: TunnelSource,
    /// The default tunnel, once this reconcile has created it.
    created: Option<TunnelName>,
}

impl Unit for Tunnel {
    fn decide(&mut self, seen: &Answers, cx: &mut UnitContext<'_>) -> Flow<NextCheck> {
        cx.wait_for_predecessor(seen)?;
        match &self.source {
            TunnelSource::Tunnel(key) => self.resource(key, seen, cx),
            TunnelSource::Default if cx.index.is_unsaid() => Ok(NextCheck::Forget),
            TunnelSource::Default => self.default_tunnel(seen, cx),
        }
    }

    fn absorb(&mut self, outcome: Outcome, seen: &Answers, cx: &mut UnitContext<'_>) -> Flow<()> {
        if self.source != TunnelSource::Default {
            // The changed annotation queues the Tunnel again if there is more to do.
            return match outcome {
                Outcome::Done(_) => end(NextCheck::Wait),
                outcome => Err(seen.failed(&outcome, takeover::RECORDING).into()),
            };
        }
        let name = seen.member.key.name.clone();
        let existed = cx.index.of(&self.source).is_some_and(|served| served.tunnel.is_some());
        cx.effects.changes.extend(creation(&name, existed, &outcome));
        let Outcome::Done(Reply::Cloudflare(created)) = &outcome else {
            return Err(seen.failed(&outcome, "create the tunnel").into());
        };
        let id = created["id"]
            .as_str()
            .ok_or(ReconcileError::fault("Cloudflare returned no ID for the new tunnel"))?;
        self.created = Some(TunnelName { id: id.to_owned(), name: name.to_string() });
        if let Some(served) = cx.index.served.get_mut(&self.source) {
            served.created = Some(cx.now);
        }
        Ok(())
    }

    fn report(&mut self, done: &mut Result<NextCheck, ReconcileError>, cx: &mut UnitContext<'_>) {
        // If the account is unresolved, keep the more precise error that was derived from the caches.
        if let (Err(error), TunnelSource::Default) = (done, &self.source)
            && let Some(served) = cx.index.served.get_mut(&self.source)
            && (served.tunnel.is_none() && served.account.is_some())
            && served.failure.replace(error.notice()) != served.failure
        {
            cx.index.wake_routes([], cx.wakes);
        }
    }
}

impl Tunnel {
    pub(super) fn new(place: &Key) -> Self {
        Self { source: TunnelSource::at(place), created: None }
    }

    fn default_tunnel(&self, seen: &Answers, cx: &mut UnitContext<'_>) -> Flow<NextCheck> {
        let (source, name) = (&self.source, &seen.member.key.name);
        let listed = seen.list(source, Endpoint::Tunnels(name.to_string()), "look up the tunnel")?;
        let (live, deleted) = of_name(listed, name);
        // Cloudflare rejects duplicate names, so creating the tunnel again after a lost response is safe.
        let Some((tunnel, mut unusable)) = live.or_else(|| Some((self.created.clone()?, None))) else {
            if let Some(served) = cx.index.of(source).filter(|served| !served.rules.is_deleted)
                && let (Some(tunnel), Some(created)) = (&served.tunnel, served.created)
                && cx.now < created + READS_MAY_LAG
                && !seen.is_deleted(source, &tunnel.id)?
            {
                return Err(ReconcileError::fault("Cloudflare does not list the new tunnel yet").into());
            }
            return send(seen.writer(source)?.tunnel(name)?);
        };
        let is_usable = kinds::kind(PARAMETERS_KIND).and_then(|kind| kind.hooks.checks.usable_if);
        if let Some((_, is_usable)) = is_usable.filter(|_| unusable.is_some()) {
            let stored = seen.get(
                source,
                Endpoint::Configuration(tunnel.id.clone()),
                "read the tunnel's configuration",
            )?;
            unusable = unusable.filter(|_| !stored.is_some_and(is_usable));
        }
        let recorded = if unusable.is_none() { takeover::recorded(source, seen, cx)? } else { None };
        let Some(served) = cx.index.served.get_mut(source) else { return Ok(NextCheck::Forget) };
        served.deleted_tunnels = deleted;
        if let Some(why) = unusable {
            served.replace(None, None);
            served.taken = TunnelOwnership::Useless;
            // The tunnel is fixed in the dashboard, which triggers no event.
            let message = format!("tunnel {name:?} from --cloudflare-tunnel-name: {why}");
            return Err(ReconcileError::until(message, POLL_INTERVAL_MAX).into());
        }
        served.failure = None;
        if served.tunnel.as_ref() != Some(&tunnel) {
            served.replace(Some(tunnel), recorded.as_deref());
            cx.index.wake_retaining_tunnels(cx.wakes);
        }
        // A Tunnel resource may refer to the same tunnel.
        cx.index.survey(cx.resources, cx.wakes);
        self.wake_dependents(cx);
        // Once the tunnel has rules, their drift check detects its deletion, so it needs no drift check of its own.
        let has_rules = cx.index.of(source).is_some_and(|one| one.ours().is_some() && one.rules.version > 0);
        Ok(if has_rules { NextCheck::Resync } else { NextCheck::Drift })
    }

    /// Reconciles a tunnel that a Tunnel resource provides. Its state comes from the caches, not from Cloudflare.
    fn resource(&self, key: &Key, seen: &Answers, cx: &mut UnitContext<'_>) -> Flow<NextCheck> {
        let (Some(served), Some(view)) = (cx.index.of(&self.source), cx.index.view()) else {
            return Ok(NextCheck::Forget);
        };
        let (is_named, tunnel) = (served.is_named, served.tunnel.clone());
        // `kubectl replace` strips annotations. Without this one, cleanup is skipped once no class references the Tunnel.
        let unrecorded = served.ours().filter(|_| !served.may_be_ours).cloned();
        // Rule and record reconciles queue an unreferenced tunnel, so queueing them unconditionally would loop forever.
        if is_named || served.rules.at < Some(view.at) {
            self.wake_dependents(cx);
        }
        if let Some(tunnel) = unrecorded {
            return send(takeover::record(&self.source, Some(&tunnel.id), seen, cx)?);
        }
        if is_named || !cx.index.is_unused_and_empty(&self.source, &view) {
            return Ok(if is_named { NextCheck::Resync } else { NextCheck::Wait });
        }
        if let Some(predicted) = &mut cx.index.predicted {
            predicted.left.extend(tunnel.map(|tunnel| (key.clone(), tunnel)));
        }
        send(takeover::record(&self.source, None, seen, cx)?)
    }

    /// Queues the tunnel's rules and connector, and the account's zones if they are not listed yet.
    fn wake_dependents(&self, UnitContext { index, wakes, .. }: &mut UnitContext<'_>) {
        let account = index.of(&self.source).and_then(|served| served.account.as_ref());
        if let Some(account) = account.filter(|account| !index.zones.contains_key(*account)) {
            index.wake_zones(account, wakes);
            index.wake_routes([], wakes);
        }
        index.wake_rules_of(&self.source, wakes);
        index.wake_connector(&self.source, wakes);
    }
}

/// Returns the live tunnel with this name, with the reason why rules would have no effect in it, and the IDs of deleted
/// ones. STRRL's ingress controller can create duplicates, in which case the first usable tunnel is chosen.
fn of_name(listed: &Items, name: &str) -> (Option<(TunnelName, Option<String>)>, BTreeSet<String>) {
    let (mut live, mut deleted) = (Vec::new(), BTreeSet::new());
    for item in listed.iter().filter(|item| item["name"] == name) {
        let Some(id) = item["id"].as_str() else { continue };
        if item["deleted_at"].is_null() {
            let unusable = kinds::kind(PARAMETERS_KIND).and_then(|kind| (kind.hooks.checks.unusable)(&item));
            live.push((TunnelName { id: id.to_owned(), name: name.to_owned() }, unusable));
        } else {
            deleted.insert(id.to_ascii_lowercase());
        }
    }
    (live.into_iter().min_by_key(|(_, unusable)| unusable.is_some()), deleted)
}
