//! Reads what Cloudflare has on the way of each host, for the host check, `kflare check` and `kflare plan`.

use std::collections::{BTreeMap, BTreeSet};

use cf_api::budget::Class;
use cf_api::error::{ApiError, Class as ErrorClass};
use cf_api::token::Secret;
use kinds::names::routing::{
    APPLICATION_KIND, BUCKET_KIND, PAGES_KIND, POOL_KIND, PUBLISHER_KIND, TUNNEL_KIND, WORKER_KIND,
};
use kinds::{Key, Kind, Resource};
use model::resources::{account_kind, zone_kind};
use model::{CredId, MemberId, Read, ReadFault, ReadResponse, ReadTarget, unexpected_response};
use routing::types::{DefaultTunnelAccess, RoutingConfig};
use tokio::time::Instant;
use trace::Facts;
use trace::live::{Credential, Live, LiveRead, Wanted};

use crate::cloudflare::{CallError, CallOptions, pages};
use crate::credentials::{Tokens, flag_token};
use crate::reconcile::Context;
use crate::reconcile::gather::{self, AccessSource};
use crate::reconcile::overlay::SimulatedWrites;
use crate::state::{Shared, State};
use crate::timings::deadline::{Parked, ReconcileTimer};

/// The label `controller` of its calls. The chart's alert for a rejected token leaves it out.
const CONTROLLER: &str = "hostcheck";

/// Which state of Cloudflare to read.
#[derive(Clone, Copy)]
pub(crate) enum View<'v> {
    /// The present one, with calls of this class.
    Present(Class),
    /// The one that a dry run has started from.
    Before(&'v SimulatedWrites),
    /// That one with the dry run's writes.
    After(&'v SimulatedWrites),
}

/// Reads the way of some hosts.
pub(crate) struct HostReader<'c> {
    context: &'c Context,
    wanted: Wanted,
    /// The token of each of the credentials in `wanted`.
    tokens: Vec<(CredId, Secret)>,
    /// The fault of each token whose further calls would only wait, or fail in the same way.
    stopped: BTreeMap<usize, ReadFault>,
    /// The number of calls so far.
    pub(crate) calls: u64,
}

/// Where a token comes from.
enum TokenSource {
    Account(AccessSource),
    Flag(Secret),
}

impl<'c> HostReader<'c> {
    pub(crate) fn new(context: &'c Context) -> Self {
        Self { context, wanted: Wanted::default(), tokens: Vec::new(), stopped: BTreeMap::new(), calls: 0 }
    }

    /// Adds the hosts of a cluster.
    pub(crate) fn add_hosts(&mut self, facts: &Facts) {
        self.wanted.add(facts);
        self.wanted.add_sites(facts);
    }

    /// Adds the Workers, Pages projects and buckets that an edit changes.
    pub(crate) fn add_changed_sites(&mut self, before: &Facts, after: &Facts) {
        self.wanted.add_changed_sites(before, after);
    }

    /// Adds the zones below the wildcards of its applications.
    pub(crate) fn add_wildcards(&mut self, facts: &Facts) {
        self.wanted.add_wildcards(facts);
    }

