# Generated from kinds/email_routing.toml (sha256 25623c60963018b8d8aa3212ec3cf23a1cbb062673e8ee313cbbb7ad0a05db28) by kindgen, do not edit.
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
