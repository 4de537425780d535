//! Prepares a tunnel for use by routes, and queues the reconciles of its zones, rules and connector.
//!
//! The default tunnel is found by the ID on the Lease, or else by name, or created here. A Tunnel resource is created by its
//! own reconcile, so this module only starts using it, and releases it once no class references it and its rules and
//! records are removed. So it does with a previous default tunnel.

use std::collections::BTreeSet;

use cf_api::error::Class as ErrorClass;
use kinds::Key;
use kinds::names::routing::TUNNEL_KIND;
use model::dns::{ZoneInfo, parse_records};
use model::limits::{POLL_INTERVAL_MAX, READS_MAY_LAG};
use model::{NextCheck, Outcome, Reply};
use serde_json::Value;

use super::previous_tunnels::{self, is_tunnel_id, why_cloudflared_stays};
use super::step::{Flow, NextStep, end, send};
use super::unit::{Unit, UnitContext};
use super::{Answers, ClusterQuery, Endpoint, ReconcileError, takeover};
use crate::dns::desired::TunnelName;
use crate::dns::proves_ownership;
use crate::index::{TunnelOwnership, TunnelSource};
use crate::tunnel::audit::creation;
use crate::types::recorded_tunnels::{RecordedDefault, rename_warning};

pub(super) struct Tunnel {
    source: TunnelSource,
    /// The ID of the default tunnel, once this reconcile has created it.
    created: Option<String>,
    /// When to reconcile again, if the last write only adds the default tunnel's name to the Lease.
    after_recording: Option<NextCheck>,
}

impl Unit for Tunnel {
    fn decide(&mut self, seen: &Answers, cx: &mut UnitContext<'_>) -> Flow<NextCheck> {
        cx.wait_for_predecessor(seen)?;
        match &self.source {
            TunnelSource::Tunnel(key) => self.resource(key, seen, cx),
            TunnelSource::Previous(id) => self.previous(id, seen, cx),
            TunnelSource::Default if cx.index.is_unsaid() => Ok(NextCheck::Forget),
            TunnelSource::Default => self.default_tunnel(seen, cx),
        }
    }

