//! Groups objects by their problem, so that one cause takes one line however many objects it affects.

use std::collections::{BTreeMap, BTreeSet};

use kinds::Key;
use serde_json::json;

use super::report::{Line, Report, Verdict};
use crate::output::page::{MESSAGES_SHOWN, OTHERS_IN_JSON, reason};

/// The names that stand for a group. The JSON output has all.
const NAMES_SHOWN: usize = 3;

struct Affected {
    key: Key,
    problem: String,
    /// The number of resources that only wait for this one.
    blocks: usize,
}

/// The objects by kind and reason. The reason is the part of a problem before its first colon.
#[derive(Default)]
pub(super) struct Groups(BTreeMap<(&'static str, String), Vec<Affected>>);

impl Groups {
    pub(super) fn add(&mut self, kind: &'static str, key: Key, problem: String, blocks: usize) {
        let reason = reason(&problem).to_owned();
        self.0.entry((kind, reason)).or_default().push(Affected { key, problem, blocks });
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(super) fn report(self, report: &mut Report, result: Verdict) {
        for ((kind, _), mut all) in self.0 {
            all.sort_by(|a, b| a.problem.cmp(&b.problem));
            let groups = Vec::from_iter(all.chunk_by(|a, b| a.problem == b.problem));
            if groups.len() > MESSAGES_SHOWN {
                let mut line = line(result, kind, &all);
                line.message.push_str(OTHERS_IN_JSON);
                report.lines.push(line);
            } else {
                report.lines.extend(groups.into_iter().map(|group| line(result, kind, group)));
            }
        }
    }
}

fn line(result: Verdict, kind: &str, group: &[Affected]) -> Line {
    // An object has one entry for each of its failing hosts.
    let keys = BTreeSet::from_iter(group.iter().map(|it| &it.key));
    let names = Vec::from_iter(keys.iter().take(NAMES_SHOWN).map(ToString::to_string)).join(", ");
    let mut subject = match keys.len() {
        1 => format!("{kind} {names}"),
        count => {
            format!("{count} {} ({names}{})", plural(kind), if count > NAMES_SHOWN { ", …" } else { "" })
        }
    };
    if let blocks @ 1.. = group.iter().map(|it| it.blocks).sum::<usize>() {
        subject.push_str(&format!(" (blocks {blocks} more)"));
    }
    let object = |it: &Affected| json!({ "kind": kind, "namespace": it.key.namespace, "name": it.key.name, "message": it.problem });
    // The group is sorted by message, and the names by key.
    let first = group.iter().min_by_key(|affected| &affected.key);
    let message = first.map(|affected| affected.problem.clone()).unwrap_or_default();
    Line { result, subject, message, objects: group.iter().map(object).collect() }
}

fn plural(kind: &str) -> String {
    let stem = kind.len() - 1;
    match kinds::kind(kind).and_then(|it| it.plural.get(stem..)) {
        Some(ending) => format!("{}{ending}", &kind[..stem]),
        None => format!("{kind}{}", if kind.ends_with('s') { "es" } else { "s" }),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_summary_has_the_message_of_its_first_name() {
        let (mut groups, mut report) = (Groups::default(), Report::default());
        for number in 0..7 {
            let problem = format!("AnnotationNotEnforced: annotation {}", 9 - number);
            groups.add("Ingress", Key::new("shop", format!("app{number}")), problem, 0);
        }
        groups.report(&mut report, Verdict::Warning);
        assert_eq!(report.lines[0].subject, "7 Ingresses (shop/app0, shop/app1, shop/app2, …)");
        assert_eq!(report.lines[0].message, format!("AnnotationNotEnforced: annotation 9{OTHERS_IN_JSON}"));
    }
}
