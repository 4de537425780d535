//! The names that kflare uses in Kubernetes: API group, finalizers, annotations, labels and the Lease. All keys start
//! with `kflare.dev/`. Condition reasons are in [`crate::reason`], and each kind's ID label is in its kind table.

pub mod connector;
pub mod edge;
pub mod gateway;
pub mod ingress;
pub mod issued;
pub mod routing;

/// kflare's API group, and the prefix of its annotations, labels and finalizers.
pub const GROUP: &str = "kflare.dev";
/// The only served API version.
pub const VERSION: &str = "v1alpha1";
/// The `apiVersion` of every kflare kind.
pub const API_VERSION: &str = "kflare.dev/v1alpha1";

/// The name of the API token's Secret in samples and exports.
pub const SECRET_NAME: &str = "cloudflare-token";
/// The namespace of that Secret.
pub const SECRET_NAMESPACE: &str = "kflare-system";

/// Finalizer that stays on a resource until its Cloudflare object is deleted or released.
pub const FINALIZER: &str = "kflare.dev/finalizer";
/// Finalizer that stays on a token Secret while a CloudflareAccount references it.
pub const TOKEN_PROTECTION_FINALIZER: &str = "kflare.dev/token-protection";

/// Annotation that pauses reconciliation of a resource when set to `"true"`.
pub const PAUSED: &str = "kflare.dev/paused";
/// Annotation that makes kflare only read and compare a resource's Cloudflare object: `manage` or `observe`.
pub const MANAGEMENT_POLICY: &str = "kflare.dev/management-policy";
/// Annotation that allows adopting an existing Cloudflare object: `adopt` or `adopt-or-create`.
pub const ADOPTION_POLICY: &str = "kflare.dev/adoption-policy";
/// Annotation with the ID of the Cloudflare object to adopt, for when several objects match.
pub const ADOPT_ID: &str = "kflare.dev/adopt-id";
/// Annotation with the `--owner-id` of another owner, whose object is taken over.
pub const TAKE_FROM: &str = "kflare.dev/take-from";
/// Annotation set to `"true"` on a resource whose Cloudflare object kflare did not create.
pub const ADOPTED: &str = "kflare.dev/adopted";
/// Label with the ID of an adopted rule, which cannot be given one of kflare's refs. As an annotation, it is the Go kflare's
/// name for [`ADOPT_ID`] on a rule.
pub const RULE_ID: &str = "kflare.dev/rule-id";
/// Annotation that `kflare export` puts on a Worker, with a hash of the deployment that it read. While both the spec and
/// the deployment match it, adopting the Worker needs no upload.
pub const EXPORTED_HASH: &str = "kflare.dev/exported-hash";
/// Annotation that decides whether the Cloudflare object is deleted with the resource: `delete` or `retain`.
pub const DELETION_POLICY: &str = "kflare.dev/deletion-policy";
/// Annotation with the ages and dates, separated by commas, after which stored data is meant to expire.
pub const CONFIRM_EXPIRY: &str = "kflare.dev/confirm-expiry";
/// Annotation that users change to have Cloudflare read again for an object. Any new value will do.
pub const RECONCILE_AT: &str = "kflare.dev/reconcile-at";
/// Annotation written just before a create. It records the object to be created and the latest time at which the
/// request can take effect.
pub const CREATING: &str = "kflare.dev/creating";
/// Annotation with the object's ID, written just before deleting an object for which Cloudflare returns 403 once it is
/// gone. A later 403 and an empty lookup count as proof of deletion only if this annotation is present.
pub const DELETING: &str = "kflare.dev/deleting";

/// Annotation that sums up the spec of a resource without `status.syncedHash`, so that a field which a rollback of the CRD
/// drops is noticed.
pub const SPEC_STAMP: &str = "kflare.dev/spec-stamp";

/// Annotation with the ID of the tunnel whose entire configuration kflare owns. It is set on kflare's Lease, or on the
/// Tunnel that an IngressClass references.
pub const TUNNEL_TAKEN: &str = "kflare.dev/tunnel-taken";

