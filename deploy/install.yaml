# Generated from deploy/charts/kflare by deploy/generate.py, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/access_application.toml (sha256
      e7cbe6aafa332124389dcc3bbe54d85621591425d0359c825865003a0d2f7c9d) by kindgen,
      do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: accessapplications.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: AccessApplication
    listKind: AccessApplicationList
    plural: accessapplications
    shortNames:
    - cfaccessapp
    singular: accessapplication
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.domain
      name: Domain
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
        description: An AccessApplication is a self-hosted application of Cloudflare
          Access. A request for one of its addresses must pass its policies. `Ready`
          is true when the application matches the spec, and the status has what cloudflared
          needs to check its tokens.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`AccessApplication`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the AccessApplication.
            properties:
              accountRef:
                description: Reference to the CloudflareAccount that the object belongs
                  to.
                properties:
                  name:
                    description: Name of the CloudflareAccount.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare, which
                        removes the login from its hostnames, so that only an origin
                        that checks tokens stays closed. To keep the object, first
                        set the annotation kflare.dev/deletion-policy: retain'
                      rule: self == oldSelf
                required:
                - name
                type: object
              allowIframe:
                description: Allows the application in an iframe.
                type: boolean
              allowedIdps:
                description: The identity providers that users can log in with. By
                  default, all of the account.
                items:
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
                  - message: 'identityProviderRef: set exactly one of identityProviderRef
                      and id'
                    rule: has(self.identityProviderRef) != has(self.id)
                maxItems: 50
                type: array
                x-kubernetes-list-type: atomic
              appLauncherVisible:
                description: Shows the application in the App Launcher, which is the
                  default.
                type: boolean
              autoRedirectToIdentity:
                description: Skips the choice of a provider. It needs exactly one
                  in `allowedIdps`.
                type: boolean
              corsHeaders:
                description: Access's own response to CORS preflight requests.
                properties:
                  allowAllHeaders:
                    description: Allows every request header.
                    type: boolean
                  allowAllMethods:
                    description: Allows every method.
                    type: boolean
                  allowAllOrigins:
                    description: Allows every origin.
                    type: boolean
                  allowCredentials:
                    description: Allows requests with credentials.
                    type: boolean
                  allowedHeaders:
                    description: The allowed request headers.
                    items:
                      maxLength: 1024
                      type: string
                    maxItems: 100
                    type: array
                    x-kubernetes-list-type: set
                  allowedMethods:
                    description: The allowed methods.
                    items:
                      enum:
                      - GET
                      - POST
                      - HEAD
                      - PUT
                      - DELETE
                      - CONNECT
                      - OPTIONS
                      - TRACE
                      - PATCH
                      type: string
                    maxItems: 100
                    type: array
                    x-kubernetes-list-type: set
                  allowedOrigins:
                    description: The allowed origins.
                    items:
                      maxLength: 1024
                      type: string
                    maxItems: 100
                    type: array
                    x-kubernetes-list-type: set
                  maxAge:
                    description: Seconds for which a browser caches the response.
                    format: int32
                    maximum: 86400
                    minimum: -1
                    type: integer
                type: object
              customDenyMessage:
                description: The message for a user who is denied.
                maxLength: 2048
                minLength: 1
                type: string
              customDenyURL:
                description: Where to redirect a user whom an identity rule denies.
                maxLength: 2048
                minLength: 1
                type: string
              customNonIdentityDenyURL:
                description: Where to redirect a user whom another rule denies.
                maxLength: 2048
                minLength: 1
                type: string
              destinations:
                description: Further addresses, besides `domain`. Private ones are
                  managed only while the list has one.
                items:
                  properties:
                    cidr:
                      description: A private range of addresses, such as `10.1.2.3/32`.
                      maxLength: 64
                      minLength: 1
                      type: string
                    hostname:
                      description: A private hostname.
                      maxLength: 253
                      minLength: 1
                      type: string
                    l4Protocol:
                      description: Its protocol. By default, both.
                      enum:
                      - tcp
                      - udp
                      type: string
                    portRange:
                      description: Its port or ports, such as `5432` or `8000-8080`.
                        By default, all.
                      maxLength: 11
                      minLength: 1
                      type: string
                    type:
                      description: '`public`, which is the default, or `private` for
                        an address that users reach through Cloudflare''s client and
                        a tunnel.'
                      enum:
                      - public
                      - private
                      type: string
                    uri:
                      description: A public hostname with an optional path, like `domain`.
                      maxLength: 1024
                      pattern: ^[A-Za-z0-9*_-]+([.][A-Za-z0-9*_-]+)+(/[^\s?#]*)?$
                      type: string
                      x-kubernetes-validations:
                      - message: 'uri: must be an ASCII hostname with an optional
                          path and no scheme or port, such as app.example.com/admin'
                        rule: self.matches("^[A-Za-z0-9*_-]+([.][A-Za-z0-9*_-]+)+(/[^\\s?#]*)?$")
                    vnetID:
                      description: ID of its virtual network. By default, all.
                      maxLength: 36
                      minLength: 1
                      type: string
                  type: object
                  x-kubernetes-validations:
                  - message: 'destinations: set uri, or else type: private with cidr
                      or hostname'
                    rule: 'has(self.type) && self.type == ''private'' ? !has(self.uri)
                      && (has(self.cidr) || has(self.hostname)) : has(self.uri)'
                maxItems: 50
                type: array
                x-kubernetes-list-type: atomic
              domain:
                description: The main hostname, with an optional path. Both may contain
                  `*`, which covers one level of a hostname. Changing it keeps the
                  application. Omit it if all destinations are private.
                maxLength: 1024
                pattern: ^[A-Za-z0-9*_-]+([.][A-Za-z0-9*_-]+)+(/[^\s?#]*)?$
                type: string
                x-kubernetes-validations:
                - message: 'domain: must be an ASCII hostname with an optional path
                    and no scheme or port, such as app.example.com/admin'
                  rule: self.matches("^[A-Za-z0-9*_-]+([.][A-Za-z0-9*_-]+)+(/[^\\s?#]*)?$")
              enableBindingCookie:
                description: Binds the token to a second cookie, so that a stolen
                  token is not enough.
                type: boolean
              httpOnlyCookieAttribute:
                description: Hides the cookie from scripts, which is the default.
                type: boolean
              logoURL:
                description: The image in the App Launcher.
                maxLength: 2048
                minLength: 1
                type: string
              name:
                description: Name in the dashboard and on the login page. Defaults
                  to `domain`, and identifies an application without one.
                maxLength: 1024
                minLength: 1
                type: string
              optionsPreflightBypass:
                description: Passes OPTIONS requests on without a token, which a protected
                  route refuses. It excludes `corsHeaders`.
                type: boolean
              pathCookieAttribute:
                description: Limits the cookie to the application's path.
                type: boolean
              policies:
                description: The policies, in order of precedence. Each refers to
                  a reusable one, or has the fields of an [AccessPolicy](access-policy.md)
                  and belongs to this application alone. Without any, every request
                  is denied.
                items:
                  properties:
                    approvalGroups:
                      description: The people who approve.
                      items:
                        properties:
                          approvalsNeeded:
                            description: The number of approvals.
                            format: int32
                            maximum: 1000
                            minimum: 0
                            type: integer
                          emailAddresses:
                            description: Their email addresses.
                            items:
                              maxLength: 1024
                              type: string
                            maxItems: 100
                            type: array
                            x-kubernetes-list-type: set
                          emailListUUID:
                            description: ID of a list of their email addresses.
                            maxLength: 36
                            minLength: 1
                            type: string
                        required:
                        - approvalsNeeded
                        type: object
                      maxItems: 100
                      type: array
                      x-kubernetes-list-type: atomic
                    approvalRequired:
                      description: Requires an approval for each session.
                      type: boolean
                    decision:
                      description: '`allow` and `deny` apply after a login. `non_identity`
                        admits without one, such as by service token. `bypass` turns
                        Access off and issues no token, so a protected route still
                        refuses the request.'
                      enum:
                      - allow
                      - deny
                      - non_identity
                      - bypass
                      type: string
                    exclude:
                      description: A user must match none of these rules, which have
                        the form of `include`.
                      items:
                        maxProperties: 1
                        minProperties: 1
                        properties:
                          anyValidServiceToken:
                            description: Every service token of the account. Write
                              `{}`.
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
                                description: The AccessIdentityProvider, instead of
                                  `identityProviderID`.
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
                            - message: 'identityProviderRef: set exactly one of identityProviderRef
                                and identityProviderID'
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
                                description: The AccessIdentityProvider, instead of
                                  `identityProviderID`.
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
                            - message: 'identityProviderRef: set exactly one of identityProviderRef
                                and identityProviderID'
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
                            description: A device that passes a posture check.
                            properties:
                              accountID:
                                description: ID of the account that owns it.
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
                                description: The endpoint with the keys that sign
                                  its responses.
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
                                description: The AccessIdentityProvider, instead of
                                  `identityProviderID`.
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
                            - message: 'identityProviderRef: set exactly one of identityProviderRef
                                and identityProviderID'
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
                            - message: 'groupRef: set exactly one of groupRef and
                                id'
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
                                description: The AccessIdentityProvider, instead of
                                  `identityProviderID`.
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
                            - message: 'identityProviderRef: set exactly one of identityProviderRef
                                and identityProviderID'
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
                            description: Everyone who logs in through an identity
                              provider.
                            properties:
                              id:
                                description: ID of the identity provider.
                                maxLength: 36
                                pattern: ^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$
                                type: string
                              identityProviderRef:
                                description: The AccessIdentityProvider, instead of
                                  `id`.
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
                            - message: 'identityProviderRef: set exactly one of identityProviderRef
                                and id'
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
                                description: The AccessIdentityProvider, instead of
                                  `identityProviderID`.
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
                            - message: 'identityProviderRef: set exactly one of identityProviderRef
                                and identityProviderID'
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
                                description: The AccessIdentityProvider, instead of
                                  `identityProviderID`.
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
                            - message: 'identityProviderRef: set exactly one of identityProviderRef
                                and identityProviderID'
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
                                description: The AccessIdentityProvider, instead of
                                  `identityProviderID`.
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
                            - message: 'identityProviderRef: set exactly one of identityProviderRef
                                and identityProviderID'
                              rule: has(self.identityProviderRef) != has(self.identityProviderID)
                          serviceToken:
                            description: One service token. It needs the decision
                              `non_identity`.
                            properties:
                              tokenID:
                                description: ID of the token, which is not its client
                                  ID.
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
                            - message: 'tokenRef: set exactly one of tokenRef and
                                tokenID'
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
                    id:
                      description: ID of the policy.
                      maxLength: 36
                      pattern: ^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$
                      type: string
                    include:
                      description: A user must match at least one of these rules.
                        Each rule has exactly one field.
                      items:
                        maxProperties: 1
                        minProperties: 1
                        properties:
                          anyValidServiceToken:
                            description: Every service token of the account. Write
                              `{}`.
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
                                description: The AccessIdentityProvider, instead of
                                  `identityProviderID`.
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
                            - message: 'identityProviderRef: set exactly one of identityProviderRef
                                and identityProviderID'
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
                                description: The AccessIdentityProvider, instead of
                                  `identityProviderID`.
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
                            - message: 'identityProviderRef: set exactly one of identityProviderRef
                                and identityProviderID'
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
                            description: A device that passes a posture check.
                            properties:
                              accountID:
                                description: ID of the account that owns it.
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
                                description: The endpoint with the keys that sign
                                  its responses.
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
                                description: The AccessIdentityProvider, instead of
                                  `identityProviderID`.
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
                            - message: 'identityProviderRef: set exactly one of identityProviderRef
                                and identityProviderID'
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
                            - message: 'groupRef: set exactly one of groupRef and
                                id'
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
                                description: The AccessIdentityProvider, instead of
                                  `identityProviderID`.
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
                            - message: 'identityProviderRef: set exactly one of identityProviderRef
                                and identityProviderID'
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
                            description: Everyone who logs in through an identity
                              provider.
                            properties:
                              id:
                                description: ID of the identity provider.
                                maxLength: 36
                                pattern: ^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$
                                type: string
                              identityProviderRef:
                                description: The AccessIdentityProvider, instead of
                                  `id`.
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
                            - message: 'identityProviderRef: set exactly one of identityProviderRef
                                and id'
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
                                description: The AccessIdentityProvider, instead of
                                  `identityProviderID`.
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
                            - message: 'identityProviderRef: set exactly one of identityProviderRef
                                and identityProviderID'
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
                                description: The AccessIdentityProvider, instead of
                                  `identityProviderID`.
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
                            - message: 'identityProviderRef: set exactly one of identityProviderRef
                                and identityProviderID'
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
                                description: The AccessIdentityProvider, instead of
                                  `identityProviderID`.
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
                            - message: 'identityProviderRef: set exactly one of identityProviderRef
                                and identityProviderID'
                              rule: has(self.identityProviderRef) != has(self.identityProviderID)
                          serviceToken:
                            description: One service token. It needs the decision
                              `non_identity`.
                            properties:
                              tokenID:
                                description: ID of the token, which is not its client
                                  ID.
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
                            - message: 'tokenRef: set exactly one of tokenRef and
                                tokenID'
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
                    isolationRequired:
                      description: Serves the application in an isolated browser.
                      type: boolean
                    name:
                      description: Name in Cloudflare. Changing it renames the object.
                      maxLength: 255
                      minLength: 1
                      type: string
                    policyRef:
                      description: The AccessPolicy, instead of `id`.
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
                    purposeJustificationPrompt:
                      description: The text of that question.
                      maxLength: 2048
                      minLength: 1
                      type: string
                    purposeJustificationRequired:
                      description: Asks users why they need access.
                      type: boolean
                    require:
                      description: A user must also match all of these rules, which
                        have the form of `include`.
                      items:
                        maxProperties: 1
                        minProperties: 1
                        properties:
                          anyValidServiceToken:
                            description: Every service token of the account. Write
                              `{}`.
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
                                description: The AccessIdentityProvider, instead of
                                  `identityProviderID`.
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
                            - message: 'identityProviderRef: set exactly one of identityProviderRef
                                and identityProviderID'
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
                                description: The AccessIdentityProvider, instead of
                                  `identityProviderID`.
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
                            - message: 'identityProviderRef: set exactly one of identityProviderRef
                                and identityProviderID'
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
                            description: A device that passes a posture check.
                            properties:
                              accountID:
                                description: ID of the account that owns it.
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
                                description: The endpoint with the keys that sign
                                  its responses.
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
                                description: The AccessIdentityProvider, instead of
                                  `identityProviderID`.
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
                            - message: 'identityProviderRef: set exactly one of identityProviderRef
                                and identityProviderID'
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
                            - message: 'groupRef: set exactly one of groupRef and
                                id'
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
                                description: The AccessIdentityProvider, instead of
                                  `identityProviderID`.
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
                            - message: 'identityProviderRef: set exactly one of identityProviderRef
                                and identityProviderID'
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
                            description: Everyone who logs in through an identity
                              provider.
                            properties:
                              id:
                                description: ID of the identity provider.
                                maxLength: 36
                                pattern: ^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$
                                type: string
                              identityProviderRef:
                                description: The AccessIdentityProvider, instead of
                                  `id`.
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
                            - message: 'identityProviderRef: set exactly one of identityProviderRef
                                and id'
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
                                description: The AccessIdentityProvider, instead of
                                  `identityProviderID`.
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
                            - message: 'identityProviderRef: set exactly one of identityProviderRef
                                and identityProviderID'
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
                                description: The AccessIdentityProvider, instead of
                                  `identityProviderID`.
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
                            - message: 'identityProviderRef: set exactly one of identityProviderRef
                                and identityProviderID'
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
                                description: The AccessIdentityProvider, instead of
                                  `identityProviderID`.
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
                            - message: 'identityProviderRef: set exactly one of identityProviderRef
                                and identityProviderID'
                              rule: has(self.identityProviderRef) != has(self.identityProviderID)
                          serviceToken:
                            description: One service token. It needs the decision
                              `non_identity`.
                            properties:
                              tokenID:
                                description: ID of the token, which is not its client
                                  ID.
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
                            - message: 'tokenRef: set exactly one of tokenRef and
                                tokenID'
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
                    sessionDuration:
                      description: How long a login through this policy lasts. It
                        takes precedence over the application's duration. An empty
                        one follows the application, as a new policy does.
                      maxLength: 32
                      pattern: ^(0|([0-9]+([.][0-9]+)?(ns|us|µs|ms|s|m|h))*)$
                      type: string
                      x-kubernetes-validations:
                      - message: 'sessionDuration: must be a duration such as 30m
                          or 24h'
                        rule: self.matches("^(0|([0-9]+([.][0-9]+)?(ns|us|µs|ms|s|m|h))*)$")
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
                  x-kubernetes-validations:
                  - message: 'policyRef: set exactly one of policyRef and id, or else
                      name, decision and include'
                    rule: has(self.policyRef) != has(self.id) || !has(self.id) &&
                      has(self.decision) && has(self.name) && has(self.include)
                maxItems: 100
                type: array
                x-kubernetes-list-type: atomic
              readServiceTokensFromHeader:
                description: A single header that carries both parts of a service
                  token, as JSON.
                maxLength: 2048
                minLength: 1
                type: string
              sameSiteCookieAttribute:
                description: The cookie's SameSite attribute.
                enum:
                - none
                - lax
                - strict
                type: string
              serviceAuth401Redirect:
                description: Answers 401 to a request that a `non_identity` policy
                  denies.
                type: boolean
              sessionDuration:
                description: How long a login lasts, unless its policy has its own
                  duration. The default is `24h`.
                maxLength: 32
                pattern: ^(0|([0-9]+([.][0-9]+)?(ns|us|µs|ms|s|m|h))+)$
                type: string
                x-kubernetes-validations:
                - message: 'sessionDuration: must be a duration such as 30m or 24h'
                  rule: self.matches("^(0|([0-9]+([.][0-9]+)?(ns|us|µs|ms|s|m|h))+)$")
              skipInterstitial:
                description: Skips the confirmation page of a login through cloudflared.
                type: boolean
              zoneRef:
                description: Manages the application below this Zone instead of the
                  account, like `zone_id` in Terraform. Most applications need none.
                properties:
                  name:
                    description: Name of the Zone.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare, which
                        removes the login from its hostnames, so that only an origin
                        that checks tokens stays closed. To keep the object, first
                        set the annotation kflare.dev/deletion-policy: retain'
                      rule: self == oldSelf
                  namespace:
                    description: Its namespace, if it is another one.
                    maxLength: 63
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'namespace: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare, which
                        removes the login from its hostnames, so that only an origin
                        that checks tokens stays closed. To keep the object, first
                        set the annotation kflare.dev/deletion-policy: retain'
                      rule: self == oldSelf
                required:
                - name
                type: object
                x-kubernetes-validations:
                - message: 'namespace: is immutable; delete and recreate the resource
                    to add or remove it. That deletes its object in Cloudflare, which
                    removes the login from its hostnames, so that only an origin that
                    checks tokens stays closed. To keep the object, first set the
                    annotation kflare.dev/deletion-policy: retain'
                  rule: has(self.__namespace__) == has(oldSelf.__namespace__)
            required:
            - accountRef
            type: object
            x-kubernetes-preserve-unknown-fields: true
            x-kubernetes-validations:
            - message: 'domain: is required, unless the application has a name and
                only private destinations'
              rule: has(self.domain) || has(self.name) && has(self.destinations) &&
                size(self.destinations) > 0 && self.destinations.all(it, !has(it.uri))
          status:
            default:
              observedGeneration: -1
            description: The observed state of the AccessApplication.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedFields:
                description: The optional spec fields that kflare has written to Cloudflare.
                  If one is removed from the spec, kflare resets it.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              cloudflareMetadata:
                description: The application as last seen in Cloudflare.
                properties:
                  applicationID:
                    description: ID of the application.
                    type: string
                  aud:
                    description: The audience tag of its tokens. It is removed once
                      the application is known to be gone.
                    type: string
                  domains:
                    description: Its public addresses.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  teamName:
                    description: The account's Zero Trust team name.
                    type: string
                type: object
              conditions:
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/access_group.toml (sha256 2a181ca9c91570e2e67f079ed264fb865848ecf5c155588dcc64bd3a76f3f0d5)
      by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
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
        description: An AccessGroup names a set of users, for the `group` rule of
          policies and other groups. The dashboard calls it a rule group. `Ready`
          is true when the group matches the spec.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`AccessGroup`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the AccessGroup.
            properties:
              accountRef:
                description: Reference to the CloudflareAccount that the object belongs
                  to.
                properties:
                  name:
                    description: Name of the CloudflareAccount.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare. To keep
                        the object, first set the annotation kflare.dev/deletion-policy:
                        retain'
                      rule: self == oldSelf
                required:
                - name
                type: object
              allowedNamespaces:
                description: 'The other namespaces that may use this resource, by
                  reference or by ID: those in `names` or matching `selector`.'
                properties:
                  from:
                    description: '`All` allows every namespace. `Selector` requires
                      `selector`, and can be omitted.'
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
                    description: Label selector for the allowed namespaces. Both `matchLabels`
                      and `matchExpressions` must match. An empty selector matches
                      every namespace.
                    properties:
                      matchExpressions:
                        description: Label selector requirements. A namespace must
                          meet all of them.
                        items:
                          properties:
                            key:
                              description: Label key that the requirement applies
                                to.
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
                              description: Label values. Required for `In` and `NotIn`,
                                and must be empty otherwise.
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
                          - message: 'values: must not be empty for In and NotIn,
                              and must be empty for Exists and DoesNotExist'
                            rule: 'self.operator in [''In'', ''NotIn''] ? (has(self.values)
                              && size(self.values) > 0) : (!has(self.values) || size(self.values)
                              == 0)'
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      matchLabels:
                        additionalProperties:
                          maxLength: 63
                          type: string
                        description: Labels that a namespace must have, with these
                          values.
                        maxProperties: 64
                        type: object
                    type: object
                type: object
                x-kubernetes-validations:
                - message: 'allowedNamespaces: must have names or selector; set one
                    of them, or omit allowedNamespaces to allow only this namespace'
                  rule: has(self.from) || has(self.names) || has(self.selector)
                - message: 'from: Selector needs selector, and All allows neither
                    names nor selector; correct or omit from'
                  rule: '!has(self.from) || (self.from == ''All'' ? !has(self.names)
                    && !has(self.selector) : has(self.selector))'
              exclude:
                description: A user must match none of these rules, which have the
                  form of `include`.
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and identityProviderID'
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and identityProviderID'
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
                      description: A device that passes a posture check.
                      properties:
                        accountID:
                          description: ID of the account that owns it.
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and identityProviderID'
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
                      - message: 'groupRef: set exactly one of groupRef and id'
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and identityProviderID'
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and id'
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and identityProviderID'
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and identityProviderID'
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and identityProviderID'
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
                      - message: 'tokenRef: set exactly one of tokenRef and tokenID'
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
                description: A user must match at least one of these rules. Each rule
                  has exactly one field.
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and identityProviderID'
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and identityProviderID'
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
                      description: A device that passes a posture check.
                      properties:
                        accountID:
                          description: ID of the account that owns it.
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and identityProviderID'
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
                      - message: 'groupRef: set exactly one of groupRef and id'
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and identityProviderID'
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and id'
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and identityProviderID'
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and identityProviderID'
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and identityProviderID'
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
                      - message: 'tokenRef: set exactly one of tokenRef and tokenID'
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
                description: A user must also match all of these rules, which have
                  the form of `include`.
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and identityProviderID'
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and identityProviderID'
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
                      description: A device that passes a posture check.
                      properties:
                        accountID:
                          description: ID of the account that owns it.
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and identityProviderID'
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
                      - message: 'groupRef: set exactly one of groupRef and id'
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and identityProviderID'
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and id'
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and identityProviderID'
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and identityProviderID'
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and identityProviderID'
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
                      - message: 'tokenRef: set exactly one of tokenRef and tokenID'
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
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedFields:
                description: The optional spec fields that kflare has written to Cloudflare.
                  If one is removed from the spec, kflare resets it.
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
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/access_identity_provider.toml
      (sha256 ed91261b09f6f3164a7db2576d249f95cc4b0778f0b7d941d206f2a1186cd0c4) by
      kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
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
        description: An AccessIdentityProvider lets people log in to the account's
          Access applications, for example with GitHub, Okta or a PIN sent by email.
          `Ready` is true when the provider matches the spec. kflare does not test
          the login.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`AccessIdentityProvider`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the AccessIdentityProvider.
            properties:
              accountRef:
                description: Reference to the CloudflareAccount that the object belongs
                  to.
                properties:
                  name:
                    description: Name of the CloudflareAccount.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare, which
                        ends all logins through it, and discards its client secret
                        and SCIM settings. To keep the object, first set the annotation
                        kflare.dev/deletion-policy: retain'
                      rule: self == oldSelf
                required:
                - name
                type: object
              allowedNamespaces:
                description: 'The other namespaces that may use this resource, by
                  reference or by ID: those in `names` or matching `selector`.'
                properties:
                  from:
                    description: '`All` allows every namespace. `Selector` requires
                      `selector`, and can be omitted.'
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
                    description: Label selector for the allowed namespaces. Both `matchLabels`
                      and `matchExpressions` must match. An empty selector matches
                      every namespace.
                    properties:
                      matchExpressions:
                        description: Label selector requirements. A namespace must
                          meet all of them.
                        items:
                          properties:
                            key:
                              description: Label key that the requirement applies
                                to.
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
                              description: Label values. Required for `In` and `NotIn`,
                                and must be empty otherwise.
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
                          - message: 'values: must not be empty for In and NotIn,
                              and must be empty for Exists and DoesNotExist'
                            rule: 'self.operator in [''In'', ''NotIn''] ? (has(self.values)
                              && size(self.values) > 0) : (!has(self.values) || size(self.values)
                              == 0)'
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      matchLabels:
                        additionalProperties:
                          maxLength: 63
                          type: string
                        description: Labels that a namespace must have, with these
                          values.
                        maxProperties: 64
                        type: object
                    type: object
                type: object
                x-kubernetes-validations:
                - message: 'allowedNamespaces: must have names or selector; set one
                    of them, or omit allowedNamespaces to allow only this namespace'
                  rule: has(self.from) || has(self.names) || has(self.selector)
                - message: 'from: Selector needs selector, and All allows neither
                    names nor selector; correct or omit from'
                  rule: '!has(self.from) || (self.from == ''All'' ? !has(self.names)
                    && !has(self.selector) : has(self.selector))'
              clientSecretRef:
                description: The OAuth client secret, from a Secret in the resource's
                  namespace. A provider with a client ID can be adopted without it,
                  but is then never updated.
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
                description: The settings for the type. One that you omit is removed
                  in Cloudflare.
                properties:
                  appsDomain:
                    description: '`google-apps`: the Google Workspace domain.'
                    maxLength: 2048
                    type: string
                  attributes:
                    description: '`saml`: the attributes to add to the Access token.'
                    items:
                      maxLength: 2048
                      type: string
                    maxItems: 128
                    type: array
                    x-kubernetes-list-type: atomic
                  authURL:
                    description: '`oidc`: the authorization endpoint.'
                    maxLength: 2048
                    type: string
                  authorizationServerID:
                    description: '`okta`: the ID of the authorization server.'
                    maxLength: 2048
                    type: string
                  centrifyAccount:
                    description: '`centrify`: the URL of the account.'
                    maxLength: 2048
                    type: string
                  centrifyAppID:
                    description: '`centrify`: the ID of the application.'
                    maxLength: 2048
                    type: string
                  certsURL:
                    description: '`oidc`: the URL of the signing keys, `jwks_uri`.'
                    maxLength: 2048
                    type: string
                  claims:
                    description: 'OpenID Connect types: further claims to add to the
                      Access token.'
                    items:
                      maxLength: 2048
                      type: string
                    maxItems: 128
                    type: array
                    x-kubernetes-list-type: atomic
                  clientID:
                    description: The OAuth client ID. Every type needs it except `onetimepin`,
                      `saml` and `cloudflare`.
                    maxLength: 2048
                    minLength: 1
                    type: string
                  conditionalAccessEnabled:
                    description: '`azureAD`: loads authentication contexts.'
                    type: boolean
                  directoryID:
                    description: '`azureAD`: the ID of the directory.'
                    maxLength: 2048
                    type: string
                  emailAttributeName:
                    description: '`saml`: the attribute that holds the email address.'
                    maxLength: 2048
                    type: string
                  emailClaimName:
                    description: 'OpenID Connect types: the claim that holds the email
                      address.'
                    maxLength: 2048
                    type: string
                  forceAuthn:
                    description: '`saml`: makes the user log in at the provider every
                      time.'
                    type: boolean
                  headerAttributes:
                    description: '`saml`: the attributes to send to the origin as
                      headers.'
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
                    description: '`saml`: the certificates that verify the provider''s
                      responses.'
                    items:
                      maxLength: 16384
                      type: string
                    maxItems: 128
                    type: array
                    x-kubernetes-list-type: atomic
                  issuerURL:
                    description: '`saml`: the provider''s entity ID.'
                    maxLength: 2048
                    type: string
                  maxSSOURLLength:
                    description: '`saml`: the longest URL that the provider accepts.'
                    format: int32
                    maximum: 2147483647
                    minimum: 1
                    type: integer
                  oktaAccount:
                    description: '`okta`: the URL of the account.'
                    maxLength: 2048
                    type: string
                  oneloginAccount:
                    description: '`onelogin`: the URL of the account.'
                    maxLength: 2048
                    type: string
                  pingEnvID:
                    description: '`pingone`: the ID of the environment.'
                    maxLength: 2048
                    type: string
                  pkceEnabled:
                    description: '`oidc`: uses Proof Key for Code Exchange.'
                    type: boolean
                  prompt:
                    description: '`azureAD`, `google-apps`: what the provider asks
                      of the user. Only the first has `login`, and only the second
                      `consent`.'
                    enum:
                    - none
                    - login
                    - consent
                    - select_account
                    type: string
                  restrictToAccountMembers:
                    description: '`cloudflare`: admits only members of your Cloudflare
                      account.'
                    type: boolean
                  scopes:
                    description: '`oidc`: the scopes to request.'
                    items:
                      maxLength: 2048
                      type: string
                    maxItems: 128
                    type: array
                    x-kubernetes-list-type: atomic
                  signRequest:
                    description: '`saml`: signs authentication requests.'
                    type: boolean
                  ssoTargetURL:
                    description: '`saml`: the URL that receives authentication requests.'
                    maxLength: 2048
                    type: string
                  supportGroups:
                    description: '`azureAD`: loads the user''s groups.'
                    type: boolean
                  tokenURL:
                    description: '`oidc`: the token endpoint.'
                    maxLength: 2048
                    type: string
                  useLoginHint:
                    description: '`google-apps`: suggests the address of an earlier
                      login.'
                    type: boolean
                type: object
                x-kubernetes-preserve-unknown-fields: true
              name:
                default: ""
                description: Name on the login page. Only `onetimepin` and `cloudflare`
                  may omit it. An account has one provider of each of these types,
                  whatever its name.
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
                - message: 'type: is immutable; delete and recreate the resource to
                    change it. That deletes its object in Cloudflare, which ends all
                    logins through it, and discards its client secret and SCIM settings.
                    To keep the object, first set the annotation kflare.dev/deletion-policy:
                    retain'
                  rule: self == oldSelf
            required:
            - accountRef
            - type
            type: object
            x-kubernetes-validations:
            - message: 'name: is required unless type is onetimepin or cloudflare;
                set the name to show on the login page'
              rule: self.type in ['onetimepin', 'cloudflare'] || size(self.name) >
                0
            - message: 'config: needs clientID for this type; set the client ID of
                your OAuth application'
              rule: self.type in ['onetimepin', 'saml', 'cloudflare'] || has(self.config)
                && has(self.config.clientID)
            - message: 'clientSecretRef: this type has no client secret; remove the
                field'
              rule: '!(self.type in [''onetimepin'', ''saml'', ''cloudflare'']) ||
                !has(self.clientSecretRef)'
          status:
            default:
              observedGeneration: -1
            description: The observed state of the AccessIdentityProvider.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedFields:
                description: The optional spec fields that kflare has written to Cloudflare.
                  If one is removed from the spec, kflare resets it.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              appliedSecrets:
                additionalProperties:
                  type: string
                description: A hash of the client secret that kflare last sent, keyed
                  with the Secret's UID.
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
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/access_policy.toml (sha256 440fa86a525f59d57a838508d60773478625fefef7c68b4a6dea266eae750dce)
      by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: accesspolicies.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: AccessPolicy
    listKind: AccessPolicyList
    plural: accesspolicies
    shortNames:
    - cfaccesspolicy
    singular: accesspolicy
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.name
      name: Policy
      type: string
    - jsonPath: .spec.decision
      name: Decision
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
        description: An AccessPolicy allows or denies the users that its rules match.
          It takes effect in the AccessApplications that list it. `Ready` is true
          when the policy matches the spec.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`AccessPolicy`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the AccessPolicy.
            properties:
              accountRef:
                description: Reference to the CloudflareAccount that the object belongs
                  to.
                properties:
                  name:
                    description: Name of the CloudflareAccount.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare. To keep
                        the object, first set the annotation kflare.dev/deletion-policy:
                        retain'
                      rule: self == oldSelf
                required:
                - name
                type: object
              allowedNamespaces:
                description: 'The other namespaces that may use this resource, by
                  reference or by ID: those in `names` or matching `selector`.'
                properties:
                  from:
                    description: '`All` allows every namespace. `Selector` requires
                      `selector`, and can be omitted.'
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
                    description: Label selector for the allowed namespaces. Both `matchLabels`
                      and `matchExpressions` must match. An empty selector matches
                      every namespace.
                    properties:
                      matchExpressions:
                        description: Label selector requirements. A namespace must
                          meet all of them.
                        items:
                          properties:
                            key:
                              description: Label key that the requirement applies
                                to.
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
                              description: Label values. Required for `In` and `NotIn`,
                                and must be empty otherwise.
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
                          - message: 'values: must not be empty for In and NotIn,
                              and must be empty for Exists and DoesNotExist'
                            rule: 'self.operator in [''In'', ''NotIn''] ? (has(self.values)
                              && size(self.values) > 0) : (!has(self.values) || size(self.values)
                              == 0)'
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      matchLabels:
                        additionalProperties:
                          maxLength: 63
                          type: string
                        description: Labels that a namespace must have, with these
                          values.
                        maxProperties: 64
                        type: object
                    type: object
                type: object
                x-kubernetes-validations:
                - message: 'allowedNamespaces: must have names or selector; set one
                    of them, or omit allowedNamespaces to allow only this namespace'
                  rule: has(self.from) || has(self.names) || has(self.selector)
                - message: 'from: Selector needs selector, and All allows neither
                    names nor selector; correct or omit from'
                  rule: '!has(self.from) || (self.from == ''All'' ? !has(self.names)
                    && !has(self.selector) : has(self.selector))'
              approvalGroups:
                description: The people who approve.
                items:
                  properties:
                    approvalsNeeded:
                      description: The number of approvals.
                      format: int32
                      maximum: 1000
                      minimum: 0
                      type: integer
                    emailAddresses:
                      description: Their email addresses.
                      items:
                        maxLength: 1024
                        type: string
                      maxItems: 100
                      type: array
                      x-kubernetes-list-type: set
                    emailListUUID:
                      description: ID of a list of their email addresses.
                      maxLength: 36
                      minLength: 1
                      type: string
                  required:
                  - approvalsNeeded
                  type: object
                maxItems: 100
                type: array
                x-kubernetes-list-type: atomic
              approvalRequired:
                description: Requires an approval for each session.
                type: boolean
              decision:
                description: '`allow` and `deny` apply after a login. `non_identity`
                  admits without one, such as by service token. `bypass` turns Access
                  off and issues no token, so a protected route still refuses the
                  request.'
                enum:
                - allow
                - deny
                - non_identity
                - bypass
                type: string
              exclude:
                description: A user must match none of these rules, which have the
                  form of `include`.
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and identityProviderID'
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and identityProviderID'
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
                      description: A device that passes a posture check.
                      properties:
                        accountID:
                          description: ID of the account that owns it.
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and identityProviderID'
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
                      - message: 'groupRef: set exactly one of groupRef and id'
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and identityProviderID'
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and id'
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and identityProviderID'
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and identityProviderID'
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and identityProviderID'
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
                      - message: 'tokenRef: set exactly one of tokenRef and tokenID'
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
                description: A user must match at least one of these rules. Each rule
                  has exactly one field.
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and identityProviderID'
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and identityProviderID'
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
                      description: A device that passes a posture check.
                      properties:
                        accountID:
                          description: ID of the account that owns it.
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and identityProviderID'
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
                      - message: 'groupRef: set exactly one of groupRef and id'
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and identityProviderID'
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and id'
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and identityProviderID'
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and identityProviderID'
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and identityProviderID'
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
                      - message: 'tokenRef: set exactly one of tokenRef and tokenID'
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
              isolationRequired:
                description: Serves the application in an isolated browser.
                type: boolean
              name:
                description: Name in Cloudflare. Changing it renames the object.
                maxLength: 255
                minLength: 1
                type: string
              purposeJustificationPrompt:
                description: The text of that question.
                maxLength: 2048
                minLength: 1
                type: string
              purposeJustificationRequired:
                description: Asks users why they need access.
                type: boolean
              require:
                description: A user must also match all of these rules, which have
                  the form of `include`.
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and identityProviderID'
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and identityProviderID'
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
                      description: A device that passes a posture check.
                      properties:
                        accountID:
                          description: ID of the account that owns it.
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and identityProviderID'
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
                      - message: 'groupRef: set exactly one of groupRef and id'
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and identityProviderID'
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and id'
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and identityProviderID'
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and identityProviderID'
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
                      - message: 'identityProviderRef: set exactly one of identityProviderRef
                          and identityProviderID'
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
                      - message: 'tokenRef: set exactly one of tokenRef and tokenID'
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
              sessionDuration:
                description: How long a login through this policy lasts. It takes
                  precedence over the application's duration. An empty one follows
                  the application, as a new policy does.
                maxLength: 32
                pattern: ^(0|([0-9]+([.][0-9]+)?(ns|us|µs|ms|s|m|h))*)$
                type: string
                x-kubernetes-validations:
                - message: 'sessionDuration: must be a duration such as 30m or 24h'
                  rule: self.matches("^(0|([0-9]+([.][0-9]+)?(ns|us|µs|ms|s|m|h))*)$")
            required:
            - accountRef
            - decision
            - include
            - name
            type: object
            x-kubernetes-preserve-unknown-fields: true
          status:
            default:
              observedGeneration: -1
            description: The observed state of the AccessPolicy.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedFields:
                description: The optional spec fields that kflare has written to Cloudflare.
                  If one is removed from the spec, kflare resets it.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              cloudflareMetadata:
                description: The policy as last seen in Cloudflare.
                properties:
                  policyID:
                    description: ID of the policy.
                    type: string
                type: object
              conditions:
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/access_service_token.toml (sha256
      51e1003e9b8cd8c0503575412d46b6b458a492628fe9b17ee1a72a207e6f783d) by kindgen,
      do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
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
        description: An AccessServiceToken lets a program pass Cloudflare Access,
          through a policy with the decision `non_identity`. `Ready` is true when
          the token matches the spec and, if kflare created it, the Secret holds its
          credentials.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`AccessServiceToken`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the AccessServiceToken.
            properties:
              accountRef:
                description: Reference to the CloudflareAccount that the object belongs
                  to.
                properties:
                  name:
                    description: Name of the CloudflareAccount.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare, which
                        invalidates its client ID and secret, which locks out every
                        client that uses them. To keep the object, first set the annotation
                        kflare.dev/deletion-policy: retain'
                      rule: self == oldSelf
                required:
                - name
                type: object
              allowedNamespaces:
                description: 'The other namespaces that may use this resource, by
                  reference or by ID: those in `names` or matching `selector`.'
                properties:
                  from:
                    description: '`All` allows every namespace. `Selector` requires
                      `selector`, and can be omitted.'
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
                    description: Label selector for the allowed namespaces. Both `matchLabels`
                      and `matchExpressions` must match. An empty selector matches
                      every namespace.
                    properties:
                      matchExpressions:
                        description: Label selector requirements. A namespace must
                          meet all of them.
                        items:
                          properties:
                            key:
                              description: Label key that the requirement applies
                                to.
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
                              description: Label values. Required for `In` and `NotIn`,
                                and must be empty otherwise.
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
                          - message: 'values: must not be empty for In and NotIn,
                              and must be empty for Exists and DoesNotExist'
                            rule: 'self.operator in [''In'', ''NotIn''] ? (has(self.values)
                              && size(self.values) > 0) : (!has(self.values) || size(self.values)
                              == 0)'
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      matchLabels:
                        additionalProperties:
                          maxLength: 63
                          type: string
                        description: Labels that a namespace must have, with these
                          values.
                        maxProperties: 64
                        type: object
                    type: object
                type: object
                x-kubernetes-validations:
                - message: 'allowedNamespaces: must have names or selector; set one
                    of them, or omit allowedNamespaces to allow only this namespace'
                  rule: has(self.from) || has(self.names) || has(self.selector)
                - message: 'from: Selector needs selector, and All allows neither
                    names nor selector; correct or omit from'
                  rule: '!has(self.from) || (self.from == ''All'' ? !has(self.names)
                    && !has(self.selector) : has(self.selector))'
              credentialsSecretRef:
                description: The Secret that kflare creates in the resource's namespace
                  for the credentials. Defaults to the name of the resource. If you
                  change it, kflare moves the credentials and deletes the previous
                  Secret.
                properties:
                  name:
                    description: Name of the Secret.
                    maxLength: 253
                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: must be a Secret name of lowercase letters,
                        digits, - and .'
                      rule: self.matches("^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$")
                required:
                - name
                type: object
              duration:
                description: How long the token is valid, or `forever`. Cloudflare's
                  default is `8760h`, a year. Any update may start this time again.
                maxLength: 32
                pattern: ^(forever|([0-9]+([.][0-9]+)?(ns|us|µs|ms|s|m|h))+)$
                type: string
                x-kubernetes-validations:
                - message: 'duration: must be a duration in hours or smaller units,
                    such as 720h, or forever'
                  rule: self.matches("^(forever|([0-9]+([.][0-9]+)?(ns|us|µs|ms|s|m|h))+)$")
              enabled:
                description: '`false` rejects the token''s credentials until it is
                  enabled again.'
                type: boolean
              name:
                description: Name of the token. Changing it renames the token and
                  keeps its credentials.
                maxLength: 255
                minLength: 1
                type: string
              renew:
                default: true
                description: Extends the token when a third of its duration is left,
                  without changing its credentials. A token of less than ten minutes
                  is not renewed, nor is an adopted one that has expired. `kflare
                  export` sets this to `false`.
                type: boolean
              rotation:
                description: Replaces the client secret. The client ID stays the same.
                properties:
                  overlap:
                    description: How long the previous secret keeps working after
                      a rotation. Defaults to `24h`. Use `0s` for a secret that has
                      leaked.
                    maxLength: 18
                    pattern: ^([0-9]{1,5}[hms]){1,3}$
                    type: string
                    x-kubernetes-validations:
                    - message: 'overlap: must be a duration in hours, minutes or seconds,
                        such as 24h'
                      rule: self.matches("^([0-9]{1,5}[hms]){1,3}$")
                  request:
                    description: Raise this number above `status.lastRotationRequest`
                      to rotate the secret once. Lowering it does nothing, and neither
                      does the value with which a token is created or adopted.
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
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedFields:
                description: The optional spec fields that kflare has written to Cloudflare.
                  If one is removed from the spec, kflare resets it.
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
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The highest `spec.rotation.request` that needs no further
                  rotation.
                format: int64
                type: integer
              observedGeneration:
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/api_token.toml (sha256 b02b4572ab0fe24c94245e67f70f1dd8702e47f2d39abd58323854fd969f2566)
      by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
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
        description: An APIToken gives an application [a Cloudflare token or S3 keys](../api-tokens.md)
          with only the rights that it names. The account's `spec.tokenGrants` must
          grant each of them to the namespace. `Ready` is true when the Secret holds
          a token that matches the spec.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`APIToken`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the APIToken.
            properties:
              accountPermissions:
                description: Permissions on the whole account, such as `Workers Scripts
                  Read`. Those that manage tokens or members are always refused.
                items:
                  maxLength: 128
                  minLength: 1
                  type: string
                maxItems: 64
                minItems: 1
                type: array
                x-kubernetes-list-type: set
              accountRef:
                description: Reference to the CloudflareAccount whose token creates
                  this one, and whose `tokenGrants` apply.
                properties:
                  name:
                    description: Name of the CloudflareAccount.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare, which
                        locks out every client that uses the token. To keep the object,
                        first set the annotation kflare.dev/deletion-policy: retain'
                      rule: self == oldSelf
                required:
                - name
                type: object
              allZonesPermissions:
                description: Permissions on every zone of the account, including those
                  added later. Only a grant's `allZonesPermissions` allows them.
                items:
                  maxLength: 128
                  minLength: 1
                  type: string
                maxItems: 64
                minItems: 1
                type: array
                x-kubernetes-list-type: set
              allowedIPs:
                description: The addresses and networks from which the token works.
                  If unset, it works from anywhere.
                items:
                  maxLength: 49
                  minLength: 2
                  type: string
                maxItems: 64
                minItems: 1
                type: array
                x-kubernetes-list-type: set
              buckets:
                description: Access to the objects of R2 buckets through the S3 API.
                  The buckets must be in one jurisdiction.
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
                description: The Secret that kflare creates in the resource's namespace
                  for the token. Defaults to the name of the resource. If you change
                  it, kflare moves the token and deletes the previous Secret.
                properties:
                  name:
                    description: Name of the Secret.
                    maxLength: 253
                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: must be a Secret name of lowercase letters,
                        digits, - and .'
                      rule: self.matches("^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$")
                required:
                - name
                type: object
              duration:
                description: How long each token is valid, at least `10m`. kflare
                  replaces it when a third of that time is left. If unset, it does
                  not expire.
                maxLength: 18
                pattern: ^([0-9]{1,5}[hms]){1,3}$
                type: string
                x-kubernetes-validations:
                - message: 'duration: must be a duration in hours, minutes or seconds,
                    such as 2160h'
                  rule: self.matches("^([0-9]{1,5}[hms]){1,3}$")
              expiresOn:
                description: The time at which access ends for good. No token is valid
                  or is made after it.
                format: date-time
                maxLength: 40
                type: string
              rotation:
                description: Replaces the token with a new one.
                properties:
                  overlap:
                    description: How long the previous token keeps working after it
                      is replaced. Defaults to `24h`. Use `0s` for a token that has
                      leaked.
                    maxLength: 18
                    pattern: ^([0-9]{1,5}[hms]){1,3}$
                    type: string
                    x-kubernetes-validations:
                    - message: 'overlap: must be a duration in hours, minutes or seconds,
                        such as 24h'
                      rule: self.matches("^([0-9]{1,5}[hms]){1,3}$")
                  request:
                    description: Raise this number above `status.lastRotationRequest`
                      to replace the token once.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                type: object
              zones:
                description: Permissions on zones. Each covers the whole zone, because
                  Cloudflare has no smaller scope.
                items:
                  properties:
                    name:
                      description: The zone's domain. It needs no Zone resource.
                      maxLength: 253
                      pattern: ^[a-z0-9-]+([.][a-z0-9-]+)+$
                      type: string
                      x-kubernetes-validations:
                      - message: 'name: must be a domain in lowercase ASCII or Punycode,
                          such as example.com'
                        rule: self.matches("^[a-z0-9-]+([.][a-z0-9-]+)+$")
                    permissions:
                      description: 'Names of permission groups, such as `DNS Write`.
                        The dashboard''s `DNS: Edit` means the same.'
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
                  - message: 'zoneRef: set exactly one of zoneRef and name'
                    rule: has(self.name) != has(self.zoneRef)
                maxItems: 64
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
            required:
            - accountRef
            type: object
            x-kubernetes-validations:
            - message: 'spec: a token needs at least one right; set zones, allZonesPermissions,
                buckets or accountPermissions'
              rule: has(self.zones) || has(self.allZonesPermissions) || has(self.buckets)
                || has(self.accountPermissions)
          status:
            default:
              observedGeneration: -1
            description: The observed state of the APIToken.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              cloudflareMetadata:
                description: The token in the Secret, as last seen in Cloudflare.
                properties:
                  expiresAt:
                    description: The time at which the token expires.
                    type: string
                  tokenID:
                    description: ID of the token, which is also its S3 access key
                      ID.
                    type: string
                type: object
              conditions:
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The highest `spec.rotation.request` that needs no further
                  rotation.
                format: int64
                type: integer
              observedGeneration:
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/bot_management.toml (sha256 cec648474e8b38234c4e8f1c01bb7660423d1272b750ec405dfb0cefe688328e)
      by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: botmanagements.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: BotManagement
    listKind: BotManagementList
    plural: botmanagements
    shortNames:
    - cfbots
    singular: botmanagement
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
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
        description: A BotManagement manages the bot settings of a zone that its spec
          names. The zone's plan decides which of them exist.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`BotManagement`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the BotManagement.
            properties:
              aiBotsMigrationOptOut:
                description: Declines updates of the rule for AI crawlers.
                type: boolean
              aiBotsProtection:
                description: Blocks AI crawlers.
                enum:
                - disabled
                - block
                - only_on_ad_pages
                type: string
              aiSearch:
                description: The policy for AI search bots.
                enum:
                - disabled
                - block
                - only_on_ad_pages
                type: string
              aiTraining:
                description: The policy for AI training bots.
                enum:
                - disabled
                - disallow
                - block
                - only_on_ad_pages
                type: string
              aiUser:
                description: The policy for AI assistants.
                enum:
                - disabled
                - block
                - only_on_ad_pages
                type: string
              autoUpdateModel:
                description: Uses each new detection model. Needs a Bot Management
                  subscription.
                type: boolean
              bmCookieEnabled:
                description: Sets the bot management cookie. Needs a Bot Management
                  subscription.
                type: boolean
              botPreferenceSyncEnabled:
                description: Publishes the three AI policies in `robots.txt`.
                type: boolean
              cfRobotsVariant:
                description: The policy text in `robots.txt`.
                enum:
                - "off"
                - policy_only
                type: string
              contentBotsProtection:
                description: Blocks unverified bots that read content.
                enum:
                - block
                - disabled
                type: string
              crawlerProtection:
                description: Leads AI crawlers into a maze of links.
                enum:
                - enabled
                - disabled
                type: string
              enableJS:
                description: Adds a script to pages that detects bots.
                type: boolean
              fightMode:
                description: Challenges known bots on a Free zone. It needs `enableJS`,
                  and no rule can skip it.
                type: boolean
              isRobotsTxtManaged:
                description: Puts Cloudflare's rules before the site's `robots.txt`.
                type: boolean
              jsdAPIResultsEnabled:
                description: Uses detection results that are submitted through the
                  API.
                type: boolean
              optimizeWordpress:
                description: Exempts WordPress's requests to itself. Needs a Pro plan.
                type: boolean
              sbfmDefinitelyAutomated:
                description: The action for requests that are certainly automated.
                  Needs a Pro plan.
                enum:
                - allow
                - block
                - managed_challenge
                type: string
              sbfmLikelyAutomated:
                description: The action for requests that are probably automated.
                  Needs a Business plan.
                enum:
                - allow
                - block
                - managed_challenge
                type: string
              sbfmStaticResourceProtection:
                description: Applies these actions to static files too. Needs a Pro
                  plan.
                type: boolean
              sbfmVerifiedBots:
                description: The action for verified bots. Needs a Pro plan.
                enum:
                - allow
                - block
                type: string
              suppressSessionScore:
                description: Leaves a session's score out of that cookie. Needs a
                  Bot Management subscription.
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
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare. To keep
                        the object, first set the annotation kflare.dev/deletion-policy:
                        retain'
                      rule: self == oldSelf
                required:
                - name
                type: object
            required:
            - zoneRef
            type: object
          status:
            default:
              observedGeneration: -1
            description: The observed state of the BotManagement.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedFields:
                description: The optional spec fields that kflare has written to Cloudflare.
                  If one is removed from the spec, kflare resets it.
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
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/bulk_redirect_list.toml (sha256
      0006b063b38abea50cd11e2730bf32ccc7d6d65b2adbcff4c37663e27f631788) by kindgen,
      do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: bulkredirectlists.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: BulkRedirectList
    listKind: BulkRedirectListList
    plural: bulkredirectlists
    shortNames:
    - cfredirectlist
    singular: bulkredirectlist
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
        description: A BulkRedirectList holds static redirects, which take effect
          once a BulkRedirectRule names the list. Cloudflare replaces the items asynchronously
          and all at once. The namespace must be allowed to use the host of every
          source URL.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`BulkRedirectList`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the BulkRedirectList.
            properties:
              accountRef:
                description: Reference to the CloudflareAccount that the list belongs
                  to.
                properties:
                  name:
                    description: Name of the CloudflareAccount.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare. To keep
                        the object, first set the annotation kflare.dev/deletion-policy:
                        retain'
                      rule: self == oldSelf
                required:
                - name
                type: object
              defaults:
                description: The options of every item that does not set its own.
                properties:
                  includeSubdomains:
                    description: Also match every subdomain of the source's host.
                      Unset means false.
                    type: boolean
                  preservePathSuffix:
                    description: With `subpathMatching`, append the rest of the path
                      to the target. Unset means false.
                    type: boolean
                  preserveQueryString:
                    description: Keep the request's query string. Unset means false.
                    type: boolean
                  statusCode:
                    description: HTTP status of the redirect. Unset means 301.
                    enum:
                    - 301
                    - 302
                    - 307
                    - 308
                    format: int64
                    type: integer
                  subpathMatching:
                    description: Also match every path below the source's. Unset means
                      false.
                    type: boolean
                type: object
                x-kubernetes-preserve-unknown-fields: true
              description:
                description: A description, shown in the dashboard.
                maxLength: 500
                type: string
              items:
                description: The redirects, in any order. kflare removes any other
                  item. A source URL may appear only once.
                items:
                  properties:
                    comment:
                      description: A comment, shown in the dashboard.
                      maxLength: 500
                      type: string
                    includeSubdomains:
                      description: Overrides `defaults.includeSubdomains`.
                      type: boolean
                    preservePathSuffix:
                      description: Overrides `defaults.preservePathSuffix`.
                      type: boolean
                    preserveQueryString:
                      description: Overrides `defaults.preserveQueryString`.
                      type: boolean
                    sourceURL:
                      description: The URL to match, such as `example.com/old`, with
                        no port, query or wildcard. Without a scheme, it matches HTTP
                        and HTTPS.
                      maxLength: 32768
                      minLength: 1
                      type: string
                    statusCode:
                      description: Overrides `defaults.statusCode`.
                      enum:
                      - 301
                      - 302
                      - 307
                      - 308
                      format: int64
                      type: integer
                    subpathMatching:
                      description: Overrides `defaults.subpathMatching`.
                      type: boolean
                    targetURL:
                      description: The URL to redirect to, with its scheme.
                      maxLength: 32768
                      minLength: 1
                      type: string
                  required:
                  - sourceURL
                  - targetURL
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
                maxItems: 50000
                type: array
                x-kubernetes-list-type: atomic
              name:
                description: 'Name of the list, unique in the account: lowercase letters,
                  digits and `_`.'
                maxLength: 50
                pattern: ^[a-z0-9_]{1,50}$
                type: string
                x-kubernetes-validations:
                - message: 'name: is immutable; delete and recreate the resource to
                    change it. That deletes its object in Cloudflare. To keep the
                    object, first set the annotation kflare.dev/deletion-policy: retain'
                  rule: self == oldSelf
                - message: 'name: must be 1 to 50 lowercase letters, digits and _'
                  rule: self.matches("^[a-z0-9_]{1,50}$")
            required:
            - accountRef
            - items
            - name
            type: object
            x-kubernetes-preserve-unknown-fields: true
          status:
            default:
              observedGeneration: -1
            description: The observed state of the BulkRedirectList.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedFields:
                description: The optional spec fields that kflare has written to Cloudflare.
                  If one is removed from the spec, kflare resets it.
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
                    description: ID of the operation that is replacing the items,
                      while it runs.
                    type: string
                type: object
              conditions:
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              operationGeneration:
                description: The generation whose items the running operation writes.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/bulk_redirect_rule.toml (sha256
      a52c6ffbb1a730b5566371642d1bdd8ed88e050e0f80d74fc6550905379e7451) by kindgen,
      do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: bulkredirectrules.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: BulkRedirectRule
    listKind: BulkRedirectRuleList
    plural: bulkredirectrules
    shortNames:
    - cfbulkredirect
    singular: bulkredirectrule
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.listName
      name: List
      type: string
    - jsonPath: .spec.priority
      name: Priority
      type: integer
    - jsonPath: .status.cloudflareMetadata.ruleID
      name: Rule ID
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
        description: A BulkRedirectRule is one of an account's bulk redirect rules
          (phase `http_request_redirect`). The first rule that matches wins. It applies
          only to hostnames that have a proxied DNS record.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`BulkRedirectRule`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the BulkRedirectRule.
            properties:
              accountRef:
                description: Reference to the CloudflareAccount that the rule belongs
                  to.
                properties:
                  name:
                    description: Name of the CloudflareAccount.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare. To keep
                        the object, first set the annotation kflare.dev/deletion-policy:
                        retain'
                      rule: self == oldSelf
                required:
                - name
                type: object
              description:
                description: Description of the rule, shown in the dashboard.
                maxLength: 4096
                type: string
              enabled:
                default: true
                description: Whether the rule runs. A disabled rule keeps its place.
                type: boolean
              expression:
                description: 'The requests that the rule applies to. Unset means `KEY
                  in $LIST`. To narrow that, repeat it: `ip.src.country eq "GB" and
                  http.request.full_uri in $moved_pages`. The namespace then needs
                  access to the account.'
                maxLength: 4096
                minLength: 1
                type: string
              key:
                default: http.request.full_uri
                description: The value to look up among the source URLs. The `raw`
                  one is the URL before normalization.
                enum:
                - http.request.full_uri
                - raw.http.request.full_uri
                type: string
              listName:
                description: 'Name of the list in Cloudflare: the `spec.name` of a
                  BulkRedirectList in this namespace.'
                maxLength: 50
                pattern: ^[a-z0-9_]{1,50}$
                type: string
                x-kubernetes-validations:
                - message: 'listName: must be the spec.name of the list: 1 to 50 lowercase
                    letters, digits and _'
                  rule: self.matches("^[a-z0-9_]{1,50}$")
              position:
                description: Places the rule directly before or after a rule that
                  no resource in this cluster manages. Rules with the same position
                  are ordered by `priority`.
                properties:
                  after:
                    description: Ref or ID of the rule that this one follows.
                    maxLength: 128
                    minLength: 1
                    type: string
                  before:
                    description: Ref or ID of the rule that this one precedes.
                    maxLength: 128
                    minLength: 1
                    type: string
                type: object
                x-kubernetes-validations:
                - message: 'position: set exactly one of before and after'
                  rule: has(self.before) != has(self.after)
              priority:
                description: Order among the account's BulkRedirectRules. Lower values
                  come first, and unset means 0. Ties are ordered by namespace, then
                  name.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
            required:
            - accountRef
            - listName
            type: object
            x-kubernetes-preserve-unknown-fields: true
          status:
            default:
              observedGeneration: -1
            description: The observed state of the BulkRedirectRule.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedPriority:
                description: The priority at which the rule was last in sync. It orders
                  the rule while Cloudflare rejects a newer spec.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              cloudflareMetadata:
                description: The rule as last seen in Cloudflare.
                properties:
                  ref:
                    description: The ref by which kflare finds the rule.
                    type: string
                  ruleID:
                    description: ID of the rule.
                    type: string
                  rulesetID:
                    description: ID of the entry point ruleset that holds the rule.
                    type: string
                  version:
                    description: Version of the rule. Cloudflare increments it on
                      every change.
                    type: string
                type: object
              conditions:
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/cache_response_rule.toml (sha256
      f8c4bf133aff91d394bce0ee1c6acbf5a58037dbaf06d4f7829c305c1058e3e0) by kindgen,
      do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: cacheresponserules.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: CacheResponseRule
    listKind: CacheResponseRuleList
    plural: cacheresponserules
    shortNames:
    - cfcacheresponse
    singular: cacheresponserule
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.action
      name: Action
      type: string
    - jsonPath: .spec.priority
      name: Priority
      type: integer
    - jsonPath: .status.cloudflareMetadata.ruleID
      name: Rule ID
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
        description: A CacheResponseRule is one of a zone's cache response rules (phase
          `http_response_cache_settings`). Depending on its action, it changes the
          `Cache-Control` header of matching responses, changes their cache tags,
          or strips headers. It takes precedence over a CacheRule. A Free zone can
          have 10 cache response rules.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`CacheResponseRule`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the CacheResponseRule.
            properties:
              action:
                description: What the rule changes.
                enum:
                - set_cache_control
                - set_cache_tags
                - set_cache_settings
                type: string
              description:
                description: Description of the rule, shown in the dashboard.
                maxLength: 4096
                type: string
              enabled:
                default: true
                description: Whether the rule runs. A disabled rule keeps its place.
                type: boolean
              expression:
                description: The requests that the rule applies to, in Cloudflare's
                  Rules language. It is sent exactly as written. To match every request,
                  write `"true"`, with the quotes. `$name` uses the list with that
                  name, such as an IPList's. Regular expressions need a Business or
                  Enterprise plan.
                maxLength: 4096
                minLength: 1
                type: string
              immutable:
                description: 'For `set_cache_control`: the directive `immutable`.'
                properties:
                  cloudflareOnly:
                    description: Hide the change from browsers.
                    type: boolean
                  operation:
                    description: What to do with it.
                    enum:
                    - set
                    - remove
                    type: string
                required:
                - operation
                type: object
              maxAge:
                description: 'For `set_cache_control`: the directive `max-age`.'
                properties:
                  cloudflareOnly:
                    description: Hide the change from browsers.
                    type: boolean
                  operation:
                    description: What to do with it.
                    enum:
                    - set
                    - remove
                    type: string
                  value:
                    description: 'For `set`: the time, in seconds.'
                    format: int64
                    maximum: 9007199254740991
                    minimum: 0
                    type: integer
                required:
                - operation
                type: object
                x-kubernetes-validations:
                - message: 'value: goes with operation set; set it for that operation
                    only'
                  rule: (self.operation == 'set') == has(self.value)
              mustRevalidate:
                description: 'For `set_cache_control`: the directive `must-revalidate`.'
                properties:
                  cloudflareOnly:
                    description: Hide the change from browsers.
                    type: boolean
                  operation:
                    description: What to do with it.
                    enum:
                    - set
                    - remove
                    type: string
                required:
                - operation
                type: object
              mustUnderstand:
                description: 'For `set_cache_control`: the directive `must-understand`.'
                properties:
                  cloudflareOnly:
                    description: Hide the change from browsers.
                    type: boolean
                  operation:
                    description: What to do with it.
                    enum:
                    - set
                    - remove
                    type: string
                required:
                - operation
                type: object
              noCache:
                description: 'For `set_cache_control`: the directive `no-cache`.'
                properties:
                  cloudflareOnly:
                    description: Hide the change from browsers.
                    type: boolean
                  operation:
                    description: What to do with it.
                    enum:
                    - set
                    - remove
                    type: string
                  qualifiers:
                    description: 'For `set`: the headers that it is limited to.'
                    items:
                      maxLength: 256
                      type: string
                    maxItems: 100
                    type: array
                    x-kubernetes-list-type: atomic
                required:
                - operation
                type: object
              noStore:
                description: 'For `set_cache_control`: the directive `no-store`.'
                properties:
                  cloudflareOnly:
                    description: Hide the change from browsers.
                    type: boolean
                  operation:
                    description: What to do with it.
                    enum:
                    - set
                    - remove
                    type: string
                required:
                - operation
                type: object
              noTransform:
                description: 'For `set_cache_control`: the directive `no-transform`.'
                properties:
                  cloudflareOnly:
                    description: Hide the change from browsers.
                    type: boolean
                  operation:
                    description: What to do with it.
                    enum:
                    - set
                    - remove
                    type: string
                required:
                - operation
                type: object
              operation:
                description: 'For `set_cache_tags`: whether the tags are added to
                  the origin''s, removed from them, or replace them.'
                enum:
                - add
                - remove
                - set
                type: string
              position:
                description: Places the rule directly before or after a rule that
                  no resource in this cluster manages. Rules with the same position
                  are ordered by `priority`.
                properties:
                  after:
                    description: Ref or ID of the rule that this one follows.
                    maxLength: 128
                    minLength: 1
                    type: string
                  before:
                    description: Ref or ID of the rule that this one precedes.
                    maxLength: 128
                    minLength: 1
                    type: string
                type: object
                x-kubernetes-validations:
                - message: 'position: set exactly one of before and after'
                  rule: has(self.before) != has(self.after)
              priority:
                description: Order among kflare's rules in the same zone and phase,
                  across all namespaces. Lower values come first, and unset means
                  0. Rules with the same priority are ordered by namespace, then name.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              private:
                description: 'For `set_cache_control`: the directive `private`.'
                properties:
                  cloudflareOnly:
                    description: Hide the change from browsers.
                    type: boolean
                  operation:
                    description: What to do with it.
                    enum:
                    - set
                    - remove
                    type: string
                  qualifiers:
                    description: 'For `set`: the headers that it is limited to.'
                    items:
                      maxLength: 256
                      type: string
                    maxItems: 100
                    type: array
                    x-kubernetes-list-type: atomic
                required:
                - operation
                type: object
              proxyRevalidate:
                description: 'For `set_cache_control`: the directive `proxy-revalidate`.'
                properties:
                  cloudflareOnly:
                    description: Hide the change from browsers.
                    type: boolean
                  operation:
                    description: What to do with it.
                    enum:
                    - set
                    - remove
                    type: string
                required:
                - operation
                type: object
              public:
                description: 'For `set_cache_control`: the directive `public`.'
                properties:
                  cloudflareOnly:
                    description: Hide the change from browsers.
                    type: boolean
                  operation:
                    description: What to do with it.
                    enum:
                    - set
                    - remove
                    type: string
                required:
                - operation
                type: object
              sMaxage:
                description: 'For `set_cache_control`: the directive `s-maxage`.'
                properties:
                  cloudflareOnly:
                    description: Hide the change from browsers.
                    type: boolean
                  operation:
                    description: What to do with it.
                    enum:
                    - set
                    - remove
                    type: string
                  value:
                    description: 'For `set`: the time, in seconds.'
                    format: int64
                    maximum: 9007199254740991
                    minimum: 0
                    type: integer
                required:
                - operation
                type: object
                x-kubernetes-validations:
                - message: 'value: goes with operation set; set it for that operation
                    only'
                  rule: (self.operation == 'set') == has(self.value)
              staleIfError:
                description: 'For `set_cache_control`: the directive `stale-if-error`.'
                properties:
                  cloudflareOnly:
                    description: Hide the change from browsers.
                    type: boolean
                  operation:
                    description: What to do with it.
                    enum:
                    - set
                    - remove
                    type: string
                  value:
                    description: 'For `set`: the time, in seconds.'
                    format: int64
                    maximum: 9007199254740991
                    minimum: 0
                    type: integer
                required:
                - operation
                type: object
                x-kubernetes-validations:
                - message: 'value: goes with operation set; set it for that operation
                    only'
                  rule: (self.operation == 'set') == has(self.value)
              staleWhileRevalidate:
                description: 'For `set_cache_control`: the directive `stale-while-revalidate`.'
                properties:
                  cloudflareOnly:
                    description: Hide the change from browsers.
                    type: boolean
                  operation:
                    description: What to do with it.
                    enum:
                    - set
                    - remove
                    type: string
                  value:
                    description: 'For `set`: the time, in seconds.'
                    format: int64
                    maximum: 9007199254740991
                    minimum: 0
                    type: integer
                required:
                - operation
                type: object
                x-kubernetes-validations:
                - message: 'value: goes with operation set; set it for that operation
                    only'
                  rule: (self.operation == 'set') == has(self.value)
              stripEtags:
                description: 'For `set_cache_settings`: remove the `ETag` header.'
                type: boolean
              stripLastModified:
                description: 'For `set_cache_settings`: remove the `Last-Modified`
                  header.'
                type: boolean
              stripSetCookie:
                description: 'For `set_cache_settings`: remove the `Set-Cookie` header.'
                type: boolean
              values:
                description: 'For `set_cache_tags`: the tags.'
                items:
                  maxLength: 1024
                  minLength: 1
                  type: string
                maxItems: 1000
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              valuesExpression:
                description: 'For `set_cache_tags`: an expression that computes the
                  tags.'
                maxLength: 16384
                minLength: 1
                type: string
              zoneRef:
                description: Reference to the Zone that the rule belongs to.
                properties:
                  name:
                    description: Name of the Zone.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare. To keep
                        the object, first set the annotation kflare.dev/deletion-policy:
                        retain'
                      rule: self == oldSelf
                required:
                - name
                type: object
            required:
            - action
            - expression
            - zoneRef
            type: object
            x-kubernetes-validations:
            - message: 'action: set_cache_control goes with directives such as maxAge;
                set one for that action, and for no other'
              rule: (self.action == 'set_cache_control') == (has(self.immutable) ||
                has(self.maxAge) || has(self.mustRevalidate) || has(self.mustUnderstand)
                || has(self.noCache) || has(self.noStore) || has(self.noTransform)
                || has(self.private) || has(self.proxyRevalidate) || has(self.public)
                || has(self.sMaxage) || has(self.staleIfError) || has(self.staleWhileRevalidate))
            - message: 'action: set_cache_settings goes with stripEtags, stripLastModified
                or stripSetCookie; set one for that action, and for no other'
              rule: (self.action == 'set_cache_settings') == (has(self.stripEtags)
                || has(self.stripLastModified) || has(self.stripSetCookie))
            - message: 'operation: goes with action set_cache_tags; set it for that
                action, and for no other'
              rule: (self.action == 'set_cache_tags') == has(self.operation)
            - message: 'values: goes with operation; set operation and exactly one
                of values and valuesExpression, or none of them'
              rule: 'has(self.operation) ? has(self.values) != has(self.valuesExpression)
                : !has(self.values) && !has(self.valuesExpression)'
          status:
            default:
              observedGeneration: -1
            description: The observed state of the CacheResponseRule.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedPriority:
                description: The priority at which the rule was last in sync. It orders
                  the rule while Cloudflare rejects a newer spec.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              cloudflareMetadata:
                description: The rule as last seen in Cloudflare.
                properties:
                  ref:
                    description: The ref by which kflare finds the rule.
                    type: string
                  ruleID:
                    description: ID of the rule.
                    type: string
                  rulesetID:
                    description: ID of the entry point ruleset that holds the rule.
                    type: string
                  version:
                    description: Version of the rule. Cloudflare increments it on
                      every change.
                    type: string
                  zoneID:
                    description: ID of the zone.
                    type: string
                type: object
              conditions:
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/cache_rule.toml (sha256 9390cabde5c317923262612f4b079e85681f76dac9925e5bf905018c0aff01b1)
      by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: cacherules.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: CacheRule
    listKind: CacheRuleList
    plural: cacherules
    shortNames:
    - cfcache
    singular: cacherule
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.priority
      name: Priority
      type: integer
    - jsonPath: .status.cloudflareMetadata.ruleID
      name: Rule ID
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
        description: A CacheRule is one of a zone's cache rules (phase `http_request_cache_settings`).
          It sets whether, for how long and under which key the responses to matching
          requests are cached. If several matching rules have the same setting, the
          last one wins. A Free zone can have 10 cache rules.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`CacheRule`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the CacheRule.
            properties:
              additionalCacheablePorts:
                description: Further ports on which responses are cached. Needs an
                  Enterprise plan.
                items:
                  format: int32
                  maximum: 65535
                  minimum: 1
                  type: integer
                maxItems: 1000
                minItems: 1
                type: array
                x-kubernetes-list-type: set
              browserTTL:
                description: How long browsers cache a response.
                properties:
                  default:
                    description: 'For `override_origin`: the time to cache, in seconds.'
                    format: int64
                    minimum: 0
                    type: integer
                  mode:
                    description: '`respect_origin` follows the origin''s `Cache-Control`
                      header. `bypass_by_default` follows the header, or else does
                      not cache. `override_origin` ignores it, and `bypass` never
                      caches.'
                    enum:
                    - respect_origin
                    - bypass_by_default
                    - override_origin
                    - bypass
                    type: string
                required:
                - mode
                type: object
                x-kubernetes-validations:
                - message: 'default: goes with mode override_origin; set it for that
                    mode, and for no other'
                  rule: (self.mode == 'override_origin') == has(self.default)
              cache:
                description: '`true` makes matching responses eligible for caching,
                  and `false` bypasses the cache.'
                type: boolean
              cacheKey:
                description: The parts of a request that select the cached response.
                properties:
                  cacheByDeviceType:
                    description: Cache separately for mobile, tablet and desktop.
                    type: boolean
                  cacheDeceptionArmor:
                    description: Cache only if the URL's extension matches the response's
                      content type.
                    type: boolean
                  customKey:
                    description: A custom cache key. A Free zone can use only `queryString.exclude.all`.
                    properties:
                      cookie:
                        description: The cookies in the key. Needs a paid plan.
                        properties:
                          checkPresence:
                            description: Cookies whose presence is in the key.
                            items:
                              maxLength: 256
                              minLength: 1
                              type: string
                            maxItems: 100
                            minItems: 1
                            type: array
                            x-kubernetes-list-type: set
                          include:
                            description: Cookies whose values are in the key.
                            items:
                              maxLength: 256
                              minLength: 1
                              type: string
                            maxItems: 100
                            minItems: 1
                            type: array
                            x-kubernetes-list-type: set
                        type: object
                      header:
                        description: The request headers in the key. Needs a paid
                          plan.
                        properties:
                          checkPresence:
                            description: Headers whose presence is in the key.
                            items:
                              maxLength: 256
                              minLength: 1
                              type: string
                            maxItems: 100
                            minItems: 1
                            type: array
                            x-kubernetes-list-type: set
                          contains:
                            additionalProperties:
                              items:
                                maxLength: 1024
                                minLength: 1
                                type: string
                              maxItems: 100
                              minItems: 1
                              type: array
                              x-kubernetes-list-type: set
                            description: For each header name, the values whose presence
                              in that header is in the key.
                            maxProperties: 100
                            type: object
                          excludeOrigin:
                            description: Leave the `Origin` header out of the key.
                            type: boolean
                          include:
                            description: Headers whose values are in the key.
                            items:
                              maxLength: 256
                              minLength: 1
                              type: string
                            maxItems: 100
                            minItems: 1
                            type: array
                            x-kubernetes-list-type: set
                        type: object
                      host:
                        description: The host in the key. Needs a paid plan.
                        properties:
                          resolved:
                            description: Use the resolved origin host instead of the
                              request's `Host` header.
                            type: boolean
                        type: object
                      queryString:
                        description: The query parameters in the key.
                        properties:
                          exclude:
                            description: The parameters to ignore.
                            properties:
                              all:
                                description: All parameters.
                                enum:
                                - true
                                type: boolean
                              list:
                                description: Names of the parameters. Needs a paid
                                  plan.
                                items:
                                  maxLength: 256
                                  minLength: 1
                                  type: string
                                maxItems: 100
                                minItems: 1
                                type: array
                                x-kubernetes-list-type: set
                            type: object
                            x-kubernetes-validations:
                            - message: 'exclude: set exactly one of all and list'
                              rule: has(self.all) != has(self.list)
                          include:
                            description: The parameters to use. Needs a paid plan.
                            properties:
                              all:
                                description: All parameters.
                                enum:
                                - true
                                type: boolean
                              list:
                                description: Names of the parameters.
                                items:
                                  maxLength: 256
                                  minLength: 1
                                  type: string
                                maxItems: 100
                                minItems: 1
                                type: array
                                x-kubernetes-list-type: set
                            type: object
                            x-kubernetes-validations:
                            - message: 'include: set exactly one of all and list'
                              rule: has(self.all) != has(self.list)
                        type: object
                        x-kubernetes-validations:
                        - message: 'queryString: set exactly one of include and exclude'
                          rule: has(self.include) != has(self.exclude)
                      user:
                        description: The properties of the visitor in the key. Needs
                          a paid plan.
                        properties:
                          deviceType:
                            description: Use the device type.
                            type: boolean
                          geo:
                            description: Use the country.
                            type: boolean
                          lang:
                            description: Use the first language in `Accept-Language`.
                            type: boolean
                        type: object
                    type: object
                    x-kubernetes-validations:
                    - message: 'customKey: is empty; set queryString, header, cookie,
                        host or user'
                      rule: has(self.queryString) || has(self.header) || has(self.cookie)
                        || has(self.host) || has(self.user)
                  ignoreQueryStringsOrder:
                    description: Ignore the order of query parameters.
                    type: boolean
                type: object
              cacheReserve:
                description: Storage in Cache Reserve, which is a paid add-on.
                properties:
                  eligible:
                    description: Whether responses may be stored in Cache Reserve.
                    type: boolean
                  minimumFileSize:
                    description: The smallest response to store, in bytes.
                    format: int64
                    minimum: 0
                    type: integer
                required:
                - eligible
                type: object
                x-kubernetes-validations:
                - message: 'minimumFileSize: is only for eligible responses; remove
                    it or set eligible to true'
                  rule: self.eligible || !has(self.minimumFileSize)
              description:
                description: Description of the rule, shown in the dashboard.
                maxLength: 4096
                type: string
              edgeTTL:
                description: How long Cloudflare caches a response.
                properties:
                  default:
                    description: 'For `override_origin`: the time to cache, in seconds.'
                    format: int64
                    minimum: 0
                    type: integer
                  mode:
                    description: '`respect_origin` follows the origin''s `Cache-Control`
                      header, or else Cloudflare''s defaults. `bypass_by_default`
                      follows the header, or else does not cache. `override_origin`
                      ignores it.'
                    enum:
                    - respect_origin
                    - bypass_by_default
                    - override_origin
                    type: string
                  statusCodeTTL:
                    description: Times for responses with certain status codes.
                    items:
                      properties:
                        statusCode:
                          description: One status code.
                          format: int32
                          maximum: 999
                          minimum: 100
                          type: integer
                        statusCodeRange:
                          description: A range of status codes.
                          properties:
                            from:
                              description: The first code of the range.
                              format: int32
                              maximum: 999
                              minimum: 100
                              type: integer
                            to:
                              description: The last code of the range.
                              format: int32
                              maximum: 999
                              minimum: 100
                              type: integer
                          type: object
                          x-kubernetes-validations:
                          - message: 'statusCodeRange: is empty; set from, to or both'
                            rule: has(self.from) || has(self.to)
                          - message: 'from: must be less than to; use statusCode for
                              a single code'
                            rule: '!has(self.from) || !has(self.to) || self.from <
                              self.to'
                        value:
                          description: The time to cache, in seconds. 0 revalidates
                            on every request (`no-cache`), and -1 does not cache (`no-store`).
                          format: int64
                          type: integer
                      required:
                      - value
                      type: object
                      x-kubernetes-validations:
                      - message: 'statusCodeTTL: set exactly one of statusCode and
                          statusCodeRange'
                        rule: has(self.statusCode) != has(self.statusCodeRange)
                    maxItems: 1000
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: atomic
                required:
                - mode
                type: object
                x-kubernetes-validations:
                - message: 'default: goes with mode override_origin; set it for that
                    mode, and for no other'
                  rule: (self.mode == 'override_origin') == has(self.default)
              enabled:
                default: true
                description: Whether the rule runs. A disabled rule keeps its place.
                type: boolean
              expression:
                description: The requests that the rule applies to, in Cloudflare's
                  Rules language. It is sent exactly as written. To match every request,
                  write `"true"`, with the quotes. `$name` uses the list with that
                  name, such as an IPList's. Regular expressions need a Business or
                  Enterprise plan.
                maxLength: 4096
                minLength: 1
                type: string
              originCacheControl:
                description: Follow `Cache-Control` strictly, as in RFC 7234. Needs
                  an Enterprise plan.
                type: boolean
              originErrorPagePassthru:
                description: Serve the origin's error pages instead of Cloudflare's.
                type: boolean
              originRangeRequests:
                description: The use of range requests to fetch from the origin.
                properties:
                  mode:
                    description: Whether Cloudflare sends range requests.
                    enum:
                    - "on"
                    - "off"
                    - default
                    type: string
                required:
                - mode
                type: object
              position:
                description: Places the rule directly before or after a rule that
                  no resource in this cluster manages. Rules with the same position
                  are ordered by `priority`.
                properties:
                  after:
                    description: Ref or ID of the rule that this one follows.
                    maxLength: 128
                    minLength: 1
                    type: string
                  before:
                    description: Ref or ID of the rule that this one precedes.
                    maxLength: 128
                    minLength: 1
                    type: string
                type: object
                x-kubernetes-validations:
                - message: 'position: set exactly one of before and after'
                  rule: has(self.before) != has(self.after)
              priority:
                description: Order among kflare's rules in the same zone and phase,
                  across all namespaces. Lower values come first, and unset means
                  0. Rules with the same priority are ordered by namespace, then name.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              readTimeout:
                description: How long to wait between two reads from the origin, in
                  seconds. Needs an Enterprise plan.
                format: int32
                maximum: 6000
                minimum: 100
                type: integer
              respectStrongEtags:
                description: Keep the origin's strong ETags instead of weakening them.
                type: boolean
              serveStale:
                description: The use of expired responses.
                properties:
                  disableStaleWhileUpdating:
                    description: Do not serve an expired response while it is being
                      refreshed.
                    type: boolean
                type: object
              sharedDictionary:
                description: Offers the response to browsers as a compression dictionary.
                properties:
                  matchPattern:
                    description: The URLs that may use the dictionary.
                    maxLength: 4096
                    minLength: 1
                    type: string
                required:
                - matchPattern
                type: object
              vary:
                description: The handling of the request headers that a response's
                  `Vary` header names.
                properties:
                  default:
                    description: The handling of headers that are not in `headers`.
                    properties:
                      action:
                        description: '`bypass` does not cache, `passthrough` caches
                          by the header''s exact value, and `normalize` by its normalized
                          value.'
                        enum:
                        - bypass
                        - passthrough
                        - normalize
                        type: string
                    required:
                    - action
                    type: object
                  headers:
                    description: The handling of single headers.
                    items:
                      properties:
                        action:
                          description: As in `default.action`.
                          enum:
                          - bypass
                          - passthrough
                          - normalize
                          type: string
                        languages:
                          description: 'For `accept-language`: the languages to normalize
                            to.'
                          items:
                            maxLength: 64
                            minLength: 1
                            pattern: ^[ -~]+$
                            type: string
                          maxItems: 20
                          type: array
                          x-kubernetes-list-type: atomic
                        mediaTypes:
                          description: 'For `accept`: the media types to normalize
                            to.'
                          items:
                            maxLength: 255
                            minLength: 1
                            pattern: ^[ -~]+$
                            type: string
                          maxItems: 10
                          type: array
                          x-kubernetes-list-type: atomic
                        name:
                          description: Name of the header, in lower case.
                          maxLength: 256
                          minLength: 1
                          pattern: ^[^A-Z]+$
                          type: string
                          x-kubernetes-validations:
                          - message: 'name: must be in lower case'
                            rule: self.matches("^[^A-Z]+$")
                      required:
                      - action
                      - name
                      type: object
                      x-kubernetes-validations:
                      - message: 'languages: is only for the header accept-language;
                          remove it'
                        rule: '!has(self.languages) || self.name == ''accept-language'''
                      - message: 'mediaTypes: is only for the header accept; remove
                          it'
                        rule: '!has(self.mediaTypes) || self.name == ''accept'''
                    maxItems: 50
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                required:
                - default
                type: object
              zoneRef:
                description: Reference to the Zone that the rule belongs to.
                properties:
                  name:
                    description: Name of the Zone.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare. To keep
                        the object, first set the annotation kflare.dev/deletion-policy:
                        retain'
                      rule: self == oldSelf
                required:
                - name
                type: object
            required:
            - expression
            - zoneRef
            type: object
            x-kubernetes-validations:
            - message: 'spec: the rule has no setting; add one, such as cache or edgeTTL'
              rule: has(self.cache) || has(self.edgeTTL) || has(self.browserTTL) ||
                has(self.cacheKey) || has(self.cacheReserve) || has(self.serveStale)
                || has(self.respectStrongEtags) || has(self.originCacheControl) ||
                has(self.originErrorPagePassthru) || has(self.originRangeRequests)
                || has(self.additionalCacheablePorts) || has(self.vary) || has(self.readTimeout)
                || has(self.sharedDictionary)
          status:
            default:
              observedGeneration: -1
            description: The observed state of the CacheRule.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedPriority:
                description: The priority at which the rule was last in sync. It orders
                  the rule while Cloudflare rejects a newer spec.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              cloudflareMetadata:
                description: The rule as last seen in Cloudflare.
                properties:
                  ref:
                    description: The ref by which kflare finds the rule.
                    type: string
                  ruleID:
                    description: ID of the rule.
                    type: string
                  rulesetID:
                    description: ID of the entry point ruleset that holds the rule.
                    type: string
                  version:
                    description: Version of the rule. Cloudflare increments it on
                      every change.
                    type: string
                  zoneID:
                    description: ID of the zone.
                    type: string
                type: object
              conditions:
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/cloudflare_account.toml (sha256
      92d17358a8f836b9a8085acd2538eaeed80f2a921fa975b2692c32c211da72f8) by kindgen,
      do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: cloudflareaccounts.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: CloudflareAccount
    listKind: CloudflareAccountList
    plural: cloudflareaccounts
    shortNames:
    - cfaccount
    singular: cloudflareaccount
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.accountID
      name: Account ID
      priority: 1
      type: string
    - jsonPath: .status.accountName
      name: Account Name
      type: string
    - jsonPath: .status.tokenExpiresAt
      name: Token Expires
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
        description: A CloudflareAccount identifies a Cloudflare account and the Secret
          that holds its API token. Every other kind gets its credentials from a CloudflareAccount,
          directly or through its parent. kflare only reads the account. `Ready` is
          true when the token is valid and can read the account.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`CloudflareAccount`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the CloudflareAccount.
            properties:
              accountID:
                description: 'Cloudflare account ID: 32 lowercase hexadecimal digits,
                  as shown in the dashboard.'
                type: string
              allowedNamespaces:
                description: Restricts which namespaces may use this account. A namespace
                  is allowed if it is listed in `names` or matches `selector`. If
                  unset, all namespaces are allowed.
                properties:
                  from:
                    description: '`All` allows every namespace. `Selector` requires
                      `selector`, and can be omitted.'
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
                    description: Label selector for the allowed namespaces. Both `matchLabels`
                      and `matchExpressions` must match. An empty selector matches
                      every namespace.
                    properties:
                      matchExpressions:
                        description: Label selector requirements. A namespace must
                          meet all of them.
                        items:
                          properties:
                            key:
                              description: Label key that the requirement applies
                                to.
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
                              description: Label values. Required for `In` and `NotIn`,
                                and must be empty otherwise.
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
                          - message: 'values: must not be empty for In and NotIn,
                              and must be empty for Exists and DoesNotExist'
                            rule: 'self.operator in [''In'', ''NotIn''] ? (has(self.values)
                              && size(self.values) > 0) : (!has(self.values) || size(self.values)
                              == 0)'
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      matchLabels:
                        additionalProperties:
                          maxLength: 63
                          type: string
                        description: Labels that a namespace must have, with these
                          values.
                        maxProperties: 64
                        type: object
                    type: object
                type: object
                x-kubernetes-validations:
                - message: 'allowedNamespaces: must have names or selector; set one
                    of them, or omit allowedNamespaces to allow all namespaces'
                  rule: has(self.from) || has(self.names) || has(self.selector)
                - message: 'from: Selector needs selector, and All allows neither
                    names nor selector; correct or omit from'
                  rule: '!has(self.from) || (self.from == ''All'' ? !has(self.names)
                    && !has(self.selector) : has(self.selector))'
              allowedRawBindings:
                description: The types of `raw` bindings that WorkerScripts may add
                  or change although `allowedNamespaces` restricts the account, such
                  as `hyperdrive`, or `*` for all. Every allowed namespace can then
                  bind every object of that type.
                items:
                  maxLength: 256
                  minLength: 1
                  type: string
                maxItems: 256
                type: array
                x-kubernetes-list-type: set
              identityProviderNamespaces:
                description: The allowed namespaces that may also have AccessIdentityProviders,
                  if `allowedNamespaces` restricts the account. A provider can vouch
                  for any email address in every Access application of the account,
                  so list only administrators' namespaces.
                items:
                  maxLength: 63
                  minLength: 1
                  type: string
                maxItems: 256
                type: array
                x-kubernetes-list-type: set
              networkGrants:
                description: The [private networks](../private-networks.md#share-the-account-between-teams)
                  and hostnames that namespaces may route. If several entries contain
                  a route, the narrowest decides. Routes need a grant once this list
                  has an entry, or `allowedNamespaces` restricts the account.
                items:
                  properties:
                    cloudflared:
                      description: Whether the namespaces' Tunnels may set `spec.cloudflared.managed`.
                        Such a cloudflared can reach every Service of the cluster.
                        The grant is needed only if `allowedNamespaces` restricts
                        the account.
                      type: boolean
                    hostnames:
                      description: Hostnames such as `shop.internal`. Each covers
                        itself and every name below it.
                      items:
                        maxLength: 253
                        pattern: ^[a-z0-9_-]+([.][a-z0-9_-]+)*$
                        type: string
                        x-kubernetes-validations:
                        - message: 'hostnames: must be a lowercase hostname without
                            a wildcard, such as shop.internal'
                          rule: self.matches("^[a-z0-9_-]+([.][a-z0-9_-]+)*$")
                      maxItems: 100
                      type: array
                      x-kubernetes-list-type: set
                    namespaces:
                      description: 'The namespaces that may route them: those listed
                        in `names` or matching `selector`.'
                      properties:
                        from:
                          description: '`All` allows every namespace. `Selector` requires
                            `selector`, and can be omitted.'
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
                          description: Label selector for the allowed namespaces.
                            Both `matchLabels` and `matchExpressions` must match.
                            An empty selector matches every namespace.
                          properties:
                            matchExpressions:
                              description: Label selector requirements. A namespace
                                must meet all of them.
                              items:
                                properties:
                                  key:
                                    description: Label key that the requirement applies
                                      to.
                                    maxLength: 317
                                    minLength: 1
                                    type: string
                                  operator:
                                    description: Operator that relates the label to
                                      `values`.
                                    enum:
                                    - In
                                    - NotIn
                                    - Exists
                                    - DoesNotExist
                                    type: string
                                  values:
                                    description: Label values. Required for `In` and
                                      `NotIn`, and must be empty otherwise.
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
                                - message: 'values: must not be empty for In and NotIn,
                                    and must be empty for Exists and DoesNotExist'
                                  rule: 'self.operator in [''In'', ''NotIn''] ? (has(self.values)
                                    && size(self.values) > 0) : (!has(self.values)
                                    || size(self.values) == 0)'
                              maxItems: 64
                              type: array
                              x-kubernetes-list-type: atomic
                            matchLabels:
                              additionalProperties:
                                maxLength: 63
                                type: string
                              description: Labels that a namespace must have, with
                                these values.
                              maxProperties: 64
                              type: object
                          type: object
                      type: object
                    networks:
                      description: Networks such as `10.1.0.0/16`. Each covers the
                        smaller ones within it.
                      items:
                        maxLength: 49
                        pattern: ^[0-9a-fA-F:.]+/[0-9]{1,3}$
                        type: string
                        x-kubernetes-validations:
                        - message: 'networks: must be a network with a prefix length,
                            such as 10.1.0.0/16'
                          rule: self.matches("^[0-9a-fA-F:.]+/[0-9]{1,3}$")
                      maxItems: 256
                      type: array
                      x-kubernetes-list-type: set
                    virtualNetwork:
                      description: The name of the virtual network that `networks`
                        are in, if it is not the default. The namespaces may also
                        have a VirtualNetwork of that name.
                      maxLength: 256
                      minLength: 1
                      type: string
                  required:
                  - namespaces
                  type: object
                  x-kubernetes-validations:
                  - message: 'hostnames: are in no virtual network; move them to an
                      entry without virtualNetwork'
                    rule: '!has(self.hostnames) || !has(self.virtualNetwork)'
                maxItems: 64
                type: array
                x-kubernetes-list-type: atomic
              onlyTokens:
                description: Lets only APITokens use this account, so that no namespace
                  gets the other permissions of the token that creates tokens.
                type: boolean
              rateLimit:
                description: Limits kflare's Cloudflare API calls with this account's
                  token, instead of `--cloudflare-rate-limit`. If several accounts
                  share a token, the lowest limit applies.
                properties:
                  requestsPerFiveMinutes:
                    description: Maximum number of calls in five minutes. Cloudflare
                      allows 1,200 unless your contract raises that.
                    format: int32
                    maximum: 2147483647
                    minimum: 1
                    type: integer
                required:
                - requestsPerFiveMinutes
                type: object
              registryZone:
                description: The zone of this account that has the ownership registry,
                  instead of `--registry-zone`. It has no effect without `--owner-id`.
                  Give it the same value in every cluster that uses the account.
                maxLength: 200
                minLength: 4
                type: string
                x-kubernetes-validations:
                - message: 'registryZone: must be a domain such as example.com; use
                    lower case and punycode, without a trailing dot'
                  rule: self.matches('^([a-z0-9]([a-z0-9-]*[a-z0-9])?[.])+[a-z][a-z0-9-]*$')
              tokenGrants:
                description: The rights that [APITokens](../api-tokens.md) may have.
                  One entry must have the namespace, the zone or bucket, and the permission.
                  Without a grant an APIToken is refused, and withdrawing a grant
                  revokes the tokens that need it. `allowedNamespaces` applies too.
                items:
                  properties:
                    accountPermissions:
                      description: The permissions on the whole account. Each reaches
                        the objects of every tenant.
                      items:
                        maxLength: 128
                        minLength: 1
                        type: string
                      maxItems: 64
                      type: array
                      x-kubernetes-list-type: set
                    allZonesPermissions:
                      description: The permissions on every zone of the account, including
                        those added later. A token can ask for them on all zones,
                        or on some.
                      items:
                        maxLength: 128
                        minLength: 1
                        type: string
                      maxItems: 64
                      type: array
                      x-kubernetes-list-type: set
                    bucketAccess:
                      description: The widest access to those buckets. Defaults to
                        `ReadWrite`.
                      enum:
                      - ReadOnly
                      - ReadWrite
                      type: string
                    buckets:
                      description: The names of R2 buckets, in any jurisdiction. `shop-*`
                        covers every name that starts with `shop-`.
                      items:
                        maxLength: 64
                        minLength: 1
                        pattern: ^[a-z0-9-]*[*]?$
                        type: string
                        x-kubernetes-validations:
                        - message: 'buckets: must be a bucket name, or its start followed
                            by *'
                          rule: self.matches("^[a-z0-9-]*[*]?$")
                      maxItems: 256
                      type: array
                      x-kubernetes-list-type: set
                    maxDuration:
                      description: The longest time for which a token with these rights
                        may be valid. It then needs a `duration` or an `expiresOn`.
                      maxLength: 18
                      pattern: ^([0-9]{1,5}[hms]){1,3}$
                      type: string
                      x-kubernetes-validations:
                      - message: 'maxDuration: must be a duration in hours, minutes
                          or seconds, such as 720h'
                        rule: self.matches("^([0-9]{1,5}[hms]){1,3}$")
                    namespaces:
                      description: 'The namespaces that get the rights: those listed
                        in `names` or matching `selector`.'
                      properties:
                        from:
                          description: '`All` allows every namespace. `Selector` requires
                            `selector`, and can be omitted.'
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
                          description: Label selector for the allowed namespaces.
                            Both `matchLabels` and `matchExpressions` must match.
                            An empty selector matches every namespace.
                          properties:
                            matchExpressions:
                              description: Label selector requirements. A namespace
                                must meet all of them.
                              items:
                                properties:
                                  key:
                                    description: Label key that the requirement applies
                                      to.
                                    maxLength: 317
                                    minLength: 1
                                    type: string
                                  operator:
                                    description: Operator that relates the label to
                                      `values`.
                                    enum:
                                    - In
                                    - NotIn
                                    - Exists
                                    - DoesNotExist
                                    type: string
                                  values:
                                    description: Label values. Required for `In` and
                                      `NotIn`, and must be empty otherwise.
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
                                - message: 'values: must not be empty for In and NotIn,
                                    and must be empty for Exists and DoesNotExist'
                                  rule: 'self.operator in [''In'', ''NotIn''] ? (has(self.values)
                                    && size(self.values) > 0) : (!has(self.values)
                                    || size(self.values) == 0)'
                              maxItems: 64
                              type: array
                              x-kubernetes-list-type: atomic
                            matchLabels:
                              additionalProperties:
                                maxLength: 63
                                type: string
                              description: Labels that a namespace must have, with
                                these values.
                              maxProperties: 64
                              type: object
                          type: object
                      type: object
                    permissions:
                      description: The permissions on those zones, such as `DNS Write`.
                      items:
                        maxLength: 128
                        minLength: 1
                        type: string
                      maxItems: 64
                      type: array
                      x-kubernetes-list-type: set
                    zones:
                      description: The domains of the zones.
                      items:
                        maxLength: 253
                        pattern: ^[a-z0-9-]+([.][a-z0-9-]+)+$
                        type: string
                        x-kubernetes-validations:
                        - message: 'zones: must be a domain in lowercase ASCII or
                            Punycode, such as example.com'
                          rule: self.matches("^[a-z0-9-]+([.][a-z0-9-]+)+$")
                      maxItems: 100
                      type: array
                      x-kubernetes-list-type: set
                  required:
                  - namespaces
                  type: object
                  x-kubernetes-validations:
                  - message: 'permissions: applies to zones; set both or neither'
                    rule: has(self.zones) == has(self.permissions)
                maxItems: 64
                type: array
                x-kubernetes-list-type: atomic
              tokenSecretRef:
                description: Reference to the Secret that holds the API token. kflare
                  adds a finalizer to the Secret, so it is not deleted while the account
                  uses it.
                properties:
                  key:
                    default: CF_API_TOKEN
                    description: Key in the Secret that holds the token.
                    maxLength: 253
                    minLength: 1
                    type: string
                  name:
                    description: Name of the Secret.
                    maxLength: 253
                    minLength: 1
                    type: string
                  namespace:
                    description: Namespace of the Secret.
                    maxLength: 63
                    minLength: 1
                    type: string
                required:
                - name
                - namespace
                type: object
            required:
            - accountID
            - tokenSecretRef
            type: object
          status:
            default:
              observedGeneration: -1
            description: The observed state of the CloudflareAccount.
            properties:
              accountName:
                description: Name of the account in Cloudflare.
                type: string
              conditions:
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              protectedTokenSecret:
                description: The token Secret that kflare has added its finalizer
                  to for this account, as `namespace/name`. The Go kflare stored an
                  object with `name` and `namespace`.
                x-kubernetes-preserve-unknown-fields: true
              tokenExpiresAt:
                description: The time at which the API token expires, if it does.
                format: date-time
                type: string
              tokenStatus:
                description: 'Status of the API token at its last check: `active`,
                  `disabled` or `expired`.'
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/compression_rule.toml (sha256
      ab5e7f1288fb24958fae3c81cc7e0b92af4d3f108a1b53a051896c9f65d91b54) by kindgen,
      do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: compressionrules.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: CompressionRule
    listKind: CompressionRuleList
    plural: compressionrules
    shortNames:
    - cfcompression
    singular: compressionrule
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.priority
      name: Priority
      type: integer
    - jsonPath: .status.cloudflareMetadata.ruleID
      name: Rule ID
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
        description: A CompressionRule is one of a zone's compression rules (phase
          `http_response_compression`). It chooses the algorithms with which Cloudflare
          compresses matching responses, or turns compression off. If several rules
          match, the last one applies. A Free zone can have 10 compression rules.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`CompressionRule`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the CompressionRule.
            properties:
              algorithms:
                description: Algorithms in order of preference. If the visitor accepts
                  none of them, the response is not compressed.
                items:
                  properties:
                    name:
                      description: The algorithm. Only the last entry can be `none`
                        (no compression), `auto` (any that the visitor accepts) or
                        `default` (Cloudflare's choice for the content type).
                      enum:
                      - zstd
                      - brotli
                      - gzip
                      - none
                      - auto
                      - default
                      type: string
                  required:
                  - name
                  type: object
                maxItems: 6
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
                x-kubernetes-validations:
                - message: 'algorithms: an algorithm is listed twice; remove one'
                  rule: self.all(a, self.exists_one(b, b.name == a.name))
                - message: 'algorithms: none, auto and default must come last; remove
                    the entries that follow'
                  rule: self.all(a, !(a.name in ['none', 'auto', 'default']) || a.name
                    == self[size(self) - 1].name)
              description:
                description: Description of the rule, shown in the dashboard.
                maxLength: 4096
                type: string
              enabled:
                default: true
                description: Whether the rule runs. A disabled rule keeps its place.
                type: boolean
              expression:
                description: The requests that the rule applies to, in Cloudflare's
                  Rules language. It is sent exactly as written. To match every request,
                  write `"true"`, with the quotes. `$name` uses the list with that
                  name, such as an IPList's. Regular expressions need a Business or
                  Enterprise plan.
                maxLength: 4096
                minLength: 1
                type: string
              position:
                description: Places the rule directly before or after a rule that
                  no resource in this cluster manages. Rules with the same position
                  are ordered by `priority`.
                properties:
                  after:
                    description: Ref or ID of the rule that this one follows.
                    maxLength: 128
                    minLength: 1
                    type: string
                  before:
                    description: Ref or ID of the rule that this one precedes.
                    maxLength: 128
                    minLength: 1
                    type: string
                type: object
                x-kubernetes-validations:
                - message: 'position: set exactly one of before and after'
                  rule: has(self.before) != has(self.after)
              priority:
                description: Order among kflare's rules in the same zone and phase,
                  across all namespaces. Lower values come first, and unset means
                  0. Rules with the same priority are ordered by namespace, then name.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              zoneRef:
                description: Reference to the Zone that the rule belongs to.
                properties:
                  name:
                    description: Name of the Zone.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare. To keep
                        the object, first set the annotation kflare.dev/deletion-policy:
                        retain'
                      rule: self == oldSelf
                required:
                - name
                type: object
            required:
            - algorithms
            - expression
            - zoneRef
            type: object
          status:
            default:
              observedGeneration: -1
            description: The observed state of the CompressionRule.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedPriority:
                description: The priority at which the rule was last in sync. It orders
                  the rule while Cloudflare rejects a newer spec.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              cloudflareMetadata:
                description: The rule as last seen in Cloudflare.
                properties:
                  ref:
                    description: The ref by which kflare finds the rule.
                    type: string
                  ruleID:
                    description: ID of the rule.
                    type: string
                  rulesetID:
                    description: ID of the entry point ruleset that holds the rule.
                    type: string
                  version:
                    description: Version of the rule. Cloudflare increments it on
                      every change.
                    type: string
                  zoneID:
                    description: ID of the zone.
                    type: string
                type: object
              conditions:
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/configuration_rule.toml (sha256
      e7be2193510da9e183842e34ab58d4a77ade1259d5f289252a9a42d80ba7a952) by kindgen,
      do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: configurationrules.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: ConfigurationRule
    listKind: ConfigurationRuleList
    plural: configurationrules
    shortNames:
    - cfconfig
    singular: configurationrule
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.priority
      name: Priority
      type: integer
    - jsonPath: .status.cloudflareMetadata.ruleID
      name: Rule ID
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
        description: 'A ConfigurationRule is one of a zone''s configuration rules
          (phase `http_config_settings`). It overrides zone settings for matching
          requests: `true` turns a feature on, `false` turns it off, and an unset
          field leaves it as it is. If several matching rules have the same setting,
          the last one wins. A Free zone can have 10 configuration rules.'
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`ConfigurationRule`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the ConfigurationRule.
            properties:
              automaticHTTPSRewrites:
                description: Rewrite HTTP links to HTTPS (Automatic HTTPS Rewrites).
                type: boolean
              autominify:
                description: The files to minify (Auto Minify).
                properties:
                  css:
                    default: false
                    description: Minify CSS.
                    type: boolean
                  html:
                    default: false
                    description: Minify HTML.
                    type: boolean
                  js:
                    default: false
                    description: Minify JavaScript.
                    type: boolean
                type: object
              bic:
                description: Check requests for abusive headers (Browser Integrity
                  Check).
                type: boolean
              contentConverter:
                description: Convert HTML to Markdown for clients that ask for it.
                type: boolean
              description:
                description: Description of the rule, shown in the dashboard.
                maxLength: 4096
                type: string
              disableApps:
                description: 'Turn off Cloudflare Apps. Only for adopting an older
                  rule: Cloudflare refuses to write it.'
                enum:
                - true
                type: boolean
              disablePayPerCrawl:
                description: Turn off Pay Per Crawl.
                enum:
                - true
                type: boolean
              disableRUM:
                description: Turn off Real User Monitoring.
                enum:
                - true
                type: boolean
              disableZaraz:
                description: Turn off Zaraz.
                enum:
                - true
                type: boolean
              emailObfuscation:
                description: Hide email addresses in pages from bots (Email Obfuscation).
                type: boolean
              enabled:
                default: true
                description: Whether the rule runs. A disabled rule keeps its place.
                type: boolean
              expression:
                description: The requests that the rule applies to, in Cloudflare's
                  Rules language. It is sent exactly as written. To match every request,
                  write `"true"`, with the quotes. `$name` uses the list with that
                  name, such as an IPList's. Regular expressions need a Business or
                  Enterprise plan.
                maxLength: 4096
                minLength: 1
                type: string
              fonts:
                description: Serve Google Fonts from the zone's own hostnames (Cloudflare
                  Fonts).
                type: boolean
              hotlinkProtection:
                description: Stop other sites from embedding images (Hotlink Protection).
                type: boolean
              mirage:
                description: Optimize images for slow connections (Mirage). Deprecated
                  by Cloudflare.
                type: boolean
              opportunisticEncryption:
                description: Offer encrypted connections for HTTP URLs (Opportunistic
                  Encryption).
                type: boolean
              polish:
                description: The compression of images (Polish). All but `off` need
                  a paid plan.
                enum:
                - "off"
                - lossless
                - lossy
                - webp
                type: string
              position:
                description: Places the rule directly before or after a rule that
                  no resource in this cluster manages. Rules with the same position
                  are ordered by `priority`.
                properties:
                  after:
                    description: Ref or ID of the rule that this one follows.
                    maxLength: 128
                    minLength: 1
                    type: string
                  before:
                    description: Ref or ID of the rule that this one precedes.
                    maxLength: 128
                    minLength: 1
                    type: string
                type: object
                x-kubernetes-validations:
                - message: 'position: set exactly one of before and after'
                  rule: has(self.before) != has(self.after)
              priority:
                description: Order among kflare's rules in the same zone and phase,
                  across all namespaces. Lower values come first, and unset means
                  0. Rules with the same priority are ordered by namespace, then name.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              redirectsForAITraining:
                description: Redirect AI training crawlers to canonical URLs.
                type: boolean
              requestBodyBuffering:
                description: How much of a request body is buffered before it is sent
                  to the origin.
                enum:
                - none
                - standard
                - full
                type: string
              responseBodyBuffering:
                description: How much of a response body is buffered before it is
                  sent to the client.
                enum:
                - none
                - standard
                type: string
              rocketLoader:
                description: Defer the loading of JavaScript (Rocket Loader).
                type: boolean
              securityLevel:
                description: The security level. `off` needs a paid plan.
                enum:
                - "off"
                - essentially_off
                - low
                - medium
                - high
                - under_attack
                type: string
              serverSideExcludes:
                description: Hide marked content from suspicious visitors (Server-Side
                  Excludes).
                type: boolean
              ssl:
                description: The encryption mode for connections to the origin.
                enum:
                - "off"
                - flexible
                - full
                - strict
                - origin_pull
                type: string
              sxg:
                description: 'Use Signed Exchanges. Only for adopting an older rule:
                  Cloudflare refuses to write it.'
                type: boolean
              webmcpEnabled:
                description: Turn WebMCP on or off.
                type: boolean
              webmcpPacks:
                description: The WebMCP tool packs to use.
                items:
                  maxLength: 128
                  minLength: 1
                  pattern: ^[A-Za-z0-9._:/@-]+$
                  type: string
                maxItems: 100
                type: array
                x-kubernetes-list-type: set
              zoneRef:
                description: Reference to the Zone that the rule belongs to.
                properties:
                  name:
                    description: Name of the Zone.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare. To keep
                        the object, first set the annotation kflare.dev/deletion-policy:
                        retain'
                      rule: self == oldSelf
                required:
                - name
                type: object
            required:
            - expression
            - zoneRef
            type: object
            x-kubernetes-validations:
            - message: 'spec: the rule has no setting; add one, such as ssl or securityLevel'
              rule: has(self.ssl) || has(self.securityLevel) || has(self.automaticHTTPSRewrites)
                || has(self.bic) || has(self.contentConverter) || has(self.emailObfuscation)
                || has(self.fonts) || has(self.hotlinkProtection) || has(self.opportunisticEncryption)
                || has(self.redirectsForAITraining) || has(self.rocketLoader) || has(self.serverSideExcludes)
                || has(self.disableRUM) || has(self.disableZaraz) || has(self.polish)
                || has(self.requestBodyBuffering) || has(self.responseBodyBuffering)
                || has(self.webmcpEnabled) || has(self.webmcpPacks) || has(self.disablePayPerCrawl)
                || has(self.autominify) || has(self.mirage) || has(self.disableApps)
                || has(self.sxg)
          status:
            default:
              observedGeneration: -1
            description: The observed state of the ConfigurationRule.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedPriority:
                description: The priority at which the rule was last in sync. It orders
                  the rule while Cloudflare rejects a newer spec.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              cloudflareMetadata:
                description: The rule as last seen in Cloudflare.
                properties:
                  ref:
                    description: The ref by which kflare finds the rule.
                    type: string
                  ruleID:
                    description: ID of the rule.
                    type: string
                  rulesetID:
                    description: ID of the entry point ruleset that holds the rule.
                    type: string
                  version:
                    description: Version of the rule. Cloudflare increments it on
                      every change.
                    type: string
                  zoneID:
                    description: ID of the zone.
                    type: string
                type: object
              conditions:
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/custom_error_rule.toml (sha256
      81d8a33bfd81a3df1f115ccbb81eab0d22690b5f59a8e8fcd83d7b438545671e) by kindgen,
      do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: customerrorrules.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: CustomErrorRule
    listKind: CustomErrorRuleList
    plural: customerrorrules
    shortNames:
    - cferror
    singular: customerrorrule
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.priority
      name: Priority
      type: integer
    - jsonPath: .status.cloudflareMetadata.ruleID
      name: Rule ID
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
        description: A CustomErrorRule is one of a zone's custom error rules (phase
          `http_custom_errors`). It replaces matching error responses of the origin
          or of Cloudflare. It needs a paid plan.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`CustomErrorRule`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the CustomErrorRule.
            properties:
              assetName:
                description: Name of an existing custom error asset to use as the
                  body.
                maxLength: 1024
                minLength: 1
                type: string
              content:
                description: Body of the response.
                maxLength: 10240
                minLength: 1
                type: string
              contentType:
                description: Media type of the response.
                enum:
                - text/html
                - text/plain
                - application/json
                - text/xml
                type: string
              description:
                description: Description of the rule, shown in the dashboard.
                maxLength: 4096
                type: string
              enabled:
                default: true
                description: Whether the rule runs. A disabled rule keeps its place.
                type: boolean
              expression:
                description: The requests that the rule applies to, in Cloudflare's
                  Rules language. It is sent exactly as written. To match every request,
                  write `"true"`, with the quotes. `$name` uses the list with that
                  name, such as an IPList's. Regular expressions need a Business or
                  Enterprise plan.
                maxLength: 4096
                minLength: 1
                type: string
              position:
                description: Places the rule directly before or after a rule that
                  no resource in this cluster manages. Rules with the same position
                  are ordered by `priority`.
                properties:
                  after:
                    description: Ref or ID of the rule that this one follows.
                    maxLength: 128
                    minLength: 1
                    type: string
                  before:
                    description: Ref or ID of the rule that this one precedes.
                    maxLength: 128
                    minLength: 1
                    type: string
                type: object
                x-kubernetes-validations:
                - message: 'position: set exactly one of before and after'
                  rule: has(self.before) != has(self.after)
              priority:
                description: Order among kflare's rules in the same zone and phase,
                  across all namespaces. Lower values come first, and unset means
                  0. Rules with the same priority are ordered by namespace, then name.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              statusCode:
                description: HTTP status of the response. If unset, the original status
                  is kept.
                format: int32
                maximum: 999
                minimum: 400
                type: integer
              zoneRef:
                description: Reference to the Zone that the rule belongs to.
                properties:
                  name:
                    description: Name of the Zone.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare. To keep
                        the object, first set the annotation kflare.dev/deletion-policy:
                        retain'
                      rule: self == oldSelf
                required:
                - name
                type: object
            required:
            - expression
            - zoneRef
            type: object
            x-kubernetes-validations:
            - message: 'content: set exactly one of content and assetName'
              rule: has(self.content) != has(self.assetName)
          status:
            default:
              observedGeneration: -1
            description: The observed state of the CustomErrorRule.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedPriority:
                description: The priority at which the rule was last in sync. It orders
                  the rule while Cloudflare rejects a newer spec.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              cloudflareMetadata:
                description: The rule as last seen in Cloudflare.
                properties:
                  ref:
                    description: The ref by which kflare finds the rule.
                    type: string
                  ruleID:
                    description: ID of the rule.
                    type: string
                  rulesetID:
                    description: ID of the entry point ruleset that holds the rule.
                    type: string
                  version:
                    description: Version of the rule. Cloudflare increments it on
                      every change.
                    type: string
                  zoneID:
                    description: ID of the zone.
                    type: string
                type: object
              conditions:
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/d1_database.toml (sha256 640ca6d1c51180ed4e0bef24bbba2528c90b665b9f2be984fbd7b8d0f58faf1e)
      by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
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
        description: A D1Database is a SQL database that Workers can bind. kflare
          manages the database, but not its tables or rows. `Ready` is true when the
          database exists.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`D1Database`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the D1Database.
            properties:
              accountRef:
                description: Reference to the CloudflareAccount that the database
                  belongs to.
                properties:
                  name:
                    description: Name of the CloudflareAccount.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare, which
                        destroys its data: every table and row in the database. To
                        keep the object, first set the annotation kflare.dev/deletion-policy:
                        retain'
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
                - message: 'jurisdiction: is immutable; delete and recreate the resource
                    to change it. That deletes its object in Cloudflare, which destroys
                    its data: every table and row in the database. To keep the object,
                    first set the annotation kflare.dev/deletion-policy: retain'
                  rule: self == oldSelf
              name:
                description: 'Name of the database, unique in the account: letters,
                  digits, `_` and `-`.'
                pattern: ^[a-zA-Z0-9][a-zA-Z0-9_-]*$
                type: string
                x-kubernetes-validations:
                - message: 'name: is immutable; delete and recreate the resource to
                    change it. That deletes its object in Cloudflare, which destroys
                    its data: every table and row in the database. To keep the object,
                    first set the annotation kflare.dev/deletion-policy: retain'
                  rule: self == oldSelf
                - message: 'name: must be letters, digits, _ and -, starting with
                    a letter or digit'
                  rule: self.matches("^[a-zA-Z0-9][a-zA-Z0-9_-]*$")
              primaryLocationHint:
                description: The region in which to create the database. A jurisdiction
                  takes precedence.
                enum:
                - wnam
                - enam
                - weur
                - eeur
                - apac
                - oc
                type: string
              readReplication:
                description: Whether Cloudflare keeps read replicas in other regions.
                  Setting it adds one API call to each drift check.
                enum:
                - auto
                - disabled
                type: string
            required:
            - accountRef
            - name
            type: object
            x-kubernetes-validations:
            - message: 'jurisdiction: is immutable; delete and recreate the resource
                to add or remove it. That deletes its object in Cloudflare, which
                destroys its data: every table and row in the database. To keep the
                object, first set the annotation kflare.dev/deletion-policy: retain'
              rule: has(self.jurisdiction) == has(oldSelf.jurisdiction)
          status:
            default:
              observedGeneration: -1
            description: The observed state of the D1Database.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedFields:
                description: The optional spec fields that kflare has written to Cloudflare.
                  If one is removed from the spec, kflare resets it.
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
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/dns_publisher.toml (sha256 5e21adffd50dd72c30853850fdeea3cd614b7d4904cea24e4f38a4b67c7eb068)
      by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: dnspublishers.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: DNSPublisher
    listKind: DNSPublisherList
    plural: dnspublishers
    shortNames:
    - cfpublisher
    singular: dnspublisher
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.registry.ownerID
      name: Owner
      priority: 1
      type: string
    - jsonPath: .spec.policy
      name: Policy
      type: string
    - jsonPath: .status.hosts
      name: Hosts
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
        description: A DNSPublisher replaces one instance of external-dns. It publishes
          the hosts of Kubernetes objects without a tunnel, reads the annotations
          of external-dns, and keeps its TXT registry, so that either can take over
          from the other. Deleting a DNSPublisher deletes no record. See [Move from
          external-dns](../external-dns.md), and the [annotations and differences](external-dns.md).
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`DNSPublisher`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the DNSPublisher.
            properties:
              accountRef:
                description: Reference to the CloudflareAccount. Only the objects
                  in its `allowedNamespaces` are published.
                properties:
                  name:
                    description: Name of the CloudflareAccount.
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - name
                type: object
              comment:
                description: The comment of each record, unless an object sets the
                  annotation `cloudflare-record-comment`.
                maxLength: 500
                type: string
              defaultTargets:
                description: The addresses or the hostname for the entries of a DNSEndpoint
                  or a ConfigMap that have no targets.
                items:
                  maxLength: 254
                  minLength: 1
                  type: string
                maxItems: 64
                minItems: 1
                type: array
                x-kubernetes-list-type: set
              defaultTargetsFrom:
                description: Takes `defaultTargets` from elsewhere, and follows its
                  changes. While the source is missing, the records stay as they are.
                properties:
                  configMapKeyRef:
                    description: 'A value of a ConfigMap: a hostname, or IP addresses
                      separated by commas or whitespace.'
                    properties:
                      key:
                        description: Key of the value.
                        maxLength: 253
                        minLength: 1
                        type: string
                      name:
                        description: Name of the ConfigMap.
                        maxLength: 253
                        minLength: 1
                        type: string
                      namespace:
                        description: Namespace of the ConfigMap.
                        maxLength: 63
                        minLength: 1
                        type: string
                    required:
                    - key
                    - name
                    - namespace
                    type: object
                required:
                - configMapKeyRef
                type: object
              domains:
                description: Only hosts in these domains are published. With a leading
                  dot, the domain itself is left out. Defaults to every zone of the
                  account.
                items:
                  maxLength: 254
                  minLength: 1
                  type: string
                maxItems: 256
                type: array
                x-kubernetes-list-type: set
              excludeDomains:
                description: Hosts in these domains are left alone.
                items:
                  maxLength: 254
                  minLength: 1
                  type: string
                maxItems: 256
                type: array
                x-kubernetes-list-type: set
              excludeTargetNets:
                description: IP addresses in these networks are not published, such
                  as `10.0.0.0/8`.
                items:
                  maxLength: 64
                  minLength: 1
                  type: string
                maxItems: 64
                type: array
                x-kubernetes-list-type: set
              forceDefaultTargets:
                description: Points every host at the default targets, whatever its
                  object says. The records in a ConfigMap keep their content.
                type: boolean
              namespaces:
                description: Only objects in these namespaces are published.
                items:
                  maxLength: 63
                  minLength: 1
                  type: string
                maxItems: 256
                type: array
                x-kubernetes-list-type: set
              policy:
                default: UpsertOnly
                description: '`Sync` deletes the publisher''s records once no object
                  asks for them. `UpsertOnly` keeps them.'
                enum:
                - UpsertOnly
                - Sync
                type: string
              proxied:
                description: Whether records are proxied, unless an object sets the
                  annotation `cloudflare-proxied`. Defaults to false.
                type: boolean
              recordTypes:
                description: The types of record to manage. Defaults to A, AAAA and
                  CNAME. Only DNSEndpoints and ConfigMaps can ask for the others.
                items:
                  enum:
                  - A
                  - AAAA
                  - CNAME
                  - MX
                  - NS
                  - SRV
                  - TXT
                  type: string
                maxItems: 7
                minItems: 1
                type: array
                x-kubernetes-list-type: set
              registry:
                description: The TXT records that mark a record as this publisher's.
                  To take over from external-dns, copy its settings exactly.
                properties:
                  ownerID:
                    description: The owner in the TXT records. Each publisher of a
                      zone needs its own. In external-dns it defaults to `default`.
                    maxLength: 128
                    minLength: 1
                    pattern: ^[^\s",\\]+$
                    type: string
                    x-kubernetes-validations:
                    - message: 'ownerID: must be a text without spaces, quotes, commas
                        or backslashes, such as production'
                      rule: self.matches("^[^\\s\",\\\\]+$")
                  prefix:
                    description: Starts the name of each TXT record. `%{record_type}`
                      stands for the type. With `k8s.%{record_type}.`, a zone's apex
                      gets a TXT record too.
                    maxLength: 128
                    minLength: 1
                    type: string
                  suffix:
                    description: Follows the first label in the name of each TXT record.
                    maxLength: 128
                    minLength: 1
                    type: string
                  wildcardReplacement:
                    description: Replaces the `*` of a wildcard host in the name of
                      its TXT record.
                    maxLength: 63
                    minLength: 1
                    type: string
                required:
                - ownerID
                type: object
                x-kubernetes-preserve-unknown-fields: true
                x-kubernetes-validations:
                - message: 'registry: prefix and suffix exclude each other; remove
                    one'
                  rule: '!has(self.prefix) || !has(self.suffix)'
              sources:
                description: The kinds of object to publish. None is on by default,
                  and `{}` selects every object of a kind.
                properties:
                  configMaps:
                    description: The [lists of records](../computed-records.md) that
                      another tool writes into ConfigMaps.
                    items:
                      properties:
                        key:
                          description: Key of the list.
                          maxLength: 253
                          minLength: 1
                          type: string
                        name:
                          description: Name of the ConfigMap.
                          maxLength: 253
                          minLength: 1
                          type: string
                        namespace:
                          description: Namespace of the ConfigMap.
                          maxLength: 63
                          minLength: 1
                          type: string
                      required:
                      - key
                      - name
                      - namespace
                      type: object
                    maxItems: 64
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: atomic
                  dnsEndpoints:
                    description: The records that DNSEndpoints list. Their CRD comes
                      from external-dns.
                    nullable: true
                    properties:
                      annotationFilter:
                        description: Selects objects by their annotations.
                        maxLength: 1024
                        type: string
                      labelFilter:
                        description: Selects objects by their labels.
                        maxLength: 1024
                        type: string
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  grpcRoutes:
                    description: The same for GRPCRoutes.
                    nullable: true
                    properties:
                      annotationFilter:
                        description: Selects objects by their annotations.
                        maxLength: 1024
                        type: string
                      gatewayLabelFilter:
                        description: Selects Gateways by their labels.
                        maxLength: 1024
                        type: string
                      gatewayName:
                        description: Selects Gateways by their name.
                        maxLength: 253
                        type: string
                      gatewayNamespace:
                        description: Selects Gateways by their namespace.
                        maxLength: 63
                        type: string
                      labelFilter:
                        description: Selects objects by their labels.
                        maxLength: 1024
                        type: string
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  httpRoutes:
                    description: The hosts of HTTPRoutes, pointed at the `target`
                      annotation or else the address of each Gateway that accepted
                      them.
                    nullable: true
                    properties:
                      annotationFilter:
                        description: Selects objects by their annotations, in the
                          same syntax.
                        maxLength: 1024
                        type: string
                      gatewayLabelFilter:
                        description: Selects Gateways by their labels.
                        maxLength: 1024
                        type: string
                      gatewayName:
                        description: Selects Gateways by their name.
                        maxLength: 253
                        type: string
                      gatewayNamespace:
                        description: Selects Gateways by their namespace.
                        maxLength: 63
                        type: string
                      labelFilter:
                        description: 'Selects objects by their labels, in kubectl''s
                          syntax: `dns=public,tier in (web,api)`.'
                        maxLength: 1024
                        type: string
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  ingresses:
                    description: The hosts of Ingresses, pointed at their `target`
                      annotation or else their address.
                    nullable: true
                    properties:
                      annotationFilter:
                        description: Selects objects by their annotations.
                        maxLength: 1024
                        type: string
                      classNames:
                        description: Selects Ingresses by their class.
                        items:
                          maxLength: 253
                          minLength: 1
                          type: string
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: set
                      ignoreTLS:
                        description: Leaves out the hosts that only `spec.tls` names.
                        type: boolean
                      labelFilter:
                        description: Selects objects by their labels.
                        maxLength: 1024
                        type: string
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  services:
                    description: The `hostname` annotation of Services, pointed at
                      their `target` annotation or else their load balancer.
                    nullable: true
                    properties:
                      annotationFilter:
                        description: Selects objects by their annotations.
                        maxLength: 1024
                        type: string
                      labelFilter:
                        description: Selects objects by their labels.
                        maxLength: 1024
                        type: string
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                type: object
                x-kubernetes-preserve-unknown-fields: true
              targetNets:
                description: Only IP addresses in these networks are published, such
                  as `203.0.113.0/24`.
                items:
                  maxLength: 64
                  minLength: 1
                  type: string
                maxItems: 64
                type: array
                x-kubernetes-list-type: set
              zoneIDs:
                description: Only the zones with these IDs are used.
                items:
                  maxLength: 64
                  minLength: 1
                  type: string
                maxItems: 256
                type: array
                x-kubernetes-list-type: set
            required:
            - accountRef
            - registry
            - sources
            type: object
            x-kubernetes-preserve-unknown-fields: true
            x-kubernetes-validations:
            - message: 'forceDefaultTargets: needs defaultTargets or defaultTargetsFrom;
                set one, or remove this field'
              rule: '!has(self.forceDefaultTargets) || !self.forceDefaultTargets ||
                has(self.defaultTargets) || has(self.defaultTargetsFrom)'
            - message: 'defaultTargetsFrom: excludes defaultTargets; remove one'
              rule: '!has(self.defaultTargets) || !has(self.defaultTargetsFrom)'
          status:
            default:
              observedGeneration: -1
            description: The observed state of the DNSPublisher.
            properties:
              conditions:
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
              hosts:
                description: The number of hosts that are published.
                format: int64
                type: integer
              hostsDown:
                description: A hash of each host that is down, from which `kflare
                  status` judges the hosts that `problems` has no room for.
                type: string
              observedGeneration:
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              problems:
                description: Up to 50 warnings about hosts and objects, first those
                  that take a host down. Each object also gets them as Events.
                items:
                  properties:
                    host:
                      description: The host, if the warning is about one.
                      type: string
                    message:
                      description: The cause and its fix.
                      type: string
                    object:
                      description: The kind, namespace and name of the object, if
                        one is concerned.
                      type: string
                    reason:
                      description: The reason of the Event.
                      type: string
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              publishedRecords:
                description: The records that kflare has published. It changes and
                  deletes only these, so a value that someone adds to the same name
                  stays.
                items:
                  properties:
                    hashes:
                      description: A short hash for each record, in Base64.
                      type: string
                    zoneID:
                      description: The ID of the zone.
                      type: string
                  type: object
                type: array
                x-kubernetes-list-type: atomic
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/dns_record.toml (sha256 65c2a12d16855ca97e50fdcaf119760f068fe01a660790a3b7c93211243733bc)
      by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: dnsrecords.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: DNSRecord
    listKind: DNSRecordList
    plural: dnsrecords
    shortNames:
    - cfrecord
    singular: dnsrecord
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.name
      name: Full Name
      type: string
    - jsonPath: .spec.name
      name: Record Name
      priority: 1
      type: string
    - jsonPath: .spec.type
      name: Type
      type: string
    - jsonPath: .*['content','tunnelRef.name','data.value','data.target','data']
      name: Content
      type: string
    - jsonPath: .status.content
      name: Followed
      priority: 1
      type: string
    - jsonPath: .spec.proxied
      name: Proxied
      type: boolean
    - jsonPath: .status.recordID
      name: Record ID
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
        description: A DNSRecord is one DNS record in a Zone. kflare creates the record,
          keeps it in sync with the spec, and deletes it when the resource is deleted.
          Records are listed per zone and written in batches, so many records need
          only a few API calls.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`DNSRecord`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the DNSRecord.
            properties:
              comment:
                description: Comment on the record. Cloudflare allows 100 characters
                  in Free zones and 500 in other zones. If you remove this field,
                  kflare clears the comment. If the field was never set, kflare leaves
                  an existing comment unchanged.
                type: string
              content:
                description: Value of the record, such as an IP address, a hostname
                  or text. For types that support `data`, you can instead give the
                  value here in zone file syntax, such as `10 5 5060 sip.example.com`
                  for SRV. Set exactly one of `content`, `contentFrom`, `data` and
                  `tunnelRef`.
                maxLength: 8192
                minLength: 1
                type: string
              contentFrom:
                description: Takes the content from elsewhere, and follows its changes.
                  Set exactly one field. While the source is missing, the record stays
                  as it is. See [Let a record follow an address](../dynamic-dns.md).
                maxProperties: 1
                minProperties: 1
                properties:
                  configMapKeyRef:
                    description: A value of a ConfigMap in the same namespace.
                    properties:
                      key:
                        description: Key of the value.
                        maxLength: 253
                        minLength: 1
                        type: string
                      name:
                        description: Name of the ConfigMap.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - key
                    - name
                    type: object
                  gatewayRef:
                    description: The first address of the record's type in the status
                      of a Gateway in the same namespace.
                    properties:
                      name:
                        description: Name of the object.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - name
                    type: object
                  ingressRef:
                    description: The first address of the record's type in the status
                      of an Ingress in the same namespace.
                    properties:
                      name:
                        description: Name of the object.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - name
                    type: object
                  publicIP:
                    description: Set it to `{}` for the cluster's public address,
                      which the operator asks `--public-ipv4-url` or `--public-ipv6-url`
                      for.
                    maxProperties: 0
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  secretKeyRef:
                    description: 'A value of a Secret in the same namespace. DNS is
                      public, so the Secret must have the label `kflare.dev/publish-in-dns:
                      "true"`. kflare shows the value nowhere.'
                    properties:
                      key:
                        description: Key of the value.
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
                  serviceRef:
                    description: The first address of the record's type in the status
                      of a Service of type LoadBalancer in the same namespace.
                    properties:
                      name:
                        description: Name of the object.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - name
                    type: object
                type: object
              data:
                description: Structured value for record types that have several fields,
                  such as SRV or CAA. The keys are those of Cloudflare's API. The
                  DNSRecord reference page lists them for each type.
                maxProperties: 32
                type: object
                x-kubernetes-preserve-unknown-fields: true
              ignoreContentChanges:
                description: Leaves the content to another updater, such as a router's
                  dynamic DNS client. kflare uses `content` only to create the record.
                type: boolean
              name:
                description: 'Name of the record: relative to the zone (`www`), fully
                  qualified (`www.example.com`), or `@` for the zone apex. A name
                  that does not end in the zone''s name is treated as relative, even
                  `app.example.net`. A name with a trailing dot is absolute and must
                  be inside the zone. `status.name` shows the resulting full name.'
                maxLength: 255
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: 'name: is immutable; delete and recreate the resource to
                    change it. That deletes its object in Cloudflare. To keep the
                    object, first set the annotation kflare.dev/deletion-policy: retain'
                  rule: self == oldSelf
                - message: 'name: must not contain whitespace; use a name such as
                    www, www.example.com or @'
                  rule: '!self.matches(''\\s'')'
              priority:
                description: Priority of an MX or URI record, which is required to
                  create one. Records with lower values are tried first. For SRV,
                  HTTPS and SVCB records, it is used if `data` or `content` has none.
                  Other types ignore it.
                format: int32
                maximum: 65535
                minimum: 0
                type: integer
              proxied:
                description: Whether traffic is proxied through Cloudflare's network
                  instead of going directly to the origin. Defaults to true if `tunnelRef`
                  is set, and to false otherwise.
                type: boolean
              settings:
                description: Settings that control how Cloudflare answers queries
                  for the record. If you remove this field, kflare turns off the settings
                  that it set.
                properties:
                  flattenCname:
                    description: Answer with the IP addresses of the CNAME's target
                      instead of the CNAME itself. Only valid for CNAME records that
                      are not proxied.
                    type: boolean
                  ipv4Only:
                    description: Answer with IPv4 addresses only. Requires a proxied
                      record.
                    type: boolean
                  ipv6Only:
                    description: Answer with IPv6 addresses only. Requires a proxied
                      record.
                    type: boolean
                type: object
                x-kubernetes-validations:
                - message: 'settings: ipv4Only and ipv6Only are mutually exclusive;
                    set one of them to false'
                  rule: '!(has(self.ipv4Only) && self.ipv4Only && has(self.ipv6Only)
                    && self.ipv6Only)'
              tags:
                description: Tags of the record, each in the form `name` or `name:value`.
                  Not available in Free zones. If you remove this field, kflare removes
                  the tags that it set.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: atomic
              ttl:
                default: 1
                description: 'Seconds that resolvers may cache the record. 1 means
                  automatic: Cloudflare chooses the TTL. Values from 30 to 59 require
                  an Enterprise zone.'
                format: int32
                maximum: 86400
                minimum: 1
                type: integer
                x-kubernetes-validations:
                - message: 'ttl: must be 1 (automatic) or from 30 to 86400 seconds'
                  rule: self == 1 || self >= 30
              tunnelRef:
                description: Reference to a Tunnel to point the record to, instead
                  of setting `content`. kflare creates a proxied CNAME to the tunnel
                  and updates it if the tunnel's ID changes. The Tunnel must be in
                  the same namespace and belong to the same account as the zone.
                properties:
                  name:
                    description: Name of the Tunnel.
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - name
                type: object
              type:
                description: DNS record type.
                enum:
                - A
                - AAAA
                - CAA
                - CERT
                - CNAME
                - DNSKEY
                - DS
                - HTTPS
                - LOC
                - MX
                - NAPTR
                - NS
                - OPENPGPKEY
                - PTR
                - SMIMEA
                - SRV
                - SSHFP
                - SVCB
                - TLSA
                - TXT
                - URI
                type: string
                x-kubernetes-validations:
                - message: 'type: is immutable; delete and recreate the resource to
                    change it. That deletes its object in Cloudflare. To keep the
                    object, first set the annotation kflare.dev/deletion-policy: retain'
                  rule: self == oldSelf
              zoneRef:
                description: Reference to the Zone that contains the record.
                properties:
                  name:
                    description: Name of the Zone.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare. To keep
                        the object, first set the annotation kflare.dev/deletion-policy:
                        retain'
                      rule: self == oldSelf
                  namespace:
                    description: Namespace of the Zone, if it is not this resource's.
                      The Zone's `allowedReferences` must allow this namespace and
                      hostname.
                    maxLength: 63
                    minLength: 1
                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                    type: string
                    x-kubernetes-validations:
                    - message: 'namespace: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare. To keep
                        the object, first set the annotation kflare.dev/deletion-policy:
                        retain'
                      rule: self == oldSelf
                    - message: 'namespace: must be a namespace name, such as dns'
                      rule: self.matches("^[a-z0-9]([-a-z0-9]*[a-z0-9])?$")
                required:
                - name
                type: object
                x-kubernetes-validations:
                - message: 'namespace: is immutable; delete and recreate the resource
                    to add or remove it. That deletes its object in Cloudflare. To
                    keep the object, first set the annotation kflare.dev/deletion-policy:
                    retain'
                  rule: has(self.__namespace__) == has(oldSelf.__namespace__)
            required:
            - name
            - type
            - zoneRef
            type: object
            x-kubernetes-validations:
            - message: 'content, contentFrom, data, tunnelRef: set exactly one of
                these fields'
              rule: '(has(self.content) ? 1 : 0) + (has(self.data) ? 1 : 0) + (has(self.tunnelRef)
                ? 1 : 0) + (has(self.contentFrom) ? 1 : 0) == 1'
            - message: 'contentFrom: an IP address needs type A or AAAA, and a load
                balancer''s hostname type CNAME; change type'
              rule: |-
                !has(self.contentFrom) || has(self.contentFrom.configMapKeyRef) || has(self.contentFrom.secretKeyRef)
                || self.type in ['A', 'AAAA'] || self.type == 'CNAME' && !has(self.contentFrom.publicIP)
            - message: 'ignoreContentChanges: needs type A, AAAA, CNAME or TXT, and
                content as the first value; set them, or remove this field'
              rule: '!has(self.ignoreContentChanges) || !self.ignoreContentChanges
                || has(self.content) && self.type in [''A'', ''AAAA'', ''CNAME'',
                ''TXT'']'
            - message: 'tunnelRef: only a CNAME record can point to a tunnel; set
                type to CNAME'
              rule: '!has(self.tunnelRef) || self.type == ''CNAME'''
            - message: 'proxied: a record that points to a tunnel is always proxied;
                set proxied to true or omit it'
              rule: '!has(self.tunnelRef) || !has(self.proxied) || self.proxied'
            - message: 'ttl: a record that points to a tunnel is proxied, so its TTL
                is automatic; set ttl to 1 or omit it'
              rule: '!has(self.tunnelRef) || !has(self.ttl) || self.ttl == 1'
            - message: 'ttl: a proxied record''s TTL is automatic; set ttl to 1 or
                omit it'
              rule: '!has(self.proxied) || !self.proxied || !has(self.ttl) || self.ttl
                == 1'
            - message: 'content: the target cannot be a wildcard; use a hostname without
                *'
              rule: '!(self.type in [''CNAME'', ''MX'', ''NS'', ''PTR'']) || !has(self.content)
                || !self.content.contains(''*'')'
            - message: 'settings: ipv4Only and ipv6Only need a proxied record; set
                proxied to true or remove them'
              rule: |-
                !has(self.settings) || (has(self.proxied) && self.proxied) || has(self.tunnelRef)
                || !(has(self.settings.ipv4Only) && self.settings.ipv4Only || has(self.settings.ipv6Only) && self.settings.ipv6Only)
            - message: 'settings: flattenCname is only valid for CNAME records that
                are not proxied; remove it'
              rule: |-
                !has(self.settings) || !has(self.settings.flattenCname) || !self.settings.flattenCname
                || self.type == 'CNAME' && !(has(self.proxied) && self.proxied) && !has(self.tunnelRef)
          status:
            default:
              observedGeneration: -1
            description: The observed state of the DNSRecord.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedFields:
                description: The optional spec fields that kflare has written to Cloudflare.
                  If one is removed from the spec, kflare resets it.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              cloudflareMetadata:
                description: The same details of the record, where the Go kflare stores
                  them.
                properties:
                  proxiable:
                    description: Same as `status.proxiable`.
                    type: boolean
                  recordID:
                    description: Same as `status.recordID`.
                    type: string
                  zoneID:
                    description: Same as `status.zoneID`.
                    type: string
                type: object
              conditions:
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
              content:
                description: The content that the record last got from `spec.contentFrom`,
                  unless it came from a Secret.
                type: string
              name:
                description: Fully qualified name of the record in Cloudflare.
                type: string
              observedGeneration:
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              proxiable:
                description: Whether the record can be proxied by Cloudflare.
                type: boolean
              recordID:
                description: ID of the record in Cloudflare.
                type: string
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
              zoneID:
                description: ID of the zone that contains the record.
                type: string
            type: object
        required:
        - spec
        type: object
    selectableFields:
    - jsonPath: .spec.name
    - jsonPath: .spec.type
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/email_routing_address.toml (sha256
      572d0b61e20cbe68a9677d4a3bc7cd0ab51c4304512e0f826d859949344aaae1) by kindgen,
      do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: emailroutingaddresses.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: EmailRoutingAddress
    listKind: EmailRoutingAddressList
    plural: emailroutingaddresses
    shortNames:
    - cfemailaddress
    singular: emailroutingaddress
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.email
      name: Email
      type: string
    - jsonPath: .status.cloudflareMetadata.verified
      name: Verified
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
        description: An EmailRoutingAddress is a destination for every zone of the
          account. Cloudflare sends it a confirmation mail, and forwards nothing to
          it until its owner has opened the link. `Ready` is true when the address
          exists, and its message says if it is unconfirmed.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`EmailRoutingAddress`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the EmailRoutingAddress.
            properties:
              accountRef:
                description: Reference to the CloudflareAccount that the address belongs
                  to.
                properties:
                  name:
                    description: Name of the CloudflareAccount.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare, which
                        stops all forwarding to it, and its owner would have to confirm
                        it again. To keep the object, first set the annotation kflare.dev/deletion-policy:
                        retain'
                      rule: self == oldSelf
                required:
                - name
                type: object
              email:
                description: The address of the mailbox.
                maxLength: 90
                pattern: ^[^\s@]+@[^\s@]+[.][^\s@]+$
                type: string
                x-kubernetes-validations:
                - message: 'email: is immutable; delete and recreate the resource
                    to change it. That deletes its object in Cloudflare, which stops
                    all forwarding to it, and its owner would have to confirm it again.
                    To keep the object, first set the annotation kflare.dev/deletion-policy:
                    retain'
                  rule: self == oldSelf
                - message: 'email: must be an email address, such as ada@example.net'
                  rule: self.matches("^[^\\s@]+@[^\\s@]+[.][^\\s@]+$")
            required:
            - accountRef
            - email
            type: object
          status:
            default:
              observedGeneration: -1
            description: The observed state of the EmailRoutingAddress.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedFields:
                description: The optional spec fields that kflare has written to Cloudflare.
                  If one is removed from the spec, kflare resets it.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              cloudflareMetadata:
                description: The address as last seen in Cloudflare.
                properties:
                  addressID:
                    description: ID of the address.
                    type: string
                  verified:
                    description: The time at which its owner confirmed it.
                    type: string
                type: object
              conditions:
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/email_routing_rule.toml (sha256
      4d76233eb2f63c0efabe714a7cb4a466e6cdbe39a99502f312c87af85faa5489) by kindgen,
      do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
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
        description: An EmailRoutingRule forwards the mail for one address of a zone,
          passes it to a Worker, or drops it. It takes effect while Email Routing
          is enabled for the zone. `Ready` is true when the rule matches the spec.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`EmailRoutingRule`.'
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
                      description: An EmailRoutingAddress in the same namespace, instead
                        of `value`.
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
                      description: One confirmed address, or the name of one Worker
                        that no other namespace manages.
                      items:
                        maxLength: 90
                        minLength: 1
                        type: string
                      maxItems: 1
                      minItems: 1
                      type: array
                      x-kubernetes-list-type: atomic
                    workerScriptRef:
                      description: A WorkerScript in the same namespace, instead of
                        `value`.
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
                  - message: 'actions: forward needs exactly one of value and addressRef'
                    rule: self.type != 'forward' || has(self.value) != has(self.addressRef)
                      && !has(self.workerScriptRef)
                  - message: 'actions: worker needs exactly one of value and workerScriptRef'
                    rule: self.type != 'worker' || has(self.value) != has(self.workerScriptRef)
                      && !has(self.addressRef)
                  - message: 'actions: drop has no destination; remove it, or change
                      the type'
                    rule: self.type != 'drop' || !(has(self.value) || has(self.addressRef)
                      || has(self.workerScriptRef))
                maxItems: 1
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              address:
                description: The recipient to match, in the zone or in one of its
                  subdomains.
                maxLength: 90
                pattern: ^[^\s@*]+@[^\s@*]+$
                type: string
                x-kubernetes-validations:
                - message: 'address: must be one full address, such as info@example.com;
                    for all others, use catchAll of an EmailRouting'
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
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare, which
                        leaves the address''s mail to the catch-all, or makes it bounce.
                        To keep the object, first set the annotation kflare.dev/deletion-policy:
                        retain'
                      rule: self == oldSelf
                  namespace:
                    description: Namespace of the Zone, if it is not this resource's.
                      The Zone's `allowedReferences` must allow this namespace and
                      the address's domain.
                    maxLength: 63
                    minLength: 1
                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                    type: string
                    x-kubernetes-validations:
                    - message: 'namespace: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare, which
                        leaves the address''s mail to the catch-all, or makes it bounce.
                        To keep the object, first set the annotation kflare.dev/deletion-policy:
                        retain'
                      rule: self == oldSelf
                    - message: 'namespace: must be a namespace name, such as dns'
                      rule: self.matches("^[a-z0-9]([-a-z0-9]*[a-z0-9])?$")
                required:
                - name
                type: object
                x-kubernetes-validations:
                - message: 'namespace: is immutable; delete and recreate the resource
                    to add or remove it. That deletes its object in Cloudflare, which
                    leaves the address''s mail to the catch-all, or makes it bounce.
                    To keep the object, first set the annotation kflare.dev/deletion-policy:
                    retain'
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
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedFields:
                description: The optional spec fields that kflare has written to Cloudflare.
                  If one is removed from the spec, kflare resets it.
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
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/email_routing.toml (sha256 7942c424308ca56977b94d3aff0df0a0a6db6d3a6aefb09b6a83e65d72f18005)
      by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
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
        description: An EmailRouting makes Cloudflare receive a zone's mail, for which
          Cloudflare adds its MX, SPF and DKIM records. It reports `UpdateBlocked`
          while the zone has another provider's MX records or an SPF record that Cloudflare
          would replace. Deleting the resource leaves routing on.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`EmailRouting`.'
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
                          description: An EmailRoutingAddress in the same namespace,
                            instead of `value`.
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
                          description: One confirmed address, or the name of one Worker
                            that no other namespace manages.
                          items:
                            maxLength: 90
                            minLength: 1
                            type: string
                          maxItems: 1
                          minItems: 1
                          type: array
                          x-kubernetes-list-type: atomic
                        workerScriptRef:
                          description: A WorkerScript in the same namespace, instead
                            of `value`.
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
                      - message: 'actions: forward needs exactly one of value and
                          addressRef'
                        rule: self.type != 'forward' || has(self.value) != has(self.addressRef)
                          && !has(self.workerScriptRef)
                      - message: 'actions: worker needs exactly one of value and workerScriptRef'
                        rule: self.type != 'worker' || has(self.value) != has(self.workerScriptRef)
                          && !has(self.addressRef)
                      - message: 'actions: drop has no destination; remove it, or
                          change the type'
                        rule: self.type != 'drop' || !(has(self.value) || has(self.addressRef)
                          || has(self.workerScriptRef))
                    maxItems: 1
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: atomic
                  enabled:
                    default: true
                    description: Whether the rule applies. Without it, such mail is
                      rejected.
                    type: boolean
                  name:
                    description: Name of the rule.
                    maxLength: 256
                    type: string
                type: object
                x-kubernetes-preserve-unknown-fields: true
              enabled:
                default: true
                description: Whether Cloudflare receives the zone's mail. `false`
                  removes its MX and SPF records, which stops the mail.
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
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare. To keep
                        the object, first set the annotation kflare.dev/deletion-policy:
                        retain'
                      rule: self == oldSelf
                required:
                - name
                type: object
            required:
            - zoneRef
            type: object
            x-kubernetes-preserve-unknown-fields: true
            x-kubernetes-validations:
            - message: 'catchAll: add actions, or set catchAll.enabled to false'
              rule: '!has(self.catchAll) || !self.catchAll.enabled || has(self.catchAll.actions)'
          status:
            default:
              observedGeneration: -1
            description: The observed state of the EmailRouting.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedFields:
                description: The optional spec fields that kflare has written to Cloudflare.
                  If one is removed from the spec, kflare resets it.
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
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              state:
                description: 'The state of the zone''s mail records: `ready`, `unconfigured`,
                  `misconfigured`, `misconfigured/locked` or `unlocked`.'
                type: string
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/ip_list.toml (sha256 edddfaef21f5d078d040a0ef409e6ae12e4bb53b833c2556f4e0d13747942b2c)
      by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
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
        description: An IPList is a list of IP addresses and ranges that rule expressions
          can use as `$name`. Cloudflare replaces the items asynchronously and all
          at once. `Ready` is true when the list holds exactly the items in the spec.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`IPList`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the IPList.
            properties:
              accountRef:
                description: Reference to the CloudflareAccount that the list belongs
                  to.
                properties:
                  name:
                    description: Name of the CloudflareAccount.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare. To keep
                        the object, first set the annotation kflare.dev/deletion-policy:
                        retain'
                      rule: self == oldSelf
                required:
                - name
                type: object
              description:
                description: A description, shown in the dashboard.
                maxLength: 500
                type: string
              items:
                description: The addresses and ranges. kflare removes any other item,
                  so omitting this field empties the list. Order and notation do not
                  matter, and an address may appear only once in any notation.
                items:
                  properties:
                    comment:
                      description: A comment, shown in the dashboard.
                      maxLength: 500
                      type: string
                    ip:
                      description: 'An IP address, or a range in CIDR notation: from
                        /8 for IPv4 and from /12 for IPv6.'
                      maxLength: 49
                      pattern: ^[0-9a-fA-F:.]+(/[0-9]{1,3})?$
                      type: string
                      x-kubernetes-validations:
                      - message: 'ip: must be an IP address such as 192.0.2.1, or
                          a range without host bits such as 192.0.2.0/24'
                        rule: 'self.contains(''/'') ? isCIDR(self) && cidr(self) ==
                          cidr(self).masked() : isIP(self)'
                  required:
                  - ip
                  type: object
                maxItems: 100000
                type: array
                x-kubernetes-list-map-keys:
                - ip
                x-kubernetes-list-type: map
              name:
                description: 'Name of the list, unique in the account: lowercase letters,
                  digits and `_`.'
                maxLength: 50
                pattern: ^[a-z0-9_]{1,50}$
                type: string
                x-kubernetes-validations:
                - message: 'name: is immutable; delete and recreate the resource to
                    change it. That deletes its object in Cloudflare. To keep the
                    object, first set the annotation kflare.dev/deletion-policy: retain'
                  rule: self == oldSelf
                - message: 'name: must be 1 to 50 lowercase letters, digits and _'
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
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedFields:
                description: The optional spec fields that kflare has written to Cloudflare.
                  If one is removed from the spec, kflare resets it.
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
                    description: ID of the operation that is replacing the items,
                      while it runs.
                    type: string
                type: object
              conditions:
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              operationGeneration:
                description: The generation whose items the running operation writes.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/kv_namespace.toml (sha256 fe0e57c8a24b8d53f0ea5f071eae6b7e1d120dd6a71c0bed1d71b0a6bf56108c)
      by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: kvnamespaces.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: KVNamespace
    listKind: KVNamespaceList
    plural: kvnamespaces
    shortNames:
    - cfkv
    singular: kvnamespace
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.title
      name: Title
      type: string
    - jsonPath: .status.cloudflareMetadata.namespaceID
      name: Namespace ID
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
        description: A KVNamespace is a key-value store that Workers can bind. kflare
          manages the namespace, and never reads or writes the keys in it. `Ready`
          is true when the namespace exists and has the title in the spec.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`KVNamespace`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the KVNamespace.
            properties:
              accountRef:
                description: Reference to the CloudflareAccount that the namespace
                  belongs to.
                properties:
                  name:
                    description: Name of the CloudflareAccount.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare, which
                        destroys its data: every key and value in the namespace. To
                        keep the object, first set the annotation kflare.dev/deletion-policy:
                        retain'
                      rule: self == oldSelf
                required:
                - name
                type: object
              title:
                description: Title of the namespace, unique in the account. Changing
                  it renames the namespace and keeps its data.
                maxLength: 512
                minLength: 1
                type: string
            required:
            - accountRef
            - title
            type: object
          status:
            default:
              observedGeneration: -1
            description: The observed state of the KVNamespace.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedFields:
                description: The optional spec fields that kflare has written to Cloudflare.
                  If one is removed from the spec, kflare resets it.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              cloudflareMetadata:
                description: The namespace as last seen in Cloudflare.
                properties:
                  namespaceID:
                    description: ID of the namespace.
                    type: string
                type: object
              conditions:
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/log_fields_rule.toml (sha256 b211e130d30d6fe3418612065ae0269137e4ea6f05e72a22bfe65d4f2cd6f4e7)
      by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: logfieldsrules.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: LogFieldsRule
    listKind: LogFieldsRuleList
    plural: logfieldsrules
    shortNames:
    - cflogfields
    singular: logfieldsrule
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.priority
      name: Priority
      type: integer
    - jsonPath: .status.cloudflareMetadata.ruleID
      name: Rule ID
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
        description: A LogFieldsRule selects the headers and cookies that Logpush
          adds to a zone's HTTP request logs (phase `http_log_custom_fields`). Set
          its expression to `"true"`. It needs an Enterprise plan.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`LogFieldsRule`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the LogFieldsRule.
            properties:
              cookieFields:
                description: Cookies to log.
                items:
                  properties:
                    name:
                      description: Name of the cookie.
                      maxLength: 256
                      minLength: 1
                      type: string
                  required:
                  - name
                  type: object
                maxItems: 1000
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              description:
                description: Description of the rule, shown in the dashboard.
                maxLength: 4096
                type: string
              enabled:
                default: true
                description: Whether the rule runs. A disabled rule keeps its place.
                type: boolean
              expression:
                description: The requests that the rule applies to, in Cloudflare's
                  Rules language. It is sent exactly as written. To match every request,
                  write `"true"`, with the quotes. `$name` uses the list with that
                  name, such as an IPList's. Regular expressions need a Business or
                  Enterprise plan.
                maxLength: 4096
                minLength: 1
                type: string
              position:
                description: Places the rule directly before or after a rule that
                  no resource in this cluster manages. Rules with the same position
                  are ordered by `priority`.
                properties:
                  after:
                    description: Ref or ID of the rule that this one follows.
                    maxLength: 128
                    minLength: 1
                    type: string
                  before:
                    description: Ref or ID of the rule that this one precedes.
                    maxLength: 128
                    minLength: 1
                    type: string
                type: object
                x-kubernetes-validations:
                - message: 'position: set exactly one of before and after'
                  rule: has(self.before) != has(self.after)
              priority:
                description: Order among kflare's rules in the same zone and phase,
                  across all namespaces. Lower values come first, and unset means
                  0. Rules with the same priority are ordered by namespace, then name.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              rawResponseFields:
                description: Response headers to log, as the origin sent them.
                items:
                  properties:
                    name:
                      description: Name of the header, in lower case.
                      maxLength: 256
                      minLength: 1
                      type: string
                    preserveDuplicates:
                      description: Log every value of a repeated header.
                      type: boolean
                  required:
                  - name
                  type: object
                maxItems: 1000
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              requestFields:
                description: Request headers to log, as the client sent them.
                items:
                  properties:
                    name:
                      description: Name of the header, in lower case.
                      maxLength: 256
                      minLength: 1
                      type: string
                  required:
                  - name
                  type: object
                maxItems: 1000
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              responseFields:
                description: Response headers to log, after transform rules.
                items:
                  properties:
                    name:
                      description: Name of the header, in lower case.
                      maxLength: 256
                      minLength: 1
                      type: string
                    preserveDuplicates:
                      description: Log every value of a repeated header.
                      type: boolean
                  required:
                  - name
                  type: object
                maxItems: 1000
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              transformedRequestFields:
                description: Request headers to log, after transform rules.
                items:
                  properties:
                    name:
                      description: Name of the header, in lower case.
                      maxLength: 256
                      minLength: 1
                      type: string
                  required:
                  - name
                  type: object
                maxItems: 1000
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              zoneRef:
                description: Reference to the Zone that the rule belongs to.
                properties:
                  name:
                    description: Name of the Zone.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare. To keep
                        the object, first set the annotation kflare.dev/deletion-policy:
                        retain'
                      rule: self == oldSelf
                required:
                - name
                type: object
            required:
            - expression
            - zoneRef
            type: object
            x-kubernetes-validations:
            - message: 'spec: the rule logs nothing; add a list, such as requestFields'
              rule: has(self.requestFields) || has(self.transformedRequestFields)
                || has(self.rawResponseFields) || has(self.responseFields) || has(self.cookieFields)
          status:
            default:
              observedGeneration: -1
            description: The observed state of the LogFieldsRule.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedPriority:
                description: The priority at which the rule was last in sync. It orders
                  the rule while Cloudflare rejects a newer spec.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              cloudflareMetadata:
                description: The rule as last seen in Cloudflare.
                properties:
                  ref:
                    description: The ref by which kflare finds the rule.
                    type: string
                  ruleID:
                    description: ID of the rule.
                    type: string
                  rulesetID:
                    description: ID of the entry point ruleset that holds the rule.
                    type: string
                  version:
                    description: Version of the rule. Cloudflare increments it on
                      every change.
                    type: string
                  zoneID:
                    description: ID of the zone.
                    type: string
                type: object
              conditions:
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/managed_ruleset_exception.toml
      (sha256 3a12d85baed19a39a6db3475d2b09be5460fe3043cf27a4f0f99a70f5a2ac5a6) by
      kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: managedrulesetexceptions.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: ManagedRulesetException
    listKind: ManagedRulesetExceptionList
    plural: managedrulesetexceptions
    shortNames:
    - cfexception
    singular: managedrulesetexception
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.priority
      name: Priority
      type: integer
    - jsonPath: .status.cloudflareMetadata.ruleID
      name: Rule ID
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
        description: A ManagedRulesetException is a `skip` rule in the phase `http_request_firewall_managed`.
          It affects only the rulesets that are deployed after it. It shares one order
          with the zone's ManagedRulesets, and comes before those of the same priority.
          On a Free zone it reports `RulesetNotDeployed` while no ruleset is deployed,
          because an exception alone turns off the ruleset that Cloudflare runs by
          default.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`ManagedRulesetException`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the ManagedRulesetException.
            properties:
              description:
                description: Description of the rule, shown in the dashboard.
                maxLength: 4096
                type: string
              enabled:
                default: true
                description: Whether the rule runs. A disabled rule keeps its place.
                type: boolean
              expression:
                description: The requests that the rule applies to, in Cloudflare's
                  Rules language. It is sent exactly as written. To match every request,
                  write `"true"`, with the quotes. `$name` uses the list with that
                  name, such as an IPList's. Regular expressions need a Business or
                  Enterprise plan.
                maxLength: 4096
                minLength: 1
                type: string
              logging:
                description: The logging of matching requests. If unset, they are
                  logged.
                properties:
                  enabled:
                    description: Whether matching requests appear in Security Events.
                    type: boolean
                required:
                - enabled
                type: object
              position:
                description: Places the rule directly before or after a rule that
                  no resource in this cluster manages. Rules with the same position
                  are ordered by `priority`.
                properties:
                  after:
                    description: Ref or ID of the rule that this one follows.
                    maxLength: 128
                    minLength: 1
                    type: string
                  before:
                    description: Ref or ID of the rule that this one precedes.
                    maxLength: 128
                    minLength: 1
                    type: string
                type: object
                x-kubernetes-validations:
                - message: 'position: set exactly one of before and after'
                  rule: has(self.before) != has(self.after)
              priority:
                description: Order among kflare's rules in the same zone and phase,
                  across all namespaces. Lower values come first, and unset means
                  0. Rules with the same priority are ordered by namespace, then name.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              rules:
                additionalProperties:
                  items:
                    maxLength: 32
                    pattern: ^[0-9a-f]{32}$
                    type: string
                    x-kubernetes-validations:
                    - message: 'rules: must be 32 lower-case hexadecimal digits'
                      rule: self.matches("^[0-9a-f]{32}$")
                  maxItems: 5000
                  minItems: 1
                  type: array
                  x-kubernetes-list-type: set
                description: Single rules to skip. Each key is a managed ruleset's
                  ID, and its value lists the IDs of rules in that ruleset.
                maxProperties: 32
                type: object
                x-kubernetes-validations:
                - message: 'rules: is empty; add a ruleset or remove the field'
                  rule: size(self) > 0
              ruleset:
                description: Skip all rulesets that are deployed after the exception.
                enum:
                - current
                type: string
              rulesets:
                description: IDs of the managed rulesets to skip.
                items:
                  maxLength: 32
                  pattern: ^[0-9a-f]{32}$
                  type: string
                  x-kubernetes-validations:
                  - message: 'rulesets: must be 32 lower-case hexadecimal digits'
                    rule: self.matches("^[0-9a-f]{32}$")
                maxItems: 100
                minItems: 1
                type: array
                x-kubernetes-list-type: set
              zoneRef:
                description: Reference to the Zone that the rule belongs to.
                properties:
                  name:
                    description: Name of the Zone.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare. To keep
                        the object, first set the annotation kflare.dev/deletion-policy:
                        retain'
                      rule: self == oldSelf
                required:
                - name
                type: object
            required:
            - expression
            - zoneRef
            type: object
            x-kubernetes-validations:
            - message: 'spec: the exception skips nothing; set ruleset, rulesets or
                rules'
              rule: has(self.ruleset) || has(self.rulesets) || has(self.rules)
            - message: 'rulesets: cannot be combined with ruleset; remove one of the
                two'
              rule: '!has(self.rulesets) || !has(self.ruleset)'
          status:
            default:
              observedGeneration: -1
            description: The observed state of the ManagedRulesetException.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedPriority:
                description: The priority at which the rule was last in sync. It orders
                  the rule while Cloudflare rejects a newer spec.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              cloudflareMetadata:
                description: The rule as last seen in Cloudflare.
                properties:
                  ref:
                    description: The ref by which kflare finds the rule.
                    type: string
                  ruleID:
                    description: ID of the rule.
                    type: string
                  rulesetID:
                    description: ID of the entry point ruleset that holds the rule.
                    type: string
                  version:
                    description: Version of the rule. Cloudflare increments it on
                      every change.
                    type: string
                  zoneID:
                    description: ID of the zone.
                    type: string
                type: object
              conditions:
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/managed_ruleset.toml (sha256 82a60816db5c13a72758e024371c9abe03f0be298d305b7f0e43c207aee0fbca)
      by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: managedrulesets.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: ManagedRuleset
    listKind: ManagedRulesetList
    plural: managedrulesets
    shortNames:
    - cfmanaged
    singular: managedruleset
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.id
      name: Ruleset
      priority: 1
      type: string
    - jsonPath: .spec.priority
      name: Priority
      type: integer
    - jsonPath: .status.cloudflareMetadata.ruleID
      name: Rule ID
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
        description: A ManagedRuleset runs the latest version of one of Cloudflare's
          managed WAF rulesets on the requests that match its expression. It is an
          `execute` rule in the phase `http_request_firewall_managed`. A zone can
          deploy each ruleset once. If another rule already deploys it, the resource
          reports `RulesetConflict`.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`ManagedRuleset`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the ManagedRuleset.
            properties:
              description:
                description: Description of the rule, shown in the dashboard.
                maxLength: 4096
                type: string
              enabled:
                default: true
                description: Whether the rule runs. A disabled rule keeps its place.
                type: boolean
              expression:
                description: The requests that the rule applies to, in Cloudflare's
                  Rules language. It is sent exactly as written. To match every request,
                  write `"true"`, with the quotes. `$name` uses the list with that
                  name, such as an IPList's. Regular expressions need a Business or
                  Enterprise plan.
                maxLength: 4096
                minLength: 1
                type: string
              id:
                description: ID of the managed ruleset. The Cloudflare Free Managed
                  Ruleset is `77454fe2d30c4220b5701f6fdfb893ba`. Paid plans also have
                  the Cloudflare Managed Ruleset, `efb7b8c949ac4650a09736fc376e9aee`,
                  and the OWASP Core Ruleset, `4814384a9e5d4991b9815dcfc25d2f1f`.
                  `GET /zones/ZONE_ID/rulesets` lists all.
                maxLength: 32
                pattern: ^[0-9a-f]{32}$
                type: string
                x-kubernetes-validations:
                - message: 'id: must be 32 lower-case hexadecimal digits'
                  rule: self.matches("^[0-9a-f]{32}$")
              matchedData:
                description: Logs the encrypted part of a request that matched a rule.
                  Needs an Enterprise plan.
                properties:
                  publicKey:
                    description: The public key to encrypt with.
                    maxLength: 4096
                    minLength: 1
                    type: string
                required:
                - publicKey
                type: object
              overrides:
                description: Changes to the ruleset's defaults. A rule's override
                  takes precedence over its category's, and that over the whole ruleset's.
                properties:
                  action:
                    description: The action to use for all rules. `log` needs an Enterprise
                      plan.
                    enum:
                    - block
                    - challenge
                    - js_challenge
                    - managed_challenge
                    - log
                    type: string
                  categories:
                    description: Overrides for the rules in a category. They are sent
                      in this order.
                    items:
                      properties:
                        action:
                          description: The action to use for the category's rules.
                            `log` needs an Enterprise plan.
                          enum:
                          - block
                          - challenge
                          - js_challenge
                          - managed_challenge
                          - log
                          type: string
                        category:
                          description: Name of the category (tag), such as `wordpress`.
                          maxLength: 256
                          minLength: 1
                          type: string
                        enabled:
                          description: Turns the category's rules on or off.
                          type: boolean
                        sensitivityLevel:
                          description: The sensitivity of the category's rules, in
                            rulesets that have one. `eoff` means essentially off.
                          enum:
                          - default
                          - medium
                          - low
                          - eoff
                          type: string
                      required:
                      - category
                      type: object
                      x-kubernetes-validations:
                      - message: 'categories: an entry overrides nothing; set action,
                          enabled or sensitivityLevel'
                        rule: has(self.action) || has(self.enabled) || has(self.sensitivityLevel)
                    maxItems: 1000
                    minItems: 1
                    type: array
                    x-kubernetes-list-map-keys:
                    - category
                    x-kubernetes-list-type: map
                  enabled:
                    description: Turns all rules on or off.
                    type: boolean
                  rules:
                    description: Overrides for single rules. They are sent in this
                      order.
                    items:
                      properties:
                        action:
                          description: The action to use for the rule. `log` needs
                            an Enterprise plan.
                          enum:
                          - block
                          - challenge
                          - js_challenge
                          - managed_challenge
                          - log
                          type: string
                        enabled:
                          description: Turns the rule on or off.
                          type: boolean
                        id:
                          description: ID of the rule in the managed ruleset.
                          maxLength: 32
                          pattern: ^[0-9a-f]{32}$
                          type: string
                          x-kubernetes-validations:
                          - message: 'id: must be 32 lower-case hexadecimal digits'
                            rule: self.matches("^[0-9a-f]{32}$")
                        scoreThreshold:
                          description: The anomaly score at which the rule triggers,
                            in the OWASP ruleset. Needs a paid plan.
                          format: int64
                          minimum: 0
                          type: integer
                        sensitivityLevel:
                          description: The sensitivity of the rule, in rulesets that
                            have one. `eoff` means essentially off.
                          enum:
                          - default
                          - medium
                          - low
                          - eoff
                          type: string
                      required:
                      - id
                      type: object
                      x-kubernetes-validations:
                      - message: 'rules: an entry overrides nothing; set action, enabled,
                          sensitivityLevel or scoreThreshold'
                        rule: has(self.action) || has(self.enabled) || has(self.sensitivityLevel)
                          || has(self.scoreThreshold)
                    maxItems: 5000
                    minItems: 1
                    type: array
                    x-kubernetes-list-map-keys:
                    - id
                    x-kubernetes-list-type: map
                  sensitivityLevel:
                    description: The sensitivity of all rules, in rulesets that have
                      one. `eoff` means essentially off.
                    enum:
                    - default
                    - medium
                    - low
                    - eoff
                    type: string
                type: object
                x-kubernetes-validations:
                - message: 'overrides: is empty; set action, enabled, sensitivityLevel,
                    categories or rules'
                  rule: has(self.action) || has(self.enabled) || has(self.sensitivityLevel)
                    || has(self.categories) || has(self.rules)
              position:
                description: Places the rule directly before or after a rule that
                  no resource in this cluster manages. Rules with the same position
                  are ordered by `priority`.
                properties:
                  after:
                    description: Ref or ID of the rule that this one follows.
                    maxLength: 128
                    minLength: 1
                    type: string
                  before:
                    description: Ref or ID of the rule that this one precedes.
                    maxLength: 128
                    minLength: 1
                    type: string
                type: object
                x-kubernetes-validations:
                - message: 'position: set exactly one of before and after'
                  rule: has(self.before) != has(self.after)
              priority:
                description: Order among kflare's rules in the same zone and phase,
                  across all namespaces. Lower values come first, and unset means
                  0. Rules with the same priority are ordered by namespace, then name.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              zoneRef:
                description: Reference to the Zone that the rule belongs to.
                properties:
                  name:
                    description: Name of the Zone.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare, which
                        stops the ruleset, unless that empties the phase and Cloudflare
                        runs the ruleset by default. To keep the object, first set
                        the annotation kflare.dev/deletion-policy: retain'
                      rule: self == oldSelf
                required:
                - name
                type: object
            required:
            - expression
            - id
            - zoneRef
            type: object
          status:
            default:
              observedGeneration: -1
            description: The observed state of the ManagedRuleset.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedPriority:
                description: The priority at which the rule was last in sync. It orders
                  the rule while Cloudflare rejects a newer spec.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              cloudflareMetadata:
                description: The rule as last seen in Cloudflare.
                properties:
                  ref:
                    description: The ref by which kflare finds the rule.
                    type: string
                  ruleID:
                    description: ID of the rule.
                    type: string
                  rulesetID:
                    description: ID of the entry point ruleset that holds the rule.
                    type: string
                  version:
                    description: Version of the rule. Cloudflare increments it on
                      every change.
                    type: string
                  zoneID:
                    description: ID of the zone.
                    type: string
                type: object
              conditions:
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/managed_transform.toml (sha256
      1579906ab3e12d7219822e7e7b68560811f41ce76d9873207fc1be521c8d7805) by kindgen,
      do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: managedtransforms.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: ManagedTransform
    listKind: ManagedTransformList
    plural: managedtransforms
    shortNames:
    - cfmanagedtransform
    singular: managedtransform
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.cloudflareMetadata.zoneID
      name: Zone ID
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
        description: 'A ManagedTransform turns a zone''s managed transforms on or
          off. These are changes to request and response headers that Cloudflare defines.
          Transforms that the spec does not list keep their state. Only one ManagedTransform
          can manage a zone: the one that already manages it, or else the oldest.
          The others report `AlreadyConfigured`.'
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`ManagedTransform`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the ManagedTransform.
            properties:
              managedRequestHeaders:
                description: The transforms of request headers to turn on or off.
                items:
                  properties:
                    enabled:
                      description: Whether the transform is on.
                      type: boolean
                    id:
                      description: ID of the transform, such as `add_visitor_location_headers`.
                      maxLength: 256
                      minLength: 1
                      type: string
                  required:
                  - enabled
                  - id
                  type: object
                maxItems: 100
                type: array
                x-kubernetes-list-map-keys:
                - id
                x-kubernetes-list-type: map
              managedResponseHeaders:
                description: The transforms of response headers to turn on or off.
                items:
                  properties:
                    enabled:
                      description: Whether the transform is on.
                      type: boolean
                    id:
                      description: ID of the transform, such as `add_security_headers`.
                      maxLength: 256
                      minLength: 1
                      type: string
                  required:
                  - enabled
                  - id
                  type: object
                maxItems: 100
                type: array
                x-kubernetes-list-map-keys:
                - id
                x-kubernetes-list-type: map
              zoneRef:
                description: Reference to the Zone to configure.
                properties:
                  name:
                    description: Name of the Zone.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare, which
                        turns off all managed transforms of the zone, including those
                        that the spec does not list. To keep the object, first set
                        the annotation kflare.dev/deletion-policy: retain'
                      rule: self == oldSelf
                required:
                - name
                type: object
            required:
            - zoneRef
            type: object
          status:
            default:
              observedGeneration: -1
            description: The observed state of the ManagedTransform.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedFields:
                description: The optional spec fields that kflare has written to Cloudflare.
                  If one is removed from the spec, kflare resets it.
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
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/origin_rule.toml (sha256 dc3c3f5caba39f59ed3a4f67e32e2dd4ea1dcd20268dca62bf372e54194c0e12)
      by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: originrules.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: OriginRule
    listKind: OriginRuleList
    plural: originrules
    shortNames:
    - cforigin
    singular: originrule
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.priority
      name: Priority
      type: integer
    - jsonPath: .status.cloudflareMetadata.ruleID
      name: Rule ID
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
        description: An OriginRule is one of a zone's origin rules (phase `http_request_origin`).
          It changes the port or host that Cloudflare connects to for matching requests,
          or the `Host` header or server name that it sends. A Free zone can have
          10 origin rules, which can change only the port.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`OriginRule`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the OriginRule.
            properties:
              description:
                description: Description of the rule, shown in the dashboard.
                maxLength: 4096
                type: string
              enabled:
                default: true
                description: Whether the rule runs. A disabled rule keeps its place.
                type: boolean
              expression:
                description: The requests that the rule applies to, in Cloudflare's
                  Rules language. It is sent exactly as written. To match every request,
                  write `"true"`, with the quotes. `$name` uses the list with that
                  name, such as an IPList's. Regular expressions need a Business or
                  Enterprise plan.
                maxLength: 4096
                minLength: 1
                type: string
              hostHeader:
                description: The `Host` header to send to the origin. Needs an Enterprise
                  plan.
                maxLength: 1024
                minLength: 1
                type: string
              origin:
                description: The origin to connect to.
                properties:
                  host:
                    description: Hostname to resolve instead of the requested one.
                      Needs an Enterprise plan.
                    maxLength: 255
                    minLength: 1
                    type: string
                  port:
                    description: Port to connect to.
                    format: int32
                    maximum: 65535
                    minimum: 1
                    type: integer
                type: object
                x-kubernetes-validations:
                - message: 'origin: is empty; set host, port or both'
                  rule: has(self.host) || has(self.port)
              position:
                description: Places the rule directly before or after a rule that
                  no resource in this cluster manages. Rules with the same position
                  are ordered by `priority`.
                properties:
                  after:
                    description: Ref or ID of the rule that this one follows.
                    maxLength: 128
                    minLength: 1
                    type: string
                  before:
                    description: Ref or ID of the rule that this one precedes.
                    maxLength: 128
                    minLength: 1
                    type: string
                type: object
                x-kubernetes-validations:
                - message: 'position: set exactly one of before and after'
                  rule: has(self.before) != has(self.after)
              priority:
                description: Order among kflare's rules in the same zone and phase,
                  across all namespaces. Lower values come first, and unset means
                  0. Rules with the same priority are ordered by namespace, then name.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              sni:
                description: The server name (SNI) to send in the TLS handshake with
                  the origin. Needs an Enterprise plan.
                properties:
                  value:
                    description: The server name.
                    maxLength: 255
                    minLength: 1
                    type: string
                required:
                - value
                type: object
              zoneRef:
                description: Reference to the Zone that the rule belongs to.
                properties:
                  name:
                    description: Name of the Zone.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare. To keep
                        the object, first set the annotation kflare.dev/deletion-policy:
                        retain'
                      rule: self == oldSelf
                required:
                - name
                type: object
            required:
            - expression
            - zoneRef
            type: object
            x-kubernetes-validations:
            - message: 'origin: the rule changes nothing; set origin, hostHeader or
                sni'
              rule: has(self.origin) || has(self.hostHeader) || has(self.sni)
          status:
            default:
              observedGeneration: -1
            description: The observed state of the OriginRule.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedPriority:
                description: The priority at which the rule was last in sync. It orders
                  the rule while Cloudflare rejects a newer spec.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              cloudflareMetadata:
                description: The rule as last seen in Cloudflare.
                properties:
                  ref:
                    description: The ref by which kflare finds the rule.
                    type: string
                  ruleID:
                    description: ID of the rule.
                    type: string
                  rulesetID:
                    description: ID of the entry point ruleset that holds the rule.
                    type: string
                  version:
                    description: Version of the rule. Cloudflare increments it on
                      every change.
                    type: string
                  zoneID:
                    description: ID of the zone.
                    type: string
                type: object
              conditions:
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/pages_domain.toml (sha256 1d7f3d77732a2e0adea0661552f166293de75b69efd70d5ac9d1a5b4ef20c3e2)
      by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: pagesdomains.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: PagesDomain
    listKind: PagesDomainList
    plural: pagesdomains
    shortNames:
    - cfpagesdomain
    singular: pagesdomain
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.name
      name: Hostname
      type: string
    - jsonPath: .status.cloudflareMetadata.status
      name: Status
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
        description: A PagesDomain serves a PagesProject at a hostname, whose DNS
          may be outside Cloudflare. It creates no DNS record. `Ready` is true when
          the hostname is attached to the project, and its message names the CNAME
          record to create until the domain is active.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`PagesDomain`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the PagesDomain.
            properties:
              name:
                description: The full hostname, such as `docs.example.com`. If a Zone
                  in another namespace covers it, its `allowedReferences` must allow
                  it.
                maxLength: 253
                pattern: ^([a-z0-9]([a-z0-9-]*[a-z0-9])?[.])+[a-z0-9][a-z0-9-]*[a-z0-9]$
                type: string
                x-kubernetes-validations:
                - message: 'name: is immutable; delete and recreate the resource to
                    change it. That deletes its object in Cloudflare, which takes
                    the site off the hostname, and leaves its CNAME record. To keep
                    the object, first set the annotation kflare.dev/deletion-policy:
                    retain'
                  rule: self == oldSelf
                - message: 'name: must be a full hostname in lowercase ASCII, without
                    a scheme, wildcard or path, such as docs.example.com'
                  rule: self.matches("^([a-z0-9]([a-z0-9-]*[a-z0-9])?[.])+[a-z0-9][a-z0-9-]*[a-z0-9]$")
              projectRef:
                description: Reference to the PagesProject that the domain belongs
                  to.
                properties:
                  name:
                    description: Name of the PagesProject.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare, which
                        takes the site off the hostname, and leaves its CNAME record.
                        To keep the object, first set the annotation kflare.dev/deletion-policy:
                        retain'
                      rule: self == oldSelf
                required:
                - name
                type: object
            required:
            - name
            - projectRef
            type: object
          status:
            default:
              observedGeneration: -1
            description: The observed state of the PagesDomain.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedFields:
                description: The optional spec fields that kflare has written to Cloudflare.
                  If one is removed from the spec, kflare resets it.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              cloudflareMetadata:
                description: The domain as last seen in Cloudflare.
                properties:
                  domainName:
                    description: The hostname.
                    type: string
                  status:
                    description: '`active` once Cloudflare has found the CNAME record
                      and issued a certificate.'
                    type: string
                type: object
              conditions:
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/pages_project.toml (sha256 90e45eba9bef8f9b9453952a2b1fbe00cb370f8da3d706f9f35e3600ea18adbf)
      by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: pagesprojects.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: PagesProject
    listKind: PagesProjectList
    plural: pagesprojects
    shortNames:
    - cfpages
    singular: pagesproject
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.cloudflareMetadata.subdomain
      name: Subdomain
      type: string
    - jsonPath: .spec.productionBranch
      name: Branch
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
        description: A PagesProject holds the build settings, variables and bindings
          of a site. Cloudflare builds it from Git, or you upload it with `wrangler
          pages deploy`. A setting that the spec omits keeps its value. `Ready` is
          true when the project has the settings in the spec, which apply from its
          next deployment.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`PagesProject`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the PagesProject.
            properties:
              accountRef:
                description: Reference to the CloudflareAccount that the project belongs
                  to.
                properties:
                  name:
                    description: Name of the CloudflareAccount.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare, which
                        destroys all its deployments and secrets, and frees its pages.dev
                        name for anyone. To keep the object, first set the annotation
                        kflare.dev/deletion-policy: retain'
                      rule: self == oldSelf
                required:
                - name
                type: object
              buildConfig:
                description: How Cloudflare builds the site from Git.
                properties:
                  buildCaching:
                    description: Keeps dependencies and build output between builds.
                    type: boolean
                  buildCommand:
                    description: The command, such as `npm run build`.
                    maxLength: 8192
                    type: string
                  destinationDir:
                    description: The directory to publish.
                    maxLength: 4096
                    type: string
                  rootDir:
                    description: The directory in which the command runs.
                    maxLength: 4096
                    type: string
                  webAnalyticsTag:
                    description: The site's tag in Web Analytics.
                    maxLength: 256
                    type: string
                  webAnalyticsToken:
                    description: The public token that pages send to Web Analytics.
                    maxLength: 256
                    type: string
                type: object
                x-kubernetes-preserve-unknown-fields: true
              name:
                description: Name of the project, unique in the account.
                maxLength: 58
                pattern: ^[a-z0-9]([a-z0-9-]*[a-z0-9])?$
                type: string
                x-kubernetes-validations:
                - message: 'name: is immutable; delete and recreate the resource to
                    change it. That deletes its object in Cloudflare, which destroys
                    all its deployments and secrets, and frees its pages.dev name
                    for anyone. To keep the object, first set the annotation kflare.dev/deletion-policy:
                    retain'
                  rule: self == oldSelf
                - message: 'name: must be lowercase letters, digits and -, starting
                    and ending with a letter or digit'
                  rule: self.matches("^[a-z0-9]([a-z0-9-]*[a-z0-9])?$")
              preview:
                description: The configuration of preview deployments. It inherits
                  nothing from `production`.
                properties:
                  alwaysUseLatestCompatibilityDate:
                    description: Uses the newest compatibility date for each deployment.
                    type: boolean
                  bindings:
                    description: The variables of builds and Functions, and the services
                      that Functions can use. Each has a name and exactly one source.
                      One that you remove from this list is removed from the project.
                      One that was added outside kflare is kept.
                    items:
                      properties:
                        d1DatabaseID:
                          description: Binds the D1 database with this Cloudflare
                            ID.
                          maxLength: 256
                          minLength: 1
                          type: string
                        d1DatabaseRef:
                          description: Binds a D1Database in the same namespace.
                          properties:
                            name:
                              description: Name of the D1Database.
                              maxLength: 253
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                        kvNamespaceID:
                          description: Binds the KV namespace with this Cloudflare
                            ID.
                          maxLength: 256
                          minLength: 1
                          type: string
                        kvNamespaceRef:
                          description: Binds a KVNamespace in the same namespace.
                          properties:
                            name:
                              description: Name of the KVNamespace.
                              maxLength: 253
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                        name:
                          description: The name under which the code sees it.
                          maxLength: 256
                          pattern: ^[^/~]+$
                          type: string
                          x-kubernetes-validations:
                          - message: 'name: must be a name without / and ~'
                            rule: self.matches("^[^/~]+$")
                        plainText:
                          description: A variable with this value.
                          maxLength: 65536
                          type: string
                        queueName:
                          description: Binds the queue with this name in Cloudflare.
                          maxLength: 256
                          minLength: 1
                          type: string
                        queueRef:
                          description: Binds a Queue in the same namespace.
                          properties:
                            name:
                              description: Name of the Queue.
                              maxLength: 253
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                        r2BucketName:
                          description: Binds the R2 bucket with this name in Cloudflare.
                          maxLength: 256
                          minLength: 1
                          type: string
                        r2BucketRef:
                          description: Binds an R2Bucket in the same namespace.
                          properties:
                            name:
                              description: Name of the R2Bucket.
                              maxLength: 253
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                        r2Jurisdiction:
                          description: The jurisdiction of the bucket in `r2BucketName`.
                          enum:
                          - default
                          - eu
                          - us
                          - fedramp
                          - fedramp-high
                          type: string
                        raw:
                          description: 'Another binding, with the members that Cloudflare''s
                            API gives it, such as `{type: vectorize, index_name: docs}`.
                            The types are `ai`, `analytics_engine`, `browser`, `durable_object_namespace`,
                            `hyperdrive`, `mtls_certificate` and `vectorize`.'
                          maxProperties: 16
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                        secretKeyRef:
                          description: An encrypted variable, from a Secret in the
                            same namespace. kflare sends it again when the value changes.
                          properties:
                            key:
                              description: The key that holds the value, which must
                                be UTF-8 text.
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
                        service:
                          description: Binds a Worker of the account.
                          properties:
                            entrypoint:
                              description: The exported class to call, instead of
                                the default export.
                              maxLength: 256
                              minLength: 1
                              type: string
                            name:
                              description: Name of the Worker in Cloudflare.
                              maxLength: 255
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                      required:
                      - name
                      type: object
                      x-kubernetes-validations:
                      - message: 'bindings: set exactly one of plainText, secretKeyRef,
                          kvNamespaceRef, kvNamespaceID, r2BucketRef, r2BucketName,
                          d1DatabaseRef, d1DatabaseID, queueRef, queueName, service
                          and raw'
                        rule: 'size(dyn(self)) == (has(self.r2Jurisdiction) ? 3 :
                          2)'
                      - message: 'r2Jurisdiction: applies only to r2BucketName; remove
                          it'
                        rule: '!has(self.r2Jurisdiction) || has(self.r2BucketName)'
                    maxItems: 1000
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                  buildImageMajorVersion:
                    description: The version of Cloudflare's build image. Cloudflare
                      moves projects from 2 to 3 on 2027-02-23, and kflare would write
                      an older version back.
                    format: int32
                    maximum: 100
                    minimum: 1
                    type: integer
                  compatibilityDate:
                    description: The version of the runtime's behaviour for Pages
                      Functions, as YYYY-MM-DD.
                    maxLength: 10
                    pattern: ^[0-9]{4}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])$
                    type: string
                    x-kubernetes-validations:
                    - message: 'compatibilityDate: must be a date as YYYY-MM-DD, such
                        as 2025-09-01'
                      rule: self.matches("^[0-9]{4}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])$")
                  compatibilityFlags:
                    description: Flags that turn single runtime features on or off,
                      such as `nodejs_compat`.
                    items:
                      maxLength: 256
                      minLength: 1
                      type: string
                    maxItems: 1000
                    type: array
                    x-kubernetes-list-type: atomic
                  cpuLimitMs:
                    description: The CPU time of one request in milliseconds, on a
                      paid plan.
                    format: int32
                    maximum: 2147483647
                    minimum: 1
                    type: integer
                  failOpen:
                    description: Serves the static files without running Functions
                      once the daily request limit is reached. It must be the same
                      for production and preview.
                    type: boolean
                  placementMode:
                    description: '`smart` runs Functions near the services that they
                      call.'
                    maxLength: 64
                    type: string
                type: object
                x-kubernetes-preserve-unknown-fields: true
              production:
                description: The configuration of production deployments.
                properties:
                  alwaysUseLatestCompatibilityDate:
                    description: Uses the newest compatibility date for each deployment.
                    type: boolean
                  bindings:
                    description: The variables of builds and Functions, and the services
                      that Functions can use. Each has a name and exactly one source.
                      One that you remove from this list is removed from the project.
                      One that was added outside kflare is kept.
                    items:
                      properties:
                        d1DatabaseID:
                          description: Binds the D1 database with this Cloudflare
                            ID.
                          maxLength: 256
                          minLength: 1
                          type: string
                        d1DatabaseRef:
                          description: Binds a D1Database in the same namespace.
                          properties:
                            name:
                              description: Name of the D1Database.
                              maxLength: 253
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                        kvNamespaceID:
                          description: Binds the KV namespace with this Cloudflare
                            ID.
                          maxLength: 256
                          minLength: 1
                          type: string
                        kvNamespaceRef:
                          description: Binds a KVNamespace in the same namespace.
                          properties:
                            name:
                              description: Name of the KVNamespace.
                              maxLength: 253
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                        name:
                          description: The name under which the code sees it.
                          maxLength: 256
                          pattern: ^[^/~]+$
                          type: string
                          x-kubernetes-validations:
                          - message: 'name: must be a name without / and ~'
                            rule: self.matches("^[^/~]+$")
                        plainText:
                          description: A variable with this value.
                          maxLength: 65536
                          type: string
                        queueName:
                          description: Binds the queue with this name in Cloudflare.
                          maxLength: 256
                          minLength: 1
                          type: string
                        queueRef:
                          description: Binds a Queue in the same namespace.
                          properties:
                            name:
                              description: Name of the Queue.
                              maxLength: 253
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                        r2BucketName:
                          description: Binds the R2 bucket with this name in Cloudflare.
                          maxLength: 256
                          minLength: 1
                          type: string
                        r2BucketRef:
                          description: Binds an R2Bucket in the same namespace.
                          properties:
                            name:
                              description: Name of the R2Bucket.
                              maxLength: 253
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                        r2Jurisdiction:
                          description: The jurisdiction of the bucket in `r2BucketName`.
                          enum:
                          - default
                          - eu
                          - us
                          - fedramp
                          - fedramp-high
                          type: string
                        raw:
                          description: 'Another binding, with the members that Cloudflare''s
                            API gives it, such as `{type: vectorize, index_name: docs}`.
                            The types are `ai`, `analytics_engine`, `browser`, `durable_object_namespace`,
                            `hyperdrive`, `mtls_certificate` and `vectorize`.'
                          maxProperties: 16
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                        secretKeyRef:
                          description: An encrypted variable, from a Secret in the
                            same namespace. kflare sends it again when the value changes.
                          properties:
                            key:
                              description: The key that holds the value, which must
                                be UTF-8 text.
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
                        service:
                          description: Binds a Worker of the account.
                          properties:
                            entrypoint:
                              description: The exported class to call, instead of
                                the default export.
                              maxLength: 256
                              minLength: 1
                              type: string
                            name:
                              description: Name of the Worker in Cloudflare.
                              maxLength: 255
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                      required:
                      - name
                      type: object
                      x-kubernetes-validations:
                      - message: 'bindings: set exactly one of plainText, secretKeyRef,
                          kvNamespaceRef, kvNamespaceID, r2BucketRef, r2BucketName,
                          d1DatabaseRef, d1DatabaseID, queueRef, queueName, service
                          and raw'
                        rule: 'size(dyn(self)) == (has(self.r2Jurisdiction) ? 3 :
                          2)'
                      - message: 'r2Jurisdiction: applies only to r2BucketName; remove
                          it'
                        rule: '!has(self.r2Jurisdiction) || has(self.r2BucketName)'
                    maxItems: 1000
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                  buildImageMajorVersion:
                    description: The version of Cloudflare's build image. Cloudflare
                      moves projects from 2 to 3 on 2027-02-23, and kflare would write
                      an older version back.
                    format: int32
                    maximum: 100
                    minimum: 1
                    type: integer
                  compatibilityDate:
                    description: The version of the runtime's behaviour for Pages
                      Functions, as YYYY-MM-DD.
                    maxLength: 10
                    pattern: ^[0-9]{4}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])$
                    type: string
                    x-kubernetes-validations:
                    - message: 'compatibilityDate: must be a date as YYYY-MM-DD, such
                        as 2025-09-01'
                      rule: self.matches("^[0-9]{4}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])$")
                  compatibilityFlags:
                    description: Flags that turn single runtime features on or off,
                      such as `nodejs_compat`.
                    items:
                      maxLength: 256
                      minLength: 1
                      type: string
                    maxItems: 1000
                    type: array
                    x-kubernetes-list-type: atomic
                  cpuLimitMs:
                    description: The CPU time of one request in milliseconds, on a
                      paid plan.
                    format: int32
                    maximum: 2147483647
                    minimum: 1
                    type: integer
                  failOpen:
                    description: Serves the static files without running Functions
                      once the daily request limit is reached. It must be the same
                      for production and preview.
                    type: boolean
                  placementMode:
                    description: '`smart` runs Functions near the services that they
                      call.'
                    maxLength: 64
                    type: string
                type: object
                x-kubernetes-preserve-unknown-fields: true
              productionBranch:
                description: The branch whose deployments go to production, such as
                  `main`. All others are previews.
                maxLength: 255
                minLength: 1
                type: string
              source:
                description: The Git repository to build. Connect its account in the
                  dashboard first. A project that was created without a source cannot
                  get one.
                properties:
                  owner:
                    description: The repository's user or organization.
                    maxLength: 255
                    minLength: 1
                    type: string
                  pathExcludes:
                    description: The paths whose changes start no build.
                    items:
                      maxLength: 1024
                      type: string
                    maxItems: 1000
                    type: array
                    x-kubernetes-list-type: atomic
                  pathIncludes:
                    description: The paths whose changes start a build. They may contain
                      `*`.
                    items:
                      maxLength: 1024
                      type: string
                    maxItems: 1000
                    type: array
                    x-kubernetes-list-type: atomic
                  prCommentsEnabled:
                    description: Comments on pull requests.
                    type: boolean
                  previewBranchExcludes:
                    description: 'With `custom`: the branches to skip.'
                    items:
                      maxLength: 1024
                      type: string
                    maxItems: 1000
                    type: array
                    x-kubernetes-list-type: atomic
                  previewBranchIncludes:
                    description: 'With `custom`: the branches to deploy. They may
                      contain `*`.'
                    items:
                      maxLength: 1024
                      type: string
                    maxItems: 1000
                    type: array
                    x-kubernetes-list-type: atomic
                  previewDeploymentSetting:
                    description: The other branches that are deployed.
                    enum:
                    - all
                    - none
                    - custom
                    type: string
                  productionDeploymentsEnabled:
                    description: Deploys each commit to the production branch.
                    type: boolean
                  repoName:
                    description: Name of the repository.
                    maxLength: 255
                    minLength: 1
                    type: string
                  type:
                    description: The Git provider.
                    enum:
                    - github
                    - gitlab
                    type: string
                required:
                - owner
                - repoName
                - type
                type: object
                x-kubernetes-preserve-unknown-fields: true
            required:
            - accountRef
            - name
            - productionBranch
            type: object
            x-kubernetes-preserve-unknown-fields: true
            x-kubernetes-validations:
            - message: 'preview: Cloudflare needs the same failOpen as in production;
                set it in both or in neither'
              rule: '(has(self.production) && has(self.production.failOpen)) ? (has(self.preview)
                && has(self.preview.failOpen) && self.preview.failOpen == self.production.failOpen)
                : !(has(self.preview) && has(self.preview.failOpen))'
          status:
            default:
              observedGeneration: -1
            description: The observed state of the PagesProject.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedEntries:
                description: The variables and bindings that kflare manages. It removes
                  no others.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              appliedFields:
                description: The optional spec fields that kflare has written to Cloudflare.
                  If one is removed from the spec, kflare resets it.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              appliedReferences:
                description: The resources that the project binds, as `Kind/name`.
                  Their deletion waits until an update without them succeeds.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              appliedSecrets:
                additionalProperties:
                  type: string
                description: A hash of each secret that kflare last sent, keyed with
                  the Secret's UID.
                type: object
              cloudflareMetadata:
                description: The project as last seen in Cloudflare.
                properties:
                  projectName:
                    description: Name of the project.
                    type: string
                  subdomain:
                    description: The project's `pages.dev` hostname, and the target
                      of its domains' CNAME records. It has a suffix if another account
                      uses the name.
                    type: string
                type: object
              conditions:
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/queue.toml (sha256 9fd74e152771f299956648592c07b8e6816a730171e7b7cdea099766f67d0676)
      by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: queues.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: Queue
    listKind: QueueList
    plural: queues
    shortNames:
    - cfqueue
    singular: queue
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.name
      name: Name
      type: string
    - jsonPath: .status.cloudflareMetadata.queueID
      name: Queue ID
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
        description: A Queue holds messages that Workers send and consume. kflare
          manages the queue and its settings, and a WorkerScript its consumer. `Ready`
          is true when the queue exists and has the settings in the spec.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`Queue`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the Queue.
            properties:
              accountRef:
                description: Reference to the CloudflareAccount that the queue belongs
                  to.
                properties:
                  name:
                    description: Name of the CloudflareAccount.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare, which
                        destroys its data: every message that has not been consumed.
                        To keep the object, first set the annotation kflare.dev/deletion-policy:
                        retain'
                      rule: self == oldSelf
                required:
                - name
                type: object
              deliveryDelay:
                description: Seconds to wait before a new message is delivered.
                format: int32
                maximum: 86400
                minimum: 0
                type: integer
              messageRetentionPeriod:
                description: Seconds for which a message is kept if it is not consumed.
                  The default depends on the account's plan.
                format: int32
                maximum: 1209600
                minimum: 60
                type: integer
              name:
                description: 'Name of the queue, unique in the account: lowercase
                  letters, digits and hyphens.'
                maxLength: 63
                pattern: ^[a-z0-9]([a-z0-9-]*[a-z0-9])?$
                type: string
                x-kubernetes-validations:
                - message: 'name: is immutable; delete and recreate the resource to
                    change it. That deletes its object in Cloudflare, which destroys
                    its data: every message that has not been consumed. To keep the
                    object, first set the annotation kflare.dev/deletion-policy: retain'
                  rule: self == oldSelf
                - message: 'name: must be lowercase letters, digits and -, starting
                    and ending with a letter or digit'
                  rule: self.matches("^[a-z0-9]([a-z0-9-]*[a-z0-9])?$")
            required:
            - accountRef
            - name
            type: object
          status:
            default:
              observedGeneration: -1
            description: The observed state of the Queue.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedFields:
                description: The optional spec fields that kflare has written to Cloudflare.
                  If one is removed from the spec, kflare resets it.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              cloudflareMetadata:
                description: The queue as last seen in Cloudflare.
                properties:
                  queueID:
                    description: ID of the queue.
                    type: string
                type: object
              conditions:
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/r2_bucket.toml (sha256 fd8f071e8665118d3413039971593046c7466b7e50b5bd4440d26b4bb583efb7)
      by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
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
        description: An R2Bucket is a bucket in Cloudflare's object storage. kflare
          manages the bucket, and never reads, writes or deletes the objects in it.
          `Ready` is true when the bucket exists and has the storage class, CORS rules
          and lifecycle rules in the spec.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`R2Bucket`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the R2Bucket.
            properties:
              accountRef:
                description: Reference to the CloudflareAccount that the bucket belongs
                  to.
                properties:
                  name:
                    description: Name of the CloudflareAccount.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare, which
                        destroys its data, so Cloudflare allows it only for an empty
                        bucket; kflare never empties one. To keep the object, first
                        set the annotation kflare.dev/deletion-policy: retain'
                      rule: self == oldSelf
                required:
                - name
                type: object
              cors:
                description: All CORS rules of the bucket. The first that matches
                  applies. If this has never been set, kflare leaves the rules alone.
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
                          description: Origins without a path, such as `https://example.com`,
                            or `*`.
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
                      description: The response headers that scripts may read, such
                        as `ETag`.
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
                description: The jurisdiction in which the bucket's objects are stored
                  and processed.
                enum:
                - default
                - eu
                - us
                - fedramp
                - fedramp-high
                type: string
                x-kubernetes-validations:
                - message: 'jurisdiction: is immutable; delete and recreate the resource
                    to change it. That deletes its object in Cloudflare, which destroys
                    its data, so Cloudflare allows it only for an empty bucket; kflare
                    never empties one. To keep the object, first set the annotation
                    kflare.dev/deletion-policy: retain'
                  rule: self == oldSelf
              lifecycle:
                description: All lifecycle rules of the bucket. If this has never
                  been set, kflare leaves the rules alone. Cloudflare's `Default Multipart
                  Abort Rule` stays, unless you list a rule with that `id`.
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
                          description: The start of their keys. The empty string selects
                            the whole bucket.
                          maxLength: 1024
                          type: string
                      required:
                      - prefix
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    deleteObjectsTransition:
                      description: Makes Cloudflare delete the objects, including
                        those that exist already.
                      properties:
                        condition:
                          description: When it happens.
                          properties:
                            date:
                              description: 'For `Date`: a time such as `2030-01-01T00:00:00Z`.
                                It also applies to objects written later.'
                              format: date-time
                              maxLength: 40
                              type: string
                            maxAge:
                              description: 'For `Age`: the age of the object in seconds.
                                One day is 86400.'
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
                          - message: 'type: set only maxAge with Age, and only date
                              with Date'
                            rule: has(self.maxAge) == (self.type == 'Age') && has(self.date)
                              == (self.type == 'Date')
                          - message: 'maxAge: counts seconds and must be at least
                              3600; multiply days by 86400'
                            rule: '!has(self.maxAge) || self.maxAge >= 3600'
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
                                description: 'For `Date`: a time such as `2030-01-01T00:00:00Z`.
                                  It also applies to objects written later.'
                                format: date-time
                                maxLength: 40
                                type: string
                              maxAge:
                                description: 'For `Age`: the age of the object in
                                  seconds. One day is 86400.'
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
                            - message: 'type: set only maxAge with Age, and only date
                                with Date'
                              rule: has(self.maxAge) == (self.type == 'Age') && has(self.date)
                                == (self.type == 'Date')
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
                description: The region in which to create the bucket. A jurisdiction
                  takes precedence.
                enum:
                - apac
                - eeur
                - enam
                - weur
                - wnam
                - oc
                type: string
              name:
                description: 'Name of the bucket, unique in the account and jurisdiction:
                  3 to 63 lowercase letters, digits and hyphens.'
                maxLength: 63
                pattern: ^[a-z0-9][a-z0-9-]{1,61}[a-z0-9]$
                type: string
                x-kubernetes-validations:
                - message: 'name: is immutable; delete and recreate the resource to
                    change it. That deletes its object in Cloudflare, which destroys
                    its data, so Cloudflare allows it only for an empty bucket; kflare
                    never empties one. To keep the object, first set the annotation
                    kflare.dev/deletion-policy: retain'
                  rule: self == oldSelf
                - message: 'name: must be 3 to 63 lowercase letters, digits and -,
                    starting and ending with a letter or digit'
                  rule: self.matches("^[a-z0-9][a-z0-9-]{1,61}[a-z0-9]$")
              storageClass:
                default: Standard
                description: The storage class of new objects.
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
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedFields:
                description: The optional spec fields that kflare has written to Cloudflare.
                  If one is removed from the spec, kflare resets it.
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
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/r2_custom_domain.toml (sha256
      d8ab569d151db5483b9d946bea5f82afccdc8bee0a691fa3c7cb5eae8544507c) by kindgen,
      do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: r2customdomains.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: R2CustomDomain
    listKind: R2CustomDomainList
    plural: r2customdomains
    shortNames:
    - cfr2domain
    singular: r2customdomain
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.domain
      name: Domain
      type: string
    - jsonPath: .spec.bucketRef.name
      name: Bucket
      type: string
    - jsonPath: .status.cloudflareMetadata.ssl
      name: SSL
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
        description: An R2CustomDomain lets anyone read every object of a bucket at
          a hostname. Cloudflare creates a read-only DNS record and a certificate
          for it. `Ready` is true when the domain matches the spec, and its message
          says if Cloudflare waits for you.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`R2CustomDomain`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the R2CustomDomain.
            properties:
              bucketRef:
                description: Reference to the R2Bucket to publish.
                properties:
                  name:
                    description: Name of the R2Bucket.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare, which
                        also deletes the domain''s DNS record. To keep the object,
                        first set the annotation kflare.dev/deletion-policy: retain'
                      rule: self == oldSelf
                required:
                - name
                type: object
              ciphers:
                description: The allowed cipher suites, by their names in BoringSSL.
                items:
                  maxLength: 100
                  minLength: 1
                  type: string
                maxItems: 100
                type: array
                x-kubernetes-list-type: set
              domain:
                description: 'The full hostname, such as `media.example.com`, or the
                  name of the zone. With `kflare.dev/adoption-policy: adopt-or-create`,
                  it replaces an A, AAAA or CNAME record, which needs DNS: Edit.'
                maxLength: 253
                pattern: ^[a-z0-9][a-z0-9_-]*(\.[a-z0-9_-]+)+$
                type: string
                x-kubernetes-validations:
                - message: 'domain: is immutable; delete and recreate the resource
                    to change it. That deletes its object in Cloudflare, which also
                    deletes the domain''s DNS record. To keep the object, first set
                    the annotation kflare.dev/deletion-policy: retain'
                  rule: self == oldSelf
                - message: 'domain: must be a full hostname in lowercase ASCII or
                    Punycode, such as media.example.com'
                  rule: self.matches("^[a-z0-9][a-z0-9_-]*(\\.[a-z0-9_-]+)+$")
              enabled:
                description: Whether the bucket is public at the domain. A change
                  to `false` applies even while the R2Bucket or the Zone is not Ready,
                  and needs no grant.
                type: boolean
              minTLS:
                description: The lowest TLS version that clients may use.
                enum:
                - "1.0"
                - "1.1"
                - "1.2"
                - "1.3"
                type: string
              zoneRef:
                description: Reference to the Zone that the domain belongs to.
                properties:
                  name:
                    description: Name of the Zone.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare, which
                        also deletes the domain''s DNS record. To keep the object,
                        first set the annotation kflare.dev/deletion-policy: retain'
                      rule: self == oldSelf
                  namespace:
                    description: Namespace of the Zone, if it is not this resource's.
                      The Zone's `allowedReferences` must allow this namespace and
                      domain.
                    maxLength: 63
                    minLength: 1
                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                    type: string
                    x-kubernetes-validations:
                    - message: 'namespace: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare, which
                        also deletes the domain''s DNS record. To keep the object,
                        first set the annotation kflare.dev/deletion-policy: retain'
                      rule: self == oldSelf
                    - message: 'namespace: must be a namespace name, such as dns'
                      rule: self.matches("^[a-z0-9]([-a-z0-9]*[a-z0-9])?$")
                required:
                - name
                type: object
                x-kubernetes-validations:
                - message: 'namespace: is immutable; delete and recreate the resource
                    to add or remove it. That deletes its object in Cloudflare, which
                    also deletes the domain''s DNS record. To keep the object, first
                    set the annotation kflare.dev/deletion-policy: retain'
                  rule: has(self.__namespace__) == has(oldSelf.__namespace__)
            required:
            - bucketRef
            - domain
            - enabled
            - zoneRef
            type: object
          status:
            default:
              observedGeneration: -1
            description: The observed state of the R2CustomDomain.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedFields:
                description: The optional spec fields that kflare has written to Cloudflare.
                  If one is removed from the spec, kflare resets it.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              cloudflareMetadata:
                description: The custom domain as last seen in Cloudflare.
                properties:
                  domain:
                    description: The hostname.
                    type: string
                  ownership:
                    description: '`active` once Cloudflare has verified the hostname.'
                    type: string
                  ssl:
                    description: '`active` once the certificate is in use.'
                    type: string
                type: object
              conditions:
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/rate_limit_rule.toml (sha256 fcef6c819e0da7c552d637d4c036ba958109582a054d4890ca3f1892c78eca31)
      by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: ratelimitrules.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: RateLimitRule
    listKind: RateLimitRuleList
    plural: ratelimitrules
    shortNames:
    - cfratelimit
    singular: ratelimitrule
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.ratelimit.period
      name: Period
      type: integer
    - jsonPath: .spec.ratelimit.requestsPerPeriod
      name: Requests
      type: integer
    - jsonPath: .spec.action
      name: Action
      type: string
    - jsonPath: .spec.priority
      name: Priority
      type: integer
    - jsonPath: .status.cloudflareMetadata.ruleID
      name: Rule ID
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
        description: A RateLimitRule is one of a zone's rate limiting rules (phase
          `http_ratelimit`). It counts the requests that match its expression, and
          applies its action to clients that exceed the limit. A Free zone can have
          one such rule, which must block, count by `ip.src`, and have a period and
          a timeout of 10 seconds.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`RateLimitRule`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the RateLimitRule.
            properties:
              action:
                description: What to do with requests above the limit. All but `block`
                  need a paid plan.
                enum:
                - block
                - challenge
                - js_challenge
                - managed_challenge
                - log
                type: string
              description:
                description: Description of the rule, shown in the dashboard.
                maxLength: 4096
                type: string
              enabled:
                default: true
                description: Whether the rule runs. A disabled rule keeps its place.
                type: boolean
              expression:
                description: The requests that the rule applies to, in Cloudflare's
                  Rules language. It is sent exactly as written. To match every request,
                  write `"true"`, with the quotes. `$name` uses the list with that
                  name, such as an IPList's. Regular expressions need a Business or
                  Enterprise plan.
                maxLength: 4096
                minLength: 1
                type: string
              position:
                description: Places the rule directly before or after a rule that
                  no resource in this cluster manages. Rules with the same position
                  are ordered by `priority`.
                properties:
                  after:
                    description: Ref or ID of the rule that this one follows.
                    maxLength: 128
                    minLength: 1
                    type: string
                  before:
                    description: Ref or ID of the rule that this one precedes.
                    maxLength: 128
                    minLength: 1
                    type: string
                type: object
                x-kubernetes-validations:
                - message: 'position: set exactly one of before and after'
                  rule: has(self.before) != has(self.after)
              priority:
                description: Order among kflare's rules in the same zone and phase,
                  across all namespaces. Lower values come first, and unset means
                  0. Rules with the same priority are ordered by namespace, then name.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              ratelimit:
                description: The limit, and how requests are counted.
                properties:
                  characteristics:
                    description: 'The request properties that identify a client: `cf.colo.id`
                      and usually one more, such as `ip.src`. Others need a paid plan.
                      Changing only their order does not update the rule.'
                    items:
                      maxLength: 4096
                      minLength: 1
                      type: string
                    maxItems: 64
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: set
                  countingExpression:
                    description: The requests to count, if they differ from those
                      in `expression`. Needs a paid plan.
                    maxLength: 16384
                    minLength: 1
                    type: string
                  mitigationTimeout:
                    description: How long the action applies after the limit is exceeded,
                      in seconds. With 0, which needs a paid plan, it applies only
                      to the requests above the limit.
                    format: int64
                    minimum: 0
                    type: integer
                  period:
                    description: The time over which requests are counted, in seconds.
                      The plan determines the allowed values.
                    format: int64
                    minimum: 0
                    type: integer
                  requestsPerPeriod:
                    description: The number of requests that a client may send in
                      one period.
                    format: int32
                    maximum: 2147483647
                    minimum: 1
                    type: integer
                  requestsToOrigin:
                    description: Count only the requests that reach the origin, not
                      those served from the cache. Needs a paid plan.
                    type: boolean
                  scorePerPeriod:
                    description: The total score that a client may reach in one period,
                      instead of a number of requests. Needs an Enterprise plan with
                      Advanced Rate Limiting.
                    format: int64
                    minimum: 1
                    type: integer
                  scoreResponseHeaderName:
                    description: 'For `scorePerPeriod`: the response header in which
                      the origin reports each request''s score.'
                    maxLength: 256
                    minLength: 1
                    type: string
                required:
                - characteristics
                - mitigationTimeout
                - period
                type: object
                x-kubernetes-validations:
                - message: 'ratelimit: set exactly one of requestsPerPeriod and scorePerPeriod'
                  rule: has(self.requestsPerPeriod) != has(self.scorePerPeriod)
                - message: 'scoreResponseHeaderName: goes with scorePerPeriod; set
                    both or neither'
                  rule: has(self.scorePerPeriod) == has(self.scoreResponseHeaderName)
                - message: 'mitigationTimeout: is shorter than the period; set it
                    to 0 or to at least the period'
                  rule: self.mitigationTimeout == 0 || self.mitigationTimeout >= self.period
                - message: 'characteristics: Cloudflare counts per data center; add
                    cf.colo.id'
                  rule: '''cf.colo.id'' in self.characteristics'
              response:
                description: 'For `block`: the response to send instead of the default
                  block page.'
                properties:
                  content:
                    description: Body of the response.
                    maxLength: 30720
                    minLength: 1
                    type: string
                  contentType:
                    description: Media type of the response.
                    enum:
                    - text/html
                    - text/plain
                    - application/json
                    - text/xml
                    type: string
                  statusCode:
                    description: HTTP status of the response.
                    format: int32
                    maximum: 499
                    minimum: 400
                    type: integer
                required:
                - content
                - contentType
                - statusCode
                type: object
              zoneRef:
                description: Reference to the Zone that the rule belongs to.
                properties:
                  name:
                    description: Name of the Zone.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare. To keep
                        the object, first set the annotation kflare.dev/deletion-policy:
                        retain'
                      rule: self == oldSelf
                required:
                - name
                type: object
            required:
            - action
            - expression
            - ratelimit
            - zoneRef
            type: object
            x-kubernetes-validations:
            - message: 'response: is only for action block; remove it or change the
                action'
              rule: '!has(self.response) || self.action == ''block'''
          status:
            default:
              observedGeneration: -1
            description: The observed state of the RateLimitRule.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedPriority:
                description: The priority at which the rule was last in sync. It orders
                  the rule while Cloudflare rejects a newer spec.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              cloudflareMetadata:
                description: The rule as last seen in Cloudflare.
                properties:
                  ref:
                    description: The ref by which kflare finds the rule.
                    type: string
                  ruleID:
                    description: ID of the rule.
                    type: string
                  rulesetID:
                    description: ID of the entry point ruleset that holds the rule.
                    type: string
                  version:
                    description: Version of the rule. Cloudflare increments it on
                      every change.
                    type: string
                  zoneID:
                    description: ID of the zone.
                    type: string
                type: object
              conditions:
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/redirect_rule.toml (sha256 57d28f33abffb9d83f239b75f2d7cb3e83a79261f42121a8dbefbb484cb338a5)
      by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: redirectrules.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: RedirectRule
    listKind: RedirectRuleList
    plural: redirectrules
    shortNames:
    - cfredirect
    singular: redirectrule
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.priority
      name: Priority
      type: integer
    - jsonPath: .status.cloudflareMetadata.ruleID
      name: Rule ID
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
        description: A RedirectRule is one of a zone's single redirects (phase `http_request_dynamic_redirect`).
          Cloudflare answers matching requests with a redirect, and the first rule
          that matches wins. It applies only to hostnames that have a proxied DNS
          record. A Free zone can have 10 single redirects.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`RedirectRule`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the RedirectRule.
            properties:
              description:
                description: Description of the rule, shown in the dashboard.
                maxLength: 4096
                type: string
              enabled:
                default: true
                description: Whether the rule runs. A disabled rule keeps its place.
                type: boolean
              expression:
                description: The requests that the rule applies to, in Cloudflare's
                  Rules language. It is sent exactly as written. To match every request,
                  write `"true"`, with the quotes. `$name` uses the list with that
                  name, such as an IPList's. Regular expressions need a Business or
                  Enterprise plan.
                maxLength: 4096
                minLength: 1
                type: string
              fromValue:
                description: The redirect to send.
                properties:
                  preserveQueryString:
                    description: Keep the request's query string.
                    type: boolean
                  statusCode:
                    description: HTTP status of the redirect. If unset, Cloudflare
                      uses its default.
                    enum:
                    - 301
                    - 302
                    - 303
                    - 307
                    - 308
                    format: int64
                    type: integer
                  targetURL:
                    description: The URL to redirect to.
                    properties:
                      expression:
                        description: An expression that computes the URL, such as
                          `concat("https://example.com", http.request.uri.path)`.
                        maxLength: 16384
                        minLength: 1
                        type: string
                      value:
                        description: A fixed URL.
                        maxLength: 16384
                        minLength: 1
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - message: 'targetURL: set exactly one of value and expression'
                      rule: has(self.value) != has(self.expression)
                required:
                - targetURL
                type: object
              position:
                description: Places the rule directly before or after a rule that
                  no resource in this cluster manages. Rules with the same position
                  are ordered by `priority`.
                properties:
                  after:
                    description: Ref or ID of the rule that this one follows.
                    maxLength: 128
                    minLength: 1
                    type: string
                  before:
                    description: Ref or ID of the rule that this one precedes.
                    maxLength: 128
                    minLength: 1
                    type: string
                type: object
                x-kubernetes-validations:
                - message: 'position: set exactly one of before and after'
                  rule: has(self.before) != has(self.after)
              priority:
                description: Order among kflare's rules in the same zone and phase,
                  across all namespaces. Lower values come first, and unset means
                  0. Rules with the same priority are ordered by namespace, then name.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              zoneRef:
                description: Reference to the Zone that the rule belongs to.
                properties:
                  name:
                    description: Name of the Zone.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare. To keep
                        the object, first set the annotation kflare.dev/deletion-policy:
                        retain'
                      rule: self == oldSelf
                required:
                - name
                type: object
            required:
            - expression
            - fromValue
            - zoneRef
            type: object
          status:
            default:
              observedGeneration: -1
            description: The observed state of the RedirectRule.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedPriority:
                description: The priority at which the rule was last in sync. It orders
                  the rule while Cloudflare rejects a newer spec.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              cloudflareMetadata:
                description: The rule as last seen in Cloudflare.
                properties:
                  ref:
                    description: The ref by which kflare finds the rule.
                    type: string
                  ruleID:
                    description: ID of the rule.
                    type: string
                  rulesetID:
                    description: ID of the entry point ruleset that holds the rule.
                    type: string
                  version:
                    description: Version of the rule. Cloudflare increments it on
                      every change.
                    type: string
                  zoneID:
                    description: ID of the zone.
                    type: string
                type: object
              conditions:
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/transform_rule.toml (sha256 dac8f1a29354b91b2f40fa16543dd5da317001e6988066cb5e7e0cc786e87148)
      by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: transformrules.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: TransformRule
    listKind: TransformRuleList
    plural: transformrules
    shortNames:
    - cftransform
    singular: transformrule
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.type
      name: Type
      type: string
    - jsonPath: .spec.priority
      name: Priority
      type: integer
    - jsonPath: .status.cloudflareMetadata.ruleID
      name: Rule ID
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
        description: 'A TransformRule rewrites the URL of matching requests, or changes
          their request or response headers. Each `type` has its own phase, and therefore
          its own order: `http_request_transform`, `http_request_late_transform` and
          `http_response_headers_transform`. A Free zone can have 10 transform rules
          of all types together.'
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`TransformRule`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the TransformRule.
            properties:
              description:
                description: Description of the rule, shown in the dashboard.
                maxLength: 4096
                type: string
              enabled:
                default: true
                description: Whether the rule runs. A disabled rule keeps its place.
                type: boolean
              expression:
                description: The requests that the rule applies to, in Cloudflare's
                  Rules language. It is sent exactly as written. To match every request,
                  write `"true"`, with the quotes. `$name` uses the list with that
                  name, such as an IPList's. Regular expressions need a Business or
                  Enterprise plan.
                maxLength: 4096
                minLength: 1
                type: string
              headers:
                description: 'For `requestHeaders` and `responseHeaders`: the headers
                  to change, in any order. Cloudflare allows 30 in one rule.'
                items:
                  properties:
                    expression:
                      description: An expression that computes the value.
                      maxLength: 16384
                      minLength: 1
                      type: string
                    name:
                      description: Name of the header.
                      maxLength: 256
                      minLength: 1
                      type: string
                    operation:
                      description: '`set` replaces the header, and `remove` deletes
                        it. `add` keeps existing headers of that name, and is only
                        for responses.'
                      enum:
                      - add
                      - set
                      - remove
                      type: string
                    value:
                      description: A fixed value.
                      maxLength: 16384
                      minLength: 1
                      type: string
                  required:
                  - name
                  - operation
                  type: object
                  x-kubernetes-validations:
                  - message: 'operation: add and set need a value; set exactly one
                      of value and expression'
                    rule: self.operation == 'remove' || has(self.value) != has(self.expression)
                  - message: 'operation: remove takes no value; remove value and expression'
                    rule: self.operation != 'remove' || !has(self.value) && !has(self.expression)
                maxItems: 64
                minItems: 1
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
                x-kubernetes-validations:
                - message: 'headers: two names differ only in case; list each header
                    once'
                  rule: self.all(a, self.exists_one(b, a.name.lowerAscii() == b.name.lowerAscii()))
              position:
                description: Places the rule directly before or after a rule that
                  no resource in this cluster manages. Rules with the same position
                  are ordered by `priority`.
                properties:
                  after:
                    description: Ref or ID of the rule that this one follows.
                    maxLength: 128
                    minLength: 1
                    type: string
                  before:
                    description: Ref or ID of the rule that this one precedes.
                    maxLength: 128
                    minLength: 1
                    type: string
                type: object
                x-kubernetes-validations:
                - message: 'position: set exactly one of before and after'
                  rule: has(self.before) != has(self.after)
              priority:
                description: Order among kflare's rules in the same zone and phase,
                  across all namespaces. Lower values come first, and unset means
                  0. Rules with the same priority are ordered by namespace, then name.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              type:
                description: What the rule changes.
                enum:
                - urlRewrite
                - requestHeaders
                - responseHeaders
                type: string
                x-kubernetes-validations:
                - message: 'type: is immutable; delete and recreate the resource to
                    change it. That deletes its object in Cloudflare. To keep the
                    object, first set the annotation kflare.dev/deletion-policy: retain'
                  rule: self == oldSelf
              uri:
                description: 'For `urlRewrite`: the parts of the URL to replace. The
                  client does not see the new URL.'
                properties:
                  path:
                    description: The new path.
                    properties:
                      expression:
                        description: An expression that computes the path.
                        maxLength: 16384
                        minLength: 1
                        type: string
                      value:
                        description: A fixed path, starting with `/`.
                        maxLength: 16384
                        minLength: 1
                        pattern: ^/
                        type: string
                        x-kubernetes-validations:
                        - message: 'value: must be a path that starts with /'
                          rule: self.matches("^/")
                    type: object
                    x-kubernetes-validations:
                    - message: 'path: set exactly one of value and expression'
                      rule: has(self.value) != has(self.expression)
                  query:
                    description: The new query string.
                    properties:
                      expression:
                        description: An expression that computes the query string.
                        maxLength: 16384
                        minLength: 1
                        type: string
                      value:
                        description: A fixed query string, without `?`. An empty one
                          removes the query.
                        maxLength: 16384
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - message: 'query: set exactly one of value and expression'
                      rule: has(self.value) != has(self.expression)
                type: object
                x-kubernetes-validations:
                - message: 'uri: is empty; set path, query or both'
                  rule: has(self.path) || has(self.query)
              zoneRef:
                description: Reference to the Zone that the rule belongs to.
                properties:
                  name:
                    description: Name of the Zone.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare. To keep
                        the object, first set the annotation kflare.dev/deletion-policy:
                        retain'
                      rule: self == oldSelf
                required:
                - name
                type: object
            required:
            - expression
            - type
            - zoneRef
            type: object
            x-kubernetes-validations:
            - message: 'type: urlRewrite changes only the URL; set uri, and do not
                set headers'
              rule: self.type != 'urlRewrite' || has(self.uri) && !has(self.headers)
            - message: 'type: requestHeaders and responseHeaders change only headers;
                set headers, and do not set uri'
              rule: self.type == 'urlRewrite' || has(self.headers) && !has(self.uri)
            - message: 'headers: operation add is only for responseHeaders; use set'
              rule: self.type != 'requestHeaders' || !has(self.headers) || self.headers.all(h,
                h.operation != 'add')
          status:
            default:
              observedGeneration: -1
            description: The observed state of the TransformRule.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedPriority:
                description: The priority at which the rule was last in sync. It orders
                  the rule while Cloudflare rejects a newer spec.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              cloudflareMetadata:
                description: The rule as last seen in Cloudflare.
                properties:
                  ref:
                    description: The ref by which kflare finds the rule.
                    type: string
                  ruleID:
                    description: ID of the rule.
                    type: string
                  rulesetID:
                    description: ID of the entry point ruleset that holds the rule.
                    type: string
                  version:
                    description: Version of the rule. Cloudflare increments it on
                      every change.
                    type: string
                  zoneID:
                    description: ID of the zone.
                    type: string
                type: object
              conditions:
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/tunnel_configuration.toml (sha256
      db24dd452561310d723f0ca210b835d7897b9a0de8d7b8db5ce86defec57b78a) by kindgen,
      do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: tunnelconfigurations.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: TunnelConfiguration
    listKind: TunnelConfigurationList
    plural: tunnelconfigurations
    shortNames:
    - cftunnelconfig
    singular: tunnelconfiguration
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.tunnelRef.name
      name: Tunnel
      type: string
    - jsonPath: .status.version
      name: Version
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
        description: 'A TunnelConfiguration defines the complete list of ingress rules
          for a Tunnel in the same namespace. kflare replaces the tunnel''s rules
          with this list and preserves the rest of its configuration, such as `warp-routing`
          and tunnel-wide origin settings. Only one TunnelConfiguration can manage
          a Tunnel: the one that already manages it, or else the oldest. The others
          report `TunnelAlreadyConfigured`. A tunnel that serves Ingresses cannot
          have a TunnelConfiguration.'
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`TunnelConfiguration`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the TunnelConfiguration.
            properties:
              defaultService:
                default: http_status:404
                description: Service that receives requests that match no rule.
                maxLength: 2048
                minLength: 1
                type: string
              ingress:
                description: Ordered list of routing rules. A request goes to the
                  service of the first rule that matches its hostname and path. kflare
                  does not write a configuration that cloudflared would reject, because
                  one invalid rule blocks updates for every host of the tunnel.
                items:
                  properties:
                    hostname:
                      description: Hostname to match, such as `app.example.com`, or
                        `*.example.com` for all subdomains. Case and a trailing dot
                        are ignored. If unset, the rule matches every host. A last
                        rule with `*` and no path replaces `defaultService`. `*.`
                        is refused and an empty hostname gets a Warning, because they
                        usually come from a template that lacks its domain.
                      maxLength: 255
                      type: string
                      x-kubernetes-validations:
                      - message: 'hostname: must not have a scheme; write only the
                          host, such as app.example.com'
                        rule: '!self.contains(''://'')'
                      - message: 'hostname: must not have a path; move it to the path
                          field, such as ^/api'
                        rule: self.contains('://') || !self.contains('/')
                      - message: 'hostname: must not have a port, because cloudflared
                          matches the host alone; remove it'
                        rule: self.contains('/') || !self.matches('^[^:]*:[^:]*$')
                      - message: 'hostname: a wildcard must be the whole first label;
                          write *.example.com'
                        rule: '!self.matches(''.[*]|^[*][^.]'')'
                      - message: 'hostname: must be one name without spaces or commas;
                          use one rule for each host'
                        rule: '!self.matches(''[\\s,]'')'
                      - message: 'hostname: has an empty label; remove the extra dot,
                          or write *.example.com for all subdomains'
                        rule: '!self.startsWith(''.'') && !self.contains(''..'')'
                    originRequest:
                      description: Settings for connections from cloudflared to the
                        service. Unset fields use the tunnel-wide origin settings,
                        or else cloudflared's defaults. A field that is set overrides
                        them, even with `false`. If you omit `bastionMode`, `ipRules`,
                        `proxyAddress` or `proxyPort`, an existing value is kept while
                        the rule's hostname, path and service stay the same.
                      properties:
                        access:
                          description: Cloudflare Access settings, to allow only requests
                            that carry a valid Access token.
                          properties:
                            audTag:
                              description: Audience (AUD) tags of the Access applications
                                whose tokens are accepted.
                              items:
                                maxLength: 255
                                type: string
                              maxItems: 10000
                              type: array
                              x-kubernetes-list-type: atomic
                            required:
                              description: Whether cloudflared requires a valid Access
                                token.
                              type: boolean
                            teamName:
                              description: Team name of the Cloudflare Access organization.
                              maxLength: 255
                              type: string
                          type: object
                        bastionMode:
                          description: Act as a jump host, whose clients choose the
                            destination.
                          type: boolean
                        caPool:
                          description: Path to a CA bundle on cloudflared's file system,
                            used to verify an HTTPS service's certificate. If cloudflared
                            cannot read the file, it rejects the whole configuration.
                          maxLength: 1024
                          type: string
                        connectTimeout:
                          description: Timeout for connecting to the service, in seconds.
                          format: int64
                          maximum: 9007199254740991
                          minimum: 0
                          type: integer
                        disableChunkedEncoding:
                          description: Disable chunked transfer encoding. Useful for
                            WSGI servers.
                          type: boolean
                        http2Origin:
                          description: Use HTTP/2 to connect to an HTTPS service.
                          type: boolean
                        httpHostHeader:
                          description: Value of the `Host` header in requests to the
                            service.
                          maxLength: 255
                          type: string
                        ipRules:
                          description: Networks that the service `socks-proxy` may
                            reach. The first matching entry decides.
                          items:
                            properties:
                              allow:
                                description: Whether matching connections are allowed.
                                type: boolean
                              ports:
                                description: Ports to match. If unset, all match.
                                items:
                                  format: int32
                                  maximum: 65535
                                  minimum: 0
                                  type: integer
                                maxItems: 65535
                                type: array
                                x-kubernetes-list-type: atomic
                              prefix:
                                description: Address range, such as `10.0.0.0/8`.
                                maxLength: 255
                                type: string
                            type: object
                          maxItems: 10000
                          type: array
                          x-kubernetes-list-type: atomic
                        keepAliveConnections:
                          description: Maximum number of idle connections to keep
                            open to the service.
                          format: int64
                          maximum: 9007199254740991
                          minimum: 0
                          type: integer
                        keepAliveTimeout:
                          description: Time after which an idle connection is closed,
                            in seconds.
                          format: int64
                          maximum: 9007199254740991
                          minimum: 0
                          type: integer
                        matchSNItoHost:
                          description: Use the request's hostname as the server name
                            (SNI) in the TLS handshake.
                          type: boolean
                        noHappyEyeballs:
                          description: Disable Happy Eyeballs, the fallback from IPv6
                            to IPv4.
                          type: boolean
                        noTLSVerify:
                          description: Disable verification of an HTTPS service's
                            TLS certificate.
                          type: boolean
                        originServerName:
                          description: Hostname that an HTTPS service's certificate
                            must be valid for.
                          maxLength: 255
                          type: string
                        proxyAddress:
                          description: Address on which cloudflared's local proxy
                            listens. Its default is 127.0.0.1.
                          maxLength: 255
                          type: string
                        proxyPort:
                          description: Port on which cloudflared's local proxy listens.
                            0 chooses an unused one.
                          format: int32
                          maximum: 65535
                          minimum: 0
                          type: integer
                        proxyType:
                          description: Set to `socks` to run a SOCKS5 proxy for a
                            TCP service. An empty string overrides a tunnel-wide `socks`.
                          enum:
                          - socks
                          - ""
                          type: string
                        tcpKeepAlive:
                          description: Interval between TCP keep-alive packets, in
                            seconds.
                          format: int64
                          maximum: 9007199254740991
                          minimum: 0
                          type: integer
                        tlsTimeout:
                          description: Timeout for the TLS handshake with the service,
                            in seconds.
                          format: int64
                          maximum: 9007199254740991
                          minimum: 0
                          type: integer
                      type: object
                    path:
                      description: Regular expression (Go syntax) to match against
                        the request path, such as `^/api`. It matches anywhere in
                        the path unless anchored. If unset, the rule matches every
                        path.
                      maxLength: 16384
                      type: string
                    service:
                      description: Service that receives matching requests, such as
                        `http://web.apps.svc:80`, `https://…`, `tcp://…`, `ssh://…`,
                        `unix:/…`, `http_status:503` or `hello_world`.
                      maxLength: 2048
                      minLength: 1
                      type: string
                  required:
                  - service
                  type: object
                  x-kubernetes-validations:
                  - message: 'hostname: a rule needs a hostname or a path; use defaultService
                      to handle all other requests'
                    rule: has(self.hostname) && self.hostname != '' || has(self.path)
                      && self.path != ''
                maxItems: 19000
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              tunnelRef:
                description: Reference to the Tunnel to configure. The Tunnel must
                  be in the same namespace.
                properties:
                  name:
                    description: Name of the Tunnel.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare. To keep
                        the object, first set the annotation kflare.dev/deletion-policy:
                        retain'
                      rule: self == oldSelf
                required:
                - name
                type: object
            required:
            - ingress
            - tunnelRef
            type: object
          status:
            default:
              observedGeneration: -1
            description: The observed state of the TunnelConfiguration.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedFields:
                description: The optional spec fields that kflare has written to Cloudflare.
                  If one is removed from the spec, kflare resets it.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              cloudflareMetadata:
                description: The same details of the configuration, where the Go kflare
                  stores them.
                properties:
                  tunnelID:
                    description: Same as `status.tunnelID`.
                    type: string
                  version:
                    description: Same as `status.version`.
                    format: int64
                    type: integer
                type: object
              conditions:
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
              tunnelID:
                description: ID of the configured tunnel.
                type: string
              version:
                description: Version of the configuration. Cloudflare increments it
                  on every write.
                format: int64
                type: integer
            type: object
        required:
        - spec
        type: object
    selectableFields:
    - jsonPath: .spec.tunnelRef.name
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/tunnel_hostname_route.toml (sha256
      06298f5994a6af4abd73d7119dc744ba06a06db1ba0d89cc847656209354055d) by kindgen,
      do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: tunnelhostnameroutes.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: TunnelHostnameRoute
    listKind: TunnelHostnameRouteList
    plural: tunnelhostnameroutes
    shortNames:
    - cfhostnameroute
    singular: tunnelhostnameroute
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.hostname
      name: Hostname
      type: string
    - jsonPath: .spec.tunnelRef.name
      name: Tunnel
      type: string
    - jsonPath: .status.cloudflareMetadata.routeID
      name: Route ID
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
        description: A TunnelHostnameRoute sends the traffic of [enrolled devices
          for a hostname](../private-networks.md) through a tunnel, whose cloudflared
          resolves the name. It needs cloudflared 2025.7 and the Gateway proxy. `Ready`
          is true when the route exists and matches the spec.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`TunnelHostnameRoute`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the TunnelHostnameRoute.
            properties:
              comment:
                description: A note that the dashboard shows.
                maxLength: 100
                type: string
              hostname:
                description: The hostname, such as `wiki.internal`. Cloudflare stores
                  `*.internal` as `internal`, so the two are the same route.
                maxLength: 253
                pattern: ^([*][.])?[a-z0-9_-]+([.][a-z0-9_-]+)*$
                type: string
                x-kubernetes-validations:
                - message: 'hostname: is immutable; delete and recreate the resource
                    to change it. That deletes its object in Cloudflare. To keep the
                    object, first set the annotation kflare.dev/deletion-policy: retain'
                  rule: self == oldSelf
                - message: 'hostname: must be a lowercase hostname, which may start
                    with *., such as wiki.internal'
                  rule: self.matches("^([*][.])?[a-z0-9_-]+([.][a-z0-9_-]+)*$")
              tunnelRef:
                description: Reference to the Tunnel whose cloudflared makes the connections.
                  Changing it moves the route.
                properties:
                  name:
                    description: Name of the Tunnel.
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - name
                type: object
            required:
            - hostname
            - tunnelRef
            type: object
          status:
            default:
              observedGeneration: -1
            description: The observed state of the TunnelHostnameRoute.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedFields:
                description: The optional spec fields that kflare has written to Cloudflare.
                  If one is removed from the spec, kflare resets it.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              cloudflareMetadata:
                description: The route as last seen in Cloudflare.
                properties:
                  routeID:
                    description: ID of the route.
                    type: string
                  tunnelID:
                    description: ID of its tunnel.
                    type: string
                type: object
              conditions:
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/tunnel_route.toml (sha256 5742b93b83e8ed54407492dc784d9157bd6dea70e0686dd33a095cd953888ecb)
      by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: tunnelroutes.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: TunnelRoute
    listKind: TunnelRouteList
    plural: tunnelroutes
    shortNames:
    - cftunnelroute
    singular: tunnelroute
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.network
      name: Network
      type: string
    - jsonPath: .spec.tunnelRef.name
      name: Tunnel
      type: string
    - jsonPath: .status.cloudflareMetadata.routeID
      name: Route ID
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
        description: A TunnelRoute sends the traffic of [enrolled devices for a private
          network](../private-networks.md) through a tunnel. `Ready` is true when
          the route exists and matches the spec.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`TunnelRoute`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the TunnelRoute.
            properties:
              comment:
                description: A note that the dashboard shows.
                maxLength: 100
                type: string
              network:
                description: The IPv4 or IPv6 network, such as `10.96.0.0/12`. If
                  several routes contain an address, the smallest network wins.
                maxLength: 49
                pattern: ^[0-9a-fA-F:.]+/[0-9]{1,3}$
                type: string
                x-kubernetes-validations:
                - message: 'network: is immutable; delete and recreate the resource
                    to change it. That deletes its object in Cloudflare, which sends
                    the network''s traffic to any broader route. To keep the object,
                    first set the annotation kflare.dev/deletion-policy: retain'
                  rule: self == oldSelf
                - message: 'network: must be a network with a prefix length, such
                    as 10.96.0.0/12 or 10.0.0.5/32'
                  rule: self.matches("^[0-9a-fA-F:.]+/[0-9]{1,3}$")
              tunnelRef:
                description: Reference to the Tunnel whose cloudflared makes the connections.
                  Changing it moves the route.
                properties:
                  name:
                    description: Name of the Tunnel.
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - name
                type: object
              virtualNetworkRef:
                description: Reference to the VirtualNetwork of the route. If unset,
                  a new route is in the account's default virtual network.
                properties:
                  name:
                    description: Name of the VirtualNetwork.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare, which
                        sends the network''s traffic to any broader route. To keep
                        the object, first set the annotation kflare.dev/deletion-policy:
                        retain'
                      rule: self == oldSelf
                required:
                - name
                type: object
            required:
            - network
            - tunnelRef
            type: object
            x-kubernetes-validations:
            - message: 'virtualNetworkRef: is immutable; delete the resource and create
                it again'
              rule: has(self.virtualNetworkRef) == has(oldSelf.virtualNetworkRef)
          status:
            default:
              observedGeneration: -1
            description: The observed state of the TunnelRoute.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedFields:
                description: The optional spec fields that kflare has written to Cloudflare.
                  If one is removed from the spec, kflare resets it.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              cloudflareMetadata:
                description: The route as last seen in Cloudflare.
                properties:
                  routeID:
                    description: ID of the route.
                    type: string
                  tunnelID:
                    description: ID of its tunnel.
                    type: string
                type: object
              conditions:
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/tunnel.toml (sha256 861ca461778e580ac4ebecebb3871e7832dfcaf02222b95fc745479817267f2f)
      by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: tunnels.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: Tunnel
    listKind: TunnelList
    plural: tunnels
    shortNames:
    - cftunnel
    singular: tunnel
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.name
      name: Tunnel
      type: string
    - jsonPath: .status.tunnelID
      name: Tunnel ID
      priority: 1
      type: string
    - jsonPath: .status.status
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
        description: A Tunnel carries requests from Cloudflare's network to connectors
          (`cloudflared`), which kflare can run for you. It creates the tunnel or
          adopts an existing one, and stores its token in a Secret. The token is all
          that a connector needs. `Ready` is true when the tunnel exists and the Secret
          holds its token. The `CF Status` column shows whether a connector is connected.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`Tunnel`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the Tunnel.
            properties:
              accountRef:
                description: Reference to the CloudflareAccount that the tunnel belongs
                  to.
                properties:
                  name:
                    description: Name of the CloudflareAccount.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare. To keep
                        the object, first set the annotation kflare.dev/deletion-policy:
                        retain'
                      rule: self == oldSelf
                required:
                - name
                type: object
              cloudflared:
                description: The cloudflared that connects the tunnel to Cloudflare.
                properties:
                  managed:
                    description: 'Whether kflare [runs cloudflared](../cloudflared.md#run-cloudflared-for-a-tunnel)
                      in the Tunnel''s namespace. If the account has `allowedNamespaces`,
                      this needs an entry with `cloudflared: true` in its `networkGrants`.
                      A Tunnel that serves Ingresses or Gateways gets cloudflared
                      without this field.'
                    type: boolean
                type: object
              credentialsSecretRef:
                description: The Secret that kflare creates in the Tunnel's namespace
                  to store the tunnel token. Defaults to the name of the Tunnel resource.
                  If you change it, kflare deletes the previous Secret.
                properties:
                  name:
                    description: Name of the Secret.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: must be a valid Secret name, such as edge-token;
                        use only lowercase letters, digits, ''-'' and ''.'''
                      rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                required:
                - name
                type: object
              name:
                description: Name of the tunnel in Cloudflare. Must be unique in the
                  account, not counting deleted tunnels. Changing it renames the tunnel.
                maxLength: 256
                minLength: 1
                type: string
            required:
            - accountRef
            - name
            type: object
          status:
            default:
              observedGeneration: -1
            description: The observed state of the Tunnel.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedFields:
                description: The optional spec fields that kflare has written to Cloudflare.
                  If one is removed from the spec, kflare resets it.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              cloudflareMetadata:
                description: The same details of the tunnel, where the Go kflare stores
                  them.
                properties:
                  status:
                    description: Same as `status.status`.
                    type: string
                  tunnelID:
                    description: Same as `status.tunnelID`.
                    type: string
                type: object
              conditions:
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: Name of the Secret that holds the tunnel token, under
                  the key `TUNNEL_TOKEN`.
                type: string
              observedGeneration:
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              status:
                description: 'Last observed status of the tunnel in Cloudflare: `inactive`
                  (no connector has ever connected), `healthy`, `degraded` or `down`.'
                type: string
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
              tunnelID:
                description: ID of the tunnel. DNS records that point to the tunnel
                  have the content `<tunnelID>.cfargotunnel.com`.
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
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/turnstile_widget.toml (sha256
      0676838808816650f36b4ac6db34e11c4e3ba97cff9116a8fcb47443188c279b) by kindgen,
      do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: turnstilewidgets.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: TurnstileWidget
    listKind: TurnstileWidgetList
    plural: turnstilewidgets
    shortNames:
    - cfturnstile
    singular: turnstilewidget
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.name
      name: Widget
      type: string
    - jsonPath: .status.cloudflareMetadata.sitekey
      name: Site key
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
        description: A TurnstileWidget protects forms from bots. A page embeds the
          widget with its site key, and the server verifies the result with its secret.
          `Ready` is true when the widget matches the spec and the Secret holds both.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`TurnstileWidget`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the TurnstileWidget.
            properties:
              accountRef:
                description: Reference to the CloudflareAccount that the widget belongs
                  to.
                properties:
                  name:
                    description: Name of the CloudflareAccount.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare, which
                        invalidates its site key and secret, which breaks every form
                        that uses them. To keep the object, first set the annotation
                        kflare.dev/deletion-policy: retain'
                      rule: self == oldSelf
                required:
                - name
                type: object
              botFightMode:
                description: Gives malicious bots computationally expensive challenges.
                  Needs an Enterprise plan.
                type: boolean
              clearanceLevel:
                description: The WAF challenges that a visitor skips after passing
                  the widget, on a site that Cloudflare proxies.
                enum:
                - no_clearance
                - jschallenge
                - managed
                - interactive
                type: string
              credentialsSecretRef:
                description: The Secret that kflare creates in the resource's namespace
                  for the widget's keys. Defaults to the name of the resource. If
                  you change it, kflare deletes the previous Secret.
                properties:
                  name:
                    description: Name of the Secret.
                    maxLength: 253
                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: must be a Secret name of lowercase letters,
                        digits, - and .'
                      rule: self.matches("^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$")
                required:
                - name
                type: object
              domains:
                description: Hostnames or IP addresses on which the widget works.
                  A hostname includes its subdomains. The Free plan allows 10. An
                  empty list allows any hostname, and needs an Enterprise plan.
                items:
                  maxLength: 253
                  pattern: ^([a-z0-9_-]+([.][a-z0-9_-]+)*|[0-9a-f]*:[0-9a-f]*:[0-9a-f:.]*)$
                  type: string
                  x-kubernetes-validations:
                  - message: 'domains: must be a lowercase hostname or an IP address,
                      without a scheme, port, path or wildcard'
                    rule: self.matches("^([a-z0-9_-]+([.][a-z0-9_-]+)*|[0-9a-f]*:[0-9a-f]*:[0-9a-f:.]*)$")
                maxItems: 200
                type: array
                x-kubernetes-list-type: set
              ephemeralID:
                description: Adds a short-lived ID of the visitor to the result of
                  a verification. Needs an Enterprise plan.
                type: boolean
              mode:
                default: managed
                description: '`managed` may ask the visitor to tick a box, `non-interactive`
                  only shows progress, and `invisible` shows nothing.'
                enum:
                - managed
                - non-interactive
                - invisible
                type: string
              name:
                description: Name of the widget. Changing it renames the widget and
                  keeps its keys.
                maxLength: 254
                minLength: 1
                type: string
              offlabel:
                description: Hides Cloudflare's branding. Needs an Enterprise plan.
                type: boolean
              region:
                default: world
                description: Where the widget can be used.
                enum:
                - world
                - china
                type: string
                x-kubernetes-validations:
                - message: 'region: is immutable; delete and recreate the resource
                    to change it. That deletes its object in Cloudflare, which invalidates
                    its site key and secret, which breaks every form that uses them.
                    To keep the object, first set the annotation kflare.dev/deletion-policy:
                    retain'
                  rule: self == oldSelf
            required:
            - accountRef
            - domains
            - name
            type: object
          status:
            default:
              observedGeneration: -1
            description: The observed state of the TurnstileWidget.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedFields:
                description: The optional spec fields that kflare has written to Cloudflare.
                  If one is removed from the spec, kflare resets it.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              cloudflareMetadata:
                description: The widget as last seen in Cloudflare.
                properties:
                  sitekey:
                    description: The site key, which is public and is the widget's
                      ID.
                    type: string
                type: object
              conditions:
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: Name of the Secret that holds the keys `sitekey` and
                  `secret`.
                type: string
              observedGeneration:
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/virtual_network.toml (sha256 3e8867d977b8b8c008204a6c825c72a8be7532749d54b128d582cd341aacae00)
      by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: virtualnetworks.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: VirtualNetwork
    listKind: VirtualNetworkList
    plural: virtualnetworks
    shortNames:
    - cfvnet
    singular: virtualnetwork
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.name
      name: Network
      type: string
    - jsonPath: .status.cloudflareMetadata.virtualNetworkID
      name: Network ID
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
        description: A VirtualNetwork lets [private networks](../private-networks.md)
          with the same addresses exist side by side. A device uses one at a time.
          kflare never changes which one is the account's default. `Ready` is true
          when it exists and matches the spec.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`VirtualNetwork`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the VirtualNetwork.
            properties:
              accountRef:
                description: Reference to the CloudflareAccount that the virtual network
                  belongs to.
                properties:
                  name:
                    description: Name of the CloudflareAccount.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare. To keep
                        the object, first set the annotation kflare.dev/deletion-policy:
                        retain'
                      rule: self == oldSelf
                required:
                - name
                type: object
              comment:
                description: A note that the dashboard shows.
                maxLength: 256
                type: string
              name:
                description: Name of the virtual network, which people select on their
                  devices.
                maxLength: 256
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: 'name: is immutable; delete and recreate the resource to
                    change it. That deletes its object in Cloudflare. To keep the
                    object, first set the annotation kflare.dev/deletion-policy: retain'
                  rule: self == oldSelf
            required:
            - accountRef
            - name
            type: object
          status:
            default:
              observedGeneration: -1
            description: The observed state of the VirtualNetwork.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedFields:
                description: The optional spec fields that kflare has written to Cloudflare.
                  If one is removed from the spec, kflare resets it.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              cloudflareMetadata:
                description: The virtual network as last seen in Cloudflare.
                properties:
                  virtualNetworkID:
                    description: ID of the virtual network.
                    type: string
                type: object
              conditions:
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/waf_custom_rule.toml (sha256 da85ea97d65d192849ba13a773561793a89a543de1ec1a856c67996ca3cd0024)
      by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: wafcustomrules.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: WAFCustomRule
    listKind: WAFCustomRuleList
    plural: wafcustomrules
    shortNames:
    - cfwaf
    singular: wafcustomrule
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.action
      name: Action
      type: string
    - jsonPath: .spec.priority
      name: Priority
      type: integer
    - jsonPath: .status.cloudflareMetadata.ruleID
      name: Rule ID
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
        description: A WAFCustomRule is one of a zone's WAF custom rules (phase `http_request_firewall_custom`).
          It blocks, challenges or logs the requests that match its expression, or
          exempts them from other security features. A Free zone can have 5 custom
          rules.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`WAFCustomRule`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the WAFCustomRule.
            properties:
              action:
                description: What to do with matching requests. `log` needs an Enterprise
                  plan.
                enum:
                - block
                - challenge
                - js_challenge
                - managed_challenge
                - skip
                - log
                - execute
                type: string
              description:
                description: Description of the rule, shown in the dashboard.
                maxLength: 4096
                type: string
              enabled:
                default: true
                description: Whether the rule runs. A disabled rule keeps its place.
                type: boolean
              exposedCredentialCheck:
                description: Limits the rule to requests whose credentials are known
                  from a leak. Needs an Enterprise plan.
                properties:
                  passwordExpression:
                    description: An expression that selects the password.
                    maxLength: 4096
                    minLength: 1
                    type: string
                  usernameExpression:
                    description: An expression that selects the user name.
                    maxLength: 4096
                    minLength: 1
                    type: string
                required:
                - passwordExpression
                - usernameExpression
                type: object
              expression:
                description: The requests that the rule applies to, in Cloudflare's
                  Rules language. It is sent exactly as written. To match every request,
                  write `"true"`, with the quotes. `$name` uses the list with that
                  name, such as an IPList's. Regular expressions need a Business or
                  Enterprise plan.
                maxLength: 4096
                minLength: 1
                type: string
              id:
                description: 'For `execute`: ID of the zone''s custom ruleset to run.
                  kflare does not manage its rules.'
                maxLength: 32
                pattern: ^[0-9a-f]{32}$
                type: string
                x-kubernetes-validations:
                - message: 'id: must be 32 lower-case hexadecimal digits'
                  rule: self.matches("^[0-9a-f]{32}$")
              logging:
                description: 'For `skip`: the logging of matching requests. If unset,
                  they are logged.'
                properties:
                  enabled:
                    description: Whether matching requests appear in Security Events.
                    type: boolean
                required:
                - enabled
                type: object
              phase:
                description: 'For `skip`: skip the rest of this phase.'
                enum:
                - current
                type: string
              phases:
                description: 'For `skip`: the later phases to skip. They are `http_ratelimit`
                  (rate limiting rules), `http_request_firewall_managed` (managed
                  rulesets) and `http_request_sbfm` (Super Bot Fight Mode).'
                items:
                  enum:
                  - http_ratelimit
                  - http_request_firewall_managed
                  - http_request_sbfm
                  type: string
                maxItems: 3
                minItems: 1
                type: array
                x-kubernetes-list-type: set
              position:
                description: Places the rule directly before or after a rule that
                  no resource in this cluster manages. Rules with the same position
                  are ordered by `priority`.
                properties:
                  after:
                    description: Ref or ID of the rule that this one follows.
                    maxLength: 128
                    minLength: 1
                    type: string
                  before:
                    description: Ref or ID of the rule that this one precedes.
                    maxLength: 128
                    minLength: 1
                    type: string
                type: object
                x-kubernetes-validations:
                - message: 'position: set exactly one of before and after'
                  rule: has(self.before) != has(self.after)
              priority:
                description: Order among kflare's rules in the same zone and phase,
                  across all namespaces. Lower values come first, and unset means
                  0. Rules with the same priority are ordered by namespace, then name.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              products:
                description: 'For `skip`: the older security products to skip. They
                  are `bic` (Browser Integrity Check), `hot` (Hotlink Protection),
                  `rateLimit`, `securityLevel`, `uaBlock` (User Agent Blocking), `waf`
                  and `zoneLockdown`.'
                items:
                  enum:
                  - bic
                  - hot
                  - rateLimit
                  - securityLevel
                  - uaBlock
                  - waf
                  - zoneLockdown
                  type: string
                maxItems: 7
                minItems: 1
                type: array
                x-kubernetes-list-type: set
              response:
                description: 'For `block`: the response to send instead of the default
                  block page. Needs a paid plan.'
                properties:
                  content:
                    description: Body of the response.
                    maxLength: 2048
                    minLength: 1
                    type: string
                  contentType:
                    description: Media type of the response.
                    enum:
                    - text/html
                    - text/plain
                    - application/json
                    - text/xml
                    type: string
                  statusCode:
                    description: HTTP status of the response.
                    format: int32
                    maximum: 499
                    minimum: 400
                    type: integer
                required:
                - content
                - contentType
                - statusCode
                type: object
              rules:
                additionalProperties:
                  items:
                    maxLength: 32
                    pattern: ^[0-9a-f]{32}$
                    type: string
                  maxItems: 1000
                  minItems: 1
                  type: array
                  x-kubernetes-list-type: set
                description: 'For `skip`: single rules to skip. Each key is a ruleset''s
                  ID, and its value lists the IDs of rules in that ruleset.'
                maxProperties: 32
                type: object
                x-kubernetes-validations:
                - message: 'rules: is empty; add a ruleset or remove the field'
                  rule: size(self) > 0
              ruleset:
                description: 'For `skip`: skip the remaining custom rules.'
                enum:
                - current
                type: string
              rulesets:
                description: 'For `skip`: IDs of the rulesets to skip. For a managed
                  ruleset, use a ManagedRulesetException.'
                items:
                  maxLength: 32
                  pattern: ^[0-9a-f]{32}$
                  type: string
                  x-kubernetes-validations:
                  - message: 'rulesets: must be 32 lower-case hexadecimal digits'
                    rule: self.matches("^[0-9a-f]{32}$")
                maxItems: 100
                minItems: 1
                type: array
                x-kubernetes-list-type: set
              zoneRef:
                description: Reference to the Zone that the rule belongs to.
                properties:
                  name:
                    description: Name of the Zone.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare. To keep
                        the object, first set the annotation kflare.dev/deletion-policy:
                        retain'
                      rule: self == oldSelf
                required:
                - name
                type: object
            required:
            - action
            - expression
            - zoneRef
            type: object
            x-kubernetes-validations:
            - message: 'response: is only for action block; remove it or change the
                action'
              rule: '!has(self.response) || self.action == ''block'''
            - message: 'phase: is only for action skip; remove it or change the action'
              rule: '!has(self.phase) || self.action == ''skip'''
            - message: 'phases: is only for action skip; remove it or change the action'
              rule: '!has(self.phases) || self.action == ''skip'''
            - message: 'products: is only for action skip; remove it or change the
                action'
              rule: '!has(self.products) || self.action == ''skip'''
            - message: 'ruleset: is only for action skip; remove it or change the
                action'
              rule: '!has(self.ruleset) || self.action == ''skip'''
            - message: 'rulesets: is only for action skip; remove it or change the
                action'
              rule: '!has(self.rulesets) || self.action == ''skip'''
            - message: 'rules: is only for action skip; remove it or change the action'
              rule: '!has(self.rules) || self.action == ''skip'''
            - message: 'logging: is only for action skip; remove it or change the
                action'
              rule: '!has(self.logging) || self.action == ''skip'''
            - message: 'action: skip needs something to skip; set ruleset, phase,
                phases, products, rulesets or rules'
              rule: self.action != 'skip' || has(self.phase) || has(self.phases) ||
                has(self.products) || has(self.ruleset) || has(self.rulesets) || has(self.rules)
            - message: 'phase: cannot be combined with phases; remove one of the two'
              rule: '!has(self.phase) || !has(self.phases)'
            - message: 'phase: cannot be combined with ruleset; remove one of the
                two'
              rule: '!has(self.phase) || !has(self.ruleset)'
            - message: 'rulesets: cannot be combined with ruleset; remove one of the
                two'
              rule: '!has(self.rulesets) || !has(self.ruleset)'
            - message: 'rulesets: cannot be combined with phases; remove one of the
                two'
              rule: '!has(self.rulesets) || !has(self.phases)'
            - message: 'id: goes with action execute; set it for that action, and
                for no other'
              rule: has(self.id) == (self.action == 'execute')
          status:
            default:
              observedGeneration: -1
            description: The observed state of the WAFCustomRule.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedPriority:
                description: The priority at which the rule was last in sync. It orders
                  the rule while Cloudflare rejects a newer spec.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              cloudflareMetadata:
                description: The rule as last seen in Cloudflare.
                properties:
                  ref:
                    description: The ref by which kflare finds the rule.
                    type: string
                  ruleID:
                    description: ID of the rule.
                    type: string
                  rulesetID:
                    description: ID of the entry point ruleset that holds the rule.
                    type: string
                  version:
                    description: Version of the rule. Cloudflare increments it on
                      every change.
                    type: string
                  zoneID:
                    description: ID of the zone.
                    type: string
                type: object
              conditions:
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/worker_custom_domain.toml (sha256
      959230657f340035c8f6f993c41805156800a4cb03aaae63d7685ebfae8e775c) by kindgen,
      do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: workercustomdomains.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: WorkerCustomDomain
    listKind: WorkerCustomDomainList
    plural: workercustomdomains
    shortNames:
    - cfworkerdomain
    singular: workercustomdomain
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.hostname
      name: Hostname
      type: string
    - jsonPath: .status.cloudflareMetadata.service
      name: Worker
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
        description: A WorkerCustomDomain sends every request for a hostname to a
          Worker. Cloudflare creates a read-only DNS record and a certificate for
          it, and needs an active zone. `Ready` is true when the hostname is attached
          to the Worker in the spec. The certificate can take some minutes longer.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`WorkerCustomDomain`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the WorkerCustomDomain.
            properties:
              hostname:
                description: 'The full hostname, such as `app.example.com`, or the
                  name of the zone. With `kflare.dev/adoption-policy: adopt-or-create`,
                  it replaces an A, AAAA or CNAME record, which needs DNS: Edit.'
                maxLength: 253
                pattern: ^[^\s/:?#@*.]+\.[^\s/:?#@*]+$
                type: string
                x-kubernetes-validations:
                - message: 'hostname: is immutable; delete and recreate the resource
                    to change it. That deletes its object in Cloudflare, which also
                    deletes the hostname''s DNS record, but not its certificate. To
                    keep the object, first set the annotation kflare.dev/deletion-policy:
                    retain'
                  rule: self == oldSelf
                - message: 'hostname: must be a full hostname without a scheme, wildcard
                    or path, such as app.example.com'
                  rule: self.matches("^[^\\s/:?#@*.]+\\.[^\\s/:?#@*]+$")
              workerName:
                description: Name of a Worker that is deployed outside kflare, for
                  example by Wrangler. It must not be managed by a WorkerScript in
                  another namespace.
                maxLength: 255
                pattern: ^[a-z0-9_][a-z0-9_-]*$
                type: string
                x-kubernetes-validations:
                - message: 'workerName: must be the name of a Worker: lowercase letters,
                    digits, _ and -'
                  rule: self.matches("^[a-z0-9_][a-z0-9_-]*$")
              workerScriptRef:
                description: Reference to the WorkerScript to run. Set either this
                  or `workerName`.
                properties:
                  name:
                    description: Name of the WorkerScript.
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - name
                type: object
              zoneRef:
                description: Reference to the Zone that the hostname belongs to.
                properties:
                  name:
                    description: Name of the Zone.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare, which
                        also deletes the hostname''s DNS record, but not its certificate.
                        To keep the object, first set the annotation kflare.dev/deletion-policy:
                        retain'
                      rule: self == oldSelf
                  namespace:
                    description: Namespace of the Zone, if it is not this resource's.
                      The Zone's `allowedReferences` must allow this namespace and
                      hostname.
                    maxLength: 63
                    minLength: 1
                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                    type: string
                    x-kubernetes-validations:
                    - message: 'namespace: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare, which
                        also deletes the hostname''s DNS record, but not its certificate.
                        To keep the object, first set the annotation kflare.dev/deletion-policy:
                        retain'
                      rule: self == oldSelf
                    - message: 'namespace: must be a namespace name, such as dns'
                      rule: self.matches("^[a-z0-9]([-a-z0-9]*[a-z0-9])?$")
                required:
                - name
                type: object
                x-kubernetes-validations:
                - message: 'namespace: is immutable; delete and recreate the resource
                    to add or remove it. That deletes its object in Cloudflare, which
                    also deletes the hostname''s DNS record, but not its certificate.
                    To keep the object, first set the annotation kflare.dev/deletion-policy:
                    retain'
                  rule: has(self.__namespace__) == has(oldSelf.__namespace__)
            required:
            - hostname
            - zoneRef
            type: object
            x-kubernetes-validations:
            - message: 'workerName: set exactly one of workerName and workerScriptRef'
              rule: has(self.workerScriptRef) != has(self.workerName)
          status:
            default:
              observedGeneration: -1
            description: The observed state of the WorkerCustomDomain.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedFields:
                description: The optional spec fields that kflare has written to Cloudflare.
                  If one is removed from the spec, kflare resets it.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              cloudflareMetadata:
                description: The custom domain as last seen in Cloudflare.
                properties:
                  certID:
                    description: ID of the certificate.
                    type: string
                  domainID:
                    description: ID of the custom domain.
                    type: string
                  service:
                    description: Name of the Worker that serves the hostname.
                    type: string
                  zoneID:
                    description: ID of the zone.
                    type: string
                type: object
              conditions:
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/worker_route.toml (sha256 ec4c829f73b2d331fa93ddb123b6d72d3e3b0d03b59906efaba2ff3d9e45707e)
      by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: workerroutes.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: WorkerRoute
    listKind: WorkerRouteList
    plural: workerroutes
    shortNames:
    - cfroute
    singular: workerroute
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.pattern
      name: Pattern
      type: string
    - jsonPath: .status.cloudflareMetadata.script
      name: Worker
      type: string
    - jsonPath: .status.cloudflareMetadata.routeID
      name: Route ID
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
        description: A WorkerRoute sends the requests that match a URL pattern to
          a Worker. It applies only to hostnames that have a proxied DNS record. `Ready`
          is true when the route exists and has the pattern and the Worker in the
          spec.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`WorkerRoute`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the WorkerRoute.
            properties:
              pattern:
                description: The URLs to match, such as `api.example.com/v1/*`. The
                  host must be in the zone, and has no port. `*` is allowed at the
                  start of the host and at the end of the path. With `http://` or
                  `https://` in front, only that scheme matches.
                maxLength: 1024
                pattern: ^(https?://)?[^\s/:?#@][^\s/:?#@*]*(/\S*)?$
                type: string
                x-kubernetes-validations:
                - message: 'pattern: must be a hostname and a path, without a port
                    and with any scheme in lowercase, such as api.example.com/v1/*'
                  rule: self.matches("^(https?://)?[^\\s/:?#@][^\\s/:?#@*]*(/\\S*)?$")
                - message: 'pattern: has a * inside its path; use * only at the start
                    of the hostname and at the end of the path'
                  rule: '!self.matches(''^(https?://)?[^/:]*/.*[*].'')'
              workerName:
                description: Name of a Worker that is deployed outside kflare, for
                  example by Wrangler. It must not be managed by a WorkerScript in
                  another namespace.
                maxLength: 255
                pattern: ^[a-z0-9_][a-z0-9_-]*$
                type: string
                x-kubernetes-validations:
                - message: 'workerName: must be the name of a Worker: lowercase letters,
                    digits, _ and -'
                  rule: self.matches("^[a-z0-9_][a-z0-9_-]*$")
              workerScriptRef:
                description: Reference to the WorkerScript to run. Without it or `workerName`,
                  no Worker runs for the pattern, even if a broader route matches.
                properties:
                  name:
                    description: Name of the WorkerScript.
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - name
                type: object
              zoneRef:
                description: Reference to the Zone that the route belongs to.
                properties:
                  name:
                    description: Name of the Zone.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare. To keep
                        the object, first set the annotation kflare.dev/deletion-policy:
                        retain'
                      rule: self == oldSelf
                  namespace:
                    description: Namespace of the Zone, if it is not this resource's.
                      The Zone's `allowedReferences` must allow this namespace and
                      hostname.
                    maxLength: 63
                    minLength: 1
                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                    type: string
                    x-kubernetes-validations:
                    - message: 'namespace: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare. To keep
                        the object, first set the annotation kflare.dev/deletion-policy:
                        retain'
                      rule: self == oldSelf
                    - message: 'namespace: must be a namespace name, such as dns'
                      rule: self.matches("^[a-z0-9]([-a-z0-9]*[a-z0-9])?$")
                required:
                - name
                type: object
                x-kubernetes-validations:
                - message: 'namespace: is immutable; delete and recreate the resource
                    to add or remove it. That deletes its object in Cloudflare. To
                    keep the object, first set the annotation kflare.dev/deletion-policy:
                    retain'
                  rule: has(self.__namespace__) == has(oldSelf.__namespace__)
            required:
            - pattern
            - zoneRef
            type: object
            x-kubernetes-validations:
            - message: 'workerName: cannot be combined with workerScriptRef; remove
                one of the two'
              rule: '!has(self.workerScriptRef) || !has(self.workerName)'
          status:
            default:
              observedGeneration: -1
            description: The observed state of the WorkerRoute.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedFields:
                description: The optional spec fields that kflare has written to Cloudflare.
                  If one is removed from the spec, kflare resets it.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              cloudflareMetadata:
                description: The route as last seen in Cloudflare.
                properties:
                  routeID:
                    description: ID of the route.
                    type: string
                  script:
                    description: Name of the Worker that the route runs.
                    type: string
                  zoneID:
                    description: ID of the zone.
                    type: string
                type: object
              conditions:
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/worker_script.toml (sha256 06c5b481b45ba6f3911ff15151a1bf80990bb97719ea2a013185428daa054976)
      by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: workerscripts.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: WorkerScript
    listKind: WorkerScriptList
    plural: workerscripts
    shortNames:
    - cfworker
    singular: workerscript
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.name
      name: Script
      type: string
    - jsonPath: .status.cloudflareMetadata.modifiedOn
      name: Modified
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
        description: A WorkerScript uploads a Worker from inline code or from a ConfigMap,
          and binds it to values, Secrets and storage. Use a WorkerRoute to send requests
          to it. `Ready` is true when the deployed Worker is the one that kflare last
          uploaded from the current spec, ConfigMap and Secrets.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`WorkerScript`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the WorkerScript.
            properties:
              accountRef:
                description: Reference to the CloudflareAccount that the Worker belongs
                  to.
                properties:
                  name:
                    description: Name of the CloudflareAccount.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare, which
                        also deletes its routes, its custom domains, its Durable Objects
                        and any secrets that were set outside kflare. To keep the
                        object, first set the annotation kflare.dev/deletion-policy:
                        retain'
                      rule: self == oldSelf
                required:
                - name
                type: object
              bindings:
                description: The values and services that the code can use. Each has
                  a name and exactly one source. A binding that you remove from this
                  list is removed from the Worker. One that was added outside kflare
                  is kept.
                items:
                  properties:
                    d1DatabaseID:
                      description: Binds the D1 database with this Cloudflare ID.
                      maxLength: 256
                      minLength: 1
                      type: string
                    d1DatabaseRef:
                      description: Binds the D1Database with this name in the same
                        namespace.
                      properties:
                        name:
                          description: Name of the D1Database.
                          maxLength: 253
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                    durableObject:
                      description: Binds a Durable Object class. A class of this Worker
                        is created by `migrations`.
                      properties:
                        className:
                          description: Name of the exported class.
                          maxLength: 4096
                          minLength: 1
                          type: string
                        scriptName:
                          description: The Worker that has the class, if it is another
                            one. Another namespace must not manage it.
                          maxLength: 255
                          minLength: 1
                          type: string
                      required:
                      - className
                      type: object
                    json:
                      description: Binds a JSON value of any type. For one that is
                        or contains `null`, which `kubectl apply` removes, use `jsonText`.
                      x-kubernetes-preserve-unknown-fields: true
                    jsonText:
                      description: Binds the JSON value that this text encodes.
                      maxLength: 1048576
                      type: string
                    kvNamespaceID:
                      description: Binds the KV namespace with this Cloudflare ID.
                      maxLength: 256
                      minLength: 1
                      type: string
                    kvNamespaceRef:
                      description: Binds the KVNamespace with this name in the same
                        namespace.
                      properties:
                        name:
                          description: Name of the KVNamespace.
                          maxLength: 253
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                    name:
                      description: The name under which the code sees the binding,
                        such as `env.NAME`.
                      maxLength: 4096
                      minLength: 1
                      type: string
                    plainText:
                      description: Binds a string, which may be empty.
                      type: string
                    queueName:
                      description: Binds the queue with this name in Cloudflare, to
                        send messages to it.
                      maxLength: 256
                      minLength: 1
                      type: string
                    queueRef:
                      description: Binds the Queue with this name in the same namespace.
                      properties:
                        name:
                          description: Name of the Queue.
                          maxLength: 253
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                    r2BucketName:
                      description: Binds the R2 bucket with this name in Cloudflare.
                      maxLength: 256
                      minLength: 1
                      type: string
                    r2BucketRef:
                      description: Binds the R2Bucket with this name in the same namespace.
                      properties:
                        name:
                          description: Name of the R2Bucket.
                          maxLength: 253
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                    r2Jurisdiction:
                      description: The jurisdiction of the bucket in `r2BucketName`.
                      enum:
                      - default
                      - eu
                      - us
                      - fedramp
                      - fedramp-high
                      type: string
                    raw:
                      description: 'Any other binding, as Cloudflare''s API writes
                        it, such as `{type: vectorize, index_name: docs}`. It must
                        not contain a secret. For the type `secret_key`, add a `secretKeyRef`
                        with the key in base64.'
                      maxProperties: 256
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    secretKeyRef:
                      description: Binds a value from a Secret in the same namespace.
                        kflare uploads the Worker again when the value changes.
                      properties:
                        key:
                          description: The key that holds the value, which must be
                            UTF-8 text.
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
                    service:
                      description: Binds another Worker of the account.
                      properties:
                        entrypoint:
                          description: The exported class to call, instead of the
                            default export.
                          maxLength: 256
                          minLength: 1
                          type: string
                        name:
                          description: Name of the Worker in Cloudflare.
                          maxLength: 255
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                  required:
                  - name
                  type: object
                  x-kubernetes-validations:
                  - message: 'bindings: set exactly one of plainText, json, secretKeyRef,
                      kvNamespaceRef, kvNamespaceID, r2BucketRef, r2BucketName, d1DatabaseRef,
                      d1DatabaseID, queueRef, queueName, service, durableObject, raw
                      and jsonText, which can hold null'
                    rule: 'size(dyn(self)) == 2 + (has(self.r2Jurisdiction) ? 1 :
                      0) + (has(self.raw) && has(self.secretKeyRef) ? 1 : 0)'
                  - message: 'r2Jurisdiction: applies only to r2BucketName; remove
                      it'
                    rule: '!has(self.r2Jurisdiction) || has(self.r2BucketName)'
                maxItems: 10000
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              compatibilityDate:
                description: The version of the Workers runtime's behaviour, as YYYY-MM-DD.
                  A new Worker without one gets the oldest.
                maxLength: 10
                pattern: ^[0-9]{4}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])$
                type: string
                x-kubernetes-validations:
                - message: 'compatibilityDate: must be a date as YYYY-MM-DD, such
                    as 2025-09-01'
                  rule: self.matches("^[0-9]{4}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])$")
              compatibilityFlags:
                description: Flags that turn single runtime features on or off, such
                  as `nodejs_compat`.
                items:
                  maxLength: 256
                  minLength: 1
                  type: string
                maxItems: 1000
                type: array
                x-kubernetes-list-type: atomic
              crons:
                description: 'Cron triggers in UTC, such as `*/5 * * * *`. They call
                  the Worker''s `scheduled` handler. An empty list removes all triggers.
                  Write weekdays as names, such as `MON-FRI`: unlike in a CronJob,
                  1 is Sunday, 7 is Saturday, and 0 is refused.'
                items:
                  maxLength: 1024
                  pattern: ^ *\S+( +\S+){4} *$
                  type: string
                  x-kubernetes-validations:
                  - message: 'crons: must be five fields separated by spaces, such
                      as 0 0 * * *'
                    rule: self.matches("^ *\\S+( +\\S+){4} *$")
                maxItems: 1000
                type: array
                x-kubernetes-list-type: set
              format:
                default: module
                description: '`module` for code with `export default`, `serviceWorker`
                  for code with `addEventListener`, or `assets` for an adopted Worker
                  that has static assets and no code.'
                enum:
                - module
                - serviceWorker
                - assets
                type: string
              logpush:
                description: Whether the account's Logpush jobs receive the Worker's
                  trace events. If unset, the Worker keeps its setting.
                type: boolean
              mainModule:
                description: The path of the main module, which ends in `.py` for
                  Python. Defaults to its key if there are `modules`, and otherwise
                  to `worker.js`.
                maxLength: 4096
                minLength: 1
                type: string
              migrations:
                description: Durable Object migrations, oldest first, as in Wrangler's
                  configuration. An upload applies those after the Worker's current
                  tag, which must be in the list. If unset, the Worker keeps its classes.
                items:
                  properties:
                    deletedClasses:
                      description: The classes to delete. **This destroys the data
                        of all their objects.**
                      items:
                        maxLength: 4096
                        minLength: 1
                        type: string
                      maxItems: 1000
                      type: array
                      x-kubernetes-list-type: atomic
                    newClasses:
                      description: The classes to create with key-value storage.
                      items:
                        maxLength: 4096
                        minLength: 1
                        type: string
                      maxItems: 1000
                      type: array
                      x-kubernetes-list-type: atomic
                    newSqliteClasses:
                      description: The classes to create with SQLite storage.
                      items:
                        maxLength: 4096
                        minLength: 1
                        type: string
                      maxItems: 1000
                      type: array
                      x-kubernetes-list-type: atomic
                    renamedClasses:
                      description: The classes to rename, which keep their data.
                      items:
                        properties:
                          from:
                            description: The old name.
                            maxLength: 4096
                            minLength: 1
                            type: string
                          to:
                            description: The new name.
                            maxLength: 4096
                            minLength: 1
                            type: string
                        required:
                        - from
                        - to
                        type: object
                      maxItems: 1000
                      type: array
                      x-kubernetes-list-type: atomic
                    tag:
                      description: A unique name for the migration, such as `v1`.
                      maxLength: 4096
                      minLength: 1
                      type: string
                    transferredClasses:
                      description: The classes to take from other Workers, with their
                        data.
                      items:
                        properties:
                          from:
                            description: The name of the class there.
                            maxLength: 4096
                            minLength: 1
                            type: string
                          fromScript:
                            description: The other Worker. No other namespace may
                              manage it.
                            maxLength: 255
                            pattern: ^[a-z0-9_][a-z0-9_-]*$
                            type: string
                          to:
                            description: Its name in this Worker.
                            maxLength: 4096
                            minLength: 1
                            type: string
                        required:
                        - from
                        - fromScript
                        - to
                        type: object
                      maxItems: 1000
                      type: array
                      x-kubernetes-list-type: atomic
                  required:
                  - tag
                  type: object
                maxItems: 1000
                type: array
                x-kubernetes-list-type: atomic
              modules:
                description: Further modules that the code imports, from the `data`
                  or `binaryData` of the same ConfigMap.
                items:
                  properties:
                    key:
                      description: The ConfigMap key that holds the module.
                      maxLength: 253
                      pattern: ^[-._a-zA-Z0-9]+$
                      type: string
                    name:
                      description: The path under which the module is imported, such
                        as `lib/math.js`. Defaults to the key.
                      maxLength: 4096
                      minLength: 1
                      type: string
                    type:
                      description: 'Defaults by extension: `esm` for `.js` and `.mjs`,
                        `commonjs` for `.cjs`, `wasm` for `.wasm`, `data` for `.bin`,
                        and otherwise `text`.'
                      enum:
                      - esm
                      - commonjs
                      - wasm
                      - text
                      - data
                      - sourceMap
                      - python
                      - pythonRequirement
                      type: string
                  required:
                  - key
                  type: object
                maxItems: 10000
                type: array
                x-kubernetes-list-map-keys:
                - key
                x-kubernetes-list-type: map
              name:
                description: 'Name of the Worker, unique in the account: lowercase
                  letters, digits, `_` and `-`.'
                maxLength: 255
                pattern: ^[a-z0-9_][a-z0-9_-]*$
                type: string
                x-kubernetes-validations:
                - message: 'name: is immutable; delete and recreate the resource to
                    change it. That deletes its object in Cloudflare, which also deletes
                    its routes, its custom domains, its Durable Objects and any secrets
                    that were set outside kflare. To keep the object, first set the
                    annotation kflare.dev/deletion-policy: retain'
                  rule: self == oldSelf
                - message: 'name: must be lowercase letters, digits, _ and -, not
                    starting with -'
                  rule: self.matches("^[a-z0-9_][a-z0-9_-]*$")
              observability:
                description: Settings of Workers Logs. The Worker keeps those that
                  are not set here, such as its traces.
                properties:
                  enabled:
                    description: Whether Cloudflare stores the Worker's logs.
                    type: boolean
                  logs:
                    description: Settings for logs alone, which take precedence. One
                      that is unset or removed keeps its value.
                    properties:
                      destinations:
                        description: The names of the account's destinations that
                          receive the logs.
                        items:
                          maxLength: 256
                          minLength: 1
                          type: string
                        maxItems: 100
                        type: array
                        x-kubernetes-list-type: atomic
                      enabled:
                        description: Whether logs are collected. A new Worker follows
                          `observability.enabled`.
                        type: boolean
                      headSamplingRate:
                        description: The share of requests that are logged, where
                          1 is all.
                        maximum: 1
                        minimum: 0
                        type: number
                      invocationLogs:
                        description: Whether each invocation is logged, besides what
                          the code logs. On for a new Worker.
                        type: boolean
                      persist:
                        description: Whether Cloudflare stores the logs, besides sending
                          them to `destinations`. On for a new Worker.
                        type: boolean
                    type: object
                  samplingPercent:
                    description: The percentage of requests that are logged. A new
                      Worker logs all.
                    format: int32
                    maximum: 100
                    minimum: 0
                    type: integer
                required:
                - enabled
                type: object
              previewsEnabled:
                description: Whether each version of the Worker is public at a preview
                  URL on `workers.dev`. If unset, kflare leaves that alone.
                type: boolean
              queueConsumers:
                description: All queues whose messages go to the Worker's `queue`
                  handler. If this has never been set, kflare leaves the Worker's
                  consumers alone. A setting that an entry omits keeps its value.
                items:
                  properties:
                    batchSize:
                      description: The most messages in one batch.
                      format: int32
                      maximum: 2147483647
                      minimum: 0
                      type: integer
                    deadLetterQueue:
                      description: The same by its name in Cloudflare. If it is empty,
                        such messages are discarded.
                      maxLength: 256
                      type: string
                    deadLetterQueueRef:
                      description: The Queue for messages that keep failing.
                      properties:
                        name:
                          description: Name of the Queue.
                          maxLength: 253
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                    maxConcurrency:
                      description: The most concurrent invocations. With 0, Cloudflare
                        chooses.
                      format: int32
                      maximum: 2147483647
                      minimum: 0
                      type: integer
                    maxRetries:
                      description: How often a failed message is retried.
                      format: int32
                      maximum: 2147483647
                      minimum: 0
                      type: integer
                    maxWaitTimeMs:
                      description: The milliseconds to wait for a batch to fill.
                      format: int32
                      maximum: 2147483647
                      minimum: 0
                      type: integer
                    queueRef:
                      description: The Queue in the same namespace.
                      properties:
                        name:
                          description: Name of the Queue.
                          maxLength: 253
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                    retryDelay:
                      description: The seconds before a retry.
                      format: int32
                      maximum: 2147483647
                      minimum: 0
                      type: integer
                  required:
                  - queueRef
                  type: object
                  x-kubernetes-validations:
                  - message: 'deadLetterQueue: set only one of deadLetterQueue and
                      deadLetterQueueRef'
                    rule: '!has(self.deadLetterQueueRef) || !has(self.deadLetterQueue)'
                maxItems: 10000
                type: array
                x-kubernetes-list-type: atomic
              script:
                description: The Worker's JavaScript code. kflare does not bundle
                  or compile it.
                minLength: 1
                type: string
              scriptConfigMapRef:
                description: A ConfigMap in the same namespace that holds the code.
                  kflare uploads the Worker again when the code changes.
                properties:
                  key:
                    description: The key that holds the code, or the main module if
                      there are several.
                    maxLength: 253
                    minLength: 1
                    type: string
                  name:
                    description: Name of the ConfigMap.
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - key
                - name
                type: object
              workersDev:
                description: Whether the Worker is public at its `workers.dev` address.
                  If unset, kflare leaves that alone. Preview URLs follow `previewsEnabled`,
                  not this field.
                type: boolean
            required:
            - accountRef
            - name
            type: object
            x-kubernetes-validations:
            - message: 'script: set exactly one of script and scriptConfigMapRef'
              rule: self.format == 'assets' || has(self.script) != has(self.scriptConfigMapRef)
            - message: 'format: assets is for a Worker without code; remove it, which
                keeps the static assets'
              rule: self.format != 'assets' || !(has(self.script) || has(self.scriptConfigMapRef))
            - message: 'modules: are read from the script''s ConfigMap; set scriptConfigMapRef
                and use the format module'
              rule: '!has(self.modules) || size(self.modules) == 0 || (has(self.scriptConfigMapRef)
                && (self.format == ''module'' || self.modules.all(m, has(m.type) &&
                m.type in [''sourceMap'', ''wasm'', ''text'', ''data''])))'
          status:
            default:
              observedGeneration: -1
            description: The observed state of the WorkerScript.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedCode:
                description: A short hash and the size of the code that kflare last
                  uploaded.
                type: string
              appliedFields:
                description: The optional spec fields that kflare has written to Cloudflare.
                  If one is removed from the spec, kflare resets it.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              appliedHash:
                description: A hash of everything that kflare last uploaded.
                type: string
              appliedReferences:
                description: The resources that the last upload binds, as `Kind/name`.
                  Their deletion waits until an upload without them succeeds.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              appliedSecrets:
                additionalProperties:
                  type: string
                description: The secret bindings that kflare last uploaded, each with
                  a hash of its value that is keyed with the Secret's UID.
                type: object
              cloudflareMetadata:
                description: The Worker as last seen in Cloudflare.
                properties:
                  createdOn:
                    description: The time at which the Worker was created.
                    type: string
                  etag:
                    description: Cloudflare's hash of the code.
                    type: string
                  modifiedOn:
                    description: The time of kflare's last upload. A later time in
                      Cloudflare is drift.
                    type: string
                  scriptName:
                    description: Name of the Worker.
                    type: string
                type: object
              conditions:
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/zone.toml (sha256 940501bc2e4a86d63af37317780e4e4ff9ddebda1358c45b92dd39f7c004e81d)
      by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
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
        description: A Zone is a domain whose DNS is served by Cloudflare. kflare
          creates the zone or adopts an existing one. `Ready` is true when the zone
          matches the spec. The `CF Status` column is `pending` until the registrar
          delegates the domain to Cloudflare's name servers, and `active` after that.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`Zone`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the Zone.
            properties:
              accountRef:
                description: Reference to the CloudflareAccount that the zone belongs
                  to.
                properties:
                  name:
                    description: Name of the CloudflareAccount.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare, which
                        also deletes everything in the zone, including settings, certificates
                        and products that kflare has no kind for. To keep the object,
                        first set the annotation kflare.dev/deletion-policy: retain'
                      rule: self == oldSelf
                required:
                - name
                type: object
              allowedReferences:
                description: Lets DNSRecords, WorkerRoutes, custom domains and EmailRoutingRules
                  in other namespaces use this Zone through `zoneRef.namespace`. One
                  entry must allow both their namespace and their hostname. The entries
                  also admit the hostnames of AccessApplications. If unset, only the
                  Zone's own namespace can use it.
                items:
                  properties:
                    hostnames:
                      description: The hostnames that these namespaces may use, in
                        full. `*.team.example.com` covers every name below `team.example.com`,
                        but not that name itself.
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
                      description: 'The namespaces that may use the hostnames: those
                        listed in `names` or matching `selector`.'
                      properties:
                        from:
                          description: '`All` allows every namespace. `Selector` requires
                            `selector`, and can be omitted.'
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
                          description: Label selector for the allowed namespaces.
                            Both `matchLabels` and `matchExpressions` must match.
                            An empty selector matches every namespace.
                          properties:
                            matchExpressions:
                              description: Label selector requirements. A namespace
                                must meet all of them.
                              items:
                                properties:
                                  key:
                                    description: Label key that the requirement applies
                                      to.
                                    maxLength: 317
                                    minLength: 1
                                    type: string
                                  operator:
                                    description: Operator that relates the label to
                                      `values`.
                                    enum:
                                    - In
                                    - NotIn
                                    - Exists
                                    - DoesNotExist
                                    type: string
                                  values:
                                    description: Label values. Required for `In` and
                                      `NotIn`, and must be empty otherwise.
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
                                - message: 'values: must not be empty for In and NotIn,
                                    and must be empty for Exists and DoesNotExist'
                                  rule: 'self.operator in [''In'', ''NotIn''] ? (has(self.values)
                                    && size(self.values) > 0) : (!has(self.values)
                                    || size(self.values) == 0)'
                              maxItems: 64
                              type: array
                              x-kubernetes-list-type: atomic
                            matchLabels:
                              additionalProperties:
                                maxLength: 63
                                type: string
                              description: Labels that a namespace must have, with
                                these values.
                              maxProperties: 64
                              type: object
                          type: object
                      type: object
                      x-kubernetes-validations:
                      - message: 'namespaces: must have names or selector; set one
                          of them, or set from: All'
                        rule: has(self.from) || has(self.names) || has(self.selector)
                      - message: 'from: Selector needs selector, and All allows neither
                          names nor selector; correct or omit from'
                        rule: '!has(self.from) || (self.from == ''All'' ? !has(self.names)
                          && !has(self.selector) : has(self.selector))'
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
                - message: 'name: is immutable; delete and recreate the resource to
                    change it. That deletes its object in Cloudflare, which also deletes
                    everything in the zone, including settings, certificates and products
                    that kflare has no kind for. To keep the object, first set the
                    annotation kflare.dev/deletion-policy: retain'
                  rule: self == oldSelf
                - message: 'name: must be a domain such as example.com; use at least
                    two dot-separated labels of letters, digits and inner hyphens,
                    and a last label that is not numeric'
                  rule: self.matches('^([^\\x00-\\x2F\\x3A-\\x40\\x5B-\\x60\\x7B-\\x7F]([^\\x00-\\x2C\\x2E\\x2F\\x3A-\\x40\\x5B-\\x60\\x7B-\\x7F]*[^\\x00-\\x2F\\x3A-\\x40\\x5B-\\x60\\x7B-\\x7F])?\\.)+[^\\x00-\\x40\\x5B-\\x60\\x7B-\\x7F]([^\\x00-\\x2C\\x2E\\x2F\\x3A-\\x40\\x5B-\\x60\\x7B-\\x7F]*[^\\x00-\\x2F\\x3A-\\x40\\x5B-\\x60\\x7B-\\x7F])\\.?$')
              plan:
                description: Cloudflare plan of the zone. Setting or changing it affects
                  your Cloudflare bill. If unset, kflare leaves the current plan unchanged,
                  even if the field was set earlier.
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
                default: full
                description: DNS setup of the zone. With `full`, Cloudflare serves
                  the domain's DNS. With `partial`, another provider serves it and
                  points individual hosts to Cloudflare with CNAME records. With `secondary`,
                  Cloudflare transfers the records from your primary name server.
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
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedFields:
                description: The optional spec fields that kflare has written to Cloudflare.
                  If one is removed from the spec, kflare resets it.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              cloudflareMetadata:
                description: Details of the zone as reported by Cloudflare.
                properties:
                  nameServers:
                    description: Cloudflare name servers to configure at the domain's
                      registrar.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  pendingPlan:
                    description: Plan that the zone is switching to. Set only while
                      a plan change is pending.
                    type: string
                  plan:
                    description: Current plan of the zone.
                    type: string
                  status:
                    description: 'Status of the zone in Cloudflare: `initializing`,
                      `pending`, `active` or `moved`.'
                    type: string
                  zoneID:
                    description: ID of the zone.
                    type: string
                type: object
              conditions:
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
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
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/zone_settings.toml (sha256 170f2ca7efdb37aa14f2147bb9bf4cb87b2f8f7cbce364987b6399db7e166ba3)
      by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: zonesettings.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: ZoneSettings
    listKind: ZoneSettingsList
    plural: zonesettings
    shortNames:
    - cfsettings
    singular: zonesetting
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.dnssec.status
      name: DNSSEC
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
        description: A ZoneSettings manages the settings of a zone that its spec names,
          including DNSSEC. A drift check makes one request for each of them.
        properties:
          apiVersion:
            description: '`kflare.dev/v1alpha1`.'
            type: string
          kind:
            description: '`ZoneSettings`.'
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the ZoneSettings.
            properties:
              aegis:
                description: Dedicated addresses for connections to the origin. Needs
                  an Enterprise plan.
                properties:
                  enabled:
                    description: Uses them.
                    type: boolean
                  poolID:
                    description: ID of the address pool.
                    maxLength: 128
                    type: string
                type: object
              alwaysOnline:
                description: Serves archived pages while the origin is down.
                type: boolean
              alwaysUseHTTPS:
                description: Redirects every HTTP request to HTTPS.
                type: boolean
              automaticHTTPSRewrites:
                description: Rewrites links in pages from HTTP to HTTPS where that
                  works.
                type: boolean
              automaticPlatformOptimization:
                description: Caches the pages of a WordPress site. Needs a subscription
                  or a paid plan.
                properties:
                  cacheByDeviceType:
                    description: Caches a copy for each type of device.
                    type: boolean
                  cf:
                    description: Whether the site is proxied.
                    type: boolean
                  enabled:
                    description: Turns it on.
                    type: boolean
                  hostnames:
                    description: The hosts that it applies to.
                    items:
                      maxLength: 253
                      type: string
                    maxItems: 100
                    type: array
                    x-kubernetes-list-type: set
                  wordpress:
                    description: Whether the site runs WordPress.
                    type: boolean
                  wpPlugin:
                    description: Whether Cloudflare's plugin is installed.
                    type: boolean
                type: object
              browserCacheTTL:
                description: How long browsers cache files, in seconds. 0 keeps the
                  origin's headers.
                format: int32
                maximum: 31536000
                minimum: 0
                type: integer
              browserCheck:
                description: Blocks requests with headers that are typical of abuse.
                type: boolean
              cacheLevel:
                description: How query strings affect caching.
                enum:
                - aggressive
                - basic
                - simplified
                type: string
              challengeTTL:
                description: How long a solved challenge lasts, in seconds.
                enum:
                - 300
                - 900
                - 1800
                - 2700
                - 3600
                - 7200
                - 10800
                - 14400
                - 28800
                - 57600
                - 86400
                - 604800
                - 2592000
                - 31536000
                format: int64
                type: integer
              chinaNetworkEnabled:
                description: Serves the zone from the China Network. Needs an Enterprise
                  plan.
                type: boolean
              ciphers:
                description: The cipher suites offered to visitors. An empty list
                  selects the default. Needs Advanced Certificate Manager.
                items:
                  maxLength: 128
                  type: string
                maxItems: 100
                type: array
                x-kubernetes-list-type: set
              contentConverter:
                description: Converts pages to Markdown for clients that ask for it.
                type: boolean
              developmentMode:
                description: Bypasses the cache. Cloudflare turns it off after three
                  hours, and kflare then turns it on again.
                type: boolean
              dns:
                description: The DNS settings of the zone.
                properties:
                  flattenAllCNAMEs:
                    description: Flattens every CNAME, not only the one at the apex.
                      Needs a paid plan.
                    type: boolean
                  internalDNS:
                    description: Settings of an internal zone.
                    properties:
                      referenceZoneID:
                        description: ID of the zone to fall back to.
                        maxLength: 32
                        type: string
                    type: object
                  multiProvider:
                    description: Lets the zone have name servers of other providers
                      too.
                    type: boolean
                  nameservers:
                    description: The name servers. After a change, update them at
                      the registrar.
                    properties:
                      nameserverSetID:
                        description: ID of the set, for the type `custom`.
                        maxLength: 64
                        type: string
                      nsSet:
                        description: The number of the account's or tenant's set.
                        format: int32
                        maximum: 5
                        minimum: 1
                        type: integer
                      type:
                        description: Their type.
                        enum:
                        - cloudflare.standard
                        - cloudflare.standard.random
                        - cloudflare.advanced
                        - custom
                        - custom.account
                        - custom.tenant
                        - custom.zone
                        type: string
                    required:
                    - type
                    type: object
                  nsTTL:
                    description: The TTL of the NS records, in seconds.
                    format: int32
                    maximum: 86400
                    minimum: 30
                    type: integer
                  secondaryOverrides:
                    description: Lets a secondary zone have proxied records.
                    type: boolean
                  soa:
                    description: The SOA record. Times are in seconds. Needs an Enterprise
                      plan.
                    properties:
                      expire:
                        description: How long they serve the zone without one.
                        format: int32
                        maximum: 2419200
                        minimum: 86400
                        type: integer
                      minTTL:
                        description: The TTL of negative answers.
                        format: int32
                        maximum: 86400
                        minimum: 60
                        type: integer
                      mname:
                        description: The primary name server.
                        maxLength: 253
                        type: string
                      refresh:
                        description: How often secondaries check for changes.
                        format: int32
                        maximum: 86400
                        minimum: 600
                        type: integer
                      retry:
                        description: How soon they repeat a failed check.
                        format: int32
                        maximum: 86400
                        minimum: 600
                        type: integer
                      rname:
                        description: The administrator's address, written as a domain
                          name.
                        maxLength: 253
                        type: string
                      ttl:
                        description: The TTL of the record.
                        format: int32
                        maximum: 86400
                        minimum: 300
                        type: integer
                    type: object
                  zoneMode:
                    description: Whether the zone uses DNS, the CDN or both.
                    enum:
                    - standard
                    - cdn_only
                    - dns_only
                    type: string
                type: object
              dnssec:
                description: DNSSEC. The DS record for the registrar appears in `status.dnssec`.
                properties:
                  multiSigner:
                    description: Lets other providers sign the zone too.
                    type: boolean
                  presigned:
                    description: Serves the signatures of a secondary zone's primary.
                    type: boolean
                  status:
                    description: Whether the zone is signed.
                    enum:
                    - active
                    - disabled
                    type: string
                  useNSEC3:
                    description: Uses NSEC3.
                    type: boolean
                type: object
              earlyHints:
                description: Sends 103 responses with cached `Link` headers.
                type: boolean
              ech:
                description: Offers Encrypted Client Hello, which hides the hostname
                  in the TLS handshake.
                type: boolean
              emailObfuscation:
                description: Hides email addresses in pages from bots.
                type: boolean
              fonts:
                description: Serves Google Fonts from the site's own host.
                type: boolean
              h2Prioritization:
                description: Reorders HTTP/2 responses. Needs a paid plan.
                enum:
                - "on"
                - "off"
                - custom
                type: string
              hotlinkProtection:
                description: Keeps other sites from embedding images.
                type: boolean
              http2:
                description: Offers HTTP/2. A Free zone cannot turn it off.
                type: boolean
              http3:
                description: Offers HTTP/3.
                type: boolean
              imageResizing:
                description: Transforms images on request. `open` accepts any source.
                enum:
                - "on"
                - "off"
                - open
                type: string
              ipGeolocation:
                description: Sends the visitor's country to the origin.
                type: boolean
              ipv6:
                description: Serves proxied hosts over IPv6.
                type: boolean
              maxUpload:
                description: The largest request body, in megabytes. The plan limits
                  it.
                format: int32
                maximum: 5000
                minimum: 100
                type: integer
              minTLSVersion:
                description: The oldest TLS version that visitors may use. Quote the
                  value.
                enum:
                - "1.0"
                - "1.1"
                - "1.2"
                - "1.3"
                type: string
              nel:
                description: Network Error Logging.
                properties:
                  enabled:
                    description: Asks browsers to report network errors.
                    type: boolean
                type: object
              opportunisticEncryption:
                description: Lets browsers fetch HTTP URLs over TLS.
                type: boolean
              opportunisticOnion:
                description: Offers an onion service to Tor users.
                type: boolean
              originErrorPagePassThru:
                description: Shows the origin's own 502 and 504 pages. Needs an Enterprise
                  plan.
                type: boolean
              originH2MaxStreams:
                description: The most concurrent requests on one HTTP/2 connection
                  to the origin.
                format: int32
                maximum: 1000
                minimum: 1
                type: integer
              originMaxHTTPVersion:
                description: The newest HTTP version used with the origin. Quote the
                  value.
                enum:
                - "1"
                - "2"
                type: string
              polish:
                description: Compresses images. Needs a paid plan.
                enum:
                - "off"
                - lossless
                - lossy
                type: string
              preRender:
                description: Serves rendered pages to crawlers.
                type: boolean
              prefetchPreload:
                description: Prefetches the URLs that responses name. Needs an Enterprise
                  plan.
                type: boolean
              proxyReadTimeout:
                description: How long Cloudflare waits for data from the origin, in
                  seconds. Needs an Enterprise plan.
                format: int32
                maximum: 6000
                minimum: 1
                type: integer
              pseudoIPv4:
                description: Gives the origin an IPv4 address for IPv6 visitors.
                enum:
                - "off"
                - add_header
                - overwrite_header
                type: string
              redirectsForAITraining:
                description: Redirects AI training crawlers to each page's canonical
                  URL.
                type: boolean
              replaceInsecureJS:
                description: Replaces links to compromised JavaScript libraries.
                type: boolean
              rocketLoader:
                description: Defers scripts until the page is rendered.
                type: boolean
              searchForAgents:
                description: Offers a search endpoint to AI agents.
                type: boolean
              securityHeader:
                description: Security headers of responses.
                properties:
                  strictTransportSecurity:
                    description: HTTP Strict Transport Security (HSTS).
                    properties:
                      enabled:
                        description: Sends the header.
                        type: boolean
                      includeSubdomains:
                        description: Applies it to every subdomain.
                        type: boolean
                      maxAge:
                        description: How long browsers remember it, in seconds.
                        format: int32
                        maximum: 2147483647
                        minimum: 0
                        type: integer
                      nosniff:
                        description: 'Also sends `X-Content-Type-Options: nosniff`.'
                        type: boolean
                      preload:
                        description: Permits browsers to preload it.
                        type: boolean
                    type: object
                type: object
              securityLevel:
                description: Whether visitors are challenged. `low`, `medium` and
                  `high` have had no effect since March 2025. If this is set, kflare
                  also reverts Under Attack mode from the dashboard.
                enum:
                - "off"
                - essentially_off
                - low
                - medium
                - high
                - under_attack
                type: string
              sortQueryStringForCache:
                description: Ignores the order of query parameters when caching. Needs
                  an Enterprise plan.
                type: boolean
              speedBrain:
                description: Lets browsers prefetch the pages that a visitor is likely
                  to open.
                type: boolean
              ssl:
                description: How Cloudflare connects to the origin. `strict` uses
                  TLS and verifies the certificate. Writing it ends the automatic
                  mode.
                enum:
                - "off"
                - flexible
                - full
                - strict
                type: string
              sslAutomaticMode:
                description: With `auto`, Cloudflare raises `ssl` by itself when the
                  origin allows it.
                enum:
                - auto
                - custom
                type: string
              sslRecommender:
                description: Asks Cloudflare for mails that recommend an SSL mode.
                type: boolean
              tls13:
                description: Offers TLS 1.3. For the API's `zrt`, also set `zeroRTT`.
                type: boolean
              tlsClientAuth:
                description: Presents a client certificate to the origin (Authenticated
                  Origin Pulls).
                type: boolean
              transformations:
                description: Transforms images and videos on request. `open` accepts
                  any source.
                enum:
                - "on"
                - "off"
                - open
                type: string
              transformationsAllowedOrigins:
                description: The sources that `transformations` accepts, separated
                  by commas.
                maxLength: 4096
                type: string
              trueClientIPHeader:
                description: Sends the `True-Client-IP` header to the origin. Needs
                  an Enterprise plan.
                type: boolean
              universalSSL:
                description: Cloudflare's free certificates.
                properties:
                  enabled:
                    description: Issues them. Without them or another certificate,
                      HTTPS stops working.
                    type: boolean
                type: object
              webmcpEnabled:
                description: Adds the WebMCP script to pages.
                type: boolean
              webmcpPacks:
                description: The tool packs of that script. Empty selects the default.
                maxLength: 4096
                type: string
              webp:
                description: Lets `polish` convert images to WebP. Needs a paid plan.
                type: boolean
              websockets:
                description: Allows WebSocket connections to the origin.
                type: boolean
              zeroRTT:
                description: Resumes TLS 1.3 sessions without a round trip.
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
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it. That deletes its object in Cloudflare. To keep
                        the object, first set the annotation kflare.dev/deletion-policy:
                        retain'
                      rule: self == oldSelf
                required:
                - name
                type: object
            required:
            - zoneRef
            type: object
            x-kubernetes-validations:
            - message: 'ssl: Cloudflare chooses it while sslAutomaticMode is auto;
                remove one of the two'
              rule: '!has(self.ssl) || !has(self.sslAutomaticMode) || self.sslAutomaticMode
                != ''auto'''
            - message: 'zeroRTT: it needs TLS 1.3; set tls13 to true, or zeroRTT to
                false'
              rule: '!has(self.zeroRTT) || !self.zeroRTT || !has(self.tls13) || self.tls13'
          status:
            default:
              observedGeneration: -1
            description: The observed state of the ZoneSettings.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it.
                  By default, deleting this resource keeps an adopted object.
                type: string
              appliedFields:
                description: The optional spec fields that kflare has written to Cloudflare.
                  If one is removed from the spec, kflare resets it.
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
                description: The `Ready` condition, which reports whether Cloudflare
                  is in sync with the spec, and the `Stalled` condition while a failure
                  needs your action.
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
                      description: 'The condition type: `Ready` or `Stalled`.'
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
              dnssec:
                description: The state of DNSSEC and the values for the registrar,
                  if the spec has `dnssec`.
                properties:
                  algorithm:
                    description: Its algorithm.
                    type: string
                  digest:
                    description: Its digest.
                    type: string
                  digestType:
                    description: Its digest type.
                    type: string
                  ds:
                    description: The whole DS record.
                    type: string
                  flags:
                    description: The flags of the key.
                    format: int64
                    type: integer
                  keyTag:
                    description: Its key tag.
                    format: int64
                    type: integer
                  publicKey:
                    description: The public key.
                    type: string
                  status:
                    description: '`active`, `disabled` or `error`, or `pending` or
                      `pending-disabled` until the registrar has followed.'
                    type: string
                type: object
              observedGeneration:
                description: The generation that this status describes, or -1 until
                  kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare
                  uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: v1
kind: Namespace
metadata:
  name: kflare-system
  labels:
    pod-security.kubernetes.io/enforce: restricted
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: "kflare"
  namespace: "kflare-system"
  labels:
    app.kubernetes.io/name: "kflare"
    app.kubernetes.io/instance: "kflare"
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/component: controller
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: "kflare-cloudflared-config"
  namespace: "kflare-system"
  labels:
    app.kubernetes.io/name: "kflare"
    app.kubernetes.io/instance: "kflare"
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/component: controller
data:
  config.json: |
    {"podSecurityContext":{"runAsNonRoot":true,"runAsUser":65532,"seccompProfile":{"type":"RuntimeDefault"}},"resources":{"requests":{"cpu":"10m","memory":"32Mi"}},"securityContext":{"allowPrivilegeEscalation":false,"capabilities":{"drop":["ALL"]},"readOnlyRootFilesystem":true}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: kflare-manager
rules:
  - apiGroups:
    - kflare.dev
    resources:
    - cloudflareaccounts
    - accessidentityproviders
    - accessservicetokens
    - accessgroups
    - accesspolicies
    - d1databases
    - dnspublishers
    - emailroutingaddresses
    - iplists
    - kvnamespaces
    - queues
    - r2buckets
    - pagesprojects
    - tunnels
    - tunnelconfigurations
    - tunnelhostnameroutes
    - turnstilewidgets
    - virtualnetworks
    - tunnelroutes
    - workerscripts
    - zones
    - accessapplications
    - apitokens
    - botmanagements
    - bulkredirectlists
    - bulkredirectrules
    - cacheresponserules
    - cacherules
    - compressionrules
    - configurationrules
    - customerrorrules
    - dnsrecords
    - emailroutings
    - emailroutingrules
    - logfieldsrules
    - managedrulesets
    - managedrulesetexceptions
    - managedtransforms
    - originrules
    - pagesdomains
    - r2customdomains
    - ratelimitrules
    - redirectrules
    - transformrules
    - wafcustomrules
    - workercustomdomains
    - workerroutes
    - zonesettings
    verbs:
    - list
    - watch
  - apiGroups:
    - kflare.dev
    resources:
    - cloudflareaccounts
    - accessidentityproviders
    - accessservicetokens
    - accessgroups
    - accesspolicies
    - d1databases
    - emailroutingaddresses
    - iplists
    - kvnamespaces
    - queues
    - r2buckets
    - pagesprojects
    - tunnels
    - tunnelconfigurations
    - tunnelhostnameroutes
    - turnstilewidgets
    - virtualnetworks
    - tunnelroutes
    - workerscripts
    - zones
    - accessapplications
    - apitokens
    - botmanagements
    - bulkredirectlists
    - bulkredirectrules
    - cacheresponserules
    - cacherules
    - compressionrules
    - configurationrules
    - customerrorrules
    - dnsrecords
    - emailroutings
    - emailroutingrules
    - logfieldsrules
    - managedrulesets
    - managedrulesetexceptions
    - managedtransforms
    - originrules
    - pagesdomains
    - r2customdomains
    - ratelimitrules
    - redirectrules
    - transformrules
    - wafcustomrules
    - workercustomdomains
    - workerroutes
    - zonesettings
    verbs:
    - patch
  - apiGroups:
    - kflare.dev
    resources:
    - cloudflareaccounts/status
    - accessidentityproviders/status
    - accessservicetokens/status
    - accessgroups/status
    - accesspolicies/status
    - d1databases/status
    - dnspublishers/status
    - emailroutingaddresses/status
    - iplists/status
    - kvnamespaces/status
    - queues/status
    - r2buckets/status
    - pagesprojects/status
    - tunnels/status
    - tunnelconfigurations/status
    - tunnelhostnameroutes/status
    - turnstilewidgets/status
    - virtualnetworks/status
    - tunnelroutes/status
    - workerscripts/status
    - zones/status
    - accessapplications/status
    - apitokens/status
    - botmanagements/status
    - bulkredirectlists/status
    - bulkredirectrules/status
    - cacheresponserules/status
    - cacherules/status
    - compressionrules/status
    - configurationrules/status
    - customerrorrules/status
    - dnsrecords/status
    - emailroutings/status
    - emailroutingrules/status
    - logfieldsrules/status
    - managedrulesets/status
    - managedrulesetexceptions/status
    - managedtransforms/status
    - originrules/status
    - pagesdomains/status
    - r2customdomains/status
    - ratelimitrules/status
    - redirectrules/status
    - transformrules/status
    - wafcustomrules/status
    - workercustomdomains/status
    - workerroutes/status
    - zonesettings/status
    verbs:
    - patch
  - apiGroups:
    - apiextensions.k8s.io
    resourceNames:
    - cloudflareaccounts.kflare.dev
    - accessidentityproviders.kflare.dev
    - accessservicetokens.kflare.dev
    - accessgroups.kflare.dev
    - accesspolicies.kflare.dev
    - d1databases.kflare.dev
    - emailroutingaddresses.kflare.dev
    - iplists.kflare.dev
    - kvnamespaces.kflare.dev
    - queues.kflare.dev
    - r2buckets.kflare.dev
    - pagesprojects.kflare.dev
    - tunnels.kflare.dev
    - tunnelconfigurations.kflare.dev
    - tunnelhostnameroutes.kflare.dev
    - turnstilewidgets.kflare.dev
    - virtualnetworks.kflare.dev
    - tunnelroutes.kflare.dev
    - workerscripts.kflare.dev
    - zones.kflare.dev
    - accessapplications.kflare.dev
    - apitokens.kflare.dev
    - botmanagements.kflare.dev
    - bulkredirectlists.kflare.dev
    - bulkredirectrules.kflare.dev
    - cacheresponserules.kflare.dev
    - cacherules.kflare.dev
    - compressionrules.kflare.dev
    - configurationrules.kflare.dev
    - customerrorrules.kflare.dev
    - dnsrecords.kflare.dev
    - emailroutings.kflare.dev
    - emailroutingrules.kflare.dev
    - logfieldsrules.kflare.dev
    - managedrulesets.kflare.dev
    - managedrulesetexceptions.kflare.dev
    - managedtransforms.kflare.dev
    - originrules.kflare.dev
    - pagesdomains.kflare.dev
    - r2customdomains.kflare.dev
    - ratelimitrules.kflare.dev
    - redirectrules.kflare.dev
    - transformrules.kflare.dev
    - wafcustomrules.kflare.dev
    - workercustomdomains.kflare.dev
    - workerroutes.kflare.dev
    - zonesettings.kflare.dev
    resources:
    - customresourcedefinitions
    verbs:
    - get
  - apiGroups:
    - ""
    resources:
    - secrets
    verbs:
    - create
    - delete
  - apiGroups:
    - ""
    resources:
    - secrets
    verbs:
    - get
    - list
    - watch
    - patch
  - apiGroups:
    - ""
    resources:
    - configmaps
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - namespaces
    verbs:
    - list
    - watch
  - apiGroups:
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
  - apiGroups:
    - networking.k8s.io
    resources:
    - ingresses
    verbs:
    - list
    - watch
    - patch
  - apiGroups:
    - networking.k8s.io
    resources:
    - ingresses/status
    verbs:
    - patch
  - apiGroups:
    - networking.k8s.io
    resources:
    - ingressclasses
    verbs:
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - services
    verbs:
    - list
    - watch
  - apiGroups:
    - gateway.networking.k8s.io
    resources:
    - gateways
    - grpcroutes
    - httproutes
    verbs:
    - list
    - watch
  - apiGroups:
    - externaldns.k8s.io
    resources:
    - dnsendpoints
    verbs:
    - list
    - watch
  - apiGroups:
    - apps
    resources:
    - deployments
    verbs:
    - get
    - list
    - watch
    - create
    - patch
    - delete
  - apiGroups:
    - policy
    resources:
    - poddisruptionbudgets
    verbs:
    - get
    - list
    - watch
    - create
    - patch
    - delete
  - apiGroups:
    - authentication.k8s.io
    resources:
    - tokenreviews
    verbs:
    - create
  - apiGroups:
    - authorization.k8s.io
    resources:
    - subjectaccessreviews
    verbs:
    - create
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kflare-metrics-reader
  labels:
    app.kubernetes.io/name: "kflare"
    app.kubernetes.io/instance: "kflare"
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/component: controller
rules:
  - {nonResourceURLs: [/metrics], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kflare-view
  labels:
    app.kubernetes.io/name: "kflare"
    app.kubernetes.io/instance: "kflare"
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/component: controller
    rbac.authorization.k8s.io/aggregate-to-view: "true"
rules:
  - apiGroups:
    - kflare.dev
    resources:
    - cloudflareaccounts
    - accessidentityproviders
    - accessservicetokens
    - accessgroups
    - accesspolicies
    - d1databases
    - dnspublishers
    - emailroutingaddresses
    - iplists
    - kvnamespaces
    - queues
    - r2buckets
    - pagesprojects
    - tunnels
    - tunnelconfigurations
    - tunnelhostnameroutes
    - turnstilewidgets
    - virtualnetworks
    - tunnelroutes
    - workerscripts
    - zones
    - accessapplications
    - apitokens
    - botmanagements
    - bulkredirectlists
    - bulkredirectrules
    - cacheresponserules
    - cacherules
    - compressionrules
    - configurationrules
    - customerrorrules
    - dnsrecords
    - emailroutings
    - emailroutingrules
    - logfieldsrules
    - managedrulesets
    - managedrulesetexceptions
    - managedtransforms
    - originrules
    - pagesdomains
    - r2customdomains
    - ratelimitrules
    - redirectrules
    - transformrules
    - wafcustomrules
    - workercustomdomains
    - workerroutes
    - zonesettings
    verbs:
    - get
    - list
    - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kflare-edit
  labels:
    app.kubernetes.io/name: "kflare"
    app.kubernetes.io/instance: "kflare"
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/component: controller
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
rules:
  - apiGroups:
    - kflare.dev
    resources:
    - accessservicetokens
    - accessgroups
    - accesspolicies
    - d1databases
    - emailroutingaddresses
    - iplists
    - kvnamespaces
    - queues
    - r2buckets
    - pagesprojects
    - tunnels
    - tunnelconfigurations
    - turnstilewidgets
    - workerscripts
    - zones
    - accessapplications
    - apitokens
    - botmanagements
    - bulkredirectlists
    - bulkredirectrules
    - cacheresponserules
    - cacherules
    - compressionrules
    - configurationrules
    - customerrorrules
    - dnsrecords
    - emailroutings
    - emailroutingrules
    - logfieldsrules
    - managedrulesets
    - managedrulesetexceptions
    - managedtransforms
    - originrules
    - pagesdomains
    - r2customdomains
    - ratelimitrules
    - redirectrules
    - transformrules
    - wafcustomrules
    - workercustomdomains
    - workerroutes
    - zonesettings
    verbs:
    - create
    - delete
    - deletecollection
    - patch
    - update
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: kflare-manager
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: kflare-manager}
subjects:
  - {kind: ServiceAccount, name: "kflare", namespace: "kflare-system"}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: kflare-manager
  namespace: kflare-system
rules:
  - apiGroups:
    - ""
    resourceNames:
    - kflare-system
    resources:
    - namespaces
    verbs:
    - get
  - apiGroups:
    - coordination.k8s.io
    resources:
    - leases
    verbs:
    - create
  - apiGroups:
    - coordination.k8s.io
    resourceNames:
    - a634e97e.kflare.dev
    resources:
    - leases
    verbs:
    - get
    - patch
    - update
  - apiGroups:
    - coordination.k8s.io
    resourceNames:
    - cloudflare-tunnel-ingress-controller.strrl.dev
    resources:
    - leases
    verbs:
    - get
    - update
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: kflare-manager
  namespace: kflare-system
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: kflare-manager}
subjects:
  - {kind: ServiceAccount, name: "kflare", namespace: "kflare-system"}
---
apiVersion: v1
kind: Service
metadata:
  name: "kflare-metrics"
  namespace: "kflare-system"
  labels:
    app.kubernetes.io/name: "kflare"
    app.kubernetes.io/instance: "kflare"
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/component: controller
spec:
  selector:
    app.kubernetes.io/name: "kflare"
    app.kubernetes.io/instance: "kflare"
    app.kubernetes.io/component: controller
  ports:
    - {name: metrics, port: 8080, targetPort: metrics, protocol: TCP}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: "kflare"
  namespace: "kflare-system"
  labels:
    app.kubernetes.io/name: "kflare"
    app.kubernetes.io/instance: "kflare"
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/component: controller
spec:
  replicas: 1
  strategy:
    type: RollingUpdate
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  selector:
    matchLabels:
      app.kubernetes.io/name: "kflare"
      app.kubernetes.io/instance: "kflare"
      app.kubernetes.io/component: controller
  template:
    metadata:
      labels:
        app.kubernetes.io/component: controller
        app.kubernetes.io/instance: kflare
        app.kubernetes.io/name: kflare
      annotations:
        checksum/config: 4b7990e2e392fddbe15a80acac5ee195de852674a2676e57744c7c71ce6b689d
    spec:
      serviceAccountName: "kflare"
      enableServiceLinks: false
      containers:
        - name: manager
          args: ["run"]
          ports:
            - {name: health, containerPort: 8081, protocol: TCP}
            - {name: metrics, containerPort: 8080, protocol: TCP}
          livenessProbe:
            httpGet: {path: /healthz, port: health}
            initialDelaySeconds: 10
            periodSeconds: 20
            timeoutSeconds: 5
          readinessProbe:
            httpGet: {path: /readyz, port: health}
            periodSeconds: 5
            timeoutSeconds: 5
          env:
          - name: CLOUDFLARED_DEPLOYMENT_CONFIG
            value: /etc/kflare/cloudflared/config.json
          - name: CLOUDFLARED_IMAGE_PULL_POLICY
            value: IfNotPresent
          - name: CLOUDFLARED_PROTOCOL
            value: auto
          - name: CLOUDFLARED_REPLICA_COUNT
            value: "1"
          - name: CLOUDFLARE_RATE_LIMIT
            value: "900"
          - name: CLUSTER_DOMAIN
            value: cluster.local
          - name: CONTROLLERS
            value: resources,ingress,connector,gateway
          - name: CONTROLLER_CLASS
            value: strrl.dev/cloudflare-tunnel-ingress-controller
          - name: CONTROLLER_DEPLOYMENT_NAME
            value: kflare
          - name: DEFAULT_DELETION_POLICY
            value: delete
          - name: DNS_COMMENT_TEMPLATE
            value: managed by cloudflare-tunnel-ingress-controller, tunnel [{{.TunnelName}}]
          - name: DRIFT_CHECK_INTERVAL
            value: 1h
          - name: HEALTH_PROBE_BIND_ADDRESS
            value: :8081
          - name: HOST_OWNERSHIP
            value: shared
          - name: INGRESS_CLASS
            value: cloudflare-tunnel
          - name: LOG_FORMAT
            value: json
          - name: LOG_LEVEL
            value: info
          - name: MAX_CONCURRENT_RECONCILES
            value: "1"
          - name: METRICS_BIND_ADDRESS
            value: :8080
          - name: METRICS_SECURE
            value: "true"
          - name: NAMESPACE
            valueFrom:
              fieldRef:
                fieldPath: metadata.namespace
          - name: RECONCILE_TIMEOUT
            value: 5m
          - name: RENAME_GRACE_PERIOD
            value: 30s
          - name: TOKEN_CHECK_INTERVAL
            value: 1h
          - name: TOKEN_EXPIRY_WARNING
            value: 336h
          image: localhost/kflare:0.1.0
          imagePullPolicy: IfNotPresent
          resources:
            limits:
              memory: 512Mi
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
          - mountPath: /etc/kflare/cloudflared
            name: cloudflared-config
            readOnly: true
      volumes:
        - name: cloudflared-config
          configMap: {name: "kflare-cloudflared-config"}
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
