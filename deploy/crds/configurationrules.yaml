# Generated from kinds/configuration_rule.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/configuration_rule.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: configurationrules.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: ConfigurationRule
    listKind: ConfigurationRuleList
    plural: configurationrules
    shortNames:
    - cfconfig
    singular: configurationrule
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
        description: "A ConfigurationRule is one of a zone's configuration rules (phase `http_config_settings`). It overrides zone settings for matching requests: `true` turns a feature on, `false` turns it off, and an unset field leaves it as it is. If several matching rules have the same setting, the last one wins. A Free zone can have 10 configuration rules."
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`ConfigurationRule`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the ConfigurationRule.
            properties:
              automaticHTTPSRewrites:
                description: Rewrite HTTP links to HTTPS (Automatic HTTPS Rewrites).
                type: boolean
              autominify:
                description: The files to minify (Auto Minify).
                properties:
                  css:
                    default: false
                    description: Minify CSS.
                    type: boolean
                  html:
                    default: false
                    description: Minify HTML.
                    type: boolean
                  js:
                    default: false
                    description: Minify JavaScript.
                    type: boolean
                type: object
              bic:
                description: Check requests for abusive headers (Browser Integrity Check).
                type: boolean
              contentConverter:
                description: Convert HTML to Markdown for clients that ask for it. `true` needs a paid plan.
                type: boolean
              description:
                description: Description of the rule, shown in the dashboard.
                maxLength: 4096
                type: string
              disableApps:
                description: "Turn off Cloudflare Apps. Only for adopting an older rule: Cloudflare has deprecated it, and refuses to write it."
                enum:
                - true
                type: boolean
              disablePayPerCrawl:
                description: Turn off Pay Per Crawl. Needs a paid plan.
                enum:
                - true
                type: boolean
              disableRUM:
                description: Turn off Real User Monitoring.
                enum:
                - true
                type: boolean
              disableZaraz:
                description: Turn off Zaraz.
                enum:
                - true
                type: boolean
              emailObfuscation:
                description: Hide email addresses in pages from bots (Email Obfuscation).
                type: boolean
              enabled:
                default: true
                description: Whether the rule runs. A disabled rule keeps its place.
                type: boolean
              expression:
                description: The requests that the rule applies to, in Cloudflare's Rules language. It is sent exactly as written. To match every request, write `"true"`, with the quotes. `$name` uses the list with that name, such as an IPList's. Regular expressions need a Business or Enterprise plan.
                maxLength: 4096
                minLength: 1
                type: string
              fonts:
                description: Serve Google Fonts from the zone's own hostnames (Cloudflare Fonts).
                type: boolean
              hotlinkProtection:
                description: Stop other sites from embedding images (Hotlink Protection).
                type: boolean
              mirage:
                description: Optimize images for slow connections (Mirage). `true` needs a paid plan. Deprecated by Cloudflare.
                type: boolean
              opportunisticEncryption:
                description: Offer encrypted connections for HTTP URLs (Opportunistic Encryption).
                type: boolean
              polish:
                description: The compression of images (Polish). All but `off` need a paid plan.
                enum:
                - "off"
                - lossless
                - lossy
                - webp
                type: string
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
              redirectsForAITraining:
                description: Redirect AI training crawlers to canonical URLs. `true` needs a paid plan.
                type: boolean
              requestBodyBuffering:
                description: How much of a request body is buffered before it is sent to the origin.
                enum:
                - none
                - standard
                - full
                type: string
              responseBodyBuffering:
                description: How much of a response body is buffered before it is sent to the client.
                enum:
                - none
                - standard
                type: string
              rocketLoader:
                description: Defer the loading of JavaScript (Rocket Loader).
                type: boolean
              securityLevel:
                description: The security level. `off` needs a paid plan.
                enum:
                - "off"
                - essentially_off
                - low
                - medium
                - high
                - under_attack
                type: string
              serverSideExcludes:
                description: Hide marked content from suspicious visitors (Server-Side Excludes).
                type: boolean
              ssl:
                description: The encryption mode for connections to the origin. `origin_pull` needs an Enterprise plan.
                enum:
                - "off"
                - flexible
                - full
                - strict
                - origin_pull
                type: string
              sxg:
                description: "Use Signed Exchanges. Only for adopting an older rule: Cloudflare has deprecated it, and refuses to write it."
                type: boolean
              webmcpEnabled:
                description: Turn WebMCP on or off.
                type: boolean
              webmcpPacks:
                description: The WebMCP tool packs to use.
                items:
                  maxLength: 128
                  minLength: 1
                  pattern: ^[A-Za-z0-9._:/@-]+$
                  type: string
                maxItems: 100
                type: array
                x-kubernetes-list-type: set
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
            - message: "spec: the rule has no setting; add one, such as ssl or securityLevel"
              rule: has(self.ssl) || has(self.securityLevel) || has(self.automaticHTTPSRewrites) || has(self.bic) || has(self.contentConverter) || has(self.emailObfuscation) || has(self.fonts) || has(self.hotlinkProtection) || has(self.opportunisticEncryption) || has(self.redirectsForAITraining) || has(self.rocketLoader) || has(self.serverSideExcludes) || has(self.disableRUM) || has(self.disableZaraz) || has(self.polish) || has(self.requestBodyBuffering) || has(self.responseBodyBuffering) || has(self.webmcpEnabled) || has(self.webmcpPacks) || has(self.disablePayPerCrawl) || has(self.autominify) || has(self.mirage) || has(self.disableApps) || has(self.sxg)
          status:
            default:
              observedGeneration: -1
            description: The observed state of the ConfigurationRule.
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
