# Generated from kinds/zone.toml (sha256 3e149e5da10eaf858f50662bfe44088b930c8f445f3959c861ca0a0f8b61cead) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata:
  name: example-com
  namespace: default
spec:
  name: example.com
  accountRef:
    name: main
