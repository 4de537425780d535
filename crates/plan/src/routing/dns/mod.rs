//! Plans the DNS records of route hosts in one zone: a CNAME to the tunnel and an ownership TXT record for each host.
//!
//! Records that kflare does not manage are left unchanged unless a route adopts them. Every update and deletion
//! carries a [`Proof`] that it is allowed. Unused hosts are not cleaned up while any route is unreadable.

pub(crate) mod audit;
pub mod desired;
mod notices;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use kinds::hooks::external_dns::{HERITAGE, warnings};
use kinds::names::routing as names;
use serde_json::Map;

use self::desired::{DesiredHost, DesiredHosts, TunnelName};
pub use self::notices::host_notices;
use super::model::comment::{Template, Variables, truncated};
use super::model::sources::OWNER;
use super::model::watched::Watched;
use crate::OwnerKey;
use crate::dns::owner_record::OwnerRecord;
use crate::dns::zone::{Zone, zone_of};
use crate::dns::{DesiredRecord, LiveRecord, RecordWrite, tunnel_target};
use crate::dns::{HostOutcome, HostPlan, owner_record};
use crate::model::host_proof::{CnameTarget, Ownership, Proof};
use crate::routing::model::RecordAttributes;

/// The inputs for planning one zone, other than its live records.
#[derive(Clone, Copy)]
pub struct ZoneScope<'a> {
    /// The zone to plan.
    pub zone: &'a Zone,
    /// Every zone of the account, this one included.
    pub zones: &'a [Zone],
    /// The desired state of all hosts, in any zone.
    pub desired_hosts: &'a DesiredHosts,
    /// The tunnels that this kflare instance serves routes through.
    pub tunnels: &'a [TunnelName],
    /// The lowercase IDs of tunnels that Cloudflare reports as deleted.
    pub deleted_tunnels: &'a BTreeSet<String>,
    /// The template for record comments. With `None`, no comments are written.
    pub comments: Option<&'a Template>,
    /// The maximum comment length, in characters, that the zone's Cloudflare plan allows.
    pub comment_characters_max: usize,
    /// Whether wildcard hosts get a hashed ownership TXT record name, because Cloudflare rejected a `*` inside a name
    /// in this zone.
    pub hashes_wildcards: bool,
}

/// Whether the records prove that this tunnel has served routes before: a host has both a CNAME to the tunnel and an
/// ownership TXT record that names it, or the comment that early versions of STRRL's ingress controller wrote instead.
#[must_use]
pub fn proves_ownership(live: &[LiveRecord], zone: &str, tunnel: &TunnelName) -> bool {
    let leads_there = |host: &str| {
        let id = tunnel.id.to_ascii_lowercase();
        live.iter().any(|record| {
            record.kind == "CNAME" && record.name == host && record.tunnel().as_ref() == Some(&id)
        })
    };
    let comment = names::old_comment(&tunnel.name);
    live.iter().any(|record| record.comment == comment && leads_there(&record.name))
        || live.iter().filter(|record| record.kind == "TXT").any(|record| {
            let txt = owner_record::read(&record.name, &record.content, zone);
            txt.is_some_and(|(host, txt)| txt.tunnel == tunnel.name && leads_there(&host))
        })
}

/// Plans every host of the zone that a route lists or that has a record owned by kflare, sorted by name.
#[must_use]
pub fn plan_zone(scope: &ZoneScope<'_>, standing: &LiveRecords<'_>) -> Vec<HostPlan> {
    let wanted = scope.desired_hosts.hosts.keys().filter(|host| scope.is_here(host));
    let hosts: BTreeSet<&String> = wanted.chain(&standing.owned).collect();
    let shared = shared_hosts(scope, standing.all.iter().filter(|_| !standing.of_external_dns.is_empty()));
    let plan = |host: &String| {
        let mut plan = HostPlanner { scope, standing, host }.plan();
        if let Some(why) = shared.get(host.as_str()).filter(|_| plan.outcome == HostOutcome::Served) {
            plan.outcome = HostOutcome::Shared(why.clone());
        }
        plan
    };
    hosts.into_iter().map(plan).collect()
}

