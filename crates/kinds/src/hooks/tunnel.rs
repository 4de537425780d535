//! Hooks for Tunnel. A tunnel is identified by its name. kflare creates remotely managed tunnels and rejects locally
//! managed ones.

use std::collections::BTreeMap;
use std::time::Duration;

use serde_json::{Value, json};

use super::{domain_name, hooks};
use crate::Resource;
use crate::generated::tunnel::KIND;
use crate::json::text;
use crate::names::routing::{RECORD_KIND, TUNNEL_DOMAIN};
use crate::table::{Hooks, Lister, Opened, Parents, SpecError};

/// The hooks for Tunnel. Cloudflare rejects a second tunnel with the same name (error 1013), ignoring deleted ones.
pub static HOOKS: Hooks = hooks! {
    Hooks::NONE;
    conversion { body, canonical, key, loose_key: key }
    checks {
        unusable,
        // Storing a configuration converts a tunnel that was created without `config_src`, as Terraform often does.
        is_usable: |configuration| configuration["source"] == REMOTE,
    }
    exposure { opens: Some(aliases) }
    tenancy { asks_for_cloudflared: |spec| spec["cloudflared"]["managed"] == true }
    messages { recheck }
};

/// `config_src` of a tunnel that is configured through the API.
const REMOTE: &str = "cloudflare";
/// `config_src` of a tunnel that is configured by a local file. This is the API's default.
const LOCAL: &str = "local";
/// Longest requeue delay for a tunnel that is not healthy. No watch event signals that a cloudflared outside the cluster
/// has connected, and each check costs two API calls.
const UNHEALTHY_RECHECK: Duration = Duration::from_secs(600);

/// How many records a message names. It must keep room for its advice.
const ALIASES_NAMED_MAX: usize = 3;

/// Names the records that would lead to nothing without the tunnel.
fn aliases(tunnel: &Resource, list: &mut Lister<'_>) -> Opened {
    let Some(id) = KIND.external_id(tunnel) else { return Opened::default() };
    let (target, mut hosts) = (domain_name::canonical(&format!("{id}.{TUNNEL_DOMAIN}")), Vec::new());
    for zone in list("Zone", None, &[]) {
        for record in list(RECORD_KIND, zone["id"].as_str(), &[id]) {
            if record["type"] == "CNAME" && domain_name::canonical(text(&record, "content")) == target {
                hosts.push(text(&record, "name").to_owned());
            }
        }
    }
    hosts.sort();
    let more = hosts.split_off(hosts.len().min(ALIASES_NAMED_MAX)).len();
    let more = if more == 0 { String::new() } else { format!(" and {more} more") };
    let problem = (!hosts.is_empty()).then(|| {
        format!(
            "the CNAME record of {}{more} still points at the tunnel; change or delete it first",
            hosts.join(", ")
        )
    });
    Opened { problem, ..Opened::default() }
}

fn recheck(wire: &Value) -> Option<Duration> {
    matches!(text(wire, "status"), "inactive" | "down" | "degraded").then_some(UNHEALTHY_RECHECK)
}

fn body(spec: &Value, _parents: &Parents<'_>) -> Result<Value, SpecError> {
    Ok(json!({ "name": text(spec, "name"), "config_src": REMOTE }))
}

fn canonical(wire: &Value, _parents: &Parents<'_>) -> Value {
    json!({ "name": text(wire, "name"), "config_src": source(wire) })
}

fn key(canonical: &Value) -> BTreeMap<&'static str, String> {
    BTreeMap::from([("name", text(canonical, "name").to_owned())])
}

/// A locally managed tunnel is unusable, because its connectors ignore the configuration in Cloudflare.
fn unusable(wire: &Value) -> Option<String> {
    (source(wire) == LOCAL).then(|| {
        "the tunnel is configured locally (config_src is local): its connectors read a file and ignore the settings in \
         Cloudflare; migrate it in the dashboard, or create a new tunnel"
            .to_owned()
    })
}

/// Reads `config_src`, falling back to the older `remote_config`. A tunnel with neither is assumed to be remotely
/// managed.
fn source(wire: &Value) -> &str {
    match (text(wire, "config_src"), wire.get("remote_config").and_then(Value::as_bool)) {
        ("", Some(false)) => LOCAL,
        ("", _) => REMOTE,
        (source, _) => source,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_tunnel_is_made_for_calls_and_one_that_reads_a_file_cannot_serve() {
        let made = (HOOKS.conversion.body)(
            &json!({ "name": "edge", "accountRef": { "name": "main" } }),
            &Parents::new(),
        );
        assert_eq!(made, Ok(json!({ "name": "edge", "config_src": "cloudflare" })));
        for (wire, serves) in [
            (json!({ "config_src": "cloudflare" }), true),
            (json!({ "config_src": "local", "remote_config": false }), false),
            (json!({ "remote_config": false }), false),
            (json!({ "remote_config": true }), true),
            (json!({}), true),
        ] {
            assert_eq!((HOOKS.checks.unusable)(&wire).is_none(), serves, "{wire}");
        }
    }

    #[test]
    fn a_wrong_type_in_any_member_is_survived() {
        for hostile in
            [json!(null), json!(5), json!([]), json!({ "name": 5, "config_src": [], "remote_config": {} })]
        {
            let form = (HOOKS.conversion.canonical)(&hostile, &Parents::new());
            assert_eq!((HOOKS.conversion.canonical)(&form, &Parents::new()), form);
            let _ = (
                (HOOKS.conversion.body)(&hostile, &Parents::new()),
                (HOOKS.conversion.key)(&hostile),
                (HOOKS.checks.unusable)(&hostile),
            );
        }
    }
}
