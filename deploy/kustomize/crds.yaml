# Generated from deploy/charts/kflare by deploy/generate.py, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/cloudflare_account.toml (sha256
      47fa77cd8baf390ba2fec6705a17400c62994b8d3f46ffbe7d82418ae33f4e7b) by kindgen,
      do not edit.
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
      type: string
    - jsonPath: .status.accountName
      name: Account Name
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
      priority: 1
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
                maxLength: 32
                type: string
                x-kubernetes-validations:
                - message: 'accountID: must be 32 lowercase hexadecimal digits, such
                    as 0123456789abcdef0123456789abcdef; copy it from the account''s
                    overview page in the dashboard'
                  rule: self.matches('^[0-9a-f]{32}$')
              allowedNamespaces:
                description: Restricts which namespaces may use this account. A namespace
                  is allowed if it is listed in `names` or matches `selector`. If
                  unset, all namespaces are allowed.
                properties:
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
                  rule: has(self.names) || has(self.selector)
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
                  to for this account, as `namespace/name`.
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
    kflare.dev/generated-from: Generated from kinds/d1_database.toml (sha256 80e9fca72081566534254595d0086b8bc07ad11b4d254434695b48ea49cd5403)
      by kindgen, do not edit.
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
      priority: 1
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
                        to change it'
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
                    to change it'
                  rule: self == oldSelf
              name:
                description: 'Name of the database, unique in the account: letters,
                  digits, `_` and `-`.'
                pattern: ^[a-zA-Z0-9][a-zA-Z0-9_-]*$
                type: string
                x-kubernetes-validations:
                - message: 'name: is immutable; delete and recreate the resource to
                    change it'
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
                x-kubernetes-validations:
                - message: 'primaryLocationHint: is immutable; delete and recreate
                    the resource to change it'
                  rule: self == oldSelf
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
                to add or remove it'
              rule: has(self.jurisdiction) == has(oldSelf.jurisdiction)
            - message: 'primaryLocationHint: is immutable; delete and recreate the
                resource to add or remove it'
              rule: has(self.primaryLocationHint) == has(oldSelf.primaryLocationHint)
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
    kflare.dev/generated-from: Generated from kinds/dns_record.toml (sha256 e55830c37c443d0640596e6854429eab1d0124b46c462717ccdbcd1e56584c0c)
      by kindgen, do not edit.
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
    - jsonPath: .spec.name
      name: Record Name
      type: string
    - jsonPath: .spec.type
      name: Type
      type: string
    - jsonPath: .spec.content
      name: Content
      type: string
    - jsonPath: .status.recordID
      name: Record ID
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
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: A DNSRecord is one DNS record in a Zone of the same namespace.
          kflare creates the record, keeps it in sync with the spec, and deletes it
          when the resource is deleted. Records are listed per zone and written in
          batches, so many records need only a few API calls.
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
                maxLength: 500
                type: string
                x-kubernetes-validations:
                - message: 'comment: must be one line; remove the line breaks'
                  rule: '!self.contains(''\n'') && !self.contains(''\r'')'
              content:
                description: Value of the record, such as an IP address, a hostname
                  or text. For types that support `data`, you can instead give the
                  value here in zone file syntax, such as `10 5 5060 sip.example.com`
                  for SRV. Set exactly one of `content`, `data` and `tunnelRef`.
                maxLength: 8192
                minLength: 1
                type: string
              data:
                description: Structured value for record types that have several fields,
                  such as SRV or CAA. The keys are those of Cloudflare's API. The
                  DNSRecord reference page lists them for each type.
                maxProperties: 32
                type: object
                x-kubernetes-preserve-unknown-fields: true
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
                    change it'
                  rule: self == oldSelf
                - message: 'name: must not contain whitespace; use a name such as
                    www, www.example.com or @'
                  rule: '!self.matches(''\\s'')'
              priority:
                description: Priority of an MX or URI record. Records with lower values
                  are tried first.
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
                  maxLength: 256
                  minLength: 1
                  type: string
                maxItems: 20
                type: array
                x-kubernetes-list-type: set
                x-kubernetes-validations:
                - message: 'tags: each tag must be name or name:value, such as team:dns;
                    use only letters, digits, - and _ in the name'
                  rule: self.all(tag, tag.matches('^[A-Za-z0-9_-]+(:.*)?$'))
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
                    change it'
                  rule: self == oldSelf
              zoneRef:
                description: Reference to the Zone that contains the record. The Zone
                  must be in the same namespace.
                properties:
                  name:
                    description: Name of the Zone.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'name: is immutable; delete and recreate the resource
                        to change it'
                      rule: self == oldSelf
                required:
                - name
                type: object
            required:
            - name
            - type
            - zoneRef
            type: object
            x-kubernetes-validations:
            - message: 'content, data, tunnelRef: set exactly one of these fields'
              rule: '(has(self.content) ? 1 : 0) + (has(self.data) ? 1 : 0) + (has(self.tunnelRef)
                ? 1 : 0) == 1'
            - message: 'tunnelRef: only a CNAME record can point to a tunnel; set
                type to CNAME'
              rule: '!has(self.tunnelRef) || self.type == ''CNAME'''
            - message: 'proxied: a record that points to a tunnel is always proxied;
                set proxied to true or omit it'
              rule: '!has(self.tunnelRef) || !has(self.proxied) || self.proxied'
            - message: 'ttl: a record that points to a tunnel is proxied, so its TTL
                is automatic; set ttl to 1 or omit it'
              rule: '!has(self.tunnelRef) || !has(self.ttl) || self.ttl == 1'
            - message: 'data: not supported for A, AAAA, CNAME, MX, NS, OPENPGPKEY,
                PTR and TXT records; use content instead'
              rule: '!has(self.data) || !(self.type in [''A'', ''AAAA'', ''CNAME'',
                ''MX'', ''NS'', ''OPENPGPKEY'', ''PTR'', ''TXT''])'
            - message: 'proxied: only A, AAAA and CNAME records can be proxied; set
                proxied to false or omit it'
              rule: '!has(self.proxied) || !self.proxied || self.type in [''A'', ''AAAA'',
                ''CNAME'']'
            - message: 'ttl: a proxied record''s TTL is automatic; set ttl to 1 or
                omit it'
              rule: '!has(self.proxied) || !self.proxied || !has(self.ttl) || self.ttl
                == 1'
            - message: 'priority: required for MX and URI records; set a number from
                0 to 65535'
              rule: '!(self.type in [''MX'', ''URI'']) || has(self.priority)'
            - message: 'priority: only valid for MX and URI records; omit it (for
                SRV, HTTPS and SVCB records, set data.priority)'
              rule: self.type in ['MX', 'URI'] || !has(self.priority)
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
    kflare.dev/generated-from: Generated from kinds/ip_list.toml (sha256 0424f93e204238a3e6b1676059efa620179a792df344fb257261d1fff6a902d5)
      by kindgen, do not edit.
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
      priority: 1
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
                        to change it'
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
                maxItems: 10000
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
                    change it'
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
    kflare.dev/generated-from: Generated from kinds/kv_namespace.toml (sha256 752c3bbc0cd25c0d02d07077227bd3cbc55f83198abea91206f80252d161b161)
      by kindgen, do not edit.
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
      priority: 1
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
                        to change it'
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
    kflare.dev/generated-from: Generated from kinds/queue.toml (sha256 1e93c17a40c4d47012aecb70604fc4914aa988425daff512417a42615733a046)
      by kindgen, do not edit.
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
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: A Queue holds messages that Workers send and consume. kflare
          manages the queue and its settings, but not its consumers. `Ready` is true
          when the queue exists and has the settings in the spec.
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
                        to change it'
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
                    change it'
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
    kflare.dev/generated-from: Generated from kinds/r2_bucket.toml (sha256 24b414db0618c2737edef091263ed27062e21fb91523e9f02b932f38ed46175d)
      by kindgen, do not edit.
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
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: An R2Bucket is a bucket in Cloudflare's object storage. kflare
          manages the bucket, and never reads, writes or deletes the objects in it.
          `Ready` is true when the bucket exists and has the storage class in the
          spec.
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
                        to change it'
                      rule: self == oldSelf
                required:
                - name
                type: object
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
                    to change it'
                  rule: self == oldSelf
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
                x-kubernetes-validations:
                - message: 'locationHint: is immutable; delete and recreate the resource
                    to change it'
                  rule: self == oldSelf
              name:
                description: 'Name of the bucket, unique in the account and jurisdiction:
                  3 to 63 lowercase letters, digits and hyphens.'
                maxLength: 63
                pattern: ^[a-z0-9][a-z0-9-]{1,61}[a-z0-9]$
                type: string
                x-kubernetes-validations:
                - message: 'name: is immutable; delete and recreate the resource to
                    change it'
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
            x-kubernetes-validations:
            - message: 'locationHint: is immutable; delete and recreate the resource
                to add or remove it'
              rule: has(self.locationHint) == has(oldSelf.locationHint)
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
    kflare.dev/generated-from: Generated from kinds/tunnel_configuration.toml (sha256
      1211f69682a2e57eefe4efbb548023646de33f9f8ee2ba00eb3a1dd9b2153876) by kindgen,
      do not edit.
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
      priority: 1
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
                        `*.example.com` for all subdomains. If unset, the rule matches
                        every host.
                      maxLength: 255
                      type: string
                    originRequest:
                      description: Settings for connections from cloudflared to the
                        service. Unset fields use the tunnel-wide origin settings,
                        or else cloudflared's defaults.
                      properties:
                        access:
                          description: Cloudflare Access settings, to allow only requests
                            that carry a valid Access token.
                          properties:
                            audTag:
                              description: Audience (AUD) tags of the Access applications
                                whose tokens are accepted.
                              items:
                                maxLength: 128
                                minLength: 1
                                type: string
                              maxItems: 64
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
                        caPool:
                          description: Path to a CA bundle on cloudflared's file system,
                            used to verify an HTTPS service's certificate. If cloudflared
                            cannot read the file, it rejects the whole configuration.
                          maxLength: 1024
                          type: string
                        connectTimeout:
                          description: Timeout for connecting to the service, in seconds.
                          format: int32
                          maximum: 86400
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
                        keepAliveConnections:
                          description: Maximum number of idle connections to keep
                            open to the service.
                          format: int32
                          maximum: 1000000
                          minimum: 0
                          type: integer
                        keepAliveTimeout:
                          description: Time after which an idle connection is closed,
                            in seconds.
                          format: int32
                          maximum: 86400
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
                        proxyType:
                          description: Set to `socks` to run a SOCKS5 proxy for a
                            TCP service.
                          enum:
                          - socks
                          type: string
                        tcpKeepAlive:
                          description: Interval between TCP keep-alive packets, in
                            seconds.
                          format: int32
                          maximum: 86400
                          minimum: 0
                          type: integer
                        tlsTimeout:
                          description: Timeout for the TLS handshake with the service,
                            in seconds.
                          format: int32
                          maximum: 86400
                          minimum: 0
                          type: integer
                      type: object
                    path:
                      description: Regular expression (Go syntax) to match against
                        the request path, such as `^/api`. It matches anywhere in
                        the path unless anchored. If unset, the rule matches every
                        path.
                      maxLength: 1024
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
                    rule: has(self.hostname) && !(self.hostname in ['', '*']) || has(self.path)
                      && self.path != ''
                maxItems: 1000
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
                        to change it'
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
    kflare.dev/generated-from: Generated from kinds/tunnel.toml (sha256 6252a835729f5b00a3a2394b8fe8f62b285ca428e78206f188390d7147907505)
      by kindgen, do not edit.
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
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: A Tunnel carries requests from Cloudflare's network to connectors
          (`cloudflared`) that you run. kflare creates the tunnel or adopts an existing
          one, and stores its token in a Secret. The token is all that a connector
          needs. `Ready` is true when the tunnel exists and the Secret holds its token.
          The `CF Status` column shows whether a connector is connected.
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
                        to change it'
                      rule: self == oldSelf
                required:
                - name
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
                  account, not counting deleted tunnels.
                maxLength: 256
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: 'name: is immutable; delete and recreate the resource to
                    change it'
                  rule: self == oldSelf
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
    kflare.dev/generated-from: Generated from kinds/worker_route.toml (sha256 2e64507cd5e73baa1a64772a2f9436759e0f2267430472df7989325358ac7e96)
      by kindgen, do not edit.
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
      priority: 1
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
                description: The URLs to match, without a scheme or port, such as
                  `api.example.com/v1/*`. The host must be in the zone. `*` is allowed
                  at the start of the host and at the end of the path.
                maxLength: 1024
                pattern: ^\*?[A-Za-z0-9.-]+(/\S*)?$
                type: string
                x-kubernetes-validations:
                - message: 'pattern: must be a hostname and a path without a scheme
                    or port, such as api.example.com/v1/*'
                  rule: self.matches("^\\*?[A-Za-z0-9.-]+(/\\S*)?$")
                - message: 'pattern: has a * inside its path; use * only at the start
                    of the hostname and at the end of the path'
                  rule: '!self.matches(''/.*[*].'')'
              workerScriptRef:
                description: Reference to the WorkerScript to run. If unset, no Worker
                  runs for the pattern, even if a broader route matches.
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
                        to change it'
                      rule: self == oldSelf
                required:
                - name
                type: object
            required:
            - pattern
            - zoneRef
            type: object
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
    kflare.dev/generated-from: Generated from kinds/worker_script.toml (sha256 84f487a6cb905f4421935f7f2266bcd6c5cb95d7a12d6fd8eb3d0a4d32351527)
      by kindgen, do not edit.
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
      priority: 1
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
                        to change it'
                      rule: self == oldSelf
                required:
                - name
                type: object
              bindings:
                description: The values and services that the code can use. Each has
                  a name and exactly one source. An upload removes every other binding,
                  except secrets and static assets that were added outside kflare.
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
                    json:
                      description: Binds a JSON object.
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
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
                      maxLength: 256
                      pattern: ^[A-Za-z_$][A-Za-z0-9_$]*$
                      type: string
                      x-kubernetes-validations:
                      - message: 'name: must be a JavaScript identifier, such as API_KEY'
                        rule: self.matches("^[A-Za-z_$][A-Za-z0-9_$]*$")
                    plainText:
                      description: Binds a string.
                      minLength: 1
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
                          maxLength: 63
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
                      d1DatabaseID, queueRef, queueName and service'
                    rule: '(has(self.plainText) ? 1 : 0) + (has(self.json) ? 1 : 0)
                      + (has(self.secretKeyRef) ? 1 : 0) + (has(self.kvNamespaceRef)
                      ? 1 : 0) + (has(self.kvNamespaceID) ? 1 : 0) + (has(self.r2BucketRef)
                      ? 1 : 0) + (has(self.r2BucketName) ? 1 : 0) + (has(self.d1DatabaseRef)
                      ? 1 : 0) + (has(self.d1DatabaseID) ? 1 : 0) + (has(self.queueRef)
                      ? 1 : 0) + (has(self.queueName) ? 1 : 0) + (has(self.service)
                      ? 1 : 0) == 1'
                  - message: 'r2Jurisdiction: applies only to r2BucketName; remove
                      it'
                    rule: '!has(self.r2Jurisdiction) || has(self.r2BucketName)'
                maxItems: 64
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              compatibilityDate:
                description: The version of the Workers runtime's behaviour, as YYYY-MM-DD.
                  If unset, Cloudflare uses the oldest.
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
                maxItems: 64
                type: array
                x-kubernetes-list-type: atomic
              crons:
                description: Cron triggers in UTC, such as `*/5 * * * *`. They call
                  the Worker's `scheduled` handler. An empty list removes all triggers.
                items:
                  maxLength: 256
                  pattern: ^\S+( \S+){4}$
                  type: string
                  x-kubernetes-validations:
                  - message: 'crons: must be five fields separated by single spaces,
                      such as 0 0 * * *'
                    rule: self.matches("^\\S+( \\S+){4}$")
                maxItems: 250
                type: array
                x-kubernetes-list-type: set
              format:
                default: module
                description: '`module` for code with `export default`, or `serviceWorker`
                  for code with `addEventListener`.'
                enum:
                - module
                - serviceWorker
                type: string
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
                      maxLength: 253
                      pattern: ^[-._a-zA-Z0-9@]+(/[-._a-zA-Z0-9@]+)*$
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
                      type: string
                  required:
                  - key
                  type: object
                maxItems: 256
                type: array
                x-kubernetes-list-map-keys:
                - key
                x-kubernetes-list-type: map
              name:
                description: 'Name of the Worker, unique in the account: lowercase
                  letters, digits, `_` and `-`.'
                maxLength: 63
                pattern: ^[a-z0-9]([a-z0-9_-]{0,61}[a-z0-9])?$
                type: string
                x-kubernetes-validations:
                - message: 'name: is immutable; delete and recreate the resource to
                    change it'
                  rule: self == oldSelf
                - message: 'name: must be lowercase letters, digits, _ and -, starting
                    and ending with a letter or digit'
                  rule: self.matches("^[a-z0-9]([a-z0-9_-]{0,61}[a-z0-9])?$")
              observability:
                description: Settings of Workers Logs. If unset, kflare keeps the
                  settings that the Worker has.
                properties:
                  enabled:
                    description: Whether Cloudflare stores the Worker's logs.
                    type: boolean
                  samplingPercent:
                    description: The percentage of requests that are logged. Defaults
                      to 100.
                    format: int32
                    maximum: 100
                    minimum: 0
                    type: integer
                required:
                - enabled
                type: object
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
            required:
            - accountRef
            - name
            type: object
            x-kubernetes-validations:
            - message: 'script: set exactly one of script and scriptConfigMapRef'
              rule: has(self.script) != has(self.scriptConfigMapRef)
            - message: 'modules: are read from the script''s ConfigMap; set scriptConfigMapRef
                and use the format module'
              rule: '!has(self.modules) || size(self.modules) == 0 || (has(self.scriptConfigMapRef)
                && self.format == ''module'')'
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
    kflare.dev/generated-from: Generated from kinds/zone.toml (sha256 7648e5d611f12aa81fbd0fc16614db1b1fd36c82dcfb91196dd8772f260cd502)
      by kindgen, do not edit.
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
      priority: 1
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
                        to change it'
                      rule: self == oldSelf
                required:
                - name
                type: object
              name:
                description: Domain name of the zone, in Unicode or punycode (`xn--`).
                maxLength: 253
                minLength: 4
                type: string
                x-kubernetes-validations:
                - message: 'name: is immutable; delete and recreate the resource to
                    change it'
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
                type: string
              type:
                default: full
                description: DNS setup of the zone. With `full`, Cloudflare serves
                  the domain's DNS. With `partial`, another provider serves it and
                  points individual hosts to Cloudflare with CNAME records.
                enum:
                - full
                - partial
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
