# Generated from kinds/r2_bucket.toml (sha256 fd8f071e8665118d3413039971593046c7466b7e50b5bd4440d26b4bb583efb7) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: R2Bucket
metadata:
  name: media
  namespace: default
spec:
  accountRef:
    name: main
  name: media
  locationHint: weur
