apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: latin
spec:
  zoneRef: {name: example-com}
  name: latin
  type: A
  content: 192.0.2.1
  comment: grün
