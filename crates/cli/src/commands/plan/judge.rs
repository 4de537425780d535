//! Combines the dry runs of a plan: the one with the manifests, and the baseline without them.

use std::collections::BTreeSet;

use kinds::Key;
use model::MemberId;
use operator::preview::{Baseline, Ended, Extent, Visitors};
use routing::source::ingress::INGRESS;

use super::dry_run::{DryRun, Planner};
use super::finding::Findings;
use super::gaps::{self, ForeignRoutes};
use super::overlay::OverlayError;
use super::routing_inputs::RoutingInputs;
use super::{PlanRequest, attribution, visitors};
use crate::cloudflare::replay::Replay;
use crate::preview::routes::RoutingPlan;
use crate::preview::routing_objects::{Live, PlannedRoutes};

/// What a plan keeps of its baseline.
struct Compared {
    ended: Ended,
    is_doubtful: bool,
}

impl Planner<'_> {
    /// Merges the manifests over the cluster's objects, and says what they would change.
    pub(super) async fn find(mut self, question: PlanRequest<'_>) -> Result<Findings, OverlayError> {
        let replay = Replay::default();
        self.cloudflare = replay.over(self.cloudflare);
        let inputs = RoutingInputs::read(&question, self.inventory, self.config).await?;
        let lacks_routes = inputs.is_lacking;
        let mut run = Box::pin(self.run(&question, inputs)).await?;
        // Without a cluster, nothing says what is served now.
        let is_affected =
            self.inventory.is_some() && visitors::is_affected(&run.found, &run.overlay, run.laid.as_ref());
        let mut findings = Findings { lacks_routes, ..self.findings(&question, &mut run) };
        let (pauses, concerned) = (std::mem::take(&mut run.pauses), std::mem::take(&mut run.concerned));
        if is_affected && run.extent == Extent::OwnershipOnly {
            run = Box::pin(self.with_routes(&question, run)).await?;
        }
        let has_manifests = !question.manifests.is_empty() || question.prune.is_some();
        let mut compared = None;
        if self.inventory.is_some()
            && (has_manifests || !question.all)
            && (is_affected || !findings.is_at_rest())
        {
            compared = Some(Box::pin(self.compare(&question, &run, &mut findings)).await?);
        }
        findings.touches_hosts = is_affected && compared.is_none() || touches_hosts(&findings, &run);
        Self::add_gaps(&run, &mut findings);
        if is_affected {
            findings.visitors = Box::pin(self.visitors(run, compared.as_ref(), &findings)).await?;
        }
        pauses.mark(&mut findings);
        if !question.all && self.inventory.is_some() {
            attribution::set_apart(&mut findings, &concerned);
        }
        findings.note_doubts();
        findings.reads = replay.sent();
        Ok(findings)
    }

    /// Takes the result out of a dry run, and groups it by resource and route.
    fn findings(&self, question: &PlanRequest<'_>, run: &mut DryRun) -> Findings {
        let routes = run.found.routes.take();
        let mut findings = Findings::of(std::mem::take(&mut run.found), &run.overlay);
        let Some(laid) = &run.laid else { return findings };
        if let Some(routing) = &run.config.routing
            && !question.has_deployment
        {
            let note = if question.all { laid.omitted(routing) } else { None };
            findings.omits_routes = note.is_some() || laid.affects_unnamed_tunnel(routing);
            findings.notes.extend(note);
        }
        if let Some(routes) = routes {
            let why = |key: &Key| {
                let ingress = laid.objects.get(&(INGRESS.kind, key.clone()))?;
                Some(run.overlay.usage.unserved_ingress(ingress)?.to_string())
            };
            let served = RoutingPlan {
                routes,
                facts: run.ended.facts.clone(),
                named: laid.named.clone(),
                all: question.all,
                urls: question.urls.to_vec(),
                has_cluster: self.inventory.is_some(),
                ..RoutingPlan::default()
            };
            findings.add_routing_plan(served, why);
        }
        findings
    }

    /// Repeats a dry run with the cluster's routes, because they follow a tunnel and take over a host that a record gives up.
    async fn with_routes(&self, question: &PlanRequest<'_>, mut run: DryRun) -> Result<DryRun, OverlayError> {
        let question = PlanRequest { is_for_visitors: true, validates_rules: false, ..question.clone() };
        let inputs = RoutingInputs::read(&question, self.inventory, self.config).await?;
        if inputs.live.as_ref().is_some_and(Live::has_routes) {
            return self.run(&question, inputs).await;
        }
        run.unread = Vec::from_iter(inputs.unread.into_iter().chain(inputs.unread_gateways));
        Ok(run)
    }

    /// Runs the baseline, and marks what the plan has in common with it.
    async fn compare(
        &self,
        question: &PlanRequest<'_>,
        run: &DryRun,
        findings: &mut Findings,
    ) -> Result<Compared, OverlayError> {
        let planned = findings.objects.iter().map(|object| &object.member);
        let members = planned.chain(run.found.objects.keys()).chain(run.overlay.named.keys());
        // The result for an edited resource is the manifests' doing, so its former state matters only to hosts.
        let is_needed = |member: &&MemberId| {
            !run.overlay.edited.contains(member) || gaps::may_affect_hosts(member, &run.overlay)
        };
        let members = members.filter(is_needed).cloned().collect();
        let (mut found, ended, cluster) = self.baseline(run, members, question.validates_rules).await?;
        if let (Some(served), Some(routes), Some(laid)) =
            (&mut findings.served, found.routes.take(), &run.laid)
        {
            served.mark_same(&routes, &laid.edited);
        }
        let baseline = Findings::of(found, &cluster);
        attribution::mark(findings, &baseline);
        if let Some(gap) = gaps::of_baseline(findings, &baseline) {
            findings.notes.push(gap.clone());
            findings.gaps.push(gap);
        }
        Ok(Compared { ended, is_doubtful: attribution::may_repair(findings, &baseline) })
    }

    fn add_gaps(run: &DryRun, findings: &mut Findings) {
        findings.gaps.extend_from_slice(&run.overlay.gaps);
        if findings.touches_hosts {
            findings
                .gaps
                .extend(findings.served.iter().flat_map(|served| served.routes.assumed.iter().cloned()));
        }
        if let Some((laid, routing)) = run.laid.as_ref().zip(run.config.routing.as_ref()) {
            findings.foreign_routes = ForeignRoutes::of(laid, routing);
        }
    }

    async fn visitors(
        &self,
        run: DryRun,
        compared: Option<&Compared>,
        findings: &Findings,
    ) -> Result<Visitors, OverlayError> {
        let same = findings.objects.iter().filter(|object| object.is_anyway);
        let same_writes: &BTreeSet<MemberId> = &same.map(|object| object.member.clone()).collect();
        let baseline = compared.map(|Compared { ended, is_doubtful }| Baseline {
            ended,
            same_writes,
            is_doubtful: *is_doubtful,
        });
        let before = self.unchanged(run.laid.as_ref()).await?.world;
        let mut visitors = run.ended.visitors(before, baseline, &run.config).await;
        visitors.unread.extend(run.unread);
        Ok(visitors)
    }
}

/// Whether the manifests edit something on the way of a host, or cause a write to it.
fn touches_hosts(findings: &Findings, run: &DryRun) -> bool {
    let caused = findings.objects.iter().filter(|object| !object.is_anyway && !object.actions.is_empty());
    caused
        .map(|object| &object.member)
        .chain(&run.overlay.edited)
        .any(|member| gaps::may_affect_hosts(member, &run.overlay))
        || run.laid.as_ref().is_some_and(PlannedRoutes::has_changes)
}
