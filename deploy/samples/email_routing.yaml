# Generated from kinds/email_routing.toml (sha256 c8d551496ad46c4910dfd86e7667424a363f41cda2c8aecca546d1bb60eac6c3) by kindgen, do not edit.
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
