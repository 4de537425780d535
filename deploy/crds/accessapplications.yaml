# Generated from kinds/access_application.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/access_application.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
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
        description: An AccessApplication is a self-hosted application of Cloudflare Access. A request for one of its addresses must pass its policies. `Ready` is true when the application matches the spec, and the status has what cloudflared needs to check its tokens.
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`AccessApplication`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the AccessApplication.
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
                    - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which removes the login from its hostnames, so that only an origin that checks tokens stays closed. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                      rule: self == oldSelf
                required:
                - name
                type: object
              allowIframe:
                description: Allows the application in an iframe.
                type: boolean
              allowedIdps:
                description: The identity providers that users can log in with. By default, all of the account.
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
                  - message: "identityProviderRef: set exactly one of identityProviderRef and id"
                    rule: has(self.identityProviderRef) != has(self.id)
                maxItems: 50
                type: array
                x-kubernetes-list-type: atomic
              appLauncherVisible:
                description: Shows the application in the App Launcher, which is the default.
                type: boolean
              autoRedirectToIdentity:
                description: Skips the choice of a provider. It needs exactly one in `allowedIdps`.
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
                description: Further addresses, besides `domain`. Private ones are managed only while the list has one.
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
                      description: Its port or ports, such as `5432` or `8000-8080`. By default, all.
                      maxLength: 11
                      minLength: 1
                      type: string
                    type:
                      description: "`public`, which is the default, or `private` for an address that users reach through Cloudflare's client and a tunnel."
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
                      - message: "uri: must be an ASCII hostname with an optional path and no scheme or port, such as app.example.com/admin"
                        rule: self.matches("^[A-Za-z0-9*_-]+([.][A-Za-z0-9*_-]+)+(/[^\\s?#]*)?$")
                    vnetID:
                      description: ID of its virtual network. By default, all.
                      maxLength: 36
                      minLength: 1
                      type: string
                  type: object
                  x-kubernetes-validations:
                  - message: "destinations: set uri, or else type: private with cidr or hostname"
                    rule: "has(self.type) && self.type == 'private' ? !has(self.uri) && (has(self.cidr) || has(self.hostname)) : has(self.uri)"
                maxItems: 50
                type: array
                x-kubernetes-list-type: atomic
              domain:
                description: The main hostname, with an optional path. Both may contain `*`, which covers one level of a hostname. Changing it keeps the application. Omit it if all destinations are private.
                maxLength: 1024
                pattern: ^[A-Za-z0-9*_-]+([.][A-Za-z0-9*_-]+)+(/[^\s?#]*)?$
                type: string
                x-kubernetes-validations:
                - message: "domain: must be an ASCII hostname with an optional path and no scheme or port, such as app.example.com/admin"
                  rule: self.matches("^[A-Za-z0-9*_-]+([.][A-Za-z0-9*_-]+)+(/[^\\s?#]*)?$")
              enableBindingCookie:
                description: Binds the token to a second cookie, so that a stolen token is not enough.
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
                description: Name in the dashboard and on the login page. Defaults to `domain`, and identifies an application without one.
                maxLength: 1024
                minLength: 1
                type: string
              optionsPreflightBypass:
                description: Passes OPTIONS requests on without a token, which a protected route refuses. It excludes `corsHeaders`.
                type: boolean
              pathCookieAttribute:
                description: Limits the cookie to the application's path.
                type: boolean
              policies:
                description: The policies, in order of precedence. Each refers to a reusable one, or has the fields of an AccessPolicy (docs/reference/access-policy.md) and belongs to this application alone. Without any, every request is denied.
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
                      description: "`allow` and `deny` apply after a login. `non_identity` admits without one, such as by service token. `bypass` turns Access off and issues no token, so a protected route still refuses the request."
                      enum:
                      - allow
                      - deny
                      - non_identity
                      - bypass
                      type: string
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
                    id:
                      description: ID of the policy.
                      maxLength: 36
                      pattern: ^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$
                      type: string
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
                    sessionDuration:
                      description: How long a login through this policy lasts. It takes precedence over the application's duration. An empty one follows the application, as a new policy does.
                      maxLength: 32
                      pattern: ^(0|([0-9]+([.][0-9]+)?(ns|us|µs|ms|s|m|h))*)$
                      type: string
                      x-kubernetes-validations:
                      - message: "sessionDuration: must be a duration such as 30m or 24h"
                        rule: self.matches("^(0|([0-9]+([.][0-9]+)?(ns|us|µs|ms|s|m|h))*)$")
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
                  x-kubernetes-validations:
                  - message: "policyRef: set exactly one of policyRef and id, or else name, decision and include"
                    rule: has(self.policyRef) != has(self.id) || !has(self.id) && has(self.decision) && has(self.name) && has(self.include)
                maxItems: 100
                type: array
                x-kubernetes-list-type: atomic
              readServiceTokensFromHeader:
                description: A single header that carries both parts of a service token, as JSON.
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
                description: Answers 401 to a request that a `non_identity` policy denies.
                type: boolean
              sessionDuration:
                description: How long a login lasts, unless its policy has its own duration. The default is `24h`.
                maxLength: 32
                pattern: ^(0|([0-9]+([.][0-9]+)?(ns|us|µs|ms|s|m|h))+)$
                type: string
                x-kubernetes-validations:
                - message: "sessionDuration: must be a duration such as 30m or 24h"
                  rule: self.matches("^(0|([0-9]+([.][0-9]+)?(ns|us|µs|ms|s|m|h))+)$")
              skipInterstitial:
                description: Skips the confirmation page of a login through cloudflared.
                type: boolean
              zoneRef:
                description: Manages the application below this Zone instead of the account, like `zone_id` in Terraform. Most applications need none.
                properties:
                  name:
                    description: Name of the Zone.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which removes the login from its hostnames, so that only an origin that checks tokens stays closed. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                      rule: self == oldSelf
                  namespace:
                    description: Its namespace, if it is another one.
                    maxLength: 63
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "namespace: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which removes the login from its hostnames, so that only an origin that checks tokens stays closed. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                      rule: self == oldSelf
                required:
                - name
                type: object
                x-kubernetes-validations:
                - message: "namespace: is immutable; delete and recreate the resource to add or remove it. That deletes its object in Cloudflare, which removes the login from its hostnames, so that only an origin that checks tokens stays closed. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                  rule: has(self.__namespace__) == has(oldSelf.__namespace__)
            required:
            - accountRef
            type: object
            x-kubernetes-preserve-unknown-fields: true
            x-kubernetes-validations:
            - message: "domain: is required, unless the application has a name and only private destinations"
              rule: has(self.domain) || has(self.name) && has(self.destinations) && size(self.destinations) > 0 && self.destinations.all(it, !has(it.uri))
          status:
            default:
              observedGeneration: -1
            description: The observed state of the AccessApplication.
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
                description: The application as last seen in Cloudflare.
                properties:
                  applicationID:
                    description: ID of the application.
                    type: string
                  aud:
                    description: The audience tag of its tokens. It is removed once the application is known to be gone.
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
