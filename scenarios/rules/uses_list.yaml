apiVersion: kflare.dev/v1alpha1
kind: WAFCustomRule
metadata: {name: admin, namespace: default}
spec:
  zoneRef: {name: example-com}
  action: block
  expression: http.request.uri.path eq "/admin" and not ip.src in $office
