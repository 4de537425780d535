//! Formats benchmark results as text and as JSON.
//!
//! Time targets apply only to runs against the sandbox, and are reported separately because a busy machine can miss
//! them. Calls, writes and memory do not depend on machine load.

use std::fmt;

use serde_json::{Value, json};

use super::workload::{Sample, Workload};

/// One measured target.
#[derive(Clone, Debug)]
pub(super) struct Row {
    /// What it is called in a selection.
    pub(super) name: &'static str,
    /// What was done.
    pub(super) what: String,
    /// Calls and writes.
    pub(super) counts: String,
    /// Time and memory.
    pub(super) cost: String,
    /// The limit that the measurement must meet.
    pub(super) target: String,
    /// The same measurement for STRRL's ingress controller. Empty if it has no equivalent.
    pub(super) before: &'static str,
    /// Whether calls, writes and memory are within it.
    pub(super) met: bool,
    /// Whether the time is.
    pub(super) in_time: bool,
}

/// The benchmark results for one API server.
#[derive(Clone, Debug, Default)]
pub struct Table {
    /// The API server.
    pub(super) server: String,
    /// One row per measured target.
    pub(super) rows: Vec<Row>,
    /// By kind of work, then by number of records.
    pub(super) curve: Vec<Sample>,
}

/// The heading of the curve: `cf` is Cloudflare, `k8s` Kubernetes.
const CURVE: [&str; 10] = [
    "workload",
    "records",
    "cf writes",
    "cf reads",
    "k8s writes",
    "k8s reads",
    "Events",
    "CPU s",
    "peak MiB",
    "seconds",
];

impl Table {
    /// True when every target was met but those for times.
    #[must_use]
    pub fn all_met(&self) -> bool {
        self.rows.iter().all(|row| row.met) && self.curve.iter().all(is_quiet_when_idle)
    }

    /// True when every target for a time was met.
    #[must_use]
    pub fn all_in_time(&self) -> bool {
        self.rows.iter().all(|row| row.in_time)
    }

    /// The same for programs.
    #[must_use]
    pub fn to_json(&self) -> Value {
        let rows = self.rows.iter().map(|row| {
            let Row { name, what, counts, cost, target, before, met, in_time } = row;
            json!({
                "row": name, "what": what, "counts": counts, "cost": cost, "target": target, "met": met,
                "inTime": in_time, "before": (!before.is_empty()).then_some(before),
            })
        });
        let curve = self.curve.iter().map(|sample| {
            let Sample { work, records, counts, usage, took } = sample;
            json!({
                "work": work.name(), "records": records,
                "cloudflare": { "writes": counts.writes, "reads": counts.reads },
                "kubernetes": {
                    "writes": counts.kubernetes_writes, "reads": counts.kubernetes_reads, "events": counts.events,
                },
                "cpuSeconds": usage.map(|usage| usage.cpu.as_secs_f64()),
                "peakKiB": usage.map(|usage| usage.peak),
                "seconds": took.as_secs_f64(),
            })
        });
        json!({ "server": self.server, "targets": rows.collect::<Vec<_>>(), "curve": curve.collect::<Vec<_>>() })
    }

    fn write_rows(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for row in &self.rows {
            let Row { what, counts, cost, target, before, .. } = row;
            let verdict = match (row.met, row.in_time) {
                (true, true) => "met",
                (true, false) => "LATE",
                (false, _) => "MISSED",
            };
            let measured = [counts.as_str(), cost].into_iter().filter(|cell| !cell.is_empty());
            writeln!(f, "{verdict:6}  {what}")?;
            writeln!(f, "          {}", measured.collect::<Vec<_>>().join("; "))?;
            writeln!(f, "          target: {target}")?;
            if !before.is_empty() {
                writeln!(f, "          STRRL's ingress controller: {before}")?;
            }
        }
        Ok(())
    }

