apiVersion: kflare.dev/v1alpha1
kind: R2Bucket
metadata:
  name: backups
spec:
  accountRef: {name: main}
  name: backups
