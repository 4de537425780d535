# Generated from kinds/zone_settings.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/zone_settings.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: zonesettings.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: ZoneSettings
    listKind: ZoneSettingsList
    plural: zonesettings
    shortNames:
    - cfsettings
    singular: zonesetting
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.dnssec.status
      name: DNSSEC
      type: string
    - jsonPath: .spec.zoneRef.name
      name: Zone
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
        description: A ZoneSettings manages the settings of a zone that its spec names, including DNSSEC. A drift check makes one request for each of them.
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`ZoneSettings`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the ZoneSettings.
            properties:
              aegis:
                description: Dedicated addresses for connections to the origin. Needs an Enterprise plan.
                properties:
                  enabled:
                    description: Uses them.
                    type: boolean
                  poolID:
                    description: ID of the address pool.
                    maxLength: 128
                    type: string
                type: object
              alwaysOnline:
                description: Serves archived pages while the origin is down.
                type: boolean
              alwaysUseHTTPS:
                description: Redirects every HTTP request to HTTPS.
                type: boolean
              argoSmartRouting:
                description: Sends requests to the origin on the fastest path. Cloudflare bills it by volume.
                type: boolean
              automaticHTTPSRewrites:
                description: Rewrites links in pages from HTTP to HTTPS where that works.
                type: boolean
              automaticPlatformOptimization:
                description: Caches the pages of a WordPress site. Needs a subscription or a paid plan.
                properties:
                  cacheByDeviceType:
                    description: Caches a copy for each type of device.
                    type: boolean
                  cf:
                    description: Whether the site is proxied.
                    type: boolean
                  enabled:
                    description: Turns it on.
                    type: boolean
                  hostnames:
                    description: The hosts that it applies to.
                    items:
                      maxLength: 253
                      type: string
                    maxItems: 100
                    type: array
                    x-kubernetes-list-type: set
                  wordpress:
                    description: Whether the site runs WordPress.
                    type: boolean
                  wpPlugin:
                    description: Whether Cloudflare's plugin is installed.
                    type: boolean
                type: object
              browserCacheTTL:
                description: How long browsers cache files, in seconds. 0 keeps the origin's headers.
                format: int32
                maximum: 31536000
                minimum: 0
                type: integer
              browserCheck:
                description: Blocks requests with headers that are typical of abuse.
                type: boolean
              cacheLevel:
                description: How query strings affect caching.
                enum:
                - aggressive
                - basic
                - simplified
                type: string
              challengeTTL:
                description: How long a solved challenge lasts, in seconds.
                enum:
                - 300
                - 900
                - 1800
                - 2700
                - 3600
                - 7200
                - 10800
                - 14400
                - 28800
                - 57600
                - 86400
                - 604800
                - 2592000
                - 31536000
                format: int64
                type: integer
              chinaNetworkEnabled:
                description: Serves the zone from the China Network. Needs an Enterprise plan.
                type: boolean
              ciphers:
                description: The cipher suites offered to visitors. An empty list selects the default. Needs Advanced Certificate Manager.
                items:
                  maxLength: 128
                  type: string
                maxItems: 100
                type: array
                x-kubernetes-list-type: set
              contentConverter:
                description: Converts pages to Markdown for clients that ask for it.
                type: boolean
              developmentMode:
                description: Bypasses the cache. Cloudflare turns it off after three hours, and kflare then turns it on again.
                type: boolean
              dns:
                description: The DNS settings of the zone.
                properties:
                  flattenAllCNAMEs:
                    description: Flattens every CNAME, not only the one at the apex. Needs a paid plan.
                    type: boolean
                  internalDNS:
                    description: Settings of an internal zone.
                    properties:
                      referenceZoneID:
                        description: ID of the zone to fall back to.
                        maxLength: 32
                        type: string
                    type: object
                  multiProvider:
                    description: Lets the zone have name servers of other providers too.
                    type: boolean
                  nameservers:
                    description: The name servers. After a change, update them at the registrar.
                    properties:
                      nameserverSetID:
                        description: ID of the set, for the type `custom`.
                        maxLength: 64
                        type: string
                      nsSet:
                        description: The number of the account's or tenant's set.
                        format: int32
                        maximum: 5
                        minimum: 1
                        type: integer
                      type:
                        description: Their type.
                        enum:
                        - cloudflare.standard
                        - cloudflare.standard.random
                        - cloudflare.advanced
                        - custom
                        - custom.account
                        - custom.tenant
                        - custom.zone
                        type: string
                    required:
                    - type
                    type: object
                  nsTTL:
                    description: The TTL of the NS records, in seconds.
                    format: int32
                    maximum: 86400
                    minimum: 30
                    type: integer
                  secondaryOverrides:
                    description: Lets a secondary zone have proxied records.
                    type: boolean
                  soa:
                    description: The SOA record. Times are in seconds. Needs an Enterprise plan.
                    properties:
                      expire:
                        description: How long they serve the zone without one.
                        format: int32
                        maximum: 2419200
                        minimum: 86400
                        type: integer
                      minTTL:
                        description: The TTL of negative answers.
                        format: int32
                        maximum: 86400
                        minimum: 60
                        type: integer
                      mname:
                        description: The primary name server.
                        maxLength: 253
                        type: string
                      refresh:
                        description: How often secondaries check for changes.
                        format: int32
                        maximum: 86400
                        minimum: 600
                        type: integer
                      retry:
                        description: How soon they repeat a failed check.
                        format: int32
                        maximum: 86400
                        minimum: 600
                        type: integer
                      rname:
                        description: The administrator's address, written as a domain name.
                        maxLength: 253
                        type: string
                      ttl:
                        description: The TTL of the record.
                        format: int32
                        maximum: 86400
                        minimum: 300
                        type: integer
                    type: object
                  zoneMode:
                    description: Whether the zone uses DNS, the CDN or both.
                    enum:
                    - standard
                    - cdn_only
                    - dns_only
                    type: string
                type: object
              dnssec:
                description: DNSSEC. The DS record for the registrar appears in `status.dnssec`.
                properties:
                  multiSigner:
                    description: Lets other providers sign the zone too.
                    type: boolean
                  presigned:
                    description: Serves the signatures of a secondary zone's primary.
                    type: boolean
                  status:
                    description: Whether the zone is signed.
                    enum:
                    - active
                    - disabled
                    type: string
                  useNSEC3:
                    description: Uses NSEC3.
                    type: boolean
                type: object
              earlyHints:
                description: Sends 103 responses with cached `Link` headers.
                type: boolean
              ech:
                description: Offers Encrypted Client Hello, which hides the hostname in the TLS handshake.
                type: boolean
              emailObfuscation:
                description: Hides email addresses in pages from bots.
                type: boolean
              fallbackOrigin:
                description: "With Cloudflare for SaaS: the full name of the proxied record that gets the requests of the zone's CustomHostnames. The empty string removes it."
                maxLength: 255
                pattern: ^([a-z0-9_]([a-z0-9_-]*[a-z0-9])?([.][a-z0-9_]([a-z0-9_-]*[a-z0-9])?)+)?$
                type: string
                x-kubernetes-validations:
                - message: "fallbackOrigin: must be a full hostname in lowercase ASCII, such as origin.example.com"
                  rule: self.matches("^([a-z0-9_]([a-z0-9_-]*[a-z0-9])?([.][a-z0-9_]([a-z0-9_-]*[a-z0-9])?)+)?$")
              fonts:
                description: Serves Google Fonts from the site's own host.
                type: boolean
              h2Prioritization:
                description: Reorders HTTP/2 responses. Needs a paid plan.
                enum:
                - "on"
                - "off"
                - custom
                type: string
              hotlinkProtection:
                description: Keeps other sites from embedding images.
                type: boolean
              http2:
                description: Offers HTTP/2. A Free zone cannot turn it off.
                type: boolean
              http3:
                description: Offers HTTP/3.
                type: boolean
              imageResizing:
                description: Transforms images on request. `open` accepts any source.
                enum:
                - "on"
                - "off"
                - open
                type: string
              ipGeolocation:
                description: Sends the visitor's country to the origin.
                type: boolean
              ipv6:
                description: Serves proxied hosts over IPv6.
                type: boolean
              maxUpload:
                description: The largest request body, in megabytes. The plan limits it.
                format: int32
                maximum: 5000
                minimum: 100
                type: integer
              minTLSVersion:
                description: The oldest TLS version that visitors may use. Quote the value.
                enum:
                - "1.0"
                - "1.1"
                - "1.2"
                - "1.3"
                type: string
              nel:
                description: Network Error Logging.
                properties:
                  enabled:
                    description: Asks browsers to report network errors.
                    type: boolean
                type: object
              opportunisticEncryption:
                description: Lets browsers fetch HTTP URLs over TLS.
                type: boolean
              opportunisticOnion:
                description: Offers an onion service to Tor users.
                type: boolean
              originErrorPagePassThru:
                description: Shows the origin's own 502 and 504 pages. Needs an Enterprise plan.
                type: boolean
              originH2MaxStreams:
                description: The most concurrent requests on one HTTP/2 connection to the origin.
                format: int32
                maximum: 1000
                minimum: 1
                type: integer
              originMaxHTTPVersion:
                description: The newest HTTP version used with the origin. Quote the value.
                enum:
                - "1"
                - "2"
                type: string
              polish:
                description: Compresses images. Needs a paid plan.
                enum:
                - "off"
                - lossless
                - lossy
                type: string
              preRender:
                description: Serves rendered pages to crawlers.
                type: boolean
              prefetchPreload:
                description: Prefetches the URLs that responses name. Needs an Enterprise plan.
                type: boolean
              proxyReadTimeout:
                description: How long Cloudflare waits for data from the origin, in seconds. Needs an Enterprise plan.
                format: int32
                maximum: 6000
                minimum: 1
                type: integer
              pseudoIPv4:
                description: Gives the origin an IPv4 address for IPv6 visitors.
                enum:
                - "off"
                - add_header
                - overwrite_header
                type: string
              redirectsForAITraining:
                description: Redirects AI training crawlers to each page's canonical URL.
                type: boolean
              replaceInsecureJS:
                description: Replaces links to compromised JavaScript libraries.
                type: boolean
              rocketLoader:
                description: Defers scripts until the page is rendered.
                type: boolean
              searchForAgents:
                description: Offers a search endpoint to AI agents.
                type: boolean
              securityHeader:
                description: Security headers of responses.
                properties:
                  strictTransportSecurity:
                    description: HTTP Strict Transport Security (HSTS).
                    properties:
                      enabled:
                        description: Sends the header.
                        type: boolean
                      includeSubdomains:
                        description: Applies it to every subdomain.
                        type: boolean
                      maxAge:
                        description: How long browsers remember it, in seconds.
                        format: int32
                        maximum: 2147483647
                        minimum: 0
                        type: integer
                      nosniff:
                        description: "Also sends `X-Content-Type-Options: nosniff`."
                        type: boolean
                      preload:
                        description: Permits browsers to preload it.
                        type: boolean
                    type: object
                type: object
              securityLevel:
                description: Whether visitors are challenged. `low`, `medium` and `high` have had no effect since March 2025. kflare ends Under Attack mode only if this field has turned it on.
                enum:
                - "off"
                - essentially_off
                - low
                - medium
                - high
                - under_attack
                type: string
              smartTieredCache:
                description: "The topology of `tieredCache`: only the data center that is closest to the origin asks it."
                type: boolean
              sortQueryStringForCache:
                description: Ignores the order of query parameters when caching. Needs an Enterprise plan.
                type: boolean
              speedBrain:
                description: Lets browsers prefetch the pages that a visitor is likely to open.
                type: boolean
              ssl:
                description: How Cloudflare connects to the origin. `strict` uses TLS and verifies the certificate. Writing it ends the automatic mode.
                enum:
                - "off"
                - flexible
                - full
                - strict
                type: string
              sslAutomaticMode:
                description: With `auto`, Cloudflare raises `ssl` by itself when the origin allows it.
                enum:
                - auto
                - custom
                type: string
              sslRecommender:
                description: Asks Cloudflare for mails that recommend an SSL mode. Deprecated by Cloudflare.
                type: boolean
              tieredCache:
                description: Lets data centers ask others for a file before they ask the origin. It is free.
                type: boolean
              tls13:
                description: Offers TLS 1.3. For the API's `zrt`, also set `zeroRTT`.
                type: boolean
              tlsClientAuth:
                description: Presents a client certificate to the origin (Authenticated Origin Pulls).
                type: boolean
              transformations:
                description: Transforms images and videos on request. `open` accepts any source.
                enum:
                - "on"
                - "off"
                - open
                type: string
              transformationsAllowedOrigins:
                description: The sources that `transformations` accepts, separated by commas.
                maxLength: 4096
                type: string
              trueClientIPHeader:
                description: Sends the `True-Client-IP` header to the origin. Needs an Enterprise plan.
                type: boolean
              universalSSL:
                description: Cloudflare's free certificates.
                properties:
                  enabled:
                    description: Issues them. Without them or another certificate, HTTPS stops working.
                    type: boolean
                type: object
              webmcpEnabled:
                description: Adds the WebMCP script to pages.
                type: boolean
              webmcpPacks:
                description: The tool packs of that script. Empty selects the default.
                maxLength: 4096
                type: string
              webp:
                description: Lets `polish` convert images to WebP. Needs a paid plan.
                type: boolean
              websockets:
                description: Allows WebSocket connections to the origin.
                type: boolean
              zeroRTT:
                description: Resumes TLS 1.3 sessions without a round trip.
                type: boolean
              zoneRef:
                description: Reference to the Zone to configure, in the same namespace.
                properties:
                  name:
                    description: Name of the Zone.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                      rule: self == oldSelf
                required:
                - name
                type: object
            required:
            - zoneRef
            type: object
            x-kubernetes-validations:
            - message: "ssl: Cloudflare chooses it while sslAutomaticMode is auto; remove one of the two"
              rule: "!has(self.ssl) || !has(self.sslAutomaticMode) || self.sslAutomaticMode != 'auto'"
            - message: "zeroRTT: it needs TLS 1.3; set tls13 to true, or zeroRTT to false"
              rule: "!has(self.zeroRTT) || !self.zeroRTT || !has(self.tls13) || self.tls13"
          status:
            default:
              observedGeneration: -1
            description: The observed state of the ZoneSettings.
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
                description: The zone that this resource configures.
                properties:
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
              dnssec:
                description: The state of DNSSEC and the values for the registrar, if the spec has `dnssec`.
                properties:
                  algorithm:
                    description: Its algorithm.
                    type: string
                  digest:
                    description: Its digest.
                    type: string
                  digestType:
                    description: Its digest type.
                    type: string
                  ds:
                    description: The whole DS record.
                    type: string
                  flags:
                    description: The flags of the key.
                    format: int64
                    type: integer
                  keyTag:
                    description: Its key tag.
                    format: int64
                    type: integer
                  publicKey:
                    description: The public key.
                    type: string
                  status:
                    description: "`active`, `disabled` or `error`, or `pending` or `pending-disabled` until the registrar has followed."
                    type: string
                type: object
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
