apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: text-0
spec:
  zoneRef: {name: example-com}
  name: text-0
  type: A
  content: 192.0.2.1
  comment: 1:30
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: text-1
spec:
  zoneRef: {name: example-com}
  name: text-1
  type: A
  content: 192.0.2.1
  comment: 2025-09-01
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: text-2
spec:
  zoneRef: {name: example-com}
  name: text-2
  type: A
  content: 192.0.2.1
  comment: 2025-09-01 10:00:00
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: text-3
spec:
  zoneRef: {name: example-com}
  name: text-3
  type: A
  content: 192.0.2.1
  comment: yEs
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: text-4
spec:
  zoneRef: {name: example-com}
  name: text-4
  type: A
  content: 192.0.2.1
  comment: 1e999
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: text-5
spec:
  zoneRef: {name: example-com}
  name: text-5
  type: A
  content: 192.0.2.1
  comment: 0x
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: text-6
spec:
  zoneRef: {name: example-com}
  name: text-6
  type: A
  content: 192.0.2.1
  comment: 1.2.3
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: text-7
spec:
  zoneRef: {name: example-com}
  name: text-7
  type: A
  content: 192.0.2.1
  comment: =
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: text-8
spec:
  zoneRef: {name: example-com}
  name: text-8
  type: A
  content: 192.0.2.1
  comment: !!str 0300
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: text-9
spec:
  zoneRef: {name: example-com}
  name: text-9
  type: A
  content: 192.0.2.1
  comment: !!binary aGk=
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: text-10
spec:
  zoneRef: {name: example-com}
  name: text-10
  type: A
  content: 192.0.2.1
  comment: !Ref 12
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: text-11
spec:
  zoneRef: {name: example-com}
  name: text-11
  type: A
  content: 192.0.2.1
  comment: 'it''s'
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: text-12
spec:
  zoneRef: {name: example-com}
  name: text-12
  type: A
  content: 192.0.2.1
  comment: "\u00e9\x41\_\\/"
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: text-13
spec:
  zoneRef: {name: example-com}
  name: text-13
  type: A
  content: 192.0.2.1
  comment: a#b # c
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: text-14
spec:
  zoneRef: {name: example-com}
  name: text-14
  type: A
  content: 192.0.2.1
  comment: >-
      folded
      lines
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: text-15
spec:
  zoneRef: {name: example-com}
  name: text-15
  type: A
  content: 192.0.2.1
  comment: two
      lines
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: text-16
spec:
  zoneRef: {name: example-com}
  name: text-16
  type: A
  content: 192.0.2.1
  comment: a:b	
