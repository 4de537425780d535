//! Checks the cluster's version, the CRDs and the leader.

use kinds::{Kind, names};
use kube::Client;
use model::message::listed;
use operator::cache::scope::Scope;

use super::report::{Report, Verdict};
use super::{Check, Resources};
use crate::cluster::{ClusterError, Snapshot, UPGRADE, crds, leader, timed_request};
use crate::flags::controllers::Controller;

/// The oldest minor version of Kubernetes that kflare is tested with, as in the chart's `kubeVersion`.
const OLDEST_MINOR: u32 = 33;

pub(super) async fn version(report: &mut Report, client: &Client, server: &str) -> Result<(), ClusterError> {
    let found = timed_request(server, "/version".to_owned(), client.apiserver_version()).await?;
    let version = found.git_version;
    match version.split('.').nth(1).and_then(|minor| minor.parse::<u32>().ok()) {
        Some(OLDEST_MINOR..) => report.add(Verdict::Passed, "Kubernetes", format!("{version} at {server}")),
        _ => report.add(
            Verdict::Failed,
            "Kubernetes",
            format!("{version} at {server}; upgrade to 1.{OLDEST_MINOR} or newer"),
        ),
    }
    Ok(())
}

impl Check {
    /// Checks the CRDs. Returns their resources and the installed kinds.
    pub(super) async fn crds(&self, report: &mut Report) -> (Resources, Vec<&'static Kind>) {
        let (Snapshot { missing, unread, .. }, controllers) = (&self.snapshot, &self.operator().controllers);
        if !controllers.is_empty() && !controllers.contains(&Controller::Resources) {
            report.add(Verdict::Skipped, "CRDs", "this operator reconciles no custom resources");
            return Default::default();
        }
        let (denied, mut installed): (Vec<&Kind>, Vec<&Kind>) =
            kinds::KINDS.iter().copied().partition(|kind| unread.contains_key(kind.name));
        installed.retain(|kind| missing.iter().all(|it| it.name != kind.name));
        let of_kind = |kind: &'static Kind| {
            self.snapshot.all(kind.name).map(move |it| ((kind.name, it.key()), (kind, it.clone())))
        };
        let resources = installed.iter().copied().flat_map(of_kind).collect();
        if let Some(first) = denied.first() {
            let names = listed(&Vec::from_iter(denied.iter().map(|kind| kind.plural.to_owned())));
            let problem = match &unread[first.name] {
                ClusterError::ReadOnlyForbidden { .. } => {
                    format!("you may not list {names}; ask for the cluster role view")
                }
                error => format!("cannot list {names}: {error}"),
            };
            report.add(Verdict::Failed, "Resources", format!("not checked: {problem}"));
        }
        let (outdated, error) = crds::compared(&self.client, &self.server).await;
        let mut gaps = Vec::from_iter(missing.iter().map(|kind| format!("{} is missing", crds::name(kind))));
        gaps.extend(outdated.iter().map(ToString::to_string));
        if missing.len() == kinds::KINDS.len() && controllers.is_empty() {
            report.add(Verdict::Warning, "CRDs", "none is installed, so kflare can only serve Ingresses");
        } else if gaps.is_empty()
            && let Some(error) = error
        {
            let cause = if matches!(error, ClusterError::MissingCrds(_)) {
                String::new()
            } else {
                format!(": {error}")
            };
            report.add(
                Verdict::Skipped,
                "CRDs",
                format!("installed, but the API server does not show their fields{cause}"),
            );
        } else if gaps.is_empty() {
            report.add(Verdict::Passed, "CRDs", "installed and up to date");
        } else {
            report.add(Verdict::Failed, "CRDs", format!("{}; {UPGRADE}", listed(&gaps)));
        }
        (resources, installed)
    }

    pub(super) async fn leader(&self, report: &mut Report) {
        let (lease, is_deployed) = (&self.operator().lease, self.operator().deployment.is_some());
        let or_any =
            !is_deployed && self.operator().config.scope == Scope::default() && lease.name == names::LEASE;
        let found = leader::running(&self.client, &self.server, lease, or_any).await;
        let (verdict, advice) = match report.read("Leader", found) {
            None => return,
            Some(Some(leader)) => return report.add(Verdict::Passed, "Leader", leader),
            Some(None) if is_deployed && !self.operator().is_simulated() => {
                (Verdict::Failed, "nothing is reconciled until its Pod runs")
            }
            Some(None) if self.snapshot.is_sandbox => {
                (Verdict::Skipped, "the sandbox's built-in operator needs none")
            }
            Some(None) => {
                (Verdict::Failed, "install kflare, or pass its --namespace and --leader-election-id")
            }
        };
        report.add(verdict, "Leader", format!("no operator renews the Lease {lease}; {advice}"));
    }
}
