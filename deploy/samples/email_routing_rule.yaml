# Generated from kinds/email_routing_rule.toml (sha256 6ea19062ea32077f88fe349534cf60656b7917f5de8a91854f5765f287c9a2e4) by kindgen, do not edit.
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
