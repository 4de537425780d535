# Generated from kinds/r2_bucket.toml (sha256 24b414db0618c2737edef091263ed27062e21fb91523e9f02b932f38ed46175d) by kindgen, do not edit.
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
