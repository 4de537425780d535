apiVersion: kflare.dev/v1alpha1
kind: KVNamespace
metadata: {name: cache, namespace: apps}
spec: {accountRef: {name: main}, title: cache}
---
apiVersion: kflare.dev/v1alpha1
kind: R2Bucket
metadata: {name: media, namespace: apps}
spec: {accountRef: {name: main}, name: media}
---
apiVersion: kflare.dev/v1alpha1
kind: WorkerScript
metadata: {name: api, namespace: apps}
spec:
  accountRef: {name: main}
  name: api
  script: "export default { fetch() {} }"
  compatibilityDate: "2025-09-01"
  bindings:
  - {name: CACHE, kvNamespaceRef: {name: cache}}
  - {name: MEDIA, r2BucketRef: {name: media}}
