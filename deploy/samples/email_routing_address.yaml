# Generated from kinds/email_routing_address.toml (sha256 572d0b61e20cbe68a9677d4a3bc7cd0ab51c4304512e0f826d859949344aaae1) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: EmailRoutingAddress
metadata:
  name: owner
  namespace: default
spec:
  accountRef:
    name: main
  email: owner@example.net
