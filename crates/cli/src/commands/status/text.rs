//! Prints the tree, or the links of one host, for a terminal.

use std::collections::{BTreeMap, BTreeSet};

use plan::model::message::listed;

use super::report::{Access, Health, Host, Link, Node, Report, State, Step, Trace};
use crate::output::{OTHERS_IN_JSON, Page, Tone, counted, reason};

pub(super) fn render(report: &Report, is_trace: bool, page: Page) -> String {
    let mut out = Text(page);
    if !report.cluster.is_empty() {
        out.line("", &format!("Cluster {}", report.cluster), &report.operator);
    }
    if is_trace {
        report.hosts.iter().for_each(|it| out.host(it));
    } else {
        out.nodes(&report.tree, None, true);
        out.summary(&report.hosts);
    }
    if let Some(error) = report.unread.values().next() {
        let kinds = listed(&Vec::from_iter(report.unread.keys().map(ToString::to_string)));
        out.0.heading("The status is incomplete");
        out.line("", &format!("cannot read {kinds}"), &State::Unknown.because(error));
    }
    out.0.text.trim_start_matches('\n').to_owned()
}

struct Text(Page);

const fn words(access: Access) -> &'static str {
    match access {
        Access::Public => "public",
        Access::Partial => "partly public",
        Access::Protected => "behind Access",
        Access::Unknown => "protection unknown",
    }
}

impl Text {
    fn line(&mut self, branch: &str, subject: &str, Health { state, message }: &Health) {
        let (tone, word) = match state {
            State::Unchecked => (Tone::Faint, "-   "),
            State::Ok => (Tone::Good, "ok  "),
            State::Warning => (Tone::Unsure, "warn"),
            State::Unknown => (Tone::Unsure, "?   "),
            State::Broken => (Tone::Bad, "FAIL"),
        };
        let colon = if message.is_empty() { "" } else { ": " };
        self.0.line((tone, word), branch, &format!("{subject}{colon}{message}"));
    }

    /// Prints siblings. `indent` is `None` for the roots, and `is_end` says that no sibling follows these.
    fn nodes(&mut self, nodes: &[Node], indent: Option<&str>, is_end: bool) {
        let is_leaf =
            |it: &Node| it.children.is_empty() && it.healthy.is_empty() && it.health.state > State::Ok;
        let are_alike = |a: &Node, b: &Node| {
            is_leaf(a) && is_leaf(b) && reason(&a.health.message) == reason(&b.health.message)
        };
        let groups = nodes.chunk_by(are_alike).flat_map(counted);
        let mut groups = groups.peekable();
        while let Some(group @ [node, others @ ..]) = groups.next() {
            let (branch, below) = match (indent, is_end && groups.peek().is_none()) {
                (None, _) => (String::new(), String::new()),
                (Some(indent), true) => (format!("{indent}└─ "), format!("{indent}   ")),
                (Some(indent), false) => (format!("{indent}├─ "), format!("{indent}│  ")),
            };
            let titles = group.iter().flat_map(|it| {
                it.names.iter().map(|name| {
                    if it.kind == node.kind { name.clone() } else { format!("{} {name}", it.kind) }
                })
            });
            let names = listed(&Vec::from_iter(titles));
            let are_equal = others.iter().all(|it| it.health == node.health);
            let message = node.health.message.clone() + if are_equal { "" } else { OTHERS_IN_JSON };
            self.line(&branch, &format!("{} {names}", node.kind), &node.health.state.because(message));
            self.nodes(&node.children, Some(&below), node.healthy.is_empty());
            // A no-break space keeps each count with its kind.
            let counts =
                Vec::from_iter(node.healthy.iter().map(|(kind, count)| format!("{count}\u{a0}{kind}")));
            if !counts.is_empty() {
                self.line(&format!("{below}└─ "), &counts.join(", "), &Health::OK);
            }
        }
    }

    /// Counts the hosts, and lists those with problems by cause.
    fn summary(&mut self, hosts: &[Host]) {
        let (mut counts, mut causes) = (BTreeMap::<_, usize>::new(), BTreeMap::<_, Vec<_>>::new());
        for host in hosts {
            *counts.entry(host.access).or_default() += 1;
            for trace in &host.paths {
                let broken = first_broken(trace);
                // Where a host is served is worth a line even if all is well.
                let is_shown = |link: &&Link| link.health.state > State::Ok || link.step == Step::Cluster;
                let warnings = trace.links.iter().filter(|_| broken.is_none()).filter(is_shown);
                for link in warnings.chain(broken) {
                    let names =
                        causes.entry((&link.health, format!("{:?}", link.step), &link.name)).or_default();
                    names.extend((names.last() != Some(&host.name)).then(|| host.name.clone()));
                }
            }
        }
        let counts =
            Vec::from_iter(counts.into_iter().map(|(access, count)| format!("{count} {}", words(access))));
        self.0.heading(&format!(
            "Hosts: {}",
            if hosts.is_empty() { "none found".to_owned() } else { counts.join(", ") }
        ));
        let causes = Vec::from_iter(causes);
        let groups = causes.chunk_by(|((a, step, _), _), ((b, other, _), _)| {
            (a.state, step, reason(&a.message)) == (b.state, other, reason(&b.message))
        });
        for group in groups.flat_map(counted) {
            let (health, step, name) = &group[0].0;
            let hosts = BTreeSet::from_iter(group.iter().flat_map(|(_, hosts)| hosts.clone()));
            let more = if group.len() > 1 { OTHERS_IN_JSON } else { "" };
            self.line("", &listed(&Vec::from_iter(hosts)), &health.state.because(""));
            self.0.line((Tone::Plain, "    "), "└─ ", &format!("{step} ({name}): {}{more}", health.message));
        }
        let broken = hosts.iter().filter(|it| it.state == State::Broken).count();
        if !hosts.is_empty() {
            self.0.text += &format!(
                "\n{broken} of {} hosts broken. Trace one with `kflare status HOST`.\n",
                hosts.len()
            );
        }
    }

    fn host(&mut self, host: &Host) {
        for trace in &host.paths {
            let space = if trace.path.starts_with('/') { "" } else { " " };
            self.0.heading(&format!("{}{space}{} ({})", host.name, trace.path, words(trace.access)));
            for link in &trace.links {
                self.line(&format!("{:<10} ", format!("{:?}", link.step)), &link.name, &link.health);
                if first_broken(trace).is_some_and(|it| std::ptr::eq(it, link)) {
                    self.0.text +=
                        &format!("      {}\n", Tone::Bad.paint("^ first broken link", self.0.colour));
                }
            }
        }
    }
}

fn first_broken(trace: &Trace) -> Option<&Link> {
    trace.links.iter().find(|it| it.health.state == State::Broken)
}
