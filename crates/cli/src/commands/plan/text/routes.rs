//! Says what a plan has for routes and tunnels, and not for one host: Events, refusals, failed reads, and the `--url` values.

use model::placeholder::is_placeholder_id;
use routing::index::preview::{LiveState, TunnelRoutes};
use routing::types::Notice;

use super::block::{Block, Line};
use super::topic::Topic;
use super::{located, marked};
use crate::output::Tone;
use crate::preview::routes::text::url_answers;
use crate::preview::routes::{RoutingPlan, is_reordered, refusal, tunnel_phrase};

pub(super) fn blocks(served: &RoutingPlan) -> Vec<Block> {
    let mut blocks = Vec::new();
    for why in served.unread() {
        let line = Line::heading(Topic::Failure.sign(), format!("{why}; no changes are planned for it"));
        blocks.push(Block::remark(Topic::Failure, line));
    }
    for (key, notices) in served.told() {
        let (topic, verb) = if notices.iter().any(Notice::blocks_sync) {
            (Topic::RouteError, "has an error")
        } else {
            (Topic::Warned, "gets an Event")
        };
        let heading = located(format!("{} {verb}", key.member()), served.named.get(key));
        let is_anyway = topic == Topic::RouteError && served.anyway.routes.contains(key);
        let mut lines = vec![Line::heading(topic.sign(), marked(heading, is_anyway))];
        lines.extend(
            notices.iter().map(|notice| Line::detail(&format!("{}: {notice}", notice.reason().name()))),
        );
        blocks.push(Block::about(topic, key.member().to_string(), lines));
    }
    blocks.extend(served.tunnels().flat_map(of_tunnel));
    for (url, answer) in url_answers(served) {
        let lines = vec![Line::heading((' ', Tone::Strong), &url), Line::detail(&answer)];
        blocks.push(Block::about(Topic::Url, url, lines));
    }
    blocks
}

fn of_tunnel(tunnel: &TunnelRoutes) -> Vec<Block> {
    let (name, mut blocks) = (tunnel_phrase(tunnel), Vec::new());
    let remark = |text| Block::remark(Topic::HostChanges, Line::heading(Topic::HostChanges.sign(), text));
    if let Some(why) = refusal(tunnel) {
        let heading = Line::heading(Topic::Blocked.sign(), format!("{name} is blocked"));
        let why = format!("cloudflared would reject its rules, so they will not be applied: {why}");
        blocks.push(Block::about(Topic::Blocked, name.clone(), vec![heading, Line::detail(&why)]));
    }
    for (key, change) in &tunnel.rerouted {
        blocks.push(remark(format!("Routing changes for {}: {change}", key.member())));
    }
    if is_reordered(tunnel) {
        blocks.push(remark(format!("{name} matches its rules in another order, which --verbose shows")));
    }
    // A Tunnel resource has its own entry, and the lines of a host name its new tunnel.
    let is_created = is_placeholder_id(&tunnel.tunnel.id) && matches!(tunnel.live, LiveState::Known(_));
    if is_created && tunnel.object.is_none() && tunnel.exposed.is_empty() {
        let name = format!("tunnel {}", tunnel.tunnel.name);
        let heading =
            Line::heading(Topic::Created.sign(), format!("{name} is created, as the default tunnel"));
        blocks.push(Block::about(Topic::Created, name, vec![heading]));
    }
    blocks
}
