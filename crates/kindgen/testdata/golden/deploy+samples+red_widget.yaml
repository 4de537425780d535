# Generated from kinds/red_widget.toml by kindgen, do not edit.
apiVersion: toys.example/v1
kind: RedWidget
metadata:
  name: small
  namespace: default
spec:
  shelfRef:
    name: top
  size: 1
