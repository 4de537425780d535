//! Holds a route against the applications that it does not name, but that are declared for its hosts.

use kinds::hooks::access_application::overlaps;
use kinds::names::ACCESS;
use kinds::names::routing::APPLICATION_KIND;
use kinds::{Key, Reason};
use model::dns::host::matches_pattern;
use model::finding::Scope;
use model::path::{self, Path, PathKind};

use super::Topology;
use crate::types::{Application, Exposed, Exposure, Notice, Refusal, Severity, forwards, warning};

impl Exposed {
    /// Notes the hosts whose login does not exist yet, and the requests that cloudflared would refuse after a login.
    pub(crate) fn check_applications(&mut self, topology: &Topology) {
        let Some(all) = topology.applications.as_ref().filter(|all| !all.is_empty()) else { return };
        let (mut withheld, mut refusals) = (Vec::new(), Vec::new());
        for exposure in self.exposures.iter().filter(|one| forwards(&one.service)) {
            let Some(host) = &exposure.host else { continue };
            if exposure.is_protected {
                let near =
                    all.iter().filter(|(_, other)| other.may_cover(host) && !other.is_bypass_of_login());
                let own = || all.values().filter(|application| application.may_cover(host));
                refusals.extend(near.flat_map(|other| refused(host, exposure, other, own())));
                continue;
            }
            // An application of another namespace could hold up a host that it may not even use.
            let namespace = &self.claimant(host).key.namespace;
            let mut own =
                all.range(Key::new(namespace, "")..).take_while(|(key, _)| key.namespace == *namespace);
            // What waits for the login of an annotation is decided by path.
            let is_awaited = |one: &Application| {
                one.created.is_none() && one.unprotected.iter().any(|pattern| overlaps(pattern, host))
            };
            if let Some((key, one)) = own.find(|(_, one)| is_awaited(one)) {
                let text = format!(
                    "host {host:?} returns 503 until {APPLICATION_KIND} {key} protects it; see its Ready condition"
                );
                withheld
                    .push((Some(host.clone()), (!one.is_pending).then(|| warning(Scope::host(host), text))));
            }
        }
        self.withheld.append(&mut withheld);
        refusals.dedup();
        self.access.iter_mut().for_each(|access| access.refusals.append(&mut refusals));
    }
}

/// Returns the requests of a protected path that an application admits without the token that the path requires. The most
/// specific application decides.
fn refused<'a>(
    host: &str,
    exposure: &Exposure,
    (key, other): (&Key, &Application),
    mut all: impl Iterator<Item = &'a Application>,
) -> Vec<Refusal> {
    let is_required = |one: &Application| one.check.as_ref().ok() == exposure.origin.access.as_deref();
    let notice =
        |text| Notice::of_source(Severity::Advisory, Reason::AccessTokenRefused, Scope::host(host), text);
    let refusal = |host: &str, path: Path, text: String| {
        let url = format!("{host}{}", path.text);
        let text = format!("cloudflared answers 403 for {url:?}, because {APPLICATION_KIND} {key} {text}");
        Refusal { host: host.to_owned(), path, notice: notice(text), notice_below: None }
    };
    if is_required(other) {
        let text = other.bypass.map(|why| format!("admits some requests without a token, through {why}"));
        let mut refusals = Vec::from_iter(text.map(|text| refusal(host, exposure.path.clone(), text)));
        let start = exposure.path.literal_start();
        if !other.covers_url(host, &start) && exposure.path.matches(&start) {
            let text = "covers only what is below it; remove the final /* from its address".to_owned();
            refusals.push(refusal(host, Path::new(PathKind::Exact, &start), text));
        }
        return refusals;
    }
    let mut addresses = other.addresses().filter(|(name, _)| overlaps(name, host)).peekable();
    let Some(own) = addresses
        .peek()
        .and_then(|_| all.find(|one| is_required(one)))
        .filter(|own| own.account == other.account)
    else {
        return Vec::new();
    };
    let wins = |(name, text): (&str, &str)| {
        let (host, path) = (
            if name.contains('*') { host } else { name },
            Path::new(PathKind::Prefix, &text.replace('*', "")),
        );
        let path = if other.covers_below(host, &exposure.path) && text.len() <= exposure.path.text.len() {
            exposure.path.clone()
        } else {
            Some(path)
                .filter(|it| path::covers(exposure.expression.as_deref(), it.expression().as_deref()))?
        };
        let start = path.literal_start().to_ascii_lowercase();
        let mut rivals =
            own.addresses().filter(|(its, at)| matches_pattern(its, host, '.') && start.starts_with(at));
        let is_beaten =
            rivals.any(|(its, at)| (at.len(), !its.contains('*')) >= (text.len(), !name.contains('*')));
        let text = format!(
            "decides there, and its token is not the route's; give the path its own route, with annotation {ACCESS}: {} \
             or, for a bypass, without it",
            key.name
        );
        let notice_below = (path.kind == PathKind::Prefix).then(|| notice(text_below(host, &path, key)));
        (!is_beaten).then(|| Refusal { notice_below, ..refusal(host, path, text) })
    };
    addresses.filter_map(wins).collect()
}

fn text_below(host: &str, path: &Path, application: &Key) -> String {
    format!(
        "cloudflared answers 403 for the paths below {:?}, because {APPLICATION_KIND} {application} decides there too, but \
         the route for that path matches only Exact; change it to Prefix, or to PathPrefix in an HTTPRoute",
        format!("{host}{}", path.text)
    )
}
