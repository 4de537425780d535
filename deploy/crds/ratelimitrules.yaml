# Generated from kinds/rate_limit_rule.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/rate_limit_rule.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: ratelimitrules.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: RateLimitRule
    listKind: RateLimitRuleList
    plural: ratelimitrules
    shortNames:
    - cfratelimit
    singular: ratelimitrule
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.ratelimit.period
      name: Period
      type: integer
    - jsonPath: .spec.ratelimit.requestsPerPeriod
      name: Requests
      type: integer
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
        description: A RateLimitRule is one of a zone's rate limiting rules (phase `http_ratelimit`). It counts the requests that match its expression, and applies its action to clients that exceed the limit. A Free zone can have one such rule, which must block, count by `ip.src`, and have a period and a timeout of 10 seconds. Its expression cannot use `ip.src`, `http.user_agent` or the query.
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`RateLimitRule`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the RateLimitRule.
            properties:
              action:
                description: What to do with requests above the limit. All but `block` need a paid plan.
                enum:
                - block
                - challenge
                - js_challenge
                - managed_challenge
                - log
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
              ratelimit:
                description: The limit, and how requests are counted.
                properties:
                  characteristics:
                    description: "The request properties that identify a client: `cf.colo.id` and usually one more, such as `ip.src`. Others need a paid plan. Changing only their order does not update the rule."
                    items:
                      maxLength: 4096
                      minLength: 1
                      type: string
                    maxItems: 64
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: set
                  countingExpression:
                    description: The requests to count, if they differ from those in `expression`. Needs a paid plan.
                    maxLength: 16384
                    minLength: 1
                    type: string
                  mitigationTimeout:
                    description: How long the action applies after the limit is exceeded, in seconds. With 0, which needs a paid plan, it applies only to the requests above the limit.
                    format: int64
                    minimum: 0
                    type: integer
                  period:
                    description: The time over which requests are counted, in seconds. The plan determines the allowed values.
                    format: int64
                    minimum: 0
                    type: integer
                  requestsPerPeriod:
                    description: The number of requests that a client may send in one period.
                    format: int32
                    maximum: 2147483647
                    minimum: 1
                    type: integer
                  requestsToOrigin:
                    description: Count only the requests that reach the origin, not those served from the cache. Needs a paid plan.
                    type: boolean
                  scorePerPeriod:
                    description: The total score that a client may reach in one period, instead of a number of requests. Needs an Enterprise plan with Advanced Rate Limiting.
                    format: int64
                    minimum: 1
                    type: integer
                  scoreResponseHeaderName:
                    description: "For `scorePerPeriod`: the response header in which the origin reports each request's score."
                    maxLength: 256
                    minLength: 1
                    type: string
                required:
                - characteristics
                - mitigationTimeout
                - period
                type: object
                x-kubernetes-validations:
                - message: "ratelimit: set exactly one of requestsPerPeriod and scorePerPeriod"
                  rule: has(self.requestsPerPeriod) != has(self.scorePerPeriod)
                - message: "scoreResponseHeaderName: goes with scorePerPeriod; set both or neither"
                  rule: has(self.scorePerPeriod) == has(self.scoreResponseHeaderName)
                - message: "mitigationTimeout: is shorter than the period; set it to 0 or to at least the period"
                  rule: self.mitigationTimeout == 0 || self.mitigationTimeout >= self.period
                - message: "characteristics: Cloudflare counts per data center; add cf.colo.id"
                  rule: "'cf.colo.id' in self.characteristics"
              response:
                description: "For `block`: the response to send instead of the default block page."
                properties:
                  content:
                    description: Body of the response.
                    maxLength: 30720
                    minLength: 1
                    type: string
                  contentType:
                    description: Media type of the response.
                    enum:
                    - text/html
                    - text/plain
                    - application/json
                    - text/xml
                    type: string
                  statusCode:
                    description: HTTP status of the response.
                    format: int32
                    maximum: 499
                    minimum: 400
                    type: integer
                required:
                - content
                - contentType
                - statusCode
                type: object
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
            - ratelimit
            - zoneRef
            type: object
            x-kubernetes-validations:
            - message: "response: is only for action block; remove it or change the action"
              rule: "!has(self.response) || self.action == 'block'"
          status:
            default:
              observedGeneration: -1
            description: The observed state of the RateLimitRule.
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
