# Generated from kinds/tunnel.toml (sha256 e0f3e500b7af341a281f65bfd4f036732564ce7a61ac74137374e4e185b416bf) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: Tunnel
metadata:
  name: edge
  namespace: default
spec:
  name: edge
  accountRef:
    name: main
