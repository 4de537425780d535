# Generated from kinds/custom_hostname.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/custom_hostname.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: customhostnames.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: CustomHostname
    listKind: CustomHostnameList
    plural: customhostnames
    shortNames:
    - cfhostname
    singular: customhostname
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.hostname
      name: Hostname
      type: string
    - jsonPath: .spec.customOriginServer
      name: Origin
      type: string
    - jsonPath: .status.cloudflareMetadata.customHostnameID
      name: Hostname ID
      priority: 1
      type: string
    - jsonPath: .status.cloudflareMetadata.hostnameStatus
      name: Status
      type: string
    - jsonPath: .status.cloudflareMetadata.sslStatus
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
        description: A CustomHostname adds a customer's host, such as `shop.customer.net`, to your zone, and Cloudflare issues its certificate. `Ready` is true once both are active. Until then, its message names the records that the customer must create. Serve your customers' domains (docs/customer-domains.md) has the steps.
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`CustomHostname`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the CustomHostname.
            properties:
              customOriginSNI:
                description: The name that Cloudflare sends to `customOriginServer` in the TLS handshake, or `:request_host_header:`. It needs an entitlement.
                maxLength: 255
                minLength: 1
                type: string
              customOriginServer:
                description: The full name of a proxied A, AAAA or CNAME record in the zone, which gets the requests in place of the zone's fallback origin.
                maxLength: 255
                type: string
              hostname:
                description: The customer's host, such as `shop.customer.net`. With a leading `*.`, it covers one level of names.
                maxLength: 255
                pattern: ^(\*\.)?([a-z0-9]([a-z0-9-]*[a-z0-9])?\.)+[a-z0-9]([a-z0-9-]*[a-z0-9])?$
                type: string
                x-kubernetes-validations:
                - message: "hostname: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which stops the customer's traffic, and a new one may need new records from the customer. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                  rule: self == oldSelf
                - message: "hostname: must be a full hostname in lowercase ASCII or Punycode, without a scheme or a path, such as shop.customer.net"
                  rule: self.matches("^(\\*\\.)?([a-z0-9]([a-z0-9-]*[a-z0-9])?\\.)+[a-z0-9]([a-z0-9-]*[a-z0-9])?$")
              ssl:
                description: The certificate. Any change starts its validation again. A field that you leave out keeps its value.
                properties:
                  bundleMethod:
                    description: How the chain of certificates is built.
                    enum:
                    - ubiquitous
                    - optimal
                    - force
                    type: string
                  certificateAuthority:
                    description: Who issues the certificate.
                    enum:
                    - google
                    - lets_encrypt
                    - ssl_com
                    type: string
                  method:
                    default: txt
                    description: How the customer proves control of the host. With `http`, its CNAME record is enough. With `txt`, it can move without downtime.
                    enum:
                    - txt
                    - http
                    type: string
                  settings:
                    description: The TLS settings of the host. Quote their values.
                    properties:
                      earlyHints:
                        description: Sends 103 responses with cached `Link` headers.
                        enum:
                        - "on"
                        - "off"
                        type: string
                      http2:
                        description: Offers HTTP/2.
                        enum:
                        - "on"
                        - "off"
                        type: string
                      minTLSVersion:
                        description: The oldest TLS version that visitors may use.
                        enum:
                        - "1.0"
                        - "1.1"
                        - "1.2"
                        - "1.3"
                        type: string
                      tls13:
                        description: Offers TLS 1.3.
                        enum:
                        - "on"
                        - "off"
                        type: string
                    type: object
                type: object
              zoneRef:
                description: Reference to your Zone that has Cloudflare for SaaS, in the same namespace.
                properties:
                  name:
                    description: Name of the Zone.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which stops the customer's traffic, and a new one may need new records from the customer. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                      rule: self == oldSelf
                required:
                - name
                type: object
            required:
            - hostname
            - zoneRef
            type: object
            x-kubernetes-validations:
            - message: "customOriginSNI: it applies only to a custom origin; set customOriginServer too"
              rule: "!has(self.customOriginSNI) || has(self.customOriginServer)"
            - message: "customOriginSNI: a wildcard hostname cannot have one; remove it"
              rule: "!has(self.customOriginSNI) || !self.hostname.startsWith('*.')"
          status:
            default:
              observedGeneration: -1
            description: The observed state of the CustomHostname.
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
                description: The custom hostname as last seen in Cloudflare.
                properties:
                  customHostnameID:
                    description: ID of the custom hostname.
                    type: string
                  customOriginServer:
                    description: The custom origin, if it has one.
                    type: string
                  delegationTarget:
                    description: "With the method `txt`: the target of a CNAME record at `_acme-challenge.HOST` with which Cloudflare renews the certificate by itself."
                    type: string
                  hostnameStatus:
                    description: "`active` once the customer has proved control of the host."
                    type: string
                  ownershipVerification:
                    description: The record that activates the hostname before its CNAME record exists.
                    properties:
                      name:
                        description: Its name.
                        type: string
                      type:
                        description: Its type.
                        type: string
                      value:
                        description: Its content.
                        type: string
                    type: object
                  ownershipVerificationHTTP:
                    description: The page that can take the place of that record.
                    properties:
                      body:
                        description: Its content.
                        type: string
                      url:
                        description: Its URL.
                        type: string
                    type: object
                  sslStatus:
                    description: "`active` once the certificate is in use."
                    type: string
                  sslValidationErrors:
                    description: Why the certificate is not issued.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  sslValidationRecords:
                    description: What the certificate waits for.
                    items:
                      properties:
                        httpBody:
                          description: Its content.
                          type: string
                        httpURL:
                          description: The URL of a page, which Cloudflare serves once the CNAME record exists.
                          type: string
                        status:
                          description: The state of this proof.
                          type: string
                        txtName:
                          description: The name of a TXT record.
                          type: string
                        txtValue:
                          description: Its content.
                          type: string
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  verificationErrors:
                    description: Why the hostname is not active.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  zoneID:
                    description: ID of its zone.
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
