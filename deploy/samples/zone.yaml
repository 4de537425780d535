# Generated from kinds/zone.toml (sha256 60e566310168987beec56c78d96a0095a65d601dc8c8fc79649dc70744544cd1) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata:
  name: example-com
  namespace: default
spec:
  name: example.com
  accountRef:
    name: main
