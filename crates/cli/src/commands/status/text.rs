//! Prints the hosts and the resources that fail, or the links of one host, for a terminal.

use std::collections::BTreeMap;

use kinds::listing::abridged;
use model::finding::Step;
use model::message::listed;
use trace::{Access, Health, Host, Link, State, Trace};

use crate::cluster::NAME_YOUR_NAMESPACE;
use crate::diagnosis::causes::{self, Affected, Cause};
use crate::diagnosis::report::{Node, Report, words};
use crate::output::{OTHERS_IN_JSON, Page, Tone, counted, reason};

/// The width up to which hostnames are padded. One long name would otherwise push every cause off the screen.
const NAME_COLUMNS_MAX: usize = 36;

/// The hosts that are named for each cause and label on a terminal that is too small for all.
const HOSTS_NAMED: usize = 6;

/// How much of the hosts is printed.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Detail {
    All,
    /// The healthy hosts are only counted.
    Problems,
    /// Of each cause, only the first hosts are named, too.
    Causes,
}

pub(super) fn render(report: &Report, is_trace: bool, page: Page) -> String {
    if is_trace {
        let mut out = Text(page);
        out.frozen_accounts(report);
        out.cluster(report);
        report.hosts.iter().for_each(|host| out.host(host));
        out.other_tunnels(report);
        out.unread(report);
        return out.finish();
    }
    let causes = causes::of(&report.hosts);
    for detail in [Detail::All, Detail::Problems] {
        let text = overview(report, &causes, detail, page.clone());
        // One row is for the shell's prompt.
        if page.rows.is_none_or(|rows| text.lines().count() < rows) {
            return text;
        }
    }
    overview(report, &causes, Detail::Causes, page)
}

