//! Chooses the URLs that a real request can confirm, and says what the manifests promise at each.

use std::collections::BTreeSet;

use model::finding::Entry;
use model::limits::VISITED_PATHS_MAX;
use model::path::{Path, PathKind};
use routing::types::forwards;

use crate::address;
use crate::end::{End, MatchedRule};
use crate::facts::Facts;
use crate::follow::follow;
use crate::live::Live;
use crate::result::{Access, Host, Outcome, Trace};
use crate::tracer::{Taker, Tracer};
use crate::visitors::UNNAMED;

/// The starts of the services of cloudflared that answer an HTTP request.
const HTTP_SERVICES: [&str; 7] = ["http://", "https://", "ws://", "wss://", "unix:", "unix+tls:", "hello"];

/// What the manifests say that a stranger meets at a URL.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Promise {
    /// No login.
    Public,
    /// No login for many strangers, such as those in one country.
    PublicWithExceptions,
    /// No login in the user's own namespace. Another may have one for the host.
    PublicHere,
    /// A login.
    Login,
    /// A login that some addresses need not pass.
    LoginWithExceptions,
    /// A login whose application or policies are not in the cluster, so that it may have a bypass.
    Unknown,
}

/// Why a host or a path gets no request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Skip {
    /// The host has no proxied record in an active zone of the account. Tenants choose names, so it may be anybody's.
    NotProxied,
    /// Its zone or its records were not read.
    Unread,
    /// The host stands for many.
    Wildcard,
    /// The host is an address that Cloudflare gives to a site, and has no login that a request could confirm.
    SiteAddress,
    /// Only enrolled devices reach the host.
    Private,
    /// The path is a pattern, or a regular expression that gives no URL.
    Expression,
    /// Its rule answers with a fixed status.
    FixedStatus,
    /// It is public, and its origin does not speak HTTP.
    NotHttp,
    /// The host has more paths to visit than [`VISITED_PATHS_MAX`].
    PastLimit,
}

/// The requests for one host.
#[derive(Debug, Default)]
pub struct Target {
    /// The shortest served path, and then those with another entry.
    pub paths: Vec<String>,
    /// The cause for each path that is left out.
    pub skipped: Vec<Skip>,
}

/// The manifests, with what Cloudflare has of their zones.
#[derive(Clone, Copy)]
pub struct Targets<'t> {
    /// Without a host check, because that tells what Cloudflare has and not what is promised.
    pub facts: &'t Facts,
    /// What was just read.
    pub live: &'t Live,
}

