//! The sandbox's table of objects: one row per object with its Ready condition.
//!
//! An Ingress has no Ready condition. It counts as Ready once it has an address, or on a published class once it is in sync,
//! and shows its latest Warning until then. An object of Gateway API counts as Ready unless one of its conditions reports a
//! problem. No object is Ready while one of its hosts is down.

use std::collections::{BTreeMap, BTreeSet};

use harness::world::{World, gateway};
use kinds::json::{items, text};
use kinds::names::gateway::{CONTROLLER, PUBLISH_THROUGH};
use kinds::names::ingress::{FINALIZER, LEGACY_CLASS};
use kinds::names::routing::POOL_KIND;
use kinds::{Key, Reason, Resource, names};
use model::MemberId;
use serde_json::{Value, json};
use trace::{Affected, Facts, Summary};

use crate::manifest::usage::CHART_CLASS;
use crate::output::table::{Cell, TableStyle, least, lines};
use crate::output::terminal::{Tone, harmless};

/// The one built-in kind that the table lists.
const INGRESS: &str = "Ingress";

/// The value of every condition field before the first reconcile.
const NO_CONDITION: &str = "";

/// The sandbox runs no Pods, so it cannot tell whether a tunnel would be connected. These reasons take no host down.
pub(super) const WITHOUT_PODS: [Reason; 3] =
    [Reason::ConnectorUnavailable, Reason::NoHealthyPool, Reason::TunnelDown];

const HEADING: [&str; 5] = ["KIND", "NAME", "READY", "REASON", "MESSAGE"];

/// The kinds that a short table prefers among Ready objects, so that the first screen shows what kflare is for.
const PROMINENT: [&str; 10] = [
    "CloudflareAccount",
    "Zone",
    "DNSRecord",
    "Tunnel",
    INGRESS,
    "HTTPRoute",
    "AccessApplication",
    "WorkerScript",
    "R2Bucket",
    "WAFCustomRule",
];

/// An object and its Ready condition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Row {
    pub(crate) kind: &'static str,
    /// Empty for cluster-scoped objects.
    pub(crate) namespace: String,
    pub(crate) name: String,
    /// `True`, `False`, `Unknown`, or empty.
    pub(crate) ready: String,
    pub(crate) reason: String,
    pub(crate) message: String,
    pub(crate) is_deleting: bool,
}

impl Row {
    fn new(kind: &'static str, object: &Value) -> Self {
        let resource: Resource = serde_json::from_value(object.clone()).unwrap_or_default();
        let word = |field: &str| {
            let value =
                resource.condition().and_then(|condition| condition.get(field)).and_then(Value::as_str);
            value.unwrap_or(NO_CONDITION).to_owned()
        };
        Self {
            kind,
            namespace: resource.metadata.namespace.clone(),
            name: resource.metadata.name.clone(),
            ready: word("status"),
            reason: word("reason"),
            message: word("message"),
            is_deleting: resource.is_deleting(),
        }
    }

    /// Builds an Ingress's row from its status and the cluster's Events.
    fn ingress(object: &Value, events: &[Value]) -> Self {
        let mut row = Self::new(INGRESS, object);
        let texts = |pointer: &str, field: &str| {
            let items = object.pointer(pointer).and_then(Value::as_array).into_iter().flatten();
            items.filter_map(|item| item[field].as_str()).collect::<Vec<_>>().join(", ")
        };
        let address = texts("/status/loadBalancer/ingress", "hostname");
        if !address.is_empty() && is_served(object) {
            (row.ready, row.message) =
                ("True".to_owned(), format!("{} at {address}", texts("/spec/rules", "host")));
        } else if let Some(warning) = warning(&object["metadata"]["uid"], events) {
            let text = |field: &str| warning[field].as_str().unwrap_or_default().to_owned();
            (row.ready, row.reason, row.message) = ("False".to_owned(), text("reason"), text("note"));
        }
        row
    }

