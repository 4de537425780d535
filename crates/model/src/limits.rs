//! Defines the limits, timeouts and retry intervals that planning uses, each with the reason for its value.

use std::time::Duration;

/// The maximum number of read-and-write rounds in one reconcile, after which the unit is requeued. A create takes three
/// rounds. Bisecting a batch of 3,500 to find one rejected item takes ⌈log2 3500⌉ = 12 more. The rest allows for a lost
/// response.
pub const ROUNDS_MAX: usize = 24;

/// The same limit for the rules of a phase, which are written one per round. Each create is followed by a round that
/// removes its creating annotation.
pub(crate) const PHASE_ROUNDS_MAX: usize = ROUNDS_MAX + 2 * UNBATCHED_CREATES_MAX;

/// The delay before the order of a phase is checked again after a move, in case another client was moving rules too.
pub const ORDER_RECHECK: Duration = Duration::from_secs(10);

/// The time allowed between writing the creating annotation and sending the create. It must cover annotating a full
/// batch and waiting for the API call budget. After it, the annotation is renewed before the create is sent.
pub const CREATE_SENT_WITHIN: Duration = Duration::from_secs(120);

/// The time after sending during which a create may still take effect: the two-minute request timeout, plus 30 seconds
/// for Cloudflare to finish processing.
pub const CREATE_COMPLETES_WITHIN: Duration = Duration::from_secs(150);

/// The lifetime of a creating annotation. After it, the create can no longer take effect.
pub const CREATE_INTENT_LIFETIME: Duration =
    Duration::from_secs(CREATE_SENT_WITHIN.as_secs() + CREATE_COMPLETES_WITHIN.as_secs());

/// The time after a write during which an object that is missing from a read is not treated as deleted. Cloudflare's
/// reads can lag behind its writes by seconds.
pub const READS_MAY_LAG: Duration = Duration::from_secs(60);

/// The time after a zone is created or a token is first seen during which a 403 is treated as transient, because the
/// change may still be propagating within Cloudflare.
pub const PROPAGATION_DELAY: Duration = Duration::from_secs(120);

/// The shortest polling interval for a resource that is waiting for a change in Cloudflare. The interval equals the
/// time waited so far, between this value and [`POLL_INTERVAL_MAX`]. A quick fix is therefore noticed soon, while hundreds of
/// resources that wait for weeks use little of the API call budget.
pub const POLL_INTERVAL_MIN: Duration = Duration::from_secs(60);

/// The longest polling interval for a resource that is waiting for a change in Cloudflare.
pub const POLL_INTERVAL_MAX: Duration = Duration::from_secs(600);

/// The length of each value in the warning about a stored form, so that both fit into an Event.
pub const STORED_VALUE_BYTES_MAX: usize = 300;

/// The maximum number of names or rules that a message lists. The rest are summarized as "and N more".
pub const NAMES_SHOWN: usize = 5;

/// The maximum size in bytes of a lost object's name in a message, so that five and the advice fit into an Event.
pub const LOST_NAME_BYTES_MAX: usize = 140;

/// The most of another mail policy that a message shows. An SPF record should fit into one UDP answer (RFC 7208, section 3.4).
pub const POLICY_SHOWN_BYTES_MAX: usize = 512;

/// The least pause, for each read, before a waiting deletion checks its losses again. With hundreds of Workers to read,
/// this keeps the checks below a tenth of the rate limit.
pub const GUARD_PAUSE_PER_READ: Duration = Duration::from_secs(3);

/// How long before its CRD a resource may seem to have been deleted, and still count as deleted with it. Two API servers
/// with different clocks may have written the timestamps.
pub const CRD_CLOCK_SKEW: Duration = Duration::from_secs(5);

/// The maximum size of an Event's note in bytes. The API server rejects more than 1,024.
pub const NOTE_BYTES_MAX: usize = 1_024;

/// The part of a note that a list of hosts may take. The rest has room for the longest zone name, the cause and the fix.
pub const NOTE_HOSTS_BYTES_MAX: usize = 512;

