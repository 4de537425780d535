apiVersion: v1
kind: Namespace
metadata: {name: restored}
---
apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata: {name: example-com, namespace: restored, annotations: {kflare.dev/adoption-policy: adopt}}
spec: {name: example.com, accountRef: {name: main}}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: www, namespace: restored}
spec: {zoneRef: {name: example-com}, name: www, type: A, content: 192.0.2.10}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: sip, namespace: restored}
spec: {zoneRef: {name: example-com}, name: _sip._tcp, type: SRV, data: {priority: 10, weight: 5, port: 5060, target: sip.example.net}}
