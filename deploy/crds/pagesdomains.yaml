# Generated from kinds/pages_domain.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/pages_domain.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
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
        description: A PagesDomain serves a PagesProject at a hostname, whose DNS may be outside Cloudflare. It creates no DNS record. `Ready` is true when the hostname is attached to the project, and its message names the CNAME record to create until the domain is active.
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`PagesDomain`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the PagesDomain.
            properties:
              name:
                description: The full hostname, such as `docs.example.com`. If a Zone in another namespace covers it, its `allowedReferences` must allow it.
                maxLength: 253
                pattern: ^([a-z0-9]([a-z0-9-]*[a-z0-9])?[.])+[a-z0-9][a-z0-9-]*[a-z0-9]$
                type: string
                x-kubernetes-validations:
                - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which takes the site off the hostname, and leaves its CNAME record. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                  rule: self == oldSelf
                - message: "name: must be a full hostname in lowercase ASCII, without a scheme, wildcard or path, such as docs.example.com"
                  rule: self.matches("^([a-z0-9]([a-z0-9-]*[a-z0-9])?[.])+[a-z0-9][a-z0-9-]*[a-z0-9]$")
              projectRef:
                description: Reference to the PagesProject that the domain belongs to.
                properties:
                  name:
                    description: Name of the PagesProject.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which takes the site off the hostname, and leaves its CNAME record. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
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
                description: The ID of the Cloudflare object, if kflare adopted it. By default, deleting this resource keeps an adopted object.
                type: string
              appliedFields:
                description: The optional spec fields that kflare has written to Cloudflare. If one is removed from the spec, kflare resets it.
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
                    description: "`active` once Cloudflare has found the CNAME record and issued a certificate."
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
