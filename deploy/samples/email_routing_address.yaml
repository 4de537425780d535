# Generated from kinds/email_routing_address.toml (sha256 91d38a935acfd3c6dec9807687d13b493ad6fd24127f05a6b2768b47424845fc) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: EmailRoutingAddress
metadata:
  name: owner
  namespace: default
spec:
  accountRef:
    name: main
  email: owner@example.net
