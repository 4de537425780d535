apiVersion: kflare.dev/v1alpha1
kind: WorkerScript
metadata:
  name: api
spec:
  accountRef: {name: main}
  name: api
  script: "export default { fetch() {} }"
  bindings:
  - {name: A, secretKeyRef: {name: keys, key: a}}
  - {name: B, secretKeyRef: {name: keys, key: b}}
