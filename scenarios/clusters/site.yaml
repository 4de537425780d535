apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata: {name: example-com}
spec: {name: example.com, accountRef: {name: main}}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: www}
spec: {zoneRef: {name: example-com}, name: www, type: A, content: 192.0.2.10}
---
apiVersion: kflare.dev/v1alpha1
kind: WAFCustomRule
metadata: {name: block-admin}
spec: {zoneRef: {name: example-com}, action: block, expression: http.host eq "www.example.com"}
---
apiVersion: kflare.dev/v1alpha1
kind: KVNamespace
metadata: {name: cache}
spec: {accountRef: {name: main}, title: cache}
