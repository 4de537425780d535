//! Chooses the reads that show the way of some hosts. Each depends on the responses to the earlier ones.

use std::collections::{BTreeMap, BTreeSet};

use cf_api::request::{Method, Request};
use kinds::hooks::access_application::split;
use kinds::names::routing::{
    APPLICATION_KIND, BALANCER_KIND, CONFIGURATION_KIND, GROUP_KIND, POLICY_KIND, POOL_KIND, PROVIDER_KIND,
    RECORD_KIND, TUNNEL_KIND,
};
use kinds::table::Paging;
use model::dns::host::matches_pattern;
use model::finding::Step;
use model::placeholder::is_placeholder_id;
use model::resources::zone_kind;
use resources::shape::inventory::ObjectList;
use routing::reconcile::ALL_TUNNELS_PAGE;

use super::state::{Destination, Live, Logins, Subject, Zone, tunnel_of};
use super::wanted::{Credential, Wanted};
use crate::checked::Unread;
use crate::policies::Listed;
use crate::resource::PoolOrigin;
use crate::site::Product;

/// Stands for the Zero Trust organization among an account's applications, because it has no kind of its own.
const ORGANIZATION: &str = "organization";

/// One list or object to read.
#[derive(Debug)]
pub struct LiveRead {
    /// For a list, the request for its first page.
    pub request: Request,
    /// Set for a list.
    pub paging: Option<Paging>,
    /// The positions of the credentials to try, until one has the permission.
    pub credentials: Vec<usize>,
    pub(super) subject: Subject,
    /// What is unknown if it fails, and what it is called in a message.
    pub(super) unread: Unread,
    /// Whether no manifest needs the permission for it, so that its lack is not reported.
    pub(super) is_optional: bool,
}

impl LiveRead {
    /// The kind of its objects, and the ID of their parent.
    #[must_use]
    pub fn collection(&self) -> (&'static str, String) {
        (self.subject.kind, self.subject.parent.clone())
    }
}

/// The reads of one round.
struct Round<'r> {
    live: &'r Live,
    wanted: &'r Wanted,
    reads: BTreeMap<Subject, LiveRead>,
}

impl Live {
    /// Starts with nothing known. With `is_predicted`, the responses will include the writes of a dry run.
    #[must_use]
    pub fn new(wanted: &Wanted, is_predicted: bool) -> Self {
        let unusable = |why: &String| Unread { step: Step::Zone, zone: None, message: why.clone() };
        let has_all_zones = wanted.unusable.is_empty()
            && !wanted.hosts.is_empty()
            && wanted.credentials.iter().any(|credential| !credential.has_only_sites);
        // An address of a site that cannot be read is no fault.
        let unread =
            if wanted.hosts.is_empty() { Vec::new() } else { wanted.unusable.iter().map(unusable).collect() };
        let mut live = Self { unread, is_predicted, has_all_zones, ..Self::default() };
        live.has_all_logins = wanted.has_all_logins;
        for Credential { account, accounts, .. } in &wanted.credentials {
            live.accounts.extend(accounts.iter().map(|name| (name.clone(), account.clone())));
        }
        live
    }

    /// Returns the reads that are needed next. All of them must have [ended](Self::end) before the next call.
    #[must_use]
    pub fn reads(&self, wanted: &Wanted) -> Vec<LiveRead> {
        let mut round = Round { live: self, wanted, reads: BTreeMap::new() };
        // Each stage waits for the earlier ones, so that no list is read for a way that turns out to end elsewhere.
        let stages = [Round::zones, Round::records, Round::ways, Round::tunnels, Round::sites, Round::logins];
        let of_logins = [Round::zones, Round::logins, Round::records, Round::ways];
        let stages = match wanted.hosts.is_empty() {
            _ if wanted.has_all_logins => &of_logins[..],
            true => &stages[4..],
            false => &stages[..],
        };
        for stage in stages {
            if round.reads.is_empty() {
                stage(&mut round);
            }
        }
        round.reads.into_values().collect()
    }

    fn has_read(&self, kind: &'static str, parent: &str) -> bool {
        self.asked.get(&Subject::list(kind, parent)) == Some(&true)
    }
}

impl Subject {
    pub(super) fn list(kind: &'static str, parent: &str) -> Self {
        Self { kind, parent: parent.to_owned(), id: None, credential: None }
    }

    fn one(kind: &'static str, parent: &str, id: &str) -> Self {
        Self { id: Some(id.to_owned()), ..Self::list(kind, parent) }
    }

