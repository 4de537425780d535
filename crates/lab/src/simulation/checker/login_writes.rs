//! Checks the writes that create and delete the applications of `kflare.dev/login`. That an annotated route is never public
//! is checked in `access`, as for every protected route.

use std::collections::BTreeMap;
use std::time::Duration;

use harness::checker::access::outcome;
use harness::checker::excuses::Excuse;
use harness::checker::history::{History, Versions, before, named_ids};
use harness::checker::login_model::{
    APPLICATION, Items, Routes, asks_plainly, has_object, host_of, is_login, says_public,
};
use harness::checker::object::{is_going, items, text, tunnel_target};
use harness::checker::problems::Problems;
use harness::world::World;
use jiff::Timestamp;
use sandbox::cloudflare::{Change, ChangeKind, OUT_OF_BAND, ObjectKind};
use sandbox::kubernetes::{Author, Version};
use serde_json::Value;

use super::products::json;

const IN_CLOUDFLARE: ObjectKind = ObjectKind::Product("access-application");

/// A grace period starts at a time that is rounded to seconds.
const ROUNDING: Duration = Duration::from_secs(2);

/// The logins that came or went when they must not.
pub(super) fn wrongful(world: &World, facts: &History) -> Problems {
    let mut problems = Problems::default();
    let logins = Vec::from_iter(facts.of_kind(APPLICATION).filter(|life| is_login(&life.versions[0].object)));
    if logins.is_empty() {
        return problems;
    }
    let (routes, grace) = (Routes::of(facts), world.options().operator.settings.rename_grace);
    for login in logins {
        problems.other.extend(unasked(facts, &routes, login));
        problems.safety.extend(intrusive(world, facts, login));
        if let Some(deletion) = deletion_by_kflare(login) {
            problems.append(premature(facts, &routes, login, deletion.at, grace));
            problems.safety.extend(opening(facts, &routes, login));
        }
    }
    problems
}

fn deletion_by_kflare(login: &Versions) -> Option<&Version> {
    let deletion = login.versions.iter().find(|version| version.is_last || is_going(&version.object))?;
    (deletion.author == Author::Client && is_login(&deletion.object)).then_some(deletion)
}

/// Whether a change is one of the application for a host, or for the protected paths of a public one.
fn is_at(change: &Change, host: &str) -> bool {
    change.object == IN_CLOUDFLARE
        && (json(change)["domain"] == host || json(change)["name"] == format!("{host} (protected paths)"))
}

/// The last change of each object that exists after these changes.
fn existing<'c>(changes: impl Iterator<Item = &'c Change>) -> impl Iterator<Item = &'c Change> {
    // A tunnel has the ID of its configuration. Its deletion ends that too, but its other changes must not hide it.
    let changes =
        changes.filter(|change| change.object != ObjectKind::Tunnel || change.kind == ChangeKind::Delete);
    let last = BTreeMap::from_iter(changes.map(|change| (&change.id, change)));
    last.into_values().filter(|change| change.kind != ChangeKind::Delete)
}

/// Reports the first login of a host, if no route asked for it without a mistake.
fn unasked(facts: &History, routes: &Routes<'_>, login: &Versions) -> Option<String> {
    let (first, host) = (&login.versions[0], host_of(login.last()));
    let had_login = facts.changes.iter().any(|change| change.at < first.at && is_at(change, host))
        || facts.of_kind(APPLICATION).any(|other| other.name() == login.name() && other.began() < first.at);
    if had_login || first.author != Author::Client {
        return None;
    }
    let is_asked = |time| {
        let naming = routes.of_login(&first.object, time);
        naming.iter().any(|(_, route)| asks_plainly(route) && !Items::of(route).is_malformed)
    };
    let moments = facts.moments(just_before(facts, first.at), first.at);
    (!moments.into_iter().any(is_asked)).then(|| {
        format!("{} was created at {}, but no route asked for it without a mistake", login.name(), first.at)
    })
}

/// The earliest state of Kubernetes on which a write may rest.
fn just_before(facts: &History, write: Timestamp) -> Timestamp {
    facts.disturbances.edits_unseen_since(write) - Duration::from_millis(1)
}

