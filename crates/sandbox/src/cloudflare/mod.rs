//! An in-memory simulation of the Cloudflare v4 API, as a tower service.
//!
//! Covers the response envelope, authentication, rate limits, accounts, zones, DNS records, tunnels and the products
//! in [`PRODUCTS`]. It is written from the behaviour of the real API and is independent of the clients that call it.

mod access;
mod account;
mod addresses;
mod call;
pub mod conformance;
mod control;
mod dns;
mod envelope;
mod gateway;
mod hold;
pub mod multipart;
mod objects;
mod plan;
pub mod products;
mod query;
mod rate_limit;
pub mod route;
pub mod service;
mod state;
mod subscription;
mod switches;
mod token;
mod token_calls;
mod tunnel;
mod user;
mod zone;
mod zone_calls;
mod zone_filter;

use std::fmt;
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};
use std::time::Duration;

use jiff::Timestamp;
use serde_json::Value;

pub use self::addresses::{bucket_id, workers_subdomain};
pub use self::conformance::{Checked, SchemaViolation, Side, ViolationKind};
pub use self::envelope::{ApiError, ApiErrors, Link, Source};
pub use self::objects::{ACCOUNT_PHASE, CloudObject, PRODUCTS, examples, is_zone_scoped, key_field};
pub use self::plan::Plan;
pub use self::service::{CloudflareService, STALE_FOR};
pub use self::state::{CLIENT_HEADER, Change, ChangeKind, OUT_OF_BAND, ObjectKind};
pub use self::switches::{
    BatchErrorDetail, CoexistenceCode, ContentBesideData, IdenticalCode, InnerWildcard, Lag, NotEntitled,
    PrivateProxied, RateLimitCode, Switches, TokenSwitches, TooLarge, Unconfigured, UnknownZone,
    VerifyInactive,
};
pub use self::token::{Permission, PermissionGroup, Scope, Token, TokenKind, TokenStatus, UnknownPermission};
pub use self::token_calls::group_id;

use self::account::Account;
use self::call::Actor;
use self::conformance::SchemaChecker;
use self::state::World;
use self::zone::{Lapse, Zone};
use crate::clock::Clock;
use crate::fault::Faults;
use crate::request_log::RequestLog;
use crate::stale_reads::Recall;

/// The Cloudflare API of one simulated world. Clones share it.
#[derive(Clone, Debug)]
pub struct Cloudflare {
    shared: Arc<Shared>,
}

/// What the handle and the service share.
struct Shared {
    clock: Clock,
    faults: Faults,
    log: RequestLog,
    world: Mutex<World>,
    recall: Recall<service::Answer>,
    /// Only where somebody tests: see [`Cloudflare::hold_to_schemas`].
    witness: OnceLock<SchemaChecker>,
}

impl fmt::Debug for Shared {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Cloudflare").finish_non_exhaustive()
    }
}

impl Shared {
    /// The world as it is now, with what was held back for too long.
    fn world(&self) -> MutexGuard<'_, World> {
        let mut world = self.world.lock().unwrap_or_else(PoisonError::into_inner);
        let now = self.clock.now();
        world.commit_overdue(now);
        products::advance(&mut world, now);
        world
    }
}

impl Cloudflare {
    /// An empty world with the default switches; the seed decides every id.
    #[must_use]
    pub fn new(clock: Clock, seed: u64) -> Self {
        Self::with_switches(clock, seed, Switches::default())
    }

    /// An empty world with these switches.
    #[must_use]
    pub fn with_switches(clock: Clock, seed: u64, switches: Switches) -> Self {
        let shared = Shared {
            clock,
            faults: Faults::default(),
            log: RequestLog::default(),
            world: Mutex::new(World::new(seed, switches)),
            recall: Recall::default(),
            witness: OnceLock::new(),
        };
        Self { shared: Arc::new(shared) }
    }

    /// The API itself.
    #[must_use]
    pub fn service(&self) -> CloudflareService {
        CloudflareService::new(self)
    }

