# Generated from kinds/tunnel.toml (sha256 3fb636c2c244aabe97e05c9df7f3bf8903bc6f6d33d518daffa7edcab6cfdce2) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: Tunnel
metadata:
  name: edge
  namespace: default
spec:
  name: edge
  accountRef:
    name: main