    /// Adds the zones whose MX records an edit changes.
    pub(crate) fn add_mail(&mut self, resources: &[(&'static Kind, Resource)], written: &BTreeSet<MemberId>) {
        self.wanted.add_mail(resources, written);
    }

    /// Also asks for the policies and groups of the logins that were made in the dashboard.
    pub(crate) const fn add_all_policies(&mut self) {
        self.wanted.has_all_policies = true;
    }

    /// Adds the tokens that a cluster uses for its hosts. `routing` has the default tunnel's, if the cluster's routes are not loaded.
    pub(crate) async fn add_tokens(&mut self, shared: &Shared, routing: Option<&RoutingConfig>) {
        let sources = if self.wanted.is_empty() { Vec::new() } else { sources(&shared.lock(), routing) };
        for found in sources {
            let token = match found {
                Ok((TokenSource::Flag(token), used)) => Ok((flag_token(), token, used)),
                Ok((TokenSource::Account(place), used)) => {
                    let access = gather::access(place, &self.context.credentials, Instant::now()).await;
                    if access.is_err() && used.has_only_sites {
                        continue;
                    }
                    access.map(|access| (access.cred, access.token, used)).map_err(|hold| hold.message)
                }
                Err(why) => Err(why),
            };
            match token {
                Ok((cred, token, used)) => self.add_token(cred, token, used),
                Err(why) => self.wanted.unusable.push(format!("cannot read an account: {why}")),
            }
        }
    }

    /// Asks for every login of the accounts, in place of the tunnels.
    pub(crate) const fn add_all_logins(&mut self) {
        self.wanted.has_all_logins = true;
    }

    /// Adds one token in place of those of a cluster, for each of its accounts and for `account`. It reads no Secret.
    pub(crate) fn add_given_token(
        &mut self,
        shared: &Shared,
        routing: Option<&RoutingConfig>,
        token: &Secret,
        account: Option<&str>,
    ) {
        let own = sources(&shared.lock(), routing).into_iter().flatten().map(|(_, used)| used);
        let given =
            account.map(|account| Credential { account: account.to_owned(), ..Credential::default() });
        for used in own.chain(given) {
            self.add_token(flag_token(), token.clone(), used);
        }
    }

    fn add_token(&mut self, cred: CredId, token: Secret, mut used: Credential) {
        let mut known = self.wanted.credentials.iter_mut().zip(&self.tokens);
        match known.find(|(other, (_, own))| {
            other.account == used.account && own.fingerprint() == token.fingerprint()
        }) {
            Some((other, _)) => {
                other.tunnels.append(&mut used.tunnels);
                other.applications.append(&mut used.applications);
                other.accounts.append(&mut used.accounts);
                other.has_only_sites &= used.has_only_sites;
                other.has_pools |= used.has_pools;
                other.has_default_tunnel |= used.has_default_tunnel;
            }
            None => {
                self.wanted.credentials.push(used);
                self.tokens.push((cred, token));
            }
        }
    }

    /// The lowest rate limit of the tokens, or 0 if none has one.
    pub(crate) fn limit(&self) -> u64 {
        let budgets = &self.context.shared.lock().budgets;
        let limits = self.tokens.iter().map(|(cred, _)| budgets.limit_of(cred));
        limits.filter(|limit| *limit > 0).min().unwrap_or_default()
    }

    /// Makes the reads one after the other, so that only one page is in memory.
    pub(crate) async fn read(&mut self, view: View<'_>) -> Live {
        let mut live = Live::new(&self.wanted, matches!(view, View::After(_)));
        loop {
            let reads = live.reads(&self.wanted);
            if reads.is_empty() {
                live.finish();
                return live;
            }
            for read in reads {
                let outcome = self.with_any_token(&read, view, &mut live).await;
                live.end(&read, outcome);
            }
        }
    }

    async fn with_any_token(
        &mut self,
        read: &LiveRead,
        view: View<'_>,
        live: &mut Live,
    ) -> Result<(), ReadFault> {
        let mut outcome = Err(unexpected_response());
        for position in &read.credentials {
            outcome = match (self.stopped.get(position), view) {
                (Some(fault), _) => Err(fault.clone()),
                (None, View::Present(class)) => self.present(read, *position, class, live).await,
                (None, View::Before(overlay)) => {
                    self.of_dry_run(read, *position, (overlay, false), live).await
                }
                (None, View::After(overlay)) => self.of_dry_run(read, *position, (overlay, true), live).await,
            };
            match &outcome {
                Err(ReadFault::Api(error)) if is_refused(error) => continue,
                Err(ReadFault::Api(error)) if !error.blocks_token() => {}
                Err(fault) => drop(self.stopped.insert(*position, fault.clone())),
                Ok(()) => {}
            }
            break;
        }
        outcome
    }

    fn timer(&self) -> ReconcileTimer {
        ReconcileTimer::start(self.context.reconcile_timeout, Parked::default())
    }

    async fn present(
        &mut self,
        read: &LiveRead,
        position: usize,
        class: Class,
        live: &mut Live,
    ) -> Result<(), ReadFault> {
        let (cloudflare, time, (cred, token)) =
            (&self.context.sender.cloudflare, &self.timer(), &self.tokens[position]);
        let options =
            CallOptions { class, time, send_by: None, veto: &|| None, controller: CONTROLLER, cred };
        let fault = |error| match error {
            CallError::Api(error) => ReadFault::Api(error),
            CallError::NoAnswer(cause) => ReadFault::Cause(cause),
        };
        let Some(paging) = read.paging else {
            self.calls += 1;
            live.fold(read, &cloudflare.call(token, &read.request, options).await.map_err(fault)?.result);
            return Ok(());
        };
        let mut pages = pages(read.request.clone(), paging);
        let mut next = Some(pages.first());
        while let Some(request) = next {
            self.calls += 1;
            let page = cloudflare.list(token, &request, options).await.map_err(fault)?;
            next = pages.next(page).map_err(|error| ReadFault::Api(error.into()))?;
            pages.take().iter().for_each(|object| live.fold(read, &object));
        }
        pages.finish().whole().map(drop).map_err(ReadFault::Api)
    }

    /// Shares the responses of a dry run, with or without its writes.
    async fn of_dry_run(
        &self,
        live_read: &LiveRead,
        position: usize,
        (overlay, has_writes): (&SimulatedWrites, bool),
        live: &mut Live,
    ) -> Result<(), ReadFault> {
        let ((cred, token), place) = (&self.tokens[position], live_read.collection());
        let read = Read {
            cred: cred.clone(),
            members: vec![MemberId { kind: place.0, key: Key::default() }],
            what: if live_read.paging.is_some() { ReadTarget::List } else { ReadTarget::Item },
            request: live_read.request.clone(),
            paging: live_read.paging,
            class: Class::User,
        };
        let written = if has_writes { overlay.answer_at(&place, &read) } else { None };
        let response = match written.or_else(|| overlay.recorded_response(&place, &read, has_writes)) {
            // Another token may have got a refusal, and each sees other zones.
            Some(ReadResponse::Failed(ReadFault::Api(error))) if is_refused(&error) => None,
            Some(_) if self.tokens.len() > 1 && place.0 == zone_kind() => None,
            known => known,
        };
        let response = match response {
            Some(response) => response,
            None => {
                let tokens = Tokens::from([(cred.clone(), token.clone())]);
                let response = self.context.sender.read(&read, "", &tokens, &self.timer()).await;
                let corrected = overlay.record_response(&place, &read, response.clone());
                if has_writes { corrected } else { response }
            }
        };
        match response {
            ReadResponse::One(object) => live.fold(live_read, &object),
            ReadResponse::Many { items, .. } => items.iter().for_each(|object| live.fold(live_read, &object)),
            ReadResponse::Failed(fault) => return Err(fault),
        }
        Ok(())
    }
}

/// Whether another token of the account may be allowed what this one was not.
fn is_refused(error: &ApiError) -> bool {
    error.may_lack_permission() || [ErrorClass::Unauthorized, ErrorClass::Forbidden].contains(&error.class())
}

/// Returns each token that the cluster uses on the way of a host, with what it uses it for.
fn sources(state: &State, routing: Option<&RoutingConfig>) -> Vec<Result<(TokenSource, Credential), String>> {
    let cache = &state.cache;
    let mut accounts: BTreeMap<Key, Credential> = BTreeMap::new();
    for kind in [zone_kind(), PUBLISHER_KIND, TUNNEL_KIND, APPLICATION_KIND, POOL_KIND] {
        for member in cache.all(kind) {
            let id = cache.external_id(kind, &member.key).map(str::to_owned);
            // A resource that was never written may be one that its account refuses. A Zone that has lost its zone was not.
            let has_id = |child: &MemberId| cache.external_id(child.kind, &child.key).is_some();
            let has_object =
                id.is_some() || kind == PUBLISHER_KIND || cache.children(kind, &member.key).any(has_id);
            let Some(account) = has_object.then(|| cache.account_of(&member)).flatten() else { continue };
            let used = accounts.entry(account).or_default();
            match (kind, id) {
                (TUNNEL_KIND, Some(id)) => drop(used.tunnels.insert(id)),
                (APPLICATION_KIND, Some(id)) => {
                    let zone = cache.references(&member).iter().find(|(kind, _)| *kind == zone_kind());
                    let zone = zone.and_then(|(kind, key)| cache.external_id(kind, key));
                    used.applications.insert(id, zone.map(str::to_owned));
                }
                _ => used.has_pools |= kind == POOL_KIND,
            }
        }
    }
    let mut all = Vec::new();
    let flags = state
        .routing
        .as_ref()
        .map(|index| &*index.settings().config)
        .or(routing)
        .and_then(|routing| routing.flags.as_ref());
    match flags.map(|flags| &flags.access) {
        Some(DefaultTunnelAccess::Given { account, token }) => {
            let used =
                Credential { account: account.clone(), has_default_tunnel: true, ..Credential::default() };
            all.push(Ok((TokenSource::Flag(token.clone()), used)));
        }
        Some(DefaultTunnelAccess::Account(name)) => {
            accounts.entry(Key::new("", name)).or_default().has_default_tunnel = true
        }
        Some(DefaultTunnelAccess::Unsaid) | None => {}
    }
    for site in [WORKER_KIND, PAGES_KIND, BUCKET_KIND].into_iter().flat_map(|kind| cache.all(kind)) {
        if cache.external_id(site.kind, &site.key).is_some()
            && let Some(account) = cache.account_of(&site)
        {
            accounts.entry(account).or_insert(Credential { has_only_sites: true, ..Credential::default() });
        }
    }
    let of_accounts = accounts.into_iter().filter_map(|(key, mut used)| {
        let place = gather::place(cache, kinds::kind(account_kind())?, &key);
        if place.is_err() && used.has_only_sites {
            return None;
        }
        used.accounts.insert(key.name.to_string());
        Some(place.map(|place| (Credential { account: place.account.clone(), ..used }, place)))
    });
    all.extend(of_accounts.map(|found| found.map(|(used, place)| (TokenSource::Account(place), used))));
    all
}
