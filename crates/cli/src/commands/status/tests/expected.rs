//! Holds the mark, the metrics, `kflare check` and the sandbox's edge against each other, with the host check running.

use harness::checker::visitors::{Verdicts, compare};

use super::visitors::series;
use super::*;
use crate::commands::check::tests::checked;
use crate::commands::plan::tests::clusters::{perform, with_options};

/// What all reports must say about one host.
#[derive(Clone, Copy)]
pub(super) struct Expected<'e> {
    pub(super) host: &'e str,
    pub(super) state: State,
    /// All series of the host metrics, each as `METRIC KIND REASON`.
    pub(super) series: &'e [&'e str],
    /// A part of the host's line in `kflare status`.
    pub(super) line: &'e str,
    /// A part of the output of `kflare check`.
    pub(super) checked: &'e str,
}

pub(super) const OK: Expected<'static> =
    Expected { host: "web.example.com", state: State::Ok, series: &[], line: "", checked: "is down" };

pub(super) const fn warns(line: &str) -> Expected<'_> {
    Expected { state: State::Warning, line, ..OK }
}

pub(super) const fn fails<'e>(series: &'e [&'e str], line: &'e str) -> Expected<'e> {
    Expected { state: State::Broken, series, line, checked: "FAIL  Hosts: ", ..OK }
}

/// Performs `steps` in a cluster that serves `web.example.com`, and returns the output of `kflare check`.
#[track_caller]
pub(super) fn assert_verdict(steps: &str, expected: Expected<'_>) -> String {
    let mut output = String::new();
    with_options("gateway=on host-check=5m", steps, async |runner| {
        perform(runner, "advance 6m").await;
        let world = &runner.world;
        let all = report(&read(world, world.ways().0).await, None).unwrap();
        let host = all.hosts.iter().find(|host| host.name == expected.host).unwrap();
        let (line, (_, check)) = (host.cause().unwrap_or_default(), checked(world).await);
        let context = format!("{steps}\n{}\n{check}", text::render(&all, true, Page::plain(usize::MAX)));
        assert_eq!(
            (host.state, series(world).join(", ")),
            (expected.state, expected.series.join(", ")),
            "{context}"
        );
        assert!(line.contains(expected.line) && check.contains(expected.checked), "{line}\n{context}");
        assert_eq!(check.contains("FAIL  Hosts: "), !expected.series.is_empty(), "{context}");
        assert_eq!(all.exit_code() == 0, expected.series.is_empty(), "{context}");
        for verdicts in [Verdicts::of_operator(world), verdicts(world).await.unwrap()] {
            assert_eq!(compare(world, world, &verdicts), [""; 0], "{context}");
        }
        output = check;
    });
    output
}
