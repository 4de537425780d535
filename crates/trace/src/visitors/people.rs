//! Says which hosts each person loses, gains and keeps, if an edit adds or removes them.
//!
//! A person is an address or a mail domain. One is listed if a login that names them answers differently for them, or if the
//! edit changes the rules that name them. The members of a group are not listed just because one of its hosts comes or goes.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use model::finding::Entry;

use super::change::{Direction, Effect, PersonChange, VisitorChange, VisitorsView};
use super::mentions::{self, Mentions};
use super::place::UNNAMED;
use super::visit::Moment;
use crate::gate::Answer;
use crate::people::{Names, People};

/// What stands at a host or a path at one moment.
enum Guard {
    /// Nothing is served there.
    Absent,
    Public,
    Login(People),
}

impl Guard {
    fn answer(&self, address: &str) -> Answer {
        match self {
            Self::Absent => Answer::No,
            Self::Public => Answer::Yes,
            Self::Login(people) => people.answer(address),
        }
    }

    fn is_known(&self) -> bool {
        !matches!(self, Self::Login(people) if !people.is_known())
    }

    fn identity(&self) -> GuardIdentity {
        match self {
            Self::Absent => GuardIdentity::Absent,
            Self::Public => GuardIdentity::Public,
            Self::Login(people) => GuardIdentity::Login(people.digest()),
        }
    }
}

/// Equal for guards that give the same answers.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum GuardIdentity {
    Absent,
    Public,
    Login(u64),
}

/// What an edit means for one person at one host or path.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Outcome {
    /// They are not admitted at either moment, or it needs no login afterwards.
    Unconcerned,
    Loses,
    Gains,
    MayGain,
    Keeps,
    MayKeep,
}

/// The guards before and after an edit. Hosts that have the same ones share a transition, so each person is judged once for all.
struct Transition {
    before: Guard,
    after: Guard,
    differs: bool,
    /// The longest session at its hosts so far, if all are known.
    session: Option<Duration>,
}

impl Transition {
    fn outcome(&self, address: &str) -> Outcome {
        let will = self.after.answer(address);
        let was = if self.differs { self.before.answer(address) } else { will };
        match (was, will) {
            _ if matches!(self.after, Guard::Public) => Outcome::Unconcerned,
            (Answer::No, Answer::No) => Outcome::Unconcerned,
            (_, Answer::No) if !self.before.is_known() => Outcome::Unconcerned,
            (_, Answer::No) => Outcome::Loses,
            (Answer::No, Answer::Depends) => Outcome::MayGain,
            (_, Answer::Depends) => Outcome::MayKeep,
            (Answer::Yes, Answer::Yes) => Outcome::Keeps,
            (_, Answer::Yes) if !self.before.is_known() => Outcome::Keeps,
            (_, Answer::Yes) => Outcome::Gains,
        }
    }

    /// Adds the people whom one of its logins names, and for whom the two answer differently.
    fn add_affected(&self, affected: &mut BTreeMap<String, Direction>) {
        let (Guard::Login(before), Guard::Login(after)) = (&self.before, &self.after) else { return };
        if !self.differs || !before.is_known() || !after.is_known() {
            return;
        }
        let (old, new) = (before.names(), after.names());
        let domains = Vec::from_iter(old.domains.union(&new.domains).map(|domain| format!("@{domain}")));
        for address in old.addresses.union(&new.addresses).copied().chain(domains.iter().map(String::as_str))
        {
            if affected.get(address) == Some(&Direction::Removed) {
                continue;
            }
            let (was, will) = (before.answer(address), after.answer(address));
            // A new condition for everybody, such as a second factor, removes no person.
            let is_about_them =
                [was, will].contains(&Answer::No) || is_named(&old, address) != is_named(&new, address);
            if was != will && is_about_them {
                affected.insert(
                    address.to_owned(),
                    if will < was { Direction::Removed } else { Direction::Added },
                );
            }
        }
    }
}

fn is_named(names: &Names<'_>, address: &str) -> bool {
    match address.strip_prefix('@') {
        Some(domain) => names.domains.contains(domain),
        None => names.addresses.contains(address),
    }
}

/// A host or a path that has a login at either moment.
struct Location {
    name: Arc<str>,
    /// Its position in [`Logins::transitions`].
    transition: usize,
    /// For a path, that of the rest of its host.
    of_host: Option<usize>,
}

#[derive(Default)]
struct Logins {
    locations: Vec<Location>,
    transitions: Vec<Transition>,
    positions: BTreeMap<[GuardIdentity; 2], usize>,
}

