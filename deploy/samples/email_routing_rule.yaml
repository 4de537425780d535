# Generated from kinds/email_routing_rule.toml (sha256 4d76233eb2f63c0efabe714a7cb4a466e6cdbe39a99502f312c87af85faa5489) by kindgen, do not edit.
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
