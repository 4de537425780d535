# Generated from kinds/load_balancer.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/load_balancer.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: loadbalancers.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: LoadBalancer
    listKind: LoadBalancerList
    plural: loadbalancers
    shortNames:
    - cflb
    singular: loadbalancer
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.name
      name: Hostname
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
        description: A LoadBalancer (docs/load-balancers.md) answers for a hostname in place of its DNS records, and sends the requests to its pools. It needs Load Balancing, a paid add-on. `Ready` is true when it matches the spec, whether or not its pools are healthy.
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`LoadBalancer`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the LoadBalancer.
            properties:
              defaultPools:
                description: The pools, in the order of preference.
                items:
                  properties:
                    id:
                      description: ID of a pool in Cloudflare.
                      maxLength: 64
                      minLength: 1
                      type: string
                    poolRef:
                      description: The LoadBalancerPool, instead of `id`.
                      properties:
                        name:
                          description: Its name.
                          maxLength: 253
                          minLength: 1
                          type: string
                        namespace:
                          description: Its namespace, if it is another one.
                          maxLength: 63
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                  type: object
                  x-kubernetes-validations:
                  - message: "poolRef: set exactly one of poolRef and id"
                    rule: has(self.poolRef) != has(self.id)
                maxItems: 100
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              description:
                description: A note that the dashboard shows.
                maxLength: 1024
                type: string
              enabled:
                description: "`false` leaves the hostname to its DNS records. Remove the field to end that."
                type: boolean
              failoverAcrossPools:
                description: Repeats a request in another pool if its origin cannot be reached, before the monitor has noticed that.
                type: boolean
              fallbackPool:
                description: The pool that gets the requests while no other is healthy, whatever its own health.
                properties:
                  id:
                    description: ID of a pool in Cloudflare.
                    maxLength: 64
                    minLength: 1
                    type: string
                  poolRef:
                    description: The LoadBalancerPool, instead of `id`.
                    properties:
                      name:
                        description: Its name.
                        maxLength: 253
                        minLength: 1
                        type: string
                      namespace:
                        description: Its namespace, if it is another one.
                        maxLength: 63
                        minLength: 1
                        type: string
                    required:
                    - name
                    type: object
                type: object
                x-kubernetes-validations:
                - message: "poolRef: set exactly one of poolRef and id"
                  rule: has(self.poolRef) != has(self.id)
              name:
                description: "The full hostname, such as `shop.example.com`. To override a DNS record that kflare does not manage, set `kflare.dev/adoption-policy: adopt-or-create`."
                maxLength: 253
                pattern: ^(\*|[^\s/:?#@*.]+)\.[^\s/:?#@*]+$
                type: string
                x-kubernetes-validations:
                - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which leaves its hostname to the DNS records, if there are any. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                  rule: self == oldSelf
                - message: "name: must be a full hostname without a scheme or path, such as shop.example.com"
                  rule: self.matches("^(\\*|[^\\s/:?#@*.]+)\\.[^\\s/:?#@*]+$")
              proxied:
                description: Whether requests pass through Cloudflare. A tunnel and a login need that. Defaults to true, but a load balancer that is not proxied is adopted only if the field is set.
                type: boolean
              sessionAffinity:
                description: Keeps a visitor with one origin. For `header`, choose the headers in the dashboard.
                enum:
                - none
                - cookie
                - ip_cookie
                - header
                type: string
              sessionAffinityTTL:
                description: How long that lasts, in seconds. Cloudflare accepts at least 1800 for a cookie, and at most 3600 for `header`.
                format: int32
                maximum: 604800
                minimum: 30
                type: integer
              steeringPolicy:
                description: How a healthy pool is chosen. `off` takes the first. Values other than `off` and `random` need Traffic Steering, a further purchase.
                enum:
                - "off"
                - random
                - geo
                - dynamic_latency
                - proximity
                - least_outstanding_requests
                - least_connections
                type: string
              ttl:
                description: The TTL of the DNS answers in seconds, if `proxied` is false.
                format: int32
                maximum: 600
                minimum: 10
                type: integer
              zoneRef:
                description: Reference to the Zone that the hostname belongs to.
                properties:
                  name:
                    description: Name of the Zone.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which leaves its hostname to the DNS records, if there are any. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                      rule: self == oldSelf
                  namespace:
                    description: Namespace of the Zone, if it is not this resource's. The Zone's `allowedReferences` must allow this namespace and hostname.
                    maxLength: 63
                    minLength: 1
                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                    type: string
                    x-kubernetes-validations:
                    - message: "namespace: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which leaves its hostname to the DNS records, if there are any. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                      rule: self == oldSelf
                    - message: "namespace: must be a namespace name, such as dns"
                      rule: self.matches("^[a-z0-9]([-a-z0-9]*[a-z0-9])?$")
                required:
                - name
                type: object
                x-kubernetes-validations:
                - message: "namespace: is immutable; delete and recreate the resource to add or remove it. That deletes its object in Cloudflare, which leaves its hostname to the DNS records, if there are any. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                  rule: has(self.__namespace__) == has(oldSelf.__namespace__)
            required:
            - defaultPools
            - fallbackPool
            - name
            - zoneRef
            type: object
            x-kubernetes-validations:
            - message: "ttl: a proxied load balancer has none; remove it"
              rule: "!has(self.ttl) || has(self.proxied) && !self.proxied"
          status:
            default:
              observedGeneration: -1
            description: The observed state of the LoadBalancer.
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
                description: The load balancer as last seen in Cloudflare.
                properties:
                  enabled:
                    description: "`false` while the DNS records answer instead."
                    type: boolean
                  loadBalancerID:
                    description: ID of the load balancer.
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
