# Generated from kinds/email_routing.toml (sha256 4a1bc06f2c53c641e59f285d94c18a9c5490ee7f021a6dba32e7e959ccad6f9a) by kindgen, do not edit.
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
