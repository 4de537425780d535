//! Parses the options of the `world` and `cluster` commands.

use model::ResourceSettings;
use model::trusted::TrustedNamespaces;
use routing::types::HostOwnership;

use super::super::error::Problem;
use super::super::script::Setup;
use super::one_of;
use super::value::duration;
use super::words::Words;
use crate::world::{ClusterSpec, DefaultTunnelFlags, FIRST_CLUSTER, GatewayApi, values};

pub(super) fn setup(words: &mut Words) -> Result<Setup, Problem> {
    let (mut setup, mut first) = (Setup::default(), ClusterSpec::named(FIRST_CLUSTER));
    let mut options = words.rest();
    // The other options override the values, and `protect-data` overrides `guards`, wherever they stand.
    options.sort_by_key(|word| (!word.starts_with("values="), word.starts_with("protect-data=")));
    for word in options {
        match word.split_once('=') {
            None if word == "empty" => setup.empty = true,
            None if word == "stopped" => setup.stopped = true,
            Some(("values", name)) => {
                one_of("values", name, ["init"])?;
                set_init_values(&mut setup, &mut first);
            }
            Some(("latency", most)) => setup.latency = duration(most)?,
            Some(("drift", interval)) => setup.drift = Some(duration(interval)?),
            Some(("deletion", policy)) => setup.retain = one_of("policy", policy, ["delete", "retain"])? == 1,
            Some(("replicas", count)) => {
                setup.replicas = if one_of("number", count, ["1", "2"])? == 0 { 1 } else { 2 };
            }
            Some(("election", state)) => setup.election = is_on(state)?,
            Some(("ingress", state)) => setup.ingress = default_tunnel(state)?,
            Some(("gateway", state)) => {
                let known = [GatewayApi::Off, GatewayApi::Later, GatewayApi::On];
                setup.gateway = known[one_of("value", state, ["off", "later", "on"])?];
            }
            Some(("connector", state)) => {
                let state = one_of("value", state, ["off", "on", "owned", "pending"])?;
                (setup.connector, setup.owned, setup.pending) = (state > 0, state >= 2, state == 3);
            }
            Some(("hosts", mode)) => {
                let modes = [HostOwnership::Shared, HostOwnership::Routes, HostOwnership::Namespace];
                setup.hosts = modes[one_of("value", mode, ["shared", "routes", "namespace"])?];
            }
            Some(("domains", list)) => list.clone_into(&mut setup.domains),
            Some(("owner", id)) => first.owner = Some(id.to_owned()),
            Some(("registry", zone)) => first.zone = Some(zone.to_owned()),
            Some(("priority", number)) => first.priority = Some(priority(number)?),
            Some(("failover", state)) => first.fails_over = Some(is_on(state)?),
            Some(("host-check", time)) => setup.operator.host_check_interval = Some(duration(time)?),
            Some(("watch", list)) => setup.operator.watched = list.split(',').map(str::to_owned).collect(),
            Some(("selector", label)) if label.contains('=') => {
                setup.operator.label =
                    label.split_once('=').map(|(key, value)| (key.to_owned(), value.to_owned()));
            }
            Some(("rate-limit", calls)) if calls.parse::<u64>().is_ok() => {
                setup.operator.rate_limit = calls.parse().ok()
            }
            Some(("resources", "routing")) => setup.operator.has_few_kinds = true,
            Some(("resources", state)) => setup.resources = is_on(state)?,
            Some(("sweep", state)) => setup.sweep = is_on(state)?,
            Some((name, value)) if name.starts_with("cf.") => {
                setup.switches.insert(name[3..].to_owned(), value.to_owned());
            }
            _ => set_setting(&mut setup.operator.settings, &word)?,
        }
    }
    if setup.gateway != GatewayApi::Off {
        setup.ingress.get_or_insert_default();
    }
    if setup.operator.settings.trusted.is_set() {
        setup.hosts = HostOwnership::Namespace;
    }
    first.configure(&mut setup.operator);
    Ok(setup)
}

