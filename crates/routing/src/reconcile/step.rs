//! Defines the steps that a reconcile asks the operator to perform.

use model::{Act, NextCheck, Outcome};

use super::error::ReconcileError;
use super::observed::Query;

/// The next step of a reconcile.
#[derive(Debug)]
pub enum NextStep {
    /// Read this.
    Read(Query),
    /// Send this write.
    Send(Box<Act>),
    /// The reconcile has ended.
    Done(Result<NextCheck, ReconcileError>),
}

impl<E: Into<ReconcileError>> From<E> for NextStep {
    fn from(error: E) -> Self {
        Self::Done(Err(error.into()))
    }
}

/// A value, or the step that must be performed instead of going on.
pub type Flow<T> = Result<T, NextStep>;

/// Ends the reconcile from within a function that returns a value.
pub(super) const fn end<T>(next: NextCheck) -> Flow<T> {
    Err(NextStep::Done(Ok(next)))
}

pub(super) fn send<T>(act: Act) -> Flow<T> {
    Err(NextStep::Send(Box::new(act)))
}

/// Whether a write that did not report success may still take effect.
pub(super) fn may_land(outcome: &Outcome) -> bool {
    matches!(outcome, Outcome::Unknown(_))
        || matches!(outcome, Outcome::Refused(error) if error.may_have_happened())
}
