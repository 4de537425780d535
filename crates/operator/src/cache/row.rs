//! A cache entry: one object's JSON, and the fields that are read too often to parse the JSON each time.

use std::collections::BTreeSet;
use std::sync::Arc;

use jiff::Timestamp;
use kinds::{Key, Kind, Reason, Resource, names, table};
use lz4_flex::block::{compress_prepend_size_with_dict, decompress_size_prepended_with_dict};
use model::registry::Role;
use model::{CreateIntent, policy};
use serde_json::Value;
use trace::ResourceFacts;

use super::ObjectSummary;
use super::census::Readiness;
use crate::cache::object;

#[derive(Debug)]
pub(super) struct Row {
    pub(super) bytes: Box<[u8]>,
    /// Whether `bytes` is compressed against the example of its kind.
    is_compressed: bool,
    pub(super) uid: Box<str>,
    pub(super) version: Box<str>,
    pub(super) fingerprint: u64,
    /// The fingerprint that a pending write by kflare should produce. It matches at most one watch event.
    pub(super) expected: Option<u64>,
    /// The value of the cache's change counter when this version was stored.
    pub(super) learned: u64,
    pub(super) seen: ObjectSummary,
    /// The external ID in the status. It also counts as a claim, even if a user has edited the ID label.
    pub(super) recorded: Option<Arc<str>>,
    pub(super) has_managed: bool,
    /// How it holds its object in the ownership registry, if it does.
    pub(super) role: Option<Role>,
    /// Whether it asks to take its object from another owner.
    pub(super) takes: bool,
    /// Whether it is the AccessApplication of the annotation `kflare.dev/login`.
    pub(super) is_login: bool,
    /// The number of JSON objects in its spec. Each takes over 600 bytes in every parsed copy.
    pub(super) weight: usize,
    pub(super) created: Option<Timestamp>,
    pub(super) secrets: Box<[Key]>,
    pub(super) config_maps: Box<[Key]>,
    pub(super) external: Option<Arc<str>>,
    /// The phase, if the object is a rule.
    pub(super) phase: Option<&'static str>,
    /// Whether the object has its kind's ID label.
    pub(super) is_labelled: bool,
    pub(super) ready: bool,
    pub(super) readiness: Readiness,
    /// Whether the object is being deleted.
    pub(super) going: bool,
    pub(super) blocked_by_cloudflare: bool,
    /// What a trace needs of it.
    pub(super) facts: Option<Arc<ResourceFacts>>,
    /// The creating annotation, as long as the object has no external ID label.
    pub(super) unanswered: Option<Box<CreateIntent>>,
}

impl Row {
    /// Returns the external IDs that the object claims: normally one, but two if the label and the status disagree.
    pub(super) fn claims(&self) -> impl Iterator<Item = &Arc<str>> {
        let claim = self.seen.claim.as_ref();
        let recorded =
            self.recorded.as_ref().filter(|recorded| claim.is_some_and(|claim| claim != *recorded));
        claim.into_iter().chain(recorded)
    }

    /// Whether the object's deletion waits for a successor. During the grace period, that is every object of a mass deletion.
    pub(super) fn awaits_successor(&self) -> bool {
        self.going && self.readiness.reason() == Reason::AwaitingSuccessor.name()
    }

    /// Whether the object is a DNSRecord that takes its content from a Secret.
    pub(super) fn has_secret_content(&self, kind: &Kind) -> bool {
        kind.name == names::routing::RECORD_KIND && !self.secrets.is_empty()
    }

    /// Whether the object names the Tunnel of its kind's [`Kind::tunnel_target`].
    pub(super) fn points_at_tunnel(&self, kind: &Kind) -> bool {
        let target = kind.tunnel_target();
        target.is_some_and(|(reference, _)| {
            self.seen.references.iter().any(|(kind, _)| *kind == reference.kind)
        })
    }

    pub(super) fn object(&self, example: Option<&[u8]>) -> Result<Resource, String> {
        let parse = |json: &[u8]| serde_json::from_slice(json).map_err(|error| error.to_string());
        let Some(example) = example.filter(|_| self.is_compressed) else { return parse(&self.bytes) };
        parse(&decompress_size_prepended_with_dict(&self.bytes, example).map_err(|error| error.to_string())?)
    }

