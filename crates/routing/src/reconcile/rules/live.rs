//! Reads a tunnel's live rules, and notices that the tunnel was deleted.

use std::borrow::Cow;
use std::sync::Arc;

use cf_api::budget::Class;
use cf_api::error::TransportFailure;
use model::failover::login_mark;
use model::limits::READS_MAY_LAG;
use model::{Lookup, NextCheck, Outcome};
use serde_json::{Value, json};

use super::{LoginMarks, Rules};
use crate::index::Index;
use crate::reconcile::step::{Flow, end};
use crate::reconcile::unit::UnitContext;
use crate::reconcile::{Answers, Endpoint};
use crate::tunnel::attribution;
use crate::tunnel::dot_segments::{EXPRESSION, is_former_guard};
use crate::tunnel::handover::RetainedRules;
use crate::tunnel::rules::assemble;
use crate::types::UNAVAILABLE;

impl Rules {
    /// The live rules as they may be kept. One whose CA file is no longer mounted would make cloudflared reject them all,
    /// so it returns 503 instead. So does one that a protected route may have left public.
    pub(super) fn keepable_rules(&self, index: &Index) -> Cow<'_, [Value]> {
        let mut rules = Cow::Borrowed(self.live_rules());
        let is_first = !index.is_preview() && index.of(&self.source).is_some_and(|it| it.rules.at.is_none());
        let unknown = if is_first { self.live_rules() } else { &[] };
        let left = attribution::left_by_protected(
            unknown,
            &self.exposed,
            &self.tunnel.id,
            &index.settings().config.cluster_domain,
        );
        for (at, rule) in self.live_rules().iter().enumerate() {
            let file = rule["originRequest"]["caPool"].as_str().filter(|file| !file.is_empty());
            let lacks_file =
                file.zip(index.settings().config.connector.as_ref()).is_some_and(|(file, connector)| {
                    !connector.may_have_file(file)
                        || index.of(&self.source).is_some_and(|tunnel| tunnel.rules.ca_files.is_missing(file))
                });
            if (lacks_file || left.contains(&at))
                && let Some(Value::Object(rule)) = rules.to_mut().get_mut(at)
            {
                rule.remove("originRequest");
                rule.insert("service".to_owned(), json!(UNAVAILABLE));
            }
        }
        rules
    }

    /// Reads the configuration. Ends the reconcile if the tunnel is deleted, or the response predates our last write.
    pub(super) fn read(&mut self, seen: &Answers, cx: &mut UnitContext<'_>) -> Flow<()> {
        let (written, is_deleted) =
            self.last(cx.index).map_or((0, false), |last| (last.version, last.is_deleted));
        if is_deleted {
            return self.stop(seen, cx);
        }
        let endpoint = Endpoint::Configuration(self.tunnel.id.clone());
        let Some(answer) = seen.get(&self.source, endpoint.clone(), "read the tunnel's rules")? else {
            self.stop_if_deleted(seen, cx)?;
            cx.index.tunnel_is_missing(&self.source, cx.wakes);
            return end(NextCheck::Wait);
        };
        self.live = seen.objects.get(&endpoint).filter(|_| answer["config"].is_object()).cloned();
        // A guard with the former expression counts as in sync, so that an upgrade causes no write.
        if self.live_rules().iter().any(is_former_guard)
            && let Some(answer) = &mut self.live
            && let Value::Array(rules) = &mut Arc::make_mut(answer)["config"]["ingress"]
        {
            for rule in rules.iter_mut().filter(|rule| is_former_guard(rule)) {
                rule["path"] = EXPRESSION.into();
            }
        }
        if self.live_rules().iter().any(login_mark::is_marked)
            && let Some(answer) = &mut self.live
            && let Value::Array(rules) = &mut Arc::make_mut(answer)["config"]["ingress"]
        {
            self.login_marks = LoginMarks::take_from(rules);
        }
        self.version = answer["version"].as_i64().unwrap_or_default();
        if let Some(predicted) = &mut cx.index.memory_mut().predicted {
            let copy =
                || self.live.as_ref().map_or(Lookup::Missing, |it| Lookup::Found(it["config"].clone()));
            predicted.configurations.entry(self.tunnel.id.clone()).or_insert_with(copy);
        }
        if self.version < written {
            // A deleted tunnel permanently responds as if it never had rules.
            self.stop_if_deleted(seen, cx)?;
            return end(NextCheck::After(READS_MAY_LAG, Class::Retry));
        }
        Ok(())
    }

    /// Lets cloudflared start with the live configuration, if kflare's own has to wait for a freeze.
    pub(super) fn start_connector_despite_freeze(&self, outcome: &Outcome, cx: &mut UnitContext<'_>) {
        if matches!(outcome, Outcome::NotSent(TransportFailure::Frozen))
            && self.live.is_some()
            && let Some(last) = self.last(cx.index)
            && std::mem::replace(&mut last.version, self.version) == 0
        {
            cx.index.wake_connector(&self.source, cx.wakes);
        }
    }

    pub(super) fn stop_if_deleted(&mut self, seen: &Answers, cx: &mut UnitContext<'_>) -> Flow<()> {
        if !seen.is_deleted(&self.source, &self.tunnel.id)? {
            return Ok(());
        }
        cx.index.tunnel_is_missing(&self.source, cx.wakes);
        self.last(cx.index).into_iter().for_each(|last| last.is_deleted = true);
        self.stop(seen, cx)
    }

    /// Ends the reconcile of a deleted tunnel. It has no rules, so routes that are being deleted need not wait.
    fn stop(&mut self, seen: &Answers, cx: &mut UnitContext<'_>) -> Flow<()> {
        self.next = NextCheck::Resync;
        let nothing = assemble(&[], &[], &RetainedRules::new(), &cx.index.settings().config.cluster_domain);
        let ended = self.in_sync(nothing, seen, cx);
        cx.effects.served_paths = None;
        cx.index.wake_every_route(cx.wakes);
        ended
    }
}
