apiVersion: kflare.dev/v1alpha1
kind: WAFCustomRule
metadata: {name: a, namespace: default}
spec:
  zoneRef: {name: example-com}
  action: block
  expression: http.request.uri.path eq "/a"
  priority: 10
---
apiVersion: kflare.dev/v1alpha1
kind: WAFCustomRule
metadata: {name: b, namespace: default}
spec:
  zoneRef: {name: example-com}
  action: block
  expression: http.request.uri.path eq "/b"
  priority: 20
---
apiVersion: kflare.dev/v1alpha1
kind: WAFCustomRule
metadata: {name: c, namespace: default}
spec:
  zoneRef: {name: example-com}
  action: block
  expression: http.request.uri.path eq "/c"
  priority: 30
