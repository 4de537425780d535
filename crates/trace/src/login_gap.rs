//! Finds the addresses at which strangers get what a host keeps behind its login.

use kinds::Reason;
use kinds::names::routing::{APPLICATION_KIND, WORKERS_DEV};
use model::finding::{Entry, Step};

use crate::facts::Facts;
use crate::link::{Link, Repair, link_at};
use crate::result::{Access, LoginGap, Trace};
use crate::site::{OpenAddress, PREVIEWS_ENABLED, Product, R2_DEV, Site, SiteId};
use crate::state::State;
use crate::tracer::{Followed, Tracer};

/// Returns the sites that answer a request.
pub(super) fn sites<'f>(facts: &'f Facts, trace: &Trace) -> Vec<(&'f SiteId, &'f Site)> {
    let serving = trace.links.iter().filter(|link| [Step::Worker, Step::Origin].contains(&link.step));
    let site = |link: &Link| match &link.object {
        Some(object) => facts.sites.get_key_value(facts.site_of.get(object)?),
        // A record may point at a project whose domain was added in the dashboard.
        None => facts.site_at(&link.name).filter(|(id, _)| id.product == Product::Pages),
    };
    serving.filter_map(site).collect()
}

/// Marks each path with a login whose site is also served without one.
pub(super) fn mark(tracer: &Tracer<'_>, paths: &mut [Followed], is_one_url: bool) {
    if tracer.facts.addresses.is_empty() {
        return;
    }
    for followed in paths.iter_mut().filter(|followed| has_login(&followed.trace)) {
        for (id, site) in sites(tracer.facts, &followed.trace) {
            // A login on the previews alone is the usual way to keep them private beside a public site.
            let is_own = |address: &OpenAddress| !address.is_preview && address.host == tracer.host;
            if tracer.way.is_site_address && !site.open.iter().any(is_own) {
                continue;
            }
            let start = &followed.trace.start;
            let is_exact = is_one_url || followed.trace.is_exact;
            let open = site
                .open
                .iter()
                .filter(|address| !is_own(address) && admits_strangers(tracer, address, start, is_exact));
            let open = Vec::from_iter(open);
            if !open.is_empty() {
                add(followed, (id, site), &open, tracer.is_live());
                break;
            }
        }
    }
}

fn has_login(trace: &Trace) -> bool {
    trace.entry >= Entry::Login
}

/// Whether strangers get in at an address, for a request that starts with this path and has a login at the tracer's host.
fn admits_strangers(tracer: &Tracer<'_>, address: &OpenAddress, start: &str, is_exact: bool) -> bool {
    let other = tracer.for_host(&address.host);
    let is_open = |followed: &Followed| followed.trace.entry <= Entry::Anybody;
    if other.paths(Some(start)).iter().any(is_open) {
        return true;
    }
    // The address may have a bypass for a path below, which the host lacks.
    !is_exact
        && other.paths(None).iter().any(|below| {
            is_open(below)
                && below.trace.start.starts_with(start)
                && tracer.paths(Some(&below.trace.start)).iter().any(|own| has_login(&own.trace))
        })
}

fn add(followed: &mut Followed, (id, site): (&SiteId, &Site), open: &[&OpenAddress], is_live: bool) {
    let Followed { trace, login, .. } = followed;
    let hosts = Vec::from_iter(open.iter().map(|address| address.host.as_str())).join(" and ");
    let problem = format!("strangers get the same content at {hosts}");
    let is_against_manifest = open.iter().any(|address| address.should_be_closed);
    let message = if is_against_manifest {
        format!("{problem}, although {} turns that off", site.object)
    } else {
        format!("{problem}; {}", fix(id, site, open))
    };
    let link = link_at(&mut trace.links, Step::Access);
    // Without a live read, the failure comes with a finding of the host check, which has ruled out a write on its way.
    if is_against_manifest && is_live && link.found.is_none() {
        link.add_found(Reason::LoginChanged, State::Broken.because(&message), Repair::Own);
        link.object = Some(site.object.clone());
        login.bypassed.get_or_insert((site.object.clone(), Reason::LoginChanged, message.clone()));
    } else {
        link.health = State::Warning.because(&message).or_worse([link.health.clone()]);
        login.advice.get_or_insert((site.object.clone(), message.clone()));
    }
    let own_access = std::mem::replace(&mut trace.access, Access::Partial);
    trace.login_gap = Some(Box::new(LoginGap { site: id.clone(), message, own_access }));
}

fn fix(id: &SiteId, site: &Site, open: &[&OpenAddress]) -> String {
    let cover = |what: &str| format!("add {what} to spec.destinations of the {APPLICATION_KIND}");
    let them = if open.len() == 1 { "it" } else { "both" };
    let switches = |own: &str, previews: &str| {
        let names = open.iter().map(|address| if address.is_preview { previews } else { own });
        Vec::from_iter(names).join(" and ")
    };
    match id.product {
        Product::Bucket if site.is_observed => "turn that address off in Cloudflare's dashboard".to_owned(),
        Product::Worker if site.is_observed => {
            format!("turn {them} off in the tool that deploys the Worker, or {}", cover(them))
        }
        Product::Bucket => format!("set spec.{R2_DEV} to false on {}", site.object),
        Product::Pages => match open {
            // Each deployment gets an address of its own.
            [own] if site.open.len() == 1 => cover(&format!("it and {}", id.previews_at(&own.host))),
            _ => cover(them),
        },
        Product::Worker if site.has_resource() => {
            let fields = switches(&format!("spec.{WORKERS_DEV}"), &format!("spec.{PREVIEWS_ENABLED}"));
            format!("set {fields} to false on {}, or {}", site.object, cover(them))
        }
        Product::Worker => {
            let settings = switches("workers_dev = false", "preview_urls = false");
            format!("set {settings} in Wrangler's configuration and deploy, or {}", cover(them))
        }
    }
}
