//! Groups the result of a dry run by resource: the actions planned for each resource, and the reason if it is blocked.
//! The `text` and `json` modules render the result.

use std::collections::{BTreeMap, VecDeque};

use kinds::Key;
use kinds::names::DELETION_POLICY;
use model::{Act, MemberId, OBSERVE, Request, audit, listed};
use operator::preview::{PhaseOrder, Preview, Visitors};

use super::action::{self, Action};
use super::gaps::ForeignRoutes;
use super::losses::Losses;
use super::overlay::{Overlay, Unread};
use super::risks::Risks;
use super::specs::Specs;
use super::titles::Titles;
use super::{notes, phases};
use crate::cloudflare::TOKEN;
use crate::manifest::Location;
use crate::preview::counts::Counts;
use crate::preview::routes::RoutingPlan;

/// The reason why a resource cannot reach its desired state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Blocker {
    pub(super) reason: String,
    pub(super) message: String,
}

impl Blocker {
    /// Whether a request fails, so that it may be unknown what the resource needs.
    pub(super) fn is_error(&self) -> bool {
        [kinds::Reason::APIError, kinds::Reason::RateLimited, kinds::Reason::TerminalError]
            .iter()
            .any(|reason| reason.name() == self.reason)
    }
}

/// The plan for one resource.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Finding {
    pub(super) member: MemberId,
    /// The location of the resource's manifest, if it has one.
    pub(super) location: Option<Location>,
    /// The name, title or pattern of the Cloudflare object.
    pub(super) name: Option<String>,
    pub(super) actions: Vec<Action>,
    /// Its specs, if it creates or changes its object.
    pub(super) specs: Specs,
    /// The host of an application that kflare keeps for a login annotation.
    pub(super) login_host: Option<String>,
    /// What Cloudflare deletes together with the object, or in its update.
    pub(super) losses: Losses,
    pub(super) risks: Risks,
    pub(super) blocker: Option<Blocker>,
    /// Says that the resource is paused, if it is. Its actions then wait.
    pub(super) paused: Option<String>,
    /// Why the planned writes may fail, although the dry run found no obstacle, or why the object is not deleted.
    pub(super) doubt: Option<String>,
    /// Whether the manifests add, change or delete the resource.
    pub(super) is_edited: bool,
    /// Whether the plan has the same result for it without the manifests.
    pub(super) is_anyway: bool,
    /// Whether the resource in the cluster has the deletion policy `delete`.
    pub(super) is_deletion_confirmed: bool,
}

/// A complete plan, ready to be rendered.
#[derive(Debug, Default)]
#[expect(clippy::struct_excessive_bools, reason = "each is an independent fact")]
pub(super) struct Findings {
    /// The resources, sorted by kind (parents first) and then by name.
    pub(super) objects: Vec<Finding>,
    /// Resources unrelated to the manifests that would be blocked or changed even without them.
    pub(super) apart: Vec<Finding>,
    /// The planned writes, in order.
    pub(super) acts: Vec<Act>,
    /// The order of the rules in each phase that is written to.
    pub(super) phases: Vec<PhaseOrder>,
    /// The number of Cloudflare requests that the dry run sent.
    pub(super) reads: usize,
    pub(super) notes: Vec<String>,
    /// Those that every plan of the cluster has.
    pub(super) routine_notes: Vec<String>,
    /// The resource of each Cloudflare ID that other objects may refer to.
    pub(super) owners: BTreeMap<String, MemberId>,
    /// Whether a cluster was read. Without one, deletions are unknown.
    pub(super) has_cluster: bool,
    /// The plan for Ingresses, if they are included.
    pub(super) served: Option<RoutingPlan>,
    /// What changes for the visitors of hosts.
    pub(super) visitors: Visitors,
    /// The plan should include Ingresses, but the cluster's Ingresses could not be read.
    pub(super) lacks_routes: bool,
    /// Why `--fail-on-data-loss` fails the plan.
    pub(super) refusals: Vec<String>,
    /// Why `--fail-on` fails it.
    pub(super) gate_failures: Vec<String>,
    /// Whether the Ingresses of the default tunnel are left out, because the flags name none.
    pub(super) omits_routes: bool,
    /// A sentence for each frozen account.
    pub(super) frozen: Vec<String>,
    /// Whether the manifests change something on the way of a host.
    pub(super) touches_hosts: bool,
    /// What the plan has left out or assumed, although the manifests may change a host with it.
    pub(super) gaps: Vec<String>,
    /// The manifests that kflare may need, and that could not be read. Each is also a note and a gap.
    pub(super) unread: Vec<Unread>,
    pub(super) foreign_routes: ForeignRoutes,
    /// Whether `--fail-on` is set, so that only the manifests' own problems fail the plan.
    pub(super) is_gate: bool,
}