/// Returns a warning for each host with an address record that external-dns has marked as its own.
fn shared_hosts<'r>(
    scope: &ZoneScope<'_>,
    live: impl Iterator<Item = &'r LiveRecord>,
) -> BTreeMap<&'r str, String> {
    let all = Vec::from_iter(live.map(|it| [&*it.name, &it.kind, &it.content]));
    let of_host = |(at, why)| {
        all.get(at).filter(|[_, kind, _]: &&[&str; 3]| *kind != "TXT").map(|[name, ..]| (*name, why))
    };
    warnings(&all, &scope.zone.name).into_iter().filter_map(of_host).collect()
}

/// Returns the lowercase IDs of unknown tunnels that the CNAMEs of owned hosts point at. The caller must look them up,
/// because kflare treats such a CNAME as its own only if the tunnel has been deleted.
#[must_use]
pub fn unknown_tunnels(scope: &ZoneScope<'_>, standing: &LiveRecords<'_>) -> BTreeSet<String> {
    let unknown = |host: &String| {
        let deciding = HostPlanner { scope, standing, host };
        let strange = deciding.addresses().iter().filter(|record| deciding.aim(record).is_none());
        strange.filter_map(|record| record.tunnel()).collect::<Vec<String>>()
    };
    standing.owned.iter().flat_map(unknown).collect()
}

/// Returns the names of the CNAMEs that point at one of kflare's tunnels, but that nothing uses or is proven to own.
#[must_use]
pub fn orphans(
    scope: &ZoneScope<'_>,
    LiveRecords { all: live, owned, .. }: &LiveRecords<'_>,
) -> BTreeSet<String> {
    let is_ours = |id: String| scope.tunnels.iter().any(|tunnel| tunnel.id.eq_ignore_ascii_case(&id));
    let leading = live.iter().filter(|record| !record.is_claimed && record.tunnel().is_some_and(is_ours));
    let is_unused = |name: &String| !owned.contains(name) && !scope.desired_hosts.hosts.contains_key(name);
    leading.map(|record| record.name.clone()).filter(is_unused).collect()
}

impl ZoneScope<'_> {
    fn is_here(&self, host: &str) -> bool {
        zone_of(host, self.zones).is_some_and(|zone| zone.id == self.zone.id)
    }

    fn is_our_name(&self, name: &str) -> bool {
        self.tunnels.iter().any(|tunnel| tunnel.name == name)
    }

    fn has_strrl_comment(&self, record: &LiveRecord) -> bool {
        self.tunnels.iter().any(|tunnel| record.comment == names::old_comment(&tunnel.name))
    }
}

/// The zone's address records and ownership TXT records, indexed by host.
#[derive(Default)]
pub struct LiveRecords<'a> {
    all: &'a [LiveRecord],
    addresses: BTreeMap<&'a str, Vec<&'a LiveRecord>>,
    owner_records: BTreeMap<String, Vec<(&'a LiveRecord, OwnerRecord)>>,
    owned: BTreeSet<String>,
    /// The names of the ownership TXT records of external-dns.
    of_external_dns: Vec<&'a str>,
}

impl<'a> LiveRecords<'a> {
    /// Indexes the records of the zone in `scope`.
    #[must_use]
    pub fn new(scope: &ZoneScope<'_>, live: &'a [LiveRecord]) -> Self {
        let mut standing = Self { all: live, ..Self::default() };
        let mut in_order: Vec<&LiveRecord> = live.iter().collect();
        in_order.sort_by(|one, other| one.id.cmp(&other.id));
        for record in in_order {
            match record.kind.as_str() {
                "CNAME" | "A" | "AAAA" => {
                    let is_old = record.kind == "CNAME" && scope.has_strrl_comment(record);
                    if is_old && !record.is_claimed {
                        standing.owned.insert(record.name.clone());
                    }
                    standing.addresses.entry(&record.name).or_default().push(record);
                }
                "TXT" if record.content.contains(HERITAGE) => standing.of_external_dns.push(&record.name),
                "TXT" if !record.is_claimed => {
                    let Some((host, txt)) =
                        owner_record::read(&record.name, &record.content, &scope.zone.name)
                    else {
                        continue;
                    };
                    if scope.is_our_name(&txt.tunnel) {
                        standing.owned.insert(host.clone());
                    }
                    standing.owner_records.entry(host).or_default().push((record, txt));
                }
                _ => {}
            }
        }
        standing
    }
}

