# Generated from kinds/api_token.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/api_token.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: apitokens.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: APIToken
    listKind: APITokenList
    plural: apitokens
    shortNames:
    - cftoken
    singular: apitoken
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.credentialsSecretName
      name: Secret
      type: string
    - jsonPath: .status.cloudflareMetadata.expiresAt
      name: Expires
      type: string
    - jsonPath: .status.cloudflareMetadata.tokenID
      name: Token ID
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
        description: An APIToken gives an application a Cloudflare token or S3 keys (docs/api-tokens.md) with only the rights that it names. The account's `spec.tokenGrants` must grant each of them to the namespace. `Ready` is true when the Secret holds a token that matches the spec.
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`APIToken`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the APIToken.
            properties:
              accountPermissions:
                description: Permissions on the whole account, such as `Workers Scripts Read`. Those that manage tokens or members are always refused.
                items:
                  maxLength: 128
                  minLength: 1
                  type: string
                maxItems: 64
                minItems: 1
                type: array
                x-kubernetes-list-type: set
              accountRef:
                description: Reference to the CloudflareAccount whose token creates this one, and whose `tokenGrants` apply.
                properties:
                  name:
                    description: Name of the CloudflareAccount.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which locks out every client that uses the token. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                      rule: self == oldSelf
                required:
                - name
                type: object
              allZonesPermissions:
                description: Permissions on every zone of the account, including those added later. Only a grant's `allZonesPermissions` allows them.
                items:
                  maxLength: 128
                  minLength: 1
                  type: string
                maxItems: 64
                minItems: 1
                type: array
                x-kubernetes-list-type: set
              allowedIPs:
                description: The addresses and networks from which the token works. If unset, it works from anywhere.
                items:
                  maxLength: 49
                  minLength: 2
                  type: string
                maxItems: 64
                minItems: 1
                type: array
                x-kubernetes-list-type: set
              buckets:
                description: Access to the objects of R2 buckets through the S3 API. The buckets must be in one jurisdiction.
                items:
                  properties:
                    access:
                      description: Whether the token may also write and delete objects.
                      enum:
                      - ReadOnly
                      - ReadWrite
                      type: string
                    bucketRef:
                      description: An R2Bucket in this namespace.
                      properties:
                        name:
                          description: Name of the R2Bucket.
                          maxLength: 253
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                  required:
                  - access
                  - bucketRef
                  type: object
                maxItems: 64
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              credentialsSecretRef:
                description: The Secret that kflare creates in the resource's namespace for the token. Defaults to the name of the resource. If you change it, kflare moves the token and deletes the previous Secret.
                properties:
                  name:
                    description: Name of the Secret.
                    maxLength: 253
                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                    type: string
                    x-kubernetes-validations:
                    - message: "name: must be a Secret name of lowercase letters, digits, - and ."
                      rule: self.matches("^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$")
                required:
                - name
                type: object
              duration:
                description: How long each token is valid, at least `10m`. kflare replaces it when a third of that time is left. If unset, it does not expire.
                maxLength: 18
                pattern: ^([0-9]{1,5}[hms]){1,3}$
                type: string
                x-kubernetes-validations:
                - message: "duration: must be a duration in hours, minutes or seconds, such as 2160h"
                  rule: self.matches("^([0-9]{1,5}[hms]){1,3}$")
              expiresOn:
                description: The time at which access ends for good. No token is valid or is made after it.
                format: date-time
                maxLength: 40
                type: string
              rotation:
                description: Replaces the token with a new one.
                properties:
                  overlap:
                    description: How long the previous token keeps working after it is replaced. Defaults to `24h`. Use `0s` for a token that has leaked.
                    maxLength: 18
                    pattern: ^([0-9]{1,5}[hms]){1,3}$
                    type: string
                    x-kubernetes-validations:
                    - message: "overlap: must be a duration in hours, minutes or seconds, such as 24h"
                      rule: self.matches("^([0-9]{1,5}[hms]){1,3}$")
                  request:
                    description: Raise this number above `status.lastRotationRequest` to replace the token once.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                type: object
              zones:
                description: Permissions on zones. Each covers the whole zone, because Cloudflare has no smaller scope.
                items:
                  properties:
                    name:
                      description: The zone's domain. It needs no Zone resource.
                      maxLength: 253
                      pattern: ^[a-z0-9-]+([.][a-z0-9-]+)+$
                      type: string
                      x-kubernetes-validations:
                      - message: "name: must be a domain in lowercase ASCII or Punycode, such as example.com"
                        rule: self.matches("^[a-z0-9-]+([.][a-z0-9-]+)+$")
                    permissions:
                      description: "Names of permission groups, such as `DNS Write`. The dashboard's `DNS: Edit` means the same."
                      items:
                        maxLength: 128
                        minLength: 1
                        type: string
                      maxItems: 64
                      minItems: 1
                      type: array
                      x-kubernetes-list-type: set
                    zoneRef:
                      description: A Zone in this namespace, instead of `name`.
                      properties:
                        name:
                          description: Name of the Zone.
                          maxLength: 253
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                  required:
                  - permissions
                  type: object
                  x-kubernetes-validations:
                  - message: "zoneRef: set exactly one of zoneRef and name"
                    rule: has(self.name) != has(self.zoneRef)
                maxItems: 64
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
            required:
            - accountRef
            type: object
            x-kubernetes-validations:
            - message: "spec: a token needs at least one right; set zones, allZonesPermissions, buckets or accountPermissions"
              rule: has(self.zones) || has(self.allZonesPermissions) || has(self.buckets) || has(self.accountPermissions)
          status:
            default:
              observedGeneration: -1
            description: The observed state of the APIToken.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it. By default, deleting this resource keeps an adopted object.
                type: string
              cloudflareMetadata:
                description: The token in the Secret, as last seen in Cloudflare.
                properties:
                  expiresAt:
                    description: The time at which the token expires.
                    type: string
                  tokenID:
                    description: ID of the token, which is also its S3 access key ID.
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
              credentialsSecretName:
                description: Name of the Secret in which kflare last saw the token.
                type: string
              lastRotationRequest:
                description: The highest `spec.rotation.request` that needs no further rotation.
                format: int64
                type: integer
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
