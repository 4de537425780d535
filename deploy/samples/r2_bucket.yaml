# Generated from kinds/r2_bucket.toml (sha256 db17aaa563eefa8e3fde4931e2bf3f2b3296cfae00f60175123385dff07e3459) by kindgen, do not edit.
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
