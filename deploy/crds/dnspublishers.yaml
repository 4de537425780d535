# Generated from kinds/dns_publisher.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/dns_publisher.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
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
        description: A DNSPublisher replaces one instance of external-dns. It publishes the hosts of Kubernetes objects without a tunnel, reads the annotations of external-dns, and keeps its TXT registry, so that either can take over from the other. Deleting a DNSPublisher deletes no record. See Move from external-dns (docs/external-dns.md), and the annotations and differences (docs/reference/external-dns.md).
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`DNSPublisher`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the DNSPublisher.
            properties:
              accountRef:
                description: Reference to the CloudflareAccount. Only the objects in its `allowedNamespaces` are published.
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
                description: The comment of each record, unless an object sets the annotation `cloudflare-record-comment`.
                maxLength: 500
                type: string
              defaultTargets:
                description: The addresses or the hostname for the entries of a DNSEndpoint or a ConfigMap that have no targets.
                items:
                  maxLength: 254
                  minLength: 1
                  type: string
                maxItems: 64
                minItems: 1
                type: array
                x-kubernetes-list-type: set
              defaultTargetsFrom:
                description: Takes `defaultTargets` from elsewhere, and follows its changes. While the source is missing, the records stay as they are.
                properties:
                  configMapKeyRef:
                    description: "A value of a ConfigMap: a hostname, or IP addresses separated by commas or whitespace."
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
                description: Only hosts in these domains are published. With a leading dot, the domain itself is left out. Defaults to every zone of the account.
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
                description: IP addresses in these networks are not published, such as `10.0.0.0/8`.
                items:
                  maxLength: 64
                  minLength: 1
                  type: string
                maxItems: 64
                type: array
                x-kubernetes-list-type: set
              forceDefaultTargets:
                description: Points every host at the default targets, whatever its object says. The records in a ConfigMap keep their content.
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
                description: "`Sync` deletes the publisher's records once no object asks for them. `UpsertOnly` keeps them."
                enum:
                - UpsertOnly
                - Sync
                type: string
              proxied:
                description: Whether records are proxied, unless an object sets the annotation `cloudflare-proxied`. Defaults to false.
                type: boolean
              recordTypes:
                description: The types of record to manage. Defaults to A, AAAA and CNAME. Only DNSEndpoints and ConfigMaps can ask for the others.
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
                description: The TXT records that mark a record as this publisher's. To take over from external-dns, copy its settings exactly.
                properties:
                  ownerID:
                    description: The TXT owner ID, which is unrelated to `--owner-id`. Each publisher of a zone needs its own. In external-dns it defaults to `default`.
                    maxLength: 128
                    minLength: 1
                    pattern: ^[^\s",\\]+$
                    type: string
                    x-kubernetes-validations:
                    - message: "ownerID: must be a text without spaces, quotes, commas or backslashes, such as production"
                      rule: self.matches("^[^\\s\",\\\\]+$")
                  prefix:
                    description: Starts the name of each TXT record. `%{record_type}` stands for the type. With `k8s.%{record_type}.`, a zone's apex gets a TXT record too.
                    maxLength: 128
                    minLength: 1
                    type: string
                  suffix:
                    description: Follows the first label in the name of each TXT record.
                    maxLength: 128
                    minLength: 1
                    type: string
                  wildcardReplacement:
                    description: Replaces the `*` of a wildcard host in the name of its TXT record.
                    maxLength: 63
                    minLength: 1
                    type: string
                required:
                - ownerID
                type: object
                x-kubernetes-preserve-unknown-fields: true
                x-kubernetes-validations:
                - message: "registry: prefix and suffix exclude each other; remove one"
                  rule: "!has(self.prefix) || !has(self.suffix)"
              sources:
                description: The kinds of object to publish. None is on by default, and `{}` selects every object of a kind.
                properties:
                  configMaps:
                    description: The lists of records (docs/computed-records.md) that another tool writes into ConfigMaps.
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
                    description: The records that DNSEndpoints list. Their CRD comes from external-dns.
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
                    description: The hosts of HTTPRoutes, pointed at the `target` annotation or else the address of each Gateway that accepted them.
                    nullable: true
                    properties:
                      annotationFilter:
                        description: Selects objects by their annotations, in the same syntax.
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
                        description: "Selects objects by their labels, in kubectl's syntax: `dns=public,tier in (web,api)`."
                        maxLength: 1024
                        type: string
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  ingresses:
                    description: The hosts of Ingresses, pointed at their `target` annotation or else their address.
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
                    description: The `hostname` annotation of Services, pointed at their `target` annotation or else their load balancer.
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
                description: Only IP addresses in these networks are published, such as `203.0.113.0/24`.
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
            - message: "forceDefaultTargets: needs defaultTargets or defaultTargetsFrom; set one, or remove this field"
              rule: "!has(self.forceDefaultTargets) || !self.forceDefaultTargets || has(self.defaultTargets) || has(self.defaultTargetsFrom)"
            - message: "defaultTargetsFrom: excludes defaultTargets; remove one"
              rule: "!has(self.defaultTargets) || !has(self.defaultTargetsFrom)"
          status:
            default:
              observedGeneration: -1
            description: The observed state of the DNSPublisher.
            properties:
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
              hosts:
                description: The number of hosts that are published.
                format: int64
                type: integer
              hostsDown:
                description: A hash of each host that is down, from which `kflare status` judges the hosts that `problems` has no room for.
                type: string
              observedGeneration:
                description: The generation that this status describes, or -1 until kflare first writes the status.
                format: int64
                type: integer
              problems:
                description: Up to 50 warnings about hosts and objects, first those that take a host down. Each object also gets them as Events.
                items:
                  properties:
                    host:
                      description: The host, if the warning is about one.
                      type: string
                    message:
                      description: The cause and its fix.
                      type: string
                    object:
                      description: The kind, namespace and name of the object, if one is concerned.
                      type: string
                    reason:
                      description: The reason of the Event.
                      type: string
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              publishedRecords:
                description: The records that kflare has published. It changes and deletes only these, so a value that someone adds to the same name stays.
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
