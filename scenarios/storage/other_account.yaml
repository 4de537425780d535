apiVersion: v1
kind: Secret
metadata:
  name: other
stringData: {CF_API_TOKEN: other-token-0123456789012345678901234567}
---
apiVersion: kflare.dev/v1alpha1
kind: CloudflareAccount
metadata:
  name: other
spec:
  accountID: fedcba9876543210fedcba9876543210
  tokenSecretRef: {name: other, namespace: default}
---
apiVersion: kflare.dev/v1alpha1
kind: R2Bucket
metadata:
  name: elsewhere
spec:
  accountRef: {name: other}
  name: backups
