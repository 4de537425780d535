//! The results of `kflare check`, as text and as JSON.

use std::collections::BTreeMap;
use std::fmt::Display;

use model::message::listed;
use routing::index::TunnelSource;
use serde::Serialize;
use serde_json::{Value, json};

use crate::cluster::ClusterError;
use crate::output::{Page, Tone, counted};

/// The version of the JSON output. It changes only if a member is removed or changes its meaning.
pub(super) const FORMAT_VERSION: u32 = 1;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum Verdict {
    Passed,
    Skipped,
    Warning,
    Failed,
}

#[derive(Debug, Serialize)]
pub(super) struct Line {
    pub(super) result: Verdict,
    pub(super) subject: String,
    pub(super) message: String,
    /// The Kubernetes objects that share this cause.
    pub(super) objects: Vec<Value>,
}

#[derive(Debug, Default)]
pub(super) struct Report {
    /// One for each check.
    pub(super) lines: Vec<Line>,
    /// Whether each tunnel that Cloudflare was asked about has a connection.
    pub(super) connections: BTreeMap<TunnelSource, bool>,
}

impl Report {
    pub(super) fn add(&mut self, result: Verdict, subject: &str, text: impl Display) {
        self.lines.push(Line {
            result,
            subject: subject.to_owned(),
            message: text.to_string(),
            objects: Vec::new(),
        });
    }

    /// Adds a failure if the cluster could not be read.
    pub(super) fn read<T>(&mut self, subject: &str, outcome: Result<T, ClusterError>) -> Option<T> {
        outcome.map_err(|error| self.add(Verdict::Failed, subject, format!("not checked: {error}"))).ok()
    }

    pub(super) fn failures(&self) -> usize {
        self.lines.iter().filter(|line| line.result == Verdict::Failed).count()
    }

    pub(super) fn json(&self) -> Value {
        json!({ "version": FORMAT_VERSION, "failed": self.failures(), "checks": self.lines })
    }

    pub(super) fn render(&self, mut page: Page) -> String {
        let groups = self.lines.chunk_by(|a, b| (a.result, &a.message) == (b.result, &b.message));
        for group in groups.flat_map(counted) {
            let Line { result, message, .. } = &group[0];
            let subject = listed(&Vec::from_iter(group.iter().map(|it| it.subject.clone())));
            let mark = match result {
                Verdict::Passed => (Tone::Good, "ok  "),
                Verdict::Skipped => (Tone::Unsure, "skip"),
                Verdict::Warning => (Tone::Unsure, "warn"),
                Verdict::Failed => (Tone::Bad, "FAIL"),
            };
            page.line(mark, "", &format!("{subject}: {message}"));
        }
        format!("{}\n{} of {} checks failed.\n", page.text, self.failures(), self.lines.len())
    }
}
