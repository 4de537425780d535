//! Tests what kflare assumes about Cloudflare's API, with objects that reveal it.
//!
//! These calls do not pass through the operator, which copes with either answer. A refuted assumption fails no test.

use anyhow::Context;
use bytes::Bytes;
use http::Request;
use http::header::CONTENT_TYPE;
use kinds::json::{as_items, as_text};
use kinds::names::routing::{PARAMETERS_KIND, POOL_KIND};
use serde::Serialize;
use serde_json::{Value, json};

use super::account::{Account, PAUSES, pause};
use super::outcome::Outcome;

/// An assumption's ID and statement, and whether the responses of its probe confirm it.
type Check = (&'static str, &'static str, fn(&[Value]) -> bool);

/// Calls that make test objects of one kind, perhaps with a tunnel, and what their responses show.
struct Probe {
    /// The kind whose test must have passed, and whose cleanup deletes the object.
    kind: &'static str,
    /// Each method and path, and a body. `{id}` is the ID in the first response, or else that of its GitHub provider.
    calls: &'static [(&'static str, &'static str)],
    checks: &'static [Check],
}

const POLICIES: &str = "POST /accounts/{account}/access/policies";
const APPLICATIONS: &str = "POST /accounts/{account}/access/apps";
const NEW_TUNNEL: (&str, &str) = ("POST /accounts/{account}/cfd_tunnel", r#"{"name": "{name}"}"#);
const POOLS: &str = "POST /accounts/{account}/load_balancers/pools";
const POOL: &str =
    r#"{"name": "{name}", "origins": [{"name": "a", "address": "192.0.2.10"}], "check_regions": ["WEU"]}"#;
const PROVIDERS: (&str, &str) = ("GET /accounts/{account}/access/identity_providers", "");
const APPLICATION: &str = r#"{"type": "self_hosted", "domain": "{name}.{zone}", "app_launcher_visible": false,
    "destinations": [{"type": "public", "uri": "{name}.{zone}"}, {"type": "private", "cidr": "192.0.2.17/32", "port_range": "9"}],
    "cors_headers": {"allow_all_methods": true, "allowed_origins": ["https://example.net"], "max_age": 0},
    "policies": [{"name": "{name}", "decision": "deny", "include": [{"everyone": {}}], "precedence": 1}]}"#;
const WORKER: &str = "--part\r\nContent-Disposition: form-data; name=\"metadata\"\r\n\r\n{\"main_module\": \"a.js\"}\r\n\
    --part\r\nContent-Disposition: form-data; name=\"a.js\"; filename=\"a.js\"\r\n\
    Content-Type: application/javascript+module\r\n\r\nexport default { fetch() {} }\n//# sourceMappingURL=a.js.map\r\n\
    --part\r\nContent-Disposition: form-data; name=\"a.js.map\"; filename=\"a.js.map\"\r\n\
    Content-Type: application/source-map\r\n\r\n{\"version\": 3, \"file\": \"a.js\", \"sources\": [\"a.ts\"], \"names\": [], \"mappings\": \"AAAA\"}\r\n\
    --part--\r\n";

