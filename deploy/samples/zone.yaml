# Generated from kinds/zone.toml (sha256 5fedc614b759a9da6e0c3ae3c0555a66f6d86ca0aa47e4a9d80affa8e26f9630) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata:
  name: example-com
  namespace: default
spec:
  name: example.com
  accountRef:
    name: main
