//! Compares desired with observed state and chooses the next writes.
//!
//! [`lifecycle::step`] decides for one resource, such as an edited DNSRecord. [`stage::decide`] groups the steps of all
//! resources in a unit into requests.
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
//! A large unit does not have to be in the snapshot all at once. The caller can apply a [`List`](crate::List) to one portion of the
//! members at a time and drop those for which [`is_in_sync`](crate::is_in_sync) returns a report. In a dry run, the caller gets each
//! outcome from [`predict()`](crate::predict()) instead of sending the act.

pub mod account;
pub mod deletion;
pub mod guards;
pub(crate) mod held_deletion;
pub mod lifecycle;
pub mod stage;
pub mod teardown;
