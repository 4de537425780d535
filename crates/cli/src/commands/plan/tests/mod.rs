//! Tests of `kflare plan` against the in-memory Kubernetes and Cloudflare APIs, and their shared helpers.

pub(crate) mod access_routes;
pub(crate) mod addresses;
mod attribution;
mod audiences;
pub(crate) mod balancers;
mod baseline;
mod bills;
mod buckets;
pub(crate) mod clusters;
mod customer_domains;
mod doubts;
mod effects;
mod exported;
mod gate;
pub(crate) mod gateways;
mod generated_secrets;
mod gitops;
mod hostile;
mod ingresses;
pub(crate) mod job;
mod layout;
mod limits;
mod lists;
mod login_paths;
mod logins;
mod missing_crd;
mod neighbours;
mod new_paths;
pub(crate) mod output;
mod people;
pub(crate) mod published_class;
pub(crate) mod publishers;
mod pull_request;
mod rejected;
mod requests;
mod required_check;
mod revert;
mod routes;
mod rules;
mod same;
mod secret_content;
mod service_tokens;
pub(crate) mod settings;
mod tunnels;
mod unknowable;
pub(crate) mod unread;
mod variables;
mod visitors;
mod workers;

use harness::world::{Options, World};
use kinds::Key;
use model::MemberId;
use routing::types::sources::SourceSettings;
use routing::types::{DefaultTunnel, DefaultTunnelAccess, RoutingConfig};

use super::action::Action;
use super::text::Section;
use super::*;

/// The inputs of a test plan.
#[derive(Clone, Copy, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "each is an independent option")]
struct Ask<'a> {
    manifests: &'a str,
    intent: Intent,
    prune: Option<&'a str>,
    all: bool,
    no_cluster: bool,
    namespace: Option<&'a str>,
    urls: &'a [&'a str],
    validates_rules: bool,
    /// Whether to plan as if nothing were paused.
    resumes: bool,
}

impl<'a> Ask<'a> {
    const fn apply(manifests: &'a str) -> Self {
        Self {
            manifests,
            intent: Intent::Apply,
            prune: None,
            all: false,
            no_cluster: false,
            namespace: None,
            urls: &[],
            validates_rules: false,
            resumes: true,
        }
    }

    const fn delete(manifests: &'a str) -> Self {
        Self { intent: Intent::Delete, ..Self::apply(manifests) }
    }
}

/// Runs a plan against the test world, which it must leave unchanged.
async fn ask(world: &World, ask: Ask<'_>) -> anyhow::Result<Findings> {
    ask_as(world.ways().0, world, ask).await
}

async fn ask_as(client: kube::Client, world: &World, ask: Ask<'_>) -> anyhow::Result<Findings> {
    let manifests = manifest::parse("a.yaml", ask.manifests)?;
    // A validation counts as a write request, so only Cloudflare's state shows that it changed nothing.
    let requests = || (!ask.validates_rules).then(|| world.cloudflare.log().writes());
    let state = || ask.validates_rules.then(|| world.cloudflare.objects());
    let writes = || (requests(), state(), world.kubernetes.log().writes());
    let before = writes();
    let (_, cloudflare, config) = world.ways();
    let inventory = match ask.no_cluster {
        true => None,
        false => Some(
            inventory(&manifests, client, "http://sandbox".to_owned(), &ProgressHandle::default()).await?,
        ),
    };
    let token = ask.no_cluster.then_some(harness::world::TOKEN);
    let config = with_ingresses(
        config,
        routing_objects::is_asked_for(&manifests) || !ask.urls.is_empty() || ask.prune.is_some(),
    );
    let prune = ask.prune.map(|selector| model::selector::parse(selector).unwrap());
    let urls: Vec<String> = ask.urls.iter().map(|url| (*url).to_owned()).collect();
    let question = PlanRequest {
        manifests,
        intent: ask.intent,
        prune: prune.as_ref(),
        all: ask.all,
        namespace: ask.namespace,
        token,
        urls: &urls,
        validates_rules: ask.validates_rules,
        has_deployment: false,
        is_for_visitors: false,
    };
    let (inventory, now) = (inventory.as_ref(), world.clock.now());
    let planner = Planner { inventory, cloudflare, config: &config, now, resumes: ask.resumes };
    let found = Box::pin(planner.find(question)).await;
    assert_eq!(writes(), before, "a plan writes");
    let found = found?;
    layout::assert_readable(&found, ask.manifests);
    Ok(found)
}

/// Some sections of a plan's text, without line breaks inside its sentences.
fn part(findings: &Findings, sections: &[Section]) -> String {
    let all = text::Document::of(findings, Style::default(), None).sections;
    sections.iter().filter_map(|section| all.get(section).cloned()).collect()
}

/// The last line of a plan's text.
fn conclusion(findings: &Findings) -> String {
    text::Document::of(findings, Style::default(), None).conclusion
}

/// Returns the JSON output of a plan for applying manifests.
pub(crate) async fn planned(world: &World, manifests: &str) -> Value {
    json::render(&ask(world, Ask::apply(manifests)).await.unwrap())
}

/// The configuration that the command would use, also when no default tunnel is set.
fn with_ingresses(config: Config, is_asked_for: bool) -> Config {
    let unsaid = || DefaultTunnel { name: String::new(), access: DefaultTunnelAccess::Unsaid };
    let mut ingress = config.routing.unwrap_or_else(|| RoutingConfig {
        sources: SourceSettings {
            ingress_class: "cloudflare-tunnel".to_owned(),
            controller_class: kinds::names::ingress::CONTROLLER.to_owned(),
            gateway_controller: None,
        },
        flags: None,
        namespace: harness::world::SECRET_NAMESPACE.to_owned(),
        lease: kinds::names::LEASE,
        observes_only: false,
        cluster_domain: "cluster.local".to_owned(),
        comments: None,
        adopts_configuration: false,
        domains: Default::default(),
        host_ownership: Default::default(),
        trusted: Default::default(),
        connector: None,
    });
    ingress.flags = ingress.flags.or_else(|| is_asked_for.then(unsaid));
    let settings =
        model::ResourceSettings { rename_grace: std::time::Duration::ZERO, ..(*config.settings).clone() };
    Config { routing: Some(ingress), settings: settings.into(), ..config }
}

/// Runs `test` in a world of its own, in virtual time.
pub(crate) fn in_world<F: AsyncFnOnce(&mut World)>(options: Options, test: F) {
    harness::scenario::simulate(async {
        let mut world = World::new(options).unwrap();
        test(&mut world).await;
    })
    .unwrap();
}

/// Applies documents as kubectl would.
pub(crate) fn apply(world: &World, manifests: &str) {
    for manifest in manifest::parse("a.yaml", manifests).unwrap() {
        world.kubernetes.apply(manifest.object).unwrap();
    }
}

/// Runs the operator until it has settled, then stops it.
pub(crate) async fn run(world: &mut World) {
    world.start();
    world.settle().await;
    world.crash();
}
