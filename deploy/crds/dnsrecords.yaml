# Generated from kinds/dns_record.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/dns_record.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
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
        description: A DNSRecord is one DNS record in a Zone. kflare creates the record, keeps it in sync with the spec, and deletes it when the resource is deleted. Records are listed per zone and written in batches, so many records need only a few API calls.
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`DNSRecord`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the DNSRecord.
            properties:
              comment:
                description: Comment on the record. Cloudflare allows 100 characters in Free zones and 500 in other zones. If you remove this field, kflare clears the comment. If the field was never set, kflare leaves an existing comment unchanged.
                type: string
              content:
                description: Value of the record, such as an IP address, a hostname or text. For types that support `data`, you can instead give the value here in zone file syntax, such as `10 5 5060 sip.example.com` for SRV. Set exactly one of `content`, `contentFrom`, `data` and `tunnelRef`.
                maxLength: 8192
                minLength: 1
                type: string
              contentFrom:
                description: Takes the content from elsewhere, and follows its changes. Set exactly one field. While the source is missing, the record stays as it is. See Let a record follow an address (docs/dynamic-dns.md).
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
                    description: The first address of the record's type in the status of a Gateway in the same namespace.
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
                    description: The first address of the record's type in the status of an Ingress in the same namespace.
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
                    description: Set it to `{}` for the cluster's public address, which the operator asks `--public-ipv4-url` or `--public-ipv6-url` for.
                    maxProperties: 0
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  secretKeyRef:
                    description: "A value of a Secret in the same namespace. DNS is public, so the Secret must have the label `kflare.dev/publish-in-dns: \"true\"`. kflare shows the value nowhere."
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
                    description: The first address of the record's type in the status of a Service of type LoadBalancer in the same namespace.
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
                description: Structured value for record types that have several fields, such as SRV or CAA. The keys are those of Cloudflare's API. The DNSRecord reference page lists them for each type.
                maxProperties: 32
                type: object
                x-kubernetes-preserve-unknown-fields: true
              ignoreContentChanges:
                description: Leaves the content to another updater, such as a router's dynamic DNS client. kflare uses `content` only to create the record.
                type: boolean
              name:
                description: "Name of the record: relative to the zone (`www`), fully qualified (`www.example.com`), or `@` for the zone apex. A name that does not end in the zone's name is treated as relative, even `app.example.net`. A name with a trailing dot is absolute and must be inside the zone. `status.name` shows the resulting full name."
                maxLength: 255
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                  rule: self == oldSelf
                - message: "name: must not contain whitespace; use a name such as www, www.example.com or @"
                  rule: "!self.matches('\\\\s')"
              priority:
                description: Priority of an MX or URI record, which is required to create one. Records with lower values are tried first. For SRV, HTTPS and SVCB records, it is used if `data` or `content` has none. Other types ignore it.
                format: int32
                maximum: 65535
                minimum: 0
                type: integer
              proxied:
                description: Whether traffic is proxied through Cloudflare's network instead of going directly to the origin. Defaults to true if `tunnelRef` is set, and to false otherwise.
                type: boolean
              settings:
                description: Settings that control how Cloudflare answers queries for the record. If you remove this field, kflare turns off the settings that it set.
                properties:
                  flattenCname:
                    description: Answer with the IP addresses of the CNAME's target instead of the CNAME itself. Only valid for CNAME records that are not proxied.
                    type: boolean
                  ipv4Only:
                    description: Answer with IPv4 addresses only. Requires a proxied record.
                    type: boolean
                  ipv6Only:
                    description: Answer with IPv6 addresses only. Requires a proxied record.
                    type: boolean
                type: object
                x-kubernetes-validations:
                - message: "settings: ipv4Only and ipv6Only are mutually exclusive; set one of them to false"
                  rule: "!(has(self.ipv4Only) && self.ipv4Only && has(self.ipv6Only) && self.ipv6Only)"
              tags:
                description: Tags of the record, each in the form `name` or `name:value`. Not available in Free zones. If you remove this field, kflare removes the tags that it set.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: atomic
              ttl:
                default: 1
                description: "Seconds that resolvers may cache the record. 1 means automatic: Cloudflare chooses the TTL. Values from 30 to 59 require an Enterprise zone."
                format: int32
                maximum: 86400
                minimum: 1
                type: integer
                x-kubernetes-validations:
                - message: "ttl: must be 1 (automatic) or from 30 to 86400 seconds"
                  rule: self == 1 || self >= 30
              tunnelRef:
                description: Reference to a Tunnel to point the record to, instead of setting `content`. kflare creates a proxied CNAME to the tunnel and updates it if the tunnel's ID changes. The Tunnel must be in the same namespace and belong to the same account as the zone.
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
                - message: "type: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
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
                    - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                      rule: self == oldSelf
                  namespace:
                    description: Namespace of the Zone, if it is not this resource's. The Zone's `allowedReferences` must allow this namespace and hostname.
                    maxLength: 63
                    minLength: 1
                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                    type: string
                    x-kubernetes-validations:
                    - message: "namespace: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                      rule: self == oldSelf
                    - message: "namespace: must be a namespace name, such as dns"
                      rule: self.matches("^[a-z0-9]([-a-z0-9]*[a-z0-9])?$")
                required:
                - name
                type: object
                x-kubernetes-validations:
                - message: "namespace: is immutable; delete and recreate the resource to add or remove it. That deletes its object in Cloudflare. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                  rule: has(self.__namespace__) == has(oldSelf.__namespace__)
            required:
            - name
            - type
            - zoneRef
            type: object
            x-kubernetes-validations:
            - message: "content, contentFrom, data, tunnelRef: set exactly one of these fields"
              rule: "(has(self.content) ? 1 : 0) + (has(self.data) ? 1 : 0) + (has(self.tunnelRef) ? 1 : 0) + (has(self.contentFrom) ? 1 : 0) == 1"
            - message: "contentFrom: an IP address needs type A or AAAA, and a load balancer's hostname type CNAME; change type"
              rule: |-
                !has(self.contentFrom) || has(self.contentFrom.configMapKeyRef) || has(self.contentFrom.secretKeyRef)
                || self.type in ['A', 'AAAA'] || self.type == 'CNAME' && !has(self.contentFrom.publicIP)
            - message: "ignoreContentChanges: needs type A, AAAA, CNAME or TXT, and content as the first value; set them, or remove this field"
              rule: "!has(self.ignoreContentChanges) || !self.ignoreContentChanges || has(self.content) && self.type in ['A', 'AAAA', 'CNAME', 'TXT']"
            - message: "tunnelRef: only a CNAME record can point to a tunnel; set type to CNAME"
              rule: "!has(self.tunnelRef) || self.type == 'CNAME'"
            - message: "proxied: a record that points to a tunnel is always proxied; set proxied to true or omit it"
              rule: "!has(self.tunnelRef) || !has(self.proxied) || self.proxied"
            - message: "ttl: a record that points to a tunnel is proxied, so its TTL is automatic; set ttl to 1 or omit it"
              rule: "!has(self.tunnelRef) || !has(self.ttl) || self.ttl == 1"
            - message: "ttl: a proxied record's TTL is automatic; set ttl to 1 or omit it"
              rule: "!has(self.proxied) || !self.proxied || !has(self.ttl) || self.ttl == 1"
            - message: "content: the target cannot be a wildcard; use a hostname without *"
              rule: "!(self.type in ['CNAME', 'MX', 'NS', 'PTR']) || !has(self.content) || !self.content.contains('*')"
            - message: "settings: ipv4Only and ipv6Only need a proxied record; set proxied to true or remove them"
              rule: |-
                !has(self.settings) || (has(self.proxied) && self.proxied) || has(self.tunnelRef)
                || !(has(self.settings.ipv4Only) && self.settings.ipv4Only || has(self.settings.ipv6Only) && self.settings.ipv6Only)
            - message: "settings: flattenCname is only valid for CNAME records that are not proxied; remove it"
              rule: |-
                !has(self.settings) || !has(self.settings.flattenCname) || !self.settings.flattenCname
                || self.type == 'CNAME' && !(has(self.proxied) && self.proxied) && !has(self.tunnelRef)
          status:
            default:
              observedGeneration: -1
            description: The observed state of the DNSRecord.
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
                description: The same details of the record, where the Go kflare stores them.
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
              content:
                description: The content that the record last got from `spec.contentFrom`, unless it came from a Secret.
                type: string
              name:
                description: Fully qualified name of the record in Cloudflare.
                type: string
              observedGeneration:
                description: The generation that this status describes, or -1 until kflare first writes the status.
                format: int64
                type: integer
              proxiable:
                description: Whether the record can be proxied by Cloudflare.
                type: boolean
              recordID:
                description: ID of the record in Cloudflare.
                type: string
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare uses it to tell drift from a spec change.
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
