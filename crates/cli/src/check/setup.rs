//! Checks the cluster's version, the CRDs and the leader.

use kinds::{Kind, names};
use operator::watch::scope::Scope;
use plan::model::message::listed;

use super::report::{Report, Verdict};
use super::{Check, Resources};
use crate::cluster::{ClusterError, UPGRADE, crds, leader, list, optional, timed_request};
use crate::run::Controller;

/// The oldest minor version of Kubernetes that kflare is tested with, as in the chart's `kubeVersion`.
const OLDEST_MINOR: u32 = 33;

impl Check {
    /// Returns whether the cluster is the sandbox.
    pub(super) async fn version(&self, report: &mut Report) -> Result<bool, ClusterError> {
        let found =
            timed_request(&self.server, "/version".to_owned(), self.client.apiserver_version()).await?;
        let (version, server) = (found.git_version, &self.server);
        match version.split('.').nth(1).and_then(|minor| minor.parse::<u32>().ok()) {
            Some(OLDEST_MINOR..) => {
                report.add(Verdict::Passed, "Kubernetes", format!("{version} at {server}"))
            }
            _ => report.add(
                Verdict::Failed,
                "Kubernetes",
                format!("{version} at {server}; upgrade to 1.{OLDEST_MINOR} or newer"),
            ),
        }
        Ok(version.ends_with("+sandbox"))
    }

    /// Checks the CRDs. Returns their resources and the installed kinds.
    pub(super) async fn crds(
        &self,
        report: &mut Report,
    ) -> Result<(Resources, Vec<&'static Kind>), ClusterError> {
        let (scope, controllers) = (&self.operator.config.scope, &self.operator.controllers);
        let (mut resources, mut installed, mut missing, mut denied) =
            (Resources::new(), vec![], vec![], vec![]);
        if !controllers.is_empty() && !controllers.contains(&Controller::Resources) {
            report.add(Verdict::Skipped, "CRDs", "this operator reconciles no custom resources");
            return Ok((resources, installed));
        }
        for kind in kinds::KINDS.iter().copied() {
            match list::resources(&self.client, &self.server, kind, &scope.namespaces).await {
                Err(ClusterError::ReadOnlyForbidden { .. }) => denied.push(kind.plural.to_owned()),
                Err(error) => return Err(error),
                Ok(None) => missing.push(kind),
                Ok(Some(found)) => {
                    let found = found.into_iter().filter(|it| scope.includes(kind, it));
                    resources.extend(found.map(|it| ((kind.name, it.key()), (kind, it))));
                    installed.push(kind);
                }
            }
        }
        if !denied.is_empty() {
            let problem =
                format!("not checked: you may not list {}; ask for the cluster role view", listed(&denied));
            report.add(Verdict::Failed, "Resources", problem);
        }
        let (outdated, is_compared) = crds::compared(&self.client, &self.server).await;
        let mut gaps =
            Vec::from_iter(missing.iter().map(|kind| format!("{} is missing", optional::crd_name(kind))));
        gaps.extend(outdated.iter().map(ToString::to_string));
        if missing.len() == kinds::KINDS.len() && controllers.is_empty() {
            report.add(Verdict::Warning, "CRDs", "none is installed, so kflare can only serve Ingresses");
        } else if gaps.is_empty() && !is_compared {
            report.add(Verdict::Skipped, "CRDs", "installed, but the API server does not show their fields");
        } else if gaps.is_empty() {
            report.add(Verdict::Passed, "CRDs", "installed and up to date");
        } else {
            // The operator turns off the kinds that are not installed, and serves the others without their newer fields.
            let is_usable = !outdated.iter().any(crds::OutdatedCrd::is_fatal)
                && !missing.iter().any(|kind| optional::is_core(kind.name));
            let verdict = if is_usable { Verdict::Warning } else { Verdict::Failed };
            report.add(verdict, "CRDs", format!("{}; {UPGRADE}", listed(&gaps)));
        }
        Ok((resources, installed))
    }

    pub(super) async fn leader(&self, report: &mut Report, is_sandbox: bool) {
        let (lease, is_deployed) = (&self.operator.lease, self.operator.deployment.is_some());
        let or_any =
            !is_deployed && self.operator.config.scope == Scope::default() && lease.name == names::LEASE;
        let found = leader::running(&self.client, &self.server, lease, or_any).await;
        let (verdict, advice) = match report.read("Leader", found) {
            None => return,
            Some(Some(leader)) => return report.add(Verdict::Passed, "Leader", leader),
            Some(None) if is_deployed => (Verdict::Failed, "nothing is reconciled until its Pod runs"),
            Some(None) if is_sandbox => (Verdict::Warning, "the sandbox's built-in operator needs none"),
            Some(None) => {
                (Verdict::Failed, "install kflare, or pass its --namespace and --leader-election-id")
            }
        };
        report.add(verdict, "Leader", format!("no operator renews the Lease {lease}; {advice}"));
    }
}
