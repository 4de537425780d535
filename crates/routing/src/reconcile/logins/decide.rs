//! Plans the write for each login, and the Warnings for its routes.

use std::collections::{BTreeMap, BTreeSet};

use kinds::Key;
use kinds::names::routing::APPLICATION_KIND;
use kinds::names::{ACCESS, LOGIN, LOGIN_PATHS, LOGIN_ROUTES};
use model::limits::LOGIN_WRITE_SHOWS_WITHIN;
use model::protective::NAMESPACE_DELETED;
use model::{RouteKey, Verb};
use serde_json::{Value, json};

use super::new::{NewLogins, Obstacle};
use super::paths::{set_login_addresses, wanted};
use super::room::Room;
use super::{ApplicationWrite, Logins, advice, closed, paused, spec};
use crate::index::logins::LoginRoutes;
use crate::index::view::RoutingView;
use crate::index::{GatewayApi, Routed};
use crate::reconcile::UnitContext;
use crate::source::declared_hosts;
use crate::types::login::{Created, LoginEdit, LoginRequest, path_entries, route_entry, spec_digest};
use crate::types::login_paths::{LoginPaths, Says};
use crate::types::{Application, Moment};

pub(super) struct Planner<'a, 'c> {
    pub(super) cx: &'a UnitContext<'c>,
    pub(super) view: &'a RoutingView,
    new: NewLogins<'a, 'c>,
    room: Room,
    /// The applications that have a wildcard in a host.
    wildcards: Vec<(&'a Key, &'a Application)>,
    pub(super) logins: Logins,
    unneeded_since: BTreeMap<Key, Moment>,
}

/// The route that decides who may enter, and all that agree with it.
struct Agreement<'v> {
    request: &'v LoginRequest,
    routed: &'v Routed,
    routes: Vec<RouteKey>,
}

impl<'a, 'c> Planner<'a, 'c> {
    pub(super) fn new(cx: &'a UnitContext<'c>, view: &'a RoutingView) -> Self {
        let all = cx.index.topology().applications.iter().flatten();
        let wildcards =
            all.filter(|(_, other)| other.addresses().any(|(host, _)| host.contains('*'))).collect();
        let (logins, unneeded_since) = (Logins::default(), BTreeMap::new());
        Self {
            cx,
            view,
            new: NewLogins::new(cx, view),
            room: Room::new(cx),
            wildcards,
            logins,
            unneeded_since,
        }
    }

    pub(super) fn finish(self) -> (Logins, BTreeMap<Key, Moment>) {
        (self.logins, self.unneeded_since)
    }

    pub(super) fn stays(&self, route: &RouteKey) -> bool {
        !self.cx.index.is_deleted_with_parents(route)
    }

    pub(super) fn plan(&mut self, key: &Key, routes: &LoginRoutes<'_>) {
        let application = self.cx.index.topology().applications.as_ref().and_then(|all| all.get(key));
        let agreement = if routes.have_no_address() { None } else { self.agreement(key, routes) };
        let is_working = application.is_some_and(|application| application.check.is_ok());
        match (application, application.and_then(|application| application.created.as_deref())) {
            (Some(application), Some(created)) => {
                self.warn_of_remaining(key, application, created, routes);
                if is_working {
                    self.warn_of_paths(key, created, routes);
                }
                match agreement {
                    Some(agreement) => {
                        self.explain(key, application, &agreement);
                        self.update(key, application, created, &agreement, routes);
                    }
                    None if created.is_deleting => {}
                    None => self.delete_if_unneeded(key, application, created, routes),
                }
            }
            (Some(_), None) => {
                let why = format!(
                    "{APPLICATION_KIND} {key} is not one that kflare has created; name it in annotation {ACCESS} in place of {LOGIN}, or delete it"
                );
                agreement.iter().for_each(|agreement| self.close_all(agreement, &why));
            }
            (None, _) => agreement.iter().for_each(|agreement| self.create(key, agreement, routes.paths)),
        }
        if let Some(paths) = routes.paths {
            self.warn_of_closed(key, paths, is_working);
        }
        if !is_working {
            self.remember_open_sites(key, routes);
            self.warn_of_withheld(key, routes);
        }
        self.plan_bypass(key, routes);
    }