    /// Builds the row of an Ingress or a Gateway whose class is missing, and is the chart's or resembles one that exists. Other
    /// missing classes are usually installed with their controllers.
    fn with_missing_class(kind: &'static str, object: &Value, classes: &[Value]) -> Option<Self> {
        let field = if kind == INGRESS { "ingressClassName" } else { "gatewayClassName" };
        let name = object["spec"][field].as_str().filter(|_| !is_served(object))?;
        let names = || classes.iter().filter_map(|class| class["metadata"]["name"].as_str());
        if names().any(|known| known == name) {
            return None;
        }
        let advice = match kinds::spelling::nearest(name, names().chain([CHART_CLASS])) {
            _ if name == CHART_CLASS => "the sandbox supplies it only if a file of -f names it".to_owned(),
            Some(meant) => format!("did you mean {meant}?"),
            None => return None,
        };
        let message = format!("{kind}Class {name} does not exist; {advice}");
        Some(Self { ready: "False".to_owned(), message, ..Self::new(kind, object) })
    }

    /// Builds the row of an HTTPRoute whose Gateway is missing, and resembles one of `gateways` or has its name in another namespace.
    /// Other missing Gateways usually belong to another team's manifests.
    fn with_missing_gateway(route: &Value, gateways: &[Value]) -> Option<Self> {
        let row = Self::new("HTTPRoute", route);
        let keys = Vec::from_iter(gateways.iter().map(|gateway| Self::new("Gateway", gateway)));
        let is_gateway = |parent: &&Value| parent["kind"].as_str().is_none_or(|kind| kind == "Gateway");
        let message = items(&route["spec"], "parentRefs").iter().filter(is_gateway).find_map(|parent| {
            let (namespace, name) =
                (parent["namespace"].as_str().unwrap_or(&row.namespace), text(parent, "name"));
            if keys.iter().any(|key| key.namespace == namespace && key.name == name) {
                return None;
            }
            let nearest = kinds::spelling::nearest(name, keys.iter().map(|key| key.name.as_str()))?;
            let meant =
                keys.iter().filter(|key| key.name == nearest).max_by_key(|key| key.namespace == namespace)?;
            Some(format!("Gateway {namespace}/{name} does not exist; did you mean {}?", meant.key()))
        })?;
        Some(Self { ready: "False".to_owned(), message, ..row })
    }

    /// Builds the row of an object of Gateway API from its first problem, or else from its last condition.
    fn gateway(kind: &'static str, object: &Value) -> Self {
        let conditions = || gateway::conditions(object).flatten();
        let problem = conditions().find(|condition| gateway::is_problem(condition));
        let mut row = Self::new(kind, object);
        if let Some(shown) = problem.or_else(|| conditions().last()) {
            let text = |field: &str| shown[field].as_str().unwrap_or_default().to_owned();
            let ready = if problem.is_some() && shown["status"] == "True" {
                "False".to_owned()
            } else {
                text("status")
            };
            (row.ready, row.reason, row.message) = (ready, text("reason"), text("message"));
        }
        row
    }

    pub(crate) fn is_ready(&self) -> bool {
        self.ready == "True" && !self.is_deleting
    }

    /// Whether Cloudflare is still carrying out an asynchronous write for the object.
    pub(crate) fn awaits_operation(&self) -> bool {
        let fields = kinds::kind(self.kind).map_or(&[][..], |kind| kind.fields);
        fields.iter().filter_map(|field| field.own_call?.operation).any(|it| it.reason.name() == self.reason)
    }

    /// Whether the object has not been reconciled yet.
    pub(crate) fn is_untouched(&self) -> bool {
        self.ready.is_empty() && !self.is_deleting
    }

    /// `namespace/name`, or the name alone.
    pub(crate) fn key(&self) -> String {
        if self.namespace.is_empty() {
            self.name.clone()
        } else {
            format!("{}/{}", self.namespace, self.name)
        }
    }

    /// `Kind namespace/name: Ready=False Reason: message`.
    pub(crate) fn sentence(&self) -> String {
        let mut sentence = format!("{} {}: {}", self.kind, self.key(), self.state());
        if !self.message.is_empty() {
            sentence.push_str(": ");
            sentence.push_str(&self.message);
        }
        harmless(&sentence).into_owned()
    }

    fn state(&self) -> String {
        let deleting = if self.is_deleting { ", being deleted" } else { "" };
        if self.ready.is_empty() {
            return format!("not reconciled yet{deleting}");
        }
        let reason = if self.reason.is_empty() { String::new() } else { format!(" {}", self.reason) };
        format!("Ready={}{reason}{deleting}", self.ready)
    }

    /// The key without its namespace, for narrow terminals.
    fn brief_key(&self) -> String {
        if self.namespace.is_empty() { self.name.clone() } else { format!("…/{}", self.name) }
    }

