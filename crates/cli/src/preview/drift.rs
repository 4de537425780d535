//! Finds the managed objects that differ in Cloudflare, by a dry run of the whole cluster in which nothing is paused or frozen.

use std::collections::{BTreeMap, BTreeSet};

use cf_api::token::Secret;
use kinds::{Kind, Reason, Resource};
use kube::Client;
use model::dns::HostOutcome;
use model::placeholder::is_placeholder_id;
use model::policy::{is_frozen_account, is_paused};
use model::resources::account_kind;
use model::{FieldDiff, MemberId, Request, Write};
use operator::Transport;
use operator::preview::{Extent, Preview, RoutingObjects, Scope, World, preview};
use routing::index::preview::Routes;
use routing::source::gateway::objects::HTTP_ROUTE;
use routing::types::Watched;

use super::routes::{RoutingPlan, called};
use crate::cluster::Snapshot;

/// What the dry run reports for a token that it renews or rotates, which nobody has edited.
const RENEWALS: [&str; 2] = ["expiresAt", "secret"];

/// How a resource's object differs from its spec.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Difference {
    /// In these fields. The token may read the object.
    Fields(Vec<FieldDiff>, Option<Secret>),
    /// It is gone, and kflare would create it again.
    Deleted,
    /// It is a token that no longer works, and kflare would issue another.
    Revoked,
    /// In a way that kflare cannot revert, as this message says.
    Blocking(String),
}

/// All that differs.
#[derive(Debug, Default)]
pub(crate) struct Drift {
    pub(crate) resources: BTreeMap<MemberId, Difference>,
    /// The DNS records and tunnel rules of routes and DNSPublishers, each in words.
    pub(crate) others: Vec<String>,
    /// The resources that could not be compared, each with the cause.
    pub(crate) unread: BTreeMap<MemberId, String>,
    /// Why records or rules of routes could not be compared.
    pub(crate) unread_routes: Vec<String>,
}

impl Drift {
    pub(crate) async fn read(client: &Client, cloudflare: &Transport, snapshot: &Snapshot) -> Self {
        Self::of(client, cloudflare, snapshot, world(snapshot, Extent::Hosts), &Scope::Everything).await
    }

    /// Compares a `world`, which may have other specs than the snapshot.
    pub(crate) async fn of(
        client: &Client,
        cloudflare: &Transport,
        snapshot: &Snapshot,
        world: World,
        scope: &Scope,
    ) -> Self {
        let config = &snapshot.installation.config;
        let mut found =
            Box::pin(preview(Some(client.clone()), cloudflare.clone(), world, scope, config)).await;
        let mut drift = Self::default();
        drift.add_writes(&found, snapshot);
        drift.add_failures(&found, snapshot);
        let published =
            found.published.iter().filter(|(_, change)| change.action != model::audit::Action::Delete);
        drift.others.extend(published.map(|(publisher, change)| {
            format!("the {} record {} of {publisher}", change.object_type, change.object)
        }));
        if let Some(routes) = found.routes.take() {
            drift.add_routes(routes);
        }
        drift
    }

    fn add_writes(&mut self, found: &Preview, snapshot: &Snapshot) {
        for act in &found.acts {
            let Request::Cloudflare { cred, .. } = &act.request else { continue };
            for part in &act.parts {
                let Some((kind, _)) = managed(snapshot, &part.member) else { continue };
                let is_edit = |diff: &&FieldDiff| kind.once().is_none() || !RENEWALS.contains(&diff.field);
                let diffs = Vec::from_iter(part.why.iter().filter(is_edit).cloned());
                match &part.write {
                    // An API token is renewed by creating another.
                    Write::Create(_) if !kind.traits().is_credential => {
                        self.resources.insert(part.member.clone(), Difference::Deleted);
                    }
                    Write::Create(_) if !resources::shape::replaces_working_token(&part.why) => {
                        self.resources.insert(part.member.clone(), Difference::Revoked);
                    }
                    Write::Update(..) | Write::Move(_) if !diffs.is_empty() => {
                        let none = || Difference::Fields(Vec::new(), found.tokens.get(cred).cloned());
                        if let Difference::Fields(known, _) =
                            self.resources.entry(part.member.clone()).or_insert_with(none)
                        {
                            known.extend(diffs);
                        }
                    }
                    _ => {}
                }
            }
        }
    }