impl Targets<'_> {
    /// Chooses the paths of a host.
    pub fn of(self, host: &str) -> Result<Target, Skip> {
        let followed = follow(self.facts, host, None);
        self.ensure_proxied(host, &followed)?;
        Ok(self.paths(host, &followed))
    }

    /// The same for a host that the user has named. A user who may read only their own namespaces has no token to read its
    /// record, so it is enough that an object there names it.
    pub fn of_named(self, host: &str) -> Result<Target, Skip> {
        match self.of(host) {
            Err(Skip::Unread) if self.facts.surroundings.is_confined && self.facts.knows(host) => {
                Ok(self.paths(host, &follow(self.facts, host, None)))
            }
            target => target,
        }
    }

    fn ensure_proxied(self, host: &str, followed: &Host) -> Result<(), Skip> {
        if followed.access == Access::Private {
            return Err(Skip::Private);
        }
        // Only its login is promised, and a name that was not read may be anybody's.
        if self.facts.is_site_address(host) {
            let is_read = self.facts.site_at(host).is_some_and(|(id, _)| self.live.site(id).is_some());
            if followed.access == Access::Public || !is_read || host.contains(['*', '<']) {
                return Err(Skip::SiteAddress);
            }
        }
        if host.contains('*') {
            return Err(Skip::Wildcard);
        }
        // An object that could not be listed may name the host, or the account of its zone.
        let may_be_unseen = !self.facts.surroundings.unread.is_empty();
        match self.live.is_proxied(host, self.facts.surroundings.is_sandbox) {
            Some(true) => Ok(()),
            _ if self.facts.is_site_address(host) => Ok(()),
            None if self.facts.knows(host) || may_be_unseen => Err(Skip::Unread),
            Some(false) if may_be_unseen && self.live.zone_of(host).is_none() => Err(Skip::Unread),
            Some(false) | None => Err(Skip::NotProxied),
        }
    }

    fn paths(self, host: &str, followed: &Host) -> Target {
        let (mut target, mut served) = (Target::default(), BTreeSet::new());
        for trace in
            followed.paths.iter().filter(|trace| !trace.start.is_empty() && trace.end != End::Unrouted)
        {
            let path = trace.start.trim_end_matches(UNNAMED);
            match skip(trace, path) {
                Some(skip) => target.skipped.push(skip),
                None => _ = served.insert((path.len(), path)),
            }
        }
        let mut first_entry = None;
        for (_, path) in served {
            let (entry, _) = self.declared_login(host, path);
            if first_entry == Some(entry) {
                continue;
            }
            first_entry.get_or_insert(entry);
            if target.paths.len() < VISITED_PATHS_MAX {
                target.paths.push(path.to_owned());
            } else {
                target.skipped.push(Skip::PastLimit);
            }
        }
        target
    }

    /// Whether a route of the host asks for HTTPS.
    #[must_use]
    pub fn asks_for_https(self, host: &str) -> bool {
        self.facts.covering(host).any(|(_, named)| named.https.is_some())
    }

    /// Whether a Worker, a Pages project or a bucket answers at a path, so that no server can be down behind Cloudflare's cache.
    #[must_use]
    pub fn ends_at_cloudflare(self, host: &str, path: &str) -> bool {
        let mut domains = self.facts.hosts.get(host).into_iter().flat_map(|named| &named.domains);
        domains.any(|domain| domain.is_attached)
            || follow(self.facts, host, Some(path)).paths.iter().any(|trace| trace.end == End::Worker)
    }

    /// Says what a stranger should meet at a path.
    #[must_use]
    pub fn promise(self, host: &str, path: &str) -> Promise {
        match self.declared_login(host, path) {
            (Entry::Public, Access::Partial) => Promise::PublicWithExceptions,
            (Entry::Public, _) => Promise::Public,
            (Entry::Unknown, _) if self.is_public_here(host, path) => Promise::PublicHere,
            (Entry::Unknown, _) => Promise::Unknown,
            (Entry::Login, Access::Partial) => Promise::LoginWithExceptions,
            (Entry::Anybody | Entry::Login | Entry::Nobody, _) => Promise::Login,
        }
    }

    /// Whether only the user's own namespaces were read, and a route there serves a path without asking for a login.
    fn is_public_here(self, host: &str, path: &str) -> bool {
        self.facts.surroundings.is_confined
            && address::deciding(&address::declared(self.facts, host), host, path).is_empty()
            && matches!(Tracer::new(self.facts, None, host).taker(path), Taker::Rule(rule) if !rule.is_protected)
    }

    /// Returns whom the manifests admit. Unlike the trace, it also counts a login that kflare has failed to write.
    fn declared_login(self, host: &str, path: &str) -> (Entry, Access) {
        const UNKNOWN: (Entry, Access) = (Entry::Unknown, Access::Unknown);
        let mut applications = address::deciding(&address::declared(self.facts, host), host, path);
        applications.retain(|application| !self.facts.deleted.contains(&application.id));
        let admitted = applications.iter().map(|application| {
            let admission = application.intended.as_ref().or(application.admission.as_ref());
            admission.map_or(UNKNOWN, |admission| (admission.entry, admission.access))
        });
        // Of applications that overlap, the most open one may decide.
        admitted.min().unwrap_or_else(|| {
            let is_public =
                follow(self.facts, host, Some(path)).paths.iter().all(|trace| trace.entry == Entry::Public);
            if is_public { (Entry::Public, Access::Public) } else { UNKNOWN }
        })
    }
}

impl Facts {
    /// Whether only the user's own namespaces were read.
    #[must_use]
    pub const fn is_confined(&self) -> bool {
        self.surroundings.is_confined
    }
}

/// Whether the internet's DNS can have a name. It has none for `localhost`, `web.apps.svc` or `nas.home.arpa`.
#[must_use]
pub fn is_public_name(name: &str) -> bool {
    let name = name.trim_end_matches('.');
    name.rsplit('.').next() != Some("arpa")
        && name.contains('.')
        && psl::suffix(name.as_bytes()).is_some_and(|suffix| suffix.is_known())
}

/// `path` is the text that the paths of the trace start with.
fn skip(trace: &Trace, path: &str) -> Option<Skip> {
    if path.contains('*') {
        return Some(Skip::Expression);
    }
    let End::Rule(rule) = &trace.end else { return (path != trace.start).then_some(Skip::Expression) };
    let MatchedRule { path: expression, service, declared, .. } = &**rule;
    // Many charts write a plain path such as `/admin` as an expression, which then matches its own text.
    let rule_path = Path::of_expression(expression.as_deref());
    if rule_path.kind == PathKind::Expression && !rule_path.matches(path) {
        return Some(Skip::Expression);
    }
    if !forwards(service) {
        // kflare also writes such rules, for a missing backend and for the requests that no route takes.
        let is_closed_on_purpose =
            trace.entry == Entry::Nobody && trace.links.iter().all(|link| link.health.outage.is_none());
        let is_asked_for = declared.is_some() && (trace.outcome != Outcome::Error || is_closed_on_purpose);
        return is_asked_for.then_some(Skip::FixedStatus);
    }
    let is_http = HTTP_SERVICES.iter().any(|start| service.starts_with(start));
    (!is_http && trace.entry == Entry::Public).then_some(Skip::NotHttp)
}
