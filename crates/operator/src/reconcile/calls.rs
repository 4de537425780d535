//! Sends the independent calls of one round concurrently, and applies their answers to the snapshot in order.

use std::collections::BTreeMap;

use cf_api::error::TransportFailure;
use futures::{FutureExt, StreamExt};
use jiff::Timestamp;
use model::{Act, Outcome, Read, ReadResponse};
use resources::decide::stage::class_of;

use super::portions::Shared;
use super::{Reconcile, expect_watch_event, gather, note, token_verdict};
use crate::limits::MAX_CONCURRENT_SENDS;

pub(super) enum Call {
    Read(Read),
    Write(Act),
}

/// The answer to a call, with the time at which the read began or the write ended.
#[derive(Clone)]
pub(super) enum Answer<'a> {
    Read(&'a Read, ReadResponse, Timestamp),
    /// In place of the time, it has the number of this process's writes by then.
    Guard(&'a Read, ReadResponse, u64),
    Write(&'a Act, Outcome, Timestamp),
}

impl Reconcile<'_> {
    pub(super) async fn exchange(&mut self, calls: Vec<Call>) {
        let (this, calls, patience) = (&*self, &calls, self.patience());
        let sends = (0..calls.len()).map(|at| async move { (at, this.call(&calls[at]).await) });
        let mut sends = futures::stream::iter(sends).buffer_unordered(MAX_CONCURRENT_SENDS);
        let mut answers = BTreeMap::new();
        let split = loop {
            let throttled = this.time.waited();
            let next = match patience {
                Some(patience) => tokio::time::timeout(patience, sends.next()).await,
                None => Ok(sends.next().await),
            };
            match next {
                Ok(Some((at, answer))) => drop(answers.insert(at, answer)),
                Ok(None) => break None,
                // The other members would wait for the same budget.
                Err(_) if this.time.waited() > throttled => {}
                Err(_) => {
                    if let Some(split) = this.split(calls, &answers) {
                        break Some(split);
                    }
                }
            }
        };
        let (slow, rest) = split.unzip();
        let _parked = slow.is_some().then(|| this.context.parked.park());
        let (late, _) = futures::future::join(
            sends.collect::<Vec<_>>().boxed(),
            futures::future::OptionFuture::from(rest),
        )
        .await;
        answers.extend(late);
        answers.into_values().for_each(|answer| self.apply(answer));
        if let Some(slow) = slow {
            self.keep_only(slow);
        }
    }

    async fn call<'a>(&self, call: &'a Call) -> Answer<'a> {
        let (context, snapshot, tokens, time) = (self.context, &self.snapshot, &self.tokens, &self.time);
        match call {
            Call::Read(read) if resources::is_guard_read(snapshot, read) => {
                let (response, writes) = Box::pin(self.guard_read(read)).await;
                Answer::Guard(read, response, writes)
            }
            Call::Read(read) => {
                let (account, began) = (self.account_of(read), self.now());
                Answer::Read(read, context.read(snapshot, read, &account, tokens, time).await, began)
            }
            Call::Write(act) => {
                let expected = self.expected(act);
                let outcome = if time.is_over() {
                    Outcome::NotSent(TransportFailure::OutOfTime)
                } else {
                    expect_watch_event(context, act, expected);
                    context.act(snapshot, act, class_of(snapshot, act), tokens, time).await
                };
                note(context, act, &outcome, expected);
                Answer::Write(act, outcome, self.now())
            }
        }
    }

    pub(super) fn apply(&mut self, answer: Answer<'_>) {
        match answer {
            Answer::Read(read, response, began) => {
                gather::claims_of_answer(&self.context.shared.lock().cache, &mut self.snapshot, &response);
                self.fold(read, response, began);
            }
            Answer::Guard(read, response, writes) => {
                self.guard_reads.push((read.clone(), writes));
                self.apply(Answer::Read(read, response, self.now()));
            }
            Answer::Write(act, outcome, at) => {
                self.moved |= matches!(outcome, Outcome::Done(_));
                token_verdict::note_outcome(&mut self.snapshot, act, &outcome);
                let absorb = |snapshot: &mut _, outcome| resources::absorb(snapshot, act, outcome, at);
                match self.list.take() {
                    Some(Shared::Listed(list, read)) => {
                        let list = list.after(&mut self.snapshot, act, outcome, absorb);
                        self.list = Some(list.map_or(Shared::Outdated, |list| Shared::Listed(list, read)));
                    }
                    other => {
                        absorb(&mut self.snapshot, outcome);
                        self.list = other;
                    }
                }
                self.record_creation_time(act);
            }
        }
    }
}