    pub(super) fn is_organization(&self) -> bool {
        self.kind == APPLICATION_KIND && self.id.as_deref() == Some(ORGANIZATION)
    }
}

impl Round<'_> {
    /// Adds a read, unless it was made already. `what` names its objects in a message.
    fn add(
        &mut self,
        subject: Subject,
        account: &str,
        credentials: Vec<usize>,
        (step, what): (Step, String),
    ) -> Option<&mut LiveRead> {
        // Only a dry run knows the objects that it has created.
        let is_new = subject.id.iter().chain([&subject.parent]).any(|id| is_placeholder_id(id));
        if self.live.asked.contains_key(&subject) || is_new && !self.live.is_predicted {
            return None;
        }
        let kind = kinds::kind(subject.kind)?;
        let list = ObjectList::all(kind, account, &subject.parent).pop()?;
        let (request, paging) = match &subject.id {
            _ if subject.is_organization() => {
                (Request::new(Method::Get, kind.parent_read?.path, &[account]).ok()?, None)
            }
            Some(id) => (list.get(kind.routes.item, id)?, None),
            None if kind.name == TUNNEL_KIND => (list.request()?.0, Some(Paging::Pages(ALL_TUNNELS_PAGE))),
            None => list.request()?,
        };
        let unread = Unread { step, zone: None, message: what };
        let read =
            LiveRead { request, paging, credentials, subject: subject.clone(), unread, is_optional: true };
        Some(self.reads.entry(subject).or_insert(read))
    }

    /// Adds a read of an account's objects, whose failure is reported.
    fn require(
        &mut self,
        subject: Subject,
        is_used: impl Fn(&Credential) -> bool,
        unread: (Step, String),
    ) -> Option<&mut LiveRead> {
        let account = subject.parent.clone();
        let read = self.add(subject, &account, self.wanted.of_account(&account, is_used), unread)?;
        read.is_optional = false;
        Some(read)
    }

    fn add_in_zone(&mut self, kind: &'static str, zone: &Zone, is_required: bool) {
        let (step, what) = match kind {
            RECORD_KIND => (Step::DNS, "records"),
            _ => (Step::Balancer, "load balancers"),
        };
        let unread = (step, format!("the {what} of {}", zone.name));
        let subject = Subject::list(kind, &zone.id);
        if let Some(read) = self.add(subject, &zone.account, zone.credentials.clone(), unread) {
            read.unread.zone = Some(zone.name.clone());
            read.is_optional &= !is_required;
        }
    }

    fn zones(&mut self) {
        let credentials = self.wanted.credentials.iter().enumerate();
        for (position, Credential { account, .. }) in credentials.filter(|(_, used)| !used.has_only_sites) {
            let subject = Subject { credential: Some(position), ..Subject::list(zone_kind(), account) };
            if let Some(read) = self.add(subject, account, vec![position], (Step::Zone, "the zones".into())) {
                read.is_optional = false;
            }
        }
    }

    fn records(&mut self) {
        let mut used: BTreeMap<&str, (&Zone, bool)> = BTreeMap::new();
        for (host, asks_for_record) in &self.wanted.hosts {
            for (depth, zone) in self.live.zones_of(host).into_iter().enumerate() {
                used.entry(&zone.id).or_insert((zone, false)).1 |= *asks_for_record && depth == 0;
            }
        }
        for zone in self.live.zones_of_applications() {
            used.entry(&zone.id).or_insert((zone, false));
        }
        for (zone, is_required) in used.into_values() {
            self.add_in_zone(RECORD_KIND, zone, is_required);
        }
        for zone in self.wanted.balanced.iter().flat_map(|host| self.live.zones_of(host)) {
            self.add_in_zone(BALANCER_KIND, zone, true);
        }
    }

    /// Returns where the hosts lead, each with its zone.
    fn destinations<'l>(
        live: &'l Live,
        wanted: &'l Wanted,
    ) -> impl Iterator<Item = (&'l Zone, Destination<'l>)> {
        wanted.hosts.keys().filter_map(|host| {
            let zone = live.zone_of(host)?;
            Some((zone, live.resolve(zone, host).destination))
        })
    }

    /// Adds the records of aliases, and the pools of load balancers.
    fn ways(&mut self) {
        // A login is without effect on a record that is not proxied, unless somebody's load balancer answers in its place.
        for host in &self.wanted.with_login {
            if let Some(zone) = self.live.zone_of(host)
                && self.live.resolve(zone, host).is_proxied == Some(false)
            {
                self.add_in_zone(BALANCER_KIND, zone, false);
            }
        }
        for (zone, destination) in Self::destinations(self.live, self.wanted) {
            match destination {
                Destination::Unknown(other) if other.id != zone.id => {
                    self.add_in_zone(RECORD_KIND, other, false)
                }
                Destination::Balancer(_) => {
                    let subject = Subject::list(POOL_KIND, &zone.account);
                    self.require(
                        subject,
                        |credential| credential.has_pools,
                        (Step::Balancer, "the pools".into()),
                    );
                }
                _ => {}
            }
        }
    }

    /// Returns the account and the ID of each tunnel that a host's record or pool points at.
    fn reached<'l>(live: &'l Live, wanted: &'l Wanted) -> BTreeSet<(&'l str, &'l str)> {
        let mut reached = BTreeSet::new();
        for (zone, destination) in Self::destinations(live, wanted) {
            let account = zone.account.as_str();
            match destination {
                Destination::Tunnel(id) => drop(reached.insert((account, id))),
                Destination::Balancer(balancer) => {
                    let listed = balancer.pools.iter().chain([&balancer.fallback]);
                    let pools = listed.filter_map(|pool| live.pools.get(account)?.get(pool.id()?));
                    for (origin, _) in pools.flat_map(|(_, pool)| &pool.origins) {
                        if let PoolOrigin::Address(address) = origin {
                            reached.extend(tunnel_of(address).map(|id| (account, id)));
                        }
                    }
                }
                _ => {}
            }
        }
        reached
    }

    fn tunnels(&mut self) {
        let (live, wanted) = (self.live, self.wanted);
        let reached = Self::reached(live, wanted);
        let own = wanted.credentials.iter().flat_map(|credential| {
            let default_tunnel = wanted.default_tunnel.iter().take(credential.has_default_tunnel.into());
            credential
                .tunnels
                .iter()
                .chain(default_tunnel)
                .map(|id| (credential.account.as_str(), id.as_str()))
        });
        let own = BTreeSet::from_iter(own);
        let is_own = |id: &str| own.iter().any(|(_, other)| *other == id);
        for (account, id) in own.iter().chain(reached.iter().filter(|(_, id)| !is_own(id))).copied() {
            let has_it = |credential: &Credential| credential.tunnels.contains(id);
            let has_any =
                |credential: &Credential| credential.has_default_tunnel || !credential.tunnels.is_empty();
            // A failure to read another's tunnel leaves this cluster's links confirmed.
            let step = |step| if is_own(id) { step } else { Step::Origin };
            let list = Subject::list(TUNNEL_KIND, account);
            let mut add = |subject, credentials, unread| {
                if let Some(read) = self.add(subject, account, credentials, unread) {
                    read.is_optional &= !is_own(id);
                }
            };
            add(list, wanted.of_account(account, has_any), (step(Step::Tunnel), "the tunnels".into()));
            let is_used = wanted.tunnels.contains(id) || reached.iter().any(|(_, other)| *other == id);
            match live.tunnel(id) {
                _ if !live.has_read(TUNNEL_KIND, account) => {}
                // Cloudflare leaves out of the list what the token may not read.
                None => {
                    let subject = Subject::one(TUNNEL_KIND, account, id);
                    add(
                        subject,
                        wanted.of_account(account, has_it),
                        (step(Step::Tunnel), format!("tunnel {id}")),
                    );
                }
                Some(tunnel) if is_used && !tunnel.is_missing() => {
                    let unread = (step(Step::Route), format!("the rules of tunnel {}", tunnel.name));
                    add(Subject::list(CONFIGURATION_KIND, id), wanted.of_account(account, has_any), unread);
                }
                Some(_) => {}
            }
        }
    }

    fn sites(&mut self) {
        self.reads
            .extend(self.live.site_reads(self.wanted).into_iter().map(|read| (read.subject.clone(), read)));
    }

    /// Adds all that decides a login, in each account that has an application of the cluster, a zone of its hosts or an open address.
    fn logins(&mut self) {
        let (live, wanted) = (self.live, self.wanted);
        let has_any = |credential: &Credential| !credential.applications.is_empty();
        let managed =
            BTreeSet::from_iter(wanted.credentials.iter().filter(|one| has_any(one)).map(|one| &one.account));
        let zones = live
            .zones
            .values()
            .flatten()
            .filter(|zone| live.asked.contains_key(&Subject::list(RECORD_KIND, &zone.id)));
        let accounts = zones.map(|zone| &zone.account).chain(live.accounts_with_addresses(wanted));
        let mut accounts = BTreeSet::from_iter(accounts.chain(managed.iter().copied()));
        if wanted.has_all_logins {
            accounts.extend(wanted.credentials.iter().map(|credential| &credential.account));
        }
        for account in accounts {
            let mut subjects = vec![(Subject::list(APPLICATION_KIND, account), "the Access applications")];
            let mut for_others = Vec::new();
            if let Some(logins) = live.logins.get(account) {
                self.unlisted_applications(account, logins);
                let organization = Subject::one(APPLICATION_KIND, account, ORGANIZATION);
                subjects.extend(
                    (!wanted.has_all_logins).then_some((organization, "the Zero Trust organization")),
                );
                let needed = self.referenced(logins, false);
                for (kind, what) in self.referenced(logins, wanted.has_all_logins || wanted.has_all_policies)
                {
                    subjects.push((Subject::list(kind, account), what));
                    if !needed.contains_key(kind) {
                        for_others.push(kind);
                    }
                }
            }
            for (subject, what) in subjects {
                if let Some(read) = self.require(subject, has_any, (Step::Access, what.into())) {
                    // Each application in the list comes with its policies, and reports it if it cannot read the organization.
                    let is_covered = read.subject.kind == POLICY_KIND || read.subject.is_organization();
                    read.is_optional =
                        is_covered || for_others.contains(&read.subject.kind) || !managed.contains(account);
                }
            }
        }
    }

    /// Adds the cluster's applications that the list lacks. Cloudflare leaves out what the token may not read.
    fn unlisted_applications(&mut self, account: &str, logins: &Logins) {
        let credentials = self.wanted.credentials.iter().filter(|credential| credential.account == account);
        for (id, zone) in credentials.flat_map(|credential| &credential.applications) {
            if logins.applications.contains_key(id) {
                continue;
            }
            let subject = Subject::one(APPLICATION_KIND, account, id);
            let has_it = |credential: &Credential| credential.applications.contains_key(id);
            let read = self.require(subject, has_it, (Step::Access, format!("Access application {id}")));
            if let Some((read, request)) = read.zip(zone.as_ref().and_then(|zone| in_zone(zone, id))) {
                read.request = request;
            }
        }
    }

    /// Returns the kinds that the applications of the wanted hosts refer to, or those of all hosts.
    fn referenced(&self, logins: &Logins, of_all_hosts: bool) -> BTreeMap<&'static str, &'static str> {
        let hosts = &self.wanted.hosts;
        let is_wanted = |address: &String| {
            let pattern = split(address).0;
            of_all_hosts
                || hosts.contains_key(pattern)
                || Product::at(pattern).is_some()
                || pattern.contains('*') && hosts.keys().any(|host| matches_pattern(pattern, host, '.'))
        };
        let (mut has_policies, mut has_providers) = (false, false);
        let mut rules = Vec::from_iter(logins.directory.groups.values().map(|group| &group.value.rules));
        let all = logins.applications.values();
        for application in all.filter(|one| self.wanted.has_all_logins || one.addresses.keys().any(is_wanted))
        {
            has_providers |= !application.policies.providers.is_empty();
            for listed in &application.policies.listed {
                match listed {
                    Listed::Own(policy) => rules.push(&policy.rules),
                    Listed::Reusable(reference) => {
                        let policy = logins.directory.policy(reference);
                        // A dry run changes a policy only in its own list.
                        has_policies |= policy.is_none() || self.live.is_predicted;
                        rules.extend(policy.map(|policy| &policy.rules));
                    }
                }
            }
        }
        let has_groups = rules.iter().any(|rules| rules.groups().next().is_some());
        has_providers |= rules.iter().any(|rules| rules.names_provider());
        let kinds = [
            (has_policies, POLICY_KIND, "the Access policies"),
            (has_groups, GROUP_KIND, "the Access groups"),
            (has_providers, PROVIDER_KIND, "the login methods"),
        ];
        kinds.into_iter().filter(|(is_needed, ..)| *is_needed).map(|(_, kind, what)| (kind, what)).collect()
    }
}

/// The request for an application that belongs to a zone.
fn in_zone(zone: &str, id: &str) -> Option<Request> {
    let routes = kinds::kind(APPLICATION_KIND)?.routes.zone.as_ref()?;
    Request::new(Method::Get, routes.item, &[zone, id]).ok()
}
