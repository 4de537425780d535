//! Compares one request before and after an edit: what a visitor gets, and apart from that, who may enter.

use model::MemberId;
use model::finding::Entry;

use super::change::{Effect, NAMED_USERS, Question};
use super::visit::{Gets, Visit};
use crate::result::Access;

/// One difference, with its cause.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Difference {
    Effect(Effect, String),
    Unjudged(Question, String),
}

/// What an edit does to all requests of a host.
#[derive(Clone, Debug, Default)]
pub(super) struct OfHost<'h> {
    /// Whether the last manifest that names it goes.
    pub(super) is_dropped: bool,
    /// Whether it gets its first route, but keeps its record.
    pub(super) awaits_record: bool,
    /// Whether it was a customer's host whose origin no manifest describes, which may well be a tunnel without a rule for it.
    pub(super) had_unknown_origin: bool,
    /// The CustomHostname that takes its requests afterwards.
    pub(super) custom_hostname: Option<&'h MemberId>,
    /// Whether its address afterwards is one at which no server answers.
    pub(super) has_placeholder: bool,
    /// Why a Gateway no longer accepts a route that asks for it.
    pub(super) refusal: Option<&'h str>,
    /// The name outside the account that its records led to.
    pub(super) outside_alias: Option<&'h str>,
    /// Why it fails afterwards, if no trace shows that.
    pub(super) failure: Option<String>,
}

/// What visitors got for a request that an edit publishes.
enum SoFar<'h> {
    Nothing,
    PrivateAddress,
    Wildcard,
    OtherRoute,
    /// A DNS-only alias of this name.
    Alias(&'h str),
}

/// `is_moved_in` says that the request gets a route that strangers could not reach so far.
pub(super) fn differences(
    was: &Visit,
    will: &Visit,
    host: &OfHost<'_>,
    is_moved_in: bool,
) -> Vec<Difference> {
    if was.entry == Entry::Nobody && will.entry == Entry::Nobody {
        return Vec::new();
    }
    let Some(so_far) = unreachable_so_far(was, will, host, is_moved_in) else {
        let mut all = Vec::from_iter(of_answer(was, will, host).into_iter().chain(of_entry(was, will)));
        // A path whose route is refused goes down, and the route that takes it instead may be a stranger's.
        if was.gets == Gets::Answer && will.gets == Gets::Error && was.server.object != will.server.object {
            all.extend(of_namespace(was, will));
        }
        return all;
    };
    let mut all = Vec::from_iter(of_new(will, &so_far));
    // A wildcard's login may have covered the name.
    if was.gets == Gets::Answer
        && let Some(opened @ Difference::Effect(Effect::Public, _)) = of_entry(was, will)
    {
        all.push(opened);
    }
    all
}

/// Returns `Some` if an edit publishes what no visitor could reach, with what they got instead. The new backend need
/// not work yet, because no plan sees its Pods start.
fn unreachable_so_far<'h>(
    was: &Visit,
    will: &Visit,
    host: &OfHost<'h>,
    is_moved_in: bool,
) -> Option<SoFar<'h>> {
    let has_rule = will.server.url.is_some();
    let is_published = match will.gets {
        Gets::Answer => will.is_proxied,
        Gets::Unknown => will.is_proxied && !host.is_dropped,
        Gets::Error => has_rule && !will.is_closed,
        Gets::Missing | Gets::Unpublished | Gets::Nothing | Gets::PrivateAddress => false,
    };
    let has_own_backend = has_rule
        && !will.server.is_wildcard
        && !will.server.follows_list(&was.server)
        && (&was.server.url, &was.server.service) != (&will.server.url, &will.server.service);
    match (was.gets, host.outside_alias) {
        _ if !is_published => None,
        (Gets::Missing | Gets::Unpublished | Gets::Nothing, _) => Some(SoFar::Nothing),
        (Gets::PrivateAddress, _) => Some(SoFar::PrivateAddress),
        _ if host.had_unknown_origin && has_rule && was.server.url.is_none() => Some(SoFar::Nothing),
        (Gets::Answer | Gets::Error, _) if was.server.is_wildcard && has_own_backend => Some(SoFar::Wildcard),
        (Gets::Answer | Gets::Error, _) if is_moved_in && has_own_backend => Some(SoFar::OtherRoute),
        (Gets::Answer, Some(alias)) if !was.is_proxied && has_rule => Some(SoFar::Alias(alias)),
        (Gets::Answer | Gets::Error | Gets::Unknown, _) => None,
    }
}

