# Generated from kinds/r2_bucket.toml (sha256 ae1abc5f44b886b229ccba5ba9976beeabda1a2db003e56fcc8b5d970991dd94) by kindgen, do not edit.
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
