# Generated from kinds/d1_database.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/d1_database.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: d1databases.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: D1Database
    listKind: D1DatabaseList
    plural: d1databases
    shortNames:
    - cfd1
    singular: d1database
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.name
      name: Name
      type: string
    - jsonPath: .status.cloudflareMetadata.databaseID
      name: Database ID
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
        description: A D1Database is a SQL database that Workers can bind. kflare manages the database, but not its tables or rows. `Ready` is true when the database exists.
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`D1Database`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the D1Database.
            properties:
              accountRef:
                description: Reference to the CloudflareAccount that the database belongs to.
                properties:
                  name:
                    description: Name of the CloudflareAccount.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which destroys its data: every table and row in the database. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                      rule: self == oldSelf
                required:
                - name
                type: object
              jurisdiction:
                description: The jurisdiction in which the data is stored and processed.
                enum:
                - eu
                - fedramp
                - us
                type: string
                x-kubernetes-validations:
                - message: "jurisdiction: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which destroys its data: every table and row in the database. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                  rule: self == oldSelf
              name:
                description: "Name of the database, unique in the account: letters, digits, `_` and `-`."
                pattern: ^[a-zA-Z0-9][a-zA-Z0-9_-]*$
                type: string
                x-kubernetes-validations:
                - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which destroys its data: every table and row in the database. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                  rule: self == oldSelf
                - message: "name: must be letters, digits, _ and -, starting with a letter or digit"
                  rule: self.matches("^[a-zA-Z0-9][a-zA-Z0-9_-]*$")
              primaryLocationHint:
                description: The region in which to create the database. A jurisdiction takes precedence.
                enum:
                - wnam
                - enam
                - weur
                - eeur
                - apac
                - oc
                type: string
              readReplication:
                description: Whether Cloudflare keeps read replicas in other regions. Setting it adds one API call to each drift check.
                enum:
                - auto
                - disabled
                type: string
            required:
            - accountRef
            - name
            type: object
            x-kubernetes-validations:
            - message: "jurisdiction: is immutable; delete and recreate the resource to add or remove it. That deletes its object in Cloudflare, which destroys its data: every table and row in the database. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
              rule: has(self.jurisdiction) == has(oldSelf.jurisdiction)
          status:
            default:
              observedGeneration: -1
            description: The observed state of the D1Database.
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
                description: The database as last seen in Cloudflare.
                properties:
                  databaseID:
                    description: ID of the database.
                    type: string
                  version:
                    description: Version of the database's storage system.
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
