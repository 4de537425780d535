//! Describes a kind whose Cloudflare objects have a key in their account or zone, and derives from that
//! description how its resources are drawn and checked.

use harness::checker::account::decoded;
use harness::checker::excuses::Excuse;
use harness::checker::history::{Versions, named_ids};
use harness::checker::object::{annotation, is_going, is_ready, items, key, path, ready, serves, text};
use harness::random::Random;
use harness::world::ACCOUNT_ID;
use kinds::names;
use sandbox::cloudflare::{Change, CloudObject, OUT_OF_BAND, key_field};
use serde_json::{Value, json};

use super::{MODELS, Subject};
use crate::simulation::checker::tenants;

/// What the simulation knows about a kind. [`Model::PLAIN`] has the defaults.
pub(in crate::simulation) struct Model {
    pub(in crate::simulation) kind: &'static str,
    /// The sandbox's name for its objects.
    pub(in crate::simulation) product: &'static str,
    /// A part of the path of every request for its objects.
    pub(in crate::simulation) path: &'static str,
    /// The spec field with the object's key.
    pub(super) key_field: &'static str,
    /// The keys to draw from, which are few so that resources collide. `{domain}` stands for the zone.
    pub(in crate::simulation) keys: &'static [&'static str],
    /// Whether the key can be edited in the spec.
    pub(in crate::simulation) renames: bool,
    /// Whether the object's name is its ID.
    pub(in crate::simulation) is_named: bool,
    /// Whether its parent is a Zone instead of a CloudflareAccount.
    pub(in crate::simulation) is_in_zone: bool,
    /// The reason when another resource manages the object.
    pub(super) conflict: &'static str,
    pub(super) fields: &'static [Field],
    /// The fields that Cloudflare may omit while they are true.
    pub(super) true_by_default: &'static [&'static str],
    /// The keys of the Secret that is named after the resource, each with the object's member that it holds.
    pub(in crate::simulation) issued: &'static [(&'static str, &'static str)],
    /// What follows `cf create PRODUCT KEY` for an object that a resource could adopt. `{account}` stands for the account's ID.
    pub(super) created_with: &'static str,
    /// Edits in the dashboard, as the arguments of `cf set PRODUCT KEY`.
    pub(in crate::simulation) drift: &'static [&'static str],
    /// Draws the part of the spec that `fields` does not describe.
    pub(super) draw: fn(&mut Draw<'_>) -> Value,
    /// Compares that part with the object.
    pub(super) matches: fn(&Subject<'_>, &Value) -> Result<(), String>,
    /// Whether a reason that only this kind has is true.
    pub(super) explains: fn(&Subject<'_>, &str) -> bool,
    /// Whether Cloudflare refuses to delete the object, and the reason that is reported then.
    pub(super) undeletable: fn(&Subject<'_>, &CloudObject) -> Option<&'static str>,
}

/// A spec field that Cloudflare stores as it is.
pub(super) struct Field {
    pub(super) spec: &'static str,
    /// JSON pointer into the object.
    pub(super) live: &'static str,
    /// A JSON array of the values to draw from. With `null` the field is unset, and is not compared.
    pub(super) values: &'static str,
}

/// A resource that the generator has drawn.
#[derive(Clone)]
pub(in crate::simulation) struct Planned {
    pub(in crate::simulation) model: &'static Model,
    pub(in crate::simulation) namespace: &'static str,
    pub(in crate::simulation) name: String,
    /// The name of its CloudflareAccount or Zone.
    pub(in crate::simulation) parent: &'static str,
    pub(in crate::simulation) key: String,
    /// The rest of its spec.
    pub(in crate::simulation) spec: Value,
    pub(in crate::simulation) policy: Option<&'static str>,
}

/// The input of [`Model::draw`].
pub(in crate::simulation) struct Draw<'d> {
    pub(in crate::simulation) random: &'d mut Random,
    pub(in crate::simulation) resource: &'d Planned,
    pub(in crate::simulation) others: &'d [Planned],
}

impl Draw<'_> {
    /// A reference to one of the resources of this kind in the same namespace, if there is any.
    pub(super) fn reference(&mut self, kind: &str) -> Option<Value> {
        let is_near =
            |other: &&Planned| other.model.kind == kind && other.namespace == self.resource.namespace;
        let near: Vec<&Planned> = self.others.iter().filter(is_near).collect();
        self.random.pick(&near).map(|other| json!({ "name": other.name }))
    }

    /// One element of a JSON array.
    pub(super) fn one_of(&mut self, values: &Value) -> Value {
        self.random.pick(values.as_array().map_or(&[], Vec::as_slice)).cloned().unwrap_or_default()
    }
}

impl Planned {
    pub(in crate::simulation) fn manifest(&self) -> Value {
        let mut spec = self.spec.clone();
        if spec["projectRef"].is_null() {
            spec[if self.model.is_in_zone { "zoneRef" } else { "accountRef" }] =
                json!({ "name": self.parent });
        }
        spec[self.model.key_field] = self.key.as_str().into();
        if let Some((jurisdiction, name)) = self.key.split_once('/').filter(|_| self.model.is_named) {
            (spec["jurisdiction"], spec[self.model.key_field]) = (jurisdiction.into(), name.into());
        }
        let mut metadata = json!({ "name": self.name, "namespace": self.namespace });
        if let Some(policy) = self.policy {
            metadata["annotations"] = json!({ names::ADOPTION_POLICY: policy });
        }
        json!({ "apiVersion": names::API_VERSION, "kind": self.model.kind, "metadata": metadata, "spec": spec })
    }
}

impl Model {
    pub(in crate::simulation) const PLAIN: Self = Self {
        kind: "",
        product: "",
        path: "",
        key_field: "name",
        keys: &[],
        renames: false,
        is_named: false,
        is_in_zone: false,
        conflict: "NameConflict",
        fields: &[],
        true_by_default: &[],
        issued: &[],
        created_with: "",
        drift: &[],
        draw: |_| json!({}),
        matches: |_, _| Ok(()),
        explains: |_, _| false,
        undeletable: |_, _| None,
    };

    pub(in crate::simulation) fn of_kind(kind: &str) -> Option<&'static Self> {
        MODELS.iter().copied().find(|model| model.kind == kind)
    }

    pub(in crate::simulation) fn of_object(product: &str, json: &Value) -> Option<&'static Self> {
        if product == "list" && json["kind"] == "redirect" {
            return Some(&super::redirect_list::REDIRECT_LIST);
        }
        MODELS.iter().copied().find(|model| model.product == product)
    }

    /// Whether it is one of the kinds for load balancing, notifications, Logpush and Hyperdrive.
    pub(in crate::simulation) fn is_for_organisations(&self) -> bool {
        let starts = ["LoadBalancer", "HealthCheck", "Notification", "LogpushJob", "Hyperdrive"];
        starts.iter().any(|start| self.kind.starts_with(start))
    }

    /// The line that creates an object in the dashboard.
    pub(in crate::simulation) fn create(&self, key: &str) -> String {
        format!("cf create {} {key}{}", self.product, self.created_with.replace("{account}", ACCOUNT_ID))
    }

    /// Draws a spec without its key and parent.
    pub(in crate::simulation) fn draw_spec(&self, draw: &mut Draw<'_>) -> Value {
        let mut spec = (self.draw)(draw);
        for field in self.fields {
            spec[field.spec] = draw.one_of(&serde_json::from_str(field.values).unwrap_or_default());
        }
        if let Some(fields) = spec.as_object_mut() {
            fields.retain(|_, value| !value.is_null());
        }
        spec
    }

    /// The key in a spec, or in an object whose name is its ID. A name is unique only within its jurisdiction.
    pub(in crate::simulation) fn key(&self, spec: &Value) -> String {
        let name = spec[self.key_field].as_str().or(spec["id"].as_str()).unwrap_or_default();
        match text(spec, "/jurisdiction") {
            jurisdiction if self.is_named && !["", "default"].contains(&jurisdiction) => {
                format!("{jurisdiction}/{name}")
            }
            _ => name.to_owned(),
        }
    }

    /// The key of an object in Cloudflare's history.
    pub(in crate::simulation) fn live_key(&self, json: &Value) -> String {
        let key = json[key_field(self.product)].as_str().filter(|_| !self.is_named);
        // An email rule has its key in its matcher.
        let key = key.or(json["matchers"][0]["value"].as_str());
        key.map_or_else(|| self.key(json), str::to_owned)
    }

    /// The objects in the resource's account or zone.
    pub(super) fn in_scope<'s>(&self, subject: &Subject<'s>) -> impl Iterator<Item = &'s CloudObject> {
        let scope = subject.scope(self.is_in_zone);
        // A domain is switched off through its bucket, even if its Zone has lost its ID.
        let is_anywhere =
            scope.is_empty() && self.kind == "R2CustomDomain" && subject.object["spec"]["enabled"] == false;
        // A bucket's domain is addressed without its zone, so it can be in another zone of the same name.
        let zone = subject.zone_object().filter(|_| self.kind == "R2CustomDomain" && !scope.is_empty());
        let is_in_twin = move |live: &CloudObject| {
            zone.as_ref().is_some_and(|it| it["spec"]["name"] == live.json["zoneName"])
        };
        subject.live.iter().filter(move |live| {
            live.product == self.product && (is_anywhere || live.scope == scope || is_in_twin(live))
        })
    }

    /// Whether the label or status of a resource names this object.
    fn is_claimed_by(&self, live: &CloudObject, resource: &Value) -> bool {
        named_ids(self.kind, resource).contains(&live.id.as_str())
            && (!self.is_named || self.key(&resource["spec"]) == live.key)
    }

    pub(super) fn own<'s>(&self, subject: &Subject<'s>) -> Option<&'s CloudObject> {
        self.in_scope(subject).find(|live| self.is_claimed_by(live, subject.object))
    }

    pub(super) fn at_key<'s>(&self, subject: &Subject<'s>) -> Option<&'s CloudObject> {
        self.all_at_key(subject).next()
    }

    /// Some products allow several objects with one key.
    fn all_at_key<'s>(&self, subject: &Subject<'s>) -> impl Iterator<Item = &'s CloudObject> {
        let key = self.key(&subject.object["spec"]);
        self.in_scope(subject).filter(move |live| live.key == key)
    }

    fn others(&self, subject: &Subject<'_>) -> impl Iterator<Item = Value> {
        let all = subject.world.kubernetes.list(self.kind).into_iter();
        all.filter(|other| key(other) != key(subject.object))
    }

    pub(super) fn mismatch(&self, subject: &Subject<'_>) -> Option<String> {
        let spec = &subject.object["spec"];
        let can_withdraw = ["R2CustomDomain", "EmailRoutingRule", "LoadBalancer", "LoadBalancerPool"];
        let is_withdrawn = can_withdraw.contains(&self.kind) && spec["enabled"] == false;
        if !subject.parent(self.is_in_zone).as_ref().is_some_and(serves)
            && !Excuse::Disabled.covers(is_withdrawn)
        {
            return Some("its parent is not Ready".to_owned());
        }
        let Some(live) = self.own(subject) else {
            return Some(format!(
                "{} {:?} does not exist",
                self.product,
                named_ids(self.kind, subject.object)
            ));
        };
        if live.key != self.key(spec) {
            return Some(format!("its {} is {} in Cloudflare", self.key_field, live.key));
        }
        let is_active = |other: &Value| is_ready(other) && annotation(other, names::PAUSED) != "true";
        if let Some(other) =
            self.others(subject).find(|other| is_active(other) && self.is_claimed_by(live, other))
        {
            return Some(format!("{:?} is Ready for the same object", key(&other)));
        }
        for (key, member) in self.issued {
            let secret = subject.referenced("Secret", &subject.object["metadata"]).unwrap_or_default();
            if live.json[member] != decoded(secret["data"][key].as_str().unwrap_or_default()) {
                return Some(format!("its Secret lacks the current {key}"));
            }
        }
        let mut set = self.fields.iter().filter(|field| !spec[field.spec].is_null());
        set.try_for_each(|field| {
            let default = json!(self.true_by_default.contains(&field.spec).then_some(true));
            same(field.spec, path(&live.json, field.live).unwrap_or(&default), &spec[field.spec])
        })
        .and_then(|()| (self.matches)(subject, &live.json))
        .err()
    }

    pub(super) fn explains(&self, subject: &Subject<'_>, reason: &str) -> bool {
        let (own, at_key) = (self.own(subject), self.at_key(subject));
        let policy = annotation(subject.object, names::ADOPTION_POLICY);
        let adopts_by_id = !annotation(subject.object, names::ADOPT_ID).is_empty();
        let is_generic = match reason {
            // An adoption policy does not help a resource that already has another object, or that names another ID.
            "AlreadyExists" => {
                let named = annotation(subject.object, names::ADOPT_ID);
                let names_another = adopts_by_id && at_key.is_some_and(|it| it.id != named);
                at_key.is_some() && at_key != own && (policy.is_empty() || own.is_some() || names_another)
            }
            "NotFound" => adopts_by_id || policy == "adopt" && own.is_none() && at_key.is_none(),
            "AdoptionMismatch" => {
                adopts_by_id || own.is_some() && own != at_key && subject.has_only_a_label()
            }
            "AdoptionAmbiguous" => own.is_none() && self.all_at_key(subject).count() > 1,
            "InvalidSpec" => adopts_by_id,
            _ => reason == self.conflict && self.has_rival(subject),
        };
        is_generic || self.refusal(subject) == Some(reason) || (self.explains)(subject, reason)
    }

    /// The reason for which the resource's deletion cannot finish.
    pub(in crate::simulation) fn refusal(&self, subject: &Subject<'_>) -> Option<&'static str> {
        (self.undeletable)(subject, self.own(subject).filter(|_| is_going(subject.object))?)
    }

    /// Whether another resource claims the object that this one has or wants, or is creating it.
    fn has_rival(&self, subject: &Subject<'_>) -> bool {
        let (key, adopt_id) =
            (self.key(&subject.object["spec"]), annotation(subject.object, names::ADOPT_ID));
        let wanted: Vec<_> = self.all_at_key(subject).chain(self.own(subject)).collect();
        self.others(subject).any(|other| {
            let ids = named_ids(self.kind, &other);
            let holds_key =
                !annotation(&other, names::CREATING).is_empty() || self.is_named && !ids.is_empty();
            wanted.iter().any(|live| self.is_claimed_by(live, &other))
                || ids.contains(&adopt_id)
                || named_ids(self.kind, subject.object).iter().any(|id| ids.contains(id))
                || holds_key && self.key(&other["spec"]) == key
        })
    }
}

