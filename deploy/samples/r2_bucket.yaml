# Generated from kinds/r2_bucket.toml (sha256 15d3301f46afe90a1cd4893b5ab7f3e550e53127a35787ca579dc53d624bc15b) by kindgen, do not edit.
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
