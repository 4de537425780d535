//! The calls that reveal whether kflare's assumptions about Cloudflare's API hold.

use kinds::json::{as_items, as_text};
use kinds::names::routing::{BALANCER_KIND, MONITOR_KIND, POOL_KIND, TUNNEL_KIND};
use resources::shape::has_user_tables;
use serde_json::{Value, json};

pub(super) const HEALTH_CHECK: &str = "HealthCheck";
pub(super) const SERVICE_TOKEN: &str = "AccessServiceToken";

/// An assumption's ID and statement, and whether the responses of its probe confirm it.
type Check = (&'static str, &'static str, fn(&[Value]) -> bool);

/// Calls that make test objects, and what their responses show.
pub(super) struct Probe {
    /// The kind whose test must have passed.
    pub(super) kind: &'static str,
    /// The kind and the name of each object that the calls create, in that order.
    pub(super) creates: &'static [(&'static str, &'static str)],
    /// Each method and path, and a body. `{id}` is the ID in the first response, or else that of its GitHub provider, and
    /// `{second}` that in the second. Cloudflare may refuse a call that starts with `?`.
    pub(super) calls: &'static [(&'static str, &'static str)],
    pub(super) checks: &'static [Check],
}

const POLICY: (&str, &str) = ("AccessPolicy", "{name}");
const APP: (&str, &str) = ("AccessApplication", "{name}.{zone}");
const TUNNEL: (&str, &str) = (TUNNEL_KIND, "{name}");
const NEW_POOL: (&str, &str) = (POOL_KIND, "{name}");
const NEW_BALANCER: (&str, &str) = (BALANCER_KIND, "{name}.{zone}");

const BALANCER: &str = r#"{"name": "{name}.{zone}", "proxied": true, "enabled": false, "default_pools": ["{id}"], "fallback_pool": "{id}"}"#;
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

const KEYS: (&str, &str) = ("GET /accounts/{account}/storage/kv/namespaces/{id}/keys?limit=10", "");
const VALUE: &str = "--part\r\nContent-Disposition: form-data; name=\"value\"\r\n\r\n1\r\n\
    --part\r\nContent-Disposition: form-data; name=\"metadata\"\r\n\r\n{}\r\n--part--\r\n";
