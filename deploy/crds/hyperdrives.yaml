# Generated from kinds/hyperdrive.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/hyperdrive.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: hyperdrives.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: Hyperdrive
    listKind: HyperdriveList
    plural: hyperdrives
    shortNames:
    - cfhyperdrive
    singular: hyperdrive
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.host
      name: Host
      type: string
    - jsonPath: .spec.database
      name: Database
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
        description: A Hyperdrive connects Workers (docs/hyperdrive.md) to a PostgreSQL or MySQL database, and caches its queries. Cloudflare logs in to the database when the settings change. `Ready` is true when it matches the spec.
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`Hyperdrive`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the Hyperdrive.
            properties:
              accessClientID:
                description: The client ID of a service token, for a database behind a tunnel and Access.
                maxLength: 256
                minLength: 1
                type: string
              accessClientSecretRef:
                description: The client secret of that token, from a Secret.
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
              cachingDisabled:
                description: Sends every query to the database.
                type: boolean
              database:
                description: Name of the database.
                maxLength: 2048
                minLength: 1
                type: string
              host:
                description: The public hostname or IP address of the database, or its hostname in a tunnel.
                maxLength: 253
                pattern: ^[A-Za-z0-9_.:-]+$
                type: string
                x-kubernetes-validations:
                - message: "host: must be an IP address or a hostname, without a scheme"
                  rule: self.matches("^[A-Za-z0-9_.:-]+$")
              maxAge:
                description: How long a result is cached, in seconds.
                format: int32
                maximum: 3600
                minimum: 1
                type: integer
              name:
                description: Name of the configuration in Cloudflare.
                maxLength: 2048
                minLength: 1
                type: string
              originConnectionLimit:
                description: About how many connections Cloudflare may open. The Workers plan limits it.
                format: int32
                maximum: 1000
                minimum: 5
                type: integer
              passwordSecretRef:
                description: The user's password, from a Secret in the resource's namespace.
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
              port:
                description: The port of a public database. The default is 5432, or 3306 for `mysql`.
                format: int32
                maximum: 65535
                minimum: 1
                type: integer
              scheme:
                description: The database's protocol.
                enum:
                - postgres
                - mysql
                type: string
              serviceID:
                description: ID of a Workers VPC service, instead of `host`.
                maxLength: 64
                minLength: 1
                type: string
              staleWhileRevalidate:
                description: How long it may be served after that, in seconds.
                format: int32
                maximum: 3600
                minimum: 0
                type: integer
              user:
                description: The user to log in as.
                maxLength: 2048
                minLength: 1
                type: string
            required:
            - accountRef
            - database
            - name
            - passwordSecretRef
            - scheme
            - user
            type: object
            x-kubernetes-validations:
            - message: "host: set exactly one of host and serviceID"
              rule: has(self.host) != has(self.serviceID)
            - message: "accessClientID: needs accessClientSecretRef; set both or neither"
              rule: has(self.accessClientID) == has(self.accessClientSecretRef)
            - message: "port: a tunnel or a service has its own; set at most one of port, accessClientID and serviceID"
              rule: "[has(self.port), has(self.accessClientID), has(self.serviceID)].filter(it, it).size() <= 1"
            - message: "cachingDisabled: nothing is cached; remove maxAge and staleWhileRevalidate"
              rule: "!has(self.cachingDisabled) || !self.cachingDisabled || !(has(self.maxAge) || has(self.staleWhileRevalidate))"
          status:
            default:
              observedGeneration: -1
            description: The observed state of the Hyperdrive.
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
                description: A hash of each secret that Cloudflare has, keyed with its Secret's UID.
                type: object
              cloudflareMetadata:
                description: The configuration as last seen in Cloudflare.
                properties:
                  hyperdriveID:
                    description: ID of the configuration.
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
