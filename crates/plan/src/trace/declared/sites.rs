//! Adds the Workers, Pages projects and buckets that the cluster manages or sends requests to.

use kinds::hooks::access_application::split;

use super::directory::Resources;
use crate::model::resources::zone_kind;
use crate::trace::facts::Facts;
use crate::trace::resource::{Attachment, Details, ResourceFacts, SiteRef};
use crate::trace::site::{Product, Site, SiteId, subdomain_in};

pub(super) fn add(facts: &mut Facts, all: &Resources<'_>) {
    // A resource that was refused says nothing about the site that it names.
    let existing =
        || all.iter().filter(|resource| resource.problem.as_ref().is_none_or(|problem| !problem.is_absent()));
    for resource in existing() {
        let Details::Site(own) = &resource.details else { continue };
        let Some(id) = &own.id else { continue };
        let site = Site {
            switches: own.switches,
            is_in_sync: resource.is_in_sync(),
            host: own.host.clone(),
            ..Site::new(resource.id.clone())
        };
        // Other resources may observe the same site.
        let weight = |site: &Site| (site.is_in_sync, site.switches);
        if facts.sites.get(id).is_none_or(|known| weight(known) < weight(&site)) {
            facts.sites.insert(id.clone(), site);
        }
        facts.site_of.insert(resource.id.clone(), id.clone());
    }
    for resource in existing() {
        match &resource.details {
            Details::Attachment(attachment) => attach(facts, all, resource, attachment),
            // Cloudflare accepts only the account's own subdomain.
            Details::Application(application) if resource.is_in_sync() => {
                let mut hosts = application.addresses.iter().map(|address| split(address).0);
                if let Some(subdomain) = hosts.find_map(subdomain_in) {
                    facts.subdomains.insert(application.account.clone(), subdomain.to_owned());
                }
            }
            _ => {}
        }
    }
}

fn attach(facts: &mut Facts, all: &Resources<'_>, resource: &ResourceFacts, attachment: &Attachment) {
    if !attachment.is_attached || attachment.is_disabled {
        return;
    }
    let id = match &attachment.site {
        Some(SiteRef::Resource(site)) => facts.site_of.get(site).cloned(),
        Some(SiteRef::Named(name)) => account_of(all, attachment).map(|account| SiteId {
            product: Product::Worker,
            account: account.to_owned(),
            name: name.clone(),
            jurisdiction: None,
        }),
        None => None,
    };
    let Some(id) = id else { return };
    let site = facts.sites.entry(id.clone()).or_insert_with(|| Site::new(resource.id.clone()));
    site.attached.insert(attachment.host.clone());
    facts.site_of.insert(resource.id.clone(), id);
}

fn account_of<'r>(all: &Resources<'r>, attachment: &Attachment) -> Option<&'r str> {
    match &all.named(zone_kind(), attachment.zone.as_ref()?)?.details {
        Details::Zone { account, .. } => Some(account),
        _ => None,
    }
}
