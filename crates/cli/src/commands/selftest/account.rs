//! Reads the account under test, and deletes test objects without the operator, which may have failed to.

use std::time::Duration;

use anyhow::{Context, anyhow};
use bytes::Bytes;
use http::Request;
use kinds::Kind;
use model::{ReadFault, ReadResponse, unexpected_response};
use operator::Config;
use operator::reader::Reader;
use serde_json::Value;

use super::SelftestArguments;
use super::case::{self, Target, ZONE};
use super::guard::Guard;
use super::outcome::{Leftover, Outcome, Row, Verdict, skip_reason};
use crate::cloudflare::{TOKEN, account_of, described, objects};

/// The seconds before each attempt to see the effect of a write. Cloudflare's reads can lag behind its writes.
pub(super) const PAUSES: [u64; 5] = [0, 1, 2, 5, 15];

pub(super) async fn pause(seconds: u64) {
    tokio::time::sleep(Duration::from_secs(seconds)).await;
}

pub(super) struct Account {
    pub(super) guard: Guard,
    pub(super) reader: Reader,
    pub(super) target: Target,
    /// The kinds to test, each after those that it needs.
    pub(super) kinds: Vec<&'static Kind>,
    allows_bills: bool,
}

impl Account {
    /// Finds the zone, which also proves the token and the account ID.
    pub(super) async fn open(
        guard: Guard,
        config: &Config,
        arguments: &SelftestArguments,
        run: u32,
    ) -> anyhow::Result<Self> {
        let reader = Reader::new(guard.transport(), guard.secret.clone(), config);
        let zone = arguments.zone.clone();
        let account = match &arguments.account_id {
            Some(given) => given.clone(),
            None => account_of(&reader, Some(&zone)).await?,
        };
        let target =
            Target { account, zone, zone_object: Value::Null, run: (!arguments.cleanup).then_some(run) };
        let mut asked = arguments.kinds.clone();
        if asked.is_empty() && arguments.billed && !arguments.cleanup {
            asked.extend(kinds::KINDS.iter().filter(|kind| case::is_billed(kind)));
        }
        let mut account =
            Self { guard, reader, target, kinds: case::selected(&asked), allows_bills: arguments.billed };
        account.target.zone_object = account.zone().await?;
        account.guard.lock().ledger.target = account.target.clone();
        Ok(account)
    }

    /// Whether the kind's object may cost money, and the user has not asked for that.
    pub(super) fn spares(&self, kind: &Kind) -> bool {
        case::is_billed(kind) && !self.allows_bills
    }

    pub(super) async fn zone(&self) -> anyhow::Result<Value> {
        let Target { account, zone, .. } = &self.target;
        let find = async {
            let list = kinds::kind(ZONE)
                .and_then(|it| self.target.list(it, account))
                .ok_or_else(unexpected_response)?;
            let (request, paging) = list.request().ok_or_else(unexpected_response)?;
            let items = self
                .reader
                .list(&request.query("name", zone), paging.ok_or_else(unexpected_response)?)
                .await?;
            let zones = list.objects(ReadResponse::Many { items, one_page: true })?;
            Ok(zones.into_iter().find(|it| list.kind.title(it) == *zone))
        };
        let hint = format!(
            "check --zone and --account-id, and that {TOKEN} holds an active token with \"Zone: Read\""
        );
        let found = find
            .await
            .map_err(|fault| anyhow!("cannot read the zone {zone}: {}; {hint}", described(&fault)))?;
        found.with_context(|| format!("the zone {zone} was not found in the account: {hint}"))
    }

    /// Lists a kind, so that the ledger sees its test objects.
    async fn look(&self, kind: &'static Kind) -> Result<(), ReadFault> {
        let list = self.target.parent(kind).and_then(|parent| self.target.list(kind, parent));
        objects(&self.reader, &list.ok_or_else(unexpected_response)?).await.map(drop)
    }

    fn remaining(&self, kind: &'static Kind) -> Vec<Leftover> {
        let remaining = self.guard.lock().ledger.remaining(kind);
        remaining.into_iter().map(|(_, name)| Leftover { kind: kind.name, name }).collect()
    }

    /// Deletes a kind's test objects until a list shows none. Returns those that may be left.
    pub(super) async fn sweep(&self, kind: &'static Kind) -> Vec<Leftover> {
        for seconds in PAUSES {
            let remaining = self.guard.lock().ledger.remaining(kind);
            for request in
                remaining.iter().filter_map(|(path, _)| Request::delete(path).body(Bytes::new()).ok())
            {
                // The list shows whether this worked.
                drop(self.guard.write(request).await);
            }
            pause(seconds).await;
            let is_known =
                self.look(kind).await.is_ok() && !self.guard.lock().ledger.unconfirmed.contains(kind.name);
            if is_known && self.remaining(kind).is_empty() {
                return Vec::new();
            }
        }
        let name = self.target.run.and_then(|_| self.target.title(kind)).unwrap_or_default();
        Some(self.remaining(kind))
            .filter(|it| !it.is_empty())
            .unwrap_or_else(|| vec![Leftover { kind: kind.name, name }])
    }

    /// Finds the objects of earlier runs. The rows are the kinds that cannot be listed.
    pub(super) async fn leftovers(&self) -> Outcome {
        self.guard.lock().is_cleaning = true;
        let mut outcome = Outcome::default();
        for kind in self.kinds.iter().filter(|it| case::of(it).and(self.target.parent(it)).is_some()) {
            if let Err(fault) = self.look(kind).await {
                let skip = if let ReadFault::Api(error) = &fault { skip_reason(kind, error) } else { None };
                let mut row = Row::new(kind);
                row.end(skip.unwrap_or_else(|| Verdict::Failed("read", described(&fault))));
                outcome.kinds.push(row);
            }
            outcome.left.extend(self.remaining(kind));
        }
        outcome
    }

    /// Deletes what [`Self::leftovers`] found.
    pub(super) async fn clean(&self, outcome: &mut Outcome) {
        let mut found = std::mem::take(&mut outcome.left);
        // The user may have taken long to confirm, so an entry point must be seen empty again.
        self.guard.lock().ledger.observe("", &Value::Null);
        for kind in self.kinds.iter().rev().filter(|kind| found.iter().any(|it| it.kind == kind.name)) {
            outcome.left.extend(self.sweep(kind).await);
        }
        found.retain(|it| outcome.left.iter().all(|left| left.kind != it.kind));
        outcome.deleted = Some(found);
        outcome.calls = self.guard.calls();
    }
}
