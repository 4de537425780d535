# Generated from kinds/zone.toml (sha256 46650695fb61ef1d5a3abc597dd6069a39884ddc7803555e3e4c241d4d116fe5) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata:
  name: example-com
  namespace: default
spec:
  name: example.com
  accountRef:
    name: main
