//! Turns the paths of a host into the addresses of its login and its bypass, in an order that opens no protected path.

use kinds::Key;
use kinds::hooks::access_application::{BYPASS_SUFFIX, PATHS_SUFFIX, split};
use kinds::json::{items, text};
use kinds::names::routing::APPLICATION_KIND;
use kinds::names::{API_VERSION, CREATED_FOR, PUBLIC};
use model::Verb;
use serde_json::{Value, json};

use super::ApplicationWrite;
use super::decide::Planner;
use crate::index::ManagedTunnel;
use crate::index::logins::LoginRoutes;
use crate::types::Application;
use crate::types::login::{Created, bypass_of};
use crate::types::login_paths::{HostPath, LoginPaths, Says, is_within};

/// The addresses that a login should have. Without [`LoginPaths`], that is the whole host.
pub(super) fn wanted(paths: Option<&LoginPaths>) -> Vec<String> {
    paths.map_or_else(|| vec![String::new()], |paths| paths.wanted.login.clone())
}

/// Sets the addresses in the fields of a spec. `before` is the spec that they patch, whose destinations on other hosts stay.
fn set_addresses(spec: &mut Value, (host, suffix): (&str, &str), addresses: &[String], before: &Value) {
    let mut uris = addresses.iter().map(|address| format!("{host}{address}"));
    spec["domain"] = json!(uris.next());
    let others = items(before, "destinations").iter().filter(|other| split(text(other, "uri")).0 != host);
    let destinations = Vec::from_iter(uris.map(|uri| json!({ "uri": uri })).chain(others.cloned()));
    if !destinations.is_empty() {
        spec["destinations"] = destinations.into();
    } else if !before["destinations"].is_null() {
        spec["destinations"] = Value::Null;
    }
    // The name tells these addresses from those of other people's applications.
    let name = format!("{host}{suffix}");
    if addresses.iter().any(|address| !address.is_empty()) {
        spec["name"] = name.into();
    } else if before["name"] == name {
        spec["name"] = Value::Null;
    }
}