/// The maximum number of hosts in each list of an Event's finding. With names of 253 bytes, both lists then fit into the 256 KiB
/// that the API server allows for annotations.
pub const FINDING_HOSTS_MAX: usize = 400;

/// The maximum size of a condition message in bytes. The API allows 32,768, but one screen of text is enough.
pub const MESSAGE_BYTES_MAX: usize = 2_048;

/// A request waits in silence for a rate limit that ends this soon. With a longer one it fails, so that its object says why.
pub const SILENT_WAIT_MAX: Duration = Duration::from_secs(10);

/// The retry interval after a 401 or 403. A change of credentials also triggers a retry.
pub const REJECTED_TOKEN_RECHECK: Duration = Duration::from_secs(600);

/// The delay after a token's expiry time before it is checked, so that Cloudflare's clock has passed that time too.
pub const TOKEN_EXPIRY_MARGIN: Duration = Duration::from_secs(30);

/// The default time for which a rotated secret keeps working. A day lets people notice a rotation and restart its clients.
pub const ROTATION_OVERLAP: &str = "24h";

/// How far a token's expiry may exceed its grant, so that a correction of the clock revokes nothing.
pub const TOKEN_CLOCK_SKEW: Duration = Duration::from_secs(300);

/// The time within which a living cluster lists a token in the registry, or lists it again, even if its first attempts fail.
pub const TOKEN_REGISTERED_WITHIN: Duration = Duration::from_secs(900);

/// An object is renewed when one part in this many of its lifetime is left, which leaves time for outages.
pub const RENEWAL_SHARE: i32 = 3;

/// The shortest lifetime that is renewed. Shorter ones would use up the rate limit.
pub const RENEWED_LIFETIME_MIN: Duration = Duration::from_secs(600);

/// The longest wait for a renewal without a read. The expiry time can be changed outside kflare.
pub const RENEWAL_RECHECK_MAX: Duration = Duration::from_secs(6 * 3_600);

/// The retry interval when a parent's quota is exhausted. A plan change also triggers a retry. Polling is needed
/// because kflare is not notified when objects are deleted in the dashboard.
pub const QUOTA_RECHECK: Duration = Duration::from_secs(600);

/// The retry interval for a delete that Cloudflare rejected. Polling is needed because the blocker is in Cloudflare,
/// and kflare is not notified when it is removed.
pub const REJECTED_DELETE_RECHECK: Duration = Duration::from_secs(600);

/// The polling interval for an asynchronous write, such as replacing the items of a list. Most finish within seconds.
pub const OPERATION_POLL_INTERVAL: Duration = Duration::from_secs(2);

/// The retry interval for an asynchronous write that failed. Its error has no code, so it may be transient or permanent.
pub const FAILED_OPERATION_RECHECK: Duration = Duration::from_secs(600);

/// The maximum number of objects that one reconcile creates if the API has no batches. The rate limit allows these in
/// 20 seconds, well within [`CREATE_SENT_WITHIN`], and their statuses are written before the next ones start.
pub const UNBATCHED_CREATES_MAX: usize = 50;

/// The maximum number of individual lookups in one reconcile. If more are needed, the full list is read regardless of
/// its size, because the lookup responses would outweigh the pages of the list.
pub const LOOKUPS_MAX: usize = 8;

/// The most writes in one batch for routes: the two records of 500 hosts. A batch and its response are held whole.
pub const HOST_BATCH_MAX: usize = 1_000;

/// The maximum number of characters in a string that is copied from Cloudflare to a status. The longest expected values
/// are domain and account names.
pub const SHOWN_CHARACTERS_MAX: usize = 512;

/// The maximum number of items in a list that is copied from Cloudflare to a status. A zone has two name servers, or at
/// most five custom ones.
pub const SHOWN_TEXTS_MAX: usize = 32;

/// The maximum size in bytes of one value in the change log. It fits a DKIM key, or a tunnel rule with a few settings.
pub const CHANGE_VALUE_BYTES_MAX: usize = 512;

