apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: other, namespace: default}
spec: {zoneRef: {name: example-com}, name: other, type: A, content: 192.0.2.30}
