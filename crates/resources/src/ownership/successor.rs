//! Gives the object of a deleted resource to its successor: another resource of the same kind and namespace that
//! describes the same object. A rename therefore changes no more in Cloudflare than the same edit of the spec would.

use std::collections::BTreeMap;
use std::time::Duration;

use kinds::json::put;
use kinds::table::Parents;
use kinds::upload::{APPLIED_ENTRIES, APPLIED_SECRETS};
use kinds::{Key, Reason, Resource, names};
use model::access::{self, is_barred};
use model::parents::account_id;
use model::{
    CreateIntent, DeleteTask, Deletion, Event, Hold, Member, MemberId, Patch, Snapshot, Step, Successor,
    Target, Write, applied_list, followed, is_guarded, policy,
};
use serde_json::{Map, Value, json};

use crate::ownership::claim::ensure_no_conflict;
use crate::ownership::fingerprint::digest;
use crate::ownership::patches::release;

/// The resources that could take over an object, by the object that they describe or name in `adopt-id`.
#[derive(Debug, Default)]
pub struct Successors(BTreeMap<String, Vec<Successor>>);

impl Successors {
    /// Adds a resource, unless it is being deleted.
    pub fn add(&mut self, member: &Member) {
        let (object, metadata) = (&member.object, &member.object.metadata);
        if object.is_deleting() {
            return;
        }
        let successor = Successor {
            key: object.key(),
            uid: metadata.uid.clone(),
            version: metadata.resource_version.clone(),
            finalizers: metadata.finalizers.clone(),
            created: metadata.creation_timestamp,
            external: member.external_id().map(str::to_owned),
            has_label: member.label().is_some(),
            secret: member.kind.issued.map(|row| row.wanted(object)),
            is_observed: policy::is_observed(member),
            is_creating: member.kind.hands_over() && CreateIntent::of(object).is_some(),
            is_barred: is_barred(member) == Ok(true)
                || member.kind.allows_no_gap && access::is_refused(member),
            lacks_parent: parent_id(member).is_none() || applied_list::is_awaited(member),
            needs_the_place: needs_the_place(member),
            login: login_policies(object),
        };
        for asked in described(member)
            .or_else(|| asked_by_name(member))
            .into_iter()
            .chain(asked_by_id(member, object.annotation(names::ADOPT_ID)))
        {
            self.0.entry(asked).or_default().push(successor.clone());
        }
    }

    /// Names the resources that ask for the object of a member that is being deleted: all of them, and those of other
    /// namespaces that could not create an object yet.
    ///
    /// A namespace that may not use the account counts only for what cannot be recreated, and only if the resource has the
    /// member's name. That is a move whose new namespace was not allowed first. A zone's names are too easy to guess.
    #[must_use]
    pub fn wanting(&self, member: &Member) -> (Vec<String>, Vec<String>) {
        let Member { kind, object, .. } = member;
        let Some(external) = member.external_id().filter(|_| !self.0.is_empty()) else {
            return Default::default();
        };
        let asked = described(member)
            .into_iter()
            .chain(asked_by_id(member, Some(external)))
            .chain(asked_by_name(member));
        let is_private = kind.loss_for(object).is_some() && !kind.is_shared();
        let mut askers = BTreeMap::new();
        for other in asked.filter_map(|asked| self.0.get(&asked)).flatten() {
            if !other.is_barred || is_private && other.key.name == object.metadata.name {
                askers.insert(
                    &other.key,
                    other.lacks_parent && other.key.namespace != object.metadata.namespace,
                );
            }
        }
        let name = |(key, _): (&&Key, &bool)| format!("{} {key}", kind.name);
        let unready = askers.iter().filter(|(_, is_unready)| **is_unready);
        (askers.iter().map(name).collect(), unready.map(name).collect())
    }

    /// Returns the successor of a member that is being deleted: the one that already has its object, as after a
    /// restart, or else the oldest. An observed one comes last.
    #[must_use]
    pub fn of(&self, member: &Member) -> Option<Box<Successor>> {
        let external = member.external_id().filter(|_| !self.0.is_empty())?;
        let all = self.0.get(&described(member)?)?.iter();
        let login = login_policies(&member.object);
        // A login follows its host to another namespace. Its sessions stay valid, so it must admit the same people there.
        let is_same_login = |other: &Successor| login.is_some() && other.login == login && !other.is_barred;
        let all = all.filter(|other| {
            (other.key.namespace == member.object.metadata.namespace || is_same_login(other))
                && !other.is_creating
        });
        let free = all.filter(|other| other.external.as_deref().is_none_or(|other| other == external));
        free.min_by_key(|other| (!other.has_label, other.is_observed, other.created, &other.key))
            .cloned()
            .map(Box::new)
    }
}

fn login_policies(resource: &Resource) -> Option<String> {
    names::is_login(resource).then(|| resource.spec["policies"].to_string())
}

