//! Endpoints that read and replace the configuration of a Cloudflare Tunnel.
//!
//! The configuration and its ingress rules are validated in `ingress`.

use jiff::Timestamp;
use serde_json::{Value, json};

use super::super::call::{Actor, Call};
use super::super::envelope::{ApiErrors, Reply};
use super::super::switches::Unconfigured;
use super::error::TunnelRefusal;
use super::ingress;
use super::object::Tunnel;
use crate::cloudflare::state::{ObjectKind, World, stamp};

/// What was last put.
#[derive(Debug, Clone)]
pub(in crate::cloudflare) struct Configuration {
    /// How often something was put, the same thing included.
    pub(super) version: u64,
    pub(super) config: Value,
    pub(super) created_at: Timestamp,
}

impl Configuration {
    /// What a tunnel reads that never got one.
    fn unconfigured(tunnel: &Tunnel, switch: Unconfigured) -> Option<Self> {
        let (version, config) = match switch {
            Unconfigured::NotFound => return None,
            Unconfigured::VersionZero => (0, Value::Null),
            Unconfigured::VersionOne => (1, json!({})),
        };
        Some(Self { version, config, created_at: tunnel.created_at })
    }

    pub(super) fn object(&self, tunnel: &Tunnel) -> Value {
        json!({
            "account_id": tunnel.account_id,
            "tunnel_id": tunnel.id,
            "version": self.version,
            "config": self.config,
            // A stored configuration converts the tunnel. No recording shows whether the tunnel's own object follows.
            "source": if self.config["ingress"].is_array() { "cloudflare" } else { tunnel.source.name() },
            "created_at": stamp(self.created_at),
        })
    }
}

pub(in crate::cloudflare) fn get(world: &mut World, now: Timestamp, call: &Call) -> Result<Reply, ApiErrors> {
    let tunnel = world.tunnel_of(now, call)?;
    let stands = world.configuration_of(tunnel).filter(|_| tunnel.is_live());
    let configuration = stands.ok_or(TunnelRefusal::NoConfiguration)?;
    Ok(reply(configuration.object(tunnel)))
}

pub(in crate::cloudflare) fn put(world: &mut World, now: Timestamp, call: &Call) -> Result<Reply, ApiErrors> {
    let id = world.live_tunnel_of(now, call)?.id.clone();
    let answer = world.configure(now, &call.actor, &id, &call.json()?)?;
    Ok(reply(answer))
}

/// The SDK's type has `account_id`, but recorded responses do not.
fn reply(mut configuration: Value) -> Reply {
    json_patch::merge(&mut configuration, &json!({ "account_id": null }));
    Reply::value(&configuration)
}

impl World {
    /// What a tunnel's configuration reads.
    pub(super) fn configuration_of(&self, tunnel: &Tunnel) -> Option<Configuration> {
        let unconfigured = || Configuration::unconfigured(tunnel, self.switches.tunnel_unconfigured);
        tunnel.configuration.clone().or_else(unconfigured)
    }

    /// Replaces a tunnel's configuration as PUT does, notes it, and answers it.
    pub(super) fn configure(
        &mut self,
        now: Timestamp,
        actor: &Actor,
        id: &str,
        body: &Value,
    ) -> Result<Value, ApiErrors> {
        let tunnel = self.tunnels.get(id).filter(|tunnel| tunnel.is_live()).ok_or(TunnelRefusal::NoTunnel)?;
        let config = body.get("config").filter(|config| config.is_object());
        let mut config = ingress::stored(config.ok_or(TunnelRefusal::Field { field: "config" })?)?;
        let rules = config["ingress"].as_array().map_or(0, Vec::len);
        if let Some(most) = self.switches.tunnel_rules.filter(|most| rules > *most) {
            return Err(
                TunnelRefusal::configuration(format!("{rules} ingress rules are more than {most}")).into()
            );
        }
        let lacks = |at: usize, field: &str| config["ingress"][at][field].as_str().is_none_or(str::is_empty);
        if self.switches.hostless_rules_refused
            && (0..rules).any(|at| lacks(at, "hostname") && !lacks(at, "path"))
        {
            return Err(TunnelRefusal::configuration("a rule with a path needs a hostname").into());
        }
        if self.switches.tunnel_warp_routing && config.get(ingress::WARP_ROUTING).is_none() {
            config[ingress::WARP_ROUTING] = json!({ "enabled": false });
        }
        if self.switches.tunnel_origin_request && config.get("originRequest").is_none() {
            config["originRequest"] = json!({});
        }
        let old = self.configuration_of(tunnel);
        let version = old.as_ref().map_or(0, |old| old.version) + 1;
        let configuration = Configuration { version, config, created_at: now };
        let before = tunnel.configuration.as_ref().map(|configuration| configuration.object(tunnel));
        let after = configuration.object(tunnel);
        if let Some(tunnel) = self.tunnels.get_mut(id) {
            tunnel.configuration = Some(configuration);
        }
        self.note_tunnel(now, actor, ObjectKind::TunnelConfiguration, id, before, Some(after.clone()));
        Ok(after)
    }
}