    /// The faults of this world.
    #[must_use]
    pub fn faults(&self) -> &Faults {
        &self.shared.faults
    }

    /// The log of this world.
    #[must_use]
    pub fn log(&self) -> &RequestLog {
        &self.shared.log
    }

    /// From now on every answer, and every request of kflare's, is held against the facts of the real API. What does not
    /// fit is kept for [`Cloudflare::take_violations`]; nothing is answered otherwise.
    pub fn hold_to_schemas(&self) {
        self.shared.witness.get_or_init(SchemaChecker::default);
    }

    /// What did not fit since the last time, oldest first (the first hundred).
    #[must_use]
    pub fn take_violations(&self) -> Vec<SchemaViolation> {
        self.shared.witness.get().map(SchemaChecker::take).unwrap_or_default()
    }

    /// The listed exceptions to the schemas that nothing has needed so far, if requests are checked.
    #[must_use]
    pub fn unused_schema_exceptions(&self) -> Option<Vec<String>> {
        self.shared.witness.get().map(SchemaChecker::unused)
    }

    /// How much was held against the facts so far.
    #[must_use]
    pub fn checked(&self) -> Checked {
        self.shared.witness.get().map(SchemaChecker::checked).unwrap_or_default()
    }

    /// The current switches.
    #[must_use]
    pub fn switches(&self) -> Switches {
        self.world().switches.clone()
    }

    /// Changes the switches from now on.
    pub fn set_switches(&self, switches: Switches) {
        self.world().switches = switches;
    }

    fn world(&self) -> MutexGuard<'_, World> {
        self.shared.world()
    }
}

/// Setting the scene: without log, faults, credentials or limits.
impl Cloudflare {
    /// Adds a standard account. `id` has 32 lower-case hexadecimal digits.
    pub fn add_account(&self, id: &str, name: &str) {
        let accounts = &mut self.world().accounts;
        let number = accounts.get(id).map_or(accounts.len() + 1, |known| known.number);
        accounts.insert(id.to_owned(), Account::new(id, name, number, self.shared.clock.now()));
    }

    /// Makes an account an Enterprise account, whose new zones are Enterprise zones. False: no such account.
    pub fn set_enterprise(&self, account_id: &str) -> bool {
        self.set_new_zone_plan(account_id, Plan::Enterprise)
    }

    /// Gives an account's new zones this plan, as if each were paid for at once. False: no such account.
    pub fn set_new_zone_plan(&self, account_id: &str, plan: Plan) -> bool {
        let mut world = self.world();
        world.accounts.get_mut(account_id).map(|account| account.new_zone_plan = plan).is_some()
    }

    /// Adds a token and gives back its id.
    pub fn add_token(&self, secret: &str, token: Token) -> String {
        let now = self.shared.clock.now();
        let mut world = self.world();
        let id = world.ids.next();
        world.credentials.insert(access::key_of(secret), token_calls::scene_credential(&id, token, now));
        id
    }

    /// Adds a token with an ID of the caller's, so that what is made later has the same IDs as without it.
    pub fn add_token_as(&self, id: &str, secret: &str, token: Token) {
        let credential = token_calls::scene_credential(id, token, self.shared.clock.now());
        self.world().credentials.insert(access::key_of(secret), credential);
    }

    /// Changes a token's status. False: no such token.
    pub fn set_token_status(&self, secret: &str, status: TokenStatus) -> bool {
        let mut world = self.world();
        let credential = world.credentials.get_mut(&access::key_of(secret));
        credential.map(|credential| credential.token.status = status).is_some()
    }

    /// Makes a token expire this long from now, rounded down to a second as in the API. False: no such token.
    pub fn expire_token_in(&self, secret: &str, duration: Duration) -> bool {
        let end = self.shared.clock.now().checked_add(duration);
        let end = end.and_then(|end| Timestamp::from_second(end.as_second())).unwrap_or(Timestamp::MAX);
        let mut world = self.world();
        let credential = world.credentials.get_mut(&access::key_of(secret));
        credential.map(|credential| credential.token.expires_on = Some(end)).is_some()
    }

