//! Prints the tree, or the links of one host, for a terminal.

use std::collections::BTreeMap;

use plan::model::message::listed;

use super::report::{Access, Health, Host, Link, Node, Report, State, Trace};
use crate::output::terminal::{Tone, harmless};

/// The number of counts that fit on a line.
const COUNTS_PER_LINE: usize = 4;

pub(super) fn render(report: &Report, is_trace: bool, colour: bool) -> String {
    let mut out = Text { text: String::new(), colour };
    if is_trace {
        report.hosts.iter().for_each(|it| out.host(it));
    } else {
        report.tree.iter().for_each(|it| out.node(it, "", ""));
        out.summary(&report.hosts);
    }
    if let Some(error) = report.unread.values().next() {
        let kinds = listed(&Vec::from_iter(report.unread.keys().map(ToString::to_string)));
        out.heading("The status is incomplete");
        out.line(&format!("cannot read {kinds}"), &State::Unknown.because(error));
    }
    out.text.trim_start_matches('\n').to_owned()
}

struct Text {
    text: String,
    colour: bool,
}

const fn words(access: Access) -> &'static str {
    match access {
        Access::Public => "public",
        Access::Partial => "partly public",
        Access::Protected => "behind Access",
        Access::Unknown => "protection unknown",
    }
}

impl Text {
    fn heading(&mut self, text: &str) {
        self.text += &format!("\n{}\n", Tone::Strong.paint(&harmless(text), self.colour));
    }

    fn line(&mut self, subject: &str, Health { state, message }: &Health) {
        let (tone, word) = match state {
            State::Unchecked => (Tone::Faint, "-   "),
            State::Ok => (Tone::Good, "ok  "),
            State::Warning => (Tone::Unsure, "warn"),
            State::Unknown => (Tone::Unsure, "?   "),
            State::Broken => (Tone::Bad, "FAIL"),
        };
        let colon = if message.is_empty() { "" } else { ": " };
        self.text += &format!(
            "{}  {}{colon}{}\n",
            tone.paint(word, self.colour),
            harmless(subject),
            harmless(message)
        );
    }

    fn node(&mut self, node: &Node, branch: &str, indent: &str) {
        self.line(&format!("{branch}{} {}", node.kind, listed(&node.names)), &node.health);
        let counts = Vec::from_iter(node.healthy.iter().map(|(kind, count)| format!("{count} {kind}")));
        for (at, child) in node.children.iter().enumerate() {
            let is_last = at + 1 == node.children.len() && counts.is_empty();
            let (branch, below) = if is_last { ("└─ ", "   ") } else { ("├─ ", "│  ") };
            self.node(child, &format!("{indent}{branch}"), &format!("{indent}{below}"));
        }
        for (at, counts) in counts.chunks(COUNTS_PER_LINE).enumerate() {
            self.line(
                &format!("{indent}{} {}", if at == 0 { "└─" } else { "  " }, counts.join(", ")),
                &Health::OK,
            );
        }
    }

    /// Counts the hosts, and lists those with problems by cause.
    fn summary(&mut self, hosts: &[Host]) {
        let (mut counts, mut causes) = (BTreeMap::<_, usize>::new(), BTreeMap::<_, Vec<_>>::new());
        for host in hosts {
            *counts.entry(host.access).or_default() += 1;
            for trace in &host.paths {
                let broken = first_broken(trace);
                let warnings =
                    trace.links.iter().filter(|it| broken.is_none() && it.health.state > State::Ok);
                for link in warnings.chain(broken) {
                    let names = causes.entry((&link.health, title(link))).or_default();
                    names.extend((names.last() != Some(&host.name)).then(|| host.name.clone()));
                }
            }
        }
        let counts =
            Vec::from_iter(counts.into_iter().map(|(access, count)| format!("{count} {}", words(access))));
        self.heading(&format!(
            "Hosts: {}",
            if hosts.is_empty() { "none found".to_owned() } else { counts.join(", ") }
        ));
        for ((health, title), names) in causes {
            self.line(&listed(&names), &health.state.because(""));
            self.text += &format!("      └─ {}: {}\n", harmless(&title), harmless(&health.message));
        }
        let broken = hosts.iter().filter(|it| it.state == State::Broken).count();
        if !hosts.is_empty() {
            self.text += &format!(
                "\n{broken} of {} hosts broken. Trace one with `kflare status HOST`.\n",
                hosts.len()
            );
        }
    }

    fn host(&mut self, host: &Host) {
        for trace in &host.paths {
            let space = if trace.path.starts_with('/') { "" } else { " " };
            self.heading(&format!("{}{space}{} ({})", host.name, trace.path, words(trace.access)));
            for link in &trace.links {
                self.line(&format!("{:<10} {}", format!("{:?}", link.step), link.name), &link.health);
                if first_broken(trace).is_some_and(|it| std::ptr::eq(it, link)) {
                    self.text += &format!("      {}\n", Tone::Bad.paint("^ first broken link", self.colour));
                }
            }
        }
    }
}

fn title(link: &Link) -> String {
    format!("{:?} ({})", link.step, link.name)
}

fn first_broken(trace: &Trace) -> Option<&Link> {
    trace.links.iter().find(|it| it.health.state == State::Broken)
}