const PROBES: &[Probe] = &[
    Probe {
        kind: "AccessPolicy",
        calls: &[(
            POLICIES,
            r#"{"name": "{name}", "decision": "deny", "include": [{"ip": {"ip": "192.0.2.17/24"}}]}"#,
        )],
        checks: &[
            ("ip-network", "the range of an ip rule is stored without its host bits", |it| {
                it[0]["include"][0]["ip"]["ip"] == "192.0.2.0/24"
            }),
            ("policy-duration", "a policy without a session duration gets 24h", |it| {
                it[0]["session_duration"] == "24h"
            }),
        ],
    },
    Probe {
        kind: "AccessPolicy",
        calls: &[(
            POLICIES,
            r#"{"name": "{name}", "decision": "allow", "include": [{"email": {"email": "a@example.invalid"}}], "session_duration": ""}"#,
        )],
        checks: &[("empty-duration", "an empty session duration stays empty", |it| {
            as_text(&it[0]["session_duration"]).is_empty()
        })],
    },
    Probe {
        kind: "AccessPolicy",
        calls: &[
            PROVIDERS,
            (
                POLICIES,
                r#"{"name": "{name}", "decision": "deny", "include": [{"github-organization": {"name": "cloudflare", "identity_provider_id": "{id}"}}]}"#,
            ),
        ],
        checks: &[("github-id", "a GitHub rule gets an id", |it| {
            !it[1]["include"][0]["github-organization"]["id"].is_null()
        })],
    },
    Probe {
        kind: "AccessApplication",
        calls: &[(APPLICATIONS, APPLICATION), (APPLICATIONS, APPLICATION)],
        checks: &[
            ("cors-max-age", "a CORS max_age of 0 is omitted", |it| {
                it[0]["cors_headers"]["max_age"].is_null()
            }),
            ("own-policy", "a policy of its own is returned with its rules, as not reusable", |it| {
                it[0]["policies"][0]["reusable"] != true
                    && it[0]["policies"][0]["include"] == json!([{ "everyone": {} }])
            }),
            ("private-destination", "a private destination is stored as it is sent", |it| {
                as_items(&it[0]["destinations"])
                    .iter()
                    .any(|it| it["cidr"] == "192.0.2.17/32" && it["port_range"] == "9")
            }),
            ("taken-destination", "a hostname in use is refused with error 11010 or 12132", |it| {
                as_items(&it[1]["refused"]).iter().any(|code| *code == 11_010 || *code == 12_132)
            }),
        ],
    },
    Probe {
        kind: "TunnelConfiguration",
        calls: &[
            NEW_TUNNEL,
            (
                "PUT /accounts/{account}/cfd_tunnel/{id}/configurations",
                r#"{"config": {"ingress": [{"service": "http_status:404"}]}}"#,
            ),
            ("GET /accounts/{account}/cfd_tunnel/{id}/configurations", ""),
        ],
        checks: &[("tunnel-source", "writing rules makes a local tunnel remotely managed", |it| {
            it[2]["source"] == "cloudflare"
        })],
    },
    Probe {
        kind: "BulkRedirectList",
        calls: &[
            ("POST /accounts/{account}/rules/lists", r#"{"name": "{list}_urls", "kind": "redirect"}"#),
            (
                "PUT /accounts/{account}/rules/lists/{id}/items",
                r#"[{"redirect": {"source_url": "{name}.{zone}/a%20b", "target_url": "https://example.net/"}}]"#,
            ),
            ("GET /accounts/{account}/rules/lists/{id}/items", ""),
        ],
        checks: &[("redirect-escapes", "the percent escapes of a source URL are decoded", |it| {
            as_text(&it[2][0]["redirect"]["source_url"]).ends_with("/a b")
        })],
    },
    Probe {
        kind: "WorkerScript",
        calls: &[
            ("PUT /accounts/{account}/workers/scripts/{name}", WORKER),
            ("GET /accounts/{account}/workers/workers/{name}/versions/latest?include=modules,sourcemaps", ""),
        ],
        checks: &[("source-maps", "its source maps can be read back", |it| {
            as_items(&it[1]["modules"]).len() == 2
        })],
    },
    Probe {
        kind: POOL_KIND,
        calls: &[(POOLS, POOL), (POOLS, POOL)],
        checks: &[("pool-names", "two pools can have the same name", |it| it[1].get("refused").is_none())],
    },
    Probe {
        kind: POOL_KIND,
        calls: &[
            NEW_TUNNEL,
            (
                POOLS,
                r#"{"name": "{name}", "origins": [{"name": "a", "address": "{id}.cfargotunnel.com"}], "check_regions": ["WEU"]}"#,
            ),
            ("DELETE /accounts/{account}/cfd_tunnel/{id}", ""),
        ],
        checks: &[("pool-tunnel", "a tunnel can be deleted while a pool names it", |it| {
            it[2].get("refused").is_none()
        })],
    },
    Probe {
        kind: "ZoneSettings",
        calls: &[("GET /zones/{zone_id}/settings/ssl_automatic_mode", "")],
        checks: &[("ssl-mode", "ssl_automatic_mode is auto or custom", |it| {
            matches!(as_text(&it[0]["value"]), "auto" | "custom")
        })],
    },
    Probe {
        kind: "EmailRouting",
        calls: &[("GET /zones/{zone_id}/email/routing", "")],
        checks: &[("email-subdomains", "the settings of Email Routing list its subdomains", |it| {
            it[0].get("subdomains").is_some()
        })],
    },
    Probe {
        kind: "AccessApplication",
        calls: &[PROVIDERS],
        checks: &[("built-in-provider", "an account has at most one built-in login method", |it| {
            as_items(&it[0]).iter().filter(|it| it["type"] == "cloudflare").count() <= 1
        })],
    },
];

/// What became of one assumption.
#[derive(Serialize)]
pub(super) struct Assumption {
    id: &'static str,
    pub(super) kind: &'static str,
    pub(super) statement: &'static str,
    /// `confirmed`, `refuted` or `untested`.
    pub(super) result: &'static str,
}

/// Runs the probes of the kinds that have passed. `open` has the kind whose object may exist.
pub(super) async fn test(account: &Account, outcome: &mut Outcome, open: &mut Vec<&'static kinds::Kind>) {
    for Probe { kind: name, calls, checks } in PROBES {
        let has_passed = outcome.kinds.iter().any(|row| row.kind == *name && row.reason.is_none());
        // A document is deleted with its parent.
        let kind = kinds::kind(name).and_then(|it| {
            kinds::kind(super::case::needs(it).filter(|_| it.traits().is_part_of_parent).unwrap_or(it.name))
        });
        let mut responses = None;
        if let Some(kind) = kind.filter(|_| has_passed && outcome.left.is_empty()) {
            let tunnel =
                kinds::kind(PARAMETERS_KIND).filter(|it| it.name != kind.name && calls.contains(&NEW_TUNNEL));
            open.extend(tunnel.into_iter().chain([kind]));
            responses = send(account, calls).await.ok();
            while let Some(kind) = open.last().copied() {
                let may_exist = {
                    let ledger = &account.guard.lock().ledger;
                    !ledger.remaining(kind).is_empty() || ledger.unconfirmed.contains(kind.name)
                };
                // The ledger takes a tunnel for deleted even if Cloudflare has refused that.
                if may_exist || tunnel.is_some() && account.guard.lock().ledger.has_touched(kind) {
                    account.guard.lock().is_cleaning = true;
                    outcome.left.extend(account.sweep(kind).await);
                    account.guard.lock().is_cleaning = false;
                }
                open.pop();
            }
        }
        outcome.assumptions.extend(checks.iter().map(|(id, statement, holds)| {
            let result = verdict(responses.as_deref().map(holds));
            Assumption { id, kind: name, statement, result }
        }));
    }
    let has_passed = outcome.kinds.iter().any(|row| row.kind == PARAMETERS_KIND && row.reason.is_none());
    let holds = if has_passed { connectors_report_applied_version(account).await } else { None };
    outcome.assumptions.push(Assumption {
        id: "connector-version",
        kind: PARAMETERS_KIND,
        statement: "a connected cloudflared shows the version of the configuration that it has applied",
        result: verdict(holds),
    });
}

const fn verdict(holds: Option<bool>) -> &'static str {
    match holds {
        Some(true) => "confirmed",
        Some(false) => "refuted",
        None => "untested",
    }
}

