# Generated from kinds/notification_webhook.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/notification_webhook.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: notificationwebhooks.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: NotificationWebhook
    listKind: NotificationWebhookList
    plural: notificationwebhooks
    shortNames:
    - cfwebhook
    singular: notificationwebhook
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.cloudflareMetadata.type
      name: Type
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
        description: A NotificationWebhook is a destination for notifications (docs/notifications.md), such as a Slack channel. Cloudflare posts a test message when it is created. `Ready` is true when it matches the spec.
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`NotificationWebhook`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the NotificationWebhook.
            properties:
              accountRef:
                description: Reference to the CloudflareAccount that the object belongs to.
                properties:
                  name:
                    description: Name of the CloudflareAccount.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which silences the alerts that go to it. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                      rule: self == oldSelf
                required:
                - name
                type: object
              name:
                description: Name of the webhook in Cloudflare.
                maxLength: 255
                minLength: 1
                type: string
              secretRef:
                description: The value of the header `cf-webhook-auth`, from a Secret. Only a new webhook gets it, so kflare refuses to change, add or remove it later. Cloudflare never returns it, so an adopted webhook is assumed to have it.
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
              urlSecretRef:
                description: The URL, from a Secret in the resource's namespace, because it often contains a key. Cloudflare does not change it once the webhook exists.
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
            required:
            - accountRef
            - name
            - urlSecretRef
            type: object
          status:
            default:
              observedGeneration: -1
            description: The observed state of the NotificationWebhook.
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
                description: Hashes of the URL and the secret that Cloudflare has.
                type: object
              cloudflareMetadata:
                description: The webhook as last seen in Cloudflare.
                properties:
                  type:
                    description: The service that Cloudflare has recognized from the URL.
                    type: string
                  webhookID:
                    description: ID of the webhook.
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
