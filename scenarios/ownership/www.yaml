apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: www, namespace: default}
spec: {zoneRef: {name: example-com}, name: www, type: A, content: 192.0.2.10}
