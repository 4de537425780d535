# Generated from kinds/tunnel.toml (sha256 81585b39dc4fed1e9758be21b4c1d939af88be82501da59208c2d78dd7529ea1) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: Tunnel
metadata:
  name: edge
  namespace: default
spec:
  name: edge
  accountRef:
    name: main
