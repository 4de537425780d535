# Generated from kinds/tunnel_hostname_route.toml (sha256 d9ee0d002952859371f83eb12fc4cd35e152ed888081b3c83c9b6f2020c83662) by kindgen, do not edit.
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
