apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: mark
spec:
  zoneRef: {name: example-com}
  name: mark
  type: A
  content: 192.0.2.1
