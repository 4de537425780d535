# Generated from kinds/d1_database.toml (sha256 80e9fca72081566534254595d0086b8bc07ad11b4d254434695b48ea49cd5403) by kindgen, do not edit.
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