const QUERY: &str = "POST /accounts/{account}/d1/database/{id}/query";
const TABLES: (&str, &str) = (QUERY, r#"{"sql": "SELECT name FROM sqlite_master WHERE type = 'table'"}"#);

pub(super) const PROBES: &[Probe] = &[
    Probe {
        kind: "KVNamespace",
        creates: &[("KVNamespace", "{name}")],
        calls: &[
            ("POST /accounts/{account}/storage/kv/namespaces", r#"{"title": "{name}"}"#),
            KEYS,
            ("PUT /accounts/{account}/storage/kv/namespaces/{id}/values/probe", VALUE),
            KEYS,
        ],
        checks: &[("kv-keys", "the list of keys is empty until a key is written", |responses| {
            responses[1] == json!([]) && responses[3][0]["name"] == "probe"
        })],
    },
    Probe {
        kind: "D1Database",
        creates: &[("D1Database", "{name}")],
        calls: &[
            ("POST /accounts/{account}/d1/database", r#"{"name": "{name}"}"#),
            TABLES,
            (QUERY, r#"{"sql": "CREATE TABLE probe (id INTEGER)"}"#),
            TABLES,
        ],
        checks: &[("d1-tables", "a query finds only system tables until one is created", |responses| {
            has_user_tables(&responses[1]) == Some(false) && has_user_tables(&responses[3]) == Some(true)
        })],
    },
    Probe {
        kind: "Queue",
        creates: &[("Queue", "{name}")],
        calls: &[
            ("POST /accounts/{account}/queues", r#"{"queue_name": "{name}"}"#),
            ("GET /accounts/{account}/queues/{id}/metrics", ""),
        ],
        checks: &[("queue-backlog", "the metrics of a new queue show no backlog", |responses| {
            responses[1]["backlog_count"].as_f64() == Some(0.0)
        })],
    },
    Probe {
        kind: "PagesProject",
        creates: &[("PagesProject", "{name}")],
        calls: &[
            ("POST /accounts/{account}/pages/projects", r#"{"name": "{name}", "production_branch": "main"}"#),
            ("GET /accounts/{account}/pages/projects/{name}", ""),
        ],
        checks: &[("pages-deployment", "a new project shows that it has no deployment", |responses| {
            responses[1].get("latest_deployment") == Some(&Value::Null)
        })],
    },
    Probe {
        kind: "AccessPolicy",
        creates: &[POLICY],
        calls: &[(
            POLICIES,
            r#"{"name": "{name}", "decision": "deny", "include": [{"ip": {"ip": "192.0.2.17/24"}}]}"#,
        )],
        checks: &[
            ("ip-network", "the range of an ip rule is stored without its host bits", |responses| {
                responses[0]["include"][0]["ip"]["ip"] == "192.0.2.0/24"
            }),
            ("policy-duration", "a policy without a session duration gets 24h", |responses| {
                responses[0]["session_duration"] == "24h"
            }),
        ],
    },
    Probe {
        kind: "AccessPolicy",
        creates: &[POLICY],
        calls: &[(
            POLICIES,
            r#"{"name": "{name}", "decision": "allow", "include": [{"email": {"email": "a@example.invalid"}}], "session_duration": ""}"#,
        )],
        checks: &[("empty-duration", "an empty session duration stays empty", |responses| {
            as_text(&responses[0]["session_duration"]).is_empty()
        })],
    },
    Probe {
        kind: "AccessPolicy",
        creates: &[POLICY],
        calls: &[
            PROVIDERS,
            (
                POLICIES,
                r#"{"name": "{name}", "decision": "deny", "include": [{"github-organization": {"name": "cloudflare", "identity_provider_id": "{id}"}}]}"#,
            ),
        ],
        checks: &[("github-id", "a GitHub rule gets an id", |responses| {
            !responses[1]["include"][0]["github-organization"]["id"].is_null()
        })],
    },
    Probe {
        kind: "AccessApplication",
        creates: &[APP, APP],
        calls: &[(APPLICATIONS, APPLICATION), ("?POST /accounts/{account}/access/apps", APPLICATION)],
        checks: &[
            ("cors-max-age", "a CORS max_age of 0 is omitted", |responses| {
                responses[0]["cors_headers"]["max_age"].is_null()
            }),
            ("own-policy", "a policy of its own is returned with its rules, as not reusable", |responses| {
                responses[0]["policies"][0]["reusable"] != true
                    && responses[0]["policies"][0]["include"] == json!([{ "everyone": {} }])
            }),
            ("private-destination", "a private destination is stored as it is sent", |responses| {
                as_items(&responses[0]["destinations"]).iter().any(|destination| {
                    destination["cidr"] == "192.0.2.17/32" && destination["port_range"] == "9"
                })
            }),
            (
                "taken-destination",
                "a hostname in use is refused with a code that recordings show",
                |responses| {
                    as_items(&responses[1]["refused"]).iter().any(|code| *code == 11_010 || *code == 12_132)
                },
            ),
        ],
    },
    Probe {
        kind: "TunnelConfiguration",
        creates: &[TUNNEL],
        calls: &[
            NEW_TUNNEL,
            (
                "PUT /accounts/{account}/cfd_tunnel/{id}/configurations",
                r#"{"config": {"ingress": [{"service": "http_status:503", "originRequest": {"httpHostHeader": "kflare.invalid"}}]}}"#,
            ),
            ("GET /accounts/{account}/cfd_tunnel/{id}/configurations", ""),
        ],
        checks: &[
            ("tunnel-source", "writing rules makes a local tunnel remotely managed", |responses| {
                responses[2]["source"] == "cloudflare"
            }),
            ("status-rule-header", "a rule with a fixed status keeps its httpHostHeader", |responses| {
                responses[2]["config"]["ingress"][0]["originRequest"]["httpHostHeader"] == "kflare.invalid"
            }),
        ],
    },
    Probe {
        kind: "BulkRedirectList",
        creates: &[("BulkRedirectList", "{list}_urls")],
        calls: &[
            ("POST /accounts/{account}/rules/lists", r#"{"name": "{list}_urls", "kind": "redirect"}"#),
            (
                "PUT /accounts/{account}/rules/lists/{id}/items",
                r#"[{"redirect": {"source_url": "{name}.{zone}/a%20b", "target_url": "https://example.net/"}}]"#,
            ),
            ("GET /accounts/{account}/rules/lists/{id}/items", ""),
        ],
        checks: &[("redirect-escapes", "the percent escapes of a source URL are decoded", |responses| {
            as_text(&responses[2][0]["redirect"]["source_url"]).ends_with("/a b")
        })],
    },
    Probe {
        kind: "WorkerScript",
        creates: &[("WorkerScript", "{name}")],
        calls: &[
            ("PUT /accounts/{account}/workers/scripts/{name}", WORKER),
            ("GET /accounts/{account}/workers/workers/{name}/versions/latest?include=modules,sourcemaps", ""),
        ],
        checks: &[("source-maps", "its source maps can be read back", |responses| {
            as_items(&responses[1]["modules"]).len() == 2
        })],
    },
    Probe {
        kind: POOL_KIND,
        creates: &[NEW_POOL, NEW_POOL],
        calls: &[(POOLS, POOL), ("?POST /accounts/{account}/load_balancers/pools", POOL)],
        checks: &[("pool-names", "two pools can have the same name", |responses| {
            responses[1].get("refused").is_none()
        })],
    },
    Probe {
        kind: POOL_KIND,
        creates: &[TUNNEL, NEW_POOL],
        calls: &[
            NEW_TUNNEL,
            (
                POOLS,
                r#"{"name": "{name}", "origins": [{"name": "a", "address": "{id}.cfargotunnel.com"}], "check_regions": ["WEU"]}"#,
            ),
            ("?DELETE /accounts/{account}/cfd_tunnel/{id}", ""),
        ],
        checks: &[("pool-tunnel", "a tunnel can be deleted while a pool names it", |responses| {
            responses[2].get("refused").is_none()
        })],
    },
    Probe {
        kind: "ZoneSettings",
        creates: &[],
        calls: &[("GET /zones/{zone_id}/settings/ssl_automatic_mode", "")],
        checks: &[("ssl-mode", "ssl_automatic_mode is auto or custom", |responses| {
            matches!(as_text(&responses[0]["value"]), "auto" | "custom")
        })],
    },
    Probe {
        kind: "EmailRouting",
        creates: &[],
        calls: &[("GET /zones/{zone_id}/email/routing", "")],
        checks: &[("email-subdomains", "the settings of Email Routing list its subdomains", |responses| {
            responses[0].get("subdomains").is_some()
        })],
    },
    Probe {
        kind: "AccessApplication",
        creates: &[],
        calls: &[PROVIDERS],
        checks: &[("built-in-provider", "an account has at most one built-in login method", |responses| {
            as_items(&responses[0]).iter().filter(|provider| provider["type"] == "cloudflare").count() <= 1
        })],
    },
    Probe {
        kind: "ZoneSettings",
        creates: &[],
        calls: &[("GET /zones/{zone_id}/argo/tiered_caching", "")],
        checks: &[("tiered-cache", "Tiered Cache says whether this zone's plan can edit it", |responses| {
            responses[0]["editable"].is_boolean()
        })],
    },
    Probe {
        kind: "NotificationPolicy",
        creates: &[("NotificationPolicy", "{name}")],
        calls: &[
            (
                "POST /accounts/{account}/alerting/v3/policies",
                r#"{"name": "{name}", "enabled": false, "alert_type": "universal_ssl_event_type",
                    "mechanisms": {"email": [{"id": "nobody@example.com"}]}}"#,
            ),
            ("GET /accounts/{account}/alerting/v3/policies/{id}", ""),
            (
                "?PUT /accounts/{account}/alerting/v3/policies/{id}",
                r#"{"name": "{name}", "enabled": false, "alert_type": "expiring_service_token_alert",
                    "mechanisms": {"email": [{"id": "nobody@example.com"}]}}"#,
            ),
            ("GET /accounts/{account}/alerting/v3/policies/{id}", ""),
        ],
        checks: &[("policy-type", "an update can change the type of an alert", |responses| {
            responses[3]["alert_type"] == "expiring_service_token_alert"
        })],
    },
    Probe {
        kind: BALANCER_KIND,
        creates: &[NEW_POOL, NEW_BALANCER, NEW_BALANCER],
        calls: &[
            (POOLS, POOL),
            ("POST /zones/{zone_id}/load_balancers", BALANCER),
            ("?PATCH /zones/{zone_id}/load_balancers/{second}", r#"{"ttl": 30}"#),
            ("?POST /zones/{zone_id}/load_balancers", BALANCER),
        ],
        checks: &[
            ("proxied-ttl", "a proxied load balancer accepts a ttl", |responses| {
                responses[2].get("refused").is_none()
            }),
            ("balancer-names", "a name in use is refused with error 1002 or 1003", |responses| {
                as_items(&responses[3]["refused"]).iter().any(|code| *code == 1002 || *code == 1003)
            }),
        ],
    },
    Probe {
        kind: MONITOR_KIND,
        creates: &[(MONITOR_KIND, "{name}")],
        calls: &[
            (
                "POST /accounts/{account}/load_balancers/monitors",
                r#"{"description": "{name}", "type": "https", "port": 8443, "path": "/", "expected_codes": "200",
                    "expected_body": "ok", "header": {"Host": ["{name}.{zone}"]}}"#,
            ),
            (
                "?PATCH /accounts/{account}/load_balancers/monitors/{id}",
                r#"{"port": 0, "expected_body": "", "header": {}}"#,
            ),
            ("?PATCH /accounts/{account}/load_balancers/monitors/{id}", r#"{"type": "tcp", "port": 5432}"#),
        ],
        checks: &[
            ("monitor-clears", "an update clears a value with {}, an empty text or 0", |responses| {
                let empty = [json!(null), json!(0), json!(""), json!({})];
                responses[1].get("refused").is_none()
                    && ["port", "expected_body", "header"]
                        .iter()
                        .all(|name| empty.contains(&responses[1][name]))
            }),
            ("monitor-type", "an update can change the type without clearing the request", |responses| {
                responses[2]["type"] == "tcp"
            }),
        ],
    },
    Probe {
        kind: HEALTH_CHECK,
        creates: &[(HEALTH_CHECK, "{name}")],
        calls: &[
            (
                "POST /zones/{zone_id}/healthchecks",
                r#"{"name": "{name}", "address": "{name}.{zone}", "suspended": true, "retries": 1}"#,
            ),
            (
                "?PATCH /zones/{zone_id}/healthchecks/{id}",
                r#"{"name": "{name}", "address": "{name}.{zone}", "suspended": true, "timeout": 4}"#,
            ),
        ],
        checks: &[("partial-update", "an update keeps the members that it leaves out", |responses| {
            responses[1]["timeout"] == 4 && responses[1]["retries"] == 1
        })],
    },
];
