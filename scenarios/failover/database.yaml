apiVersion: v1
kind: Secret
metadata: {name: db}
stringData: {password: old}
---
apiVersion: kflare.dev/v1alpha1
kind: Hyperdrive
metadata: {name: shop}
spec:
  accountRef: {name: main}
  name: shop
  scheme: postgres
  host: db.example.com
  database: shop
  user: api
  passwordSecretRef: {name: db, key: password}
