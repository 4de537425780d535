//! Takes one kind after another through its steps, and cleans up after each.
//!
//! A Ready resource does not prove that a write worked, so each write is followed by an export of its object.

use std::collections::BTreeSet;

use anyhow::{Context, anyhow, bail, ensure};
use bytes::Bytes;
use cf_api::error::Class;
use http::{Method, Request};
use kinds::json::as_text;
use kinds::{Kind, names};
use operator::Config;
use serde_json::{Map, Value, json};

use super::account::{Account, PAUSES, pause};
use super::case::{self, ACCOUNT, Case, ZONE};
use super::cluster::Cluster;
use super::guard::{Exchange, exhausted, set_body};
use super::outcome::{Outcome, Row, Verdict, skip_reason};
use crate::cloudflare::{described, objects};
use crate::export::single::{self, Listed};

/// Progress of the test.
pub(super) enum Event<'e> {
    Step(&'e Kind, &'e str),
    Tested(&'e Row),
}

struct Test<'t> {
    account: &'t Account,
    cluster: Cluster,
    show: &'t dyn Fn(Event<'_>),
    /// The account, the zone and the test objects that the current kind may refer to.
    existing: Vec<Listed>,
    /// The kinds that have been started but not cleaned up.
    open: Vec<&'static Kind>,
    outcome: Outcome,
}

