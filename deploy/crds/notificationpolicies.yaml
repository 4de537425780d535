# Generated from kinds/notification_policy.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/notification_policy.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: notificationpolicies.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: NotificationPolicy
    listKind: NotificationPolicyList
    plural: notificationpolicies
    shortNames:
    - cfnotification
    singular: notificationpolicy
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.alertType
      name: Alert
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
        description: A NotificationPolicy tells Cloudflare whom to notify (docs/notifications.md) of an event, such as a tunnel that goes down. `Ready` is true when the policy matches the spec.
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`NotificationPolicy`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the NotificationPolicy.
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
                    - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which silences its alerts. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                      rule: self == oldSelf
                required:
                - name
                type: object
              alertInterval:
                description: How often an alert about the same incident is repeated, such as `30m`. Not every alert type has it.
                maxLength: 32
                minLength: 1
                type: string
              alertType:
                description: The event, as Cloudflare's API names it, such as `tunnel_health_event`, `health_check_status_notification` or `load_balancing_health_alert`.
                maxLength: 128
                pattern: ^[a-z0-9_]+$
                type: string
                x-kubernetes-validations:
                - message: "alertType: must be an alert type in lowercase, such as tunnel_health_event"
                  rule: self.matches("^[a-z0-9_]+$")
              description:
                description: A note that the alerts include.
                maxLength: 1024
                type: string
              emails:
                description: The addresses to notify.
                items:
                  maxLength: 254
                  pattern: ^[^@\s]+@[^@\s]+$
                  type: string
                  x-kubernetes-validations:
                  - message: "emails: must be an email address"
                    rule: self.matches("^[^@\\s]+@[^@\\s]+$")
                maxItems: 100
                type: array
                x-kubernetes-list-type: set
              enabled:
                default: true
                description: Whether alerts are sent.
                type: boolean
              filters:
                additionalProperties:
                  items:
                    maxLength: 1024
                    type: string
                  maxItems: 1000
                  type: array
                  x-kubernetes-list-type: atomic
                description: "Limits the alerts, with the names and values of Cloudflare's API, such as `new_status: [TUNNEL_STATUS_TYPE_DOWN]`."
                maxProperties: 64
                type: object
              healthChecks:
                description: Adds these checks to the filter `health_check_id`.
                items:
                  properties:
                    healthCheckRef:
                      description: Reference to a HealthCheck in the same namespace.
                      properties:
                        name:
                          description: Name of the HealthCheck.
                          maxLength: 253
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                  required:
                  - healthCheckRef
                  type: object
                maxItems: 100
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              name:
                description: Name of the policy in Cloudflare.
                maxLength: 255
                minLength: 1
                type: string
              pools:
                description: Adds these pools to the filter `pool_id`.
                items:
                  properties:
                    poolRef:
                      description: Reference to a LoadBalancerPool in the same namespace.
                      properties:
                        name:
                          description: Name of the LoadBalancerPool.
                          maxLength: 253
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                  required:
                  - poolRef
                  type: object
                maxItems: 100
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              tunnels:
                description: Adds these tunnels to the filter `tunnel_id`. Without that filter, an alert about tunnels covers all.
                items:
                  properties:
                    tunnelName:
                      description: Name of a tunnel in Cloudflare, such as the default tunnel or that of another cluster.
                      maxLength: 255
                      minLength: 1
                      type: string
                    tunnelRef:
                      description: Reference to a Tunnel in the same namespace.
                      properties:
                        name:
                          description: Name of the Tunnel.
                          maxLength: 253
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                  type: object
                  x-kubernetes-validations:
                  - message: "tunnels: set exactly one of tunnelRef and tunnelName"
                    rule: has(self.tunnelRef) != has(self.tunnelName)
                maxItems: 100
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              webhooks:
                description: The webhooks to notify. PagerDuty services stay as they are in the dashboard.
                items:
                  properties:
                    webhookRef:
                      description: Reference to a NotificationWebhook in the same namespace.
                      properties:
                        name:
                          description: Name of the NotificationWebhook.
                          maxLength: 253
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                  required:
                  - webhookRef
                  type: object
                maxItems: 100
                type: array
                x-kubernetes-list-type: atomic
            required:
            - accountRef
            - alertType
            - name
            type: object
          status:
            default:
              observedGeneration: -1
            description: The observed state of the NotificationPolicy.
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
                description: The policy as last seen in Cloudflare.
                properties:
                  policyID:
                    description: ID of the policy.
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
