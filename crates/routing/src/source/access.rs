//! Reads from annotations whether a route must be behind Access. Anything that looks like an attempt counts, so that a
//! typo closes the route instead of publishing it.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kinds::names::routing::APPLICATION_KIND;
use kinds::names::{ACCESS, LOGIN, REQUIRE_ACCESS};
use kinds::resource::Meta;
use kinds::{Key, Reason, Resource};
use model::dns::host::{is_dns_name, is_wildcard};
use model::finding::Scope;
use model::path::Path;
use model::protective::{entries, letters, name_of, resembles};

use super::Topology;
use super::interface::Inputs;
use super::login::{self, MISTAKE};
use crate::types::access::unmet_warning;
use crate::types::{
    Access, Application, DefaultBackend, Exposed, Notice, OriginSettings, Required, Requirement, RouteState,
    Severity, TokenCheck, UNAVAILABLE, Watched,
};

/// Whether a key was meant to be one of kflare's for Access. Other tools have longer names below Cloudflare's domains.
pub(super) fn is_attempt(key: &str) -> bool {
    let has = |word| key.split(['.', '/', '-', '_']).any(|one| resembles(&letters(one), &[word]));
    let is_ours = || has("kflare") || has("kflaredev") || has("strrl");
    (has("access")
        || has("login")
        || key.ends_with("/auth")
        || ["acces", "acess", "login"].iter().any(|part| letters(key).contains(part)))
        && (is_ours()
            || name_of(key)
                .is_some_and(|(name, has_prefix)| has_prefix && resembles(&name, &["access", "login"])))
}

/// Records a misspelled or misplaced annotation before it is pruned.
pub(super) fn note_mistake(route: &mut Meta) {
    let is_right = |field, key| field == "annotation" && [ACCESS, LOGIN].contains(&key);
    let wrong = entries(route).find(|(field, key, _)| !is_right(*field, *key) && is_attempt(key));
    if let Some((field, key, _)) = wrong {
        let right = match meant(key) {
            LOGIN => format!("{LOGIN} and the addresses that may enter"),
            _ => format!("{ACCESS} and the name of an {APPLICATION_KIND}"),
        };
        let text = format!("{field} {key} is misspelled or misplaced; replace it with annotation {right}");
        route.annotations.insert(MISTAKE.to_owned(), text);
    }
}

/// The annotation that an attempt stands for.
pub(super) fn meant(key: &str) -> &'static str {
    let name = letters(key.rsplit(['/', '.']).next().unwrap_or(key));
    if resembles(&name, &["login"]) { LOGIN } else { ACCESS }
}

pub(super) fn is_required(class: &Meta) -> bool {
    entries(class).any(|(_, key, value)| is_attempt(key) && value != "false")
}

/// What an object's own metadata asks for. An empty value is a mistake, since it usually comes from a template.
pub(crate) fn declared(Resource { metadata, .. }: &Resource) -> Option<Requirement> {
    if let Some((admitted, _)) = login::parse(metadata) {
        return Some(Ok(Required::Login(Arc::new(admitted))));
    }
    Some(match metadata.raw_annotation(ACCESS) {
        Some(name) if is_dns_name(name) => Ok(Required::Named(Key::new(&metadata.namespace, name))),
        Some(value) => Err(format!(
            "annotation {ACCESS} is {value:?}; set it to the name of an {APPLICATION_KIND} in namespace {}",
            metadata.namespace
        )),
        None => Err(metadata.raw_annotation(MISTAKE)?.to_owned()),
    })
}

/// Closes a route without an application if one of these classes requires Access.
pub(super) fn of_classes(
    of: Watched,
    classes: impl IntoIterator<Item = Key>,
    topology: &Topology,
) -> Option<Requirement> {
    let class = classes
        .into_iter()
        .filter_map(|key| topology.get(of, key))
        .find(|one| one.annotation(REQUIRE_ACCESS).is_some())?;
    Some(Err(format!(
        "{} {} requires Access; set annotation {LOGIN} or {ACCESS}, or use another class",
        of.kind, class.metadata.name
    )))
}

