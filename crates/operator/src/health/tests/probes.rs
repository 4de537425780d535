//! Tests the probes while the state is locked. The test itself holds the lock, so a probe that waited for it would hang.

use std::sync::Arc;
use std::time::Duration;

use axum::extract::State;
use axum::http::StatusCode;
use tokio::time::sleep;

use crate::cache::Cache;
use crate::health::{alive, ready};
use crate::limits::STATE_HELD_MAX;
use crate::queue::Queue;
use crate::state::Shared;
use crate::timings::Timings;

const SECOND: Duration = Duration::from_secs(1);

fn shared() -> Arc<Shared> {
    let queue = Queue::new(Timings::default(), 0, None);
    Arc::new(Shared::new(Cache::new(kinds::KINDS), queue, None, Arc::default()))
}

async fn liveness(shared: &Arc<Shared>) -> StatusCode {
    alive(State(Arc::new(Arc::clone(shared).into()))).await.0
}

#[tokio::test]
async fn an_operator_that_waits_for_its_crds_is_alive_but_not_ready() {
    assert_eq!(alive(State(Arc::default())).await.0, StatusCode::OK);
    assert_eq!(ready(State(Arc::default())).await.0, StatusCode::SERVICE_UNAVAILABLE);
}

#[tokio::test(start_paused = true)]
async fn liveness_fails_while_one_task_has_held_the_state_for_too_long() {
    let shared = shared();
    let state = shared.lock();
    sleep(STATE_HELD_MAX.saturating_sub(SECOND)).await;
    assert_eq!(liveness(&shared).await, StatusCode::OK);
    // A readiness probe that finds the state locked does not restart the count.
    assert_eq!(ready(State(Arc::new(Arc::clone(&shared).into()))).await.0, StatusCode::SERVICE_UNAVAILABLE);
    sleep(SECOND).await;
    assert_eq!(liveness(&shared).await, StatusCode::INTERNAL_SERVER_ERROR);
    drop(state);
    assert_eq!(liveness(&shared).await, StatusCode::OK);
}

#[tokio::test(start_paused = true)]
async fn neither_consecutive_holds_nor_idle_time_count_as_one_long_hold() {
    let shared = shared();
    for _ in 0..10 {
        let _state = shared.lock();
        sleep(STATE_HELD_MAX / 2).await;
        assert_eq!(liveness(&shared).await, StatusCode::OK);
    }
    sleep(STATE_HELD_MAX * 2).await;
    assert_eq!(liveness(&shared).await, StatusCode::OK);
}
