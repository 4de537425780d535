//! Checks that the settings which separate tenants agree with each other.

use std::collections::BTreeSet;

use model::message::listed;
use model::namespace_lists::has_tenants;
use model::resources::account_kind;

use super::ZONE;
use super::report::{Report, Verdict};
use crate::cluster::{Snapshot, open_zones};

const SUBJECT: &str = "Tenants";

pub(super) fn check(report: &mut Report, snapshot: &Snapshot) {
    let (restricted, open): (Vec<_>, Vec<_>) =
        snapshot.all(account_kind()).partition(|account| has_tenants(account));
    let names = |accounts: &[&kinds::Resource]| {
        listed(&Vec::from_iter(accounts.iter().map(|account| account.metadata.name.clone())))
    };
    let trusted = &snapshot.installation.config.settings.trusted;
    let before = report.lines.len();
    if trusted.is_set() || !restricted.is_empty() {
        for warning in snapshot.all(ZONE).filter_map(open_zones::warning) {
            report.add(Verdict::Warning, SUBJECT, warning);
        }
    }
    if !trusted.is_set() {
        if !restricted.is_empty() {
            let advice = format!(
                "CloudflareAccount {} has spec.allowedNamespaces, but any namespace can still publish another's Service or replace \
                 a DNS record with a route; set --trusted-namespaces (chart: trustedNamespaces)",
                names(&restricted)
            );
            report.add(Verdict::Warning, SUBJECT, advice);
        }
        return;
    }
    if !open.is_empty() {
        let advice = format!(
            "tenants may use CloudflareAccount {}, and so manage any zone or tunnel; list the trusted namespaces in its \
             spec.allowedNamespaces",
            names(&open)
        );
        report.add(Verdict::Warning, SUBJECT, advice);
    }
    let existing = snapshot.namespace_labels();
    let missing =
        Vec::from_iter(trusted.names().filter(|name| !existing.contains_key(*name)).map(str::to_owned));
    // No namespace is known if they could not be listed.
    if !missing.is_empty() && !existing.is_empty() {
        let advice = format!(
            "the trusted namespace {} does not exist, and whoever creates it is trusted; correct --trusted-namespaces (chart: \
             trustedNamespaces)",
            listed(&missing)
        );
        report.add(Verdict::Warning, SUBJECT, advice);
    }
    let view = snapshot.view();
    let mut ungranted = BTreeSet::new();
    for route in view.exposed.iter().map(|one| &one.exposed) {
        ungranted
            .extend(route.ungranted().map(|why| (route.route.key.member().to_string(), why.to_string())));
    }
    for (route, why) in ungranted {
        report.add(
            Verdict::Warning,
            &route,
            format!("only a rule that is already live can reach its backend, because {why}"),
        );
    }
    if report.lines.len() == before {
        let names = listed(&Vec::from_iter(trusted.names().map(str::to_owned)));
        report.add(Verdict::Passed, SUBJECT, format!("every namespace is one, except {names}"));
    }
}
