# Generated from kinds/zone.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/zone.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: zones.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: Zone
    listKind: ZoneList
    plural: zones
    shortNames:
    - cfzone
    singular: zone
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.name
      name: Domain
      type: string
    - jsonPath: .status.cloudflareMetadata.zoneID
      name: Zone ID
      priority: 1
      type: string
    - jsonPath: .status.cloudflareMetadata.plan
      name: Plan
      type: string
    - jsonPath: .status.cloudflareMetadata.status
      name: CF Status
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
        description: A Zone is a domain whose DNS is served by Cloudflare. kflare creates the zone or adopts an existing one. `Ready` is true when the zone matches the spec. The `CF Status` column is `pending` until the registrar delegates the domain to Cloudflare's name servers, and `active` after that.
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`Zone`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the Zone.
            properties:
              accountRef:
                description: Reference to the CloudflareAccount that the zone belongs to.
                properties:
                  name:
                    description: Name of the CloudflareAccount.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which also deletes everything in the zone, including settings, certificates and products that kflare has no kind for. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                      rule: self == oldSelf
                required:
                - name
                type: object
              allowedReferences:
                description: Lets a tenant's DNSRecords, WorkerRoutes, custom domains and EmailRoutingRules use this Zone through `zoneRef.namespace`. One entry must allow both their namespace and their hostname. The entries also admit the hostnames of AccessApplications. A namespace that is no tenant and may use the Zone's account needs no entry. If the account admits every namespace, this list still refuses a new `zoneRef` that it does not allow.
                items:
                  properties:
                    hostnames:
                      description: The hostnames that these namespaces may use, in full. `*.team.example.com` covers every name below `team.example.com`, but not that name itself.
                      items:
                        maxLength: 253
                        minLength: 1
                        pattern: ^(\*\.)?[A-Za-z0-9_-]+(\.[A-Za-z0-9_-]+)*$
                        type: string
                      maxItems: 64
                      minItems: 1
                      type: array
                      x-kubernetes-list-type: set
                    namespaces:
                      description: "The namespaces that may use the hostnames: those listed in `names` or matching `selector`."
                      properties:
                        from:
                          description: "`All` allows every namespace. `Selector` requires `selector`, and can be omitted."
                          enum:
                          - All
                          - Selector
                          type: string
                        names:
                          description: Names of the allowed namespaces.
                          items:
                            maxLength: 63
                            minLength: 1
                            type: string
                          maxItems: 256
                          type: array
                          x-kubernetes-list-type: set
                        selector:
                          description: Label selector for the allowed namespaces. Both `matchLabels` and `matchExpressions` must match. An empty selector matches every namespace.
                          properties:
                            matchExpressions:
                              description: Label selector requirements. A namespace must meet all of them.
                              items:
                                properties:
                                  key:
                                    description: Label key that the requirement applies to.
                                    maxLength: 317
                                    minLength: 1
                                    type: string
                                  operator:
                                    description: Operator that relates the label to `values`.
                                    enum:
                                    - In
                                    - NotIn
                                    - Exists
                                    - DoesNotExist
                                    type: string
                                  values:
                                    description: Label values. Required for `In` and `NotIn`, and must be empty otherwise.
                                    items:
                                      maxLength: 63
                                      type: string
                                    maxItems: 64
                                    type: array
                                    x-kubernetes-list-type: atomic
                                required:
                                - key
                                - operator
                                type: object
                                x-kubernetes-validations:
                                - message: "values: must not be empty for In and NotIn, and must be empty for Exists and DoesNotExist"
                                  rule: "self.operator in ['In', 'NotIn'] ? (has(self.values) && size(self.values) > 0) : (!has(self.values) || size(self.values) == 0)"
                              maxItems: 64
                              type: array
                              x-kubernetes-list-type: atomic
                            matchLabels:
                              additionalProperties:
                                maxLength: 63
                                type: string
                              description: Labels that a namespace must have, with these values.
                              maxProperties: 64
                              type: object
                          type: object
                      type: object
                      x-kubernetes-validations:
                      - message: "namespaces: must have names or selector; set one of them, or set from: All"
                        rule: has(self.from) || has(self.names) || has(self.selector)
                      - message: "from: Selector needs selector, and All allows neither names nor selector; correct or omit from"
                        rule: "!has(self.from) || (self.from == 'All' ? !has(self.names) && !has(self.selector) : has(self.selector))"
                  required:
                  - hostnames
                  - namespaces
                  type: object
                maxItems: 64
                type: array
                x-kubernetes-list-type: atomic
              name:
                description: Domain name of the zone, in Unicode or punycode (`xn--`).
                maxLength: 253
                minLength: 4
                type: string
                x-kubernetes-validations:
                - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which also deletes everything in the zone, including settings, certificates and products that kflare has no kind for. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                  rule: self == oldSelf
                - message: "name: must be a domain such as example.com; use at least two dot-separated labels of letters, digits and inner hyphens, and a last label that is not numeric"
                  rule: self.matches('^([^\\x00-\\x2F\\x3A-\\x40\\x5B-\\x60\\x7B-\\x7F]([^\\x00-\\x2C\\x2E\\x2F\\x3A-\\x40\\x5B-\\x60\\x7B-\\x7F]*[^\\x00-\\x2F\\x3A-\\x40\\x5B-\\x60\\x7B-\\x7F])?\\.)+[^\\x00-\\x40\\x5B-\\x60\\x7B-\\x7F]([^\\x00-\\x2C\\x2E\\x2F\\x3A-\\x40\\x5B-\\x60\\x7B-\\x7F]*[^\\x00-\\x2F\\x3A-\\x40\\x5B-\\x60\\x7B-\\x7F])\\.?$')
              plan:
                description: Cloudflare plan of the zone. Setting or changing it affects your Cloudflare bill. If unset, kflare leaves the current plan unchanged, even if the field was set earlier.
                enum:
                - free
                - pro
                - business
                - enterprise
                - lite
                - pro_plus
                - partners_free
                - partners_pro
                - partners_business
                - partners_enterprise
                type: string
              type:
                description: DNS setup of the zone. With `full`, Cloudflare serves the domain's DNS. With `partial`, another provider serves it and points individual hosts to Cloudflare with CNAME records. With `secondary`, Cloudflare transfers the records from your primary name server. If unset, a new zone gets `full`, and an existing one keeps its setup.
                enum:
                - full
                - partial
                - secondary
                type: string
            required:
            - accountRef
            - name
            type: object
          status:
            default:
              observedGeneration: -1
            description: The observed state of the Zone.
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
                description: Details of the zone as reported by Cloudflare.
                properties:
                  nameServers:
                    description: Cloudflare name servers to configure at the domain's registrar.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  pendingPlan:
                    description: Plan that the zone is switching to. Set only while a plan change is pending.
                    type: string
                  plan:
                    description: Current plan of the zone.
                    type: string
                  status:
                    description: "Status of the zone in Cloudflare: `initializing`, `pending`, `active` or `moved`."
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
    selectableFields:
    - jsonPath: .spec.name
    served: true
    storage: true
    subresources:
      status: {}
