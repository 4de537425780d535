# Generated from kinds/red_widget.toml (sha256 a97985efafeae88d74059adfeafed08fdb75e30e0bf08e97ce77540f4f2b1d4a) by kindgen, do not edit.
apiVersion: toys.example/v1
kind: RedWidget
metadata:
  name: small
  namespace: default
spec:
  shelfRef:
    name: top
  size: 1
