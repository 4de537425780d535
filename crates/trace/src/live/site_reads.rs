//! Chooses the reads that show the addresses of sites. Their failure is a note and no warning, because such an address is no fault.

use cf_api::request::{Method, Request};
use kinds::names::routing::WORKERS_DEV;
use kinds::table::Field;
use model::finding::Step;
use model::limits::SITE_READS_MAX;

use super::reads::LiveRead;
use super::state::{Live, SiteNeed, Subject};
use super::wanted::Wanted;
use crate::checked::Unread;
use crate::facts::Facts;
use crate::site::{Product, R2_DEV, SiteId};

/// The account's subdomain at `workers.dev`, which has no kind.
const SUBDOMAIN_PATH: &str = "/accounts/{parent}/workers/subdomain";

impl Wanted {
    /// Adds the sites of a cluster.
    pub fn add_sites(&mut self, facts: &Facts) {
        for (id, site) in &facts.sites {
            let need = if facts.has_login(id, site) {
                SiteNeed::Required
            } else if site.attached.is_empty() {
                SiteNeed::Unattached
            } else {
                SiteNeed::Attached
            };
            let known = self.sites.entry(id.clone()).or_insert(need);
            *known = need.min(*known);
            if !site.open.is_empty() {
                self.accounts_with_addresses.insert(id.account.clone());
            }
        }
    }

    /// Adds the sites that an edit changes.
    pub fn add_changed_sites(&mut self, before: &Facts, after: &Facts) {
        for id in before.sites.keys().chain(after.sites.keys()) {
            if before.sites.get(id) != after.sites.get(id) {
                self.sites.insert(id.clone(), SiteNeed::Required);
            }
        }
    }
}

impl Live {
    pub(super) fn site_reads(&self, wanted: &Wanted) -> Vec<LiveRead> {
        let mut sites = Vec::from_iter(&wanted.sites);
        sites.sort_by_key(|(_, need)| **need);
        sites.truncate(sites.partition_point(|(_, need)| **need == SiteNeed::Required) + SITE_READS_MAX);
        let mut reads = Vec::new();
        for (id, _) in sites {
            let Some(account) = self.accounts.get(&id.account) else { continue };
            let credentials = wanted.of_account(account, |used| used.accounts.contains(&id.account));
            let mut requests = vec![(Subject::site(account, id), request(account, id))];
            if id.product == Product::Worker {
                let request = Request::new(Method::Get, SUBDOMAIN_PATH, &[account]).ok();
                requests.push((Subject::subdomain(account), request));
            }
            for (subject, request) in requests {
                let Some(request) = request else { continue };
                if !self.sites.contains_key(&subject) {
                    let (unread, credentials) = (
                        Unread { step: Step::Origin, zone: None, message: String::new() },
                        credentials.clone(),
                    );
                    reads.push(LiveRead {
                        request,
                        paging: None,
                        credentials,
                        subject,
                        unread,
                        is_optional: true,
                    });
                }
            }
        }
        reads
    }

    /// Returns the IDs of the accounts in which an application may cover an open address.
    pub(super) fn accounts_with_addresses<'l>(
        &'l self,
        wanted: &'l Wanted,
    ) -> impl Iterator<Item = &'l String> {
        let is_open = |id: &&SiteId| self.site(id).is_some_and(|site| site.is_open || site.has_previews);
        let seen = wanted.sites.keys().filter(is_open).map(|id| &id.account);
        seen.chain(&wanted.accounts_with_addresses).filter_map(|name| self.accounts.get(name))
    }
}

fn request(account: &str, id: &SiteId) -> Option<Request> {
    let kind = kinds::kind(id.product.kind())?;
    let path_of = |field: &str| kind.field(field).and_then(Field::separate_call).map(|call| call.path);
    let path = match id.product {
        Product::Worker => path_of(WORKERS_DEV)?,
        Product::Bucket => path_of(R2_DEV)?,
        Product::Pages => kind.routes.item,
    };
    let request = Request::new(Method::Get, path, &[account, &id.name]).ok()?;
    Some(match kind.routes.headers.first().zip(id.jurisdiction.as_ref()) {
        Some(((header, _), value)) => request.header(header, value),
        None => request,
    })
}
