# Generated from kinds/shelf.toml by kindgen, do not edit.
apiVersion: v1
kind: Namespace
metadata:
  name: toys
---
apiVersion: v1
kind: Secret
metadata:
  name: key
  namespace: toys
type: Opaque
stringData:
  KEY: replace-with-an-API-token-of-your-account
---
apiVersion: toys.example/v1
kind: Shelf
metadata:
  name: top
spec:
  shelfID: top
  keyRef:
    name: key
    namespace: toys