impl Subject<'_> {
    /// The object of this kind that a reference names. Only a policy can be in another namespace than the resource.
    pub(super) fn referenced(&self, kind: &str, reference: &Value) -> Option<Value> {
        let namespace = match reference["namespace"].as_str() {
            Some(other) if kind == "AccessPolicy" => other,
            _ => text(self.object, "/metadata/namespace"),
        };
        self.world.kubernetes.get(kind, Some(namespace), text(reference, "/name"))
    }

    /// Like [`Subject::referenced`], but fails with the reason that a missing or unready resource causes.
    pub(super) fn dependency(&self, kind: &str, reference: &Value) -> Result<Value, String> {
        let found = self.referenced(kind, reference).ok_or_else(|| format!("{kind}NotFound"))?;
        // An object that was in sync keeps working without its Secret, and after an edit that Cloudflare has ignored.
        let is_ignored =
            items(&found, "/status/conditions").iter().any(|condition| condition["reason"] == "NotApplied");
        let keeps_working = (is_ignored || ready(&found).1.starts_with("ValueSecret"))
            && found["status"]["syncedHash"].is_string();
        let is_usable = (serves(&found) || keeps_working) && !named_ids(kind, &found).is_empty();
        if is_usable { Ok(found) } else { Err(format!("{kind}NotReady")) }
    }

    /// Fails if a field that the spec omits still has the value that kflare wrote for an earlier spec. `pointer` is its
    /// place in the object.
    pub(super) fn may_keep(&self, field: &str, live: &Value, pointer: &str) -> Result<(), String> {
        let Some(value) = path(live, pointer).filter(|value| ![json!(""), json!([])].contains(value)) else {
            return Ok(());
        };
        let sets_it = |change: &&Change| {
            let [old, new] = [&change.before, &change.after].map(|side| side.as_ref()?.pointer(pointer));
            live["id"] == change.id && old != new
        };
        let is_kflares =
            self.facts.changes.iter().rfind(sets_it).is_some_and(|change| change.who != OUT_OF_BAND);
        let records_it = |resource: &Value| items(resource, "/status/appliedFields").contains(&json!(field));
        let was_dropped = self.facts.lives.get(text(self.object, "/metadata/uid")).is_some_and(|life| {
            life.versions.iter().any(|version| records_it(&version.object))
                && !life.was_edited_since(records_it)
        });
        if Excuse::OmittedField.covers(!is_kflares || !was_dropped) {
            return Ok(());
        }
        Err(format!("its {field} is still {value} although the spec dropped it"))
    }

    /// Whether a person removed the ID from the status, or it never got there, as after a handover. The label alone does
    /// not prove that an object with another key is the resource's.
    fn has_only_a_label(&self) -> bool {
        let life = self.facts.lives.get(text(self.object, "/metadata/uid"));
        let has_both = |it: &Value| named_ids(self.kind, it).len() > 1;
        let was_recorded = |life: &Versions| life.versions.iter().any(|it| has_both(&it.object));
        named_ids(self.kind, self.object).len() == 1
            && life.is_some_and(|life| !was_recorded(life) || life.was_edited_since(has_both))
    }

    /// The Zones with an ID whose domain `covers` accepts, unless one that the resource may use `admits` it.
    pub(super) fn foreign_zones(
        &self,
        covers: impl Fn(&str) -> bool,
        admits: fn(&Value) -> bool,
    ) -> Vec<Value> {
        let mut zones = self.world.kubernetes.list("Zone");
        zones.retain(|zone| covers(text(zone, "/spec/name")) && !named_ids("Zone", zone).is_empty());
        if zones.iter().any(|zone| self.may_use(zone) && admits(zone)) { Vec::new() } else { zones }
    }

    /// Whether the resource's namespace has this Zone, is listed by it, or shares it.
    pub(super) fn may_use(&self, zone: &Value) -> bool {
        let namespace = key(self.object).0;
        key(zone).0 == namespace
            || text(zone, "/spec/allowedReferences/0/namespaces/from") == "All"
            || items(zone, "/spec/allowedReferences").iter().any(|grant| {
                items(grant, "/namespaces/names").iter().any(|name| *name == namespace)
                    && items(grant, "/hostnames").contains(&self.object["spec"]["domain"])
            })
            || tenants::shares_zone(self.world, self.facts, zone, &namespace)
    }

    fn parent(&self, is_zone: bool) -> Option<Value> {
        if is_zone { self.zone_object() } else { self.account_object() }
    }

    /// The Cloudflare ID of the resource's zone or account.
    pub(super) fn scope(&self, is_zone: bool) -> String {
        let pointer = if is_zone { "/status/cloudflareMetadata/zoneID" } else { "/spec/accountID" };
        text(&self.parent(is_zone).unwrap_or_default(), pointer).to_owned()
    }

    /// Whether the resource's account has an object of this product with this key or ID.
    pub(super) fn exists(&self, product: &str, name: &str) -> bool {
        let account = self.scope(false);
        let mut objects = self.live.iter().filter(|live| live.product == product && live.scope == account);
        objects.any(|live| live.key == name || live.id == name && !live.key.contains('/'))
    }
}

pub(super) fn same(field: &str, live: &Value, wanted: &Value) -> Result<(), String> {
    if live == wanted { Ok(()) } else { Err(format!("its {field} is {live} in Cloudflare, not {wanted}")) }
}

pub(super) fn same_set(field: &str, live: &[Value], wanted: &[Value]) -> Result<(), String> {
    let [live, wanted] = [live, wanted].map(|list| {
        let mut list = list.to_vec();
        list.sort_by_key(Value::to_string);
        Value::from(list)
    });
    same(field, &live, &wanted)
}
