# Generated from kinds/tunnel.toml (sha256 87ed24bef8ae2957ba727d0e65b2060f8ea1969c5a93ef2aaa103fcf932eccb1) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: Tunnel
metadata:
  name: edge
  namespace: default
spec:
  name: edge
  accountRef:
    name: main