/// A managed ruleset can be deployed only once, and a rejected rule may have found its phase full.
fn needs_the_place(rule: &Member) -> bool {
    let mut parents = rule.related.references.values().filter_map(|parent| parent.found());
    (rule.kind.exclusive_value().is_some() || rule.object.has_reason(Reason::TerminalError))
        && parents.all(|parent| parent.ready() == Some("True") && !parent.is_deleting())
}

fn parent_id(member: &Member) -> Option<&str> {
    let reference = member.kind.parent()?;
    kinds::kind(reference.kind)?.shown_id(member.related.references.get(reference.field)?.found()?)
}

/// Identifies an object within a namespace, for a resource whose account is misspelled or does not exist yet.
fn asked_by_name(member: &Member) -> Option<String> {
    let Member { kind, object, .. } = member;
    Some(json!([object.metadata.namespace, object.spec[kind.identity.key.first()?]]).to_string())
}

fn asked_by_id(member: &Member, external: Option<&str>) -> Option<String> {
    Some(json!([external?, account_id(member.related.account.found()?)?, member.partition()]).to_string())
}

/// Identifies the object that a member describes.
///
/// A referenced resource may be renamed at the same time, and its successor has no ID until then. Its key therefore
/// stands in for its ID.
fn described(member: &Member) -> Option<String> {
    let (kind, object) = (member.kind, &member.object);
    let account = account_id(member.related.account.found()?)?;
    let mut referenced = BTreeMap::new();
    for reference in kind.references {
        let target = kinds::kind(reference.kind)?;
        let Some(found) = member.related.references.get(reference.field).and_then(|it| it.found()) else {
            continue;
        };
        let mut found = Resource::clone(found);
        if target.hands_over() {
            let key: Vec<&Value> = target.identity.key.iter().map(|field| &found.spec[field]).collect();
            let stand_in = json!(digest(&json!(key)));
            put(&mut found.status, target.identity.status, stand_in);
        }
        referenced.insert(reference.field, (target, found));
    }
    let (parent_kind, parent) = referenced.get(kind.parent()?.field)?;
    let parents: Parents<'_> = referenced.iter().map(|(field, (_, found))| (*field, found)).collect();
    // A mistake elsewhere in the spec must not turn a rename or a move into a deletion.
    let of_key = || {
        let key = kind.identity.key.iter().map(|field| (*field, object.spec[field].clone())).collect();
        (kind.hooks.conversion.body)(&key, &parents).ok().filter(|_| kind.identity.key.len() == 1)
    };
    let body = (kind.hooks.conversion.body)(&followed::with_placeholder(&object.spec), &parents)
        .ok()
        .or_else(of_key)?;
    let canonical = (kind.hooks.conversion.canonical)(&body, &parents);
    // The key of a CNAME lacks its content, which must be equal too.
    let fields = kind.identity.key.iter().filter_map(|name| canonical.pointer(kind.field(name)?.wire));
    // Objects without hostnames can have the same key in two zones.
    let zone = kind.routes.zone.filter(|_| kind.hosts.is_none()).and_then(|zone| parents.get(zone.reference));
    let place = (account, parent_kind.shown_id(parent)?, member.partition(), zone.map(|it| &it.spec["name"]));
    // A rule has no key, and switches that a successor does not list would stay on.
    let content = (!kind.hands_over() || kind.traits().is_partly_managed).then_some(&canonical);
    Some(
        json!([
            place,
            (kind.hooks.conversion.key)(&canonical),
            fields.collect::<Vec<_>>(),
            content,
            object.spec[followed::CONTENT_FROM]
        ])
        .to_string(),
    )
}

/// Whether someone else has replaced the member's object with another of the same name.
pub(crate) fn is_foreign(member: &Member) -> bool {
    member.object.has_reason(Reason::AlreadyExists) && member.kind.traits().detects_replacement
}

/// Returns the ID of the object that the member can pass on.
pub(crate) fn owned<'m>(snapshot: &Snapshot, id: &MemberId, member: &'m Member) -> Option<&'m str> {
    let may_pass = member.kind.hands_over()
        && !policy::is_observed(member)
        && !member.progress.delete.done
        && !is_foreign(member);
    member.external_id().filter(|external| may_pass && ensure_no_conflict(snapshot, id, external).is_ok())
}

