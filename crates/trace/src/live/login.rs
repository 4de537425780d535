//! Says who may enter by the applications and the organization that Cloudflare has, and compares that with the manifests.

use kinds::Reason;
use kinds::names::routing::CONFIGURATION_KIND;
use model::finding::{Entry, Step};

use super::state::AccessSettings;
use crate::address::{self, Address};
use crate::facts::{Application, Facts};
use crate::link::{Link, Repair};
use crate::login::{self, Context, Login};
use crate::people::People;
use crate::result::Access;
use crate::state::{Health, State};

/// What Cloudflare has for one request, besides its [`Context`].
#[derive(Clone, Copy)]
pub(crate) struct InCloudflare<'c, 'l> {
    pub(crate) settings: &'c AccessSettings<'l>,
    /// The team whose tokens its tunnel rule requires.
    pub(crate) required_team: Option<&'c str>,
    /// False if the manifests themselves send it past the login, or if nothing serves it.
    pub(crate) is_exposed: bool,
}

/// The way in which a login in Cloudflare fails.
enum Failure<'a> {
    /// cloudflared refuses the visitors that Access admits, for this reason.
    TokenRefused(String),
    /// The same, because the team has another name now.
    TeamRenamed { required: &'a str, team: &'a str },
    /// The organization denies the request, because no application covers it.
    Uncovered,
    /// The application denies every request, for this reason.
    AdmitsNobody(&'static str),
    /// This application's manifests keep out strangers who get in, for this reason.
    Opened(&'a Application, String),
}

/// Corrects the `declared` verdict on a request.
pub(crate) fn judge<'f>(
    facts: &Facts,
    context: &Context<'_, 'f>,
    cloudflare: InCloudflare<'_, 'f>,
    mut declared: Login,
) -> Login {
    let (path, settings) = (&context.request.start, cloudflare.settings);
    let mut own = address::deciding(context.addresses, context.host, path);
    let all = address::deciding(&settings.addresses, context.host, path);
    let people = login::people(facts, &all, &own, context.way.is_proxied);
    own.retain(|application| !facts.deleted.contains(&application.id));
    if !address::agree(&all) {
        if cloudflare.is_exposed
            && let Some(link) = &mut declared.link
        {
            doubt_overlap(link, context, &own, &all);
        }
        return Login { access: Access::Unknown, entry: Entry::Unknown, people, ..declared };
    }
    let actual = all.iter().copied().max_by_key(|application| is_among(&own, application));
    let mut login = Login { people, ..judge_application(context, &settings.addresses, actual) };
    let has_closed =
        login.entry == Entry::Nobody && !login.lacks_policy && own.iter().any(|own| admits_someone(own));
    login.lacks_policy |= has_closed;
    let mut link = declared.link.take().or(login.link.take());
    // The cluster may know the cause already, such as a rule that is closed or an application that does not exist.
    let is_explained = link.as_ref().is_some_and(|link| link.health.outage.is_some());
    let failure = match refusal(context, cloudflare, actual) {
        Some(refusal) if !is_explained => Some(refusal),
        _ if login.lacks_policy && !declared.lacks_policy && !is_explained => {
            Some(Failure::AdmitsNobody(if has_closed || login.unmeetable.is_some() {
                "its policies in Cloudflare admit nobody"
            } else {
                "it has no policy in Cloudflare"
            }))
        }
        _ if declared.bypassed.is_some() && login.entry == Entry::Public => {
            login.bypassed = declared.bypassed;
            None
        }
        _ if cloudflare.is_exposed => opening(&own, actual, &login),
        _ => None,
    };
    if failure.is_some() || !own.is_empty() {
        link.get_or_insert_with(|| Link::new(Step::Access, "no application", Health::UNCHECKED));
    }
    if let (Some(failure), Some(link)) = (failure, &mut link) {
        link.object = own.first().map(|own| own.id.clone());
        failure.add(context, repair_of(&own, actual, context.audiences.is_some()), link, &mut login);
    }
    Login { link, advice: declared.advice, ..login }
}

