apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: flag-0
spec:
  zoneRef: {name: example-com}
  name: flag-0
  type: A
  content: 192.0.2.1
  proxied: yes
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: flag-1
spec:
  zoneRef: {name: example-com}
  name: flag-1
  type: A
  content: 192.0.2.1
  proxied: On
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: flag-2
spec:
  zoneRef: {name: example-com}
  name: flag-2
  type: A
  content: 192.0.2.1
  proxied: y
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: flag-3
spec:
  zoneRef: {name: example-com}
  name: flag-3
  type: A
  content: 192.0.2.1
  proxied: N
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: flag-4
spec:
  zoneRef: {name: example-com}
  name: flag-4
  type: A
  content: 192.0.2.1
  proxied: OFF
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: flag-5
spec:
  zoneRef: {name: example-com}
  name: flag-5
  type: A
  content: 192.0.2.1
  proxied: TRUE
