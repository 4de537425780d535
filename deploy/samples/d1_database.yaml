# Generated from kinds/d1_database.toml (sha256 1a3c9c80209ce785c8f51da8ca9608611731b384d5ce9fe7a34064cb254d0581) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: D1Database
metadata:
  name: orders
  namespace: default
spec:
  accountRef:
    name: main
  name: orders
  primaryLocationHint: weur
