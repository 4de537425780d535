//! Checks that the reason on every resource that is not Ready is justified by the state of Kubernetes and Cloudflare.

use harness::checker::account::{self, Held};
use harness::checker::excuses::Excuse;
use harness::checker::history::{History, full_name, named_ids};
use harness::checker::ingress_model::{is_prepared, recorded_hosts};
use harness::checker::object::{
    annotation, is_going, is_paused, is_ready, key, label as label_of, path, ready, text,
};
use harness::world::World;
use kinds::names;
use serde_json::Value;

use super::oracle::{Oracle, Subject};
use super::{mail, ready, tenants};

/// Resources with a condition that nothing explains. Without a look at Cloudflare (`has_looked`) only what Kubernetes
/// itself shows is judged: nobody tells kflare of what others do at Cloudflare.
pub(super) fn unexplained(world: &World, facts: &History, has_looked: bool) -> Vec<String> {
    let live = &world.cloudflare.objects();
    let mut broken = Vec::new();
    for (kind, object) in world.resources() {
        let (status, reason, message) = ready(&object);
        let scene = Subject { world, facts, live, kind, object: &object };
        if status == "True" && reason != "Paused" || scene.is_explained(reason, message, has_looked) {
            continue;
        }
        let (namespace, name) = key(&object);
        broken.push(format!("{kind} {namespace}/{name} stays {status} {reason}: {message}"));
    }
    broken
}

