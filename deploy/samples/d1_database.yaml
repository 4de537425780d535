# Generated from kinds/d1_database.toml (sha256 de123a21e6a314c99c256e146fe1c95fe35b4df6009979878bef7d2ccd2e0000) by kindgen, do not edit.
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