/// The maximum number of changed values in one line of the change log. It exceeds the fields of any kind, and keeps a
/// line below the 16 KiB at which container runtimes split it.
pub const CHANGED_VALUES_MAX: usize = 12;

/// The smallest number of implicit removals that can require confirmation. A removal is implicit if no Kubernetes
/// object requested it. A handful of ordinary edits can cause fewer than this, so those are applied immediately.
pub const DERIVED_DELETES_MIN: usize = 10;

/// Implicit removals require confirmation only if they exceed `1 / DERIVED_DELETES_SHARE` of the existing items.
/// Removing more than half suggests that the view of the cluster is incomplete.
pub const DERIVED_DELETES_SHARE: usize = 2;

/// The delay before the cluster is read a second time to confirm a mass removal.
pub const MASS_REMOVAL_CONFIRM_DELAY: Duration = Duration::from_secs(60);

/// The retry delay of a routing reconcile that waits for a watch, a list or another reconcile to catch up.
pub const CATCH_UP_DELAY: Duration = Duration::from_secs(1);

/// How long the hosts of a route stay while its new Gateway is not there yet, or has not accepted it yet. That usually
/// takes a second or two, but resolvers would remember a missing record for much longer.
pub const NEW_GATEWAY_DELAY: Duration = Duration::from_secs(10);

/// How long a Gateway's own Tunnel may exist without being in the cache before the Gateway gets a Warning. A watch
/// event usually takes less than a second.
pub const OWN_TUNNEL_WATCH_DELAY: Duration = Duration::from_secs(10);

/// The number of routes above which a Gateway's status is computed at most once a second, and a new tunnel waits for
/// their finalizers. Applying many routes would otherwise take quadratic time and more calls.
pub const ROUTES_WITHOUT_DELAY_MAX: usize = 20;

/// How long the status of a route waits for its rules and records. It exceeds the longest batching delay, so that one
/// write is usually enough.
pub const STATUS_DELAY_MAX: Duration = Duration::from_secs(15);

/// The interval between checks for whether STRRL's ingress controller has stopped. Its Deployment is not watched.
pub const PREDECESSOR_RECHECK: Duration = Duration::from_secs(10);

/// The maximum number of unknown tunnels looked up per reconcile of a zone. Each costs an API call, and a replaced tunnel
/// needs only one. Hosts on the remaining tunnels stay in conflict or unchanged until the next reconcile.
pub const UNKNOWN_TUNNELS_MAX: usize = 20;

/// The minimum time before a drift check retries a host's records that Cloudflare rejected. The cause can disappear
/// without any visible change, but rarely does.
pub const REJECTED_HOST_RETRY: Duration = Duration::from_secs(3_600);

/// The delay before a zone with a new conflict is read once more. Another installation lets go of a host within seconds.
pub const NEW_CONFLICT_RECHECK: Duration = Duration::from_secs(10);

/// How often a host that waits to move checks for a cloudflared on its new tunnel. It is served in the meantime, and
/// each check costs four API calls.
pub const MOVE_RECHECK: Duration = Duration::from_secs(60);

/// How often in a row another writer replaces a tunnel's rules before routes are warned. Once may be an edit by hand.
pub const OVERWRITES_REPORTED: usize = 2;

/// The first delay before an Ingress's address is written a third time. It doubles up to [`POLL_INTERVAL_MAX`], so that two
/// controllers that claim one Ingress do not flood the API server.
pub const CONTESTED_RETRY_FIRST: Duration = Duration::from_secs(10);

const _: () = assert!(READS_MAY_LAG.as_secs() < CREATE_INTENT_LIFETIME.as_secs());
const _: () = assert!(NOTE_BYTES_MAX <= MESSAGE_BYTES_MAX);

/// The interval between checks of a connector's Kubernetes objects. They are not watched, so a short interval is needed
/// to revert manual changes quickly.
pub const CONNECTOR_POLL_INTERVAL: Duration = Duration::from_secs(10);

/// How long a connector may have no available Pod before users get a Warning. It allows for an image pull and the
/// first connection.
pub const CONNECTOR_UNAVAILABLE_AFTER: Duration = Duration::from_secs(120);

