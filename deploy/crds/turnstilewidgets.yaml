# Generated from kinds/turnstile_widget.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/turnstile_widget.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: turnstilewidgets.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: TurnstileWidget
    listKind: TurnstileWidgetList
    plural: turnstilewidgets
    shortNames:
    - cfturnstile
    singular: turnstilewidget
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.name
      name: Widget
      type: string
    - jsonPath: .status.cloudflareMetadata.sitekey
      name: Site key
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
        description: A TurnstileWidget protects forms from bots. A page embeds the widget with its site key, and the server verifies the result with its secret. `Ready` is true when the widget matches the spec and the Secret holds both.
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`TurnstileWidget`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the TurnstileWidget.
            properties:
              accountRef:
                description: Reference to the CloudflareAccount that the widget belongs to.
                properties:
                  name:
                    description: Name of the CloudflareAccount.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which invalidates its site key and secret, which breaks every form that uses them. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                      rule: self == oldSelf
                required:
                - name
                type: object
              botFightMode:
                description: Gives malicious bots computationally expensive challenges. Needs an Enterprise plan.
                type: boolean
              clearanceLevel:
                description: The WAF challenges that a visitor skips after passing the widget, on a site that Cloudflare proxies.
                enum:
                - no_clearance
                - jschallenge
                - managed
                - interactive
                type: string
              credentialsSecretRef:
                description: The Secret that kflare creates in the resource's namespace for the widget's keys. Defaults to the name of the resource. If you change it, kflare deletes the previous Secret.
                properties:
                  name:
                    description: Name of the Secret.
                    maxLength: 253
                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                    type: string
                    x-kubernetes-validations:
                    - message: "name: must be a Secret name of lowercase letters, digits, - and ."
                      rule: self.matches("^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$")
                required:
                - name
                type: object
              domains:
                description: Hostnames or IP addresses on which the widget works. A hostname includes its subdomains. The Free plan allows 10. An empty list allows any hostname, and needs an Enterprise plan.
                items:
                  maxLength: 253
                  pattern: ^([a-z0-9_-]+([.][a-z0-9_-]+)*|[0-9a-f]*:[0-9a-f]*:[0-9a-f:.]*)$
                  type: string
                  x-kubernetes-validations:
                  - message: "domains: must be a lowercase hostname or an IP address, without a scheme, port, path or wildcard"
                    rule: self.matches("^([a-z0-9_-]+([.][a-z0-9_-]+)*|[0-9a-f]*:[0-9a-f]*:[0-9a-f:.]*)$")
                maxItems: 200
                type: array
                x-kubernetes-list-type: set
              ephemeralID:
                description: Adds a short-lived ID of the visitor to the result of a verification. Needs an Enterprise plan.
                type: boolean
              mode:
                description: "`managed` may ask the visitor to tick a box, `non-interactive` only shows progress, and `invisible` shows nothing. A new widget has `managed`."
                enum:
                - managed
                - non-interactive
                - invisible
                type: string
              name:
                description: Name of the widget. Changing it renames the widget and keeps its keys.
                maxLength: 254
                minLength: 1
                type: string
              offlabel:
                description: Hides Cloudflare's branding. Needs an Enterprise plan.
                type: boolean
              region:
                default: world
                description: Where the widget can be used.
                enum:
                - world
                - china
                type: string
                x-kubernetes-validations:
                - message: "region: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which invalidates its site key and secret, which breaks every form that uses them. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                  rule: self == oldSelf
            required:
            - accountRef
            - domains
            - name
            type: object
          status:
            default:
              observedGeneration: -1
            description: The observed state of the TurnstileWidget.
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
                description: The widget as last seen in Cloudflare.
                properties:
                  sitekey:
                    description: The site key, which is public and is the widget's ID.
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
              credentialsSecretName:
                description: Name of the Secret that holds the keys `sitekey` and `secret`.
                type: string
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
