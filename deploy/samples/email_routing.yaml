# Generated from kinds/email_routing.toml (sha256 93f8af68b2df54862d4166044665b64f41ff09b92609aeeba825be81173fa2b4) by kindgen, do not edit.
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