/// How long a connector may be behind its tunnel's configuration before users get a Warning. It normally takes seconds,
/// and Cloudflare's list of connectors can be late.
pub const CONFIGURATION_LAG_MAX: Duration = Duration::from_secs(120);

/// The interval between lists of a tunnel's connectors while none is behind. Each costs an API call.
pub const CONFIGURATION_CHECK_INTERVAL: Duration = Duration::from_secs(300);

/// The delay before that list after a change of the configuration, and its interval while a connector is behind.
pub const CONFIGURATION_RECHECK: Duration = Duration::from_secs(30);

/// How long a new cloudflared may take to connect, in seconds. Where UDP is dropped, it tries QUIC for up to three minutes
/// before it falls back to HTTP/2.
pub const CLOUDFLARED_START_SECONDS_MAX: u32 = 300;

/// The longest grace period, in seconds, with which cloudflared starts.
pub const CLOUDFLARED_GRACE_SECONDS_MAX: u64 = 180;

/// The number of months for which Cloudflare supports a release of cloudflared.
pub const CLOUDFLARED_SUPPORTED_MONTHS: i32 = 12;

/// The number of times that a connector's field is restored before kflare warns and backs off. A user may well repeat
/// a manual edit once.
pub const CONTESTED_AFTER: u32 = 3;

/// The longest pause between restores of a contested field, and so the longest wait after the other controller stops.
pub const CONTESTED_PAUSE_MAX: Duration = Duration::from_secs(300);

/// How long a restore is remembered. It exceeds the ten minutes after which GitOps tools commonly apply again.
pub const CONTESTED_MEMORY: Duration = Duration::from_secs(900);

/// The default time for which a tunnel token is cached; a flag overrides it. The token changes only when rotated
/// manually, and each refresh costs an API call.
pub const TUNNEL_TOKEN_TTL: Duration = Duration::from_secs(300);

/// The longest time for which the rules of a removed host are kept while its replacement is set up. It equals two
/// maximum back-offs. The limit ensures that a removed host stops serving even if the replacement never works.
pub const HANDOVER_MAX: Duration = Duration::from_secs(600);

/// The delay before an upload that would lose something is checked again. No watch event signals a fix in the dashboard.
pub const REFUSED_UPLOAD_RECHECK: Duration = Duration::from_secs(300);

/// The number of failed settings whose errors a message quotes. A missing permission would repeat one error for dozens.
pub const EXPLAINED_SETTINGS_MAX: usize = 3;

/// The longest wait until a refused setting is tried again, as after a change of the zone's plan. Each try reads all the
/// settings that the spec names.
pub const REFUSED_SETTING_RECHECK: Duration = Duration::from_secs(3_600);

/// How often a cluster without peers shows in the ownership registry that it is alive. That costs four writes a day.
pub const REGISTRY_RENEWAL: Duration = Duration::from_hours(6);

/// The same for a cluster with a living peer, which takes over if the renewals stop.
pub(crate) const PEER_RENEWAL: Duration = Duration::from_mins(5);

/// How late a renewal may be before the cluster assumes that it was out of touch. It allows for one failed attempt.
pub const RENEWAL_OVERDUE: Duration = Duration::from_mins(2);

/// How often a cluster reads the first record of every cluster, which tells whether anything has changed.
pub const REGISTRY_POLL_INTERVAL: Duration = Duration::from_mins(1);

/// The time within which a running cluster answers a new peer, or restores its records. It allows for a few failed polls.
pub(crate) const PEER_ANSWERS_WITHIN: Duration = Duration::from_mins(5);

/// How long a peer may go without a renewal before another cluster writes in its place. It survives two failed renewals.
pub(crate) const PEER_SILENT_AFTER: Duration = Duration::from_mins(15);

/// How long a cluster lets a senior partner create an object first. It covers a GitOps tool's usual minute between syncs.
pub const PEER_CREATES_WITHIN: Duration = Duration::from_secs(90);