/// Tests the kinds until `stop` completes, and then deletes the objects that still exist.
pub(super) async fn run(
    account: &Account,
    config: Config,
    stop: impl Future<Output = ()>,
    show: &dyn Fn(Event<'_>),
) -> anyhow::Result<Outcome> {
    let cluster = Cluster::start(account.guard.clone(), config, account.target.name())?;
    let mut test =
        Test { account, cluster, show, existing: Vec::new(), open: Vec::new(), outcome: Outcome::default() };
    let ended = tokio::select! {
        biased;
        () = stop => Err(anyhow!("the test was interrupted")),
        ended = Box::pin(test.all()) => ended,
    };
    let Test { cluster, open, mut outcome, .. } = test;
    account.guard.lock().is_cleaning = true;
    // A create that is under way must finish before its object can be deleted.
    cluster.operator.shutdown().await;
    for kind in open.iter().rev().filter(|it| account.guard.lock().ledger.has_touched(it)) {
        show(Event::Step(kind, "clean up"));
        outcome.left.extend(account.sweep(kind).await);
    }
    outcome.error = ended.err().map(|error| error.to_string());
    outcome.calls = account.guard.calls();
    outcome.kinds.sort_by_key(|row| row.kind);
    Ok(outcome)
}

impl Test<'_> {
    async fn all(&mut self) -> anyhow::Result<()> {
        let (account, target) = (self.account, &self.account.target);
        let secret = json!({ "name": names::SECRET_NAME, "namespace": names::SECRET_NAMESPACE });
        let grant = json!({ "namespaces": { "names": ["default"] }, "zones": [target.zone], "permissions": ["Zone Read"] });
        let spec = json!({ "accountID": target.account, "tokenSecretRef": secret, "tokenGrants": [grant] });
        self.observe(ACCOUNT, &spec, json!({ "id": target.account })).await?;
        let spec = json!({ "name": target.zone, "accountRef": { "name": target.name() } });
        self.observe(ZONE, &spec, json!({ "id": target.zone_object["id"], "name": target.zone })).await?;
        for kind in account.kinds.iter().filter(|it| case::needs(it).is_none()) {
            self.kind(kind).await;
            ensure!(!account.guard.lock().is_exhausted(), exhausted());
        }
        Box::pin(super::assumptions::test(account, &mut self.outcome, &mut self.open)).await;
        ensure!(!account.guard.lock().is_exhausted(), exhausted());
        // A token that was revoked meanwhile would look like one that lacks permissions.
        account.zone().await?;
        let last = if account.kinds.iter().any(|it| case::of(it).is_some()) { "delete" } else { "read" };
        let mut rows = self.outcome.kinds.iter().filter(|it| ![ACCOUNT, ZONE].contains(&it.kind));
        let is_tested = rows.any(|it| it.has_failed() || it.steps.contains(&last));
        ensure!(
            is_tested || account.kinds.is_empty(),
            "no object was tested: see why the kinds were skipped"
        );
        Ok(())
    }

    async fn observe(&mut self, name: &str, spec: &Value, object: Value) -> anyhow::Result<()> {
        let (kind, target) = (kinds::kind(name).context("unknown kind")?, &self.account.target);
        let mut row = Row::new(kind);
        // An account is never written, and takes no policy.
        let policy = kind.parent().map_or(json!({}), |_| json!({ names::MANAGEMENT_POLICY: "observe" }));
        let read = self.step(kind, &mut row, "read", self.cluster.apply(kind, spec, policy)).await;
        self.existing.extend(target.list(kind, &target.account).map(|list| (list, object)));
        self.add(row);
        read.with_context(|| format!("the {name} is not Ready, so no other kind can be tested"))
    }

    fn add(&mut self, row: Row) {
        (self.show)(Event::Tested(&row));
        self.outcome.kinds.push(row);
    }

    /// Tests a kind, and before its object is deleted, the kinds that need it.
    async fn kind(&mut self, kind: &'static Kind) {
        let (account, mut row) = (self.account, Row::new(kind));
        self.open.push(kind);
        let missing = case::needs(kind).filter(|name| self.existing.iter().all(|it| it.0.kind.name != *name));
        let (mut object, calls) = (None, account.guard.calls());
        match (missing, case::of(kind)) {
            _ if account.spares(kind) => {
                row.end(Verdict::Skipped("billed", "it may cost money; pass --billed to test it".to_owned()));
            }
            (Some(name), _) => row.end(Verdict::Skipped("dependency", format!("{name} did not pass"))),
            (None, Some(case)) => object = Box::pin(self.lifecycle(kind, case, &mut row)).await,
            (None, None) => drop(self.step(kind, &mut row, "read", self.find(kind)).await),
        }
        // Cloudflare refuses some hostnames in a zone that is not active, which is no fault of kflare's.
        let is_refused =
            || account.guard.since(calls).iter().any(|it| it.is_write() && it.status == Some(400));
        if kind.hosts.is_some()
            && account.target.zone_object["status"] != "active"
            && row.steps.is_empty()
            && is_refused()
        {
            row.end(Verdict::Skipped(
                "dependency",
                "Cloudflare refused it, and the zone is not active".to_owned(),
            ));
        }
        self.existing.extend(object);
        for dependent in account.kinds.iter().filter(|it| case::needs(it) == Some(kind.name)) {
            Box::pin(self.kind(dependent)).await;
        }
        let is_deleted = match self.existing.pop_if(|it| it.0.kind.name == kind.name) {
            Some((_, object)) => {
                self.step(kind, &mut row, "delete", self.delete(kind, &object)).await.is_some()
            }
            None => false,
        };
        self.add(row);
        account.guard.lock().is_cleaning = true;
        self.cluster.abandon(kind).await;
        let is_clean = is_deleted && account.guard.lock().ledger.remaining(kind).is_empty();
        if !is_clean && account.guard.lock().ledger.has_touched(kind) {
            (self.show)(Event::Step(kind, "clean up"));
            self.outcome.left.extend(account.sweep(kind).await);
        }
        account.guard.lock().is_cleaning = false;
        self.open.pop();
    }

    /// Runs the steps before the delete. Returns the object if all of them pass.
    async fn lifecycle(&self, kind: &'static Kind, case: &Case, row: &mut Row) -> Option<Listed> {
        let mut spec = case.spec.clone();
        if case::is_token(kind) {
            self.step(kind, row, "create", self.reconcile(kind, &spec)).await?;
            return self.step(kind, row, "use", self.use_token(kind)).await;
        }
        let created = self.step(kind, row, "create", self.write(kind, &spec)).await?;
        let idle = async {
            let writes = self.reconcile(kind, &spec).await?;
            ensure!(writes.is_empty(), "the operator wrote again although nothing had changed");
            Ok(())
        };
        self.step(kind, row, "idle", idle).await?;
        if let Some(edit) = &case.edit {
            spec.extend(edit.clone());
            let edited = self.step(kind, row, "edit", self.write(kind, &spec)).await?;
            self.step(kind, row, "drift", self.drift(kind, &spec, undo(&created, &edited))).await?;
        }
        self.step(kind, row, "export", self.export(kind, &spec)).await
    }

    async fn step<T>(
        &self,
        kind: &Kind,
        row: &mut Row,
        name: &'static str,
        work: impl Future<Output = anyhow::Result<T>>,
    ) -> Option<T> {
        (self.show)(Event::Step(kind, name));
        let (guard, calls) = (&self.account.guard, self.account.guard.calls());
        guard.lock().refusal = None;
        let result = Box::pin(work).await.and_then(|it| ensure_no_repeat(&guard.since(calls)).map(|()| it));
        row.exchanges.extend(guard.since(calls).into_iter().map(|it| (name, it)));
        let refusal = guard.lock().refusal.take();
        match (result, refusal) {
            (_, Some(why)) => row.end(Verdict::Failed(name, why)),
            (Ok(value), None) => {
                row.steps.push(name);
                return Some(value);
            }
            (Err(error), None) => {
                let mut errors = row.exchanges.iter().filter_map(|(_, it)| it.error.as_ref());
                let skip =
                    errors.rfind(|it| it.class() != Class::NotFound).and_then(|it| skip_reason(kind, it));
                // After a successful write, neither the token nor the plan explains a failure.
                let skip = skip.filter(|_| !row.exchanges.iter().any(|(_, it)| it.has_written()));
                row.end(skip.unwrap_or_else(|| Verdict::Failed(name, format!("{error:#}"))));
            }
        }
        None
    }

    fn filled(&self, spec: &Map<String, Value>) -> serde_json::Result<Value> {
        serde_json::from_str(&self.account.target.fill(&serde_json::to_string(spec)?))
    }

    /// Returns the writes with which the operator applies a spec.
    async fn reconcile(&self, kind: &Kind, spec: &Map<String, Value>) -> anyhow::Result<Vec<Exchange>> {
        let calls = self.account.guard.calls();
        // Without this policy, the deletion guards would spend a call on each Worker of the account.
        self.cluster.apply(kind, &self.filled(spec)?, json!({ names::DELETION_POLICY: "delete" })).await?;
        Ok(self.account.guard.since(calls).into_iter().filter(Exchange::is_write).collect())
    }

    async fn write(&self, kind: &'static Kind, spec: &Map<String, Value>) -> anyhow::Result<Written> {
        let writes = self.reconcile(kind, spec).await?;
        Ok(Written { writes, object: self.export(kind, spec).await?.1 })
    }

    /// Reads the zone with the token that the operator has made. Only such a call shows that its restrictions let it work.
    async fn use_token(&self, kind: &'static Kind) -> anyhow::Result<Listed> {
        let (guard, zone) = (&self.account.guard, as_text(&self.account.target.zone_object["id"]));
        let token = self.cluster.issued(kind).context("the operator has not stored the token")?;
        let request = Request::get(format!("/zones/{zone}")).body(Bytes::new())?;
        eventually(async || {
            guard.send_as(&token, request.clone()).await?.context("the new token cannot read the zone")?;
            self.find(kind).await?.context("Cloudflare does not list the object")
        })
        .await
    }

    async fn drift(
        &self,
        kind: &Kind,
        spec: &Map<String, Value>,
        undo: Option<Request<Bytes>>,
    ) -> anyhow::Result<()> {
        let undo = undo.context("the operator wrote nothing for the edit")?;
        eventually(async || self.account.guard.write(undo.clone()).await).await?;
        // Looking before an asynchronous write has finished would waste calls.
        if kind.fields.iter().any(|it| it.own_call.is_some_and(|call| call.operation.is_some())) {
            tokio::time::sleep(2 * model::limits::OPERATION_POLL_INTERVAL).await;
        }
        eventually(async || {
            let writes = self.reconcile(kind, spec).await?;
            ensure!(
                !writes.is_empty(),
                "a change outside kflare was not stored, or the operator did not revert it"
            );
            Ok(())
        })
        .await
    }

    /// Lists a kind, and returns its test object.
    async fn find(&self, kind: &'static Kind) -> anyhow::Result<Option<Listed>> {
        let target = &self.account.target;
        let parent =
            self.existing.iter().find(|it| kind.parent().is_some_and(|parent| parent.kind == it.0.kind.name));
        let list = parent.and_then(|(list, object)| target.list(kind, list.kind.id_of(object)?));
        let list = list.context("the parent has no ID")?;
        let mut found =
            objects(&self.account.reader, &list).await.map_err(|fault| anyhow!(described(&fault)))?;
        found.retain(|it| kind.traits().is_part_of_parent || target.owns(kind, it));
        ensure!(found.len() <= 1, "the object exists more than once");
        Ok(found.pop().map(|object| (list, object)))
    }

    async fn export(&self, kind: &'static Kind, spec: &Map<String, Value>) -> anyhow::Result<Listed> {
        let Account { reader, target, .. } = self.account;
        eventually(async || {
            let mut listed = self.find(kind).await?.context("Cloudflare does not list the object")?;
            listed.1 =
                single::compare(reader, &listed, &self.existing, &target.name(), self.filled(spec)?).await?;
            Ok(listed)
        })
        .await
    }

    async fn delete(&self, kind: &'static Kind, object: &Value) -> anyhow::Result<()> {
        self.cluster.delete(kind).await?;
        let name = self.account.target.name();
        // A document stays, but without the test's entries.
        let has_entries = |it: &Value| it == object || it.to_string().contains(&name);
        eventually(async || match self.find(kind).await? {
            Some((_, it)) if !kind.traits().is_part_of_parent || has_entries(&it) => {
                bail!("the object still exists")
            }
            _ => Ok(()),
        })
        .await
    }
}