    /// Adds the resources that are Ready, but would not be after a reconcile.
    fn add_failures(&mut self, found: &Preview, snapshot: &Snapshot) {
        for (member, after) in &found.objects {
            let Some((kind, before)) = managed(snapshot, member) else { continue };
            if let Some(hold) = found.uncompared.get(member) {
                self.unread.insert(member.clone(), hold.message.clone());
            }
            let Some(after) = after.as_ref().filter(|after| after.ready() != Some("True")) else { continue };
            let waits = kind.references.iter().any(|reference| after.has_reason(reference.not_ready));
            if before.ready() != Some("True") || waits {
                continue;
            }
            let message =
                after.condition().and_then(|condition| condition["message"].as_str()).unwrap_or_default();
            let is_error = [Reason::APIError, Reason::RateLimited, Reason::TerminalError]
                .into_iter()
                .any(|why| after.has_reason(why));
            let lacks_input = kind.inputs.iter().any(|input| after.has_reason(input.not_found));
            if is_error || lacks_input || kind.name == account_kind() {
                self.unread.insert(member.clone(), message.to_owned());
            } else {
                self.resources
                    .entry(member.clone())
                    .or_insert_with(|| Difference::Blocking(message.to_owned()));
            }
        }
    }

    fn add_routes(&mut self, routes: Routes) {
        let plan = RoutingPlan { routes, all: true, has_cluster: true, ..RoutingPlan::default() };
        let tunnels = plan.routes.tunnels.iter().filter(|tunnel| !is_placeholder_id(&tunnel.tunnel.id));
        let edited = tunnels.filter(|tunnel| plan.changes(tunnel));
        self.others.extend(edited.map(|tunnel| format!("the rules of tunnel {}", called(tunnel))));
        let hosts = plan.routes.zones.values().flatten();
        let edited = hosts.filter(|host| host.outcome == HostOutcome::Served && !host.writes.is_empty());
        self.others.extend(edited.map(|host| format!("the DNS records of the route for {}", host.host)));
        self.unread_routes.extend(plan.unread().into_iter().cloned());
    }
}

impl Difference {
    /// Describes it without any value, which might be a secret.
    pub(crate) fn described(&self) -> String {
        match self {
            Self::Fields(diffs, _) => {
                let names = Vec::from_iter(BTreeSet::from_iter(diffs.iter().map(|diff| diff.field)));
                format!("differs in Cloudflare in {}", names.join(", "))
            }
            Self::Deleted => "was deleted in Cloudflare".to_owned(),
            Self::Revoked => "no longer has a working token".to_owned(),
            Self::Blocking(message) => format!("differs in Cloudflare: {message}"),
        }
    }
}

/// Returns the input of a dry run, with everything resumed.
pub(crate) fn world(snapshot: &Snapshot, extent: Extent) -> World {
    let is_read = Watched::all().all(|of| of.is_optional || !snapshot.unread.contains_key(of.kind));
    let watched = snapshot.objects.iter().filter(|((kind, _), _)| Watched::of(kind).is_some());
    let traffic = RoutingObjects {
        objects: is_read.then(|| watched.map(|(id, object)| (id.clone(), object.clone())).collect()),
        extent,
        hides_gateways: snapshot.unread.contains_key(HTTP_ROUTE.kind) || snapshot.gateways.are_kept,
        ..RoutingObjects::default()
    };
    let mut world = World { traffic: Some(traffic), sources: snapshot.sources.clone(), ..snapshot.world() };
    world.resume();
    world
}

/// Returns a resource that has an object, and is not being deleted.
fn managed<'s>(snapshot: &'s Snapshot, member: &MemberId) -> Option<(&'static Kind, &'s Resource)> {
    let (kind, resource) = (kinds::kind(member.kind)?, snapshot.get(member.kind, &member.key)?);
    (kind.shown_id(resource).is_some() && !resource.is_deleting()).then_some((kind, resource))
}

/// Returns a resource's parent.
pub(crate) fn parent<'s>(
    snapshot: &'s Snapshot,
    kind: &Kind,
    resource: &Resource,
) -> Option<(&'static Kind, &'s Resource)> {
    let reference = kind.parent()?;
    let (_, key) = reference.targets(resource).next()?;
    kinds::kind(reference.kind).zip(snapshot.get(reference.kind, &key))
}

/// Returns the ID of a resource's Cloudflare account.
pub(crate) fn account_id<'s>(
    snapshot: &'s Snapshot,
    kind: &'static Kind,
    resource: &'s Resource,
) -> Option<&'s str> {
    let ancestors =
        std::iter::successors(Some((kind, resource)), |(kind, resource)| parent(snapshot, kind, resource));
    ancestors
        .last()
        .filter(|(kind, _)| kind.name == account_kind())
        .and_then(|(kind, account)| kind.shown_id(account))
}

/// Whether the writes for a resource wait for a pause or a freeze.
pub(crate) fn is_waiting(snapshot: &Snapshot, member: &MemberId) -> bool {
    let (Some((kind, resource)), Some(accounts)) = (managed(snapshot, member), kinds::kind(account_kind()))
    else {
        return false;
    };
    let own = account_id(snapshot, kind, resource);
    is_paused(resource)
        || snapshot
            .all(accounts.name)
            .any(|account| is_frozen_account(account) && accounts.shown_id(account) == own)
}
