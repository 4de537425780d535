# Generated from kinds/r2_bucket.toml (sha256 59c75828278c26a232c8b6dcd8e61086f8df57c62b95110c49b63ae9b5250ba2) by kindgen, do not edit.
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