fn of_new(will: &Visit, so_far: &SoFar<'_>) -> Option<Difference> {
    let (effect, who) = match (will.entry, will.access) {
        (Entry::Unknown, _) => return Some(unknown_entry(will)),
        (Entry::Public | Entry::Anybody, _) => {
            (Effect::NewPublic, will.admission.as_deref().unwrap_or("no AccessApplication covers it"))
        }
        (Entry::Login | Entry::Nobody, _) if let Some(login_gap) = &will.login_gap => {
            return Some(Difference::Effect(Effect::New, format!("it has a login, but {login_gap}")));
        }
        (Entry::Login, Access::Partial) => (Effect::New, "it has a login, which not all visitors must pass"),
        (Entry::Login, _) => (Effect::New, NAMED_USERS),
        (Entry::Nobody, _) => (Effect::New, "its login admits nobody"),
    };
    let why = match so_far {
        SoFar::Nothing => who.to_owned(),
        SoFar::PrivateAddress => format!("{who}; so far, it resolves to a private address"),
        SoFar::Wildcard => format!("{who}; so far, a wildcard answers for it"),
        SoFar::OtherRoute => format!("{who}; so far, another route answers for it"),
        SoFar::Alias(alias) => {
            format!("{who}; so far, it is a DNS-only alias of {alias}, which may be private")
        }
    };
    Some(Difference::Effect(effect, why))
}

fn unknown_entry(will: &Visit) -> Difference {
    let why = will.admission.as_deref().unwrap_or("its applications overlap, or could not be read");
    Difference::Unjudged(Question::Entry, why.to_owned())
}

/// Compares the answers that a visitor gets, assuming that any login admits them.
fn of_answer(was: &Visit, will: &Visit, host: &OfHost<'_>) -> Option<Difference> {
    let effect = |effect, why: &str| Some(Difference::Effect(effect, why.to_owned()));
    match was.gets {
        _ if was.entry == Entry::Nobody => return None,
        Gets::Answer | Gets::PrivateAddress => {}
        // A change of the operator's settings makes a working rule look like one that no manifest asks for.
        Gets::Error if will.gets == Gets::Answer => return of_namespace(was, will),
        _ => return None,
    }
    match (will.gets, &host.failure) {
        (_, Some(why)) => effect(Effect::Down, why),
        // A new route that waits for the host's record changes nothing yet.
        (Gets::Error, _) if will.is_diverted && host.awaits_record => None,
        (Gets::Error | Gets::Missing | Gets::Unpublished, _) if will.is_asked && !host.is_dropped => {
            effect(Effect::Down, &will.cause)
        }
        // It has lost no rule, so its origin has changed while the CustomHostname still asks for it.
        (Gets::Nothing, _)
            if was.server.url.is_none()
                && let Some(id) = host.custom_hostname =>
        {
            effect(
                Effect::Down,
                &format!(
                    "the origin of {id} leads to a tunnel that has no rule for it; name the host in a route"
                ),
            )
        }
        (Gets::Error | Gets::Missing | Gets::Unpublished | Gets::Nothing, _) => match host.refusal {
            Some(why) => effect(Effect::Down, why),
            None if let Some(id) = host.custom_hostname => {
                effect(Effect::Withdrawn, &format!("no route asks for it, although {id} stays"))
            }
            None => effect(Effect::Withdrawn, "no manifest asks for it"),
        },
        (Gets::Answer, _) if was.server.is_worker && host.has_placeholder && !will.server.is_worker => {
            effect(Effect::Down, "no Worker takes it any more, and its record has only a placeholder address")
        }
        (Gets::PrivateAddress, _) if was.is_proxied => {
            effect(Effect::Withdrawn, "it resolves to a private address")
        }
        (Gets::Unknown, _) => Some(Difference::Unjudged(Question::Served, will.cause.clone())),
        (Gets::Answer | Gets::PrivateAddress, _) => of_namespace(was, will),
    }
}

fn of_namespace(was: &Visit, will: &Visit) -> Option<Difference> {
    let (old, new) = was.server.service.as_ref().zip(will.server.service.as_ref())?;
    let has_same_controller = will.server.follows_list(&was.server) || was.server.follows_list(&will.server);
    if old.namespace == new.namespace || has_same_controller {
        return None;
    }
    let why = format!("its visitors get Service {new} in place of {old}");
    Some(Difference::Effect(Effect::OtherNamespace, why))
}

