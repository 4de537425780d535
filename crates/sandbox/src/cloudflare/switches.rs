//! Settings that select how the simulated Cloudflare API behaves where the real behaviour is uncertain.
//!
//! There is one switch for each point on which sources disagree or the documentation is silent. Each default follows
//! the most reliable source, regardless of what kflare's client sends.

use std::collections::BTreeSet;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::plan::Plan;

/// Cloudflare docs: bytes of a Worker on a paid plan.
const WORKER_SIZE_MAX: usize = 10 * 1024 * 1024;
/// The Access applications of an account, unless Cloudflare has raised that limit.
const APPLICATION_QUOTA: usize = 500;

/// How far a batch's error names the operation that failed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum BatchErrorDetail {
    /// The documentation names only "the first error".
    #[default]
    NotAtAll,
    /// `errors[0].source.pointer` is `/posts/3`.
    Pointer,
}

/// What a too large `per_page` does.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum TooLarge {
    /// 400.
    #[default]
    Refuse,
    /// The list's maximum is used in silence.
    Cap,
}

/// Which code a CNAME beside an address record is refused with.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum CoexistenceCode {
    /// 81053 for every pair.
    #[default]
    General,
    /// 81054 when a CNAME stands there, 81055 when an A does.
    Specific,
}

/// Which code a second record of the same type, name and content is refused with.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum IdenticalCode {
    /// "The record already exists" (older).
    Code81057,
    /// "An identical record already exists".
    #[default]
    Code81058,
}

/// What `proxied: true` on a private or reserved address does.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum PrivateProxied {
    /// 400 with 9003.
    #[default]
    Refuse,
    /// 200, and the record stays unproxied.
    StayUnproxied,
    /// 200, and the record is proxied, as in an account with Private Origins.
    Accept,
}

/// What `content` beside `data` does.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ContentBesideData {
    /// 400: the two are exclusive.
    #[default]
    Refuse,
    /// `content` is ignored (the API's own document calls it read-only for types with `data`).
    Ignore,
}

/// What a `*` in a label other than the first does.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum InnerWildcard {
    /// Stored as it is.
    #[default]
    Literal,
    /// 400 with 9000.
    Refuse,
}

/// How a zone id of the right shape that is unknown or not visible is answered.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum UnknownZone {
    /// 403 with 9109 "Invalid zone identifier".
    #[default]
    Forbidden,
    /// 404 with 7003.
    NotFound,
    /// 400 with 1001 (older products).
    Invalid,
}

/// The code of the gateway's 429.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum RateLimitCode {
    /// 10429.
    #[default]
    Code10429,
    /// 971.
    Code971,
}

/// How the verify endpoints answer for a token that is disabled or expired.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum VerifyInactive {
    /// 200 with its status (cloudflare API docs: `status` is active, disabled or expired).
    #[default]
    TellStatus,
    /// 401 with 1000, as for an unknown token.
    Refuse,
}

/// What is answered for the configuration of a tunnel that never got one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Unconfigured {
    /// 404 with 1055.
    NotFound,
    /// `config: null` and version 0, as recorded.
    #[default]
    VersionZero,
    /// An empty configuration, version 1.
    VersionOne,
}

/// How long a write needs until others see it. Zero: at once.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Lag {
    /// A new zone, record or KV namespace is missing from lists for this long.
    pub list_after_create: Duration,
    /// A new zone, record or KV namespace reads 404 for this long.
    pub read_after_create: Duration,
    /// A new token, or any token on a new zone, is refused with 403/10000 for this long.
    pub access_after_create: Duration,
}

