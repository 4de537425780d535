# Generated from kinds/*.toml by kindgen, do not edit.
# Copy this file beside your kustomization.yaml, and list it there under `configurations`.
# Give a DNSPublisher the `metadata.namespace` of its ConfigMaps, or kustomize does not update their names in it.
nameReference:
  # kustomize does not know these references of routes either.
  - {kind: IngressClass, fieldSpecs: [{kind: Ingress, path: spec/ingressClassName}]}
  - {kind: GatewayClass, fieldSpecs: [{kind: Gateway, path: spec/gatewayClassName}]}
  - {kind: Gateway, fieldSpecs: [{kind: HTTPRoute, path: spec/parentRefs/name}]}
  - {kind: Service, version: v1, fieldSpecs: [{kind: HTTPRoute, path: spec/rules/backendRefs/name}]}
  - kind: AccessApplication
    group: kflare.dev
    fieldSpecs:
      - {kind: Gateway, path: 'metadata/annotations/kflare.dev\/access'}
      - {kind: HTTPRoute, path: 'metadata/annotations/kflare.dev\/access'}
      - {kind: Ingress, path: 'metadata/annotations/kflare.dev\/access'}
  - kind: AccessGroup
    group: kflare.dev
    fieldSpecs:
      - {group: kflare.dev, kind: AccessGroup, path: spec/include/group/groupRef/name}
      - {group: kflare.dev, kind: AccessGroup, path: spec/require/group/groupRef/name}
      - {group: kflare.dev, kind: AccessGroup, path: spec/exclude/group/groupRef/name}
      - {group: kflare.dev, kind: AccessPolicy, path: spec/include/group/groupRef/name}
      - {group: kflare.dev, kind: AccessPolicy, path: spec/require/group/groupRef/name}
      - {group: kflare.dev, kind: AccessPolicy, path: spec/exclude/group/groupRef/name}
      - {group: kflare.dev, kind: AccessApplication, path: spec/policies/include/group/groupRef/name}
      - {group: kflare.dev, kind: AccessApplication, path: spec/policies/require/group/groupRef/name}
      - {group: kflare.dev, kind: AccessApplication, path: spec/policies/exclude/group/groupRef/name}
  - kind: AccessIdentityProvider
    group: kflare.dev
    fieldSpecs:
      - {group: kflare.dev, kind: AccessGroup, path: spec/include/loginMethod/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessGroup, path: spec/include/azureAD/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessGroup, path: spec/include/authContext/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessGroup, path: spec/include/githubOrganization/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessGroup, path: spec/include/gsuite/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessGroup, path: spec/include/okta/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessGroup, path: spec/include/oidc/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessGroup, path: spec/include/saml/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessGroup, path: spec/require/loginMethod/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessGroup, path: spec/require/azureAD/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessGroup, path: spec/require/authContext/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessGroup, path: spec/require/githubOrganization/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessGroup, path: spec/require/gsuite/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessGroup, path: spec/require/okta/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessGroup, path: spec/require/oidc/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessGroup, path: spec/require/saml/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessGroup, path: spec/exclude/loginMethod/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessGroup, path: spec/exclude/azureAD/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessGroup, path: spec/exclude/authContext/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessGroup, path: spec/exclude/githubOrganization/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessGroup, path: spec/exclude/gsuite/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessGroup, path: spec/exclude/okta/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessGroup, path: spec/exclude/oidc/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessGroup, path: spec/exclude/saml/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessPolicy, path: spec/include/loginMethod/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessPolicy, path: spec/include/azureAD/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessPolicy, path: spec/include/authContext/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessPolicy, path: spec/include/githubOrganization/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessPolicy, path: spec/include/gsuite/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessPolicy, path: spec/include/okta/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessPolicy, path: spec/include/oidc/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessPolicy, path: spec/include/saml/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessPolicy, path: spec/require/loginMethod/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessPolicy, path: spec/require/azureAD/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessPolicy, path: spec/require/authContext/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessPolicy, path: spec/require/githubOrganization/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessPolicy, path: spec/require/gsuite/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessPolicy, path: spec/require/okta/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessPolicy, path: spec/require/oidc/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessPolicy, path: spec/require/saml/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessPolicy, path: spec/exclude/loginMethod/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessPolicy, path: spec/exclude/azureAD/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessPolicy, path: spec/exclude/authContext/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessPolicy, path: spec/exclude/githubOrganization/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessPolicy, path: spec/exclude/gsuite/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessPolicy, path: spec/exclude/okta/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessPolicy, path: spec/exclude/oidc/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessPolicy, path: spec/exclude/saml/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessApplication, path: spec/policies/include/loginMethod/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessApplication, path: spec/policies/include/azureAD/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessApplication, path: spec/policies/include/authContext/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessApplication, path: spec/policies/include/githubOrganization/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessApplication, path: spec/policies/include/gsuite/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessApplication, path: spec/policies/include/okta/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessApplication, path: spec/policies/include/oidc/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessApplication, path: spec/policies/include/saml/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessApplication, path: spec/policies/require/loginMethod/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessApplication, path: spec/policies/require/azureAD/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessApplication, path: spec/policies/require/authContext/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessApplication, path: spec/policies/require/githubOrganization/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessApplication, path: spec/policies/require/gsuite/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessApplication, path: spec/policies/require/okta/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessApplication, path: spec/policies/require/oidc/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessApplication, path: spec/policies/require/saml/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessApplication, path: spec/policies/exclude/loginMethod/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessApplication, path: spec/policies/exclude/azureAD/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessApplication, path: spec/policies/exclude/authContext/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessApplication, path: spec/policies/exclude/githubOrganization/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessApplication, path: spec/policies/exclude/gsuite/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessApplication, path: spec/policies/exclude/okta/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessApplication, path: spec/policies/exclude/oidc/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessApplication, path: spec/policies/exclude/saml/identityProviderRef/name}
      - {group: kflare.dev, kind: AccessApplication, path: spec/allowedIdps/identityProviderRef/name}
  - kind: AccessPolicy
    group: kflare.dev
    fieldSpecs:
      - {group: kflare.dev, kind: AccessApplication, path: spec/policies/policyRef/name}
  - kind: AccessServiceToken
    group: kflare.dev
    fieldSpecs:
      - {group: kflare.dev, kind: AccessGroup, path: spec/include/serviceToken/tokenRef/name}
      - {group: kflare.dev, kind: AccessGroup, path: spec/require/serviceToken/tokenRef/name}
      - {group: kflare.dev, kind: AccessGroup, path: spec/exclude/serviceToken/tokenRef/name}
      - {group: kflare.dev, kind: AccessPolicy, path: spec/include/serviceToken/tokenRef/name}
      - {group: kflare.dev, kind: AccessPolicy, path: spec/require/serviceToken/tokenRef/name}
      - {group: kflare.dev, kind: AccessPolicy, path: spec/exclude/serviceToken/tokenRef/name}
      - {group: kflare.dev, kind: AccessApplication, path: spec/policies/include/serviceToken/tokenRef/name}
      - {group: kflare.dev, kind: AccessApplication, path: spec/policies/require/serviceToken/tokenRef/name}
      - {group: kflare.dev, kind: AccessApplication, path: spec/policies/exclude/serviceToken/tokenRef/name}
  - kind: CloudflareAccount
    group: kflare.dev
    fieldSpecs:
      - {group: kflare.dev, kind: AccessIdentityProvider, path: spec/accountRef/name}
      - {group: kflare.dev, kind: AccessServiceToken, path: spec/accountRef/name}
      - {group: kflare.dev, kind: AccessGroup, path: spec/accountRef/name}
      - {group: kflare.dev, kind: AccessPolicy, path: spec/accountRef/name}
      - {group: kflare.dev, kind: D1Database, path: spec/accountRef/name}
      - {group: kflare.dev, kind: DNSPublisher, path: spec/accountRef/name}
      - {group: kflare.dev, kind: EmailRoutingAddress, path: spec/accountRef/name}
      - {group: kflare.dev, kind: Hyperdrive, path: spec/accountRef/name}
      - {group: kflare.dev, kind: IPList, path: spec/accountRef/name}
      - {group: kflare.dev, kind: KVNamespace, path: spec/accountRef/name}
      - {group: kflare.dev, kind: LoadBalancerMonitor, path: spec/accountRef/name}
      - {group: kflare.dev, kind: NotificationWebhook, path: spec/accountRef/name}
      - {group: kflare.dev, kind: Queue, path: spec/accountRef/name}
      - {group: kflare.dev, kind: R2Bucket, path: spec/accountRef/name}
      - {group: kflare.dev, kind: PagesProject, path: spec/accountRef/name}
      - {group: kflare.dev, kind: Tunnel, path: spec/accountRef/name}
      - {group: kflare.dev, kind: LoadBalancerPool, path: spec/accountRef/name}
      - {group: kflare.dev, kind: TurnstileWidget, path: spec/accountRef/name}
      - {group: kflare.dev, kind: VirtualNetwork, path: spec/accountRef/name}
      - {group: kflare.dev, kind: WorkerScript, path: spec/accountRef/name}
      - {group: kflare.dev, kind: Zone, path: spec/accountRef/name}
      - {group: kflare.dev, kind: AccessApplication, path: spec/accountRef/name}
      - {group: kflare.dev, kind: APIToken, path: spec/accountRef/name}
      - {group: kflare.dev, kind: BulkRedirectList, path: spec/accountRef/name}
      - {group: kflare.dev, kind: BulkRedirectRule, path: spec/accountRef/name}
      - {group: kflare.dev, kind: LogpushJob, path: spec/accountRef/name}
      - {group: kflare.dev, kind: NotificationPolicy, path: spec/accountRef/name}
      - {kind: GatewayClass, path: spec/parametersRef/name}
  - kind: ConfigMap
    version: v1
    fieldSpecs:
      - {group: kflare.dev, kind: DNSPublisher, path: spec/sources/configMaps/name}
      - {group: kflare.dev, kind: DNSPublisher, path: spec/defaultTargetsFrom/configMapKeyRef/name}
      - {group: kflare.dev, kind: WorkerScript, path: spec/scriptConfigMapRef/name}
      - {group: kflare.dev, kind: DNSRecord, path: spec/contentFrom/configMapKeyRef/name}
  - kind: D1Database
    group: kflare.dev
    fieldSpecs:
      - {group: kflare.dev, kind: PagesProject, path: spec/production/bindings/d1DatabaseRef/name}
      - {group: kflare.dev, kind: PagesProject, path: spec/preview/bindings/d1DatabaseRef/name}
      - {group: kflare.dev, kind: WorkerScript, path: spec/bindings/d1DatabaseRef/name}
  - kind: EmailRoutingAddress
    group: kflare.dev
    fieldSpecs:
      - {group: kflare.dev, kind: EmailRouting, path: spec/catchAll/actions/addressRef/name}
      - {group: kflare.dev, kind: EmailRoutingRule, path: spec/actions/addressRef/name}
  - kind: Gateway
    group: gateway.networking.k8s.io
    fieldSpecs:
      - {group: kflare.dev, kind: DNSRecord, path: spec/contentFrom/gatewayRef/name}
  - kind: HealthCheck
    group: kflare.dev
    fieldSpecs:
      - {group: kflare.dev, kind: NotificationPolicy, path: spec/healthChecks/healthCheckRef/name}
  - kind: Hyperdrive
    group: kflare.dev
    fieldSpecs:
      - {group: kflare.dev, kind: WorkerScript, path: spec/bindings/hyperdriveRef/name}
  - kind: Ingress
    group: networking.k8s.io
    fieldSpecs:
      - {group: kflare.dev, kind: DNSRecord, path: spec/contentFrom/ingressRef/name}
  - kind: KVNamespace
    group: kflare.dev
    fieldSpecs:
      - {group: kflare.dev, kind: PagesProject, path: spec/production/bindings/kvNamespaceRef/name}
      - {group: kflare.dev, kind: PagesProject, path: spec/preview/bindings/kvNamespaceRef/name}
      - {group: kflare.dev, kind: WorkerScript, path: spec/bindings/kvNamespaceRef/name}
  - kind: LoadBalancerMonitor
    group: kflare.dev
    fieldSpecs:
      - {group: kflare.dev, kind: LoadBalancerPool, path: spec/monitorRef/name}
  - kind: LoadBalancerPool
    group: kflare.dev
    fieldSpecs:
      - {group: kflare.dev, kind: LoadBalancer, path: spec/defaultPools/poolRef/name}
      - {group: kflare.dev, kind: LoadBalancer, path: spec/fallbackPool/poolRef/name}
      - {group: kflare.dev, kind: NotificationPolicy, path: spec/pools/poolRef/name}
  - kind: NotificationWebhook
    group: kflare.dev
    fieldSpecs:
      - {group: kflare.dev, kind: NotificationPolicy, path: spec/webhooks/webhookRef/name}
  - kind: PagesProject
    group: kflare.dev
    fieldSpecs:
      - {group: kflare.dev, kind: PagesDomain, path: spec/projectRef/name}
  - kind: Queue
    group: kflare.dev
    fieldSpecs:
      - {group: kflare.dev, kind: PagesProject, path: spec/production/bindings/queueRef/name}
      - {group: kflare.dev, kind: PagesProject, path: spec/preview/bindings/queueRef/name}
      - {group: kflare.dev, kind: WorkerScript, path: spec/bindings/queueRef/name}
      - {group: kflare.dev, kind: WorkerScript, path: spec/queueConsumers/queueRef/name}
      - {group: kflare.dev, kind: WorkerScript, path: spec/queueConsumers/deadLetterQueueRef/name}
  - kind: R2Bucket
    group: kflare.dev
    fieldSpecs:
      - {group: kflare.dev, kind: PagesProject, path: spec/production/bindings/r2BucketRef/name}
      - {group: kflare.dev, kind: PagesProject, path: spec/preview/bindings/r2BucketRef/name}
      - {group: kflare.dev, kind: WorkerScript, path: spec/bindings/r2BucketRef/name}
      - {group: kflare.dev, kind: APIToken, path: spec/buckets/bucketRef/name}
      - {group: kflare.dev, kind: R2CustomDomain, path: spec/bucketRef/name}
  - kind: Secret
    version: v1
    fieldSpecs:
      - {group: kflare.dev, kind: CloudflareAccount, path: spec/tokenSecretRef/name}
      - {group: kflare.dev, kind: AccessIdentityProvider, path: spec/clientSecretRef/name}
      - {group: kflare.dev, kind: Hyperdrive, path: spec/passwordSecretRef/name}
      - {group: kflare.dev, kind: Hyperdrive, path: spec/accessClientSecretRef/name}
      - {group: kflare.dev, kind: NotificationWebhook, path: spec/urlSecretRef/name}
      - {group: kflare.dev, kind: NotificationWebhook, path: spec/secretRef/name}
      - {group: kflare.dev, kind: PagesProject, path: spec/production/bindings/secretKeyRef/name}
      - {group: kflare.dev, kind: PagesProject, path: spec/preview/bindings/secretKeyRef/name}
      - {group: kflare.dev, kind: WorkerScript, path: spec/bindings/secretKeyRef/name}
      - {group: kflare.dev, kind: DNSRecord, path: spec/contentFrom/secretKeyRef/name}
      - {group: kflare.dev, kind: LogpushJob, path: spec/destinationSecretRef/name}
      - {group: kflare.dev, kind: LogpushJob, path: spec/ownershipChallengeSecretRef/name}
  - kind: Service
    version: v1
    fieldSpecs:
      - {group: kflare.dev, kind: DNSRecord, path: spec/contentFrom/serviceRef/name}
  - kind: Tunnel
    group: kflare.dev
    fieldSpecs:
      - {group: kflare.dev, kind: LoadBalancerPool, path: spec/origins/tunnelRef/name}
      - {group: kflare.dev, kind: TunnelConfiguration, path: spec/tunnelRef/name}
      - {group: kflare.dev, kind: TunnelHostnameRoute, path: spec/tunnelRef/name}
      - {group: kflare.dev, kind: TunnelRoute, path: spec/tunnelRef/name}
      - {group: kflare.dev, kind: DNSRecord, path: spec/tunnelRef/name}
      - {group: kflare.dev, kind: NotificationPolicy, path: spec/tunnels/tunnelRef/name}
      - {kind: GatewayClass, path: spec/parametersRef/name}
      - {kind: IngressClass, path: spec/parameters/name}
  - kind: VirtualNetwork
    group: kflare.dev
    fieldSpecs:
      - {group: kflare.dev, kind: TunnelRoute, path: spec/virtualNetworkRef/name}
  - kind: WorkerScript
    group: kflare.dev
    fieldSpecs:
      - {group: kflare.dev, kind: EmailRouting, path: spec/catchAll/actions/workerScriptRef/name}
      - {group: kflare.dev, kind: EmailRoutingRule, path: spec/actions/workerScriptRef/name}
      - {group: kflare.dev, kind: WorkerCustomDomain, path: spec/workerScriptRef/name}
      - {group: kflare.dev, kind: WorkerRoute, path: spec/workerScriptRef/name}
  - kind: Zone
    group: kflare.dev
    fieldSpecs:
      - {group: kflare.dev, kind: AccessApplication, path: spec/zoneRef/name}
      - {group: kflare.dev, kind: APIToken, path: spec/zones/zoneRef/name}
      - {group: kflare.dev, kind: BotManagement, path: spec/zoneRef/name}
      - {group: kflare.dev, kind: CacheResponseRule, path: spec/zoneRef/name}
      - {group: kflare.dev, kind: CacheRule, path: spec/zoneRef/name}
      - {group: kflare.dev, kind: CompressionRule, path: spec/zoneRef/name}
      - {group: kflare.dev, kind: ConfigurationRule, path: spec/zoneRef/name}
      - {group: kflare.dev, kind: CustomErrorRule, path: spec/zoneRef/name}
      - {group: kflare.dev, kind: CustomHostname, path: spec/zoneRef/name}
      - {group: kflare.dev, kind: DNSRecord, path: spec/zoneRef/name}
      - {group: kflare.dev, kind: EmailRouting, path: spec/zoneRef/name}
      - {group: kflare.dev, kind: EmailRoutingRule, path: spec/zoneRef/name}
      - {group: kflare.dev, kind: HealthCheck, path: spec/zoneRef/name}
      - {group: kflare.dev, kind: LoadBalancer, path: spec/zoneRef/name}
      - {group: kflare.dev, kind: LogFieldsRule, path: spec/zoneRef/name}
      - {group: kflare.dev, kind: LogpushJob, path: spec/zoneRef/name}
      - {group: kflare.dev, kind: ManagedRuleset, path: spec/zoneRef/name}
      - {group: kflare.dev, kind: ManagedRulesetException, path: spec/zoneRef/name}
      - {group: kflare.dev, kind: ManagedTransform, path: spec/zoneRef/name}
      - {group: kflare.dev, kind: OriginRule, path: spec/zoneRef/name}
      - {group: kflare.dev, kind: R2CustomDomain, path: spec/zoneRef/name}
      - {group: kflare.dev, kind: RateLimitRule, path: spec/zoneRef/name}
      - {group: kflare.dev, kind: RedirectRule, path: spec/zoneRef/name}
      - {group: kflare.dev, kind: TransformRule, path: spec/zoneRef/name}
      - {group: kflare.dev, kind: WAFCustomRule, path: spec/zoneRef/name}
      - {group: kflare.dev, kind: WorkerCustomDomain, path: spec/zoneRef/name}
      - {group: kflare.dev, kind: WorkerRoute, path: spec/zoneRef/name}
      - {group: kflare.dev, kind: ZoneSettings, path: spec/zoneRef/name}
