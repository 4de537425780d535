apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: r
spec:
  zoneRef: {name: example-com}
  name: r
  type: TXT
  content: 1_000
