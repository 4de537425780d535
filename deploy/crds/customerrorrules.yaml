# Generated from kinds/custom_error_rule.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/custom_error_rule.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: customerrorrules.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: CustomErrorRule
    listKind: CustomErrorRuleList
    plural: customerrorrules
    shortNames:
    - cferror
    singular: customerrorrule
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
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
        description: A CustomErrorRule is one of a zone's custom error rules (phase `http_custom_errors`). It replaces matching error responses of the origin or of Cloudflare. It needs a paid plan.
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`CustomErrorRule`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the CustomErrorRule.
            properties:
              assetName:
                description: Name of an existing custom error asset to use as the body.
                maxLength: 1024
                minLength: 1
                type: string
              content:
                description: Body of the response.
                maxLength: 10240
                minLength: 1
                type: string
              contentType:
                default: text/html
                description: Media type of the response.
                enum:
                - text/html
                - text/plain
                - application/json
                - text/xml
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
              statusCode:
                description: HTTP status of the response. If unset, the original status is kept.
                format: int32
                maximum: 999
                minimum: 400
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
                    - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                      rule: self == oldSelf
                required:
                - name
                type: object
            required:
            - expression
            - zoneRef
            type: object
            x-kubernetes-validations:
            - message: "content: set exactly one of content and assetName"
              rule: has(self.content) != has(self.assetName)
          status:
            default:
              observedGeneration: -1
            description: The observed state of the CustomErrorRule.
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
