apiVersion: kflare.dev/v1alpha1
kind: KVNamespace
metadata:
  name: cache
spec:
  accountRef: {name: main}
  title: cache
---
apiVersion: kflare.dev/v1alpha1
kind: R2Bucket
metadata:
  name: media
spec:
  accountRef: {name: main}
  name: media
  jurisdiction: eu
---
apiVersion: kflare.dev/v1alpha1
kind: D1Database
metadata:
  name: orders
spec:
  accountRef: {name: main}
  name: orders
---
apiVersion: kflare.dev/v1alpha1
kind: Queue
metadata:
  name: jobs
spec:
  accountRef: {name: main}
  name: jobs
