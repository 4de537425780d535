# Generated from kinds/load_balancer_monitor.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/load_balancer_monitor.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: loadbalancermonitors.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: LoadBalancerMonitor
    listKind: LoadBalancerMonitorList
    plural: loadbalancermonitors
    shortNames:
    - cflbmonitor
    singular: loadbalancermonitor
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.host
      name: Host
      type: string
    - jsonPath: .spec.path
      name: Path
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
        description: A LoadBalancerMonitor describes the request with which Cloudflare probes the origins of a load balancer's (docs/load-balancers.md) pools. `Ready` is true when the monitor matches the spec.
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`LoadBalancerMonitor`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the LoadBalancerMonitor.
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
              allowInsecure:
                description: Accepts any certificate of the origin.
                type: boolean
              consecutiveDown:
                description: The number of failed probes after which an origin is unhealthy.
                format: int32
                maximum: 100
                minimum: 1
                type: integer
              consecutiveUp:
                description: The number of good probes after which an origin is healthy.
                format: int32
                maximum: 100
                minimum: 1
                type: integer
              description:
                default: ""
                description: Identifies the monitor in the account, because it has no name.
                maxLength: 1024
                type: string
              expectedBody:
                description: Text that the response of a healthy origin contains, in any case.
                maxLength: 10240
                type: string
              expectedCodes:
                description: The status codes of a healthy origin, such as `2xx` or `200,302`. Quote the value. A new monitor expects `200`.
                maxLength: 256
                minLength: 1
                type: string
              followRedirects:
                description: Follows redirects.
                type: boolean
              host:
                description: The `Host` header. A tunnel needs it to choose a route. Other headers stay as they are.
                maxLength: 253
                pattern: ^[A-Za-z0-9_.-]+$
                type: string
                x-kubernetes-validations:
                - message: "host: must be a hostname without a scheme or path, such as shop.example.com"
                  rule: self.matches("^[A-Za-z0-9_.-]+$")
              interval:
                description: Seconds between probes. Less than 60 needs a Business plan or a dearer subscription. A new monitor has 60.
                format: int32
                maximum: 3600
                minimum: 10
                type: integer
              method:
                description: The HTTP method.
                maxLength: 32
                minLength: 1
                type: string
              path:
                description: The path to request.
                maxLength: 1024
                pattern: ^/
                type: string
                x-kubernetes-validations:
                - message: "path: must be a path that starts with /"
                  rule: self.matches("^/")
              port:
                description: The port, if it is not the protocol's usual one. Types other than `http` and `https` need it, except `icmp_ping`.
                format: int32
                maximum: 65535
                minimum: 1
                type: integer
              probeZone:
                description: The zone whose settings the probe simulates, such as Authenticated Origin Pulls.
                maxLength: 253
                type: string
              retries:
                description: How often a probe that has timed out is repeated at once.
                format: int32
                maximum: 10
                minimum: 0
                type: integer
              timeout:
                description: Seconds until a probe fails.
                format: int32
                maximum: 60
                minimum: 1
                type: integer
              type:
                description: The protocol. Only `http` and `https` reach a tunnel.
                enum:
                - http
                - https
                - tcp
                - udp_icmp
                - icmp_ping
                - smtp
                type: string
            required:
            - accountRef
            - type
            type: object
            x-kubernetes-validations:
            - message: "type: only http and https have host, path, method, expectedCodes and expectedBody; remove them, or change the type"
              rule: self.type in ['http', 'https'] || !(has(self.host) || has(self.path) || has(self.method) || has(self.expectedCodes) || has(self.expectedBody))
          status:
            default:
              observedGeneration: -1
            description: The observed state of the LoadBalancerMonitor.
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
                description: The monitor as last seen in Cloudflare.
                properties:
                  monitorID:
                    description: ID of the monitor.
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