/// Compares who may enter. An outage does not matter to that, because it may end at any time.
fn of_entry(was: &Visit, will: &Visit) -> Option<Difference> {
    let is_there =
        |visit: &Visit| [Gets::Answer, Gets::Error, Gets::Missing, Gets::Unknown].contains(&visit.gets);
    if !is_there(was) || !is_there(will) || will.is_closed || leads_nowhere(was, will) {
        return None;
    }
    let admission = will.admission.as_deref().unwrap_or_default();
    let (effect, why) = match (if was.is_closed { Entry::Login } else { was.entry }, will.entry) {
        (Entry::Public | Entry::Anybody | Entry::Login, Entry::Nobody)
            if was.gets == Gets::Answer && will.gets == Gets::Answer =>
        {
            (Effect::Withdrawn, "its login admits nobody")
        }
        (_, Entry::Unknown) if will.gets == Gets::Missing => return None,
        (Entry::Anybody | Entry::Login | Entry::Nobody, Entry::Unknown) => {
            return Some(unknown_entry(will));
        }
        (Entry::Public, Entry::Anybody) => (Effect::GetsLogin, admission),
        (Entry::Public, Entry::Login) if let Some(login_gap) = &will.login_gap => {
            (Effect::GetsLogin, login_gap.as_str())
        }
        (Entry::Public, Entry::Login) => (Effect::GetsLogin, NAMED_USERS),
        (Entry::Unknown, Entry::Public) if !was.has_login => return None,
        (Entry::Unknown | Entry::Anybody | Entry::Login | Entry::Nobody, Entry::Public) => {
            (Effect::Public, will.admission.as_deref().unwrap_or("no AccessApplication covers it"))
        }
        (Entry::Unknown | Entry::Login | Entry::Nobody, Entry::Anybody) => (Effect::AdmitsMore, admission),
        (Entry::Nobody, Entry::Login) => (Effect::AdmitsMore, "its login has admitted nobody so far"),
        (Entry::Login, Entry::Login) if (was.access, will.access) == (Access::Protected, Access::Partial) => {
            (Effect::AdmitsMore, admission)
        }
        _ => return None,
    };
    Some(Difference::Effect(effect, why.to_owned()))
}

/// Whether nothing would answer a request even without its outage, so that losing its login opens nothing.
fn leads_nowhere(was: &Visit, will: &Visit) -> bool {
    if will.server.object.is_some() {
        return false;
    }
    match will.gets {
        Gets::Missing => true,
        Gets::Unknown => was.is_closed,
        Gets::Error => was.entry == Entry::Unknown && was.server.url.is_some() && will.server.url.is_none(),
        Gets::Answer | Gets::Unpublished | Gets::Nothing | Gets::PrivateAddress => false,
    }
}

#[cfg(test)]
mod tests {
    use model::finding::Entry::{Anybody, Login, Nobody};

    use super::Effect::*;
    use super::Gets::{Answer, Error, Missing, Nothing, PrivateAddress, Unpublished};
    use super::*;
    use crate::visitors::visit::Server;

    const OPEN: Entry = Entry::Public;

    fn visit((gets, entry): (Gets, Entry)) -> Visit {
        Visit {
            gets,
            is_asked: gets != Nothing,
            is_proxied: gets != PrivateAddress,
            is_closed: false,
            is_diverted: false,
            has_login: entry != OPEN,
            entry,
            access: Access::of(entry),
            admission: None,
            login_gap: None,
            server: Server { url: Some("http://web".to_owned()), ..Server::default() },
            cause: String::new(),
        }
    }

    #[test]
    fn what_a_visitor_gets_and_who_may_enter_change_independently() {
        for (was, will, expected) in [
            ((Answer, Login), (Answer, Login), &[][..]),
            ((Answer, Login), (Error, OPEN), &[Down, Public]),
            ((Error, Login), (Answer, OPEN), &[Public]),
            ((Error, Login), (Error, Anybody), &[AdmitsMore]),
            ((Error, OPEN), (Answer, OPEN), &[]),
            ((Answer, OPEN), (Answer, Login), &[GetsLogin]),
            ((Answer, Login), (Answer, Nobody), &[Withdrawn]),
            ((Answer, Login), (Nothing, OPEN), &[Withdrawn]),
            ((Answer, Login), (PrivateAddress, OPEN), &[Withdrawn]),
            ((Answer, OPEN), (Unpublished, OPEN), &[Down]),
            ((Unpublished, Login), (Unpublished, OPEN), &[]),
            ((Nothing, OPEN), (Answer, Login), &[New]),
            ((Nothing, Login), (Error, OPEN), &[NewPublic]),
            ((Nothing, OPEN), (Missing, OPEN), &[]),
            ((Missing, OPEN), (Answer, Anybody), &[NewPublic]),
            ((PrivateAddress, OPEN), (Answer, OPEN), &[NewPublic]),
            ((Nothing, OPEN), (PrivateAddress, OPEN), &[]),
            ((Missing, Nobody), (Answer, Nobody), &[]),
            ((Answer, Nobody), (Nothing, OPEN), &[]),
            ((Answer, Nobody), (Answer, OPEN), &[Public]),
            ((Missing, Entry::Unknown), (Missing, OPEN), &[]),
            ((Answer, Entry::Unknown), (Answer, OPEN), &[Public]),
        ] {
            let found = differences(&visit(was), &visit(will), &OfHost::default(), false);
            let effects = found.iter().map(|difference| match difference {
                Difference::Effect(effect, _) => *effect,
                Difference::Unjudged(..) => panic!("{found:?}"),
            });
            assert_eq!(Vec::from_iter(effects), expected, "{was:?} {will:?}");
        }
    }
}