    /// A table of limited width omits the message of a Ready object, which would only be cut off.
    fn cells(&self, key: String, look: TableStyle) -> [Cell; 5] {
        let tone = match self.ready.as_str() {
            "True" => Tone::Good,
            "False" => Tone::Bad,
            _ => Tone::Unsure,
        };
        let ready = if self.ready.is_empty() { "-" } else { self.ready.as_str() };
        let reason =
            if self.is_deleting { format!("{} (deleting)", self.reason) } else { self.reason.clone() };
        let message = if self.is_ready() && look.columns.is_some() { "" } else { self.message.as_str() };
        [self.kind.into(), key.into(), Cell::new(ready, tone), reason.into(), message.into()]
    }
}

/// Returns a row for each of kflare's resources, parents first, then for the Ingresses and Gateway API objects that it serves.
pub(crate) fn all(world: &World) -> Vec<Row> {
    let mut rows: Vec<Row> = world.resources().iter().map(|(kind, object)| Row::new(kind, object)).collect();
    let facts = world.operator().map(|operator| operator.shared().facts(true));
    let ingresses = world.kubernetes.list(INGRESS);
    let classes = world.kubernetes.list("IngressClass");
    let served = Vec::from_iter(ingresses.iter().filter(|one| is_served(one) || is_published(one, &classes)));
    if !served.is_empty() {
        let events = world.kubernetes.list("Event");
        for ingress in served {
            let mut row = Row::ingress(ingress, &events);
            let id = MemberId { kind: INGRESS, key: Key::new(&row.namespace, &row.name) };
            if !is_served(ingress) && facts.as_ref().is_some_and(|facts| facts.is_synced(&id)) {
                let message = "published through its controller".to_owned();
                row = Row { ready: "True".to_owned(), reason: String::new(), message, ..row };
            }
            rows.push(row);
        }
    }
    rows.extend(ingresses.iter().filter_map(|one| Row::with_missing_class(INGRESS, one, &classes)));
    let (classes, gateways) = (world.kubernetes.list("GatewayClass"), world.kubernetes.list("Gateway"));
    rows.extend(gateways.iter().filter_map(|one| Row::with_missing_class("Gateway", one, &classes)));
    let is_our_class = |name: &Value| {
        classes
            .iter()
            .any(|class| class["metadata"]["name"] == *name && class["spec"]["controllerName"] == CONTROLLER)
    };
    for kind in gateway::KINDS {
        let ours = world.kubernetes.list(kind).into_iter().filter(|one| match kind {
            "GatewayClass" => is_our_class(&one["metadata"]["name"]),
            "Gateway" => is_our_class(&one["spec"]["gatewayClassName"]),
            _ => gateway::conditions(one).next().is_some(),
        });
        rows.extend(ours.map(|one| Row::gateway(kind, &one)));
    }
    let routes = world.kubernetes.list("HTTPRoute");
    let unattached = routes.iter().filter(|route| gateway::conditions(route).next().is_none());
    rows.extend(unattached.filter_map(|route| Row::with_missing_gateway(route, &gateways)));
    if let Some(facts) = &facts {
        mark_down(&mut rows, facts);
    }
    rows
}

/// Makes each object with a host that is down not Ready, and adds it if only a DNSPublisher serves it.
fn mark_down(rows: &mut Vec<Row>, facts: &Facts) {
    let mut down = Summary::of(facts).down;
    down.retain(|host| !WITHOUT_PODS.contains(&host.reason));
    let id = |row: &Row| MemberId { kind: row.kind, key: Key::new(&row.namespace, &row.name) };
    let positions = BTreeMap::from_iter(rows.iter().map(id).zip(0..));
    for hosts in down.chunk_by(|a, b| a.object == b.object) {
        let Affected { object, host, reason, message, .. } = &hosts[0];
        let more = (hosts.len() > 1).then(|| format!(" ({} of its hosts are down)", hosts.len()));
        let row = Row {
            kind: object.kind,
            namespace: object.key.namespace.to_string(),
            name: object.key.name.to_string(),
            ready: "False".to_owned(),
            reason: reason.name().to_owned(),
            message: format!("{host} is down: {message}{}", more.unwrap_or_default()),
            is_deleting: false,
        };
        match positions.get(object).map(|at: &usize| &mut rows[*at]) {
            Some(old) if old.is_ready() => *old = row,
            Some(_) => {}
            // The sandbox lacks the classes and Gateways of the real cluster's other controllers.
            None if *reason == Reason::NotAccepted => {}
            None => rows.push(row),
        }
    }
}