/// Returns the next step for a deleted member that has a successor: write the successor's status and then its label, and
/// remove the member's own finalizer.
pub(crate) fn hand_over(snapshot: &Snapshot, id: &MemberId, member: &Member) -> Option<Step> {
    let (successor, label) = (member.users.successor.as_ref()?, member.kind.identity.label?);
    let external = owned(snapshot, id, member)?;
    // A dependent whose spec has moved on to the successor cannot let go until the successor has the object.
    let is_unused = member.users.dependents.len() == member.users.former_dependents;
    if member.progress.delete.handed_over || successor.has_label {
        return is_unused.then(|| release(member));
    }
    // A shared object is passed on at once, so that the successor's rules exist before the member's are deleted.
    if !is_unused && !member.kind.is_shared() {
        return None;
    }
    if let Some(step) = pass_on_applied(snapshot, id, member, successor) {
        return Some(step);
    }
    let mut finalizers = successor.finalizers.clone();
    if !finalizers.iter().any(|name| name == names::FINALIZER) {
        finalizers.push(names::FINALIZER.to_owned());
    }
    let mut body = json!({"metadata": {
        "uid": successor.uid,
        "resourceVersion": successor.version,
        "finalizers": finalizers,
        "labels": {label: names::id_to_label(external)},
    }});
    // A retained object stays protected, even if the successor's manifest lacks the annotation.
    if policy::is_adopted(member.kind, &member.object)
        || policy::retains_object(member, Deletion::Delete) != Ok(false)
    {
        body["metadata"]["annotations"][names::ADOPTED] = json!("true");
    }
    if let Some(tunnel) = member.object.annotation(names::TUNNEL_TAKEN) {
        body["metadata"]["annotations"][names::TUNNEL_TAKEN] = json!(tunnel);
    }
    if let Some(row) = member.kind.once().and(member.kind.issued) {
        let secret = row.recorded(&member.object).unwrap_or_else(|| row.wanted(&member.object));
        body["metadata"]["annotations"][names::issued::PREVIOUS_SECRET] = json!(secret.name);
    }
    Some(Step::Kubernetes(
        Write::HandOver,
        Patch::merge(Target::Kind(member.kind.name), successor.key.clone(), body),
    ))
}

/// Tells the successor what the member has written to the object, so that it removes what its own spec lacks.
///
/// The patch of the label requires the version that this one returns, so no successor gets the object without this knowledge.
fn pass_on_applied(
    snapshot: &Snapshot,
    id: &MemberId,
    member: &Member,
    successor: &Successor,
) -> Option<Step> {
    if member.progress.delete.passed_on {
        return None;
    }
    let mut fields = member.object.applied_fields();
    fields.extend(snapshot.memory.applied.get(id).into_iter().flatten().map(AsRef::<str>::as_ref));
    let mut status = Map::new();
    if !fields.is_empty() {
        status.insert("appliedFields".to_owned(), json!(fields));
    }
    for name in [APPLIED_ENTRIES, APPLIED_SECRETS] {
        status.extend(member.object.status.get(name).map(|value| (name.to_owned(), value.clone())));
    }
    if status.is_empty() {
        return None;
    }
    let body =
        json!({"metadata": {"uid": successor.uid, "resourceVersion": successor.version}, "status": status});
    let patch = Patch::merge(Target::KindStatus(member.kind.name), successor.key.clone(), body);
    Some(Step::Kubernetes(Write::HandOver, patch))
}

/// Keeps a rule in force until its successor has a rule too. Its ref contains the resource's name, so it cannot be handed
/// over.
pub(crate) fn ensure_rule_is_replaced(task: &DeleteTask<'_>) -> Result<(), Hold> {
    let DeleteTask { member, .. } = *task;
    let successor =
        member.users.successor.as_ref().filter(|_| !member.kind.hands_over() && is_guarded(member));
    let awaited = successor.filter(|it| it.external.is_none() && !it.is_observed && !it.needs_the_place);
    let Some(successor) = awaited else { return Ok(()) };
    let message = format!(
        "the rule stays in force until {} {} has replaced it; if this lasts, check that resource's Ready condition, or \
         annotate this one with {}: delete",
        member.kind.name,
        successor.key,
        names::DELETION_POLICY
    );
    Err(Hold::new(Reason::AwaitingSuccessor, message))
}

/// Holds a deletion for the grace period, because tools such as Helm and Argo CD may create the successor only after
/// they have deleted the old resource.
pub(crate) fn ensure_grace_is_over(task: &DeleteTask<'_>) -> Result<(), Hold> {
    let DeleteTask { snapshot, id, member, now } = *task;
    let grace = member.settings.rename_grace;
    let deleted = member.object.metadata.deletion_timestamp.unwrap_or(now);
    let left = grace.saturating_sub(Duration::try_from(now.duration_since(deleted)).unwrap_or_default());
    // The application of a login annotation is deleted only after the grace period of its routes.
    if left.is_zero() || names::is_login(&member.object) || owned(snapshot, id, member).is_none() {
        return Ok(());
    }
    let message = format!(
        "waiting {} s (--rename-grace-period) before deleting the object in Cloudflare, in case another {} takes \
         it over",
        grace.as_secs(),
        member.kind.name
    );
    Err(Hold { retry_after: Some(left), ..Hold::new(Reason::AwaitingSuccessor, message) })
}

/// Returns the Event for a member that gave its object away in this reconcile.
pub(crate) fn event(member: &Member) -> Option<Event> {
    let successor = member.users.successor.as_ref().filter(|_| member.progress.delete.handed_over)?;
    let note = format!("{} {} now manages the object in Cloudflare", member.kind.name, successor.key);
    Some(Event { normal: true, reason: Reason::HandedOff, note, finding: None })
}
