//! Generated tests in virtual time: crash and fault sweeps over scenarios, random scenarios from seeds, and a load
//! test. The checkers verify the documented guarantees, independently of how kflare implements them.

mod crash_sweep;
mod fault_sweep;
mod generate;
mod idle;
mod load;
mod log_watch;
mod logins;
mod mixed;
mod pair;
mod parallel;
mod phases;
mod replacement;
mod seed;
mod shrink;

pub mod checker;

pub use self::crash_sweep::{Sweep, sweep};
pub use self::fault_sweep::{Covered, FaultPlan, FaultSweep, InjectedFault, WATCHES, fault_plan, faults};
pub use self::generate::last_edit::Edit;
pub use self::generate::{
    FIRST_ACCESS_SEED, FIRST_CHARTS_SEED, FIRST_CLASSES_SEED, FIRST_CLUSTERS_SEED, FIRST_GRANTS_SEED,
    FIRST_LOGIN_SEED, FIRST_MIXED_SEED, FIRST_MOVES_SEED, FIRST_PAIR_SEED, FIRST_PATHS_SEED,
    FIRST_PUBLISHER_SEED, GeneratedWorld, draw,
};
pub use self::load::{LoadError, LoadProgress, LoadRun, RECORDS_MAX, RECORDS_MIN, Recovery, run_load};
pub use self::parallel::{all, in_order, run_seeds};
pub use self::seed::{SeedFailure, SeedRun, request_log, run_seed};