    /// Replaces what a token may do and where; its id stays. False: no such token.
    pub fn set_token(&self, secret: &str, token: Token) -> bool {
        let mut world = self.world();
        let credential = world.credentials.get_mut(&access::key_of(secret));
        credential.map(|credential| credential.token = token).is_some()
    }

    /// Removes a token. False: no such token.
    pub fn remove_token(&self, secret: &str) -> bool {
        self.world().credentials.remove(&access::key_of(secret)).is_some()
    }

    /// Adds a pending zone and gives back its id. Nothing is refused: two zones may have one name.
    /// Unicode and upper case become what the API stores.
    pub fn add_zone(&self, account_id: &str, name: &str, plan: Plan) -> String {
        let now = self.shared.clock.now();
        let name = dns::name::domain(name).unwrap_or_else(|| name.to_owned());
        let mut world = self.world();
        let mut zone = Zone::new(world.ids.next(), world.ids.next(), account_id, &name, now);
        zone.plan = plan;
        let id = zone.id.clone();
        world.zones.insert(id.clone(), zone);
        world.note_zone(now, &Actor::out_of_band(), &id, None);
        id
    }

    /// Changes a zone's plan at once, even if the zone is pending. False: no such zone.
    pub fn set_plan(&self, zone_id: &str, plan: Plan) -> bool {
        self.change_zone(zone_id, |zone| (zone.plan, zone.pending_plan) = (plan, None))
    }

    /// Makes a zone active, as the registrar's delegation does. False: no such zone.
    pub fn activate_zone(&self, zone_id: &str) -> bool {
        let now = self.shared.clock.now();
        self.change_zone(zone_id, |zone| {
            zone.lapse = None;
            zone.activated_on.get_or_insert(now);
            zone.plan = zone.pending_plan.take().unwrap_or(zone.plan);
        })
    }

    /// Makes a zone `moved`: its domain's name servers point elsewhere. False: no such zone.
    pub fn move_zone(&self, zone_id: &str) -> bool {
        let now = self.shared.clock.now();
        self.change_zone(zone_id, |zone| {
            zone.lapse = Some(Lapse::Moved);
            // Only a zone that has been active can move.
            zone.activated_on.get_or_insert(now);
        })
    }

    /// Makes a zone that has been active `pending` again. It keeps its `activated_on`. False: no such zone.
    pub fn deactivate_zone(&self, zone_id: &str) -> bool {
        let has_been_active = self.world().zones.get(zone_id).map(|zone| zone.activated_on.is_some());
        match has_been_active {
            Some(true) => self.change_zone(zone_id, |zone| zone.lapse = Some(Lapse::Pending)),
            Some(false) => true,
            None => false,
        }
    }

    /// Pauses a zone or resumes it. False: no such zone.
    pub fn pause_zone(&self, zone_id: &str, is_paused: bool) -> bool {
        self.change_zone(zone_id, |zone| zone.paused = is_paused)
    }

    fn change_zone(&self, zone_id: &str, change: impl FnOnce(&mut Zone)) -> bool {
        let now = self.shared.clock.now();
        self.world().change_zone(now, &Actor::out_of_band(), zone_id, change).is_some()
    }

    /// Removes a zone with its records. False: no such zone.
    pub fn remove_zone(&self, zone_id: &str) -> bool {
        let now = self.shared.clock.now();
        self.world().drop_zone(now, &Actor::out_of_band(), zone_id)
    }

    /// Merges into a record like PATCH, behind everyone's back. False: no such record, or refused.
    pub fn edit_record(&self, zone_id: &str, record_id: &str, merge: Value) -> bool {
        self.try_edit_record(zone_id, record_id, merge).is_ok()
    }

    /// The same, with the reason for a refusal.
    pub fn try_edit_record(&self, zone_id: &str, record_id: &str, merge: Value) -> Result<(), ApiErrors> {
        let now = self.shared.clock.now();
        let actor = Actor::out_of_band();
        self.world().at_desk(zone_id, now, &actor, |desk| desk.merge(record_id, &merge).map(drop))?;
        Ok(())
    }

