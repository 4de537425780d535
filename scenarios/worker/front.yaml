apiVersion: kflare.dev/v1alpha1
kind: WorkerScript
metadata:
  name: front
spec:
  accountRef: {name: main}
  name: front
  script: "export default { fetch() {} }"
  bindings: [{name: API, service: {name: api}}]
