apiVersion: kflare.dev/v1alpha1
kind: ManagedRulesetException
metadata: {name: scanner, namespace: default}
spec: {zoneRef: {name: example-com}, expression: "true", rulesets: [77454fe2d30c4220b5701f6fdfb893ba]}
