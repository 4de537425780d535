# Generated from kinds/access_application.toml (sha256 43d0a357fae6e069d42aea6583deff7fcd20024862d26388d6b9fdba6fdd6385) by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/access_application.toml (sha256 43d0a357fae6e069d42aea6583deff7fcd20024862d26388d6b9fdba6fdd6385) by kindgen, do not edit.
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
                      pattern: "^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$"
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
                description: Further addresses, besides `domain`.
                items:
                  properties:
                    uri:
                      description: A hostname with an optional path, like `domain`.
                      maxLength: 1024
                      pattern: "^[A-Za-z0-9*_-]+([.][A-Za-z0-9*_-]+)+(/[^\\s?#]*)?$"
                      type: string
                      x-kubernetes-validations:
                      - message: "uri: must be an ASCII hostname with an optional path and no scheme or port, such as app.example.com/admin"
                        rule: self.matches("^[A-Za-z0-9*_-]+([.][A-Za-z0-9*_-]+)+(/[^\\s?#]*)?$")
                  required:
                  - uri
                  type: object
                maxItems: 49
                type: array
                x-kubernetes-list-type: atomic
              domain:
                description: The main hostname, with an optional path. Both may contain `*`, which covers one level of a hostname. Changing it keeps the application.
                maxLength: 1024
                pattern: "^[A-Za-z0-9*_-]+([.][A-Za-z0-9*_-]+)+(/[^\\s?#]*)?$"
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
                description: Name in the dashboard and on the login page. Defaults to `domain`.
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
                description: The policies, in order of precedence. Without any, every request is denied.
                items:
                  properties:
                    id:
                      description: ID of the policy.
                      maxLength: 36
                      pattern: "^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$"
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
                  type: object
                  x-kubernetes-validations:
                  - message: "policyRef: set exactly one of policyRef and id"
                    rule: has(self.policyRef) != has(self.id)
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
                description: How long a login lasts. The default is `24h`.
                maxLength: 32
                pattern: "^(0|([0-9]+([.][0-9]+)?(ns|us|µs|ms|s|m|h))+)$"
                type: string
                x-kubernetes-validations:
                - message: "sessionDuration: must be a duration such as 30m or 24h"
                  rule: self.matches("^(0|([0-9]+([.][0-9]+)?(ns|us|µs|ms|s|m|h))+)$")
              skipInterstitial:
                description: Skips the confirmation page of a login through cloudflared.
                type: boolean
            required:
            - accountRef
            - domain
            type: object
            x-kubernetes-preserve-unknown-fields: true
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
                      pattern: "^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$"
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
                      pattern: "^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$"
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
