# Generated from kinds/tunnel_route.toml by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: TunnelRoute
metadata:
  name: services
  namespace: default
spec:
  tunnelRef:
    name: edge
  comment: Services
  network: 10.96.0.0/12
  virtualNetworkRef:
    name: staging
