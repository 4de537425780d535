apiVersion: kflare.dev/v1alpha1
kind: Tunnel
metadata: {name: edge, namespace: default}
spec: {name: edge, accountRef: {name: main}}
---
apiVersion: kflare.dev/v1alpha1
kind: WorkerScript
metadata: {name: api, namespace: default}
spec: {name: api, accountRef: {name: main}, script: "export default { fetch() {} }"}
---
apiVersion: kflare.dev/v1alpha1
kind: WorkerRoute
metadata: {name: api, namespace: default}
spec: {zoneRef: {name: example-com}, pattern: api.example.com/*}
---
apiVersion: kflare.dev/v1alpha1
kind: KVNamespace
metadata: {name: cache, namespace: default}
spec: {title: cache, accountRef: {name: main}}
---
apiVersion: kflare.dev/v1alpha1
kind: R2Bucket
metadata: {name: media, namespace: default}
spec: {name: media, accountRef: {name: main}}
---
apiVersion: kflare.dev/v1alpha1
kind: D1Database
metadata: {name: orders, namespace: default}
spec: {name: orders, accountRef: {name: main}}
---
apiVersion: kflare.dev/v1alpha1
kind: Queue
metadata: {name: jobs, namespace: default}
spec: {name: jobs, accountRef: {name: main}}
---
apiVersion: kflare.dev/v1alpha1
kind: IPList
metadata: {name: office, namespace: default}
spec: {name: office, accountRef: {name: main}, items: [{ip: 192.0.2.1}]}