/// Returns the application of this name. A renamed one has no object until its predecessor is deleted, so that stands in for it.
fn application<'i>(key: &Key, inputs: &Inputs<'i>) -> Option<&'i Application> {
    let named = inputs.topology.applications.as_ref()?.get(key)?;
    if named.check.is_ok() {
        return Some(named);
    }
    neighbours(key, inputs).find(|other| named.is_copy_of(other)).or(Some(named))
}

fn neighbours<'i>(key: &Key, inputs: &Inputs<'i>) -> impl Iterator<Item = &'i Application> {
    let all = inputs.topology.applications.iter().flat_map(|all| all.range(Key::new(&key.namespace, "")..));
    all.take_while(|(other, _)| other.namespace == key.namespace).map(|(_, application)| application)
}

/// Returns the check for a host and path, or the reason why they are closed.
pub(crate) fn resolve(
    requirement: &Requirement,
    host: Option<&str>,
    path: &Path,
    inputs: &Inputs<'_>,
) -> Result<TokenCheck, String> {
    let required = requirement.as_ref()?;
    let host = host.ok_or("Access cannot protect a rule without a host; give it one")?;
    let key = required.at(host);
    let found = match required {
        Required::Named(_) => application(&key, inputs),
        Required::Login(_) if is_wildcard(host) => {
            return Err(format!(
                "annotation {LOGIN} cannot protect the wildcard host {host:?}; name each host, or use annotation {ACCESS} \
                 with an {APPLICATION_KIND} for the wildcard"
            ));
        }
        Required::Login(admitted) => {
            let all = inputs.topology.applications.as_ref();
            let own = all.and_then(|all| all.get(&key)).filter(|application| application.created.is_some());
            let of_list = || Some(inputs.topology.login_of_list(host, admitted.people())?.1);
            own.filter(|own| own.check.is_ok()).or_else(of_list).or(own)
        }
    };
    let why = match found {
        None if inputs.topology.applications.is_none() => {
            "cannot be read yet; wait for kflare to find its CRD, and if that takes more than a minute, run `kflare check`".to_owned()
        }
        None => format!("does not exist; create it, or correct annotation {ACCESS}"),
        Some(Application { check: Err(why), .. }) => (*why).to_owned(),
        Some(one) if one.account.as_deref().zip(inputs.account).is_some_and(|(its, ours)| its != ours) => {
            "is not in the tunnel's Cloudflare account; name one that is".to_owned()
        }
        Some(one @ Application { check: Ok(check), .. }) if one.covers_below(host, path) => return Ok(check.clone()),
        Some(_) => format!(
            "does not cover {:?}; add that to its spec.destinations, and see its Ready condition",
            format!("{host}{}", path.literal_start())
        ),
    };
    Err(format!("{APPLICATION_KIND} {key} {why}"))
}

fn named(requirement: &Requirement) -> Option<&Key> {
    requirement.as_ref().ok()?.named()
}

/// Whether the unit `Logins` creates the application of this host, and so says why there is none.
pub(crate) fn is_created_for(requirement: &Requirement, host: &str, inputs: &Inputs<'_>) -> bool {
    matches!(requirement, Ok(Required::Login(_)))
        && !is_wildcard(host)
        && inputs.topology.applications.is_some()
}

/// Whether the required application is about to be created or updated.
pub(crate) fn is_pending(requirement: &Requirement, inputs: &Inputs<'_>) -> bool {
    named(requirement).and_then(|key| application(key, inputs)).is_some_and(|required| required.is_pending)
}

/// Whether the required application has just been given its object, and has yet to report it.
pub(crate) fn has_inherited(requirement: &Requirement, inputs: &Inputs<'_>) -> bool {
    named(requirement).and_then(|key| application(key, inputs)).is_some_and(|required| required.has_inherited)
}

/// The same for the login of a host.
fn login_has_inherited(route: &Meta, host: &str, inputs: &Inputs<'_>) -> bool {
    let all = inputs.topology.applications.as_ref();
    all.and_then(|all| all.get(&Key::new(&route.namespace, host))).is_some_and(|login| login.has_inherited)
}

