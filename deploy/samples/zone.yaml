# Generated from kinds/zone.toml (sha256 38d7d7642148b29bef12526df8fa2bc4cfad6137a5f0f56260f8b7b0b03a80c5) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata:
  name: example-com
  namespace: default
spec:
  name: example.com
  accountRef:
    name: main
