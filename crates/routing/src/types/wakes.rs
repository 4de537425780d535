//! Defines the types with which routing schedules its reconciles.

use std::time::Duration;

use model::MemberId;

/// A point in time, as the time since the process started. Unlike the wall clock, it never goes back.
pub type Moment = Duration;

/// The units and resources to reconcile because of a change, in order.
pub type Wakes = Vec<MemberId>;
