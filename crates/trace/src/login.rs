//! The link of the application that decides who may enter. Any doubt gives "unknown", never "protected".

use std::sync::Arc;

use kinds::names::routing::{APPLICATION_KIND, CONFIGURATION_KIND};
use kinds::{Reason, names};
use model::MemberId;
use model::finding::{Entry, Step};

use crate::address::{self, Address};
use crate::facts::{Application, Facts};
use crate::link::Link;
use crate::people::People;
use crate::policies::Admission;
use crate::request::{DeclaredRules, Request};
use crate::result::Access;
use crate::rule::Closed;
use crate::services::Backend;
use crate::state::{Health, State};
use crate::verdict::Deciding;
use crate::way::{Instead, Way};

/// What an answer about a person depends on if the cluster does not show the application.
pub(super) const UNSEEN: &str = "a login that kflare has not read";

/// Who may enter on one path.
pub(super) struct Login {
    pub(super) access: Access,
    pub(super) entry: Entry,
    pub(super) people: People,
    pub(super) link: Option<Link>,
    /// Whether the application denies every request because it has no policy, or none that anybody can meet.
    pub(super) lacks_policy: bool,
    /// The warning for a policy that nobody can meet.
    pub(super) unmeetable: Option<String>,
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
        people: People::PUBLIC,
        link: None,
        lacks_policy: false,
        unmeetable: None,
        bypassed: None,
        advice: None,
        admission: String::new(),
    };

    pub(super) fn unknown(link: Link) -> Self {
        let people = People::unread(UNSEEN);
        Self { access: Access::Unknown, entry: Entry::Unknown, people, link: Some(link), ..Self::PUBLIC }
    }
}

/// One request, and all that decides who may send it.
#[derive(Clone, Copy)]
pub(super) struct Context<'c, 'f> {
    pub(super) host: &'c str,
    pub(super) request: &'c Request<'f>,
    pub(super) addresses: &'c [Address<'f>],
    pub(super) rules: &'c DeclaredRules<'f>,
    pub(super) way: &'c Way,
    /// Set if the request does not reach the rule.
    pub(super) instead: Option<Instead>,
    /// The audiences whose tokens cloudflared requires, if it requires one.
    pub(super) audiences: Option<&'c [String]>,
}

impl Context<'_, '_> {
    /// Judges a fault of this cluster's rule.
    pub(super) fn of_rule(&self, health: Health) -> Health {
        match self.instead {
            Some(instead) => instead.excuse(health),
            None => health,
        }
    }

    /// Returns why the rule is closed, if it waits for its application.
    fn closed(&self) -> Option<Health> {
        match self.request.rule?.closed()? {
            Closed::ForLogin(health) => Some(self.of_rule(health.clone())),
            Closed::InCloudflare(_) | Closed::IfNew(_) => None,
        }
    }
}

