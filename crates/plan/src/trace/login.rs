//! The link of the application that decides who may enter. Any doubt gives "unknown", never "protected".

use kinds::hooks::access_application::{covers, split};
use kinds::names::routing::{APPLICATION_KIND, CONFIGURATION_KIND};
use kinds::{Key, Reason, names};

use super::facts::{Application, Facts, Rule};
use super::policies::Admission;
use super::probe::Probe;
use super::result::{Access, Health, Link, State};
use super::way::{Instead, Way};
use crate::dns::host::matches_pattern;
use crate::model::MemberId;
use crate::model::finding::{Entry, Step};

/// An address of an application that matches a host.
pub(super) struct Address<'f> {
    text: &'f str,
    host: &'f str,
    pub(super) path: &'f str,
    application: &'f Application,
}

impl<'f> Address<'f> {
    /// Returns `None` unless it matches the host with this name.
    pub(super) fn of(text: &'f str, application: &'f Application, name: &str) -> Option<Self> {
        let (host, path) = split(text);
        matches_pattern(host, name, '.').then_some(Self { text, host, path, application })
    }

    fn is_more_specific_than(&self, other: &Self) -> bool {
        let [own, other] = [self, other]
            .map(|address| (!address.host.contains('*'), address.path.trim_end_matches(['*', '/']).len()));
        own != other && own.0 >= other.0 && own.1 >= other.1
    }
}

pub(super) fn addresses<'f>(facts: &'f Facts, name: &str) -> Vec<Address<'f>> {
    let all = facts.matching(name).flat_map(|named| &named.applications);
    all.filter_map(|(text, application)| Address::of(text, application, name)).collect()
}

/// Returns the most specific applications that cover a URL. There are several only if their addresses overlap.
pub(super) fn deciding<'f>(addresses: &[Address<'f>], host: &str, path: &str) -> Vec<&'f Application> {
    let covering = Vec::from_iter(addresses.iter().filter(|address| covers(address.text, host, path)));
    let best =
        covering.iter().filter(|address| !covering.iter().any(|other| other.is_more_specific_than(address)));
    best.map(|address| address.application).collect()
}

/// The application that decides about a URL.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LoginAt {
    /// Its namespace and name.
    pub application: Key,
    /// Whom it admits.
    pub entry: Entry,
}

/// Returns the application that decides about a URL, if one covers it.
#[must_use]
pub fn login_at(facts: &Facts, host: &str, path: &str) -> Option<LoginAt> {
    let all = deciding(&addresses(facts, host), host, path).into_iter().map(|application| LoginAt {
        application: application.id.key.clone(),
        entry: application.admission.as_ref().map_or(Entry::Unknown, |admission| admission.entry),
    });
    all.min_by_key(|login| login.entry)
}

/// Who may enter on one path.
pub(super) struct Login {
    pub(super) access: Access,
    pub(super) entry: Entry,
    pub(super) link: Option<Link>,
    /// Whether the application denies every request because it has no policy.
    pub(super) lacks_policy: bool,
    /// The application, with the cause, if it asks for a login that visitors do not pass.
    pub(super) bypassed: Option<(MemberId, Reason, String)>,
    /// A mistake that the application's own status does not name, with the object that has it.
    pub(super) advice: Option<(MemberId, String)>,
    /// Why it has its entry in Cloudflare, if that was read.
    pub(super) admission: String,
}

impl Login {
    pub(super) const PUBLIC: Self = Self {
        access: Access::Public,
        entry: Entry::Public,
        link: None,
        lacks_policy: false,
        bypassed: None,
        advice: None,
        admission: String::new(),
    };

    pub(super) fn unknown(link: Link) -> Self {
        Self { access: Access::Unknown, entry: Entry::Unknown, link: Some(link), ..Self::PUBLIC }
    }
}

