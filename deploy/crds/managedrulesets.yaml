# Generated from kinds/managed_ruleset.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/managed_ruleset.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: managedrulesets.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: ManagedRuleset
    listKind: ManagedRulesetList
    plural: managedrulesets
    shortNames:
    - cfmanaged
    singular: managedruleset
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.id
      name: Ruleset
      priority: 1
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
        description: A ManagedRuleset runs the latest version of one of Cloudflare's managed WAF rulesets on the requests that match its expression. It is an `execute` rule in the phase `http_request_firewall_managed`. A zone can deploy each ruleset once. If another rule already deploys it, the resource reports `RulesetConflict`.
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`ManagedRuleset`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the ManagedRuleset.
            properties:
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
              id:
                description: ID of the managed ruleset. The Cloudflare Free Managed Ruleset is `77454fe2d30c4220b5701f6fdfb893ba`. Paid plans also have the Cloudflare Managed Ruleset, `efb7b8c949ac4650a09736fc376e9aee`, and the OWASP Core Ruleset, `4814384a9e5d4991b9815dcfc25d2f1f`. `GET /zones/ZONE_ID/rulesets` lists all.
                maxLength: 32
                pattern: ^[0-9a-f]{32}$
                type: string
                x-kubernetes-validations:
                - message: "id: must be 32 lower-case hexadecimal digits"
                  rule: self.matches("^[0-9a-f]{32}$")
              matchedData:
                description: Logs the encrypted part of a request that matched a rule. Needs an Enterprise plan.
                properties:
                  publicKey:
                    description: The public key to encrypt with.
                    maxLength: 4096
                    minLength: 1
                    type: string
                required:
                - publicKey
                type: object
              overrides:
                description: Changes to the ruleset's defaults. A rule's override takes precedence over its category's, and that over the whole ruleset's.
                properties:
                  action:
                    description: The action to use for all rules. `log` needs an Enterprise plan.
                    enum:
                    - block
                    - challenge
                    - js_challenge
                    - managed_challenge
                    - log
                    type: string
                  categories:
                    description: Overrides for the rules in a category. They are sent in this order.
                    items:
                      properties:
                        action:
                          description: The action to use for the category's rules. `log` needs an Enterprise plan.
                          enum:
                          - block
                          - challenge
                          - js_challenge
                          - managed_challenge
                          - log
                          type: string
                        category:
                          description: Name of the category (tag), such as `wordpress`.
                          maxLength: 256
                          minLength: 1
                          type: string
                        enabled:
                          description: Turns the category's rules on or off.
                          type: boolean
                        sensitivityLevel:
                          description: The sensitivity of the category's rules, in rulesets that have one. `eoff` means essentially off.
                          enum:
                          - default
                          - medium
                          - low
                          - eoff
                          type: string
                      required:
                      - category
                      type: object
                      x-kubernetes-validations:
                      - message: "categories: an entry overrides nothing; set action, enabled or sensitivityLevel"
                        rule: has(self.action) || has(self.enabled) || has(self.sensitivityLevel)
                    maxItems: 1000
                    minItems: 1
                    type: array
                    x-kubernetes-list-map-keys:
                    - category
                    x-kubernetes-list-type: map
                  enabled:
                    description: Turns all rules on or off.
                    type: boolean
                  rules:
                    description: Overrides for single rules. They are sent in this order.
                    items:
                      properties:
                        action:
                          description: The action to use for the rule. `log` needs an Enterprise plan.
                          enum:
                          - block
                          - challenge
                          - js_challenge
                          - managed_challenge
                          - log
                          type: string
                        enabled:
                          description: Turns the rule on or off.
                          type: boolean
                        id:
                          description: ID of the rule in the managed ruleset.
                          maxLength: 32
                          pattern: ^[0-9a-f]{32}$
                          type: string
                          x-kubernetes-validations:
                          - message: "id: must be 32 lower-case hexadecimal digits"
                            rule: self.matches("^[0-9a-f]{32}$")
                        scoreThreshold:
                          description: The anomaly score at which the rule triggers, in the OWASP ruleset. Needs a paid plan.
                          format: int64
                          minimum: 0
                          type: integer
                        sensitivityLevel:
                          description: The sensitivity of the rule, in rulesets that have one. `eoff` means essentially off.
                          enum:
                          - default
                          - medium
                          - low
                          - eoff
                          type: string
                      required:
                      - id
                      type: object
                      x-kubernetes-validations:
                      - message: "rules: an entry overrides nothing; set action, enabled, sensitivityLevel or scoreThreshold"
                        rule: has(self.action) || has(self.enabled) || has(self.sensitivityLevel) || has(self.scoreThreshold)
                    maxItems: 5000
                    minItems: 1
                    type: array
                    x-kubernetes-list-map-keys:
                    - id
                    x-kubernetes-list-type: map
                  sensitivityLevel:
                    description: The sensitivity of all rules, in rulesets that have one. `eoff` means essentially off. A Free zone refuses it.
                    enum:
                    - default
                    - medium
                    - low
                    - eoff
                    type: string
                type: object
                x-kubernetes-validations:
                - message: "overrides: is empty; set action, enabled, sensitivityLevel, categories or rules"
                  rule: has(self.action) || has(self.enabled) || has(self.sensitivityLevel) || has(self.categories) || has(self.rules)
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
              zoneRef:
                description: Reference to the Zone that the rule belongs to.
                properties:
                  name:
                    description: Name of the Zone.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which stops the ruleset, unless that empties the phase and Cloudflare runs the ruleset by default. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                      rule: self == oldSelf
                required:
                - name
                type: object
            required:
            - expression
            - id
            - zoneRef
            type: object
          status:
            default:
              observedGeneration: -1
            description: The observed state of the ManagedRuleset.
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
