//! Finds the addresses and mail domains that an edit writes into rules, or takes out of them.
//!
//! That is not the same as a change of who may enter: a person who is taken out of a group may still get in by another rule.

use std::collections::{BTreeMap, BTreeSet};

use crate::access_rules::{Reference, Rules, Selector};
use crate::live::Live;
use crate::policies::{Decision, Listed, Policy};

/// How an edit changes the rules that name one address or domain.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Mentions {
    /// How many more rules admit it, less those that keep it out. Moving it to another policy gives zero.
    pub(super) balance: i64,
    /// Whether it changes in an object that stays, and does not only come or go with its object.
    pub(super) is_edited: bool,
}

/// An object that has rules.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Holder<'l> {
    /// By its audience tag.
    Application(&'l str),
    Policy(&'l Reference),
    Group(&'l Reference),
}

/// The rules of all objects at one moment.
#[derive(Default)]
struct Holders<'l> {
    rules: BTreeMap<Holder<'l>, Vec<(Decision, &'l Rules)>>,
    /// The applications, and what they refer to.
    used: BTreeSet<Holder<'l>>,
}

impl<'l> Holders<'l> {
    fn of(live: &'l Live) -> Self {
        let of_policy = |policy: &'l Policy| (policy.decision, &policy.rules);
        let mut all = Self::default();
        for directory in live.directories() {
            for (id, policy) in &directory.policies {
                all.rules.insert(Holder::Policy(id), vec![of_policy(&policy.value)]);
            }
            for (id, group) in &directory.groups {
                all.rules.insert(Holder::Group(id), vec![(Decision::Allow, &group.value.rules)]);
            }
        }
        for application in live.applications() {
            let holder =
                Holder::Application(application.audience.as_deref().unwrap_or(&application.id.key.name));
            let mut own = Vec::new();
            for listed in &application.gate.policies.listed {
                match listed {
                    Listed::Own(policy) => own.push(of_policy(policy)),
                    Listed::Reusable(id) => _ = all.used.insert(Holder::Policy(id)),
                }
            }
            all.used.extend(application.gate.groups().into_iter().map(|(id, _)| Holder::Group(id)));
            all.used.insert(holder);
            all.rules.insert(holder, own);
        }
        all
    }
}

/// Adds `step` for each rule that admits an address or a domain, and subtracts it for each that keeps one out.
fn count(rules: &[(Decision, &Rules)], step: i64, balances: &mut BTreeMap<String, i64>) {
    for (decision, rules) in rules {
        let step = if *decision == Decision::Deny { -step } else { step };
        for (list, step) in [(&rules.include, step), (&rules.require, step), (&rules.exclude, -step)] {
            for selector in list.all() {
                if matches!(selector, Selector::Email(_)) || selector.domain().is_some() {
                    *balances.entry(selector.to_string()).or_default() += step;
                }
            }
        }
    }
}

/// Returns the addresses, and the domains with their `@`, that more or fewer rules name after an edit.
pub(super) fn changed(before: &Live, after: &Live) -> BTreeMap<String, Mentions> {
    let (old, new) = (Holders::of(before), Holders::of(after));
    let mut all = BTreeMap::<String, Mentions>::new();
    for holder in BTreeSet::from_iter(old.rules.keys().chain(new.rules.keys())) {
        let (from, to) = (old.rules.get(holder), new.rules.get(holder));
        let stays = from.is_some() && to.is_some();
        // An object that no application uses may only have been read at one of the moments.
        if from == to || !stays && !old.used.contains(holder) && !new.used.contains(holder) {
            continue;
        }
        let mut balances = BTreeMap::new();
        count(from.map_or(&[], Vec::as_slice), -1, &mut balances);
        count(to.map_or(&[], Vec::as_slice), 1, &mut balances);
        for (address, balance) in balances.into_iter().filter(|(_, balance)| *balance != 0) {
            let mentions = all.entry(address).or_default();
            mentions.balance += balance;
            mentions.is_edited |= stays;
        }
    }
    all.retain(|_, mentions| mentions.balance != 0);
    all
}
