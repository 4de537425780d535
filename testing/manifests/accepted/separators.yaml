# first
---
--- # comment
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: first
spec:
  zoneRef: {name: example-com}
  name: first
  type: A
  content: 192.0.2.1
...
---#
null
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: last
spec:
  zoneRef: {name: example-com}
  name: last
  type: A
  content: 192.0.2.1
---