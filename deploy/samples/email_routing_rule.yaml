# Generated from kinds/email_routing_rule.toml by kindgen, do not edit.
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
