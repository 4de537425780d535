# Generated from kinds/worker_custom_domain.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/worker_custom_domain.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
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
        description: A WorkerCustomDomain sends every request for a hostname to a Worker. Cloudflare creates a read-only DNS record and a certificate for it, and needs an active zone. `Ready` is true when the hostname is attached to the Worker in the spec. The certificate can take some minutes longer. If the hostname is disabled in the dashboard, it stays so, and the message warns of it.
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`WorkerCustomDomain`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the WorkerCustomDomain.
            properties:
              hostname:
                description: "The full hostname, such as `app.example.com`, or the name of the zone. With `kflare.dev/adoption-policy: adopt-or-create`, it replaces an A, AAAA or CNAME record, which needs DNS: Edit."
                maxLength: 253
                pattern: ^[^\s/:?#@*.]+\.[^\s/:?#@*]+$
                type: string
                x-kubernetes-validations:
                - message: "hostname: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which also deletes the hostname's DNS record, but not its certificate. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                  rule: self == oldSelf
                - message: "hostname: must be a full hostname without a scheme, wildcard or path, such as app.example.com"
                  rule: self.matches("^[^\\s/:?#@*.]+\\.[^\\s/:?#@*]+$")
              workerName:
                description: Name of a Worker that is deployed outside kflare, for example by Wrangler. It must not be managed by a WorkerScript in another namespace.
                maxLength: 255
                pattern: ^[a-z0-9_][a-z0-9_-]*$
                type: string
                x-kubernetes-validations:
                - message: "workerName: must be the name of a Worker: lowercase letters, digits, _ and -"
                  rule: self.matches("^[a-z0-9_][a-z0-9_-]*$")
              workerScriptRef:
                description: Reference to the WorkerScript to run. Set either this or `workerName`.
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
                    - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which also deletes the hostname's DNS record, but not its certificate. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                      rule: self == oldSelf
                  namespace:
                    description: Namespace of the Zone, if it is not this resource's. The Zone's `allowedReferences` must allow this namespace and hostname.
                    maxLength: 63
                    minLength: 1
                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                    type: string
                    x-kubernetes-validations:
                    - message: "namespace: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which also deletes the hostname's DNS record, but not its certificate. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                      rule: self == oldSelf
                    - message: "namespace: must be a namespace name, such as dns"
                      rule: self.matches("^[a-z0-9]([-a-z0-9]*[a-z0-9])?$")
                required:
                - name
                type: object
                x-kubernetes-validations:
                - message: "namespace: is immutable; delete and recreate the resource to add or remove it. That deletes its object in Cloudflare, which also deletes the hostname's DNS record, but not its certificate. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                  rule: has(self.__namespace__) == has(oldSelf.__namespace__)
            required:
            - hostname
            - zoneRef
            type: object
            x-kubernetes-validations:
            - message: "workerName: set exactly one of workerName and workerScriptRef"
              rule: has(self.workerScriptRef) != has(self.workerName)
          status:
            default:
              observedGeneration: -1
            description: The observed state of the WorkerCustomDomain.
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
