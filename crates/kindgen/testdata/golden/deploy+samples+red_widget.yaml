# Generated from kinds/red_widget.toml (sha256 cdb783e0175714368c8fc2a10fbe11267c003513f54941f768328f0316647007) by kindgen, do not edit.
apiVersion: toys.example/v1
kind: RedWidget
metadata:
  name: small
  namespace: default
spec:
  shelfRef:
    name: top
  size: 1
