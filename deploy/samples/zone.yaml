# Generated from kinds/zone.toml (sha256 940501bc2e4a86d63af37317780e4e4ff9ddebda1358c45b92dd39f7c004e81d) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata:
  name: example-com
  namespace: default
spec:
  name: example.com
  accountRef:
    name: main
