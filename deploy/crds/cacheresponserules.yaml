# Generated from kinds/cache_response_rule.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/cache_response_rule.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: cacheresponserules.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: CacheResponseRule
    listKind: CacheResponseRuleList
    plural: cacheresponserules
    shortNames:
    - cfcacheresponse
    singular: cacheresponserule
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.action
      name: Action
      type: string
    - jsonPath: .spec.priority
      name: Priority
      type: integer
    - jsonPath: .status.cloudflareMetadata.ruleID
      name: Rule ID
      priority: 1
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
        description: A CacheResponseRule is one of a zone's cache response rules (phase `http_response_cache_settings`). Depending on its action, it changes the `Cache-Control` header of matching responses, changes their cache tags, or strips headers. It takes precedence over a CacheRule. A Free zone can have 10 cache response rules.
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`CacheResponseRule`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the CacheResponseRule.
            properties:
              action:
                description: What the rule changes.
                enum:
                - set_cache_control
                - set_cache_tags
                - set_cache_settings
                type: string
              description:
                description: Description of the rule, shown in the dashboard.
                maxLength: 4096
                type: string
              enabled:
                default: true
                description: Whether the rule runs. A disabled rule keeps its place.
                type: boolean
              expression:
                description: The requests that the rule applies to, in Cloudflare's Rules language. It is sent exactly as written. To match every request, write `"true"`, with the quotes. `$name` uses the list with that name, such as an IPList's. Regular expressions need a Business or Enterprise plan.
                maxLength: 4096
                minLength: 1
                type: string
              immutable:
                description: "For `set_cache_control`: the directive `immutable`."
                properties:
                  cloudflareOnly:
                    description: Hide the change from browsers.
                    type: boolean
                  operation:
                    description: What to do with it.
                    enum:
                    - set
                    - remove
                    type: string
                required:
                - operation
                type: object
              maxAge:
                description: "For `set_cache_control`: the directive `max-age`."
                properties:
                  cloudflareOnly:
                    description: Hide the change from browsers.
                    type: boolean
                  operation:
                    description: What to do with it.
                    enum:
                    - set
                    - remove
                    type: string
                  value:
                    description: "For `set`: the time, in seconds."
                    format: int64
                    maximum: 9007199254740991
                    minimum: 0
                    type: integer
                required:
                - operation
                type: object
                x-kubernetes-validations:
                - message: "value: goes with operation set; set it for that operation only"
                  rule: (self.operation == 'set') == has(self.value)
              mustRevalidate:
                description: "For `set_cache_control`: the directive `must-revalidate`."
                properties:
                  cloudflareOnly:
                    description: Hide the change from browsers.
                    type: boolean
                  operation:
                    description: What to do with it.
                    enum:
                    - set
                    - remove
                    type: string
                required:
                - operation
                type: object
              mustUnderstand:
                description: "For `set_cache_control`: the directive `must-understand`."
                properties:
                  cloudflareOnly:
                    description: Hide the change from browsers.
                    type: boolean
                  operation:
                    description: What to do with it.
                    enum:
                    - set
                    - remove
                    type: string
                required:
                - operation
                type: object
              noCache:
                description: "For `set_cache_control`: the directive `no-cache`."
                properties:
                  cloudflareOnly:
                    description: Hide the change from browsers.
                    type: boolean
                  operation:
                    description: What to do with it.
                    enum:
                    - set
                    - remove
                    type: string
                  qualifiers:
                    description: "For `set`: the headers that it is limited to."
                    items:
                      maxLength: 256
                      type: string
                    maxItems: 100
                    type: array
                    x-kubernetes-list-type: atomic
                required:
                - operation
                type: object
              noStore:
                description: "For `set_cache_control`: the directive `no-store`."
                properties:
                  cloudflareOnly:
                    description: Hide the change from browsers.
                    type: boolean
                  operation:
                    description: What to do with it.
                    enum:
                    - set
                    - remove
                    type: string
                required:
                - operation
                type: object
              noTransform:
                description: "For `set_cache_control`: the directive `no-transform`."
                properties:
                  cloudflareOnly:
                    description: Hide the change from browsers.
                    type: boolean
                  operation:
                    description: What to do with it.
                    enum:
                    - set
                    - remove
                    type: string
                required:
                - operation
                type: object
              operation:
                description: "For `set_cache_tags`: whether the tags are added to the origin's, removed from them, or replace them."
                enum:
                - add
                - remove
                - set
                type: string
              position:
                description: Places the rule directly before or after a rule that no resource in this cluster manages. Rules with the same position are ordered by `priority`.
                properties:
                  after:
                    description: Ref or ID of the rule that this one follows.
                    maxLength: 128
                    minLength: 1
                    type: string
                  before:
                    description: Ref or ID of the rule that this one precedes.
                    maxLength: 128
                    minLength: 1
                    type: string
                type: object
                x-kubernetes-validations:
                - message: "position: set exactly one of before and after"
                  rule: has(self.before) != has(self.after)
              priority:
                description: Order among kflare's rules in the same zone and phase, across all namespaces. Lower values come first, and unset means 0. Rules with the same priority are ordered by namespace, then name, with a few exceptions (docs/rules.md#order-rules).
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              private:
                description: "For `set_cache_control`: the directive `private`."
                properties:
                  cloudflareOnly:
                    description: Hide the change from browsers.
                    type: boolean
                  operation:
                    description: What to do with it.
                    enum:
                    - set
                    - remove
                    type: string
                  qualifiers:
                    description: "For `set`: the headers that it is limited to."
                    items:
                      maxLength: 256
                      type: string
                    maxItems: 100
                    type: array
                    x-kubernetes-list-type: atomic
                required:
                - operation
                type: object
              proxyRevalidate:
                description: "For `set_cache_control`: the directive `proxy-revalidate`."
                properties:
                  cloudflareOnly:
                    description: Hide the change from browsers.
                    type: boolean
                  operation:
                    description: What to do with it.
                    enum:
                    - set
                    - remove
                    type: string
                required:
                - operation
                type: object
              public:
                description: "For `set_cache_control`: the directive `public`."
                properties:
                  cloudflareOnly:
                    description: Hide the change from browsers.
                    type: boolean
                  operation:
                    description: What to do with it.
                    enum:
                    - set
                    - remove
                    type: string
                required:
                - operation
                type: object
              sMaxage:
                description: "For `set_cache_control`: the directive `s-maxage`."
                properties:
                  cloudflareOnly:
                    description: Hide the change from browsers.
                    type: boolean
                  operation:
                    description: What to do with it.
                    enum:
                    - set
                    - remove
                    type: string
                  value:
                    description: "For `set`: the time, in seconds."
                    format: int64
                    maximum: 9007199254740991
                    minimum: 0
                    type: integer
                required:
                - operation
                type: object
                x-kubernetes-validations:
                - message: "value: goes with operation set; set it for that operation only"
                  rule: (self.operation == 'set') == has(self.value)
              staleIfError:
                description: "For `set_cache_control`: the directive `stale-if-error`."
                properties:
                  cloudflareOnly:
                    description: Hide the change from browsers.
                    type: boolean
                  operation:
                    description: What to do with it.
                    enum:
                    - set
                    - remove
                    type: string
                  value:
                    description: "For `set`: the time, in seconds."
                    format: int64
                    maximum: 9007199254740991
                    minimum: 0
                    type: integer
                required:
                - operation
                type: object
                x-kubernetes-validations:
                - message: "value: goes with operation set; set it for that operation only"
                  rule: (self.operation == 'set') == has(self.value)
              staleWhileRevalidate:
                description: "For `set_cache_control`: the directive `stale-while-revalidate`."
                properties:
                  cloudflareOnly:
                    description: Hide the change from browsers.
                    type: boolean
                  operation:
                    description: What to do with it.
                    enum:
                    - set
                    - remove
                    type: string
                  value:
                    description: "For `set`: the time, in seconds."
                    format: int64
                    maximum: 9007199254740991
                    minimum: 0
                    type: integer
                required:
                - operation
                type: object
                x-kubernetes-validations:
                - message: "value: goes with operation set; set it for that operation only"
                  rule: (self.operation == 'set') == has(self.value)
              stripEtags:
                description: "For `set_cache_settings`: remove the `ETag` header."
                type: boolean
              stripLastModified:
                description: "For `set_cache_settings`: remove the `Last-Modified` header."
                type: boolean
              stripSetCookie:
                description: "For `set_cache_settings`: remove the `Set-Cookie` header."
                type: boolean
              values:
                description: "For `set_cache_tags`: the tags."
                items:
                  maxLength: 1024
                  minLength: 1
                  type: string
                maxItems: 1000
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              valuesExpression:
                description: "For `set_cache_tags`: an expression that computes the tags."
                maxLength: 16384
                minLength: 1
                type: string
              zoneRef:
                description: Reference to the Zone that the rule belongs to.
                properties:
                  name:
                    description: Name of the Zone.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                      rule: self == oldSelf
                required:
                - name
                type: object
            required:
            - action
            - expression
            - zoneRef
            type: object
            x-kubernetes-validations:
            - message: "action: set_cache_control goes with directives such as maxAge; set one for that action, and for no other"
              rule: (self.action == 'set_cache_control') == (has(self.immutable) || has(self.maxAge) || has(self.mustRevalidate) || has(self.mustUnderstand) || has(self.noCache) || has(self.noStore) || has(self.noTransform) || has(self.private) || has(self.proxyRevalidate) || has(self.public) || has(self.sMaxage) || has(self.staleIfError) || has(self.staleWhileRevalidate))
            - message: "action: set_cache_settings goes with stripEtags, stripLastModified or stripSetCookie; set one for that action, and for no other"
              rule: (self.action == 'set_cache_settings') == (has(self.stripEtags) || has(self.stripLastModified) || has(self.stripSetCookie))
            - message: "operation: goes with action set_cache_tags; set it for that action, and for no other"
              rule: (self.action == 'set_cache_tags') == has(self.operation)
            - message: "values: goes with operation; set operation and exactly one of values and valuesExpression, or none of them"
              rule: "has(self.operation) ? has(self.values) != has(self.valuesExpression) : !has(self.values) && !has(self.valuesExpression)"
          status:
            default:
              observedGeneration: -1
            description: The observed state of the CacheResponseRule.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it. By default, deleting this resource keeps an adopted object.
                type: string
              appliedPriority:
                description: The priority at which the rule was last in sync. It orders the rule while Cloudflare rejects a newer spec.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              cloudflareMetadata:
                description: The rule as last seen in Cloudflare.
                properties:
                  ref:
                    description: The ref by which kflare finds the rule.
                    type: string
                  ruleID:
                    description: ID of the rule.
                    type: string
                  rulesetID:
                    description: ID of the entry point ruleset that holds the rule.
                    type: string
                  version:
                    description: Version of the rule. Cloudflare increments it on every change.
                    type: string
                  zoneID:
                    description: ID of the zone.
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
