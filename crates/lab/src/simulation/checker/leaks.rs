//! Checks that no secret is exposed, that the operator stays within its API call budget, and that no request has an
//! invalid path.

use std::collections::{BTreeMap, VecDeque};

use cf_api::limits::{OWN_LIMIT, RATE_WINDOW};
use harness::checker::history::History;
use harness::checker::object::{items, text};
use harness::world::World;
use jiff::{SignedDuration, Timestamp};
use sandbox::fault::Fault;
use sandbox::request_log::Line;
use serde_json::Value;

/// The secrets of every world and of the scenarios' fixtures have this in them.
pub(in crate::simulation) const SECRET_MARKER: &str = "ThatNoOutputMayEverShow";

/// A supplied secret that is shorter could occur in a message by chance.
const SECRET_LENGTH_MIN: usize = 12;

/// The products whose objects hold a secret that a user supplies, and where.
const SUPPLIED: [(&str, &str); 7] = [
    ("access-identity-provider", "/config/client_secret"),
    ("logpush-job", "/destination_conf"),
    ("logpush-job", "/ownership_challenge"),
    ("notification-webhook", "/url"),
    ("notification-webhook", "/secret"),
    ("hyperdrive", "/origin/password"),
    ("hyperdrive", "/origin/access_client_secret"),
];

/// All of it.
pub(super) fn exposed(world: &World) -> Vec<String> {
    let mut requests = world.cloudflare.log().lines();
    let mut broken = leaked_secrets(world, &requests);
    if world.cloudflare.switches().list_operations_exclusive {
        // This 429 says that another list is being written, and not that the rate limit is reached.
        requests.retain(|line| line.status != 429 || !line.route.ends_with("/items"));
    }
    broken.extend(budget_violations(&requests));
    broken.extend(unroutable_requests(&requests));
    broken
}

/// Secrets in anything that is written down, Secrets themselves apart.
fn leaked_secrets(world: &World, requests: &[Line]) -> Vec<String> {
    let mut broken = Vec::new();
    let mut look = |place: &str, text: &str| {
        if text.contains(SECRET_MARKER) {
            broken.push(format!("a secret is shown in {place}"));
        }
    };
    for (kind, object) in world.resources() {
        look(kind, &object.to_string());
    }
    for event in world.kubernetes.list("Event") {
        look("an Event", &event.to_string());
    }
    if let Some(operator) = world.operator() {
        look("the metrics", &operator.shared().measured());
    }
    for line in requests.iter().chain(&world.kubernetes.log().lines()) {
        look("the path of a request", &line.path);
    }
    broken
}

/// Secrets in any status, annotation or Event that ever existed, including the values that Workers and the objects
/// in [`SUPPLIED`] hold.
pub(super) fn in_history(world: &World, facts: &History) -> Vec<String> {
    let workers = world.cloudflare.objects_of("worker");
    let bindings = workers.iter().flat_map(|worker| items(&worker.json, "/bindings"));
    let values =
        bindings.filter(|binding| binding["type"] == "secret_text").map(|binding| text(binding, "/text"));
    let holders = SUPPLIED.map(|(product, place)| (world.cloudflare.objects_of(product), place));
    let supplied = holders.iter().flat_map(|(objects, place)| objects.iter().map(|it| text(&it.json, place)));
    let values = values.chain(supplied);
    let secrets: Vec<&str> =
        values.filter(|value| value.len() >= SECRET_LENGTH_MIN).chain([SECRET_MARKER]).collect();
    let shows = |object: &Value| {
        let mut parts = object.as_object().into_iter().flatten();
        parts.any(|(name, part)| name != "spec" && contains(part, &secrets))
    };
    let lives = facts.lives.values().chain(facts.events());
    let leaking = lives.filter(|life| life.versions.iter().any(|version| shows(&version.object)));
    leaking.map(|life| format!("a secret was shown in {}", life.name())).collect()
}

fn contains(value: &Value, secrets: &[&str]) -> bool {
    match value {
        Value::String(text) => secrets.iter().any(|secret| text.contains(secret)),
        Value::Array(items) => items.iter().any(|item| contains(item, secrets)),
        Value::Object(members) => members.values().any(|member| contains(member, secrets)),
        _ => false,
    }
}

/// More requests in a window than kflare allows itself, or an answer that says that somebody had too many. A refused
/// request was sent, too, so it counts.
pub(super) fn budget_violations(requests: &[Line]) -> Vec<String> {
    let span = SignedDuration::try_from(RATE_WINDOW).unwrap_or(SignedDuration::MAX);
    let own_limit = usize::try_from(OWN_LIMIT).unwrap_or(usize::MAX);
    let mut windows: BTreeMap<&str, VecDeque<Timestamp>> = BTreeMap::new();
    let mut too_many: BTreeMap<&str, String> = BTreeMap::new();
    for line in requests.iter().filter(|line| !line.subject.is_empty()) {
        let window = windows.entry(&line.subject).or_default();
        while window.front().is_some_and(|first| line.at.duration_since(*first) >= span) {
            window.pop_front();
        }
        window.push_back(line.at);
        if window.len() > own_limit {
            too_many.entry(&line.subject).or_insert_with(|| {
                format!(
                    "{} requests of {} in the five minutes before {}",
                    window.len(),
                    line.subject,
                    line.at
                )
            });
        }
    }
    let was_ordered =
        |line: &Line| matches!(line.fault, Some(Fault::TooManyRequests | Fault::TooManyRequestsBare));
    let refused = requests.iter().filter(|line| line.status == 429 && !was_ordered(line));
    let refused =
        refused.map(|line| format!("refused as one too many at {}: {} {}", line.at, line.method, line.path));
    too_many.into_values().chain(refused).collect()
}

/// Reports requests that match no API route, for example because an ID is empty or malformed.
fn unroutable_requests(requests: &[Line]) -> Vec<String> {
    let lost = requests.iter().filter(|line| line.route == "(no route)" || line.path.contains("//"));
    lost.map(|line| format!("a call to nowhere: {} {}", line.method, line.path)).collect()
}
