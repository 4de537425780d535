apiVersion: v1
kind: Namespace
metadata: {name: team, labels: {tier: web}}
---
apiVersion: v1
kind: Namespace
metadata: {name: other}
---
apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata: {name: example-com, namespace: default}
spec:
  name: example.com
  accountRef: {name: main}
  allowedReferences:
  - namespaces: {from: Selector, selector: {matchLabels: {tier: web}}}
    hostnames: ["*.team.example.com", Shop.example.com]
