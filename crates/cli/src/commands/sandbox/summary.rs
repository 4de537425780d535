//! Lays out what the sandbox shows unless it is asked for everything: the hosts, what failed, the verdict and the next steps.

use std::collections::BTreeSet;

use harness::world::World;
use kinds::Reason;
use model::finding::Step;
use trace::{Access, Host, State, Trace, follow};

use super::row::{Row, WITHOUT_PODS};
use crate::diagnosis::report::words;
use crate::output::{Cell, Page, TableStyle, Tone, lines, terminal};

/// The most failures that are described. A broken account makes every object fail.
const FAILURES_SHOWN: usize = 10;

/// A heading, a host and the count of the others.
const HOST_LINES_MIN: usize = 3;

/// The kinds that the hosts stand for.
const ROUTES: [&str; 2] = ["Ingress", "HTTPRoute"];

const NEXT_STEPS: [&str; 2] = [
    "Next: kflare sandbox -f DIR --once   tests your own manifests",
    "      kflare init                    connects your Cloudflare account",
];

/// A host, and what a visitor gets there.
pub(super) struct HostRow {
    name: String,
    mark: (&'static str, Tone),
    who: &'static str,
    target: String,
}

/// Returns the hosts: first those that are down, and then those of Services, with a login before those without.
pub(super) fn hosts(world: &World) -> Vec<HostRow> {
    let Some(operator) = world.operator() else { return Vec::new() };
    let facts = operator.shared().facts(true);
    let mut hosts = Vec::from_iter(facts.names().map(|name| ranked(&follow(&facts, name, None))));
    hosts.sort_by_key(|(rank, _)| *rank);
    hosts.into_iter().map(|(_, row)| row).collect()
}

fn ranked(host: &Host) -> ([bool; 5], HostRow) {
    let root = host.paths.iter().find(|trace| trace.path == "/").or(host.paths.first());
    let links = root.map_or(&[][..], |trace| &trace.links);
    let backend = links.iter().rfind(|link| link.step >= Step::Service);
    let last = root.and_then(Trace::answering_worker).or(backend).or(links.last());
    // The sandbox's zones are pending, which says nothing about a real one.
    let mut others = host.paths.iter().flat_map(|trace| &trace.links).filter(|link| link.step != Step::Zone);
    let has_warning = !host.advice.is_empty() || others.any(|link| link.health.state == State::Warning);
    let is_down = host.down.iter().any(|down| !WITHOUT_PODS.contains(&down.reason));
    // The sandbox lacks the classes and Gateways of the real cluster's other controllers.
    let is_skipped = is_down && host.down.iter().all(|down| down.reason == Reason::NotAccepted);
    let is_service = last.is_some_and(|link| link.step == Step::Service);
    let target = match last {
        Some(link) if link.step == Step::Origin => link.name.clone(),
        Some(link) => format!("{:?} {}", link.step, link.name),
        None => String::new(),
    };
    let (mark, who) = if is_skipped {
        (("-", Tone::Faint), "not served here")
    } else if is_down {
        (("FAIL", Tone::Bad), words(host.access, host.entry))
    } else if has_warning {
        (("warn", Tone::Unsure), words(host.access, host.entry))
    } else {
        (("ok", Tone::Good), words(host.access, host.entry))
    };
    let rank =
        [is_skipped, !is_down, host.access == Access::Private, !is_service, host.access == Access::Public];
    (rank, HostRow { name: host.name.clone(), mark, who, target })
}

/// The state of a sandbox that has stopped changing.
pub(super) struct Summary<'a> {
    pub(super) hosts: &'a [HostRow],
    pub(super) rows: &'a [Row],
    /// The line with the verdict, which is already painted.
    pub(super) verdict: String,
    pub(super) is_demo: bool,
}

impl Summary<'_> {
    /// Returns lines for this many columns and rows. They are more only if the failures need more.
    pub(super) fn lines(&self, (columns, rows): (usize, usize), colour: bool) -> Vec<String> {
        let mut end = Vec::from_iter(self.other_objects(colour));
        end.extend(self.failures(columns, colour));
        end.extend([String::new(), self.verdict.clone()]);
        if self.is_demo {
            end.extend(NEXT_STEPS.map(str::to_owned));
        }
        let room = rows.saturating_sub(terminal::height(&end, columns)).max(HOST_LINES_MIN);
        let mut lines =
            self.host_table(room, TableStyle { columns: Some(columns.saturating_sub(1)), colour });
        lines.extend(end);
        lines
    }

    fn host_table(&self, room: usize, style: TableStyle) -> Vec<String> {
        if self.hosts.is_empty() {
            return vec!["The manifests publish no host.".to_owned()];
        }
        let shown = if self.hosts.len() < room { self.hosts.len() } else { room - 2 };
        let cells = |host: &HostRow| {
            let (state, tone) = host.mark;
            [Cell::new(state, tone), host.name.as_str().into(), host.who.into(), host.target.as_str().into()]
        };
        let table = Vec::from_iter(self.hosts[..shown].iter().map(cells));
        let mut table = lines(["", "HOST", "WHO GETS IN", "TARGET"], &table, style);
        if shown < self.hosts.len() {
            table.push(
                Tone::Faint.paint(&format!("and {} more hosts", self.hosts.len() - shown), style.colour),
            );
        }
        table
    }

    fn other_objects(&self, colour: bool) -> Option<String> {
        let others = Vec::from_iter(self.rows.iter().filter(|row| !ROUTES.contains(&row.kind)));
        let kinds = BTreeSet::from_iter(others.iter().map(|row| row.kind)).len();
        let text = match others.len() {
            0 => return None,
            1 => "There is 1 other object. --verbose lists it.".to_owned(),
            count if kinds == 1 => format!("There are {count} other objects. --verbose lists them."),
            count => format!("There are {count} other objects of {kinds} kinds. --verbose lists them."),
        };
        Some(Tone::Faint.paint(&text, colour))
    }

    /// Parents are the likeliest causes, so they are never left out, and come last.
    fn failures(&self, columns: usize, colour: bool) -> Vec<String> {
        let failed = Vec::from_iter(self.rows.iter().filter(|row| !row.is_ready()));
        if failed.is_empty() {
            return Vec::new();
        }
        let mut page = Page::plain(columns.saturating_sub(1));
        page.colour = colour;
        page.text.push('\n');
        if failed.len() > FAILURES_SHOWN {
            page.paragraph(&format!(
                "Besides these, {} objects are not Ready.",
                failed.len() - FAILURES_SHOWN
            ));
        }
        for row in failed.iter().take(FAILURES_SHOWN).rev() {
            page.line((Tone::Bad, "FAIL"), "", &row.sentence());
        }
        page.text.lines().map(str::to_owned).collect()
    }
}
