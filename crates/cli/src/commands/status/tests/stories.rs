//! Ordinary events, each with what the marks, the metrics and `kflare check` must then say about `web.example.com`.

use model::finding::{Entry, Step};
use trace::{Access, State};

use crate::commands::plan::tests::clusters::STANDBY;

/// kflare keeps the rule of a route for a load balancer, but does not restore it.
const RULE_REMOVED: &str = r#"
settle
cf set tunnel edge config="{\"ingress\":[{\"service\":\"http_status:404\"}]}"
annotate loadbalancer/web kflare.dev/reconcile-at=1
annotate ingress/web kflare.dev/reconcile-at=1
settle"#;

/// What follows the steps that serve the host through the tunnel `edge`.
pub(super) struct Story {
    pub(super) name: &'static str,
    pub(super) steps: String,
    pub(super) state: State,
    pub(super) access: (Access, Entry),
    /// The only series of all host metrics, as `METRIC KIND REASON`.
    pub(super) series: &'static str,
    /// The only step that is broken, if visitors get an error.
    pub(super) broken: Option<Step>,
    /// A part of the host's trace.
    pub(super) traced: &'static str,
    /// A part of the output of `kflare check`.
    pub(super) checked: &'static str,
    /// Whether `kflare check` passes.
    pub(super) passes: bool,
    /// Whether the edge can refute the opposite verdict. It cannot if a request ends at another target, without an error.
    pub(super) is_refutable: bool,
}

const PUBLIC: (Access, Entry) = (Access::Public, Entry::Public);
const PROTECTED: (Access, Entry) = (Access::Protected, Entry::Login);
const ANYBODY: (Access, Entry) = (Access::Partial, Entry::Anybody);

const ME: &str = "{email: {email: me@example.com}}";
const PIN: &str = "{loginMethod: {identityProviderRef: {name: pin}}}";
const ZONE: &str = "apply ../load_balancer/zone.yaml\n";
const PROTECT: &str = "annotate ingress/web kflare.dev/access=web\n";
const BALANCED: &str = r#"cf create tunnel green config_src=cloudflare config="{\"ingress\":[{\"hostname\":\"web.example.com\",\"service\":\"http://web\"},{\"service\":\"http_status:404\"}]}"
    cf connect tunnel green
    apply ../load_balancer/zone.yaml ../load_balancer/pools.yaml ../load_balancer/balancer.yaml
    advance 3m
    "#;

/// Returns the step that applies one of kflare's resources. `metadata` starts with its name.
pub(super) fn resource(kind: &str, metadata: &str, spec: &str) -> String {
    let parent = if spec.contains("zoneRef") || spec.starts_with("tunnelRef") {
        ""
    } else {
        "accountRef: {name: main}, "
    };
    object(&format!(
        "apiVersion: kflare.dev/v1alpha1, kind: {kind}, metadata: {{name: {metadata}}}, spec: {{{parent}{spec}}}"
    ))
}

pub(super) fn object(yaml: &str) -> String {
    format!("apply {}\n", crate::manifest::parse("a.yaml", &format!("---\n{{{yaml}}}")).unwrap()[0].object)
}

/// An application for the host with one policy of its own, and the provider of one-time PINs.
fn login(metadata: &str, rules: &str, more: &str) -> String {
    let spec = format!("domain: web.example.com, policies: [{{name: Me, decision: allow, {rules}}}], {more}");
    resource("AccessIdentityProvider", "pin", "name: PIN, type: onetimepin")
        + &resource("AccessApplication", metadata, &spec)
}

fn record(spec: &str) -> String {
    ZONE.to_owned()
        + &resource("DNSRecord", "web", &format!("zoneRef: {{name: example-com}}, name: web, {spec}"))
}

fn story(name: &'static str, steps: &str) -> Story {
    let steps = format!("{steps}\nadvance 2m");
    Story {
        name,
        steps,
        state: State::Ok,
        access: PUBLIC,
        series: "",
        broken: None,
        traced: "",
        checked: "none of",
        passes: true,
        is_refutable: true,
    }
}

fn warning(name: &'static str, steps: &str, text: &'static str) -> Story {
    Story { state: State::Warning, traced: text, checked: text, ..story(name, steps) }
}

fn outage(name: &'static str, steps: &str, step: Step, series: &'static str) -> Story {
    Story {
        state: State::Broken,
        broken: Some(step),
        series,
        checked: "down: web.example.com",
        passes: false,
        ..story(name, steps)
    }
}

