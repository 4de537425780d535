# Generated from kinds/email_routing.toml (sha256 f88bef980a554bf6413140fd971857a70aefe10b781fb154f76a390bd7278d01) by kindgen, do not edit.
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
