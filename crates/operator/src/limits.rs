//! Size and concurrency limits of the operator, each with its reason.
//!
//! Most durations are in [`crate::timings`], so that real-time tests can scale them. Limits on planning and on the
//! Cloudflare API are in `model` and `cf_api`.

use std::time::Duration;

/// Maximum number of members in one reconcile; the rest wait for the next one. This is twice an Enterprise zone of
/// 10,000 records, so that a drift check of a whole zone needs to list its records only once.
pub const SLICE_MAX: usize = 20_000;

/// Number of members that a reconcile loads at a time to compare them with the list from Cloudflare. At about 12 kB
/// each, they are small compared with that list. A lower value would lock the cache more often for little gain.
pub const PORTION: usize = 500;

/// The smallest portion that fills up a pass. Smaller ones would make the rest of a drift check slow.
pub const PORTION_MIN: usize = 50;

/// Number of out-of-sync members in one pass of a reconcile. Each takes about 16 kB, so this bounds the memory use
/// regardless of the unit's size, at the cost of one write per pass.
pub const OUT_OF_SYNC_MAX: usize = 500;

/// Number of JSON objects in the specs of one pass, which can be large: an address in an Access policy has two. A reconcile
/// holds about six parsed copies of each, so a pass takes about 80 MB.
pub const PASS_OBJECTS_MAX: usize = 20_000;

/// The time for which one list serves further passes. It does not show what others have changed in Cloudflare since.
pub const LIST_AGE_MAX: Duration = Duration::from_secs(120);

/// The same while other work waits for the unit, such as an edit or a route in the same zone.
pub const BACKLOG_TURN: Duration = Duration::from_secs(30);

/// How long before a reconcile began another may have read a list for its guards. One that waits for the budget may share lists
/// up to [`LIST_AGE_MAX`], because its own reads would be as old by the time of its delete.
pub(crate) const GUARD_READ_REUSE: Duration = Duration::from_secs(30);

/// The number of writes whose paths are remembered: those of five minutes at Cloudflare's rate limit. An older read is repeated.
pub(crate) const RECENT_WRITES_MAX: usize = 1_200;

/// Number of due members that ends a batching delay (hold-off) early: the largest DNS batch that Cloudflare accepts.
pub const SLICE_FULL: usize = cf_api::limits::BATCH_MAX_PAID;

/// Maximum concurrent requests in one stage of a reconcile. Kubernetes can handle far more, but a higher value is no
/// faster on two cores, and a timeout would leave more requests with an unknown outcome.
pub const MAX_CONCURRENT_SENDS: usize = 16;

/// Maximum number of responses that a stage holds before it applies them. Each chunk ends with idle connections, so it
/// is many times [`MAX_CONCURRENT_SENDS`].
pub const SEND_CHUNK: usize = 256;

/// The wait for request budget after which a write is dropped if its resource or account has changed. A rate-limit
/// block lasts five minutes, in which a user may pause or retain the resource, or disallow its namespace.
pub const SNAPSHOT_WAIT_MAX: Duration = Duration::from_secs(30);

/// The time without a response after which a unit goes on without the members that wait for one. Nearly every call
/// takes less.
pub const DETACH_AFTER: Duration = Duration::from_secs(3);

/// Maximum number of members that are detached together: a Free zone's batch. A larger batch is slow because of its size,
/// and overlapping those would multiply the memory use.
pub const DETACHED_MAX: usize = 200;

/// The time between checks for Gateway API while it cannot be read. Its CRDs are often installed just after kflare.
pub const GATEWAY_API_POLL_INTERVAL: Duration = Duration::from_secs(15);

/// The same after a denied list, each of which is an entry in the cluster's audit log.
pub const GATEWAY_API_DENIED_INTERVAL: Duration = Duration::from_secs(45);

/// The longest time between two comparisons of observed routes with Cloudflare, unless drift checks are more frequent.
/// Each lists the records of their zones.
pub const OBSERVATION_INTERVAL: Duration = Duration::from_secs(600);

/// How long a reference may be missing before its Event becomes a Warning.
pub const MISSING_REFERENCE_GRACE: Duration = Duration::from_secs(30);

/// A new leader gives the Warning for references that went missing at most this long ago. Its predecessor gave the others.
pub const MISSING_REFERENCE_HANDOVER: Duration = Duration::from_secs(600);

/// The time after which the Warnings on a route are published again. Events expire after an hour, and an
/// Ingress has no condition.
pub const WARNING_REPEAT: Duration = Duration::from_secs(3_000);

