apiVersion: kflare.dev/v1alpha1
kind: AccessApplication
metadata: {name: app, namespace: default}
spec:
  accountRef: {name: main}
  domain: app.example.com
  policies: [{policyRef: {name: staff}}]