impl Finding {
    fn of(
        member: &MemberId,
        mut actions: Vec<Action>,
        preview: &Preview,
        overlay: &Overlay,
        titles: Titles<'_>,
    ) -> Self {
        let is_metadata = |deed: &Action| matches!(deed, Action::Metadata(_));
        let (mut blocker, paused) = match preview.objects.get(member).and_then(Option::as_ref) {
            Some(after) => blocker_or_pause(after, preview.restless.contains(member), &overlay.stand_ins),
            None => (None, None),
        };
        if let Some(hold) = preview.uncompared.get(member) {
            blocker = Some(Blocker { reason: hold.reason.name().to_owned(), message: hold.message.clone() });
        }
        if let Some(other) = preview.clashes.get(member) {
            let message = format!(
                "Cloudflare does not allow this object beside {other}; use another name, or delete that one, which this one then replaces"
            );
            blocker = Some(Blocker { reason: kinds::Reason::AlreadyExists.name().to_owned(), message });
            actions.clear();
        }
        // Other actions imply the metadata changes, and a rule that fails validation only gets them temporarily.
        let traits = kinds::kind(member.kind).map_or(kinds::table::Traits::PLAIN, kinds::Kind::traits);
        if !actions.iter().all(is_metadata) || traits.has_dry_run && blocker.is_some() {
            actions.retain(|deed| !is_metadata(deed));
        }
        if traits.has_ref && actions.is_empty() {
            actions.extend(newly_observed(member, preview, overlay).map(Action::Observe));
        }
        if !overlay.has_cluster {
            actions.retain(|deed| {
                !is_metadata(deed) && !matches!(deed, Action::Protect(_) | Action::Unprotect(_))
            });
        }
        let (location, name) = (overlay.named.get(member).cloned(), titles.of(member));
        let losses = preview.lost.get(member).map(Losses::of).unwrap_or_default();
        let after = kinds::kind(member.kind).zip(preview.objects.get(member).and_then(Option::as_ref));
        let risks = after.map(|(kind, after)| Risks::of(kind, after, &actions)).unwrap_or_default();
        let writes = actions.iter().any(|deed| matches!(deed, Action::Create(..) | Action::Change(_)));
        let doubt = after
            .filter(|_| writes && blocker.is_none())
            .and_then(|(kind, after)| notes::doubt(kind, overlay.before.get(member), after))
            .or_else(|| preview.kept.get(member).cloned());
        let policy = overlay.before.get(member).and_then(|before| before.annotation(DELETION_POLICY));
        let is_login = titles.resource(member).is_some_and(kinds::names::is_login);
        Self {
            specs: if writes { Specs::of(member, titles) } else { Specs::default() },
            login_host: is_login.then(|| kinds::names::login_host(&member.key.name).to_owned()),
            member: member.clone(),
            location,
            name,
            actions,
            losses,
            risks,
            blocker,
            paused,
            doubt,
            is_edited: overlay.edited.contains(member),
            is_anyway: false,
            is_deletion_confirmed: policy == Some("delete"),
        }
    }

    pub(super) fn has(&self, wanted: fn(&Action) -> bool) -> bool {
        self.actions.iter().any(wanted)
    }

    /// Says what else is lost when the Cloudflare object is deleted.
    pub(super) fn deletion_warning(&self) -> Option<String> {
        let kind = kinds::kind(self.member.kind)?;
        // A zone takes its settings with it, even if it has never been active.
        if kind.holds_data && kind.name != "Zone" && !self.destroys_data() {
            return None;
        }
        Some(format!("Deleting it {}.", kind.deletion_warning?))
    }

    /// Whether its deletion would destroy data. Without the guards, nothing reads whether a store is empty.
    pub(super) fn destroys_data(&self) -> bool {
        let holds_data = kinds::kind(self.member.kind).is_some_and(|kind| kind.holds_data);
        holds_data && !self.losses.is_empty || self.losses.may_destroy_data()
    }

