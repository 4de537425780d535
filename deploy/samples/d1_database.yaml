# Generated from kinds/d1_database.toml (sha256 b5459a92a32059ccd5535433c697c5d3a65e8c7e16ec584a028124ceb0966646) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: D1Database
metadata:
  name: orders
  namespace: default
spec:
  accountRef:
    name: main
  name: orders
  primaryLocationHint: weur
