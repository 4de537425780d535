//! Tests how a reconcile requeues a member that is missing from the caches, and the `controller` metric label.

use std::sync::Arc;

use bytes::Bytes;
use http::{Request as HttpRequest, Response};
use kinds::Key;
use kube::Client;
use kube::client::Body;
use tokio::time::Instant;
use tower::util::BoxCloneSyncService;

use super::effects::Effects;
use super::send::Sender;
use super::*;
use crate::cache::Cache;
use crate::clock::Clock;
use crate::cloudflare::Cloudflare;
use crate::cloudflare::transport::TransportError;
use crate::config::Portions;
use crate::credentials::Credentials;
use crate::leader::Lease;
use crate::queue::{Due, Queue};
use crate::reconcile::guard_reads::GuardReads;
use crate::reconcile::overlay::SimulatedWrites;
use crate::state::Shared;
use crate::timings::Timings;
use crate::timings::deadline::Parked;

/// Returns a reconcile context with these caches, in which every API request fails.
fn context(cache: Cache) -> Context {
    let unreachable = tower::service_fn(|_: HttpRequest<Bytes>| async {
        Err::<Response<Bytes>, _>(TransportError { cause: TransportFailure::Connect, source: None })
    });
    let nobody = tower::service_fn(|_: HttpRequest<Body>| async {
        Err::<Response<Body>, tower::BoxError>("there is no cluster".into())
    });
    let timings = Timings::default();
    let clock: Clock = Arc::new(|| Timestamp::UNIX_EPOCH);
    let shared = Arc::new(Shared::new(cache, Queue::new(timings.clone(), 0, None), None, Arc::default()));
    let kubernetes = Client::new(nobody, "default");
    let (metrics, limit) = (Arc::clone(&shared.metrics), timings.kubernetes_request);
    let transport = BoxCloneSyncService::new(unreachable);
    let lease = Lease::unneeded();
    let cloudflare = Cloudflare::new(transport, Arc::clone(&clock), metrics, limit, lease.clone());
    Context {
        old_lease: Lease::unneeded(),
        lease: Key::new("kflare-system", kinds::names::LEASE),
        registrar: None,
        shared,
        credentials: Credentials::new(kubernetes.clone(), limit, None),
        sender: Arc::new(Sender { cloudflare, kubernetes, kubernetes_timeout: limit, lease }),
        effects: Effects::DryRun(SimulatedWrites::default()),
        clock,
        reconcile_timeout: limit,
        default_deletion: model::policy::Deletion::default(),
        parked: Parked::default(),
        portions: Portions::default(),
        reloads_token: false,
        guard_reads: GuardReads::default(),
    }
}

/// Reconciles a DNSRecord that is not in the caches and returns how it is requeued.
async fn next(cache: Cache) -> Vec<Requeue> {
    let member = MemberId { kind: "DNSRecord", key: Key::new("default", "www") };
    let due = Due { class: cf_api::budget::Class::User, asked: Instant::now(), is_joined: false };
    let unit = UnitKey::Children { kind: "DNSRecord", parent: "zone".to_owned() };
    let slice = Slice { unit, members: [(member, due)].into(), complete: false };
    run(&context(cache), &slice).await.into_iter().map(|(_, again)| again).collect()
}

#[test]
fn a_unit_counts_for_the_kind_of_its_members() {
    let unit = UnitKey::Children { kind: "DNSRecord", parent: "zone".to_owned() };
    assert_eq!(controller(&unit), "DNSRecord");
}

#[tokio::test(start_paused = true)]
async fn only_a_member_that_is_known_to_be_gone_is_forgotten() {
    let mut cache = Cache::new(kinds::KINDS);
    assert_eq!(next(cache).await, [Requeue::Fault(None)], "its kind was not listed");
    cache = Cache::new(kinds::KINDS);
    cache.listed(kinds::kind("DNSRecord").unwrap(), &BTreeSet::new());
    assert_eq!(next(cache).await, [Requeue::Forget]);
}
