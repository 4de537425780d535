//! Reads and writes the records of one ownership registry with one token.

use cf_api::budget::Class;
use cf_api::request::{Method, Request};
use cf_api::token::Secret;
use kinds::names::REGISTRY_LABEL;
use kinds::table::Paging;
use model::registry::{Change, Registry};
use model::{CredId, Projection};
use routing::reconcile::ALL_TUNNELS_PAGE;
use routing::reconcile::acts::{BATCH, RECORDS, TUNNELS};
use serde_json::{Value, json};

use crate::cloudflare::{CallError, CallOptions, Cloudflare, pages};
use crate::timings::deadline::ReconcileTimer;

/// The page size for the records. Only a single page is a consistent view, and this one holds 360,000 entries.
const RECORDS_PAGE: u32 = 5_000;

/// The page size for the zones with one name, which is the API's maximum.
const ZONES_PAGE: u32 = 50;

/// Access to a registry. Its errors follow "cannot read the registry:" in a message.
pub(crate) struct Client<'c> {
    pub(crate) cloudflare: &'c Cloudflare,
    pub(crate) token: &'c Secret,
    pub(crate) cred: &'c CredId,
    pub(crate) time: &'c ReconcileTimer,
}

impl Client<'_> {
    /// Reconciles wait for these calls, so they never yield to others in the budget.
    fn options(&self) -> CallOptions<'_> {
        let (time, cred, controller) = (self.time, self.cred, Projection::Registry.name());
        // An urgent edit may wait for the registry, whose calls are few.
        CallOptions { class: Class::Urgent, time, send_by: None, veto: &|| None, controller, cred }
    }

    async fn list(&self, request: Request, size: u32) -> Result<cf_api::items::Items, String> {
        let mut pages = pages(request, Paging::Pages(size));
        let answer =
            self.cloudflare.list(self.token, &pages.first(), self.options()).await.map_err(described)?;
        let (is_last, listed) = (pages.next(answer) == Ok(None), pages.finish());
        if is_last && listed.complete {
            Ok(listed.items)
        } else {
            Err("Cloudflare's list is incomplete".to_owned())
        }
    }

    async fn zone_id(&self, registry: &Registry) -> Result<String, String> {
        let request = Request::new(Method::Get, "/zones", &[]).map_err(|error| error.to_string())?;
        let request = request.query("name", &registry.zone).query("account.id", &registry.account);
        let zones = self.list(request, ZONES_PAGE).await?;
        let id = zones.iter().filter_map(|zone| zone["id"].as_str().map(str::to_owned)).min();
        id.ok_or_else(|| {
            "the account has no such zone, or the token cannot see it; create it, or correct --registry-zone or \
             spec.registryZone of the CloudflareAccount"
                .to_owned()
        })
    }

    /// Lists an account's tunnels.
    pub(crate) async fn tunnels(&self, account: &str) -> Result<cf_api::items::Items, String> {
        let request = Request::new(Method::Get, TUNNELS, &[account]).map_err(|error| error.to_string())?;
        self.list(request.query("is_deleted", "false"), ALL_TUNNELS_PAGE).await
    }

    /// Reads the records. See [`Registry::fold`] for `keeps_own`.
    pub(crate) async fn read(&self, registry: &mut Registry, keeps_own: bool) -> Result<(), String> {
        // After a failure the zone is looked up again, because it may have been replaced.
        let (zone, keeps_own) = match registry.zone_id.take() {
            Some(zone) => (zone, keeps_own),
            None => (self.zone_id(registry).await?, false),
        };
        registry.fold(self.list(all_records(&zone)?, RECORDS_PAGE).await?.iter(), keeps_own);
        registry.zone_id = Some(zone);
        Ok(())
    }

    /// Reads the first record of each cluster, and the rest only if those show a change.
    pub(super) async fn poll(&self, registry: &mut Registry, keeps_own: bool) -> Result<(), String> {
        if let Some(zone) = &registry.zone_id {
            let listed = self.list(all_records(zone)?.query("name.startswith", "1."), RECORDS_PAGE).await?;
            if registry.fold_renewals(listed.iter(), keeps_own) {
                return Ok(());
            }
        }
        self.read(registry, keeps_own).await
    }

    /// Writes changes to a registry that has been read.
    pub(crate) async fn write(&self, registry: &mut Registry, changes: &[Change]) -> Result<(), WriteError> {
        for changes in changes.chunks(cf_api::limits::BATCH_MAX_FREE) {
            let (zone, body) = (registry.zone_id.as_deref().unwrap_or_default(), batch(changes));
            let request = Request::new(Method::Post, BATCH, &[zone]).map_err(|error| WriteError {
                why: error.to_string(),
                is_full: false,
                is_forbidden: false,
            })?;
            let answer = self.cloudflare.call(self.token, &request.body(body.clone()), self.options()).await;
            registry.absorb(&body, &answer?.result);
        }
        Ok(())
    }
}

/// A write that has failed.
pub(crate) struct WriteError {
    pub(crate) why: String,
    /// Whether the zone has no room for the new records.
    pub(super) is_full: bool,
    /// Whether the token may not write to the zone.
    pub(super) is_forbidden: bool,
}

impl From<CallError> for WriteError {
    fn from(error: CallError) -> Self {
        Self {
            is_full: matches!(&error, CallError::Api(error) if error.exceeds_quota()),
            is_forbidden: matches!(&error, CallError::Api(error) if error.may_lack_permission()),
            why: described(error),
        }
    }
}

fn all_records(zone: &str) -> Result<Request, String> {
    let request = Request::new(Method::Get, RECORDS, &[zone]).map_err(|error| error.to_string())?;
    Ok(request.query("type", "TXT").query("name.contains", format!(".{REGISTRY_LABEL}.")))
}

pub(super) fn batch(changes: &[Change]) -> Value {
    let mut body = json!({});
    for Change { list, item } in changes {
        match body[list].as_array_mut() {
            Some(items) => items.push(item.clone()),
            None => body[list] = json!([item]),
        }
    }
    body
}

fn described(error: CallError) -> String {
    match error {
        CallError::Api(error) if error.may_lack_permission() => {
            format!("the token needs \"Zone: Read\" and \"DNS: Edit\" on that zone: {}", error.text())
        }
        CallError::Api(error) => error.text(),
        CallError::NoAnswer(cause) => cause.to_string(),
    }
}