impl Subject<'_> {
    pub(super) fn is_explained(&self, reason: &str, message: &str, has_looked: bool) -> bool {
        let by_oracle = || Oracle::of(self.kind).is_some_and(|oracle| oracle.explains(self, reason, message));
        match reason {
            // Nothing was done for it yet, and nothing will be.
            "" => is_paused(self.object),
            "Paused" => is_paused(self.object),
            _ if self.waits_for_unusable(reason, message) => true,
            "AccountNotFound" => self.zone_object().is_none_or(|zone| self.account(&zone).is_none()),
            "AccountNotReady" => {
                self.zone_object().and_then(|zone| self.account(&zone)).is_some_and(|a| !is_ready(&a))
            }
            "ZoneNotFound" => self.zone_object().is_none(),
            "ZoneNotReady" => {
                let zone = self.zone_object().filter(|zone| zone["kind"] == "Zone");
                zone.is_some_and(|zone| !is_ready(&zone) || has_no_id(&zone))
            }
            "SecretNotFound" => self.held() == Some(Held::NoSecret),
            "TokenKeyMissing" => self.held() == Some(Held::NoToken),
            "AccountNotAllowed" => self.is_namespace_denied() || by_oracle(),
            "InvalidAdoptionPolicy" => {
                !["", "adopt", "adopt-or-create"].contains(&annotation(self.object, names::ADOPTION_POLICY))
            }
            "InvalidDeletionPolicy" => {
                is_going(self.object)
                    && !["", "delete", "retain"].contains(&annotation(self.object, names::DELETION_POLICY))
            }
            "TunnelNotFound" => self.names_a_tunnel() && self.tunnel().is_none(),
            "TunnelNotReady" => self.tunnel().is_some_and(|tunnel| !is_ready(&tunnel)),
            // The tunnel of the flags is the Ingresses'.
            "TunnelAlreadyConfigured" => {
                let tunnel = self.tunnel().map(|tunnel| text(&tunnel, "/spec/name").to_owned());
                self.world.options().ingress.is_some() && tunnel.as_deref() == Some(harness::world::TUNNEL)
            }
            "AwaitingSuccessor" => self.world.kubernetes.list(self.kind).iter().any(|other| {
                let (namespace, name) = key(other);
                message.contains(&format!(" {namespace}/{name} ")) && !is_going(other) && !is_ready(other)
            }),
            "InUse" if message.contains("cannot replace it") => {
                self.world.kubernetes.list(self.kind).iter().any(|other| {
                    let (namespace, name) = key(other);
                    let parent = Subject { object: other, ..*self }.zone_object();
                    message.contains(&format!(" {namespace}/{name}"))
                        && !is_going(other)
                        && !parent.is_some_and(|it| is_ready(&it))
                })
            }
            "InUse" if message.contains("(--protect-data") => {
                super::protected_data::may_wait(self.world, self.facts, self.object)
            }
            "InUse" if message.contains("deletion-policy: delete") => {
                let can_read = self.account_object().is_some_and(|account| is_ready(&account));
                super::deletions::must_wait(self.world, self.facts, self.object, can_read)
                    || annotation(self.object, names::DELETION_POLICY) != "delete"
                        && super::is_undeletable(self.world, self.object)
            }
            "InUse" => {
                is_going(self.object)
                    && (self.has_children() || self.is_shared() || self.has_ingresses() || by_oracle())
            }
            // These are about Cloudflare.
            _ if !has_looked => reason != "InternalError",
            "UpdateBlocked" if self.omits_a_condition(message) => true,
            "InvalidToken" => {
                self.account_object().and_then(|account| account::problem(self.world, &account)).is_some()
            }
            _ => by_oracle(),
        }
    }

    /// The reasons about Cloudflare's state that zones, records and tunnels can have.
    pub(super) fn is_explained_by_cloudflare(&self, reason: &str, message: &str) -> bool {
        match reason {
            "AlreadyExists" => {
                self.others_at_place() > 0
                    || self.zones_of_name() > 0
                    || self.has_other_tunnel()
                    || self.was_pointed_away(message)
            }
            "RecordConflict" => self.has_rival() || self.would_break_mail(),
            "NotFound" => self.adopts_by_id() || self.has_nothing_to_adopt(),
            "AdoptionAmbiguous" => self.others_at_place() > 1 || self.zones_of_name() > 1,
            "AdoptionMismatch" => self.adopts_by_id() || self.is_mislabelled(),
            "InvalidSpec" => self.adopts_by_id() || self.lies_outside() || self.is_refused(message),
            "TerminalError" => self.is_refused(message),
            "APIError" => self.waits_for_ns(message),
            _ => false,
        }
    }

    /// Whether the message names a resource that serves nobody: it is deleted and its status has no ID, or a resource of
    /// another namespace has the same object.
    fn waits_for_unusable(&self, reason: &str, message: &str) -> bool {
        let Some(kind) = reason.strip_suffix("NotReady").and_then(kinds::kind) else { return false };
        let all = self.world.kubernetes.list(kind.name);
        all.iter().any(|other| {
            let ((namespace, name), ids) = (key(other), named_ids(kind.name, other));
            let has_it = |it: &Value| named_ids(kind.name, it).iter().any(|id| ids.contains(id));
            message.contains(&format!("{} {namespace}/{name}", kind.name))
                && (is_going(other) && path(&other["status"], kind.identity.status).is_none()
                    || all.iter().any(|it| key(it).0 != namespace && has_it(it)))
        })
    }

    /// Whether an object to adopt has the Access conditions that the message names, and the spec omits them.
    fn omits_a_condition(&self, message: &str) -> bool {
        let ids = named_ids(self.kind, self.object);
        let is_omitted = |field: &&str| {
            message.starts_with(&format!("the adopted object has {field},"))
                && self.object["spec"][field].is_null()
                && self.live.iter().any(|it| ids.contains(&&*it.id) && it.json[field][0].is_object())
        };
        Excuse::BlockedAdoption.covers(["exclude", "require"].iter().any(is_omitted))
    }

    fn names_a_tunnel(&self) -> bool {
        !text(self.object, "/spec/tunnelRef/name").is_empty()
    }

    /// The Tunnel that a TunnelConfiguration is for, or that a DNSRecord points at.
    pub(super) fn tunnel(&self) -> Option<Value> {
        let (namespace, _) = key(self.object);
        self.world.kubernetes.get("Tunnel", Some(&namespace), text(self.object, "/spec/tunnelRef/name"))
    }

    /// What names the account: the resource itself, or its parent.
    pub(super) fn zone_object(&self) -> Option<Value> {
        match self.kind {
            _ if path(self.object, "/spec/accountRef").is_some() => return Some(self.object.clone()),
            "TunnelConfiguration" => return self.tunnel(),
            "PagesDomain" => {
                let name = text(self.object, "/spec/projectRef/name");
                return self.world.kubernetes.get("PagesProject", Some(&key(self.object).0), name);
            }
            _ => {}
        }
        let (namespace, _) = key(self.object);
        let namespace = self.object["spec"]["zoneRef"]["namespace"].as_str().unwrap_or(&namespace);
        self.world.kubernetes.get("Zone", Some(namespace), text(self.object, "/spec/zoneRef/name"))
    }

    fn account(&self, zone: &Value) -> Option<Value> {
        self.world.kubernetes.get("CloudflareAccount", None, text(zone, "/spec/accountRef/name"))
    }

    pub(super) fn account_object(&self) -> Option<Value> {
        match self.kind {
            "CloudflareAccount" => Some(self.object.clone()),
            _ => self.zone_object().and_then(|zone| self.account(&zone)),
        }
    }

    fn held(&self) -> Option<Held> {
        // A bucket's domain uses the token of the bucket, which may have another account than the Zone.
        let name = text(self.object, "/spec/bucketRef/name");
        let bucket = self.world.kubernetes.get("R2Bucket", Some(&key(self.object).0), name);
        bucket
            .map_or_else(|| self.account_object(), |it| self.account(&it))
            .map(|account| account::held(self.world, &account))
    }

    pub(super) fn is_namespace_denied(&self) -> bool {
        let (namespace, _) = key(self.object);
        let account = self.zone_object().and_then(|zone| self.account(&zone));
        account.is_some_and(|account| {
            !tenants::is_allowed(self.facts, &account, &namespace, self.world.clock.now())
        })
    }

    fn has_children(&self) -> bool {
        let (namespace, name) = key(self.object);
        self.world.resources().iter().any(|(kind, other)| match self.kind {
            "Zone" => {
                text(other, "/metadata/namespace") == namespace && text(other, "/spec/zoneRef/name") == name
            }
            "Tunnel" => {
                *kind == "TunnelConfiguration"
                    && text(other, "/metadata/namespace") == namespace
                    && text(other, "/spec/tunnelRef/name") == name
            }
            "CloudflareAccount" => text(other, "/spec/accountRef/name") == name,
            _ => false,
        })
    }

    /// Ingresses go through the Tunnel, or did and were not let go yet, or have hosts in the Zone.
    fn has_ingresses(&self) -> bool {
        let zone = text(self.object, "/spec/name");
        let is_here = |ingress: &Value| recorded_hosts(ingress).iter().any(|host| host.ends_with(zone));
        let ingresses = harness::checker::gateway_model::owners(|kind| self.world.kubernetes.list(kind))
            .into_iter()
            .filter(is_prepared);
        match self.kind {
            "Tunnel" => ingresses.count() > 0,
            "Zone" => ingresses.filter(is_here).count() > 0,
            _ => false,
        }
    }

    /// Another Zone stands for the same zone, which goes with the last of them.
    fn is_shared(&self) -> bool {
        let (own, uid) = (named_ids(self.kind, self.object), text(self.object, "/metadata/uid"));
        let zones = self.world.kubernetes.list("Zone");
        let mut others = zones.iter().filter(|zone| text(zone, "/metadata/uid") != uid);
        self.kind == "Zone" && others.any(|zone| named_ids("Zone", zone).iter().any(|id| own.contains(id)))
    }

    fn adopts_by_id(&self) -> bool {
        !annotation(self.object, names::ADOPT_ID).is_empty()
    }

    /// It is to adopt, and nothing stands at its place that nobody else holds.
    fn has_nothing_to_adopt(&self) -> bool {
        let adopts = annotation(self.object, names::ADOPTION_POLICY) == "adopt";
        // The generated TXT contents have no leading key, so none has the purpose of another.
        let fits = |record: &Value| {
            record["type"] != "TXT" || text(record, "/name").starts_with('_') || self.would_be(record)
        };
        adopts
            && self.zones_of_name() == 0
            && !self.records_here().iter().any(|record| self.is_free(record) && fits(record))
    }

    /// A record of the resource's type that no resource holds.
    fn is_free(&self, record: &Value) -> bool {
        let id = text(record, "/id");
        let now = self.world.clock.now();
        let mut others = self.facts.of_kind("DNSRecord").filter_map(|life| life.at(now));
        record["type"] == self.object["spec"]["type"]
            && !others.any(|other| named_ids("DNSRecord", other).contains(&id))
    }

    /// Its label names something that is not what the spec says, or nothing.
    fn is_mislabelled(&self) -> bool {
        let label = kinds::kind(self.kind).and_then(|kind| kind.identity.label).unwrap_or_default();
        let named = label_of(self.object, label);
        let place = self.place().map(|(_, name)| name);
        let records = self.world.cloudflare.records_anywhere().into_iter().map(|(_, record)| record);
        let found = records.chain(self.world.cloudflare.zones()).find(|object| text(object, "/id") == named);
        let wanted =
            if self.kind == "Zone" { Some(text(self.object, "/spec/name").to_owned()) } else { place };
        !named.is_empty()
            && found.is_none_or(|found| {
                Some(text(&found, "/name")) != wanted.as_deref()
                    || self.kind == "DNSRecord" && found["type"] != self.object["spec"]["type"]
            })
    }

    /// The zone at Cloudflare, and the name that the record has there.
    fn place(&self) -> Option<(String, String)> {
        let zone = self.zone_object()?;
        let domain = text(&zone, "/spec/name").to_lowercase();
        let id = text(&zone, "/status/cloudflareMetadata/zoneID").to_owned();
        Some((id, full_name(text(self.object, "/spec/name"), &domain)))
    }

    /// The whole name that its spec gives is none of the zone's.
    fn lies_outside(&self) -> bool {
        let domain =
            self.zone_object().map(|zone| text(&zone, "/spec/name").to_lowercase()).unwrap_or_default();
        let whole = text(self.object, "/spec/name").strip_suffix('.').map(str::to_lowercase);
        whole.is_some_and(|name| name != domain && !name.ends_with(&format!(".{domain}")))
    }

    /// Records at the resource's name.
    fn records_here(&self) -> Vec<Value> {
        let Some((zone, name)) = self.place().filter(|_| self.kind == "DNSRecord") else { return Vec::new() };
        let records = self.world.cloudflare.records(&zone).into_iter();
        records.filter(|record| record["name"] == name).collect()
    }

    /// How many of them are not its own: of its type, or in the way of it.
    fn others_at_place(&self) -> usize {
        let own = named_ids(self.kind, self.object);
        self.records_here().iter().filter(|record| !own.contains(&text(record, "/id"))).count()
    }

    /// Zones of the resource's name that are not its own.
    fn zones_of_name(&self) -> usize {
        let own = named_ids(self.kind, self.object);
        let zones = self.world.cloudflare.zones();
        let name = &self.object["spec"]["name"];
        zones.iter().filter(|zone| zone["name"] == *name && !own.contains(&text(zone, "/id"))).count()
    }

    /// Whether a person has changed the resource's label, so that its former record is in the way of the new one.
    fn was_pointed_away(&self, message: &str) -> bool {
        let status =
            kinds::kind(self.kind).map_or("", |kind| text(&self.object["status"], kind.identity.status));
        let life = self.facts.lives.get(text(self.object, "/metadata/uid"));
        self.records_here().iter().any(|record| record["id"] == status)
            && message.contains(status)
            && named_ids(self.kind, self.object).iter().any(|id| *id != status)
            && life.is_some_and(|life| life.was_edited(life.began(), self.world.clock.now()))
    }

    /// Whether the Tunnel has no tunnel yet, and one that another resource left behind has its name.
    fn has_other_tunnel(&self) -> bool {
        let has_name =
            |tunnel: &&Value| tunnel["name"] == self.object["spec"]["name"] && tunnel["deleted_at"].is_null();
        self.kind == "Tunnel"
            && named_ids(self.kind, self.object).is_empty()
            && self
                .world
                .cloudflare
                .tunnels()
                .iter()
                .filter(has_name)
                .any(|it| !self.facts.claims(text(it, "/id")).is_empty())
    }

    /// Another resource that names what this one names, or that holds, at its place, what this one would make.
    fn has_rival(&self) -> bool {
        let uid = text(self.object, "/metadata/uid");
        let mut named = named_ids(self.kind, self.object);
        named.push(annotation(self.object, names::ADOPT_ID));
        let here = self.records_here();
        named.extend(here.iter().filter(|record| self.would_be(record)).map(|record| text(record, "/id")));
        let now = self.world.clock.now();
        self.facts.of_kind("DNSRecord").filter_map(|life| Some((life, life.at(now)?))).any(|(life, other)| {
            let shares = |it: &Value| named_ids("DNSRecord", it).iter().any(|id| named.contains(id));
            // kflare remembers the record of a resource whose label and status a person has changed.
            let remembers =
                || life.versions.iter().any(|it| shares(&it.object)) && life.was_edited_since(shares);
            text(other, "/metadata/uid") != uid && (shares(other) || remembers())
        })
    }

    /// True when this record is what Cloudflare would make of the spec, or why it would make nothing.
    fn would_be(&self, record: &Value) -> bool {
        let Some((zone, _)) = self.place() else { return false };
        match self.world.cloudflare.judge_record(&zone, None, &ready::body(&self.object["spec"])) {
            Ok(wanted) if mail::policy(&wanted).is_some() => mail::policy(&wanted) == mail::policy(record),
            Ok(wanted) => ["type", "content"].iter().all(|field| wanted[field] == record[field]),
            Err(_) => true,
        }
    }

    fn would_break_mail(&self) -> bool {
        let Some((zone, name)) = self.place() else { return false };
        mail::is_refused(&self.object["spec"], &name, &self.world.cloudflare.records(&zone))
    }

    /// True when Cloudflare would refuse it now, too.
    fn is_refused(&self, message: &str) -> bool {
        let zones = self.world.cloudflare.zones();
        let find = |id: &str| zones.iter().find(|zone| zone["id"] == id);
        match self.kind {
            "DNSRecord" => {
                let Some((zone, _)) = self.place() else { return false };
                let records = self.world.cloudflare.records(&zone);
                let own = named_ids(self.kind, self.object)
                    .into_iter()
                    .find(|id| records.iter().any(|record| record["id"] == **id));
                find(&zone).is_none()
                    || self
                        .world
                        .cloudflare
                        .judge_record(&zone, own, &ready::body(&self.object["spec"]))
                        .is_err()
            }
            // A Tunnel that is being deleted does not recreate its tunnel.
            "TunnelConfiguration" => self.tunnel().filter(is_going).is_some_and(|tunnel| {
                let is_live =
                    |it: &Value| it["id"] == tunnel["status"]["tunnelID"] && it["deleted_at"].is_null();
                !self.world.cloudflare.tunnels().iter().any(is_live)
            }),
            // A zone that is gone looks like one that the token may not see.
            "Zone" => {
                let id = named_ids(self.kind, self.object).into_iter().next().unwrap_or_default();
                find(id).is_none_or(|zone| zone["status"] == "moved")
                    || path(self.object, "/spec/plan").is_some() && message.contains("plan")
            }
            _ => false,
        }
    }

    /// A DS record needs an NS of its name, which may come.
    fn waits_for_ns(&self, message: &str) -> bool {
        message.contains("NS record") && self.is_refused(message)
    }
}

fn has_no_id(zone: &Value) -> bool {
    text(zone, "/status/cloudflareMetadata/zoneID").is_empty()
}

/// True when a resource is going, its zone is not there any more, and it tells how to let it go all the same.
pub(super) fn lost_its_zone(world: &World, object: &Value) -> bool {
    let (_, reason, message) = ready(object);
    let (namespace, _) = key(object);
    let parent = world.kubernetes.get("Zone", Some(&namespace), text(object, "/spec/zoneRef/name"));
    let zone = if text(object, "/kind") == "Zone" { Some(object) } else { parent.as_ref() };
    let named = zone.map(|zone| named_ids("Zone", zone)).unwrap_or_default();
    let zones = world.cloudflare.zones();
    let is_lost = named.iter().any(|id| !zones.iter().any(|zone| zone["id"] == **id));
    // An object that is read through the account is found, but in another zone than its Zone names.
    is_lost
        && ["TerminalError", "AdoptionMismatch"].contains(&reason)
        && message.contains(names::DELETION_POLICY)
}
