//! Prints the hosts and the resources that fail, or the links of one host, for a terminal.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use plan::model::message::listed;
use plan::trace::{Access, Entry, Health, Host, Link, State, Trace};

use crate::output::{OTHERS_IN_JSON, Page, Tone, counted, reason};
use crate::trace::report::{Node, Report};

/// The width up to which hostnames are padded. One long name would otherwise push every cause off the screen.
const NAME_COLUMNS_MAX: usize = 36;

pub(super) fn render(report: &Report, is_trace: bool, page: Page) -> String {
    let mut out = Text(page);
    if is_trace {
        out.cluster(report);
        report.hosts.iter().for_each(|it| out.host(it));
        out.other_tunnels(report);
    } else {
        out.hosts(&report.hosts);
        out.other_tunnels(report);
        out.0.heading("Resources");
        out.nodes(&report.tree, None);
        let healthy: usize = report.tree.iter().map(Node::healthy_resources).sum();
        out.line("", &format!("{healthy} healthy"), &Health::OK);
        out.cluster(report);
    }
    if let Some(error) = report.unread.values().next() {
        let kinds = listed(&Vec::from_iter(report.unread.keys().map(ToString::to_string)));
        out.0.heading("The status is incomplete");
        out.line("", &format!("cannot read {kinds}"), &State::Unknown.because(error));
    }
    if !is_trace && !report.hosts.is_empty() {
        let broken = report.hosts.iter().filter(|it| it.state == State::Broken).count();
        out.0.text += &format!(
            "\n{broken} of {} hosts broken. Trace one with `kflare status HOST`.\n",
            report.hosts.len()
        );
    }
    out.0.text.trim_start_matches('\n').to_owned()
}

struct Text(Page);

const fn words(access: Access, entry: Entry) -> &'static str {
    match access {
        Access::Partial if matches!(entry, Entry::Anybody) => "anybody can log in",
        Access::Public => "public",
        Access::Partial => "partly public",
        Access::Protected => "behind Access",
        Access::Private => "private",
        Access::Unknown => "protection unknown",
    }
}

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

    /// Prints one line for each host, the worst first.
    fn hosts(&mut self, hosts: &[Host]) {
        self.0.heading(if hosts.is_empty() { "Hosts: none found" } else { "Hosts" });
        let mut sorted = Vec::from_iter(hosts);
        sorted.sort_by_key(|it| Reverse(it.state.max(State::Ok)));
        let width = hosts.iter().map(|it| it.name.len()).max().unwrap_or_default().min(NAME_COLUMNS_MAX);
        let mut first_with = BTreeMap::new();
        for host in sorted {
            let cause = host.cause().map(|cause| {
                let first = *first_with.entry(cause.replace(&host.name, "")).or_insert(&host.name);
                if *first != host.name && host.state > State::Ok { format!("as for {first}") } else { cause }
            });
            let health = host.state.because(cause.unwrap_or_default());
            self.line(&format!("{:<width$}  ", host.name), words(host.access, host.entry), &health);
        }
    }

    fn host(&mut self, host: &Host) {
        for trace in &host.paths {
            let space = if trace.path.starts_with('/') { "" } else { " " };
            self.0.heading(&format!(
                "{}{space}{} ({})",
                host.name,
                trace.path,
                words(trace.access, trace.entry)
            ));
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