/// Prints the worst last, where it stays on the screen.
fn overview(report: &Report, causes: &[Cause<'_>], detail: Detail, page: Page) -> String {
    let mut out = Text(page);
    let width =
        report.hosts.iter().map(|host| host.name.len()).max().unwrap_or_default().min(NAME_COLUMNS_MAX);
    let (broken, others): (Vec<_>, Vec<_>) =
        causes.iter().rev().partition(|cause| cause.state == State::Broken);
    out.frozen_accounts(report);
    out.healthy_hosts(&report.hosts, detail, width);
    out.other_tunnels(report);
    out.causes("Hosts with a warning", &others, detail, width);
    if !report.lacks_kflare {
        out.0.heading("Resources");
        out.nodes(&report.tree, None);
        let healthy: usize = report.tree.iter().map(Node::healthy_resources).sum();
        out.line("", &format!("{healthy} healthy"), &Health::OK);
    }
    out.cluster(report);
    out.causes("Broken hosts", &broken, detail, width);
    out.unread(report);
    out.0.text.push('\n');
    if !causes.is_empty() {
        out.0.paragraph("Trace a host with `kflare status HOST`.");
    }
    out.0.paragraph(&report.verdict());
    out.finish()
}

struct Text(Page);

impl Text {
    fn line(&mut self, branch: &str, subject: &str, Health { state, message, .. }: &Health) {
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

    fn frozen_accounts(&mut self, report: &Report) {
        for (name, meaning) in &report.frozen_accounts {
            self.line("", &format!("CloudflareAccount {name}"), &State::Warning.because(meaning));
        }
    }

    fn cluster(&mut self, report: &Report) {
        if !report.cluster.is_empty() {
            self.line("", &format!("Cluster {}", report.cluster), &report.operator);
            self.line("", "Last host check", &report.host_check.health);
        }
    }

    fn other_tunnels(&mut self, report: &Report) {
        if !report.other_tunnels.is_empty() {
            self.0.heading("Hosts on other tunnels");
        }
        for (address, hosts) in &report.other_tunnels {
            self.line("", address, &State::Unchecked.because(hosts.join(", ")));
        }
    }

    /// Prints the siblings that have a problem, or that lead to one. `indent` is `None` for the roots.
    fn nodes(&mut self, nodes: &[Node], indent: Option<&str>) {
        let is_leaf = |it: &Node| !it.children.iter().any(Node::has_problem);
        let are_alike = |a: &&Node, b: &&Node| {
            is_leaf(a) && is_leaf(b) && reason(&a.health.message) == reason(&b.health.message)
        };
        let nodes = Vec::from_iter(nodes.iter().filter(|it| it.has_problem()));
        let groups = nodes.chunk_by(are_alike).flat_map(counted);
        let mut groups = groups.peekable();
        while let Some(group @ [node, others @ ..]) = groups.next() {
            let (branch, below) = match (indent, groups.peek().is_none()) {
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
            self.nodes(&node.children, Some(&below));
        }
    }

    fn healthy_hosts(&mut self, hosts: &[Host], detail: Detail, width: usize) {
        let healthy = Vec::from_iter(hosts.iter().filter(|host| host.state <= State::Ok));
        if healthy.is_empty() {
            return;
        }
        self.0.heading("Hosts");
        if detail == Detail::All || healthy.len() == 1 {
            for host in healthy {
                self.host_line(host, &host.cause().unwrap_or_default(), width);
            }
            return;
        }
        let mut labels = BTreeMap::<_, usize>::new();
        for host in &healthy {
            *labels.entry(words(host.access, host.entry)).or_default() += 1;
        }
        let labels =
            Vec::from_iter(labels.iter().map(|(label, count)| format!("{count} {label}"))).join(", ");
        let health = State::Ok.because(format!("{labels}; `kflare status | less` lists them"));
        self.line("", &format!("{} healthy", healthy.len()), &health);
    }

    fn host_line(&mut self, host: &Host, cause: &str, width: usize) {
        self.line(
            &format!("{:<width$}  ", host.name),
            words(host.access, host.entry),
            &host.state.because(cause),
        );
    }

    fn causes(&mut self, heading: &str, causes: &[&Cause<'_>], detail: Detail, width: usize) {
        if !causes.is_empty() {
            self.0.heading(heading);
        }
        for Cause { state, message, hosts } in causes {
            if let [only] = hosts.as_slice() {
                self.host_line(only.host, message, width);
                continue;
            }
            self.line("", &format!("{} hosts", hosts.len()), &state.because(message));
            let mut labels = BTreeMap::<_, Vec<String>>::new();
            for Affected { name, link, path, host } in hosts {
                let link = link.map(|link| format!(" ({link})"));
                let title = format!("{name}{}{}", path.unwrap_or_default(), link.unwrap_or_default());
                labels.entry(words(host.access, host.entry)).or_default().push(title);
            }
            for (label, titles) in labels {
                let most = if detail == Detail::Causes { HOSTS_NAMED } else { titles.len() };
                let titles = abridged(titles.iter(), most, ", ");
                self.0.line((Tone::Plain, "    "), "  ", &format!("{label}: {titles}"));
            }
        }
    }

    fn unread(&mut self, report: &Report) {
        let Some(error) = report.unread.values().next() else { return };
        self.0.heading("The status is incomplete");
        if report.own_namespaces.is_empty() {
            let kinds = listed(&Vec::from_iter(report.unread.keys().map(ToString::to_string)));
            self.line("", &format!("cannot read {kinds}"), &State::Unknown.because(error));
        } else {
            let subject = format!("you may read only namespace {}", report.own_namespaces.join(" and "));
            let advice = "`kflare check --visit HOST` shows what a visitor gets";
            self.line("", &subject, &State::Unknown.because(advice));
        }
        if report.needs_namespace {
            self.line("", NAME_YOUR_NAMESPACE, &State::Unchecked.because(""));
        }
    }

    fn finish(self) -> String {
        self.0.text.trim_start_matches('\n').to_owned()
    }

    fn host(&mut self, host: &Host) {
        for trace in host.paths.iter().filter(|trace| !is_repetition(trace, &host.paths)) {
            let space = if trace.path.starts_with('/') { "" } else { " " };
            let label = match trace.access {
                Access::Public if host.is_unpublished => "not published",
                access => words(access, trace.entry),
            };
            self.0.heading(&format!("{}{space}{} ({label})", host.name, trace.path));
            for link in &trace.links {
                self.line(&format!("{:<10} ", format!("{:?}", link.step)), &link.name, &link.health);
                if first_broken(trace).is_some_and(|it| std::ptr::eq(it, link)) {
                    self.0.text +=
                        &format!("      {}\n", Tone::Bad.paint("^ first broken link", self.0.colour));
                }
                if link.step == Step::Access
                    && let Some(admitted) = trace.people.summary()
                {
                    self.0.line((Tone::Plain, "    "), "Admits     ", &admitted);
                }
            }
        }
        if !host.customer_records.is_empty() {
            self.0.heading("Records that the customer must have");
        }
        for record in &host.customer_records {
            // A record is copied whole, so it is never wrapped.
            self.0.text += &format!("  {}\n", cf_api::sanitize::one_line(&record.to_string(), usize::MAX));
            self.0.line((Tone::Plain, "    "), "", record.purpose);
        }
    }
}

/// Whether the path of an application shows nothing but the way of a rule with the same text, such as `/admin (exact)`.
fn is_repetition(trace: &Trace, all: &[Trace]) -> bool {
    all.iter().any(|other| {
        other.path.strip_prefix(&trace.path).is_some_and(|suffix| suffix.starts_with(" ("))
            && (other.access, other.entry, &other.links) == (trace.access, trace.entry, &trace.links)
    })
}

fn first_broken(trace: &Trace) -> Option<&Link> {
    trace.links.iter().find(|it| it.health.state == State::Broken)
}