/// Returns the warning for a route whose application is not Ready yet, because it takes over the object of another. The old
/// login is still in force, so the route keeps the rules that are protected.
fn rename_warning(requirement: &Requirement, inputs: &Inputs<'_>) -> Option<Notice> {
    let key = named(requirement)?;
    let renamed =
        application(key, inputs).filter(|required| required.check.is_err() && !required.is_pending)?;
    let mut text = format!("changes wait until {APPLICATION_KIND} {key} is Ready");
    if neighbours(key, inputs).any(|other| renamed.succeeds(other)) {
        text += "; to complete a rename, delete the application that it replaces";
    } else if !renamed.has_inherited {
        return None;
    }
    Some(Notice::of_source(Severity::Advisory, Reason::AccessNotReady, Scope::All, text))
}

impl Exposed {
    /// Protects all paths of a route, whatever else is wrong with it.
    pub(crate) fn protected(
        mut self,
        route: &Meta,
        requirement: Option<Requirement>,
        inputs: &Inputs<'_>,
    ) -> Self {
        let Some(requirement) = requirement else { return self };
        let current = named(&requirement).and_then(|key| application(key, inputs)?.check.clone().ok());
        let mut access = Access { checks: [(None, current)].into(), ..Access::default() };
        // Each with the hosts that it closes.
        let mut reasons = BTreeMap::<String, BTreeSet<String>>::new();
        let mut inherits_login = false;
        for exposure in &mut self.exposures {
            let check = resolve(&requirement, exposure.host.as_deref(), &exposure.path, inputs);
            match (exposure.host.as_deref(), &check) {
                (Some(host), _) if is_created_for(&requirement, host, inputs) => {
                    if access.checks.insert(exposure.host.clone(), check.clone().ok()).is_none() {
                        access.logins.extend(login::request(route, &self.route, host, access.logins.last()));
                    }
                    access.lacks_login |= check.is_err();
                    inherits_login |= check.is_err() && login_has_inherited(route, host, inputs);
                }
                (_, Err(why)) => reasons.entry(why.clone()).or_default().extend(exposure.host.clone()),
                (_, Ok(_)) => {}
            }
            exposure.protect(check.ok());
        }
        if let Some(last) = self.catch_all.as_deref_mut() {
            *last = DefaultBackend { service: UNAVAILABLE.to_owned(), origin: OriginSettings::none() };
            if let Err(why) = resolve(&requirement, None, &Path::of_expression(None), inputs) {
                reasons.entry(why).or_default();
            }
        }
        let renamed = rename_warning(&requirement, inputs);
        let is_awaited = !reasons.is_empty() && (renamed.is_some() || is_pending(&requirement, inputs));
        self.notices.extend(renamed);
        if !is_awaited && !self.is_paused() && self.standing != RouteState::Going {
            for (why, hosts) in &reasons {
                let texts = self.about_hosts(format!("requests return 503, because {why}"), hosts);
                self.notices
                    .extend(texts.into_iter().map(|(scope, text)| unmet_warning(&requirement, scope, text)));
            }
        }
        let namespace = requirement.ok().map(|required| required.at("").namespace.to_string());
        Self {
            access: Some(Box::new(Access { namespace, is_awaited: is_awaited || inherits_login, ..access })),
            ..self
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn typos_are_attempts_and_the_keys_of_other_tools_are_not() {
        let group = kinds::names::GROUP;
        let typos = "G/acess G/acces G/Access G/accses G/access-application G/accessApp G.access access.G/application \
                     kflare.io/access kflare/access kfalre.dev/acess cloudflare.dev/access G/requires-access G/open-login \
                     G/logn G/Login G/logins G/log-in G/lgoin kflare.io/login cloudflare.dev/login G.login";
        for key in typos.replace('G', group).split(' ') {
            assert!(is_attempt(key), "{key}");
        }
        let others = [
            "access",
            "nginx.ingress.kubernetes.io/enable-access-log",
            "cloudflare.com/access-policy",
            "example.com/access",
        ];
        let known = super::super::annotations::known();
        for key in others.into_iter().chain(known.filter(|key| {
            ![ACCESS, LOGIN, kinds::names::LOGIN_ROUTES, kinds::names::LOGIN_PATHS, kinds::names::OPEN_LOGIN]
                .contains(key)
        })) {
            assert!(!is_attempt(key), "{key}");
        }
    }
}
