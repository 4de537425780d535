apiVersion: v1
kind: Namespace
metadata: {name: apps}
---
apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata: {name: example-com, namespace: apps}
spec: {name: example.com, accountRef: {name: main}}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: www, namespace: apps}
spec: {zoneRef: {name: example-com}, name: www, type: A, content: 192.0.2.10}
