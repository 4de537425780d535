# Generated from kinds/cloudflare_account.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/cloudflare_account.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: cloudflareaccounts.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: CloudflareAccount
    listKind: CloudflareAccountList
    plural: cloudflareaccounts
    shortNames:
    - cfaccount
    singular: cloudflareaccount
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.accountID
      name: Account ID
      priority: 1
      type: string
    - jsonPath: .status.accountName
      name: Account Name
      type: string
    - jsonPath: .status.tokenExpiresAt
      name: Token Expires
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Reason
      priority: 1
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.conditions[?(@.type=="Ready")].message
      name: Message
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: A CloudflareAccount identifies a Cloudflare account and the Secret that holds its API token. Every other kind gets its credentials from a CloudflareAccount, directly or through its parent. kflare only reads the account. `Ready` is true when the token is valid and can read the account.
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`CloudflareAccount`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the CloudflareAccount.
            properties:
              accountID:
                description: "Cloudflare account ID: 32 lowercase hexadecimal digits, as shown in the dashboard."
                type: string
              allowedNamespaces:
                description: Restricts which namespaces may use this account. A namespace is allowed if it is listed in `names` or matches `selector`. If unset, all namespaces are allowed.
                properties:
                  from:
                    description: "`All` allows every namespace. `Selector` requires `selector`, and can be omitted."
                    enum:
                    - All
                    - Selector
                    type: string
                  names:
                    description: Names of the allowed namespaces.
                    items:
                      maxLength: 63
                      minLength: 1
                      type: string
                    maxItems: 256
                    type: array
                    x-kubernetes-list-type: set
                  selector:
                    description: Label selector for the allowed namespaces. Both `matchLabels` and `matchExpressions` must match. An empty selector matches every namespace.
                    properties:
                      matchExpressions:
                        description: Label selector requirements. A namespace must meet all of them.
                        items:
                          properties:
                            key:
                              description: Label key that the requirement applies to.
                              maxLength: 317
                              minLength: 1
                              type: string
                            operator:
                              description: Operator that relates the label to `values`.
                              enum:
                              - In
                              - NotIn
                              - Exists
                              - DoesNotExist
                              type: string
                            values:
                              description: Label values. Required for `In` and `NotIn`, and must be empty otherwise.
                              items:
                                maxLength: 63
                                type: string
                              maxItems: 64
                              type: array
                              x-kubernetes-list-type: atomic
                          required:
                          - key
                          - operator
                          type: object
                          x-kubernetes-validations:
                          - message: "values: must not be empty for In and NotIn, and must be empty for Exists and DoesNotExist"
                            rule: "self.operator in ['In', 'NotIn'] ? (has(self.values) && size(self.values) > 0) : (!has(self.values) || size(self.values) == 0)"
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      matchLabels:
                        additionalProperties:
                          maxLength: 63
                          type: string
                        description: Labels that a namespace must have, with these values.
                        maxProperties: 64
                        type: object
                    type: object
                type: object
                x-kubernetes-validations:
                - message: "allowedNamespaces: must have names or selector; set one of them, or omit allowedNamespaces to allow all namespaces"
                  rule: has(self.from) || has(self.names) || has(self.selector)
                - message: "from: Selector needs selector, and All allows neither names nor selector; correct or omit from"
                  rule: "!has(self.from) || (self.from == 'All' ? !has(self.names) && !has(self.selector) : has(self.selector))"
              allowedRawBindings:
                description: The types of `raw` bindings that WorkerScripts may add or change although `allowedNamespaces` restricts the account, such as `hyperdrive`, or `*` for all. Every allowed namespace can then bind every object of that type.
                items:
                  maxLength: 256
                  minLength: 1
                  type: string
                maxItems: 256
                type: array
                x-kubernetes-list-type: set
              identityProviderNamespaces:
                description: The allowed namespaces that may also have AccessIdentityProviders, if `allowedNamespaces` restricts the account. A provider can vouch for any email address in every Access application of the account, so list only administrators' namespaces.
                items:
                  maxLength: 63
                  minLength: 1
                  type: string
                maxItems: 256
                type: array
                x-kubernetes-list-type: set
              loadBalancerNamespaces:
                description: The allowed namespaces that may also have LoadBalancerPools and LoadBalancerMonitors, if `allowedNamespaces` restricts the account. These are billed, and a pool can name any tunnel, so list only administrators' namespaces.
                items:
                  maxLength: 63
                  minLength: 1
                  type: string
                maxItems: 256
                type: array
                x-kubernetes-list-type: set
              logpushNamespaces:
                description: The allowed namespaces that may also have LogpushJobs, if `allowedNamespaces` restricts the account. A job is billed, and exports every tenant's requests, so list only administrators' namespaces.
                items:
                  maxLength: 63
                  minLength: 1
                  type: string
                maxItems: 256
                type: array
                x-kubernetes-list-type: set
              networkGrants:
                description: The private networks (docs/private-networks.md#share-the-account-between-teams) and hostnames that namespaces may route. If several entries contain a route, the narrowest decides. Routes need a grant once this list has an entry, or `allowedNamespaces` restricts the account. A tenant also needs one for the target of an ExternalName Service (docs/shared-clusters.md#allow-an-externalname-service).
                items:
                  properties:
                    cloudflared:
                      description: Whether the namespaces' Tunnels may set `spec.cloudflared.managed`. Such a cloudflared can reach every Service of the cluster. The grant is needed only if `allowedNamespaces` restricts the account.
                      type: boolean
                    hostnames:
                      description: Hostnames such as `shop.internal`. Each covers itself and every name below it.
                      items:
                        maxLength: 253
                        pattern: ^[a-z0-9_-]+([.][a-z0-9_-]+)*$
                        type: string
                        x-kubernetes-validations:
                        - message: "hostnames: must be a lowercase hostname without a wildcard, such as shop.internal"
                          rule: self.matches("^[a-z0-9_-]+([.][a-z0-9_-]+)*$")
                      maxItems: 100
                      type: array
                      x-kubernetes-list-type: set
                    namespaces:
                      description: "The namespaces that may route them: those listed in `names` or matching `selector`."
                      properties:
                        from:
                          description: "`All` allows every namespace. `Selector` requires `selector`, and can be omitted."
                          enum:
                          - All
                          - Selector
                          type: string
                        names:
                          description: Names of the allowed namespaces.
                          items:
                            maxLength: 63
                            minLength: 1
                            type: string
                          maxItems: 256
                          type: array
                          x-kubernetes-list-type: set
                        selector:
                          description: Label selector for the allowed namespaces. Both `matchLabels` and `matchExpressions` must match. An empty selector matches every namespace.
                          properties:
                            matchExpressions:
                              description: Label selector requirements. A namespace must meet all of them.
                              items:
                                properties:
                                  key:
                                    description: Label key that the requirement applies to.
                                    maxLength: 317
                                    minLength: 1
                                    type: string
                                  operator:
                                    description: Operator that relates the label to `values`.
                                    enum:
                                    - In
                                    - NotIn
                                    - Exists
                                    - DoesNotExist
                                    type: string
                                  values:
                                    description: Label values. Required for `In` and `NotIn`, and must be empty otherwise.
                                    items:
                                      maxLength: 63
                                      type: string
                                    maxItems: 64
                                    type: array
                                    x-kubernetes-list-type: atomic
                                required:
                                - key
                                - operator
                                type: object
                                x-kubernetes-validations:
                                - message: "values: must not be empty for In and NotIn, and must be empty for Exists and DoesNotExist"
                                  rule: "self.operator in ['In', 'NotIn'] ? (has(self.values) && size(self.values) > 0) : (!has(self.values) || size(self.values) == 0)"
                              maxItems: 64
                              type: array
                              x-kubernetes-list-type: atomic
                            matchLabels:
                              additionalProperties:
                                maxLength: 63
                                type: string
                              description: Labels that a namespace must have, with these values.
                              maxProperties: 64
                              type: object
                          type: object
                      type: object
                    networks:
                      description: Networks such as `10.1.0.0/16`. Each covers the smaller ones within it.
                      items:
                        maxLength: 49
                        pattern: ^[0-9a-fA-F:.]+/[0-9]{1,3}$
                        type: string
                        x-kubernetes-validations:
                        - message: "networks: must be a network with a prefix length, such as 10.1.0.0/16"
                          rule: self.matches("^[0-9a-fA-F:.]+/[0-9]{1,3}$")
                      maxItems: 256
                      type: array
                      x-kubernetes-list-type: set
                    virtualNetwork:
                      description: The name of the virtual network that `networks` are in, if it is not the default. The namespaces may also have a VirtualNetwork of that name.
                      maxLength: 256
                      minLength: 1
                      type: string
                  required:
                  - namespaces
                  type: object
                  x-kubernetes-validations:
                  - message: "hostnames: are in no virtual network; move them to an entry without virtualNetwork"
                    rule: "!has(self.hostnames) || !has(self.virtualNetwork)"
                maxItems: 64
                type: array
                x-kubernetes-list-type: atomic
              notificationNamespaces:
                description: The allowed namespaces that may also have NotificationPolicies and NotificationWebhooks, if `allowedNamespaces` restricts the account. These can send any zone's events anywhere, so list only administrators' namespaces.
                items:
                  maxLength: 63
                  minLength: 1
                  type: string
                maxItems: 256
                type: array
                x-kubernetes-list-type: set
              onlyTokens:
                description: Lets only APITokens use this account, so that no namespace gets the other permissions of the token that creates tokens.
                type: boolean
              rateLimit:
                description: Limits kflare's Cloudflare API calls with this account's token, instead of `--cloudflare-rate-limit`. If several accounts share a token, the lowest limit applies.
                properties:
                  requestsPerFiveMinutes:
                    description: Maximum number of calls in five minutes. Cloudflare allows 1,200 unless your contract raises that.
                    format: int32
                    maximum: 2147483647
                    minimum: 1
                    type: integer
                required:
                - requestsPerFiveMinutes
                type: object
              registryZone:
                description: The zone of this account that has the ownership registry, instead of `--registry-zone`. It has no effect without `--owner-id`. Give it the same value in every cluster that uses the account.
                maxLength: 200
                minLength: 4
                type: string
                x-kubernetes-validations:
                - message: "registryZone: must be a domain such as example.com; use lower case and punycode, without a trailing dot"
                  rule: self.matches('^([a-z0-9]([a-z0-9-]*[a-z0-9])?[.])+[a-z][a-z0-9-]*$')
              tokenGrants:
                description: The rights that APITokens (docs/api-tokens.md) may have. One entry must have the namespace, the zone or bucket, and the permission. Without a grant an APIToken is refused, and withdrawing a grant revokes the tokens that need it. `allowedNamespaces` applies too.
                items:
                  properties:
                    accountPermissions:
                      description: The permissions on the whole account. Each reaches the objects of every tenant.
                      items:
                        maxLength: 128
                        minLength: 1
                        type: string
                      maxItems: 64
                      type: array
                      x-kubernetes-list-type: set
                    allZonesPermissions:
                      description: The permissions on every zone of the account, including those added later. A token can ask for them on all zones, or on some.
                      items:
                        maxLength: 128
                        minLength: 1
                        type: string
                      maxItems: 64
                      type: array
                      x-kubernetes-list-type: set
                    bucketAccess:
                      description: The widest access to those buckets. Defaults to `ReadWrite`.
                      enum:
                      - ReadOnly
                      - ReadWrite
                      type: string
                    buckets:
                      description: The names of R2 buckets, in any jurisdiction. `shop-*` covers every name that starts with `shop-`.
                      items:
                        maxLength: 64
                        minLength: 1
                        pattern: ^[a-z0-9-]*[*]?$
                        type: string
                        x-kubernetes-validations:
                        - message: "buckets: must be a bucket name, or its start followed by *"
                          rule: self.matches("^[a-z0-9-]*[*]?$")
                      maxItems: 256
                      type: array
                      x-kubernetes-list-type: set
                    maxDuration:
                      description: The longest time for which a token with these rights may be valid. It then needs a `duration` or an `expiresOn`.
                      maxLength: 18
                      pattern: ^([0-9]{1,5}[hms]){1,3}$
                      type: string
                      x-kubernetes-validations:
                      - message: "maxDuration: must be a duration in hours, minutes or seconds, such as 720h"
                        rule: self.matches("^([0-9]{1,5}[hms]){1,3}$")
                    namespaces:
                      description: "The namespaces that get the rights: those listed in `names` or matching `selector`."
                      properties:
                        from:
                          description: "`All` allows every namespace. `Selector` requires `selector`, and can be omitted."
                          enum:
                          - All
                          - Selector
                          type: string
                        names:
                          description: Names of the allowed namespaces.
                          items:
                            maxLength: 63
                            minLength: 1
                            type: string
                          maxItems: 256
                          type: array
                          x-kubernetes-list-type: set
                        selector:
                          description: Label selector for the allowed namespaces. Both `matchLabels` and `matchExpressions` must match. An empty selector matches every namespace.
                          properties:
                            matchExpressions:
                              description: Label selector requirements. A namespace must meet all of them.
                              items:
                                properties:
                                  key:
                                    description: Label key that the requirement applies to.
                                    maxLength: 317
                                    minLength: 1
                                    type: string
                                  operator:
                                    description: Operator that relates the label to `values`.
                                    enum:
                                    - In
                                    - NotIn
                                    - Exists
                                    - DoesNotExist
                                    type: string
                                  values:
                                    description: Label values. Required for `In` and `NotIn`, and must be empty otherwise.
                                    items:
                                      maxLength: 63
                                      type: string
                                    maxItems: 64
                                    type: array
                                    x-kubernetes-list-type: atomic
                                required:
                                - key
                                - operator
                                type: object
                                x-kubernetes-validations:
                                - message: "values: must not be empty for In and NotIn, and must be empty for Exists and DoesNotExist"
                                  rule: "self.operator in ['In', 'NotIn'] ? (has(self.values) && size(self.values) > 0) : (!has(self.values) || size(self.values) == 0)"
                              maxItems: 64
                              type: array
                              x-kubernetes-list-type: atomic
                            matchLabels:
                              additionalProperties:
                                maxLength: 63
                                type: string
                              description: Labels that a namespace must have, with these values.
                              maxProperties: 64
                              type: object
                          type: object
                      type: object
                    permissions:
                      description: The permissions on those zones, such as `DNS Write`.
                      items:
                        maxLength: 128
                        minLength: 1
                        type: string
                      maxItems: 64
                      type: array
                      x-kubernetes-list-type: set
                    zones:
                      description: The domains of the zones.
                      items:
                        maxLength: 253
                        pattern: ^[a-z0-9-]+([.][a-z0-9-]+)+$
                        type: string
                        x-kubernetes-validations:
                        - message: "zones: must be a domain in lowercase ASCII or Punycode, such as example.com"
                          rule: self.matches("^[a-z0-9-]+([.][a-z0-9-]+)+$")
                      maxItems: 100
                      type: array
                      x-kubernetes-list-type: set
                  required:
                  - namespaces
                  type: object
                  x-kubernetes-validations:
                  - message: "permissions: applies to zones; set both or neither"
                    rule: has(self.zones) == has(self.permissions)
                maxItems: 64
                type: array
                x-kubernetes-list-type: atomic
              tokenSecretRef:
                description: Reference to the Secret that holds the API token. kflare adds a finalizer to the Secret, so it is not deleted while the account uses it.
                properties:
                  key:
                    default: CF_API_TOKEN
                    description: Key in the Secret that holds the token.
                    maxLength: 253
                    minLength: 1
                    type: string
                  name:
                    description: Name of the Secret.
                    maxLength: 253
                    minLength: 1
                    type: string
                  namespace:
                    description: Namespace of the Secret.
                    maxLength: 63
                    minLength: 1
                    type: string
                required:
                - name
                - namespace
                type: object
            required:
            - accountID
            - tokenSecretRef
            type: object
          status:
            default:
              observedGeneration: -1
            description: The observed state of the CloudflareAccount.
            properties:
              accountName:
                description: Name of the account in Cloudflare.
                type: string
              conditions:
                description: The `Ready` condition, which reports whether Cloudflare is in sync with the spec, and the `Stalled` condition while a failure needs your action.
                items:
                  properties:
                    lastTransitionTime:
                      description: The time of the last status change.
                      format: date-time
                      type: string
                    message:
                      description: A human-readable explanation.
                      maxLength: 32768
                      type: string
                    observedGeneration:
                      description: The generation that this condition describes.
                      format: int64
                      minimum: 0
                      type: integer
                    reason:
                      description: A CamelCase reason for the status.
                      maxLength: 1024
                      minLength: 1
                      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      type: string
                    status:
                      description: The condition status.
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      description: "The condition type: `Ready` or `Stalled`."
                      maxLength: 316
                      pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                      type: string
                  required:
                  - lastTransitionTime
                  - message
                  - reason
                  - status
                  - type
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              observedGeneration:
                description: The generation that this status describes, or -1 until kflare first writes the status.
                format: int64
                type: integer
              protectedTokenSecret:
                description: The token Secret that kflare has added its finalizer to for this account, as an object with `name` and `namespace`. Earlier releases stored the string `namespace/name`.
                x-kubernetes-preserve-unknown-fields: true
              tokenExpiresAt:
                description: The time at which the API token expires, if it does.
                format: date-time
                type: string
              tokenStatus:
                description: "Status of the API token at its last check: `active`, `disabled` or `expired`."
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
