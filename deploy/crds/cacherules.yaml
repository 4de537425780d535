# Generated from kinds/cache_rule.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/cache_rule.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: cacherules.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: CacheRule
    listKind: CacheRuleList
    plural: cacherules
    shortNames:
    - cfcache
    singular: cacherule
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.priority
      name: Priority
      type: integer
    - jsonPath: .status.cloudflareMetadata.ruleID
      name: Rule ID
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
        description: A CacheRule is one of a zone's cache rules (phase `http_request_cache_settings`). It sets whether, for how long and under which key the responses to matching requests are cached. If several matching rules have the same setting, the last one wins. A Free zone can have 10 cache rules.
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`CacheRule`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the CacheRule.
            properties:
              additionalCacheablePorts:
                description: Further ports on which responses are cached. Needs an Enterprise plan.
                items:
                  format: int32
                  maximum: 65535
                  minimum: 1
                  type: integer
                maxItems: 1000
                minItems: 1
                type: array
                x-kubernetes-list-type: set
              browserTTL:
                description: How long browsers cache a response.
                properties:
                  default:
                    description: "For `override_origin`: the time to cache, in seconds."
                    format: int64
                    minimum: 0
                    type: integer
                  mode:
                    description: "`respect_origin` follows the origin's `Cache-Control` header. `bypass_by_default` follows the header, or else does not cache. `override_origin` ignores it, and `bypass` never caches."
                    enum:
                    - respect_origin
                    - bypass_by_default
                    - override_origin
                    - bypass
                    type: string
                required:
                - mode
                type: object
                x-kubernetes-validations:
                - message: "default: goes with mode override_origin; set it for that mode, and for no other"
                  rule: (self.mode == 'override_origin') == has(self.default)
              cache:
                description: "`true` makes matching responses eligible for caching, and `false` bypasses the cache. A bypass comes after the other rules of its `priority`, so that it wins."
                type: boolean
              cacheKey:
                description: The parts of a request that select the cached response.
                properties:
                  cacheByDeviceType:
                    description: Cache separately for mobile, tablet and desktop.
                    type: boolean
                  cacheDeceptionArmor:
                    description: Cache only if the URL's extension matches the response's content type.
                    type: boolean
                  customKey:
                    description: A custom cache key. A Free zone can use only `queryString.exclude.all`.
                    properties:
                      cookie:
                        description: The cookies in the key. Needs a paid plan.
                        properties:
                          checkPresence:
                            description: Cookies whose presence is in the key.
                            items:
                              maxLength: 256
                              minLength: 1
                              type: string
                            maxItems: 100
                            minItems: 1
                            type: array
                            x-kubernetes-list-type: set
                          include:
                            description: Cookies whose values are in the key.
                            items:
                              maxLength: 256
                              minLength: 1
                              type: string
                            maxItems: 100
                            minItems: 1
                            type: array
                            x-kubernetes-list-type: set
                        type: object
                      header:
                        description: The request headers in the key. Needs a paid plan.
                        properties:
                          checkPresence:
                            description: Headers whose presence is in the key.
                            items:
                              maxLength: 256
                              minLength: 1
                              type: string
                            maxItems: 100
                            minItems: 1
                            type: array
                            x-kubernetes-list-type: set
                          contains:
                            additionalProperties:
                              items:
                                maxLength: 1024
                                minLength: 1
                                type: string
                              maxItems: 100
                              minItems: 1
                              type: array
                              x-kubernetes-list-type: set
                            description: For each header name, the values whose presence in that header is in the key.
                            maxProperties: 100
                            type: object
                          excludeOrigin:
                            description: Leave the `Origin` header out of the key.
                            type: boolean
                          include:
                            description: Headers whose values are in the key.
                            items:
                              maxLength: 256
                              minLength: 1
                              type: string
                            maxItems: 100
                            minItems: 1
                            type: array
                            x-kubernetes-list-type: set
                        type: object
                      host:
                        description: The host in the key. Needs a paid plan.
                        properties:
                          resolved:
                            description: Use the resolved origin host instead of the request's `Host` header.
                            type: boolean
                        type: object
                      queryString:
                        description: The query parameters in the key.
                        properties:
                          exclude:
                            description: The parameters to ignore.
                            properties:
                              all:
                                description: All parameters.
                                enum:
                                - true
                                type: boolean
                              list:
                                description: Names of the parameters. Needs a paid plan.
                                items:
                                  maxLength: 256
                                  minLength: 1
                                  type: string
                                maxItems: 100
                                minItems: 1
                                type: array
                                x-kubernetes-list-type: set
                            type: object
                            x-kubernetes-validations:
                            - message: "exclude: set exactly one of all and list"
                              rule: has(self.all) != has(self.list)
                          include:
                            description: The parameters to use. Needs a paid plan.
                            properties:
                              all:
                                description: All parameters.
                                enum:
                                - true
                                type: boolean
                              list:
                                description: Names of the parameters.
                                items:
                                  maxLength: 256
                                  minLength: 1
                                  type: string
                                maxItems: 100
                                minItems: 1
                                type: array
                                x-kubernetes-list-type: set
                            type: object
                            x-kubernetes-validations:
                            - message: "include: set exactly one of all and list"
                              rule: has(self.all) != has(self.list)
                        type: object
                        x-kubernetes-validations:
                        - message: "queryString: set exactly one of include and exclude"
                          rule: has(self.include) != has(self.exclude)
                      user:
                        description: The properties of the visitor in the key. Needs a paid plan.
                        properties:
                          deviceType:
                            description: Use the device type.
                            type: boolean
                          geo:
                            description: Use the country.
                            type: boolean
                          lang:
                            description: Use the first language in `Accept-Language`.
                            type: boolean
                        type: object
                    type: object
                    x-kubernetes-validations:
                    - message: "customKey: is empty; set queryString, header, cookie, host or user"
                      rule: has(self.queryString) || has(self.header) || has(self.cookie) || has(self.host) || has(self.user)
                  ignoreQueryStringsOrder:
                    description: Ignore the order of query parameters.
                    type: boolean
                type: object
              cacheReserve:
                description: Storage in Cache Reserve, which is a paid add-on.
                properties:
                  eligible:
                    description: Whether responses may be stored in Cache Reserve.
                    type: boolean
                  minimumFileSize:
                    description: The smallest response to store, in bytes.
                    format: int64
                    minimum: 0
                    type: integer
                required:
                - eligible
                type: object
                x-kubernetes-validations:
                - message: "minimumFileSize: is only for eligible responses; remove it or set eligible to true"
                  rule: self.eligible || !has(self.minimumFileSize)
              description:
                description: Description of the rule, shown in the dashboard.
                maxLength: 4096
                type: string
              edgeTTL:
                description: How long Cloudflare caches a response.
                properties:
                  default:
                    description: "For `override_origin`: the time to cache, in seconds."
                    format: int64
                    minimum: 0
                    type: integer
                  mode:
                    description: "`respect_origin` follows the origin's `Cache-Control` header, or else Cloudflare's defaults. `bypass_by_default` follows the header, or else does not cache. `override_origin` ignores it."
                    enum:
                    - respect_origin
                    - bypass_by_default
                    - override_origin
                    type: string
                  statusCodeTTL:
                    description: Times for responses with certain status codes.
                    items:
                      properties:
                        statusCode:
                          description: One status code.
                          format: int32
                          maximum: 999
                          minimum: 100
                          type: integer
                        statusCodeRange:
                          description: A range of status codes.
                          properties:
                            from:
                              description: The first code of the range.
                              format: int32
                              maximum: 999
                              minimum: 100
                              type: integer
                            to:
                              description: The last code of the range.
                              format: int32
                              maximum: 999
                              minimum: 100
                              type: integer
                          type: object
                          x-kubernetes-validations:
                          - message: "statusCodeRange: is empty; set from, to or both"
                            rule: has(self.from) || has(self.to)
                          - message: "from: must be less than to; use statusCode for a single code"
                            rule: "!has(self.from) || !has(self.to) || self.from < self.to"
                        value:
                          description: The time to cache, in seconds. 0 revalidates on every request (`no-cache`), and -1 does not cache (`no-store`).
                          format: int64
                          type: integer
                      required:
                      - value
                      type: object
                      x-kubernetes-validations:
                      - message: "statusCodeTTL: set exactly one of statusCode and statusCodeRange"
                        rule: has(self.statusCode) != has(self.statusCodeRange)
                    maxItems: 1000
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: atomic
                required:
                - mode
                type: object
                x-kubernetes-validations:
                - message: "default: goes with mode override_origin; set it for that mode, and for no other"
                  rule: (self.mode == 'override_origin') == has(self.default)
              enabled:
                default: true
                description: Whether the rule runs. A disabled rule keeps its place.
                type: boolean
              expression:
                description: The requests that the rule applies to, in Cloudflare's Rules language. It is sent exactly as written. To match every request, write `"true"`, with the quotes. `$name` uses the list with that name, such as an IPList's. Regular expressions need a Business or Enterprise plan.
                maxLength: 4096
                minLength: 1
                type: string
              originCacheControl:
                description: Follow `Cache-Control` strictly, as in RFC 7234. Needs an Enterprise plan.
                type: boolean
              originErrorPagePassthru:
                description: Serve the origin's error pages instead of Cloudflare's.
                type: boolean
              originRangeRequests:
                description: The use of range requests to fetch from the origin.
                properties:
                  mode:
                    description: Whether Cloudflare sends range requests.
                    enum:
                    - "on"
                    - "off"
                    - default
                    type: string
                required:
                - mode
                type: object
              position:
                description: Places the rule directly before or after a rule that no resource in this cluster manages. Rules with the same position are ordered by `priority`.
                properties:
                  after:
                    description: Ref or ID of the rule that this one follows.
                    maxLength: 128
                    minLength: 1
                    type: string
                  before:
                    description: Ref or ID of the rule that this one precedes.
                    maxLength: 128
                    minLength: 1
                    type: string
                type: object
                x-kubernetes-validations:
                - message: "position: set exactly one of before and after"
                  rule: has(self.before) != has(self.after)
              priority:
                description: Order among kflare's rules in the same zone and phase, across all namespaces. Lower values come first, and unset means 0. Rules with the same priority are ordered by namespace, then name, with a few exceptions (docs/rules.md#order-rules).
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              readTimeout:
                description: How long to wait between two reads from the origin, in seconds. Needs an Enterprise plan.
                format: int32
                maximum: 6000
                minimum: 100
                type: integer
              respectStrongEtags:
                description: Keep the origin's strong ETags instead of weakening them.
                type: boolean
              serveStale:
                description: The use of expired responses.
                properties:
                  disableStaleWhileUpdating:
                    description: Do not serve an expired response while it is being refreshed.
                    type: boolean
                type: object
              sharedDictionary:
                description: Offers the response to browsers as a compression dictionary. Needs a paid plan.
                properties:
                  matchPattern:
                    description: The URLs that may use the dictionary.
                    maxLength: 4096
                    minLength: 1
                    type: string
                required:
                - matchPattern
                type: object
              vary:
                description: The handling of the request headers that a response's `Vary` header names.
                properties:
                  default:
                    description: The handling of headers that are not in `headers`.
                    properties:
                      action:
                        description: "`bypass` does not cache, `passthrough` caches by the header's exact value, and `normalize` by its normalized value."
                        enum:
                        - bypass
                        - passthrough
                        - normalize
                        type: string
                    required:
                    - action
                    type: object
                  headers:
                    description: The handling of single headers.
                    items:
                      properties:
                        action:
                          description: As in `default.action`.
                          enum:
                          - bypass
                          - passthrough
                          - normalize
                          type: string
                        languages:
                          description: "For `accept-language`: the languages to normalize to."
                          items:
                            maxLength: 64
                            minLength: 1
                            pattern: ^[ -~]+$
                            type: string
                          maxItems: 20
                          type: array
                          x-kubernetes-list-type: atomic
                        mediaTypes:
                          description: "For `accept`: the media types to normalize to."
                          items:
                            maxLength: 255
                            minLength: 1
                            pattern: ^[ -~]+$
                            type: string
                          maxItems: 10
                          type: array
                          x-kubernetes-list-type: atomic
                        name:
                          description: Name of the header, in lower case.
                          maxLength: 256
                          minLength: 1
                          pattern: ^[^A-Z]+$
                          type: string
                          x-kubernetes-validations:
                          - message: "name: must be in lower case"
                            rule: self.matches("^[^A-Z]+$")
                      required:
                      - action
                      - name
                      type: object
                      x-kubernetes-validations:
                      - message: "languages: is only for the header accept-language; remove it"
                        rule: "!has(self.languages) || self.name == 'accept-language'"
                      - message: "mediaTypes: is only for the header accept; remove it"
                        rule: "!has(self.mediaTypes) || self.name == 'accept'"
                    maxItems: 50
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                required:
                - default
                type: object
              zoneRef:
                description: Reference to the Zone that the rule belongs to.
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
            - expression
            - zoneRef
            type: object
            x-kubernetes-validations:
            - message: "spec: the rule has no setting; add one, such as cache or edgeTTL"
              rule: has(self.cache) || has(self.edgeTTL) || has(self.browserTTL) || has(self.cacheKey) || has(self.cacheReserve) || has(self.serveStale) || has(self.respectStrongEtags) || has(self.originCacheControl) || has(self.originErrorPagePassthru) || has(self.originRangeRequests) || has(self.additionalCacheablePorts) || has(self.vary) || has(self.readTimeout) || has(self.sharedDictionary)
          status:
            default:
              observedGeneration: -1
            description: The observed state of the CacheRule.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it. By default, deleting this resource keeps an adopted object.
                type: string
              appliedPriority:
                description: The priority at which the rule was last in sync. It orders the rule while Cloudflare rejects a newer spec.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              cloudflareMetadata:
                description: The rule as last seen in Cloudflare.
                properties:
                  ref:
                    description: The ref by which kflare finds the rule.
                    type: string
                  ruleID:
                    description: ID of the rule.
                    type: string
                  rulesetID:
                    description: ID of the entry point ruleset that holds the rule.
                    type: string
                  version:
                    description: Version of the rule. Cloudflare increments it on every change.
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
