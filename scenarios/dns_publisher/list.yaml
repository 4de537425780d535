apiVersion: kflare.dev/v1alpha1
kind: DNSPublisher
metadata: {name: edge}
spec:
  accountRef: {name: main}
  sources:
    configMaps: [{namespace: default, name: records, key: list}]
  recordTypes: [A, AAAA, CNAME, MX, NS, TXT]
  registry: {ownerID: computed, prefix: "k8s.%{record_type}."}
  policy: Sync
---
apiVersion: v1
kind: ConfigMap
metadata: {name: records}
data: {list: "[]"}
