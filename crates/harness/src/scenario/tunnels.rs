//! Implements the scenario commands that change or inspect Cloudflare tunnels. Cloudflare still lists deleted tunnels,
//! but these commands treat them as absent.

use kinds::cloudflared::Configuration;
use routing::tunnel::dot_segments::{EMPTY_SEGMENTS, EXPRESSION};
use sandbox::cloudflare::{ApiErrors, Cloudflare, Switches, Unconfigured};
use serde_json::Value;

use super::script::TunnelEdit;
use crate::world::ACCOUNT_ID;

/// cloudflared opens so many.
const CONNECTIONS: u64 = 4;

pub(super) fn perform(api: &Cloudflare, edit: &TunnelEdit) -> Result<(), String> {
    match edit {
        TunnelEdit::Create(name, fields) => {
            let mut fields = fields.clone();
            let (config, account) = (fields.remove("config"), fields.remove("account"));
            let account = account.as_ref().and_then(Value::as_str).unwrap_or(ACCOUNT_ID);
            fields.insert("name".to_owned(), name.as_str().into());
            let id =
                api.put_tunnel(account, &fields.into_iter().collect()).map_err(|errors| refusal(&errors))?;
            configure(api, &id, config.as_ref())
        }
        TunnelEdit::Set(name, fields) => each(api, name, |id| {
            let mut fields = fields.clone();
            let (config, connections) = (fields.remove("config"), fields.remove("connections"));
            if let Some(networks) = fields.remove("networks") {
                let networks = networks.as_str().unwrap_or_default().split(',').map(str::to_owned);
                let networks = networks.filter(|network| !network.is_empty()).collect();
                api.route_networks(id, networks).map_err(|errors| refusal(&errors))?;
            }
            if let Some(version) = fields.remove("config_version") {
                if !version.is_i64() && version != "latest" {
                    return Err(format!("config_version={version}: expected a number, or latest"));
                }
                api.set_applied_version(id, None, version.as_i64()).map_err(|errors| refusal(&errors))?;
            }
            if let Some(connections) = connections {
                api.set_tunnel_connections(id, None, count(&connections)?)
                    .map_err(|errors| refusal(&errors))?;
            }
            configure(api, id, config.as_ref())?;
            api.edit_tunnel(id, &fields.into_iter().collect()).map_err(|errors| refusal(&errors))
        }),
        TunnelEdit::Delete(name) => each(api, name, |id| {
            if api.remove_tunnel(id) { Ok(()) } else { Err(format!("tunnel {id} not found in Cloudflare")) }
        }),
        TunnelEdit::Connect(name, fields) => {
            let connections = count(fields.get("connections").unwrap_or(&CONNECTIONS.into()))?;
            each(api, name, |id| {
                api.connect_tunnel(id, connections).map(drop).map_err(|errors| refusal(&errors))
            })
        }
        TunnelEdit::Disconnect(name) => {
            each(api, name, |id| api.set_tunnel_connections(id, None, 0).map_err(|errors| refusal(&errors)))
        }
    }
}

fn refusal(errors: &ApiErrors) -> String {
    super::perform::refusal(errors)
}

fn configure(api: &Cloudflare, id: &str, config: Option<&Value>) -> Result<(), String> {
    config.map_or(Ok(()), |config| api.configure_tunnel(id, config).map_err(|errors| refusal(&errors)))
}

fn count(value: &Value) -> Result<usize, String> {
    let count = value.as_u64().and_then(|count| usize::try_from(count).ok());
    count.ok_or_else(|| format!("connections={value}: expected a number"))
}

/// The tunnels of this name as Cloudflare's API answers them, each with its `configuration`, if it has one.
pub(super) fn found(api: &Cloudflare, name: &str) -> Vec<Value> {
    let is_meant = |tunnel: &Value| tunnel["name"] == name && tunnel["deleted_at"].is_null();
    let whole = |mut tunnel: Value| {
        let configuration = tunnel["id"].as_str().and_then(|id| api.tunnel_configuration(id));
        if let Some(configuration) = configuration {
            tunnel["configuration"] = configuration;
        }
        tunnel
    };
    api.tunnels().into_iter().filter(is_meant).map(whole).collect()
}

