apiVersion: kflare.dev/v1alpha1
kind: AccessApplication
metadata: {name: blog, namespace: apps}
spec:
  accountRef: {name: main}
  domain: blog.example.com
  policies: [{name: Me, decision: allow, include: [{email: {email: you@example.com}}]}]
