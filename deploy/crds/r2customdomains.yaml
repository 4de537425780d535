# Generated from kinds/r2_custom_domain.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/r2_custom_domain.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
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
        description: An R2CustomDomain lets anyone read every object of a bucket at a hostname. Cloudflare creates a read-only DNS record and a certificate for it. `Ready` is true when the domain matches the spec, and its message says if Cloudflare waits for you.
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`R2CustomDomain`."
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
                    - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which also deletes the domain's DNS record. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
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
                description: "The full hostname, such as `media.example.com`, or the name of the zone. With `kflare.dev/adoption-policy: adopt-or-create`, it replaces an A, AAAA or CNAME record, which needs DNS: Edit."
                maxLength: 253
                pattern: ^[a-z0-9][a-z0-9_-]*(\.[a-z0-9_-]+)+$
                type: string
                x-kubernetes-validations:
                - message: "domain: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which also deletes the domain's DNS record. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                  rule: self == oldSelf
                - message: "domain: must be a full hostname in lowercase ASCII or Punycode, such as media.example.com"
                  rule: self.matches("^[a-z0-9][a-z0-9_-]*(\\.[a-z0-9_-]+)+$")
              enabled:
                description: Whether the bucket is public at the domain. A change to `false` applies even while the R2Bucket or the Zone is not Ready, and needs no grant.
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
                    - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which also deletes the domain's DNS record. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                      rule: self == oldSelf
                  namespace:
                    description: Namespace of the Zone, if it is not this resource's. The Zone's `allowedReferences` must allow this namespace and domain.
                    maxLength: 63
                    minLength: 1
                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                    type: string
                    x-kubernetes-validations:
                    - message: "namespace: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which also deletes the domain's DNS record. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                      rule: self == oldSelf
                    - message: "namespace: must be a namespace name, such as dns"
                      rule: self.matches("^[a-z0-9]([-a-z0-9]*[a-z0-9])?$")
                required:
                - name
                type: object
                x-kubernetes-validations:
                - message: "namespace: is immutable; delete and recreate the resource to add or remove it. That deletes its object in Cloudflare, which also deletes the domain's DNS record. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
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
                description: The ID of the Cloudflare object, if kflare adopted it. By default, deleting this resource keeps an adopted object.
                type: string
              appliedFields:
                description: The optional spec fields that kflare has written to Cloudflare. If one is removed from the spec, kflare resets it.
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
                    description: "`active` once Cloudflare has verified the hostname."
                    type: string
                  ssl:
                    description: "`active` once the certificate is in use."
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
