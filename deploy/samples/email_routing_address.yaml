# Generated from kinds/email_routing_address.toml by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: EmailRoutingAddress
metadata:
  name: owner
  namespace: default
spec:
  accountRef:
    name: main
  email: owner@example.net
