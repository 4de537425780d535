# Generated from kinds/tunnel_route.toml (sha256 8daeabc5cb5d680f527971526275ed927fe86fb26595cdd667629ba5e19993fb) by kindgen, do not edit.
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