/// Every behaviour that differs between sources.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Switches {
    /// 1,200 requests per 300 s and user (or account token), then a block of five minutes.
    pub rate_limit: bool,
    /// 200 requests per second from one address. Off: everything in one process has the same address.
    pub address_limit: bool,
    /// The code of a 429.
    pub rate_limit_code: RateLimitCode,
    /// `Ratelimit` always reports a nearly full quota and one second, as on a live account; else it counts down.
    pub rate_limit_header_constant: bool,
    /// How a failed batch names the culprit.
    pub batch_names_culprit: BatchErrorDetail,
    /// What a too large `per_page` does.
    pub too_large_per_page: TooLarge,
    /// TXT content that is sent without quotes gets them; else it is stored as it was sent.
    pub txt_quoted: bool,
    /// Which code coexistence rules use.
    pub coexistence_code: CoexistenceCode,
    /// Which code identical records get.
    pub identical_code: IdenticalCode,
    /// Private addresses and `proxied`.
    pub private_proxied: PrivateProxied,
    /// `content` and `data` in one request.
    pub content_beside_data: ContentBesideData,
    /// A `*` inside a name.
    pub inner_wildcard: InnerWildcard,
    /// A DS is refused unless an NS stands at the same name.
    pub ds_needs_ns: bool,
    /// Targets of CNAME, MX, NS, PTR and SRV are lower-cased; else their case is kept.
    pub lower_case_targets: bool,
    /// The full name of a record. Every write that includes it hangs, then gets 504 and is not applied.
    pub hang_record: Option<String>,
    /// Responses name an international zone in Punycode; else in Unicode.
    pub zone_names_punycode: bool,
    /// Unknown zones.
    pub unknown_zone: UnknownZone,
    /// The status of 7003 and 7000; sources say 400 and 404.
    pub routing_status: u16,
    /// Inactive tokens at the verify endpoints.
    pub verify_inactive: VerifyInactive,
    /// A new zone reads `initializing` for a moment; else `pending` at once.
    pub zone_status_initializing: bool,
    /// A new zone is active at once, as if its domain were already delegated to Cloudflare.
    #[serde(default)]
    pub zone_status_active: bool,
    /// Names that no zone may have: 403 with 1097.
    pub banned_names: BTreeSet<String>,
    /// How many records a zone may hold, whatever its plan: zones from before September 2024 hold more than new ones.
    pub record_quota: Option<usize>,
    /// The configuration of a tunnel that never got one.
    pub tunnel_unconfigured: Unconfigured,
    /// Several living tunnels may have one name, as in older accounts; else 409 with 1013.
    pub tunnel_names_repeat: bool,
    /// How many rules a configuration may have. No source names a bound, nor how what exceeds it is refused.
    pub tunnel_rules: Option<usize>,
    /// A rule with a path but no hostname is refused with 1056, as one project reports.
    #[serde(default)]
    pub hostless_rules_refused: bool,
    /// The server adds `warp-routing` to configurations that were sent without it.
    pub tunnel_warp_routing: bool,
    /// The server adds an empty `originRequest` to configurations that were sent without one.
    pub tunnel_origin_request: bool,
    /// A list without `is_deleted` includes deleted tunnels, as it did until December 2025.
    pub tunnel_lists_deleted: bool,
    /// Every request that names an API version is refused.
    #[serde(default)]
    pub api_version_refused: bool,
    /// The variants of the routes for API tokens.
    pub tokens: TokenSwitches,
    /// The answer to a tunnel's creation has its token and credentials, as recorded.
    pub tunnel_create_tells_token: bool,
    /// Tunnels list their connections, as they did until 2025; else the list is empty.
    pub tunnel_tells_connections: bool,
    /// Connections that a call removed count for half a minute more, as those do that ended by themselves.
    pub tunnel_connections_linger: bool,
    /// For this long after a Worker's first upload, a route to it is refused with 10019.
    pub route_after_upload: Duration,
    /// Bytes of a Worker's modules beyond which an upload is refused with 10027. The sandbox does not compress them.
    pub worker_size_max: usize,
    /// Uploading a Worker with PUT keeps the secrets that the upload omits, as Wrangler expects. Users of other clients
    /// report that they are removed.
    pub upload_keeps_secrets: bool,
    /// Accounts have no workers.dev subdomain, as new ones do not. Setting cron triggers is then refused with 10063.
    #[serde(default)]
    pub workers_subdomain_missing: bool,
    /// How many lists of one kind an account may have, whatever the plans of its zones, else 10019.
    pub list_quota: Option<usize>,
    /// How many Access applications an account may have.
    pub application_quota: usize,
    /// The next bulk operation on a list fails with this text. That operation resets the switch.
    pub list_operation_error: Option<String>,
    /// Replacing a list's items is refused with 429 while another operation is open in the account; else it is queued.
    pub list_operations_exclusive: bool,
    /// How many rules a phase of a zone may have, whatever its plan, else 50001.
    pub rule_quota: Option<usize>,
    /// A PATCH of a rule is refused if its `position` is where the rule already is; else the rule stays there.
    pub rule_move_in_place_refused: bool,
    /// Accounts have not enabled Zero Trust, so every Access call gets 403 with 9999.
    #[serde(default)]
    pub zero_trust_disabled: bool,
    /// The first account's Zero Trust team, if not `example`. Further accounts append `-2` and so on.
    pub team_name: Option<String>,
    /// Every Zero Trust organization blocks the proxied requests that no Access application covers.
    #[serde(default)]
    pub require_access: bool,
    /// The names of the zones that are exempt from that.
    #[serde(default)]
    pub require_access_exempt: BTreeSet<String>,
    /// An Access application is refused while its zone is pending, as users report. Off: no registrar activates zones here.
    #[serde(default)]
    pub access_needs_active_zone: bool,
    /// The same for enabling Email Routing.
    #[serde(default)]
    pub email_needs_active_zone: bool,
    /// A new destination address cannot be deleted for a while.
    #[serde(default)]
    pub email_address_cooldown: bool,
    /// A custom hostname stays pending until its statuses are edited; else its customer creates the records at once.
    #[serde(default)]
    pub slow_customers: bool,
    /// For this long after a policy is created, an application that names it is refused with "policy ID not found".
    #[serde(default)]
    pub policy_after_create: Duration,
    /// For this long after a bucket is deleted, creating one with its name is refused with 10073. Users report a minute.
    #[serde(default)]
    pub bucket_name_after_delete: Duration,
    /// Values that a collection stores whatever a request says: the product, a JSON pointer, and JSON or a text.
    #[serde(default)]
    pub stored_forms: Vec<(String, String, String)>,
    /// The paid products that accounts and zones lack. By default they have all, whatever their plan.
    #[serde(default)]
    pub not_entitled: NotEntitled,
    /// Eventual consistency.
    pub lag: Lag,
}