/// Annotation on kflare's Lease with the default tunnel's name from the flags and its ID, as `NAME=ID`.
pub const DEFAULT_TUNNEL: &str = "kflare.dev/default-tunnel";

/// Prefix of the annotations on kflare's Lease for the tunnels that the flags named before, while hosts move away from them.
/// The tunnel's ID completes the key, and the value is `NAME=ID`.
pub const PREVIOUS_TUNNEL_PREFIX: &str = "kflare.dev/previous-tunnel-";

/// Annotation beside [`TUNNEL_TAKEN`] with the hosts that stay public only because another cluster holds them,
/// separated by commas.
pub const KEPT_HOSTS: &str = "kflare.dev/kept-hosts";

/// Annotation on an Event about a route or a published object, with the meaning of its note as JSON.
pub const FINDING: &str = "kflare.dev/finding";

/// Annotation on kflare's Lease with the namespace that holds each shared host, as JSON.
pub const HOST_HOLDERS: &str = "kflare.dev/host-holders";

/// Annotation on kflare's Lease with the summary of the last host check, as JSON.
pub const HOST_CHECK: &str = "kflare.dev/host-check";

/// Begins an annotation on kflare's Lease that says when this cluster last wrote to an ownership registry, as JSON.
pub const REGISTRATION_PREFIX: &str = "kflare.dev/registration.";

/// Begins an annotation on kflare's Lease that describes an object whose resource was let go, as JSON.
pub const KEPT_OBJECT_PREFIX: &str = "kflare.dev/kept-object.";

/// Begins an annotation on kflare's Lease with the records that a route has replaced at one host, as JSON.
pub const REPLACED_RECORDS_PREFIX: &str = "kflare.dev/replaced-records.";

/// All annotations: first those that users set, then those that kflare sets.
pub const ANNOTATIONS: &[&str] = &[
    PAUSED,
    MANAGEMENT_POLICY,
    ADOPTION_POLICY,
    ADOPT_ID,
    TAKE_FROM,
    ADOPTED,
    EXPORTED_HASH,
    DELETION_POLICY,
    CONFIRM_EXPIRY,
    OPEN_LOGIN,
    EDGE_CERTIFICATES,
    RECONCILE_AT,
    CREATING,
    DELETING,
    SPEC_STAMP,
    issued::PREVIOUS_SECRET,
    LOGIN_ROUTES,
    LOGIN_PATHS,
    TUNNEL_TAKEN,
    KEPT_HOSTS,
];

/// Label with which a Secret allows DNSRecords to publish its values. The value is `true`.
pub const PUBLISH_IN_DNS: &str = "kflare.dev/publish-in-dns";
/// Label on the Kubernetes objects that run cloudflared for a Tunnel. The value is the tunnel's ID.
pub const TUNNEL_LABEL: &str = "kflare.dev/tunnel";
/// Annotation with the hash of the tunnel token that a cloudflared Deployment's Pods use.
pub const TOKEN_HASH: &str = "kflare.dev/token-hash";
/// Annotation with the hash of the applied manifest, on every object kflare applies. It lets kflare detect fields that
/// were removed from the desired state.
pub const APPLIED_HASH: &str = "kflare.dev/applied-hash";
/// Annotation with the image that kflare applied to a cloudflared Deployment, which keeps it unless a flag names another.
pub const CONNECTOR_IMAGE: &str = "kflare.dev/image";
/// Annotation on a cloudflared Deployment, with the value `false`, while a connector is behind the tunnel's configuration.
pub const CONFIGURATION_APPLIED: &str = "kflare.dev/configuration-applied";
/// Annotation on a cloudflared Deployment that keeps earlier defaults, with the number of the rollout that has them.
pub const KEPT_ROLLOUT: &str = "kflare.dev/kept-rollout";
/// Annotation on cloudflared's Pods with the revision of kflare's defaults that their template has.
pub const TEMPLATE_REVISION: &str = "kflare.dev/template-revision";

