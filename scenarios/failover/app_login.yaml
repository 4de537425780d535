apiVersion: kflare.dev/v1alpha1
kind: AccessPolicy
metadata: {name: staff}
spec:
  accountRef: {name: main}
  name: staff
  decision: allow
  include: [{emailDomain: {domain: example.com}}]
---
apiVersion: kflare.dev/v1alpha1
kind: AccessApplication
metadata: {name: app}
spec:
  accountRef: {name: main}
  domain: app.example.com
  policies: [{policyRef: {name: staff}}]