    /// Says that the update of the Cloudflare object destroys data, if it does.
    pub(super) fn change_warning(&self) -> Option<&'static str> {
        let destroys = self.losses.count() > 0 || !self.risks.expiring.is_empty();
        (self.is_changed() && destroys).then_some("This change destroys data.")
    }

    /// Whether the resource counts as changed. A new or deleted object does not, even if some fields need their own request.
    pub(super) fn is_changed(&self) -> bool {
        let changed = self.has(|deed| matches!(deed, Action::Change(_)));
        changed && !self.has(|deed| matches!(deed, Action::Create(..) | Action::Delete(_)))
    }

    /// Whether only Kubernetes metadata changes, on the resource or on its token Secret.
    fn is_metadata_only(&self) -> bool {
        let is_mark =
            |deed: &Action| matches!(deed, Action::Metadata(_) | Action::Protect(_) | Action::Unprotect(_));
        !self.actions.is_empty() && self.actions.iter().all(is_mark)
    }

    /// Whether the resource has no actions and is neither blocked nor paused.
    pub(super) fn is_at_rest(&self) -> bool {
        self.actions.is_empty() && self.blocker.is_none() && self.paused.is_none()
    }
}

impl Findings {
    /// Builds the plan from the result of a dry run.
    pub(super) fn of(preview: Preview, overlay: &Overlay) -> Self {
        let mut actions: BTreeMap<&MemberId, Vec<Action>> = BTreeMap::new();
        let mut records: BTreeMap<&MemberId, VecDeque<_>> = BTreeMap::new();
        preview
            .published
            .iter()
            .for_each(|(member, change)| records.entry(member).or_default().push_back(change));
        for act in &preview.acts {
            for part in &act.parts {
                let known = actions.entry(&part.member).or_default();
                match records.get_mut(&part.member).and_then(VecDeque::pop_front) {
                    Some(change) => known.push(action::record(change, part)),
                    None => action::add(known, act, part, overlay),
                }
            }
        }
        phases::renumber(&mut actions, &preview.phases, &preview.acts);
        let titles = Titles { after: &preview.objects, before: &overlay.before };
        let owners = titles.owners();
        let finding = |member| {
            Finding::of(member, actions.remove(member).unwrap_or_default(), &preview, overlay, titles)
        };
        let mut objects: Vec<Finding> = preview.objects.keys().map(finding).collect();
        let rank = |kind: &str| kinds::KINDS.iter().position(|known| known.name == kind);
        objects
            .sort_by(|a, b| (rank(a.member.kind), &a.member.key).cmp(&(rank(b.member.kind), &b.member.key)));
        let remark = |(member, after): (&MemberId, &Option<kinds::Resource>)| {
            if overlay.named.contains_key(member) {
                remark(member, after.as_ref()?, titles)
            } else {
                notes::new_warning(member, after.as_ref()?, overlay)
            }
        };
        let remarks: Vec<String> = preview.objects.iter().filter_map(remark).collect();
        let problems = Vec::from_iter(
            preview
                .objects
                .iter()
                .flat_map(|(member, after)| notes::problems(member, after.as_ref(), overlay)),
        );
        let Preview { mut acts, reads, phases, unvalidated, assumptions, .. } = preview;
        let (mut notes, has_cluster) = (overlay.notes.clone(), overlay.has_cluster);
        notes.extend(remarks.into_iter().chain(problems).chain(phases::unvalidated_note(&unvalidated)));
        notes.extend(assumptions);
        if !has_cluster {
            // Writes to Kubernetes depend on the cluster's state, which is unknown.
            acts.retain(|act| matches!(act.request, Request::Cloudflare { .. }));
            notes.extend(missing_parent_note(&objects));
            notes.extend(token_source_notes(&objects, &overlay.stand_ins));
        }
        let unread = overlay.unread.clone();
        Self { objects, acts, phases, reads, notes, owners, has_cluster, unread, ..Self::default() }
    }

    pub(super) fn counts(&self) -> Counts {
        let count =
            |wanted: fn(&Action) -> bool| self.objects.iter().filter(|object| object.has(wanted)).count();
        let calls = self.acts.iter().filter(|act| matches!(act.request, Request::Cloudflare { .. })).count();
        let records = |wanted| {
            let all = self.objects.iter().flat_map(|object| &object.actions);
            all.filter(|deed| matches!(deed, Action::Record(change, _) if change.action == wanted)).count()
        };
        let mut counts = Counts {
            create: count(|deed| matches!(deed, Action::Create(..))) + records(audit::Action::Create),
            change: self.objects.iter().filter(|object| object.is_changed()).count()
                + records(audit::Action::Update),
            delete: self
                .has_cluster
                .then(|| count(|deed| matches!(deed, Action::Delete(_))) + records(audit::Action::Delete)),
            adopt: count(|deed| matches!(deed, Action::Adopt(_) | Action::Claim(_))),
            observe: count(|deed| matches!(deed, Action::Observe(_))),
            release: self.has_cluster.then(|| count(|deed| matches!(deed, Action::Release))),
            mark: self.objects.iter().filter(|object| object.is_metadata_only()).count(),
            paused: self.objects.iter().filter(|object| object.paused.is_some()).count(),
            held: self.objects.iter().filter(|object| object.blocker.is_some()).count(),
            unchanged: self.objects.iter().filter(|object| object.is_at_rest()).count(),
            calls,
            patches: self.acts.len() - calls,
        };
        if let Some(served) = &self.served {
            served.count(&self.acts, &mut counts);
        }
        counts
    }

