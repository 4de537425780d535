# Generated from kinds/d1_database.toml (sha256 640ca6d1c51180ed4e0bef24bbba2528c90b665b9f2be984fbd7b8d0f58faf1e) by kindgen, do not edit.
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