/// One request, and all that decides who may send it.
#[derive(Clone, Copy)]
pub(super) struct Request<'r> {
    pub(super) host: &'r str,
    pub(super) probe: &'r Probe<'r>,
    pub(super) addresses: &'r [Address<'r>],
    pub(super) rules: &'r [&'r Rule],
    pub(super) way: &'r Way,
    /// Set if the request does not reach the rule.
    pub(super) instead: Option<Instead>,
    /// The audiences whose tokens cloudflared requires, if it requires one.
    pub(super) audiences: Option<&'r [String]>,
}

impl Request<'_> {
    /// Judges a fault of this cluster's rule.
    pub(super) fn of_rule(&self, health: Health) -> Health {
        self.instead.map_or(health.clone(), |instead| instead.excuse(health))
    }

    /// Returns why the route is closed, if it waits for its application.
    fn closed(&self, facts: &Facts) -> Option<Health> {
        let rule = self.probe.rule.filter(|rule| rule.is_protected && rule.audiences.is_none())?;
        let route = rule.route.as_ref()?;
        // A deleted route gets no notice, but its rule is closed all the same.
        if facts.deleted.contains(route) {
            return Some(
                State::Warning.because("requests return 503, because the route lacks its application"),
            );
        }
        let notices = facts.notices(route, &rule.host);
        let notice = notices.into_iter().find(|notice| notice.reason == Reason::AccessNotReady)?;
        Some(self.of_rule(Health::down(Reason::AccessNotReady, &notice.message)))
    }
}

pub(super) fn judge(facts: &Facts, request: &Request<'_>) -> Login {
    if let Some(health) = facts.unknown(&[APPLICATION_KIND]) {
        return Login::unknown(Step::Access.link("applications", health));
    }
    let closed = request.closed(facts);
    let all = deciding(request.addresses, request.host, &request.probe.start);
    let Some(application) = all.iter().copied().max_by_key(|application| application.health.state) else {
        let why = "cloudflared answers 403 without an Access token, and no application in this cluster covers the path";
        return match closed.or(request.audiences.map(|_| State::Warning.because(why))) {
            Some(problem) => Login::unknown(Step::Access.link("no application", problem)),
            None => Login::PUBLIC,
        };
    };
    let link = |health| Step::Access.link(&application.id, health);
    let admitted =
        |application: &Application| application.admission.as_ref().map(|admission| admission.access);
    if all.iter().any(|other| admitted(other) != admitted(application)) {
        let overlap =
            State::Warning.because("another application covers the path too, and may take precedence");
        return Login::unknown(link(application.health.clone().or_worse([overlap]).or_worse(closed)));
    }
    let refused = refusal(request, application);
    let health =
        application.health.clone().or_worse(closed).or_worse(refused).or_worse(request.way.without_proxy());
    let Some(admission) = &application.admission else {
        let is_absent = application.health.state == State::Broken && request.audiences.is_none();
        let bypassed = is_absent
            .then(|| (application.id.clone(), Reason::AccessNotReady, application.health.message.clone()));
        let mut login = Login { bypassed, ..Login::unknown(link(health)) };
        if request.way.is_proxied == Some(false) {
            (login.access, login.entry) = (Access::Public, Entry::Public);
        }
        return login;
    };
    let mut login = of_admission(request, application, admission, health);
    if let Some(link) = &mut login.link
        && let Some((_, advice)) = &login.advice
    {
        link.health = link.health.clone().or_worse([State::Warning.because(advice)]);
    }
    login
}

