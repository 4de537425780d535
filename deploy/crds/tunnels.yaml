# Generated from kinds/tunnel.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/tunnel.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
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
      priority: 1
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
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: A Tunnel carries requests from Cloudflare's network to connectors (`cloudflared`), which kflare can run for you. It creates the tunnel or adopts an existing one, and stores its token in a Secret. The token is all that a connector needs. `Ready` is true when the tunnel exists and the Secret holds its token. The `CF Status` column shows whether a connector is connected.
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`Tunnel`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the Tunnel.
            properties:
              accountRef:
                description: Reference to the CloudflareAccount that the tunnel belongs to.
                properties:
                  name:
                    description: Name of the CloudflareAccount.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                      rule: self == oldSelf
                required:
                - name
                type: object
              cloudflared:
                description: The cloudflared that connects the tunnel to Cloudflare.
                properties:
                  managed:
                    description: "Whether kflare runs cloudflared (docs/cloudflared.md#run-cloudflared-for-a-tunnel) in the Tunnel's namespace. If the account has `allowedNamespaces`, this needs an entry with `cloudflared: true` in its `networkGrants`. A Tunnel that serves Ingresses or Gateways gets cloudflared without this field."
                    type: boolean
                type: object
              credentialsSecretRef:
                description: The Secret that kflare creates in the Tunnel's namespace to store the tunnel token. Defaults to the name of the Tunnel resource. If you change it, kflare deletes the previous Secret.
                properties:
                  name:
                    description: Name of the Secret.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "name: must be a valid Secret name, such as edge-token; use only lowercase letters, digits, '-' and '.'"
                      rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                required:
                - name
                type: object
              name:
                description: Name of the tunnel in Cloudflare. Must be unique in the account, not counting deleted tunnels. Changing it renames the tunnel.
                maxLength: 256
                minLength: 1
                type: string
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
                description: The ID of the Cloudflare object, if kflare adopted it. By default, deleting this resource keeps an adopted object.
                type: string
              appliedFields:
                description: The optional spec fields that kflare has written to Cloudflare. If one is removed from the spec, kflare resets it.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              cloudflareMetadata:
                description: The same details of the tunnel, where the Go kflare stores them.
                properties:
                  status:
                    description: Same as `status.status`.
                    type: string
                  tunnelID:
                    description: Same as `status.tunnelID`.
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
                description: Name of the Secret that holds the tunnel token, under the key `TUNNEL_TOKEN`.
                type: string
              observedGeneration:
                description: The generation that this status describes, or -1 until kflare first writes the status.
                format: int64
                type: integer
              status:
                description: "Last observed status of the tunnel in Cloudflare: `inactive` (no connector has ever connected), `healthy`, `degraded` or `down`."
                type: string
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare uses it to tell drift from a spec change.
                type: string
              tunnelID:
                description: ID of the tunnel. DNS records that point to the tunnel have the content `<tunnelID>.cfargotunnel.com`.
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
