//! Connects routes and Access applications: the routes to reconcile when an application changes, and the paths that become
//! public.

use std::collections::BTreeSet;

use kinds::hooks::access_application::{overlaps, split};
use kinds::names::routing::APPLICATION_KIND;
use kinds::names::{ACCESS, LOGIN, login_host};
use kinds::{Key, Reason};
use model::finding::Scope;
use model::resources::{Resources, account_kind};
use model::{MemberId, RouteKey};
use serde_json::Value;

use super::Index;
use super::store::Row;
use super::tunnel_source::TunnelSource;
use super::wakes::{may_name, texts_of_host};
use crate::source::{RouteSource, member_of};
use crate::tunnel::opened::{Opened, checked, opened, protected};
use crate::tunnel::rule::TunnelRule;
use crate::types::login_paths::Addresses;
use crate::types::{Application, Notice, Severity, Wakes};

fn read(member: &MemberId, cache: &dyn Resources) -> Option<Application> {
    let account = cache.references(member).iter().find(|(kind, _)| *kind == account_kind());
    let account = account.and_then(|(kind, key)| cache.external_id(kind, key));
    let referenced = cache.references(member).iter().filter(|(kind, _)| *kind != account_kind());
    let referenced =
        Vec::from_iter(referenced.filter_map(|(kind, key)| cache.get(kind, key).found().cloned()));
    Some(Application::of(cache.get(member.kind, &member.key).found()?, account, &referenced))
}

/// Returns texts of which a route's JSON has one if the route may serve a host of this application.
fn host_texts(application: &Application) -> impl Iterator<Item = String> {
    let hosts = application
        .addresses()
        .map(|(host, _)| host)
        .chain(application.unprotected.iter().map(String::as_str));
    hosts.flat_map(texts_of_host)
}

impl Index {
    /// Reads all applications once they have been listed.
    pub(super) fn load_applications(&mut self, cache: &dyn Resources) {
        if self.watched.topology.applications.is_none() && cache.is_ready_for(APPLICATION_KIND) {
            let all = cache.all(APPLICATION_KIND).into_iter();
            self.watched.topology.applications =
                Some(all.filter_map(|one| Some((one.key.clone(), read(&one, cache)?))).collect());
            let has_login = self.created_applications().next().is_some();
            self.memory.logins.is_used |= has_login;
        }
    }

    /// Reads one application again, and queues the routes that it protects if that matters to them.
    pub fn application_changed(&mut self, member: &MemberId, cache: &dyn Resources, wakes: &mut Wakes) {
        let Some(all) = &mut self.watched.topology.applications else { return };
        let (key, now) = (&member.key, read(member, cache));
        if all.get(key) == now.as_ref() {
            return;
        }
        let before = all.remove(key);
        let versions = || before.iter().chain(&now);
        let texts = BTreeSet::from_iter(versions().flat_map(host_texts));
        // An HTTPRoute may get its host from a listener.
        let created = Vec::from_iter(versions().filter_map(|version| version.created.clone()));
        self.memory.logins.is_used |= !created.is_empty();
        // The watch event of kflare's own create changes nothing for the unit.
        let is_own_create = self.memory.logins.unseen_writes.remove(key).is_some() && before.is_none();
        all.extend(now.map(|now| (key.clone(), now)));
        let is_affected = |from: &RouteSource, route: &Key, row: &Row| {
            let is_near = route.namespace == key.namespace;
            let is_listed = || created.iter().any(|created| created.lists(&from.key(route.clone())));
            is_near
                && (row.application.as_deref() == Some(&key.name) || from.route.is_optional && is_listed())
                || (is_near || row.application.is_some()) && may_name(row, &texts)
        };
        // Otherwise the reconcile of the rules queues the unit.
        if !self.wake_routes_where(wakes, is_affected) && !is_own_create {
            self.wake_logins(wakes);
        }
    }

    /// Returns the deleted applications of these hosts. A write for such a host may have ended their wait.
    #[must_use]
    pub fn deleted_applications(&self, hosts: &BTreeSet<&str>, cache: &dyn Resources) -> Vec<MemberId> {
        let mut deleted = Vec::new();
        for (key, application) in self.watched.topology.applications.iter().flatten() {
            let member = MemberId { kind: APPLICATION_KIND, key: key.clone() };
            let is_changed = |(pattern, _): (&str, &str)| hosts.iter().any(|host| overlaps(pattern, host));
            if cache.is_going(&member) && application.addresses().any(is_changed) {
                deleted.push(member);
            }
        }
        deleted
    }

    /// Queues an Event for each path that a write of these rules has made public, unless its route asks for that.
    pub(crate) fn report_opened(
        &mut self,
        source: &TunnelSource,
        before: &[Value],
        rules: &[TunnelRule],
        wakes: &mut Wakes,
    ) {
        let synced = self.of(source).and_then(|one| one.rules.synced.as_deref()).unwrap_or_default();
        let lifted =
            &checked(before).chain(protected(synced)).collect::<BTreeSet<_>>() - &protected(rules).collect();
        for Opened { url, route, .. } in opened(before, rules, &lifted) {
            if self.row(route.kind, &route.key()).is_some_and(|row| row.is_public)
                || self.is_behind_login(&url)
            {
                continue;
            }
            let text = format!(
                "{url:?} is now public; if it should need a login, set annotation {LOGIN} or {ACCESS}"
            );
            wakes.extend(member_of(&route));
            if let Some(reported) = self.memory.reported.get_mut(&route) {
                reported.queued.push(Notice::of_source(
                    Severity::Advisory,
                    Reason::BecamePublic,
                    Scope::All,
                    text,
                ));
            }
        }
    }

    /// Whether the login of an annotation covers a URL in Cloudflare. A path that says nothing then needs no check of its own.
    fn is_behind_login(&self, url: &str) -> bool {
        let (host, path) = split(url);
        let mut live = Addresses::default();
        for (_, application, _) in
            self.created_applications().filter(|(key, ..)| login_host(&key.name) == host)
        {
            let list = if application.is_bypass_of_login() { &mut live.bypass } else { &mut live.login };
            list.extend(application.paths_at(host));
        }
        live.protect(path)
    }

    /// Whether a tunnel has a protected rule of this route.
    pub(super) fn closes(&self, kind: &str, key: &Key) -> bool {
        let mut rules = self.memory.served.values().filter_map(|one| one.rules.synced.as_deref()).flatten();
        rules.any(|rule| {
            rule.is_protected
                && rule.route().is_some_and(|one| {
                    (one.kind, &one.name, &one.namespace) == (kind, &key.name, &key.namespace)
                })
        })
    }

    /// The Warnings about Access and load balancers from the rules of all tunnels. Held and published routes get them too.
    pub(crate) fn access_notices(&self, key: &RouteKey) -> impl Iterator<Item = &Notice> {
        let all = self.memory.served.values().filter_map(|one| one.rules.notices.get(key)).flatten();
        let of_rules = all.filter(|notice| {
            matches!(
                notice.reason(),
                Reason::AccessNotReady | Reason::AccessTokenRefused | Reason::ObjectKept
            )
        });
        of_rules.chain(self.login_notices(key))
    }
}
