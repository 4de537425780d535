//! The crash sweep: reruns a scenario with an operator crash at each write, once before and once after the write is
//! applied. The promises must hold, and the final state must match that of a run without a crash, unless the scenario is `unswept`.

use std::path::{Path, PathBuf};

use harness::checker::end_state::EndState;
use harness::scenario::{Command, Mode, RunError, Runner, Script, simulate};
use harness::world::{CrashPoint, CrashSide, World};

use super::checker;

/// The result of a crash sweep.
#[derive(Clone, Debug, Default)]
pub struct Sweep {
    /// It says `sweep=off`.
    pub is_skipped: bool,
    /// Crash points visited.
    pub points: u64,
    /// Those that ended in another state, or broke a promise on the way.
    pub failures: Vec<SweepFailure>,
}

/// A crash from which the operator did not recover to the expected final state.
#[derive(Clone, Debug)]
pub struct SweepFailure {
    /// The scenario.
    pub path: PathBuf,
    /// Where the operator died.
    pub point: CrashPoint,
    /// What came of it.
    pub difference: String,
}

impl std::fmt::Display for SweepFailure {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let Self { path, point, difference } = self;
        let side = match point.side {
            CrashSide::Before => "before",
            CrashSide::After => "after",
        };
        write!(f, "{}: a crash {side} write {}:\n{difference}", path.display(), point.write)
    }
}

/// Sweeps one scenario, at so many of its writes at most; nothing when it says `sweep=off`.
pub fn sweep(path: &Path, most: usize) -> Result<Sweep, RunError> {
    let script = Script::read(path)?;
    let mut found = Sweep::default();
    if !script.setup.sweep {
        return Ok(Sweep { is_skipped: true, ..found });
    }
    let (expected, writes, _) = end_of(&script, None)?;
    for point in spread(&points(&script, writes), most) {
        let (end, _, broken) = end_of(&script, Some(point))?;
        found.points += 1;
        let difference = if script.unswept.is_some() { None } else { expected.difference(&end) };
        let problems: Vec<String> = difference.into_iter().chain(broken).collect();
        if !problems.is_empty() {
            let (path, difference) = (path.to_owned(), problems.join("\n"));
            found.failures.push(SweepFailure { path, point, difference });
        }
    }
    Ok(found)
}

/// Both sides of every write. What survives a crash stands in the two worlds, and they are the same after write n as
/// before write n + 1, so one run visits both; but where faults are armed a read in between may change a world.
fn points(script: &Script, writes: u64) -> Vec<CrashPoint> {
    let reads_matter = script.steps.iter().any(|step| matches!(step.command, Command::Fault(_)));
    let both =
        |write| [CrashSide::Before, CrashSide::After].map(|side| CrashPoint { write, whose: None, side });
    (1..=writes)
        .flat_map(both)
        .filter(|point| reads_matter || point.write == 1 || point.side == CrashSide::After)
        .collect()
}

/// So many of the points at most, each from the middle of its share: the first ones are alike in all scenarios.
fn spread(points: &[CrashPoint], most: usize) -> impl Iterator<Item = CrashPoint> {
    let count = points.len().min(most);
    (0..count).map(move |nth| points[(2 * nth + 1) * points.len() / (2 * count)])
}

/// Runs a scenario to its end and some time beyond, so that nothing that is under way counts as a difference.
fn end_of(script: &Script, crash: Option<CrashPoint>) -> Result<(EndState, u64, Vec<String>), RunError> {
    simulate(async {
        let mode = Mode { crash, lenient: true, history: true, ..Mode::default() };
        let mut runner = Runner::new(script.clone(), mode)?;
        runner.run().await?;
        let world: &mut World = &mut runner.world;
        let writes = world.writes().total();
        if !world.is_running() {
            world.crash();
            world.start();
        }
        world.recover().await;
        let mut broken = checker::promises(world);
        broken.extend(checker::doubled(world));
        if world.clusters().count() > 1 {
            broken.extend(checker::failover::harmful_moves(world));
        }
        Ok((EndState::of(world), writes, broken))
    })
    .map_err(RunError::Runtime)?
}