/// Reports the first login of a host, if it is under a wildcard application, on another's record or on
/// the host of another namespace.
fn intrusive(world: &World, facts: &History, login: &Versions) -> Option<String> {
    let host = host_of(login.last());
    let create = facts.changes.iter().find(|change| is_at(change, host) && change.who != OUT_OF_BAND)?;
    if create.kind != ChangeKind::Create || !login.at(create.at).is_some_and(is_login) {
        return None;
    }
    let wildcard = format!("*.{}", host.split_once('.')?.1);
    let own_services = format!(".{}.svc", text(login.last(), "/metadata/namespace"));
    let is_of_others = |rule: &Value| {
        let service = text(rule, "/service");
        rule["hostname"] == host && service.contains(".svc") && !service.contains(&own_services)
    };
    let is_in_the_way = |change: &&Change| {
        let object = json(change);
        match change.object {
            IN_CLOUDFLARE => items(object, "/destinations").iter().any(|address| address["uri"] == wildcard),
            ObjectKind::DnsRecord => {
                object["name"] == host
                    && ["A", "CNAME"].contains(&text(object, "/type"))
                    && tunnel_target(object).is_none()
            }
            ObjectKind::TunnelConfiguration => {
                world.options().has_host_owners() && items(object, "/config/ingress").iter().any(is_of_others)
            }
            _ => false,
        }
    };
    let obstacle =
        existing(facts.changes.iter().filter(|change| change.at <= create.at)).find(is_in_the_way)?;
    (obstacle.at < before(create.at, 1) && !facts.could_miss(obstacle.at, create.at))
        .then(|| format!("{} was created at {} in spite of {}", login.name(), create.at, json(obstacle)))
}

/// Reports a login that kflare deleted while a route held it, or within the grace period.
fn premature(
    facts: &History,
    routes: &Routes<'_>,
    login: &Versions,
    at: Timestamp,
    grace: Duration,
) -> Problems {
    let is_held = |time| routes.hold(login, time);
    if is_held(at) {
        let is_race = !facts.moments(just_before(facts, at), at).into_iter().all(is_held);
        if !Excuse::Race.covers(is_race) {
            return Problems::safety(format!(
                "{} was deleted at {at}, although a route holds it",
                login.name()
            ));
        }
        return Problems::default();
    }
    // A route that says that it is public has nothing to wait for, even if it is being deleted.
    let moments = facts.moments(at - grace.saturating_sub(ROUNDING), at);
    let is_opened =
        |route: &&Versions| route.between(moments[0], at).any(|version| says_public(&version.object));
    let is_early =
        grace > ROUNDING && is_held(moments[0]) && !routes.ever_of_login(login.last()).iter().any(is_opened);
    // A login without an object protects nothing.
    let has_worked = login.versions.iter().any(|version| has_object(&version.object));
    if is_early && has_worked && !facts.could_miss(moments[0], at) {
        return Problems::other(format!("{} was deleted at {at}, within the grace period", login.name()));
    }
    Problems::default()
}

/// Reports a login that was deleted in Cloudflare while it alone protected a rule, although no route has ever been public.
fn opening(facts: &History, routes: &Routes<'_>, login: &Versions) -> Option<String> {
    let host = host_of(login.last());
    let is_its =
        |id: &str| login.versions.iter().any(|version| named_ids(APPLICATION, &version.object).contains(&id));
    let position = facts.changes.iter().position(|change| {
        change.kind == ChangeKind::Delete
            && change.who != OUT_OF_BAND
            && is_at(change, host)
            && is_its(&change.id)
    })?;
    let deletion = &facts.changes[position];
    let was_always_protected = |route: &&Versions| {
        let is_first = |pair: &[Version]| pair[0].is_last && !asks_plainly(&pair[1].object);
        asks_plainly(&route.versions[0].object)
            && !route.versions.windows(2).any(is_first)
            && !route.versions.iter().any(|version| says_public(&version.object))
    };
    let lives = routes.ever_of_login(login.last());
    let live = Vec::from_iter(existing(facts.changes[..position].iter()));
    let record =
        live.iter().find(|change| json(change)["name"] == host && tunnel_target(json(change)).is_some())?;
    let tunnel = live
        .iter()
        .find(|change| Some(&*change.id) == tunnel_target(json(record)) && change.who != OUT_OF_BAND)?;
    let service = format!(".{}.svc", text(login.last(), "/metadata/namespace"));
    let is_open = |rule: &&Value| {
        rule["hostname"] == host
            && text(rule, "/service").contains(&service)
            && rule["service"] == outcome(rule)
    };
    let rule = items(json(tunnel), "/config/ingress").iter().find(is_open)?;
    (!lives.is_empty() && lives.iter().all(was_always_protected)).then(|| {
        format!(
            "{} was deleted in Cloudflare at {}, which left this rule open: {rule}",
            login.name(),
            deletion.at
        )
    })
}