/// How long the serving tunnel must be down before `--failover` moves its hosts. A restart of cloudflared takes less.
pub(crate) const FAILOVER_AFTER: Duration = Duration::from_mins(2);

/// How long a tunnel must be connected before a higher priority moves hosts to it, so that an unstable one gets none.
pub(crate) const SWITCH_AFTER: Duration = Duration::from_mins(5);

/// How often `--failover` lists the tunnels. With [`FAILOVER_AFTER`], that leaves 30 seconds of three minutes for the move.
pub(crate) const FAILOVER_POLL_INTERVAL: Duration = Duration::from_secs(30);

/// How long a cluster counts as alive after that. It survives a night's outage, and three failed renewals.
pub const REGISTRY_ALIVE: Duration = Duration::from_hours(24);

/// The most retained tunnels of Gateways that kflare's Lease records. Every renewal sends them, at about 110 bytes each.
pub const RETAINED_TUNNELS_MAX: usize = 250;

/// The most rules that a standby notes at once as lacking a login. One stops a move, and each takes room in the registry.
pub(crate) const MISSING_LOGINS_MAX: usize = 4;

/// The most hosts that the annotation `kflare.dev/kept-hosts` lists. They take at most a tenth of what Kubernetes allows.
pub const KEPT_HOSTS_NOTED_MAX: usize = 100;

/// The maximum length of the name of an owner or a cluster, which every record of the registry repeats.
pub const REGISTRY_NAME_MAX: usize = 48;

/// The entries in one record of the registry. With the longest names, they stay within the 2,048 characters of a TXT record.
pub(crate) const REGISTRY_ENTRIES_PER_RECORD: usize = 72;

/// The same for a cluster's first record, which has five more fields.
pub(crate) const REGISTRY_ENTRIES_IN_FIRST_RECORD: usize = 68;

/// How long a conflict counts as healthy for Argo CD. A sync sees that within seconds, and a conflict that no prune
/// ends must not stay hidden.
pub const AWAITING_PRUNE_MAX: Duration = Duration::from_secs(600);

/// The warnings that a DNSPublisher's status lists. With more, a status write would grow with the cluster.
pub const PROBLEMS_SHOWN: usize = 50;

/// The most hosts that a DNSPublisher's status marks as down. Their hashes take 200 kB. With more, the commands call the
/// others unknown.
pub const DOWN_HASHES_MAX: usize = 25_000;

/// The longest value that a selector can match. Longer annotations are not cached.
pub(crate) const SELECTED_VALUE_MAX: usize = 63;

/// The most hosts that the Lease lists for a marked Gateway. One is enough to recognize its successor, and the Lease is written
/// every few seconds.
pub const MARKED_HOSTS_MAX: usize = 100;

/// The most shared hosts whose holder the Lease lists. With the longest names, they take half of what its annotations may.
pub const HOST_HOLDERS_MAX: usize = 400;

/// How long the records that a route has replaced can return. Later, their address may well be somebody else's.
pub const REPLACED_RECORDS_KEPT: Duration = Duration::from_hours(7 * 24);

/// How often that time begins again while the adoption still fails, so that not every attempt writes to the Lease.
pub const REPLACED_RECORDS_RENEWAL: Duration = Duration::from_hours(1);

/// The room for such records on the Lease, an eighth of what its annotations may take. Every renewal sends them.
pub const REPLACED_RECORDS_BYTES_MAX: usize = 32 * 1_024;

/// The most hashes that a DNSPublisher's status stores, two for a typical host. They take 800 kB, which is about half of what
/// Kubernetes allows for a resource. A publisher with more keeps them only in memory.
pub const PUBLISHED_HASHES_MAX: usize = 100_000;

/// How often a YAML text is parsed again to tolerate a slip that Go's parser accepts. Each time costs a whole parse.
pub(crate) const YAML_RESPELLINGS_MAX: usize = 100;

/// The size of the annotation with the summary of a host check. Each renewal of the Lease sends it again.
pub const HOST_CHECK_BYTES_MAX: usize = 4_096;

/// The number of Workers, Pages projects and buckets without a login whose addresses a host check reads. Each takes one call.
pub const SITE_READS_MAX: usize = 50;

