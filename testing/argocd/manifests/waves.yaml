# Argo CD applies the database first, and prunes it last.
apiVersion: kflare.dev/v1alpha1
kind: D1Database
metadata: {name: stock-v1, annotations: {argocd.argoproj.io/sync-wave: "0"}}
spec: {name: stock, accountRef: {name: main}}
---
apiVersion: kflare.dev/v1alpha1
kind: KVNamespace
metadata: {name: carts-v1, annotations: {argocd.argoproj.io/sync-wave: "1"}}
spec: {title: carts, accountRef: {name: main}}