    /// Finds the oldest route that stays, and warns those that disagree with it.
    fn agreement<'v>(&mut self, key: &Key, routes: &LoginRoutes<'v>) -> Option<Agreement<'v>> {
        let staying =
            Vec::from_iter(routes.asking.iter().filter(|(request, _)| self.stays(&request.route.key)));
        let (request, routed) = **staying.first()?;
        let mut agreeing = Vec::new();
        for (other, _) in staying {
            if other.admitted == request.admitted {
                agreeing.push(other.route.key.clone());
                continue;
            }
            let why = format!(
                "its login is that of the older {}, which admits other people; give both the same annotation {LOGIN}",
                request.route.key.member()
            );
            self.logins.close(&other.route.key, &key.name, &why);
        }
        Some(Agreement { request, routed, routes: agreeing })
    }

    fn close_all(&mut self, Agreement { request, routed, routes }: &Agreement<'_>, why: &str) {
        if !routed.exposed.is_paused() {
            routes.iter().for_each(|route| self.logins.close(route, &request.application.name, why));
        }
    }

    fn account_of(&self, routed: &Routed) -> Option<&'a str> {
        self.cx.index.of(routed.source.as_ref()?)?.account.as_deref()
    }

    /// Whether the application has just been written, and the watch has yet to show that.
    pub(super) fn awaits_watch(&mut self, key: &Key) -> bool {
        let until =
            self.cx.index.memory().logins.unseen_writes.get(key).map(|sent| *sent + LOGIN_WRITE_SHOWS_WITHIN);
        let until = until.filter(|until| self.cx.now < *until);
        until.into_iter().for_each(|until| self.logins.recheck_at(until));
        until.is_some()
    }

    fn create(&mut self, key: &Key, agreement: &Agreement<'_>, paths: Option<&LoginPaths>) {
        let Agreement { request, routed, routes } = agreement;
        let labels = self.cx.index.topology().namespaces.get(key.namespace.as_str());
        if routed.exposed.is_paused() || labels.is_some_and(|labels| labels.contains_key(NAMESPACE_DELETED)) {
            return;
        }
        let spec = spec::of(&self.room.fit(request, self.cx), self.account_of(routed), self.cx);
        if !spec.mistakes.is_empty() {
            for (route, mistake) in
                routes.iter().flat_map(|route| spec.mistakes.iter().map(move |mistake| (route, mistake)))
            {
                self.logins.warn(route, closed(&key.name, mistake).awaiting(spec.awaits_policies));
            }
            return;
        }
        let mut fields = spec.fields;
        set_login_addresses(&mut fields, &key.name, &wanted(paths), &Value::Null);
        match self.new.manifest(request, routed, fields) {
            Ok(_) if paths.is_some_and(|paths| !self.locks_no_site(key, paths)) => {}
            Ok(_) if self.awaits_watch(key) => {}
            Ok(mut body) => {
                body["metadata"]["annotations"] =
                    json!({ LOGIN_ROUTES: joined(&routes.iter().map(route_entry).collect()) });
                if let Some(entries) = paths.and_then(|paths| path_entries(&paths.stored)) {
                    body["metadata"]["annotations"][LOGIN_PATHS] = entries.into();
                }
                let write =
                    ApplicationWrite { verb: Verb::Create, key: key.clone(), body, routes: routes.clone() };
                self.logins.writes.push_back(write);
            }
            Err(Obstacle::Refused(why)) => self.close_all(agreement, &why),
            Err(Obstacle::ForeignRecord { zone, refusal }) => {
                let since = self.logins.zones.entry(zone).or_default();
                *since = self.cx.index.since(&routed.exposed.route.key).max(*since);
                refusal.iter().for_each(|why| self.close_all(agreement, why));
            }
            Err(Obstacle::Pending) => {}
        }
    }

    /// Says why an application does not let its routes' visitors in, or may not follow the annotation.
    fn explain(&mut self, key: &Key, application: &Application, agreement: &Agreement<'_>) {
        let account = self.account_of(agreement.routed);
        let problem = application.created.as_ref().and_then(|created| created.problem.as_ref());
        let of_list = self.cx.index.topology().login_of_list(&key.name, agreement.request.admitted.people());
        match problem {
            // The login of the list is in force, and is about to hand its object over.
            Some(_) if application.check.is_err() && (of_list.is_some() || application.has_inherited) => {}
            Some(problem) if application.check.is_ok() => {
                self.advise_all(agreement, &format!("{APPLICATION_KIND} {key} is not Ready: {problem}"));
            }
            Some(problem) => {
                self.close_all(agreement, &format!("its {APPLICATION_KIND} is not Ready: {problem}"))
            }
            None if application
                .account
                .as_deref()
                .zip(account)
                .is_some_and(|(own, account)| own != account) =>
            {
                let why =
                    format!("{APPLICATION_KIND} {key} is not in the tunnel's Cloudflare account; delete it");
                self.close_all(agreement, &why);
            }
            None => {}
        }
    }

    fn advise_all(&mut self, Agreement { request, routes, .. }: &Agreement<'_>, text: &str) {
        routes.iter().for_each(|route| self.logins.advise(route, &request.application.name, text.to_owned()));
    }

    fn update(
        &mut self,
        key: &Key,
        application: &Application,
        created: &Created,
        agreement: &Agreement<'_>,
        routes: &LoginRoutes<'_>,
    ) {
        let request = self.room.fit(agreement.request, self.cx);
        let (host, spec) = (&key.name, spec::of(&request, application.account.as_deref(), self.cx));
        if let LoginEdit::Paused(why) = &created.edit {
            agreement.routes.iter().for_each(|route| self.logins.warn(route, paused(host, why)));
        }
        let effect =
            if spec.fields["policies"] == json!([]) { "nobody can enter" } else { "the other items apply" };
        let of_policies = &spec.mistakes[agreement.request.mistakes.len()..];
        for (request, _) in
            routes.asking.iter().filter(|(request, _)| agreement.routes.contains(&request.route.key))
        {
            for mistake in request.mistakes.iter().chain(of_policies) {
                let notice = advice(host, format!("{mistake}; until then, {effect} at {host:?}"));
                self.logins.warn(
                    &request.route.key,
                    notice.awaiting(spec.awaits_policies && request.mistakes.is_empty()),
                );
            }
        }
        let covers =
            |other: &Application| other.account == application.account && other.covers_url(host, "/");
        if let Some((wildcard, _)) =
            self.wildcards.iter().find(|(_, other)| application.check.is_ok() && covers(other))
        {
            let text = format!(
                "{APPLICATION_KIND} {wildcard} does not apply to host {host:?}, which keeps the login of annotation {LOGIN}; \
                 to use it there, replace that with annotation {ACCESS}"
            );
            self.advise_all(agreement, &text);
        }
        let is_edited = spec_digest(&spec.fields) != created.spec;
        if agreement.routed.exposed.is_paused() {
            let oldest = agreement.request.route.key.member();
            if is_edited {
                self.advise_all(
                    agreement,
                    &format!(
                        "the login of host {host:?} stays as it is while {oldest} is paused or observed"
                    ),
                );
            }
        } else {
            self.patch(key, created, is_edited.then_some(spec.fields), &agreement.routes, routes);
        }
    }

    /// Writes what has changed of a login: the `fields` that say who may enter, its addresses, and what it remembers.
    fn patch(
        &mut self,
        key: &Key,
        created: &Created,
        fields: Option<Value>,
        agreeing: &[RouteKey],
        routes: &LoginRoutes<'_>,
    ) {
        let asking = routes.asking.iter().map(|(request, _)| &request.route.key);
        let former = asking.chain(routes.relying.iter().map(|(route, _)| &route.key));
        let former = former.filter(|route| route.namespace == key.namespace && created.lists(route));
        let listed: BTreeSet<String> = agreeing.iter().chain(former).map(route_entry).collect();
        let stored = routes.paths.map(|paths| paths.stored.clone()).unwrap_or_default();
        let addresses = self.next_addresses(key, created, routes.paths);
        if fields.is_none()
            && (&listed, &stored, &addresses) == (&created.routes, &created.stored, &created.addresses)
        {
            return;
        }
        let (mut spec, before) =
            (fields.unwrap_or_else(|| json!({})), self.cx.resources.get(APPLICATION_KIND, key));
        set_login_addresses(
            &mut spec,
            &key.name,
            &addresses,
            before.found().map_or(&Value::Null, |before| &before.spec),
        );
        let annotations = json!({ LOGIN_ROUTES: joined(&listed), LOGIN_PATHS: path_entries(&stored) });
        self.write(
            Verb::Patch,
            key,
            json!({ "metadata": { "annotations": annotations }, "spec": spec }),
            agreeing.to_vec(),
        );
    }

    /// Plans a write that fails if the application has changed since it was cached, and so may have lost its label.
    pub(super) fn write(&mut self, verb: Verb, key: &Key, mut body: Value, routes: Vec<RouteKey>) {
        let existing = self.cx.resources.get(APPLICATION_KIND, key);
        let Some(existing) = existing.found() else { return };
        body["metadata"]["uid"] = json!(existing.metadata.uid);
        body["metadata"]["resourceVersion"] = json!(existing.metadata.resource_version);
        // An edit may remove a person, so it does not wait behind many new logins.
        self.logins.writes.push_front(ApplicationWrite { verb, key: key.clone(), body, routes });
    }

    /// Deletes an application at once if its routes have given it up or it never got its object, and otherwise after the grace
    /// period. One that stays for the routes that rely on it still follows their paths.
    fn delete_if_unneeded(
        &mut self,
        key: &Key,
        application: &Application,
        created: &Created,
        routes: &LoginRoutes<'_>,
    ) {
        let index = &*self.cx.index;
        let mut public =
            routes.paths.iter().flat_map(|paths| &paths.paths).filter(|path| path.says == Says::Public);
        let is_given_up = !created.has_object
            || public.any(|path| !path.start.is_empty() && created.addresses.contains(&path.start))
            || routes.have_no_address() && !routes.asking.is_empty()
            || routes.others.iter().any(|route| route.namespace == key.namespace && created.lists(route));
        // The user's application gets the object in Cloudflare, so nothing that relies on it is opened.
        let mut all = index.topology().applications.iter().flatten();
        let has_successor = is_given_up
            && all.any(|(other, own)| other.namespace == key.namespace && own.succeeds(application));
        let is_relied_on = routes.rely_on_login() && !has_successor && created.has_object;
        let relying = routes.relying.iter().map(|(route, _)| &route.key);
        let mut relying = relying.chain(routes.paths.iter().flat_map(|paths| paths.kept.values()));
        if is_relied_on && relying.any(|route| self.stays(route)) {
            if !routes.relying.iter().any(|(route, exposed)| exposed.is_paused() && created.lists(&route.key))
            {
                self.patch(key, created, None, &[], routes);
            }
            return;
        }
        let since = index.memory().logins.unneeded_since.get(key).copied().unwrap_or(self.cx.now);
        self.unneeded_since.insert(key.clone(), since);
        // A deleted route is served until its rules are removed.
        if is_relied_on || !routes.asking.is_empty() && !routes.have_no_address() {
            return;
        }
        // The deletion would wait anyway, but a route that asks for its login again could not take it back.
        if application.account.as_ref().is_some_and(|account| self.cx.resources.is_frozen(account)) {
            return;
        }
        let until = since + index.settings().rename_grace;
        if self.cx.now < until && !is_given_up && !self.is_replaced(key, created) && !index.is_preview() {
            self.logins.recheck_at(until);
        } else if !self.may_be_needed(key, routes) && !self.awaits_watch(key) {
            self.write(Verb::Delete, key, json!({}), routes.others.iter().copied().cloned().collect());
        }
    }

    /// Whether a login was a list's, and that of the host's own route waits for its object.
    fn is_replaced(&self, key: &Key, created: &Created) -> bool {
        let of_list = self.cx.index.topology().login_of_list(&key.name, created.people);
        of_list.is_some_and(|(list, _)| list == *key)
            && self.cx.index.created_applications().any(|(other, _, waiting)| {
                other != key
                    && other.name == key.name
                    && waiting.people == created.people
                    && waiting.problem.is_some()
            })
    }

    /// Whether a route or a rule that the view does not show may need the application.
    fn may_be_needed(&self, key: &Key, routes: &LoginRoutes<'_>) -> bool {
        let (index, host) = (&*self.cx.index, key.name.as_str());
        if index.settings().is_partial || index.gateway_api() == GatewayApi::Hidden {
            return true;
        }
        // A paused route keeps the rules of a host that it no longer names.
        let mut tunnels = index
            .memory()
            .served
            .values()
            .filter(|tunnel| tunnel.ours().is_some() && !tunnel.rules.is_deleted);
        let may_keep_rule = routes.others.is_empty()
            && routes.asking.is_empty()
            && tunnels.any(|tunnel| tunnel.rules.at.is_none() || tunnel.rules.kept_hosts.contains(host));
        let is_unreadable = |routed: &Routed| {
            routed.exposed.hosts.is_none() && routed.exposed.route.key.namespace == key.namespace
        };
        // Such a route names the application itself, or has lost its class.
        let mut neighbours = index.routes().filter(|(_, route, _)| route.namespace == key.namespace);
        let is_wanted = neighbours.any(|(from, route, row)| match row.application.as_deref() {
            Some("") => {
                let names_host = || declared_hosts(&row.object()).any(|name| name == host);
                let is_in_view = || {
                    self.view.exposed.iter().any(|routed| routed.exposed.route.key == from.key(route.clone()))
                };
                str::from_utf8(&row.bytes).is_ok_and(|json| json.contains(host))
                    && names_host()
                    && !is_in_view()
            }
            named => named == Some(host),
        });
        may_keep_rule || is_wanted || self.view.exposed.iter().any(is_unreadable)
    }
}

fn joined(routes: &BTreeSet<String>) -> String {
    Vec::from_iter(routes.iter().map(String::as_str)).join(",")
}