impl<'a> Planner<'a, '_> {
    fn derived(&self, key: &Key) -> Option<(&'a Application, &'a Created)> {
        let application = self.cx.index.topology().applications.as_ref()?.get(key)?;
        Some((application, application.created.as_deref()?))
    }

    /// The addresses that an application has in its spec or in Cloudflare. Cloudflare would refuse them to another.
    fn taken(&self, key: &Key, host: &str) -> Vec<String> {
        self.derived(key).map(|(own, _)| own.paths_or_coming(host)).unwrap_or_default()
    }

    /// The tunnels that may serve a path. The route's own is unknown while it is paused or invalid.
    pub(super) fn tunnels(&self, path: &HostPath) -> impl Iterator<Item = &ManagedTunnel> {
        let own = self.view.exposed[path.position.0].source.as_ref();
        let all = self.cx.index.memory().served.iter();
        all.filter(move |(source, tunnel)| own.map_or_else(|| tunnel.ours().is_some(), |own| own == *source))
            .map(|(_, tunnel)| tunnel)
    }

    /// Whether those have the rules that its route asks for now.
    pub(super) fn has_rules(&self, path: &HostPath) -> bool {
        self.tunnels(path).all(|tunnel| tunnel.rules.at >= Some(self.cx.index.since(&path.route)))
    }

    /// Whether Access may let more requests through. The rules must refuse the other spellings of the protected paths first.
    fn may_open(&self, paths: &LoginPaths) -> bool {
        paths.paths.iter().all(|path| self.has_rules(path))
    }

    /// Returns the addresses that an existing login is to have next.
    pub(super) fn next_addresses(
        &self,
        key: &Key,
        created: &Created,
        paths: Option<&LoginPaths>,
    ) -> Vec<String> {
        let taken = self.taken(&bypass_of(key), &key.name);
        let mut next = wanted(paths);
        next.retain(|address| !taken.iter().any(|other| other.eq_ignore_ascii_case(address)));
        let is_lost = |present: &String| !next.iter().any(|address| is_within(present, address));
        let must_wait = created.has_object
            && created.addresses.iter().any(is_lost)
            && paths.is_some_and(|paths| !self.may_open(paths));
        if must_wait || next.is_empty() || created.is_creating && !created.has_object {
            created.addresses.clone()
        } else {
            next
        }
    }

    /// Plans the write for the bypass of a login. It loses an address at once, and gains one only when the login is complete.
    pub(super) fn plan_bypass(&mut self, login: &Key, routes: &LoginRoutes<'_>) {
        let (key, host) = (bypass_of(login), login.name.as_str());
        let bypass = self.derived(&key).map(|(_, created)| created);
        let mut next = Vec::new();
        // Without its login, a bypass could open a path of an application that covers the host later.
        if let (Some(paths), Some((application, created))) = (routes.paths, self.derived(login)) {
            let (live, taken) = (application.paths_at(host), self.taken(login, host));
            let may_grow = application.check.is_ok()
                && !created.is_deleting
                && routes.need_login()
                && paths.wanted.login.iter().all(|address| live.contains(&address.to_ascii_lowercase()))
                && self.may_open(paths);
            next.clone_from(&paths.wanted.bypass);
            next.retain(|address| {
                bypass.is_some_and(|bypass| bypass.addresses.contains(address))
                    || may_grow && !taken.iter().any(|other| other.eq_ignore_ascii_case(address))
            });
        }
        let public =
            routes.paths.iter().flat_map(|paths| &paths.paths).filter(|path| path.says == Says::Public);
        let public = Vec::from_iter(public.map(|path| path.route.clone()));
        if let Some(problem) = bypass.and_then(|bypass| bypass.problem.as_ref()) {
            let text = format!(
                "a public path may need the login, because {APPLICATION_KIND} {key} is not Ready: {problem}"
            );
            public.iter().for_each(|route| self.logins.advise(route, host, text.clone()));
        }
        match bypass {
            Some(bypass) if bypass.is_deleting || bypass.addresses == next => {}
            _ if self.awaits_watch(&key) => {}
            Some(_) if next.is_empty() => self.write(Verb::Delete, &key, json!({}), public),
            // The deletion also covers a create that takes effect late, which an edit of the domain would lose.
            Some(bypass)
                if bypass.is_creating && !bypass.has_object && bypass.addresses.first() != next.first() =>
            {
                self.write(Verb::Delete, &key, json!({}), public);
            }
            Some(_) => {
                let (mut spec, before) = (json!({}), self.cx.resources.get(APPLICATION_KIND, &key));
                let before = before.found().map_or(&Value::Null, |before| &before.spec);
                set_addresses(&mut spec, (host, BYPASS_SUFFIX), &next, before);
                self.write(Verb::Patch, &key, json!({ "spec": spec }), public);
            }
            None if next.is_empty() => {}
            None => {
                let body = self.bypass_manifest(login, &key, &next);
                let write =
                    body.map(|body| ApplicationWrite { verb: Verb::Create, key, body, routes: public });
                self.logins.writes.extend(write);
            }
        }
    }

    fn bypass_manifest(&self, login: &Key, key: &Key, addresses: &[String]) -> Option<Value> {
        let existing = self.cx.resources.get(APPLICATION_KIND, login);
        let (existing, selected) = (existing.found()?, &self.cx.index.topology().scope.selector_keys);
        let mut labels = existing.metadata.labels.clone();
        labels.retain(|label, _| label == CREATED_FOR || selected.contains(label));
        let policy = json!({ "name": PUBLIC, "decision": "bypass", "include": [{ "everyone": {} }] });
        let mut spec = json!({ "accountRef": existing.spec["accountRef"], "policies": [policy] });
        set_addresses(&mut spec, (&login.name, BYPASS_SUFFIX), addresses, &Value::Null);
        let metadata = json!({ "namespace": key.namespace, "name": key.name, "labels": labels });
        Some(
            json!({ "apiVersion": API_VERSION, "kind": APPLICATION_KIND, "metadata": metadata, "spec": spec }),
        )
    }
}

/// Sets the addresses of a login.
pub(super) fn set_login_addresses(spec: &mut Value, host: &str, addresses: &[String], before: &Value) {
    set_addresses(spec, (host, PATHS_SUFFIX), addresses, before);
}
