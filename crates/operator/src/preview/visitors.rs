//! Reads the way of each host for the commands: as it is, or before and after the writes of a dry run.

use std::collections::BTreeSet;
use std::ops::Deref;
use std::sync::{Arc, LazyLock};

use cf_api::budget::Class;
use k8s_openapi::api::coordination::v1::Lease;
use kinds::names::HOST_HOLDERS;
use kinds::names::routing::{GROUP_KIND, POLICY_KIND};
use kube::{Api, Client, ResourceExt};
use model::{MemberId, Part, Request, Write};
use routing::index::{Index, TunnelSource};
use routing::types::DefaultTunnelAccess;
use tokio::time::timeout;
use trace::live::Live;
use trace::{Edit, Facts, Host, Moment, VisitorsView, follow_live, split_by_cause};

use super::read_only::{self, Count};
use super::{World, context, shared};
use crate::cloudflare::transport::Transport;
use crate::config::Config;
use crate::hosts::reader::{HostReader, View};
use crate::reconcile::Context;
use crate::reconcile::overlay::SimulatedWrites;
use crate::state::Shared;

/// What a trace knows of the cluster at the end of a dry run. It is built on first use.
#[derive(Clone, Debug)]
pub struct PredictedFacts(Arc<LazyLock<Facts, Box<dyn FnOnce() -> Facts + Send>>>);

impl Default for PredictedFacts {
    fn default() -> Self {
        Self(Arc::new(LazyLock::new(Box::new(Facts::default))))
    }
}

impl Deref for PredictedFacts {
    type Target = Facts;

    fn deref(&self) -> &Facts {
        &self.0
    }
}

/// The state at the end of a dry run.
pub struct Ended {
    /// The hosts, as they would be.
    pub facts: PredictedFacts,
    context: Context,
    overlay: SimulatedWrites,
    count: Count,
}

/// What the writes of a dry run change for visitors.
#[derive(Clone, Debug, Default)]
pub struct Visitors {
    /// The hosts whose visitors would notice.
    pub view: VisitorsView,
    /// What visitors would notice without the manifests too. It is not in `view`.
    pub anyway: VisitorsView,
    /// What could not be read, so that there may be more.
    pub unread: Vec<String>,
    /// What the token may not read, although no manifest needs that.
    pub skipped: Option<String>,
    /// Whether anything was asked of Cloudflare for it.
    pub has_read: bool,
    /// The cluster and Cloudflare after the writes.
    after: Option<Arc<(Facts, Live)>>,
}

impl Visitors {
    /// Follows a host as it is after the writes. Returns `None` if no host was followed.
    #[must_use]
    pub fn host_after(&self, name: &str) -> Option<Host> {
        let (facts, live) = self.after.as_deref()?;
        Some(follow_live(facts, live, name))
    }
}

/// The end of a dry run of the cluster's own manifests, with which the new ones are compared.
pub struct Baseline<'b> {
    /// The state at its end.
    pub ended: &'b Ended,
    /// The resources for which the two dry runs write the same.
    pub same_writes: &'b BTreeSet<MemberId>,
    /// Whether it assumes that Cloudflare accepts a write which fails now, and which the new manifests may repair.
    pub is_doubtful: bool,
}

/// Returns the facts of a cluster, with the ID of the default tunnel that the dry run has found.
fn facts_of(cluster: &Shared, ended: &Shared) -> Facts {
    let default_tunnel =
        ended.lock().routing.as_ref().and_then(|index| index.default_tunnel_id().map(str::to_owned));
    let mut declared = cluster.lock().declared_so_far();
    // A pending zone is not the edit's doing, and must not hide what is.
    declared.surroundings.is_sandbox = true;
    if let Some(routes) = &mut declared.routes {
        routes.default_tunnel = default_tunnel;
    }
    declared.into_facts()
}

impl Ended {
    pub(super) fn new(context: Context, overlay: SimulatedWrites, count: Count) -> Self {
        for member in overlay.undo_clashes() {
            if let Some(kind) = kinds::kind(member.kind) {
                context.shared.lock().take_deletion(kind, &member.key, None);
            }
        }
        let shared = Arc::clone(&context.shared);
        let facts = PredictedFacts(Arc::new(LazyLock::new(Box::new(move || facts_of(&shared, &shared)))));
        Self { facts, context, overlay, count }
    }

    fn cloudflare_writes(&self) -> impl Iterator<Item = Part> + use<> {
        let acts = self.overlay.acts().into_iter();
        acts.filter(|act| matches!(act.request, Request::Cloudflare { .. })).flat_map(|act| act.parts)
    }

    /// Returns the resources whose objects the dry run has changed, and the updated policies and groups with their IDs.
    fn written(&self) -> (BTreeSet<MemberId>, Vec<(MemberId, String)>) {
        let (mut written, mut policies) = (BTreeSet::new(), Vec::new());
        for part in self.cloudflare_writes() {
            if let (Write::Update(id, _), POLICY_KIND | GROUP_KIND) = (part.write, part.member.kind) {
                policies.push((part.member.clone(), id));
            }
            written.insert(part.member);
        }
        policies.sort();
        policies.dedup();
        (written, policies)
    }

    /// Tells the cluster without the manifests which namespaces hold its shared hosts. Returns why that failed.
    async fn add_holders(&self, cluster: &Shared) -> Option<String> {
        if !cluster.lock().routing.as_ref().is_some_and(Index::has_shared_host) {
            return None;
        }
        let Context { sender, lease: key, .. } = &self.context;
        let leases = Api::<Lease>::namespaced(sender.kubernetes.clone(), &key.namespace);
        let lease = match timeout(sender.kubernetes_timeout, leases.get_opt(&key.name)).await {
            Ok(Ok(lease)) => lease?,
            _ => {
                return Some(format!(
                    "cannot read Lease {key}, which says which namespace holds a shared host"
                ));
            }
        };
        let holders = lease.annotations().get(HOST_HOLDERS)?;
        cluster.lock().update_routing_index(|index, _| index.take_holders(holders));
        None
    }

