# Generated from kinds/red_widget.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    toys.example/generated-from: Generated from kinds/red_widget.toml by kindgen, do not edit.
  name: redwidgets.toys.example
spec:
  group: toys.example
  names:
    categories:
    - toys
    kind: RedWidget
    listKind: RedWidgetList
    plural: redwidgets
    shortNames:
    - rw
    singular: redwidget
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.size
      name: Size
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
    name: v1
    schema:
      openAPIV3Schema:
        description: A RedWidget stands on a Shelf.
        properties:
          apiVersion:
            description: "`toys.example/v1`."
            type: string
          kind:
            description: "`RedWidget`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the RedWidget.
            properties:
              extra:
                description: Anything.
                type: object
                x-kubernetes-preserve-unknown-fields: true
              grade:
                description: How good.
                format: int64
                type: integer
              shape:
                default: round
                description: How it looks. Really.
                enum:
                - round
                - SQUARE
                type: string
              shelfRef:
                description: The Shelf.
                properties:
                  name:
                    description: Its name.
                    type: string
                    x-kubernetes-validations:
                    - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                      rule: self == oldSelf
                required:
                - name
                type: object
              size:
                default: 3
                description: How big.
                format: int32
                maximum: 9
                minimum: 1
                type: integer
              tags:
                description: Tags.
                items:
                  maxLength: 10
                  type: string
                maxItems: 3
                type: array
                x-kubernetes-list-type: set
            required:
            - shelfRef
            type: object
            x-kubernetes-validations:
            - message: "tags: a widget of size 1 has none; leave them out"
              rule: self.size > 1 || !has(self.tags)
          status:
            default:
              observedGeneration: -1
            description: The observed state of the RedWidget.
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
              widgetID:
                description: Its ID.
                type: string
            type: object
        required:
        - spec
        type: object
    selectableFields:
    - jsonPath: .spec.shape
    served: true
    storage: true
    subresources:
      status: {}