struct HostPlanner<'a> {
    scope: &'a ZoneScope<'a>,
    standing: &'a LiveRecords<'a>,
    host: &'a String,
}

impl<'a> HostPlanner<'a> {
    fn plan(&self) -> HostPlan {
        let desired_host = self.scope.desired_hosts.hosts.get(self.host);
        let is_claimed = self.addresses().iter().any(|record| record.is_claimed);
        let (outcome, writes) = match desired_host {
            Some(DesiredHost::Freeze) => (HostOutcome::Frozen, Vec::new()),
            // Never clean up a host that is in use, even if its leftover records are in a parent zone.
            Some(DesiredHost::Serve { .. }) if !self.scope.is_here(self.host) => {
                (HostOutcome::Frozen, Vec::new())
            }
            desired_host if is_claimed => {
                let is_elsewhere =
                    matches!(desired_host, Some(DesiredHost::Serve { tunnel, .. }) if !self.leads_to(tunnel));
                (HostOutcome::Claimed { is_elsewhere }, self.delete_owner_records())
            }
            Some(DesiredHost::Serve { tunnel, adopter, .. }) => self.serve(tunnel, adopter.as_ref()),
            _ if !self.scope.desired_hosts.is_complete => (HostOutcome::Waiting, Vec::new()),
            Some(DesiredHost::Retain) => {
                (HostOutcome::LetGo { is_derived: false }, self.delete_owner_records())
            }
            Some(DesiredHost::LetGo) => (HostOutcome::LetGo { is_derived: false }, self.let_go()),
            None => (HostOutcome::LetGo { is_derived: true }, self.let_go()),
        };
        let is_owned = self.standing.owned.contains(self.host);
        HostPlan { host: self.host.clone(), outcome, writes, is_owned }
    }

    fn addresses(&self) -> &[&'a LiveRecord] {
        self.standing.addresses.get(self.host.as_str()).map_or(&[], Vec::as_slice)
    }

    fn leads_to(&self, tunnel: &TunnelName) -> bool {
        let id = tunnel.id.to_ascii_lowercase();
        self.addresses().iter().any(|record| record.tunnel().as_deref() == Some(&id))
    }