    /// Adds one note for each reason why planned writes may fail.
    pub(super) fn note_doubts(&mut self) {
        let mut doubts: BTreeMap<&String, Vec<String>> = BTreeMap::new();
        for (doubt, object) in self.objects.iter().filter_map(|it| Some((it.doubt.as_ref()?, it))) {
            doubts.entry(doubt).or_default().push(object.member.to_string());
        }
        self.notes.extend(doubts.iter().map(|(doubt, members)| format!("{}: {doubt}", listed(members))));
    }

    /// Adds the plan for Ingresses and its notes.
    pub(super) fn add_routing_plan(&mut self, served: RoutingPlan, why: impl Fn(&Key) -> Option<String>) {
        let absent = |why: &String| format!("{why}; the plan assumes that it does not exist");
        self.notes.extend(served.routes.assumed.iter().map(absent));
        self.notes.extend(served.skipped_notes(why));
        self.served = Some(served);
    }

    /// Names the objects that the tunnel rules come from.
    pub(super) fn routes_title(&self) -> &'static str {
        if self.served.as_ref().is_some_and(RoutingPlan::has_gateways) {
            "Ingresses and routes"
        } else {
            "Ingresses"
        }
    }

    /// Whether the plan contains any write, rule change, newly observed object or change for visitors.
    pub(super) fn has_changes(&self) -> bool {
        let observes = |object: &Finding| object.has(|deed| matches!(deed, Action::Observe(_)));
        !self.acts.is_empty()
            || !self.visitors.view.changes.is_empty()
            || !self.visitors.view.backends.is_empty()
            || !self.visitors.anyway.changes.is_empty()
            || self.has_cluster && self.objects.iter().any(observes)
            || self.served.as_ref().is_some_and(RoutingPlan::changes_rules)
    }

    /// Whether Ingresses on the default tunnel are planned without its name, so that their rules could not be compared
    /// with Cloudflare.
    pub(super) fn has_uncompared(&self) -> bool {
        let mut tunnels = self.served.iter().flat_map(RoutingPlan::tunnels);
        self.omits_routes || tunnels.any(|tunnel| tunnel.object.is_none() && tunnel.tunnel.name.is_empty())
    }

    /// Whether everything in the plan is confirmed to be in sync. State that was not read does not count as in sync.
    pub(super) fn is_at_rest(&self) -> bool {
        !(self.has_changes() || self.is_blocked() || self.has_uncompared()) && self.unread.is_empty()
    }

    /// Whether a resource is blocked, or Ingresses are blocked or could not be read.
    pub(super) fn is_blocked(&self) -> bool {
        self.lacks_routes
            || self.objects.iter().any(|object| object.blocker.is_some())
            || self.served.as_ref().is_some_and(RoutingPlan::is_blocked)
    }

    /// Whether that fails the plan. An unchanged resource does not while it is paused. For a gate, neither does one that is
    /// blocked without the manifests too, because it would fail every pull request.
    pub(super) fn fails_for_a_blocker(&self) -> bool {
        let is_excused = |object: &Finding| {
            !object.is_edited && object.paused.is_some() || self.is_gate && object.is_anyway
        };
        let fails_for_routes = |served: &RoutingPlan| match (self.is_gate, self.touches_hosts) {
            (false, _) => served.is_blocked(),
            (true, true) => served.has_new_blocker() || served.has_failure(),
            (true, false) => served.has_new_blocker(),
        };
        self.lacks_routes
            || self.objects.iter().any(|object| object.blocker.is_some() && !is_excused(object))
            || self.served.as_ref().is_some_and(fails_for_routes)
    }
}

/// Returns the ID of the rule that an observed resource finds for the first time. Only its status changes, which is no act.
fn newly_observed(member: &MemberId, preview: &Preview, overlay: &Overlay) -> Option<String> {
    let (kind, after) = (kinds::kind(member.kind)?, preview.objects.get(member)?.as_ref()?);
    let known = overlay.before.get(member).and_then(|before| kind.shown_id(before));
    let is_observed = after.annotation(kinds::names::MANAGEMENT_POLICY) == Some(OBSERVE);
    kind.shown_id(after).filter(|id| is_observed && known != Some(id)).map(str::to_owned)
}

