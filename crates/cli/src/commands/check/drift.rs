//! Warns of each managed object that differs in Cloudflare.

use model::listed;

use super::Check;
use super::groups::Groups;
use super::report::{Line, Report, Verdict};
use crate::preview::drift::{Difference, Drift, is_waiting};

const SUBJECT: &str = "Drift";

const ADVICE: &str = "`kflare plan --all` shows the values. To keep them, freeze the account and run `kflare export --changed`, as in \
                      docs/incident.md";

impl Check {
    pub(super) async fn drift(&self, report: &mut Report) {
        let snapshot = &self.snapshot;
        // Such an operator reverts nothing, and its resources report their differences themselves.
        if self.operator().config.settings.observes_only {
            return;
        }
        let drift = Drift::read(&self.client, &self.cloudflare, snapshot).await;
        let is_frozen = !snapshot.frozen_accounts().is_empty();
        let outcome = |waits: bool| if waits { "resuming will revert it" } else { "kflare will revert it" };
        let mut count = drift.others.len();
        for (member, difference) in &drift.resources {
            // A resource that is not Ready has a result of its own.
            if snapshot
                .get(member.kind, &member.key)
                .is_some_and(|resource| resource.ready() == Some("False"))
            {
                continue;
            }
            let mut message = difference.described();
            if !matches!(difference, Difference::Blocking(_)) {
                message = format!("{message}; {}", outcome(is_waiting(snapshot, member)));
            }
            let object = serde_json::json!({
                "kind": member.kind, "namespace": member.key.namespace, "name": member.key.name, "message": message,
            });
            report.lines.push(Line {
                result: Verdict::Warning,
                subject: member.to_string(),
                message,
                objects: vec![object],
            });
            count += 1;
        }
        for what in &drift.others {
            let unless =
                if is_frozen { outcome(true) } else { "kflare will revert it, unless the route is paused" };
            report.add(Verdict::Warning, SUBJECT, format!("Cloudflare differs in {what}; {unless}"));
        }
        let mut unread = Groups::default();
        for (member, why) in &drift.unread {
            unread.add(member.kind, member.key.clone(), format!("not compared with Cloudflare: {why}"), 0);
        }
        let is_complete = unread.is_empty() && drift.unread_routes.is_empty() && snapshot.unread.is_empty();
        unread.report(report, Verdict::Skipped);
        if !drift.unread_routes.is_empty() {
            report.add(
                Verdict::Skipped,
                SUBJECT,
                format!("routes were not fully compared: {}", listed(&drift.unread_routes)),
            );
        }
        if count > 0 {
            report.add(Verdict::Warning, SUBJECT, ADVICE);
        } else if is_complete {
            report.add(Verdict::Passed, SUBJECT, "no managed object differs in Cloudflare");
        }
    }
}