impl Switches {
    /// How many records a zone of a plan may hold.
    pub(super) fn record_quota(&self, plan: Plan) -> usize {
        self.record_quota.unwrap_or_else(|| plan.record_quota())
    }
}

/// Paid products that can be withdrawn. Their existing objects can still be read and deleted.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct NotEntitled {
    /// Writes of load balancers, pools and monitors are refused with 1002.
    pub load_balancing: bool,
    /// Writes of health checks are refused with 1002.
    pub health_checks: bool,
    /// Writes of notification webhooks are refused.
    pub webhooks: bool,
    /// Even a read of Argo Smart Routing gets 401 with 1015.
    pub argo: bool,
    /// Cloudflare for SaaS is off. Even reads of custom hostnames get 403 with 1404, and of the fallback origin 401 with 1456.
    pub saas: bool,
    /// A custom hostname cannot get a `custom_origin_sni`.
    pub origin_sni: bool,
}

/// What reports disagree on about API tokens.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct TokenSwitches {
    /// An update cannot remove an expiry or a condition, not even with null.
    pub keeps_restrictions: bool,
    /// A deleted token answers with code 7003 instead of 1003.
    pub unknown_has_no_route: bool,
    /// The former and the new name of a permission group that keeps its ID.
    pub renamed_group: Option<(String, String)>,
}

impl Default for Switches {
    fn default() -> Self {
        Self {
            rate_limit: true,
            address_limit: false,
            rate_limit_code: RateLimitCode::default(),
            rate_limit_header_constant: false,
            batch_names_culprit: BatchErrorDetail::default(),
            too_large_per_page: TooLarge::default(),
            txt_quoted: false,
            coexistence_code: CoexistenceCode::default(),
            identical_code: IdenticalCode::default(),
            private_proxied: PrivateProxied::default(),
            content_beside_data: ContentBesideData::default(),
            inner_wildcard: InnerWildcard::default(),
            ds_needs_ns: true,
            lower_case_targets: true,
            hang_record: None,
            zone_names_punycode: false,
            unknown_zone: UnknownZone::default(),
            routing_status: 404,
            verify_inactive: VerifyInactive::default(),
            zone_status_initializing: true,
            zone_status_active: false,
            banned_names: BTreeSet::new(),
            record_quota: None,
            tunnel_unconfigured: Unconfigured::default(),
            tunnel_names_repeat: false,
            api_version_refused: false,
            tunnel_rules: None,
            hostless_rules_refused: false,
            tunnel_warp_routing: true,
            tunnel_origin_request: false,
            tunnel_lists_deleted: false,
            tokens: TokenSwitches::default(),
            tunnel_create_tells_token: true,
            tunnel_tells_connections: false,
            tunnel_connections_linger: false,
            route_after_upload: Duration::ZERO,
            worker_size_max: WORKER_SIZE_MAX,
            upload_keeps_secrets: true,
            workers_subdomain_missing: false,
            list_quota: None,
            application_quota: APPLICATION_QUOTA,
            list_operation_error: None,
            list_operations_exclusive: false,
            rule_quota: None,
            rule_move_in_place_refused: true,
            zero_trust_disabled: false,
            team_name: None,
            require_access: false,
            require_access_exempt: BTreeSet::new(),
            access_needs_active_zone: false,
            email_needs_active_zone: false,
            email_address_cooldown: false,
            slow_customers: false,
            policy_after_create: Duration::ZERO,
            bucket_name_after_delete: Duration::ZERO,
            stored_forms: Vec::new(),
            not_entitled: NotEntitled::default(),
            lag: Lag::default(),
        }
    }
}
