//! All reasons that can appear in a condition, an Event or a metric, each with its meaning and retry policy. The `resources`
//! crate decides when a reason applies. `docs/reference/reasons.md` is generated from the doc comments here.

use serde::Serialize;

use crate::reason_macro::{reasons, stalls};
use crate::retry::Retry;

reasons! {
    /// The object in Cloudflare matches the spec.
    Synced => None,
    /// The account's API token is valid and can read the account.
    Validated => None,
    /// The resource has the annotation `kflare.dev/paused: "true"`, so kflare does not reconcile it. Or its next write waits because
    /// its account is [frozen](../incident.md), which is also an Event on a route. Resuming reverts what was changed in Cloudflare,
    /// so see `kflare plan --all` before you remove the annotation.
    Paused => None,
    /// The resource is only observed, and the object in Cloudflare matches the spec. Also an Event on an observed Ingress.
    InSync => None,
    /// The resource is only observed, and managing it would change Cloudflare. The message names the fields. Correct
    /// the spec, or manage the resource to apply it. Also an Event on an observed Ingress.
    DriftDetected => Look,
    /// The resource is being deleted, and its object waits for `--rename-grace-period` in case a resource with another
    /// name takes it over. A rule waits for an identical one that is being created, and a DNSRecord
    /// for the record that replaces its own.
    AwaitingSuccessor => Wait,
    /// Event: a deleted resource gave its Cloudflare object to another resource that describes the same object.
    HandedOff => None,
    /// Event: a deleted resource or route left something in Cloudflare, because another cluster holds it. If that cluster
    /// is gone, run `kflare clusters forget`. On a new DNSRecord: a lost cluster's record of that name and type still answers.
    /// On a route: its rule stays in another tunnel too, because a LoadBalancer sends the host there, or a previous default tunnel keeps its cloudflared for private routes. In a Namespace that is
    /// being deleted: kflare has kept the object instead of waiting, and `kflare check` lists it.
    ObjectKept => None,
    /// Event: a deletion, or an edit that removes a login, went ahead although the deletion guards could not check
    /// everything that it affects. The message names what the token may not read. Add those permissions for the next time.
    /// The Event is Normal for the login of a host that only a deleted route served.
    GuardSkipped => None,
    /// Event on a CloudflareAccount: its API token expires within `--token-expiry-warning`. Extend or replace the token.
    TokenExpiresSoon => None,
    /// Event on a CloudflareAccount: its API token has expired. `Ready` has the reason `InvalidToken`. Extend or replace
    /// the token.
    TokenExpired => None,
    /// Event on a CloudflareAccount: its API token is disabled. `Ready` has the reason `InvalidToken`. Enable or replace
    /// the token. Also the reason of an AccessServiceToken that Cloudflare has disabled. The message names the next step.
    TokenDisabled => Wait,
    /// Event on a CloudflareAccount: the API rate limit does not allow drift checks as often as configured. The message
    /// gives the interval that is possible. Raise `--drift-check-interval` to at least that value.
    DriftBehind => None,
    /// Event: an object was changed or deleted outside kflare, and kflare restored it. The log has the old and new values.
    DriftCorrected => None,
    /// The CloudflareAccount that the resource uses, directly or through its parent, does not exist. Create it or
    /// correct the reference.
    AccountNotFound => Wait,
    /// The CloudflareAccount that the resource uses is not Ready. Check the account's `Ready` condition.
    AccountNotReady => Wait,
    /// The Secret in the account's `spec.tokenSecretRef` does not exist. Create it or correct the reference.
    SecretNotFound => Wait,
    /// The key in `spec.tokenSecretRef` is missing from the Secret, or its value is empty. Store the API token under
    /// that key.
    TokenKeyMissing => Wait,
    /// The API token is malformed, or Cloudflare rejected it. Put a valid token in the Secret.
    InvalidToken => Rejected + Stalled,
    /// An Event on an object that a DNSPublisher does not publish, because the account does not allow its namespace. Also
    /// an Event on a tenant's route whose live rule leads to an ExternalName Service without a grant.
    NamespaceNotAllowed => Rejected,
    /// The account's `spec.allowedNamespaces` does not allow the resource's namespace. Allow the namespace or use
    /// another account. It also reports that the account's `spec.networkGrants` lacks a grant, or that the account has
    /// `spec.onlyTokens`.
    AccountNotAllowed => Rejected,
    /// The account's `spec.tokenGrants` does not grant the namespace a right that the APIToken names. Remove the right, or
    /// ask the account's administrator for it.
    TokenNotGranted => Rejected,
    /// The label selector in the account's `spec.allowedNamespaces` is invalid, so no namespace may use the account.
    /// Correct the selector.
    InvalidAllowedNamespaces => Rejected + Stalled,
    /// The resource needs a Secret in a namespace that `--secret-namespaces` does not list. Add the namespace to the
    /// flag, or move the resource.
    SecretNamespaceNotAllowed => Rejected + Stalled,
    /// The resource references one that is outside this operator's `--watch-namespaces` or `--watch-selector`. Bring
    /// both into the scope of one operator.
    NotWatched => Wait,
    /// The Zone is in another namespace, and its `spec.allowedReferences` does not allow this namespace to use the
    /// hostname. Ask the Zone's administrator to add both. Only a tenant needs that, or a new `zoneRef` to a Zone that has
    /// the field in an account that admits every namespace.
    ZoneReferenceNotAllowed => Rejected,
    /// The referenced Zone does not exist. Create it, or correct `spec.zoneRef`. For a route, the token sees no zone for its host.
    ZoneNotFound => Wait,
    /// The referenced Zone is not Ready or has no ID yet. Check the Zone's `Ready` condition.
    ZoneNotReady => Wait,
    /// The referenced Tunnel does not exist. Create it in the resource's namespace.
    TunnelNotFound => Wait,
    /// The referenced Tunnel is not Ready or has no ID yet. Check the Tunnel's `Ready` condition.
    TunnelNotReady => Wait,
    /// The referenced VirtualNetwork does not exist. Create it in the resource's namespace.
    VirtualNetworkNotFound => Wait,
    /// The referenced VirtualNetwork is not Ready. Check its `Ready` condition.
    VirtualNetworkNotReady => Wait,
    /// The referenced WorkerScript does not exist. Create it in the resource's namespace.
    WorkerScriptNotFound => Wait,
    /// The referenced WorkerScript is not Ready or has no ID yet. Check the WorkerScript's `Ready` condition.
    WorkerScriptNotReady => Wait,
    /// The referenced PagesProject does not exist. Create it in the resource's namespace.
    PagesProjectNotFound => Wait,
    /// The referenced PagesProject is not Ready. Check its `Ready` condition.
    PagesProjectNotReady => Wait,
    /// The referenced EmailRoutingAddress does not exist. Create it in the resource's namespace.
    EmailRoutingAddressNotFound => Wait,
    /// The referenced EmailRoutingAddress is not Ready. Check its `Ready` condition.
    EmailRoutingAddressNotReady => Wait,
    /// Cloudflare forwards mail only to a confirmed address. Create an EmailRoutingAddress for it, and open the link in
    /// the confirmation mail. kflare tries again every minute.
    AddressNotVerified => Wait,
    /// The catch-all would drop the mail for an address whose EmailRoutingRule is not in place yet. See that rule's
    /// condition.
    EmailRoutingRuleNotReady => Wait,
    /// The hostname is not published until the AccessApplication that is declared for it exists. See that application's
    /// condition.
    AccessApplicationNotReady => Wait,
    /// The Worker that the spec names does not exist in Cloudflare. Deploy it, or correct the name. kflare tries again
    /// every 30 seconds.
    WorkerNotFound => Wait,
    /// The spec names a Worker that a WorkerScript in another namespace manages. Move the resource to that namespace, or
    /// name another Worker. Or it uses an Access policy, group, token or provider that is closed to this namespace: ask its
    /// administrator to add your namespace to its `spec.allowedNamespaces`. Or it names a list of redirects that its namespace does not manage.
    ReferenceNotAllowed => Wait,
    /// The referenced KVNamespace does not exist. Create it in the resource's namespace.
    KVNamespaceNotFound => Wait,
    /// The referenced KVNamespace is not Ready or has no ID yet. Check the KVNamespace's `Ready` condition.
    KVNamespaceNotReady => Wait,
    /// The referenced R2Bucket does not exist. Create it in the resource's namespace.
    R2BucketNotFound => Wait,
    /// The referenced R2Bucket is not Ready or has no ID yet. Check the R2Bucket's `Ready` condition.
    R2BucketNotReady => Wait,
    /// The referenced D1Database does not exist. Create it in the resource's namespace.
    D1DatabaseNotFound => Wait,
    /// The referenced D1Database is not Ready or has no ID yet. Check the D1Database's `Ready` condition.
    D1DatabaseNotReady => Wait,
    /// The referenced Queue does not exist. Create it in the resource's namespace.
    QueueNotFound => Wait,
    /// The referenced Queue is not Ready or has no ID yet. Check the Queue's `Ready` condition.
    QueueNotReady => Wait,
    /// The referenced AccessPolicy does not exist. Create it, or correct the reference.
    AccessPolicyNotFound => Wait,
    /// The referenced AccessPolicy is not Ready or has no ID yet. Check its `Ready` condition.
    AccessPolicyNotReady => Wait,
    /// The referenced AccessGroup does not exist. Create it, or correct the reference.
    AccessGroupNotFound => Wait,
    /// The referenced AccessGroup is not Ready or has no ID yet. Check its `Ready` condition.
    AccessGroupNotReady => Wait,
    /// The referenced AccessServiceToken does not exist. Create it, or correct the reference.
    AccessServiceTokenNotFound => Wait,
    /// The referenced AccessServiceToken is not Ready or has no ID yet. Check its `Ready` condition.
    AccessServiceTokenNotReady => Wait,
    /// The referenced AccessIdentityProvider does not exist. Create it, or correct the reference.
    AccessIdentityProviderNotFound => Wait,
    /// The referenced AccessIdentityProvider is not Ready or has no ID yet. Check its `Ready` condition.
    AccessIdentityProviderNotReady => Wait,
    /// The referenced LoadBalancerMonitor does not exist. Create it, or correct the reference.
    LoadBalancerMonitorNotFound => Wait,
    /// The referenced LoadBalancerMonitor is not Ready or has no ID yet. Check its `Ready` condition.
    LoadBalancerMonitorNotReady => Wait,
    /// The referenced LoadBalancerPool does not exist. Create it, or correct the reference.
    LoadBalancerPoolNotFound => Wait,
    /// The referenced LoadBalancerPool is not Ready or has no ID yet. Check its `Ready` condition.
    LoadBalancerPoolNotReady => Wait,
    /// The referenced HealthCheck does not exist. Create it, or correct the reference.
    HealthCheckNotFound => Wait,
    /// The referenced HealthCheck is not Ready or has no ID yet. Check its `Ready` condition.
    HealthCheckNotReady => Wait,
    /// The referenced NotificationWebhook does not exist. Create it, or correct the reference.
    NotificationWebhookNotFound => Wait,
    /// The referenced NotificationWebhook is not Ready or has no ID yet. Check its `Ready` condition.
    NotificationWebhookNotReady => Wait,
    /// The referenced Hyperdrive does not exist. Create it, or correct the reference.
    HyperdriveNotFound => Wait,
    /// The referenced Hyperdrive is not Ready or has no ID yet. Check its `Ready` condition.
    HyperdriveNotReady => Wait,
    /// A Secret that the spec names does not exist. Create it, or correct the reference.
    ValueSecretNotFound => Wait,
    /// A Secret that the spec names lacks the key. Add it, or correct the reference.
    ValueSecretKeyMissing => Wait,
    /// A pool cannot serve a load balancer's host yet: its tunnel lacks the host's rules or their login, or the load balancer
    /// is not proxied. The message names the pool and the fix. Also the reason of a new load balancer that is not proxied, while
    /// the token may not read whether its host has a login. In metrics: a host is sent to a tunnel without its rule or the proxy,
    /// or its CNAME records form a circle.
    HostNotServed => Look,
    /// Cloudflare could not connect to the database of a Hyperdrive, or could not log in. The message has the cause.
    OriginRejected => Look,
    /// Cloudflare could not write to the destination of a LogpushJob, or post to a NotificationWebhook. The message has the cause.
    DestinationRejected => Look,
    /// The account lacks Load Balancing, a paid add-on. Enable it in the Cloudflare dashboard.
    LoadBalancingNotEnabled => Look,
    /// The zone's plan lacks Health Checks. Upgrade the zone to Pro.
    HealthChecksNotEnabled => Look,
    /// The account lacks notification webhooks. Upgrade one of its zones to Pro, or notify by mail.
    WebhooksNotEnabled => Look,
    /// The account lacks Argo Smart Routing, a paid add-on. Enable it in the Cloudflare dashboard, or remove the setting.
    ArgoNotEnabled => Look,
    /// The zone lacks Cloudflare for SaaS. Turn it on in the zone's dashboard, under SSL/TLS and Custom Hostnames.
    SaaSNotEnabled => Look,
    /// The custom hostname or its certificate is not active yet. Send the customer the records of `kflare status HOST`.
    PendingValidation => Activation,
    /// Cloudflare has blocked the custom hostname or given up on it. Check the customer's records, then refresh it in the dashboard.
    ValidationFailed => Activation + Stalled,
    /// The account has no Zero Trust organization. Open Zero Trust in the Cloudflare dashboard, and choose a team name and a
    /// plan. Cloudflare asks for payment details, but does not charge for the Free plan.
    ZeroTrustNotEnabled => Look,
    /// Cloudflare rejected the Access application, for example because a hostname is in no active zone of the account.
    /// The message has the cause.
    ApplicationRejected => Look,
    /// An update would destroy a part of the object that the spec cannot restore, such as a policy that exists only within
    /// an Access application. Add it to the spec, or delete it in Cloudflare. Or a rollback of the CRDs has removed fields
    /// from the spec: upgrade them, and apply the manifest again. Or the write would drop a restriction of an adopted
    /// object, or make stored data expire: the message says how to confirm that.
    UpdateBlocked => Look,
    /// The source of a DNSRecord's content is missing or has no address, or a DNSPublisher cannot list one of its sources.
    /// Existing records stay. On a published object, it means that the object has lost its address.
    SourceUnavailable => Wait,
    /// In the condition `FiltersApplied` of a DNSPublisher: a filter matches nothing after an edit, so the records of the
    /// objects that it hides are kept. Correct the filter, or set `kflare.dev/deletion-policy: delete`.
    FilterMatchesNothing => None,
    /// The ConfigMap in `spec.scriptConfigMapRef` does not exist. Create it in the resource's namespace.
    ScriptConfigMapNotFound => Wait,
    /// The ConfigMap in `spec.scriptConfigMapRef` lacks a key that the spec names. Add the key or correct the spec.
    ScriptKeyMissing => Wait,
    /// The Secret of a binding does not exist. Create it in the resource's namespace.
    BindingSecretNotFound => Wait,
    /// The spec selects the key of a Secret that holds the API token of a CloudflareAccount, or of kflare's flags. kflare sends
    /// such a token only as its own credential. Select another key, such as that of an [APIToken](../api-tokens.md).
    BindingSecretNotAllowed => Wait,
    /// The Secret of a binding lacks the key in `secretKeyRef`. Add the key or correct the spec.
    BindingSecretKeyMissing => Wait,
    /// The resource references an object in a different Cloudflare account, such as a Tunnel outside its Zone's
    /// account. Reference an object in the same account.
    AccountMismatch => Wait + Stalled,
    /// The Secret for the credentials already exists and does not belong to this resource, so kflare does not change it.
    /// Delete the Secret or set another name in `spec.credentialsSecretRef`.
    CredentialsSecretConflict => Wait,
    /// Event: kflare gave a service token a new secret, or replaced an API token. The message says why, and how long the previous one works.
    /// Restart the Pods that read the Secret.
    SecretRotated => None,
    /// The Secret in `spec.clientSecretRef` does not exist. Create it in the resource's namespace.
    ClientSecretNotFound => Wait,
    /// The Secret in `spec.clientSecretRef` lacks the key. Add the key or correct the spec.
    ClientSecretKeyMissing => Wait,
    /// The resource is being deleted, but other resources still use it, or the deletion would destroy data, or something
    /// that does not belong to it alone. The message names what is affected, and how to finish the deletion.
    InUse => Wait,
    /// The R2Bucket is being deleted, but the bucket still holds objects, which kflare never deletes. Empty the bucket,
    /// or annotate the resource with `kflare.dev/deletion-policy: retain`.
    BucketNotEmpty => Wait,
    /// The IPList or BulkRedirectList is being deleted, but a rule still uses the list. Change the rule, or annotate the resource with
    /// `kflare.dev/deletion-policy: retain`.
    ListInUse => Wait,
    /// Cloudflare is replacing the items of the list, and serves the old ones until it has finished. kflare checks
    /// every 2 seconds.
    ReplacingItems => Wait,
    /// A new or edited rule waits, because it or a `skip` rule before it uses an IPList whose first items are not written
    /// yet. If this lasts, check the IPList's `Ready` condition.
    IPListNotReady => Wait,
    /// A new or edited BulkRedirectRule waits for its BulkRedirectList. If this lasts, check the list's `Ready` condition.
    ListNotReady => Wait,
    /// A matching object already exists in Cloudflare, and this resource does not manage it. To manage it, annotate the
    /// resource with `kflare.dev/adoption-policy: adopt`.
    AlreadyExists => Rejected + Stalled,
    /// A cluster with another `--owner-id` holds the object, or the tunnel of a route. Change the spec, or take the object
    /// over with the annotation `kflare.dev/take-from`.
    OwnerConflict => Look,
    /// Another cluster with the same `--owner-id` writes the object, and the spec differs from it; or that cluster gets time
    /// to create it. Apply the change there, raise `--cluster-priority` here, or forget that cluster. Also an Event on a route.
    Standby => Look,
    /// Event on a route: a host has a tunnel in each of two clusters, and the one that does not serve it could take over.
    StandbyReady => None,
    /// Event on a route: the same, but that cluster could not take over. The message says what it lacks.
    StandbyNotReady => None,
    /// Event on a route, a DNSRecord or a private route: kflare has moved its traffic between the tunnels of two clusters. The
    /// message says why.
    HostMoved => None,
    /// Event on a route: its Gateway's tunnel has the same name in another cluster, so both get visitors. Give each its own tunnel.
    TunnelShared => None,
    /// The ownership registry cannot be read or written, so kflare neither takes an existing object nor deletes one. Beside
    /// another cluster of its owner, it changes none either. The message names the cause.
    RegistryUnavailable => Fault,
    /// Another resource already manages this DNS record. Remove one of the two.
    RecordConflict => Look,
    /// Another resource already manages this tunnel. Remove one of the two.
    TunnelConflict => Look,
    /// Another resource already manages the object with this name, or the name belongs
    /// to a list of another type. Use another name, or move the object as the message says.
    NameConflict => Look,
    /// Another resource already manages the KV namespace with this title. Use another title, or move the namespace as the
    /// message says.
    TitleConflict => Look,
    /// Another resource already manages the route with this pattern. Use another pattern, or remove one of the two.
    PatternConflict => Look,
    /// Another resource or tunnel already has a private route for this network or hostname, or another namespace has one
    /// that contains it. Use other addresses, or remove one of the two.
    RouteConflict => Look,
    /// Another resource already manages the custom domain or Access application, or a DNS record or an application of
    /// another type is in its way. Use another hostname, or remove one of the two.
    HostnameConflict => Look,
    /// Another TunnelConfiguration manages the tunnel, or the tunnel serves Ingresses. As an Event on an Ingress: a
    /// TunnelConfiguration manages the tunnel, so nothing is written. Remove one of the two, or use separate tunnels.
    TunnelAlreadyConfigured => Wait,
    /// Another rule already deploys this managed ruleset in the zone, and a zone can deploy it only once. Remove one of
    /// the two.
    RulesetConflict => Wait,
    /// The Free zone deploys no managed ruleset, and a ManagedRulesetException alone turns off the one that
    /// Cloudflare runs by default. Add a ManagedRuleset.
    RulesetNotDeployed => Look,
    /// Another ManagedTransform already manages this zone's managed transforms. Merge the two, and remove one.
    AlreadyConfigured => Wait,
    /// The rule named in `spec.position` does not exist in the phase, so this rule is not created or moved. Correct
    /// the ref or ID, or remove `spec.position`.
    PositionNotFound => Look,
    /// The adoption policy is `adopt`, but no matching object exists in Cloudflare. Check the spec, or use
    /// `adopt-or-create` to create the object.
    NotFound => Look,
    /// Several objects in Cloudflare match the resource. Set the annotation `kflare.dev/adopt-id` to the ID of the one
    /// to adopt.
    AdoptionAmbiguous => Rejected + Stalled,
    /// The object that `kflare.dev/adopt-id` or the resource's recorded ID refers to does not match the spec: it has a
    /// different parent or a different immutable field, such as its name. Or a rule was created with another `--instance-id`.
    /// The message says what to correct.
    AdoptionMismatch => Rejected + Stalled,
    /// The annotation `kflare.dev/adoption-policy` has an unknown value. Set it to `adopt` or `adopt-or-create`, or
    /// remove it.
    InvalidAdoptionPolicy => Rejected + Stalled,
    /// The annotation `kflare.dev/deletion-policy` has an unknown value, or is misspelled or misplaced. Correct it as the
    /// message says, or remove it. Nothing is deleted until then.
    InvalidDeletionPolicy => Rejected + Stalled,
    /// The annotation `kflare.dev/management-policy` has an unknown value, or is misspelled or misplaced. Correct it as
    /// the message says, or remove it. Nothing is written or deleted until then.
    InvalidManagementPolicy => Rejected + Stalled,
    /// The spec is invalid in a way that the CRD's validation cannot detect. Correct the field named in the message.
    InvalidSpec => Rejected + Stalled,
    /// Cloudflare rejected or ignored the request, or the object is unusable. Fix the cause given in the message, which for
    /// a rejected request ends with Cloudflare's text and code. An unknown refusal is retried three times in the first hour.
    TerminalError => Rejected + Stalled,
    /// An API call failed with a transient API or network error. kflare retries with increasing backoff. If the error
    /// persists, check the message for the cause.
    APIError => Fault,
    /// Cloudflare's rate limit was reached, and kflare retries when the block ends. A resource that was Ready stays
    /// Ready.
    RateLimited => Fault,
    /// The reconcile panicked. This is a bug in kflare; please report it.
    InternalError => Fault,
    /// Event on an Ingress: its tunnel rules and DNS records are up to date.
    CloudflareSynced => None,
    /// Event on an Ingress, Gateway, route or source of a DNSPublisher: one of its Warnings no longer applies.
    WarningResolved => None,
    /// Event on an Ingress: its tunnel rules or DNS records could not be written. kflare retries. If the error
    /// persists, check the message for the cause.
    CloudflareSyncFailed => Fault,
    /// Event on an Ingress: it no longer has a class that kflare handles, so its tunnel rules and DNS records were
    /// removed. If this was not intended, check `spec.ingressClassName` and the IngressClass.
    Released => None,
    /// Event on a route that asks for HTTPS: its host also answers plain HTTP until you turn on Always Use HTTPS for the zone.
    /// `spec.tls` is ignored, because Cloudflare terminates TLS.
    TLSIgnored => None,
    /// Event on an Ingress: a rule was skipped because its host is not a valid DNS name, or because it has no paths and
    /// the Ingress has no default backend. On an HTTPRoute: a rule asks for something that
    /// [cloudflared cannot do](../gateway.md#what-cloudflared-cannot-do), such as a header filter. Correct or remove the rule.
    RuleSkipped => None,
    /// Event on an Ingress: it has an invalid annotation or cannot be parsed. Its existing tunnel rules and DNS records
    /// stay unchanged until you fix the problem named in the message.
    TransformFailed => Rejected,
    /// Event on an Ingress: an annotation has the prefix of kflare or of STRRL's ingress controller but does not exist,
    /// so it has no effect. Correct or remove it. The message names the nearest known annotation. Also an Event on
    /// any resource whose annotation to retain, observe or pause is misspelled or misplaced. That one still protects.
    UnknownAnnotation => None,
    /// Event on an Ingress: it has annotations of another ingress controller that restrict access or change routing.
    /// kflare serves the Ingress without them. Route the tunnel to that controller, or remove the annotations. Also used
    /// for an `http-host-header` that is not a host, for an annotation or a filter of a DNSPublisher that has no effect,
    /// for an adoption annotation on a tenant's route, and for a login that works, but not as `kflare.dev/login` says.
    AnnotationNotEnforced => None,
    /// Event on an Ingress: a Service or IngressClass that it references could not be read. Its existing tunnel rules
    /// and DNS records stay unchanged until you fix that object.
    LookupFailed => Wait,
    /// Event on an Ingress or HTTPRoute: a backend cannot be used, for example because its Service or port does not exist,
    /// or because a tenant's ExternalName Service has no grant. Its paths return 503 for an Ingress, and 500 for an
    /// HTTPRoute. Create the Service or correct the backend.
    BackendUnavailable => Wait,
    /// Event on an Ingress: a path has an invalid type, format or regular expression, so its requests return 503.
    /// Correct the path.
    PathRefused => Rejected,
    /// Event on an Ingress: a `Prefix` or `Exact` path looks like a pattern. A final `/*` of a prefix is treated as `/`,
    /// and everything else is matched literally. For a regular expression, use `ImplementationSpecific`.
    PathNoted => None,
    /// Event on an Ingress: an older Ingress, or another rule of this Ingress, has the same host and path, or this
    /// Ingress is a canary for a host that another one serves. Remove one of the two.
    PathConflict => Wait,
    /// Event on an Ingress: an older Ingress already sets the default backend for the same host, or for the tunnel if
    /// neither names a host. Remove `spec.defaultBackend` from one of the two.
    DefaultBackendConflict => Wait,
    /// Event on an Ingress or HTTPRoute: plain HTTP is sent to port 443 or to a port named `https`. Set the `backend-protocol`
    /// annotation to `https` if the port expects TLS, and otherwise to `http`.
    PlainHTTP => None,
    /// Event on an Ingress: a port has the `appProtocol` `kubernetes.io/h2c`, but cloudflared speaks HTTP/2 only over TLS.
    /// Requests return 502 unless the port also accepts HTTP/1.1. If it does, set the `backend-protocol` annotation to `http`.
    UnsupportedProtocol => None,
    /// Event on a GatewayClass, Gateway or HTTPRoute: kflare does not accept it, or one of its listeners or parents. The
    /// message and its `Accepted` condition name the field to correct. In metrics: no class or Gateway serves the route.
    NotAccepted => None,
    /// Event on an HTTPRoute: it is served without something that cloudflared does not support, such as `timeouts`, a mirror
    /// or a split by weight. If you need that, publish another controller's Gateway.
    FieldIgnored => None,
    /// Event on a published Gateway: an unpublished Gateway with the same address has a route for a published host, so
    /// that route may be public too. Use another host, or give that Gateway its own proxy.
    SharedAddress => None,
    /// Event on an Ingress: kflare cannot create the DNS record for a host, usually because a record that it does not
    /// manage already exists, or the zone is full. Use another host. If the record is no longer needed, annotate the Ingress with
    /// `kflare.dev/adoption-policy: adopt` to replace it for good.
    DNSRecordConflict => Look,
    /// Event on an Ingress: a host is too many levels below the zone for the zone's Universal SSL certificate. Use
    /// another host, or order a certificate that covers it and list its names in the Zone's annotation
    /// `kflare.dev/edge-certificates`.
    CertificateNotCovering => None,
    /// Event on an Ingress: the zone of a host is pending, moved or paused, so visitors do not reach the tunnel. Set the
    /// name servers in the message at your registrar, or resume the zone.
    ZoneNotActive => None,
    /// Event on an Ingress: its finalizer stays because kflare may not remove its tunnel rules or DNS records. The
    /// message says why, and how to finish the deletion.
    DeletionBlocked => Wait,
    /// Event on a route: the tunnel has rules that kflare did not create, or hosts that no route here names, so nothing is
    /// written. Use another tunnel, add the routes, or set `--adopt-tunnel-configuration`, which deletes the other rules.
    TunnelConfigurationConflict => Look,
    /// Event on a Tunnel or on kflare's own Deployment: an object with the name that kflare needs for cloudflared
    /// already exists, and kflare does not manage it or cannot update it. The object is left unchanged. If nothing
    /// else needs it, delete it to let kflare create its own. If the message quotes a refusal of the API server, correct
    /// cloudflared's settings or the admission policy instead.
    ConnectorConflict => Wait,
    /// Event on an Ingress, and on its Tunnel or kflare's own Deployment: no cloudflared Pod has been available for two
    /// minutes, so no request reaches the cluster. Fix the cause that the message quotes from the Deployment.
    ConnectorUnavailable => Wait,
    /// Event on an Ingress or route, and on its Tunnel or kflare's own Deployment: a cloudflared has not applied the
    /// tunnel's configuration for two minutes, so it serves older rules or none. Its log says why. The usual cause is a
    /// CA file that does not exist.
    ConfigurationNotApplied => Wait,
    /// Event: the default tunnel was renamed in Cloudflare. kflare keeps using it, but a rebuilt cluster would create
    /// another. Rename it back, or set `--cloudflare-tunnel-name` to its new name.
    TunnelRenamed => None,
    /// Event: another controller keeps changing a field that kflare writes, so kflare retries with backoff. The message
    /// names its field manager. Stop one of the two from managing the object.
    FieldConflict => Wait,
    /// A host belongs to another namespace. Ask that namespace
    /// to list yours in the annotation `kflare.dev/allowed-namespaces`. Also an Event on a route, which gets no new rule for
    /// that host. For the application of `kflare.dev/login`: another application covers its host.
    HostNotAllowed => Wait,
    /// Event on an Ingress: a host is outside `--domain-filter`, so it gets no rule and no DNS record. Use another
    /// host, or add its domain to the flag.
    HostFiltered => None,
    /// Event on an Ingress, HTTPRoute or Gateway: it must be behind Access but cannot be, so it returns 503. The message
    /// names the annotation, AccessApplication or other route to correct. On another controller's route: kflare does not publish
    /// it, and so cannot give it its login. In `kflare_host_open`: visitors pass no login.
    AccessNotReady => Wait,
    /// Event on an Ingress, HTTPRoute or Gateway: it serves requests without a login that needed one before. If that is
    /// a mistake, restore the annotation `kflare.dev/access`.
    BecamePublic => None,
    /// Event on an Ingress, HTTPRoute or Gateway: Access admits some requests that cloudflared then refuses with 403. The
    /// message names the path and the application.
    AccessTokenRefused => None,
    /// Only in metrics: the tunnel that gets the host's requests has no connected cloudflared. Start it, or move the host.
    TunnelDown => None,
    /// Only in metrics: every pool of the host's load balancer is drained or unhealthy. Run `kflare check`.
    NoHealthyPool => None,
    /// Only in metrics: the host's application has no policy that anybody can meet, so every request is denied. Add one, or
    /// correct its `require`. Also if the host has no application, while the account requires one for every host.
    NoAccessPolicy => None,
    /// Only in metrics: the host is new, and kflare has not written its rules or records yet. If that lasts, run `kflare check`.
    NotReconciled => None,
    /// Only in metrics: the host's Service has endpoints, but none serves. Check the Pods' readiness, and `targetPort`.
    EndpointsNotReady => None,
    /// Only in metrics: the host's Service has no endpoints, as when it is scaled to zero.
    NoEndpoints => None,
    /// Event: the host check has found that Cloudflare does not serve a host as the object asks. The message names the
    /// difference and its repair. It is a Normal Event if it only says who may enter.
    HostDiffers => None,
    /// Only in metrics and findings: the host's DNS record was deleted or changed in Cloudflare.
    RecordChanged => None,
    /// Only in metrics and findings: the host's load balancer was deleted or changed in Cloudflare.
    BalancerChanged => None,
    /// Only in metrics and findings: the tunnel's rule for the host was removed or changed in Cloudflare.
    RuleChanged => None,
    /// Only in metrics and findings: the host's login in Cloudflare admits others than its AccessApplication says.
    LoginChanged => None,
    /// Event on a published Gateway, or on an Ingress of a published class: a route or a rule that its controller serves is not
    /// published. The message says why.
    RouteNotPublished => None,
    /// Event on an Ingress, HTTPRoute or Gateway: external-dns has marked the DNS record of a host as its own, and may
    /// revert or delete it. Delete the TXT record that the message names. On an object that a DNSPublisher publishes: kflare
    /// cannot prove that the record is its own, or the record keeps changing back.
    RecordShared => None,
    /// Event on a deleted resource: its object was kept, so a bucket, Worker or site is still public.
    StillPublic => None,
    /// Event on a PagesProject: visitors notice the change only after the next deployment.
    DeploymentNeeded => None,
    /// Event on a WorkerCustomDomain or R2CustomDomain: it took its hostname over. The message has the deleted DNS records.
    RecordReplaced => None,
}
