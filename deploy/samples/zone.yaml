# Generated from kinds/zone.toml (sha256 3a2198739d33ee1e7c1afd8d1b4424f384ed1050fe9b2a122792ef04115cc856) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata:
  name: example-com
  namespace: default
spec:
  name: example.com
  accountRef:
    name: main
