apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: r
spec:
  zoneRef: {name: example-com}
  name: r
  type: A
  content: 192.0.2.1
  comment: "a\/b"
