# Generated from kinds/r2_bucket.toml (sha256 b6db5be6477b79f5d8e414d9913d38c2ca08f4598636dc0414c72ac787932562) by kindgen, do not edit.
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
