# Generated from kinds/r2_bucket.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/r2_bucket.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: r2buckets.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: R2Bucket
    listKind: R2BucketList
    plural: r2buckets
    shortNames:
    - cfr2
    singular: r2bucket
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.jurisdiction
      name: Jurisdiction
      type: string
    - jsonPath: .status.cloudflareMetadata.bucketName
      name: Bucket
      type: string
    - jsonPath: .status.cloudflareMetadata.location
      name: Location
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
        description: An R2Bucket is a bucket in Cloudflare's object storage. kflare manages the bucket, and never reads, writes or deletes the objects in it. `Ready` is true when the bucket exists and has the settings in the spec.
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`R2Bucket`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the R2Bucket.
            properties:
              accountRef:
                description: Reference to the CloudflareAccount that the bucket belongs to.
                properties:
                  name:
                    description: Name of the CloudflareAccount.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which destroys its data, so Cloudflare allows it only for an empty bucket; kflare never empties one. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                      rule: self == oldSelf
                required:
                - name
                type: object
              cors:
                description: All CORS rules of the bucket. The first that matches applies. If this has never been set, kflare leaves the rules alone.
                items:
                  properties:
                    allowed:
                      description: The requests that browsers may make.
                      properties:
                        headers:
                          description: Request headers.
                          items:
                            maxLength: 2048
                            type: string
                          maxItems: 1000
                          type: array
                          x-kubernetes-list-type: set
                        methods:
                          description: HTTP methods.
                          items:
                            enum:
                            - GET
                            - PUT
                            - POST
                            - DELETE
                            - HEAD
                            type: string
                          maxItems: 5
                          minItems: 1
                          type: array
                          x-kubernetes-list-type: set
                        origins:
                          description: Origins without a path, such as `https://example.com`, or `*`.
                          items:
                            maxLength: 2048
                            type: string
                          maxItems: 1000
                          minItems: 1
                          type: array
                          x-kubernetes-list-type: set
                      required:
                      - methods
                      - origins
                      type: object
                    exposeHeaders:
                      description: The response headers that scripts may read, such as `ETag`.
                      items:
                        maxLength: 2048
                        type: string
                      maxItems: 1000
                      type: array
                      x-kubernetes-list-type: set
                    id:
                      description: A name for the rule.
                      maxLength: 255
                      type: string
                    maxAgeSeconds:
                      description: How long browsers may cache a preflight response.
                      format: int32
                      maximum: 2147483647
                      minimum: 0
                      type: integer
                  required:
                  - allowed
                  type: object
                maxItems: 100
                type: array
                x-kubernetes-list-type: atomic
              jurisdiction:
                default: default
                description: The jurisdiction in which the bucket's objects are stored and processed.
                enum:
                - default
                - eu
                - us
                - fedramp
                - fedramp-high
                type: string
                x-kubernetes-validations:
                - message: "jurisdiction: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which destroys its data, so Cloudflare allows it only for an empty bucket; kflare never empties one. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                  rule: self == oldSelf
              lifecycle:
                description: All lifecycle rules of the bucket. If this has never been set, kflare leaves the rules alone. Cloudflare's `Default Multipart Abort Rule` stays, unless you list a rule with that `id`.
                items:
                  properties:
                    abortMultipartUploadsTransition:
                      description: Aborts unfinished multipart uploads.
                      properties:
                        condition:
                          description: When it happens.
                          properties:
                            maxAge:
                              description: Age of the upload in seconds.
                              format: int64
                              maximum: 315360000000
                              minimum: 0
                              type: integer
                            type:
                              description: The type of the condition.
                              enum:
                              - Age
                              type: string
                          required:
                          - maxAge
                          - type
                          type: object
                      required:
                      - condition
                      type: object
                    conditions:
                      description: The objects and uploads that the rule applies to.
                      properties:
                        prefix:
                          description: The start of their keys. The empty string selects the whole bucket, so a deletion in an existing bucket then needs a confirmation (docs/deletion.md#confirm-an-expiry).
                          maxLength: 1024
                          type: string
                      required:
                      - prefix
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    deleteObjectsTransition:
                      description: Makes Cloudflare delete the objects, including those that exist already.
                      properties:
                        condition:
                          description: When it happens.
                          properties:
                            date:
                              description: "For `Date`: a time such as `2030-01-01T00:00:00Z`. It also applies to objects written later."
                              format: date-time
                              maxLength: 40
                              type: string
                            maxAge:
                              description: "For `Age`: the age of the object in seconds. One day is 86400."
                              format: int64
                              maximum: 315360000000
                              minimum: 0
                              type: integer
                            type:
                              description: The type of the condition.
                              enum:
                              - Age
                              - Date
                              type: string
                          required:
                          - type
                          type: object
                          x-kubernetes-validations:
                          - message: "type: set only maxAge with Age, and only date with Date"
                            rule: has(self.maxAge) == (self.type == 'Age') && has(self.date) == (self.type == 'Date')
                          - message: "maxAge: counts seconds and must be at least 3600; multiply days by 86400"
                            rule: "!has(self.maxAge) || self.maxAge >= 3600"
                      required:
                      - condition
                      type: object
                    enabled:
                      description: Whether the rule is in effect.
                      type: boolean
                    id:
                      description: A unique name for the rule.
                      maxLength: 255
                      minLength: 1
                      type: string
                    storageClassTransitions:
                      description: Moves the objects to another storage class.
                      items:
                        properties:
                          condition:
                            description: When it happens.
                            properties:
                              date:
                                description: "For `Date`: a time such as `2030-01-01T00:00:00Z`. It also applies to objects written later."
                                format: date-time
                                maxLength: 40
                                type: string
                              maxAge:
                                description: "For `Age`: the age of the object in seconds. One day is 86400."
                                format: int64
                                maximum: 315360000000
                                minimum: 0
                                type: integer
                              type:
                                description: The type of the condition.
                                enum:
                                - Age
                                - Date
                                type: string
                            required:
                            - type
                            type: object
                            x-kubernetes-validations:
                            - message: "type: set only maxAge with Age, and only date with Date"
                              rule: has(self.maxAge) == (self.type == 'Age') && has(self.date) == (self.type == 'Date')
                          storageClass:
                            description: The new storage class.
                            enum:
                            - InfrequentAccess
                            type: string
                        required:
                        - condition
                        - storageClass
                        type: object
                      maxItems: 10
                      type: array
                      x-kubernetes-list-type: atomic
                  required:
                  - conditions
                  - enabled
                  - id
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
                maxItems: 1000
                type: array
                x-kubernetes-list-map-keys:
                - id
                x-kubernetes-list-type: map
              locationHint:
                description: The region in which to create the bucket. A jurisdiction takes precedence.
                enum:
                - apac
                - eeur
                - enam
                - weur
                - wnam
                - oc
                type: string
              name:
                description: "Name of the bucket, unique in the account and jurisdiction: 3 to 63 lowercase letters, digits and hyphens."
                maxLength: 63
                pattern: ^[a-z0-9][a-z0-9-]{1,61}[a-z0-9]$
                type: string
                x-kubernetes-validations:
                - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which destroys its data, so Cloudflare allows it only for an empty bucket; kflare never empties one. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                  rule: self == oldSelf
                - message: "name: must be 3 to 63 lowercase letters, digits and -, starting and ending with a letter or digit"
                  rule: self.matches("^[a-z0-9][a-z0-9-]{1,61}[a-z0-9]$")
              r2Dev:
                description: Whether anyone can read the bucket's objects at its `r2.dev` address, where no Access application or WAF rule applies. If this has never been set, kflare leaves the address alone, and warns while it is on.
                type: boolean
              storageClass:
                description: The storage class of new objects. A new bucket has `Standard`.
                enum:
                - Standard
                - InfrequentAccess
                type: string
            required:
            - accountRef
            - name
            type: object
          status:
            default:
              observedGeneration: -1
            description: The observed state of the R2Bucket.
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
                description: The bucket as last seen in Cloudflare.
                properties:
                  bucketName:
                    description: Name of the bucket.
                    type: string
                  creationDate:
                    description: The time at which the bucket was created.
                    type: string
                  location:
                    description: The region that stores the bucket.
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