/// The operator recovers from a write that Cloudflare accepts but ignores, which must not hide that fault.
fn ensure_no_repeat(exchanges: &[Exchange]) -> anyhow::Result<()> {
    let mut seen = BTreeSet::new();
    for Exchange { request, .. } in exchanges.iter().filter(|it| it.has_written()) {
        // Each create of a tunnel has a new secret.
        let (method, body) = (request.method(), (request.method() != Method::POST).then(|| request.body()));
        let is_new = seen.insert((method.as_str(), request.uri().path(), body));
        ensure!(is_new, "Cloudflare accepted a {method}, but the operator had to send it again");
    }
    Ok(())
}

/// The writes of a step, and the object afterwards.
struct Written {
    writes: Vec<Exchange>,
    object: Value,
}

/// Builds a request that reverts the edit, as a user of the dashboard might. It is the create's request to the same
/// path, or else the edit's request with the earlier values.
fn undo(created: &Written, edited: &Written) -> Option<Request<Bytes>> {
    let edit = edited.writes.last()?;
    if let Some(same) = created.writes.iter().rfind(|it| it.request.uri().path() == edit.request.uri().path())
    {
        return Some(same.request.clone());
    }
    let (mut request, mut body) = (edit.request.clone(), edit.body());
    for (name, value) in body.as_object_mut()? {
        if let Some(before) = created.object.get(name).filter(|it| **it != edited.object[name]) {
            value.clone_from(before);
        }
    }
    set_body(&mut request, &body);
    Some(request)
}

/// Repeats an attempt until it succeeds, or returns its last error.
async fn eventually<T>(attempt: impl AsyncFn() -> anyhow::Result<T>) -> anyhow::Result<T> {
    for seconds in &PAUSES[1..] {
        if let Ok(value) = Box::pin(attempt()).await {
            return Ok(value);
        }
        pause(*seconds).await;
    }
    Box::pin(attempt()).await
}
