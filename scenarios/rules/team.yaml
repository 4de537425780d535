apiVersion: v1
kind: Namespace
metadata: {name: apps}
---
apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata: {name: example-com, namespace: apps, annotations: {kflare.dev/adoption-policy: adopt}}
spec:
  name: example.com
  accountRef: {name: main}
