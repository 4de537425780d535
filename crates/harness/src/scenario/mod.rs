//! Parses and runs scenarios: text files that change Kubernetes and Cloudflare and check how kflare responds. The
//! language is documented in docs/dev/scenarios.md.

mod environment;
mod error;
mod expect;
mod objects;
mod pace;
mod parse;
mod perform;
mod rules;
mod run;
mod script;
mod switches;
mod transcript;
mod tunnels;
mod visit;

pub use self::environment::{Environment, NeedsSandbox};
pub use self::error::{Failure, Problem, ScriptError};
pub use self::perform::forget;
pub use self::rules::resource_ref;
pub use self::run::{Finished, Mode, Planner, RunError, Runner, options, run_file, simulate};
pub use self::script::{
    CloudflareEdit, Command, Expectation, FaultSpec, ObjectName, RecordName, Script, Setup, Step,
};
