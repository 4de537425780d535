apiVersion: v1
kind: ConfigMap
metadata:
  name: twice
  labels: {app: a, app: a}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: twice
spec:
  zoneRef: {name: example-com}
  name: twice
  type: A
  content: 192.0.2.1
  ttl: 60
  ttl: 120
