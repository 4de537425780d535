# Generated from kinds/bot_management.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/bot_management.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: botmanagements.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: BotManagement
    listKind: BotManagementList
    plural: botmanagements
    shortNames:
    - cfbots
    singular: botmanagement
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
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
        description: A BotManagement manages the bot settings of a zone that its spec names. The zone's plan decides which of them exist.
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`BotManagement`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the BotManagement.
            properties:
              aiBotsMigrationOptOut:
                description: Declines updates of the rule for AI crawlers. Deprecated by Cloudflare.
                type: boolean
              aiBotsProtection:
                description: "Blocks AI crawlers. Deprecated by Cloudflare: use `aiSearch`, `aiTraining` and `aiUser`."
                enum:
                - disabled
                - block
                - only_on_ad_pages
                type: string
              aiSearch:
                description: The policy for AI search bots.
                enum:
                - disabled
                - block
                - only_on_ad_pages
                type: string
              aiTraining:
                description: The policy for AI training bots.
                enum:
                - disabled
                - disallow
                - block
                - only_on_ad_pages
                type: string
              aiUser:
                description: The policy for AI assistants.
                enum:
                - disabled
                - block
                - only_on_ad_pages
                type: string
              autoUpdateModel:
                description: Uses each new detection model. Needs a Bot Management subscription.
                type: boolean
              bmCookieEnabled:
                description: Sets the bot management cookie. Needs a Bot Management subscription.
                type: boolean
              botPreferenceSyncEnabled:
                description: Publishes the three AI policies in `robots.txt`.
                type: boolean
              cfRobotsVariant:
                description: The policy text in `robots.txt`. Deprecated by Cloudflare.
                enum:
                - "off"
                - policy_only
                type: string
              contentBotsProtection:
                description: Blocks unverified bots that read content.
                enum:
                - block
                - disabled
                type: string
              crawlerProtection:
                description: Leads AI crawlers into a maze of links.
                enum:
                - enabled
                - disabled
                type: string
              enableJS:
                description: Adds a script to pages that detects bots.
                type: boolean
              fightMode:
                description: Challenges known bots on a Free zone. It needs `enableJS`, and no rule can skip it.
                type: boolean
              isRobotsTxtManaged:
                description: "Puts Cloudflare's rules before the site's `robots.txt`. Deprecated by Cloudflare: use `botPreferenceSyncEnabled`."
                type: boolean
              jsdAPIResultsEnabled:
                description: Uses detection results that are submitted through the API.
                type: boolean
              optimizeWordpress:
                description: Exempts WordPress's requests to itself. Needs a Pro plan.
                type: boolean
              sbfmDefinitelyAutomated:
                description: The action for requests that are certainly automated. Needs a Pro plan.
                enum:
                - allow
                - block
                - managed_challenge
                type: string
              sbfmLikelyAutomated:
                description: The action for requests that are probably automated. Needs a Business plan.
                enum:
                - allow
                - block
                - managed_challenge
                type: string
              sbfmStaticResourceProtection:
                description: Applies these actions to static files too. Needs a Pro plan.
                type: boolean
              sbfmVerifiedBots:
                description: The action for verified bots. Needs a Pro plan.
                enum:
                - allow
                - block
                type: string
              suppressSessionScore:
                description: Leaves a session's score out of that cookie. Needs a Bot Management subscription.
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
          status:
            default:
              observedGeneration: -1
            description: The observed state of the BotManagement.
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