    fn write_curve(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.curve.is_empty() {
            return Ok(());
        }
        writeln!(f, "\nCost of each workload by number of records (cf: Cloudflare, k8s: Kubernetes)")?;
        let heading = CURVE.map(str::to_owned);
        let cells: Vec<_> = std::iter::once(heading).chain(self.curve.iter().map(cells)).collect();
        let mut widths = [0; CURVE.len()];
        for line in &cells {
            for (width, cell) in widths.iter_mut().zip(line) {
                *width = (*width).max(cell.len());
            }
        }
        for line in &cells {
            let [work, numbers @ ..] = line;
            write!(f, "{work:0$}", widths[0])?;
            for (cell, width) in numbers.iter().zip(&widths[1..]) {
                write!(f, "  {cell:>width$}")?;
            }
            writeln!(f)?;
        }
        for sample in self.curve.iter().filter(|sample| !is_quiet_when_idle(sample)) {
            let (work, writes) = (sample.work.name(), sample.counts.all_writes());
            writeln!(f, "MISSED  {work} of {} records: {writes} writes instead of none", sample.records)?;
        }
        Ok(())
    }
}

/// What is in order causes no write, however much of it there is.
fn is_quiet_when_idle(sample: &Sample) -> bool {
    !matches!(sample.work, Workload::Restart | Workload::Sweep) || sample.counts.all_writes() == 0
}

fn cells(sample: &Sample) -> [String; CURVE.len()] {
    let Sample { work, records, counts, usage, took } = sample;
    let [cpu, peak] = usage.map_or_else(
        || [(); 2].map(|()| "-".to_owned()),
        |usage| [format!("{:.2}", usage.cpu.as_secs_f64()), usage.peak.div_ceil(1024).to_string()],
    );
    [
        work.name().to_owned(),
        records.to_string(),
        counts.writes.to_string(),
        counts.reads.to_string(),
        counts.kubernetes_writes.to_string(),
        counts.kubernetes_reads.to_string(),
        counts.events.to_string(),
        cpu,
        peak,
        format!("{:.2}", took.as_secs_f64()),
    ]
}

impl fmt::Display for Table {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "Results against {}:", self.server)?;
        self.write_rows(f)?;
        self.write_curve(f)
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use expect_test::expect;

    use super::super::counts::Counts;
    use super::*;
    use crate::usage::Usage;

    fn row(met: bool, in_time: bool) -> Row {
        Row {
            name: "w",
            what: "work".into(),
            counts: "1 call".into(),
            cost: "2 s".into(),
            target: "<= 1 s".into(),
            before: "",
            met,
            in_time,
        }
    }

    fn sample(work: Workload, records: usize, counts: Counts) -> Sample {
        let usage = Usage { cpu: Duration::from_millis(1_250), peak: 40_000, now: 30_000 };
        Sample { work, records, counts, usage: Some(usage), took: Duration::from_millis(2_345) }
    }

    #[test]
    fn a_missed_target_is_told_from_a_late_one() {
        let table =
            Table { server: "x".into(), rows: vec![row(true, true), row(true, false)], curve: vec![] };
        assert!(table.all_met() && !table.all_in_time());
        expect![[r#"
            Results against x:
            met     work
                      1 call; 2 s
                      target: <= 1 s
            LATE    work
                      1 call; 2 s
                      target: <= 1 s
        "#]]
        .assert_eq(&table.to_string());
        let table = Table { rows: vec![row(false, true)], ..table };
        assert!(!table.all_met() && table.all_in_time() && table.to_string().contains("MISSED  work"));
    }

    #[test]
    fn the_curve_fits_a_terminal_and_writes_of_what_is_in_order_are_missed_targets() {
        let counts = Counts { kubernetes_writes: 30_000, events: 10_000, writes: 3, ..Counts::default() };
        let created = sample(Workload::Create, 10_000, counts);
        let table = Table { server: "x".into(), rows: vec![], curve: vec![created] };
        assert!(table.all_met());
        assert!(table.to_string().lines().all(|line| line.len() <= 100), "{table}");
        // The status that a sweep writes is no write to Cloudflare, and one too many.
        let status = Counts { kubernetes_writes: 1, ..Counts::default() };
        let table = Table { curve: vec![sample(Workload::Sweep, 100, status)], ..table };
        assert!(!table.all_met());
        assert!(
            table.to_string().ends_with("MISSED  idle sweep of 100 records: 1 writes instead of none\n"),
            "{table}"
        );
    }
}
