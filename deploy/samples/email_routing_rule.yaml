# Generated from kinds/email_routing_rule.toml (sha256 86f3d12c99fa2cb6622cc36a7366e784c0b0559c31d993df9f1c9dd6faf7a0cf) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: EmailRoutingRule
metadata:
  name: info
  namespace: default
spec:
  zoneRef:
    name: example-com
  address: info@example.com
  actions:
  - type: forward
    addressRef:
      name: owner