/// The kind's advisory note about a resource's spec, if any. It does not block the resource.
fn remark(member: &MemberId, after: &kinds::Resource, titles: Titles<'_>) -> Option<String> {
    let kind = kinds::kind(member.kind)?;
    // Other resources have a say in whether an application keeps strangers out.
    if kind.hooks.exposure.keeps_closed.is_some()
        && let Some(warning) = resources::report::warning(after)
    {
        return Some(format!("{member}: {warning}"));
    }
    let targets = titles.targets(kind, after);
    let parents = targets.iter().map(|(at, target)| (at.as_ref(), *target)).collect();
    // A dry run shows a write that would wait for a tunnel or its rules, because the same manifests may bring them.
    let may_wait = kind.balancing.is_some() || kind.tunnel_names.is_some();
    (kind.hooks.messages.remark)(
        &model::followed::with_shown_content(after),
        &serde_json::Value::Null,
        &parents,
    )
    .or_else(|| resources::report::warning(after).filter(|_| may_wait).map(str::to_owned))
    .map(|remark| format!("{member}: {remark}"))
}

/// Reads the resource's Ready condition after the dry run. Returns the blocker if it is not ready, or the message if it
/// is paused.
fn blocker_or_pause(
    after: &kinds::Resource,
    restless: bool,
    stand_ins: &[Key],
) -> (Option<Blocker>, Option<String>) {
    if restless {
        let blocker = Blocker {
            reason: kinds::Reason::InternalError.name().to_owned(),
            message: "the dry run did not settle for this resource; please report this as a bug".to_owned(),
        };
        return (Some(blocker), None);
    }
    let Some(condition) = after.condition() else { return (None, None) };
    let text = |field: &str| condition[field].as_str().unwrap_or_default().to_owned();
    let (reason, message) = (text("reason"), name_token_variable(text("message"), stand_ins));
    if reason == kinds::Reason::Paused.name() {
        (None, Some(message))
    } else if after.has_reason(kinds::Reason::PendingValidation) {
        // The manifest has its effect, and only the customer has yet to act.
        (None, None)
    } else {
        ((text("status") != "True").then_some(Blocker { reason, message }), None)
    }
}

/// Rewrites a message to name the token's environment variable instead of the Secret that the variable replaced.
fn name_token_variable(message: String, stand_ins: &[Key]) -> String {
    let goes_on = |rest: &str| rest.starts_with(|c: char| c.is_ascii_alphanumeric() || "-.".contains(c));
    let variable = format!("the variable {TOKEN}");
    let mut message = message;
    for key in stand_ins {
        let secret = format!("Secret {key}");
        let mut parts = message.split(&secret);
        let mut said = parts.next().unwrap_or_default().to_owned();
        for rest in parts {
            // This may be another Secret whose name starts with this one's.
            let is_another = goes_on(rest);
            said.push_str(if is_another { &secret } else { &variable });
            said.push_str(if is_another { rest } else { without_entry(rest) });
        }
        message = said;
    }
    message
}

/// Strips the `/KEY` that may follow a Secret's name, because a variable has no keys.
fn without_entry(rest: &str) -> &str {
    let is_of_key = |c: char| c.is_ascii_alphanumeric() || "-._".contains(c);
    rest.strip_prefix('/').map_or(rest, |entry| entry.trim_start_matches(is_of_key))
}

/// A hint for `--no-cluster`, if a resource refers to a parent that is not among the manifests.
fn missing_parent_note(objects: &[Finding]) -> Option<String> {
    let references = || kinds::KINDS.iter().flat_map(|kind| kind.references).map(|it| it.not_found);
    let inputs = || kinds::KINDS.iter().flat_map(|kind| kind.inputs).map(|it| it.not_found);
    let is_orphan =
        |blocker: &Blocker| references().chain(inputs()).any(|reason| reason.name() == blocker.reason);
    let mut obstacles = objects.iter().filter_map(|object| object.blocker.as_ref());
    obstacles.any(is_orphan).then(|| {
        "with --no-cluster, referenced resources must be among the manifests; add the missing ones with another -f".to_owned()
    })
}

/// Notes that say the token came from the environment, if a resource that uses a token is blocked.
fn token_source_notes(objects: &[Finding], secrets: &[Key]) -> Vec<String> {
    let holds_token =
        |object: &Finding| kinds::kind(object.member.kind).is_some_and(|kind| kind.secret.is_some());
    if !objects.iter().any(|object| holds_token(object) && object.blocker.is_some()) {
        return Vec::new();
    }
    let note = |secret| format!("Secret {secret} is not among the manifests, so {TOKEN} is used instead");
    secrets.iter().map(note).collect()
}