/// The rules of a tunnel, each on one word.
pub(super) fn rules(api: &Cloudflare, name: &str) -> Vec<String> {
    let tunnels = found(api, name);
    let rules =
        tunnels.iter().filter_map(|tunnel| tunnel.pointer("/configuration/config/ingress")?.as_array());
    rules.flatten().map(rule).collect()
}

/// Checks the service of the rule that cloudflared chooses for a URL, and its `access` setting if one is given.
pub(super) fn check_url(
    api: &Cloudflare,
    name: &str,
    url: &str,
    service: &str,
    access: Option<&Value>,
) -> Result<(), String> {
    let tunnel = found(api, name).pop().ok_or_else(|| format!("tunnel {name} not found in Cloudflare"))?;
    let config = &tunnel["configuration"]["config"];
    let configuration = Configuration::read(config).map_err(|error| error.to_string())?;
    let chosen = &config["ingress"][configuration.rule_for_url(url).map_err(|error| error.to_string())?];
    let has_access = access.is_none_or(|access| chosen["originRequest"]["access"] == *access);
    if chosen["service"] == service && has_access {
        Ok(())
    } else {
        Err(format!("the URL matches {}", rule(chosen)))
    }
}

/// Whether a rule rejects `..` or empty segments. Most scenarios are not about these rules, and leave them out.
pub(super) fn is_path_guard(rule: &str) -> bool {
    rule.contains(EXPRESSION) || rule.contains(EMPTY_SEGMENTS)
}

fn rule(rule: &Value) -> String {
    let text = |name| rule.get(name).and_then(Value::as_str).unwrap_or_default();
    let host = if text("hostname").is_empty() { "*" } else { text("hostname") };
    let settings = rule.get("originRequest").and_then(Value::as_object).into_iter().flatten();
    let settings: String = settings.map(|(name, value)| format!("+{name}={value}")).collect();
    format!("{host}{}={}{settings}", text("path"), text("service"))
}

fn each(api: &Cloudflare, name: &str, change: impl Fn(&str) -> Result<(), String>) -> Result<(), String> {
    let found = found(api, name);
    if found.is_empty() {
        return Err(format!("tunnel {name} not found in Cloudflare"));
    }
    found.iter().filter_map(|tunnel| tunnel["id"].as_str()).try_for_each(change)
}

/// Sets a switch of tunnels. False: it is none.
pub(super) fn switch(switches: &mut Switches, name: &str, value: &str) -> bool {
    let on = value == "on";
    match (name, value) {
        ("tunnel-unconfigured", "not-found") => switches.tunnel_unconfigured = Unconfigured::NotFound,
        ("tunnel-unconfigured", "version-0") => switches.tunnel_unconfigured = Unconfigured::VersionZero,
        ("tunnel-unconfigured", "version-1") => switches.tunnel_unconfigured = Unconfigured::VersionOne,
        ("tunnel-rules", most) if most.parse::<usize>().is_ok() => switches.tunnel_rules = most.parse().ok(),
        ("hostless-rules", "refused" | "accepted") => switches.hostless_rules_refused = value == "refused",
        ("tunnel-names-repeat", "on" | "off") => switches.tunnel_names_repeat = on,
        ("tunnel-warp-routing", "on" | "off") => switches.tunnel_warp_routing = on,
        ("tunnel-origin-request", "on" | "off") => switches.tunnel_origin_request = on,
        ("tunnel-lists-deleted", "on" | "off") => switches.tunnel_lists_deleted = on,
        ("tunnel-create-tells-token", "on" | "off") => switches.tunnel_create_tells_token = on,
        ("tunnel-tells-connections", "on" | "off") => switches.tunnel_tells_connections = on,
        ("tunnel-connections-linger", "on" | "off") => switches.tunnel_connections_linger = on,
        _ => return false,
    }
    true
}
