# Generated from kinds/access_service_token.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/access_service_token.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: accessservicetokens.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: AccessServiceToken
    listKind: AccessServiceTokenList
    plural: accessservicetokens
    shortNames:
    - cfservicetoken
    singular: accessservicetoken
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.name
      name: Token
      type: string
    - jsonPath: .status.cloudflareMetadata.expiresAt
      name: Expires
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
        description: An AccessServiceToken lets a program pass Cloudflare Access, through a policy with the decision `non_identity`. `Ready` is true when the token matches the spec and, if kflare created it, the Secret holds its credentials.
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`AccessServiceToken`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the AccessServiceToken.
            properties:
              accountRef:
                description: Reference to the CloudflareAccount that the object belongs to.
                properties:
                  name:
                    description: Name of the CloudflareAccount.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which invalidates its client ID and secret, which locks out every client that uses them. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                      rule: self == oldSelf
                required:
                - name
                type: object
              allowedNamespaces:
                description: "The other namespaces that may use this resource, by reference or by ID: those in `names` or matching `selector`. For an AccessPolicy or AccessGroup, only tenants need an entry, unless the account admits every namespace and this field is set."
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
                - message: "allowedNamespaces: must have names or selector; set one of them, or omit allowedNamespaces"
                  rule: has(self.from) || has(self.names) || has(self.selector)
                - message: "from: Selector needs selector, and All allows neither names nor selector; correct or omit from"
                  rule: "!has(self.from) || (self.from == 'All' ? !has(self.names) && !has(self.selector) : has(self.selector))"
              credentialsSecretRef:
                description: The Secret that kflare creates in the resource's namespace for the credentials. Defaults to the name of the resource. If you change it, kflare moves the credentials and deletes the previous Secret.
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
                description: How long the token is valid, or `forever`. Cloudflare's default is `8760h`, a year. Any update may start this time again.
                maxLength: 32
                pattern: ^(forever|([0-9]+([.][0-9]+)?(ns|us|µs|ms|s|m|h))+)$
                type: string
                x-kubernetes-validations:
                - message: "duration: must be a duration in hours or smaller units, such as 720h, or forever"
                  rule: self.matches("^(forever|([0-9]+([.][0-9]+)?(ns|us|µs|ms|s|m|h))+)$")
              enabled:
                description: "`false` rejects the token's credentials until it is enabled again."
                type: boolean
              name:
                description: Name of the token. Changing it renames the token and keeps its credentials.
                maxLength: 255
                minLength: 1
                type: string
              renew:
                default: true
                description: Extends the token when a third of its duration is left, without changing its credentials. A token of less than ten minutes is not renewed, nor is an adopted one that has expired. `kflare export` sets this to `false`.
                type: boolean
              rotation:
                description: Replaces the client secret. The client ID stays the same.
                properties:
                  overlap:
                    description: How long the previous secret keeps working after a rotation. Defaults to `24h`. Use `0s` for a secret that has leaked.
                    maxLength: 18
                    pattern: ^([0-9]{1,5}[hms]){1,3}$
                    type: string
                    x-kubernetes-validations:
                    - message: "overlap: must be a duration in hours, minutes or seconds, such as 24h"
                      rule: self.matches("^([0-9]{1,5}[hms]){1,3}$")
                  request:
                    description: Raise this number above `status.lastRotationRequest` to rotate the secret once. Lowering it does nothing, and neither does the value with which a token is created or adopted.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                type: object
            required:
            - accountRef
            - name
            type: object
          status:
            default:
              observedGeneration: -1
            description: The observed state of the AccessServiceToken.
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
                description: The token as last seen in Cloudflare.
                properties:
                  clientID:
                    description: The client ID, which is not secret.
                    type: string
                  expiresAt:
                    description: The time at which the token expires.
                    type: string
                  tokenID:
                    description: ID of the token, which policies use.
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
                description: Name of the Secret in which kflare last saw the credentials.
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