    /// Reads the way of the hosts after this dry run's writes, and gives the sites in `after` their addresses.
    async fn live_after(&self, reader: &mut HostReader<'_>, before: &Facts, after: &mut Facts) -> Live {
        let mut live = reader.read(View::After(&self.overlay)).await;
        live.add_side_effects(before, after, &self.written().0);
        for part in self.cloudflare_writes() {
            live.add_site_write([before, after], &part.member, &part.write);
        }
        live.give_addresses(after);
        live
    }

    /// Compares each host with its state in the world that the manifests were applied to, and with the `baseline`.
    pub async fn visitors(self, before: World, baseline: Option<Baseline<'_>>, config: &Config) -> Visitors {
        let (earlier, mut reader) = (self.count.get(), HostReader::new(&self.context));
        let (interruptions, (written, policies)) = (self.overlay.interruptions(), self.written());
        reader.add_mail(&before.objects, &written);
        let clusters = [shared(before, config), Arc::clone(&self.context.shared)];
        let unread_holders = self.add_holders(&clusters[0]).await;
        let [mut old, mut new] = clusters.each_ref().map(|cluster| facts_of(cluster, &clusters[1]));
        // Without a write, the baseline is the present state.
        let mut baseline = baseline
            .filter(|baseline| baseline.ended.cloudflare_writes().next().is_some())
            .map(|baseline| (facts_of(&baseline.ended.context.shared, &clusters[1]), baseline));
        // A person who is removed may still get in somewhere else.
        reader.add_all_policies();
        reader.add_changed_sites(&old, &new);
        old.add_sites_of(&new);
        new.add_sites_of(&old);
        if let Some((base, _)) = &mut baseline {
            base.add_sites_of(&new);
        }
        for facts in [&old, &new].into_iter().chain(baseline.as_ref().map(|(base, _)| base)) {
            reader.add_hosts(facts);
            reader.add_wildcards(facts);
        }
        for cluster in &clusters {
            reader.add_tokens(cluster, config.routing.as_ref()).await;
        }
        let live = [
            reader.read(View::Before(&self.overlay)).await,
            self.live_after(&mut reader, &old, &mut new).await,
        ];
        let base_live = match &mut baseline {
            Some((base, baseline)) => Some(baseline.ended.live_after(&mut reader, &old, base).await),
            None => None,
        };
        live[0].give_addresses(&mut old);
        let facts = [&old, &new];
        let [before, after] = [0, 1].map(|at| Moment { facts: facts[at], live: &live[at] });
        let flags = config.routing.as_ref().and_then(|routing| routing.flags.as_ref());
        let has_default_tunnel =
            flags.is_some_and(|flags| !matches!(flags.access, DefaultTunnelAccess::Unsaid));
        let mut unread =
            Vec::from_iter(live.iter().flat_map(|live| &live.unread).map(|unread| unread.message.clone()));
        unread.extend(interruptions.iter().map(|why| format!("cannot read all that the routes need: {why}")));
        unread.extend(unread_holders);
        if !has_default_tunnel && facts.iter().any(|facts| facts.hosts_through(&TunnelSource::Default) > 0) {
            unread.push(
                "cannot follow the hosts of the default tunnel without its name, account and token"
                    .to_owned(),
            );
        }
        unread.sort();
        unread.dedup();
        let edit = Edit { before, after, written: &written, policies: &policies, has_default_tunnel };
        let (view, anyway) = match baseline.as_ref().zip(base_live.as_ref()) {
            Some(((facts, baseline), live)) => baseline.split(edit, Moment { facts, live }),
            None => (edit.view(), VisitorsView::default()),
        };
        let (skipped, has_read) = (live[0].skipped.clone(), self.count.get() > earlier);
        let [_, live_after] = live;
        Visitors { view, anyway, unread, skipped, has_read, after: Some(Arc::new((new, live_after))) }
    }
}

impl Baseline<'_> {
    /// Returns what the manifests of an edit change for visitors, and what changes either way. `base` is the baseline's end.
    fn split<'e>(&self, edit: Edit<'e>, base: Moment<'e>) -> (VisitorsView, VisitorsView) {
        let pending = if self.is_doubtful {
            VisitorsView::default()
        } else {
            Edit { after: base, written: &self.ended.written().0, policies: &[], ..edit }.view()
        };
        let mut policies = edit.policies.to_vec();
        policies.retain(|(policy, _)| !self.same_writes.contains(policy));
        let relative = Edit { before: base, policies: &policies, ..edit }.view();
        split_by_cause(edit.before, edit.view(), &pending, relative)
    }
}

/// Reads what Cloudflare has on the way of the hosts in `facts`, with the tokens of a world's accounts.
pub async fn read_hosts(
    cluster: Client,
    cloudflare: Transport,
    world: World,
    config: &Config,
    facts: &Facts,
) -> Live {
    let (overlay, shared) = (SimulatedWrites::default(), shared(world, config));
    let kubernetes = read_only::client(Some(cluster), read_only::Secrets::default(), overlay.clone());
    let transport = read_only::transport(cloudflare, Count::default(), false);
    let context = context(kubernetes, transport, config, &shared, overlay);
    let mut reader = HostReader::new(&context);
    reader.add_hosts(facts);
    reader.add_tokens(&shared, config.routing.as_ref()).await;
    reader.read(View::Present(Class::User)).await
}
