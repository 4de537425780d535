apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata: {name: store-v2, annotations: {argocd.argoproj.io/sync-wave: "0"}}
spec: {name: example-store.com, accountRef: {name: main}}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: store-v2, annotations: {argocd.argoproj.io/sync-wave: "1"}}
spec: {name: www, type: A, content: 192.0.2.20, zoneRef: {name: store-v2}}
