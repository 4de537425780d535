# Generated from kinds/email_routing_rule.toml (sha256 c792dc9b29f603f642b966e6fda8992418d8d058eb01960f921a8cfb947b9dfd) by kindgen, do not edit.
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
