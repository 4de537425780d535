//! Builds the operator's configuration and its clients for the simulated Kubernetes and Cloudflare APIs. Both clients
//! send their requests through the middleware in `gate`.

use std::sync::Arc;

use cf_api::token::Secret;
use http::{HeaderName, HeaderValue, Request, Response};
use kinds::names::ingress as names;
use model::Deletion;
use operator::cloudflare::transport::{self, Transport};
use operator::credentials::entropy::Entropy;
use operator::{Config, LeaderConfig};
use routing::connector::{ConnectorConfig, Pods, Replicas};
use routing::types::comment::Template;
use routing::types::domain_filter::{Domain, DomainFilter};
use routing::types::sources::SourceSettings;
use routing::types::{DefaultTunnel, DefaultTunnelAccess, HostOwnership, RoutingConfig};
use sandbox::clock::Clock;
use sandbox::cloudflare::{CLIENT_HEADER, Cloudflare};
use sandbox::kubernetes::ApiServer;
use sandbox::serve::ResponseBody;
use tower::util::{MapRequest, MapResponse};

use super::fixture::{ACCOUNT, ACCOUNT_ID, OWNER, SECRET_NAMESPACE, TOKEN};
use super::{DefaultTunnelFlags, FIRST_CLUSTER, Gate, GatewayApi, Options, Side};

/// How the operators of a world call themselves in their Lease, each with a number.
const IDENTITY: &str = "sandbox";

/// The base path that the Cloudflare side expects, as the real API has it.
pub const BASE_PATH: &str = "/client/v4";

pub(super) fn client(kubernetes: &ApiServer, gate: &Gate) -> kube::Client {
    let (service, gate) = (gate.before(Side::Kubernetes, kubernetes.service()), gate.clone());
    let service = MapResponse::new(service, move |answer: Response<ResponseBody>| {
        answer.map(|body| gate.trickle(body))
    });
    kube::Client::new(service, "default")
}

pub fn transport(cloudflare: &Cloudflare, gate: &Gate) -> Transport {
    transport_of(FIRST_CLUSTER, cloudflare, gate)
}

/// Names every cluster but the first in its requests, so that Cloudflare's history shows which one wrote.
pub(super) fn transport_of(cluster: &str, cloudflare: &Cloudflare, gate: &Gate) -> Transport {
    let name = HeaderValue::from_str(cluster).ok().filter(|name| name != FIRST_CLUSTER);
    let service = MapRequest::new(
        gate.before(Side::Cloudflare, cloudflare.service()),
        move |mut request: Request<_>| {
            request
                .headers_mut()
                .extend(name.clone().map(|name| (HeaderName::from_static(CLIENT_HEADER), name)));
            request
        },
    );
    transport::in_process(service, BASE_PATH)
}

pub fn config(options: &Options, clock: &Clock, number: u32) -> Config {
    let clock = clock.clone();
    let mut config = Config::new(Arc::new(move || clock.now()));
    config.seed = options.seed ^ options.machine;
    config.entropy = Entropy::seeded(options.seed);
    config.timings = config.timings.scaled(options.factor);
    config.drift_check_interval = options.drift_interval.map(|interval| interval.mul_f64(options.factor));
    config.portions = options.portions;
    options.operator.apply(&mut config, options.factor);
    Arc::make_mut(&mut config.settings).has_tenants = options.hosts == HostOwnership::Namespace;
    if options.retain {
        config.default_deletion = Deletion::Retain;
    }
    config.routing = options.ingress.as_deref().map(|template| ingress(template, options));
    if options.has_public_address {
        for (record_type, address) in [("A", "203.0.113.10"), ("AAAA", "2001:db8::10")] {
            let answer = move |_| std::future::ready(Ok(Response::new(address.into())));
            config.public_address.insert(record_type, Transport::new(tower::service_fn(answer)));
        }
    }
    if !options.resources {
        config.kinds = &[];
    }
    config.leader = options.election.then(|| LeaderConfig {
        namespace: SECRET_NAMESPACE.to_owned(),
        name: kinds::names::LEASE,
        identity: format!("{IDENTITY}-{number}"),
    });
    config
}

/// As the flags of `kflare run` have it by default, but for the template of comments.
fn ingress(template: &str, options: &Options) -> RoutingConfig {
    let access = match options.flags {
        DefaultTunnelFlags::None => None,
        DefaultTunnelFlags::Token => Secret::parse(TOKEN.as_bytes())
            .ok()
            .map(|token| DefaultTunnelAccess::Given { account: ACCOUNT_ID.to_owned(), token }),
        DefaultTunnelFlags::Account => Some(DefaultTunnelAccess::Account(ACCOUNT.to_owned())),
    };
    RoutingConfig {
        sources: SourceSettings {
            ingress_class: "cloudflare-tunnel".to_owned(),
            controller_class: names::CONTROLLER.to_owned(),
            gateway_controller: (options.gateway != GatewayApi::Off)
                .then(|| kinds::names::gateway::CONTROLLER.to_owned()),
        },
        flags: access.map(|access| DefaultTunnel { name: options.operator.tunnel().to_owned(), access }),
        namespace: SECRET_NAMESPACE.to_owned(),
        lease: kinds::names::LEASE,
        observes_only: false,
        cluster_domain: "cluster.local".to_owned(),
        comments: Template::read(template).ok().flatten(),
        adopts_configuration: false,
        domains: DomainFilter(
            options.domains.split(',').filter_map(|entry| Domain::parse(entry).ok()?).collect(),
        ),
        host_ownership: options.hosts,
        trusted: options.operator.settings.trusted.clone(),
        connector: options.connector.then(|| ConnectorConfig {
            image: Some("cloudflared".to_owned()),
            pull_policy: "IfNotPresent".to_owned(),
            protocol: "auto".to_owned(),
            extra_args: Vec::new(),
            replicas: Replicas::Fixed(2),
            customization: None,
            owner: options.owned.then(|| OWNER.to_owned()),
            token_interval: model::limits::TUNNEL_TOKEN_TTL,
            pods: if options.pending { Pods::Run } else { Pods::Simulated },
        }),
    }
}
