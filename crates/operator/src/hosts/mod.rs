//! The host check: compares the way of each host with Cloudflare, and reports the differences. It writes nothing there, and
//! wakes no reconcile, because a host may have been closed on purpose.
//!
//! `reader` fetches, `trace::HostChecks` decides, and `report` writes the Events and the Lease.

pub(crate) mod reader;
mod report;

use std::sync::Arc;
use std::time::Duration;

use cf_api::budget::Class;
use model::finding::Step;
use tokio::sync::watch;
use tokio::time::{Instant, sleep, sleep_until};
use trace::declared::Declared;
use trace::{Facts, HostCheck, HostChecks, Unread, shortest_pause};

use self::reader::{HostReader, View};
use self::report::Reporter;
use crate::config::Config;
use crate::limits::HOST_CHECK_FOLLOW_UPS;
use crate::reconcile::Context;
use crate::reconcile::events::Publisher;
use crate::state::hosts::LastCheck;
use crate::watch::endpoints;

/// The task that checks the hosts, and watches their Services' endpoints.
pub(crate) struct HostWatch {
    pub(crate) context: Arc<Context>,
    pub(crate) events: Publisher,
    pub(crate) config: Config,
    /// The interval of the checks. `None` turns both off.
    pub(crate) interval: watch::Receiver<Option<Duration>>,
}

impl HostWatch {
    /// Runs until shutdown.
    pub(crate) async fn run(self, mut stopping: watch::Receiver<bool>) {
        let mut intervals = self.interval.clone();
        loop {
            let interval =
                if self.config.settings.observes_only { None } else { *intervals.borrow_and_update() };
            let work = async {
                match interval {
                    Some(interval) => {
                        tokio::join!(self.check_regularly(interval), self.watch_endpoints());
                    }
                    None => std::future::pending().await,
                }
            };
            tokio::select! {
                biased;
                _ = stopping.wait_for(|stopping| *stopping) => return,
                () = self.context.sender.lease.lost() => return,
                Ok(()) = intervals.changed() => self.context.shared.lock().forget_host_check(),
                () = work => {}
            }
        }
    }

    async fn watch_endpoints(&self) {
        let (client, shared) = (self.context.sender.kubernetes.clone(), Arc::clone(&self.context.shared));
        Box::pin(endpoints::watch(client, &self.config, shared)).await;
    }

    async fn check_regularly(&self, interval: Duration) {
        let context = &*self.context;
        context.sender.lease.won().await;
        context.shared.lock().host_check = Some(LastCheck::pending((context.clock)(), interval));
        let lease = &self.config.lease;
        let (mut checks, mut reporter) = (HostChecks::default(), Reporter::new(context, &self.events, lease));
        let pause = |step: usize| {
            HOST_CHECK_FOLLOW_UPS
                .get(step)
                .map_or(interval, |pause| self.config.timings.pause(*pause).min(interval))
        };
        // The number of checks since the last event that calls for an early one.
        let (mut step, mut began, mut shortest) = (0, Instant::now(), Duration::ZERO);
        let mut activity = self.activity();
        loop {
            // A write or a new cloudflared Pod may have ended a problem.
            while began.elapsed() < pause(step) {
                sleep_until((Instant::now() + pause(0)).min(began + pause(step))).await;
                if checks.has_problems() && self.activity() != activity {
                    step = 0;
                }
            }
            sleep_until(began + shortest).await;
            while !context.shared.lock().is_synced() {
                sleep(pause(0)).await;
            }
            (began, activity) = (Instant::now(), self.activity());
            let is_new;
            (is_new, shortest) = Box::pin(self.check(&mut checks, &mut reporter, interval)).await;
            step = if is_new { 0 } else { step.saturating_add(1) };
        }
    }

    fn activity(&self) -> (u64, u64) {
        (self.context.sender.cloudflare.writes(), self.context.shared.lock().connectors_digest())
    }

    /// Returns the facts without the last check. A pending zone is judged once for all its hosts, and hides nothing else.
    fn facts(&self) -> Facts {
        let mut declared = Declared { checked: Arc::default(), ..self.context.shared.lock().declared() };
        declared.surroundings.is_sandbox = true;
        declared.into_facts()
    }

    /// Returns whether it has seen a new problem, and the pause that keeps the checks within their share of the rate limit.
    async fn check(
        &self,
        checks: &mut HostChecks,
        reporter: &mut Reporter<'_>,
        interval: Duration,
    ) -> (bool, Duration) {
        let (context, time) = (&*self.context, (self.context.clock)());
        let mut reader = HostReader::new(context);
        reader.add_hosts(&self.facts());
        reader.add_tokens(&context.shared, None).await;
        let live = reader.read(View::Present(Class::Drift)).await;
        let (calls, shortest) = (reader.calls, shortest_pause(reader.calls, reader.limit()));
        let shortest = shortest.mul_f64(self.config.timings.pace);
        drop(reader);
        let endpoints = context.shared.lock().endpoints.unread.clone();
        let summary = HostCheck {
            time,
            interval_seconds: interval.max(shortest).as_secs().max(1),
            unread: Vec::from_iter(endpoints.map(|message| Unread {
                step: Step::Service,
                zone: None,
                message,
            })),
            ..HostCheck::default()
        };
        // The facts are taken again, so that they are no older than what was read.
        let mut facts = self.facts();
        live.give_addresses(&mut facts);
        let (checked, is_new) = checks.conclude(&facts, &live, summary);
        drop(facts);
        let (checked, is_answered) = (Arc::new(checked), live.is_answered());
        drop(live);
        tracing::debug!(calls, findings = checked.findings.len(), "checked the hosts");
        context.shared.lock().take_host_check(&checked, is_answered);
        reporter.report(&checked, self.config.settings.events_expire).await;
        (is_new, shortest)
    }
}
