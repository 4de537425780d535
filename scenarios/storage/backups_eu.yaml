apiVersion: kflare.dev/v1alpha1
kind: R2Bucket
metadata:
  name: backups-eu
spec:
  accountRef: {name: main}
  name: backups
  jurisdiction: eu
  locationHint: weur
