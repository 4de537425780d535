# Generated from kinds/tunnel.toml (sha256 2d4712b68ec619a82b906f11a5142b2b0b41f76303864ee85167cadc1dca9200) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: Tunnel
metadata:
  name: edge
  namespace: default
spec:
  name: edge
  accountRef:
    name: main
