# Generated from kinds/d1_database.toml (sha256 87e592552fbd931f702a6dbf64ccf6f22caad5ba9cc4b85dd86c15cd74f3956d) by kindgen, do not edit.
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
