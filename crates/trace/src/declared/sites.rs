//! Adds the Workers, Pages projects and buckets that the cluster manages or sends requests to.

use kinds::Key;
use kinds::hooks::access_application::split;
use model::resources::zone_kind;

use super::directory::Resources;
use crate::facts::Facts;
use crate::resource::{Attachment, Details, ResourceFacts, SiteRef};
use crate::site::{Product, Site, SiteId, Switches, subdomain_in};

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
            is_observed: own.is_observed,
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
    add_targets_of_records(facts, all);
}

/// Adds the Pages projects that the record of a host with a login points at. They need no resource.
fn add_targets_of_records(facts: &mut Facts, all: &Resources<'_>) {
    let mut found = Vec::new();
    for (host, named) in &facts.hosts {
        for record in named.records.iter().filter(|record| record.is_proxied) {
            let labels =
                record.content.strip_suffix(Product::Pages.domain()).and_then(|rest| rest.strip_suffix('.'));
            let Some(name) = labels.and_then(|labels| labels.rsplit('.').next()) else { continue };
            let Some(account) = account_of(all, record.zone.as_ref()) else { continue };
            let id = SiteId {
                product: Product::Pages,
                account: account.to_owned(),
                name: name.to_owned(),
                jurisdiction: None,
            };
            let site = Site {
                switches: Switches { address: Some(true), previews: None },
                host: Some(id.assumed_host(None)),
                attached: [host.clone()].into(),
                ..Site::new(record.id.clone())
            };
            if facts.has_login(&id, &site) {
                found.push((id, site));
            }
        }
    }
    for (id, site) in found {
        // A project's address may differ from its name.
        match facts.sites.values_mut().find(|known| known.host == site.host) {
            Some(known) => known.attached.extend(site.attached),
            None => drop(facts.sites.entry(id).or_insert(site)),
        }
    }
}

fn attach(facts: &mut Facts, all: &Resources<'_>, resource: &ResourceFacts, attachment: &Attachment) {
    if !attachment.is_attached || attachment.is_disabled {
        return;
    }
    let id = match &attachment.site {
        Some(SiteRef::Resource(site)) => facts.site_of.get(site).cloned(),
        Some(SiteRef::Named(name)) => account_of(all, attachment.zone.as_ref()).map(|account| SiteId {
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

fn account_of<'r>(all: &Resources<'r>, zone: Option<&Key>) -> Option<&'r str> {
    match &all.named(zone_kind(), zone?)?.details {
        Details::Zone { account, .. } => Some(account),
        _ => None,
    }
}
