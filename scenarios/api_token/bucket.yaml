apiVersion: kflare.dev/v1alpha1
kind: R2Bucket
metadata: {name: backups}
spec: {accountRef: {name: main}, name: shop-backups, jurisdiction: eu}
---
apiVersion: kflare.dev/v1alpha1
kind: APIToken
metadata: {name: backups}
spec:
  accountRef: {name: tokens}
  buckets: [{bucketRef: {name: backups}, access: ReadWrite}]
