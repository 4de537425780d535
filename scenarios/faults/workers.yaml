apiVersion: v1
kind: ConfigMap
metadata: {name: api, namespace: default}
data: {index.js: "export default { fetch: () => new Response('one') };"}
---
apiVersion: v1
kind: Secret
metadata: {name: api, namespace: default}
stringData: {key: firstKeyThatNoOutputMayEverShow}
---
apiVersion: kflare.dev/v1alpha1
kind: KVNamespace
metadata: {name: cache, namespace: default}
spec: {accountRef: {name: main}, title: cache}
---
apiVersion: kflare.dev/v1alpha1
kind: R2Bucket
metadata: {name: assets, namespace: default}
spec: {accountRef: {name: main}, name: assets, jurisdiction: eu}
---
apiVersion: kflare.dev/v1alpha1
kind: D1Database
metadata: {name: orders, namespace: default}
spec: {accountRef: {name: main}, name: orders, readReplication: auto}
---
apiVersion: kflare.dev/v1alpha1
kind: Queue
metadata: {name: jobs, namespace: default}
spec: {accountRef: {name: main}, name: jobs, deliveryDelay: 5}
---
apiVersion: kflare.dev/v1alpha1
kind: WorkerScript
metadata: {name: api, namespace: default}
spec:
  accountRef: {name: main}
  name: api
  scriptConfigMapRef: {name: api, key: index.js}
  crons: ["0 0 * * *"]
  bindings:
  - {name: KEY, secretKeyRef: {name: api, key: key}}
  - {name: CACHE, kvNamespaceRef: {name: cache}}
  - {name: ASSETS, r2BucketRef: {name: assets}}
  - {name: ORDERS, d1DatabaseRef: {name: orders}}
  - {name: JOBS, queueRef: {name: jobs}}
---
apiVersion: kflare.dev/v1alpha1
kind: WorkerRoute
metadata: {name: api, namespace: default}
spec: {zoneRef: {name: example-com}, pattern: "api.example.com/*", workerScriptRef: {name: api}}
---
apiVersion: kflare.dev/v1alpha1
kind: IPList
metadata: {name: office, namespace: default}
spec: {accountRef: {name: main}, name: office, items: [{ip: 192.0.2.1}]}
