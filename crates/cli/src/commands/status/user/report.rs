//! The result of `kflare status --user`, and its text. Its serialized form is the output of `-o json`.

use std::collections::BTreeMap;

use model::message::listed;
use serde::Serialize;
use trace::{Answer, Grant, Health, HostReach, Reach, State, Verdict};

use crate::failure::FAILED;
use crate::output::{Page, Tone};

/// The width up to which hostnames are padded.
const NAME_COLUMNS_MAX: usize = 36;

#[derive(Debug, Serialize)]
pub(in crate::commands::status) struct UserReport {
    pub(super) version: u32,
    pub(super) time: String,
    pub(super) cluster: String,
    pub(super) user: String,
    #[serde(flatten)]
    pub(super) reach: Reach,
    /// Whether the logins in Cloudflare were read.
    pub(super) dashboard: Health,
    /// The error for each kind that could not be listed.
    pub(super) unread: BTreeMap<&'static str, String>,
}

/// A host, or one of its paths if they differ.
struct Row<'r> {
    place: String,
    verdict: &'r Verdict,
}

fn rows(host: &HostReach) -> Vec<Row<'_>> {
    if host.is_whole && host.paths.windows(2).all(|pair| pair[0].verdict == pair[1].verdict) {
        return Vec::from_iter(
            host.paths.first().map(|path| Row { place: host.name.clone(), verdict: &path.verdict }),
        );
    }
    let rows = host.paths.iter().map(|path| {
        let space = if path.path.starts_with('/') { "" } else { " " };
        Row { place: format!("{}{space}{}", host.name, path.path), verdict: &path.verdict }
    });
    rows.collect()
}

fn hosts(count: usize) -> String {
    if count == 1 { "1 host".to_owned() } else { format!("{count} hosts") }
}

impl UserReport {
    pub(in crate::commands::status) fn exit_code(&self) -> u8 {
        if self.dashboard.state == State::Unknown || !self.unread.is_empty() { FAILED } else { 0 }
    }

    pub(in crate::commands::status) fn render(&self, mut page: Page) -> String {
        // Hosts that no rule opens to the address mostly share one cause, and would bury the others.
        let (unexplained, explained): (Vec<_>, Vec<_>) = self
            .reach
            .hosts
            .iter()
            .flat_map(rows)
            .chain(
                self.reach.without_host.iter().map(|verdict| Row { place: "(no host)".to_owned(), verdict }),
            )
            .partition(|row| row.verdict.answer == Answer::Depends && row.verdict.through.is_empty());
        let width =
            explained.iter().map(|row| row.place.len()).max().unwrap_or_default().min(NAME_COLUMNS_MAX);
        if !explained.is_empty() {
            page.heading(&format!("Logins that admit {}", self.user));
        }
        for Row { place, verdict } in &explained {
            self.add_row(
                &mut page,
                &format!("{:<width$}  ", crate::output::terminal::harmless(place)),
                verdict,
            );
        }
        let mut by_cause = BTreeMap::<_, Vec<_>>::new();
        for Row { place, verdict } in unexplained {
            by_cause.entry(verdict.depends_on.join(", and on ")).or_default().push(place);
        }
        if !by_cause.is_empty() {
            page.heading("Not known");
        }
        for (cause, places) in by_cause {
            page.line((Tone::Unsure, "?    "), "", &format!("{}: depends on {cause}", places.join(", ")));
        }
        page.text.push('\n');
        self.add_sources(&mut page);
        page.paragraph(&self.verdict());
        page.text.trim_start_matches('\n').to_owned()
    }

    fn add_row(&self, page: &mut Page, place: &str, verdict: &Verdict) {
        let mark = match verdict.answer {
            Answer::Yes => (Tone::Good, "yes  "),
            Answer::Depends => (Tone::Unsure, "maybe"),
            Answer::No => (Tone::Faint, "no   "),
        };
        let mut lines = Vec::from_iter(verdict.through.iter().map(|grant| self.describe(grant)));
        lines.extend(
            (!verdict.depends_on.is_empty())
                .then(|| format!("depends on {}", verdict.depends_on.join(", and on "))),
        );
        page.line(mark, place, lines.first().map_or("no policy admits the address", String::as_str));
        for line in lines.iter().skip(1) {
            page.line((Tone::Plain, "     "), &" ".repeat(place.chars().count()), line);
        }
    }

    fn describe(&self, grant: &Grant) -> String {
        let rule = if grant.rule == self.user { String::new() } else { format!(", for {}", grant.rule) };
        format!("{}: {grant}{rule}", grant.application)
    }

    fn add_sources(&self, page: &mut Page) {
        let mark = match self.dashboard.state {
            State::Ok => (Tone::Good, "ok   "),
            State::Unknown => (Tone::Unsure, "?    "),
            _ => (Tone::Unsure, "warn "),
        };
        page.line(mark, "", &format!("Dashboard: {}", self.dashboard.message));
        if let Some(error) = self.unread.values().next() {
            let kinds = listed(&Vec::from_iter(self.unread.keys().map(ToString::to_string)));
            page.line(
                (Tone::Unsure, "?    "),
                "",
                &format!("The list is incomplete: cannot read {kinds}: {error}"),
            );
        }
    }

    fn verdict(&self) -> String {
        let Reach { hosts: entered, without_host, denied, public, private } = &self.reach;
        let certain = entered.iter().filter(|host| host.answer == Answer::Yes).count();
        let mut text = match entered.len() + denied.len() {
            0 => "Found no host behind a login".to_owned(),
            all => format!("{} can enter {certain} of {} behind a login", self.user, hosts(all)),
        };
        if entered.len() > certain {
            text += &format!(", and may enter {} more", entered.len() - certain);
        }
        if !without_host.is_empty() {
            text += &format!(". Logins without a host that it can or may pass: {}", without_host.len());
        }
        text += &format!(". Public at some or all paths: {}.", hosts(public.len()));
        if !private.is_empty() {
            text += &format!(" Private routes are not judged: {}.", listed(private));
        }
        text
    }
}
