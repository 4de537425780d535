# Generated from kinds/r2_bucket.toml (sha256 1e966814e93843968f3ce63b4e4cbc12069b7dbf2635da6161445552fd683d3d) by kindgen, do not edit.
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
