# Generated from kinds/hyperdrive.toml by kindgen, do not edit.
apiVersion: v1
kind: Secret
metadata:
  name: shop-database
  namespace: default
stringData:
  password: replace-with-the-password
---
apiVersion: kflare.dev/v1alpha1
kind: Hyperdrive
metadata:
  name: shop
  namespace: default
spec:
  accountRef:
    name: main
  name: shop
  scheme: postgres
  host: db.example.com
  database: shop
  user: worker
  passwordSecretRef:
    name: shop-database
    key: password
