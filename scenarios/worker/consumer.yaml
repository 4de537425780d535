apiVersion: kflare.dev/v1alpha1
kind: Queue
metadata:
  name: jobs
spec:
  accountRef: {name: main}
  name: jobs
---
apiVersion: kflare.dev/v1alpha1
kind: Queue
metadata:
  name: failed
spec:
  accountRef: {name: main}
  name: failed
---
apiVersion: kflare.dev/v1alpha1
kind: WorkerScript
metadata:
  name: api
spec:
  accountRef: {name: main}
  name: api
  script: "export default { queue() {} }"
  workersDev: true
  queueConsumers:
  - {queueRef: {name: jobs}, batchSize: 5, deadLetterQueueRef: {name: failed}}
  - {queueRef: {name: failed}}
