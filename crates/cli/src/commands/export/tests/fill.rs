//! Fills the simulated Cloudflare with random objects of every kind, as people would in the dashboard.

use harness::random::Random;
use kinds::table::Parents;
use sandbox::cloudflare::{ACCOUNT_PHASE, examples, is_zone_scoped};

use super::*;

/// The value of every Worker's secret.
pub(super) const SECRET: &str = "a-secret-that-no-export-may-show";

/// Texts that YAML, a shell or a file system could take for something else.
const TEXTS: [&str; 22] = [
    "on",
    "No",
    "0300",
    "1_000",
    "1e3",
    "null",
    "~",
    "2025-09-01",
    "1:30",
    "a: b",
    "- x",
    "# y",
    "*z",
    "<<",
    "{{ a }}",
    "../../etc",
    "it's \"q\" \\ $(id)",
    "grüße 日本",
    "a\u{2028}b",
    " padded ",
    "--- x",
    "plain words",
];

/// The rules of the samples and scenarios, which together use most settings.
const RULES: [&str; 3] = [
    include_str!("../../../../../../scenarios/rules/paid.yaml"),
    include_str!("../../../../../../scenarios/rules/defaults.yaml"),
    include_str!("../../../../../../scenarios/rules/headers.yaml"),
];

/// Rules in Cloudflare's form, with every parameter of its SDK.
const EVERY_PARAMETER: &str =
    include_str!("../../../../../../testing/unit/src/cloudflare/products/rule_samples.json");

pub(crate) struct Filler<'w> {
    pub(crate) world: &'w World,
    pub(crate) random: Random,
}

