# Generated from kinds/r2_bucket.toml (sha256 ff446c047461f4507de94d1ffedd533c43eed2be76c2bb55ace4c047485292f1) by kindgen, do not edit.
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