/// Reads one of the account's own tunnels, because no cloudflared connects to a test tunnel. Returns `None` if no tunnel
/// is both connected and configured.
async fn connectors_report_applied_version(account: &Account) -> Option<bool> {
    const TUNNELS: &str = "GET /accounts/{account}/cfd_tunnel";
    let get = async |line: String| send(account, &[(&line, "")]).await.ok()?.pop();
    let tunnels = get(format!("{TUNNELS}?is_deleted=false&status=healthy")).await?;
    let is_remote = |tunnel: &&Value| tunnel["config_src"] == "cloudflare" || tunnel["remote_config"] == true;
    let id = as_items(&tunnels).iter().find(is_remote)?["id"].as_str()?;
    let configuration = get(format!("{TUNNELS}/{id}/configurations")).await?;
    let version = configuration["version"].as_i64().filter(|version| *version > 0)?;
    let connectors = get(format!("{TUNNELS}/{id}/connections")).await?;
    let connectors = as_items(&connectors);
    (!connectors.is_empty())
        .then(|| connectors.iter().any(|connector| connector["config_version"] == version))
}

/// Returns the result of each call. Only a repeated call or a deletion may be refused, and its result is then the error's codes.
async fn send(account: &Account, calls: &[(&str, &str)]) -> anyhow::Result<Vec<Value>> {
    let (target, mut responses) = (&account.target, Vec::<Value>::new());
    for (at, call @ (line, body)) in calls.iter().enumerate() {
        let first = responses.first().unwrap_or(&Value::Null);
        let id = as_items(first).iter().find(|it| it["type"] == "github").unwrap_or(first)["id"].as_str();
        let id =
            id.or((!format!("{line}{body}").contains("{id}")).then_some("")).context("no such object")?;
        let fill = |text: &str| {
            let text = target.fill(text).replace("{account}", &target.account);
            text.replace("{zone_id}", as_text(&target.zone_object["id"])).replace("{id}", id)
        };
        let (method, path) = line.split_once(' ').context("a call has no path")?;
        let format = if body.starts_with("--part") {
            "multipart/form-data; boundary=part"
        } else {
            "application/json"
        };
        let request = Request::builder().method(method).uri(fill(path)).header(CONTENT_TYPE, format);
        let request = request.body(Bytes::from(fill(body)))?;
        let mut result = account.guard.send(request.clone()).await?;
        // The items of a list appear once their operation has ended.
        for seconds in PAUSES.into_iter().skip(1).filter(|_| method == "GET" && at > 0) {
            if result.as_ref().is_ok_and(|it| *it == json!([])) {
                pause(seconds).await;
                result = account.guard.send(request.clone()).await?;
            }
        }
        responses.push(match result {
            Err(error) if calls[..at].contains(call) || method == "DELETE" => {
                json!({ "refused": error.codes() })
            }
            result => result?,
        });
    }
    Ok(responses)
}