impl Filler<'_> {
    fn pick<T: Clone>(&mut self, among: &[T]) -> T {
        self.random.pick(among).unwrap().clone()
    }

    fn text(&mut self) -> &'static str {
        self.pick(&TEXTS)
    }

    /// Returns the number of objects that must each get a resource.
    pub(crate) fn fill(&mut self) -> usize {
        self.world.cloudflare.set_enterprise(ACCOUNT_ID);
        let bindings = self.storage();
        let (tunnel, worker) = (self.tunnels(), self.workers(&bindings));
        for name in
            ["example.com", "a-b.example.org", "a.b-example.org"].into_iter().take(1 + self.random.below(3))
        {
            let zone = add_zone(self.world, name);
            self.records(&zone, name, &tunnel);
            self.rules(&zone);
            put(
                self.world,
                "worker-domain",
                &zone,
                json!({"hostname": format!("worker.{name}"), "service": worker}),
            );
            let domain = json!({"domain": format!("r2.{name}"), "bucket": "eu/media", "enabled": name == "example.com"});
            put(self.world, "r2-domain", &zone, domain);
            // Page Rules have no kind.
            for (product, example, _) in examples().filter(|it| name == "example.com" && it.0 != "page-rule")
            {
                put(self.world, product, if is_zone_scoped(product) { &zone } else { ACCOUNT_ID }, example);
            }
            put(
                self.world,
                "worker-route",
                &zone,
                json!({"pattern": format!("https://*.{name}/*"), "script": worker}),
            );
            put(self.world, "worker-route", &zone, json!({"pattern": format!("{name}/static/*")}));
            put(
                self.world,
                "managed-transforms",
                &zone,
                json!({"enabled": ["add_visitor_location_headers"]}),
            );
        }
        let zone = self.world.cloudflare.objects_of("health-check").remove(0).scope;
        put(self.world, "load-balancer", &zone, json!({"name": "balanced.example.com", "proxied": true}));
        self.settings();
        // A custom domain stands for its read-only record, and Email Routing also for its SPF record.
        let objects = self.world.cloudflare.objects();
        objects.iter().filter(|it| it.product != "ruleset" && it.json["meta"]["read_only"] != true).count()
            - 1
    }

    /// Only this zone has settings, so the others show that defaults are left out.
    fn settings(&mut self) {
        let zone = add_zone(self.world, "settings.example");
        let settings = json!({
            "min_tls_version": "1.2", "tls_1_3": "zrt", "ssl": self.pick(&["off", "strict"]), "proxy_read_timeout": 200,
            "ciphers": ["ECDHE-RSA-AES128-GCM-SHA256", "AES128-SHA"], "dnssec": {"status": "active"}, "dns": {"soa": {"ttl": 600}},
            "security_header": {"strict_transport_security": {"enabled": true, "max_age": 60}},
        });
        put(self.world, "zone-settings", &zone, settings);
        put(self.world, "bot-management", &zone, json!({"enable_js": true}));
        let catch_all = json!({"enabled": true, "name": self.text(), "actions": [{"type": "drop"}]});
        put(self.world, "email-routing", &zone, json!({"enabled": true, "catch_all": catch_all}));
    }

    /// Returns a binding for each.
    fn storage(&mut self) -> Vec<Value> {
        let world = self.world;
        let kv = put(world, "kv", ACCOUNT_ID, json!({"title": self.text()}));
        let d1 = json!({"name": "Orders_1", "read_replication": {"mode": self.pick(&["auto", "disabled"])}});
        let d1 = put(world, "d1", ACCOUNT_ID, d1);
        put(
            world,
            "queue",
            ACCOUNT_ID,
            json!({"queue_name": "jobs", "settings": {"delivery_delay": self.pick(&[0, 30])}}),
        );
        for jurisdiction in ["default", "eu"] {
            let class = self.pick(&["Standard", "InfrequentAccess"]);
            put(
                world,
                "r2",
                ACCOUNT_ID,
                json!({"name": "media", "jurisdiction": jurisdiction, "storage_class": class}),
            );
        }
        let rules = json!({
            "r2_dev": true,
            "cors": [{"allowed": {"origins": ["https://b.example", "https://a.example"], "methods": ["PUT", "GET"]}}],
            "lifecycle": [{"id": "all", "enabled": false, "conditions": {"prefix": ""},
                "deleteObjectsTransition": {"condition": {"type": "Date", "date": "2030-01-01T00:00:00Z"}}}],
        });
        world.cloudflare.set_object("r2", "eu/media", &rules).unwrap();
        let production = json!({
            "env_vars": {"A": {"value": "1"}, "KEY": {"type": "secret_text", "value": "kept"}},
            "kv_namespaces": {"KV": {"namespace_id": kv}}, "browsers": {"BROWSER": {}},
            "r2_buckets": {"R2": {"name": "media", "jurisdiction": "eu"}},
        });
        let source = json!({"type": "github", "config": {"owner": "acme", "repo_name": "site"}});
        let project =
            json!({"name": "site", "source": source, "deployment_configs": {"production": production}});
        put(world, "pages-project", ACCOUNT_ID, project);
        put(world, "pages-domain", ACCOUNT_ID, json!({"name": "site.example.com"}));
        let items = json!([{"ip": "192.0.2.0/24", "comment": self.text()}, {"ip": "2001:db8::1"}]);
        put(world, "list", ACCOUNT_ID, json!({"name": "office", "description": self.text(), "items": items}));
        put(world, "list", ACCOUNT_ID, json!({"name": "empty"}));
        self.redirects();
        vec![
            json!({"name": "KV", "type": "kv_namespace", "namespace_id": kv}),
            json!({"name": "DB", "type": "d1", "database_id": d1}),
            json!({"name": "JOBS", "type": "queue", "queue_name": "jobs"}),
            json!({"name": "EU", "type": "r2_bucket", "bucket_name": "media", "jurisdiction": "eu"}),
            json!({"name": "MEDIA", "type": "r2_bucket", "bucket_name": "media"}),
            json!({"name": "TEXT", "type": "plain_text", "text": self.text()}),
            json!({"name": "JSON", "type": "json", "json": {self.text(): [self.text(), 1, 0.5, true]}}),
            json!({"name": "API_KEY", "type": "secret_text", "text": SECRET}),
        ]
    }

    fn redirects(&mut self) {
        let items = [("example.com", 302), ("https://example.com/a", 302), ("other.example/", 301)].map(|(source, status)| {
            let redirect = json!({"source_url": source, "target_url": "https://example.net", "status_code": status, "include_subdomains": status == 301});
            json!({"redirect": redirect, "comment": self.text()})
        });
        put(self.world, "list", ACCOUNT_ID, json!({"name": "moved", "kind": "redirect", "items": items}));
        for expression in ["http.request.full_uri in $moved", "ssl and http.request.full_uri in $moved"] {
            let list = json!({"from_list": {"name": "moved", "key": "http.request.full_uri"}});
            let rule = json!({"phase": ACCOUNT_PHASE, "action": "redirect", "expression": expression, "action_parameters": list});
            put(self.world, "rule", ACCOUNT_ID, rule);
        }
    }

    fn tunnels(&mut self) -> String {
        let cloudflare = &self.world.cloudflare;
        let add = |name| {
            cloudflare.put_tunnel(ACCOUNT_ID, &json!({"name": name, "config_src": "cloudflare"})).unwrap()
        };
        let (tunnel, _) = (add("Edge 1"), add("edge-1"));
        let origin =
            self.pick(&[json!({}), json!({"noTLSVerify": true, "connectTimeout": 5, "http2Origin": false})]);
        let first =
            json!({"hostname": "app.example.com", "service": "https://app:443", "originRequest": origin});
        let ingress = json!([first, {"service": self.pick(&["http_status:404", "http://fallback:80"])}]);
        cloudflare
            .configure_tunnel(&tunnel, &json!({"ingress": ingress, "warp-routing": {"enabled": true}}))
            .unwrap();
        let network = put(self.world, "virtual-network", ACCOUNT_ID, json!({"name": "Staging 1"}));
        for (product, mut route) in [
            ("tunnel-route", json!({"network": "10.96.0.0/12"})),
            (
                "tunnel-route",
                json!({"network": "fd00::/8", "virtual_network_id": network, "comment": "Pods"}),
            ),
            ("hostname-route", json!({"hostname": "wiki.internal"})),
        ] {
            route["tunnel_id"] = tunnel.as_str().into();
            put(self.world, product, ACCOUNT_ID, route);
        }
        tunnel
    }

    fn workers(&mut self, bindings: &[Value]) -> String {
        let script = format!(
            "addEventListener('fetch', () => {{}});{}// {}",
            self.pick(&["\n", "\r\n", "\n\t \n"]),
            self.text()
        );
        put(self.world, "worker", ACCOUNT_ID, json!({"name": "old_style", "content": script}));
        let mut bound: Vec<Value> = bindings.iter().filter(|_| self.random.chance(70)).cloned().collect();
        bound.push(json!({"name": "OLD", "type": "service", "service": "old_style"}));
        let main =
            format!("import './lib/a.js';\nexport default {{ fetch() {{}} }}; // {}\n---\n", self.text());
        let modules = json!({
            "index.js": {"content": main},
            "lib/a.js": {"content": self.pick(&["export {};", "  export {};\n\n\n", "\nexport {};\n"])},
            "logo.png": {"type": "application/octet-stream", "base64": "AP/+gA=="},
        });
        let worker = json!({
            "name": "api", "main_module": "index.js", "modules": modules, "bindings": bound,
            "compatibility_date": "2025-09-01", "compatibility_flags": self.pick(&[json!([]), json!(["nodejs_compat"])]),
            "schedules": self.pick(&[json!([]), json!(["*/5 * * * *"])]),
            "observability": {"enabled": self.random.chance(50), "head_sampling_rate": self.pick(&[1.0, 0.25, 0.001])},
        });
        put(self.world, "worker", ACCOUNT_ID, worker)
    }

    fn records(&mut self, zone: &str, name: &str, tunnel: &str) {
        let quoted = format!("\"{}\"", self.text().replace('\\', r"\\").replace('"', r#"\""#));
        let digest = "ab".repeat(32);
        let simple = [
            ("A", "@", "192.0.2.1"),
            ("A", "@", "192.0.2.2"),
            ("A", "*", "192.0.2.3"),
            ("A", &format!("{name}.{name}"), "192.0.2.4"),
            ("AAAA", "a.b", "2001:db8::1"),
            ("AAAA", "a-b", "2001:db8::1"),
            ("CNAME", "bücher", "target.example.net"),
            ("NS", "sub", "ns.example.net"),
            ("PTR", "1", "host.example.net"),
            ("TXT", "@", &quoted),
            ("TXT", "@", "v=spf1 -all"),
            ("TXT", "_domainkey", &"k".repeat(600)),
            ("TXT", "lines", r#""a\010b\255""#),
            ("OPENPGPKEY", "key", "aGVsbG8="),
        ];
        let simple =
            simple.map(|(kind, name, content)| json!({"type": kind, "name": name, "content": content}));
        let service = json!({"priority": 1, "weight": 0, "port": 5060, "target": "sip.example.net"});
        let certificate = json!({"usage": 3, "selector": 1, "matching_type": 1, "certificate": digest});
        let structured = [
            ("SRV", "_sip._tcp", service.clone()),
            ("SRV", "_sip._tcp", service),
            ("CAA", "@", json!({"flags": 0, "tag": "issue", "value": "ca.example.net; a=b"})),
            ("HTTPS", "@", json!({"priority": 1, "target": ".", "value": "alpn=\"h3,h2\" port=443"})),
            ("SVCB", "_dns", json!({"priority": 0, "target": "dns.example.net", "value": ""})),
            ("DS", "sub", json!({"key_tag": 1, "algorithm": 13, "digest_type": 2, "digest": digest})),
            ("DNSKEY", "@", json!({"flags": 257, "protocol": 3, "algorithm": 13, "public_key": "aGVsbG8="})),
            ("CERT", "cert", json!({"type": 1, "key_tag": 0, "algorithm": 0, "certificate": "aGVsbG8="})),
            ("SSHFP", "host", json!({"algorithm": 4, "type": 2, "fingerprint": digest})),
            ("TLSA", "_443._tcp", certificate.clone()),
            ("SMIMEA", "_smime", certificate),
            (
                "NAPTR",
                "tel",
                json!({"order": 1, "preference": 2, "flags": "U", "service": "E2U+sip", "regex": "!^(.*)$!sip:\\1@a!", "replacement": "."}),
            ),
            (
                "LOC",
                "geo",
                json!({
                    "lat_degrees": 51, "lat_minutes": 30, "lat_seconds": 12.3, "lat_direction": "N", "long_degrees": 0,
                    "long_minutes": 7, "long_seconds": 39.5, "long_direction": "W", "altitude": -2.5, "size": 10,
                }),
            ),
        ];
        let structured =
            structured.map(|(kind, name, data)| json!({"type": kind, "name": name, "data": data}));
        let others = [
            json!({"type": "MX", "name": "@", "content": "mx1.example.net", "priority": 0}),
            json!({"type": "MX", "name": "@", "content": "mx2.example.net", "priority": 20}),
            json!({"type": "URI", "name": "_ftp._tcp", "priority": 1, "data": {"weight": 1, "target": "ftp://example.net/"}}),
            json!({"type": "A", "name": "v4", "content": "192.0.2.5", "proxied": true, "settings": {"ipv4_only": true}}),
            json!({"type": "CNAME", "name": "flat", "content": "a.example.net", "settings": {"flatten_cname": true}}),
            json!({"type": "CNAME", "name": "app", "content": format!("{tunnel}.cfargotunnel.com"), "proxied": self.random.chance(80)}),
        ];
        for mut record in simple.into_iter().chain(structured).chain(others) {
            record["ttl"] = json!(self.pick(&[1, 30, 300, 86_400]));
            if self.random.chance(30) {
                (record["comment"], record["tags"]) = (json!(self.text()), json!(["Team:web", "on"]));
            }
            self.world
                .cloudflare
                .put_record(zone, record.clone())
                .unwrap_or_else(|why| panic!("{why}: {record}"));
        }
    }

    fn rules(&mut self, zone: &str) {
        for mut sample in serde_json::from_str::<Vec<Value>>(EVERY_PARAMETER).unwrap() {
            sample["rule"]["phase"] = sample["phase"].take();
            put(self.world, "rule", zone, sample["rule"].take());
        }
        let mut manifests = manifest::samples().unwrap();
        manifests.extend(RULES.iter().flat_map(|text| manifest::parse("rules.yaml", text).unwrap()));
        let mut deployed = Vec::new();
        while !manifests.is_empty() {
            let object = manifests.swap_remove(self.random.below(manifests.len())).object;
            let Some(kind) = object["kind"].as_str().and_then(kinds::kind) else { continue };
            let resource = kinds::Resource { spec: object["spec"].clone(), ..Default::default() };
            let Some(phase) = kind
                .phase(&resource)
                .filter(|it| *it != ACCOUNT_PHASE && !deployed.contains(&resource.spec["id"]))
            else {
                continue;
            };
            deployed.extend(resource.spec.get("id").cloned());
            let mut rule = (kind.hooks.conversion.body)(&resource.spec, &Parents::new()).unwrap();
            let description = if self.random.chance(70) { self.text() } else { "" };
            (rule["phase"], rule["description"], rule["enabled"]) =
                (json!(phase), json!(description), json!(self.random.chance(80)));
            put(self.world, "rule", zone, rule);
        }
    }
}