/// Parses an option for one of the flags that apply to every resource.
fn set_setting(settings: &mut ResourceSettings, word: &str) -> Result<(), Problem> {
    match word.split_once('=') {
        Some(("trusted", list)) => {
            settings.trusted = TrustedNamespaces::new(list.split(','), kinds::names::SECRET_NAMESPACE)
        }
        Some(("observe", state)) => settings.observes_only = is_on(state)?,
        Some(("guards", state)) => {
            settings.skips_deletion_guards = !is_on(state)?;
            settings.skips_data_protection = settings.skips_deletion_guards;
        }
        Some(("protect-data", state)) => {
            settings.skips_data_protection = !is_on(state)?;
            settings.skips_deletion_guards &= settings.skips_data_protection;
        }
        Some(("adopt-identical", state)) => settings.adopts_identical = is_on(state)?,
        Some(("instance", id)) => id.clone_into(&mut settings.instance_id),
        Some(("grace", time)) => settings.rename_grace = duration(time)?,
        Some(("token-check", time)) => settings.token_check_interval = duration(time)?,
        Some(("token-warning", time)) => settings.token_expiry_warning = duration(time)?,
        Some(("secrets", list)) => settings.secret_namespaces = list.split(',').map(str::to_owned).collect(),
        _ => return Err(Problem::unknown("`world` option", word, WORLD_OPTIONS)),
    }
    Ok(())
}

/// Sets what the chart gives the operator with the values of `kflare init`, except leader election.
fn set_init_values(setup: &mut Setup, first: &mut ClusterSpec) {
    values::set_default_timings(&mut setup.operator);
    setup.drift = Some(values::DRIFT_CHECK_INTERVAL);
    setup.ingress = Some(DefaultTunnelFlags::Account);
    setup.connector = true;
    first.owner = Some(values::OWNER_ID.to_owned());
}

fn default_tunnel(state: &str) -> Result<Option<DefaultTunnelFlags>, Problem> {
    let known = [
        None,
        Some(DefaultTunnelFlags::Token),
        Some(DefaultTunnelFlags::Account),
        Some(DefaultTunnelFlags::None),
    ];
    Ok(known[one_of("value", state, ["off", "on", "account", "classes"])?])
}

pub(super) fn cluster(words: &mut Words) -> Result<ClusterSpec, Problem> {
    let mut spec = ClusterSpec::named(&words.need("the cluster's name")?);
    while let Some(word) = words.next() {
        match word.split_once('=') {
            None if word == "stopped" => spec.is_stopped = true,
            Some(("owner", id)) => spec.owner = Some(id.to_owned()),
            Some(("registry", zone)) => spec.zone = Some(zone.to_owned()),
            Some(("observe", state)) => spec.observes = Some(is_on(state)?),
            Some(("instance", id)) => spec.instance = Some(id.to_owned()),
            Some(("priority", number)) => spec.priority = Some(priority(number)?),
            Some(("failover", state)) => spec.fails_over = Some(is_on(state)?),
            Some(("tunnel", name)) => spec.tunnel = Some(name.to_owned()),
            Some(("gateway", state)) => spec.serves_gateways = Some(is_on(state)?),
            Some(("from", name)) => spec.from = Some(name.to_owned()),
            _ => {
                return Err(Problem::unknown(
                    "`cluster` option",
                    &word,
                    [
                        "owner=",
                        "registry=",
                        "instance=",
                        "priority=",
                        "failover=",
                        "tunnel=",
                        "gateway=",
                        "observe=",
                        "stopped",
                        "from=",
                    ],
                ));
            }
        }
    }
    Ok(spec)
}

/// The options of `world`, for suggestions in an error message.
const WORLD_OPTIONS: [&str; 34] = [
    "empty",
    "stopped",
    "values=",
    "latency=",
    "drift=",
    "deletion=",
    "election=",
    "replicas=",
    "ingress=",
    "gateway=",
    "connector=",
    "hosts=",
    "trusted=",
    "domains=",
    "observe=",
    "owner=",
    "registry=",
    "priority=",
    "failover=",
    "grace=",
    "guards=",
    "protect-data=",
    "adopt-identical=",
    "instance=",
    "host-check=",
    "token-check=",
    "token-warning=",
    "secrets=",
    "watch=",
    "selector=",
    "rate-limit=",
    "resources=",
    "sweep=",
    "cf.",
];

fn is_on(state: &str) -> Result<bool, Problem> {
    Ok(one_of("value", state, ["off", "on"])? == 1)
}

fn priority(number: &str) -> Result<i32, Problem> {
    number.parse().map_err(|_| Problem::unknown("priority", number, ["0", "1", "-1"]))
}
