# Generated from kinds/transform_rule.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/transform_rule.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: transformrules.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: TransformRule
    listKind: TransformRuleList
    plural: transformrules
    shortNames:
    - cftransform
    singular: transformrule
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.type
      name: Type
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
        description: "A TransformRule rewrites the URL of matching requests, or changes their request or response headers. Each `type` has its own phase, and therefore its own order: `http_request_transform`, `http_request_late_transform` and `http_response_headers_transform`. A Free zone can have 10 transform rules of all types together."
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`TransformRule`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the TransformRule.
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
              headers:
                description: "For `requestHeaders` and `responseHeaders`: the headers to change, in any order. Cloudflare allows 30 in one rule."
                items:
                  properties:
                    expression:
                      description: An expression that computes the value.
                      maxLength: 16384
                      minLength: 1
                      type: string
                    name:
                      description: Name of the header.
                      maxLength: 256
                      minLength: 1
                      type: string
                    operation:
                      description: "`set` replaces the header, and `remove` deletes it. `add` keeps existing headers of that name, and is only for responses."
                      enum:
                      - add
                      - set
                      - remove
                      type: string
                    value:
                      description: A fixed value.
                      maxLength: 16384
                      minLength: 1
                      type: string
                  required:
                  - name
                  - operation
                  type: object
                  x-kubernetes-validations:
                  - message: "operation: add and set need a value; set exactly one of value and expression"
                    rule: self.operation == 'remove' || has(self.value) != has(self.expression)
                  - message: "operation: remove takes no value; remove value and expression"
                    rule: self.operation != 'remove' || !has(self.value) && !has(self.expression)
                maxItems: 64
                minItems: 1
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
                x-kubernetes-validations:
                - message: "headers: two names differ only in case; list each header once"
                  rule: self.all(a, self.exists_one(b, a.name.lowerAscii() == b.name.lowerAscii()))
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
              type:
                description: What the rule changes.
                enum:
                - urlRewrite
                - requestHeaders
                - responseHeaders
                type: string
                x-kubernetes-validations:
                - message: "type: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                  rule: self == oldSelf
              uri:
                description: "For `urlRewrite`: the parts of the URL to replace. The client does not see the new URL."
                properties:
                  path:
                    description: The new path.
                    properties:
                      expression:
                        description: An expression that computes the path.
                        maxLength: 16384
                        minLength: 1
                        type: string
                      value:
                        description: A fixed path, starting with `/`.
                        maxLength: 16384
                        minLength: 1
                        pattern: ^/
                        type: string
                        x-kubernetes-validations:
                        - message: "value: must be a path that starts with /"
                          rule: self.matches("^/")
                    type: object
                    x-kubernetes-validations:
                    - message: "path: set exactly one of value and expression"
                      rule: has(self.value) != has(self.expression)
                  query:
                    description: The new query string.
                    properties:
                      expression:
                        description: An expression that computes the query string.
                        maxLength: 16384
                        minLength: 1
                        type: string
                      value:
                        description: A fixed query string, without `?`. An empty one removes the query.
                        maxLength: 16384
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - message: "query: set exactly one of value and expression"
                      rule: has(self.value) != has(self.expression)
                type: object
                x-kubernetes-validations:
                - message: "uri: is empty; set path, query or both"
                  rule: has(self.path) || has(self.query)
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
            - expression
            - type
            - zoneRef
            type: object
            x-kubernetes-validations:
            - message: "type: urlRewrite changes only the URL; set uri, and do not set headers"
              rule: self.type != 'urlRewrite' || has(self.uri) && !has(self.headers)
            - message: "type: requestHeaders and responseHeaders change only headers; set headers, and do not set uri"
              rule: self.type == 'urlRewrite' || has(self.headers) && !has(self.uri)
            - message: "headers: operation add is only for responseHeaders; use set"
              rule: self.type != 'requestHeaders' || !has(self.headers) || self.headers.all(h, h.operation != 'add')
          status:
            default:
              observedGeneration: -1
            description: The observed state of the TransformRule.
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
