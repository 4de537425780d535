//! Prints the sandbox's progress and result: as text, which is redrawn on a terminal, or as JSON and YAML events.

use std::collections::BTreeMap;
use std::io::{self, Stdout, Write};
use std::time::Duration;

use clap::ValueEnum;
use harness::world::World;
use serde_json::{Value, json};

use super::inventory::{self, Calls};
use super::row::{self, Row};
use super::screen::Screen;
use super::summary::{self, HostRow, Summary};
use super::welcome::{SIMULATED, Welcome};
use crate::output::{Region, TableStyle, Tone, format, terminal};

/// The size assumed for a terminal that does not report one.
const SIZE_UNKNOWN: (usize, usize) = (80, 24);

/// The most objects in the final table of `--once`, so that it stays short enough to scroll through.
const OBJECTS_SHOWN: usize = 100;

/// The output format.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Output {
    /// The hosts, what failed, and the verdict
    Text,
    /// One JSON event per line
    Json,
    /// The same events as YAML documents
    Yaml,
}

enum Form {
    Live(Region),
    Lines,
    Json,
    Yaml,
}

/// How much the text output shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Detail {
    /// The hosts and the verdict, with next steps for a newcomer.
    Demo,
    /// The hosts and the verdict.
    Summary,
    /// Each object and each change, and the state of the simulated Cloudflare.
    Everything,
}

/// Why the sandbox stopped changing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Outcome {
    /// No reconcile is queued or running.
    Settled,
    /// Reconciles keep being retried without any effect.
    Retrying,
}

/// Writes the sandbox's output in the chosen format.
pub(crate) struct Reporter {
    form: Form,
    detail: Detail,
    /// The hosts when the sandbox last stopped changing. They stay on the screen while it works again.
    hosts: Option<Vec<HostRow>>,
    out: Stdout,
    colour: bool,
    /// The connection commands at the top of the live screen. Empty with `--once`, which serves nothing.
    header: Vec<String>,
    /// Whether a pipe has been told that everything is simulated.
    is_introduced: bool,
    /// The terminal's size when the live screen was last drawn.
    size: (usize, usize),
    known: BTreeMap<(&'static str, String), Row>,
}

impl Reporter {
    /// Uses the live screen for text output if standard output is a terminal.
    pub(crate) fn new(output: Output, detail: Detail) -> Self {
        let out = io::stdout();
        let form = match output {
            Output::Json => Form::Json,
            Output::Yaml => Form::Yaml,
            Output::Text if terminal::can_redraw(&out) => Form::Live(Region::default()),
            Output::Text => Form::Lines,
        };
        let colour = terminal::wants_colour(&out);
        Self {
            form,
            detail,
            hosts: None,
            out,
            colour,
            header: Vec::new(),
            is_introduced: false,
            size: size(),
            known: BTreeMap::new(),
        }
    }

    /// Whether the output is a screen that is redrawn in place.
    pub(crate) fn is_live(&self) -> bool {
        matches!(self.form, Form::Live(_))
    }

    /// Whether the live screen has to be drawn again for a new terminal size.
    pub(crate) fn is_resized(&self) -> bool {
        self.is_live() && self.size != size()
    }

    /// Whether the result on standard output describes each failure, so that no error needs to.
    pub(crate) fn summarizes(&self) -> bool {
        self.detail != Detail::Everything && !self.is_for_programs()
    }

    /// Whether the output is JSON or YAML.
    fn is_for_programs(&self) -> bool {
        matches!(self.form, Form::Json | Form::Yaml)
    }

    /// Shows how to connect to the sandbox.
    pub(crate) fn welcome(&mut self, welcome: &Welcome) -> io::Result<()> {
        match self.form {
            Form::Json | Form::Yaml => self.event(&welcome.facts()),
            Form::Lines if self.summarizes() => {
                self.is_introduced = true;
                writeln!(self.out, "{}", welcome.lines(false).join("\n"))
            }
            Form::Lines => writeln!(self.out, "{}", welcome.text()),
            Form::Live(_) => {
                self.header = welcome.lines(self.colour);
                Ok(())
            }
        }
    }

