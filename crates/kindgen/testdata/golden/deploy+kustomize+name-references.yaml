# Generated from kinds/*.toml by kindgen, do not edit.
# Copy this file beside your kustomization.yaml, and list it there under `configurations`.
# Give a DNSPublisher the `metadata.namespace` of its ConfigMaps, or kustomize does not update their names in it.
nameReference:
  # kustomize does not know these references of routes either.
  - {kind: IngressClass, fieldSpecs: [{kind: Ingress, path: spec/ingressClassName}]}
  - {kind: GatewayClass, fieldSpecs: [{kind: Gateway, path: spec/gatewayClassName}]}
  - {kind: Gateway, fieldSpecs: [{kind: HTTPRoute, path: spec/parentRefs/name}]}
  - {kind: Service, version: v1, fieldSpecs: [{kind: HTTPRoute, path: spec/rules/backendRefs/name}]}
  - kind: AccessApplication
    group: toys.example
    fieldSpecs:
      - {kind: Gateway, path: 'metadata/annotations/toys.example\/access'}
      - {kind: HTTPRoute, path: 'metadata/annotations/toys.example\/access'}
      - {kind: Ingress, path: 'metadata/annotations/toys.example\/access'}
  - kind: CloudflareAccount
    group: toys.example
    fieldSpecs:
      - {kind: GatewayClass, path: spec/parametersRef/name}
  - kind: Secret
    version: v1
    fieldSpecs:
      - {group: toys.example, kind: Shelf, path: spec/keyRef/name}
  - kind: Shelf
    group: toys.example
    fieldSpecs:
      - {group: toys.example, kind: RedWidget, path: spec/shelfRef/name}
  - kind: Tunnel
    group: toys.example
    fieldSpecs:
      - {kind: GatewayClass, path: spec/parametersRef/name}
      - {kind: IngressClass, path: spec/parameters/name}
