# Generated from kinds/email_routing_address.toml (sha256 e3631de535571b65b55f03f094d3a4726b00753514ddb3e3e0ea1300a4836799) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: EmailRoutingAddress
metadata:
  name: owner
  namespace: default
spec:
  accountRef:
    name: main
  email: owner@example.net
