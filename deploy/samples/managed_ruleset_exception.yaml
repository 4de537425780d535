# Generated from kinds/managed_ruleset_exception.toml by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: ManagedRulesetException
metadata:
  name: security-scanner
  namespace: default
spec:
  zoneRef:
    name: example-com
  description: Let our scanner through
  expression: ip.src eq 192.0.2.44
  rulesets:
  - 77454fe2d30c4220b5701f6fdfb893ba
