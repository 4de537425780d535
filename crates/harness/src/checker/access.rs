//! Checks that protected routes fail closed. In every tunnel configuration that kflare writes, a protected request meets
//! cloudflared's token check or is not forwarded. After convergence, the check is that of the named application.

use std::collections::BTreeSet;
use std::time::Duration;

use jiff::Timestamp;
use kinds::cloudflared::Configuration;
use kinds::names::{self, ACCESS};
use sandbox::cloudflare::{Change, OUT_OF_BAND, ObjectKind};
use serde_json::Value;

use super::access_model::{Name, Route, access_keys, includes, routes};
use super::login_model;
use super::object::{annotation, items, text};
use crate::checker::excuses::Excuse;
use crate::checker::history::History;
use crate::world::World;

/// The answer of a protected route whose application cannot be used.
pub(super) const CLOSED: &str = "http_status:503";
/// The login of a route that has none.
pub(super) const PUBLIC: &str = "";
/// The team name of the sandbox's first account.
const TEAM: &str = "example";

/// The protected requests that a write left open.
pub fn opened(world: &World, facts: &History) -> Vec<String> {
    let routes = routes(facts);
    if routes.is_empty() {
        return Vec::new();
    }
    let check = |change: &Change| {
        let [old, new] = [&change.before, &change.after].map(|it| it.as_ref().unwrap_or(&Value::Null));
        let open_since = |since: Timestamp| {
            let from = since - Duration::from_millis(1);
            Window { world, facts, from, to: change.at }.open_requests(&routes, &change.id, old, new)
        };
        let unseen = facts.disturbances.edits_unseen_since(change.at);
        let open = open_since(unseen);
        Excuse::Race.covers(open.is_empty() && unseen < change.at && !open_since(change.at).is_empty());
        open
    };
    facts.changes.iter().filter(|change| is_for_routes(facts, change)).flat_map(check).collect()
}

/// Whether kflare wrote a tunnel's rules for routes, and not for a TunnelConfiguration.
pub(super) fn is_for_routes(facts: &History, change: &Change) -> bool {
    change.object == ObjectKind::TunnelConfiguration
        && change.who != OUT_OF_BAND
        && facts
            .claims(&change.id)
            .iter()
            .all(|claim| claim.life.kind != "TunnelConfiguration" || claim.life.at(change.at).is_none())
}

/// The protected requests that a tunnel leaves open now, also for lack of a write.
pub fn still_open(world: &World, facts: &History, tunnel: &str) -> Vec<String> {
    let (live, now) = (world.cloudflare.tunnel_configuration(tunnel).unwrap_or_default(), world.clock.now());
    Window { world, facts, from: now, to: now }.open_requests(&routes(facts), tunnel, &live, &live)
}

/// A rule's service, followed by the team and the audiences if it forwards only requests with a token.
pub fn outcome(rule: &Value) -> String {
    let (service, access) = (text(rule, "/service"), &rule["originRequest"]["access"]);
    let audiences: Vec<_> = items(access, "/audTag").iter().filter_map(Value::as_str).collect();
    if access["required"] != true || audiences.is_empty() {
        return service.to_owned();
    }
    behind(service, &format!("{}/{}", text(access, "/teamName"), audiences.join(",")))
}

/// The [`outcome`] for a service behind one of the [`logins`].
pub(super) fn behind(service: &str, login: &str) -> String {
    match login {
        _ if login == PUBLIC || service.starts_with("http_status:") => service.to_owned(),
        CLOSED => CLOSED.to_owned(),
        _ => format!("{service} behind {login}"),
    }
}

/// The period before a write, any state of which the operator may have acted on.
struct Window<'f> {
    world: &'f World,
    facts: &'f History,
    from: Timestamp,
    to: Timestamp,
}

/// A present or former route during a [`Window`]. A former one can have a rule during a handover, or if its owner is invalid.
struct Judged<'f> {
    route: &'f Route<'f>,
    is_protected: bool,
    /// It is paused, observed or not watched, and so keeps its rules.
    is_frozen: bool,
    /// It was declared for this tunnel throughout.
    is_due: bool,
    /// A rule would reach its Service. A published Gateway stops serving a former route by itself.
    is_reachable: bool,
}

