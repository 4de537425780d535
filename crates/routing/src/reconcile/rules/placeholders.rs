//! Adds placeholders that keep the live rules of routes which the view does not have.

use std::sync::Arc;

use cf_api::budget::Class;
use model::NextCheck;

use super::Rules;
use crate::index::ManagedTunnel;
use crate::index::attribution::{of_served, unwatched, warning};
use crate::reconcile::unit::UnitContext;

impl Rules {
    /// Tells the held routes which rules are not theirs, and adds placeholders for those that are not watched.
    pub(super) fn attribute(&mut self, cx: &mut UnitContext<'_>) {
        let may_keep = cx.index.keeps_unwatched() || self.exposed.iter().any(|one| one.is_held());
        let Some(ManagedTunnel { rules: last, .. }) = cx.index.of(&self.source).filter(|_| may_keep) else {
            return;
        };
        let served = Arc::new(of_served(last, &self.view));
        for held in self.exposed.iter_mut().filter(|one| one.is_held()) {
            Arc::make_mut(held).known_rules.get_or_insert_with(|| Arc::clone(&served));
        }
        let unwatched = unwatched(self.live_rules(), &served, &self.view, cx.index);
        let new = unwatched.iter().filter(|one| {
            !last.held.contains(&one.route.key) && !cx.index.topology().scope.namespaces.is_empty()
        });
        cx.effects.warnings.extend(new.map(|one| warning(one)));
        self.exposed.extend(unwatched);
    }

    /// Adds a placeholder for the Ingresses whose class has just gone missing.
    pub(super) fn await_lost_class(&mut self, cx: &mut UnitContext<'_>) {
        let kept = cx.index.keep_without_class(&self.tunnel.id, self.live_rules(), &self.view, cx.now);
        let Some((placeholder, delay)) = kept else { return };
        self.exposed.push(placeholder);
        cx.effects.warnings.extend(delay.warning);
        if !matches!(self.next, NextCheck::After(sooner, _) if sooner < delay.left) {
            self.next = NextCheck::After(delay.left, Class::Retry);
        }
    }
}
