apiVersion: kflare.dev/v1alpha1
kind: WAFCustomRule
metadata: {name: d, namespace: default}
spec:
  zoneRef: {name: example-com}
  action: block
  expression: http.request.uri.path eq "/d"
  priority: 15