impl<'f> Window<'f> {
    fn versions(&self, name: Name<'_>) -> Vec<&'f Value> {
        let versions = self.facts.other(name).into_iter().flat_map(|life| life.between(self.from, self.to));
        versions.filter(|it| !it.is_last || it.at >= self.from).map(|version| &*version.object).collect()
    }

    fn protects(&self, route: &Route<'_>) -> bool {
        let mut chain = route.chain.iter().map(|name| self.versions(*name));
        chain.any(|all| !all.is_empty() && all.iter().all(|one| access_keys(one).next().is_some()))
    }

    fn freezes(&self, route: &Route<'_>) -> bool {
        let watched = &self.world.options().operator.watched;
        let chain = route.chain.iter().skip(usize::from(route.is_published()));
        !watched.is_empty() && !watched.contains(route.owner[1])
            || chain.flat_map(|name| self.versions(*name)).any(|one| {
                annotation(one, names::PAUSED) == "true"
                    || annotation(one, names::MANAGEMENT_POLICY) == "observe"
            })
    }

    fn judge(&self, routes: &'f [(Route<'f>, [Timestamp; 2])], tunnel: &str) -> Vec<Judged<'f>> {
        let tunnel =
            self.world.cloudflare.tunnels().into_iter().find(|one| one["id"] == tunnel).unwrap_or_default();
        let may_have_rule = |route: &Route<'_>| !route.is_pending || route.is_behind_controller;
        let known = || routes.iter().filter(|(route, [start, _])| *start <= self.to && may_have_rule(route));
        let present = known().filter(|(_, [_, end])| *end > self.from);
        let present: Vec<_> = present.map(|(route, _)| (route.chain[0], self.protects(route))).collect();
        let judged = known().map(|(route, [start, end])| {
            // A former route follows its object, which may have another class or Gateway by now.
            let became =
                |is_protected| *end <= self.from && present.contains(&(route.chain[0], is_protected));
            Judged {
                route,
                is_protected: !became(false) && (became(true) || self.protects(route)),
                is_frozen: self.freezes(route),
                is_reachable: !route.is_published() || self.to < *end,
                is_due: *start <= self.from && self.to < *end && tunnel["name"] == route.tunnel,
            }
        });
        judged.collect()
    }

    fn open_requests(
        &self,
        routes: &'f [(Route<'f>, [Timestamp; 2])],
        tunnel: &str,
        old: &Value,
        new: &Value,
    ) -> Vec<String> {
        let Ok(rules) = Configuration::read(&new["config"]) else { return Vec::new() };
        let judged = self.judge(routes, tunnel);
        let requests: BTreeSet<_> = judged.iter().flat_map(|one| one.route.samples()).collect();
        let check = |(host, path): &(String, String)| {
            let rule = &new["config"]["ingress"][rules.rule_for(host, path.as_bytes())];
            let service = text(rule, "/service");
            if service.starts_with("http_status:") || outcome(rule) != service {
                return None;
            }
            let is_kept = items(old, "/config/ingress").contains(rule);
            let matching = judged.iter().filter(|one| one.route.matches(host, path));
            let (protected, mut public): (Vec<_>, Vec<_>) =
                matching.partition(|one| one.is_protected && !(one.is_frozen && is_kept));
            public.retain(|one| one.route.leads_to(service));
            // The rule does not say which Ingress a controller chooses, so `controllers` judges those.
            let open = protected.iter().filter(|one| !one.route.is_behind_controller).find(|one| {
                let yields =
                    |other: &&Judged<'_>| self.yields(one.route, other.route, text(rule, "/hostname"));
                one.is_reachable && one.route.leads_to(service) && public.is_empty()
                    || one.is_due && !one.is_frozen && !public.iter().any(yields)
            })?;
            let name = open.route.chain[0].join(" ");
            Some(format!("{host}{path} of the protected {name} is open at {}: {rule}", self.to))
        };
        // One example is enough for each configuration.
        requests.iter().find_map(check).into_iter().collect()
    }

    /// Whether a route was told that its host is another namespace's. An older one is, if it came to kflare's class later.
    fn was_refused(&self, route: &Route<'_>) -> bool {
        let mut events = self.facts.events().flat_map(|life| &life.versions);
        events.any(|event| {
            let about = ["kind", "namespace", "name"].map(|field| &event.object["involvedObject"][field]);
            event.object["reason"] == "HostNotAllowed"
                && about.into_iter().zip(route.chain[0]).all(|(part, own)| part == own)
        })
    }

    /// Whether a public route, with a rule for `hostname`, may take a request that a protected one also matches.
    fn yields(&self, protected: &Route<'_>, public: &Route<'_>, hostname: &str) -> bool {
        let is_tenant = public.chain[0][1] != protected.chain[0][1];
        if self.world.options().has_host_owners() && is_tenant {
            return true;
        }
        // By default, an Ingress is refused a path on the host of an older route in another namespace.
        let is_refused = protected.chain[0][0] == "Ingress"
            && protected.host == public.host
            && !protected.host.starts_with('*')
            && (public.created <= protected.created || self.was_refused(protected));
        if !self.world.options().shares_hosts() && is_tenant && Excuse::RefusedRoute.covers(is_refused) {
            return true;
        }
        let precision = |host: &str| host.trim_start_matches('*').len();
        if protected.is_published() && public.owner == protected.owner {
            let is_first = is_tenant && public.created <= protected.created;
            let rank = |route: &Route<'_>| (precision(route.host), route.narrowness());
            // A route protects its whole host, unless that is a tenant's. Then it protects the paths that only it serves.
            return match (protected.path, public.path) {
                ("", _) => {
                    precision(public.host) > precision(protected.host)
                        || public.host == protected.host && is_first
                }
                (_, "") => false,
                _ => rank(public) > rank(protected) || rank(public) == rank(protected) && is_tenant,
            };
        }
        // A published host competes with other routes as the prefix `/`.
        let rank = |host, route: &Route<'_>| {
            (precision(host), if route.is_published() { (1, false) } else { route.narrowness() })
        };
        let order = rank(hostname, public).cmp(&rank(protected.host, protected));
        order.is_gt()
            || order.is_eq()
                && (is_tenant || protected.is_published())
                && (public.created[1] <= protected.created[1] || protected.is_canary && is_tenant)
    }
}

