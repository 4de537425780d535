# Generated from kinds/hyperdrive.toml (sha256 679c338ef1f9217ac0c13c09b6c556a83166017a2993e31390161c836d7b2377) by kindgen, do not edit.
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