/// Judges a request that an application in sync covers. `health` has the problems that are known so far.
pub(super) fn of_admission(
    request: &Request<'_>,
    application: &Application,
    admission: &Admission,
    mut health: Health,
) -> Login {
    let mut login = Login { access: admission.access, entry: admission.entry, ..Login::PUBLIC };
    let mut remark = admission.why.as_str();
    let own_advice =
        |advice: String| (application.health.state == State::Ok).then(|| (application.id.clone(), advice));
    match (request.way.is_proxied, admission.entry) {
        (Some(false), entry) => {
            (login.access, login.entry) = (Access::Public, Entry::Public);
            // A wildcard may cover hosts that are unproxied on purpose, such as a mail server.
            let is_named = |address: &Address<'_>| {
                address.host == request.host && address.application.id == application.id
            };
            if entry != Entry::Public && request.addresses.iter().any(is_named) {
                login.bypassed =
                    Some((application.id.clone(), Reason::AccessNotReady, unproxied_warning(request.host)));
                login.advice = own_advice(unproxied_warning(request.host));
            }
        }
        (_, Entry::Public) if admission.access == Access::Public => {}
        _ if admission.is_open && !application.is_open_on_purpose => {
            login.advice = own_advice(open_warning(admission));
        }
        (None, Entry::Login | Entry::Nobody) => {
            remark = "it applies only if the zone is active and the record is proxied";
            (login.access, login.entry) = (Access::Unknown, Entry::Unknown);
        }
        (_, Entry::Login | Entry::Nobody) => {
            login.lacks_policy = !application.has_policy;
            login.advice = missing_bypass(request, application);
            if request.host.starts_with('*') && request.audiences.is_none() {
                remark = "its wildcard covers one level of names, but that of DNS covers all";
                login.access = Access::Partial;
            }
        }
        (_, Entry::Public | Entry::Anybody | Entry::Unknown) => {}
    }
    if !application.has_policy {
        health = health.or_worse([State::Warning.because(NO_POLICY)]);
    }
    if health.state == State::Ok {
        let state = if admission.entry == Entry::Unknown { State::Unchecked } else { State::Ok };
        health = state.because(remark);
    }
    Login { link: Some(Step::Access.link(&application.id, health)), ..login }
}

pub(super) const NO_POLICY: &str =
    "it has no policy, so every request is denied; add one with the decision allow to spec.policies";

/// The warning for an application that strangers can enter.
pub(super) fn open_warning(admission: &Admission) -> String {
    format!(
        "{}, because one rule of include is enough; include only your users, and no login method or country, or set \
         annotation {} to \"true\" if the login is meant to be open",
        admission.why,
        names::OPEN_LOGIN
    )
}

/// The warning for an application whose host is not proxied.
pub(super) fn unproxied_warning(host: &str) -> String {
    format!(
        "visitors of {host} do not pass the login, because the host is not proxied; set proxied to true on its record or load balancer"
    )
}

/// cloudflared accepts only the tokens of the applications that its rule names.
pub(super) fn refusal(request: &Request<'_>, application: &Application) -> Option<Health> {
    let (audiences, own) = (request.audiences?, application.audience.as_ref()?);
    let issues_none =
        application.admission.as_ref().is_some_and(|admission| admission.access == Access::Public);
    let why = if !audiences.contains(own) {
        format!(
            "cloudflared answers 403, because this application does not issue the token that the route requires; give the path its own route, or correct annotation {} or the address of the route's application",
            names::ACCESS
        )
    } else if issues_none {
        format!(
            "cloudflared answers 403, because a bypass policy issues no token; remove that policy, or make the route public by removing annotation {}",
            names::ACCESS
        )
    } else {
        return None;
    };
    Some(request.of_rule(Health::down(Reason::AccessTokenRefused, why)))
}

/// Returns a hint for a route that names no application, beside one that names the application which covers both. That is
/// usually a webhook that is meant to be public.
fn missing_bypass(request: &Request<'_>, application: &Application) -> Option<(MemberId, String)> {
    let rule = request.probe.rule.filter(|rule| !rule.is_protected && rule.audiences.is_none())?;
    let route = rule.route.as_ref().filter(|route| route.kind != CONFIGURATION_KIND)?;
    let audience = application.audience.as_ref()?;
    let is_named =
        |other: &&Rule| other.audiences.as_ref().is_some_and(|audiences| audiences.contains(audience));
    request.rules.iter().any(is_named).then(|| {
        let hint = format!(
            "{route} names no application, but {} covers {}{}, so callers must log in; to make it public, add an \
             application with a bypass policy for that path, or else set annotation {}",
            application.id,
            request.host,
            request.probe.start.trim_end_matches('~'),
            names::ACCESS
        );
        (route.clone(), hint)
    })
}