/// Retries, once, each pool that looked for a tunnel by its name before a Tunnel had created it. By itself it would wait for a
/// minute. Returns whether there was one.
pub(crate) fn retry_pools(rows: &[Row], world: &World) -> bool {
    let version = world.kubernetes.resource_version();
    for row in rows.iter().filter(|row| row.kind == POOL_KIND && row.reason == Reason::TunnelNotFound.name())
    {
        let patch = json!({ "metadata": { "annotations": { names::RECONCILE_AT: "once" } } });
        // A pool that is gone needs no retry.
        let _ = world.kubernetes.patch(POOL_KIND, Some(&row.namespace), &row.name, patch);
    }
    world.kubernetes.resource_version() != version
}

fn is_served(ingress: &Value) -> bool {
    let finalizers = ingress["metadata"]["finalizers"].as_array();
    finalizers.is_some_and(|all| all.iter().any(|one| one == FINALIZER))
}

/// Whether an Ingress of another controller's class asks to be published.
fn is_published(ingress: &Value, classes: &[Value]) -> bool {
    let own = &ingress["metadata"]["annotations"];
    let name = ingress["spec"].get("ingressClassName").unwrap_or(&own[LEGACY_CLASS]);
    let asks =
        own[names::LOGIN].is_string() || own[names::ACCESS].is_string() || own[names::PUBLIC] == "true";
    let mut named = classes.iter().map(|class| &class["metadata"]).filter(|class| class["name"] == *name);
    asks && named.any(|class| class["annotations"][PUBLISH_THROUGH].is_string())
}

/// Returns the latest Warning Event of an object.
fn warning<'e>(uid: &Value, events: &'e [Value]) -> Option<&'e Value> {
    let about = events.iter().filter(|event| event["type"] == "Warning" && event["regarding"]["uid"] == *uid);
    about.max_by_key(|event| {
        let last = event.pointer("/series/lastObservedTime").or_else(|| event.get("eventTime"));
        last.and_then(Value::as_str)
    })
}

/// Formats the rows as a table. If it is too wide, messages are truncated first, then namespaces.
pub(crate) fn table(rows: &[Row], look: TableStyle) -> Vec<String> {
    let whole: Vec<_> = rows.iter().map(|row| row.cells(row.key(), look)).collect();
    if look.columns.is_none_or(|columns| least(HEADING, &whole) <= columns) {
        return lines(HEADING, &whole, look);
    }
    let brief: Vec<_> = rows.iter().map(|row| row.cells(row.brief_key(), look)).collect();
    lines(HEADING, &brief, look)
}

/// Formats a table of at most `most` lines. If not all rows fit, those that are not Ready come first, and then
/// one of each kind.
pub(crate) fn short_table(rows: &[Row], most: usize, look: TableStyle) -> Vec<String> {
    let room = most.saturating_sub(1);
    if rows.len() <= room {
        return table(rows, look);
    }
    let mut seen = BTreeSet::new();
    let place = |kind| PROMINENT.iter().position(|it| *it == kind).unwrap_or(PROMINENT.len());
    let mut rank = |row: &Row| row.is_ready().then(|| (!seen.insert(row.kind), place(row.kind)));
    let mut ranked = Vec::from_iter(rows.iter().map(|row| (rank(row), row)));
    ranked.sort_by_key(|(rank, _)| *rank);
    let mut sorted = Vec::from_iter(ranked.into_iter().map(|(_, row)| row.clone()));
    let shown = room.saturating_sub(1);
    let rest = sorted.split_off(shown.min(sorted.len()));
    let ready = rest.iter().filter(|row| row.is_ready()).count();
    let mut lines = table(&sorted, look);
    lines.push(Tone::Faint.paint(&format!("and {} more, {ready} of them Ready", rest.len()), look.colour));
    lines
}

#[cfg(test)]
mod tests {
    use expect_test::expect;
    use serde_json::json;

    use super::*;

    fn row(name: &str, ready: &str, reason: &str, message: &str) -> Row {
        let mut object = json!({ "metadata": { "name": name, "namespace": "default" } });
        if !ready.is_empty() {
            let condition = json!({ "type": "Ready", "status": ready, "reason": reason, "message": message });
            object["status"] = json!({ "conditions": [condition] });
        }
        Row::new("DNSRecord", &object)
    }