    /// Shows the current state of the objects.
    pub(crate) fn progress(&mut self, rows: &[Row], calls: Calls, since: Duration) -> io::Result<()> {
        let ready = rows.iter().filter(|row| row.is_ready()).count();
        if self.summarizes() {
            // Most objects wait for another at first, which is no failure.
            let verdict = format!("Working: {ready} of {} objects are Ready.", rows.len());
            let verdict = Tone::Faint.paint(&verdict, self.colour);
            return if self.is_live() { self.summarize(&[], verdict, false) } else { Ok(()) };
        }
        if self.is_live() {
            let summary =
                format!("{ready} of {} Ready · {} · {} s", rows.len(), calls.sentence(), since.as_secs());
            return self.draw(rows, Vec::new(), &summary, Tone::Faint);
        }
        for event in self.transitions(rows) {
            match event {
                Transition::To(row) if self.is_for_programs() => self.event(&fact("turned", &row))?,
                Transition::Away(row) if self.is_for_programs() => self.event(&fact("gone", &row))?,
                Transition::To(row) => writeln!(self.out, "{}", row.sentence())?,
                Transition::Away(row) => {
                    writeln!(self.out, "{} {}: deleted", row.kind, terminal::harmless(&row.key()))?
                }
            }
        }
        self.out.flush()
    }

    fn transitions(&mut self, rows: &[Row]) -> Vec<Transition> {
        let now: BTreeMap<_, _> = rows.iter().map(|row| ((row.kind, row.key()), row.clone())).collect();
        let gone = self.known.iter().filter(|(key, _)| !now.contains_key(*key));
        let gone: Vec<_> = gone.map(|(_, row)| Transition::Away(row.clone())).collect();
        let changed = rows.iter().filter(|row| match self.known.get(&(row.kind, row.key())) {
            Some(known) => known != *row,
            // A new object is first reported once it has a status.
            None => !row.is_untouched(),
        });
        let turned = changed.cloned().map(Transition::To).chain(gone).collect();
        self.known = now;
        turned
    }

    /// Shows the result once the sandbox has stopped changing.
    pub(crate) fn finished(&mut self, outcome: Outcome, rows: &[Row], world: &World) -> io::Result<()> {
        let cloudflare = &world.cloudflare;
        let calls = Calls::of(cloudflare);
        let ready = rows.iter().filter(|row| row.is_ready()).count();
        if self.is_for_programs() {
            let event = if outcome == Outcome::Settled { "settled" } else { "retrying" };
            return self.event(&json!({
                "event": event,
                "objects": rows.len(),
                "ready": ready,
                "cloudflare": inventory::facts(cloudflare),
                "calls": { "reads": calls.reads, "writes": calls.writes },
            }));
        }
        let heading = match (outcome, rows.len()) {
            (Outcome::Settled, 0) => "Settled: there are no objects.".to_owned(),
            (Outcome::Settled, all) => format!("Settled: {ready} of {all} objects are Ready."),
            (Outcome::Retrying, all) => format!("{ready} of {all} objects are Ready; retrying the others."),
        };
        let tone = if ready == rows.len() { Tone::Good } else { Tone::Bad };
        if self.summarizes() {
            self.hosts = Some(summary::hosts(world));
            return self.summarize(rows, tone.paint(&heading, self.colour), true);
        }
        if self.is_live() && !self.header.is_empty() {
            let summary = format!("{heading} Cloudflare API calls: {}.", calls.reads + calls.writes);
            return self.draw(rows, inventory::tables(cloudflare, self.style()), &summary, tone);
        }
        // This output is never redrawn, so its lines may wrap.
        let style = TableStyle { columns: None, colour: self.colour };
        let tables = inventory::tables(cloudflare, style).join("\n");
        let inventory =
            format!("State of the simulated Cloudflare after {}:\n\n{tables}\n", calls.sentence());
        let heading = tone.paint(&heading, self.colour);
        if let Form::Live(region) = &mut self.form {
            region.draw(&mut self.out, Vec::new(), size().0)?;
            // The result comes last, where it stays on the screen.
            let objects = row::short_table(rows, OBJECTS_SHOWN, style).join("\n");
            writeln!(self.out, "{inventory}\n{objects}\n\n{heading}")?;
        } else {
            writeln!(self.out, "{heading}\n\n{inventory}")?;
        }
        self.out.flush()
    }