impl Logins {
    /// `changes` are those of this host.
    fn add_host(&mut self, moments: [Moment<'_>; 2], host: &str, changes: &[&VisitorChange]) {
        let mut paths =
            BTreeSet::from_iter(moments.iter().flat_map(|at| at.live.login_paths(at.facts, host)));
        paths.retain(|path| !["/", "/*"].contains(path));
        paths.insert("");
        let mut of_host = None;
        for path in paths {
            let Some([before, after]) = guards(moments, host, path, changes) else { continue };
            let transition = self.add_transition(before, after);
            self.locations.push(Location { name: format!("{host}{path}").into(), transition, of_host });
            if path.is_empty() {
                of_host = Some(transition);
            }
        }
    }

    fn add_transition(&mut self, before: Guard, after: Guard) -> usize {
        let identities = [before.identity(), after.identity()];
        let session = if let Guard::Login(people) = &before { people.longest_session() } else { None };
        let position = *self.positions.entry(identities).or_insert(self.transitions.len());
        match self.transitions.get_mut(position) {
            Some(known) => known.session = known.session.max(session),
            None => self.transitions.push(Transition {
                before,
                after,
                differs: identities[0] != identities[1],
                session,
            }),
        }
        position
    }

    fn person(&self, address: String, direction: Direction) -> PersonChange {
        let outcomes = Vec::from_iter(self.transitions.iter().map(|transition| transition.outcome(&address)));
        let mut person = PersonChange { address, direction, ..PersonChange::default() };
        for Location { name, transition, of_host } in &self.locations {
            let outcome = outcomes[*transition];
            // The host's name already says it.
            if of_host.is_some_and(|of_host| outcomes[of_host] == outcome) {
                continue;
            }
            let hosts = match outcome {
                Outcome::Unconcerned => continue,
                Outcome::Loses => &mut person.loses,
                Outcome::Gains => &mut person.gains,
                Outcome::MayGain => &mut person.may_gain,
                Outcome::Keeps => &mut person.keeps,
                Outcome::MayKeep => &mut person.may_keep,
            };
            hosts.push(Arc::clone(name));
        }
        // No session outlasts a host that is withdrawn.
        for (transition, outcome) in self.transitions.iter().zip(outcomes) {
            if outcome == Outcome::Loses && matches!(transition.after, Guard::Login(_)) {
                person.may_have_session = true;
                person.longest_session = person.longest_session.max(transition.session);
            }
        }
        if !person.loses.is_empty() {
            person.direction = Direction::Removed;
        }
        person
    }
}

/// Returns the guards before and after the edit, unless there is no login at either moment.
fn guards(
    moments: [Moment<'_>; 2],
    host: &str,
    path: &str,
    changes: &[&VisitorChange],
) -> Option<[Guard; 2]> {
    let sample =
        if path.is_empty() { format!("/{UNNAMED}") } else { path.replace('*', &UNNAMED.to_string()) };
    let [old, new] = moments.map(|moment| moment.live.people_at(moment.facts, host, &sample));
    if old.is_public() && new.is_public() {
        return None;
    }
    let of_whole_host =
        |effect: Effect| changes.iter().find(|change| change.effect == effect && change.path.is_none());
    let was_served_publicly = changes.iter().any(|change| change.effect == Effect::GetsLogin);
    let before = match old.is_public() {
        true if was_served_publicly => Guard::Public,
        false if of_whole_host(Effect::New).is_none() => Guard::Login(old),
        _ => Guard::Absent,
    };
    let after = match of_whole_host(Effect::Withdrawn) {
        // A login that admits nobody still honours its sessions.
        Some(change) if change.entry_after != Entry::Nobody => Guard::Absent,
        _ if new.is_public() => Guard::Public,
        _ => Guard::Login(new),
    };
    Some([before, after])
}

/// Returns the people whom an edit adds or removes. `view` has its effects on the `hosts`.
pub(super) fn changes(
    moments: [Moment<'_>; 2],
    hosts: &BTreeSet<&str>,
    view: &VisitorsView,
) -> Vec<PersonChange> {
    let mut by_host = BTreeMap::<&str, Vec<&VisitorChange>>::new();
    for change in &view.changes {
        by_host.entry(&change.host).or_default().push(change);
    }
    let of_applications = moments.iter().flat_map(|moment| moment.live.hosts_of_applications());
    let mut logins = Logins::default();
    for host in BTreeSet::from_iter(of_applications.chain(hosts.iter().copied())) {
        logins.add_host(moments, host, by_host.get(host).map_or(&[], Vec::as_slice));
    }
    let mut affected = BTreeMap::new();
    for transition in &logins.transitions {
        transition.add_affected(&mut affected);
    }
    let mut people = Vec::new();
    for (address, Mentions { balance, is_edited }) in mentions::changed(moments[0].live, moments[1].live) {
        if affected.contains_key(&address) {
            continue;
        }
        let person = logins.person(address, if balance < 0 { Direction::Removed } else { Direction::Added });
        if is_edited || person.has_effect() {
            people.push(person);
        }
    }
    people.extend(affected.into_iter().map(|(address, direction)| logins.person(address, direction)));
    people.sort_by(|one, other| (one.direction, &one.address).cmp(&(other.direction, &other.address)));
    people
}
