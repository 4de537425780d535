# Generated from kinds/email_routing_rule.toml (sha256 386c202b95be7e95da3272d4195be8477779f82fc6c8aa58e92acf979cdb1390) by kindgen, do not edit.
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