    fn absorb(&mut self, outcome: Outcome, seen: &Answers, cx: &mut UnitContext<'_>) -> Flow<()> {
        if let (TunnelSource::Previous(_), Outcome::Done(_)) = (&self.source, &outcome) {
            cx.index.release_previous(&self.source, cx.wakes);
            return end(NextCheck::Forget);
        }
        if self.source != TunnelSource::Default || self.after_recording.is_some() {
            // The changed annotation queues a Tunnel again if there is more to do.
            return match outcome {
                Outcome::Done(_) => end(self.after_recording.unwrap_or(NextCheck::Wait)),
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
        self.created = Some(id.to_owned());
        if let Some(served) = cx.index.memory_mut().served.get_mut(&self.source) {
            served.created = Some(cx.now);
        }
        Ok(())
    }

    fn report(&mut self, done: &mut Result<NextCheck, ReconcileError>, cx: &mut UnitContext<'_>) {
        // If the account is unresolved, keep the more precise error that was derived from the caches.
        if let (Err(error), TunnelSource::Default) = (done, &self.source)
            && let Some(served) = cx.index.memory_mut().served.get_mut(&self.source)
            && (served.tunnel.is_none() && served.account.is_some())
            && served.failure.replace(error.notice()) != served.failure
        {
            cx.index.wake_routes([], cx.wakes);
        }
    }
}

impl Tunnel {
    pub(super) fn new(place: &Key) -> Self {
        Self { source: TunnelSource::at(place), created: None, after_recording: None }
    }

    fn default_tunnel(&mut self, seen: &Answers, cx: &mut UnitContext<'_>) -> Flow<NextCheck> {
        let (source, name) = (&self.source, &seen.member.key.name);
        let (live, deleted) = find_default(name, seen, cx)?;
        let created =
            self.created.clone().map(|id| LiveTunnel { id, name: name.to_string(), unusable: None });
        // Cloudflare rejects duplicate names, so creating the tunnel again after a lost response is safe.
        let Some(LiveTunnel { id, name: present_name, mut unusable }) = live.or(created) else {
            if let Some(served) = cx.index.of(source).filter(|served| !served.rules.is_deleted)
                && let (Some(tunnel), Some(created)) = (&served.tunnel, served.created)
                && cx.now < created + READS_MAY_LAG
                && !seen.is_deleted(source, &tunnel.id)?
            {
                return Err(ReconcileError::fault("Cloudflare does not list the new tunnel yet").into());
            }
            return send(seen.writer(source)?.tunnel(name)?);
        };
        // Ownership records and comments keep the name from the flags, so that a rename changes none of them.
        let tunnel = TunnelName { id: id.clone(), name: name.to_string() };
        if unusable.is_some()
            && let Some(kind) = kinds::kind(TUNNEL_KIND)
        {
            let stored = seen.get(
                source,
                Endpoint::Configuration(tunnel.id.clone()),
                "read the tunnel's configuration",
            )?;
            if stored.is_some_and(kind.hooks.checks.is_usable) {
                unusable = None;
            }
        }
        let previous = previous_tunnels::find(&tunnel, seen, cx)?;
        let recorded = previous_tunnels::recorded_for(&id, seen, cx)?;
        let Some(served) = cx.index.memory_mut().served.get_mut(source) else { return Ok(NextCheck::Forget) };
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
            cx.effects.new_tunnel = Some(present_name.clone());
            cx.index.wake_retaining_tunnels(cx.wakes);
        }
        for tunnel in previous {
            cx.index.add_previous(tunnel, cx.wakes);
        }
        self.warn((present_name != name.as_str()).then(|| rename_warning(name, &present_name)), cx);
        // A Tunnel resource may refer to the same tunnel.
        match source {
            TunnelSource::Tunnel(key) => cx.index.tunnel_changed(key, cx.resources, cx.wakes),
            _ => cx.index.survey(cx.resources, cx.wakes),
        }
        self.wake_dependents(cx);
        // Once the tunnel has rules, their drift check detects its deletion, so it needs no drift check of its own,
        // except to end the warning about a rename.
        let has_rules = cx.index.of(source).is_some_and(|one| one.ours().is_some() && one.rules.version > 0);
        let next =
            if has_rules && present_name == name.as_str() { NextCheck::Resync } else { NextCheck::Drift };
        let is_recorded =
            RecordedDefault::of(seen.cluster(ClusterQuery::Lease)?, name) == RecordedDefault::ForName(&id);
        if is_recorded || recorded.as_ref() != Some(&id) || cx.index.is_preview() {
            return Ok(next);
        }
        // An older release took the tunnel, or the flags have followed its rename or returned to it.
        self.after_recording = Some(next);
        send(takeover::record(source, Some(&id), seen, cx)?)
    }

    /// Stores a warning about the tunnel, for the log and its routes.
    fn warn(&self, warning: Option<String>, cx: &mut UnitContext<'_>) {
        if let Some(served) = cx.index.memory_mut().served.get_mut(&self.source)
            && served.warning != warning
        {
            cx.effects.warnings.extend(warning.clone());
            served.warning = warning;
            cx.index.wake_every_route(cx.wakes);
        }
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
        if let Some(predicted) = &mut cx.index.memory_mut().predicted {
            predicted.left.extend(tunnel.map(|tunnel| (key.clone(), tunnel)));
        }
        send(takeover::record(&self.source, None, seen, cx)?)
    }

    /// Releases a previous default tunnel once the new one is taken, and all hosts and private routes have left.
    fn previous(&self, id: &str, seen: &Answers, cx: &mut UnitContext<'_>) -> Flow<NextCheck> {
        let (Some(served), Some(view)) = (cx.index.of(&self.source), cx.index.view()) else {
            return Ok(NextCheck::Forget);
        };
        let name = served.tunnel.as_ref().map_or(id, |tunnel| &tunnel.name).to_owned();
        if served.rules.at < Some(view.at) {
            self.wake_dependents(cx);
        }
        let has_successor = cx.index.of(&TunnelSource::Default).is_some_and(|served| served.ours().is_some());
        // A preview shows the rules that the tunnel loses, so it must not forget the tunnel.
        if !has_successor || cx.index.is_preview() || !cx.index.is_unused_and_empty(&self.source, &view) {
            return Ok(NextCheck::Wait);
        }
        if cx.index.settings().config.connector.is_some()
            && let Some(why) = why_cloudflared_stays(id, seen)?
        {
            self.warn(
                Some(format!("the previous default tunnel {name:?} keeps its cloudflared, because {why}")),
                cx,
            );
            // The cause may end in the dashboard, which triggers no event.
            return Ok(NextCheck::Unsettled(POLL_INTERVAL_MAX));
        }
        send(takeover::record(&self.source, None, seen, cx)?)
    }

    /// Queues the tunnel's rules and connector, and the account's zones if they are not listed yet.
    fn wake_dependents(&self, UnitContext { index, wakes, .. }: &mut UnitContext<'_>) {
        let account = index.of(&self.source).and_then(|served| served.account.as_ref());
        if let Some(account) = account.filter(|account| !index.memory().zones.contains_key(*account)) {
            index.wake_zones(account, wakes);
            index.wake_routes([], wakes);
        }
        index.wake_rules_of(&self.source, wakes);
        index.wake_connector(&self.source, wakes);
    }
}

/// A tunnel that exists.
struct LiveTunnel {
    id: String,
    /// Its name in Cloudflare.
    name: String,
    /// Why rules would have no effect in it.
    unusable: Option<String>,
}

impl LiveTunnel {
    /// Returns `None` for a deleted tunnel.
    fn parse(item: &Value) -> Option<Self> {
        if !item["deleted_at"].is_null() {
            return None;
        }
        let unusable = kinds::kind(TUNNEL_KIND).and_then(|kind| (kind.hooks.checks.unusable)(item));
        Some(Self { id: item["id"].as_str()?.to_owned(), name: item["name"].as_str()?.to_owned(), unusable })
    }
}

/// Returns the default tunnel, and the IDs of the deleted tunnels with its name. The tunnel that the Lease records for the name
/// comes first, whatever it is called now.
fn find_default(
    name: &str,
    seen: &Answers,
    cx: &UnitContext<'_>,
) -> Flow<(Option<LiveTunnel>, BTreeSet<String>)> {
    let source = &TunnelSource::Default;
    let listed = seen.list(source, Endpoint::Tunnels(name.to_owned()), "look up the tunnel")?;
    let (mut live, mut deleted) = (Vec::new(), BTreeSet::new());
    for item in listed.iter().filter(|item| item["name"] == name) {
        match LiveTunnel::parse(&item) {
            Some(tunnel) => live.push(tunnel),
            None => deleted.extend(item["id"].as_str().map(str::to_ascii_lowercase)),
        }
    }
    let recorded = RecordedDefault::of(seen.cluster(ClusterQuery::Lease)?, name);
    let recorded_id = match recorded {
        RecordedDefault::ForName(id) | RecordedDefault::WithoutName(id) => Some(id),
        RecordedDefault::Nothing => None,
    };
    if let Some(id) = recorded_id
        && is_tunnel_id(id)
        && !deleted.contains(id)
        && live.iter().all(|tunnel| tunnel.id != id)
        && let Some(tunnel) = seen.get(source, Endpoint::Tunnel(id.to_owned()), "read the default tunnel")?
        && let Some(tunnel) = LiveTunnel::parse(tunnel)
        && (recorded == RecordedDefault::ForName(id) || records_name_it(id, name, seen, cx)?)
    {
        return Ok((Some(tunnel), deleted));
    }
    // STRRL's ingress controller can create several tunnels with one name.
    let rank = |tunnel: &LiveTunnel| (tunnel.unusable.is_some(), Some(&*tunnel.id) != recorded_id);
    Ok((live.into_iter().min_by_key(rank), deleted))
}

/// Whether a host's ownership record calls the tunnel with this ID `name`. If the Lease has no name, only that tells a tunnel
/// that was renamed in Cloudflare from a flag that was changed.
fn records_name_it(id: &str, name: &str, seen: &Answers, cx: &UnitContext<'_>) -> Flow<bool> {
    let tunnel = TunnelName { id: id.to_owned(), name: name.to_owned() };
    let list = |endpoint, doing: &str| match seen.list(&TunnelSource::Default, endpoint, doing) {
        // kflare has no records where its token may not read.
        Err(NextStep::Done(Err(error))) if error.class == Some(ErrorClass::Forbidden) => Ok(None),
        listed => listed.map(Some),
    };
    let zones = list(Endpoint::Zones, "list the zones of the account")?.map(ZoneInfo::parse);
    for ZoneInfo { zone, .. } in zones.unwrap_or_default() {
        let doing = format!("list the records of zone {}", zone.name);
        if let Some(listed) = list(Endpoint::Records(zone.id), &doing)?
            && proves_ownership(&parse_records(listed, cx.resources), &zone.name, &tunnel)
        {
            return Ok(true);
        }
    }
    Ok(false)
}