/// The number of intervals for which a host check counts, so that one or two that fail change no verdict.
pub const HOST_CHECK_INTERVALS: u64 = 3;

/// The number of a host check's findings that get an Event. One edit of a tunnel's rules can take thousands of hosts down.
pub const HOST_CHECK_EVENTS_MAX: usize = 500;

/// Host checks use at most one in this many of the calls that the rate limit allows.
pub const HOST_CHECK_SHARE: u64 = 10;

/// How long a deleted DNSRecord waits for a route, a DNSPublisher or another namespace to replace its record. They need a
/// list of the zone and one batch, and must not hold up a prune for good.
pub const HOST_SUCCESSOR_WAIT: Duration = Duration::from_secs(60);

/// The last part of a deleted route's grace period, in which another writer may replace its records. Before that, the
/// successor of a rename gets the host.
pub const ROUTE_OFFER_PERIOD: Duration = Duration::from_secs(10);

/// How long after a start a new tunnel rule waits for the DNSPublishers to say which hosts they have. One that cannot reach
/// Cloudflare must not hold up the routes for long.
pub const PUBLISHERS_WAIT: Duration = Duration::from_secs(30);

/// Maximum number of paths of one host that `kflare check --visit` requests. Each may wake an application.
pub const VISITED_PATHS_MAX: usize = 10;

/// How long a deletion in a Namespace that is being deleted waits for a person. It is longer than the grace period and the
/// shutdown of Pods, and short enough for a revert to restore the hosts within five minutes.
pub const TEARDOWN_WAIT: Duration = Duration::from_secs(120);

/// The pause between two checks of such a deletion after that time, while it waits for something that ends by itself.
pub const TEARDOWN_RECHECK: Duration = Duration::from_secs(30);

/// The most kept objects that the Lease remembers. They then take a quarter of the 256 KiB that its annotations may have.
pub const KEPT_OBJECTS_MAX: usize = 200;

/// How long Cloudflare may show the connections of Pods that kflare has removed. Later ones belong to another cloudflared.
pub const CONNECTIONS_LINGER_MAX: Duration = Duration::from_secs(300);

/// The pause between two reads of such connections. Most end with the Pods' grace period of 30 seconds.
pub const CONNECTIONS_RECHECK: Duration = Duration::from_secs(10);

/// The addresses and mail domains in one login annotation, which is what an AccessApplication's own policy can include.
pub const LOGIN_ADDRESSES_MAX: usize = 1_000;

/// The same in all logins together, counted once for each host. Parsed, an address takes 1.3 kB, and a list from Kubernetes
/// can have them all. Even at the greatest length of an address, Cloudflare's list of applications stays below 32 MiB.
pub const ALL_LOGIN_ADDRESSES_MAX: usize = 100_000;

/// The policies in one login annotation. An AccessApplication has room for one more, which has the addresses.
pub const LOGIN_POLICIES_MAX: usize = 99;

/// The addresses of a host's login, and of its bypass, which is what an AccessApplication can list.
pub const LOGIN_DESTINATIONS_MAX: usize = 50;

/// The bytes of a path that a login can list.
pub const LOGIN_PATH_BYTES_MAX: usize = 200;

/// The paths that a login remembers. They then take under half of the 256 KiB that its annotations may have.
pub const LOGIN_SERVICES_MAX: usize = 200;

/// The pause between two lists of a zone in which a login waits for another tool's record. external-dns writes once a minute.
pub const FOREIGN_RECORD_RECHECK: Duration = Duration::from_secs(120);

/// The mistakes that are reported for one login annotation.
pub const LOGIN_MISTAKES_MAX: usize = 5;

/// How long the watch may take to show that a login's application was created or deleted, before the write is repeated.
pub const LOGIN_WRITE_SHOWS_WITHIN: Duration = Duration::from_secs(10);

/// The hosts of present and deleted routes that the operator remembers, to tell whose login a deleted application was.
pub const NAMED_HOSTS_MAX: usize = 10_000;