/// What the cluster knows of the application that covers a request.
enum Coverage<'f> {
    /// The applications could not be listed.
    Unread(Health),
    NoApplication,
    /// Several that admit different visitors are equally specific. This one has the worst health.
    Overlap(&'f Application),
    /// It or one of its policies may differ in Cloudflare.
    NotInSync(&'f Application),
    InSync(&'f Application, &'f Admission),
}

impl<'f> Coverage<'f> {
    fn of(facts: &Facts, all: &[&'f Application]) -> Self {
        if all.is_empty()
            && let Some(health) = facts.unknown(&[APPLICATION_KIND])
        {
            return Self::Unread(health);
        }
        match all.iter().copied().max_by_key(|application| application.health.state) {
            None => Self::NoApplication,
            Some(worst) if !address::agree(all) => Self::Overlap(worst),
            Some(application @ Application { admission: Some(admission), .. }) => {
                Self::InSync(application, admission)
            }
            Some(application) => Self::NotInSync(application),
        }
    }
}

pub(super) fn judge(facts: &Facts, context: &Context<'_, '_>) -> Login {
    let all = address::deciding(context.addresses, context.host, &context.request.start);
    let mut login = of_coverage(context, Coverage::of(facts, &all));
    if !all.is_empty() {
        login.people = people(facts, &all, &all, context.way.is_proxied);
    }
    login
}

/// Returns whom the applications that decide about a request admit. The `declared` ones give them their names.
pub(super) fn people(
    facts: &Facts,
    deciding: &[&Application],
    declared: &[&Application],
    is_proxied: Option<bool>,
) -> People {
    let named = deciding.iter().map(|application| {
        let is_same = |own: &&&Application| {
            own.id == application.id || own.audience.is_some() && own.audience == application.audience
        };
        Deciding {
            gate: Arc::clone(&application.gate),
            declared: declared.iter().find(is_same).map(|own| Arc::clone(&own.gate)),
            cluster: Arc::clone(&facts.directory),
        }
    });
    People::behind(named, is_proxied)
}

fn of_coverage(context: &Context<'_, '_>, coverage: Coverage<'_>) -> Login {
    let closed = context.closed();
    let health_of = |application: &Application| {
        let others = [closed.clone(), refusal(context, application), context.way.without_proxy()];
        application.health.clone().or_worse(others.into_iter().flatten())
    };
    match coverage {
        Coverage::Unread(health) => Login::unknown(Link::new(Step::Access, "applications", health)),
        Coverage::NoApplication => {
            // The application may have been made in the dashboard.
            let why = "cloudflared answers 403 without an Access token, and no application in this cluster covers the path";
            let is_diverted =
                context.way.links.iter().any(|link| link.health.outage == Some(Reason::DNSRecordConflict));
            match closed.or(context.audiences.map(|_| State::Warning.because(why))) {
                // The requests go to another record's target, so the rule keeps nobody out.
                Some(problem) if is_diverted => {
                    Login { link: Some(Link::new(Step::Access, "no application", problem)), ..Login::PUBLIC }
                }
                Some(problem) => Login::unknown(Link::new(Step::Access, "no application", problem)),
                None => Login::PUBLIC,
            }
        }
        Coverage::Overlap(worst) => {
            let overlap =
                State::Warning.because("another application covers the path too, and may take precedence");
            Login::unknown(Link::new(
                Step::Access,
                &worst.id,
                worst.health.clone().or_worse([overlap]).or_worse(closed),
            ))
        }
        Coverage::NotInSync(application) => {
            let mut login = Login::unknown(Link::new(Step::Access, &application.id, health_of(application)));
            // Only cloudflared's check keeps strangers out while the application does not exist.
            if application.health.state == State::Broken && context.audiences.is_none() {
                login.bypassed = Some((
                    application.id.clone(),
                    Reason::AccessNotReady,
                    application.health.message.clone(),
                ));
            }
            if context.way.is_proxied == Some(false) {
                (login.access, login.entry) = (Access::Public, Entry::Public);
            }
            login
        }
        Coverage::InSync(application, admission) => {
            let mut login = of_admission(context, application, admission, health_of(application));
            if let (Some(link), Some((_, advice))) = (&mut login.link, &login.advice) {
                link.health = link.health.clone().or_worse([State::Warning.because(advice)]);
            }
            login
        }
    }
}

/// What an application whose policies are known does for a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Protection {
    /// The request does not pass Cloudflare's proxy, and so no login.
    Unproxied,
    /// Strangers get in, which the application does not say that it means.
    OpenByMistake,
    /// It keeps strangers out if the request passes the proxy, which is not certain.
    MayBeUnproxied,
    KeepsStrangersOut,
    /// It is public or open on purpose, or a policy is not known.
    AsItsPoliciesSay,
}

impl Protection {
    const fn of(is_proxied: Option<bool>, admission: &Admission, is_open_on_purpose: bool) -> Self {
        match (is_proxied, admission.entry) {
            (Some(false), _) => Self::Unproxied,
            _ if admission.is_open && !is_open_on_purpose => Self::OpenByMistake,
            (None, Entry::Login | Entry::Nobody) => Self::MayBeUnproxied,
            (Some(true), Entry::Login | Entry::Nobody) => Self::KeepsStrangersOut,
            (_, Entry::Public | Entry::Anybody | Entry::Unknown) => Self::AsItsPoliciesSay,
        }
    }
}

/// Judges a request that an application in sync covers. `health` has the problems that are known so far.
pub(super) fn of_admission(
    context: &Context<'_, '_>,
    application: &Application,
    admission: &Admission,
    mut health: Health,
) -> Login {
    let mut login = Login { access: admission.access, entry: admission.entry, ..Login::PUBLIC };
    let mut remark = admission.why.as_str();
    let own_advice =
        |advice: String| (application.health.state == State::Ok).then(|| (application.id.clone(), advice));
    match Protection::of(context.way.is_proxied, admission, application.is_open_on_purpose) {
        Protection::Unproxied => {
            (login.access, login.entry) = (Access::Public, Entry::Public);
            // A wildcard may cover hosts that are unproxied on purpose, such as a mail server.
            let is_named = |address: &Address<'_>| {
                address.host == context.host && address.application.id == application.id
            };
            if admission.entry != Entry::Public && context.addresses.iter().any(is_named) {
                login.bypassed =
                    Some((application.id.clone(), Reason::AccessNotReady, unproxied_warning(context.host)));
                login.advice = own_advice(unproxied_warning(context.host));
            }
        }
        Protection::OpenByMistake => login.advice = own_advice(open_warning(admission)),
        Protection::MayBeUnproxied => {
            remark = if context.way.is_of_customer {
                "it applies only if the customer's zone is not in your account"
            } else {
                "it applies only if the zone is active and the record is proxied"
            };
            (login.access, login.entry) = (Access::Unknown, Entry::Unknown);
        }
        Protection::KeepsStrangersOut => {
            login.lacks_policy = !application.has_policy || admission.locks_out();
            login.unmeetable.clone_from(&admission.unmeetable);
            login.advice = missing_bypass(context, application);
            if context.way.has_deeper_names(context.host) && context.audiences.is_none() {
                remark = "its wildcard covers one level of names, but that of DNS covers all";
                login.access = Access::Partial;
            }
        }
        Protection::AsItsPoliciesSay => {}
    }
    if !application.has_policy {
        if application.gate.policies.are_from_route {
            let why = format!(
                "every request is denied, because annotation {} has no valid item; correct it on the route",
                names::LOGIN
            );
            // The application's own status would advise an edit that kflare reverts.
            health = State::Warning.because(&why);
            login.unmeetable = Some(why);
        } else {
            health = health.or_worse([State::Warning.because(NO_POLICY)]);
        }
    }
    health = health.or_worse(admission.unmeetable.iter().map(|why| State::Warning.because(why)));
    if health.state == State::Ok {
        let state = if admission.entry == Entry::Unknown { State::Unchecked } else { State::Ok };
        health = state.because(remark);
    }
    Login { link: Some(Link::new(Step::Access, &application.id, health)), ..login }
}

