//! Checks that a scenario which opts out of real-server runs or the crash sweep gives a valid reason.

use std::path::Path;

use harness::scenario::Script;

use crate::repository::scenarios;

/// A mark says either what cannot be had for real or which bound is not scaled, and stands nowhere else.
#[test]
fn only_what_cannot_be_had_for_real_is_left_to_virtual_time() {
    let wrong = |path: &Path| {
        let script = Script::read(path).unwrap();
        let is_so = |why: &str| {
            let names_a_bound =
                ["::limits::", "::timings::", "--rename-grace-period"].iter().any(|it| why.contains(it));
            (script.depends_on_timing() && names_a_bound)
                || (script.has_consecutive_edits() && why.contains("in the same moment"))
                || (script.setup.connector && why.contains("no kubelet"))
        };
        match (&script.only_virtual, script.needs_virtual_time()) {
            (Some(why), Some(_)) if !why.contains(" since ") => {
                Some(format!("{}: `{why}` says what, and not why", path.display()))
            }
            (None, Some(what)) => Some(format!("{}: `{what}` wants a `virtual` line", path.display())),
            (Some(why), None) if !is_so(why) => {
                Some(format!("{}: nothing in it wants virtual time for: {why}", path.display()))
            }
            _ => None,
        }
    };
    let wrong: Vec<String> = scenarios().iter().filter_map(|path| wrong(path)).collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn only_a_scenario_that_orders_crashes_is_left_out_of_the_crash_sweep() {
    let wrong = |path: &Path| {
        let script = Script::read(path).unwrap();
        let wants = match (script.setup.sweep, script.has_crash_commands(), &script.unswept) {
            (false, false, _) => {
                "orders no crash: instead of `sweep=off` it wants an `unswept` line with its why"
            }
            (false, true, Some(_)) => "says `sweep=off` and `unswept`: one is enough",
            _ => return None,
        };
        Some(format!("{} {wants}", path.display()))
    };
    let wrong: Vec<String> = scenarios().iter().filter_map(|path| wrong(path)).collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
