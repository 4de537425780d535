# Generated from kinds/waf_custom_rule.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/waf_custom_rule.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: wafcustomrules.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: WAFCustomRule
    listKind: WAFCustomRuleList
    plural: wafcustomrules
    shortNames:
    - cfwaf
    singular: wafcustomrule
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
        description: A WAFCustomRule is one of a zone's WAF custom rules (phase `http_request_firewall_custom`). It blocks, challenges or logs the requests that match its expression, or exempts them from other security features. A Free zone can have 5 custom rules.
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`WAFCustomRule`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the WAFCustomRule.
            properties:
              action:
                description: What to do with matching requests. `log` needs an Enterprise plan.
                enum:
                - block
                - challenge
                - js_challenge
                - managed_challenge
                - skip
                - log
                - execute
                type: string
              description:
                description: Description of the rule, shown in the dashboard.
                maxLength: 4096
                type: string
              enabled:
                default: true
                description: Whether the rule runs. A disabled rule keeps its place.
                type: boolean
              exposedCredentialCheck:
                description: Limits the rule to requests whose credentials are known from a leak. Needs an Enterprise plan.
                properties:
                  passwordExpression:
                    description: An expression that selects the password.
                    maxLength: 4096
                    minLength: 1
                    type: string
                  usernameExpression:
                    description: An expression that selects the user name.
                    maxLength: 4096
                    minLength: 1
                    type: string
                required:
                - passwordExpression
                - usernameExpression
                type: object
              expression:
                description: The requests that the rule applies to, in Cloudflare's Rules language. It is sent exactly as written. To match every request, write `"true"`, with the quotes. `$name` uses the list with that name, such as an IPList's. Regular expressions need a Business or Enterprise plan.
                maxLength: 4096
                minLength: 1
                type: string
              id:
                description: "For `execute`: ID of the zone's custom ruleset to run. kflare does not manage its rules."
                maxLength: 32
                pattern: ^[0-9a-f]{32}$
                type: string
                x-kubernetes-validations:
                - message: "id: must be 32 lower-case hexadecimal digits"
                  rule: self.matches("^[0-9a-f]{32}$")
              logging:
                description: "For `skip`: the logging of matching requests. If unset, they are logged."
                properties:
                  enabled:
                    description: Whether matching requests appear in Security Events.
                    type: boolean
                required:
                - enabled
                type: object
              phase:
                description: "For `skip`: skip the rest of this phase."
                enum:
                - current
                type: string
              phases:
                description: "For `skip`: the later phases to skip. They are `http_ratelimit` (rate limiting rules), `http_request_firewall_managed` (managed rulesets) and `http_request_sbfm` (Super Bot Fight Mode)."
                items:
                  enum:
                  - http_ratelimit
                  - http_request_firewall_managed
                  - http_request_sbfm
                  type: string
                maxItems: 3
                minItems: 1
                type: array
                x-kubernetes-list-type: set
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
              products:
                description: "For `skip`: the older security products to skip. They are `bic` (Browser Integrity Check), `hot` (Hotlink Protection), `rateLimit`, `securityLevel`, `uaBlock` (User Agent Blocking), `waf` and `zoneLockdown`."
                items:
                  enum:
                  - bic
                  - hot
                  - rateLimit
                  - securityLevel
                  - uaBlock
                  - waf
                  - zoneLockdown
                  type: string
                maxItems: 7
                minItems: 1
                type: array
                x-kubernetes-list-type: set
              response:
                description: "For `block`: the response to send instead of the default block page. Needs a paid plan."
                properties:
                  content:
                    description: Body of the response.
                    maxLength: 2048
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
              rules:
                additionalProperties:
                  items:
                    maxLength: 32
                    pattern: ^[0-9a-f]{32}$
                    type: string
                  maxItems: 1000
                  minItems: 1
                  type: array
                  x-kubernetes-list-type: set
                description: "For `skip`: single rules to skip. Each key is a ruleset's ID, and its value lists the IDs of rules in that ruleset. A Free zone refuses it."
                maxProperties: 32
                type: object
                x-kubernetes-validations:
                - message: "rules: is empty; add a ruleset or remove the field"
                  rule: size(self) > 0
              ruleset:
                description: "For `skip`: skip the remaining custom rules."
                enum:
                - current
                type: string
              rulesets:
                description: "For `skip`: IDs of the rulesets to skip. For a managed ruleset, use a ManagedRulesetException. A Free zone refuses it."
                items:
                  maxLength: 32
                  pattern: ^[0-9a-f]{32}$
                  type: string
                  x-kubernetes-validations:
                  - message: "rulesets: must be 32 lower-case hexadecimal digits"
                    rule: self.matches("^[0-9a-f]{32}$")
                maxItems: 100
                minItems: 1
                type: array
                x-kubernetes-list-type: set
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
            - message: "response: is only for action block; remove it or change the action"
              rule: "!has(self.response) || self.action == 'block'"
            - message: "phase: is only for action skip; remove it or change the action"
              rule: "!has(self.phase) || self.action == 'skip'"
            - message: "phases: is only for action skip; remove it or change the action"
              rule: "!has(self.phases) || self.action == 'skip'"
            - message: "products: is only for action skip; remove it or change the action"
              rule: "!has(self.products) || self.action == 'skip'"
            - message: "ruleset: is only for action skip; remove it or change the action"
              rule: "!has(self.ruleset) || self.action == 'skip'"
            - message: "rulesets: is only for action skip; remove it or change the action"
              rule: "!has(self.rulesets) || self.action == 'skip'"
            - message: "rules: is only for action skip; remove it or change the action"
              rule: "!has(self.rules) || self.action == 'skip'"
            - message: "logging: is only for action skip; remove it or change the action"
              rule: "!has(self.logging) || self.action == 'skip'"
            - message: "action: skip needs something to skip; set ruleset, phase, phases, products, rulesets or rules"
              rule: self.action != 'skip' || has(self.phase) || has(self.phases) || has(self.products) || has(self.ruleset) || has(self.rulesets) || has(self.rules)
            - message: "phase: cannot be combined with phases; remove one of the two"
              rule: "!has(self.phase) || !has(self.phases)"
            - message: "phase: cannot be combined with ruleset; remove one of the two"
              rule: "!has(self.phase) || !has(self.ruleset)"
            - message: "rulesets: cannot be combined with ruleset; remove one of the two"
              rule: "!has(self.rulesets) || !has(self.ruleset)"
            - message: "rulesets: cannot be combined with phases; remove one of the two"
              rule: "!has(self.rulesets) || !has(self.phases)"
            - message: "id: goes with action execute; set it for that action, and for no other"
              rule: has(self.id) == (self.action == 'execute')
          status:
            default:
              observedGeneration: -1
            description: The observed state of the WAFCustomRule.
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