/// The first pauses of a new leader, because the commands ignore the Warnings of earlier ones after [`NEW_LEADER_PERIOD`].
/// The later pauses are for a slow first sync.
pub const WARNING_REPEAT_FIRST: [Duration; 3] =
    [Duration::from_secs(20), Duration::from_secs(40), Duration::from_secs(260)];

/// The time for which the commands keep the Warnings of earlier leaders. It covers the first two repetitions.
pub const NEW_LEADER_PERIOD: Duration = Duration::from_secs(70);

/// Maximum concurrent requests per Cloudflare token, across all units. Keeps requests from piling up when Cloudflare is
/// slow.
pub const MAX_CONCURRENT_CALLS: usize = 8;

/// Idle time after which a token's rate-limit state is dropped when a new token appears, so that rotation leaks no
/// memory. By then the longest possible `Retry-After` has elapsed and the token's request budget is full again.
pub const TOKEN_IDLE_EXPIRY: Duration = cf_api::limits::RETRY_AFTER_MAX;

/// Maximum number of tokens whose first-seen time is tracked; far more than a cluster has accounts. Beyond it, the
/// least recently seen token is evicted, and counts as new if it is seen again.
pub const TOKENS_SEEN_MAX: usize = 1_024;

/// Maximum concurrent status patches in one reconcile. The reasoning for [`MAX_CONCURRENT_SENDS`] applies.
pub const MAX_CONCURRENT_STATUS_PATCHES: usize = 16;

/// Maximum concurrent reads of Secrets in one reconcile. A reconcile rarely needs more than one.
pub const MAX_CONCURRENT_SECRET_READS: usize = 8;

/// Maximum lists and watches that begin at once if several namespaces are watched. The API server queues a few hundred
/// requests for one ServiceAccount, so this leaves nearly all room to the reconciles and the Lease.
pub const MAX_CONCURRENT_LISTS: usize = 8;

/// Page size of Kubernetes lists, the same as in client-go. It bounds how much is decoded at once.
pub const KUBERNETES_PAGE: u32 = 500;

/// The page size when listing ConfigMaps. Even their metadata can be large, because `kubectl apply` copies up to 256 KiB
/// of data into an annotation.
pub const CONFIG_MAP_PAGE: u32 = 25;

/// Maximum size of a Cloudflare response in bytes. 5,000 records take less than 4 MB; the rest is headroom for long
/// comments and tags.
pub const BODY_MAX: usize = 32 * 1024 * 1024;

/// Maximum number of series of `kflare_host_down`. Each can become an alert, and one cause can take thousands of hosts down.
pub const HOST_SERIES_MAX: usize = 500;

/// Maximum number of series of `kflare_host_up`. That many add about 1.2 MB to a scrape.
pub const HOST_UP_SERIES_MAX: usize = 20_000;

/// How many times as long as it took to follow all hosts the result is used, even if a fact changes. However often the
/// metrics are scraped, that then takes at most a twentieth of a core.
pub(crate) const TRACE_PAUSE_FACTOR: u32 = 20;

/// The time between two reads of `--token-reload-file`. The kubelet itself takes up to a minute to update it.
pub const TOKEN_FILE_INTERVAL: Duration = Duration::from_secs(10);

/// Maximum number of queued Events, enough for one full reconcile. Further Events are dropped and counted.
pub const EVENTS_MAX: usize = SLICE_MAX;

/// Maximum number of `DriftCorrected` Events for one request. Restoring a whole zone would otherwise add thousands of
/// Events and delay those about failures. The log and the metric still cover every correction.
pub const DRIFT_EVENTS_MAX: usize = 100;

/// Default number of concurrent reconciles. More would only compete for the same request budget.
pub const CONCURRENCY: usize = 8;

/// Maximum number of characters of an object's name used in an Event's name. With a dot and 16 hex digits appended, it
/// stays within the Kubernetes limit of 253.
pub const EVENT_NAME_MAX: usize = 230;

/// Maximum size of an Event's `reportingInstance` in bytes. The API server rejects more, and a host name can be longer.
pub const EVENT_INSTANCE_MAX: usize = 128;

/// Cap on the exponent of a backoff. 2^16 seconds is far above every maximum backoff.
pub const DOUBLINGS_MAX: u32 = 16;

/// The shortest delay before an object that does not work yet, such as a pending zone, is read again. A person is
/// usually waiting for it, and cloudflared takes about this long to start and connect.
pub const PENDING_RECHECK_FIRST: Duration = Duration::from_secs(15);