    /// The first Ready object of a kind becomes its `example`. Most of the text of the others repeats it.
    pub(super) fn of(
        kind: &'static Kind,
        key: &Key,
        resource: &Resource,
        example: &mut Option<Box<[u8]>>,
    ) -> Option<Self> {
        let ready = resource.ready() == Some("True");
        let is_in_place = ready && resource.observed_generation() == Some(resource.metadata.generation);
        let external = kind.shown_id(resource).map(Arc::<str>::from);
        // The IDs in the label and the status are nearly always equal, so they share their text.
        let shared = |id: &str| external.clone().filter(|known| **known == *id).unwrap_or_else(|| id.into());
        let is_unlabelled = kind.identity.label.is_some_and(|label| resource.label(label).is_none());
        // An observed resource records the object in its status without keeping others from managing it.
        let only_observes = kind.identity.claims
            && is_unlabelled
            && policy::forbids_writes(resource.annotation(names::MANAGEMENT_POLICY));
        let claim =
            kind.external_id(resource).filter(|_| kind.identity.spec.is_none() && !only_observes).map(shared);
        let is_frozen = kind.secret.is_some() && policy::is_frozen_account(resource);
        let json = serde_json::to_vec(resource).ok()?;
        if ready {
            example.get_or_insert_with(|| json.as_slice().into());
        }
        let compressed = example.as_ref().map(|example| compress_prepend_size_with_dict(&json, example));
        Some(Self {
            is_compressed: compressed.is_some(),
            // Copied, because shrinking the buffer in place would leave a gap behind every row.
            bytes: compressed.unwrap_or(json).as_slice().into(),
            uid: resource.metadata.uid.as_str().into(),
            version: resource.metadata.resource_version.as_str().into(),
            fingerprint: object::fingerprint(resource),
            expected: None,
            learned: 0,
            seen: ObjectSummary {
                visible: object::visible(kind, resource),
                known_object: object::known_object(kind, resource),
                shared_spec: object::shared_spec(kind, resource),
                claim,
                ready_generation: resource.observed_generation().filter(|_| ready),
                synced: object::digest(&resource.status[model::member::SYNCED_HASH]),
                wants: object::wants(kind, resource),
                references: kind.dependencies(resource).into(),
                lists: kind.lists(resource).into(),
                name: kind
                    .name_id(resource)
                    .or_else(|| kind.named_reference()?.plain_name(resource))
                    .map(Box::from),
                awaits: kind.after.is_some_and(|(_, reason)| resource.has_reason(reason))
                    || resource.has_reason(Reason::HostNotAllowed),
                is_awaited: model::awaited::is_expected(resource) && !is_in_place,
                reconcile_at: resource.annotation(names::RECONCILE_AT).map(|value| object::digest(&value)),
                lacks_first_items: resources::shape::lacks_first_items(kind, resource),
                frozen_account: is_frozen.then(|| external.clone()).flatten(),
            },
            phase: kind.phase(resource),
            recorded: resource.status_str(kind.identity.status).map(shared),
            has_managed: model::member::has_managed(kind, resource),
            role: role(kind, resource),
            takes: resource.annotation(names::TAKE_FROM).is_some(),
            is_login: kind.name == names::routing::APPLICATION_KIND && names::is_login(resource),
            weight: count_objects(&resource.spec),
            created: resource.metadata.creation_timestamp,
            secrets: secrets(kind, resource).into_iter().collect(),
            config_maps: inputs(kind, resource, table::Source::ConfigMap).collect(),
            external,
            is_labelled: !is_unlabelled,
            ready,
            readiness: Readiness::of(resource),
            going: resource.is_deleting(),
            blocked_by_cloudflare: object::is_blocked_by_cloudflare(kind, resource),
            facts: ResourceFacts::of(kind, key, resource).map(Arc::new),
            unanswered: CreateIntent::of(resource).filter(|_| is_unlabelled).map(Box::new),
        })
    }
}

fn count_objects(value: &Value) -> usize {
    match value {
        Value::Object(members) => 1 + members.values().map(count_objects).sum::<usize>(),
        Value::Array(items) => items.iter().map(count_objects).sum(),
        _ => 0,
    }
}

/// The Secrets that a resource reads or writes.
fn secrets(kind: &'static Kind, resource: &Resource) -> BTreeSet<Key> {
    let tokens = kind.secret.iter().flat_map(|secret| {
        let token = object::token_place(secret, resource).map(|(key, _)| key);
        token.into_iter().chain(secret.protected(resource))
    });
    let issued = kind
        .issued
        .iter()
        .flat_map(|issued| [Some(issued.wanted(resource)), issued.recorded(resource)].into_iter().flatten());
    tokens.chain(issued).chain(inputs(kind, resource, table::Source::Secret)).collect()
}

fn inputs(kind: &'static Kind, resource: &Resource, source: table::Source) -> impl Iterator<Item = Key> {
    let inputs = kind.inputs.iter().filter(move |input| input.source == source);
    inputs.flat_map(|input| input.targets(resource).map(|(_, key)| key))
}

/// An observer holds nothing, but other resources may have their objects inside a shared one.
fn role(kind: &Kind, resource: &Resource) -> Option<Role> {
    if policy::forbids_writes(resource.annotation(names::MANAGEMENT_POLICY))
        && !model::member::has_managed(kind, resource)
    {
        return kind.is_shared().then_some(Role::Refers);
    }
    // A restored resource has only its label until it is resumed, which protects the object but proves nothing.
    if policy::is_paused(resource) && resource.status_str(kind.identity.status).is_none() {
        return Some(Role::Refers);
    }
    Some(if policy::is_adopted(kind, resource) { Role::Adopted } else { Role::Created })
}
