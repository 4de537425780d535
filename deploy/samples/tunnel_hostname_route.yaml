# Generated from kinds/tunnel_hostname_route.toml (sha256 06298f5994a6af4abd73d7119dc744ba06a06db1ba0d89cc847656209354055d) by kindgen, do not edit.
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
