//! Refuses an optional immutable field that a kind gets after its first release.
//!
//! A rollback of the CRDs drops a field that they lack. Kubernetes then refuses to give an immutable field its value back, so
//! the resource would have to be deleted and adopted again.

use crate::TableError;
use crate::project::Kind;
use crate::table::Field;

/// The kinds that have been released. A release adds its new ones.
const RELEASED: &str = "APIToken AccessApplication AccessGroup AccessIdentityProvider AccessPolicy \
    AccessServiceToken BotManagement BulkRedirectList BulkRedirectRule CacheResponseRule CacheRule \
    CloudflareAccount CompressionRule ConfigurationRule CustomErrorRule D1Database DNSPublisher \
    DNSRecord EmailRouting EmailRoutingAddress EmailRoutingRule HealthCheck Hyperdrive IPList \
    KVNamespace LoadBalancer LoadBalancerMonitor LoadBalancerPool LogFieldsRule LogpushJob \
    ManagedRuleset ManagedRulesetException ManagedTransform NotificationPolicy NotificationWebhook \
    OriginRule PagesDomain PagesProject Queue R2Bucket R2CustomDomain RateLimitRule RedirectRule \
    TransformRule Tunnel TunnelConfiguration TunnelHostnameRoute TunnelRoute TurnstileWidget \
    VirtualNetwork WAFCustomRule WorkerCustomDomain WorkerRoute WorkerScript Zone ZoneSettings";

/// The optional immutable fields that were released together with their kind.
const RELEASED_WITH_KIND: [&str; 10] = [
    "AccessApplication.zoneRef.namespace",
    "D1Database.jurisdiction",
    "EmailRoutingRule.zoneRef.namespace",
    "LoadBalancer.zoneRef.namespace",
    "LogpushJob.kind",
    "R2Bucket.jurisdiction",
    "R2CustomDomain.zoneRef.namespace",
    "TurnstileWidget.region",
    "WorkerCustomDomain.zoneRef.namespace",
    "WorkerRoute.zoneRef.namespace",
];

/// The CRDs of the first release lack it.
const ADDED_LATER: &str = "DNSRecord.zoneRef.namespace";

pub(crate) fn all(kind: &Kind) -> Result<(), TableError> {
    if !RELEASED.split(' ').any(|name| name == kind.table.kind) {
        return Ok(());
    }
    fields(kind, "", &kind.table.spec)
}

fn fields(kind: &Kind, parent: &str, members: &[Field]) -> Result<(), TableError> {
    for field in members {
        let path = format!("{parent}.{}", field.name);
        let name = format!("{}{path}", kind.table.kind);
        if field.immutable
            && !field.required
            && name != ADDED_LATER
            && !RELEASED_WITH_KIND.contains(&name.as_str())
        {
            let fix = "the kind is released, and a rollback of its CRD would drop the value for good; let the field change";
            let (file, place) = (kind.path.clone(), format!("spec{path}"));
            return Err(TableError::Misplaced { file, place, extra: "immutable", fix });
        }
        fields(kind, &path, &field.fields)?;
    }
    Ok(())
}
