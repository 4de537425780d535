//! Reads the way of each host for the commands: as it is, or before and after the writes of a dry run.

use std::sync::Arc;

use cf_api::budget::Class;
use kube::Client;
use plan::routing::index::TunnelSource;
use plan::routing::model::DefaultTunnelAccess;
use plan::trace::live::Live;
use plan::trace::{Facts, Moment, VisitorChange, visitor_changes};

use super::read_only::{self, Count};
use super::{World, context, shared};
use crate::cloudflare::transport::Transport;
use crate::config::Config;
use crate::hosts::reader::{HostReader, View};
use crate::reconcile::Context;
use crate::reconcile::overlay::Overlay;

/// The state at the end of a dry run.
pub struct Ended {
    pub(super) context: Context,
    pub(super) overlay: Overlay,
    pub(super) count: Count,
}

/// What the writes of a dry run change for visitors.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Visitors {
    /// The hosts that go down, are withdrawn or admit more people.
    pub changes: Vec<VisitorChange>,
    /// What could not be read, so that there may be more.
    pub unread: Vec<String>,
    /// What the token may not read, although no manifest needs that.
    pub skipped: Option<String>,
    /// The number of requests that this took.
    pub reads: usize,
}

impl Ended {
    /// Compares each host with its state in the world that the manifests were applied to.
    pub async fn visitors(self, before: World, config: &Config) -> Visitors {
        let (earlier, mut reader) = (self.count.get(), HostReader::new(&self.context));
        let interruptions = self.overlay.interruptions();
        for member in self.overlay.undo_clashes() {
            if let Some(kind) = kinds::kind(member.kind) {
                self.context.shared.lock().take_deletion(kind, &member.key, None);
            }
        }
        let clusters = [shared(before, config), Arc::clone(&self.context.shared)];
        let default_tunnel = clusters[1]
            .lock()
            .routing
            .as_ref()
            .and_then(|index| index.default_tunnel_id().map(str::to_owned));
        let facts = clusters.each_ref().map(|cluster| {
            let mut declared = cluster.lock().declared_so_far();
            // A pending zone is not the edit's doing, and must not hide what is.
            declared.surroundings.is_sandbox = true;
            if let Some(routes) = &mut declared.routes {
                routes.default_tunnel.clone_from(&default_tunnel);
            }
            declared.into_facts()
        });
        facts.iter().for_each(|facts| reader.add_hosts(facts));
        for cluster in &clusters {
            reader.add_tokens(cluster, config.routing.as_ref()).await;
        }
        let live =
            [reader.read(View::Before(&self.overlay)).await, reader.read(View::After(&self.overlay)).await];
        let [before, after] = [0, 1].map(|at| Moment { facts: &facts[at], live: &live[at] });
        let flags = config.routing.as_ref().and_then(|routing| routing.flags.as_ref());
        let has_default_tunnel =
            flags.is_some_and(|flags| !matches!(flags.access, DefaultTunnelAccess::Unsaid));
        let mut unread =
            Vec::from_iter(live.iter().flat_map(|live| &live.unread).map(|unread| unread.message.clone()));
        unread.extend(interruptions.iter().map(|why| format!("cannot read all that the routes need: {why}")));
        if !has_default_tunnel && facts.iter().any(|facts| facts.hosts_through(&TunnelSource::Default) > 0) {
            unread.push(
                "cannot follow the hosts of the default tunnel without its name, account and token"
                    .to_owned(),
            );
        }
        unread.sort();
        unread.dedup();
        let changes = visitor_changes(before, after, has_default_tunnel);
        Visitors { changes, unread, skipped: live[0].skipped.clone(), reads: self.count.get() - earlier }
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
    let (overlay, shared) = (Overlay::default(), shared(world, config));
    let kubernetes = read_only::client(Some(cluster), read_only::Secrets::default(), overlay.clone());
    let transport = read_only::transport(cloudflare, Count::default(), false);
    let context = context(kubernetes, transport, config, &shared, overlay);
    let mut reader = HostReader::new(&context);
    reader.add_hosts(facts);
    reader.add_tokens(&shared, config.routing.as_ref()).await;
    reader.read(View::Present(Class::User)).await
}
