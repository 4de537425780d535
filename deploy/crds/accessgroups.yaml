# Generated from kinds/access_group.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/access_group.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: accessgroups.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: AccessGroup
    listKind: AccessGroupList
    plural: accessgroups
    shortNames:
    - cfaccessgroup
    singular: accessgroup
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.name
      name: Group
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
        description: An AccessGroup names a set of users, for the `group` rule of policies and other groups. The dashboard calls it a rule group. `Ready` is true when the group matches the spec.
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`AccessGroup`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the AccessGroup.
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
                    - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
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
              exclude:
                description: A user must match none of these rules, which have the form of `include`.
                items:
                  maxProperties: 1
                  minProperties: 1
                  properties:
                    anyValidServiceToken:
                      description: Every service token of the account. Write `{}`.
                      maxProperties: 0
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    authContext:
                      description: A Microsoft Entra ID authentication context.
                      properties:
                        acID:
                          description: Its ACID, such as `c1`.
                          maxLength: 1024
                          minLength: 1
                          type: string
                        id:
                          description: ID of the context.
                          maxLength: 1024
                          minLength: 1
                          type: string
                        identityProviderID:
                          description: ID of the identity provider.
                          maxLength: 36
                          pattern: ^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$
                          type: string
                        identityProviderRef:
                          description: The AccessIdentityProvider, instead of `identityProviderID`.
                          properties:
                            name:
                              description: Its name.
                              maxLength: 253
                              minLength: 1
                              type: string
                            namespace:
                              description: Its namespace, if it is another one.
                              maxLength: 63
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                      required:
                      - acID
                      - id
                      type: object
                      x-kubernetes-validations:
                      - message: "identityProviderRef: set exactly one of identityProviderRef and identityProviderID"
                        rule: has(self.identityProviderRef) != has(self.identityProviderID)
                    authMethod:
                      description: A method of authentication.
                      properties:
                        authMethod:
                          description: Its name in RFC 8176, such as `mfa`.
                          maxLength: 1024
                          minLength: 1
                          type: string
                      required:
                      - authMethod
                      type: object
                    azureAD:
                      description: A Microsoft Entra ID group.
                      properties:
                        id:
                          description: ID of the group.
                          maxLength: 1024
                          minLength: 1
                          type: string
                        identityProviderID:
                          description: ID of the identity provider.
                          maxLength: 36
                          pattern: ^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$
                          type: string
                        identityProviderRef:
                          description: The AccessIdentityProvider, instead of `identityProviderID`.
                          properties:
                            name:
                              description: Its name.
                              maxLength: 253
                              minLength: 1
                              type: string
                            namespace:
                              description: Its namespace, if it is another one.
                              maxLength: 63
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                      required:
                      - id
                      type: object
                      x-kubernetes-validations:
                      - message: "identityProviderRef: set exactly one of identityProviderRef and identityProviderID"
                        rule: has(self.identityProviderRef) != has(self.identityProviderID)
                    certificate:
                      description: Every valid client certificate. Write `{}`.
                      maxProperties: 0
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    cloudflareAccountMember:
                      description: The members of a Cloudflare account.
                      properties:
                        accountID:
                          description: ID of the account.
                          maxLength: 32
                          minLength: 1
                          type: string
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    commonName:
                      description: A client certificate.
                      properties:
                        commonName:
                          description: Its common name.
                          maxLength: 1024
                          minLength: 1
                          type: string
                      required:
                      - commonName
                      type: object
                    devicePosture:
                      description: A device that passes a posture check. Anybody can pass some checks, such as that for the WARP app, so name your users as well.
                      properties:
                        accountID:
                          description: ID of the account that it belongs to.
                          maxLength: 32
                          minLength: 1
                          type: string
                        integrationUID:
                          description: ID of the check.
                          maxLength: 36
                          minLength: 1
                          type: string
                      required:
                      - integrationUID
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    email:
                      description: One email address.
                      properties:
                        email:
                          description: The address.
                          maxLength: 1024
                          minLength: 1
                          type: string
                      required:
                      - email
                      type: object
                    emailDomain:
                      description: Every email address of a domain.
                      properties:
                        domain:
                          description: The domain, such as `example.com`.
                          maxLength: 1024
                          minLength: 1
                          type: string
                      required:
                      - domain
                      type: object
                    emailList:
                      description: The email addresses in a Zero Trust list.
                      properties:
                        id:
                          description: ID of the list.
                          maxLength: 36
                          minLength: 1
                          type: string
                      required:
                      - id
                      type: object
                    everyone:
                      description: Everyone. Write `{}`.
                      maxProperties: 0
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    externalEvaluation:
                      description: A decision of your own API.
                      properties:
                        evaluateURL:
                          description: The endpoint that decides.
                          maxLength: 1024
                          minLength: 1
                          type: string
                        keysURL:
                          description: The endpoint with the keys that sign its responses.
                          maxLength: 1024
                          minLength: 1
                          type: string
                      required:
                      - evaluateURL
                      - keysURL
                      type: object
                    geo:
                      description: A country.
                      properties:
                        countryCode:
                          description: Its two-letter code, such as `DE`.
                          maxLength: 2
                          minLength: 1
                          type: string
                      required:
                      - countryCode
                      type: object
                    githubOrganization:
                      description: A GitHub organization, or one of its teams.
                      properties:
                        identityProviderID:
                          description: ID of the identity provider.
                          maxLength: 36
                          pattern: ^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$
                          type: string
                        identityProviderRef:
                          description: The AccessIdentityProvider, instead of `identityProviderID`.
                          properties:
                            name:
                              description: Its name.
                              maxLength: 253
                              minLength: 1
                              type: string
                            namespace:
                              description: Its namespace, if it is another one.
                              maxLength: 63
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                        name:
                          description: Name of the organization.
                          maxLength: 1024
                          minLength: 1
                          type: string
                        team:
                          description: Name of the team.
                          maxLength: 1024
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                      x-kubernetes-validations:
                      - message: "identityProviderRef: set exactly one of identityProviderRef and identityProviderID"
                        rule: has(self.identityProviderRef) != has(self.identityProviderID)
                    group:
                      description: The members of an Access group.
                      properties:
                        groupRef:
                          description: The AccessGroup, instead of `id`.
                          properties:
                            name:
                              description: Its name.
                              maxLength: 253
                              minLength: 1
                              type: string
                            namespace:
                              description: Its namespace, if it is another one.
                              maxLength: 63
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                        id:
                          description: ID of the group.
                          maxLength: 36
                          pattern: ^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$
                          type: string
                      type: object
                      x-kubernetes-validations:
                      - message: "groupRef: set exactly one of groupRef and id"
                        rule: has(self.groupRef) != has(self.id)
                    gsuite:
                      description: A Google Workspace group.
                      properties:
                        email:
                          description: Email address of the group.
                          maxLength: 1024
                          minLength: 1
                          type: string
                        identityProviderID:
                          description: ID of the identity provider.
                          maxLength: 36
                          pattern: ^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$
                          type: string
                        identityProviderRef:
                          description: The AccessIdentityProvider, instead of `identityProviderID`.
                          properties:
                            name:
                              description: Its name.
                              maxLength: 253
                              minLength: 1
                              type: string
                            namespace:
                              description: Its namespace, if it is another one.
                              maxLength: 63
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                      required:
                      - email
                      type: object
                      x-kubernetes-validations:
                      - message: "identityProviderRef: set exactly one of identityProviderRef and identityProviderID"
                        rule: has(self.identityProviderRef) != has(self.identityProviderID)
                    ip:
                      description: A range of IP addresses.
                      properties:
                        ip:
                          description: An address or a CIDR range.
                          maxLength: 64
                          minLength: 1
                          type: string
                      required:
                      - ip
                      type: object
                    ipList:
                      description: The IP addresses in a list.
                      properties:
                        id:
                          description: ID of the list.
                          maxLength: 36
                          minLength: 1
                          type: string
                      required:
                      - id
                      type: object
                    linkedAppToken:
                      description: The OAuth tokens of another Access application.
                      properties:
                        appUID:
                          description: ID of the application.
                          maxLength: 36
                          minLength: 1
                          type: string
                      required:
                      - appUID
                      type: object
                    loginMethod:
                      description: Everyone who logs in through an identity provider.
                      properties:
                        id:
                          description: ID of the identity provider.
                          maxLength: 36
                          pattern: ^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$
                          type: string
                        identityProviderRef:
                          description: The AccessIdentityProvider, instead of `id`.
                          properties:
                            name:
                              description: Its name.
                              maxLength: 253
                              minLength: 1
                              type: string
                            namespace:
                              description: Its namespace, if it is another one.
                              maxLength: 63
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                      type: object
                      x-kubernetes-validations:
                      - message: "identityProviderRef: set exactly one of identityProviderRef and id"
                        rule: has(self.identityProviderRef) != has(self.id)
                    oidc:
                      description: An OIDC claim.
                      properties:
                        claimName:
                          description: Its name.
                          maxLength: 1024
                          minLength: 1
                          type: string
                        claimValue:
                          description: Its value.
                          maxLength: 1024
                          minLength: 1
                          type: string
                        identityProviderID:
                          description: ID of the identity provider.
                          maxLength: 36
                          pattern: ^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$
                          type: string
                        identityProviderRef:
                          description: The AccessIdentityProvider, instead of `identityProviderID`.
                          properties:
                            name:
                              description: Its name.
                              maxLength: 253
                              minLength: 1
                              type: string
                            namespace:
                              description: Its namespace, if it is another one.
                              maxLength: 63
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                      required:
                      - claimName
                      - claimValue
                      type: object
                      x-kubernetes-validations:
                      - message: "identityProviderRef: set exactly one of identityProviderRef and identityProviderID"
                        rule: has(self.identityProviderRef) != has(self.identityProviderID)
                    okta:
                      description: An Okta group.
                      properties:
                        identityProviderID:
                          description: ID of the identity provider.
                          maxLength: 36
                          pattern: ^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$
                          type: string
                        identityProviderRef:
                          description: The AccessIdentityProvider, instead of `identityProviderID`.
                          properties:
                            name:
                              description: Its name.
                              maxLength: 253
                              minLength: 1
                              type: string
                            namespace:
                              description: Its namespace, if it is another one.
                              maxLength: 63
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                        name:
                          description: Name of the group.
                          maxLength: 1024
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                      x-kubernetes-validations:
                      - message: "identityProviderRef: set exactly one of identityProviderRef and identityProviderID"
                        rule: has(self.identityProviderRef) != has(self.identityProviderID)
                    saml:
                      description: A SAML attribute.
                      properties:
                        attributeName:
                          description: Its name.
                          maxLength: 1024
                          minLength: 1
                          type: string
                        attributeValue:
                          description: Its value.
                          maxLength: 1024
                          minLength: 1
                          type: string
                        identityProviderID:
                          description: ID of the identity provider.
                          maxLength: 36
                          pattern: ^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$
                          type: string
                        identityProviderRef:
                          description: The AccessIdentityProvider, instead of `identityProviderID`.
                          properties:
                            name:
                              description: Its name.
                              maxLength: 253
                              minLength: 1
                              type: string
                            namespace:
                              description: Its namespace, if it is another one.
                              maxLength: 63
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                      required:
                      - attributeName
                      - attributeValue
                      type: object
                      x-kubernetes-validations:
                      - message: "identityProviderRef: set exactly one of identityProviderRef and identityProviderID"
                        rule: has(self.identityProviderRef) != has(self.identityProviderID)
                    serviceToken:
                      description: One service token. It needs the decision `non_identity`.
                      properties:
                        tokenID:
                          description: ID of the token, which is not its client ID.
                          maxLength: 36
                          pattern: ^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$
                          type: string
                        tokenRef:
                          description: The AccessServiceToken, instead of `tokenID`.
                          properties:
                            name:
                              description: Its name.
                              maxLength: 253
                              minLength: 1
                              type: string
                            namespace:
                              description: Its namespace, if it is another one.
                              maxLength: 63
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                      type: object
                      x-kubernetes-validations:
                      - message: "tokenRef: set exactly one of tokenRef and tokenID"
                        rule: has(self.tokenRef) != has(self.tokenID)
                    userRiskScore:
                      description: A user with one of some risk scores.
                      properties:
                        userRiskScore:
                          description: The scores.
                          items:
                            enum:
                            - low
                            - medium
                            - high
                            - unscored
                            type: string
                          maxItems: 4
                          minItems: 1
                          type: array
                          x-kubernetes-list-type: set
                      required:
                      - userRiskScore
                      type: object
                  type: object
                maxItems: 1000
                type: array
                x-kubernetes-list-type: atomic
              include:
                description: A user must match at least one of these rules. Each rule has exactly one field.
                items:
                  maxProperties: 1
                  minProperties: 1
                  properties:
                    anyValidServiceToken:
                      description: Every service token of the account. Write `{}`.
                      maxProperties: 0
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    authContext:
                      description: A Microsoft Entra ID authentication context.
                      properties:
                        acID:
                          description: Its ACID, such as `c1`.
                          maxLength: 1024
                          minLength: 1
                          type: string
                        id:
                          description: ID of the context.
                          maxLength: 1024
                          minLength: 1
                          type: string
                        identityProviderID:
                          description: ID of the identity provider.
                          maxLength: 36
                          pattern: ^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$
                          type: string
                        identityProviderRef:
                          description: The AccessIdentityProvider, instead of `identityProviderID`.
                          properties:
                            name:
                              description: Its name.
                              maxLength: 253
                              minLength: 1
                              type: string
                            namespace:
                              description: Its namespace, if it is another one.
                              maxLength: 63
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                      required:
                      - acID
                      - id
                      type: object
                      x-kubernetes-validations:
                      - message: "identityProviderRef: set exactly one of identityProviderRef and identityProviderID"
                        rule: has(self.identityProviderRef) != has(self.identityProviderID)
                    authMethod:
                      description: A method of authentication.
                      properties:
                        authMethod:
                          description: Its name in RFC 8176, such as `mfa`.
                          maxLength: 1024
                          minLength: 1
                          type: string
                      required:
                      - authMethod
                      type: object
                    azureAD:
                      description: A Microsoft Entra ID group.
                      properties:
                        id:
                          description: ID of the group.
                          maxLength: 1024
                          minLength: 1
                          type: string
                        identityProviderID:
                          description: ID of the identity provider.
                          maxLength: 36
                          pattern: ^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$
                          type: string
                        identityProviderRef:
                          description: The AccessIdentityProvider, instead of `identityProviderID`.
                          properties:
                            name:
                              description: Its name.
                              maxLength: 253
                              minLength: 1
                              type: string
                            namespace:
                              description: Its namespace, if it is another one.
                              maxLength: 63
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                      required:
                      - id
                      type: object
                      x-kubernetes-validations:
                      - message: "identityProviderRef: set exactly one of identityProviderRef and identityProviderID"
                        rule: has(self.identityProviderRef) != has(self.identityProviderID)
                    certificate:
                      description: Every valid client certificate. Write `{}`.
                      maxProperties: 0
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    cloudflareAccountMember:
                      description: The members of a Cloudflare account.
                      properties:
                        accountID:
                          description: ID of the account.
                          maxLength: 32
                          minLength: 1
                          type: string
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    commonName:
                      description: A client certificate.
                      properties:
                        commonName:
                          description: Its common name.
                          maxLength: 1024
                          minLength: 1
                          type: string
                      required:
                      - commonName
                      type: object
                    devicePosture:
                      description: A device that passes a posture check. Anybody can pass some checks, such as that for the WARP app, so name your users as well.
                      properties:
                        accountID:
                          description: ID of the account that it belongs to.
                          maxLength: 32
                          minLength: 1
                          type: string
                        integrationUID:
                          description: ID of the check.
                          maxLength: 36
                          minLength: 1
                          type: string
                      required:
                      - integrationUID
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    email:
                      description: One email address.
                      properties:
                        email:
                          description: The address.
                          maxLength: 1024
                          minLength: 1
                          type: string
                      required:
                      - email
                      type: object
                    emailDomain:
                      description: Every email address of a domain.
                      properties:
                        domain:
                          description: The domain, such as `example.com`.
                          maxLength: 1024
                          minLength: 1
                          type: string
                      required:
                      - domain
                      type: object
                    emailList:
                      description: The email addresses in a Zero Trust list.
                      properties:
                        id:
                          description: ID of the list.
                          maxLength: 36
                          minLength: 1
                          type: string
                      required:
                      - id
                      type: object
                    everyone:
                      description: Everyone. Write `{}`.
                      maxProperties: 0
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    externalEvaluation:
                      description: A decision of your own API.
                      properties:
                        evaluateURL:
                          description: The endpoint that decides.
                          maxLength: 1024
                          minLength: 1
                          type: string
                        keysURL:
                          description: The endpoint with the keys that sign its responses.
                          maxLength: 1024
                          minLength: 1
                          type: string
                      required:
                      - evaluateURL
                      - keysURL
                      type: object
                    geo:
                      description: A country.
                      properties:
                        countryCode:
                          description: Its two-letter code, such as `DE`.
                          maxLength: 2
                          minLength: 1
                          type: string
                      required:
                      - countryCode
                      type: object
                    githubOrganization:
                      description: A GitHub organization, or one of its teams.
                      properties:
                        identityProviderID:
                          description: ID of the identity provider.
                          maxLength: 36
                          pattern: ^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$
                          type: string
                        identityProviderRef:
                          description: The AccessIdentityProvider, instead of `identityProviderID`.
                          properties:
                            name:
                              description: Its name.
                              maxLength: 253
                              minLength: 1
                              type: string
                            namespace:
                              description: Its namespace, if it is another one.
                              maxLength: 63
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                        name:
                          description: Name of the organization.
                          maxLength: 1024
                          minLength: 1
                          type: string
                        team:
                          description: Name of the team.
                          maxLength: 1024
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                      x-kubernetes-validations:
                      - message: "identityProviderRef: set exactly one of identityProviderRef and identityProviderID"
                        rule: has(self.identityProviderRef) != has(self.identityProviderID)
                    group:
                      description: The members of an Access group.
                      properties:
                        groupRef:
                          description: The AccessGroup, instead of `id`.
                          properties:
                            name:
                              description: Its name.
                              maxLength: 253
                              minLength: 1
                              type: string
                            namespace:
                              description: Its namespace, if it is another one.
                              maxLength: 63
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                        id:
                          description: ID of the group.
                          maxLength: 36
                          pattern: ^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$
                          type: string
                      type: object
                      x-kubernetes-validations:
                      - message: "groupRef: set exactly one of groupRef and id"
                        rule: has(self.groupRef) != has(self.id)
                    gsuite:
                      description: A Google Workspace group.
                      properties:
                        email:
                          description: Email address of the group.
                          maxLength: 1024
                          minLength: 1
                          type: string
                        identityProviderID:
                          description: ID of the identity provider.
                          maxLength: 36
                          pattern: ^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$
                          type: string
                        identityProviderRef:
                          description: The AccessIdentityProvider, instead of `identityProviderID`.
                          properties:
                            name:
                              description: Its name.
                              maxLength: 253
                              minLength: 1
                              type: string
                            namespace:
                              description: Its namespace, if it is another one.
                              maxLength: 63
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                      required:
                      - email
                      type: object
                      x-kubernetes-validations:
                      - message: "identityProviderRef: set exactly one of identityProviderRef and identityProviderID"
                        rule: has(self.identityProviderRef) != has(self.identityProviderID)
                    ip:
                      description: A range of IP addresses.
                      properties:
                        ip:
                          description: An address or a CIDR range.
                          maxLength: 64
                          minLength: 1
                          type: string
                      required:
                      - ip
                      type: object
                    ipList:
                      description: The IP addresses in a list.
                      properties:
                        id:
                          description: ID of the list.
                          maxLength: 36
                          minLength: 1
                          type: string
                      required:
                      - id
                      type: object
                    linkedAppToken:
                      description: The OAuth tokens of another Access application.
                      properties:
                        appUID:
                          description: ID of the application.
                          maxLength: 36
                          minLength: 1
                          type: string
                      required:
                      - appUID
                      type: object
                    loginMethod:
                      description: Everyone who logs in through an identity provider.
                      properties:
                        id:
                          description: ID of the identity provider.
                          maxLength: 36
                          pattern: ^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$
                          type: string
                        identityProviderRef:
                          description: The AccessIdentityProvider, instead of `id`.
                          properties:
                            name:
                              description: Its name.
                              maxLength: 253
                              minLength: 1
                              type: string
                            namespace:
                              description: Its namespace, if it is another one.
                              maxLength: 63
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                      type: object
                      x-kubernetes-validations:
                      - message: "identityProviderRef: set exactly one of identityProviderRef and id"
                        rule: has(self.identityProviderRef) != has(self.id)
                    oidc:
                      description: An OIDC claim.
                      properties:
                        claimName:
                          description: Its name.
                          maxLength: 1024
                          minLength: 1
                          type: string
                        claimValue:
                          description: Its value.
                          maxLength: 1024
                          minLength: 1
                          type: string
                        identityProviderID:
                          description: ID of the identity provider.
                          maxLength: 36
                          pattern: ^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$
                          type: string
                        identityProviderRef:
                          description: The AccessIdentityProvider, instead of `identityProviderID`.
                          properties:
                            name:
                              description: Its name.
                              maxLength: 253
                              minLength: 1
                              type: string
                            namespace:
                              description: Its namespace, if it is another one.
                              maxLength: 63
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                      required:
                      - claimName
                      - claimValue
                      type: object
                      x-kubernetes-validations:
                      - message: "identityProviderRef: set exactly one of identityProviderRef and identityProviderID"
                        rule: has(self.identityProviderRef) != has(self.identityProviderID)
                    okta:
                      description: An Okta group.
                      properties:
                        identityProviderID:
                          description: ID of the identity provider.
                          maxLength: 36
                          pattern: ^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$
                          type: string
                        identityProviderRef:
                          description: The AccessIdentityProvider, instead of `identityProviderID`.
                          properties:
                            name:
                              description: Its name.
                              maxLength: 253
                              minLength: 1
                              type: string
                            namespace:
                              description: Its namespace, if it is another one.
                              maxLength: 63
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                        name:
                          description: Name of the group.
                          maxLength: 1024
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                      x-kubernetes-validations:
                      - message: "identityProviderRef: set exactly one of identityProviderRef and identityProviderID"
                        rule: has(self.identityProviderRef) != has(self.identityProviderID)
                    saml:
                      description: A SAML attribute.
                      properties:
                        attributeName:
                          description: Its name.
                          maxLength: 1024
                          minLength: 1
                          type: string
                        attributeValue:
                          description: Its value.
                          maxLength: 1024
                          minLength: 1
                          type: string
                        identityProviderID:
                          description: ID of the identity provider.
                          maxLength: 36
                          pattern: ^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$
                          type: string
                        identityProviderRef:
                          description: The AccessIdentityProvider, instead of `identityProviderID`.
                          properties:
                            name:
                              description: Its name.
                              maxLength: 253
                              minLength: 1
                              type: string
                            namespace:
                              description: Its namespace, if it is another one.
                              maxLength: 63
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                      required:
                      - attributeName
                      - attributeValue
                      type: object
                      x-kubernetes-validations:
                      - message: "identityProviderRef: set exactly one of identityProviderRef and identityProviderID"
                        rule: has(self.identityProviderRef) != has(self.identityProviderID)
                    serviceToken:
                      description: One service token. It needs the decision `non_identity`.
                      properties:
                        tokenID:
                          description: ID of the token, which is not its client ID.
                          maxLength: 36
                          pattern: ^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$
                          type: string
                        tokenRef:
                          description: The AccessServiceToken, instead of `tokenID`.
                          properties:
                            name:
                              description: Its name.
                              maxLength: 253
                              minLength: 1
                              type: string
                            namespace:
                              description: Its namespace, if it is another one.
                              maxLength: 63
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                      type: object
                      x-kubernetes-validations:
                      - message: "tokenRef: set exactly one of tokenRef and tokenID"
                        rule: has(self.tokenRef) != has(self.tokenID)
                    userRiskScore:
                      description: A user with one of some risk scores.
                      properties:
                        userRiskScore:
                          description: The scores.
                          items:
                            enum:
                            - low
                            - medium
                            - high
                            - unscored
                            type: string
                          maxItems: 4
                          minItems: 1
                          type: array
                          x-kubernetes-list-type: set
                      required:
                      - userRiskScore
                      type: object
                  type: object
                maxItems: 1000
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              name:
                description: Name in Cloudflare. Changing it renames the object.
                maxLength: 255
                minLength: 1
                type: string
              require:
                description: A user must also match all of these rules, which have the form of `include`. To ask for one of several countries or addresses, require a group that includes them.
                items:
                  maxProperties: 1
                  minProperties: 1
                  properties:
                    anyValidServiceToken:
                      description: Every service token of the account. Write `{}`.
                      maxProperties: 0
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    authContext:
                      description: A Microsoft Entra ID authentication context.
                      properties:
                        acID:
                          description: Its ACID, such as `c1`.
                          maxLength: 1024
                          minLength: 1
                          type: string
                        id:
                          description: ID of the context.
                          maxLength: 1024
                          minLength: 1
                          type: string
                        identityProviderID:
                          description: ID of the identity provider.
                          maxLength: 36
                          pattern: ^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$
                          type: string
                        identityProviderRef:
                          description: The AccessIdentityProvider, instead of `identityProviderID`.
                          properties:
                            name:
                              description: Its name.
                              maxLength: 253
                              minLength: 1
                              type: string
                            namespace:
                              description: Its namespace, if it is another one.
                              maxLength: 63
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                      required:
                      - acID
                      - id
                      type: object
                      x-kubernetes-validations:
                      - message: "identityProviderRef: set exactly one of identityProviderRef and identityProviderID"
                        rule: has(self.identityProviderRef) != has(self.identityProviderID)
                    authMethod:
                      description: A method of authentication.
                      properties:
                        authMethod:
                          description: Its name in RFC 8176, such as `mfa`.
                          maxLength: 1024
                          minLength: 1
                          type: string
                      required:
                      - authMethod
                      type: object
                    azureAD:
                      description: A Microsoft Entra ID group.
                      properties:
                        id:
                          description: ID of the group.
                          maxLength: 1024
                          minLength: 1
                          type: string
                        identityProviderID:
                          description: ID of the identity provider.
                          maxLength: 36
                          pattern: ^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$
                          type: string
                        identityProviderRef:
                          description: The AccessIdentityProvider, instead of `identityProviderID`.
                          properties:
                            name:
                              description: Its name.
                              maxLength: 253
                              minLength: 1
                              type: string
                            namespace:
                              description: Its namespace, if it is another one.
                              maxLength: 63
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                      required:
                      - id
                      type: object
                      x-kubernetes-validations:
                      - message: "identityProviderRef: set exactly one of identityProviderRef and identityProviderID"
                        rule: has(self.identityProviderRef) != has(self.identityProviderID)
                    certificate:
                      description: Every valid client certificate. Write `{}`.
                      maxProperties: 0
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    cloudflareAccountMember:
                      description: The members of a Cloudflare account.
                      properties:
                        accountID:
                          description: ID of the account.
                          maxLength: 32
                          minLength: 1
                          type: string
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    commonName:
                      description: A client certificate.
                      properties:
                        commonName:
                          description: Its common name.
                          maxLength: 1024
                          minLength: 1
                          type: string
                      required:
                      - commonName
                      type: object
                    devicePosture:
                      description: A device that passes a posture check. Anybody can pass some checks, such as that for the WARP app, so name your users as well.
                      properties:
                        accountID:
                          description: ID of the account that it belongs to.
                          maxLength: 32
                          minLength: 1
                          type: string
                        integrationUID:
                          description: ID of the check.
                          maxLength: 36
                          minLength: 1
                          type: string
                      required:
                      - integrationUID
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    email:
                      description: One email address.
                      properties:
                        email:
                          description: The address.
                          maxLength: 1024
                          minLength: 1
                          type: string
                      required:
                      - email
                      type: object
                    emailDomain:
                      description: Every email address of a domain.
                      properties:
                        domain:
                          description: The domain, such as `example.com`.
                          maxLength: 1024
                          minLength: 1
                          type: string
                      required:
                      - domain
                      type: object
                    emailList:
                      description: The email addresses in a Zero Trust list.
                      properties:
                        id:
                          description: ID of the list.
                          maxLength: 36
                          minLength: 1
                          type: string
                      required:
                      - id
                      type: object
                    everyone:
                      description: Everyone. Write `{}`.
                      maxProperties: 0
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    externalEvaluation:
                      description: A decision of your own API.
                      properties:
                        evaluateURL:
                          description: The endpoint that decides.
                          maxLength: 1024
                          minLength: 1
                          type: string
                        keysURL:
                          description: The endpoint with the keys that sign its responses.
                          maxLength: 1024
                          minLength: 1
                          type: string
                      required:
                      - evaluateURL
                      - keysURL
                      type: object
                    geo:
                      description: A country.
                      properties:
                        countryCode:
                          description: Its two-letter code, such as `DE`.
                          maxLength: 2
                          minLength: 1
                          type: string
                      required:
                      - countryCode
                      type: object
                    githubOrganization:
                      description: A GitHub organization, or one of its teams.
                      properties:
                        identityProviderID:
                          description: ID of the identity provider.
                          maxLength: 36
                          pattern: ^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$
                          type: string
                        identityProviderRef:
                          description: The AccessIdentityProvider, instead of `identityProviderID`.
                          properties:
                            name:
                              description: Its name.
                              maxLength: 253
                              minLength: 1
                              type: string
                            namespace:
                              description: Its namespace, if it is another one.
                              maxLength: 63
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                        name:
                          description: Name of the organization.
                          maxLength: 1024
                          minLength: 1
                          type: string
                        team:
                          description: Name of the team.
                          maxLength: 1024
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                      x-kubernetes-validations:
                      - message: "identityProviderRef: set exactly one of identityProviderRef and identityProviderID"
                        rule: has(self.identityProviderRef) != has(self.identityProviderID)
                    group:
                      description: The members of an Access group.
                      properties:
                        groupRef:
                          description: The AccessGroup, instead of `id`.
                          properties:
                            name:
                              description: Its name.
                              maxLength: 253
                              minLength: 1
                              type: string
                            namespace:
                              description: Its namespace, if it is another one.
                              maxLength: 63
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                        id:
                          description: ID of the group.
                          maxLength: 36
                          pattern: ^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$
                          type: string
                      type: object
                      x-kubernetes-validations:
                      - message: "groupRef: set exactly one of groupRef and id"
                        rule: has(self.groupRef) != has(self.id)
                    gsuite:
                      description: A Google Workspace group.
                      properties:
                        email:
                          description: Email address of the group.
                          maxLength: 1024
                          minLength: 1
                          type: string
                        identityProviderID:
                          description: ID of the identity provider.
                          maxLength: 36
                          pattern: ^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$
                          type: string
                        identityProviderRef:
                          description: The AccessIdentityProvider, instead of `identityProviderID`.
                          properties:
                            name:
                              description: Its name.
                              maxLength: 253
                              minLength: 1
                              type: string
                            namespace:
                              description: Its namespace, if it is another one.
                              maxLength: 63
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                      required:
                      - email
                      type: object
                      x-kubernetes-validations:
                      - message: "identityProviderRef: set exactly one of identityProviderRef and identityProviderID"
                        rule: has(self.identityProviderRef) != has(self.identityProviderID)
                    ip:
                      description: A range of IP addresses.
                      properties:
                        ip:
                          description: An address or a CIDR range.
                          maxLength: 64
                          minLength: 1
                          type: string
                      required:
                      - ip
                      type: object
                    ipList:
                      description: The IP addresses in a list.
                      properties:
                        id:
                          description: ID of the list.
                          maxLength: 36
                          minLength: 1
                          type: string
                      required:
                      - id
                      type: object
                    linkedAppToken:
                      description: The OAuth tokens of another Access application.
                      properties:
                        appUID:
                          description: ID of the application.
                          maxLength: 36
                          minLength: 1
                          type: string
                      required:
                      - appUID
                      type: object
                    loginMethod:
                      description: Everyone who logs in through an identity provider.
                      properties:
                        id:
                          description: ID of the identity provider.
                          maxLength: 36
                          pattern: ^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$
                          type: string
                        identityProviderRef:
                          description: The AccessIdentityProvider, instead of `id`.
                          properties:
                            name:
                              description: Its name.
                              maxLength: 253
                              minLength: 1
                              type: string
                            namespace:
                              description: Its namespace, if it is another one.
                              maxLength: 63
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                      type: object
                      x-kubernetes-validations:
                      - message: "identityProviderRef: set exactly one of identityProviderRef and id"
                        rule: has(self.identityProviderRef) != has(self.id)
                    oidc:
                      description: An OIDC claim.
                      properties:
                        claimName:
                          description: Its name.
                          maxLength: 1024
                          minLength: 1
                          type: string
                        claimValue:
                          description: Its value.
                          maxLength: 1024
                          minLength: 1
                          type: string
                        identityProviderID:
                          description: ID of the identity provider.
                          maxLength: 36
                          pattern: ^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$
                          type: string
                        identityProviderRef:
                          description: The AccessIdentityProvider, instead of `identityProviderID`.
                          properties:
                            name:
                              description: Its name.
                              maxLength: 253
                              minLength: 1
                              type: string
                            namespace:
                              description: Its namespace, if it is another one.
                              maxLength: 63
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                      required:
                      - claimName
                      - claimValue
                      type: object
                      x-kubernetes-validations:
                      - message: "identityProviderRef: set exactly one of identityProviderRef and identityProviderID"
                        rule: has(self.identityProviderRef) != has(self.identityProviderID)
                    okta:
                      description: An Okta group.
                      properties:
                        identityProviderID:
                          description: ID of the identity provider.
                          maxLength: 36
                          pattern: ^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$
                          type: string
                        identityProviderRef:
                          description: The AccessIdentityProvider, instead of `identityProviderID`.
                          properties:
                            name:
                              description: Its name.
                              maxLength: 253
                              minLength: 1
                              type: string
                            namespace:
                              description: Its namespace, if it is another one.
                              maxLength: 63
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                        name:
                          description: Name of the group.
                          maxLength: 1024
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                      x-kubernetes-validations:
                      - message: "identityProviderRef: set exactly one of identityProviderRef and identityProviderID"
                        rule: has(self.identityProviderRef) != has(self.identityProviderID)
                    saml:
                      description: A SAML attribute.
                      properties:
                        attributeName:
                          description: Its name.
                          maxLength: 1024
                          minLength: 1
                          type: string
                        attributeValue:
                          description: Its value.
                          maxLength: 1024
                          minLength: 1
                          type: string
                        identityProviderID:
                          description: ID of the identity provider.
                          maxLength: 36
                          pattern: ^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$
                          type: string
                        identityProviderRef:
                          description: The AccessIdentityProvider, instead of `identityProviderID`.
                          properties:
                            name:
                              description: Its name.
                              maxLength: 253
                              minLength: 1
                              type: string
                            namespace:
                              description: Its namespace, if it is another one.
                              maxLength: 63
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                      required:
                      - attributeName
                      - attributeValue
                      type: object
                      x-kubernetes-validations:
                      - message: "identityProviderRef: set exactly one of identityProviderRef and identityProviderID"
                        rule: has(self.identityProviderRef) != has(self.identityProviderID)
                    serviceToken:
                      description: One service token. It needs the decision `non_identity`.
                      properties:
                        tokenID:
                          description: ID of the token, which is not its client ID.
                          maxLength: 36
                          pattern: ^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$
                          type: string
                        tokenRef:
                          description: The AccessServiceToken, instead of `tokenID`.
                          properties:
                            name:
                              description: Its name.
                              maxLength: 253
                              minLength: 1
                              type: string
                            namespace:
                              description: Its namespace, if it is another one.
                              maxLength: 63
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                      type: object
                      x-kubernetes-validations:
                      - message: "tokenRef: set exactly one of tokenRef and tokenID"
                        rule: has(self.tokenRef) != has(self.tokenID)
                    userRiskScore:
                      description: A user with one of some risk scores.
                      properties:
                        userRiskScore:
                          description: The scores.
                          items:
                            enum:
                            - low
                            - medium
                            - high
                            - unscored
                            type: string
                          maxItems: 4
                          minItems: 1
                          type: array
                          x-kubernetes-list-type: set
                      required:
                      - userRiskScore
                      type: object
                  type: object
                maxItems: 1000
                type: array
                x-kubernetes-list-type: atomic
            required:
            - accountRef
            - include
            - name
            type: object
            x-kubernetes-preserve-unknown-fields: true
          status:
            default:
              observedGeneration: -1
            description: The observed state of the AccessGroup.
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
                description: The group as last seen in Cloudflare.
                properties:
                  groupID:
                    description: ID of the group.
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
