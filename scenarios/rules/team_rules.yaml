apiVersion: kflare.dev/v1alpha1
kind: WAFCustomRule
metadata: {name: b, namespace: apps}
spec:
  zoneRef: {name: example-com}
  action: block
  expression: http.request.uri.path eq "/b"
  priority: 20
---
apiVersion: kflare.dev/v1alpha1
kind: WAFCustomRule
metadata: {name: first, namespace: apps}
spec:
  zoneRef: {name: example-com}
  action: block
  expression: http.request.uri.path eq "/first"
  priority: -5