pub(super) fn policies() -> Vec<Story> {
    const OPEN: &str = "admits anybody with a mail address";
    let (with_pin, everyone) = (format!("include: [{ME}, {PIN}]"), "include: [{everyone: {}}]");
    let with_country = format!("include: [{ME}, {{geo: {{countryCode: DE}}}}]");
    let group = |rule: &str| resource("AccessGroup", "all", &format!("name: All, include: [{rule}]"));
    let through_group = group(ME)
        + &login("web", "include: [{group: {groupRef: {name: all}}}]", "")
        + "settle\n"
        + &group(PIN);
    let other_provider = resource(
        "AccessIdentityProvider",
        "own",
        "name: Own, type: cloudflare, config: {restrictToAccountMembers: true}",
    ) + &login("web", everyone, "allowedIdps: [{identityProviderRef: {name: own}}]");
    vec![
        Story {
            access: ANYBODY,
            ..warning("a PIN beside the address", &(login("web", &with_pin, "") + PROTECT), OPEN)
        },
        Story { access: ANYBODY, ..warning("everyone", &login("web", everyone, ""), OPEN) },
        Story {
            access: ANYBODY,
            ..warning("a PIN is added to a group", &through_group, "through AccessGroup default/all")
        },
        Story {
            access: ANYBODY,
            ..warning("a country beside the address", &login("web", &with_country, ""), OPEN)
        },
        Story {
            access: (Access::Partial, Entry::Public),
            ..warning(
                "service auth for everyone",
                &login("web", everyone, "").replace(r#""allow""#, r#""non_identity""#),
                "without a login",
            )
        },
        Story {
            access: ANYBODY,
            traced: OPEN,
            ..story(
                "open on purpose",
                &login("web, annotations: {kflare.dev/open-login: 'true'}", everyone, ""),
            )
        },
        Story {
            access: PROTECTED,
            ..story("a required PIN", &login("web", &format!("include: [{ME}], require: [{PIN}]"), ""))
        },
        Story { access: PROTECTED, ..story("everyone of another provider", &other_provider) },
    ]
}

pub(super) fn logins() -> Vec<Story> {
    let mine = login("web", &format!("include: [{ME}]"), "") + PROTECT;
    let hook = object(
        "apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: hook}, spec: {ingressClassName: cloudflare-tunnel, rules: \
         [{host: web.example.com, http: {paths: [{path: /hook, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}]}",
    );
    let unproxied =
        format!("delete ingress/web\n{}settle\n", record("type: A, content: 192.0.2.1, proxied: true"))
            + &login("web", &format!("include: [{ME}]"), "")
            + "settle\npatch dnsrecord/web {\"spec\":{\"proxied\":false}}";
    let balancer = resource(
        "LoadBalancerPool",
        "far",
        "name: far, checkRegions: [WEU], origins: [{name: far, address: 203.0.113.7}]",
    ) + &resource(
        "LoadBalancer",
        "web",
        "zoneRef: {name: example-com}, name: web.example.com, proxied: false, defaultPools: [{poolRef: {name: far}}], \
             fallbackPool: {poolRef: {name: far}}",
    );
    let balancer = format!("delete ingress/web\n{ZONE}{balancer}settle\n")
        + &login("web", &format!("include: [{ME}]"), "");
    let bypassed = "kflare_host_open AccessApplication AccessNotReady";
    let closed = |domain: &str| resource("AccessApplication", "web", &format!("domain: {domain}"));
    vec![
        Story { access: PROTECTED, ..story("a policy of the application's own", &mine) },
        Story {
            access: PROTECTED,
            ..warning(
                "a webhook without a bypass",
                &(mine + &hook),
                "add an application with a bypass policy",
            )
        },
        Story { series: bypassed, ..warning("an unproxied record", &unproxied, "not proxied") },
        Story {
            series: bypassed,
            ..warning("an unproxied load balancer", &balancer, "do not pass the login")
        },
        Story {
            access: (Access::Protected, Entry::Nobody),
            ..outage(
                "no policy",
                &closed("web.example.com"),
                Step::Access,
                "kflare_host_down Ingress NoAccessPolicy",
            )
        },
        Story {
            access: (Access::Partial, Entry::Public),
            is_refutable: false,
            ..warning("no policy for one path", &closed("web.example.com/admin"), "every request is denied")
        },
    ]
}

pub(super) fn records() -> Vec<Story> {
    let paused = format!(
        "{ZONE}settle\ncf set zone example.com paused=true\nannotate zone/example-com kflare.dev/reconcile-at=1"
    );
    let taken = "delete ingress/web\nadvance 5m\ncf create record web A content=192.0.2.1\napply web.yaml";
    let domain = resource(
        "WorkerCustomDomain",
        "web",
        "zoneRef: {name: example-com}, hostname: web.example.com, workerScriptRef: {name: gone}",
    );
    let worker = resource(
        "WorkerRoute",
        "web",
        "zoneRef: {name: example-com}, pattern: web.example.com/*, workerScriptRef: {name: gone}",
    );
    let next_zone = format!("{ZONE}{}", resource("Zone", "next", "name: web.example.com"));
    let beside = record("type: A, content: 192.0.2.1")
        .replace("example-com\"}}", "typo\"}}")
        .replace("\"name\":\"web\",\"type\"", "\"name\":\"web.example.com\",\"type\"");
    vec![
        story("nothing happens", ""),
        Story { passes: false, ..story("a second Zone for the host fails", &next_zone) },
        outage("a paused zone", &paused, Step::Zone, "kflare_host_down Ingress ZoneNotActive"),
        Story {
            is_refutable: false,
            ..outage(
                "another record has the name",
                taken,
                Step::DNS,
                "kflare_host_down Ingress DNSRecordConflict",
            )
        },
        outage(
            "Cloudflare refuses the record",
            &format!(
                "delete ingress/web\nadvance 5m\n{}",
                record("type: A, content: 192.0.2.1, tags: ['a:b']")
            ),
            Step::DNS,
            "kflare_host_down DNSRecord InvalidSpec",
        ),
        outage(
            "a custom domain for no Worker",
            &format!("delete ingress/web\n{ZONE}{domain}"),
            Step::Origin,
            "kflare_host_down WorkerCustomDomain WorkerScriptNotFound",
        ),
        Story {
            is_refutable: false,
            ..outage(
                "a route for no Worker",
                &format!("{ZONE}{worker}"),
                Step::Worker,
                "kflare_host_down WorkerRoute WorkerScriptNotFound",
            )
        },
        Story {
            checked: "ZoneNotFound",
            passes: false,
            ..warning("a record that fails beside the route", &beside, "it is not written")
        },
    ]
}

pub(super) fn tunnels() -> Vec<Story> {
    let own_tunnel = |rules: &str| {
        format!("delete ingress/web\nsettle\n{}", resource("Tunnel", "own", "name: own"))
            + &resource(
                "TunnelConfiguration",
                "own",
                &format!("tunnelRef: {{name: own}}, ingress: [{rules}]"),
            )
            + &record("type: CNAME, tunnelRef: {name: own}")
            + "settle\ncf connect tunnel own\nadvance 11m\n"
    };
    let rule = |host: &str, service: &str| {
        format!("{{hostname: {host}.example.com, service: 'http://{service}.default.svc:80'}}")
    };
    let disconnected = own_tunnel(&rule("web", "web"))
        + "cf disconnect tunnel own\nannotate tunnel/own kflare.dev/reconcile-at=1";
    let exempt = resource("WorkerRoute", "web", "zoneRef: {name: example-com}, pattern: web.example.com/*");
    vec![
        outage(
            "a tunnel is down",
            &disconnected,
            Step::Connector,
            "kflare_host_down TunnelConfiguration TunnelDown",
        ),
        outage(
            "no rule for a record",
            &own_tunnel(&rule("other", "web")),
            Step::Route,
            "kflare_host_down DNSRecord HostNotServed",
        ),
        outage(
            "no rule behind a route without a Worker",
            &(own_tunnel(&rule("other", "web")) + &exempt),
            Step::Route,
            "kflare_host_down DNSRecord HostNotServed",
        ),
        outage(
            "a rule for no Service",
            &own_tunnel(&rule("web", "gone")),
            Step::Service,
            "kflare_host_down TunnelConfiguration BackendUnavailable",
        ),
        outage(
            "a Service is deleted",
            "delete service/web",
            Step::Service,
            "kflare_host_down Ingress BackendUnavailable",
        ),
    ]
}

pub(super) fn balancers() -> Vec<Story> {
    let unhealthy = |pool: &str| {
        format!(
            "cf set load-balancer-pool {pool} {{\"healthy\":false}}\nadvance 1s\nannotate loadbalancerpool/{pool} kflare.dev/reconcile-at=1\n"
        )
    };
    let to_address = |pool: &str| {
        format!(
            "patch loadbalancerpool/{pool} {{\"spec\":{{\"origins\":[{{\"name\":\"far\",\"address\":\"203.0.113.7\"}}]}}}}\n"
        )
    };
    let other_class = resource("Tunnel", "own", "name: own")
        + &object(
            "apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: own}, spec: {controller: kflare.dev/ingress, \
             parameters: {apiGroup: kflare.dev, kind: Tunnel, name: own, namespace: default, scope: Namespace}}",
        )
        + "settle\ncf connect tunnel own\npatch ingress/web {\"spec\":{\"ingressClassName\":\"own\"}}\nadvance 11m";
    let unmonitored = "patch loadbalancerpool/blue {\"spec\":{\"monitorRef\":null}}\nsettle\n";
    let second = r#"patch loadbalancer/web {"spec":{"defaultPools":[{"poolRef":{"name":"green"}},{"poolRef":{"name":"blue"}}]}}"#;
    vec![
        Story { traced: "(this cluster): healthy", ..story("two healthy pools", BALANCED) },
        outage(
            "no healthy pool",
            &[
                BALANCED,
                &to_address("blue"),
                &to_address("green"),
                "settle\n",
                &unhealthy("blue"),
                &unhealthy("green"),
            ]
            .concat(),
            Step::Balancer,
            "kflare_host_down LoadBalancer NoHealthyPool",
        ),
        story("the route leaves the pool's tunnel", &[BALANCED, unmonitored, &other_class].concat()),
        outage(
            "the route leaves the pool's tunnel, whose rule is then removed",
            &[BALANCED, unmonitored, &other_class, RULE_REMOVED].concat(),
            Step::Route,
            "kflare_host_down LoadBalancer HostNotServed",
        ),
        Story {
            series: "kflare_standby_not_ready Ingress StandbyNotReady",
            is_refutable: false,
            checked: "none of",
            ..warning(
                "the second pool lacks its Service",
                &format!("{BALANCED}{unmonitored}{second}\nsettle\ndelete service/web"),
                "another pool serves instead",
            )
        },
    ]
}

pub(super) fn indirect_balancers() -> Vec<Story> {
    let ingress = |hosts: &[&str], annotations: &str| {
        let rules = Vec::from_iter(hosts.iter().map(|host| format!("{{host: {host}.example.com}}")));
        object(&format!(
            "apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {{name: web, annotations: {{{annotations}}}}}, spec: \
             {{ingressClassName: cloudflare-tunnel, defaultBackend: {{service: {{name: web, port: {{number: 80}}}}}}, rules: [{}]}}",
            rules.join(", ")
        ))
    };
    let by_host = ingress(&["app"], "")
        + &resource(
            "LoadBalancerPool",
            "app",
            "name: app, checkRegions: [WEU], origins: [{name: app, address: app.example.com}]",
        )
        + &resource(
            "LoadBalancer",
            "web",
            "zoneRef: {name: example-com}, name: web.example.com, defaultPools: [{poolRef: {name: app}}], fallbackPool: {poolRef: {name: app}}",
        );
    let aliased = format!(
        "delete ingress/web\nadvance 5m\n{}{}{}",
        ingress(&["lb", "web"], "kflare.dev/disable-dns-management: 'true'"),
        BALANCED.replace(" ../load_balancer/balancer.yaml", ""),
        resource(
            "LoadBalancer",
            "lb",
            "zoneRef: {name: example-com}, name: lb.example.com, defaultPools: [{poolRef: {name: blue}}], fallbackPool: {poolRef: {name: blue}}",
        ) + &record("type: CNAME, content: lb.example.com, proxied: true"),
    );
    vec![
        Story {
            is_refutable: false,
            ..warning(
                "a pool names a host of a tunnel",
                &format!("{ZONE}{by_host}"),
                "origin app.example.com is a host that a tunnel serves",
            )
        },
        Story {
            is_refutable: false,
            traced: "default/blue (this cluster)",
            ..story("an alias of a load balancer", &aliased)
        },
    ]
}

pub(super) fn standbys() -> Vec<Story> {
    const NOT_READY: &str = "kflare_standby_not_ready Ingress StandbyNotReady";
    let lost = format!("{STANDBY}\ncluster main\ncrash\ncf disconnect tunnel edge\ncluster green");
    let lagging = format!(
        "{STANDBY}\ncluster main\n{}{PROTECT}advance 11m",
        login("web", &format!("include: [{ME}]"), "")
    );
    vec![
        Story { traced: "this cluster, its standby, is ready", ..story("a ready standby", STANDBY) },
        outage("the serving cluster is lost", &lost, Step::Cluster, "kflare_host_down Ingress TunnelDown"),
        Story {
            series: NOT_READY,
            ..warning(
                "the standby lacks a Service",
                &format!("{STANDBY}\ndelete service/web"),
                "Service default/web does not exist",
            )
        },
        Story {
            series: NOT_READY,
            access: PROTECTED,
            checked: "none of",
            ..warning("the standby lacks the login", &lagging, "lacks a login")
        },
    ]
}
