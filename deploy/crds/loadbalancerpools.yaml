# Generated from kinds/load_balancer_pool.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/load_balancer_pool.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: loadbalancerpools.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: LoadBalancerPool
    listKind: LoadBalancerPoolList
    plural: loadbalancerpools
    shortNames:
    - cflbpool
    singular: loadbalancerpool
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.cloudflareMetadata.enabled
      name: Enabled
      type: boolean
    - jsonPath: .status.healthy
      name: Healthy
      type: boolean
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
        description: A LoadBalancerPool groups the origins to which a load balancer (docs/load-balancers.md) sends requests. `Ready` is true when the pool matches the spec, whether or not it is healthy.
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`LoadBalancerPool`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the LoadBalancerPool.
            properties:
              accountRef:
                description: Reference to the CloudflareAccount that the object belongs to.
                properties:
                  name:
                    description: Name of the CloudflareAccount.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                      rule: self == oldSelf
                required:
                - name
                type: object
              allowedNamespaces:
                description: "The other namespaces that may use this resource, by reference or by ID: those in `names` or matching `selector`. For an AccessPolicy or AccessGroup, only tenants need an entry, unless the account admits every namespace and this field is set."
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
                - message: "allowedNamespaces: must have names or selector; set one of them, or omit allowedNamespaces"
                  rule: has(self.from) || has(self.names) || has(self.selector)
                - message: "from: Selector needs selector, and All allows neither names nor selector; correct or omit from"
                  rule: "!has(self.from) || (self.from == 'All' ? !has(self.names) && !has(self.selector) : has(self.selector))"
              checkRegions:
                description: The regions from which the monitor probes. One is enough, and your subscription limits their number. `ALL_DATA_CENTERS` sends about a million probes a day to each origin.
                items:
                  enum:
                  - WNAM
                  - ENAM
                  - WEU
                  - EEU
                  - NSAM
                  - SSAM
                  - OC
                  - ME
                  - NAF
                  - SAF
                  - SAS
                  - SEAS
                  - NEAS
                  - CHINA
                  - ALL_REGIONS
                  - ALL_DATA_CENTERS
                  type: string
                maxItems: 16
                minItems: 1
                type: array
                x-kubernetes-list-type: set
              description:
                description: A note that the dashboard shows.
                maxLength: 1024
                type: string
              enabled:
                description: "`false` drains the pool. Remove the field to end that. While it is unset, kflare also leaves a drain from the dashboard alone."
                type: boolean
              minimumOrigins:
                description: The number of healthy origins that the pool needs to be healthy.
                format: int32
                maximum: 256
                minimum: 1
                type: integer
              monitorRef:
                description: Reference to the LoadBalancerMonitor that probes the origins. Without one, nothing fails over.
                properties:
                  name:
                    description: Name of the LoadBalancerMonitor.
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - name
                type: object
              name:
                description: Name of the pool in Cloudflare.
                maxLength: 255
                pattern: ^[A-Za-z0-9_-]+$
                type: string
                x-kubernetes-validations:
                - message: "name: must be letters, digits, - and _"
                  rule: self.matches("^[A-Za-z0-9_-]+$")
              originSteering:
                description: How a request is assigned to one of the origins.
                enum:
                - random
                - hash
                - least_outstanding_requests
                - least_connections
                type: string
              origins:
                description: The servers or tunnels. Cloudflare bills each origin of an account beyond the first two.
                items:
                  properties:
                    address:
                      description: A public IP address or hostname. Cloudflare refuses a private or reserved address.
                      maxLength: 253
                      pattern: ^[A-Za-z0-9_.:-]+$
                      type: string
                      x-kubernetes-validations:
                      - message: "address: must be an IP address or a hostname, without a scheme"
                        rule: self.matches("^[A-Za-z0-9_.:-]+$")
                    enabled:
                      description: Whether it gets requests and probes. A new origin does.
                      type: boolean
                    host:
                      description: The `Host` header for this origin. It replaces that of the visitor and the monitor, so the pool can serve only this host through a tunnel.
                      maxLength: 253
                      pattern: ^[A-Za-z0-9_.-]+$
                      type: string
                      x-kubernetes-validations:
                      - message: "host: must be a hostname without a scheme or path, such as shop.example.com"
                        rule: self.matches("^[A-Za-z0-9_.-]+$")
                    name:
                      description: Name of the origin in the pool.
                      maxLength: 255
                      minLength: 1
                      type: string
                    port:
                      description: The port, if it is not the protocol's usual one.
                      format: int32
                      maximum: 65535
                      minimum: 1
                      type: integer
                    tunnelName:
                      description: Name of a tunnel in Cloudflare, such as the default tunnel or that of another cluster.
                      maxLength: 255
                      minLength: 1
                      type: string
                    tunnelRef:
                      description: Reference to a Tunnel in the same namespace.
                      properties:
                        name:
                          description: Name of the Tunnel.
                          maxLength: 253
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                    weight:
                      description: Its share of the pool's requests, relative to the others. A new origin has 1.
                      maximum: 1
                      minimum: 0
                      type: number
                  required:
                  - name
                  type: object
                  x-kubernetes-validations:
                  - message: "origins: set exactly one of address, tunnelRef and tunnelName"
                    rule: "[has(self.address), has(self.tunnelRef), has(self.tunnelName)].filter(it, it).size() == 1"
                maxItems: 256
                minItems: 1
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
            required:
            - accountRef
            - checkRegions
            - name
            - origins
            type: object
            x-kubernetes-validations:
            - message: "checkRegions: ALL_DATA_CENTERS includes every region; remove it or the others"
              rule: size(self.checkRegions) == 1 || !('ALL_DATA_CENTERS' in self.checkRegions)
          status:
            default:
              observedGeneration: -1
            description: The observed state of the LoadBalancerPool.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it. By default, deleting this resource keeps an adopted object.
                type: string
              appliedFields:
                description: The optional spec fields that kflare has written to Cloudflare. If one is removed from the spec, kflare resets it.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              cloudflareMetadata:
                description: The pool as last seen in Cloudflare.
                properties:
                  enabled:
                    description: "`false` while it is drained."
                    type: boolean
                  poolID:
                    description: ID of the pool.
                    type: string
                type: object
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
              healthy:
                description: Whether the monitor finds the pool healthy. It is absent until the monitor has a result. It has no effect on `Ready`.
                type: boolean
              observedGeneration:
                description: The generation that this status describes, or -1 until kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
