# Generated from kinds/ip_list.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/ip_list.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: iplists.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: IPList
    listKind: IPListList
    plural: iplists
    shortNames:
    - cfiplist
    singular: iplist
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.name
      name: Name
      type: string
    - jsonPath: .status.cloudflareMetadata.listID
      name: List ID
      priority: 1
      type: string
    - jsonPath: .status.cloudflareMetadata.numItems
      name: Items
      type: integer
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
        description: An IPList is a list of IP addresses and ranges that rule expressions can use as `$name`. Cloudflare replaces the items asynchronously and all at once. `Ready` is true when the list holds exactly the items in the spec. Without `items`, another tool can fill the list. An account without a paid zone can have one IP list.
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`IPList`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the IPList.
            properties:
              accountRef:
                description: Reference to the CloudflareAccount that the list belongs to.
                properties:
                  name:
                    description: Name of the CloudflareAccount.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                      rule: self == oldSelf
                required:
                - name
                type: object
              description:
                description: A description, shown in the dashboard.
                maxLength: 500
                type: string
              items:
                description: The addresses and ranges. kflare removes any other item. If this has never been set, kflare leaves the items alone. Order and notation do not matter, and an address may appear only once in any notation.
                items:
                  properties:
                    comment:
                      description: A comment, shown in the dashboard.
                      maxLength: 500
                      type: string
                    ip:
                      description: "An IP address, or a range in CIDR notation: from /8 for IPv4 and from /12 for IPv6."
                      maxLength: 49
                      pattern: ^[0-9a-fA-F:.]+(/[0-9]{1,3})?$
                      type: string
                      x-kubernetes-validations:
                      - message: "ip: must be an IP address such as 192.0.2.1, or a range without host bits such as 192.0.2.0/24"
                        rule: "self.contains('/') ? isCIDR(self) && cidr(self) == cidr(self).masked() : isIP(self)"
                  required:
                  - ip
                  type: object
                maxItems: 100000
                type: array
                x-kubernetes-list-map-keys:
                - ip
                x-kubernetes-list-type: map
              name:
                description: "Name of the list, unique in the account: lowercase letters, digits and `_`."
                maxLength: 50
                pattern: ^[a-z0-9_]{1,50}$
                type: string
                x-kubernetes-validations:
                - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                  rule: self == oldSelf
                - message: "name: must be 1 to 50 lowercase letters, digits and _"
                  rule: self.matches("^[a-z0-9_]{1,50}$")
            required:
            - accountRef
            - name
            type: object
          status:
            default:
              observedGeneration: -1
            description: The observed state of the IPList.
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
                description: The list as last seen in Cloudflare.
                properties:
                  listID:
                    description: ID of the list.
                    type: string
                  numItems:
                    description: The number of items.
                    format: int64
                    type: integer
                  operationID:
                    description: ID of the operation that is replacing the items, while it runs.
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
              operationGeneration:
                description: The generation whose items the running operation writes.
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