    fn owner_records(&self) -> &[(&'a LiveRecord, OwnerRecord)] {
        self.standing.owner_records.get(self.host).map_or(&[], Vec::as_slice)
    }

    fn own_owner_records(&self) -> impl Iterator<Item = &'a LiveRecord> {
        let own = |(_, txt): &&(&'a LiveRecord, OwnerRecord)| self.scope.is_our_name(&txt.tunnel);
        self.owner_records().iter().filter(own).map(|(record, _)| *record)
    }

    fn ownership(&self, cname: &LiveRecord) -> Option<Ownership> {
        let marked = self.own_owner_records().next().map(|txt| Ownership::Record(txt.id.clone()));
        marked.or_else(|| self.scope.has_strrl_comment(cname).then_some(Ownership::LegacyComment))
    }

    /// The target of a CNAME, if it is a tunnel that kflare serves or a deleted tunnel.
    fn aim(&self, cname: &LiveRecord) -> Option<CnameTarget> {
        let id = cname.tunnel()?;
        if self.scope.tunnels.iter().any(|tunnel| tunnel.id.eq_ignore_ascii_case(&id)) {
            return Some(CnameTarget::Ours(id));
        }
        self.scope.deleted_tunnels.contains(&id).then_some(CnameTarget::Deleted(id))
    }

    /// Whether external-dns may have pointed a route's host at the tunnel. Its TXT names contain the host's first label,
    /// whatever their prefix. A route takes such a CNAME, as it does with STRRL's ingress controller.
    fn may_be_of_external_dns(&self) -> bool {
        let mut owners = self.scope.desired_hosts.named_by.get(self.host).into_iter().flatten();
        let label = self.host.split(['*', '.']).next().unwrap_or_default();
        owners.all(|owner| Watched::of(owner.kind).is_some_and(|of| of.is_optional))
            && self.standing.of_external_dns.iter().any(|name| name.contains(label))
    }

    /// Returns the proof that kflare may manage the existing CNAME of a served host, or a description of the conflict.
    fn claim(&self, cname: &LiveRecord, adopter: Option<&OwnerKey>) -> Result<Proof, String> {
        let aim = self.aim(cname);
        let is_foreign_tunnel = cname.tunnel().is_some() && aim.is_none();
        let proof = match (self.ownership(cname), &aim) {
            (Some(ownership), _) if !is_foreign_tunnel => Some(Proof::Owned(ownership)),
            (None, Some(CnameTarget::Ours(_))) if !self.may_be_of_external_dns() => {
                Some(Proof::PointsAtManagedTunnel)
            }
            _ => None,
        };
        proof.or_else(|| adopter.cloned().map(Proof::Adoption)).ok_or_else(|| {
            if is_foreign_tunnel {
                "its CNAME points at a tunnel that kflare does not manage".to_owned()
            } else {
                "it has a CNAME that kflare did not create".to_owned()
            }
        })
    }

    fn serve(&self, tunnel: &TunnelName, adopter: Option<&OwnerKey>) -> (HostOutcome, Vec<RecordWrite>) {
        let target = tunnel_target(&tunnel.id);
        let wanted = DesiredRecord {
            kind: "CNAME",
            name: self.host.clone(),
            content: target.clone(),
            proxied: true,
            comment: self.comment(tunnel, self.host),
            tags: self.tags(),
            other: Map::new(),
        };
        let cname = self.addresses().iter().find(|record| record.kind == "CNAME");
        // A new host gets two records, and a vector would start with room for four.
        let mut writes = Vec::with_capacity(if cname.is_none() { 2 } else { 0 });
        let proof = match cname {
            Some(cname) => match self.claim(cname, adopter) {
                Err(why) => return (HostOutcome::Conflict(why), Vec::new()),
                Ok(proof) => {
                    let points_there = cname.tunnel().as_deref() == Some(&tunnel.id.to_ascii_lowercase());
                    let fields = wanted.difference(cname, points_there);
                    writes.extend(RecordWrite::update(cname, fields, &proof));
                    proof
                }
            },
            None => match self.free(adopter) {
                Err(why) => return (HostOutcome::Conflict(why), Vec::new()),
                Ok((proof, removals)) => {
                    writes.extend(removals);
                    writes.push(RecordWrite::Create(wanted));
                    proof
                }
            },
        };
        writes.extend(self.owner_record_writes(tunnel, &proof));
        (HostOutcome::Served, writes)
    }

    /// Checks whether a CNAME may be created for a host that has none. Returns the proof and the deletions needed
    /// first.
    fn free(&self, adopter: Option<&OwnerKey>) -> Result<(Proof, Vec<RecordWrite>), String> {
        let addresses = self.addresses();
        let foreign_owner_record =
            self.owner_records().iter().find(|(_, txt)| !self.scope.is_our_name(&txt.tunnel));
        let owned =
            self.own_owner_records().next().map(|txt| Proof::Owned(Ownership::Record(txt.id.clone())));
        match (adopter, addresses.first(), foreign_owner_record) {
            (Some(key), ..) => {
                let proof = Proof::Adoption(key.clone());
                let removals =
                    addresses.iter().map(|record| RecordWrite::delete(record, proof.clone())).collect();
                Ok((proof, removals))
            }
            (None, Some(address), _) => {
                Err(format!("it has a record of type {} that kflare did not create", address.kind))
            }
            (None, None, Some((_, txt))) if owned.is_none() => Err(format!(
                "its ownership TXT record names tunnel {:?}, which kflare does not manage",
                txt.tunnel
            )),
            (None, None, _) => Ok((owned.unwrap_or(Proof::OwnerRecord), Vec::new())),
        }
    }

    /// Returns the writes that leave the host with exactly one ownership TXT record of kflare's.
    fn owner_record_writes(&self, tunnel: &TunnelName, proof: &Proof) -> Vec<RecordWrite> {
        let hashed = self.scope.hashes_wildcards && self.host.starts_with("*.");
        let name = owner_record::name(self.host, &self.scope.zone.name, hashed);
        let content = owner_record::content(&name, self.host, &tunnel.name);
        let comment = self.comment(tunnel, &name);
        let wanted = DesiredRecord {
            kind: "TXT",
            name,
            content,
            proxied: false,
            comment,
            tags: self.tags(),
            other: Map::new(),
        };
        let fields = |record: &LiveRecord, txt: &OwnerRecord| {
            wanted.difference(record, txt.tunnel == tunnel.name && record.name == wanted.name)
        };
        let own = |txt: &OwnerRecord| self.scope.is_our_name(&txt.tunnel);
        // Keep kflare's record that needs the fewest changes. If there is none, take over another owner's record
        // together with its CNAME.
        let best = self
            .owner_records()
            .iter()
            .min_by_key(|(record, txt)| (!own(txt), fields(record, txt).len(), record.id.clone()));
        let Some((kept, txt)) = best else { return vec![RecordWrite::Create(wanted)] };
        let why = if own(txt) { &Proof::OwnerRecord } else { proof };
        let others = self.own_owner_records().filter(|record| record.id != kept.id);
        RecordWrite::update(kept, fields(kept, txt), why)
            .into_iter()
            .chain(others.map(|record| RecordWrite::delete(record, Proof::OwnerRecord)))
            .collect()
    }

    fn delete_owner_records(&self) -> Vec<RecordWrite> {
        self.own_owner_records().map(|record| RecordWrite::delete(record, Proof::OwnerRecord)).collect()
    }

    fn let_go(&self) -> Vec<RecordWrite> {
        let cname = self.addresses().iter().find(|record| record.kind == "CNAME");
        let proven = cname.and_then(|cname| {
            let proof = Proof::Unneeded(self.ownership(cname)?, self.aim(cname)?);
            Some(RecordWrite::delete(cname, proof))
        });
        proven.into_iter().chain(self.delete_owner_records()).collect()
    }

    fn attributes(&self) -> Option<&RecordAttributes> {
        match self.scope.desired_hosts.hosts.get(self.host)? {
            DesiredHost::Serve { attributes, .. } => Some(attributes),
            DesiredHost::LetGo | DesiredHost::Retain | DesiredHost::Freeze => None,
        }
    }

    fn tags(&self) -> Option<BTreeSet<String>> {
        self.attributes()?.tags.clone()
    }

    fn comment(&self, tunnel: &TunnelName, name: &str) -> Option<String> {
        if let Some(own) = self.attributes().and_then(|attributes| attributes.comment.clone()) {
            return Some(truncated(own, self.scope.comment_characters_max));
        }
        let variables = Variables { tunnel_name: &tunnel.name, tunnel_id: &tunnel.id, hostname: name };
        self.scope.comments.map(|template| template.render(variables, self.scope.comment_characters_max))
    }
}

impl fmt::Display for HostPlan {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.outcome {
            HostOutcome::Served | HostOutcome::Shared(_) => write!(f, "{} served", self.host),
            HostOutcome::Conflict(why) => write!(f, "{} conflict: {why}", self.host),
            HostOutcome::Rejected(why) => write!(f, "{} rejected: {why}", self.host),
            HostOutcome::Claimed { is_elsewhere: false } => write!(f, "{} claimed by a DNSRecord", self.host),
            HostOutcome::Claimed { is_elsewhere: true } => {
                write!(f, "{} claimed by a DNSRecord that points elsewhere", self.host)
            }
            HostOutcome::Frozen => write!(f, "{} unchanged", self.host),
            HostOutcome::LetGo { is_derived: false } => write!(f, "{} released", self.host),
            HostOutcome::LetGo { is_derived: true } => {
                write!(f, "{} released, no {OWNER} lists it", self.host)
            }
            HostOutcome::Waiting => {
                write!(f, "{} release postponed, not every {OWNER} could be read", self.host)
            }
        }?;
        self.writes.iter().try_for_each(|one| write!(f, "\n  {one}"))
    }
}