    /// Removes a record behind everyone's back. False: no such record.
    pub fn remove_record(&self, zone_id: &str, record_id: &str) -> bool {
        let now = self.shared.clock.now();
        let actor = Actor::out_of_band();
        self.world().at_desk(zone_id, now, &actor, |desk| desk.remove(record_id).map(drop)).is_ok()
    }

    /// Creates a record behind everyone's back, validated like POST, and gives back its id.
    pub fn put_record(&self, zone_id: &str, body: Value) -> Result<String, ApiErrors> {
        let now = self.shared.clock.now();
        let actor = Actor::out_of_band();
        let id = self
            .world()
            .at_desk(zone_id, now, &actor, |desk| desk.create(&body).map(|record| record.id.clone()))?;
        Ok(id)
    }

    /// Carries out now what late-commit faults hold back.
    pub fn commit_late(&self) {
        let now = self.shared.clock.now();
        self.world().commit_late(now, None);
    }
}

/// Raw facts, for tests, scenarios and checkers.
impl Cloudflare {
    /// Every account as the API answers it, by id.
    #[must_use]
    pub fn accounts(&self) -> Vec<Value> {
        self.world().accounts.values().map(Account::object).collect()
    }

    /// An account's Zero Trust organization as the API answers it, or `None` if Zero Trust is not enabled.
    #[must_use]
    pub fn access_organization(&self, account_id: &str) -> Option<Value> {
        let world = self.world();
        (!world.switches.zero_trust_disabled).then(|| products::access::organization_of(&world, account_id))
    }

    /// Every zone as the API answers it, by name and id. Names are in Punycode here, like those of records.
    #[must_use]
    pub fn zones(&self) -> Vec<Value> {
        let now = self.shared.clock.now();
        let world = self.world();
        let mut zones: Vec<&Zone> = world.zones.values().collect();
        zones.sort_by(|a, b| (&a.name, &a.id).cmp(&(&b.name, &b.id)));
        zones.into_iter().map(|zone| world.zone_object(zone, now)).collect()
    }

    /// A zone's records as the API answers them, by name, type, content and id.
    #[must_use]
    pub fn records(&self, zone_id: &str) -> Vec<Value> {
        self.world().zones.get(zone_id).map(|zone| zone.records.sorted_values()).unwrap_or_default()
    }

    /// What a record would be stored as in place of `own_id`, or beside what is there, and why the API would refuse it.
    /// Nothing is changed.
    pub fn judge_record(
        &self,
        zone_id: &str,
        own_id: Option<&str>,
        body: &Value,
    ) -> Result<Value, ApiErrors> {
        let now = self.shared.clock.now();
        self.world().judge_record(zone_id, own_id, body, now)
    }

    /// A token by its secret.
    #[must_use]
    pub fn token(&self, secret: &str) -> Option<Token> {
        let world = self.world();
        world.credentials.get(&access::key_of(secret)).map(|credential| credential.token.clone())
    }

    /// How many records a zone has.
    #[must_use]
    pub fn record_count(&self, zone_id: &str) -> usize {
        self.world().zones.get(zone_id).map_or(0, |zone| zone.records.len())
    }

    /// Every record with its zone's name, sorted by that and then like [`Cloudflare::records`].
    #[must_use]
    pub fn records_anywhere(&self) -> Vec<(String, Value)> {
        let world = self.world();
        let mut zones: Vec<&Zone> = world.zones.values().collect();
        zones.sort_by(|a, b| (&a.name, &a.id).cmp(&(&b.name, &b.id)));
        zones
            .into_iter()
            .flat_map(|zone| {
                let name = zone.name.to_string();
                zone.records.sorted_values().into_iter().map(move |record| (name.clone(), record))
            })
            .collect()
    }

    /// The changes of all objects so far, oldest first (the last 200,000).
    #[must_use]
    pub fn history(&self) -> Vec<Change> {
        self.world().history.changes()
    }
}
