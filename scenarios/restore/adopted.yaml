apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: old, namespace: default, annotations: {kflare.dev/adoption-policy: adopt}}
spec: {zoneRef: {name: example-com}, name: old, type: A, content: 192.0.2.30}
