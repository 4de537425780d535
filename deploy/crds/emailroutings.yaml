# Generated from kinds/email_routing.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/email_routing.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: emailroutings.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: EmailRouting
    listKind: EmailRoutingList
    plural: emailroutings
    shortNames:
    - cfemail
    singular: emailrouting
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.state
      name: State
      type: string
    - jsonPath: .spec.zoneRef.name
      name: Zone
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
        description: An EmailRouting makes Cloudflare receive a zone's mail, for which Cloudflare adds its MX, SPF and DKIM records. It reports `UpdateBlocked` while the zone has another provider's MX records or an SPF record that Cloudflare would replace. Deleting the resource leaves routing on.
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`EmailRouting`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the EmailRouting.
            properties:
              catchAll:
                description: The rule for mail that no other rule matches.
                properties:
                  actions:
                    description: What happens to the mail.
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
                  enabled:
                    default: true
                    description: Whether the rule applies. Without it, such mail is rejected.
                    type: boolean
                  name:
                    description: Name of the rule.
                    maxLength: 256
                    type: string
                type: object
                x-kubernetes-preserve-unknown-fields: true
              enabled:
                default: true
                description: Whether Cloudflare receives the zone's mail. `false` removes its MX and SPF records, which stops the mail.
                type: boolean
              skipWizard:
                description: Hides the dashboard's setup guide.
                type: boolean
              supportSubaddress:
                description: Whether a rule for `name@` also matches `name+tag@`.
                type: boolean
              zoneRef:
                description: Reference to the Zone to configure, in the same namespace.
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
            - zoneRef
            type: object
            x-kubernetes-preserve-unknown-fields: true
            x-kubernetes-validations:
            - message: "catchAll: add actions, or set catchAll.enabled to false"
              rule: "!has(self.catchAll) || !self.catchAll.enabled || has(self.catchAll.actions)"
          status:
            default:
              observedGeneration: -1
            description: The observed state of the EmailRouting.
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
                description: The zone that this resource configures.
                properties:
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
              state:
                description: "The state of the zone's mail records: `ready`, `unconfigured`, `misconfigured`, `misconfigured/locked` or `unlocked`."
                type: string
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