/// That delay is the time waited so far, divided by this number. It reaches ten minutes after a dozen reads.
pub const PENDING_RECHECK_SHARE: u32 = 2;

/// The delays before a request is repeated that Cloudflare has refused in words that no rule knows. A cause such as a missing
/// add-on is often removed within the hour, and three more calls cost little if it is not.
pub const REFUSAL_RETRIES: [Duration; 3] =
    [Duration::from_mins(2), Duration::from_mins(10), Duration::from_mins(40)];

/// The most resources that are parsed to suggest one for a missing reference. A suggestion must not slow a reconcile down.
pub const SUGGESTIONS_READ_MAX: usize = 100;

/// Number of unused unit schedules that may accumulate before expired ones are removed.
pub const SCHEDULES_SLACK: usize = 256;

/// Hysteresis for the warning that the request budget cannot sustain the drift interval. The warning clears only when
/// the achievable interval falls below this fraction of the configured one, so that adding or removing a single object
/// does not cause an Event each time.
pub const DRIFT_WARNING_HYSTERESIS: f64 = 0.9;

/// Number of per-unit memories, beyond twice those in use, that may accumulate before those of deleted units are
/// removed.
pub const MEMORIES_SLACK: usize = 256;

/// Initial capacity in bytes of the `/metrics` response buffer. Enough to avoid reallocation in most clusters.
pub const METRICS_BYTES: usize = 64 * 1024;

/// Maximum concurrent Event writes. Equal to the limit for status patches, which cause the Events.
pub const MAX_CONCURRENT_EVENT_WRITES: usize = MAX_CONCURRENT_STATUS_PATCHES;

/// Maximum number of reconciles that may wait for request budget in addition to the running ones. Each keeps its
/// snapshot in memory.
pub const PARKED_MAX: usize = 64;

/// Reconciles that may run beyond those, so that a new host need not wait for a place behind hundreds of deletions or drift checks.
pub(crate) const RESERVED_PLACES: usize = 16;

/// The time after a call has waited for request budget in which routes are searched for urgent work. It bridges the pauses
/// between the stages of a large reconcile.
pub const THROTTLED_FOR: Duration = Duration::from_secs(5);

/// The time between two such searches, and between two looks of a waiting call at whether it has become urgent. An edit
/// passes about three of these on its way.
pub const URGENT_CHECK_INTERVAL: Duration = Duration::from_secs(1);

/// The number of logins whose creation or deletion is urgent at a time. Hundreds of previews would otherwise be in the way of
/// an edit that removes a person.
pub const URGENT_LOGINS_MAX: usize = 10;

/// How long each of them stays urgent. A deletion takes several reconciles, and waits for the grace period.
pub const URGENT_LOGIN_PERIOD: Duration = Duration::from_secs(120);

/// Urgent reconciles that may run beyond the other limits, whose places can all be waiting for request budget.
pub const URGENT_PLACES: usize = 4;

/// The time for which one task may hold the shared state's lock. After that, the liveness probe fails and the Lease is no
/// longer renewed. All work waits for that lock, which is normally held for milliseconds. The margin keeps a large cluster
/// on a throttled CPU from being restarted in a loop.
pub const STATE_HELD_MAX: Duration = Duration::from_secs(300);

/// Maximum number of references followed from a resource to its account. The longest valid chain has three; the limit
/// guards against cycles.
pub const CHAIN_MAX: usize = 8;

/// Maximum number of resources visited to spell out a cycle of references in a message. A longer cycle is refused all the
/// same, and its message names only the first reference.
pub const CYCLE_SEARCH_MAX: usize = 16;

/// Maximum size in bytes of an API server response other than a watch. Fits a page of [`KUBERNETES_PAGE`] objects, each
/// below 100 kB unless it contains a Worker script (etcd's limit is 1.5 MB).
pub const KUBERNETES_BODY_MAX: usize = 64 * 1024 * 1024;

/// Delay before a Secret is read, so that concurrent reconciles can share one request. Reconciles that start together
/// after a restart fall within it. It equals tokio's timer resolution, so it adds no noticeable latency.
pub const SECRET_READ_COALESCE_DELAY: Duration = Duration::from_millis(1);

/// Time after the start of a Secret read during which callers that asked before it started can reuse the result. After
/// a restart, a reconcile of thousands of records needs its token about a second later than the others. The result is
/// discarded after this time.
pub const SECRET_READ_REUSE_WINDOW: Duration = Duration::from_secs(5);

