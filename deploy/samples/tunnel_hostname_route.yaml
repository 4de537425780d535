# Generated from kinds/tunnel_hostname_route.toml by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: TunnelHostnameRoute
metadata:
  name: wiki
  namespace: default
spec:
  tunnelRef:
    name: edge
  comment: Wiki
  hostname: wiki.internal
