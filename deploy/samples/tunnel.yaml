# Generated from kinds/tunnel.toml (sha256 be1952645958af386e745d9f306c062bad2c67691b6bc4a49976d9fb541f03c2) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: Tunnel
metadata:
  name: edge
  namespace: default
spec:
  name: edge
  accountRef:
    name: main
