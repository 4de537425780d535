# Generated from kinds/tunnel.toml (sha256 a3a75884b9bbad7e62a620ea35b0397b104854e7aa608e410921723a36eef822) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: Tunnel
metadata:
  name: edge
  namespace: default
spec:
  name: edge
  accountRef:
    name: main
