apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: number-0
spec:
  zoneRef: {name: example-com}
  name: number-0
  type: A
  content: 192.0.2.1
  ttl: 0300
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: number-1
spec:
  zoneRef: {name: example-com}
  name: number-1
  type: A
  content: 192.0.2.1
  ttl: 0o454
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: number-2
spec:
  zoneRef: {name: example-com}
  name: number-2
  type: A
  content: 192.0.2.1
  ttl: 0x12C
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: number-3
spec:
  zoneRef: {name: example-com}
  name: number-3
  type: A
  content: 192.0.2.1
  ttl: 0b111100
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: number-4
spec:
  zoneRef: {name: example-com}
  name: number-4
  type: A
  content: 192.0.2.1
  ttl: 1_200
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: number-5
spec:
  zoneRef: {name: example-com}
  name: number-5
  type: A
  content: 192.0.2.1
  ttl: +120
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: number-6
spec:
  zoneRef: {name: example-com}
  name: number-6
  type: A
  content: 192.0.2.1
  ttl: 090
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: number-7
spec:
  zoneRef: {name: example-com}
  name: number-7
  type: A
  content: 192.0.2.1
  ttl: 3e2
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: number-8
spec:
  zoneRef: {name: example-com}
  name: number-8
  type: A
  content: 192.0.2.1
  ttl: 60.0
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: number-9
spec:
  zoneRef: {name: example-com}
  name: number-9
  type: A
  content: 192.0.2.1
  ttl: !!int "61"
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: number-10
spec:
  zoneRef: {name: example-com}
  name: number-10
  type: A
  content: 192.0.2.1
  ttl: !!float 62
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: number-11
spec:
  zoneRef: {name: example-com}
  name: number-11
  type: A
  content: 192.0.2.1
  ttl: ~
