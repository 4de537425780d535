//! Judges the paths of a host once the operator has had time to finish: strangers reach what is public and nothing else, and
//! the people of the login reach the rest.

use std::collections::BTreeSet;

use harness::checker::excuses::Excuse;
use harness::checker::problems::Problems;

use super::model::{Audience, Path, Says, Shape, is_within};
use super::visits::Probe;
use super::{Cause, Moment};

/// Returns one example of each sort of problem.
pub(super) fn broken(earlier: &[Moment], moment: &Moment) -> Problems {
    let rest = earlier.iter().rposition(|other| other.cause == Cause::Rest);
    let context = Rest { moment, since_last: rest.map_or(&[], |position| &earlier[position..]) };
    let plain = || moment.answers.keys().filter(|probe| probe.is_plain());
    let hosts = BTreeSet::from_iter(moment.paths.0.iter().map(|path| path.host.as_str()));
    let other = [
        plain().find_map(|probe| context.locked(probe)),
        plain().find_map(|probe| context.unserved(probe)),
        hosts.into_iter().find_map(|host| context.missing_login(host)),
    ];
    let timed = |problem| format!("at rest at {}, {problem}", moment.at);
    Problems {
        safety: moment
            .answers
            .keys()
            .find_map(|probe| context.exposed(probe))
            .map(timed)
            .into_iter()
            .collect(),
        other: other.into_iter().flatten().map(timed).collect(),
    }
}

struct Rest<'m> {
    moment: &'m Moment,
    /// The moments from the last time of rest on.
    since_last: &'m [Moment],
}

impl Rest<'_> {
    fn has_login(&self, host: &str) -> bool {
        self.moment.logins.contains(host)
    }

    /// Reports a protected request that a stranger can send.
    fn exposed(&self, probe: &Probe) -> Option<String> {
        let service = self.moment.reached(probe)?;
        // The route of `/` stays open if it only stops saying that it is public.
        let has_root = |path: &Path| {
            self.moment.paths.of(&probe.host).any(|other| other.route == path.route && other.is_root())
        };
        let path = match self.moment.audience(probe) {
            Audience::Members(path) => path,
            Audience::Unsaid(path) if self.has_login(&probe.host) && !has_root(path) => path,
            _ => return None,
        };
        Some(format!("strangers reach {service} at {probe}, in spite of {} of {}", path.text, path.route))
    }

    /// Reports a request that strangers must be able to send, and cannot.
    fn locked(&self, probe: &Probe) -> Option<String> {
        let has_login = self.has_login(&probe.host);
        let is_ordinary = !has_login && !self.moment.paths.asks_for_login(&probe.host);
        let path = match self.moment.audience(probe) {
            Audience::Everybody(path) | Audience::Unsaid(path) if is_ordinary => path,
            Audience::Everybody(path) | Audience::Unsaid(path) if self.is_contested(path, probe) => {
                return None;
            }
            Audience::Everybody(path) if !has_login || is_at_address(path, probe) => path,
            Audience::Unsaid(path) if self.must_stay_open(path, probe) => path,
            _ => return None,
        };
        (self.moment.reached(probe) != Some(&path.service))
            .then(|| format!("strangers do not reach {probe}, in spite of {} of {}", path.text, path.route))
    }

    /// Whether another path that is not public can keep a request from the path that serves it. Access also covers what is below an
    /// exact path.
    fn is_contested(&self, serving: &Path, probe: &Probe) -> bool {
        self.moment.maybe_kept.iter().any(|other| {
            other.host == probe.host
                && !(other.route == serving.route && other.is_at(serving))
                && other.text.len() >= serving.text.len()
                && other.affects(&probe.meant)
        })
    }

    /// Whether a path that says nothing was open at the last time of rest, and no edit since then may have locked it. A new login
    /// on another path must not, and neither must the removal of `kflare.dev/public` from `/`.
    fn must_stay_open(&self, path: &Path, probe: &Probe) -> bool {
        let Some(first) = self.since_last.first() else { return false };
        let leaves_it = |moment: &Moment| {
            let is_same = |then: &Path| {
                (&then.route, &then.text, then.shape, &then.service)
                    == (&path.route, &path.text, path.shape, &path.service)
                    && (then.says == Says::Nothing || then.says == Says::Public && path.is_root())
            };
            matches!(moment.paths.serving(&probe.host, &probe.meant).as_slice(), [then] if is_same(then))
                && !moment
                    .paths
                    .of(&probe.host)
                    .any(|other| other.says == Says::Login && other.affects(&path.sample()))
        };
        first.reached(probe) == Some(&path.service)
            && (path.is_root() || !first.logins.contains(&probe.host))
            && self.since_last.iter().chain([self.moment]).all(leaves_it)
    }

    /// Reports a request that the people of a working login cannot send.
    fn unserved(&self, probe: &Probe) -> Option<String> {
        let paths = &self.moment.paths;
        let [path] = paths.serving(&probe.host, &probe.meant)[..] else { return None };
        // Access issues no token below an exact path that is public, so cloudflared refuses everybody there.
        let is_bypassed = |other: &Path| {
            other.shape == Shape::Exact
                && other != path
                && other.text.len() >= path.text.len()
                && other.affects(&probe.meant)
        };
        let is_due = self.has_login(&probe.host)
            && !paths.of(&probe.host).any(is_bypassed)
            && !paths.of(&probe.host).any(|other| other.has_mistake)
            && !self.is_contested(path, probe)
            && is_at_address(path, probe);
        (is_due && self.moment.answers.get(probe)?.member.as_ref() != Some(&path.service))
            .then(|| format!("the people of the login do not reach {probe} of {}", path.route))
    }

    /// Reports a host whose login is refused, although it would lock no path that strangers reach.
    fn missing_login(&self, host: &str) -> Option<String> {
        let paths = &self.moment.paths;
        let asking = paths.of(host).find(|path| path.says == Says::Login && path.has_address())?;
        let is_open = |path: &Path| {
            let mut open = self
                .moment
                .answers
                .keys()
                .filter(|probe| probe.host == host && self.moment.reached(probe).is_some());
            open.any(|probe| paths.serving(host, &probe.meant).contains(&path))
        };
        // Another namespace may hold the host.
        let is_in_the_way =
            |path: &Path| path.has_mistake || path.is_guest || path.says == Says::Nothing && is_open(path);
        let is_missing = !self.has_login(host)
            && !paths.of(host).any(is_in_the_way)
            && !Excuse::NoAddress.covers(paths.of(host).any(|path| !path.has_address() && is_open(path)));
        is_missing.then(|| format!("{host} has no login, although {} asks for it", asking.route))
    }
}

/// Whether an Access application for a path would decide a request.
fn is_at_address(path: &Path, probe: &Probe) -> bool {
    path.host == probe.host && path.has_address() && is_within(&probe.meant, &path.text)
}