/// Maximum reconciles of one object in a preview. A new object needs one for each ancestor that becomes Ready, and one
/// for each batch that fills up before its turn. An object that needs more is not converging.
pub const PREVIEW_RECONCILES_MAX: usize = 64;

/// Limits of the metrics endpoint when it is served over HTTPS.
pub mod metrics_endpoint {
    use std::time::Duration;

    /// Maximum open connections, far more than a cluster has scrapers. A further one closes the oldest.
    pub const CONNECTIONS_MAX: usize = 128;

    /// Time for a TLS handshake. It equals Prometheus's default timeout for a whole scrape.
    pub const HANDSHAKE_TIMEOUT: Duration = Duration::from_secs(10);

    /// Time to receive a request, review its token and send the response. It leaves room after [`REVIEW_TIMEOUT`].
    pub const REQUEST_TIMEOUT: Duration = Duration::from_secs(30);

    /// Size in bytes at which a request's headers are refused. It fits an OIDC token with hundreds of groups.
    pub const REQUEST_HEAD_MAX: usize = 64 * 1024;

    /// Time between reads of the certificate files. The kubelet takes about a minute to update a mounted Secret.
    pub const CERTIFICATE_RELOAD_INTERVAL: Duration = Duration::from_secs(10);

    /// Time to review a token, including the wait for its turn. It is below Prometheus's default scrape timeout, so
    /// that the failure is logged before Prometheus disconnects.
    pub const REVIEW_TIMEOUT: Duration = Duration::from_secs(8);

    /// Maximum concurrent reviews, which keeps them from piling up on a slow API server.
    pub const MAX_CONCURRENT_REVIEWS: usize = 4;

    /// Minimum time between the starts of two reviews, so that no client can flood the API server through kflare.
    pub const REVIEW_SPACING: Duration = Duration::from_millis(50);

    /// How long an allowed token is cached, and so how long it still works after it is revoked.
    pub const ALLOWED_TTL: Duration = Duration::from_secs(60);

    /// How long a refused token is cached. It is short, so that a new role binding applies by the next scrape.
    pub const DENIED_TTL: Duration = Duration::from_secs(10);

    /// Maximum number of cached verdicts, far more than a cluster has scrapers.
    pub const VERDICTS_MAX: usize = 256;

    /// Minimum time between two log lines about failed reviews, so that no client can flood the log.
    pub const FAILURE_LOG_INTERVAL: Duration = Duration::from_secs(10);

    // Even if every connection waits for a review, the last one gets its turn in time.
    const _: () = assert!(CONNECTIONS_MAX as u128 * REVIEW_SPACING.as_millis() < REVIEW_TIMEOUT.as_millis());
}

/// The failures in a row after which the resources that use a kind report that it cannot be listed. One may be a restart of
/// the API server.
pub(crate) const SOURCE_FAILURES_MAX: u32 = 4;

/// The time between two lookups of the public address, and the timeout of one. It equals the shortest TTL.
pub(crate) const PUBLIC_ADDRESS_INTERVAL: Duration = Duration::from_secs(60);

const _: () = assert!(SLICE_FULL <= SLICE_MAX);
const _: () = assert!(EVENT_NAME_MAX + 1 + 16 <= 253);

/// The time in which `kubectl apply` creates the manifests that follow one in a file. It takes milliseconds for each.
pub const APPLY_TAKES: Duration = Duration::from_secs(1);

/// The pauses before the host checks that follow a start, a new finding or a write, so that both a problem and its end show
/// before an alert fires.
pub(crate) const HOST_CHECK_FOLLOW_UPS: [Duration; 3] =
    [Duration::from_secs(60), Duration::from_secs(120), Duration::from_secs(240)];

/// The time after which the next host check publishes its findings again. Events expire after an hour.
pub(crate) const HOST_CHECK_REPEAT: Duration = Duration::from_secs(1_800);

/// How often the summary of a host check is written again after a renewal of the Lease came between.
pub(crate) const LEASE_CONFLICTS_MAX: u32 = 3;

/// Page size for EndpointSlices, each of which can have a hundred endpoints.
pub(crate) const ENDPOINT_SLICE_PAGE: u32 = 100;

/// The pause after a denied list of EndpointSlices, each of which is an entry in the cluster's audit log.
pub(crate) const ENDPOINTS_DENIED_INTERVAL: Duration = Duration::from_secs(300);

/// The most records of deleted resources that are remembered for the deletion of a Tunnel. They take about a megabyte, and a
/// forgotten one only makes that deletion wait and name the record.
pub(crate) const LEFT_BEHIND_MAX: usize = 20_000;
