# Generated from kinds/zone.toml (sha256 28c4524574f855698cdd6738d37545fa9fe46ff55c3317d7b4ba2adcf3ef1834) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata:
  name: example-com
  namespace: default
spec:
  name: example.com
  accountRef:
    name: main
