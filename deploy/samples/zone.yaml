# Generated from kinds/zone.toml (sha256 1badcd1542de4d53e3cd97b20001cd571f52e09c38b152441e8a76603457274c) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata:
  name: example-com
  namespace: default
spec:
  name: example.com
  accountRef:
    name: main