pub(super) const NO_POLICY: &str =
    "it has no policy, so every request is denied; add one with the decision allow to spec.policies";

/// The warning for an application that strangers can enter.
pub(super) fn open_warning(admission: &Admission) -> String {
    format!(
        "{}, because one rule of include is enough; include only your users, and no login method, country or public mail domain, or set \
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
pub(super) fn refusal(context: &Context<'_, '_>, application: &Application) -> Option<Health> {
    let (audiences, own) = (context.audiences?, application.audience.as_ref()?);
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
    Some(context.of_rule(Health::down(Reason::AccessTokenRefused, why)))
}

/// Returns a hint for a route that names no application, beside one that names the application which covers both. That is
/// usually a webhook that is meant to be public.
fn missing_bypass(context: &Context<'_, '_>, application: &Application) -> Option<(MemberId, String)> {
    let rule = context.request.rule.filter(|rule| {
        !rule.is_protected && rule.audiences.is_none() && !matches!(rule.backend, Backend::Closed(_))
    })?;
    let route = rule.route.as_ref().filter(|route| route.kind != CONFIGURATION_KIND)?;
    let audience = application.audience.as_ref()?;
    context.rules.require_token(audience).then(|| {
        let (how, annotation) = match application.gate.policies.are_from_route {
            true => (format!("set annotation {} to \"true\" on it", names::PUBLIC), names::LOGIN),
            false => ("add an application with a bypass policy for that path".to_owned(), names::ACCESS),
        };
        let hint = format!(
            "{route} names no application, but {} covers {}{}, so callers must log in; to make it public, {how}, or else \
             set annotation {annotation}",
            application.id,
            context.host,
            context.request.start.trim_end_matches('~'),
        );
        (route.clone(), hint)
    })
}

#[cfg(test)]
mod tests {
    use super::Protection::*;
    use super::*;

    #[test]
    fn a_login_keeps_strangers_out_only_behind_the_proxy() {
        for (is_proxied, entry, is_open, is_open_on_purpose, expected) in [
            (Some(true), Entry::Login, false, false, KeepsStrangersOut),
            (Some(true), Entry::Nobody, false, false, KeepsStrangersOut),
            (None, Entry::Login, false, false, MayBeUnproxied),
            (Some(false), Entry::Login, false, false, Unproxied),
            (Some(false), Entry::Anybody, true, false, Unproxied),
            (None, Entry::Anybody, true, false, OpenByMistake),
            (Some(true), Entry::Anybody, true, true, AsItsPoliciesSay),
            (Some(true), Entry::Public, false, false, AsItsPoliciesSay),
            (Some(true), Entry::Unknown, false, false, AsItsPoliciesSay),
        ] {
            let admission =
                Admission { entry, access: Access::of(entry), why: String::new(), is_open, unmeetable: None };
            assert_eq!(
                Protection::of(is_proxied, &admission, is_open_on_purpose),
                expected,
                "{is_proxied:?} {entry:?}"
            );
        }
    }
}