    fn summarize(&mut self, rows: &[Row], verdict: String, is_result: bool) -> io::Result<()> {
        let (columns, height) = if self.is_live() { size() } else { SIZE_UNKNOWN };
        let mut lines = self.header.clone();
        if lines.is_empty() && !self.is_introduced {
            lines.extend([SIMULATED.to_owned(), String::new()]);
        }
        // One row is for the cursor.
        let room = height.saturating_sub(terminal::height(&lines, columns) + 1);
        let is_demo = self.detail == Detail::Demo;
        let mut body = match &self.hosts {
            Some(hosts) => Summary { hosts, rows, verdict, is_demo }.lines((columns, room), self.colour),
            None => vec![verdict],
        };
        if is_result && self.header.is_empty() {
            self.redraw(Vec::new())?;
            lines.extend(body);
            writeln!(self.out, "{}", lines.join("\n"))?;
            return self.out.flush();
        }
        // Lines that have scrolled away cannot be redrawn, and the end has the verdict.
        while body.len() > 1 && terminal::height(&body, columns) > room {
            body.remove(0);
        }
        lines.extend(body);
        while lines.len() > 1 && terminal::height(&lines, columns) >= height {
            lines.remove(lines.len() - 2);
        }
        self.redraw(lines)
    }

    fn draw(&mut self, rows: &[Row], inventory: Vec<String>, summary: &str, tone: Tone) -> io::Result<()> {
        let summary = tone.paint(&terminal::shortened(summary, size().0.saturating_sub(1)), self.colour);
        self.redraw(Screen { header: &self.header, rows, inventory, summary }.lines(size(), self.style()))
    }

    /// Replaces the live screen, if there is one.
    fn redraw(&mut self, lines: Vec<String>) -> io::Result<()> {
        let size = size();
        let Form::Live(region) = &mut self.form else { return Ok(()) };
        if std::mem::replace(&mut self.size, size) != size {
            // The terminal may have scrolled or rewrapped the old lines, so none of them can be kept.
            region.draw(&mut self.out, Vec::new(), size.0)?;
        }
        region.draw(&mut self.out, lines, size.0)
    }

    /// Prints one line of text, unless the output is JSON or YAML.
    pub(crate) fn remark(&mut self, text: &str) -> io::Result<()> {
        if let Form::Live(region) = &mut self.form {
            region.leave();
        }
        if !self.is_for_programs() {
            writeln!(self.out, "{}", terminal::harmless(text))?;
        }
        self.out.flush()
    }

    fn style(&self) -> TableStyle {
        // The last column stays empty: a full line makes some terminals wrap.
        let columns = matches!(self.form, Form::Live(_)).then(|| size().0.saturating_sub(1));
        TableStyle { columns, colour: self.colour }
    }

    fn event(&mut self, event: &Value) -> io::Result<()> {
        match self.form {
            Form::Yaml => {
                self.out.write_all(format::next_yaml(event).map_err(io::Error::other)?.as_bytes())?
            }
            _ => writeln!(self.out, "{event}")?,
        }
        self.out.flush()
    }
}

fn size() -> (usize, usize) {
    terminal::size().unwrap_or(SIZE_UNKNOWN)
}

enum Transition {
    To(Row),
    Away(Row),
}

fn fact(event: &str, row: &Row) -> Value {
    json!({
        "event": event,
        "kind": row.kind,
        "namespace": row.namespace,
        "name": row.name,
        "ready": row.ready,
        "reason": row.reason,
        "message": row.message,
        "deleting": row.is_deleting,
    })
}