    #[test]
    fn a_row_is_a_sentence() {
        assert_eq!(row("a", "", "", "").sentence(), "DNSRecord default/a: not reconciled yet");
        assert_eq!(row("a", "True", "Synced", "").sentence(), "DNSRecord default/a: Ready=True Synced");
        let held = row("a", "False", "ZoneNotFound", "there is\nno Zone \u{1b}[2J");
        assert_eq!(
            held.sentence(),
            "DNSRecord default/a: Ready=False ZoneNotFound: there is no Zone \\u{1b}[2J"
        );
    }

    #[test]
    fn an_ingress_is_ready_with_its_address_and_says_why_it_has_none() {
        let mut shop = json!({
            "metadata": { "name": "shop", "namespace": "default", "uid": "1", "finalizers": [FINALIZER] },
            "spec": { "rules": [{ "host": "shop.example.com" }, { "host": "www.example.com" }] },
        });
        let warned = |uid: &str, at: &str, note: &str| {
            json!({
                "type": "Warning", "regarding": { "uid": uid }, "eventTime": at, "reason": "TransformFailed", "note": note,
            })
        };
        let events = [
            warned("1", "2026-01-01T00:00:02.000000Z", "a bad annotation"),
            warned("1", "2026-01-01T00:00:01.000000Z", "before"),
            warned("2", "2026-01-01T00:00:03.000000Z", "of another"),
        ];
        assert_eq!(Row::ingress(&shop, &[]).sentence(), "Ingress default/shop: not reconciled yet");
        assert_eq!(
            Row::ingress(&shop, &events).sentence(),
            "Ingress default/shop: Ready=False TransformFailed: a bad annotation"
        );
        shop["status"] = json!({ "loadBalancer": { "ingress": [{ "hostname": "1.cfargotunnel.com" }] } });
        let row = Row::ingress(&shop, &events);
        assert!(row.is_ready(), "{row:?}");
        assert_eq!(row.message, "shop.example.com, www.example.com at 1.cfargotunnel.com");
    }

    #[test]
    fn a_route_with_a_dropped_rule_is_not_ready() {
        let condition = |name| json!({ "type": name, "status": "True", "reason": name });
        let ready = |names: [&'static str; 2]| {
            let parent = json!({ "controllerName": CONTROLLER, "conditions": names.map(condition) });
            Row::gateway("HTTPRoute", &json!({ "status": { "parents": [parent] } })).ready
        };
        assert_eq!(
            [["Accepted", "ResolvedRefs"], ["PartiallyInvalid", "Accepted"]].map(ready),
            ["True", "False"]
        );
    }

    #[test]
    fn the_namespace_gives_way_after_the_message_and_before_the_name() {
        let rows = [row("www-of-the-shop", "False", "ZoneNotReady", "the Zone is not Ready")];
        let shown = |columns| table(&rows, TableStyle { columns, colour: false }).remove(1);
        assert_eq!(
            shown(None),
            "DNSRecord  default/www-of-the-shop  False  ZoneNotReady  the Zone is not Ready"
        );
        assert_eq!(shown(Some(70)), "DNSRecord  default/www-of-the-shop  False  ZoneNotReady  the Zone is …");
        assert_eq!(shown(Some(63)), "DNSRecord  …/www-of-the-shop  False  ZoneNotReady  the Zone is…");
    }

    #[test]
    fn what_is_not_ready_is_never_cut_first() {
        let mut rows: Vec<Row> = (0..8).map(|n| row(&format!("r{n}"), "True", "Synced", "in sync")).collect();
        rows.push(row("late", "False", "ZoneNotReady", "the Zone is not Ready"));
        let look = TableStyle { columns: Some(60), colour: false };
        expect![[r#"
            KIND       NAME          READY  REASON        MESSAGE
            DNSRecord  default/late  False  ZoneNotReady  the Zone is n…
            DNSRecord  default/r0    True   Synced
            and 7 more, 7 of them Ready"#]]
        .assert_eq(&short_table(&rows, 4, look).join("\n"));
        assert_eq!(short_table(&rows, 10, look).len(), 10);
        rows.extend(["Queue", "Zone"].map(|kind| Row { kind, ..row("other", "True", "Synced", "") }));
        let lines = short_table(&rows, 6, look);
        assert_eq!(
            Vec::from_iter(lines[2..5].iter().filter_map(|it| it.split(' ').next())),
            ["Zone", "DNSRecord", "Queue"]
        );
    }
}
