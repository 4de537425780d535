//! Says who may enter by the applications that Cloudflare has, and compares that with what the manifests say.

use kinds::Reason;

use crate::model::finding::{Entry, Step};
use crate::trace::facts::{Application, Facts};
use crate::trace::login::{self, Address, Login, Request};
use crate::trace::result::{Access, Health, Repair, State};

/// Corrects the `declared` verdict on a request. `may_open` is false if the manifests themselves send it past the login, or
/// if nothing serves it.
pub(in crate::trace) fn judge(
    facts: &Facts,
    request: &Request<'_>,
    addresses: &[Address<'_>],
    declared: Login,
    may_open: bool,
) -> Login {
    let own = login::deciding(request.addresses, request.host, &request.probe.start);
    let own = Vec::from_iter(own.into_iter().filter(|application| !facts.deleted.contains(&application.id)));
    let all = login::deciding(addresses, request.host, &request.probe.start);
    let admitted =
        |application: &Application| application.admission.as_ref().map(|admission| admission.access);
    if all.iter().any(|other| admitted(other) != admitted(all[0])) {
        return Login { access: Access::Unknown, entry: Entry::Unknown, ..declared };
    }
    let actual = all.iter().copied().max_by_key(|application| is_among(&own, application));
    let (mut login, mut fault) = judge_application(request, addresses, actual);
    let Some(mut link) = declared.link.or(login.link.take()).or_else(|| {
        (fault.is_some() || !own.is_empty()).then(|| Step::Access.link("no application", Health::UNCHECKED))
    }) else {
        return Login { advice: declared.advice, ..login };
    };
    let ((mut repair, delete), opening) = (repair_of(&own, actual), opening(&own, actual, &login));
    let admits = |own: &&Application| {
        own.intended
            .as_ref()
            .is_some_and(|intended| ![Entry::Nobody, Entry::Unknown].contains(&intended.entry))
    };
    let has_closed = login.entry == Entry::Nobody && !login.lacks_policy && own.iter().any(admits);
    login.lacks_policy |= has_closed;
    if link.health.outage.is_some() {
        fault = None;
    }
    if let Some(why) = fault {
        let health = Health::down(Reason::AccessTokenRefused, format!("{why}{delete}"));
        link.add_found(Reason::AccessTokenRefused, health, repair);
        link.health = request.of_rule(link.health);
        link.object = own.first().map(|own| own.id.clone());
    } else if login.lacks_policy && !declared.lacks_policy && link.health.outage.is_none() {
        let cause = if has_closed {
            "its policies in Cloudflare admit nobody"
        } else {
            "it has no policy in Cloudflare"
        };
        let why = format!("{cause}, so every request is denied{delete}");
        link.add_found(Reason::NoAccessPolicy, State::Warning.because(why), repair);
        link.object = own.first().map(|own| own.id.clone());
    } else if declared.bypassed.is_some() && login.entry == Entry::Public {
        login.bypassed = declared.bypassed;
    } else if let Some((application, why)) = opening
        && may_open
    {
        let why = format!("{why}{delete}");
        if request.way.is_proxied == Some(false) {
            repair = request.way.asked_by.clone().map_or(Repair::None, Repair::Other);
        }
        link.add_found(Reason::LoginChanged, State::Broken.because(&why), repair);
        link.object = Some(application.id.clone());
        login.bypassed = Some((application.id.clone(), Reason::LoginChanged, why));
    }
    Login { link: Some(link), advice: declared.advice, ..login }
}

fn is_among(own: &[&Application], actual: &Application) -> bool {
    own.iter().any(|own| own.audience == actual.audience)
}

/// Returns the object whose reconcile undoes a change of the login, or else what to do in Cloudflare.
fn repair_of(own: &[&Application], actual: Option<&Application>) -> (Repair, String) {
    match actual {
        Some(actual) if !is_among(own, actual) => {
            let name = &actual.id.key.name;
            (
                Repair::None,
                format!("; delete the application {name:?} there, or declare it as an AccessApplication"),
            )
        }
        // An update would destroy such a policy, so kflare holds it back.
        Some(actual) if actual.has_own_policy && own.iter().all(|own| !own.has_own_policy) => {
            (Repair::None, "; delete the policy that was added within the application there".to_owned())
        }
        _ if own.is_empty() => (Repair::None, String::new()),
        _ => (Repair::Own, String::new()),
    }
}

/// Returns the verdict of the application that decides in Cloudflare, and why cloudflared refuses its visitors if it does.
fn judge_application(
    request: &Request<'_>,
    addresses: &[Address<'_>],
    application: Option<&Application>,
) -> (Login, Option<&'static str>) {
    let Some((application, admission)) = application.and_then(|one| Some((one, one.admission.as_ref()?)))
    else {
        let why = "cloudflared answers 403, because no application in Cloudflare issues the token that its rule requires";
        let admission = "no Access application covers it".to_owned();
        return (Login { admission, ..Login::PUBLIC }, request.audiences.map(|_| why));
    };
    let request = Request { addresses, instead: None, ..*request };
    let login = login::of_admission(&request, application, admission, Health::OK);
    let why = match admission.access {
        Access::Public => "cloudflared answers 403, because a bypass policy in Cloudflare issues no token",
        _ => {
            "cloudflared answers 403, because the application in Cloudflare issues another token than its rule requires"
        }
    };
    let admission = match admission.why.as_str() {
        _ if request.way.is_proxied == Some(false) => {
            "it is not proxied, so visitors pass no login".to_owned()
        }
        "" => "its login has a policy that admits someone".to_owned(),
        why => why.to_owned(),
    };
    (Login { bypassed: None, admission, ..login }, login::refusal(&request, application).map(|_| why))
}

/// Returns the application whose manifests keep out strangers who get in, with the cause.
fn opening<'a>(
    own: &[&'a Application],
    actual: Option<&Application>,
    login: &Login,
) -> Option<(&'a Application, String)> {
    let intended = own.iter().filter_map(|application| Some((*application, application.intended.as_ref()?)));
    let (application, intended) = intended.min_by_key(|(_, intended)| (intended.entry, intended.access))?;
    let is_wider = match (intended.entry, actual.and_then(|actual| actual.admission.as_ref())) {
        _ if login.entry == Entry::Unknown => false,
        (Entry::Public, _) => false,
        // Whatever its policies are, they apply to no visitor.
        (_, None) => true,
        (_, Some(admission)) if admission.entry != login.entry => true,
        (Entry::Unknown, _) => false,
        (entry, Some(admission)) => {
            admission.entry < entry.min(Entry::Login)
                || (intended.access, admission.access) == (Access::Protected, Access::Partial)
        }
    };
    is_wider.then(|| {
        (application, format!("it is more open in Cloudflare than its application says: {}", login.admission))
    })
}
