apiVersion: kflare.dev/v1alpha1
kind: APIToken
metadata: {name: dns}
spec:
  accountRef: {name: tokens}
  zones: [{name: example.com, permissions: [DNS Write, Zone Read]}]
