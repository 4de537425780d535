# Generated from kinds/email_routing_rule.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/email_routing_rule.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: emailroutingrules.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: EmailRoutingRule
    listKind: EmailRoutingRuleList
    plural: emailroutingrules
    shortNames:
    - cfemailrule
    singular: emailroutingrule
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.address
      name: Address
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
        description: An EmailRoutingRule forwards the mail for one address of a zone, passes it to a Worker, or drops it. It takes effect while Email Routing is enabled for the zone. `Ready` is true when the rule matches the spec.
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`EmailRoutingRule`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the EmailRoutingRule.
            properties:
              actions:
                description: What to do with the mail. Cloudflare allows one action.
                items:
                  properties:
                    addressRef:
                      description: An EmailRoutingAddress in the same namespace, instead of `value`.
                      properties:
                        name:
                          description: Name of the EmailRoutingAddress.
                          maxLength: 253
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                    type:
                      description: The action.
                      enum:
                      - forward
                      - worker
                      - drop
                      type: string
                    value:
                      description: One confirmed address, or the name of one Worker that no other namespace manages.
                      items:
                        maxLength: 90
                        minLength: 1
                        type: string
                      maxItems: 1
                      minItems: 1
                      type: array
                      x-kubernetes-list-type: atomic
                    workerScriptRef:
                      description: A WorkerScript in the same namespace, instead of `value`.
                      properties:
                        name:
                          description: Name of the WorkerScript.
                          maxLength: 253
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                  required:
                  - type
                  type: object
                  x-kubernetes-validations:
                  - message: "actions: forward needs exactly one of value and addressRef"
                    rule: self.type != 'forward' || has(self.value) != has(self.addressRef) && !has(self.workerScriptRef)
                  - message: "actions: worker needs exactly one of value and workerScriptRef"
                    rule: self.type != 'worker' || has(self.value) != has(self.workerScriptRef) && !has(self.addressRef)
                  - message: "actions: drop has no destination; remove it, or change the type"
                    rule: self.type != 'drop' || !(has(self.value) || has(self.addressRef) || has(self.workerScriptRef))
                maxItems: 1
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              address:
                description: The recipient to match, in the zone or in one of its subdomains.
                maxLength: 90
                pattern: ^[^\s@*]+@[^\s@*]+$
                type: string
                x-kubernetes-validations:
                - message: "address: must be one full address, such as info@example.com; for all others, use catchAll of an EmailRouting"
                  rule: self.matches("^[^\\s@*]+@[^\\s@*]+$")
              enabled:
                default: true
                description: Whether the rule applies.
                type: boolean
              name:
                description: A description of the rule.
                maxLength: 256
                type: string
              priority:
                description: The rule's priority in Cloudflare.
                format: int32
                maximum: 2147483646
                minimum: 0
                type: integer
              zoneRef:
                description: Reference to the Zone that the address belongs to.
                properties:
                  name:
                    description: Name of the Zone.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which leaves the address's mail to the catch-all, or makes it bounce. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                      rule: self == oldSelf
                  namespace:
                    description: Namespace of the Zone, if it is not this resource's. The Zone's `allowedReferences` must allow this namespace and the address's domain.
                    maxLength: 63
                    minLength: 1
                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                    type: string
                    x-kubernetes-validations:
                    - message: "namespace: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which leaves the address's mail to the catch-all, or makes it bounce. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                      rule: self == oldSelf
                    - message: "namespace: must be a namespace name, such as dns"
                      rule: self.matches("^[a-z0-9]([-a-z0-9]*[a-z0-9])?$")
                required:
                - name
                type: object
                x-kubernetes-validations:
                - message: "namespace: is immutable; delete and recreate the resource to add or remove it. That deletes its object in Cloudflare, which leaves the address's mail to the catch-all, or makes it bounce. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                  rule: has(self.__namespace__) == has(oldSelf.__namespace__)
            required:
            - actions
            - address
            - zoneRef
            type: object
            x-kubernetes-preserve-unknown-fields: true
          status:
            default:
              observedGeneration: -1
            description: The observed state of the EmailRoutingRule.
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
                description: The rule as last seen in Cloudflare.
                properties:
                  ruleID:
                    description: ID of the rule.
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