/// Annotation on the holder of a host with the other namespaces that may use it, separated by commas.
pub const ALLOWED_NAMESPACES: &str = "kflare.dev/allowed-namespaces";
/// Ingress annotation, `start` or `anywhere`, for where in the request path a regular expression may match.
pub const PATH_MATCH: &str = "kflare.dev/path-match";
/// Ingress annotation. If `true`, requests with a `..` segment in their path are routed instead of rejected.
pub const ALLOW_DOT_SEGMENTS: &str = "kflare.dev/allow-dot-segments";
/// Ingress annotation with the name of the AccessApplication that protects it.
pub const ACCESS: &str = "kflare.dev/access";
/// Route annotation with the addresses, mail domains and AccessPolicies, separated by commas, that may enter its hosts.
pub const LOGIN: &str = "kflare.dev/login";
/// Label on an AccessApplication that kflare creates, changes and deletes for [`LOGIN`]. The value is [`CREATED_FOR_LOGIN`].
pub const CREATED_FOR: &str = "kflare.dev/created-for";
/// Annotation on such an application with the routes that it protects, as `Kind/name`, separated by commas. A route that only
/// loses [`LOGIN`] stays listed, and so keeps cloudflared's check.
pub const LOGIN_ROUTES: &str = "kflare.dev/login-routes";
/// Annotation on such an application with its paths, as `path=service`, `path=kept:service` or `path=public:Kind/name`, separated by
/// commas. By it, a path keeps its login after its route is gone, and a site stays open after it has lost [`PUBLIC`].
pub const LOGIN_PATHS: &str = "kflare.dev/login-paths";
/// The value of [`CREATED_FOR`].
pub const CREATED_FOR_LOGIN: &str = "login";
/// Route annotation. If `true`, anyone may reach its paths, despite a login of its host or another controller's restriction.
pub const PUBLIC: &str = "kflare.dev/public";
/// AccessApplication annotation. If `true`, it gets no warning although anybody can log in.
pub const OPEN_LOGIN: &str = "kflare.dev/open-login";
/// Zone annotation. Lists the names that an edge certificate covers besides the universal one, so that their hosts get no warning.
pub const EDGE_CERTIFICATES: &str = "kflare.dev/edge-certificates";
/// Class annotation. If `true`, a route that no AccessApplication protects returns 503.
pub const REQUIRE_ACCESS: &str = "kflare.dev/require-access";
/// What a Zone waits for while Cloudflare proxies nothing of it.
pub const ZONE_IS_PAUSED: &str =
    "the zone is paused, so requests skip Access, rules and tunnels: resume it in Cloudflare";
/// Ingress annotation with the path, in the cloudflared container, of the CA certificates for an https origin.
pub const CA_POOL: &str = "kflare.dev/ca-pool";
/// Ingress annotation with the comment on the DNS records of its hosts.
pub const DNS_COMMENT: &str = "kflare.dev/dns-comment";
/// Ingress annotation with the tags on the DNS records of its hosts, as `name:value` pairs separated by commas.
pub const DNS_TAGS: &str = "kflare.dev/dns-tags";

/// The DNS label below which the ownership registry has its records.
pub const REGISTRY_LABEL: &str = "_kflare";

/// The placeholder for the API token in the sample manifests.
pub const TOKEN_PLACEHOLDER: &str = "replace-with-an-API-token-of-your-account";

/// The environment variable with the API token of a command's caller.
pub const TOKEN_VARIABLE: &str = "CLOUDFLARE_API_TOKEN";

