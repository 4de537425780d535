apiVersion: kflare.dev/v1alpha1
kind: ManagedRuleset
metadata: {name: new, namespace: default}
spec:
  zoneRef: {name: example-com}
  id: 77454fe2d30c4220b5701f6fdfb893ba
  expression: "true"
