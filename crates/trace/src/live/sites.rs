//! Keeps what Cloudflare has said about the addresses of sites, and gives it to the facts.

use cf_api::error::Class;
use kinds::hooks::domain_name::canonical;
use model::{MemberId, ReadFault, Write};
use serde_json::Value;

use super::state::{Live, LiveSite, Subject};
use crate::facts::Facts;
use crate::site::{Product, SeenSite, SiteId};
use crate::site_addresses::ReadAt;

impl LiveSite {
    /// Takes the switches in a response, or in the body of a write.
    fn switch(&mut self, object: &Value) {
        self.is_open = object["enabled"].as_bool().unwrap_or(self.is_open);
        self.has_previews = object["previews_enabled"].as_bool().unwrap_or(self.has_previews);
    }
}

impl Live {
    pub(super) fn fold_site(&mut self, product: Product, subject: &Subject, object: &Value) {
        let name = object["subdomain"].as_str().or(object["domain"].as_str()).map(canonical);
        let mut site = LiveSite { name, ..LiveSite::default() };
        match product {
            Product::Worker | Product::Bucket => site.switch(object),
            // Each deployment has a host below the project's.
            Product::Pages => {
                (site.is_open, site.has_previews) = (true, !object["latest_deployment"].is_null())
            }
        }
        self.sites.insert(subject.clone(), Some(site));
    }

    pub(super) fn end_site(&mut self, product: Product, subject: &Subject, outcome: &Result<(), ReadFault>) {
        let is_absent = matches!(outcome, Err(ReadFault::Api(error)) if error.class() == Class::NotFound);
        self.sites.entry(subject.clone()).or_insert(is_absent.then(LiveSite::default));
        let why = match outcome {
            Err(ReadFault::Api(error)) if !is_absent => error.text(),
            Err(ReadFault::Cause(cause)) => cause.to_string(),
            Err(ReadFault::Api(_)) | Ok(()) => return,
        };
        let (domain, name) = (product.domain(), subject.id.as_deref().unwrap_or("the account"));
        self.skipped_site.get_or_insert(format!(
            "an open address may be missed: cannot read that of {name} at {domain}: {why}"
        ));
    }

    /// Applies a write of a dry run to the site of its resource, if that has one in these facts.
    pub fn add_site_write(&mut self, facts: [&Facts; 2], resource: &MemberId, write: &Write) {
        let Some(product) = Product::of(resource.kind) else { return };
        let Some(id) = facts.iter().find_map(|facts| facts.site_of.get(resource)) else { return };
        let Some(account) = self.accounts.get(&id.account) else { return };
        let site = self.sites.entry(Subject::site(account, id)).or_default();
        match write {
            Write::Create(_) => {
                *site = Some(LiveSite { is_open: product == Product::Pages, ..LiveSite::default() })
            }
            Write::Delete(_) => *site = Some(LiveSite::default()),
            Write::Update(_, body)
                if body["enabled"].is_boolean() || body["previews_enabled"].is_boolean() =>
            {
                site.get_or_insert_default().switch(body);
            }
            _ => {}
        }
    }

    /// Returns `None` if a site was not read.
    pub(crate) fn site(&self, id: &SiteId) -> Option<&LiveSite> {
        self.sites.get(&Subject::site(self.accounts.get(&id.account)?, id))?.as_ref()
    }

    /// Whether the read of any site has failed.
    pub(crate) fn has_unread_sites(&self) -> bool {
        self.sites.values().any(Option::is_none)
    }

    /// Returns the sites of these facts that were read.
    pub(crate) fn seen_sites(&self, facts: &Facts) -> Vec<SeenSite> {
        let mut all = Vec::new();
        for (id, site) in &facts.sites {
            let Some(LiveSite { name, is_open, has_previews }) = self.site(id).cloned() else { continue };
            let host = match id.product {
                Product::Worker => self.subdomain(id).map(|subdomain| id.assumed_host(Some(subdomain))),
                Product::Pages | Product::Bucket => name,
            };
            let (id, switches) = (id.clone(), site.switches);
            all.push(SeenSite { id, host, is_open, has_previews, switches, bypasses_login: false });
        }
        all
    }

    fn subdomain(&self, id: &SiteId) -> Option<&str> {
        self.sites.get(&Subject::subdomain(self.accounts.get(&id.account)?))?.as_ref()?.name.as_deref()
    }

    /// Replaces the addresses of the sites in these facts with those that were read.
    pub fn give_addresses(&self, facts: &mut Facts) {
        facts.set_addresses(&self.seen_sites(facts), ReadAt::Now);
    }
}