/// The field manager for all of kflare's writes.
pub const FIELD_MANAGER: &str = "kflare";
/// The reporting controller in kflare's Events.
pub const EVENT_CONTROLLER: &str = "kflare.dev/kflare";
/// The condition type that every resource has.
pub const READY: &str = "Ready";
/// The condition type that is present only while a failure needs the user's action. kstatus, which Flux and Helm use,
/// reports such a resource as failed.
pub const STALLED: &str = "Stalled";
/// The condition type of a resource that Argo CD has just applied, while pruning another may still make it Ready.
pub const AWAITING_PRUNE: &str = "AwaitingPrune";
/// The condition type of a DNSPublisher that deletes records. It is false while a new filter that matches nothing would delete any.
pub const FILTERS_APPLIED: &str = "FiltersApplied";
/// The condition type of a Tunnel whose deletion waits for nothing but its cloudflared, which may therefore stop.
pub const AWAITING_CONNECTOR: &str = "AwaitingConnector";
/// The condition type of a resource that gives another cluster of its owner time to create and register its object.
pub const AWAITING_PEER: &str = "AwaitingPeer";
/// The condition type of a resource whose deletion has had to wait. It tells the policy `retain` that ends a wait from one
/// that was set beforehand.
pub const DELETION_HELD: &str = "DeletionHeld";
/// The condition type of a CloudflareAccount whose ownership registry lists another living cluster of this owner.
pub const HAS_PEERS: &str = "HasPeers";
/// The condition type whose reason says what a resource's Ready message means, beyond the reason of Ready.
pub const FINDING_CONDITION: &str = "Finding";
/// The condition type of a DNSRecord whose record external-dns regards as its own.
pub const RECORD_SHARED: &str = "RecordShared";
/// The condition type of a resource whose spec has turned on Under Attack mode, and so may end it.
pub const UNDER_ATTACK: &str = "UnderAttack";
/// Default name of the leader election Lease.
pub const LEASE: &str = "a634e97e.kflare.dev";

/// Follows an ID that ends in `-` or `_`, as a label's value must not. No ID has a dot after either.
const ID_LABEL_END: &str = ".id";

/// Kubernetes' limit on the value of a label.
const LABEL_BYTES_MAX: usize = 63;

/// Starts the label of a name that no label can hold. A hash of the name follows.
pub(crate) const HASHED_LABEL: &str = "hash.";

/// Whether a resource is the AccessApplication of the annotation [`LOGIN`], or its bypass. A user's copy of one may have kept the
/// label, but is not named after its host.
#[must_use]
pub fn is_login(resource: &crate::Resource) -> bool {
    resource.label(CREATED_FOR) == Some(CREATED_FOR_LOGIN)
        && crate::json::text(&resource.spec, "domain").split('/').next()
            == Some(login_host(&resource.metadata.name))
}

/// Follows the host in the name of a login's bypass. No top-level domain has that name, so no host's login does.
pub const BYPASS_ENDING: &str = ".public";

/// The host of a login or of its bypass, given the application's name.
#[must_use]
pub fn login_host(name: &str) -> &str {
    name.strip_suffix(BYPASS_ENDING).unwrap_or(name)
}

/// The value of the label that stores a Cloudflare ID.
#[must_use]
pub fn id_to_label(id: &str) -> String {
    let label = format!("{id}{}", if id.ends_with(['-', '_']) { ID_LABEL_END } else { "" });
    // The placeholders of a dry run contain `~`, and are never stored.
    if id.contains('~') || label.len() <= LABEL_BYTES_MAX && !id.starts_with('_') {
        return label;
    }
    format!("{HASHED_LABEL}{}", crate::hash::short_hash([id.as_bytes()]))
}

/// The inverse of [`id_to_label`], except for a hash.
#[must_use]
pub fn id_from_label(value: &str) -> &str {
    value.strip_suffix(ID_LABEL_END).filter(|id| id.ends_with(['-', '_'])).unwrap_or(value)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_keys_start_with_our_domain_and_differ() {
        let keys = [
            &[FINALIZER, TOKEN_PROTECTION_FINALIZER, RULE_ID, TUNNEL_LABEL, TOKEN_HASH, APPLIED_HASH],
            ANNOTATIONS,
        ]
        .concat();
        let distinct: std::collections::BTreeSet<_> = keys.iter().collect();
        assert_eq!(distinct.len(), keys.len());
        assert!(keys.iter().all(|key| key.strip_prefix(GROUP).is_some_and(|rest| rest.starts_with('/'))));
    }
}
