//! Contains kflare's reconcile logic as pure functions.
//!
//! Given a [`Snapshot`] of Kubernetes and Cloudflare state, this crate decides what to read, what to write and which
//! status to report. It performs no I/O and uses no clock or randomness. The `operator` crate sends the requests and
//! passes in the responses and the current time.
//!
//! # Terms
//!
//! - A *unit* ([`UnitKey`]) is a group of resources that are reconciled together, such as all DNSRecords of a zone.
//! - A *member* ([`Member`]) is one Kubernetes resource within a unit.
//! - An [`Act`] is one planned write. A *stage* is a set of acts that can be sent concurrently.
//! - A [`Hold`] is the reason why a member cannot proceed. It is reported in the `Ready` condition.
//!
//! # The reconcile loop
//!
//! The caller builds a snapshot of one unit from its Kubernetes caches, then runs this loop:
//!
//! ```text
//! repeat at most unit.rounds_max() times:
//!     while reads(&snapshot) is not empty:               // 1. observe Cloudflare
//!         send each read, then fold(&mut snapshot, read, response, started)
//!     match decide(&snapshot, now):                      // 2. compare desired with observed state
//!         Done        => break
//!         Registry(_) => meet the request, then fold_registry(..)
//!         Stage(acts) =>                                 // 3. write to Cloudflare or Kubernetes
//!             send each act, then absorb(&mut snapshot, act, outcome, now)
//! report(&snapshot, now)                                 // 4. status, Events and requeue times
//! ```
//!
//! Each round starts with reads, because a write can reveal that more data is needed. For example, an update may
//! find that its DNS record was deleted.
//!
//! A large unit does not have to be in the snapshot all at once. The caller can apply a [`List`] to one portion of the
//! members at a time and drop those for which [`is_in_sync`] returns a report. In a dry run, the caller gets each
//! outcome from [`predict()`] instead of sending the act.
//!
//! Start in [`decide`](mod@decide) to follow a DNSRecord edit. ARCHITECTURE.md lists the modules in their order.
//! [`routing`], [`publisher`], [`connector`] and [`trace`] have their own entry points and do not use the loop above.

pub mod audit;
pub mod connector;
pub mod decide;
pub mod dns;
pub mod failover;
pub mod limits;
pub mod model;
mod next_check;
pub mod observe;
pub mod ownership;
pub mod predict;
pub mod protective;
pub mod publisher;
pub mod registry;
mod remarks;
pub mod report;
pub mod routing;
pub mod shape;
pub mod trace;
pub mod unknown_annotation;

#[cfg(test)]
mod tests;

pub use decide::lifecycle::resume_updates;
pub use decide::stage::decide;
pub use model::{
    Act, CredId, Decision, Event, FieldDiff, Hold, Lookup, Member, MemberId, Memory, NextCheck, Observed,
    Outcome, Patch, Proof, Read, ReadResponse, Reply, Request, RouteKey, Snapshot, UnitKey, Write, can_be_id,
};
pub use observe::absorb::absorb;
pub use observe::read::{fold, fold_registry, is_guard_read, reads};
pub use predict::predict;
pub use report::{Report, is_in_sync, report};
pub use shape::List;
