# Generated from kinds/health_check.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/health_check.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: healthchecks.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: HealthCheck
    listKind: HealthCheckList
    plural: healthchecks
    shortNames:
    - cfhealthcheck
    singular: healthcheck
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.address
      name: Address
      type: string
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
        description: A HealthCheck probes an address from Cloudflare's network, so that a notification (docs/notifications.md) can report an outage. It needs a Pro zone. `Ready` is true when the check matches the spec, whether or not the server is healthy.
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`HealthCheck`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the HealthCheck.
            properties:
              address:
                description: The hostname or IP address to probe.
                maxLength: 253
                pattern: ^[A-Za-z0-9_.:-]+$
                type: string
                x-kubernetes-validations:
                - message: "address: must be an IP address or a hostname, without a scheme"
                  rule: self.matches("^[A-Za-z0-9_.:-]+$")
              allowInsecure:
                description: Accepts any certificate.
                type: boolean
              checkRegions:
                description: The regions from which to probe. If it is unset, Cloudflare chooses one.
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
                  - IN
                  - SEAS
                  - NEAS
                  - ALL_REGIONS
                  type: string
                maxItems: 14
                minItems: 1
                type: array
                x-kubernetes-list-type: set
              consecutiveFails:
                description: The number of failed probes after which the server is unhealthy.
                format: int32
                maximum: 100
                minimum: 1
                type: integer
              consecutiveSuccesses:
                description: The number of good probes after which the server is healthy.
                format: int32
                maximum: 100
                minimum: 1
                type: integer
              description:
                description: A note that the dashboard shows.
                maxLength: 1024
                type: string
              expectedBody:
                description: Text that the response of a healthy server contains, in any case.
                maxLength: 10240
                type: string
              expectedCodes:
                description: The status codes of a healthy server, such as `2xx` or `302`. Quote the values.
                items:
                  maxLength: 3
                  minLength: 1
                  type: string
                maxItems: 100
                minItems: 1
                type: array
                x-kubernetes-list-type: set
              followRedirects:
                description: Follows redirects.
                type: boolean
              host:
                description: The `Host` header. Other headers stay as they are.
                maxLength: 253
                pattern: ^[A-Za-z0-9_.-]+$
                type: string
                x-kubernetes-validations:
                - message: "host: must be a hostname without a scheme or path, such as shop.example.com"
                  rule: self.matches("^[A-Za-z0-9_.-]+$")
              interval:
                description: Seconds between probes.
                format: int32
                maximum: 3600
                minimum: 5
                type: integer
              method:
                description: The HTTP method.
                enum:
                - GET
                - HEAD
                type: string
              name:
                description: Name of the check in Cloudflare.
                maxLength: 255
                pattern: ^[A-Za-z0-9_-]+$
                type: string
                x-kubernetes-validations:
                - message: "name: must be letters, digits, - and _"
                  rule: self.matches("^[A-Za-z0-9_-]+$")
              path:
                description: The path to request.
                maxLength: 1024
                pattern: ^/
                type: string
                x-kubernetes-validations:
                - message: "path: must be a path that starts with /"
                  rule: self.matches("^/")
              port:
                description: The port. The default is 443 for `HTTPS`, and otherwise 80.
                format: int32
                maximum: 65535
                minimum: 1
                type: integer
              retries:
                description: How often a probe that has timed out is repeated at once.
                format: int32
                maximum: 10
                minimum: 0
                type: integer
              suspended:
                default: false
                description: Stops the probes.
                type: boolean
              timeout:
                description: Seconds until a probe fails.
                format: int32
                maximum: 60
                minimum: 1
                type: integer
              type:
                description: The protocol.
                enum:
                - HTTP
                - HTTPS
                - TCP
                type: string
                x-kubernetes-validations:
                - message: "type: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which silences the alerts about it. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                  rule: self == oldSelf
              zoneRef:
                description: Reference to the Zone that the check belongs to.
                properties:
                  name:
                    description: Name of the Zone.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which silences the alerts about it. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                      rule: self == oldSelf
                required:
                - name
                type: object
            required:
            - address
            - name
            - type
            - zoneRef
            type: object
            x-kubernetes-validations:
            - message: "type: TCP only connects to the port; remove the fields for HTTP"
              rule: self.type != 'TCP' || !(has(self.host) || has(self.path) || has(self.method) || has(self.expectedCodes) || has(self.expectedBody) || has(self.followRedirects) || has(self.allowInsecure))
          status:
            default:
              observedGeneration: -1
            description: The observed state of the HealthCheck.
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
                description: The check as last seen in Cloudflare.
                properties:
                  failureReason:
                    description: Why the server is unhealthy.
                    type: string
                  healthCheckID:
                    description: ID of the check.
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
                description: Whether the server is healthy. It is absent until the check has a result, and while it is suspended. It has no effect on `Ready`.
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