impl Failure<'_> {
    /// `fix` is what to do in Cloudflare if no reconcile repairs it.
    fn add(
        self,
        context: &Context<'_, '_>,
        (mut repair, fix): (Repair, String),
        link: &mut Link,
        login: &mut Login,
    ) {
        let refused = |link: &mut Link, why: String, repair: Repair| {
            link.add_found(Reason::AccessTokenRefused, Health::down(Reason::AccessTokenRefused, why), repair);
            link.health = context.of_rule(link.health.clone());
        };
        match self {
            Self::TokenRefused(why) => {
                refused(link, format!("cloudflared answers 403, because {why}{fix}"), repair)
            }
            Self::TeamRenamed { required, team } => {
                let why = format!(
                    "cloudflared answers 502, because its rule requires a token of the team {required:?}, but the team's name is {team:?}"
                );
                let route = context.request.rule.and_then(|rule| rule.route.as_ref());
                match route.filter(|route| route.kind != CONFIGURATION_KIND && link.object.is_some()) {
                    // The rule has the name from the application's status.
                    Some(_) => refused(link, why, Repair::Own),
                    None => {
                        link.object = None;
                        refused(
                            link,
                            format!("{why}; correct the rule's originRequest.access.teamName"),
                            Repair::None,
                        );
                    }
                }
            }
            Self::Uncovered => {
                let why = "Cloudflare answers with error 1050, because \"Require Cloudflare Access Protection\" is on and no \
                           application covers it; exempt the zone there, or give the host an application, with a bypass policy if it is public";
                link.add_found(Reason::NoAccessPolicy, Health::down(Reason::NoAccessPolicy, why), repair);
                (login.access, login.entry, login.people) =
                    (Access::Protected, Entry::Nobody, People::DENIED);
            }
            Self::AdmitsNobody(cause) => {
                let why = format!("{cause}, so every request is denied{fix}");
                link.add_found(Reason::NoAccessPolicy, State::Warning.because(why), repair);
            }
            Self::Opened(application, cause) => {
                let why = format!("it is more open in Cloudflare than its application says: {cause}{fix}");
                if context.way.is_proxied == Some(false) {
                    repair = context.way.asked_by.clone().map_or(Repair::None, Repair::Other);
                }
                link.add_found(Reason::LoginChanged, State::Broken.because(&why), repair);
                link.object = Some(application.id.clone());
                login.bypassed = Some((application.id.clone(), Reason::LoginChanged, why));
            }
        }
    }
}

fn is_among(own: &[&Application], actual: &Application) -> bool {
    own.iter().any(|own| own.audience == actual.audience)
}

fn admits_someone(application: &Application) -> bool {
    application
        .intended
        .as_ref()
        .is_some_and(|intended| ![Entry::Nobody, Entry::Unknown].contains(&intended.entry))
}

/// Returns the object whose reconcile undoes a change of the login, or else what to do in Cloudflare. `needs_token` says that the rule requires one.
fn repair_of(own: &[&Application], actual: Option<&Application>, needs_token: bool) -> (Repair, String) {
    match actual {
        Some(actual) if own.is_empty() => (
            Repair::None,
            format!("; correct the policies of the application {:?} in the dashboard", actual.id.key.name),
        ),
        Some(actual) if !is_among(own, actual) => {
            let (name, more) =
                (&actual.id.key.name, if needs_token { " and give the path a route of its own" } else { "" });
            (
                Repair::None,
                format!(
                    "; delete the application {name:?} there, or adopt it with an AccessApplication{more}"
                ),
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

/// Returns the verdict of the application that decides in Cloudflare.
fn judge_application<'f>(
    context: &Context<'_, 'f>,
    addresses: &[Address<'f>],
    actual: Option<&Application>,
) -> Login {
    let Some(application @ Application { admission: Some(admission), .. }) = actual else {
        return Login { admission: "no Access application covers it".to_owned(), ..Login::PUBLIC };
    };
    let login = login::of_admission(
        &Context { addresses, instead: None, ..*context },
        application,
        admission,
        Health::OK,
    );
    let admission = match admission.why.as_str() {
        _ if context.way.is_proxied == Some(false) => "it is not proxied, so visitors pass no login",
        "" => "its login has a policy that admits someone",
        why => why,
    };
    Login { bypassed: None, admission: admission.to_owned(), ..login }
}

/// Returns why the organization or cloudflared refuses a visitor whom no policy denies.
fn refusal<'a>(
    context: &Context<'_, '_>,
    InCloudflare { settings, required_team, is_exposed }: InCloudflare<'a, '_>,
    actual: Option<&Application>,
) -> Option<Failure<'a>> {
    let Some(application) = actual else {
        if settings.denies_uncovered && is_exposed && context.way.is_proxied == Some(true) {
            return Some(Failure::Uncovered);
        }
        let why = "no application in Cloudflare issues the token that its rule requires";
        return context.audiences.map(|_| Failure::TokenRefused(why.to_owned()));
    };
    if login::refusal(&Context { instead: None, ..*context }, application).is_some() {
        return Some(Failure::TokenRefused(match &application.admission {
            Some(admission) if admission.access == Access::Public => {
                format!("in Cloudflare, {}, so visitors get no token", admission.why)
            }
            _ => "the application in Cloudflare issues another token than its rule requires".to_owned(),
        }));
    }
    let (required, team) = required_team.zip(settings.team)?;
    (!required.eq_ignore_ascii_case(team)).then_some(Failure::TeamRenamed { required, team })
}

/// Returns the failure if the manifests of an application keep out strangers who get in.
fn opening<'a>(own: &[&'a Application], actual: Option<&Application>, login: &Login) -> Option<Failure<'a>> {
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
    is_wider.then(|| Failure::Opened(application, login.admission.clone()))
}

/// Warns if one of `all` applications, of which it is not known which decides, is more open than the manifests.
fn doubt_overlap(link: &mut Link, context: &Context<'_, '_>, own: &[&Application], all: &[&Application]) {
    for actual in all.iter().copied() {
        let login = judge_application(context, &[], Some(actual));
        if let Some(Failure::Opened(application, cause)) = opening(own, Some(actual), &login) {
            let why = format!(
                "in Cloudflare, the application {:?} covers it too and may take precedence: {cause}; correct or delete it there",
                actual.id.key.name
            );
            link.object = Some(application.id.clone());
            return link.add_fault(Reason::AccessNotReady, State::Warning.because(why));
        }
    }
}