/// What may stand before a host of an Ingress, a native route or a published Gateway after convergence: `TEAM/AUDIENCE`,
/// [`CLOSED`] or [`PUBLIC`]. There are several only where routes or Gateways disagree, and [`still_open`] judges each path.
pub(super) fn logins(world: &World, present: &[Route<'_>], owner: Name<'_>, host: &str) -> BTreeSet<String> {
    let mut reached: Vec<_> = present.iter().filter(|route| route.owner == owner).collect();
    reached.retain(|route| route.host == host || route.is_published() && includes(route.host, host));
    reached.dedup_by_key(|route| (&route.chain, route.host));
    let asking = |[kind, namespace, name]: &Name<'_>| {
        world.kubernetes.get(kind, Some(namespace), name).filter(|one| access_keys(one).next().is_some())
    };
    // The class of a published Gateway requires an application for each host, not for each route.
    let is_required = reached.iter().any(|route| route.chain.last().and_then(asking).is_some());
    let of_route = |route: &&Route<'_>| {
        let nearest =
            route.chain[..route.chain.len() - usize::from(route.is_published())].iter().find_map(asking)?;
        Some(login(world, &nearest, host).unwrap_or_else(|| CLOSED.to_owned()))
    };
    let naming = || reached.iter().filter(|route| route.host == host);
    let home = home(present, owner, host);
    let mut logins: BTreeSet<_> =
        naming().filter(|route| route.chain[0][1] == home).filter_map(of_route).collect();
    if logins.is_empty() {
        logins = naming().filter_map(of_route).filter(|login| login != CLOSED).collect();
    } else if logins.len() > 1 && owner[0] == "Gateway" {
        logins = [CLOSED.to_owned()].into();
    }
    let disagrees = |route| {
        of_route(route).map_or(!route.is_published() && !logins.is_empty(), |own| !logins.iter().eq([&own]))
    };
    let is_disputed = reached.iter().any(disagrees);
    logins.extend(logins.is_empty().then(|| if is_required { CLOSED } else { PUBLIC }.to_owned()));
    logins.extend(is_disputed.then(|| CLOSED.to_owned()));
    // A new route that says nothing waits for the login that another one asks for.
    let is_waiting = |route: &&Route<'_>| {
        let object = |[kind, namespace, name]: Name<'_>| {
            world.kubernetes.get(kind, Some(namespace), name).unwrap_or_default()
        };
        !login_model::says_public(&object(route.chain[0]))
            && present
                .iter()
                .any(|other| other.host == host && login_model::is_annotated(&object(other.chain[0])))
    };
    logins.extend(naming().any(is_waiting).then(|| CLOSED.to_owned()));
    // Which routes the application of `kflare.dev/login` must serve, and for whom, is judged in `logins`.
    for application in
        login_model::applications(world).iter().filter(|found| login_model::host_of(found) == host)
    {
        logins.extend(token_check(world, application, host).into_iter().chain([CLOSED.to_owned()]));
    }
    logins
}

