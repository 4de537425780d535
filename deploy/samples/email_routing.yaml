# Generated from kinds/email_routing.toml (sha256 7942c424308ca56977b94d3aff0df0a0a6db6d3a6aefb09b6a83e65d72f18005) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: EmailRouting
metadata:
  name: example-com
  namespace: default
spec:
  zoneRef:
    name: example-com
  catchAll:
    actions:
    - type: drop
