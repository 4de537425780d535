//! Checks the ownership registry of each account, or recommends one.

use kinds::Resource;
use kinds::json::as_text;
use model::finding::{Remark, of_resource};
use model::registry::{Registry, ignored_warning};
use operator::registry::Opened;
use routing::types::Selection;

use super::report::{Report, Verdict};
use super::token::{TokenCheck, not_checked};
use super::{Check, ZONE, traffic};
use crate::cloudflare::is_in_zone;

const SUBJECT: &str = "Ownership registry";

const ADVICE: &str = "set --owner-id and --registry-zone (chart: ownerID and registryZone), so that a rebuilt cluster gets \
                      its objects back and no second cluster deletes them";

impl TokenCheck {
    /// Warns if a zone of these routes has a registry, other than the one in `own_zone`. For the token of a
    /// CloudflareAccount, its condition says that.
    pub(super) async fn ignored_registry(
        &self,
        report: &mut Report,
        routes: &[(Selection, Resource)],
        own_zone: Option<&str>,
    ) {
        let zones = match self.objects(ZONE).await {
            Ok(zones) => zones,
            Err(fault) => return not_checked(report, SUBJECT, "list the zones", &fault),
        };
        for zone in zones {
            let (id, name) = (as_text(&zone["id"]), as_text(&zone["name"]));
            if !routes.iter().flat_map(|(_, route)| traffic::hosts(route)).any(|host| is_in_zone(host, name))
            {
                continue;
            }
            match self.registry_records(id, name).await.map(|records| ignored_warning(&records, own_zone)) {
                Ok(None) => {}
                Ok(Some(warning)) => return report.add(Verdict::Warning, SUBJECT, warning),
                Err(fault) => not_checked(report, SUBJECT, &format!("look for one in zone {name}"), &fault),
            }
        }
    }
}

fn warning_about_peers(registry: &Registry) -> Option<String> {
    // A cluster that has rejoined has the priority of its peer, but needs other advice.
    if registry.has_rejoined() {
        return registry.sibling_warning();
    }
    registry.equal_priority_warning().or_else(|| registry.sibling_warning())
}

/// Only the operator knows whether its writes succeed, and it says so on the account.
fn write_error(account: &Resource) -> Option<String> {
    let (remark, message) = of_resource(account)?;
    (remark == Remark::RegistryUnwritable).then(|| message.to_owned())
}

impl Check {
    /// `has_objects` says whether the operator serves anything, and so must have records.
    pub(super) async fn registry(&self, report: &mut Report, has_objects: bool) {
        let (config, is_known) = (&self.operator().config, self.operator().deployment.is_some());
        let Some(flags) = &config.registry else {
            return report.add(if is_known { Verdict::Warning } else { Verdict::Skipped }, SUBJECT, ADVICE);
        };
        let all = Opened::all(&self.client, &self.cloudflare, config, flags).await;
        let all = all.map_err(|why| report.add(Verdict::Failed, SUBJECT, why)).unwrap_or_default();
        let writes = !config.settings.observes_only;
        let is_unwritten = writes && has_objects && all.iter().all(|it| it.registry.own().is_none());
        for Opened { registry, accounts, .. } in &all {
            let reported = accounts.iter().find_map(write_error);
            let (zone, own) = (&registry.zone, registry.own());
            let name = own.map_or(&registry.identity.name, |own| &own.name);
            let other_owner = own.filter(|own| own.owner != flags.owner);
            let other_owner =
                other_owner.map(|own| format!("this is {own}, but --owner-id is {}", flags.owner));
            let missing = is_unwritten.then(|| {
                format!("zone {zone} has no record of this cluster; restart the operator, and check that the token has \"DNS: Edit\" on that zone")
            });
            match (
                registry.read_error().or(reported).or(missing),
                other_owner.or_else(|| warning_about_peers(registry)),
            ) {
                (Some(why), _) => report.add(Verdict::Failed, SUBJECT, why),
                (None, Some(warning)) if writes => report.add(Verdict::Warning, SUBJECT, warning),
                (None, _) => report.add(
                    Verdict::Passed,
                    SUBJECT,
                    format!("zone {zone}; this is cluster {name} of owner {}", flags.owner),
                ),
            }
        }
    }
}
