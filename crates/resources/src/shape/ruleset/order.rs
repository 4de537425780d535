//! Finds the rules of a phase that are out of order, and the position for each.
//!
//! The rules that stay are a longest increasing subsequence of the desired order, so the fewest are moved. Each position
//! is relative to a rule that stays, so the writes can be sent in any order, and one that fails affects no other.

use std::collections::{BTreeMap, BTreeSet};

/// A position relative to the rule at an index of the entry point.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Position {
    Before(usize),
    After(usize),
}

/// The state of a resource's rule, which decides the cost of moving it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum State {
    /// This reconcile has put the rule next to its anchor. Others can become adjacent later, and must not displace it.
    Placed,
    /// The content is in sync, and the spec is the one that was last applied.
    Unchanged,
    /// The content is in sync, but the spec was edited. Of two rules that could move, this is the one the user expects.
    Edited,
    /// The rule is about to be created or updated, and that request can set the position too.
    Written,
    /// Cloudflare rejected the rule's update. It can be moved, but no other rule is moved on its account.
    Rejected,
    /// The rule must not be written, for example because its resource is paused.
    Fixed,
}

/// The rule of one resource.
#[derive(Clone, Copy, Debug)]
pub(crate) struct OrderedRule {
    /// The index in the entry point, or `None` for a rule that is about to be created.
    pub(crate) index: Option<usize>,
    /// The position in the spec. Rules with the same anchor, or without one, are ordered among themselves.
    pub(crate) anchor: Option<Position>,
    pub(crate) state: State,
    /// If the rule is new, it precedes the foreign rules where it can, instead of following them.
    pub(crate) starts_first: bool,
}

/// Returns a position for each rule that needs one, by its index in `rules`. A new rule without one is appended.
///
/// `rules` are in the desired order. `shared` holds the indexes of the rules that other kflare installations manage.
/// Those may lie between an anchor and its rules, or two installations would keep displacing each other.
pub(crate) fn positions(rules: &[OrderedRule], shared: &BTreeSet<usize>) -> BTreeMap<usize, Position> {
    let mut groups: BTreeMap<Option<Position>, Vec<usize>> = BTreeMap::new();
    let mut passable = shared.clone();
    for (rank, rule) in rules.iter().enumerate() {
        groups.entry(rule.anchor).or_default().push(rank);
        passable.extend(rule.index.filter(|_| rule.state == State::Fixed));
    }
    for Position::Before(anchor) | Position::After(anchor) in groups.keys().flatten() {
        passable.remove(anchor);
    }
    let mut positions = BTreeMap::new();
    for (anchor, group) in &groups {
        let (fixed, movable): (Vec<usize>, Vec<usize>) =
            group.iter().partition(|rank| rules[**rank].state == State::Fixed);
        let existing = |ranks: &[usize]| -> BTreeMap<usize, usize> {
            ranks.iter().filter_map(|rank| Some((*rank, rules[*rank].index?))).collect()
        };
        let mut candidates = existing(&movable);
        if let Some(anchor) = anchor {
            let adjacent = adjacent(*anchor, &candidates.values().copied().collect(), &passable);
            candidates.retain(|_, index| adjacent.contains(index));
        }
        let (staying, fixed) = (staying(rules, &candidates), existing(&fixed));
        for rank in movable.into_iter().filter(|rank| !staying.contains_key(rank)) {
            let previous = staying.range(..rank).next_back().map(|(_, index)| *index);
            let next = staying.range(rank..).next().map(|(_, index)| *index);
            let position = match anchor {
                Some(Position::After(anchor)) => Some(Position::After(previous.unwrap_or(*anchor))),
                Some(Position::Before(anchor)) => Some(Position::Before(next.unwrap_or(*anchor))),
                None => between(previous, next, rank, rules[rank], &fixed),
            };
            positions.extend(position.map(|position| (rank, position)));
        }
    }
    positions
}

/// Returns the indexes next to an anchor, up to the first rule that is neither in `group` nor passable.
fn adjacent(anchor: Position, group: &BTreeSet<usize>, passable: &BTreeSet<usize>) -> BTreeSet<usize> {
    let continues = |index: &usize| group.contains(index) || passable.contains(index);
    match anchor {
        Position::Before(anchor) => (0..anchor).rev().take_while(continues).collect(),
        Position::After(anchor) => (anchor + 1..).take_while(continues).collect(),
    }
}

/// Chooses the position between two rules that stay. The rule passes as few foreign rules as possible, and a new one
/// starts at one end. It also passes the fixed rules in that range that its priority tells it to.
fn between(
    previous: Option<usize>,
    next: Option<usize>,
    rank: usize,
    OrderedRule { index, starts_first, .. }: OrderedRule,
    fixed: &BTreeMap<usize, usize>,
) -> Option<Position> {
    let is_between =
        |at: &usize| previous.is_none_or(|previous| previous < *at) && next.is_none_or(|next| *at < next);
    if index.map_or(starts_first, |_| index < previous) {
        let earlier = fixed.range(..rank).map(|(_, at)| *at).filter(is_between);
        Some(earlier.chain(previous).max().map_or(Position::Before(0), Position::After))
    } else {
        let later = fixed.range(rank..).map(|(_, at)| *at).filter(is_between);
        later.chain(next).min().map(Position::Before)
    }
}

/// The value of leaving a set of rules where they are. Earlier counts take precedence over later ones.
type Value = [usize; 5];

const fn value(state: State) -> Value {
    match state {
        State::Placed => [1, 0, 0, 0, 0],
        State::Unchanged => [0, 1, 0, 1, 0],
        State::Edited => [0, 1, 0, 0, 0],
        State::Rejected => [0, 0, 1, 0, 0],
        State::Written | State::Fixed => [0, 0, 0, 0, 1],
    }
}

/// Returns the most valuable subset of `candidates`, a map from rank to index, that is already in order. This takes
/// quadratic time, which is fine for the 1,000 rules that the largest plan allows.
fn staying(rules: &[OrderedRule], candidates: &BTreeMap<usize, usize>) -> BTreeMap<usize, usize> {
    if candidates.values().is_sorted() {
        return candidates.clone();
    }
    let candidates: Vec<(usize, usize)> = candidates.iter().map(|(rank, index)| (*rank, *index)).collect();
    // For each candidate: the best subsequence that ends with it, and its predecessor there.
    let mut best: Vec<(Value, Option<usize>)> = Vec::with_capacity(candidates.len());
    for (rank, index) in &candidates {
        let previous = (0..best.len()).filter(|at| candidates[*at].1 < *index).max_by_key(|at| best[*at].0);
        let (sum, own) = (previous.map_or(Value::default(), |at| best[at].0), value(rules[*rank].state));
        best.push((std::array::from_fn(|part| sum[part] + own[part]), previous));
    }
    let last = (0..best.len()).max_by_key(|at| best[*at].0);
    std::iter::successors(last, |at| best[*at].1).map(|at| candidates[at]).collect()
}
