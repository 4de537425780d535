# Generated from kinds/zone.toml (sha256 ca76b2c8044d39a338342a05f04ebf51b13f06c5d79c6c4dec27bb8c4d630afe) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata:
  name: example-com
  namespace: default
spec:
  name: example.com
  accountRef:
    name: main
