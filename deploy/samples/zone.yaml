# Generated from kinds/zone.toml (sha256 9ab12708b484284d6395f1b38ebbba31a9f19d8a717f5720cde721d98b0a3ce3) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata:
  name: example-com
  namespace: default
spec:
  name: example.com
  accountRef:
    name: main
