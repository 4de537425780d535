# Generated from kinds/access_identity_provider.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/access_identity_provider.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: accessidentityproviders.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: AccessIdentityProvider
    listKind: AccessIdentityProviderList
    plural: accessidentityproviders
    shortNames:
    - cfidp
    singular: accessidentityprovider
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.name
      name: Provider
      type: string
    - jsonPath: .spec.type
      name: Type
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
        description: An AccessIdentityProvider lets people log in to the account's Access applications, for example with GitHub, Okta or a PIN sent by email. `Ready` is true when the provider matches the spec. kflare does not test the login.
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`AccessIdentityProvider`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the AccessIdentityProvider.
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
                    - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which ends all logins through it, and discards its client secret and SCIM settings. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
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
              clientSecretRef:
                description: The OAuth client secret, from a Secret in the resource's namespace. A provider with a client ID can be adopted without it, but is then never updated.
                properties:
                  key:
                    description: Key in the Secret.
                    maxLength: 253
                    minLength: 1
                    type: string
                  name:
                    description: Name of the Secret.
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - key
                - name
                type: object
              config:
                description: The settings for the type.
                properties:
                  appsDomain:
                    description: "`google-apps`: the Google Workspace domain."
                    maxLength: 2048
                    type: string
                  attributes:
                    description: "`saml`: the attributes to add to the Access token."
                    items:
                      maxLength: 2048
                      type: string
                    maxItems: 128
                    type: array
                    x-kubernetes-list-type: atomic
                  authURL:
                    description: "`oidc`: the authorization endpoint."
                    maxLength: 2048
                    type: string
                  authorizationServerID:
                    description: "`okta`: the ID of the authorization server."
                    maxLength: 2048
                    type: string
                  centrifyAccount:
                    description: "`centrify`: the URL of the account."
                    maxLength: 2048
                    type: string
                  centrifyAppID:
                    description: "`centrify`: the ID of the application."
                    maxLength: 2048
                    type: string
                  certsURL:
                    description: "`oidc`: the URL of the signing keys, `jwks_uri`."
                    maxLength: 2048
                    type: string
                  claims:
                    description: "OpenID Connect types: further claims to add to the Access token."
                    items:
                      maxLength: 2048
                      type: string
                    maxItems: 128
                    type: array
                    x-kubernetes-list-type: atomic
                  clientID:
                    description: The OAuth client ID. Every type needs it except `onetimepin`, `saml` and `cloudflare`.
                    maxLength: 2048
                    minLength: 1
                    type: string
                  conditionalAccessEnabled:
                    description: "`azureAD`: loads authentication contexts."
                    type: boolean
                  directoryID:
                    description: "`azureAD`: the ID of the directory."
                    maxLength: 2048
                    type: string
                  emailAttributeName:
                    description: "`saml`: the attribute that holds the email address."
                    maxLength: 2048
                    type: string
                  emailClaimName:
                    description: "OpenID Connect types: the claim that holds the email address."
                    maxLength: 2048
                    type: string
                  forceAuthn:
                    description: "`saml`: makes the user log in at the provider every time."
                    type: boolean
                  headerAttributes:
                    description: "`saml`: the attributes to send to the origin as headers."
                    items:
                      properties:
                        attributeName:
                          description: Name of the attribute.
                          maxLength: 2048
                          type: string
                        headerName:
                          description: Name of the header.
                          maxLength: 256
                          type: string
                      required:
                      - attributeName
                      - headerName
                      type: object
                    maxItems: 128
                    type: array
                    x-kubernetes-list-type: atomic
                  idpPublicCerts:
                    description: "`saml`: the certificates that verify the provider's responses."
                    items:
                      maxLength: 16384
                      type: string
                    maxItems: 128
                    type: array
                    x-kubernetes-list-type: atomic
                  issuerURL:
                    description: "`saml`: the provider's entity ID."
                    maxLength: 2048
                    type: string
                  maxSSOURLLength:
                    description: "`saml`: the longest URL that the provider accepts."
                    format: int32
                    maximum: 2147483647
                    minimum: 1
                    type: integer
                  oktaAccount:
                    description: "`okta`: the URL of the account."
                    maxLength: 2048
                    type: string
                  oneloginAccount:
                    description: "`onelogin`: the URL of the account."
                    maxLength: 2048
                    type: string
                  pingEnvID:
                    description: "`pingone`: the ID of the environment."
                    maxLength: 2048
                    type: string
                  pkceEnabled:
                    description: "`oidc`: uses Proof Key for Code Exchange."
                    type: boolean
                  prompt:
                    description: "`azureAD`, `google-apps`: what the provider asks of the user. Only the first has `login`, and only the second `consent`."
                    enum:
                    - none
                    - login
                    - consent
                    - select_account
                    type: string
                  restrictToAccountMembers:
                    description: "`cloudflare`: admits only members of your Cloudflare account."
                    type: boolean
                  scopes:
                    description: "`oidc`: the scopes to request."
                    items:
                      maxLength: 2048
                      type: string
                    maxItems: 128
                    type: array
                    x-kubernetes-list-type: atomic
                  signRequest:
                    description: "`saml`: signs authentication requests."
                    type: boolean
                  ssoTargetURL:
                    description: "`saml`: the URL that receives authentication requests."
                    maxLength: 2048
                    type: string
                  supportGroups:
                    description: "`azureAD`: loads the user's groups."
                    type: boolean
                  tokenURL:
                    description: "`oidc`: the token endpoint."
                    maxLength: 2048
                    type: string
                  useLoginHint:
                    description: "`google-apps`: suggests the address of an earlier login."
                    type: boolean
                type: object
                x-kubernetes-preserve-unknown-fields: true
              name:
                default: ""
                description: Name on the login page. Only `onetimepin` and `cloudflare` may omit it. An account has one provider of each of these types, whatever its name.
                maxLength: 255
                type: string
              type:
                description: The provider's product or protocol.
                enum:
                - onetimepin
                - azureAD
                - centrify
                - cloudflare
                - facebook
                - github
                - google
                - google-apps
                - linkedin
                - oidc
                - okta
                - onelogin
                - pingone
                - saml
                - yandex
                type: string
                x-kubernetes-validations:
                - message: "type: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which ends all logins through it, and discards its client secret and SCIM settings. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                  rule: self == oldSelf
            required:
            - accountRef
            - type
            type: object
            x-kubernetes-validations:
            - message: "name: is required unless type is onetimepin or cloudflare; set the name to show on the login page"
              rule: self.type in ['onetimepin', 'cloudflare'] || size(self.name) > 0
            - message: "config: needs clientID for this type; set the client ID of your OAuth application"
              rule: self.type in ['onetimepin', 'saml', 'cloudflare'] || has(self.config) && has(self.config.clientID)
            - message: "clientSecretRef: this type has no client secret; remove the field"
              rule: "!(self.type in ['onetimepin', 'saml', 'cloudflare']) || !has(self.clientSecretRef)"
          status:
            default:
              observedGeneration: -1
            description: The observed state of the AccessIdentityProvider.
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
              appliedSecrets:
                additionalProperties:
                  type: string
                description: A hash of the client secret that kflare last sent, keyed with the Secret's UID.
                type: object
              cloudflareMetadata:
                description: The provider as last seen in Cloudflare.
                properties:
                  identityProviderID:
                    description: ID of the provider.
                    type: string
                  redirectURL:
                    description: The callback URL to register with the provider.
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
