# Generated from kinds/tunnel_route.toml (sha256 5742b93b83e8ed54407492dc784d9157bd6dea70e0686dd33a095cd953888ecb) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: TunnelRoute
metadata:
  name: services
  namespace: default
spec:
  tunnelRef:
    name: edge
  comment: Services
  network: "10.96.0.0/12"
  virtualNetworkRef:
    name: staging
