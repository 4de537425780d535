//! Groups the hosts that have a problem by its cause, so that each cause is printed once.

use std::collections::BTreeMap;

use serde::Serialize;
use trace::{Host, Link, State};

/// Follows the first host's message if those of the others differ only in the host's name.
const LIKEWISE: &str = " (likewise for the other hosts)";

/// One problem, with the hosts that have it.
#[derive(Debug, Serialize)]
pub(crate) struct Cause<'r> {
    pub(crate) state: State,
    /// The link as far as the hosts share it, then the cause and its fix.
    pub(crate) message: String,
    pub(crate) hosts: Vec<Affected<'r>>,
}

#[derive(Debug, Serialize)]
pub(crate) struct Affected<'r> {
    pub(crate) name: &'r str,
    /// The name of its link, if the hosts differ in that.
    pub(crate) link: Option<&'r str>,
    /// The path that fails, if its others do not fail alike.
    #[serde(skip)]
    pub(crate) path: Option<&'r str>,
    #[serde(skip)]
    pub(crate) host: &'r Host,
}

/// Returns the causes, the most severe first, and among equals the one with the most hosts.
pub(crate) fn of(hosts: &[Host]) -> Vec<Cause<'_>> {
    let troubled = hosts.iter().filter(|host| host.state > State::Ok);
    let troubled = Vec::from_iter(troubled.map(|host| (host, host.causing_link())));
    let mut uses = BTreeMap::<&str, usize>::new();
    for (_, link) in &troubled {
        *uses.entry(message(*link)).or_default() += 1;
    }
    let mut groups = BTreeMap::<_, Vec<_>>::new();
    for (host, link) in troubled {
        // A shared message that has a host's name is about something else of that name, such as the zone.
        let text = message(link);
        let parts = if uses[text] > 1 { vec![text] } else { text.split(host.name.as_str()).collect() };
        groups.entry((host.state, parts)).or_default().push((host, link));
    }
    let mut causes = Vec::from_iter(groups.into_iter().map(|((state, _), group)| cause(state, &group)));
    causes.sort_by_key(|cause| (std::cmp::Reverse((cause.state, cause.hosts.len())), cause.hosts[0].name));
    causes
}

fn message(link: Option<&Link>) -> &str {
    link.map_or("", |link| &link.health.message)
}

fn cause<'r>(state: State, group: &[(&'r Host, Option<&'r Link>)]) -> Cause<'r> {
    let (host, first) = group[0];
    let shares_message = group.iter().all(|(_, link)| message(*link) == message(first));
    let text = format!("{}{}", message(first), if shares_message { "" } else { LIKEWISE });
    let steps = || group.iter().map(|(_, link)| link.map(|link| link.step));
    let shares_step = steps().all(|step| step == first.map(|link| link.step));
    let shares_link =
        group.iter().all(|(_, link)| link.map(|link| &link.name) == first.map(|link| &link.name));
    let message = match first {
        _ if group.len() == 1 => host.cause().unwrap_or_default(),
        Some(link) if shares_step && shares_link => format!("{:?} ({}): {text}", link.step, link.name),
        Some(link) if shares_step => format!("{:?}: {text}", link.step),
        _ => text,
    };
    let affected = |&(host, link): &(&'r Host, Option<&'r Link>)| Affected {
        name: &host.name,
        link: if shares_link { None } else { link.map(|link| link.name.as_str()) },
        path: host.failing_path(),
        host,
    };
    Cause { state, message, hosts: group.iter().map(affected).collect() }
}
