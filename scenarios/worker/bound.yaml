apiVersion: kflare.dev/v1alpha1
kind: WorkerScript
metadata:
  name: api
spec:
  accountRef: {name: main}
  name: api
  script: "export default { fetch() {} }"
  bindings:
  - {name: CACHE, kvNamespaceRef: {name: cache}}
  - {name: MEDIA, r2BucketRef: {name: media}}
  - {name: ORDERS, d1DatabaseRef: {name: orders}}
  - {name: JOBS, queueRef: {name: jobs}}
  - {name: LIMITS, json: {burst: 5}}
  observability: {enabled: true, samplingPercent: 10}
