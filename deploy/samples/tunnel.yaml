# Generated from kinds/tunnel.toml (sha256 6252a835729f5b00a3a2394b8fe8f62b285ca428e78206f188390d7147907505) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: Tunnel
metadata:
  name: edge
  namespace: default
spec:
  name: edge
  accountRef:
    name: main