/// The namespace of an owner's host. A published host belongs to that of its oldest route.
pub(super) fn home<'f>(present: &[Route<'f>], owner: Name<'f>, host: &str) -> &'f str {
    let naming =
        present.iter().filter(|route| route.owner == owner && route.host == host && !route.is_pending);
    naming.map(|route| (route.created, route.chain[0][1])).min().map_or(owner[1], |(_, namespace)| namespace)
}

/// The team and audience of the application that an object names, if Cloudflare has it for this host.
fn login(world: &World, object: &Value, host: &str) -> Option<String> {
    let namespace = Some(text(object, "/metadata/namespace"));
    let resource = world.kubernetes.get("AccessApplication", namespace, annotation(object, ACCESS))?;
    token_check(world, &resource, host)
}

fn token_check(world: &World, resource: &Value, host: &str) -> Option<String> {
    // A renamed application has no object until its predecessor, which has the same spec, is deleted.
    let is_twin = |other: &&Value| {
        (&other["kind"], &other["metadata"]["namespace"], &other["spec"])
            == (&resource["kind"], &resource["metadata"]["namespace"], &resource["spec"])
    };
    let all = world.resources();
    let ids = [resource].into_iter().chain(all.iter().map(|(_, other)| other).filter(is_twin));
    let id = ids
        .map(|holder| text(holder, "/status/cloudflareMetadata/applicationID"))
        .find(|id| !id.is_empty())?;
    let live = world.cloudflare.objects_of("access-application").into_iter().find(|one| one.id == id)?.json;
    // A wildcard of Access covers one label.
    let wildcard = format!("*.{}", host.split_once('.')?.1);
    // The login of a host whose `/` is public has only paths.
    let is_covered = login_model::is_login(resource)
        || items(&live, "/destinations").iter().any(|one| one["uri"] == host || one["uri"] == wildcard);
    is_covered.then(|| format!("{TEAM}/{}", text(&live, "/aud")))
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use serde_json::json;

    use super::*;
    use crate::scenario::{Mode, Runner, Script, simulate};

    /// Whether the checker objects if kflare writes this rule after the steps.
    fn objects_to(steps: &str, rule: &Value) -> bool {
        let text = format!("world gateway=on stopped\ncf create tunnel edge config_src=cloudflare\n{steps}");
        let script = Script::parse("test", Path::new("../../scenarios/gateway"), &text).unwrap();
        let run = async {
            let mut runner = Runner::new(script, Mode { history: true, ..Mode::default() }).unwrap();
            runner.run().await.unwrap();
            let api = &runner.world.cloudflare;
            let config = json!({ "ingress": [rule, { "service": "http_status:404" }] });
            api.configure_tunnel(api.tunnels()[0]["id"].as_str().unwrap(), &config).unwrap();
            let mut facts = History::of(&runner.world);
            facts.changes.last_mut().unwrap().who = "kflare".to_owned();
            !opened(&runner.world, &facts).is_empty()
        };
        simulate(run).unwrap()
    }

    #[test]
    fn a_watch_that_hangs_hides_only_later_edits() {
        let open =
            json!({ "hostname": "web.example.com", "service": "http://web.default.svc.cluster.local:80" });
        let protect = "annotate ingress/web kflare.dev/access=login";
        let hang = "fault kubernetes watch-stale WATCH at ingresses\nannotate ingress/web note=any";
        for (first, second, is_open) in [(protect, hang, true), (hang, protect, false)] {
            let steps = ["apply ../ingress/class.yaml ../ingress/web.yaml\nstart", first, second, "crash"];
            assert_eq!(objects_to(&steps.join("\nadvance 5s\n"), &open), is_open, "{first}");
        }
    }

    #[test]
    fn only_the_route_of_an_older_namespace_may_answer_for_a_protected_ingress() {
        let backend = json!({ "service": { "name": "web", "port": { "number": 80 } } });
        let paths = json!([{ "path": "/admin", "pathType": "Prefix", "backend": backend }]);
        let admin = json!({
            "apiVersion": "networking.k8s.io/v1", "kind": "Ingress",
            "metadata": { "name": "admin", "namespace": "kflare-system", "annotations": { ACCESS: "login" } },
            "spec": { "ingressClassName": "cloudflare-tunnel", "rules": [{ "host": "web.example.com", "http": { "paths": paths } }] },
        });
        let (admin, web) = (format!("apply {admin}"), "apply ../ingress/web.yaml");
        let open =
            json!({ "hostname": "web.example.com", "service": "http://web.default.svc.cluster.local:80" });
        for (first, second, is_open) in [(web, &*admin, false), (&admin, web, true)] {
            let steps = format!("apply ../ingress/class.yaml\n{first}\nadvance 5s\n{second}\nadvance 5s");
            assert_eq!(objects_to(&steps, &open), is_open, "{first}");
        }
        crate::checker::excuses::assert_refused(&[Excuse::RefusedRoute]);
    }

    #[test]
    fn a_gateway_that_is_being_deleted_serves_no_protected_route_openly() {
        let open =
            json!({ "hostname": "a.example.com", "service": "http://web.default.svc.cluster.local:80" });
        for (annotations, is_open) in [(json!({ ACCESS: "login" }), true), (json!({}), false)] {
            let edit = json!({ "metadata": { "annotations": annotations }, "spec": { "hostnames": ["a.example.com"] } });
            let steps = format!(
                "apply base.yaml native.yaml\npatch gateway/public {}\ndelete gateway/public\nadvance 1s\npatch httproute/web {edit}\nadvance 10ms",
                json!({ "metadata": { "finalizers": ["example.com/hold"] } })
            );
            assert_eq!(objects_to(&steps, &open), is_open, "{annotations}");
        }
    }

    #[test]
    fn a_write_that_leaves_a_protected_request_open_is_found() {
        let (ingress, native) =
            ("apply ../ingress/class.yaml ../ingress/web.yaml", "apply base.yaml native.yaml");
        let published = r#"apply base.yaml native.yaml
            patch gateway/public {"spec": {"gatewayClassName": "other"}}
            annotate gateway/public kflare.dev/publish-through=tunnel
            patch httproute/web status {"parents": [{"parentRef": {"name": "public"}, "conditions": [{"status": "True"}]}]}"#;
        let renamed = format!(
            "{native}\npatch httproute/web {}",
            json!({ "spec": { "hostnames": ["a.example.com"] } })
        );
        let open =
            json!({ "hostname": "web.example.com", "service": "http://web.default.svc.cluster.local:80" });
        let broader = json!({ "hostname": "*.example.com", "service": "http://other:80" });
        let mut checked = open.clone();
        checked["originRequest"]["access"] = json!({ "required": true, "teamName": TEAM, "audTag": ["a"] });
        for (setup, annotation, rule, is_open) in [
            (ingress, "ingress/web kflare.dev/access=login", &checked, false),
            (ingress, "ingress/web kflare.dev/access=login", &open, true),
            (ingress, "ingress/web kflare.dev/acess=login", &broader, true),
            (ingress, "ingressclass/cloudflare-tunnel kflare.dev/require-access=true", &open, true),
            (native, "gateway/public kflare.dev/access=login", &open, true),
            (&renamed, "httproute/web kflare.dev/access=login", &open, true),
            (published, "httproute/web kflare.dev/access=login", &broader, true),
        ] {
            let steps = format!("{setup}\nannotate {annotation}\nadvance 10ms");
            assert_eq!(objects_to(&steps, rule), is_open, "{steps}\n{rule}");
        }
    }
}
