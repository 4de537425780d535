//! Decides whether a request must pass Access. Any doubt gives "unknown", never "protected".

use std::collections::BTreeSet;

use kinds::hooks::access_application::{covers, split};
use kinds::json::{as_items, as_text};
use kinds::names::routing::APPLICATION_KIND;
use kinds::{Reason, Resource, names};
use plan::dns::host::matches_pattern;
use serde_json::Value;

use super::edge::Resolution;
use super::hosts::Hosts;
use super::paths::Probe;
use super::report::{Access, Health, Link, State, Step};
use crate::cluster::snapshot::{Snapshot, targets};

const POLICY_KIND: &str = "AccessPolicy";

/// The addresses that an application should have, and those that it had in Cloudflare when it was last read.
pub(super) fn addresses(application: &Resource) -> BTreeSet<String> {
    let wanted = as_items(&application.spec["destinations"])
        .iter()
        .map(|it| &it["uri"])
        .chain([&application.spec["domain"]]);
    let all = wanted.chain(as_items(&application.status["cloudflareMetadata"]["domains"]).iter());
    all.map(|it| as_text(it).to_ascii_lowercase()).collect()
}

/// An address of an application that matches a host.
pub(super) struct Address<'h> {
    text: &'h str,
    host: &'h str,
    pub(super) path: &'h str,
    application: &'h Resource,
}

impl Address<'_> {
    fn is_more_specific_than(&self, other: &Self) -> bool {
        let [own, other] =
            [self, other].map(|it| (!it.host.contains('*'), it.path.trim_end_matches(['*', '/']).len()));
        own != other && own.0 >= other.0 && own.1 >= other.1
    }
}

pub(super) fn of_host<'h>(hosts: &'h Hosts<'_>, name: &str) -> Vec<Address<'h>> {
    let all = hosts.matching(name).flat_map(|it| &it.applications).map(|(address, application)| {
        let (host, path) = split(address);
        Address { text: address, host, path, application }
    });
    all.filter(|it| matches_pattern(it.host, name, '.')).collect()
}

pub(super) fn link(
    hosts: &Hosts<'_>,
    host: &str,
    addresses: &[Address<'_>],
    probe: &Probe<'_>,
    to: &Resolution,
) -> (Access, Option<Link>) {
    let unknown = |name: &str, health| (Access::Unknown, Some(Step::Access.link(name, health)));
    if let Some(health) = hosts.snapshot.unknown(&[APPLICATION_KIND]) {
        return unknown("applications", health);
    }
    let check = probe.rule.map(|it| &it.json["originRequest"]["access"]).filter(|it| it["required"] == true);
    let closed = probe.rule.filter(|it| it.is_protected && check.is_none()).and_then(|rule| {
        let notices = hosts.notices(rule.route.as_ref()?, as_text(&rule.json["hostname"]));
        notices.into_iter().find(|it| it.0 == Reason::AccessNotReady).map(|it| State::Broken.because(it.1))
    });
    let covering = Vec::from_iter(addresses.iter().filter(|it| covers(it.text, host, &probe.start)));
    let best = covering.iter().filter(|it| !covering.iter().any(|other| other.is_more_specific_than(it)));
    let verdicts = Vec::from_iter(best.map(|it| (it.application, verdict(hosts.snapshot, it.application))));
    let Some((application, (mut access, health))) = verdicts.iter().max_by_key(|(_, it)| it.1.state).cloned()
    else {
        let why = "cloudflared answers 403 without an Access token, and no application in this cluster covers the path";
        let problem = closed.or(check.map(|_| State::Warning.because(why)));
        return problem.map_or((Access::Public, None), |it| unknown("no application", it));
    };
    let name = format!("{APPLICATION_KIND} {}", application.key());
    if verdicts.iter().any(|(_, it)| it.0 != access) {
        let overlap =
            State::Warning.because("another application covers the path too, and may take precedence");
        return unknown(&name, health.or_worse([overlap]));
    }
    let refused = check.and_then(|it| refusal(it, application, access));
    let mut health = health.or_worse(closed).or_worse(refused).or_worse(to.without_proxy());
    let mut remark = |text: &str| {
        if health.state == State::Ok {
            text.clone_into(&mut health.message);
        }
    };
    match (to.is_proxied, access) {
        (Some(false), _) => access = Access::Public,
        (None, Access::Protected | Access::Partial) => {
            remark("it applies only if the zone is active and the record is proxied");
            access = Access::Unknown;
        }
        (_, Access::Protected) if host.starts_with('*') && check.is_none() => {
            remark("its wildcard covers one level of names, but that of DNS covers all");
            access = Access::Partial;
        }
        _ => {}
    }
    (access, Some(Step::Access.link(name, health)))
}

/// cloudflared accepts only the tokens of the applications that its rule names.
fn refusal(check: &Value, application: &Resource, access: Access) -> Option<Health> {
    let audience = application.status_str("/aud")?;
    (access == Access::Public || as_items(&check["audTag"]).iter().all(|it| it != audience)).then(|| {
        State::Broken.because(format!(
            "cloudflared answers 403, because this application does not issue the token that the route requires; give the path its own route, or correct annotation {} or the address of the route's application",
            names::ACCESS
        ))
    })
}

fn verdict(snapshot: &Snapshot, application: &Resource) -> (Access, Health) {
    let health = snapshot.health(APPLICATION_KIND, application).or_worse(snapshot.unknown(&[POLICY_KIND]));
    if health.state != State::Ok {
        return (Access::Unknown, health);
    }
    let keys = targets(APPLICATION_KIND, application, POLICY_KIND);
    let policies = Vec::from_iter(keys.iter().filter_map(|it| snapshot.get(POLICY_KIND, it)));
    let mut found = (
        Access::Protected,
        State::Ok.because(if keys.is_empty() { "it has no policy, so it admits nobody" } else { "" }),
    );
    for policy in &policies {
        let (Health { state, message }, name) = (snapshot.health(POLICY_KIND, policy), policy.key());
        let is_for_all = as_items(&policy.spec["include"]).iter().any(|it| it.get("everyone").is_some());
        let is_narrowed =
            ["require", "exclude"].iter().any(|it| as_items(&policy.spec[it]).iter().next().is_some());
        let (access, effect) = match as_text(&policy.spec["decision"]) {
            _ if state != State::Ok => {
                return (Access::Unknown, state.because(format!("{POLICY_KIND} {name}: {message}")));
            }
            "bypass" if is_for_all && !is_narrowed => (Access::Public, "lets everyone bypass Access"),
            "bypass" => (Access::Partial, "lets some visitors bypass Access"),
            "non_identity" if is_for_all && as_items(&policy.spec["require"]).iter().next().is_none() => {
                (Access::Partial, "admits everyone without a login")
            }
            "allow" if is_for_all && !is_narrowed => (Access::Protected, "admits everyone who can log in"),
            _ => continue,
        };
        if access <= found.0 {
            found = (access, State::Ok.because(format!("{POLICY_KIND} {name} {effect}")));
        }
    }
    if policies.len() < as_items(&application.spec["policies"]).len() && found.0 != Access::Public {
        return (
            Access::Unknown,
            State::Unchecked.because("one of its policies is not in this cluster, and may be a bypass"),
        );
    }
    found
}
