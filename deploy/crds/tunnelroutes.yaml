# Generated from kinds/tunnel_route.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/tunnel_route.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: tunnelroutes.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: TunnelRoute
    listKind: TunnelRouteList
    plural: tunnelroutes
    shortNames:
    - cftunnelroute
    singular: tunnelroute
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.network
      name: Network
      type: string
    - jsonPath: .spec.tunnelRef.name
      name: Tunnel
      type: string
    - jsonPath: .status.cloudflareMetadata.routeID
      name: Route ID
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
        description: A TunnelRoute sends the traffic of enrolled devices for a private network (docs/private-networks.md) through a tunnel. `Ready` is true when the route exists and matches the spec.
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`TunnelRoute`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the TunnelRoute.
            properties:
              comment:
                description: A note that the dashboard shows.
                maxLength: 100
                type: string
              network:
                description: The IPv4 or IPv6 network, such as `10.96.0.0/12`. If several routes contain an address, the smallest network wins.
                maxLength: 49
                pattern: ^[0-9a-fA-F:.]+/[0-9]{1,3}$
                type: string
                x-kubernetes-validations:
                - message: "network: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which sends the network's traffic to any broader route. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                  rule: self == oldSelf
                - message: "network: must be a network with a prefix length, such as 10.96.0.0/12 or 10.0.0.5/32"
                  rule: self.matches("^[0-9a-fA-F:.]+/[0-9]{1,3}$")
              tunnelRef:
                description: Reference to the Tunnel whose cloudflared makes the connections. Changing it moves the route.
                properties:
                  name:
                    description: Name of the Tunnel.
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - name
                type: object
              virtualNetworkRef:
                description: Reference to the VirtualNetwork of the route. If unset, a new route is in the account's default virtual network.
                properties:
                  name:
                    description: Name of the VirtualNetwork.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which sends the network's traffic to any broader route. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                      rule: self == oldSelf
                required:
                - name
                type: object
            required:
            - network
            - tunnelRef
            type: object
            x-kubernetes-validations:
            - message: "virtualNetworkRef: is immutable; delete the resource and create it again"
              rule: has(self.virtualNetworkRef) == has(oldSelf.virtualNetworkRef)
          status:
            default:
              observedGeneration: -1
            description: The observed state of the TunnelRoute.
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
                description: The route as last seen in Cloudflare.
                properties:
                  routeID:
                    description: ID of the route.
                    type: string
                  tunnelID:
                    description: ID of its tunnel.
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
